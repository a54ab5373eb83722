//! Programs, and what the world hears from them.

#[cfg(not(target_arch = "wasm32"))]
mod exactness;
mod foresight;
mod limits;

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

fn gap_of(paused: &Paused) -> Option<String> {
    let call = paused.call.as_ref().filter(|call| call.name == "gap")?;
    let Data::Str(what) = &call.arguments[0] else { panic!("{call:?}") };
    Some(what.clone())
}

fn gap(text: &str) -> (u32, String) {
    let paused = after(text, &[]);
    (paused.line, gap_of(&paused).unwrap_or_else(|| panic!("{text}: {paused:?}")))
}

fn list(name: &str, numbers: &[i64]) -> Data {
    Data::List(
        [Data::Str(name.into())]
            .into_iter()
            .chain(numbers.iter().copied().map(Data::Int))
            .collect(),
    )
}

#[test]
fn it_prints_what_cpython_prints() {
    for (program, printed) in [
        (include_str!("lock_helpers.py"), include_str!("lock_helpers.out")),
        (include_str!("modules.py"), include_str!("modules.out")),
    ] {
        let paused = after(program, &[]);
        assert_eq!(paused.printed, printed);
        assert_eq!(paused.ended, Some(Ending::Returned(Data::None)));
    }
}

#[test]
fn a_program_pauses_at_each_call_with_its_line() {
    let text = "import os\ndef pay(order):\n    first = os.getpid()\n    os.getpid()\n";
    let first = after(text, &[]);
    assert_eq!((first.line, &*first.call.unwrap().name), (3, "pid"));
    let second = after(text, &[Data::Int(7)]);
    assert_eq!((second.line, second.ended), (4, None));
    assert_eq!(second.variables, [("first".into(), "7".into()), ("order".into(), "42".into())]);
    let third = after(text, &[Data::Int(7), Data::Int(7)]);
    assert_eq!((third.line, third.ended), (0, Some(Ending::Returned(Data::None))));
}

#[test]
fn a_call_lists_the_lines_that_ran_since_the_last_reply() {
    let text = "def pay(order):\n 'Pays.'\n if _host('a'):\n  return 1\n return 2\n\
                if __name__ == '__main__':\n pay(1)\n";
    let arguments = |replies: &[Data]| after(text, replies).call.unwrap().arguments;
    assert_eq!(arguments(&[]), [list("ran", &[1, 3]), list("lines", &[1, 3, 4, 5])]);
    assert_eq!(arguments(&[Data::Bool(false)]), [list("ran", &[5])]);
}

#[test]
fn a_gap_is_told_with_its_line_and_a_remedy() {
    for (text, line, start, remedy) in [
        (
            "import bank\ndef pay(order):\n bank.chrage(order)",
            3,
            "bank.chrage is not",
            "bank.charge(",
        ),
        ("import asyncio\nasyncio.gather()", 2, "asyncio.gather is not", "only in turn"),
        ("import psycopg2; psycopg2.connect()", 1, "the module psycopg2 is not", "no database"),
        (
            "from app.db import cache as c\nc.get(1)",
            2,
            "the module app is not",
            "definition of `cache`",
        ),
        ("import config\nconfig.URL", 2, "the module config is not", "paste what the program uses"),
        ("from tenacity import retry\nretry()", 2, "the module tenacity is not", "; --python runs"),
        (
            "import typing\ntyping.NamedTuple('A', [])",
            2,
            "calling a name that is only for type",
            "--python",
        ),
        ("import time\ntime.time(1)", 2, "time.time() with so many arguments", "--python"),
        ("\nasync def pay(order): yield", 2, "the async generator pay()", "--python"),
        (
            "class A:\n def __bool__(self):\n  return _host('a')\nif A(): pass",
            3,
            "using a server",
            "--python",
        ),
    ] {
        let (at, what) = gap(text);
        assert!(
            at == line && what.starts_with(start) && what.contains(remedy),
            "line {at}: {what}"
        );
    }
}

#[test]
fn a_mistake_is_told_with_its_line() {
    for (text, line, error) in [
        (
            "import time\ndef pay(order):\n    tiem.sleep(1)\n",
            3,
            "NameError: name 'tiem' is not defined",
        ),
        ("def pay（order）:\n    pass\n", 1, "SyntaxError: type '(' instead of '（'"),
        ("def pay(order):\n    print(“a”)\n", 2, "SyntaxError: type '\"' instead of '“'"),
        (
            "x = 1\ndef pay(order)\n    pass\n",
            2,
            "SyntaxError: `:` is missing at the end of the line",
        ),
        ("x = f(1,\ny = 2\nz = 3\n", 1, "SyntaxError: `(` is never closed"),
        ("x = f(1))\n", 1, "SyntaxError: `)` closes nothing"),
        ("x = {1: 2]\n", 1, "SyntaxError: `{` is closed with `]`"),
        ("x = f(1 2)\n", 1, "SyntaxError: `,` is missing before `2`"),
        ("x = f('1)\n", 1, "SyntaxError: missing closing quote in string literal"),
        ("if x = 1: pass\n", 1, "SyntaxError: to compare, write `==` instead of `=`"),
        ("if x && y: pass\n", 1, "SyntaxError: write `and` instead of `&&`"),
        ("if x: pass\nelse if y: pass\n", 2, "SyntaxError: write `elif` instead of `else if`"),
        ("x = 1\n  y = 2\n", 2, "SyntaxError: this line is indented too far"),
        (
            "def pay(order):\n  await f()\n",
            2,
            "SyntaxError: `await` needs an `async def` around it",
        ),
        (
            "public class Payments {\n}\n",
            1,
            "SyntaxError: a Python block begins with `:` and is indented; code of another language cannot run here",
        ),
        ("x = 1\n", 0, "NameError: define a function pay(order)"),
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
    assert_eq!(raises(text), (2, "SyntaxError: 'break' or 'continue' outside loop".into()));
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
        "return sum(asked())",
        "return [*zip(asked(), asked())]",
        "a, b = asked()",
        "return f'{1 if h(\"a\") else 2}' f'{h(\"b\")}'",
        "return dict(**{'a': h('a')}, b=h('b'))",
        "rest = each() if h('a') else asked()\nh('b')",
        "rest = iter('ab')\nif h('a'): next(rest)\nh('b')",
        "rest = (i for i in 'ab')\nif h('a'): next(rest)\nh('b')",
        "pay.seen = h('a')\nh('b')",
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
        assert!(
            states.iter().all(|paused| paused.line > 0 && gap_of(paused).is_none()),
            "{text}\n{states:?}"
        );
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

#[test]
fn a_member_of_an_enum_is_sent_as_its_value_and_shown_by_name() {
    let text = "from enum import Enum\nclass State(str, Enum):\n DONE = 'done'\n\
                def pay(order):\n state = State.DONE\n _host('a', state)\n";
    let paused = after(text, &[]);
    assert_eq!(paused.call.unwrap().arguments[0], Data::Str("done".into()));
    assert_eq!(paused.variables[1], ("state".into(), "State.DONE".into()));
}

#[test]
fn states_with_enums_and_exit_stacks_are_equal_only_if_they_go_on_alike() {
    for (body, is_equal) in [
        ("state = State(h('a'))", false),
        ("State(h('a')).name", true),
        ("if h('a'): stack.callback(h, 'c')", false),
        ("stack.callback(h, 'c', h('a'))", false),
        ("if h('a'): stack.callback(h, 'c'); stack.pop_all()", true),
        ("stack.callback(h, 'b'); stack.callback(lambda: 1 / h('a')); return", false),
    ] {
        let text = format!(
            "import contextlib, enum\nh = _host\nclass State(enum.Enum):\n NO = False\n YES = True\n\
             def pay(order):\n with contextlib.ExitStack() as stack:\n  {body}\n  h('b')\n"
        );
        let [no, yes] = [false, true].map(|reply| after(&text, &[Data::Bool(reply)]));
        assert!(
            [&no, &yes].iter().all(|paused| paused.call.as_ref().unwrap().name == "b"),
            "{text}"
        );
        assert_eq!(no.state == yes.state, is_equal, "{text}");
    }
}
