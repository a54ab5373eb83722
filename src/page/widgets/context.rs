//! The context of every component: the language, and the callbacks that send messages.

use faultline_engine::words::Lang;
use yew::prelude::*;

use crate::page::shell::route::Route;
use crate::page::state::Act;
use crate::page::state::message::Message;

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Shell {
    pub(crate) lang: Lang,
    pub(crate) send: Callback<Message>,
    /// The callback that sends an `Act` as a message.
    pub(crate) act: Callback<Act>,
}

impl Shell {
    pub(crate) fn around(self, children: Html) -> Html {
        html! { <ContextProvider<Shell> context={self}>{ children }</ContextProvider<Shell>> }
    }
}

#[hook]
pub(crate) fn use_lang() -> Lang {
    use_context::<Shell>().unwrap_or_default().lang
}

#[hook]
pub(crate) fn use_send() -> Callback<Message> {
    use_context::<Shell>().unwrap_or_default().send
}

#[hook]
pub(crate) fn use_act() -> Callback<Act> {
    use_context::<Shell>().unwrap_or_default().act
}

#[derive(Properties, PartialEq)]
pub(crate) struct LinkProps {
    pub(crate) to: Route,
    #[prop_or_default]
    pub(crate) class: Classes,
    #[prop_or_default]
    pub(crate) is_current: bool,
    /// The message for a plain click, if the route `to` is not specific enough.
    #[prop_or_default]
    pub(crate) sends: Option<Message>,
    pub(crate) children: Html,
}

/// Draws a link within the page. A click with a modifier key is left to the browser, for example to
/// open a new tab.
#[component]
pub(crate) fn Link(LinkProps { to, class, is_current, sends, children }: &LinkProps) -> Html {
    let (send, message) = (use_send(), sends.clone().unwrap_or(Message::Go(to.clone())));
    let onclick = move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
            event.prevent_default();
            send.emit(message.clone());
        }
    };
    html! {
        <a href={format!("#{to}")} class={class.clone()} aria-current={is_current.then_some("page")} {onclick}>{ children.clone() }</a>
    }
}
