//! The slider for a fault's length.

use faultline_lab::Runner;
use faultline_lab::message::Topic;
use faultline_player::base::choices::Dialog;
use faultline_player::player::free_play::length::{LengthMessage, LengthSlider, TrackState};

use super::*;

impl Page {
    fn suggested(protocol: &str) -> Page {
        let mut page = Page::of(protocol);
        page.play(FreePlayMessage::Approach(0));
        page
    }

    fn slider(&self) -> LengthSlider {
        self.0.player().length_slider().cloned().unwrap()
    }

    fn pull(&mut self, length: Option<Span>) {
        self.0.send(LengthMessage::Set { length, is_held: true });
    }
}

#[test]
fn the_run_follows_the_thumb_as_the_track_says_and_a_slide_is_one_undo() {
    let mut page = Page::suggested("lock/redis");
    // Opening Settings takes over the worker, so the track must be requested again afterwards.
    page.0.send(PageMessage::Dialog(Some(Dialog::Settings)));
    page.0.send(PageMessage::Dialog(None));
    let mut runner = Runner::default();
    runner.ask(page.0.cx.jobs.request(Topic::Tracks).as_ref().unwrap());
    page.0.send(PageMessage::Worker(Some(runner.work(|| 0.0).unwrap())));
    let TrackState::Painted(track) = page.slider().track else { panic!("no track") };
    let labels: Vec<_> = track.stretches.iter().map(|stretch| &stretch.label).collect();
    assert_eq!(labels, ["no harm", "order charged twice"]);
    assert_eq!(page.slider().ticks[0], (Span::s(30), "lease".into()));
    for (charges, stretch) in (1..).zip(&track.stretches) {
        for length in [stretch.from, stretch.to] {
            page.pull(Some(Span::us(length)));
            assert_eq!(page.charges(), charges, "{length}");
        }
    }
    assert!(page.slider().track == TrackState::Painted(track));
    page.play(FreePlayMessage::Undo);
    assert_eq!(page.slider().length, Some(Span::s(40)));
}

#[test]
fn a_length_replaces_a_restart_by_hand_and_for_good_is_its_own_undo() {
    let mut page = Page::suggested("commit/two-phase");
    page.give(Action::Restart(page.node("transfers")), None);
    page.pull(Some(Span::s(1)));
    assert_eq!((page.faults().len(), page.run().broken().len()), (1, 0));
    page.pull(None);
    assert!(!page.run().broken().is_empty());
    page.play(FreePlayMessage::Undo);
    assert_eq!(page.slider().length, Some(Span::s(1)));
}

#[test]
fn the_newest_fault_is_open_until_another_is_chosen() {
    let mut page = Page::suggested("lock/redis");
    page.give(Action::Pause(page.node("worker-b")), Some(Span::s(1)));
    assert_eq!(page.slider().range.entry, 2);
    page.0.send(LengthMessage::Open(1));
    page.pull(Some(Span::s(50)));
    page.play(FreePlayMessage::Undo);
    assert_eq!(page.slider().range.entry, 1);
}

#[test]
fn a_live_cluster_asks_for_no_track_and_a_failed_worker_is_not_mentioned() {
    let mut page = Page::of("agree/raft");
    page.0.cx.window.reduces_motion = false;
    page.give(Action::Pause(page.node("replica-a")), Some(Span::s(1)));
    assert!(page.0.player().is_playing() && page.0.cx.jobs.request(Topic::Tracks).is_none());
    page.0.send(PlayerMessage::TogglePlay);
    page.0.send(PageMessage::Worker(None));
    assert!(page.slider().track == TrackState::Failed && page.0.cx.notice().is_none());
}
