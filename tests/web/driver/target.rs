//! Finds what a user sees, by its role and its name.

use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

/// A description of elements in sight. In a name, `*` stands for any text.
#[derive(Clone, Debug)]
pub(crate) struct Target {
    selector: String,
    name: String,
    scope: Option<Box<Target>>,
}

pub(crate) fn button(name: &str) -> Target {
    part("button, summary, [role=button]").named(name)
}

pub(crate) fn link(name: &str) -> Target {
    part("a[href]").named(name)
}

pub(crate) fn heading(name: &str) -> Target {
    part("h1, h2, h3").named(name)
}

pub(crate) fn field(name: &str) -> Target {
    part("input, select, textarea").named(name)
}

pub(crate) fn group(name: &str) -> Target {
    part("[role=group], fieldset").named(name)
}

/// Describes a part that has no role, such as a line of code, by a CSS selector.
pub(crate) fn part(selector: &str) -> Target {
    Target { selector: selector.into(), name: "*".into(), scope: None }
}

/// Describes a machine, an envelope or a wire of the stage.
pub(crate) fn on_stage(name: &str) -> Target {
    button(name).inside(part(".stage-drawing"))
}

/// Describes a lane or a message of the timeline.
pub(crate) fn on_timeline(name: &str) -> Target {
    button(name).inside(group("Space-time diagram of the run"))
}

/// Describes a button of the menu that the stage or the timeline has opened.
pub(crate) fn in_menu(name: &str) -> Target {
    button(name).inside(part(".fault-menu"))
}

/// Describes what the ledger says of the money.
pub(crate) fn verdict(text: &str) -> Target {
    part(".board [role=status]").named(text)
}

impl Target {
    pub(crate) fn named(self, name: &str) -> Target {
        Target { name: name.into(), ..self }
    }

    pub(crate) fn inside(self, scope: Target) -> Target {
        Target { scope: Some(Box::new(scope)), ..self }
    }

    pub(crate) fn all(&self) -> Vec<Element> {
        let scopes = match &self.scope {
            Some(scope) => scope.all(),
            None => document().get_element_by_id("page").into_iter().collect(),
        };
        let mut found = Vec::new();
        for list in scopes.iter().map(|scope| scope.query_selector_all(&self.selector).unwrap()) {
            found.extend((0..list.length()).filter_map(|at| list.get(at)?.dyn_into().ok()));
        }
        found.retain(|element| fits(&self.name, &name_of(element)) && is_rendered(element));
        found
    }

    pub(crate) fn names(&self) -> Vec<String> {
        self.all().iter().map(name_of).collect()
    }

    /// Returns the first match, or fails with the names that its role has.
    #[track_caller]
    pub(crate) fn first(&self) -> Element {
        let Some(found) = self.all().into_iter().next() else {
            panic!("no {self:?} among {:?}", self.clone().named("*").names());
        };
        found
    }
}

/// Tells whether an element is drawn. What a closed `details` hides has a box, too.
fn is_rendered(element: &Element) -> bool {
    let folded = element.closest("details:not([open]) > :not(summary)").unwrap();
    let style = window().get_computed_style(element).unwrap().unwrap();
    let is_visible = style.get_property_value("visibility").unwrap() == "visible";
    folded.is_none() && is_visible && element.get_client_rects().length() > 0
}

/// Computes an accessible name, in the ways in which the page gives one.
fn name_of(element: &Element) -> String {
    let own = element.query_selector(":scope > :is(title, legend)").unwrap();
    let label = || {
        let beside = document().query_selector(&format!("label[for='{}']", element.id())).unwrap();
        beside.or(element.closest("label").unwrap())
    };
    let source = own.or_else(label).unwrap_or_else(|| element.clone());
    spaced(&element.get_attribute("aria-label").unwrap_or_else(|| text_of(&source)))
}

pub(super) fn text_of(element: &Element) -> String {
    let shown = element.dyn_ref().map(HtmlElement::inner_text);
    spaced(&shown.or_else(|| element.text_content()).unwrap_or_default())
}

fn spaced(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

pub(super) fn fits(pattern: &str, text: &str) -> bool {
    let Some((first, rest)) = pattern.split_once('*') else { return pattern == text };
    let (middle, last) = rest.rsplit_once('*').unwrap_or(("", rest));
    let Some(text) = text.strip_prefix(first) else { return false };
    let left = middle.split('*').try_fold(text, |left, piece| Some(left.split_once(piece)?.1));
    left.is_some_and(|left| left.ends_with(last))
}
