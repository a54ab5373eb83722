//! Lists the page's ongoing activities in the attribute `data-busy` of `<html>`. The browser tests
//! wait for them to end.
//!
//! Playback does not count as an activity, or a playing page would never be idle.

use std::cell::Cell;
use std::rc::Rc;

use faultline_engine::words::Text;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use gloo::utils::{document, document_element, window};
use js_sys::Promise;
use wasm_bindgen::JsValue;
use yew::platform::spawn_local;
use yew::scheduler::{self, Runnable};

pub const ONE_MOMENT: Text = Text::new("One moment …", "请稍候……");

#[derive(Clone, Copy)]
pub enum Activity {
    Drawing,
    /// Waiting for a file or a script.
    Loading,
    /// Waiting for the laboratory's worker.
    Computing,
    Saving,
}

/// The attribute's words, in the order of [`Activity`].
const WORDS: [&str; 4] = ["drawing ", "loading ", "computing ", "saving "];

thread_local! {
    /// The number of guards for each activity.
    static GUARDS: Cell<[u32; WORDS.len()]> = const { Cell::new([0; WORDS.len()]) };
}

/// A guard that keeps its activity in the attribute until it is dropped.
pub struct Busy(Activity);

impl Busy {
    pub fn with(activity: Activity) -> Busy {
        count(activity, 1);
        Busy(activity)
    }
}

impl Drop for Busy {
    fn drop(&mut self) {
        if matches!(self.0, Activity::Loading | Activity::Computing) {
            until_drawn();
        }
        count(self.0, -1);
    }
}

fn count(activity: Activity, change: i32) {
    let mut guards = GUARDS.get();
    guards[activity as usize] = guards[activity as usize].saturating_add_signed(change);
    if GUARDS.replace(guards).map(|count| count > 0) != guards.map(|count| count > 0) {
        let words = WORDS.into_iter().zip(guards).filter(|(_, count)| *count > 0);
        let words: String = words.map(|(word, _)| word).collect();
        // Fails only for invalid names.
        let _ = document_element().set_attribute("data-busy", words.trim_end());
    }
}

/// Spawns a future, and marks the page as loading until the future completes.
pub fn spawn(future: impl Future<Output = ()> + 'static) {
    let busy = Busy::with(Activity::Loading);
    spawn_local(async move {
        future.await;
        drop(busy);
    });
}

/// Calls `draw` after `ms` milliseconds, and marks the page as busy until the result is drawn.
pub fn draw_after(ms: u32, draw: impl FnOnce() + 'static) -> Timeout {
    let busy = Busy::with(Activity::Drawing);
    Timeout::new(ms, move || {
        draw();
        until_drawn();
        drop(busy);
    })
}

/// Marks the page as busy after each input event, because a component may handle an event without
/// sending a message.
pub fn watch_input() {
    for name in ["click", "keydown", "input", "change", "pointerup", "resize"] {
        let capture = EventListenerOptions::run_in_capture_phase();
        EventListener::new_with_options(&window(), name, capture, |_| until_drawn()).forget();
    }
}

/// Marks the page as busy until Yew has drawn the last change, and the browser has laid it out.
pub fn until_drawn() {
    let busy = Busy::with(Activity::Drawing);
    spawn_local(async move {
        laid_out().await;
        drop(busy);
    });
}

/// Waits until Yew has drawn the last change, and the browser has laid it out.
pub(crate) async fn laid_out() {
    yew_is_idle().await;
    // A hidden page has no frames.
    if !document().hidden() {
        next_frame().await;
        yew_is_idle().await;
    }
}

pub async fn next_frame() {
    let _ = Promise::new(&mut |done, _| drop(window().request_animation_frame(&done))).await;
}

/// Waits for a browser task in which Yew's scheduler is idle.
///
/// An idle scheduler runs a new job in the next microtask. A scheduler that has yielded in the
/// middle of its work resumes only in a later task.
pub(crate) async fn yew_is_idle() {
    struct Probe(Rc<Cell<bool>>);
    impl Runnable for Probe {
        fn run(self: Box<Self>) {
            self.0.set(true);
        }
    }
    loop {
        let _ = Promise::new(&mut |done, _| drop(window().set_timeout_with_callback(&done))).await;
        let has_run = Rc::new(Cell::new(false));
        scheduler::push(Box::new(Probe(Rc::clone(&has_run))));
        let _ = Promise::resolve(&JsValue::NULL).await;
        if has_run.get() {
            return;
        }
    }
}
