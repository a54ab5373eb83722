//! Gives a run of free play its own names. That is no change of the run, so Undo neither counts it nor takes it back.

use std::rc::Rc;

use faultline_engine::Script;
use faultline_engine::own_names::{Nameable, OwnNames};

use super::Player;
use super::cx::PageCx;
use super::panel::Coverage;
use super::run::Run;
use super::saved_timeline::{SavedTimeline, parse};

impl Player {
    /// Names the shown run, and the runs beside it that had the same names: a change of a setting opens such a run,
    /// and Undo or Compare with… returns to it.
    #[inline(never)]
    pub(super) fn rename(&mut self, cx: &mut PageCx, names: &OwnNames) {
        let shown = self.run(cx).clone();
        let (setup, all) =
            (shown.look().setup().clone(), Nameable::all(&[shown.look().world().clone()]));
        let is_kin = |run: &Run| {
            let other = run.look();
            run.is_free()
                && (run.section, other.setup().entry.arena) == (shown.section, setup.entry.arena)
                && other.setup().names.among(&all) == setup.names.among(&all)
        };
        let kin = cx.runs.iter().filter(|(_, run)| shown.is_free() && is_kin(run));
        for id in Vec::from_iter(kin.map(|(id, _)| id)) {
            let mut timeline = cx.runs[id].look().clone();
            timeline.rename(names.beside(&all, &timeline.setup().names));
            // Views keep what they have measured for as long as the handle stays the same.
            let mut run = cx.runs[id].with_timeline(timeline);
            run.earlier.iter_mut().for_each(|saved| rename_saved(Rc::make_mut(saved), &all, names));
            cx.runs[id] = run;
        }
        // These have texts with the old names.
        self.close_panels(cx, &|panel| panel.cover() != Coverage::Nothing);
        self.sliders.close(&mut cx.jobs);
        self.stop_length_track(cx);
        self.length_slider = None;
    }
}

fn rename_saved(saved: &mut SavedTimeline, all: &[Nameable], names: &OwnNames) {
    for branch in &mut saved.branches {
        if let Some(script) = parse(branch) {
            branch.script =
                Script::with_names(&branch.script, &names.beside(all, &script.setup.names));
        }
    }
}
