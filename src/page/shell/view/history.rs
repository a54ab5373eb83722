//! Keeps the address bar, the title and the browser's history in step with the page.

use std::cell::RefCell;

use faultline_player::base::choices::DisplayMode;
use faultline_player::base::route::Route;
use faultline_player::player::film::FILMS;
use faultline_player::player::see_as::asked_see_as;
use faultline_player::questions::comparison::compared;
use faultline_player::questions::fixes::{FixesMessage, just_applied_fix};
use faultline_player::questions::why::asked_why;
use faultline_player::widgets::browser;

use crate::page::shell::saved::local_storage;
use crate::page::shell::state::State;

#[derive(Clone, PartialEq)]
struct HistoryEntry {
    route: Route,
    /// The route, or the address of a map, a comparison or an explanation.
    fragment: String,
    /// Whether a comparison, Why? and See as are open.
    pictures: [bool; 3],
    /// Whether the query has `present`.
    presents: bool,
    title: String,
}

impl HistoryEntry {
    fn is_in_bar(&self) -> bool {
        browser::fragment() == self.fragment
            && self.presents == (browser::mode() == DisplayMode::Presented)
    }

    fn write(&self, is_entry: bool) {
        if !self.is_in_bar() {
            browser::set_address(self.presents, &self.fragment, is_entry);
        }
    }
}

thread_local! {
    static SHOWN: RefCell<Option<HistoryEntry>> = const { RefCell::new(None) };
}

/// Records the page's initial state without adding a history entry.
pub(crate) fn begin(state: &State) {
    SHOWN.take();
    note(state);
}

/// Updates the address and the title after a change of state.
///
/// Adds a history entry for another home, lesson or protocol, unless the change came from the
/// address bar. A comparison, Why?, See as, and the lesson after the first screen also get an entry.
pub(crate) fn note(state: &State) {
    let (route, player) = (state.route(), state.player());
    let title = if route.in_bar().is_empty() {
        "Faultline".into()
    } else {
        state.title() + " · Faultline"
    };
    let new = HistoryEntry {
        fragment: state.picture_address().unwrap_or_else(|| route.in_bar()),
        pictures: [
            compared(player).is_some(),
            asked_why(player).is_some(),
            asked_see_as(player).is_some(),
        ],
        route,
        presents: state.cx.window.mode == DisplayMode::Presented,
        title,
    };
    let old = SHOWN.replace(Some(new.clone()));
    if old.as_ref() == Some(&new) {
        return;
    }
    gloo::utils::document().set_title(&new.title);
    if let Some(old) = old
        && !local_storage::is_run_or_course_link(&browser::fragment())
    {
        // A presentation has one entry, so that Back leaves it.
        let goes_on = old.presents && new.presents && old.route.section() == new.route.section();
        // An embedded page shares its history with the page around it.
        let may_add = old.is_in_bar() && !goes_on && state.cx.window.mode != DisplayMode::Embedded;
        let leaves_film = FILMS.iter().any(|film| old.route == Route::lesson(film.lesson))
            && old.route != new.route;
        new.write(
            may_add
                && (leaves_film
                    || old.pictures != new.pictures
                    || old.route.without_part() != new.route.clone().without_part()),
        );
        if let Some(nth) = just_applied_fix(player, &state.cx).filter(|_| old.pictures[1]) {
            browser::set_entry_state(&format!("{nth} {}", old.fragment));
        }
    }
}

/// Returns the fix that has led from the shown Why? to the entry in the bar. Back takes it back, so Forward applies it again.
pub(crate) fn fix_to_redo() -> Option<FixesMessage> {
    let kept = browser::entry_state()?;
    let (nth, from) = kept.split_once(' ')?;
    let is_from_here =
        SHOWN.with_borrow(|shown| shown.as_ref().is_some_and(|it| it.fragment == from));
    nth.parse().ok().filter(|_| is_from_here).map(FixesMessage::Apply)
}

/// Replaces a shared link in the address bar with the page's own address.
pub(crate) fn show() {
    if let Some(address) = SHOWN.with_borrow(Clone::clone) {
        address.write(false);
    }
}
