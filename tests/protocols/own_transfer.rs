//! `commit/python`: the rules of its banks and its log, what it refuses, and the causes that Why? names.

use faultline_arenas::commit::series::{self, SeriesCause};
use faultline_arenas::ledger::{Cents, Law, Settlement};
use faultline_arenas::program::Program;
use faultline_arenas::program::transfer::{EXAMPLES, is_transfer};
use faultline_engine::catalog;
use faultline_engine::own_code::program::{gap, last_exception};
use faultline_engine::words::Lang;
use faultline_engine::{Script, Timeline};
use faultline_pictures::explanation::Explanation;

use crate::common::explored;

const BOOK: &str = "north.debit(id)\nsouth.credit(id)";
const PREPARE: &str = "north.prepare(id)\nsouth.prepare(id)";
const NORTH_REPLY_LOST: &str = "when bank-north applies drop bank-north -> transfers";
const SOUTH_REPLY_LOST: &str = "when bank-south applies drop bank-south -> transfers";
const FIRST_CALL_LOST: &str = "when transfers calls-bank drop transfers -> bank-north";
const SOUTH_REFUSES: &str = "set refuses south";

fn indented(lines: &str) -> String {
    lines.lines().flat_map(|line| ["    ", line, "\n"]).collect()
}

/// Makes a program whose `body` begins in line 2.
fn transfer(body: &str) -> String {
    format!("def transfer(id):\n{}", indented(body))
}

/// Makes a program that tries `body` from line 3 on, and then returns `True`.
fn trying(body: &str, handler: &str) -> String {
    transfer(&format!(
        "try:\n{}except Exception:\n{}return True",
        indented(body),
        indented(handler)
    ))
}

#[track_caller]
fn play(rules: &str, program: &str) -> Timeline {
    let text = format!(
        "run commit/python\n{rules}\nat 0s submit transfer 7\nplay until quiet\nprogram\n{program}"
    );
    let performance = Script::parse(&text).expect(&text).play();
    assert!(performance.error.is_none(), "{text}");
    assert_eq!(performance.timeline.index().misfires(), [], "{text}");
    performance.timeline
}

#[track_caller]
fn assert_ends(run: &Timeline, settlement: Settlement, balances: [i64; 2]) {
    let books = run.world().books();
    assert_eq!(books.payments[0].settlement, settlement, "{:?}", gap(run).or(last_exception(run)));
    assert_eq!([0, 1].map(|nth| books.accounts[nth].balance), balances.map(Cents::whole));
    assert!(run.broken().is_empty(), "{:?}", run.broken());
}

/// Asserts that the run breaks no law but the one against a decline without a reason.
#[track_caller]
fn assert_lacks_a_reason(run: &Timeline) {
    let broken = Vec::from_iter(run.broken().into_iter().map(|(law, _)| law));
    assert_eq!(broken, [Law::A_DECLINE_HAS_A_REASON]);
}

#[test]
fn a_decline_needs_a_refusal_a_time_out_or_a_crash_of_its_own() {
    assert_lacks_a_reason(&play("", &transfer("return False")));

    // This program declines for ever once a transfer has been interrupted.
    let wary = transfer(
        "if log.get('busy'):\n  north.undo(id)\n  south.undo(id)\n  return False\n\
             log.put('busy', True)\nnorth.debit(id)\nsouth.credit(id)\nlog.put('busy', False)\nreturn True",
    );
    for (in_first, in_next) in [
        (FIRST_CALL_LOST, "when transfers calls-bank #3 drop transfers -> bank-north"),
        ("when transfers logs crash transfers 1s", "when transfers logs #3 crash transfers 1s"),
    ] {
        assert_ends(&play(in_first, &wary), Settlement::Declined, [1000, 0]);
        assert_lacks_a_reason(&play(&format!("set next-transfer accepted\n{in_first}"), &wary));

        let run = play(&format!("set next-transfer accepted\n{in_next}"), &wary);
        assert_ends(&run, Settlement::Acknowledged, [900, 100]);
        assert_eq!(run.world().books().payments[1].settlement, Settlement::Declined);
    }
}

#[test]
fn money_is_on_its_way_while_the_gateway_asks_again() {
    for rules in ["", NORTH_REPLY_LOST, "when bank-north applies crash transfers 25s"] {
        let run = play(rules, EXAMPLES[1].text);
        assert_ends(&run, Settlement::Acknowledged, [900, 100]);
        assert!((0..=run.len()).all(|step| run.branch().world(step).books().drift() == Cents(0)));
    }
    for rules in ["set refuses north", SOUTH_REFUSES] {
        assert_ends(&play(rules, EXAMPLES[1].text), Settlement::Declined, [1000, 0]);
    }
}

#[test]
fn a_bank_refuses_a_key_that_was_undone_or_never_prepared() {
    for body in [
        "north.undo(id)\nnorth.debit(id)",
        "north.debit(id)\nnorth.undo(id)\nnorth.undo(id)\nnorth.debit(id)",
        "north.rollback(id)\nnorth.prepare(id)",
        "north.prepare(id)\nnorth.rollback(id)\nnorth.commit(id)",
        "north.commit(id)",
    ] {
        assert_lacks_a_reason(&play("", &trying(body, "return False")));
    }
}

#[test]
fn a_commit_outlasts_a_rollback_and_may_follow_one_of_another_key() {
    let body = "for bank in north, south:\n  bank.prepare('a')\n  bank.rollback('a')\n  \
        for call in bank.prepare, bank.commit, bank.rollback, bank.prepare, bank.commit: call(id)\nreturn True";
    assert_ends(&play("", &transfer(body)), Settlement::Acknowledged, [900, 100]);
}

#[test]
fn a_late_reply_does_not_answer_a_later_call() {
    let rules = "when bank-north applies delay bank-north -> transfers 4s\n\
        when transfers calls-bank #2 drop transfers -> bank-north";
    let run = play(rules, &trying("north.debit(id)", "north.debit(id)"));
    assert_eq!(
        last_exception(&run).unwrap().to_string(),
        "line 5: TimeoutError: no answer from north"
    );
}

#[test]
fn a_crash_keeps_the_log_and_loses_variables() {
    let body = "if log.get(id, 0) == 0:\n  seen.append(id)\n  log.put(id, 1.5)\n  north.debit()\n\
        return bool(seen) or log.get(id) != 1.5";
    let program = format!("from banks import log, north\nseen = []\n{}", transfer(body));
    let run = play("when transfers logs crash transfers 1s", &program);
    assert_ends(&run, Settlement::Declined, [1000, 0]);
}

#[test]
fn what_is_not_simulated_is_refused_by_name_and_line() {
    for (rules, body, words) in [
        ("set calls saga", "north.prepare(id)", "no prepare"),
        ("set calls two-phase", "north.debit(id)", "no debit"),
        ("", "north.credit(id)", "north.undo(key)"),
        ("", "south.balance()", "south.balance"),
        ("", "north.debit(id, amount=100)", "amount"),
        ("", "north.undo()", "key"),
        ("", "log.info('hello')", "log.info"),
        ("", "log.put(id, {})", "a dict in the log"),
        ("", "import redis", "module redis"),
        ("", "import time; time.time()", "clock"),
        ("", "eval('1')", "eval"),
        ("", "while True: log.get(id)", "100 calls"),
        ("", "while True: north.undo(id)", "100 calls"),
    ] {
        let gap = gap(&play(rules, &trying(body, "pass"))).expect(body);
        assert!(
            gap.line == 3 && gap.error.contains(words) && !gap.error.contains("--python"),
            "{gap}"
        );
    }
    let own = format!("\nclass Refused(Exception): pass\n{}", EXAMPLES[1].text);
    assert!(gap(&play("", &own)).unwrap().to_string().starts_with("line 2: `Refused` is given"));
}

#[test]
fn a_missing_function_or_answer_is_an_error() {
    let error = |program: &str| last_exception(&play("", program)).unwrap().to_string();
    assert_eq!(error("def pay(order): pass"), "NameError: define a function transfer(id)");
    assert_eq!(
        error(&transfer(BOOK)),
        "line 3: TypeError: transfer(id) must return True or False, not None"
    );
}

#[test]
fn a_transfer_is_told_from_a_worker() {
    for text in [
        "\u{feff}def transfer(id):",
        "```py\r\n 1  def\ttransfer (id)",
        "# def pay(o):\ndef transfer（id）",
    ] {
        assert!(is_transfer(text), "{text}");
    }
    for text in [
        "",
        "def transfers(id):",
        "def transfer(o): pass\ndef pay(o):",
        "def transfer(o): pass\npay = transfer",
        "def transfer(o): pass\npay=transfer",
        "from shop import refund, pay\ndef transfer(o): pass",
    ] {
        assert!(!is_transfer(text), "{text}");
    }
    let worker = play("", EXAMPLES[1].text).setup().under(catalog::find("lock", "python").unwrap());
    assert_eq!(worker.settings.program(), None);
}

#[test]
fn a_helper_named_pay_is_told_why_it_has_no_banks() {
    let program = format!("def pay(key): south.credit(key)\n{}", transfer("pay(id)"));
    let script = Script::parse(&faultline_engine::own_code::program::script_of(&program)).unwrap();
    assert!(last_exception(&script.play().timeline).unwrap().error.contains("no pay()"));
}

#[test]
fn the_next_transfer_begins_with_the_answer_to_the_first() {
    let rules = format!("{SOUTH_REFUSES}\nset next-transfer accepted\n{NORTH_REPLY_LOST}");
    let run = play(&rules, EXAMPLES[1].text);
    assert_ends(&run, Settlement::Declined, [900, 100]);
    assert_eq!(run.world().books().payments[1].settlement, Settlement::Acknowledged);
    let events = run.index().events().iter();
    let turns = events.filter(|(_, event)| ["submits", "acknowledges"].contains(&event.verb.name));
    assert!(turns.map(|(_, event)| event.number("transfer").unwrap()).eq([7, 7, 8, 8]));
}

#[test]
fn a_refusal_stays_final_when_the_next_transfer_is_accepted() {
    let program = trying("north.debit(7)", "return False");
    let run = play("set refuses north\nset next-transfer accepted", &program);
    assert_eq!(run.world().books().accounts[0].balance, Cents::whole(1000));
    assert_lacks_a_reason(&run);
}

#[test]
fn a_gateway_that_keeps_asking_outlasts_a_month() {
    let run = play("set most-asks 255\nat 0s crash bank-north 720h", EXAMPLES[1].text);
    assert_ends(&run, Settlement::Acknowledged, [900, 100]);
}

#[test]
fn a_call_succeeds_at_once_after_many_time_outs() {
    let body = "while True:\n  try: north.debit(id); break\n  except TimeoutError: pass\nsouth.credit(id)\nreturn True";
    let run = play("set most-asks 30\nat 0s crash bank-north 149s", &transfer(body));
    let time_outs = run.index().events().iter().filter(|(_, event)| event.verb.name == "times-out");
    assert_eq!(time_outs.count(), 50);
}

#[test]
fn different_ids_must_not_share_a_key() {
    let failure = |body: &str| {
        series::with_many_ids(&Program::anew(&transfer(&format!("{body}\nreturn True"))))
    };
    let shared = |key: &str| match failure(&format!("north.debit(id)\nsouth.credit({key})")) {
        Some(series::SeriesFailure {
            transfer,
            cause: Some(SeriesCause::SharedKey { line: 3, owner, .. }),
            ..
        }) => [owner, transfer.id],
        other => panic!("{key}: {other:?}"),
    };
    assert_eq!(shared("'id'"), [1, 2]);
    assert_eq!(shared("str(id)[:5]"), [12_345, 123_456]);
    for key in [
        "str(id)[:18]",
        "str(id)[-18:]",
        "id % 997",
        "id % 37",
        "id & 0xffffffff",
        "float(id)",
        "sorted(str(id))",
    ] {
        shared(key);
    }
    for right in [
        BOOK,
        "north.debit()\nsouth.credit()",
        "import uuid\nlog.put(id, uuid.uuid4().hex)\nnorth.debit(log.get(id))\nsouth.credit(log.get(id))",
        &format!("log.put('count', (log.get('count') or 0) + 1)\n{BOOK}"),
    ] {
        assert_eq!(failure(right), None, "{right}");
    }
}

#[test]
fn a_short_hash_or_random_key_is_no_pass() {
    let cause = |key: &str| {
        let body = format!(
            "import hashlib, uuid\nkey = {key}\nnorth.debit(key)\nsouth.credit(key)\nreturn True"
        );
        series::with_many_ids(&Program::anew(&transfer(&body))).and_then(|failure| failure.cause)
    };
    for source in ["hashlib.sha256(str(id).encode()).hexdigest()", "uuid.uuid4().hex"] {
        let short = cause(&format!("'transfer-' + {source}[:8]"));
        assert!(
            matches!(&short, Some(SeriesCause::Gap { line: 4, what }) if what.contains("only 8 characters")),
            "{short:?}"
        );
        assert_eq!(cause(&format!("{source}[:16]")), None);
    }
}

#[test]
fn a_failure_with_many_ids_names_as_few_as_it_takes() {
    let failure = |skips: &str| {
        let body = format!(
            "log.put('n', log.get('n', 0) + 1)\nif {skips}: return True\nlog.put(str(id)[:2], 1)\n{BOOK}\nreturn True"
        );
        let failure = series::with_many_ids(&Program::anew(&transfer(&body))).expect(skips);
        (Vec::from_iter(failure.after.iter().map(|earlier| earlier.id)), failure.transfer.id)
    };
    assert_eq!(failure("id > 500"), (vec![], 700));
    assert_eq!(failure("log.get(str(id)[:2])"), (vec![10], 107));
    assert_eq!(failure("log.get('n') > 3"), (vec![1, 2, 3], 4));
}

/// Checks the headline of Why? for the first law that the run breaks.
#[track_caller]
fn assert_cause(rules: &str, program: &str, headline: &str) {
    let run = play(rules, program);
    let [english, chinese] =
        Lang::ALL.map(|lang| Explanation::of_law(&run, run.broken()[0].0, lang).unwrap());
    assert_eq!(english.headline, headline);
    assert!(chinese.has_cause && !chinese.headline.contains('{'), "{}", chinese.headline);
}

#[test]
fn why_names_a_retry_and_the_return_inside_a_helper() {
    let body = format!("if log.get(id): return False\n{BOOK}\nlog.put(id, 1)\nreturn True");
    assert_cause(
        "when transfers logs crash transfers 1s",
        &format!("def run(id):\n{}{}", indented(&body), transfer("return run(id)")),
        "On a retry, line 2 returned False, although bank-north had already carried out the “debit” of line 3.",
    );
}

#[test]
fn why_names_the_line_that_books_twice() {
    for rules in [NORTH_REPLY_LOST, &FIRST_CALL_LOST.replace("drop", "duplicate")] {
        assert_cause(
            rules,
            &transfer("north.debit()\nsouth.credit()\nreturn True"),
            "Line 2 sent “debit” without a key, so bank-north took a repeat for a new transfer.",
        );
    }
    assert_cause(
        "when bank-north applies crash transfers 1s",
        &transfer("import uuid\nnorth.debit(uuid.uuid4())\nreturn True"),
        "Line 3 sent “debit” with another key than before, so bank-north booked again.",
    );
}

#[test]
fn why_names_the_line_that_declines_too_soon() {
    assert_cause(
        SOUTH_REFUSES,
        &trying(BOOK, "return False"),
        "Line 6 returned False, but nothing had undone the “debit” of line 3 at bank-north.",
    );
    assert_cause(
        SOUTH_REFUSES,
        &trying(PREPARE, "return False"),
        "Line 6 returned False, but nothing had undone the “prepare” of line 3 at bank-north.",
    );
    assert_cause(
        SOUTH_REPLY_LOST,
        EXAMPLES[0].text,
        "Line 7 timed out, but bank-south did carry out the “credit”. Line 10 returned False without undoing it.",
    );
    assert_cause(
        "set refuses south\nwhen transfers is-refused drop transfers -> bank-north",
        &trying(BOOK, "try: north.undo(id)\nexcept TimeoutError: pass\nreturn False"),
        "The “undo” in line 6 did not reach bank-north in time, and line 8 returned False anyway.",
    );
    assert_cause(
        &format!("{FIRST_CALL_LOST}\nat 5s submit transfer 7"),
        &trying(BOOK, "return False"),
        "Line 6 returned False, but the request came again, and bank-north accepted the “debit” of line 3.",
    );
}

#[test]
fn why_names_the_line_that_undoes_the_wrong_thing() {
    let commit = format!("{PREPARE}\nnorth.commit(id)\nsouth.commit(id)");
    let program = trying(&commit, "south.rollback(id)\nnorth.rollback(id)\nreturn False");
    assert_cause(
        NORTH_REPLY_LOST,
        &program,
        "bank-north committed in line 5, but line 8 rolled the other bank back.",
    );
    assert_cause(
        SOUTH_REPLY_LOST,
        &program,
        "bank-north had booked the “commit” of line 5, and the rollback in line 9 cannot undo a booking.",
    );
    assert_cause(
        SOUTH_REFUSES,
        &trying(BOOK, "north.undo(f'undo-{id}')\nreturn False"),
        "Line 6 named a key that the “debit” in line 3 did not have, so bank-north did not undo it.",
    );
    assert_cause(
        SOUTH_REFUSES,
        &trying(BOOK, "north.undo(id)"),
        "The customer was told “done”, but line 6 undid the transfer at bank-north.",
    );
}

#[test]
fn why_names_the_line_that_confirms_too_soon() {
    assert_cause(
        FIRST_CALL_LOST,
        &transfer(&format!(
            "if log.get(id): return True\nlog.put(id, 'seen')\n{BOOK}\nreturn True"
        )),
        "On a retry, line 2 returned True without calling bank-north, which had not booked.",
    );
    assert_cause(
        FIRST_CALL_LOST,
        &trying(BOOK, "pass"),
        "Line 7 returned True, although the “debit” in line 3 had timed out, and bank-north had not booked.",
    );
    assert_cause(
        SOUTH_REFUSES,
        &trying(BOOK, "pass"),
        "Line 7 returned True, although bank-south had refused the “credit” in line 4.",
    );
    assert_cause(
        "",
        &trying(PREPARE, "pass"),
        "Line 7 returned True, but bank-north got no commit or rollback for the “prepare” of line 3.",
    );
    assert_cause(
        "",
        &transfer("north.debit(id)\nreturn True"),
        "Line 3 returned True, but bank-south had booked nothing.",
    );
}

#[test]
fn why_names_the_line_that_confuses_two_transfers() {
    assert_cause(
        "set next-transfer accepted",
        &transfer("north.debit(id)\nsouth.credit('id')\nreturn True"),
        "Line 3 sent “credit” with the key of transfer 7, so bank-south took it for a repeat.",
    );
    assert_cause(
        "set next-transfer south-refuses",
        &trying(BOOK, "north.undo(7)\nnorth.undo(id)\nreturn False"),
        "In transfer 8, line 6 sent “undo” with the key of transfer 7, so bank-north undid that booking.",
    );
}

#[test]
fn why_blames_an_exception_but_no_line_for_a_bank_that_stays_down() {
    assert_cause(
        SOUTH_REFUSES,
        &transfer(&format!("{BOOK}\nreturn True")),
        "Line 3 raised “Refused: south refuses the credit” again and again, so the customer got no answer.",
    );
    let run = play("at 0s crash bank-south", EXAMPLES[1].text);
    assert!(!run.broken().is_empty());
    assert_eq!(faultline_engine::own_code::blame::of(&run, run.len()), None);
}

#[test]
fn why_names_a_retry_that_forgets_the_decision() {
    let program = trying(PREPARE, "south.rollback(id)\nnorth.rollback(id)\nreturn False")
        .replace("return True", "north.commit(id); south.commit(id); return True");
    let rules =
        format!("{NORTH_REPLY_LOST}\nwhen transfers calls-bank #4 drop transfers -> bank-north");
    assert_cause(
        &rules,
        &program,
        "bank-north committed in line 9, but on a retry line 6 rolled the other bank back.",
    );
}

#[test]
fn the_search_breaks_the_example() {
    let case = explored::cases().find(|case| case.protocol == "commit/python").unwrap();
    assert_eq!(explored::difference(case), None);
}
