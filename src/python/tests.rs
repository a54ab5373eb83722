//! Programs, and what the world hears from them.

use super::{Data, Ending, Paused, Reply, run};

const ORDER: Reply = Reply::Value(Data::Int(42));

/// What the program does after an order and these replies.
fn after(text: &str, replies: &[Data]) -> Paused {
    let replies = replies.iter().cloned().map(Reply::Value);
    run(text, &[ORDER].into_iter().chain(replies).collect::<Vec<_>>())
}

fn raises(text: &str) -> (u32, String) {
    match after(text, &[]).ended {
        Some(Ending::Raised { error, line }) => (line, error),
        other => panic!("{other:?}"),
    }
}

#[test]
fn it_prints_what_cpython_prints() {
    for (program, printed) in [
        (include_str!("tests/lock_helpers.py"), include_str!("tests/lock_helpers.out")),
        (include_str!("tests/modules.py"), include_str!("tests/modules.out")),
    ] {
        let paused = after(program, &[]);
        assert_eq!(paused.printed, printed);
        assert_eq!(paused.ended, Some(Ending::Returned(Data::None)));
    }
}

#[test]
fn a_program_pauses_at_each_call_with_its_line() {
    let text = "import redis\nr = redis.Redis()\ndef pay(order):\n    r.set('a', order, nx=True)\n    r.get('a')\n";
    let first = after(text, &[]);
    let words = ["SET", "a", "42", "NX"].map(|word| Data::Str(word.into()));
    let call = first.call.unwrap();
    assert_eq!((first.line, &*call.name, &call.arguments[..]), (4, "redis", &words[..]));
    let second = after(text, &[Data::Str("OK".into())]);
    assert_eq!((second.line, second.ended), (5, None));
    let third = after(text, &[Data::Str("OK".into()), Data::None]);
    assert_eq!((third.line, third.ended), (0, Some(Ending::Returned(Data::None))));
}

#[test]
fn an_endless_loop_ends_with_its_line() {
    let endless = [
        "def pay(order):\n    while True:\n        pass\n",
        "def pay(order):\n    while True:\n        try: order += 1\n        except: pass\n        finally: continue\n",
        "def pay(order):\n    n = range(100000)\n    return [0 for a in n for b in n]\n",
    ];
    for text in endless {
        let (line, error) = raises(text);
        assert!(
            error.starts_with("EndlessLoop") && (2..=5).contains(&line),
            "line {line}: {error}"
        );
    }
}

#[test]
fn a_loop_that_ends_runs_or_learns_its_limit() {
    let list = "def pay(order):\n a = []\n for i in range(20000): a.append(i)\n for i in range(20000): a[i] += 1\n print(a.pop())";
    assert_eq!(after(list, &[]).printed, "20000\n");
    let (line, error) = raises("def pay(order):\n d = {}\n for i in range(2000): d[i] = i");
    assert!(
        line == 3 && error.starts_with("TooMuchWork: a program may look at 1600000 items"),
        "{error}"
    );
}

#[test]
fn a_mistake_is_told_with_its_line() {
    for (text, line, error) in [
        (
            "import time\ndef pay(order):\n    tiem.sleep(1)\n",
            3,
            "NameError: name 'tiem' is not defined",
        ),
        (
            "import bank\ndef pay(order):\n    bank.chrage(order)\n",
            3,
            "AttributeError: module 'bank' has no attribute 'chrage': there are bank.is_paid(order) and bank.charge(order, key=None, token=None)",
        ),
        (
            "import datetime\n",
            1,
            "ModuleNotFoundError: 'datetime' is not simulated: use time.time(), and seconds as numbers",
        ),
        ("def pay（order）:\n    pass\n", 1, "SyntaxError: type '(' instead of '（'"),
        ("def pay(order):\n    print(“a”)\n", 2, "SyntaxError: type '\"' instead of '“'"),
        (
            "def pay(order):\n\u{3000}\u{3000}print('全角：，')\n",
            2,
            "SyntaxError: type ' ' instead of '\u{3000}'",
        ),
        ("x = 1\ndef pay(order)\n    pass\n", 2, "SyntaxError: Expected `:`, found newline"),
        ("x = 1\n", 0, "NameError: define a function pay(order)"),
        (
            "def pay(order):\n    return pay(order)\n",
            2,
            "RecursionError: maximum recursion depth exceeded",
        ),
        (
            "done = 0\ndef pay(order):\n    done += 1\n",
            3,
            "UnboundLocalError: cannot access local variable 'done' where it is not associated with a value",
        ),
        (
            "from contextlib import contextmanager\n@contextmanager\ndef lock():\n    if 0: yield\n\ndef pay(order):\n    with lock(): pass\n",
            7,
            "RuntimeError: generator didn't yield",
        ),
    ] {
        assert_eq!(raises(text), (line, error.into()));
    }
}

#[test]
fn a_break_does_not_leave_the_loop_of_a_caller() {
    let text = "def stop():\n    break\ndef pay(order):\n    for one in 'ab':\n        stop()\n";
    assert_eq!(raises(text), (5, "SyntaxError: 'break' or 'continue' outside loop".into()));
}

#[test]
fn what_python_calls_by_itself_cannot_wait() {
    let class = "class Order:\n    def __bool__(self):\n        return _host('a')\n";
    let (line, error) = raises(&format!("{class}def pay(order):\n    if Order(): pass\n"));
    assert!(line == 3 && error.starts_with("NotImplementedError"), "line {line}: {error}");
}

/// Both wait for the same reply, at the same line, but will not go on alike.
#[test]
fn states_differ_if_only_rust_knows_what_comes_next() {
    let (no, yes) = (Data::Bool(false), Data::Bool(true));
    for body in [
        "for i in range(2):\n  try:\n   if h('a'): break\n   else: continue\n  finally: h('b')",
        "for i in range(2):\n  with Lock():\n   if h('a'): break",
        "for i in range(2):\n  with lock():\n   if h('a'): break",
        "for i in each():\n  if h('a'): break",
        "return [h('a') for i in range(2)]",
        "return list(map(h, 'ab'))",
        "return list(asked())",
        "return {h('a'): h('b')}",
        "return f\"{h('a')}{h('b')}\"",
        "return h('a') + h('b')",
        "return max(h('a'), h('b'))",
    ] {
        let text = format!(
            "from contextlib import contextmanager\nh = _host\n\
             class Lock:\n def __enter__(self): pass\n def __exit__(self, *e): h('b')\n\
             @contextmanager\ndef lock():\n try: yield\n finally: h('b')\n\
             def each():\n try:\n  yield 1\n  h('b')\n finally: h('b')\n\
             def asked():\n for i in range(2): yield h('a')\n\
             def pay(order):\n {}\n",
            body.replace('\n', "\n ")
        );
        let states = [&no, &yes].map(|reply| after(&text, std::slice::from_ref(reply)));
        assert!(states.iter().all(|paused| paused.line > 0), "{text}\n{states:?}");
        assert_ne!(states[0].state, states[1].state, "{text}");
    }
}

#[test]
fn states_are_equal_if_nothing_is_left_of_the_difference() {
    let text = "def pay(order):\n    while not _host('a'):\n        _host('b')\n";
    let (no, none) = (Data::Bool(false), Data::None);
    let once = after(text, &[no.clone(), none.clone()]);
    let twice = after(text, &[no.clone(), none.clone(), no, none]);
    assert_eq!(once.state, twice.state);
    assert_eq!(once.state, after(text, &[]).state);
}

/// What a stranger could send. Each ends with its line, and the stack holds.
#[test]
fn nothing_crashes_or_hangs_who_opens_it() {
    for (body, line, error) in [
        ("a = []\na.append(a)\nraise ValueError(str(a), a == [a])", 4, "ValueError: ('[[...]]', "),
        ("a = []\na.append(a)\nb = []\nb.append(b)\na == b", 6, "RecursionError"),
        ("a = ()\nfor i in range(90000): a = (a,)\nraise KeyError(1)", 4, "KeyError: 1"),
        ("a = []\nfor i in range(90000): a = [a]\nstr(a)", 4, "RecursionError"),
        (
            "a = b = []\nfor i in range(90000):\n  c = []\n  b.append(c)\n  b = c\n_host('x', a)",
            0,
            "",
        ),
        ("f = lambda: 0\nfor i in range(50000): f = lambda f=f: f\n1 / 0", 4, "ZeroDivisionError"),
        ("a = 'a'\nwhile True: a += a", 3, "MemoryError"),
        ("a = 'a' * 10 ** 12", 2, "MemoryError"),
        ("a = [0]\nwhile True: a += a", 3, "MemoryError"),
        ("a = [0]\nfor i in range(40): a = [a, a]\nstr(a)", 4, "EndlessLoop"),
        ("a = {}\nfor i in range(99999): a[i] = i", 3, "TooMuchWork"),
        ("'%99999999999d' % 1", 2, ""),
        ("f'{1:9999999999}'", 2, ""),
        ("10 ** 10 ** 10", 2, "OverflowError"),
        ("-9223372036854775807 // 1 - 1\n(-9223372036854775807 - 1) // -1", 3, "OverflowError"),
        ("(-9223372036854775807 - 1) % -1", 2, "OverflowError"),
        ("1 << 99", 2, "OverflowError"),
        ("'ab'.find('é'), 'é'.partition('é'), 'é'[0], ''.join(5)", 2, "TypeError"),
        ("__import__('os')", 2, "NameError"),
        ("open('/etc/passwd')", 2, "NotImplementedError"),
        ("eval('1')", 2, "NameError"),
    ] {
        let text = format!("def pay(order):\n {}\n", body.replace('\n', "\n "));
        let paused = after(&text, &[]);
        match paused.ended {
            Some(Ending::Raised { error: found, line: at }) => {
                assert!(
                    at == line && found.starts_with(error) && !error.is_empty(),
                    "{text}: {at} {found}"
                );
            }
            other => assert!(error.is_empty(), "{text}: {other:?}"),
        }
    }
}

#[test]
fn a_program_nested_too_deeply_is_refused() {
    for (open, close) in [
        ("(", ")"),
        ("[", "]"),
        ("-", ""),
        ("not ", ""),
        ("1 + ", ""),
        ("a.", ""),
        ("lambda: ", ""),
        ("1 if 1 else ", ""),
    ] {
        let text =
            format!("def pay(order):\n  return {}1{}\n", open.repeat(20_000), close.repeat(20_000));
        let (line, error) = raises(&text);
        assert!(line == 2 && error.contains("nested"), "{open}: line {line}: {error}");
    }
    let text: String = (0..5_000).map(|depth| " ".repeat(depth) + "if 1:\n").collect();
    assert!(raises(&text).1.contains("nested"));
}
