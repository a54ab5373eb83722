//! Small components and helpers for the browser, which every view may use.

pub mod browser;
pub(crate) mod busy;
pub(crate) mod context;
pub(crate) mod dom;
pub(crate) mod download;
pub(crate) mod files;
pub(crate) mod focus;
pub(crate) mod icons;
pub(crate) mod interpreters;
pub(crate) mod jump;
pub(crate) mod keyboard;
pub(crate) mod manual;
pub(crate) mod modal;
pub(crate) mod name_fields;
pub(crate) mod named;
pub(crate) mod names;
pub(crate) mod prose;
pub(crate) mod sharing;
pub(crate) mod track_slider;
pub(crate) mod worker;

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
