//! The box around a menu: its place in the window, its focus, and the ways to dismiss it.

use faultline_pictures::scene::digits::tenths;
use gloo::events::EventListener;
use gloo::utils::{document, document_element};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::widgets::focus::focus_without_scrolling;

/// The gap between a menu and its anchor, and the minimum margin to the window's edge, in pixels.
const GAP: f64 = 20.0;
const MARGIN: f64 = 6.0;

/// The position and the target of the click or key press that opened a menu.
#[derive(Clone, PartialEq)]
pub(crate) struct MenuAnchor {
    /// The pointer's position in the window, or the centre of the element that a key activated.
    at: (f64, f64),
    /// The button that a key activated. It gets the focus back when the menu closes.
    button: Option<Element>,
    /// The enclosing picture. It gets the focus back if there is no `button`, so that Space starts playback.
    picture: Option<Element>,
}

impl MenuAnchor {
    pub(crate) fn of_key(event: &Event) -> Option<MenuAnchor> {
        let pressed = event.target_dyn_into::<Element>()?;
        let area = pressed.get_bounding_client_rect();
        Some(MenuAnchor {
            at: (area.left() + area.width() / 2.0, area.top() + area.height() / 2.0),
            button: pressed.closest("[role=button]").ok()?,
            picture: pressed.closest("[tabindex='-1']").ok()?,
        })
    }

    pub(crate) fn of_click(event: &MouseEvent) -> Option<MenuAnchor> {
        let pressed = MenuAnchor::of_key(event)?;
        let at = (event.client_x().into(), event.client_y().into());
        // A screen reader clicks without a pointer.
        Some(if event.detail() == 0 { pressed } else { MenuAnchor { at, button: None, ..pressed } })
    }

    fn return_focus(self) {
        if let Some(opener) = self.button.filter(|button| button.is_connected()).or(self.picture) {
            let _ = focus_without_scrolling(&opener);
        }
    }
}

/// Positions a menu below a point, or above the point if it fits only there, and within the window.
fn place(menu: &HtmlElement, (x, y): (f64, f64)) {
    // The Content-Security-Policy forbids a `style` attribute.
    let move_to = |left, top| {
        let style = format!("left:{}px;top:{}px", tenths(left), tenths(top));
        menu.style().set_css_text(&style);
    };
    move_to(0.0, 0.0);
    let (area, window) = (menu.get_bounding_client_rect(), document_element());
    let rightmost = f64::from(window.client_width()) - MARGIN - area.width();
    let lowest = f64::from(window.client_height()) - MARGIN - area.height();
    let (below, above) = (y + GAP, y - GAP - area.height());
    let top = if below > lowest && above >= MARGIN { above } else { below }.min(lowest).max(MARGIN);
    let left = (x - area.width() / 2.0).min(rightmost).max(MARGIN);
    // Account for the CSS zoom of a presentation.
    let zoom = area.width() / f64::from(menu.offset_width());
    move_to((left - area.left()) / zoom, (top - area.top()) / zoom);
}

#[derive(Properties, PartialEq)]
pub(super) struct PopoverProps {
    pub(super) title: String,
    /// A message's purpose, for screen readers. A menu that has one draws its own heading in place of the title.
    #[prop_or_default]
    pub(super) description: Option<String>,
    /// The menu's anchor, or `None` if a caller of the library made the selection. The menu then
    /// appears below the picture.
    pub(super) anchor: Option<MenuAnchor>,
    /// The number of choices. The menu is repositioned when this number changes.
    pub(super) choices: usize,
    /// The callback that closes the menu without a choice.
    pub(super) dismiss: Callback<()>,
    pub(super) children: Html,
}

#[component]
pub(super) fn Popover(props: &PopoverProps) -> Html {
    let menu = use_node_ref();
    use_effect_with((menu.clone(), props.anchor.clone(), props.choices), |(menu, anchor, _)| {
        if let (Some(menu), Some(anchor)) = (menu.cast(), anchor) {
            place(&menu, anchor.at);
        }
    });
    let dismiss = props.dismiss.clone();
    use_effect_with((menu.clone(), props.anchor.clone()), move |(menu, anchor)| {
        if let (Some(menu), Some(anchor)) = (menu.cast::<Element>(), anchor) {
            let find = |selector| menu.query_selector(selector).ok().flatten();
            let first =
                find(".asked").or(if anchor.button.is_some() { find("button") } else { None });
            let _ = focus_without_scrolling(&first.unwrap_or(menu));
        }
        let elsewhere = EventListener::new(&document(), "pointerdown", move |event| {
            if !is_in_menu(event.target_dyn_into()) {
                dismiss.emit(());
            }
        });
        let anchor = anchor.clone();
        move || {
            drop(elsewhere);
            if let Some(anchor) = anchor
                && is_in_menu(document().active_element())
            {
                anchor.return_focus();
            }
        }
    });
    let dismiss = props.dismiss.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.prevent_default();
            dismiss.emit(());
        }
    };
    let kind = props.description.is_some().then_some("of-message");
    html! {
        <div class={classes!("fault-menu", kind, props.anchor.is_none().then_some("unanchored"))} ref={menu}
            role="group" tabindex="-1" aria-label={props.title.clone()} aria-description={props.description.clone()} {onkeydown}>
            if kind.is_none() { <code>{ &props.title }</code> }
            { props.children.clone() }
        </div>
    }
}

fn is_in_menu(element: Option<Element>) -> bool {
    element.is_some_and(|element| matches!(element.closest(".fault-menu"), Ok(Some(_))))
}
