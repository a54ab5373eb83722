//! The flow of time in Play, and the films of the first screen.

use faultline_engine::words::Lang;
use faultline_engine::words::narrate::caption;
use faultline_engine::{Instruction, Script};
use faultline_kernel::{Action, NodeId, TimerChange};
use faultline_lessons::LESSONS;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::notice::Notice;
use faultline_player::player::film::FILMS;
use faultline_player::player::flow::Hold;
use faultline_player::player::{PlayerMessage, scripts};
use faultline_tiers::{by_tier, is_thorough};

use super::player::crash;
use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::state::State;

fn at(address: &str) -> State {
    let mut page = State::new(Lang::En, false);
    page.send(PageMessage::Follow("learn".into()));
    page.send(PageMessage::Follow(address.into()));
    page
}

fn position(page: &State) -> usize {
    page.run().look().position()
}

/// Plays until playback stops. Returns each leg's first step, last step and milliseconds.
fn watch(page: &mut State) -> Vec<(usize, usize, u32)> {
    let mut legs = Vec::new();
    while page.player().is_playing() {
        let (from, ms) = (position(page), page.player().pause_ms(&page.cx));
        page.send(PlayerMessage::Tick);
        legs.push((from + 1, position(page), ms));
    }
    legs
}

#[test]
fn each_film_tells_its_beats_slowly_enough_and_rests_on_the_damage_within_20_seconds() {
    for film in &FILMS {
        let (mut page, mut beats) = (at(&format!("learn/{}", film.lesson)), Vec::new());
        while let Some((beat, ..)) = page.player().beat(&page.cx) {
            if beats.last().is_none_or(|(words, _)| *words != beat.words.en) {
                beats.push((beat.words.en, 0));
            }
            beats.last_mut().unwrap().1 += page.player().pause_ms(&page.cx);
            page.send(PlayerMessage::Tick);
        }
        assert!(beats.iter().all(|(_, ms)| *ms >= 1_400), "{beats:?}");
        assert!((10_000..=19_500).contains(&beats.iter().map(|it| it.1).sum::<u32>()), "{beats:?}");
        assert!(
            page.player().has_film_ended(&page.cx)
                && !page.player().is_playing()
                && !page.run().look().broken().is_empty()
        );
        page.send(PlayerMessage::TogglePlay);
        assert_eq!((position(&page), page.player().is_playing()), (0, true), "it plays again");
    }
}

#[test]
fn the_beats_of_the_first_film_begin_with_what_they_tell() {
    let (mut page, mut captions) = (at(""), Vec::<(&str, String)>::new());
    while let Some((beat, ..)) = page.player().beat(&page.cx) {
        if captions.last().is_none_or(|(words, _)| *words != beat.words.en) {
            captions
                .push((beat.words.en, caption(Lang::En, &page.run().look()).unwrap_or_default()));
        }
        page.send(PlayerMessage::Tick);
    }
    let cues =
        ["", "lock", "paused", "bank", "deletes the lock", "worker-b", "charges", "worker-a"];
    assert_eq!(captions.len(), cues.len());
    assert!(
        captions.iter().zip(cues).all(|((_, caption), cue)| caption.contains(cue)),
        "{captions:#?}"
    );
}

#[test]
fn a_touch_takes_over_from_the_film_and_a_fault_goes_on() {
    let mut page = at("");
    (0..4).for_each(|_| page.send(PlayerMessage::Tick));
    page.send(PlayerMessage::Hold(Some(Hold::Slow)));
    page.send(PlayerMessage::Hold(None));
    assert!(!page.player().is_playing() && page.player().beat(&page.cx).is_some());
    page.send(crash(1));
    assert!(page.player().is_playing() && page.player().beat(&page.cx).is_none());
}

#[test]
fn nothing_begins_by_itself_without_motion_in_wallet_or_from_a_link() {
    let mut still = State::new(Lang::En, true);
    still.send(PageMessage::Follow("playground/agree/raft".into()));
    still.send(crash(1));
    let (script, end) = scripts::shared(at("playground/lock/redis").run());
    let linked = at(&scripts::link(&script, None, &end).unwrap());
    assert_eq!(linked.cx.notice(), Some(Notice::Opened));
    for page in [still, at("playground/wallet/check-then-debit"), linked] {
        assert!(!page.player().is_playing(), "{:?}", page.route());
    }
}

#[test]
fn messages_that_are_under_way_together_travel_together_and_the_run_stays_the_same() {
    let mut page = at("playground/commit/two-phase");
    let legs = watch(&mut page);
    let run = page.run().look();
    let arrived = |step| run.record(step).unwrap().arrived.as_ref().map(|it| it.text.clone());
    let is_prepare = |step| arrived(step).is_some_and(|text| text.contains("PREPARE"));
    assert!(
        legs.iter().any(|(first, last, _)| first < last && (*first..=*last).all(is_prepare)),
        "{legs:?}"
    );
    let stepped = Script::parse("run commit/two-phase\nat 0s submit transfer 7\nplay until quiet");
    assert_eq!(run.branch().log().len(), stepped.as_ref().unwrap().play().timeline.len());
    assert_eq!(run.fingerprint(), stepped.unwrap().play().timeline.fingerprint());
}

#[test]
fn a_lease_that_runs_out_in_a_lesson_takes_at_least_4_seconds() {
    let (mut seen, mut hasty) = (0, Vec::new());
    for lesson in
        LESSONS.iter().filter(|lesson| is_thorough() || lesson.id == "the-lock-that-expired")
    {
        let mut page = at(&format!("learn/{}", lesson.id));
        page.send(PageMessage::Follow(format!("learn/{}/{}", lesson.id, lesson.part_name(1))));
        let (first, mut legs) = (position(&page), Vec::new());
        while page
            .run()
            .lesson_state()
            .is_some_and(|it| it.shown_run() == 0 && it.number() < it.count())
        {
            let (screen, cx) = page.run_screen_mut();
            screen.turn(cx, true);
            while page.run().lesson_state().unwrap().interlude().is_some() {
                page.send(LessonMessage::Turn { onward: true });
            }
            page.follow();
            if page.run().lesson_state().is_some_and(|it| it.shown_run() == 0) {
                legs.extend(watch(&mut page));
            }
        }
        let lesson_state = page.run().lesson_state().unwrap();
        let run = &lesson_state.timelines()[0];
        for end in first + 1..=legs.last().map_or(0, |leg| leg.1) {
            let record = run.record(end).unwrap();
            let Some(lease) = record.fired.as_ref().filter(|timer| timer.ends_lease) else {
                continue;
            };
            let sets = |step: &usize| {
                let earlier = run.record(*step).unwrap();
                // Skip a lease that ended early because a clock jumped.
                let length = run.index().time(end).minus(run.index().time(*step));
                let is_it = |(timer, change): &(_, _)| {
                    timer == lease && *change == TimerChange::Set(length) && !length.is_zero()
                };
                earlier.node == record.node && earlier.timers.iter().any(is_it)
            };
            let Some(start) = (first..end).rev().filter(|step| *step > 0).find(sets) else {
                continue;
            };
            let within = legs.iter().filter(|(from, to, _)| *to > start && *from <= end);
            let ms: u32 = within.map(|leg| leg.2).sum();
            seen += 1;
            hasty.extend((ms < 4_000).then(|| format!("{}, step {end}: {ms} ms", lesson.id)));
        }
    }
    assert!(seen >= by_tier(1, 10) && hasty.is_empty(), "of {seen}: {hasty:#?}");
}

/// Returns the first film, one second into the long wait for its lease to expire.
fn draining() -> State {
    let mut page = at("");
    while position(&page) < 6 {
        page.send(PlayerMessage::Tick);
    }
    page.cx.window.now_ms += 1_000.0;
    page
}

#[test]
fn a_lease_drains_evenly_and_a_pause_keeps_what_is_left() {
    let mut page = draining();
    let rate = page.player().leg(&page.cx).unwrap().rate();
    page.send(PlayerMessage::TogglePlay);
    page.cx.window.now_ms += 60_000.0;
    assert_eq!(page.player().wait_for_fault(&page.cx).as_ms() / 100, 68);
    page.send(PlayerMessage::TogglePlay);
    while position(&page) < 10 {
        page.send(PlayerMessage::Tick);
    }
    assert!((page.player().leg(&page.cx).unwrap().rate() / rate - 1.0).abs() < 0.01);
}

#[test]
fn a_fault_comes_at_the_time_that_is_in_sight() {
    let mut page = draining();
    page.send(PlayerMessage::Give(vec![Instruction::Do(Action::Resume(NodeId(1)))], None));
    assert_eq!((position(&page), page.run().look().now().as_ms() / 100), (7, 68));
    watch(&mut page);
    assert!(page.run().look().broken().is_empty(), "it has woken up within its lease");
}

#[test]
fn a_menu_slows_free_play_and_an_envelopes_menu_or_a_hidden_tab_stops_it() {
    let mut page = at("playground/agree/raft");
    let left = |page: &State| page.player().leg(&page.cx).unwrap().left_ms();
    let usual = left(&page).unwrap();
    page.send(PlayerMessage::Hold(Some(Hold::Slow)));
    assert_eq!(left(&page).unwrap() / usual, 20);
    page.send(PlayerMessage::Hold(Some(Hold::Near)));
    assert_eq!(left(&page).unwrap() / usual, 5, "the mouse is near an envelope");
    for [stop, go_on] in [
        [PlayerMessage::Hold(Some(Hold::Stop)), PlayerMessage::Hold(None)].map(AnyMessage::from),
        [PageMessage::Hidden(true), PageMessage::Hidden(false)].map(AnyMessage::from),
    ] {
        page.send(stop);
        assert_eq!(left(&page), None);
        page.send(go_on);
        assert_eq!(left(&page), Some(usual));
    }
}
