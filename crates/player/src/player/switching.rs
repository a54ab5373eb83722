//! The run that a player shows: opening, closing and replaying it, and Undo.

use faultline_engine::Timeline;
use faultline_engine::catalog::Setup;
use faultline_engine::replay::{self, interference};
use faultline_kernel::Seed;
use faultline_lessons::LessonState;

use super::cx::{Effect, FixEvent, PageCx};
use super::panel::Coverage;
use super::run::Run;
use super::runs::RunId;
use super::selection::Selection;
use super::{Player, PlayerMessage, say};
use crate::base::message::PageMessage;
use crate::base::notice::Notice;
use crate::base::route::find_protocol;
use crate::base::section::Section;

impl Player {
    /// Returns the shown run's id. A section without a run refers to the run that another one showed last.
    pub fn run_id(&self, cx: &PageCx) -> RunId {
        let own = self.run.filter(|id| cx.runs.get(*id).is_some());
        own.or_else(|| cx.runs.find_latest(|run| run.section == self.section))
            .unwrap_or_else(|| cx.runs.latest())
    }

    pub fn run<'a>(&self, cx: &'a PageCx) -> &'a Run {
        &cx.runs[self.run_id(cx)]
    }

    pub fn run_mut<'a>(&self, cx: &'a mut PageCx) -> &'a mut Run {
        let id = self.run_id(cx);
        &mut cx.runs[id]
    }

    pub fn shows_own_run(&self, cx: &PageCx) -> bool {
        self.run(cx).section == self.section
    }

    /// Shows a run. One of another section is shown there.
    pub fn show_run(&mut self, cx: &mut PageCx, id: RunId) {
        if cx.runs[id].section != self.section {
            return cx.queue(Effect::ShowRun(id));
        }
        self.stop();
        self.playback.streams &= self.run == Some(id);
        cx.dismiss_if(Notice::is_of_a_run);
        self.run = Some(id);
        // Only a machine's menu outlasts its run, and that would cover a lesson.
        let stays = cx.runs[id].lesson_state().is_none();
        self.selection.take_if(|(selection, _)| !stays || !matches!(selection, Selection::Node(_)));
        self.forget_unknown_node(cx);
    }

    /// Adds a run to the player's section, and shows it.
    pub fn open(&mut self, cx: &mut PageCx, mut run: Run) {
        run.section = self.section;
        let id = cx.runs.add(run, Some(self.run_id(cx)));
        self.show_run(cx, id);
    }

    /// Shows `run` in place of the run `old`, or else beside the others.
    pub fn open_over(&mut self, cx: &mut PageCx, run: Run, old: Option<RunId>) {
        match old {
            Some(id) => {
                cx.runs.replace(id, run);
                self.show_run(cx, id);
            }
            None => self.open(cx, run),
        }
    }

    /// Opens and shows a run made from a text. Outside Your code, a lesson goes to Learn and any other run to the Playground.
    pub(crate) fn open_anew(&mut self, cx: &mut PageCx, run: Run) {
        if run.section == self.section || matches!(self.section, Section::Code(_)) {
            self.make_way(cx);
            self.open(cx, run);
        } else {
            cx.queue(Effect::Enter(run.section));
            cx.queue(PlayerMessage::Open(Box::new(run)));
        }
    }

    /// Closes the dialog and the sheet, which would cover a newly opened run.
    pub fn uncover(&mut self, cx: &mut PageCx) {
        cx.close_dialog();
        self.close_panels(cx, &|panel| panel.cover() == Coverage::Story);
    }

    /// Like [`Player::uncover`], and has the section show the player.
    pub fn make_way(&mut self, cx: &mut PageCx) {
        self.uncover(cx);
        cx.queue(Effect::ShowPlayer);
    }

    /// Closes a run of any section. If it was shown, the nearest run takes its place, one of this section if possible.
    pub(crate) fn close_run(&mut self, cx: &mut PageCx, id: RunId) {
        let (shown, at) = (self.run_id(cx), cx.runs.position(id).unwrap_or(0));
        cx.runs.close(id);
        let distance = |(nth, (id, run)): &(usize, (RunId, &Run))| {
            (*id != shown, run.section != self.section, nth.abs_diff(at))
        };
        if let Some((_, (nearest, _))) = cx.runs.iter().enumerate().min_by_key(distance) {
            self.show_run(cx, nearest);
        }
    }

    /// Takes back the last change. A panel from which it was made opens again.
    pub fn undo(&mut self, cx: &mut PageCx) {
        let (id, changed) = (self.run_id(cx), self.run(cx).clone());
        let Some(before) = changed.earlier.last() else { return };
        // The earlier run may still be open, with its lesson or its script.
        let is_left = |run: &Run| {
            run.section == changed.section
                && run.earlier.len() + 1 >= changed.earlier.len()
                && run.saved().branches == before.branches
                && run.saved().draft == before.draft
        };
        let (all, at) = (Vec::from_iter(cx.runs.iter()), cx.runs.position(id).unwrap_or(0));
        let left = all[..at]
            .iter()
            .rev()
            .chain(&all[at + 1..])
            .find(|(_, run)| is_left(run))
            .map(|(left, _)| *left);
        if let Some(left) = left {
            cx.runs.close(id);
            self.show_run(cx, left);
        } else if let Some(run) = changed.undone() {
            self.put(cx, run);
        }
        if changed.has_new_fix
            && let Some(draft) = &changed.draft
        {
            let (from, to) = (changed.look().setup().clone(), self.run(cx).look().setup().clone());
            cx.queue(Effect::Draft(draft.setup.entry, Box::new(FixEvent::Undone { from, to })));
        }
        if let Some((draft, at)) = changed.draft.as_ref().zip(changed.deletion) {
            cx.queue(Effect::RestoreDraft(draft.setup.entry, at));
        }
        self.ask_panels(&mut |panel, player| {
            panel.after_undo(player, cx, before);
            false
        });
    }

    /// Takes a lesson's run to the step of its current screen.
    pub(crate) fn return_to_beat(&mut self, cx: &mut PageCx) {
        self.show_run(cx, self.run_id(cx));
        self.run_mut(cx).teach(LessonState::arrive);
    }

    pub(super) fn set(&mut self, cx: &mut PageCx, name: &'static str, value: &str) {
        let mut setup = self.run(cx).look().setup().clone();
        match setup.settings.set(name, value) {
            Ok(()) => self.replay(cx, setup),
            Err(why) => cx.notify(Notice::Setting(why)),
        }
    }

    /// Switches to the protocol `id`, such as `lock/redis`. Within an arena, the faults are replayed.
    pub(crate) fn protocol(&mut self, cx: &mut PageCx, id: &str) {
        let Some(entry) = find_protocol(id) else { return };
        let setup = self.run(cx).look().setup().clone();
        if entry.arena == setup.entry.arena {
            self.replay(cx, setup.under(entry));
        } else {
            let dialog = cx.dialog();
            self.open_protocol(cx, entry);
            cx.queue(PageMessage::Dialog(dialog));
        }
    }

    pub(super) fn reseed(&mut self, cx: &mut PageCx, seed: impl Fn(Seed) -> Seed) {
        let setup = self.run(cx).look().setup().clone();
        self.replay(cx, Setup { seed: seed(setup.seed), ..setup });
    }

    /// Runs the same instructions under another setup, as a new run.
    pub(crate) fn replay(&mut self, cx: &mut PageCx, setup: Setup) {
        if *self.run(cx).look().setup() != setup {
            let guide = self.run(cx).inherited_guide();
            self.replay_run(cx, &self.run(cx).clone(), setup);
            self.run_mut(cx).guide = guide;
        }
    }

    pub fn replay_run(&mut self, cx: &mut PageCx, old: &Run, setup: Setup) {
        let (timeline, lapses) = {
            let old = old.look();
            replay::revised(&old, &interference::list(&old, old.len()), setup)
        };
        let mut run = match old.script_to_cure() {
            Some(lesson) => {
                let mut run = Run::with_origin(lesson, timeline);
                run.change(Timeline::play_out);
                run
            }
            None => Run::new(timeline),
        };
        run.lacks_a_fault = !lapses.is_empty();
        // Another seed is the same design. Any other change leaves a draft.
        if (Setup { seed: old.look().setup().seed, ..run.look().setup().clone() })
            == *old.look().setup()
        {
            run.draft.clone_from(&old.draft);
        }
        run.earlier.clone_from(&old.earlier);
        run.remember(old.saved());
        self.open(cx, run);
        cx.set_notice(say::lapsed(cx.lang(), &old.look(), lapses));
    }
}
