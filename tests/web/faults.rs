//! Crashing machines, and delaying, losing and doubling messages.

use crate::driver::*;

const PREPARING: &str = "run commit/two-phase\nat 0s submit transfer 7\nplay 2 steps\n";

#[wasm_bindgen_test]
async fn a_crashed_machine_loses_its_memory_and_leaves_its_lock() {
    let page = Page::open("#playground/lock/redis").await;
    page.step_until(on_stage("worker-a*I hold the lock*")).await;
    page.cause("worker-a*", "Crash").await;
    page.has(on_stage("worker-a*crashed, memory lost*"));
    page.has(on_stage("redis*worker-a*"));
    page.press(button("Undo")).await;
    page.lacks(on_stage("worker-a*crashed*"));
    page.has(on_stage("worker-a*I hold the lock*"));
}

#[wasm_bindgen_test]
async fn a_delayed_message_arrives_that_much_later() {
    let page = Page::at_the_start().await;
    page.press(button("One step")).await;
    page.press(button("Timeline")).await;
    page.press(button("Both")).await;
    page.select(on_timeline("Message gateway → worker-a*")).await;
    page.press(in_menu("More")).await;
    page.press(in_menu("15 s")).await;
    page.press(in_menu("Delay 15 s")).await;
    page.has(part(".clock .time").named("0*"));
    // worker-a gets the order, takes the lock and pauses, all within milliseconds.
    page.step_until(on_stage("worker-a*paused*")).await;
    page.has(part(".clock .time").named("15.*"));
}

#[wasm_bindgen_test]
async fn a_pressed_message_says_what_it_is_for_and_keeps_its_wire_text_under_more() {
    let page = Page::with_script(PREPARING).await;
    page.press(on_stage("Envelope from coordinator to bank-south: PREPARE*")).await;
    page.says("No money moves until all have voted YES");
    page.says("If it is lost: after 3 s, the coordinator decides to abort");
    page.lacks(part(".fault-menu code"));
    page.press(in_menu("More")).await;
    page.has(part(".fault-menu code").named("PREPARE 7.1 100.00"));
}

#[wasm_bindgen_test]
async fn a_lost_message_never_arrives() {
    let page = Page::with_script(PREPARING).await;
    page.cause("Envelope from coordinator to bank-south: PREPARE*", "Lose").await;
    page.step_until(on_stage("bank-north*Commit or abort*")).await;
    page.keys(&["ArrowRight"]).await;
    page.lacks(on_stage("bank-south*Commit or abort*"));
    page.lacks(on_stage("Envelope from coordinator to bank-south*"));
    page.has(part(".faults .what").named("lose*PREPARE*"));
}

#[wasm_bindgen_test]
async fn a_message_is_doubled_and_then_one_copy_is_dropped_and_the_other_delivered() {
    let page = Page::at_the_start().await;
    page.press(button("One step")).await;
    page.press(button("Timeline")).await;
    let under_way = || part(".diagram-flight").all().len();
    page.select(on_timeline("Message *arrives in*")).await;
    page.press(in_menu("More")).await;
    page.press(in_menu("Duplicate")).await;
    assert_eq!(under_way(), 2);
    page.select(on_timeline("Message *arrives in*")).await;
    // The second press comes before anything is drawn, and must not meet the other copy.
    drop(page.press(in_menu("Lose")));
    page.press(in_menu("Lose")).await;
    assert_eq!((page.step(), under_way()), (3, 1));
    page.select(on_timeline("Message *arrives in*")).await;
    page.press(in_menu("More")).await;
    page.press(in_menu("Deliver now")).await;
    page.says("gateway asks worker-a to pay order 42");
}

#[wasm_bindgen_test]
async fn a_fault_that_cannot_happen_is_missing_and_says_why() {
    let page = Page::at_the_start().await;
    page.keys(&["ArrowRight"; 3]).await;
    page.press(button("Timeline")).await;
    page.select(on_timeline("Message redis → worker-a*")).await;
    page.press(in_menu("More")).await;
    page.lacks(in_menu("Duplicate"));
    page.says("TCP connection, which delivers nothing twice");
}

#[wasm_bindgen_test]
async fn a_leader_that_is_cut_off_cannot_commit_its_deposit_but_the_others_can() {
    let page = Page::open("#playground/agree/raft").await;
    page.step_until(on_stage("replica-a, leader*")).await;
    page.cause("replica-a*", "Cut off").await;
    page.has(on_stage("Wall: replica-a | replica-b, replica-c"));
    page.press(button("Deposit")).await;
    page.step_until(part(".s-grid").named("*deposit 2, committed*")).await;
    page.has(on_stage("replica-a, leader*"));
    page.has(part(".s-grid").named("*deposit 2*replica-b, term*"));
    page.lacks(part(".s-grid").named("*deposit 2, committed*replica-b, term*"));
    page.press(button("More to try")).await;
    assert_eq!(part(".tries .done").all().len(), 2);
}

#[wasm_bindgen_test]
async fn deposits_that_are_not_listed_are_counted() {
    let page = Page::open("#playground/agree/raft").await;
    for _ in 0..5 {
        page.press(button("Deposit")).await;
    }
    assert_eq!(part(".faults .what").all().len(), 3);
    page.says("2 more in the script.");
}

#[wasm_bindgen_test]
async fn payments_that_a_dead_database_left_unknown_are_amber() {
    let page = Page::with_script(
        "run wallet/check-then-debit\nat 0s submit payment 1\nat 0s submit payment 2\n\
         when app-b reads crash database\nplay until quiet\n",
    )
    .await;
    page.keys(&["End"]).await;
    let headline = part(".board .headline b").named("Payment 1 has an unknown result*").first();
    let style = gloo::utils::window().get_computed_style(&headline).unwrap().unwrap();
    let colour = style.get_property_value("color").unwrap();
    assert!(["rgb(138, 75, 0)", "rgb(242, 187, 85)"].contains(&colour.as_str()), "{colour}");
}
