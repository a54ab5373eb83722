//! Two-phase commit: blocking it, and recovering.

use faultline::page::browser;

use crate::driver::*;

#[wasm_bindgen_test]
async fn a_crashed_coordinator_blocks_both_banks_until_it_restarts() {
    let page = Page::open("#playground/commit/two-phase").await;
    page.step_until(on_stage("Envelope from coordinator to bank-south: COMMIT*")).await;
    page.press(button("One step back")).await;
    page.cause("coordinator,*", "Crash").await;
    page.press(button("To the end")).await;
    page.has(verdict("Transfer 7 blocked: waiting for a decision"));
    assert_eq!(on_stage("bank-*Commit or abort*").all().len(), 2);
    page.cause("coordinator,*", "Restart").await;
    page.press(button("To the end")).await;
    page.lacks(on_stage("bank-*Commit or abort*"));
    page.has(verdict("Transfer 7 blocked for *, then aborted*"));
}

#[wasm_bindgen_test]
async fn the_first_screen_offers_the_introduction_which_ends_on_the_figure_and_leads_back() {
    let page = Page::open("#learn/in-doubt-for-ever").await;
    page.press(button("First, how it works")).await;
    page.has(heading("How two-phase commit works"));
    page.read_until(button("Next lesson")).await;
    page.has(part(".diagram-phase-name").named("Phase 2: decide"));
    assert_eq!(part(".diagram-wire").named("ACK").all().len(), 2);
    page.lacks(button("Zoom in"));
    page.lacks(button("Challenge: *"));
    page.press(button("Next lesson")).await;
    page.has(heading("The coordinator who never came back"));
    page.lacks(button("First, how it works"));
}

#[wasm_bindgen_test]
async fn the_lesson_blocks_the_transfer_and_its_cure_completes_it() {
    let page = Page::open("#learn/in-doubt-for-ever").await;
    page.press(button("How could that happen?")).await;
    page.read_until(on_stage("coordinator*crashed*")).await;
    page.read_until(verdict("*blocked: waiting for a decision")).await;
    page.has(on_stage("bank-north*1000.00*"));
    page.read_until(verdict("Transfer 7 done")).await;
}

#[wasm_bindgen_test]
async fn the_cure_stops_at_the_abort_that_ends_the_doubt() {
    let page = Page::open("#learn/in-doubt-for-ever/cure").await;
    page.has(on_stage("bank-north*1000.00*"));
    page.lacks(on_stage("bank-south*Commit or abort*"));
    page.step_until(on_stage("bank-north*900.00*")).await;
}

#[wasm_bindgen_test]
async fn nothing_is_red_or_for_good_once_the_bank_is_back() {
    let script = "run commit/two-phase\nat 0s submit transfer 7\nplay 4 steps\ncrash bank-south\n\
                  play until quiet\nrestart bank-south\nplay until quiet\n";
    let page = Page::with_script(script).await;
    page.has(verdict("Transfer 7 done"));
    page.lacks(part(".board.bad"));
    assert!(!page.text().contains("never finished"));
    page.has(button("until back"));
}

#[wasm_bindgen_test]
async fn caption_and_verdict_name_the_same_damage() {
    let page = Page::open("#learn/did-the-charge-go-through/fix").await;
    page.has(verdict("*debited twice*"));
    page.has(part(".caption").named("*debited twice*"));
}

#[wasm_bindgen_test]
async fn a_crash_after_the_decision_is_on_disk_commits_at_the_restart() {
    let page = Page::open("#playground/commit/two-phase").await;
    page.step_until(on_stage("Envelope from bank-south to coordinator*")).await;
    page.cause("coordinator,*", "More*").await;
    page.has(button("Crash the coordinator after sending “COMMIT” to bank-north"));
    page.press(button("Crash the coordinator after writing, before sending")).await;
    page.lacks(button("Restart the coordinator"));
    page.press(button("To the end")).await;
    page.has(verdict("Transfer 7 blocked: waiting for a decision"));
    page.press(button("Restart the coordinator")).await;
    page.press(button("To the end")).await;
    page.has(verdict("Transfer 7 blocked for *, then done*"));
}

#[wasm_bindgen_test]
async fn a_shop_that_publishes_first_can_crash_before_it_saves() {
    let script = "run commit/card\nset event before-commit\nsubmit transfer 7\nplay 3 steps";
    let page = Page::with_script(script).await;
    page.step_until(on_stage("Envelope from bank-north to service*")).await;
    page.cause("service,*", "More*").await;
    page.press(button("Crash the service after sending, before saving")).await;
    page.press(button("To the end")).await;
    page.has(button("Restart the service"));
}

#[wasm_bindgen_test]
async fn two_presses_show_3pc_under_the_same_crash_and_so_does_the_link_in_another_browser() {
    let page = Page::open("#playground/commit/two-phase").await;
    page.step_until(on_stage("Envelope from bank-south to coordinator*")).await;
    page.cause("coordinator,*", "Crash").await;
    page.press(button("To the end")).await;
    page.has(verdict("Transfer 7 blocked: waiting for a decision"));
    page.use_tool("Compare with…").await;
    page.press(button("Three-phase commit*")).await;
    page.has(heading("Alternative · Three-phase commit (3PC) Transfer 7 aborted"));
    page.has(heading("My run · Two-phase commit (2PC) Transfer 7 blocked: waiting for a decision"));

    let picture = || part(".diagram").first().text_content();
    let (seen, in_bar) = (picture(), browser::fragment());
    page.reload().await;
    assert_eq!(picture(), seen);
    page.press(button("Share")).await;
    let link = page.value(field("Link to this comparison"));
    for fragment in [link.split_once('#').unwrap().1, &in_bar] {
        let _other_browser = Page::open(&format!("#{fragment}")).await;
        assert_eq!(picture(), seen);
    }
}

#[wasm_bindgen_test]
async fn a_crash_for_good_gets_a_length_from_a_slider_that_stays_in_the_hand() {
    let page = Page::open("#playground/commit/two-phase").await;
    page.press(button("Crash the coordinator after*")).await;
    let slider = field("How long*").first();
    page.fill(field("How long*"), "30000000").await;
    page.has(verdict("Transfer 7 aborted*"));
    assert!(slider.is_connected());
}

#[wasm_bindgen_test]
async fn a_slow_commit_outlasts_its_half_message_unless_a_marker_waits_for_it() {
    let page = Page::open("#learn/the-half-message/open").await;
    page.has(on_stage("broker*half*"));
    page.has(on_stage("bank-north*uncommitted*"));
    page.step_until(on_stage("broker*dropped*")).await;
    page.step_until(verdict("*100.00 vanished*")).await;
    page.paste("#learn/the-half-message/waits").await;
    page.step_until(on_stage("bank-north*waits for the key*")).await;
    page.step_until(on_stage("bank-south*100.00*")).await;
}
