//! Tests that no sequence of user actions panics or loses state.

mod random_messages;

use std::collections::HashSet;
use std::mem::discriminant;

use faultline_engine::{Script, catalog};
use faultline_lessons::LESSONS;
use faultline_tiers::{by_tier, sweep};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;

use super::*;
use crate::page::places::playground;
use crate::page::shell::{saved, scripts};

/// Saves and restores the page, and checks that all of it is back.
#[track_caller]
fn reloaded(page: &State) -> State {
    let page = &page.without_solution().unwrap_or_else(|| page.clone());
    let fresh = State { guise: page.guise, ..State::new(Lang::En, true) };
    let mut again = saved::restore(&saved::save(page), fresh).expect("a session");
    if let Some(address) = page.weak_spots_route() {
        again.act(Act::Follow(address.to_string()));
    }
    let runs = |page: &State| {
        let runs = page.runs.iter().map(|it| {
            (scripts::text(&it.look()), it.look().fingerprint(), it.look().branches().len())
        });
        runs.collect::<Vec<_>>()
    };
    assert_eq!(again.notice, None, "{}", saved::save(page));
    assert_eq!((runs(&again), again.route()), (runs(page), page.route()));
    assert_eq!((&again.done, &again.draft, &again.code), (&page.done, &page.draft, &page.code));
    assert_eq!(again.learn.repairs, page.learn.repairs);
    assert_eq!(again.ways(), page.ways());
    assert_eq!(again.attempts(), page.attempts());
    again
}

#[test]
fn after_every_lesson_every_protocol_opens_with_its_own_work() {
    for (nth, lesson) in sweep(LESSONS.iter().enumerate()) {
        let mut page = State::new(Lang::En, true);
        page.done.push("the-herd".into());
        page.act(Act::OpenLesson(lesson.id));
        for (other, entry) in sweep(catalog::all().enumerate()) {
            let is_carried = lesson.is_in(entry.arena);
            page.act(Act::Protocol(playground::id(entry)));
            let script = scripts::whole(&page.run().look());
            assert!(
                Script::parse(&script).is_ok_and(|it| it.play().error.is_none()),
                "{}: {script}",
                lesson.id
            );
            if !is_carried {
                assert_eq!(
                    (script, &page.notice),
                    (scripts::whole(&playground::opening(entry)), &None)
                );
            }
            // Reload only a sample: restoring a lesson replays its runs, which is slow.
            if is_carried || (nth + other) % 10 == 0 {
                reloaded(&page);
            }
            if page.run().lesson_state().is_none() {
                page.act(Act::CloseRun(OpenRun(page.run().clone())));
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
            let done = page.done.clone();
            page.still = rng.random_bool(0.5);
            page.playback.now_ms += 300.0;
            if let Some(message) = random_messages::message(&mut rng, &page) {
                kinds.insert(discriminant(&message));
                page.update(message);
                let settled = page.clone();
                page.settle();
                assert!(page == settled, "seed {seed}, message {taken}, at {}", page.route());
            }
            assert!(page.screen.is_home || page.shows_own_run(), "seed {seed}, message {taken}");
            assert!(page.done.starts_with(&done));
            while page.runs.len() > 4 {
                page.act(Act::CloseRun(OpenRun(page.runs[rng.random_range(0..5)].clone())));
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
