//! The status line for an interpreter or parser that is loading or has failed to load.

use faultline_arenas::program::Language;
use faultline_engine::words::{Lang, Text};
use faultline_player::widgets::interpreters::TRY_AGAIN;
use yew::prelude::*;

const PYTHON_LOADS: Text =
    Text::new("The Python interpreter is loading …", "正在加载 Python 解释器……");
const NO_PYTHON: Text = Text::new(
    "The Python interpreter could not be loaded. Check the connection.",
    "Python 解释器加载失败。请检查网络。",
);
const SQL_LOADS: Text = Text::new("The SQL parser is loading …", "正在加载 SQL 解析器……");
const NO_SQL: Text = Text::new(
    "The SQL parser could not be loaded. Check the connection.",
    "SQL 解析器加载失败。请检查网络。",
);

pub(crate) fn loading(
    lang: Lang,
    language: Language,
    loaded: &UseStateHandle<Option<bool>>,
) -> Html {
    let (loads, failed) = match language {
        Language::Python => (PYTHON_LOADS, NO_PYTHON),
        Language::Sql => (SQL_LOADS, NO_SQL),
    };
    let retry = loaded.setter();
    match **loaded {
        None => html! { <p class="gloss" role="status">{ loads.say(lang) }</p> },
        Some(false) => html! {
            <p class="wrong" role="alert">
                { failed.say(lang) }{ " " }
                <button type="button" class="link" onclick={move |_| retry.set(None)}>{ TRY_AGAIN.say(lang) }</button>
            </p>
        },
        Some(true) => Html::default(),
    }
}
