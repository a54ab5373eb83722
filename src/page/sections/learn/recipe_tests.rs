//! Recipes are lessons, also in sessions that were saved before they were.

use faultline_engine::Instruction;
use faultline_engine::words::Lang;
use faultline_kernel::{Action, NodeId, Span};
use faultline_lessons::{AS_PUBLISHED, LESSONS, Side};
use faultline_player::base::message::PageMessage;
use faultline_player::player::scripts;
use faultline_tiers::sweep;

use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::saved;
use crate::page::shell::state::State;

const RECIPE: &str = "the-reply-nobody-read";
const NEXT: LessonMessage = LessonMessage::Turn { onward: true };

fn fresh() -> State {
    State::new(Lang::En, true)
}

fn place(page: &State) -> (String, usize) {
    (page.route().to_string(), page.run().look().position())
}

#[test]
fn every_recipe_leads_from_its_cover_to_the_damage_and_then_to_the_cure() {
    assert_eq!(AS_PUBLISHED.len(), 8);
    for recipe in sweep(AS_PUBLISHED.iter()) {
        assert!(LESSONS.iter().all(|lesson| lesson.id != recipe.id));
        let mut page = fresh();
        page.send(LessonMessage::Open(recipe.id));
        assert_eq!(place(&page).0, format!("learn/{}", recipe.id));
        let damage = place(&page).1;
        (0..recipe.part_named("damage").unwrap()).for_each(|_| page.send(NEXT));
        assert!(
            !page.run().look().index().breaks().is_empty() && place(&page).1 >= damage,
            "{}",
            recipe.id
        );
        page.send(NEXT);
        assert!(page.run().lesson_state().unwrap().calls_timeline());
        page.send(NEXT);
        let mut direct = fresh();
        direct.send(PageMessage::Follow(format!("learn/{}/cure", recipe.id)));
        assert_eq!(place(&direct), place(&page));
        assert_eq!(place(&page).0, format!("learn/{}/cure", recipe.id));
    }
}

/// Writes a released session: a lesson, the recipe at step 12, and its cure after a crash at step 5.
fn released_session(shown: usize) -> String {
    let script = &faultline_lessons::find(RECIPE).unwrap().script;
    let first = faultline_lessons::find("the-herd").unwrap().script.play().timeline;
    let mut cured = script.cured().unwrap().play().timeline;
    cured.seek(4);
    cured
        .give(Span::ZERO, &Instruction::Do(Action::Crash { node: NodeId(1), keep: 0 }), None)
        .unwrap();
    let run = |at: usize, lesson: &str, position: usize, run| {
        let branch = format!(r#"{{"name":"","parent":null,"script":{:?}}}"#, scripts::whole(&run));
        let timeline = format!(r#"{{"current":0,"position":{position},"branches":[{branch}]}}"#);
        format!(r#"{{"run":[{at},{{"lesson":{lesson},"timeline":{timeline}}}]}}"#)
    };
    [
        r#"{"version":3,"parts":["workspace",{"run":0},{"run":1},{"run":2}]}"#.to_owned(),
        format!(r#"{{"workspace":{{"shown":{shown},"recipe":{{"id":"{RECIPE}","published":1,"cured":2}}}}}}"#),
        run(0, r#"{"id":"the-herd","part":1,"predictions":[]}"#, 1, first),
        run(1, "null", 12, script.play().timeline),
        run(2, "null", 5, cured),
    ]
    .join("\n")
}

#[test]
fn a_released_session_opens_its_recipe_as_a_lesson_at_the_same_run_and_step() {
    for (shown, part, step) in [(1, "second-set", 12), (2, "cure", 5)] {
        let page = saved::restore(&released_session(shown), fresh()).unwrap();
        let reloaded = saved::restore(&saved::save(&page), fresh()).unwrap();
        for page in [page, reloaded] {
            assert_eq!(
                (place(&page), &page.cx.notice()),
                ((format!("learn/{RECIPE}/{part}"), step), &None)
            );
            let lesson_state = page.run().lesson_state().unwrap();
            assert!(
                scripts::whole(lesson_state.timeline_of(Side::Cure)).contains("crash worker-a")
            );
        }
    }
}

#[test]
fn the_lesson_beside_a_released_recipe_stays_open() {
    let mut page = saved::restore(&released_session(1), fresh()).unwrap();
    page.send(PageMessage::Follow(format!("learn/{RECIPE}/damage")));
    let open: Vec<_> =
        page.cx.runs.iter().map(|(_, run)| run.lesson_state().unwrap().lesson().id).collect();
    assert_eq!(open, ["the-herd", RECIPE]);
}
