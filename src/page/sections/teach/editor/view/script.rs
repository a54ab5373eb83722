//! The lesson's script in place of the open slide. The slides follow it while it has no mistake.

use faultline_engine::words::Text;
use faultline_player::base::section::Editor;
use faultline_player::widgets::context::{sender, use_lang};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::page::sections::code::view::area::CodeArea;
use crate::page::sections::code::view::frame::mistake;
use crate::page::sections::code::view::outline::Outline;
use crate::page::sections::code::view::snippets::Snippets;
use crate::page::sections::teach::course::lesson_troubles;
use crate::page::sections::teach::editor::EditorMessage;

const SCRIPT: Text = Text::new("The lesson’s script", "这一课的脚本");

#[derive(Properties, PartialEq)]
pub(super) struct ScriptPaneProps {
    pub(super) text: AttrValue,
}

#[component]
pub(super) fn ScriptPane(ScriptPaneProps { text }: &ScriptPaneProps) -> Html {
    let (lang, area) = (use_lang(), use_node_ref());
    let troubles = use_memo((text.clone(), lang), |(text, lang)| lesson_troubles(*lang, text));
    let marked =
        Vec::from_iter(troubles.iter().map(|trouble| (trouble.line, trouble.what.clone())));
    let oninput = sender(|event: InputEvent| {
        EditorMessage::TypeScript(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    html! {
        <div class="code-side">
            <CodeArea area={area.clone()} language="script" label={SCRIPT.say(lang)} value={text.to_string()}
                {oninput} troubles={marked} marks="" described_by="code-troubles" />
            <div id="code-troubles" aria-live="polite">
                <ul class="troubles">{ for troubles.iter().map(|trouble| mistake(Editor::Script, lang, trouble, &area)) }</ul>
            </div>
            <div class="code-aids">
                <Snippets {text} step=0 area={area.clone()} on_write={sender(EditorMessage::TypeScript)} /><Outline {text} />
            </div>
        </div>
    }
}
