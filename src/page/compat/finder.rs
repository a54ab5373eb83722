//! The finder as a component that keeps its own query.

use faultline_engine::words::Lang;
use yew::prelude::*;

use crate::page::places::learn::LearnMessage;
use crate::page::places::learn::view::finder::finder;
use crate::page::state::message::Message;
use crate::page::state::{Act, State};
use crate::page::widgets::context::Shell;

#[deprecated(note = "the finder is on the map, which `App` draws")]
#[derive(Properties, PartialEq)]
pub struct FinderProps {
    pub lang: Lang,
    pub act: Callback<Act>,
    /// The content that is shown while the query is empty.
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub fn Finder(props: &FinderProps) -> Html {
    let (query, state) =
        (use_state(String::new), use_memo(props.lang, |lang| State::new(*lang, true)));
    let content = finder(&state, &query, || props.children.clone());
    let Shell { lang, send, act } = Shell::of_acts(props.lang, &props.act);
    let send = Callback::from(move |message| match message {
        Message::Learn(LearnMessage::Find(typed)) => query.set(typed),
        other => send.emit(other),
    });
    Shell { lang, send, act }.around(content)
}
