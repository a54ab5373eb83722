//! The laboratory's web worker: passes messages to the runner and back, and lets it work in between.

inventory::submit!(faultline_protocols::BUILT_IN);

fn main() {
    if cfg!(target_arch = "wasm32") {
        worker::serve();
    } else {
        faultline::needs_a_browser();
    }
}

mod worker {
    use std::cell::{Cell, RefCell};
    use std::rc::Rc;

    use faultline_lab::Runner;
    use wasm_bindgen::prelude::Closure;
    use wasm_bindgen::{JsCast, JsValue};
    use web_sys::{DedicatedWorkerGlobalScope, MessageChannel, MessageEvent, MessagePort};

    struct LabWorker {
        scope: DedicatedWorkerGlobalScope,
        runner: RefCell<Runner>,
        /// The port on which the worker messages itself to start the next slice of work, after the page's messages.
        /// A time-out would take at least 4 ms.
        next: MessagePort,
        /// Whether a message on `next` is pending.
        goes_on: Cell<bool>,
        /// The number of requests since the runner was last idle. It is sent to the page when the runner is idle again.
        asks: Cell<u32>,
    }

    impl LabWorker {
        fn receive(&self, event: &MessageEvent) {
            if let Some(text) = event.data().as_string() {
                self.asks.set(self.asks.get() + 1);
                let answer = self.runner.borrow_mut().ask(&text);
                self.post(answer);
            }
            self.go_on();
        }

        fn work(&self) {
            self.goes_on.set(false);
            let answer = self.runner.borrow_mut().work(js_sys::Date::now);
            self.post(answer);
            self.go_on();
        }

        fn post(&self, answer: Option<String>) {
            if let Some(answer) = answer {
                // Strings can always be sent.
                let _ = self.scope.post_message(&JsValue::from_str(&answer));
            }
        }

        fn go_on(&self) {
            if !self.runner.borrow().is_busy() {
                let _ = self.scope.post_message(&self.asks.take().into());
            } else if !self.goes_on.replace(true) {
                let _ = self.next.post_message(&JsValue::NULL);
            }
        }
    }

    pub(super) fn serve() {
        faultline::interpreters::connect();
        let Ok(channel) = MessageChannel::new() else { return };
        let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
        let lab = Rc::new(LabWorker {
            scope,
            runner: RefCell::new(Runner::default()),
            next: channel.port1(),
            goes_on: Cell::new(false),
            asks: Cell::new(0),
        });
        let worker = Rc::clone(&lab);
        let work = Closure::<dyn FnMut()>::new(move || worker.work());
        channel.port2().set_onmessage(Some(work.as_ref().unchecked_ref()));
        let listener = Rc::clone(&lab);
        let on_message =
            Closure::<dyn FnMut(MessageEvent)>::new(move |event| listener.receive(&event));
        lab.scope.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        // Both closures must live as long as the worker.
        work.forget();
        on_message.forget();
    }
}
