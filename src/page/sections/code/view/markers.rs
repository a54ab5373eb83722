//! The offer to add missing markers to pasted SQL, and the notes on what to check afterwards. The
//! parser supplies the texts.

use faultline_engine::words::Lang;
use faultline_player::base::section::Editor;
use faultline_player::widgets::context::send;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::answer::paragraph;
use crate::interpreters::sql_markers;
use crate::page::sections::code::CodeMessage;
use crate::page::sections::code::examples::is_built_in;

pub(super) struct Markers<'f> {
    lang: Lang,
    /// The words of the offer that was accepted, until the text is run.
    accepted: &'f UseStateHandle<Option<String>>,
    /// The parser's answer for the text in the editor.
    open: Option<String>,
    is_own_sql: bool,
}

impl<'f> Markers<'f> {
    pub(super) fn of(
        editor: Editor,
        text: &str,
        lang: Lang,
        accepted: &'f UseStateHandle<Option<String>>,
    ) -> Self {
        let is_own_sql = editor == Editor::Sql && !text.is_empty() && !is_built_in(text);
        let open = if is_own_sql { sql_markers(text, lang) } else { None };
        Markers { lang, accepted, open, is_own_sql }
    }

    pub(super) fn offer(&self, area: &NodeRef) -> Option<Html> {
        let mut words = self.open.as_ref()?.lines();
        let (invitation, button) = (words.next()?, words.next()?);
        let (area, accepted, lang) = (area.clone(), self.accepted.setter(), self.lang);
        let onclick = move |_| {
            // The properties may lag behind the text area by a letter.
            if let Some(area) = area.cast::<HtmlTextAreaElement>()
                && let Some(answer) = sql_markers(&area.value(), lang)
                && let Some((words, text)) = answer.split_once("\n\n")
            {
                accepted.set(Some(words.to_owned()));
                send(CodeMessage::Mark(text.to_owned()));
                _ = area.focus();
            }
        };
        Some(html! {
            <div class="code-offer">{ paragraph(invitation) }<button type="button" class="primary" {onclick}>{ button }</button></div>
        })
    }

    pub(super) fn notes(&self) -> Option<Html> {
        let mut notes = self.accepted.as_ref()?.lines();
        let title = notes.nth(2)?;
        (self.is_own_sql && self.open.is_none())
            .then(|| html! { <div class="code-checks"><b>{ title }</b>{ for notes.map(paragraph) }</div> })
    }
}
