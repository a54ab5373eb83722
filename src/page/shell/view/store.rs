//! Holds the state, and performs the side effects of each message.
//!
//! The side effects run right after the reducer. A Yew effect may be delayed until after the page
//! has been closed.

use std::rc::Rc;

use faultline_lessons::scripts;
use faultline_player::base::message::{AnyMessage, PageMessage, StorageMessage};
use faultline_player::base::notice::Notice;
use faultline_player::player::PlayerMessage;
use faultline_player::widgets::context::connect;
use faultline_player::widgets::{browser, busy};
use yew::prelude::*;

use super::speaker::open_window;
use super::texts::{are_awaited_by, use_texts};
use super::{history, panic};
use crate::page::shell::message::Message;
use crate::page::shell::saved::local_storage;
use crate::page::shell::state::State;

struct StateStore {
    state: Rc<State>,
    /// The messages that wait for the lessons' texts.
    waiting: Vec<Message>,
}

impl StateStore {
    fn dispatch(&mut self, message: Message) {
        let state = Rc::make_mut(&mut self.state);
        let before = state.kept_parts();
        state.cx.window.now_ms = js_sys::Date::now();
        state.cx.window.today = browser::today();
        state.cx.dismiss_if(|notice| *notice == Notice::NoLessons && scripts::are_loaded());
        for message in std::mem::take(&mut self.waiting).into_iter().chain([message]) {
            if are_awaited_by(&message, state) {
                self.waiting.push(message);
            } else {
                state.update(message);
            }
        }
        panic::remember(state.run());
        history::note(state);
        if state.kept_parts() != before {
            local_storage::note_change();
        }
    }

    /// Lets the storage work on the state. Returns whether the page has to be drawn again.
    fn lend(&mut self, work: &mut dyn FnMut(&mut State)) -> bool {
        let state = Rc::make_mut(&mut self.state);
        let before = (state.kept_parts(), state.cx.progress.is_unsaved());
        work(state);
        let has_changed = before != (state.kept_parts(), state.cx.progress.is_unsaved());
        if has_changed {
            history::note(state);
        }
        has_changed
    }
}

/// Returns the current state, and receives the messages that change it.
#[hook]
pub(super) fn use_store(first: &State) -> Rc<State> {
    let store = use_mut_ref(|| StateStore { state: Rc::new(first.clone()), waiting: Vec::new() });
    let (state, waiting) = (Rc::clone(&store.borrow().state), store.borrow().waiting.len());
    let redraw = use_force_update();
    let lent = (Rc::clone(&store), redraw.clone());
    use_effect_with((), move |()| {
        let (store, redraw) = lent;
        local_storage::attach(Some(Rc::new(move |work| {
            let has_changed = store.borrow_mut().lend(work);
            if has_changed {
                redraw.force_update();
            }
        })));
        || local_storage::attach(None)
    });
    use_memo((), move |()| {
        connect(Callback::from(move |sent: AnyMessage| {
            match sent.get() {
                Some(StorageMessage::Save) => _ = local_storage::keep_changes(),
                Some(StorageMessage::WriteProgressFile(take)) => {
                    take(local_storage::progress_file())
                }
                None => {}
            }
            let Some(message) = Message::of(&sent) else { return };
            if matches!(message, Message::Page(PageMessage::Speak)) {
                open_window();
            }
            if !matches!(message, Message::Player(PlayerMessage::Tick)) {
                busy::until_drawn();
            }
            store.borrow_mut().dispatch(message);
            redraw.force_update();
        }));
    });
    use_texts(waiting);
    state
}
