//! Makes the fault that the user has dropped, and plays the run that results.

use faultline_engine::{By, Lapse, RunFault, Timeline};

use super::held::HeldFault;
use crate::player::Player;
use crate::player::cx::PageCx;
use crate::player::free_play::moves::seek_result;

impl Player {
    pub(super) fn drop_fault(&mut self, cx: &mut PageCx) {
        if let Some(held) = self.panel_mut::<HeldFault>() {
            held.find_earlier_moment(usize::MAX);
        }
        let Some(held) = self.panel::<HeldFault>() else { return };
        let Some((mut run, step)) = held.dropped() else { return self.put_fault_back(cx) };
        let moved =
            held.earlier_moment().and_then(|moment| moment.note(&held.baseline, run.current()));
        let lapses = held.lapses(&run);
        self.close_panel::<HeldFault>(cx);
        // Cut a cluster's run after its last fault, so that it runs live again and the next fault
        // needs no branch.
        if self.run(cx).is_endless() && !cx.window.reduces_motion {
            let last =
                run.branch().log().iter().rposition(|entry| matches!(entry.by, By::Hand { .. }));
            run = run.until(last.map_or(step, |last| step.max(last + 1)));
        }
        self.watch_from(cx, run, step, lapses);
        self.run_mut(cx).moved_fault = moved;
    }

    /// Replaces the shown run with `run` and plays it from `step`. With reduced motion, jumps to
    /// the result instead.
    pub fn watch_from(
        &mut self,
        cx: &mut PageCx,
        mut run: Timeline,
        step: usize,
        lapses: Vec<Lapse>,
    ) {
        if cx.window.reduces_motion {
            seek_result(&mut run);
        } else {
            run.seek(step);
        }
        // A run with another setup is no answer to a review or a challenge, and a reload would not restore it there.
        let has_task = self.run(cx).review_task().is_some() || self.run(cx).challenge.is_some();
        if has_task && run.setup() == self.run(cx).look().setup() {
            self.change(cx, |shown| *shown = run);
        } else {
            self.revise(cx, (run, lapses));
        }
        self.show_whole_run(true);
        self.stop_at_beat(false);
        self.playback.is_paused = false;
        self.playback.streams = false;
        self.set_playing(!cx.window.reduces_motion);
    }

    pub fn watch_from_first_fault(&mut self, cx: &mut PageCx, run: Timeline, lapses: Vec<Lapse>) {
        let first_fault = RunFault::all(&run).first().map_or(1, |fault| fault.step);
        self.watch_from(cx, run, first_fault, lapses);
    }
}
