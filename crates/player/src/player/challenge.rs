//! A challenge: you control the network and try to break a law, with as few faults as possible. The
//! laboratory finds out how few are needed. Or the reverse: the faults are given, and you cure what they break.

use faultline_arenas::ledger::{Law, Verdict};
use faultline_engine::script::judge;
use faultline_engine::{Instruction, RunFault, Timeline};
use faultline_kernel::Action;
use faultline_lessons::Lesson;

use super::run::Run;

#[derive(Clone, PartialEq)]
pub struct Challenge {
    /// The lesson whose protocol and settings are used.
    pub lesson: &'static str,
    /// The law to break.
    pub law: Law,
    /// The fewest faults that win, once known.
    pub par: Option<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    /// Faults up to the current step.
    pub faults: u32,
    /// The step that broke the law, if the run has reached it.
    pub won: Option<u32>,
}

impl Challenge {
    /// Starts the lesson's challenge before the first step, without the script's faults.
    pub fn begin(lesson: &Lesson) -> Option<Run> {
        let (law, script) = (lesson.script.task.challenge?, &lesson.script);
        let asks =
            |instruction: &Instruction| matches!(instruction, Instruction::Do(Action::Command(_)));
        let rules = script.rules.iter().filter(|rule| asks(&rule.instruction)).cloned().collect();
        let mut run = Run::new(Timeline::new(script.setup.clone(), rules));
        run.challenge = Some(Challenge { lesson: lesson.id, law, par: None });
        Some(run)
    }

    /// Returns the score at the run's current step.
    pub fn standing(&self, run: &Timeline) -> Standing {
        let here = run.position();
        let faults = RunFault::all(run).iter().filter(|fault| fault.step <= here).count() as u32;
        let won = run.index().broken_at(self.law).filter(|step| *step as usize <= here);
        Standing { faults, won }
    }
}

/// Returns the laws that do not hold at the end of `run`, or `None` if the run has not ended or its
/// lesson has not yet revealed the ending.
pub fn broken_at_the_end(run: &Run) -> Option<Vec<Law>> {
    if run.seen() < usize::MAX {
        return None;
    }
    run.survey(|run| {
        let here = run.position();
        run.seek(run.len());
        let (is_over, reports) = (run.is_over(), judge(run));
        run.seek(here);
        let broken = reports.iter().filter(|report| report.verdict != Verdict::Holds);
        is_over.then(|| broken.map(|report| report.law).collect())
    })
}

#[cfg(test)]
mod tests {
    use faultline_engine::Until;
    use faultline_engine::run::slow::Slow;
    use faultline_kernel::{NodeId, Span};
    use faultline_lessons::LESSONS;

    use super::*;

    fn standing(run: &Run) -> Standing {
        run.challenge.as_ref().unwrap().standing(&run.look())
    }

    #[test]
    fn the_ordinary_course_of_things_wins_nothing() {
        for lesson in LESSONS.iter().filter(|lesson| lesson.script.task.challenge.is_some()) {
            let mut run = Challenge::begin(lesson).unwrap();
            run.change(|run| run.play(Until::Quiet)).unwrap();
            assert_eq!(standing(&run), Standing { faults: 0, won: None }, "{}", lesson.id);
        }
    }

    #[test]
    fn making_a_wire_fast_again_costs_nothing() {
        let mut run =
            Challenge::begin(faultline_lessons::find("the-lock-that-expired").unwrap()).unwrap();
        for by in [Span::s(40), Span::ZERO] {
            let change = Instruction::Do(Slow { from: NodeId(1), to: NodeId(3), by }.action());
            run.change(|run| run.give(Span::ZERO, &change, None)).unwrap();
            assert_eq!(standing(&run).faults, 1);
        }
    }

    #[test]
    fn one_pause_wins_and_its_end_costs_nothing() {
        let mut run =
            Challenge::begin(faultline_lessons::find("the-lock-that-expired").unwrap()).unwrap();
        let worker = NodeId(1);
        run.change(|run| {
            run.play(Until::Steps(4)).unwrap();
            let pause = Instruction::Do(Action::Pause(worker));
            run.give(Span::ZERO, &pause, None).unwrap();
            run.play(Until::Time(Span::s(40))).unwrap();
            run.give(Span::ZERO, &Instruction::Do(Action::Resume(worker)), None).unwrap();
            run.play(Until::Quiet).unwrap();
        });
        let won = standing(&run);
        assert_eq!(won.faults, 1);
        assert!(won.won.is_some());
        run.change(|run| run.seek(4));
        assert_eq!(standing(&run), Standing { faults: 0, won: None });
    }
}
