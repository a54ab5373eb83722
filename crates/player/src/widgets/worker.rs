//! The connection to a web worker of the laboratory. The first request starts the worker.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_lab::message::OUTDATED;
use faultline_lab::run_text::RunTextAsk;
use js_sys::Promise;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Event, MessageEvent, Worker};
use yew::prelude::*;

use super::busy::{Activity, Busy};

/// The script that starts the laboratory's worker.
pub(crate) const STARTER: &str = "static/lab.js";

/// Computes a text in a new worker, so that a search in the page's main worker is not interrupted.
pub async fn text_of(ask: &RunTextAsk) -> Option<String> {
    let worker = Worker::new(STARTER).ok()?;
    worker.post_message(&ask.write().into()).ok()?;
    let answer = Promise::new(&mut |done, fail| {
        worker.set_onmessage(Some(&done));
        worker.set_onerror(Some(&fail));
    })
    .await;
    worker.terminate();
    answer.ok()?.unchecked_into::<MessageEvent>().data().as_string().filter(|text| text != OUTDATED)
}

pub struct WorkerConnection {
    worker: Worker,
    /// Whether the worker has failed or could not be loaded.
    dead: Rc<Cell<bool>>,
    /// A guard for each request that may still be in progress.
    asks: Rc<RefCell<Vec<Busy>>>,
    _hear: Closure<dyn FnMut(MessageEvent)>,
    _fail: Closure<dyn FnMut(Event)>,
}

impl WorkerConnection {
    fn open(receiver: &Callback<Option<String>>) -> Option<WorkerConnection> {
        let worker = Worker::new(STARTER).ok()?;
        let dead = Rc::new(Cell::new(false));
        let answered = receiver.reform(Some);
        let asks = Rc::new(RefCell::new(Vec::new()));
        let (heard, lost) = (Rc::clone(&asks), Rc::clone(&asks));
        let hear = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            if let Some(text) = event.data().as_string() {
                answered.emit(text);
            } else if let Some(finished) = event.data().as_f64() {
                let mut asks = heard.borrow_mut();
                let left = asks.len().saturating_sub(finished as usize);
                asks.truncate(left);
            }
        });
        let (failed, died) = (receiver.reform(|()| None), Rc::clone(&dead));
        let fail = Closure::<dyn FnMut(Event)>::new(move |event: Event| {
            event.prevent_default();
            died.set(true);
            failed.emit(());
            lost.take();
        });
        worker.set_onmessage(Some(hear.as_ref().unchecked_ref()));
        worker.set_onerror(Some(fail.as_ref().unchecked_ref()));
        Some(WorkerConnection { worker, dead, asks, _hear: hear, _fail: fail })
    }
}

impl Drop for WorkerConnection {
    fn drop(&mut self) {
        // A worker that is ended while it loads can still report an error, after its closures are gone.
        self.worker.set_onmessage(None);
        self.worker.set_onerror(None);
        self.worker.terminate();
    }
}

/// Posts a message to the worker, starting the worker if necessary. Returns `None` on failure. `receiver` gets its
/// answers, and `None` if it fails later.
pub fn post(
    connection: &mut Option<WorkerConnection>,
    text: &str,
    receiver: &Callback<Option<String>>,
) -> Option<()> {
    if connection.as_ref().is_none_or(|old| old.dead.get()) {
        *connection = WorkerConnection::open(receiver);
    }
    let WorkerConnection { worker, asks, .. } = connection.as_ref()?;
    worker.post_message(&JsValue::from_str(text)).ok()?;
    asks.borrow_mut().push(Busy::with(Activity::Computing));
    Some(())
}
