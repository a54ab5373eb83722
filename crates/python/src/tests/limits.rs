//! What a stranger could send. Each program ends with a result or a gap, and the stack holds.

use super::{after, gap, gap_of};
use crate::Data;

fn paying(body: &str) -> String {
    format!("def pay(order):\n {}\n", body.replace('\n', "\n "))
}

#[test]
fn a_limit_is_a_gap_with_its_line() {
    const STEPS: &str = "steps here";
    const DEEP: &str = "nested too deeply";
    const LONG: &str = "may be 1000000 long";
    for (body, line, limit) in [
        ("while True: pass", 2, STEPS),
        ("while True:\n try: order += 1\n except: pass\n finally: continue", 3, STEPS),
        ("n = range(100000)\nreturn [0 for a in n for b in n]", 3, STEPS),
        ("a = [0]\nwhile True: a += a", 3, STEPS),
        ("a = [0]\nfor i in range(40): a = [a, a]\nstr(a)", 4, STEPS),
        ("a = b = ()\nfor i in range(40): a, b = (a, a), (b, b, b)[:2]\n{a}", 4, STEPS),
        ("a = {}\nfor i in range(99999): a[i] = i", 3, STEPS),
        ("a = ['a' * 90000] * 90000\nstr(a)", 3, STEPS),
        ("a = ['a' * 90000] * 90000\n''.join(a)", 3, STEPS),
        ("a = ['a' * 90000] * 90000\nprint(*a)", 3, STEPS),
        ("a = ['a' * 90000] * 90000\n_host('a', a)", 3, STEPS),
        ("a = 'a'\nwhile True: a += a", 3, LONG),
        ("a = 'a' * 10 ** 12", 2, LONG),
        ("a = 'a' * 90000\na.replace('a', a)", 3, LONG),
        ("return pay(order)", 2, DEEP),
        ("a = []\na.append(a)\nb = []\nb.append(b)\na == b", 6, DEEP),
        ("a = []\nfor i in range(9000): a = [a]\nstr(a)", 4, DEEP),
        ("a = 'a'\nfor i in range(9000): a = enumerate(a)\nnext(a)", 4, DEEP),
        ("class A: pass\nA.__call__ = A()\nA()()", 4, DEEP),
        ("f'{1:9999999999}'", 2, "the format"),
        ("'%99999999999d' % 1", 2, "the format"),
        ("10 ** 10 ** 10", 2, "127 bits"),
        ("(-2 ** 126 * 2) // -1", 2, "127 bits"),
    ] {
        let (at, what) = gap(&paying(body));
        assert!(
            at.abs_diff(line) <= 2 * u32::from(body.contains("finally")) && what.contains(limit),
            "{body}\nline {at}: {what}"
        );
    }
}

#[test]
fn large_and_deep_values_are_hashed_and_freed() {
    for body in [
        "a = ()\nfor i in range(50000): a = (a,)",
        "a = [0]\nfor i in range(30000): a = list(a[:0]) + [{0: a}.items()]",
        "a = b = []\nfor i in range(50000):\n c = []\n b.append(c)\n b = c",
        "f = lambda: 0\nfor i in range(50000): f = lambda f=f: f",
        "a = (1,)\nfor i in range(40): a = (a, a, a, a)",
        "a = ['a' * 90000] * 90000",
        "a = {}\nfor i in range(5000): a[i] = i",
        "a = []\nfor i in range(20000): a.append(i)\nfor i in range(20000): a[i] += 1",
    ] {
        let paused = after(&paying(&format!("{body}\n_host('a')")), &[]);
        assert_eq!(paused.call.as_ref().unwrap().name, "a", "{body}\n{paused:?}");
    }
}

#[test]
fn a_loop_that_counts_its_calls_has_room_and_then_ends() {
    let text = "import redis, time\nr = redis.Redis()\ndef pay(order):\n tries = 0\n \
                while not r.set('lock', order, nx=True, ex=30):\n  tries += 1\n  time.sleep(0.1)\n";
    let event = |rest: &[Data]| Data::List([&[Data::Int(0)], rest].concat());
    let turn =
        [event(&[Data::Str("redis".into()), Data::None]), event(&[Data::Str("timeout".into())])];
    let after_calls =
        |calls| after(text, &turn.iter().cycle().take(calls).cloned().collect::<Vec<_>>());
    assert_eq!(after_calls(500).call.unwrap().name, "wait");
    let stopped = after_calls(2000);
    assert!(gap_of(&stopped).unwrap().contains("never comes back to the same state"));
    assert!((5..=7).contains(&stopped.line));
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
        let (line, what) =
            gap(&paying(&format!("return {}1{}", open.repeat(20_000), close.repeat(20_000))));
        assert!(line == 2 && what.contains("nested"), "{open}: line {line}: {what}");
    }
    let text: String = (0..5_000).map(|depth| " ".repeat(depth) + "if 1:\n").collect();
    assert!(gap(&text).1.contains("nested"));
}
