//! Runs programs with scripted replies, in the Python that `FAULTLINE_PYTHON` names. It has redis, requests, httpx and stripe.

use std::env;
use std::path::{Path, PathBuf};

use super::CPython;
use crate::{Data, Ending, Paused, Reply};

const TOKEN: &str = "00112233445546778899aabbccddeeff";

/// Makes a reply from JSON, in which a string that begins with `b:` stands for bytes.
macro_rules! data {
    ($($json:tt)+) => { data(serde_json::json!($($json)+)) };
}

fn data(json: serde_json::Value) -> Data {
    use serde_json::Value;
    match json {
        Value::Bool(yes) => Data::Bool(yes),
        Value::Number(it) => {
            it.as_i64().map_or_else(|| Data::float(it.as_f64().unwrap()), Data::Int)
        }
        Value::String(it) => {
            it.strip_prefix("b:").map_or_else(|| Data::Str(it.clone()), |it| Data::Bytes(it.into()))
        }
        Value::Array(items) => Data::List(items.into_iter().map(data).collect()),
        Value::Null | Value::Object(_) => Data::None,
    }
}

fn show(data: &Data) -> String {
    match data {
        Data::None => "None".into(),
        Data::Bool(yes) => yes.to_string(),
        Data::Int(number) => number.to_string(),
        Data::Float(bits) => f64::from_bits(*bits).to_string(),
        Data::Str(text) => text.clone(),
        Data::Bytes(bytes) => String::from_utf8_lossy(bytes).into(),
        Data::List(items) => format!("[{}]", items.iter().map(show).collect::<Vec<_>>().join(" ")),
    }
}

/// A program and the replies that it has had.
struct Worker {
    python: CPython,
    replies: Vec<Reply>,
}

impl Worker {
    fn new(text: &str) -> Worker {
        let python = PathBuf::from(
            env::var_os("FAULTLINE_PYTHON").expect("FAULTLINE_PYTHON names a Python"),
        );
        Worker { python: CPython::start(&python, None, text, 0).unwrap(), replies: Vec::new() }
    }

    fn paused(&self) -> Paused {
        self.python.run(&self.replies)
    }

    /// Gives a reply, and shows the next call with its line but without its coverage.
    fn after(&mut self, reply: Data) -> String {
        self.replies.push(Reply::Value(reply));
        let paused = self.paused();
        let call = paused.call.unwrap_or_else(|| panic!("not loaded: {:?}", paused.ended));
        let items = call
            .arguments
            .iter()
            .map(show)
            .filter(|it| !it.starts_with("[ran") && !it.starts_with("[lines"));
        items.fold(format!("{}: {}", paused.line, call.name), |all, item| all + " " + &item)
    }
}

#[test]
#[ignore = "thorough: needs Python"]
fn calls_carry_lines_variables_and_output() {
    let mut worker = Worker::new(
        "import bank
def pay(order):
    'Pays.'
    key = f'order-{order}'
    print(key)
    try:
        bank.charge(order, key=key)
    except TimeoutError:
        return False
    {}['x']
if __name__ == '__main__':
    pay(1)",
    );
    assert_eq!(worker.paused().call.unwrap().name, "order");
    assert_eq!(worker.after(data!(42)), "7: wait [charge 0 42 order-42 None]");
    let paused = worker.paused();
    let coverage = [data!(["ran", 1, 2, 4, 5, 6, 7]), data!(["lines", 1, 2, 4, 5, 6, 7, 9, 10])];
    assert_eq!(paused.call.unwrap().arguments[1..], coverage);
    assert_eq!(
        paused.variables,
        [("order".into(), "42".into()), ("key".into(), "'order-42'".into())]
    );
    assert_eq!(paused.printed, "order-42\n");

    assert_eq!(worker.after(data!([0, "timeout"])), "0: order");
    assert_eq!(worker.paused().ended, Some(Ending::Returned(Data::Bool(false))));
    worker.replies.pop();
    worker.after(data!([0, "bank", null]));
    assert_eq!(
        worker.paused().ended,
        Some(Ending::Raised { error: "KeyError: 'x'".into(), line: 10 })
    );
}

#[test]
#[ignore = "thorough: needs Python"]
fn what_differs_between_workers_is_asked_for() {
    let mut worker = Worker::new(
        "import bank, datetime, os, random, socket
def pay(order):
    key = [random.randint(1, 10), random.Random(1).randint(0, 999), os.getpid(), socket.gethostname(), os.getpid()]
    bank.charge(order, key=key + [datetime.datetime.now().year, hash('a') != hash('b')])",
    );
    assert_eq!(worker.after(data!(42)), "3: random");
    assert_eq!(worker.after(data!(0.999)), "3: pid");
    assert_eq!(worker.after(data!(7)), "3: hostname");
    assert_eq!(worker.after(data!("a")), "4: now");
    assert_eq!(worker.after(data!(1.8e9)), "4: unique");
    assert_eq!(
        worker.after(data!(TOKEN)),
        "4: wait [charge 0 42 [10, 137, 7, 'a', 7, 2027, True] None]"
    );
}

#[test]
#[ignore = "thorough: needs Python"]
fn a_renewing_thread_keeps_its_timer() {
    let mut worker = Worker::new(
        "import bank, threading
def pay(order):
    stop = threading.Event()
    def renew():
        while not stop.wait(2):
            bank.is_paid(order)
        raise ValueError('ends only this thread')
    thread = threading.Thread(target=renew)
    thread.start()
    bank.is_paid(order)
    bank.charge(order)
    stop.set()
    thread.join()",
    );
    assert_eq!(worker.after(data!(42)), "10: wait [sleep 0 2] [is_paid 1 42 None]");
    assert_eq!(worker.after(data!([1, "bank", false])), "11: wait [charge 1 42 None None]");
    assert_eq!(worker.after(data!([0, "timeout"])), "6: wait [is_paid 0 42 None]");
    assert_eq!(worker.after(data!([0, "bank", false])), "5: wait [sleep 0 2]");
    assert_eq!(worker.after(data!([1, "bank", null])), "0: order [close 0]");
    assert_eq!(worker.paused().ended, Some(Ending::Returned(Data::None)));
}

#[test]
#[ignore = "thorough: needs Python"]
fn branches_of_a_long_history_do_not_disturb_each_other() {
    let mut worker = Worker::new(
        "import asyncio, bank
async def pay(order):
    turns = 0
    while not bank.is_paid(order):
        turns += sum(range(50_000)) > 0
        await asyncio.sleep(0)
    bank.charge(order, key=turns)",
    );
    worker.after(data!(42));
    for _ in 0..30 {
        worker.after(data!([0, "bank", false]));
    }
    std::thread::scope(|scope| {
        for turns in [29, 3, 17, 18] {
            let worker = &worker;
            scope.spawn(move || {
                let replies =
                    [&worker.replies[..=turns], &[Reply::Value(data!([0, "bank", true]))]].concat();
                let call = worker.python.run(&replies).call.unwrap();
                assert_eq!(call.arguments[0], data!(["charge", 0, 42, turns.to_string(), null]));
            });
        }
    });
}

#[test]
#[ignore = "thorough: needs Python"]
fn what_is_not_simulated_is_a_gap_that_cannot_be_caught() {
    let cases = [
        ("import psycopg2", "psycopg2 is not simulated"),
        ("sqlite3.connect(':memory:')", "sqlite3 is not simulated"),
        ("open('/nonexistent/log', 'w')", "writing to the file “/nonexistent/log”"),
        ("os.system('true')", "starting a process"),
        (
            "socket.create_connection(('cache', 11211)).send(b'get a')",
            "the protocol spoken to “cache:11211”",
        ),
        ("bank.refund(order)", "bank.refund is not simulated"),
        ("bank.charge(order, key=object())", "the address of an object"),
        ("'a' * 10**15", "more than 1 GB of memory"),
        ("os.abort()", "Python crashed"),
        ("while True: pass", "more than 2 s"),
    ];
    let mut text = String::from("import bank, os, socket, sqlite3\ndef pay(order):\n  try:\n");
    for (order, (statement, _)) in cases.iter().enumerate() {
        text += &format!("    if order == {order}:\n      {statement}\n");
    }
    let mut worker = Worker::new(&(text + "  except BaseException:\n    pass"));
    for (order, (_, what)) in cases.iter().enumerate() {
        worker.replies.clear();
        let call = worker.after(data!(order));
        assert!(
            call.starts_with(&format!("{}: gap", 5 + 2 * order)) && call.contains(what),
            "{call}"
        );
    }
}

#[test]
#[ignore = "thorough: needs Python"]
fn a_history_has_a_limit() {
    let mut worker =
        Worker::new("import bank\ndef pay(order):\n  while not bank.is_paid(order): pass");
    worker.after(data!(42));
    worker.replies.resize(2000, Reply::Value(data!([0, "bank", false])));
    assert!(
        worker
            .after(data!([0, "bank", false]))
            .starts_with("3: gap the program makes more than 2,000 calls")
    );
}

#[test]
#[ignore = "thorough: needs Python"]
fn a_program_that_does_not_repeat_itself_is_a_gap() {
    let mut worker = Worker::new(
        "import bank, posix\ndef pay(order):\n  bank.charge(order, key=posix.getpid())",
    );
    worker.after(data!(42));
    worker.after(data!([0, "timeout"]));
    worker.replies.pop();
    assert!(
        worker.after(data!([0, "reset"])).starts_with("3: gap the program does not repeat itself")
    );
}

#[test]
#[ignore = "thorough: needs Python"]
fn what_cannot_start_says_why() {
    let error = CPython::start(Path::new("/nonexistent/python"), None, "", 0).err().unwrap();
    assert!(error.starts_with("there is no '/nonexistent/python'"), "{error}");

    let paused = Worker::new("\nimport nonexistent").python.run(&[Reply::Value(data!(42))]);
    let Some(Ending::Raised { error, line: 2 }) = paused.ended else { panic!("{paused:?}") };
    assert!(
        paused.call.is_none() && error.contains("No module named 'nonexistent' in /"),
        "{error}"
    );
}

#[test]
#[ignore = "thorough: needs Python"]
fn redis_py_repeats_commands_and_keeps_its_channel_to_watch() {
    let text = "import redis, redis.backoff, redis.retry
r = redis.Redis(db=1, socket_timeout=3, retry=redis.retry.Retry(redis.backoff.FullJitterBackoff(), 2))
def pay(order):
    r.incr('n')
    with r.pipeline() as batch:
        batch.watch('n')
        batch.multi()
        print(batch.hgetall('h').get('n').execute())";
    let mut worker = Worker::new(text);
    let increment = "4: wait [redis 0 localhost:6379 1 INCRBY n 1] [timeout 0 3]";
    assert_eq!(worker.after(data!(42)), increment);
    assert_eq!(worker.after(data!([0, "timeout"])), increment);
    assert_eq!(worker.after(data!([0, "reset"])), increment);
    assert_eq!(
        worker.after(data!([0, "redis", 3])),
        "6: wait [redis 0 localhost:6379 1 WATCH n] [timeout 0 3]"
    );
    let commands = ["MULTI", "HGETALL h", "GET n", "EXEC"]
        .map(|it| format!("[redis 0 localhost:6379 1 {it}]"));
    assert_eq!(
        worker.after(data!([0, "redis", "OK"])),
        format!("8: wait {} [timeout 0 3]", commands.join(" "))
    );
    worker.after(data!([0, "redis", "OK", "QUEUED", "QUEUED", [["b:a", "b:1"], null]]));
    assert_eq!(worker.paused().printed, "[{b'a': b'1'}, None]\n");
}

#[test]
#[ignore = "thorough: needs Python"]
fn a_lock_reads_the_clock_only_for_its_blocking_timeout() {
    let text = "import redis
def pay(order):
    return redis.Redis().lock('l', blocking_timeout=order or None).acquire(token='t')";
    let mut worker = Worker::new(text);
    assert!(worker.after(data!(0)).contains("SET l t NX"));
    assert_eq!(worker.after(data!([0, "redis", null])), "3: wait [sleep 0 0.1]");
    worker.replies.clear();
    assert_eq!(worker.after(data!(5)), "3: monotonic");
    assert!(worker.after(data!(100.0)).contains("SET l t NX"));
    assert_eq!(worker.after(data!([0, "redis", null])), "3: monotonic");
    assert_eq!(worker.after(data!(105.0)), "0: order");
}

#[test]
#[ignore = "thorough: needs Python"]
fn requests_and_stripe_retry_as_they_do() {
    let text = "import requests, stripe
def pay(order):
    try:
        requests.post('https://bank.example/charges?a=1', json=order, headers={'X-Key': 'k'}, timeout=2)
    except requests.ReadTimeout:
        return stripe.Charge.create(amount=5, api_key='sk', max_network_retries=1).id";
    let mut worker = Worker::new(text);
    assert!(worker.python.versions().contains(", requests 2."));
    assert_eq!(
        worker.after(data!(42)),
        "4: wait [http 0 POST https://bank.example/charges?a=1 42 X-Key k Content-Type application/json] [timeout 0 2]"
    );
    assert_eq!(worker.after(data!([0, "timeout"])), "6: unique");
    let charge = worker.after(data!(TOKEN));
    assert!(
        charge.contains("POST https://api.stripe.com/v1/charges amount=5")
            && charge.contains("Key 00112233-")
    );
    assert_eq!(worker.after(data!([0, "http", 502, "<html>"])), "6: wait [sleep 0 0.5]");
    assert_eq!(worker.after(data!([0, "timeout"])), charge);
    worker.after(data!([0, "http", 200, r#"{"id": "ch_1"}"#]));
    assert_eq!(worker.paused().ended, Some(Ending::Returned(data!("ch_1"))));
}

#[test]
#[ignore = "thorough: needs Python"]
fn asyncio_keeps_a_deadline_over_several_requests() {
    let text = "import asyncio, httpx, redis.asyncio
async def charge():
    await redis.asyncio.Redis(socket_timeout=None).get('a')
    async with httpx.AsyncClient(timeout=None) as client:
        await client.post('https://bank.example/charges')
async def pay(order):
    await asyncio.wait_for(charge(), 7)";
    let mut worker = Worker::new(text);
    assert_eq!(worker.after(data!(42)), "3: wait [timeout 0 7] [redis 1 localhost:6379 0 GET a]");
    assert_eq!(
        worker.after(data!([1, "redis", null])),
        "5: wait [http 1 POST https://bank.example/charges ]"
    );
    assert_eq!(worker.after(data!([0, "timeout"])), "0: order [close 1]");
    assert_eq!(
        worker.paused().ended,
        Some(Ending::Raised { error: "TimeoutError".into(), line: 7 })
    );
}
