//! Exports to paste elsewhere: Mermaid, and the code that embeds a run.

use faultline_engine::words::text::escaped;
use faultline_engine::words::{Lang, Text};
use faultline_lab::run_text::RunTextAsk;
use wasm_bindgen::JsValue;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::widgets::{browser, worker};

pub(super) const ON_MERMAID: Text = Text::new(
    "Paste it into a mermaid code block. It has at most 200 steps.",
    "粘贴到 mermaid 代码块中即可，最多包含 200 步。",
);
pub(super) const ON_EMBEDDING: Text = Text::new(
    "To embed it in another site, host Faultline on a web server: “faultline serve page” does not allow that.",
    "要嵌入其他网站，请把 Faultline 部署到 Web 服务器上：“faultline serve page”不允许跨站嵌入。",
);
pub(crate) const COPIED: Text = Text::new("Copied. ", "已复制。");
const COPY_IT: Text = Text::new("Copy this text. ", "请复制下面的文本。");

pub(super) async fn mermaid(ask: &RunTextAsk) -> Result<String, JsValue> {
    let text = worker::text_of(ask).await;
    text.filter(|text| text.starts_with("sequenceDiagram")).ok_or_else(|| "no diagram".into())
}

/// Returns the `<iframe>` that embeds `link`. The link must not have a query yet, which holds for shared links.
pub(super) fn iframe(link: &str, query: &str) -> String {
    let src = escaped(&link.replacen('#', &format!("?{query}#"), 1));
    format!(r#"<iframe src="{src}" title="Faultline" width="960" height="540"></iframe>"#)
}

#[derive(Properties, PartialEq)]
pub(super) struct PasteableProps {
    pub(super) lang: Lang,
    pub(super) text: String,
    pub(super) advice: Text,
}

/// Copies a text to the clipboard when mounted. Also shows the text, because the browser may deny
/// clipboard access.
#[component]
pub(super) fn Pasteable(PasteableProps { lang, text, advice }: &PasteableProps) -> Html {
    let (area, outcome) = (use_node_ref(), use_state(|| None));
    use_effect_with(text.clone(), {
        let (area, set_outcome) = (area.clone(), outcome.setter());
        move |text| {
            let done = move |is_copied: bool| {
                set_outcome.set(Some(if is_copied { COPIED } else { COPY_IT }));
                if !is_copied && let Some(area) = area.cast::<HtmlTextAreaElement>() {
                    area.select();
                }
            };
            browser::copy(text, done.into());
        }
    });
    html! {
        <>
            if let Some(outcome) = *outcome { <label for="exported">{ outcome.say(*lang) }{ advice.say(*lang) }</label> }
            <textarea id="exported" ref={area} rows="5" readonly=true value={text.clone()} />
        </>
    }
}
