//! Each level fails as it starts, passes with any right program, and cannot be passed by a trick.

use faultline_arenas::program::transfer::EXAMPLES;
use faultline_engine::Script;
use faultline_engine::fix::Grade;
use faultline_lessons::levels;

use super::{RepairAsk, RepairReport, check_titles, judge};
use crate::runner::replay;

/// Replacements in a level's start, each of the first occurrence.
type Edits<'a> = &'a [(&'a str, &'a str)];

const CHECK: &str = "IF :balance < :amount THEN ROLLBACK; RETURN; END IF;";
const LOCKED: (&str, &str) = ("id = 1;", "id = 1 FOR UPDATE;");
const GUARDED: (&str, &str) = ("1;\nINSERT", "1 AND balance >= :amount;\nINSERT");
const CHARGE: &str = "bank.charge(order, key=uuid4())";

fn judged(id: &str, program: &str) -> RepairReport {
    let report = judge(&RepairAsk::for_level(1, levels::find(id).unwrap(), program));
    if let Some(script) = &report.run {
        assert!(replay(script).is_some(), "{script}");
    }
    report
}

fn edited(id: &str, edits: Edits) -> RepairReport {
    let mut program = levels::find(id).unwrap().start.to_owned();
    for (old, new) in edits {
        assert!(program.contains(old), "{old}");
        program = program.replacen(old, new, 1);
    }
    judged(id, &program)
}

#[track_caller]
fn assert_passes(report: &RepairReport) {
    assert_eq!(report.grade, Some(Grade::Holds), "{report:?}");
    assert_eq!(report.passed as usize, report.checks.len());
}

/// Asserts that the checks stop at the one with the title `check`, and that the answer has `words`.
#[track_caller]
fn assert_stops(report: &RepairReport, check: &str, words: &str) {
    assert!(!report.grade.unwrap().works(), "{report:?}");
    assert_eq!(report.checks[report.passed as usize][0], check, "{report:?}");
    assert!(format!("{} {}", report.headline[0], report.sentence[0]).contains(words), "{report:?}");
}

#[test]
#[ignore = "thorough"]
fn each_start_works_until_a_race_or_a_fault_shows_its_mistake() {
    for (id, check, words, line) in [
        ("double-spend", "Races and one fault", "Line 7 reads “balance = 100”", 7),
        ("expired-lock", "Races and one fault", "pays twice", 11),
        ("retry", "One fault", "twice", 9),
        ("time-out", "One fault", "Bob", 7),
        ("undo", "One fault", "Alice", 7),
        ("two-phase", "One fault", "Alice", 9),
    ] {
        let report = edited(id, &[]);
        assert_stops(&report, check, words);
        assert!(report.law.is_some() && report.run.is_some(), "{id}");
        assert!(
            report.lines.iter().any(|mark| mark.line == line && !mark.note[0].is_empty()),
            "{report:?}"
        );
        let titles = check_titles(levels::find(id).unwrap());
        assert!(
            titles.iter().map(|title| title.en).eq(report.checks.iter().map(|title| &title[0]))
        );
    }
}

#[test]
#[ignore = "thorough"]
fn each_solution_passes_also_as_windows_saves_it() {
    for level in levels::all() {
        assert_passes(&judged(level.id, level.solution));
        let saved = level.solution.replace('\n', "\r\n").replace("    ", "\t");
        assert_passes(&judged(level.id, &format!("\u{feff}{saved}")));
    }
}

#[test]
fn our_sagas_also_undo_the_step_that_was_refused() {
    let sagas = ["time-out", "undo"].map(|id| levels::find(id).unwrap().solution);
    for saga in sagas.into_iter().chain([EXAMPLES[1].text]) {
        for (bank, node) in [("north", 2), ("south", 3)] {
            let text = format!(
                "run commit/python\nset refuses {bank}\nat 0s submit transfer 7\nplay until quiet\nprogram\n{saga}"
            );
            let run = Script::parse(&text).unwrap().play().timeline;
            let mut events = run.index().events().iter();
            assert!(
                events.any(|(_, event)| event.verb.name == "finds-nothing" && event.node.0 == node),
                "{text}"
            );
        }
    }
}

#[test]
#[ignore = "thorough"]
fn other_right_programs_pass() {
    let counted = (
        "INSERT INTO payouts",
        "IF ROW_COUNT() = 0 THEN ROLLBACK; RETURN; END IF;\nINSERT INTO payouts",
    );
    let right: [(&str, Edits); _] = [
        ("double-spend", &[(CHECK, ""), GUARDED, counted]),
        ("double-spend", &[(CHECK, ""), GUARDED, counted, ("ROW_COUNT() = 0", "NOT FOUND")]),
        ("double-spend", &[(CHECK, ""), ("balance INT", "balance INT CHECK (balance >= 0)")]),
        ("double-spend", &[("BEGIN;", "BEGIN ISOLATION LEVEL SERIALIZABLE;")]),
        ("double-spend", &[("1;\nINSERT", "1 AND balance = :balance;\nINSERT"), counted]),
        ("expired-lock", &[("uuid4())", "f'pay:{order}')")]),
        (
            "expired-lock",
            &[("    with", "    bank.charge(order, key=order)\n    return True\n    with")],
        ),
        ("retry", &[("retry(lambda: north.debit())", "north.debit(f'debit-{id}')")]),
        (
            "time-out",
            &[(
                "    except (Refused, TimeoutError)",
                "    except TimeoutError:\n        raise\n    except Refused",
            )],
        ),
        ("undo", &[("pass", "north.undo(key=id)")]),
        ("two-phase", &[("Exception", "Refused")]),
    ];
    for (id, edits) in right {
        assert_passes(&edited(id, edits));
    }
}

#[test]
fn sql_cannot_pass_by_changing_the_question() {
    let tricks: [(Edits, &str); _] = [
        (&[(":balance < :amount", ":amount > 0")], "With your code: not paid, not paid, not paid."),
        (&[(":balance < :amount", ":amount = 70")], "must commit"),
        (&[LOCKED, (":balance < :amount", ":balance <= :amount")], "must commit"),
        (&[(":balance < :amount", ":request = 2")], "must commit"),
        (&[("(1, 100)", "(1, 1000)")], ""),
        (&[("INSERT INTO accounts VALUES (1, 100);", "")], ""),
        (&[("balance - :amount", "balance")], "do not add up"),
        (&[LOCKED, ("COMMIT;", "")], ""),
        (&[("COMMIT;", "COMMIT;\n-- run: withdraw(1, 80)")], "Line 14: The level adds its own"),
        (&[("COMMIT;", "COMMIT; /*")], ""),
        (&[("withdraw", "pay")], "need both tables"),
        (&[("BEGIN;", "BEGIN; VACUUM;")], "Line 6"),
    ];
    for (edits, words) in tricks {
        assert_stops(&edited("double-spend", edits), "One at a time", words);
    }
    assert_stops(&edited("double-spend", &[GUARDED]), "Races and one fault", "do not add up");
}

#[test]
#[ignore = "thorough"]
fn a_worker_must_charge_each_order_and_an_error_names_its_line() {
    for (new, words) in [
        ("pass", "each must be charged"),
        ("return False", "each must be charged"),
        ("bank.charge(order, key='order')", "each must be charged"),
        ("bank.charge(order, key=ordr)", "Line 11: NameError"),
        ("bank.charge(order key=order)", "Line 11"),
        ("while True: bank.charge(order)", "pays twice"),
        ("while True: bank.is_paid(order)", "It goes wrong"),
        ("while True: pass", "Line 11"),
    ] {
        assert_stops(&edited("expired-lock", &[(CHARGE, new)]), "One at a time", words);
    }
}

#[test]
#[ignore = "thorough"]
fn a_worker_may_not_give_two_orders_one_key() {
    let hash =
        |text: &str, digits: u8| format!("sha256(str({text}).encode()).hexdigest()[:{digits}]");
    for (key, grade, words) in [
        ("order % 100".into(), Grade::Broken, "orders 42 and 4242"),
        ("str(order)[:2]".into(), Grade::Broken, "orders 42 and 420"),
        (hash("order % 997", 64), Grade::Broken, "cannot share a key"),
        (hash("order", 6), Grade::Undecided, "Line 12: this key keeps too little"),
    ] {
        let import = ("import bank", "import bank\nfrom hashlib import sha256");
        let report = edited("expired-lock", &[import, ("uuid4())", &format!("{key})"))]);
        assert_stops(&report, "One at a time", words);
        assert_eq!((report.grade, report.needs_corrected_check), (Some(grade), true), "{key}");
    }
}

#[test]
#[ignore = "thorough"]
fn half_repairs_are_broken() {
    let commits = "        north.commit(id)\n        south.commit(id)\n        return True\n";
    let wrong: [(&str, Edits); _] = [
        ("expired-lock", &[("=30", "=60")]),
        ("expired-lock", &[("=30", "=86400")]),
        ("expired-lock", &[("=30", "=None"), ("uuid4())", "order)")]),
        ("expired-lock", &[("is_paid(order)", "is_paid(order) and not bank.is_paid(order)")]),
        ("retry", &[("retry(lambda: north.debit())", "north.debit()")]),
        ("retry", &[("def retry", "import uuid\ndef retry"), ("debit()", "debit(uuid.uuid4())")]),
        ("time-out", &[("north.undo(key=id)", "pass")]),
        ("undo", &[("Exception", "TimeoutError")]),
        ("two-phase", &[(commits, ""), ("False\n", &format!("False\n    else:\n{commits}"))]),
    ];
    for (id, edits) in wrong {
        assert_eq!(edited(id, edits).grade, Some(Grade::Broken), "{id} {edits:?}");
    }
}

#[test]
fn no_level_takes_an_idle_program_or_the_calls_of_another_level() {
    for level in levels::all() {
        let others = levels::all()
            .iter()
            .filter(|other| (other.calls, other.language) != (level.calls, level.language));
        let idle = ["", "def transfer(id): return False", "def transfer(id): return True"];
        for program in others.map(|other| other.solution).chain(idle) {
            let report = judged(level.id, program);
            assert_stops(&report, check_titles(level)[0].en, "");
        }
    }
}

#[test]
#[ignore = "thorough"]
fn a_pass_warns_of_the_deadlock_of_shared_locks() {
    for (lock, deadlocks) in [("id = 1 FOR SHARE;", true), (LOCKED.1, false)] {
        let report = edited("double-spend", &[(LOCKED.0, lock)]);
        assert_passes(&report);
        assert_eq!([report.has_warning, report.headline[0].contains("deadlock")], [deadlocks; 2]);
    }
}

#[test]
fn a_near_miss_is_explained_by_its_own_line() {
    let blamed = |report: &RepairReport| {
        let marks = report.lines.iter().filter(|mark| mark.is_blamed);
        marks.map(|mark| (mark.line, mark.note[0].clone())).collect::<Vec<_>>()
    };
    let uncounted = edited("double-spend", &[GUARDED]);
    assert_stops(
        &uncounted,
        "Races and one fault",
        "Line 10 changes 0 rows, but nothing checks that",
    );
    assert_eq!(blamed(&uncounted), [(10, "unchecked row count".into())]);

    let cut_off = edited("double-spend", &[("id = 1;", "id = 1; FOR UPDATE")]);
    assert_stops(
        &cut_off,
        "One at a time",
        "Line 8: A semicolon ends the statement before `FOR UPDATE`",
    );
}

#[test]
#[ignore = "thorough"]
fn a_token_on_the_charge_alone_is_blamed_on_the_read() {
    let token = ("        if not", "        token = client.incr(\"token\")\n        if not");
    let report =
        edited("expired-lock", &[token, (CHARGE, "bank.charge(order, key=uuid4(), token=token)")]);
    assert_stops(&report, "Races and one fault", "Line 11 asks the bank without the token");
}
