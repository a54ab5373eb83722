//! Tests of "Break it yourself": the lesson's setup, its tasks, and that playback wastes no time.

use faultline_engine::catalog::Setup;
use faultline_lessons::{Lesson, with_cures};
use faultline_player::base::notice::Notice;

use super::*;

impl Page {
    fn from_cover(lesson: &'static str) -> Page {
        let mut page = Page(State::new(Lang::En, true));
        page.0.send(LessonMessage::Open(lesson));
        page.play(FreePlayMessage::BeginAgain);
        page
    }

    /// Presses Play, and returns the milliseconds until it stops.
    fn watch(&mut self) -> u32 {
        self.0.send(PlayerMessage::TogglePlay);
        let mut watched = 0;
        while self.0.player().is_playing() {
            watched += self.0.player().pause_ms(&self.0.cx);
            self.0.send(PlayerMessage::Tick);
        }
        watched
    }

    fn broken(&self) -> Option<&'static str> {
        self.run().broken().first().map(|(law, _)| law.name)
    }
}

#[test]
fn the_first_task_after_any_cover_does_the_damage_of_its_lesson() {
    let end = |run: &Timeline| {
        let mut run = run.clone();
        run.play_out_within(300);
        let first = run.index().breaks().first().map(|(law, _)| *law);
        (first, run.first_damage(run.len()).map(|(law, _)| law))
    };
    let differs = |lesson: &&std::sync::Arc<Lesson>| {
        let mut page = Page::from_cover(lesson.id);
        assert_eq!((page.run().setup(), page.faults()), (&lesson.script.setup, vec![]));
        page.do_task(0);
        end(&page.run()) != end(&lesson.script.play().timeline)
    };
    let others: Vec<_> = sweep(with_cures()).filter(differs).map(|lesson| lesson.id).collect();
    assert_eq!(others, [""; 0]);
}

#[test]
fn damage_comes_after_about_15_seconds_of_playing() {
    for (lesson, task, fault, law) in [
        ("the-lock-that-expired", 0, "pause worker-a", "an_order_is_charged_once"),
        ("the-lock-that-expired", 1, "delay “charge” worker-a → bank", "an_order_is_charged_once"),
        ("in-doubt-for-ever", 0, "crash the coordinator", "every_transfer_is_settled"),
        ("shipped-twice", 1, "delay", "an_order_is_shipped_once"),
        ("double-spend", 0, "", "no_wallet_is_overdrawn"),
    ] {
        let mut page = Page::from_cover(lesson);
        page.do_task(task);
        let (faults, watched) = (page.faults(), page.watch());
        assert!(faults.len() <= 1 && faults.concat().starts_with(fault), "{faults:?}");
        assert_eq!(page.broken(), Some(law), "{lesson}");
        assert!(watched <= 16_000, "{lesson}, task {task}: {watched} ms");
    }
}

#[test]
fn a_flipped_switch_plays_the_same_delay_again() {
    let mut page = Page::from_cover("the-lock-that-expired");
    page.do_task(1);
    let switches = page.run().setup().entry.knobs.switches;
    let fencing = switches.iter().find(|switch| switch.name == "fencing").unwrap();
    for (value, charges) in fencing.values.iter().zip([1, 2]) {
        page.play(FreePlayMessage::Risk(vec![fencing.at(value)]));
        assert_eq!((page.charges(), page.faults().len(), page.0.cx.runs.count()), (charges, 1, 2));
    }
}

#[test]
fn a_flip_shows_the_cure_at_work_and_no_task_sets_it_back() {
    let mut page = Page::from_cover("the-lock-that-expired");
    page.do_task(0);
    let cured = Setup::of(page.run().setup().entry).settings;
    page.play(FreePlayMessage::Risk(
        cured.iter().filter(|setting| setting.name == "fencing").collect(),
    ));
    let caption = narrate::caption(Lang::En, &page.run()).unwrap();
    assert!(caption.starts_with("bank gets a request from worker-a, and refuses"), "{caption}");
    for task in [1, 0] {
        page.do_task(task);
        page.watch();
        assert_eq!(page.charges(), 1);
    }
}

#[test]
fn a_flip_outlasts_other_tasks_which_stay_with_the_protocol() {
    let mut page = Page::from_cover("in-doubt-for-ever");
    let flip = faultline_engine::explain::cures::avoided_mistakes(page.run().setup()).remove(0);
    page.play(FreePlayMessage::Risk(flip));
    let flipped = page.run().setup().clone();
    for task in [1, 0] {
        page.play(FreePlayMessage::Approach(task));
        assert_eq!(*page.run().setup(), flipped);
    }
}

#[test]
fn the_task_of_an_own_lesson_may_ask_for_a_repair() {
    let script = "title Woken by hand\nrun lock/redis\nset fencing off\nset ask-again 25s\nat 0s submit order 42\n\
                  when worker-a acquires pause worker-a\nat 45s resume worker-a\nplay until quiet\nsay It woke up.";
    let mut page = Page::from_cover(faultline_lessons::own::adopt(script).unwrap().id);
    page.do_task(0);
    assert!(page.0.run().tasks()[0].is_done(&page.run()));
}

#[test]
fn after_damage_any_task_begins_again() {
    let mut page = Page::from_cover("the-lock-that-expired");
    page.do_task(0);
    page.watch();
    page.do_task(2);
    assert_eq!((page.broken(), page.faults().len()), (None, 1));
}

#[test]
fn a_task_that_begins_again_can_be_undone() {
    let mut page = Page::from_cover("the-lock-that-expired");
    page.do_task(0);
    page.play(FreePlayMessage::Approach(1));
    assert_eq!(page.faults(), ["delay “charge” worker-a → bank"]);
    page.play(FreePlayMessage::Undo);
    assert_eq!(page.faults(), ["pause worker-a"]);
}

#[test]
fn to_the_end_stops_when_only_heartbeats_are_left() {
    for entry in sweep(catalog::all()) {
        let mut page = Page::of(&protocol_id(entry));
        page.0.send(PlayerMessage::ToEnd);
        page.0.send(PlayerMessage::ToEnd);
        assert!(page.run().len() < 400, "{}: {} steps", entry.id, page.run().len());
        assert_ne!(page.0.cx.notice(), Some(Notice::Unending), "{}", entry.id);
    }
}

#[test]
fn play_hurries_through_the_heartbeats_of_a_long_pause() {
    let mut page = Page::of("agree/raft");
    page.0.send(PlayerMessage::ToEnd);
    page.give(Action::Pause(page.node("replica-c")), Some(Span::s(15)));
    page.0.send(PlayerMessage::TogglePlay);
    let mut watched = 0;
    while !page.run().is_undisturbed_from_here() {
        watched += page.0.player().pause_ms(&page.0.cx);
        page.0.send(PlayerMessage::Tick);
    }
    assert!(page.run().len() > 450 && watched < 30_000, "{watched} ms");
}

#[test]
fn after_a_harmless_delay_the_slow_wire_is_offered_if_it_charges_twice() {
    let delayed = |fencing: &str| {
        let mut page = Page::of("lock/redis");
        page.0.send(FreePlayMessage::Set("fencing", fencing.into()));
        page.0.send(PlayerMessage::GoToStep(7));
        let charge = page.run().world().flights()[0].at;
        page.give(Action::Delay(charge, Span::s(40)), None);
        page.0.send(PlayerMessage::ToEnd);
        assert_eq!(page.charges(), 1);
        page
    };
    assert_eq!(cures::harm_of_slow_wire(&delayed("on").run()), None);

    let mut page = delayed("off");
    let offered = cures::harm_of_slow_wire(&page.run()).expect("the retry is late too");
    assert_eq!(offered.law, Law::AN_ORDER_IS_CHARGED_ONCE);
    page.0.send(FreePlayMessage::Replay(offered.list));
    assert_eq!((page.faults(), page.charges()), (vec!["slow worker-a → bank".to_owned()], 2));
    page.play(FreePlayMessage::Undo);
    assert!(page.faults()[0].starts_with("delay"));
}
