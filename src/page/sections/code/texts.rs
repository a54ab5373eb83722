//! The editors' texts. When typed text is replaced, it is kept as a spare text, which its editor offers to restore.

use faultline_arenas::program::{Language, recipes, transfer};
use faultline_arenas::wallet;
use faultline_engine::Script;
use faultline_engine::words::Lang;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::cx::PageCx;
use faultline_player::player::run::Run;
use faultline_player::player::runs::RunId;
use faultline_player::player::scripts;

use super::YourCode;
use super::answer::Opened;
use super::examples::{examples, is_built_in};
use crate::page::sections::SectionCx;

/// A spare text as its editor offers it.
#[derive(Clone, PartialEq)]
pub(super) struct SpareText {
    /// The text's index among its editor's spare texts.
    pub(super) nth: usize,
    pub(super) lines: usize,
    /// A distinctive line by which the author can recognise the text.
    pub(super) own_line: String,
}

impl YourCode {
    pub(crate) fn text(&self, lang: Lang) -> &str {
        self.typed().or(self.copy.as_deref()).unwrap_or_else(|| examples(self.editor, lang)[0].text)
    }

    pub(crate) fn typed(&self) -> Option<&str> {
        self.typed.as_deref()
    }

    pub(crate) fn spare_texts(&self) -> &[String] {
        &self.spare_texts
    }

    /// Lists the spare texts, newest first. Each is labelled by a distinctive line, because most begin like an example or
    /// like each other.
    pub(super) fn offers(&self, lang: Lang) -> Vec<SpareText> {
        const MOST_LINES: usize = 300;
        let examples = examples(self.editor, lang);
        let offer = |(nth, text): (usize, &String)| {
            let lines =
                text.lines().take(MOST_LINES).map(str::trim).filter(|line| !line.is_empty());
            let mut typed = lines
                .clone()
                .filter(|line| examples.iter().all(|example| !example.text.contains(line)));
            let only_here = typed.clone().find(|line| {
                !self.text(lang).contains(line)
                    && self.spare_texts.iter().all(|other| other == text || !other.contains(line))
            });
            let line =
                only_here.or_else(|| typed.next()).or(lines.clone().next()).unwrap_or_default();
            SpareText {
                nth,
                lines: text.lines().count(),
                own_line: line.chars().take(200).collect(),
            }
        };
        self.spare_texts.iter().enumerate().rev().map(offer).collect()
    }

    pub(super) fn add_text(&mut self, cx: &SectionCx, text: String) {
        if self.typed.is_none() && self.copy.is_none() {
            self.swap_text(cx, text);
        } else if self.typed.as_ref() != Some(&text) && !self.spare_texts.contains(&text) {
            self.spare_texts.push(text);
        }
    }

    /// Puts `text` into the editor, and keeps any typed text as a spare text.
    pub(super) fn swap_text(&mut self, cx: &SectionCx, text: String) {
        self.replace_typed(cx, Some(text.clone()));
        self.spare_texts.retain(|spare| *spare != text);
    }

    fn replace_typed(&mut self, cx: &SectionCx, text: Option<String>) {
        let Some(old) = std::mem::replace(&mut self.typed, text) else { return };
        let mut kept = cx.progress.own_lessons.iter().filter_map(|id| faultline_lessons::find(id));
        let is_elsewhere = is_built_in(&old)
            || kept.any(|lesson| lesson.source == old)
            || self.spare_texts.contains(&old);
        if !is_elsewhere && !old.trim().is_empty() {
            self.spare_texts.push(old);
        }
    }

    /// Shows a generated or copied text, and keeps any typed text as a spare text.
    pub(super) fn copy_in(&mut self, cx: &mut SectionCx, text: String) {
        if text.trim() != self.text(cx.lang()).trim() {
            cx.progress.fixes.release(self.editor);
            self.replace_typed(cx, None);
            self.copy = Some(text);
        }
    }

    /// Opens the editor with the script, the program or the SQL of a run.
    #[inline(never)]
    pub(crate) fn edit_run(&mut self, cx: &mut SectionCx, id: RunId) {
        let (run, lang) = (cx.runs[id].clone(), cx.lang());
        let (text, is_answered) = (self.text_of(cx, &run), self.is_answered_by(cx, &run));
        let is_foreign = run.section != Section::Code(self.editor);
        if is_foreign && text.is_some() {
            self.run_with(Vec::new());
        }
        self.show_editor(cx);
        let Some(text) = text else { return };
        // Keep the exercise when editing a run that a search has found for the user's cure.
        let is_to_cure = run.script_to_cure().is_some();
        if self.editor == Editor::Python && (is_to_cure || is_foreign) {
            self.exercise = is_to_cure.then_some(id);
        }
        self.copy_in(cx, text);
        if self.editor == Editor::Script
            && !is_answered
            && let Ok(opened) = Opened::new(self.editor, lang, self.text(lang), &[])
        {
            self.answer_beside(cx, opened);
        }
    }

    /// Returns a run's SQL, Python or script, if it has a text for this editor.
    pub(crate) fn text_of(&self, cx: &PageCx, run: &Run) -> Option<String> {
        let setup = run.look().setup().clone();
        match self.editor {
            Editor::Sql => (*setup.entry.arena == wallet::ARENA)
                .then(|| wallet::text_of(setup.entry.id, &setup.settings).into()),
            Editor::Python => (setup.entry.knobs.language() == Some(Language::Python)).then(|| {
                let default =
                    if run.is_transfer() { &transfer::EXAMPLES[0] } else { &recipes::ALL[0] };
                setup.settings.program().map_or(default.text, |program| program.source()).into()
            }),
            Editor::Script if self.is_answered_by(cx, run) => Some(self.answer(cx)?.text.clone()),
            Editor::Script => Some(Script::for_editing(scripts::shared(run).0)),
        }
    }
}
