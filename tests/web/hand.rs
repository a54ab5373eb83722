//! The classic failures, each by one drag from the tray.

use crate::driver::*;

/// Checks that the verdict is there while the fault is held, and again after the drop.
async fn drop_with(page: &Page, outcome: &str) {
    let harm = part(".board.bad [role=status]").named(outcome);
    page.has(harm.clone());
    page.let_go().await;
    page.has(harm);
}

#[wasm_bindgen_test]
async fn a_pause_slides_into_the_window_in_which_the_lock_expires() {
    let page = Page::open("#playground/lock/redis").await;
    page.set("Fencing tokens", "off").await;
    page.pick_up(button("Take “Pause”")).await;
    page.slide("worker-a", "*before it gets “pay 42”").await;
    page.has(verdict("Order 42 charged once"));
    page.slide("worker-a", "after it gets “unpaid”*").await;
    page.has(on_stage("bank*300.00*"));
    page.has(part(".hand .spot-harm"));
    drop_with(&page, "Order 42 charged twice").await;
}

#[wasm_bindgen_test]
async fn a_second_payment_before_the_first_debit_spends_twice() {
    let page = Page::open("#playground/wallet/check-then-debit").await;
    page.pick_up(button("Take “2nd payment”")).await;
    page.slide("app-b", "after *").await;
    drop_with(&page, "*overdrawn*").await;
}

#[wasm_bindgen_test]
async fn a_crash_after_both_votes_blocks_two_phase_commit_until_it_is_dragged_out() {
    let page = Page::open("#playground/commit/two-phase").await;
    page.pick_up(button("Take “Crash”")).await;
    page.slide("coordinator", "after both votes, before the decision").await;
    drop_with(&page, "*blocked: waiting for a decision").await;
    page.pick_up(part(".faults [data-fault]")).await;
    page.move_onto(button("Explore")).await;
    page.says("Let go to remove it");
    page.let_go().await;
    page.has(verdict("Transfer 7 done"));
}

#[wasm_bindgen_test]
async fn a_try_that_is_delayed_beyond_its_cancel_freezes_the_money() {
    let page = Page::open("#playground/commit/tcc").await;
    page.set("Empty rollback", "ignored").await;
    page.pick_up(button("Take “Delay”")).await;
    page.move_onto(part(".hand .diagram-wire").named("Try*")).await;
    drop_with(&page, "A bank is left waiting").await;
}

#[wasm_bindgen_test]
async fn a_bank_that_is_cut_off_before_precommit_splits_three_phase_commit() {
    let page = Page::open("#playground/commit/three-phase").await;
    page.pick_up(button("Take “Cut off”")).await;
    page.slide("bank-south", "after the coordinator sends “PRE-COMMIT”*").await;
    drop_with(&page, "*half done; 100.00 vanished").await;
}

#[wasm_bindgen_test]
async fn keys_move_a_fault_and_announce_its_place_and_outcome() {
    let page = Page::open("#playground/commit/two-phase").await;
    page.press(button("Take “Crash”")).await;
    page.keys(&["Escape"]).await;
    page.lacks(part(".hand, .faults"));
    page.press(button("Take “Crash”")).await;
    page.keys(&["ArrowRight"; 3]).await;
    page.has(part(
        ":focus[aria-valuetext^='coordinator: after both votes, before the decision: stuck']",
    ));
    page.keys(&["Enter"]).await;
    page.has(part(".board.bad"));
    page.has(part(":focus").named("Play"));
}
