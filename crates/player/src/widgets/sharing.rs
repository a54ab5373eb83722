//! Links for other people, as a text to copy and as a QR code.

use std::cell::RefCell;

use faultline_engine::words::{Lang, Text};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::browser;
use super::context::use_lang;

/// Draws a text with a button that copies it and confirms the copy.
#[component]
pub fn Copied(props: &CopiedProps) -> Html {
    let lang = use_lang();
    let area = use_node_ref();
    // The number of copy attempts, and whether the last attempt succeeded.
    let tried = use_state(|| (0, true));
    use_effect_with(*tried, {
        let area = area.clone();
        move |(_, allowed)| {
            if !allowed && let Some(area) = area.cast::<HtmlTextAreaElement>() {
                let _ = area.focus();
                area.select();
            }
        }
    });
    let copy = {
        let (text, tried) = (props.text.clone(), tried.clone());
        Callback::from(move |_: MouseEvent| {
            let (times, _) = *tried;
            let set = tried.setter();
            browser::copy(&text, Callback::from(move |allowed| set.set((times + 1, allowed))));
        })
    };
    let (times, allowed) = *tried;
    let rows = if props.is_hidden { "12" } else { "1" };
    html! {
        <div class="field">
            if !props.is_hidden || !allowed {
                <label for={props.id}>{ &props.title }</label>
                <textarea id={props.id} ref={area} {rows} readonly=true value={props.text.clone()} />
            }
            <button type="button" disabled={props.text.is_empty()} onclick={copy}>
                { if times > 0 && allowed { COPIED.say(lang).into() } else { props.button.clone() } }
            </button>
            if !allowed { <small class="wrong" role="alert">{ COPY_FAILED.say(lang) }</small> }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct CopiedProps {
    pub id: &'static str,
    pub title: AttrValue,
    pub button: AttrValue,
    pub text: String,
    /// Whether the text stays hidden unless copying fails and the user must copy it manually.
    #[prop_or_default]
    pub(crate) is_hidden: bool,
}

/// Draws a link as a QR code. Draws nothing if the link is too long.
pub fn qr(lang: Lang, link: &str) -> Html {
    use qrcodegen::{QrCode, QrCodeEcc};
    let Ok(code) = QrCode::encode_text(link, QrCodeEcc::Low) else { return Html::default() };
    let size = code.size();
    let dark = (0..size).flat_map(|y| (0..size).map(move |x| (x, y)));
    let dark = dark.filter(|(x, y)| code.get_module(*x, *y));
    let d: String = dark.map(|(x, y)| format!("M{x} {y}h1v1h-1z")).collect();
    html! {
        <svg class="qr" viewBox={format!("-4 -4 {0} {0}", size + 8)} role="img" aria-label={QR.say(lang)}>
            <path {d} />
        </svg>
    }
}

pub(crate) const COPIED: Text = Text::new("Copied.", "已复制。");

pub(crate) const COPY_FAILED: Text = Text::new(
    "The browser did not let the page copy. The text is selected: press Ctrl+C.",
    "浏览器不允许自动复制。文本已选中，请按 Ctrl+C。",
);

pub(crate) const QR: Text = Text::new("The link as a QR code", "链接的二维码");

pub const COPY: Text = Text::new("Copy", "复制");

pub const COPY_OF: Text = Text::new("Copy: {}", "复制{}");

pub const LOCAL: Text = Text::new(
    "Only this computer can open these links, as they point to the computer itself. For phones, start Faultline \
     with “faultline serve page --class”, or put the page on a web server that they can reach.",
    "这些链接只有本机能打开，因为地址指向电脑自己。要用手机打开，请用“faultline serve page --class”启动 \
     Faultline，或者把页面放到手机能访问的网站上。",
);

/// Returns a link to share, without `?present`. In a class, the link points to the site's permanent
/// copy, or else to the class's server.
pub fn link_for_others(fragment: &str) -> String {
    let own = if cfg!(target_arch = "wasm32") { browser::address_with("") } else { String::new() };
    match STUDENTS.with_borrow(Clone::clone) {
        Some(site) => format!("{site}#{fragment}"),
        None => format!("{}#{fragment}", own.split('?').next().unwrap_or_default()),
    }
}

/// Tells whether [`link_for_others`] works on this computer only.
pub fn links_are_local() -> bool {
    cfg!(target_arch = "wasm32") && browser::is_local() && STUDENTS.with_borrow(Option::is_none)
}

thread_local! {
    /// The site that links for others lead to, while this page leads a class.
    pub static STUDENTS: RefCell<Option<String>> = const { RefCell::new(None) };
}
