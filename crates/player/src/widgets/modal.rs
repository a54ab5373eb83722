//! A native dialog: Esc closes it, and the focus returns to where it was.

use faultline_engine::words::{Lang, Text};
use web_sys::{HtmlDialogElement, HtmlElement};
use yew::prelude::*;

use super::icons::{Icon, icon};

pub const CLOSE: Text = Text::new("Close", "关闭");

#[derive(Properties, PartialEq)]
pub struct ModalProps {
    pub title: AttrValue,
    pub lang: Lang,
    pub on_close: Callback<()>,
    pub children: Html,
}

/// Draws a modal dialog, which is open for as long as it is mounted.
#[component]
pub fn Modal(props: &ModalProps) -> Html {
    let node = use_node_ref();
    use_effect_with(node.clone(), |node| {
        let before = gloo::utils::document().active_element();
        let dialog = node.cast::<HtmlDialogElement>();
        if let Some(dialog) = &dialog {
            // Fails only if the dialog is open already or not in the page.
            let _ = dialog.show_modal();
        }
        move || {
            if let Some(dialog) = dialog {
                dialog.close();
            }
            if let Some(before) =
                before.and_then(|b| wasm_bindgen::JsCast::dyn_into::<HtmlElement>(b).ok())
            {
                let _ = before.focus();
            }
        }
    });
    let closed = {
        let on_close = props.on_close.clone();
        Callback::from(move |_: Event| on_close.emit(()))
    };
    let close = {
        let node = node.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(dialog) = node.cast::<HtmlDialogElement>() {
                dialog.close();
            }
        })
    };
    let outside = {
        let node = node.clone();
        Callback::from(move |event: MouseEvent| {
            if let Some(dialog) = node.cast::<HtmlDialogElement>()
                && event.target().as_ref() == Some(dialog.as_ref())
            {
                dialog.close();
            }
        })
    };
    html! {
        <dialog ref={node} class="sheet" aria-labelledby="sheet-title" onclose={closed} onclick={outside}>
            <div class="sheet-body">
                <header class="sheet-head">
                    <h2 id="sheet-title">{ props.title.clone() }</h2>
                    <button type="button" class="quiet" aria-label={CLOSE.say(props.lang)} onclick={close}>{ icon(Icon::Close) }</button>
                </header>
                { props.children.clone() }
            </div>
        </dialog>
    }
}
