//! The size of an element.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

use crate::widgets::busy;

/// Returns an element's width and height in CSS pixels, or `first` until they are measured. The
/// element must be sized by the page's layout, not by its content.
#[hook]
pub fn use_size(place: &NodeRef, first: (i32, i32)) -> (i32, i32) {
    let size = use_state_eq(|| first);
    let set = size.setter();
    use_effect_with(place.clone(), move |place| {
        let element = place.cast::<Element>();
        let measured = element.clone();
        let measure = Closure::<dyn FnMut()>::new(move || {
            if let Some(element) = &measured {
                busy::until_drawn();
                set.set((element.client_width(), element.client_height()));
            }
        });
        let observer = ResizeObserver::new(measure.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, &element) {
            observer.observe(element);
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(measure);
        }
    });
    *size
}
