//! A walk through a program, written against an earlier version. If a change breaks it, mend the library, not this file.

use faultline::protocols::program::{Call, Ending, Next, Program, call};
use faultline::python::{Data, Reply};
use faultline::services::redis;

/// Walks a program with these replies, and lists its calls and how `pay` ends.
fn walk(text: &str, replies: Vec<Reply>) -> (Vec<String>, Option<Ending>) {
    let program = Program::of(text);
    let (mut place, mut calls, mut ended) = (program.start(), Vec::new(), None);
    for reply in [Reply::Value(Data::Int(42))].into_iter().chain(replies) {
        Next { place, ended } = program.after(&place, reply);
        calls.push(match &place.call {
            Call::Redis(request) => String::from_utf8_lossy(&request.arguments()[0]).into(),
            Call::IsPaid { order, token } => {
                format!("is_paid {:?} {token:?}", order.map(|it| it.0))
            }
            Call::Charge { key, .. } => format!("charge {key:?}"),
            Call::Sleep(time) => format!("sleep {}", time.as_ms()),
            Call::Now | Call::Unique | Call::Hostname => "value".into(),
            Call::Order => "order".into(),
        });
    }
    (calls, ended)
}

#[test]
fn a_program_is_walked_one_call_at_a_time() {
    let text = "import bank, redis, socket, time\nr = redis.Redis()\ndef pay(order):\n    \
        if r.incr(socket.gethostname()) == 1 and not bank.is_paid(order):\n        time.sleep(2)\n        \
        bank.charge(order, key='k')\n";
    let calls =
        ["value", "INCRBY", "is_paid Some(42) None", "sleep 2000", "charge Some(\"k\")", "order"];
    let ending = |last| {
        let one = call::from_redis(&redis::Reply::Integer(1));
        let unpaid = Reply::Value(Data::Bool(false));
        let (made, ended) = walk(text, vec![call::text("a"), one, unpaid, call::nothing(), last]);
        assert_eq!(made, calls);
        ended
    };
    assert_eq!(ending(call::nothing()), Some(Ending::Paid));
    for (module, class) in [("builtins", "TimeoutError"), ("bank", "Declined")] {
        let ended = ending(call::exception(module, class, "no"));
        assert!(matches!(ended, Some(Ending::Raised { error, line: 6 }) if error.contains(class)));
    }
}

#[test]
fn a_walk_takes_a_request_over_http_for_a_charge() {
    let text =
        "import requests\ndef pay(order):\n    return requests.post('http://bank/charges').ok\n";
    let declined = call::exception("bank", "Declined", "declined");
    for (reply, ending) in [(call::nothing(), Ending::Paid), (declined, Ending::NotPaid)] {
        assert_eq!(
            walk(text, vec![reply]),
            (vec!["charge None".into(), "order".into()], Some(ending))
        );
    }
}
