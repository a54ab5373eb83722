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

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use faultline_engine::words::Lang;

    use super::*;
    use crate::page::base::message::PageMessage;
    use crate::page::player::free_play::moves::FreePlayMessage;
    use crate::page::player::run_link::tests::{received, shows};
    use crate::page::player::{PlayerMessage, scripts};
    use crate::page::questions::fixes::FixesMessage;
    use crate::page::sections::playground::draft::DraftMessage;
    use crate::page::sections::progress::saved::SavedProgress;
    use crate::page::shell::state::State;

    const NAMES: &str =
        "name worker-a pay-7f9c\nname bank card-api\nname alice buyer\nname order 42 88123";

    fn name(page: &mut State, lines: &str) {
        let script = Script::parse(&format!("run lock/redis\n{lines}")).unwrap();
        page.send(FreePlayMessage::Rename(script.setup.names));
    }

    fn broken_draft() -> State {
        let mut page = State::new(Lang::En, true);
        page.send(PageMessage::Follow("playground/lock/redis/draft".into()));
        page.send(DraftMessage::Expose(0));
        page.send(PlayerMessage::ToEnd);
        page
    }

    #[track_caller]
    fn assert_named(page: &State) {
        assert!(shows(page, "pay-7f9c") && shows(page, "card-api") && shows(page, "Order 88123"));
        assert!(!shows(page, "Order 42") && !shows(page, ">alice<"));
    }

    #[test]
    fn naming_is_no_change_of_the_run_or_its_draft() {
        let mut page = broken_draft();
        let facts = |page: &State| {
            let (run, now) = (page.run(), page.run().look());
            (
                now.fingerprint(),
                now.position(),
                run.earlier.len(),
                page.route().to_string(),
                page.cx.runs.count(),
            )
        };
        let progress =
            |page: &State| serde_json::to_string(&SavedProgress::of(&page.cx).coursework).unwrap();
        let before = (facts(&page), progress(&page));
        name(&mut page, NAMES);
        assert_named(&page);
        assert_eq!((facts(&page), progress(&page)), before);
    }

    #[test]
    fn names_survive_a_fix_a_setting_undo_and_a_link() {
        let mut page = broken_draft();
        name(&mut page, NAMES);
        page.send(PageMessage::AskWhy(String::new()));
        assert_named(&page);
        page.send(FixesMessage::Apply(0));
        assert_named(&page);
        page.send(FreePlayMessage::Set("lease", "10s".into()));
        page.send(PlayerMessage::ToEnd);
        assert_named(&page);
        assert_named(&received(page.run()));
        for _ in 0..2 {
            page.send(FreePlayMessage::Undo);
            assert_named(&page);
        }
    }

    #[test]
    fn undo_keeps_a_name_that_was_typed_after_the_change() {
        let mut page = broken_draft();
        let runs = page.cx.runs.count();
        page.send(FreePlayMessage::Set("lease", "10s".into()));
        name(&mut page, NAMES);
        page.send(FreePlayMessage::Undo);
        assert_named(&page);
        assert_eq!(page.cx.runs.count(), runs);
        name(&mut page, "");
        page.send(FreePlayMessage::Undo);
        assert!(!scripts::whole(&page.run().look()).contains("name "));
    }

    #[test]
    fn a_name_stays_text() {
        let mut page = broken_draft();
        name(&mut page, "name worker-a <b>&\"x\nname worker-b `a{}b\nname bank `{node}");
        page.send(PageMessage::AskWhy(String::new()));
        for name in ["&lt;b&gt;&amp;", "ˋa{}b", "ˋ{node}"] {
            assert!(shows(&page, name), "{name}");
        }
        assert!(!shows(&page, "<b>&\"x"));
    }
}
