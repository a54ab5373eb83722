//! Presenting, and a trainer's own courses and lessons.

use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;

use crate::driver::*;

#[wasm_bindgen_test]
async fn a_ready_course_is_presented_and_the_planned_one_stays() {
    let page = Page::open("#teach").await;
    page.press(field("*Shipped twice*")).await;
    page.press(button("Present: Two hours")).await;
    page.has(button("Double spend").inside(part(".agenda")));
    page.press(button("Exit")).await;
    page.says("Lesson 1 of 4");
    page.says("1 lesson ·");
}

#[wasm_bindgen_test]
async fn a_clicker_leads_to_a_question_whose_hands_are_counted_and_answered() {
    let page = Page::open("?present").await;
    page.keys(&["PageDown"; 6]).await;
    page.keys(&["h"]).await;
    page.fill(field("Hands: One right after the check"), "7").await;
    page.fill(field("Hands: One right before the check"), "10").await;
    page.keys(&["PageDown"; 2]).await;
    page.says("7 of 17 were right. The answer:");
    page.says("Redis has confirmed the lease, and worker-a has paused.");
    page.keys(&["PageUp"]).await;
    page.has(part(".choices b").named("10*"));
}

#[wasm_bindgen_test]
async fn a_variation_plays_on_the_projector_and_the_clicker_returns_to_the_course() {
    let page = Page::open("?present#teach/double-spend/damage").await;
    page.press(button("Variation 1*")).await;
    page.says("PostgreSQL fails app-b with error 40001");
    page.keys(&["x"]).await;
    // This key reaches the app through a `BroadcastChannel`, which may take longer than a frame.
    page.watch_until(part(".lesson-key").named("*MySQL overdraws the wallet.")).await;
    page.keys(&["ArrowRight"]).await;
    page.has(button("Variation 1*"));
    page.is_at("teach/double-spend/damage");
}

#[wasm_bindgen_test]
async fn presenting_shows_a_lesson_though_the_last_visit_ended_at_the_map() {
    let page = Page::open("#learn").await;
    page.load("?present").await;
    page.has(part(".present .slide.opening"));
}

#[wasm_bindgen_test]
async fn a_copied_lesson_is_kept_once_under_its_new_title_and_a_mistake_is_selected() {
    let page = Page::open("#teach").await;
    page.press(button("Copy as my lesson").inside(part(".picker li").named("Shipped twice*")))
        .await;
    page.fill(part(".slide-editor > header textarea"), "Our shop").await;
    page.press(button("Edit as a script")).await;
    let copy = page.value(part("textarea"));
    assert!(copy.contains("title Our shop\n"));
    page.fill(part("textarea"), &format!("{copy}crash nobody\n")).await;
    page.press(part(".troubles button")).await;
    let editor: HtmlTextAreaElement = part("textarea").first().unchecked_into();
    assert_eq!(editor.selection_start(), Ok(Some(copy.encode_utf16().count() as u32)));
    page.fill(part("textarea"), &copy).await;
    page.press(part(".slide-editor .crumb a")).await;
    assert_eq!(part(".own-lessons h3").all().len(), 1);
    page.says("Our shop");
}
