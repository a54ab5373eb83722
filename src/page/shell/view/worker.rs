//! Delivers requests to the laboratory's web worker, and its answers to the page. The first request
//! starts the worker.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use faultline_lab::message::OUTDATED;
use faultline_lab::run_text::RunTextAsk;
use js_sys::Promise;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, Event, HtmlElement, MessageEvent, Worker};
use yew::prelude::*;

use crate::page::state::{Act, Lab, LabAct};
use crate::page::widgets::busy::{Activity, Busy};

/// The script that starts the laboratory's worker.
pub(super) const STARTER: &str = "static/lab.js";

/// Computes a text in a new worker, so that a search in the page's main worker is not interrupted.
pub(crate) async fn text_of(ask: &RunTextAsk) -> Option<String> {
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

pub(crate) struct WorkerConnection {
    worker: Worker,
    /// Whether the worker has failed or could not be loaded.
    dead: Rc<Cell<bool>>,
    /// A guard for each request that may still be in progress.
    asks: Rc<RefCell<Vec<Busy>>>,
    _hear: Closure<dyn FnMut(MessageEvent)>,
    _fail: Closure<dyn FnMut(Event)>,
}

impl WorkerConnection {
    fn open(act: &Callback<Act>) -> Option<WorkerConnection> {
        let worker = Worker::new(STARTER).ok()?;
        let dead = Rc::new(Cell::new(false));
        let answered = act.reform(|text| Act::Lab(LabAct::Answered(text)));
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
        let (failed, died) = (act.reform(|()| Act::Lab(LabAct::Failed)), Rc::clone(&dead));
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

/// Sends the new requests of `lab` to the worker, and also the `requests` of Fix it, Repair the code, Rush hour,
/// Weak spots, Settings, Compare with…, Why? and a finished draft.
#[hook]
pub(super) fn use_worker(lab: &Lab, requests: [Option<Rc<str>>; 8], act: &Callback<Act>) {
    let [fix, rush, spots, tracks, rivals, checks, fixes, draft] = requests;
    let (connection, act) = (use_mut_ref(|| None::<WorkerConnection>), act.clone());
    let send = move |text: Rc<str>| {
        if post(&mut connection.borrow_mut(), &text, &act).is_none() {
            act.emit(Act::Lab(LabAct::Failed));
        }
    };
    let send_request = send.clone();
    let send_request =
        move |request: &Option<Rc<str>>| request.iter().cloned().for_each(send_request);
    use_effect_with(fix, send_request.clone());
    use_effect_with(spots, send_request.clone());
    use_effect_with(tracks, send_request.clone());
    use_effect_with(rivals, send_request.clone());
    use_effect_with(checks, send_request.clone());
    use_effect_with(fixes, send_request.clone());
    use_effect_with(draft, send_request.clone());
    use_effect_with(rush, send_request);
    let last_sent = use_mut_ref(|| 0);
    let outgoing: Vec<_> = lab.outgoing(*last_sent.borrow()).collect();
    use_effect_with(lab.number(), move |number| {
        last_sent.replace(*number);
        outgoing.into_iter().for_each(send);
    });
}

/// Posts a message to the worker, starting the worker if necessary. Returns `None` on failure.
pub(crate) fn post(
    connection: &mut Option<WorkerConnection>,
    text: &str,
    act: &Callback<Act>,
) -> Option<()> {
    if connection.as_ref().is_none_or(|old| old.dead.get()) {
        *connection = WorkerConnection::open(act);
    }
    let WorkerConnection { worker, asks, .. } = connection.as_ref()?;
    worker.post_message(&JsValue::from_str(text)).ok()?;
    asks.borrow_mut().push(Busy::with(Activity::Computing));
    Some(())
}

/// Moves the focus to a new sheet, and back when it is closed.
#[hook]
pub fn use_focus(lab: &Lab) {
    let before = use_mut_ref(|| None::<HtmlElement>);
    use_effect_with((lab.is_open(), lab.questions()), move |(open, _)| {
        let document = gloo::utils::document();
        let focusable = |element: Option<Element>| element?.dyn_into::<HtmlElement>().ok();
        let mut before = before.borrow_mut();
        let next = if *open {
            if before.is_none() {
                *before = focusable(document.active_element());
            }
            focusable(document.get_element_by_id("lab-title"))
        } else {
            before.take()
        };
        if let Some(next) = next {
            if *open {
                // On small screens the sheet is below the diagram.
                next.scroll_into_view();
            }
            // Fails only if the element has left the page.
            let _ = next.focus();
        }
    });
}

/// Scrolls to the diagram after a click in the sheet: on small screens it may be out of sight.
#[hook]
pub fn use_sight(lab: &Lab) {
    use_effect_with(lab.visits(), |visits| {
        let drawing = gloo::utils::document().query_selector(".diagram-drawing").ok().flatten();
        let root = gloo::utils::document_element();
        // On wide screens, the diagram is always visible.
        let scrolls = root.scroll_height() > root.client_height();
        if *visits > 0
            && scrolls
            && let Some(drawing) = drawing
        {
            let place = drawing.get_bounding_client_rect();
            if place.top() < 0.0 || place.bottom() > f64::from(root.client_height()) {
                drawing.scroll_into_view_with_bool(false);
            }
        }
    });
}
