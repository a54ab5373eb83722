//! Banks in doubt: for how long, and what an audit costs them.

use faultline_arenas::Role;
use faultline_arenas::commit::SERVICE;
use faultline_arenas::ledger::Claimed;
use faultline_engine::script::Script;
use faultline_engine::words::Lang;
use faultline_engine::words::narrate::step_sentence;
use faultline_engine::{Instruction, Timeline, Until};
use faultline_kernel::{Action, Span};

fn play(script: &str) -> Timeline {
    let text = format!("run commit/two-phase\n{script}play until quiet\n");
    let performance = Script::parse(&text).expect("a script").play();
    assert!(performance.error.is_none() && performance.unmet.is_empty(), "{text}");
    performance.timeline
}

fn in_doubt(run: &Timeline) -> usize {
    Claimed::InDoubt.among(&run.world().score().claims).count()
}

const BLOCKED: &str = "at 0s submit transfer 7\nwhen bank-south promises crash transfers\n";

/// Nobody stops asking: the run ends because it would only repeat itself.
#[test]
fn without_a_coordinator_banks_ask_for_ever_and_stay_in_doubt() {
    let mut run = play(BLOCKED);
    assert!(run.world().world().goes_round());
    let asked = run.index().messages().len();
    run.play(Until::For(Span::s(24 * 3_600))).expect("they ask on");
    assert!(run.index().messages().len() > asked + 1_000);
    assert_eq!(in_doubt(&run), 2);
    assert!(run.is_quiet());
}

#[test]
fn a_coordinator_that_comes_back_a_day_later_frees_them() {
    let run = play(&format!("{BLOCKED}play 86400s\nrestart transfers\n"));
    assert_eq!(in_doubt(&run), 0);
}

/// The classic failure: it has told the customer and one bank, and dies before it tells the other.
#[test]
fn a_coordinator_can_die_after_it_has_told_one_bank() {
    let dies = "set in-doubt wait\nat 0s submit transfer 7\nwhen bank-south promises crash transfers sending 2\n";
    let mut run = play(dies);
    assert_eq!(in_doubt(&run), 1);
    assert_eq!(run.world().books().payments[0].times(), 1, "bank-north has done its part");
    let last = (1..=run.len()).filter_map(|step| run.record(step)).find(|it| !it.unsent.is_empty());
    let said = step_sentence(Lang::En, run.world(), &last.expect("it dies in a step"));
    assert!(said.ends_with("and crashes before it tells bank-south to commit."), "{said}");
    run.give(Span::ZERO, &Instruction::Do(Action::Restart(SERVICE)), None).expect("it is down");
    run.play(Until::Quiet).expect("it knows what it decided");
    assert_eq!(in_doubt(&run), 0);
}

/// The read-only case of R*.
#[test]
fn an_audit_writes_no_log() {
    let run = play("at 0s audit\n");
    let banks = run.world().nodes_as(Role::Bank);
    let records = (1..=run.len()).filter_map(|step| run.record(step));
    let at_banks = records.filter(|record| record.node.is_some_and(|node| banks.contains(&node)));
    let mut changes = at_banks.flat_map(|record| record.changes.to_vec());
    assert!(!changes.any(|change| change.on_disk));
    assert_eq!(run.world().score().totals.len(), 1, "it was done");
}
