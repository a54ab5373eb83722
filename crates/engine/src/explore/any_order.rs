//! Runs the asynchronous search on the checker.

use faultline_checker::{Checker, Counterexample, Search, Strategy, Verdict, Why};

use super::adversary::Adversary;
use super::bounds::Faults;
use super::{Answer, CutOff, Found, Outcome, Progress, Question};
use crate::run::timeline::Timeline;

/// The number of states in the first breadth-first phase. Most mistakes break a law within that many states.
const FIRST_PHASE_STATES: u64 = 50_000;

/// One of two searches that alternate. Neither is enough alone: breadth-first search is slow if every law holds, and
/// depth-first search may never return from a branch in which a cluster keeps electing leaders.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    /// Breadth-first search, which finds a shortest run.
    BreadthFirst,
    /// Depth-first search. It is several times as fast, because each thread keeps one run in memory instead of a whole
    /// level. But its counterexamples are too long to show to a person.
    DepthFirst,
}

pub(super) struct AnyOrder {
    question: Question,
    breadth_first: Search<Adversary>,
    depth_first: Search<Adversary>,
    phase: Phase,
    /// The number of states at which the breadth-first search yields to the depth-first search.
    switch_at: u64,
}

impl AnyOrder {
    pub(super) fn new(from: &Timeline, question: &Question) -> AnyOrder {
        let mut question = question.clone();
        question.laws.retain(|law| !law.rests_on_clocks);
        let [breadth_first, depth_first] = [Phase::BreadthFirst, Phase::DepthFirst].map(|phase| {
            let (bounds, laws) = (question.bounds.clone(), question.laws.clone());
            let model = Adversary::new(&from.world_to_search(), bounds, laws);
            begin(model.counting(from.setup().entry.arena.verbs), &question, phase)
        });
        let is_enough = question.sleep_sets || question.limits.depth < u32::MAX;
        let switch_at = if is_enough { u64::MAX } else { FIRST_PHASE_STATES };
        AnyOrder { question, breadth_first, depth_first, phase: Phase::BreadthFirst, switch_at }
    }

    pub(super) fn go_on(&mut self) -> bool {
        let (search, switch_at) = match self.phase {
            Phase::BreadthFirst => (&mut self.breadth_first, self.switch_at),
            Phase::DepthFirst => (&mut self.depth_first, self.switch_at.saturating_mul(20)),
        };
        if search.run_for(1) {
            if search.progress().distinct >= switch_at {
                match self.phase {
                    Phase::BreadthFirst => self.phase = Phase::DepthFirst,
                    Phase::DepthFirst => {
                        self.phase = Phase::BreadthFirst;
                        self.switch_at *= 4;
                    }
                }
            }
            return true;
        }
        match (self.phase, outcome(search)) {
            // A law breaks, so let the breadth-first search find a shortest run.
            (Phase::DepthFirst, Outcome::Broken(_)) if !self.breadth_first.is_over() => {
                self.phase = Phase::BreadthFirst;
                self.switch_at = u64::MAX;
            }
            (Phase::BreadthFirst, Outcome::Unfinished(Why::Memory | Why::States))
                if !self.depth_first.is_over() =>
            {
                // Reset the breadth-first search to free the memory of its worlds.
                self.breadth_first =
                    begin(self.breadth_first.model().clone(), &self.question, Phase::BreadthFirst);
                self.phase = Phase::DepthFirst;
                self.switch_at = u64::MAX;
            }
            _ => return false,
        }
        true
    }

    pub(super) fn progress(&self) -> Progress {
        let search =
            if self.phase == Phase::BreadthFirst { &self.breadth_first } else { &self.depth_first };
        let faults = self.question.bounds.faults.total();
        Progress { faults, any_time: false, statistics: search.progress() }
    }

    pub(super) fn cut_off(&self) -> CutOff {
        let (crowded, under_way) =
            (self.progress().statistics.outside, self.question.bounds.under_way);
        CutOff { crowded, under_way, endless: 0, longest: u32::MAX }
    }

    pub(super) fn answer(&self) -> Answer {
        let (breadth_first, depth_first) =
            (outcome(&self.breadth_first), outcome(&self.depth_first));
        let is_open = matches!(breadth_first, Outcome::Unfinished(_));
        let decided = if is_open { &self.depth_first } else { &self.breadth_first };
        let happened = decided.model().tally.read();
        let outcome = match (breadth_first, depth_first) {
            (Outcome::Unfinished(Why::Stopped), Outcome::Unfinished(why))
            | (Outcome::Unfinished(why), Outcome::Unfinished(_)) => Outcome::Unfinished(why),
            (Outcome::Unfinished(_), decided) | (decided, _) => decided,
        };
        Answer { outcome, proved: None, progress: self.progress(), happened }
    }
}

fn outcome(search: &Search<Adversary>) -> Outcome {
    match search.report().findings.into_iter().next().map(|finding| finding.verdict) {
        Some(Verdict::Broken(Counterexample::Path(path))) => Outcome::Broken(Found {
            laws: path.last().broken(&search.model().laws),
            faults: path.actions().fold(Faults::NONE, |sum, turn| sum.and(turn.cost)),
            steps: path.actions().map(|turn| turn.step).collect(),
        }),
        Some(Verdict::Unfinished(why)) => Outcome::Unfinished(why),
        _ => Outcome::Holds,
    }
}

fn begin(model: Adversary, question: &Question, phase: Phase) -> Search<Adversary> {
    let strategy = match phase {
        Phase::BreadthFirst if question.sleep_sets => Strategy::SleepSets,
        Phase::BreadthFirst => Strategy::BreadthFirst { symmetry: false },
        Phase::DepthFirst => Strategy::DepthFirst { symmetry: false },
    };
    // Each of the two searches may use half of the memory.
    let limits = faultline_checker::Bounds { bytes: question.limits.bytes / 2, ..question.limits };
    Checker::new(model).strategy(strategy).bounds(limits).threads(question.threads).start()
}
