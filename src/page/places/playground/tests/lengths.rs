//! The slider for a fault's length.

use faultline_lab::Runner;

use super::*;
use crate::page::places::playground::length::{LengthMessage, LengthSlider, TrackState};
use crate::page::state::message::Message;
use crate::page::state::{Dialog, LabAct};

impl Page {
    fn suggested(protocol: &str) -> Page {
        let mut page = Page::of(protocol);
        page.play(PlayAct::Approach(0));
        page
    }

    fn slider(&self) -> LengthSlider {
        self.0.length_slider.clone().unwrap()
    }

    fn pull(&mut self, length: Option<Span>) {
        self.0.update(Message::Length(LengthMessage::Set { length, is_held: true }));
    }
}

#[test]
fn the_run_follows_the_thumb_as_the_track_says_and_a_slide_is_one_undo() {
    let mut page = Page::suggested("lock/redis");
    // Opening Settings takes over the worker, so the track must be requested again afterwards.
    page.0.act(Act::Dialog(Some(Dialog::Settings)));
    page.0.act(Act::Dialog(None));
    let mut runner = Runner::default();
    runner.ask(page.0.sliders.request.as_ref().unwrap());
    page.0.act(Act::Lab(LabAct::Answered(runner.work(|| 0.0).unwrap())));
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
    page.play(PlayAct::Undo);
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
    page.play(PlayAct::Undo);
    assert_eq!(page.slider().length, Some(Span::s(1)));
}

#[test]
fn the_newest_fault_is_open_until_another_is_chosen() {
    let mut page = Page::suggested("lock/redis");
    page.give(Action::Pause(page.node("worker-b")), Some(Span::s(1)));
    assert_eq!(page.slider().range.entry, 2);
    page.0.update(Message::Length(LengthMessage::Open(1)));
    page.pull(Some(Span::s(50)));
    page.play(PlayAct::Undo);
    assert_eq!(page.slider().range.entry, 1);
}

#[test]
fn a_live_cluster_asks_for_no_track_and_a_failed_worker_is_not_mentioned() {
    let mut page = Page::of("agree/raft");
    page.0.still = false;
    page.give(Action::Pause(page.node("replica-a")), Some(Span::s(1)));
    assert!(page.0.playing && page.0.sliders.request.is_none());
    page.0.act(Act::TogglePlay);
    page.0.act(Act::Lab(LabAct::Failed));
    assert!(page.slider().track == TrackState::Failed && page.0.notice.is_none());
}
