//! An undo that fails: a saga's refund that is refused, and Seata's rollback of a row that has changed.

use faultline_arenas::ledger::{Cents, Law, Settlement};
use faultline_engine::explore::Bounds;
use faultline_engine::words::Lang;
use faultline_engine::words::narrate::news_of_run;
use faultline_engine::{Script, Timeline};

use crate::common::explored::broken_if_faults_end;
use crate::common::{as_expected, setup};

/// Bob's bank refuses the credit, and Alice's the refund.
const BOUNCING: &str = "run commit/saga\nset closed both\nat 0s submit transfer 7\n";
/// Bob spends a part of his credit past the global lock, and the transfer times out.
const DIRTY: &str =
    "at 0s submit transfer 7\nwhen bank-north applies drop bank-north -> transfers\n";
const SEATA: &str = "run commit/seata-at\nset other-writes plain\nset bob-spends 40\n";

fn played(script: &str) -> Timeline {
    as_expected(script);
    Script::parse(script).expect("it was just played").play().timeline
}

fn news(run: &Timeline) -> (String, bool) {
    news_of_run(Lang::En, run, run.broken().into_iter().map(|(law, _)| law))
}

fn broken_in_saga(settings: &[(&str, &str)], faults: u8) -> Vec<Law> {
    broken_if_faults_end(&setup("saga", settings, 1), Bounds::timed(faults))
}

#[test]
fn the_search_finds_that_a_swallowed_refusal_loses_the_money() {
    let broken = broken_in_saga(&[("closed", "both"), ("failed-undo", "swallow")], 0);
    assert!(broken.contains(&Law::MONEY_IS_CONSERVED), "{broken:?}");
}

#[test]
fn the_search_finds_that_endless_retries_never_settle_the_transfer() {
    let broken = broken_in_saga(&[("closed", "both"), ("failed-undo", "retry")], 0);
    assert_eq!(broken, [Law::EVERY_TRANSFER_IS_SETTLED]);
}

#[test]
fn neither_mistake_does_harm_while_the_refund_is_accepted() {
    for mistake in ["swallow", "retry"] {
        assert_eq!(broken_in_saga(&[("closed", "bob"), ("failed-undo", mistake)], 0), []);
    }
}

#[test]
#[ignore = "thorough"]
fn the_cure_keeps_every_law_under_any_two_faults_that_end() {
    let after_a_deadline =
        [("closed", "alice"), ("deadline", "1s"), ("compensation", "in-parallel")];
    for settings in [&[("closed", "both")], &after_a_deadline[..2], &after_a_deadline] {
        assert_eq!(broken_in_saga(settings, 2), [], "{settings:?}");
    }
}

#[test]
fn money_that_is_owed_on_record_has_not_vanished_and_is_not_settled() {
    let run = played(&format!(
        "{BOUNCING}play 1s\nexpect balance alice 900.00\nexpect money_is_conserved holds\n\
         expect a_declined_payment_is_not_charged holds\nexpect every_transfer_is_settled undecided"
    ));
    let books = run.world().books();
    assert_eq!(books.payments[0].settlement, Settlement::Failed);
    assert_eq!(books.on_its_way(), Cents::whole(100));
    assert_eq!(news(&run), ("Transfer 7 failed, refund owed".into(), false));
    assert!(run.is_unsettled());
}

#[test]
fn the_repair_refunds_alice_once_however_often_it_arrives() {
    let run = played(&format!(
        "{BOUNCING}when operator repairs duplicate operator -> transfers\n\
         when bank-north undoes drop bank-north -> transfers\nplay until quiet\n\
         expect bank-north undoes 1 times\nexpect balance alice 1000.00\nexpect every_transfer_is_settled holds"
    ));
    assert_eq!(news(&run), ("Transfer 7 failed, and refunded".into(), false));
}

#[test]
fn a_debt_that_nobody_repairs_is_never_settled() {
    as_expected(&format!(
        "{BOUNCING}at 0s crash operator\nplay until quiet\n\
         expect money_is_conserved holds\nexpect every_transfer_is_settled broken"
    ));
}

#[test]
fn the_alert_outlives_its_loss_and_a_crash() {
    as_expected(&format!(
        "{BOUNCING}when transfers owes drop transfers -> operator\nat 1s crash transfers 1s\n\
         play until quiet\nexpect operator repairs 1 times\nexpect balance alice 1000.00"
    ));
}

#[test]
fn seata_stops_at_a_dirty_row_and_undoes_no_earlier_branch() {
    let run = played(&format!(
        "{SEATA}{DIRTY}play until quiet\nexpect bank-south finds-dirty 1 times\nexpect bank-north undoes 0 times\n\
         expect balance alice 900.00\nexpect balance bob 60.00\nexpect every_transfer_is_settled broken"
    ));
    assert_eq!(news(&run), ("Transfer 7 stuck in its rollback".into(), true));
}

#[test]
fn a_failed_rollback_keeps_its_global_locks_from_the_next_transfer() {
    as_expected(&format!(
        "{SEATA}set transfers 2\n{DIRTY}at 61s crash transfers 1s\nat 70s submit transfer 8\nplay until quiet\n\
         expect transfers stops-rollback 1 times\nexpect bank-north applies 1 times\n\
         expect bank-north refuses 1 times\nexpect balance alice 900.00"
    ));
}
