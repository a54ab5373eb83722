//! Tests that no sequence of user actions panics or loses state.

mod random_messages;

use std::collections::HashSet;
use std::mem::discriminant;

use faultline_engine::words::Lang;
use faultline_engine::{Script, catalog};
use faultline_lessons::LESSONS;
use faultline_player::base::message::PageMessage;
use faultline_player::base::route::protocol_id;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::{PlayerMessage, free_play, scripts};
use faultline_player::questions::weak_spots::weak_spots_route;
use faultline_tiers::{by_tier, sweep};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;

use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::progress::item::Item;
use crate::page::sections::progress::saved::SavedProgress;
use crate::page::shell::message::Message;
use crate::page::shell::saved;
use crate::page::shell::saved::testing::nth_run;
use crate::page::shell::state::State;

/// Returns the page as it is saved: back at the exercise, if a solution is projected.
fn without_solution(page: &State) -> State {
    let mut page = page.clone();
    let (screen, cx) = page.run_screen_mut();
    screen.close_solution(cx);
    page
}

/// Saves and restores the page, and checks that all of it is back.
#[track_caller]
fn reloaded(page: &State) -> State {
    let page = &without_solution(page);
    let mut fresh = State::new(Lang::En, true);
    fresh.cx.window.mode = page.cx.window.mode;
    let mut again = saved::restore(&saved::save(page), fresh).expect("a session");
    if let Some(address) = weak_spots_route(page.player()) {
        again.send(PageMessage::Follow(address.to_string()));
    }
    let runs = |page: &State| {
        let runs = page.cx.runs.iter().map(|(_, it)| {
            (scripts::text(&it.look()), it.look().fingerprint(), it.look().branches().len())
        });
        runs.collect::<Vec<_>>()
    };
    assert_eq!(again.cx.notice(), None, "{}", saved::save(page));
    assert_eq!((runs(&again), again.route()), (runs(page), page.route()));
    assert_eq!(
        (again.cx.progress.finished_lessons(), again.texts()),
        (page.cx.progress.finished_lessons(), page.texts())
    );
    assert!(
        SavedProgress::of(&again.cx).coursework.repairs
            == SavedProgress::of(&page.cx).coursework.repairs
    );
    assert_eq!(again.ways(), page.ways());
    assert_eq!(again.run_screen().attempts(&again.cx), page.run_screen().attempts(&page.cx));
    again
}

#[test]
fn after_every_lesson_every_protocol_opens_with_its_own_work() {
    for (nth, lesson) in sweep(LESSONS.iter().enumerate()) {
        let mut page = State::new(Lang::En, true);
        page.cx.replace_items(&[], &[Item::Done("the-herd".into())]);
        page.send(LessonMessage::Open(lesson.id));
        for (other, entry) in sweep(catalog::all().enumerate()) {
            let is_carried = lesson.is_in(entry.arena);
            page.send(FreePlayMessage::Protocol(protocol_id(entry)));
            let script = scripts::whole(&page.run().look());
            assert!(
                Script::parse(&script).is_ok_and(|it| it.play().error.is_none()),
                "{}: {script}",
                lesson.id
            );
            if !is_carried {
                assert_eq!(
                    (script, &page.cx.notice()),
                    (scripts::whole(&free_play::opening(entry)), &None)
                );
            }
            // Reload only a sample: restoring a lesson replays its runs, which is slow.
            if is_carried || (nth + other) % 10 == 0 {
                reloaded(&page);
            }
            if page.run().lesson_state().is_none() {
                page.send(PlayerMessage::Close(page.player().run_id(&page.cx)));
            }
        }
    }
}

#[test]
fn random_messages_lose_nothing_and_leave_nothing_to_settle() {
    let mut kinds = HashSet::new();
    for seed in 0..by_tier(1, 8) {
        let (mut rng, mut page) = (Pcg32::seed_from_u64(seed), State::new(Lang::En, true));
        for taken in 1..=by_tier(100, 1_000) {
            let done = page.cx.progress.finished_lessons().to_vec();
            let own = page.cx.progress.own_lessons().to_vec();
            page.cx.window.reduces_motion = rng.random_bool(0.5);
            page.cx.window.now_ms += 300.0;
            if let Some(message) = random_messages::message(&mut rng, &page) {
                kinds.insert(discriminant(&Message::of(&message).expect("an owner")));
                page.send(message);
                let settled = page.clone();
                page.follow();
                assert!(page == settled, "seed {seed}, message {taken}, at {}", page.route());
            }
            assert!(
                !page.shows_player() || page.player().shows_own_run(&page.cx),
                "seed {seed}, message {taken}"
            );
            // An edit gives an own lesson a new id, to which its tick moves.
            let still_done = page.cx.progress.finished_lessons();
            let is_kept = |(old, new): (&String, &String)| {
                old == new
                    || own.contains(&old.as_str())
                        && page.cx.progress.own_lessons().contains(&new.as_str())
            };
            assert!(
                still_done.len() >= done.len() && done.iter().zip(still_done).all(is_kept),
                "seed {seed}, message {taken}: {done:?} became {still_done:?}"
            );
            while page.cx.runs.count() > 4 {
                page.send(PlayerMessage::Close(nth_run(&page, rng.random_range(0..5))));
            }
            if taken % 20 == 0 {
                page = reloaded(&page);
            }
        }
    }
    assert!(
        kinds.len() >= by_tier(10, random_messages::KINDS),
        "only {} kinds were sent",
        kinds.len()
    );
}
