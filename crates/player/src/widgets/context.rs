//! What every component can reach: the language, and the way to send a message.

use std::cell::RefCell;

use faultline_engine::words::Lang;
use yew::prelude::*;

use crate::base::message::{AnyMessage, PageMessage};
use crate::base::route::Route;

#[derive(Properties, PartialEq)]
pub struct LinkProps {
    pub to: Route,
    #[prop_or_default]
    pub class: Classes,
    #[prop_or_default]
    pub is_current: bool,
    /// The message for a plain click, if the route `to` is not specific enough.
    #[prop_or_default]
    pub sends: Option<AnyMessage>,
    pub children: Html,
}

/// Draws a link within the page. A click with a modifier key is left to the browser, for example to
/// open a new tab.
#[component]
pub fn Link(LinkProps { to, class, is_current, sends, children }: &LinkProps) -> Html {
    let message = sends.clone().unwrap_or_else(|| PageMessage::Go(to.clone()).into());
    let onclick = move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
            event.prevent_default();
            send(message.clone());
        }
    };
    html! {
        <a href={format!("#{to}")} class={class.clone()} aria-current={is_current.then_some("page")} {onclick}>{ children.clone() }</a>
    }
}

pub fn way_back(to: Route, label: &'static str) -> Html {
    html! { <p class="crumb"><Link {to}>{ label }</Link></p> }
}

thread_local! {
    /// The receiver of all messages. A window has one page, so views need no callback to reach it.
    static RECEIVER: RefCell<Option<Callback<AnyMessage>>> = const { RefCell::new(None) };
}

pub fn connect(receiver: Callback<AnyMessage>) {
    RECEIVER.set(Some(receiver));
}

pub fn send(message: impl Into<AnyMessage>) {
    deliver(message.into());
}

fn deliver(message: AnyMessage) {
    if let Some(receiver) = RECEIVER.with_borrow(Option::clone) {
        receiver.emit(message);
    }
}

/// Returns a callback that sends the message that `make` makes of its input.
pub fn sender<T, M: Into<AnyMessage>>(make: impl Fn(T) -> M + 'static) -> Callback<T> {
    Callback::from(move |input| send(make(input)))
}

/// Returns a click handler that sends `message`.
pub fn on_click(message: impl Into<AnyMessage>) -> Callback<MouseEvent> {
    click_handler(message.into(), true)
}

/// Like [`on_click`], but ignores the second click of a double click, since another button may be under the pointer by then.
pub fn on_press(message: impl Into<AnyMessage>) -> Callback<MouseEvent> {
    click_handler(message.into(), false)
}

/// All buttons share this closure, because each one adds to the program's size.
fn click_handler(message: AnyMessage, repeats: bool) -> Callback<MouseEvent> {
    Callback::from(move |event: MouseEvent| {
        if repeats || event.detail() != 2 {
            deliver(message.clone());
        }
    })
}

#[hook]
pub fn use_lang() -> Lang {
    use_context::<Lang>().unwrap_or_default()
}
