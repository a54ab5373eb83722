//! The page's messages, and the reducer that takes them. It has no side effects: `view::store` performs those.

use super::route::Route;
use super::state::{Act, Guise, State};

#[derive(Clone, PartialEq)]
pub(crate) enum Message {
    /// An act of the player.
    Act(Act),
    Go(Route),
    /// The address bar has changed: by Back, Forward or a pasted link.
    Arrive(Guise, String),
    /// Show or hide the tools beside a lesson.
    ToggleTools,
}

impl State {
    pub(crate) fn update(&mut self, message: Message) {
        match message {
            Message::Act(act) => self.act(act),
            Message::Go(route) => self.go(&route),
            Message::Arrive(guise, fragment) => {
                self.guise = guise;
                self.act(Act::Follow(fragment));
            }
            Message::ToggleTools => self.shows_tools = !self.shows_tools,
        }
    }
}
