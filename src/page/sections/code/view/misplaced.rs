//! The offer to take a text that does not run to the editor of its language.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_player::base::section::Editor;
use faultline_player::widgets::context::sender;
use yew::prelude::*;

use crate::page::sections::code::CodeMessage;
use crate::page::sections::code::view::words::texts_of;

const BELONGS: Text =
    Text::new("This text seems to belong under “{}”.", "这段内容看起来应该放在“{}”里。");
const OPEN: Text = Text::new("Open it there", "在那里打开");

/// Draws the offer, if the text that `editor` has refused seems to be meant for another editor.
#[inline(never)]
pub(super) fn offer(editor: Editor, text: &str, lang: Lang) -> Option<Html> {
    let to = editor_for(text).filter(|to| *to != editor)?;
    let onclick = sender(move |_| CodeMessage::CopyText { from: editor, to });
    Some(html! {
        <div class="code-offer">
            <p>{ fill(BELONGS.say(lang), &[texts_of(to).tab.say(lang)]) }</p>
            <button type="button" class="primary" {onclick}>{ OPEN.say(lang) }</button>
        </div>
    })
}

/// Guesses a text's editor by the first line that only one of the languages has. Later lines may be embedded code.
fn editor_for(text: &str) -> Option<Editor> {
    text.lines().find_map(|line| {
        let (keyword, rest) = line.trim_start().split_once(' ')?;
        match keyword {
            "run" if rest.split(' ').next()?.contains('/') => Some(Editor::Script),
            "def" | "import" => Some(Editor::Python),
            _ if keyword.eq_ignore_ascii_case("create") && !rest.starts_with('=') => {
                Some(Editor::Sql)
            }
            _ => None,
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::sections::code::examples::examples;

    #[test]
    fn each_example_is_recognised_as_its_own_editors() {
        for editor in Editor::ALL {
            for example in examples(editor, Lang::En) {
                assert!(editor_for(example.text) == Some(editor), "{}", example.text);
            }
        }
        assert!(editor_for("run = 1 / 2\ncreate = True").is_none());
    }
}
