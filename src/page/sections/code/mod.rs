//! Your code: an editor each for SQL, Python and scripts, with its answer beside it.
//!
//! An answer belongs to the text that was submitted. Later edits and actions in the player do not remove the answer.

pub(crate) mod answer;
mod examples;
pub(crate) mod lessons;
pub(crate) mod run_lesson;
pub(crate) mod saved;
pub(crate) mod share;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod texts;
mod twin;
pub(crate) mod view;

use faultline_arenas::settings::Setting;
use faultline_engine::catalog::Setup;
use faultline_player::base::jobs::WorkerNews;
use faultline_player::base::message::sendable;
use faultline_player::base::route::Route;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::cx::Effect;
use faultline_player::player::runs::RunId;
use yew::Html;

use super::learn::repair::checks::Checks;
use super::lesson::RunScreen;
use super::lesson::fix::FixMessage;
use super::lesson::fix::attempts::Subject;
use super::{Screens, SectionCx};
use answer::{EditorAnswer, Opened};

/// One editor, with its own runs.
#[derive(Clone, PartialEq)]
pub(crate) struct YourCode {
    editor: Editor,
    screen: CodeScreen,
    run_screen: RunScreen,
    typed: Option<String>,
    /// A text copied from a run, which is shown until the user types.
    copy: Option<String>,
    /// Texts that came from other browser tabs, or that an example has replaced.
    spare_texts: Vec<String>,
    /// The settings from a twin, the runnable code of a built-in protocol.
    settings: Vec<Setting>,
    answer: Option<EditorAnswer>,
    checks: Checks,
    /// The run whose Python program is to be cured.
    exercise: Option<RunId>,
}

#[derive(Clone, Copy, PartialEq)]
enum CodeScreen {
    Editor,
    Run,
}

#[derive(Clone, PartialEq)]
pub enum CodeMessage {
    /// Change the typed text, or discard it.
    Write(Editor, Option<String>),
    /// Put an example into an editor, and keep what was typed there.
    Example(Editor, &'static str),
    /// Open an editor with this text, and keep what was typed there.
    Open(Editor, String),
    /// Add a text from a file: to its editor if that is untouched, or else to the spare texts.
    Add(Editor, String),
    /// Put the spare text with this index into its editor.
    TakeSpare(Editor, usize),
    /// Put SQL with added markers into the editor, and keep the original as a spare text.
    Mark(String),
    /// Open one editor's text in another, and keep what was typed there.
    CopyText {
        from: Editor,
        to: Editor,
    },
    /// Show the answer beside the editor.
    Ask(Opened),
    /// Show the run in the player.
    Watch(Opened),
    LeaveExercise,
    /// Open a setup's program in its editor, for a lesson's Fix it if that is named.
    EditProgram(Box<Setup>, Option<Subject>),
    /// Go back to the lesson whose Fix it waits for the editor's program, and try this one.
    BringFix(Editor, String),
    DefaultSettings(Editor),
    /// Add a script to the trainer's own lessons. The editor's own text goes on in the slide editor.
    Keep(String),
}

sendable!(CodeMessage);

impl CodeMessage {
    /// Returns the editor that the message is for.
    pub(crate) fn editor(&self) -> Editor {
        use CodeMessage::{Add, BringFix, DefaultSettings, Example, Open, TakeSpare, Write};
        match self {
            Write(editor, _)
            | Example(editor, _)
            | Open(editor, _)
            | Add(editor, _)
            | TakeSpare(editor, _)
            | BringFix(editor, _)
            | DefaultSettings(editor)
            | CodeMessage::CopyText { from: editor, .. } => *editor,
            CodeMessage::Ask(opened) | CodeMessage::Watch(opened) => opened.editor,
            CodeMessage::EditProgram(setup, _) => Editor::of_twin(setup),
            CodeMessage::Mark(_) => Editor::Sql,
            CodeMessage::LeaveExercise => Editor::Python,
            _ => Editor::Script,
        }
    }
}

impl YourCode {
    pub(crate) fn new(editor: Editor) -> YourCode {
        YourCode {
            editor,
            screen: CodeScreen::Editor,
            run_screen: RunScreen::new(Section::Code(editor)),
            typed: None,
            copy: None,
            spare_texts: Vec::new(),
            settings: Vec::new(),
            answer: None,
            checks: Checks::default(),
            exercise: None,
        }
    }

    #[inline(never)]
    pub(crate) fn update(&mut self, cx: &mut SectionCx, message: CodeMessage) {
        match message {
            CodeMessage::Write(_, text) => self.typed = text,
            CodeMessage::Example(_, text) => {
                self.swap_text(cx, text.into());
                self.run_with(Vec::new());
            }
            CodeMessage::Open(_, text) => {
                self.swap_text(cx, text);
                self.show_editor(cx);
            }
            CodeMessage::Add(_, text) => self.add_text(cx, text),
            CodeMessage::TakeSpare(_, nth) => self
                .spare_texts
                .get(nth)
                .cloned()
                .into_iter()
                .for_each(|text| self.swap_text(cx, text)),
            CodeMessage::Mark(text) => self.swap_text(cx, text),
            CodeMessage::CopyText { to, .. } => {
                cx.queue(CodeMessage::DefaultSettings(to));
                let text = self.text(cx.lang()).into();
                cx.queue(CodeMessage::Open(to, text));
            }
            CodeMessage::Ask(opened) => self.answer_beside(cx, opened),
            CodeMessage::Watch(opened) => {
                self.watch(cx, &opened);
                self.show_player();
            }
            CodeMessage::LeaveExercise => self.exercise = None,
            CodeMessage::EditProgram(setup, subject) => self.edit_program(cx, &setup, subject),
            CodeMessage::BringFix(editor, program) => {
                if let Some(id) = cx.lesson_edited_in(editor) {
                    cx.queue(Effect::ShowRun(id));
                    cx.queue(FixMessage::Bring(program));
                }
            }
            CodeMessage::DefaultSettings(_) => self.run_with(Vec::new()),
            CodeMessage::Keep(text) => self.keep_lesson(cx, text),
        }
    }

    fn show_editor(&mut self, cx: &mut SectionCx) {
        cx.enter_home(Section::Code(self.editor));
        self.screen = CodeScreen::Editor;
        self.show_answer(cx);
    }
}

impl Screens for YourCode {
    fn run_screen(&self) -> &RunScreen {
        &self.run_screen
    }

    fn run_screen_mut(&mut self) -> &mut RunScreen {
        &mut self.run_screen
    }

    fn shows_player(&self) -> bool {
        self.screen == CodeScreen::Run
    }

    fn show_player(&mut self) {
        self.screen = CodeScreen::Run;
    }

    fn open(&mut self, cx: &mut SectionCx, _: &Route) {
        self.show_editor(cx);
    }

    fn view(&self, cx: &SectionCx) -> Html {
        view::home(self, cx)
    }

    /// The player also works beside the editor: it has the answer's sheet, or plays the script's run.
    fn follow(&mut self, cx: &mut SectionCx) {
        if self.screen == CodeScreen::Editor {
            self.run_screen.player.follow(cx);
            self.follow_answer(cx);
        }
    }

    fn receive(&mut self, _: &mut SectionCx, news: WorkerNews) {
        self.checks.receive(news);
    }
}
