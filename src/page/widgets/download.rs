//! A link that saves a text as a file.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use yew::prelude::*;

pub(crate) fn download(label: &'static str, name: String, text: &str) -> Html {
    let href = format!("data:text/plain;charset=utf-8;base64,{}", STANDARD.encode(text));
    html! { <a class="download" {href} download={name}>{ label }</a> }
}
