//! What counts as work on a draft: a deliberate change does, and opening or stepping an old run does not.

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_engine::replay::interference::Interference;
use faultline_lessons::drafts::FirstDraft;

use super::progress::BegunDraft;
use super::{DraftMessage, Drafts};
use crate::page::places::playground::course;
use crate::page::player::run::Run;
use crate::page::shell::progress::set;
use crate::page::state::message::Message;
use crate::page::state::{Act, PlayAct, State};

/// The runs before a message that may change one.
pub(crate) struct BeforeChange {
    runs: Vec<Run>,
    shown: Run,
    /// The setup and the faults of the shown run, if it is in a draft.
    course: Option<(Setup, Vec<Interference>)>,
    is_undo: bool,
    asks_why: bool,
}

impl Drafts {
    /// Stores the progress in a draft, or removes it.
    pub(crate) fn set_progress(&mut self, begun: &BegunDraft, is_kept: bool) {
        let new = is_kept.then(|| begun.clone());
        set(&mut self.progress.0, |old| old.protocol == begun.protocol, new);
        self.tried.take_if(|_| !is_kept);
    }
}

impl State {
    /// Returns `None` if `message` only moves within the run.
    pub(crate) fn before_change(&self, message: &Message) -> Option<BeforeChange> {
        use Act::{Back, Branch, Drag, Rest, Seek, Step, Tick, ToEnd, ToStart, TogglePlay};
        if let Message::GoToStep(_)
        | Message::KeyMoment { .. }
        | Message::Act(
            Back | Branch(_) | Drag(_) | Rest | Seek(_) | Step | Tick | ToEnd | ToStart
            | TogglePlay,
        ) = message
        {
            return None;
        }
        let shown = self.run().clone();
        let is_in_draft = shown.draft.is_some() && !self.screen.is_home;
        Some(BeforeChange {
            runs: self.runs.clone(),
            course: is_in_draft.then(|| course(&shown.look())),
            shown,
            is_undo: matches!(message, Message::Act(Act::Play(PlayAct::Undo))),
            asks_why: matches!(
                message,
                Message::Draft(DraftMessage::SeeWhy) | Message::Act(Act::Why { .. })
            ),
        })
    }

    /// Records a change of the draft's setup, and that the damage of a changed run counts as found.
    pub(crate) fn note_change(&mut self, before: BeforeChange) {
        let run = self.run().clone();
        let Some(draft) = run.draft.clone().filter(|_| !self.screen.is_home) else { return };
        let now = course(&run.look());
        let is_changed = if run.is(&before.shown) {
            before.course.as_ref().is_some_and(|course| *course != now)
        } else {
            before.is_undo || run.can_undo() && !before.runs.iter().any(|old| old.is(&run))
        };
        if is_changed
            && before.shown.is_draft_of(draft.setup.entry)
            && let Some((old, _)) = &before.course
        {
            let time = self.now();
            self.drafts.progress.note_change(&draft, old, &now.0, time);
        }
        if (is_changed || before.asks_why)
            && !self.drafts.tried.as_ref().is_some_and(|it| it.is(&run))
        {
            (self.drafts.tried, self.drafts.diagnosis) = (Some(run), None);
        }
    }

    /// Returns the shown draft, if the run has its stored setup.
    pub(crate) fn draft_as_stored(&self) -> Option<Rc<FirstDraft>> {
        let draft = self.run().draft.clone().filter(|_| !self.screen.is_home);
        draft.filter(|draft| self.drafts.progress.setup(draft) == *self.run().look().setup())
    }

    /// Replays the shown run under the stored setup, if another tab or the bin has changed that.
    pub(crate) fn follow_stored_draft(&mut self, draft: Rc<FirstDraft>) {
        if self.draft_as_stored().is_none() {
            self.switch_setup(self.drafts.progress.setup(&draft), Some(draft));
        }
    }
}
