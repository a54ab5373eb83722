//! The link to the manual.

use faultline_engine::words::{Lang, Text};
use yew::prelude::*;

/// Draws the link to the manual, or says where its files are.
pub fn manual(lang: Lang) -> Html {
    html! {
        <p class="gloss manual">
            if let Some(href) = manual_address(lang) {
                <a {href} target="_blank">{ OPEN_MANUAL.say(lang) }</a><br />{ MANUAL_HAS.say(lang) }
            } else {
                { NO_MANUAL.say(lang) }
            }
        </p>
    }
}

/// Returns the manual's address, if the site was built with one: `tools/hooks/manual` then writes a tag.
pub(crate) fn manual_address(lang: Lang) -> Option<String> {
    let page = cfg!(target_arch = "wasm32").then(gloo::utils::document)?;
    let folder = page.query_selector("meta[name=manual]").ok()??.get_attribute("content")?;
    Some(folder + if lang == Lang::Zh { "zh/index.html" } else { "index.html" })
}

pub(crate) const OPEN_MANUAL: Text = Text::new("Open the manual", "打开手册");

pub(crate) const MANUAL_HAS: Text = Text::new(
    "It has a tutorial, and covers classes, your own code and the command line.",
    "入门教程和讲师的第一堂课有中文版；自己的代码、命令行等其余内容是英文的。",
);

pub(crate) const NO_MANUAL: Text = Text::new(
    "This copy of the page has no manual. Its files are in the folder docs/ of Faultline’s source; begin with README.md.",
    "这份页面没有附带手册。手册的文件在 Faultline 源码的 docs/ 目录里，请从 README.zh.md 读起。",
);
