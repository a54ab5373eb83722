//! Stepping through a run, both ways, and its branches.

use crate::driver::*;

#[wasm_bindgen_test]
async fn the_first_screen_stands_at_the_damage_and_the_start_undoes_it() {
    let page = Page::open("").await;
    page.has(button("Play again"));
    page.has(verdict("Order 42 charged twice"));
    assert_eq!(page.step(), 27);
    page.keys(&["Home"]).await;
    page.lacks(verdict("*twice"));
    page.press(button("Take me through it")).await;
    assert_eq!(page.step(), 0);
}

#[wasm_bindgen_test]
async fn each_step_back_shows_the_stage_as_it_was() {
    let page = Page::open("#playground/commit/two-phase").await;
    let mut stages = Vec::new();
    for _ in 0..4 {
        stages.push((page.step(), on_stage("*").names()));
        page.press(button("One step")).await;
    }
    assert_ne!(stages[0].1, stages[3].1);
    for stage in stages.into_iter().rev() {
        page.press(button("One step back")).await;
        assert_eq!((page.step(), on_stage("*").names()), stage);
    }
}

#[wasm_bindgen_test]
async fn a_fault_in_the_past_makes_a_branch_and_the_old_one_stays() {
    let page = Page::open("#playground/commit/two-phase").await;
    page.press(button("To the end")).await;
    page.has(verdict("Transfer 7 done"));
    page.fill(field("Step"), "4").await;
    page.cause("coordinator,*", "Crash").await;
    page.press(button("To the end")).await;
    page.has(verdict("Transfer 7 blocked: waiting for a decision"));
    page.use_tool("Compare with…").await;
    assert_eq!(part(".branch-list > li").all().len(), 2);
    page.press(button("Show: Main")).await;
    page.keys(&["End"]).await;
    page.has(verdict("Transfer 7 done"));
}

#[wasm_bindgen_test]
async fn steps_that_are_still_to_come_are_not_listed() {
    let page = Page::at_the_start().await;
    page.keys(&["ArrowRight"; 6]).await;
    page.use_tool("Steps").await;
    page.fill(field("Step"), "3").await;
    assert_eq!(part(".steps ol > li").all().len(), 3);
}

#[wasm_bindgen_test]
async fn playing_stops_where_a_law_breaks_and_the_ledger_leads_back_there() {
    let page = Page::at_the_start().await;
    page.keys(&["End", "ArrowLeft", "ArrowLeft"]).await;
    page.press(button("Play")).await;
    page.watch_until(button("Play")).await;
    page.has(verdict("Order 42 charged twice"));
    assert_eq!(page.step(), 27);
    page.use_tool("Laws").await;
    page.keys(&["End"]).await;
    assert!(page.step() > 27);
    page.press(button("broken at step 27")).await;
    assert_eq!(page.step(), 27);
    page.has(part(".laws li.broken").named("*An order is charged once*broken at step 27*"));
}

#[wasm_bindgen_test]
async fn a_run_that_stands_still_says_so() {
    let page = Page::with_script(
        "run lock/none\nset ask-again 1s\nat 0s submit order 42\nplay until quiet\n",
    )
    .await;
    page.has(verdict("Order 42 charged twice"));
    assert!(button("One step").first().has_attribute("disabled"));
    page.keys(&["ArrowRight"]).await;
    page.says("Nothing more happens by itself");
}
