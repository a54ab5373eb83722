//! Holds the state, and performs the side effects of each message.
//!
//! The side effects run right after the reducer. A Yew effect may be delayed until after the page
//! has been closed.

use std::rc::Rc;

use faultline_lessons::scripts;
use yew::prelude::*;

use super::texts::{are_awaited_by, use_texts};
use super::{history, panic};
use crate::page::places::teach::view::speaker::open_window;
use crate::page::shell::saved::local_storage;
use crate::page::state::message::Message;
use crate::page::state::notice::Notice;
use crate::page::state::{Act, State};
use crate::page::widgets::context::Shell;
use crate::page::widgets::{browser, busy};

struct StateStore {
    state: Rc<State>,
    /// The messages that wait for the lessons' texts.
    waiting: Vec<Message>,
}

impl StateStore {
    fn dispatch(&mut self, message: Message) {
        let state = Rc::make_mut(&mut self.state);
        let before = state.kept_parts();
        state.playback.now_ms = js_sys::Date::now();
        state.teach.today = browser::today();
        state.notice.take_if(|notice| *notice == Notice::NoLessons && scripts::are_loaded());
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
        let before = (state.kept_parts(), state.progress.is_unsaved);
        work(state);
        let has_changed = before != (state.kept_parts(), state.progress.is_unsaved);
        if has_changed {
            history::note(state);
        }
        has_changed
    }
}

/// Returns the current state, and the context through which components change it.
#[hook]
pub(super) fn use_store(first: &State) -> (Rc<State>, Shell) {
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
    let send = use_callback((), move |message: Message, ()| {
        if matches!(message, Message::Act(Act::Speak)) {
            open_window();
        }
        if !matches!(message, Message::Act(Act::Tick)) {
            busy::until_drawn();
        }
        store.borrow_mut().dispatch(message);
        redraw.force_update();
    });
    let act = use_callback(send.clone(), |act: Act, send| send.emit(Message::Act(act)));
    use_texts(waiting, &act);
    let shell = Shell { lang: state.lang, send, act };
    (state, shell)
}
