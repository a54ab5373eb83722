//! Raft from logs that are typed into the page.

use crate::driver::*;

/// Types three logs, of which the first replica is down.
async fn with_logs() -> Page {
    let page = Page::open("#playground/agree/raft").await;
    page.press(button("Edit logs")).await;
    page.fill(field("replica-a"), "1，1，2\n112\n1\t1\n").await;
    page.press(field("replica-a down")).await;
    page.press(button("Start")).await;
    page
}

#[wasm_bindgen_test]
async fn typed_logs_decide_who_is_elected_and_each_vote_says_why() {
    let page = with_logs().await;
    page.has(on_stage("replica-a*crashed*"));
    page.press(button("replica-c").inside(part(".election"))).await;
    page.says("replica-b refuses replica-c, whose last term is earlier (1 < 2).");
    page.says("1 of 3 replicas have voted for replica-c, itself included. It leads once 2 votes have reached it.");
    page.press(button("replica-b").inside(part(".election"))).await;
    page.says("replica-c votes for replica-b, whose last term is later (2 > 1).");
    page.has(on_stage("replica-b*leader*"));
    page.press(button("Undo")).await;
    page.says("replica-b refuses replica-c");
}

#[wasm_bindgen_test]
async fn typed_logs_survive_a_reload_and_a_link() {
    let page = with_logs().await;
    page.reload().await;
    page.press(button("Share")).await;
    let link = page.value(field("Link to this moment of the run"));
    let page = Page::open(&link[link.find('#').unwrap()..]).await;
    page.press(button("Edit logs")).await;
    assert_eq!(page.value(field("replica-b")), "1 1 2");
    assert_eq!(page.value(field("Current term")), "2");
    page.has(on_stage("replica-a*crashed*"));
}

#[wasm_bindgen_test]
async fn typed_logs_outlast_a_visit_to_the_draft_that_they_have_left() {
    let page = Page::open("#playground/agree/raft/draft").await;
    page.press(button("Edit logs")).await;
    page.fill(field("replica-a"), "1 1 2 / 1 1 2 / 1 1").await;
    page.press(button("Start")).await;
    page.back().await;
    page.lacks(part(".election"));
    page.forward().await;
    page.press(button("Edit logs")).await;
    assert_eq!(page.value(field("replica-b")).trim(), "1 1 2");
}

#[wasm_bindgen_test]
async fn impossible_logs_are_refused_while_they_are_typed() {
    let page = with_logs().await;
    page.press(button("Edit logs")).await;
    page.fill(field("replica-c"), "1 2 2").await;
    page.press(button("Start")).await;
    page.says("that breaks Log Matching");
    page.fill(field("replica-c"), "1 3").await;
    page.says("The current term cannot be 2, because replica-c has an entry of term 3.");
    page.fill(field("replica-c"), &"1\n".repeat(6)).await;
    page.says("That makes 8 logs, and the limit is 7 replicas.");
}
