//! Taking a lesson: its parts, moves, questions and fixes.

use crate::driver::*;

#[wasm_bindgen_test]
async fn a_lesson_is_taken_from_its_cover_to_its_tick_on_the_map() {
    let page = Page::at_the_start().await;
    page.read_until(button("*One right after the check")).await;
    page.press(button("*One right after the check")).await;
    page.says("Right");
    page.says("Your answer, played out");
    page.has(verdict("Order 42 charged once"));
    page.press(button("Next")).await;
    page.has(verdict("Order 42 charged twice"));
    page.read_until(button("Next lesson*")).await;
    page.has(verdict("Order 42 charged once"));
    page.press(link("Learn")).await;
    page.has(part(".map-row:has(.done)").named("*The lock that expired*"));
}

#[wasm_bindgen_test]
async fn a_goal_is_missed_twice_and_then_won_by_a_drag() {
    let page = Page::open("#learn/in-doubt-for-ever/votes/goal").await;
    page.says("You have one crash. Leave both banks waiting.");
    let crash = async |lane, place| {
        page.pick_up(button("Take “Crash”")).await;
        page.slide(lane, place).await;
        page.lacks(verdict("*blocked*"));
        let marks = part(".goal-try").all().len();
        page.let_go().await;
        marks
    };
    crash("coordinator", "*ACK*").await;
    page.says("Too late.");
    page.lacks(part(".goal-help"));
    crash("bank-north", "*PREPARE*").await;
    page.has(button("Show where it works"));
    assert_eq!(crash("coordinator", "*YES*").await, 2, "each miss has left a mark");
    page.says("You did it.");
    page.has(verdict("*blocked*"));
    page.has(part(".hand-ground .diagram-down"));
    page.press(button("Next")).await;
    page.has(part(".why-words").named("*The coordinator crashes*"));
}

#[wasm_bindgen_test]
async fn a_bank_in_doubt_knows_nothing_of_the_others_until_it_has_answered() {
    let page = Page::open("#learn/how-two-phase-commit-works/in-doubt").await;
    page.read_until(part(".question")).await;
    assert_eq!(part(".s-veiled").all().len(), 3);
    page.has(part(".seen li").named("Got PREPARE*"));
    page.keys(&["1"]).await;
    page.lacks(part(".s-veiled"));
}

#[wasm_bindgen_test]
async fn a_longer_lease_is_picked_as_a_diff_and_survives_the_same_pause() {
    let page = Page::open("#learn/the-lock-that-expired/fix").await;
    page.has(verdict("Order 42 charged twice"));
    page.press(button("Code")).await;
    page.press(button("*lease longer*")).await;
    page.has(part(".chosen del").named("*30*"));
    page.has(part(".chosen ins").named("*60*"));
    page.has(part(".listing .changed").named("*60*"));
    page.has(verdict("Order 42 charged once"));

    page.press(button("Skip*")).await;
    page.says("The same faults again, now with the cure.");
    page.press(button("Previous")).await;
    page.says("first pick");
    page.press(button("Previous")).await;
    page.has(verdict("Order 42 charged twice"));
}

#[wasm_bindgen_test]
async fn a_lesson_waits_while_its_reader_goes_elsewhere() {
    let page = Page::open("#learn/the-lock-that-expired/expiry").await;
    let there = page.step();
    page.keys(&["End"]).await;
    page.has(part(".words .caption"));
    page.lacks(part(".lesson-key"));
    page.press(button("*").inside(part(".lesson-aside"))).await;
    assert_eq!(page.step(), there);
    page.says("A garbage collection outlasts the lease");
}

#[wasm_bindgen_test]
async fn a_fault_on_the_way_leads_aside_and_next_leads_back() {
    let page = Page::open("#learn/the-reply-nobody-read/first-set").await;
    let there = page.step();
    page.keys(&["ArrowRight"]).await;
    assert_eq!(page.step(), there + 1);
    page.press(button("Next")).await;
    page.cause("worker-a*", "Crash").await;
    page.says("You have left the lesson");
    page.keys(&["n"]).await;
    page.has(verdict("Order 42 charged twice"));
}

#[wasm_bindgen_test]
async fn how_tells_the_gesture_that_a_move_asks_for() {
    let page = Page::open("#learn/setnx-then-the-lights-went-out/cure").await;
    page.press(button("How?")).await;
    page.says("Press the card of worker-a, and choose “Crash”.");
}

#[wasm_bindgen_test]
async fn the_question_about_the_cure_stands_over_the_cured_run_also_after_a_reload() {
    let page = Page::open("#learn/one-transaction/damage").await;
    page.has(verdict("*credited twice*"));
    page.press(button("Next")).await;
    page.says("worker-b crashes, and restarts 1 s later.");
    page.press(button("Next")).await;
    for _ in 0..2 {
        page.says("Again worker-b crashes");
        page.has(on_stage("bank*bob, 100.00*"));
        page.lacks(verdict("*twice*"));
        page.reload().await;
    }
}

#[wasm_bindgen_test]
async fn a_review_concedes_a_line_that_is_a_mistake_too() {
    let page = Page::open("#learn/review-locks/mark").await;
    page.press(button("*bank.charge(*")).await;
    page.says("True: one key per order would prevent it. Now find the other mistake");
}

#[wasm_bindgen_test]
async fn a_course_ends_with_the_score_and_what_to_take_again() {
    let page = Page::open("#course-shipped-twice").await;
    page.press_until(part(".lesson-nav [data-next]"), button("Your results*")).await;
    page.press(button("Your results*")).await;
    page.says("You have finished the course 0 of * right");
    page.has(part(".map-course li p span").named("*."));
    page.press(button("Take it again")).await;
    page.press(link("Overview")).await;
    page.press(button("Start over")).await;
    page.is_at("learn/shipped-twice");
}
