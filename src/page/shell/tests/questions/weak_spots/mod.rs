mod my_fault;

use faultline_engine::explain::weak_spots::{
    MOST_MAPPED, Reduction, SpotFault, SpotOutcome, SpotPlan,
};
use faultline_engine::link::End;
use faultline_engine::script::FixableScript;
use faultline_engine::words::Lang;
use faultline_engine::{Script, Timeline, catalog};
use faultline_kernel::Span;
use faultline_lab::Runner;
use faultline_lab::message::Topic;
use faultline_lab::weak_spots::{SpotMap, words};
use faultline_lessons::mistakes::spot_plan;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::route::protocol_id;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::player::{PlayerMessage, scripts};
use faultline_player::questions::weak_spots::{
    ShownMap, SpotsMessage, repaint_weak_spots, watched_fix,
};
use faultline_tiers::{by_tier, sweep};
use proptest::prelude::*;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;

use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::state::State;

/// The page and its worker, which paints the marks. Only [`Visitor::wait`] lets it judge the fixes.
struct Visitor(State);

impl Visitor {
    fn at(address: &str) -> Visitor {
        let mut visitor = Visitor(State::new(Lang::En, true));
        visitor.send(PageMessage::Follow(address.into()));
        visitor
    }

    fn with_script(script: &str) -> Visitor {
        let mut visitor = Visitor::at("playground");
        visitor.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, script).unwrap().0)));
        visitor.send(SpotsMessage::Open);
        visitor
    }

    fn send(&mut self, message: impl Into<AnyMessage>) {
        let asked = self.0.cx.jobs.request(Topic::Spots);
        self.0.send(message);
        if self.0.cx.jobs.request(Topic::Spots) != asked && self.0.player().has_panel::<ShownMap>()
        {
            self.work_until(|map| map.is_painted);
        }
    }

    fn wait(&mut self) {
        let (player, cx) = self.0.player_mut();
        repaint_weak_spots(player, cx);
        self.work_until(|map| map.is_done);
    }

    fn work_until(&mut self, is_ready: fn(&SpotMap) -> bool) {
        let (mut worker, now) = (Runner::default(), std::cell::Cell::new(0.0));
        assert_eq!(worker.ask(self.0.cx.jobs.request(Topic::Spots).as_ref().unwrap()), None);
        while !is_ready(&self.shown().map) && worker.is_busy() {
            let Some(report) = worker.work(|| now.replace(now.get() + 10.0)) else { continue };
            let before = self.shown().map;
            self.0.send(PageMessage::Worker(Some(report)));
            assert!(before != self.shown().map, "a report without news");
        }
    }

    fn shown(&self) -> ShownMap {
        ShownMap::clone(&self.0.player().panel().expect("a map"))
    }

    fn finding(&self) -> String {
        words::finding(self.0.cx.lang(), &self.shown().plan, &self.shown().map)
    }

    /// Replays the shown run from its script to the end, as the recipient of a link would.
    fn ending(&self) -> Timeline {
        let mut run = Script::parse(&scripts::whole(&self.0.run().look())).unwrap().play().timeline;
        run.play_out();
        run
    }
}

const WINDOW: &str = "Pause worker-a after steps 4 to 6: Order 42 charged twice.";
const NEXT: LessonMessage = LessonMessage::Clicker { onward: true };

#[test]
fn a_clicker_finds_the_window_and_falls_into_it_and_undo_returns() {
    let mut visitor = Visitor::at("playground/lock/redis/weak-spots");
    assert_eq!(visitor.finding(), "No harm found in 36 runs, thanks to “Fencing tokens: on”.");
    visitor.send(NEXT);
    assert_eq!(visitor.finding(), WINDOW);
    let address = PageMessage::Follow(visitor.0.route().to_string());
    for back in [AnyMessage::from(NEXT), FreePlayMessage::Undo.into(), address.into()] {
        visitor.send(NEXT);
        assert_eq!(visitor.0.run().look().world().books().payments[0].times(), 2);
        visitor.send(back);
        assert_eq!(
            (&*visitor.finding(), visitor.shown().plan.baseline.lacks),
            (WINDOW, Reduction::Nothing)
        );
    }
    visitor.send(PreferencesMessage::NextLang);
    assert!(visitor.finding().contains("让 worker-a 暂停"));
}

#[test]
fn harmless_faults_stay_in_every_run_and_in_the_link() {
    let mut visitor = Visitor::with_script(
        "run lock/redis\nset fencing off\nat 0s submit order 42\nplay 7 steps\ndelay worker-a -> bank 1s",
    );
    visitor.send(SpotsMessage::Try(SpotFault::Pause(Span::s(40))));
    let shown = visitor.shown();
    assert!(words::premise(Lang::En, &shown.plan).contains("one more"));
    let run = visitor.0.run().look().clone();
    let link =
        scripts::link(&scripts::text(&run), None, &End::of(&run)).unwrap() + &shown.link_tail();
    assert_eq!(Visitor::at(&link).shown().map, shown.map);
    visitor.send(NEXT);
    let script = scripts::whole(&visitor.ending());
    assert!(
        script.contains("pause worker-a 40s") && script.contains("delay worker-a -> bank"),
        "{script}"
    );
}

#[test]
fn a_lesson_brings_its_fixes() {
    let mut visitor = Visitor::at("learn/the-lock-that-expired/advice");
    visitor.send(SpotsMessage::Open);
    assert_eq!(words::fix(Lang::En, &visitor.shown().plan, 1).0, "Make the lease longer");
    visitor.send(SpotsMessage::Fix(0));
    assert_eq!(visitor.finding(), WINDOW);
}

#[test]
fn only_harm_that_the_fault_adds_is_marked() {
    let visitor = Visitor::with_script("run lock/none\nset ask-again 1s\nat 0s submit order 42");
    let shown = visitor.shown();
    assert!(visitor.finding().starts_with("Without any fault: Order 42 charged"));
    assert!(
        shown.map.rows[0]
            .marks
            .iter()
            .all(|mark| mark.law.as_deref() != Some("an_order_is_charged_once"))
    );
}

#[test]
fn a_long_run_is_mapped_around_its_playhead() {
    let mut run = Script::parse(
        "run agree/raft\nat 0s submit deposit 1\nat 5s submit deposit 2\nplay 300 steps",
    )
    .unwrap()
    .play()
    .timeline;
    run.seek(150);
    let steps = spot_plan(&run, None, None).steps;
    assert!(steps.contains(&125) && steps.contains(&175) && steps.count() == MOST_MAPPED);
}

/// Checks 280 marks in the thorough tier: for each protocol, two on its classic map and two on another map.
#[test]
fn an_opened_run_has_the_outcome_that_was_painted() {
    let (mut rng, mut seen) = (Pcg32::seed_from_u64(1), Vec::new());
    for entry in sweep(catalog::all()).take(by_tier(2, usize::MAX)) {
        let mut visitor = Visitor::at(&format!("playground/{}/weak-spots", protocol_id(entry)));
        for round in 0..4 {
            if round == 2 {
                visitor.send(SpotsMessage::Try(
                    visitor.shown().plan.faults()[[0, 1, 2, 3, 4, 6, 7][rng.random_range(0..7)]],
                ));
            }
            let ShownMap { map, plan, .. } = visitor.shown();
            let mut marks: Vec<_> = map
                .rows
                .iter()
                .enumerate()
                .flat_map(|(nth, row)| row.marks.iter().map(move |mark| (nth, mark)))
                .collect();
            // Most marks are harmless, so every second round picks only among the marks with the worst outcome.
            let worst = marks.iter().map(|(_, mark)| mark.outcome).max();
            marks.retain(|(_, mark)| round % 2 == 0 || Some(mark.outcome) == worst);
            let (row, mark) = marks[rng.random_range(0..marks.len())];
            let mut watcher = Visitor(visitor.0.clone());
            watcher.send(SpotsMessage::Watch(row, mark.spot));
            let run = watcher.ending();
            let broken: Vec<_> = run.broken().into_iter().map(|(law, _)| law).collect();
            let is_as_painted = match mark.outcome {
                // A crash for good may lose a customer's money, or only hold it up.
                outcome
                    if plan.fault == SpotFault::CrashForGood
                        && broken
                            .iter()
                            .any(|law| faultline_engine::explore::for_good(*law).is_some()) =>
                {
                    outcome.hurts()
                }
                SpotOutcome::Harm => broken
                    .iter()
                    .any(|law| Some(law.name) == mark.law.as_deref() && !law.costs_only_time()),
                SpotOutcome::Stuck => {
                    broken.iter().all(|law| law.costs_only_time())
                        && (run.is_unsettled()
                            || run.has_unanswered_customer()
                            || !broken.is_empty())
                }
                SpotOutcome::NotJudged => {
                    !watcher.0.run().look().branch().world(usize::MAX).world().is_quiet()
                }
                SpotOutcome::Late | SpotOutcome::NoHarm => {
                    broken.is_empty()
                        && run.is_quiet()
                        && !run.is_unsettled()
                        && !run.has_unanswered_customer()
                }
            };
            assert!(is_as_painted, "{} under {}: {mark:?} broke {broken:?}", entry.id, plan.fault);
            seen.push(mark.outcome);
        }
    }
    assert!(seen.len() >= by_tier(8, 200) && seen.contains(&SpotOutcome::Harm));
}

#[test]
fn released_links_open_their_maps() {
    let links = include_str!("../../../../../../tests/data/released/2819c9a/links.tsv");
    let maps = links.lines().filter_map(|line| line.split_once("\tmap\t")?.1.split('\t').next());
    let hurts = maps.map(|link| {
        let shown = Visitor::at(link).shown();
        assert_eq!(shown.plan.fault, SpotFault::Pause(Span::s(40)));
        shown.map.worst_window(&shown.plan).is_some()
    });
    // Only the first link turns fencing off.
    assert_eq!(hurts.collect::<Vec<_>>(), [true, false]);
}

proptest! {
    #[test]
    fn a_fault_is_read_as_it_is_written_and_no_text_panics(us in 1..7_200_000_000u64, text in "(pause|crash|slow)?\\PC{0,12}") {
        for fault in SpotFault::all(Span::us(us)) {
            let typed = fault.to_string().replace('-', " ").to_uppercase();
            prop_assert_eq!(SpotFault::parse(&typed, Span::ZERO), Some(fault));
        }
        let read = SpotFault::parse(&text, Span::s(1));
        prop_assert_eq!(read.and_then(|fault| SpotFault::parse(&fault.to_string(), Span::ZERO)), read);
    }
}
