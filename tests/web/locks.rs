//! A lock's expiry, a double spend, and their cures.

use crate::driver::*;

#[wasm_bindgen_test]
async fn a_pause_outlasts_the_lease_and_charges_twice_unless_fencing_is_on() {
    let page = Page::open("#playground/lock/redis").await;
    page.set("Fencing tokens", "off").await;
    page.step_until(on_stage("worker-a*I hold the lock*")).await;
    page.cause("worker-a*", "Pause 40 s").await;
    page.press(button("To the end")).await;
    page.has(verdict("Order 42 charged twice"));
    page.set("Fencing tokens", "on").await;
    page.has(verdict("Order 42 charged once"));
}

#[wasm_bindgen_test]
async fn a_suggested_pause_is_pulled_below_the_lease_and_past_it() {
    let page = Page::open("#playground/lock/redis").await;
    page.press(button("Without fencing, pause*")).await;
    page.has(verdict("Order 42 charged twice"));
    let slider = || field("How long: pause worker-a");
    for (seconds, outcome) in [(5, "*once"), (60, "*twice"), (10, "*once")] {
        page.fill(slider(), &format!("{seconds}000000")).await;
        page.has(verdict(outcome));
    }
    page.press(button("Undo")).await;
    assert_eq!(page.value(slider()), "40000000");
    page.press(field("for good")).await;
    page.has(on_stage("worker-a*paused*"));
}

#[wasm_bindgen_test]
async fn stepping_past_the_expiry_shows_two_holders_and_then_two_charges() {
    let page = Page::open("#learn/the-lock-that-expired/expiry").await;
    page.step_until(on_stage("worker-b*I hold the lock*")).await;
    page.has(on_stage("worker-a*paused*I hold the lock*"));
    page.has(on_stage("bank*500.00*"));
    page.step_until(verdict("Order 42 charged twice")).await;
    page.has(on_stage("bank*300.00*"));
    page.press(button("One step back")).await;
    page.has(on_stage("bank*400.00*"));
}

#[wasm_bindgen_test]
async fn crashing_the_paused_worker_prevents_the_second_charge() {
    let page = Page::open("#learn/the-lock-that-expired/expiry").await;
    page.cause("worker-a*paused*", "Crash").await;
    page.keys(&["End"]).await;
    page.has(on_stage("worker-a*crashed*"));
    page.has(verdict("Order 42 charged once"));
}

#[wasm_bindgen_test]
async fn fencing_in_the_settings_runs_the_same_faults_again_beside_the_old_run() {
    let page = Page::open("#learn/the-lock-that-expired/damage").await;
    page.use_tool("All settings").await;
    page.press(field("on*").inside(group("Fencing tokens*"))).await;
    page.press(button("Close")).await;
    page.keys(&["End"]).await;
    page.has(verdict("Order 42 charged once"));
    page.has(part(".faults .what").named("pause worker-a"));
    page.lacks(part(".board.bad"));
    page.use_tool("Compare with…").await;
    page.press(button("Show: *")).await;
    page.has(verdict("Order 42 charged twice"));
}

#[wasm_bindgen_test]
async fn after_a_harmless_delay_slowing_the_whole_wire_charges_twice() {
    let script = "run lock/redis\nset fencing off\nat 0s submit order 42\nplay 7 steps\n\
                  delay worker-a -> bank 40s\nplay until quiet\n";
    let page = Page::with_script(script).await;
    page.has(verdict("Order 42 charged once"));
    page.press(button("Slow the whole wire")).await;
    page.has(verdict("Order 42 charged twice"));
}

#[wasm_bindgen_test]
async fn a_draft_is_broken_by_a_drag_and_all_fixes_keep_the_fault() {
    let page = Page::open("#playground").await;
    page.press(link("Redis lock")).await;
    page.is_at("playground/lock/redis/draft");
    page.says("Our draft has two mistakes");
    page.pick_up(button("Take “Pause”")).await;
    page.slide("worker-a", "after it gets “unpaid”*").await;
    page.let_go().await;
    page.keys(&["End"]).await;
    page.has(part(".draft .at-fault").named("Stale lock holder*"));
    page.press(button("With all fixes")).await;
    page.has(verdict("Order 42 charged once"));
    page.has(part(".faults .what").named("pause worker-a"));
}

#[wasm_bindgen_test]
async fn two_payments_that_read_one_balance_spend_it_twice() {
    let page = Page::open("#learn/double-spend").await;
    page.press(button("Break it yourself")).await;
    let turn = |app: &str| on_stage(&format!("Let {app} run its next statement"));
    page.lacks(verdict("*overdrawn*"));
    for app in ["app-a", "app-b"].repeat(2) {
        page.press(turn(app)).await;
    }
    page.has(on_stage("app-b*balance is 100*I wait for accounts #1, locked by app-a"));
    page.keys(&["End"]).await;
    page.has(verdict("Wallet overdrawn"));
}

#[wasm_bindgen_test]
async fn an_update_that_finds_no_row_is_not_said_to_write() {
    let page = Page::open("#learn/double-spend/advice").await;
    page.press(button("Timeline")).await;
    page.says("changes no row");
}

#[wasm_bindgen_test]
async fn the_lesson_rests_on_two_holders() {
    let page = Page::open("#learn/the-lock-that-expired/first-charge").await;
    page.has(on_stage("worker-a*I hold the lock*but worker-b has it*"));
    page.has(on_stage("worker-b*I hold the lock*"));
}
