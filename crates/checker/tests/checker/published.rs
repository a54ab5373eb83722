//! Histories that others have published, and their verdicts.

use std::collections::HashMap;

use faultline_checker::linearizability::models::{Kv, KvInput, Register, RegisterInput, Text};
use faultline_checker::linearizability::{History, OperationId, Refutation, Verdict, check};

type RegisterHistory = History<((), RegisterInput<u8>), Option<u8>>;

/// Reads events like `3 i c 1 4`: the process; `i` for invoke, `o` for ok, `f` for fail, or `t` for
/// timed out; `r` for read, `w` for write or `c` for cas; and the values.
fn register_history(events: &str) -> RegisterHistory {
    let mut history = RegisterHistory::default();
    let mut busy: HashMap<&str, OperationId> = HashMap::new();
    for event in events.split(';') {
        let words: Vec<&str> = event.split_whitespace().collect();
        let [process, kind, f, ref values @ ..] = words[..] else { panic!("{event}") };
        let value = |place: usize| values.get(place).and_then(|value| value.parse().ok());
        let input = match f {
            "r" => RegisterInput::Read,
            "w" => RegisterInput::Write(value(0)),
            _ => RegisterInput::Cas(value(0), value(1)),
        };
        match kind {
            "i" => {
                busy.insert(process, history.invoke(((), input)));
            }
            "o" => history.complete(busy[process], value(0)),
            "f" => history.fail(busy[process]),
            _ => {}
        }
    }
    history
}

/// Porcupine's test_data/jepsen/etcd_000.log: five clients use one register of etcd. After a time-out a client
/// goes on under another number.
const ETCD_000: &str = "0 i r; 3 i r; 2 i w 4; 1 i w 2; 4 i w 3; 3 o r nil; 0 o r nil; 4 o w; 1 o w; 2 o w; 3 i w 3; 0 i \
     r; 0 o r 3; 3 o w; 4 i r; 4 o r 3; 1 i r; 1 o r 3; 2 i c 3 0; 2 o c; 0 i w 2; 3 i r; 0 o w; 3 o \
     r 0; 4 i r; 4 o r 2; 1 i c 0 3; 2 i c 0 0; 1 f c; 2 f c; 0 i c 2 1; 3 i r; 3 o r 2; 0 o c; 4 i \
     r; 4 o r 1; 1 i r; 1 o r 1; 2 i r; 2 o r 1; 3 i w 0; 0 i c 1 3; 3 o w; 4 i w 2; 0 f c; 4 o w; 1 \
     i r; 1 o r 2; 2 i c 1 1; 2 f c; 3 i c 0 0; 0 i r; 0 o r 2; 4 i w 1; 3 f c; 1 i c 2 1; 2 i w 2; 2 \
     o w; 0 i c 1 4; 3 i w 3; 4 t w; 0 f c; 3 o w; 1 t c; 2 i w 2; 9 i w 3; 0 i r; 0 o r 3; 2 o w; 3 \
     i c 3 4; 3 f c; 6 i c 1 1; 9 t w; 0 i w 1; 0 o w; 2 i c 0 0; 2 f c; 3 i c 2 2; 6 t c; 3 f c; 14 \
     i w 4; 0 i c 4 3; 0 f c; 2 i w 0; 11 i r; 11 o r 2; 2 o w; 3 i w 2; 3 o w; 14 t w; 0 i w 1; 11 i \
     c 2 1; 2 i c 0 3; 3 i r; 3 o r 2; 19 i r; 19 o r 2; 0 t w; 11 t c; 2 t c; 3 i r; 3 o r 2; 19 i c \
     1 3; 19 o c; 5 i w 0; 16 i c 4 3; 7 i c 1 2; 5 o w; 7 f c; 16 f c; 3 i c 4 2; 3 f c; 19 i c 0 1; \
     19 o c; 5 i c 4 0; 7 i c 1 4; 16 i r; 16 o r 1; 3 i c 1 3; 3 f c; 5 o c; 7 o c; 19 i c 2 0; 19 f \
     c; 16 i r; 16 o r 0; 3 i r; 3 o r 0; 5 i r; 7 i c 4 2; 5 o r 0; 7 f c; 19 i c 2 3; 19 f c; 16 i \
     c 4 1; 3 i w 4; 5 i w 4; 7 i c 0 2; 19 i r; 19 o r 0; 16 t c; 3 t w; 5 t w; 7 t c; 19 i w 3; 19 \
     o w; 21 i c 2 0; 21 f c; 8 i w 4; 10 i w 2; 10 o w; 12 i c 4 4; 19 i w 4; 21 i r; 21 o r 4; 19 o \
     w; 8 t w; 10 i c 0 1; 12 t c; 10 f c; 21 i c 3 3; 21 f c; 19 i r; 19 o r 4; 13 i c 2 2; 17 i c 4 \
     4; 13 t c; 17 t c; 10 i r; 10 o r 1";

/// Porcupine also rejects this history, but it assumes that a failed cas found another value. Here, as in Jepsen, a
/// failed cas says nothing about the value.
#[test]
fn what_porcupine_refuses_of_etcd_is_refused() {
    let history = register_history(ETCD_000);
    assert_eq!(history.operations().len(), 85);
    let verdict = check(&Register::default(), &history);
    let Verdict::NotLinearizable(refutation) = verdict else { panic!("{verdict:?}") };
    // The read of 2 by process 11: 2 was overwritten before it began.
    assert_eq!(refutation.cannot_place, 43);
}

/// Knossos' data/cas-register/bad/rethink-fail-minimal.edn: a read of what was never written. The read after it is
/// not to blame.
#[test]
fn what_knossos_refuses_of_rethinkdb_is_refused() {
    let events = "0 i w 0; 0 o w; 1 i r; 2 i w 4; 1 o r 3; 2 o w; 3 i r; 3 o r 4";
    let verdict = check(&Register::default(), &register_history(events));
    let expected = Refutation { cannot_place: 1, events: 4, before: vec![0] };
    assert_eq!(verdict, Verdict::NotLinearizable(expected));
}

/// Key 9 in Porcupine's test_data/kv/c10-bad.txt, up to the first stale get.
#[test]
fn a_stale_get_is_refused() {
    let mut history = History::default();
    let text = |text: &str| Text::from(text);
    let mut invoke = |input| history.invoke((9, input));
    let first = [invoke(KvInput::Get), invoke(KvInput::Append(text("x 2 0 y")))];
    let then = [invoke(KvInput::Append(text("x 6 0 y"))), invoke(KvInput::Get)];
    history.complete(first[0], text(""));
    history.complete(then[1], text(""));
    let empty = history.invoke((9, KvInput::Get));
    history.complete(empty, text(""));
    history.complete(then[0], text(""));
    history.complete(first[1], text(""));
    let full = history.invoke((9, KvInput::Get));
    history.complete(full, text("x 6 0 yx 2 0 y"));
    assert!(matches!(check(&Kv, &history), Verdict::Linearizable(_)), "so far");
    let stale = history.invoke((9, KvInput::Get));
    history.complete(stale, text(""));
    let Verdict::NotLinearizable(refutation) = check(&Kv, &history) else { panic!("it is stale") };
    assert_eq!(refutation.cannot_place, stale);
}
