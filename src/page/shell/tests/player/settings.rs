use faultline_engine::words::Lang;
use faultline_lab::Runner;
use faultline_lab::message::Topic;
use faultline_lab::sheet::Tone;
use faultline_player::base::choices::Dialog;
use faultline_player::base::message::PageMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::settings::SliderMove;
use faultline_player::player::{PlayerMessage, scripts};

use crate::page::shell::state::State;

const PAUSED: &str = "run lock/redis\nset fencing off\nat 0s submit order 42\nplay 6 steps\n\
                      pause worker-a 40s\nplay until quiet\n";
const CRASHED: &str = "run commit/two-phase\nat 0s submit transfer 7\nplay 4 steps\ncrash transfers\nplay until quiet\n";
const FAULT: &str = "outage-1";

fn settings_of(script: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, script).unwrap().0)));
    page.send(PageMessage::Dialog(Some(Dialog::Settings)));
    page
}

/// Drags a slider through the values in `seconds`, and releases it at the last value.
fn slide(page: &mut State, id: &str, seconds: &[u64]) {
    for (nth, second) in (1..).zip(seconds) {
        let (value, is_held) = (second * 1_000_000, nth < seconds.len());
        page.send(SliderMove { slider: id.into(), value, is_held });
    }
}

fn first_report(page: &State) -> PageMessage {
    let mut runner = Runner::default();
    runner.ask(page.cx.jobs.request(Topic::Tracks).as_ref().unwrap());
    PageMessage::Worker(Some(runner.work(|| 0.0).unwrap()))
}

fn is_broken(page: &State) -> bool {
    !page.run().look().broken().is_empty()
}

#[test]
fn each_slide_is_one_undo_and_opens_no_further_run() {
    let mut page = settings_of(PAUSED);
    slide(&mut page, "lease", &[35, 50, 60]);
    assert!(!is_broken(&page));
    let runs = page.cx.runs.count();
    slide(&mut page, FAULT, &[0, 50, 80]);
    assert!(is_broken(&page) && page.cx.runs.count() == runs);
    page.send(FreePlayMessage::Set("fencing", "on".into()));
    for was_broken in [true, false, true] {
        page.send(FreePlayMessage::Undo);
        assert_eq!(is_broken(&page), was_broken);
    }
    assert!(!page.run().can_undo());
}

#[test]
fn a_track_stays_for_its_own_slider_and_is_renewed_for_another() {
    let mut page = settings_of(PAUSED);
    let report = first_report(&page);
    page.send(report.clone());
    let track = page.player().sliders()[0].track.clone().unwrap();
    assert_eq!(track.stretches[0].tone, Tone::Good);
    assert!(track.stretches.last().unwrap().outcome.contains("charged twice"));
    slide(&mut page, FAULT, &[20]);
    assert_eq!(page.player().sliders()[0].awaited_sweep, None);
    slide(&mut page, "lease", &[10]);
    page.send(report);
    assert_eq!(page.player().sliders()[0].awaited_sweep, Some(0), "that report is too late");
}

#[test]
fn a_crash_for_good_keeps_its_one_slider_when_it_gets_a_length() {
    let mut page = settings_of(CRASHED);
    let count = page.player().sliders().len();
    for second in [1, 0, 2] {
        slide(&mut page, FAULT, &[second]);
        assert!(!is_broken(&page));
        assert_eq!(
            (page.player().sliders().len(), &*page.player().sliders()[0].id),
            (count, FAULT)
        );
    }
}

#[test]
fn closing_the_settings_stops_the_worker() {
    let mut page = settings_of("run lock/redis\nat 0s submit order 42\n");
    let mut runner = Runner::default();
    for is_busy in [true, false] {
        runner.ask(page.cx.jobs.request(Topic::Tracks).as_ref().unwrap());
        assert_eq!(runner.is_busy(), is_busy);
        page.send(PageMessage::DialogClosed(Dialog::Settings));
    }
}
