//! A link that saves a text as a file.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use yew::prelude::*;

pub fn address_of(text: &str) -> String {
    format!("data:text/plain;charset=utf-8;base64,{}", STANDARD.encode(text))
}

pub fn download(label: &'static str, name: String, text: &str) -> Html {
    html! { <a class="download" href={address_of(text)} download={name}>{ label }</a> }
}
