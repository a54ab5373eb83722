//! Reading a run on the timeline, interfering there, and comparing two runs.

use crate::driver::*;

fn label(text: &str) -> Target {
    part(".diagram-drawing text").named(text)
}

/// Has an order charged twice in the Playground, and shows the timeline alone.
async fn charged_twice() -> Page {
    let page = Page::open("#playground/lock/redis").await;
    page.press(button("Without fencing, pause*")).await;
    page.press(button("Timeline")).await;
    page
}

#[wasm_bindgen_test]
async fn keys_and_buttons_go_from_one_key_moment_to_the_next_over_a_run_that_stays() {
    let page = charged_twice().await;
    page.keys(&["Home", "PageDown", "PageDown"]).await;
    page.says("worker-a is paused");
    page.has(label("Order charged twice"));
    page.press(button("Next key moment")).await;
    let expiry = page.step();
    page.select(on_timeline("4 Two holders*")).await;
    page.says("now believes it holds the lock");
    page.keys(&["PageUp"]).await;
    assert_eq!(page.step(), expiry);
}

#[wasm_bindgen_test]
async fn play_holds_the_sentence_of_a_key_moment() {
    let page = charged_twice().await;
    page.select(on_timeline("4 Two holders*")).await;
    page.press(button("Play")).await;
    page.has(part(".step-told:not(.unseen)").named("*Now two believe that they hold it."));
}

#[wasm_bindgen_test]
async fn an_arrow_says_what_it_changed_and_can_be_lost_after_all() {
    let page = charged_twice().await;
    page.keys(&["Home"]).await;
    page.press(label("charge")).await;
    page.keys(&["Escape"]).await;
    page.use_tool("Machines").await;
    page.has(part(".machines .changed").named("account of alice*500.00*→*400.00*"));
    page.select(on_timeline("Step 30, *")).await;
    page.press(in_menu("Lose")).await;
    page.has(label("“charge” lost"));
    page.has(verdict("Order 42 not charged yet"));
}

#[wasm_bindgen_test]
async fn a_repeat_opens_and_a_lane_folds() {
    let page = charged_twice().await;
    page.press(label("*×3")).await;
    page.lacks(label("*×3"));
    assert!(label("no").all().len() >= 3);
    page.keys(&["0"]).await;
    page.has(label("*×3"));
    page.select(on_timeline("Fold the lane of gateway")).await;
    page.lacks(label("pay 42"));
    page.select(on_timeline("Open the lane of gateway")).await;
    page.has(label("pay 42"));
    page.keys(&["+", "+"]).await;
    page.lacks(on_timeline("2 Paused*"));
    page.keys(&["["; 6]).await;
    page.has(on_timeline("2 Paused*"));
}

#[wasm_bindgen_test]
async fn the_list_compares_with_the_run_just_left_also_after_a_reload() {
    let page = charged_twice().await;
    page.set("Fencing tokens", "on").await;
    page.reload().await;
    page.use_tool("Compare with…").await;
    page.press(button("The run before*")).await;
    page.keys(&["Home"]).await;
    page.has(heading("Before · Fencing tokens: off Order 42 charged twice"));
    page.has(heading("Now · Fencing tokens: on Order 42 charged once"));
    page.has(label("First difference"));
    page.keys(&["Escape"]).await;
    page.lacks(heading("Before*"));
    page.press(label("charge #2")).await;
    page.press(in_menu("Lose")).await;
    page.use_tool("Compare with…").await;
    page.press(button("The run before*")).await;
    page.has(heading("Now · lose “charge #2”*"));
}

#[wasm_bindgen_test]
async fn a_lesson_hides_what_it_has_not_told_and_compares_at_its_end() {
    let page = Page::open("#learn/the-lock-that-expired/wakes").await;
    page.lacks(button("Both"));
    page.press(button("Timeline")).await;
    page.has(button("Both"));
    page.has(on_timeline("3 Expires*"));
    page.lacks(on_timeline("*charged twice*"));
    page.paste("#learn/the-lock-that-expired/advice").await;
    page.press(button("Both timelines")).await;
    page.has(heading("Before*charged twice"));
    page.has(heading("Now*charged once"));
}
