//! A run that guesses replies gives what a plain replay gives.

use super::ORDER;
use crate::foresight::{Foreseen, Guesses};
use crate::{Data, Program, Reply, replay};

/// Compares the results for ever more replies, and returns how many runs that took.
fn runs_for(text: &str, reply: impl Fn(i64) -> i64) -> usize {
    let (program, mut foreseen, mut runs) = (Program::new(text), Foreseen::default(), 0);
    let mut replies = vec![ORDER];
    for at in 0..100 {
        let found = foreseen.find(&replies).cloned().unwrap_or_else(|| {
            runs += 1;
            let (last, guesses) = replay(&program, &replies, Guesses::default());
            foreseen.keep(guesses, last)
        });
        assert_eq!(found, replay(&program, &replies, Guesses::none()).0, "{text}\nat {at}");
        replies.push(Reply::Value(Data::Int(reply(at))));
    }
    runs
}

const COUNTS: &str =
    "def pay(order):\n n = 0\n while True:\n  n += 1\n  if _host('a', n): print(n)";

#[test]
fn replies_that_repeat_take_few_runs() {
    assert!(runs_for(COUNTS, |at| at % 3) < 25);
    assert_eq!(runs_for(COUNTS, |at| at), 100);
}

#[test]
#[ignore = "thorough"]
fn guesses_change_no_result() {
    for text in [
        COUNTS,
        "def pay(order):\n print(order)\n return 1 // _host('a')",
        "for i in range(30): _host('a')\ndef pay(order): pass",
        "for i in range(30): _host('a')\n1 / 0",
        "def pay(order):\n for i in range(30): _host('a')\n import nothing",
        "def pay(order):\n for i in range(70): _host('a', 2 ** i)",
        "def g():\n while True:\n  try: yield _host('a')\n  finally: print('b')\n\
         def pay(order):\n for n, it in enumerate(g()): pass",
        "import uuid\ndef pay(order):\n id = uuid.UUID('1' * 32)\n for i in range(999): _host('a')",
        // Showing `error` changes `n`, and prints.
        "n = 0\nclass A:\n def __str__(self):\n  global n\n  n += 1\n  print(n)\n  return 'a'\n\
         def pay(order):\n error = ValueError(A())\n for i in range(999): _host('a', n)",
    ] {
        for reply in [|_| 0, |at| at % 2, |at| i64::from(at % 23 == 22), |at| at / 40] {
            runs_for(text, reply);
        }
    }
}
