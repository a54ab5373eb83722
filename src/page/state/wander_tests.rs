//! Whatever somebody does at the page, in whatever order, nothing panics and nothing is lost.

use faultline_tiers::{by_tier, sweep};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;

use super::*;
use crate::catalog;
use crate::engine::partition::Partition;
use crate::engine::{Script, cures};
use crate::kernel::{Action, Jump};
use crate::lessons::LESSONS;
use crate::page::learn::fix::FixMessage::{Attack, Back, Choose, Stop, Watch, Write};
use crate::page::message::Message;
use crate::page::{playground, saved, scripts};

/// Saves and restores the page, and checks that all of it is back.
#[track_caller]
fn reloaded(page: &State) -> State {
    let again = saved::restore(&saved::save(page), State::new(Lang::En, true)).expect("a session");
    let runs = |page: &State| {
        let runs = page.runs.iter().map(|it| {
            (scripts::text(&it.look()), it.look().fingerprint(), it.look().branches().len())
        });
        runs.collect::<Vec<_>>()
    };
    assert_eq!(again.notice, None, "{}", saved::save(page));
    assert_eq!((runs(&again), again.route()), (runs(page), page.route()));
    assert_eq!((&again.done, &again.draft, &again.code), (&page.done, &page.draft, &page.code));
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
            // A restored lesson is rehearsed again, which takes the time here.
            if is_carried || (nth + other) % 10 == 0 {
                reloaded(&page);
            }
            if page.run().lecture().is_none() {
                page.act(Act::CloseRun(OpenRun(page.run().clone())));
            }
        }
    }
}

fn one<T: Clone>(rng: &mut Pcg32, all: &[T]) -> Option<T> {
    all.get(rng.random_range(0..all.len().max(1))).cloned()
}

fn fault(rng: &mut Pcg32, run: &Timeline) -> Option<Act> {
    let node = NodeId(rng.random_range(0..run.world().names().len() as u8));
    let lasts = one(rng, &[None, Some(Span::ms(300)), Some(Span::s(40))])?;
    let flight = one(rng, &run.world().flights()).map(|it| it.at);
    let action = match rng.random_range(0..9) {
        0 => Action::Crash { node, keep: 0 },
        1 => Action::Restart(node),
        2 => Action::Pause(node),
        3 => Action::Resume(node),
        4 => Action::Jump(node, Jump::Forward(Span::s(10))),
        5 => Action::Drop(flight?),
        6 => Action::Duplicate(flight?),
        7 => Action::Delay(flight?, Span::s(5)),
        _ => {
            let wall = Partition::around(node, &run.world().machines());
            return Some(Act::Give(
                wall.cuts().map(|(from, to)| Instruction::Do(Action::Cut(from, to))).collect(),
                lasts,
            ));
        }
    };
    let instruction = Instruction::Do(action);
    Some(Act::Give(vec![instruction.clone()], lasts.filter(|_| instruction.inverse().is_some())))
}

fn whim(rng: &mut Pcg32, page: &State) -> Option<Act> {
    let (run, nth) = (page.run().look(), rng.random_range(0..4));
    let protocol = playground::id(one(rng, &catalog::all().collect::<Vec<_>>())?);
    let knobs = run.setup().entry.knobs;
    Some(match rng.random_range(0..37) {
        0 => Act::OpenLesson(one(rng, &LESSONS)?.id),
        1..=4 => Act::Lesson { onward: nth > 0 },
        5 => Act::Predict(nth),
        6 => Act::OpenProtocol(protocol),
        7 => Act::Protocol(protocol),
        8 => {
            let switch = one(rng, knobs.switches)?;
            Act::Set(switch.name, one(rng, switch.values)?.name.into())
        }
        9 => Act::Set(one(rng, knobs.quantities)?.name, (nth + 1).to_string()),
        10..=14 => fault(rng, &run)?,
        15..=18 => Act::Step,
        19 => Act::Back,
        20 => Act::Seek(rng.random_range(0..=run.len())),
        21 | 22 => Act::Play(PlayAct::Request(nth)),
        23 => Act::Play(PlayAct::Approach(nth)),
        24 => Act::Play(PlayAct::RemoveFault(nth)),
        25 => Act::Play(PlayAct::FaultLasts(nth, one(rng, &[None, Some(Span::s(1))])?)),
        26 => Act::Play(one(rng, &[PlayAct::Undo, PlayAct::BeginAgain])?),
        27 => Act::Play(PlayAct::Risk(one(rng, &cures::avoided_mistakes(run.setup()))?)),
        28 => Act::ShowRun(nth),
        29 => Act::Challenge(one(rng, &LESSONS).map(|it| it.id)),
        30 => one(rng, &[Act::Draft(Some(protocol.clone())), Act::Code(protocol), Act::NextLang])?,
        31..=33 => Act::Follow(page.ways()[nth].to_string()),
        34 => Act::Follow(format!("learn/{}/fix", one(rng, &LESSONS[..8])?.id)),
        35 => Act::Escape,
        _ => Act::Follow(one(
            rng,
            &[String::new(), format!("play-{protocol}"), "lesson-the-herd-9".into()],
        )?),
    })
}

#[test]
fn four_thousand_random_actions_lose_nothing() {
    for seed in 0..by_tier(1, 4) {
        let (mut rng, mut page) = (Pcg32::seed_from_u64(seed), State::new(Lang::En, true));
        for taken in 1..=by_tier(200, 1_000) {
            let done = page.done.clone();
            if let Some(act) = whim(&mut rng, &page) {
                page.act(act);
            }
            if page.is_at_fix() && !page.screen.is_home {
                let messages =
                    [Choose(rng.random_range(0..5)), Watch(0), Back, Attack, Stop, Write];
                page.update(Message::Fix(one(&mut rng, &messages).unwrap()));
            }
            assert!(page.screen.is_home || page.shows_own_run());
            assert!(page.done.starts_with(&done));
            while page.runs.len() > 4 {
                page.act(Act::CloseRun(OpenRun(page.runs[rng.random_range(0..5)].clone())));
            }
            if taken % 20 == 0 {
                page = reloaded(&page);
            }
        }
    }
}
