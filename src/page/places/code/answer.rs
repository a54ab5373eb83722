//! Runs an editor's text, and keeps the answer.

use faultline_engine::script::Unmet;
use faultline_engine::words::Lang;
use faultline_protocols::program::Language;
use faultline_protocols::settings::Setting;

use super::{Editors, own};
use crate::page::places::learn::repair::Checks;
use crate::page::player::run::Run;
use crate::page::shell::place::{Editor, Place};
use crate::page::shell::scripts::{self, Trouble};
use crate::page::state::notice::Notice;
use crate::page::state::{Lab, State};

/// An editor's text that has no mistake, with its run.
#[derive(Clone, PartialEq)]
pub(crate) struct Opened {
    pub(crate) editor: Editor,
    pub(super) text: String,
    pub(crate) run: Run,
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
            Editor::Sql => (own::open_sql(lang, text, settings)?, Vec::new()),
            Editor::Python => {
                (own::open_python(lang, text, settings).map_err(|trouble| [trouble])?, Vec::new())
            }
            Editor::Script => scripts::open(lang, text)?,
        };
        Ok(Opened { editor, text: text.into(), run, unmet })
    }
}

#[derive(Clone, PartialEq)]
pub(super) struct EditorAnswer {
    /// The text that was asked about.
    pub(super) text: String,
    pub(super) run: Run,
    /// The sheet that was last shown beside the editor. The player may close or replace its own copy.
    pub(super) sheet: Lab,
}

impl Editors {
    /// Redirects the answers and the exercise from run `old` to run `new`.
    pub(crate) fn replace_run(&mut self, old: &Run, new: &Run) {
        let answered = self.answers.iter_mut().flatten().map(|answer| &mut answer.run);
        for run in answered.chain(&mut self.exercise).filter(|run| run.is(old)) {
            run.clone_from(new);
        }
    }
}

pub(crate) fn is_changed_by_hand(run: &Run) -> bool {
    run.can_undo() || run.look().branches().len() > 1
}

impl State {
    /// Returns an editor's answer, unless its run was closed.
    pub(super) fn answer_in(&self, editor: Editor) -> Option<&EditorAnswer> {
        self.editors.answers[editor as usize]
            .as_ref()
            .filter(|answer| self.index_of(&answer.run).is_some())
    }

    /// Tells whether the current run is the script editor's answer, and nobody has changed it.
    pub(super) fn shows_answered_script(&self) -> bool {
        self.answer_in(Editor::Script).is_some_and(|answer| answer.run.is(self.run()))
            && !is_changed_by_hand(self.run())
    }

    /// Returns the transfer that the open editor has submitted. Its answer comes from the checks, not from a sheet.
    pub(crate) fn submitted_transfer(&self) -> Option<&str> {
        let editor = self.editor_shown().filter(|editor| *editor == Editor::Python)?;
        self.answer_in(editor).filter(|answer| answer.run.is_transfer()).map(|answer| &*answer.text)
    }

    /// Goes from a transfer's run to its checks: in its level, or else under Your code.
    #[inline(never)]
    pub(crate) fn check_run(&mut self) {
        if let Some(level) = self.back_to_level() {
            return self.go(&level);
        }
        let (editor, run) = (Editor::Python, self.run().copy_at_last_step());
        self.edit_run(editor);
        let text = self.text_in(editor).into();
        self.answer_beside(Opened { editor, text, run, unmet: Vec::new() });
    }

    pub(super) fn watch(&mut self, opened: &Opened) {
        self.enter_place(Place::Code(opened.editor));
        let exercise =
            if opened.editor == Editor::Python { self.editors.exercise.clone() } else { None };
        self.bring(opened.run.clone(), exercise);
        if !opened.unmet.is_empty() {
            self.notice = Some(Notice::Unmet(opened.unmet.clone()));
        }
    }

    /// Shows `run` in the player. If `exercise` has a program to cure, replays the exercise's
    /// faults with the program of `run` instead.
    pub(crate) fn bring(&mut self, run: Run, exercise: Option<Run>) {
        let program = |run: &Run| run.look().setup().settings.program_in(Language::Python).cloned();
        let exercise = exercise.filter(|old| {
            old.script_to_cure().is_some()
                && program(old).is_some()
                && old.is_transfer() == run.is_transfer()
        });
        let Some((exercise, cure)) = exercise.zip(program(&run)) else {
            return self.open_anew(run);
        };
        let mut setup = exercise.look().setup().clone();
        setup.settings.bring(cure);
        self.make_way();
        self.replay_run(&exercise, setup);
    }

    pub(super) fn answer_beside(&mut self, opened: Opened) {
        self.watch(&opened);
        self.checks.forget(Checks::YOUR_CODE);
        self.screen.is_home = true;
        let answer =
            EditorAnswer { text: opened.text, run: self.run().clone(), sheet: Lab::default() };
        // Close the previous answer's run, or each press would add a run.
        if let Some(old) = self.editors.answers[opened.editor as usize].replace(answer) {
            let is_exercise = self.editors.exercise.as_ref().is_some_and(|run| run.is(&old.run));
            let shown = self.run().clone();
            self.runs.retain(|run| !run.is(&old.run) || is_exercise || is_changed_by_hand(run));
            self.at = self.index_of(&shown).unwrap_or_default();
        }
        self.show_answer();
    }

    /// Shows the open editor's answer, and asks the laboratory if the answer has no sheet yet.
    pub(crate) fn show_answer(&mut self) {
        let Some(editor) = self.editor_shown() else { return };
        let Some(EditorAnswer { run, sheet, .. }) = self.answer_in(editor).cloned() else { return };
        let Some(at) = self.index_of(&run) else { return };
        match editor.question() {
            // A run that was changed in the player stays, since Forward leads to it.
            None if self.shows_own_run() => {}
            None => self.show_run(at),
            Some(_) if run.is_transfer() => self.lab.put_away(),
            Some(question) if !sheet.is_open() => {
                // The current run stays, since Forward leads to it.
                let shown = std::mem::replace(&mut self.at, at);
                self.lab.put_away();
                self.ask(question, None);
                self.at = shown;
            }
            Some(_) if self.lab.asks_the_same(&sheet) => {}
            Some(_) => self.resume_lab(sheet),
        }
        self.keep_sheet();
    }

    /// Stores the current sheet in the open editor's answer.
    pub(crate) fn keep_sheet(&mut self) {
        if let Some(editor) = self.editor_shown()
            && let Some(answer) = &mut self.editors.answers[editor as usize]
        {
            answer.sheet.clone_from(&self.lab);
        }
    }
}
