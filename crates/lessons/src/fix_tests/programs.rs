//! The learner's own program as a fix.

use faultline_arenas::program::Program;
use faultline_arenas::wallet;
use faultline_engine::catalog;

use super::*;

fn judge(id: &str, protocol: &str, program: &str) -> Ruling {
    let (script, fix_it) = lesson(id);
    let mut setup =
        script.setup.under(catalog::find(script.setup.entry.arena.id, protocol).unwrap());
    setup.settings.bring(Program::of(program));
    let ruling = Trial::new(&script, &fix_it, &setup, false).finish();
    assert!(ends_at_its_damage(&ruling));
    ruling
}

/// Judges a worker that takes the lock, and then does `work`.
fn python(work: &str) -> Ruling {
    let program = format!(
        "import uuid, bank, redis
client = redis.Redis(decode_responses=True)
def pay(order):
    me = str(uuid.uuid4())
    if not client.set('lock', me, nx=True, ex=30):
        return False
    {work}
"
    );
    judge("the-lock-that-expired", "python", &program)
}

/// Judges the SQL of the double spend after one edit.
fn sql(old: &str, new: &str) -> Ruling {
    let setup = lesson("double-spend").0.setup;
    let text = wallet::text_of(setup.entry.id, &setup.settings);
    assert!(text.contains(old));
    judge("double-spend", wallet::OWN, &text.replacen(old, new, 1))
}

#[test]
#[ignore = "thorough"]
fn checking_the_lock_again_is_broken_and_a_key_holds() {
    let checks_again = "if bank.is_paid(order): return True
    if client.get('lock') != me: return False
    bank.charge(order)";
    assert_says(&python(checks_again), &["Breaks on another run: order charged twice"]);
    assert_says(&python("bank.charge(order, key=str(order))"), &["Goal met"]);
}

#[test]
fn a_program_that_never_charges_fails() {
    assert_says(&python("return True"), &["Fails"]);
    assert_says(&python("return False"), &["Fails"]);
    assert_says(&sql(":balance < :amount", ":amount > 0"), &["nobody is paid"]);
}

#[test]
fn what_is_not_simulated_is_not_decided() {
    assert_says(&python("if ("), &["Not decided"]);
    let only_after_a_fault = "try: bank.charge(order, key=str(order))
    except Exception: client.geoadd('places', (1, 2, 'here'))";
    assert_says(&python(only_after_a_fault), &["Not decided", "Line 8"]);
    assert_says(&sql("BEGIN;", "BEGIN; VACUUM;"), &["Not decided"]);
}

#[test]
fn harm_before_a_line_that_is_not_simulated_fails() {
    let twice = "bank.charge(order); bank.charge(order); client.geoadd('places', (1, 2, 'here'))";
    assert_says(&python(twice), &["Fails"]);
}

#[test]
fn sql_is_judged_by_the_lessons_test() {
    assert_says(&sql("BEGIN;", "BEGIN;"), &["Fails"]);
    assert_says(&sql("WHERE id = 1;", "WHERE id = 1 FOR UPDATE;"), &["Goal met"]);
    for (old, easier) in [("balance < 0", "balance < -100"), ("-- run: withdraw(2, 70)", "")] {
        assert_says(&sql(old, easier), &["Not decided", "Keep the lesson’s"]);
    }
}
