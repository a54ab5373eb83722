//! Runs an editor's text, and keeps the answer.

use std::rc::Rc;

use faultline_arenas::program::Language;
use faultline_arenas::settings::Setting;
use faultline_engine::script::Unmet;
use faultline_engine::words::Lang;
use faultline_lab::repair::RepairAsk;
use faultline_player::base::notice::Notice;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::cx::PageCx;
use faultline_player::player::own_code;
use faultline_player::player::run::Run;
use faultline_player::player::runs::RunId;
use faultline_player::player::scripts::{self, Trouble};
use faultline_player::questions::sheet::panel::JobPanel;
use faultline_player::questions::sheet::slots::slot;

use super::{CodeScreen, YourCode};
use crate::page::sections::SectionCx;
use crate::page::sections::learn::repair::checks::{CheckedProgram, Checks};

/// An editor's text that has no mistake, with its run.
#[derive(Clone, PartialEq)]
pub struct Opened {
    pub(crate) editor: Editor,
    pub(super) text: String,
    pub(crate) run: Box<Run>,
    pub(crate) unmet: Vec<Unmet>,
}

impl Opened {
    pub(crate) fn new(
        editor: Editor,
        lang: Lang,
        text: &str,
        settings: &[Setting],
    ) -> Result<Opened, Vec<Trouble>> {
        let (run, unmet) = match editor {
            Editor::Sql => (own_code::open_sql(lang, text, settings)?, Vec::new()),
            Editor::Python => (
                own_code::open_python(lang, text, settings).map_err(|trouble| [trouble])?,
                Vec::new(),
            ),
            Editor::Script => scripts::open(lang, text)?,
        };
        Ok(Opened { editor, text: text.into(), run: run.into(), unmet })
    }
}

#[derive(Clone, PartialEq)]
pub(super) struct EditorAnswer {
    /// The text that was asked about.
    pub(super) text: String,
    pub(super) run: RunId,
    /// The sheet that was last shown beside the editor. The player may close or replace its own copy.
    pub(super) sheet: Option<Rc<JobPanel>>,
}

pub(crate) fn is_changed_by_hand(run: &Run) -> bool {
    run.can_undo() || run.look().branches().len() > 1
}

impl YourCode {
    /// Returns the answer, unless its run was closed.
    pub(super) fn answer(&self, cx: &PageCx) -> Option<&EditorAnswer> {
        self.answer.as_ref().filter(|answer| cx.runs.get(answer.run).is_some())
    }

    /// Tells whether `run` is the answer to the script, and nobody has changed it.
    pub(super) fn is_answered_by(&self, cx: &PageCx, run: &Run) -> bool {
        self.answer(cx).is_some_and(|answer| cx.runs[answer.run].is(run))
            && !is_changed_by_hand(run)
    }

    /// Returns the transfer that was submitted. Its answer comes from the checks, not from a sheet.
    fn submitted_transfer(&self, cx: &PageCx) -> Option<&str> {
        self.answer(cx)
            .filter(|answer| self.editor == Editor::Python && cx.runs[answer.run].is_transfer())
            .map(|answer| &*answer.text)
    }

    pub(crate) fn checked_program(&self, cx: &PageCx) -> Option<&CheckedProgram> {
        self.submitted_transfer(cx).and(self.checks.of(Checks::YOUR_CODE))
    }

    pub(crate) fn step_through(&mut self, cx: &mut PageCx) {
        if let Some(program) = self.checked_program(cx).cloned() {
            program.step_through(&mut self.run_screen.player, cx);
        }
    }

    /// Goes from a transfer's run to its checks.
    #[inline(never)]
    pub(crate) fn check_run(&mut self, cx: &mut SectionCx, id: RunId) {
        let run = cx.runs[id].copy_at_last_step();
        self.edit_run(cx, id);
        self.answer_beside(
            cx,
            Opened {
                editor: self.editor,
                text: self.text(cx.lang()).into(),
                run: run.into(),
                unmet: Vec::new(),
            },
        );
    }

    /// Gives the player the run of `opened`. If an exercise has a program to cure, replays the exercise's faults with the
    /// new program instead.
    pub(super) fn watch(&mut self, cx: &mut SectionCx, opened: &Opened) {
        cx.enter(Section::Code(self.editor));
        let (player, run) = (&mut self.run_screen.player, Run::clone(&opened.run));
        let program = |run: &Run| run.look().setup().settings.program_in(Language::Python).cloned();
        let exercise = self.exercise.and_then(|id| cx.runs.get(id)).filter(|old| {
            old.script_to_cure().is_some()
                && program(old).is_some()
                && old.is_transfer() == run.is_transfer()
        });
        let cured = exercise.cloned().zip(program(&run));
        player.uncover(cx);
        if let Some((exercise, cure)) = cured {
            let mut setup = exercise.look().setup().clone();
            setup.settings.bring(cure);
            player.replay_run(cx, &exercise, setup);
        } else {
            player.open(cx, run);
        }
        if !opened.unmet.is_empty() {
            cx.notify(Notice::Unmet(opened.unmet.clone()));
        }
    }

    pub(super) fn answer_beside(&mut self, cx: &mut SectionCx, opened: Opened) {
        self.watch(cx, &opened);
        self.checks.forget(Checks::YOUR_CODE);
        self.screen = CodeScreen::Editor;
        let answer =
            EditorAnswer { text: opened.text, run: self.run_screen.player.run_id(cx), sheet: None };
        // Close the previous answer's run, or each press would add a run.
        if let Some(old) = self.answer.replace(answer)
            && self.exercise != Some(old.run)
            && !is_changed_by_hand(&cx.runs[old.run])
        {
            cx.runs.close(old.run);
        }
        self.show_answer(cx);
    }

    /// Gives the player the answer's sheet, and asks the laboratory if there is none yet. A run that the player has
    /// changed stays, since Forward leads to it.
    pub(crate) fn show_answer(&mut self, cx: &mut SectionCx) {
        let Some(EditorAnswer { run, sheet, .. }) = self.answer(cx).cloned() else { return };
        let player = &mut self.run_screen.player;
        match (self.editor.question(), sheet) {
            (None, _) => {}
            (Some(_), _) if cx.runs[run].is_transfer() => _ = player.close_panel::<JobPanel>(cx),
            (Some(question), None) => {
                let slots = vec![slot(cx, run, None)];
                let sheet = JobPanel::new(cx, question, slots, Vec::new());
                player.open_panel(cx, Rc::new(sheet.pinned()));
            }
            (Some(_), Some(sheet))
                if player.panel::<JobPanel>().is_some_and(|open| open.asks_the_same(&sheet)) => {}
            (Some(_), Some(sheet)) => player.open_panel(cx, sheet),
        }
    }

    /// Keeps the sheet in the answer, and has a transfer checked.
    pub(super) fn follow_answer(&mut self, cx: &mut SectionCx) {
        if let Some(text) = self.submitted_transfer(cx).map(str::to_owned) {
            self.checks.ask(&mut cx.jobs, Checks::YOUR_CODE, &text, &|number| {
                RepairAsk::new(number, &text, Language::Python)
            });
        }
        if let Some(answer) = &mut self.answer {
            answer.sheet = self.run_screen.player.panel();
        }
    }
}
