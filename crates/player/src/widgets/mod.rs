//! Small components and helpers for the browser, which every view may use.

pub mod browser;
pub mod busy;
pub mod context;
pub mod dom;
pub mod download;
pub mod files;
pub mod focus;
pub mod icons;
pub mod interpreters;
pub mod jump;
pub mod keyboard;
pub mod manual;
pub mod modal;
pub mod name_fields;
pub mod named;
pub mod names;
pub mod prose;
pub mod sharing;
pub mod track_slider;
pub mod worker;

/// Renders a component's initial HTML without a browser.
#[cfg(not(target_arch = "wasm32"))]
pub fn written<C: yew::BaseComponent>(properties: C::Properties) -> String {
    use std::task::{Context, Poll, Waker};
    let writer = yew::LocalServerRenderer::<C>::with_props(properties).hydratable(false);
    let mut writing = std::pin::pin!(writer.render());
    loop {
        // The future waits for nothing external, so polling in a loop completes it.
        if let Poll::Ready(html) = writing.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            return html;
        }
    }
}
