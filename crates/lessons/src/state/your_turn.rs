//! A page's `try`: the step that the learner makes by hand.

use faultline_engine::run::news::is_fault_or_repair;
use faultline_engine::script::{TryKind, VariationUse};
use faultline_engine::words::Lang;
use faultline_engine::{By, Entry, Instruction};
use faultline_kernel::{Action, NodeId, Span};

use super::LessonState;

/// Tells whether a step begins a fault.
pub(super) fn does_harm(entry: &Entry) -> bool {
    is_fault_or_repair(entry.step.action) && !Instruction::Do(entry.step.action).is_harmless()
}

fn length(action: Action, lasts: Option<Span>) -> Span {
    if let Action::Delay(_, by) = action { by } else { lasts.unwrap_or(Span::LONGEST) }
}

impl LessonState {
    /// Returns the text of this page's `try`, if it has one that the learner has yet to make.
    pub fn your_turn(&self, lang: Lang) -> Option<&str> {
        self.scripted_try(lang).filter(|_| !self.repeats_win())
    }

    /// Tells whether this page's `try` asks for the fault or the order with which the learner has won the goal before it.
    fn repeats_win(&self) -> bool {
        self.goal_record.win.is_some()
            && self.before_page(self.at, VariationUse::Goal).next().is_some()
            && matches!(self.try_kind(), TryKind::Plain | TryKind::Hold)
    }

    fn scripted_try(&self, lang: Lang) -> Option<&str> {
        let part = self.part(self.at).filter(|it| !self.prologue && !it.exercise.is_empty())?;
        (!self.is_at_fix && self.interlude.is_none()).then(|| part.exercise.say(lang))
    }

    pub fn try_kind(&self) -> TryKind {
        match self.try_kinds.get(self.at) {
            Some(kind) if self.interlude.is_none() => *kind,
            _ => TryKind::default(),
        }
    }

    /// Tells whether the task is to choose who runs each statement, up to the last one.
    pub fn asks_for_order(&self) -> bool {
        if let Some(goal) = self.goal() {
            return goal.is_order();
        }
        self.try_kind() == TryKind::Plain
            && matches!(self.wanted_action(), Some(Action::Fire { .. }))
            && self.timeline().world().interleaves()
    }

    /// Tells whether the learner's next gesture answers this page's `try`.
    pub(super) fn awaits_gesture(&self) -> bool {
        !self.is_at_question
            && !self.is_holding
            && !self.repeats_win()
            && self.own_try.is_none()
            && !self.wanted().1.is_empty()
            && self.is_on_its_way()
            && self.position() <= self.target()
    }

    /// Tells whether a gesture matches the scripted gesture, apart from details.
    /// A shorter fault does not match, as it may do no harm.
    pub fn is_solved_by(&self, gesture: &[Instruction], lasts: Option<Span>) -> bool {
        let (before, wanted) = self.wanted();
        let is_made = |entry: &Entry| {
            let asked = Instruction::Do(entry.step.action);
            gesture.iter().any(|made| {
                let Instruction::Do(action) = *made else { return false };
                let is_other_envelope = before == self.position()
                    && made.message().is_some()
                    && made.message() != asked.message();
                (asked.is_met_by(action) || asked == *made)
                    && !is_other_envelope
                    && length(action, lasts) >= length(entry.step.action, self.lasts(entry))
            })
        };
        // A partition cuts many links and may hit a scripted link by chance, so it must match all of them.
        let needed = if gesture.len() > 2 { wanted.len() } else { 1 };
        self.awaits_gesture()
            && !self.asks_for_order()
            && wanted.iter().filter(|entry| is_made(entry)).count() >= needed
    }

    /// Tells whether a step is the fault that the task asks for, but ends sooner.
    pub(super) fn is_too_short(&self, made: &Entry) -> bool {
        let length_of = |entry: &Entry| length(entry.step.action, self.lasts(entry));
        let [wanted] = self.wanted().1 else { return false };
        let asked = Instruction::Do(wanted.step.action);
        matches!(made.by, By::Hand { .. })
            && asked.is_met_by(made.step.action)
            && asked.message() == Instruction::Do(made.step.action).message()
            && length_of(made) < length_of(wanted)
    }

    fn lasts(&self, entry: &Entry) -> Option<Span> {
        if let By::Hand { lasts } = entry.by {
            return lasts;
        }
        let rules = self.rehearsals[self.narrated_run()].timeline().rules();
        rules.iter().find(|rule| entry.by == By::Rule(rule.line))?.lasts
    }

    /// Returns the action that the task asks for. Prefers a machine's fault to the message losses that come with it.
    pub fn wanted_action(&self) -> Option<Action> {
        let actions = self.wanted().1.iter().map(|entry| entry.step.action);
        actions.min_by_key(|action| Instruction::Do(*action).message().is_some())
    }

    /// Returns `wanted_action` while the run waits for it.
    pub fn solution(&self) -> Option<Action> {
        if self.arrived() && self.awaits_gesture() { self.wanted_action() } else { None }
    }

    /// Returns the machine that takes the step which the task asks for.
    pub fn wanted_node(&self) -> Option<NodeId> {
        self.rehearsals[self.narrated_run()].timeline().index().node(self.wanted().0 + 1)
    }

    /// Returns the step after the task's last fault, or `None` if the task has no fault.
    pub(super) fn after_faults(&self) -> Option<usize> {
        let (before, wanted) = self.wanted();
        wanted.iter().any(does_harm).then_some(before + wanted.len())
    }

    /// Returns the steps that the task asks for, preceded by the number of earlier steps.
    ///
    /// `TryKind::Next` asks for the very next step. Otherwise the task asks for the first
    /// simultaneous faults before the next page, or without faults for the first timer that fires.
    pub(super) fn wanted(&self) -> (usize, &[Entry]) {
        let (run, here) = (self.narrated_run(), self.pages[self.at].step);
        let way = match self.pages.get(self.at + 1) {
            Some(next) if next.run == run && self.scripted_try(Lang::En).is_some() => self
                .rehearsals[run]
                .timeline()
                .branch()
                .log()
                .get(here..next.step)
                .unwrap_or_default(),
            _ => &[],
        };
        match self.try_kind() {
            TryKind::Next => return (here, way.get(..1).unwrap_or_default()),
            TryKind::Lease => return (here, &[]),
            TryKind::Plain | TryKind::Hold => {}
        }
        let turn = || way.iter().position(|entry| matches!(entry.step.action, Action::Fire { .. }));
        let Some(first) = way.iter().position(does_harm).or_else(turn) else { return (here, &[]) };
        let is_with_it = |entry: &&Entry| does_harm(entry) && entry.step.wait.is_zero();
        let more = way[first + 1..].iter().take_while(is_with_it).count();
        (here + first, &way[first..=first + more])
    }
}
