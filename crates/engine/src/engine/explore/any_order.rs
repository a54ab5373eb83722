//! Runs the asynchronous search on the checker.

use super::adversary::Adversary;
use super::bounds::Faults;
use super::{Answer, CutOff, Found, Outcome, Progress, Question};
use crate::checker::{self, Checker, Counterexample, Search, Strategy, Verdict, Why};
use crate::engine::timeline::Timeline;

/// The number of states in the first breadth-first turn. Most mistakes break a law within that many states.
const NEAR: u64 = 50_000;

/// One of two searches that alternate. Neither is enough alone: breadth-first search is slow if every law holds, and
/// depth-first search may never return from a branch in which a cluster keeps electing leaders.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Turn {
    /// Breadth-first search, which finds a shortest run.
    Near,
    /// Depth-first search. It is several times as fast, because each thread keeps one run in memory instead of a whole
    /// level. But its counterexamples are too long to show to a person.
    All,
}

pub(super) struct AnyOrder {
    question: Question,
    near: Search<Adversary>,
    all: Search<Adversary>,
    turn: Turn,
    /// The number of states at which the breadth-first search yields to the depth-first search.
    patience: u64,
}

impl AnyOrder {
    pub(super) fn new(from: &Timeline, question: &Question) -> AnyOrder {
        let mut question = question.clone();
        question.laws.retain(|law| !law.rests_on_clocks);
        let [near, all] = [Turn::Near, Turn::All].map(|turn| {
            let (bounds, laws) = (question.bounds.clone(), question.laws.clone());
            let model = Adversary::new(&from.world_to_search(), bounds, laws);
            begin(model.counting(from.setup().entry.arena.verbs), &question, turn)
        });
        let is_enough = question.sleep_sets || question.limits.depth < u32::MAX;
        let patience = if is_enough { u64::MAX } else { NEAR };
        AnyOrder { question, near, all, turn: Turn::Near, patience }
    }

    pub(super) fn go_on(&mut self) -> bool {
        let (search, patience) = match self.turn {
            Turn::Near => (&mut self.near, self.patience),
            Turn::All => (&mut self.all, self.patience.saturating_mul(20)),
        };
        if search.run_for(1) {
            if search.progress().distinct >= patience {
                match self.turn {
                    Turn::Near => self.turn = Turn::All,
                    Turn::All => {
                        self.turn = Turn::Near;
                        self.patience *= 4;
                    }
                }
            }
            return true;
        }
        match (self.turn, outcome(search)) {
            // A law breaks, so let the breadth-first search find a shortest run.
            (Turn::All, Outcome::Broken(_)) if !self.near.is_over() => {
                self.turn = Turn::Near;
                self.patience = u64::MAX;
            }
            (Turn::Near, Outcome::Unfinished(Why::Memory | Why::States)) if !self.all.is_over() => {
                // Reset the breadth-first search to free the memory of its worlds.
                self.near = begin(self.near.model().clone(), &self.question, Turn::Near);
                self.turn = Turn::All;
                self.patience = u64::MAX;
            }
            _ => return false,
        }
        true
    }

    pub(super) fn progress(&self) -> Progress {
        let search = if self.turn == Turn::Near { &self.near } else { &self.all };
        let faults = self.question.bounds.faults.total();
        Progress { faults, any_time: false, statistics: search.progress() }
    }

    pub(super) fn cut_off(&self) -> CutOff {
        let (crowded, under_way) =
            (self.progress().statistics.outside, self.question.bounds.under_way);
        CutOff { crowded, under_way, endless: 0, longest: u32::MAX }
    }

    pub(super) fn answer(&self) -> Answer {
        let (near, all) = (outcome(&self.near), outcome(&self.all));
        let is_open = matches!(near, Outcome::Unfinished(_));
        let decided = if is_open { &self.all } else { &self.near };
        let happened = decided.model().tally.read();
        let outcome = match (near, all) {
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

fn begin(model: Adversary, question: &Question, turn: Turn) -> Search<Adversary> {
    let strategy = match turn {
        Turn::Near if question.sleep_sets => Strategy::SleepSets,
        Turn::Near => Strategy::BreadthFirst { symmetry: false },
        Turn::All => Strategy::DepthFirst { symmetry: false },
    };
    // Each of the two searches may use half of the memory.
    let limits = checker::Bounds { bytes: question.limits.bytes / 2, ..question.limits };
    Checker::new(model).strategy(strategy).bounds(limits).threads(question.threads).start()
}
