//! An open run, shared by several components.

use std::cell::{Ref, RefCell};
use std::rc::Rc;
use std::sync::Arc;

use faultline_engine::catalog::Entry;
use faultline_engine::run::partition::gesture;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_engine::{BranchId, By, PlayError, Timeline};
use faultline_kernel::{NodeId, Span};
use faultline_lessons::LessonState;
use faultline_lessons::drafts::FirstDraft;
use faultline_pictures::key_moments::KeyMoment;

use super::challenge::Challenge;
use super::drag::late_fault::MovedFault;
use super::free_play::Guide;
use super::free_play::tasks::{self, Task};
use super::origin::Origin;
use super::saved_timeline::{SavedTimeline, restore_timeline, save_timeline};
use crate::base::route::{Route, protocol_id};
use crate::base::section::Section;

/// "To the end" stops after this many steps, in case the run never ends.
pub(crate) const MOST_STEPS_AT_ONCE: usize = 5_000;
/// The maximum number of changes that can be undone.
const MOST_UNDONE: usize = 20;

#[derive(Clone)]
enum TimelineOwner {
    Own(Rc<RefCell<Timeline>>),
    /// The run that a lesson currently shows.
    Lesson(Rc<RefCell<LessonState>>),
}

/// A shared timeline. Two handles are equal if nothing has changed between them, so components with an
/// equal handle are not redrawn.
#[derive(Clone)]
pub struct Run {
    source: TimelineOwner,
    version: u64,
    /// The script that the run was opened from.
    pub origin: Option<Arc<Origin>>,
    pub section: Section,
    pub guide: Guide,
    /// The first draft that the run belongs to. The run may have another setup than the draft, if it is only looked at.
    pub draft: Option<Rc<FirstDraft>>,
    /// The note on a fault that came after the run's end, and was moved back.
    pub moved_fault: Option<Rc<MovedFault>>,
    /// The undo history: the run before each recent change, oldest first.
    pub earlier: Vec<Rc<SavedTimeline>>,
    /// Whether the last change left out a fault that had no counterpart.
    pub lacks_a_fault: bool,
    /// Whether the last change applied a fix, so that Undo takes it back.
    pub has_new_fix: bool,
    /// The time at which the last change deleted the draft's progress, so that Undo brings that back too.
    pub deletion: Option<u64>,
    pub challenge: Option<Challenge>,
    /// The tool that opened the run, or `None` once the user has changed the run.
    pub opener: Option<Opener>,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Opener {
    /// A table's cell. Playback stops at this step, which shows the cell's outcome.
    Cell(usize),
    Search,
    /// A presentation, as a solution or a variation. Such a run has no tray.
    Projector,
}

impl PartialEq for Run {
    fn eq(&self, other: &Run) -> bool {
        self.is(other) && self.version == other.version
    }
}

impl Run {
    /// Returns whether both handles refer to the same run, even if it has changed.
    pub fn is(&self, other: &Run) -> bool {
        match (&self.source, &other.source) {
            (TimelineOwner::Own(one), TimelineOwner::Own(other)) => Rc::ptr_eq(one, other),
            (TimelineOwner::Lesson(one), TimelineOwner::Lesson(other)) => Rc::ptr_eq(one, other),
            _ => false,
        }
    }

    pub fn new(timeline: Timeline) -> Run {
        Run::of(TimelineOwner::Own(Rc::new(RefCell::new(timeline))))
    }

    pub fn of_lesson(lesson_state: LessonState) -> Run {
        Run::of(TimelineOwner::Lesson(Rc::new(RefCell::new(lesson_state))))
    }

    fn of(source: TimelineOwner) -> Run {
        let section = if matches!(source, TimelineOwner::Lesson(_)) {
            Section::Learn
        } else {
            Section::Playground
        };
        Run {
            source,
            section,
            version: 0,
            origin: None,
            guide: Guide::default(),
            draft: None,
            moved_fault: None,
            earlier: Vec::new(),
            lacks_a_fault: false,
            has_new_fix: false,
            deletion: None,
            challenge: None,
            opener: None,
        }
    }

    /// Returns the route to the run, including the current part if it is a lesson.
    pub fn route(&self) -> Route {
        match self.lesson_state().filter(|lesson_state| !lesson_state.lesson().id.is_empty()) {
            Some(lesson_state) => Route::Lesson {
                section: self.section,
                id: lesson_state.lesson().id.into(),
                part: lesson_state.part_name(),
            },
            None if let Some(draft) = &self.draft => Route::Draft(draft.setup.entry),
            None => Route::Run(self.section, self.look().setup().entry),
        }
    }

    pub fn tasks(&self) -> Vec<Task> {
        tasks::tasks(&self.look(), &self.guide)
    }

    /// Saves the run as it is now, for Undo or the session.
    pub fn saved(&self) -> SavedTimeline {
        let draft = self.draft.as_ref().map(|draft| protocol_id(draft.setup.entry));
        SavedTimeline {
            lacks_a_fault: self.lacks_a_fault,
            has_new_fix: self.has_new_fix,
            deletion: self.deletion,
            draft,
            ..self.survey(save_timeline)
        }
    }

    /// Remembers the run as it was before a change, for [`Run::undone`].
    pub(crate) fn remember(&mut self, before: SavedTimeline) {
        if self.earlier.len() == MOST_UNDONE {
            self.earlier.remove(0);
        }
        self.earlier.push(Rc::new(before));
        (self.has_new_fix, self.deletion) = (false, None);
        self.opener.take_if(|opener| *opener != Opener::Projector);
    }

    /// Creates a run of `timeline` from which Undo returns to this run.
    /// It keeps this run's own names.
    pub fn revised(&self, mut timeline: Timeline) -> Run {
        timeline.rename(self.look().setup().names.clone());
        let mut run = Run {
            earlier: self.earlier.clone(),
            guide: self.guide.clone(),
            draft: self.draft.clone(),
            ..Run::new(timeline)
        };
        run.remember(self.saved());
        run
    }

    /// Returns a new handle with all else of this run, around another timeline.
    pub(super) fn with_timeline(&self, timeline: Timeline) -> Run {
        Run { source: TimelineOwner::Own(Rc::new(RefCell::new(timeline))), ..self.clone() }
    }

    /// Makes Undo return from this run to `left`, which stays open.
    pub fn return_to_on_undo(&mut self, left: &Run) {
        self.remember(left.saved());
    }

    /// Returns a copy at the last step, for a link or a picture that needs all steps.
    pub fn copy_at_last_step(&self) -> Run {
        let mut copy = self.look().clone();
        copy.seek(copy.len());
        Run { origin: self.origin.clone(), ..Run::new(copy) }
    }

    /// Tells whether the run's protocol is a user's `transfer(id)`.
    pub fn is_transfer(&self) -> bool {
        self.look().setup().entry.knobs.run_transfers()
    }

    pub fn is_draft_of(&self, entry: &Entry) -> bool {
        self.draft.as_ref().is_some_and(|draft| draft.is_of(entry))
    }

    pub fn can_undo(&self) -> bool {
        !self.earlier.is_empty()
    }

    /// Returns the run as it was before its last change.
    pub fn undone(&self) -> Option<Run> {
        let (last, earlier) = self.earlier.split_last()?;
        let mut run = Run {
            earlier: earlier.to_vec(),
            origin: self.origin.clone(),
            guide: self.guide.clone(),
            ..Run::new(restore_timeline(last)?.0)
        };
        run.recall(last);
        Some(run)
    }

    /// Takes back what [`Run::saved`] has stored beside the timeline.
    pub fn recall(&mut self, saved: &SavedTimeline) {
        (self.lacks_a_fault, self.has_new_fix) = (saved.lacks_a_fault, saved.has_new_fix);
        (self.deletion, self.draft) = (saved.deletion, saved.draft());
    }

    pub fn look(&self) -> Ref<'_, Timeline> {
        match &self.source {
            TimelineOwner::Own(timeline) => timeline.borrow(),
            TimelineOwner::Lesson(lesson_state) => {
                Ref::map(lesson_state.borrow(), LessonState::timeline)
            }
        }
    }

    /// Returns the last step whose broken laws may be shown. Later steps could give away the answer
    /// to a lesson's question.
    pub fn seen(&self) -> usize {
        let asks =
            self.lesson_state().filter(|lesson_state| lesson_state.number() < lesson_state.count());
        asks.map_or(usize::MAX, |lesson_state| lesson_state.target().max(lesson_state.position()))
    }

    /// Returns the number that identifies the fix's run, if the lesson shows such a run.
    pub fn tryout_number(&self) -> Option<usize> {
        self.lesson_state()?.tryout_number()
    }

    /// Borrows the timeline, or returns `None` while it is being changed.
    pub fn try_look(&self) -> Option<Ref<'_, Timeline>> {
        match &self.source {
            TimelineOwner::Own(timeline) => timeline.try_borrow().ok(),
            TimelineOwner::Lesson(lesson_state) => lesson_state
                .try_borrow()
                .ok()
                .map(|lesson_state| Ref::map(lesson_state, LessonState::timeline)),
        }
    }

    /// Returns the lesson that this run belongs to, with the position in it.
    pub fn lesson_state(&self) -> Option<Ref<'_, LessonState>> {
        match &self.source {
            TimelineOwner::Own(_) => None,
            TimelineOwner::Lesson(lesson_state) => Some(lesson_state.borrow()),
        }
    }

    /// Changes the lesson, if the run belongs to one.
    pub fn teach<T>(&mut self, teach: impl FnOnce(&mut LessonState) -> T) -> Option<T> {
        self.version += 1;
        self.teach_aside(teach)
    }

    /// Changes the lesson without redrawing.
    pub fn teach_aside<T>(&self, teach: impl FnOnce(&mut LessonState) -> T) -> Option<T> {
        match &self.source {
            TimelineOwner::Own(_) => None,
            TimelineOwner::Lesson(lesson_state) => Some(teach(&mut lesson_state.borrow_mut())),
        }
    }

    /// Lends the timeline to `survey` without causing a redraw. The closure should restore the position.
    pub fn survey<T>(&self, survey: impl FnOnce(&mut Timeline) -> T) -> T {
        match &self.source {
            TimelineOwner::Own(timeline) => survey(&mut timeline.borrow_mut()),
            TimelineOwner::Lesson(lesson_state) => survey(lesson_state.borrow_mut().timeline_mut()),
        }
    }

    pub fn change<T>(&mut self, change: impl FnOnce(&mut Timeline) -> T) -> T {
        self.version += 1;
        self.survey(change)
    }
}

/// Goes to a step, also beyond the last one that was taken.
pub fn go_to(run: &mut Timeline, step: usize) {
    run.seek(step);
    while run.position() < step && run.step().is_ok() {}
}

/// Forgets the steps after the playhead, unless the user has made one of them.
pub(crate) fn drop_unprompted_future(run: &mut Timeline) {
    let later = &run.branch().log()[run.position()..];
    if run.branches().len() == 1 && !later.iter().any(|entry| matches!(entry.by, By::Hand { .. })) {
        *run = run.until(run.position());
    }
}

/// Takes a step, or all the cuts of one gesture.
pub(crate) fn step(run: &mut Timeline) -> Result<(), PlayError> {
    run.step()?;
    let first = run.position();
    // The heals that end a timed partition are not in the log yet.
    while run.is_mending() && run.step().is_ok() {}
    run.seek(gesture(run.branch().log(), first).end - 1);
    Ok(())
}

/// Takes a step back, or all the cuts of one gesture.
pub(crate) fn step_back(run: &mut Timeline) {
    run.seek(gesture(run.branch().log(), run.position()).start.saturating_sub(1));
}

/// Returns the simulated time between the current step and the one before.
pub(crate) fn last_wait(run: &Timeline) -> Span {
    run.now().minus(run.index().time(run.position().saturating_sub(1)))
}

/// Goes to the end of the recorded steps, or runs on until nothing more happens. Returns whether it
/// ended.
pub fn to_end(run: &mut Timeline) -> bool {
    if run.position() < run.len() {
        run.seek(run.len());
        return true;
    }
    run_on(run, |_| false)
}

/// Plays until the system is quiet or `is_reached` holds. Returns `false` if a step fails or the
/// step limit is reached first.
fn run_on(run: &mut Timeline, is_reached: impl Fn(&Timeline) -> bool) -> bool {
    let last = run.len() + MOST_STEPS_AT_ONCE;
    while !is_reached(run) && !run.is_quiet() {
        if run.len() == last || run.step().is_err() {
            return false;
        }
    }
    true
}

/// Goes to the first step that breaks a law, or to the end if that step is already reached or no
/// law breaks. Returns whether the target was reached.
pub fn to_break_or_end(run: &mut Timeline) -> bool {
    let broken = |run: &Timeline| run.index().breaks().iter().map(|(_, step)| *step as usize).min();
    match broken(run) {
        Some(step) if step <= run.position() => return to_end(run),
        Some(step) => run.seek(step),
        None if run.position() < run.len() => run.seek(run.len()),
        None => return run_on(run, |run| broken(run).is_some()),
    }
    true
}

/// Goes to the next or previous key moment, up to step `seen`. If `seen` lies beyond the recorded
/// steps, plays on to find the next key moment.
pub(crate) fn to_key_moment(run: &mut Timeline, onward: bool, seen: usize) {
    let (here, last) = (run.position(), seen.min(run.len()));
    let mut steps = KeyMoment::up_to(run, last).into_iter().map(|moment| moment.step);
    if !onward {
        return run.seek(steps.rfind(|step| *step < here).unwrap_or(0));
    }
    let next = steps.find(|step| *step > here);
    run.seek(next.unwrap_or(last));
    if next.is_none() && seen > last {
        run_on(run, |run| run.len() > last && KeyMoment::at(run, run.len()).is_some());
    }
}

/// Goes to the nearest earlier or later step of a node, running on if needed. Returns whether there is
/// one.
pub fn jump(run: &mut Timeline, node: NodeId, onward: bool) -> bool {
    let here = run.position();
    let found = if onward {
        (here + 1..=run.len()).find(|step| run.index().node(*step) == Some(node))
    } else {
        (1..here).rev().find(|step| run.index().node(*step) == Some(node))
    };
    if let Some(step) = found {
        run.seek(step);
        return true;
    }
    if !onward {
        return false;
    }
    let tip = run.len();
    run.seek(tip);
    for _ in 0..MOST_STEPS_AT_ONCE {
        if run.step().is_err() {
            break;
        }
        if run.index().node(run.position()) == Some(node) {
            return true;
        }
    }
    run.seek(here);
    false
}

pub fn branch_name(lang: Lang, run: &Timeline, id: BranchId) -> String {
    match run.branches().get(id.0) {
        Some(branch) if !branch.name.is_empty() => branch.name.clone(),
        _ if id.0 == 0 => Text::new("Main", "主线").say(lang).to_owned(),
        _ => fill(Text::new("Branch {}", "分支 {}").say(lang), &[(id.0 + 1).to_string()]),
    }
}

#[cfg(test)]
mod tests {
    use faultline_engine::catalog::{self, Setup};
    use faultline_engine::{Instruction, Rule, Trigger};
    use faultline_kernel::Action;

    use super::*;

    fn run() -> Timeline {
        let submit = Rule {
            trigger: Trigger::At(Span::ZERO),
            instruction: Instruction::Do(Action::Command(0)),
            lasts: None,
            line: 1,
        };
        Timeline::new(
            Setup::of(catalog::find("lock", "none").expect("it is in the catalog")),
            vec![submit],
        )
    }

    #[test]
    fn a_jump_goes_on_until_the_node_takes_part() {
        let mut timeline = run();
        assert!(jump(&mut timeline, NodeId(3), true));
        assert_eq!(timeline.index().node(timeline.position()), Some(NodeId(3)));
        assert!(!jump(&mut timeline, NodeId(3), false));
    }
}
