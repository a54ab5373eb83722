//! A Python worker and a Redis that has stopped. `tests/fidelity/libraries/` compares the errors with redis-py's.

use faultline_engine::own_code::program::exception;
use faultline_engine::{Script, Timeline};

use crate::common::as_expected;

fn script(no_answer: &str, moves: &str, body: &str) -> String {
    format!(
        "run lock/python\nset no-answer {no_answer}\nset ask-again 600s\n{moves}\nprogram\n\
         import bank, redis\nclient = redis.Redis()\ndef pay(order):\n{body}"
    )
}

fn play(script: &str) -> Timeline {
    Script::parse(script).expect("a script").play().timeline
}

fn first_error(run: &Timeline) -> String {
    (1..=run.len()).find_map(|step| exception(run, step)).expect("an exception").error
}

const REDIS_IS_DOWN: &str = "at 0s crash redis\nat 0s submit order 42\nplay until 300s";

#[test]
fn a_stopped_redis_refuses_eleven_tries_at_once() {
    let run = play(&script("refused", REDIS_IS_DOWN, "  client.get('a')"));
    assert_eq!(
        first_error(&run),
        "ConnectionError: Error 111 connecting to localhost:6379. Connection refused."
    );
    let events = run.index().events();
    let tries = events.iter().filter(|(_, event)| event.verb.name == "calls-redis");
    let times: Vec<f64> = tries.map(|(step, _)| run.index().time(*step as usize).as_s()).collect();
    assert!(times.len() == 11 && times[10] < 1.0, "{times:?}");
}

#[test]
fn the_last_of_many_tries_fails_like_the_first() {
    let four_times = "  for _ in range(3):\n    try: client.get('a')\n    except redis.RedisError: pass\n  client.get('a')";
    for (no_answer, error) in [
        ("refused", "Connection refused"),
        ("reset", "reset by peer"),
        ("time-out", "TimeoutError"),
    ] {
        let raised = first_error(&play(&script(no_answer, REDIS_IS_DOWN, four_times)));
        assert!(raised.contains(error), "{raised}");
    }
}

#[test]
fn the_first_try_after_an_outage_gets_its_reply() {
    let moves = "at 0s crash redis 3s\nat 0s submit order 42\nplay until 5s\nexpect order 42 charged 1 times";
    let body = "  while True:
    try: return client.incr('tries') == 1 and bank.charge(order)
    except redis.ConnectionError: pass";
    as_expected(&script("refused", moves, body));
}

#[test]
fn the_bank_is_not_refused_with_it() {
    let moves = "at 0s crash bank\nat 0s submit order 42\nplay until 20s";
    let raised = first_error(&play(&script("refused", moves, "  bank.charge(order)")));
    assert!(raised.starts_with("TimeoutError"), "{raised}");
}
