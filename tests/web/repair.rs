//! The levels of Repair the code, without their checks, which need the worker.

use crate::driver::*;

#[wasm_bindgen_test]
async fn a_draft_survives_the_solution_and_a_reload() {
    let page = Page::open("#learn/repair/two-phase").await;
    page.says("This code has one mistake");
    page.fill(part("textarea"), "my draft").await;
    for name in ["Hint", "Next hint", "Solution", "Put it in the editor"] {
        page.press(button(name)).await;
    }
    page.reload().await;
    assert!(page.value(part("textarea")).contains("log.put"));
    page.press(button("Bring back your earlier text")).await;
    assert_eq!(page.value(part("textarea")), "my draft");
}

#[wasm_bindgen_test]
async fn the_map_leads_to_a_level_and_the_level_to_its_lesson() {
    let page = Page::open("#learn/repair/no-such-level").await;
    page.says("Check its spelling");
    page.press(link("Repair the code")).await;
    page.press(link("Lesson: *")).await;
    page.is_at("learn/double-spend");
    page.back().await;
    page.is_at("learn/repair/double-spend");
}
