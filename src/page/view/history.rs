//! Keeps the address bar, the title and the browser's history in step with the page.

use std::cell::RefCell;

use super::{browser, memory};
use crate::page::address::Address;
use crate::page::state::{Guise, State};

thread_local! {
    static SHOWN: RefCell<Option<Address>> = const { RefCell::new(None) };
}

/// Follows a change of the page. Another lesson or protocol gets an entry of its own, unless the address led to it.
pub(super) fn note(state: &State) {
    let new = Address::of(state);
    let old = SHOWN.replace(Some(new.clone()));
    if old.as_ref() == Some(&new) {
        return;
    }
    gloo::utils::document().set_title(&new.title);
    let (Some(old), bar) = (old, browser::fragment()) else { return };
    if bar != new.fragment && !memory::brings(&bar) {
        // An embedded page shares its history with the page around it.
        let is_entry =
            old.place != new.place && bar == old.fragment && state.guise != Guise::Embedded;
        browser::set_fragment(&new.fragment, is_entry);
    }
}

/// Puts the page's own address in the place of a link.
pub(super) fn show() {
    if let Some(address) =
        SHOWN.with_borrow(Clone::clone).filter(|it| it.fragment != browser::fragment())
    {
        browser::set_fragment(&address.fragment, false);
    }
}
