//! `try[hold]`: a fault that lasts while the learner holds a button. Meanwhile the lesson's run
//! plays towards the next part. Releasing the button early ends the fault, in a separate run.

use faultline_engine::Instruction;
use faultline_engine::script::TryKind;
use faultline_kernel::Span;

use super::LessonState;

impl LessonState {
    /// Tells whether a fault is being held.
    pub fn is_holding(&self) -> bool {
        self.is_holding
    }

    /// Begins the held fault. Returns `false` if no `try[hold]` is waiting.
    pub fn begin_hold(&mut self) -> bool {
        let begins = self.try_kind() == TryKind::Hold && self.solution().is_some();
        self.is_holding |= begins;
        begins
    }

    /// Ends the hold. Opens the next part if the run has reached it, and otherwise leaves the run where it is.
    pub fn end_hold(&mut self) {
        if self.is_holding && self.arrived() {
            self.turn_to(self.number() + 1);
        }
        self.is_holding = false;
    }

    /// Ends the fault when `passed` has elapsed since the current step, and shows the resulting run.
    pub fn let_go(&mut self, passed: Span) {
        if !std::mem::take(&mut self.is_holding) {
            return;
        }
        let (now, (before, faults)) = (self.timeline().now() + passed, self.wanted());
        let began = self.rehearsals[self.narrated_run()].timeline().index().time(before + 1);
        let lasts = Span::ms(now.minus(began).as_ms().max(1));
        let mut run = self.without_wanted(before);
        for fault in faults {
            // This cannot fail, as the lesson's run has taken the same step.
            let _ = run.give(fault.step.wait, &Instruction::Do(fault.step.action), Some(lasts));
        }
        while run.next_in().is_some_and(|wait| run.now() + wait < began + lasts)
            && run.step().is_ok()
        {}
        self.show_own_try(run);
    }
}
