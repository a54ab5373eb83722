//! Drags a fault with the pointer.

use gloo::utils::body;
use web_sys::{Element, PointerEvent, PointerEventInit};

use super::{Page, Target, part, tab};

impl Page {
    /// Presses something, and pulls a little.
    pub(crate) async fn pick_up(&self, fault: Target) {
        let (x, y) = middle(&fault);
        point(&fault.first(), "pointerdown", (x, y)).await;
        point(&body(), "pointermove", (x + 12, y)).await;
    }

    pub(crate) async fn move_onto(&self, target: Target) {
        point(&body(), "pointermove", middle(&target)).await;
    }

    /// Slides the held fault along a lane, until its place has this name.
    pub(crate) async fn slide(&self, lane: &str, place: &str) {
        let name = part(".hand .diagram-name").named(lane);
        let (start, end) =
            (name.first().get_bounding_client_rect().right() as i32, body().client_width());
        let place = part(".hand .place").named(&format!("{lane}: {place}"));
        for x in (start..end).step_by(4).take_while(|_| place.all().is_empty()) {
            point(&body(), "pointermove", (x, middle(&name).1)).await;
        }
        self.has(place);
    }

    pub(crate) async fn let_go(&self) {
        point(&body(), "pointerup", (0, 0)).await;
        self.lacks(part(".hand:not(.resting)"));
    }
}

fn middle(target: &Target) -> (i32, i32) {
    let area = target.first().get_bounding_client_rect();
    (area.left().midpoint(area.right()) as i32, area.top().midpoint(area.bottom()) as i32)
}

async fn point(element: &Element, name: &str, (x, y): (i32, i32)) {
    let event = PointerEventInit::new();
    event.set_bubbles(true);
    event.set_is_primary(true);
    event.set_client_x(x);
    event.set_client_y(y);
    element.dispatch_event(&PointerEvent::new_with_event_init_dict(name, &event).unwrap()).unwrap();
    tab::drawn().await;
}
