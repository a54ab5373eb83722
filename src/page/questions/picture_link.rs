//! The links and addresses of a comparison, a map and an explanation, which mean nothing without their runs.
//!
//! | link | picture |
//! | --- | --- |
//! | `run-…/weak-spots/FAULT/STEP/LESSON` | a run's map |
//! | `run-…/versus/KIND/run-…` | the second run above the first |
//! | `run-…/why/STEP/LAW` | the answer to Why? at a step |
//!
//! A run may have its step and its draft before the picture: see `run_link`.
//!
//! The address bar has `ROUTE/with/LINK`. A browser that has the run, as after a reload or Back, shows the picture over
//! it. Any other opens the link.

use faultline_engine::link::{self, PREFIX};
use faultline_protocols::program;

use super::comparison::{CompareMessage, RivalKind, VERSUS};
use super::why::WHY;
use crate::page::player::run::Run;
use crate::page::shell::route::{Route, WEAK_SPOTS};
use crate::page::shell::scripts::{self, Linked};
use crate::page::state::State;
use crate::page::state::notice::Notice;

const WITH: &str = "/with/";

/// Splits a picture's address into its route and its link.
pub(crate) fn split_address(fragment: &str) -> Option<(&str, &str)> {
    fragment.split_once(WITH).filter(|(_, link)| link.starts_with(PREFIX))
}

/// Splits a link into its run, and the rest that names a picture.
pub(crate) fn split_link(link: &str) -> (&str, &str) {
    let picture = link.find(VERSUS).or(link.find(WHY)).or(link.find(&format!("/{WEAK_SPOTS}")));
    link.split_at(picture.unwrap_or(link.len()))
}

/// Returns a link with all steps of `run`. The link is not compressed, because browsers compress only asynchronously.
pub(crate) fn played_link(run: &Run) -> Option<String> {
    let (text, end) = scripts::shared(&run.copy_at_last_step());
    scripts::link(&text, None, &end)
}

impl State {
    /// Returns the address of the comparison, the map or the explanation that is shown.
    pub(crate) fn picture_address(&self) -> Option<String> {
        let link = match &self.weak_spots.shown {
            Some(map) => map.link.as_deref(),
            None if let Some(why) = &self.why => why.link.as_deref(),
            None => self.comparison.as_ref()?.link.as_deref(),
        };
        Some(format!("{}{WITH}{}", Route::of_run(self.screen.place, self.addressed_run()), link?))
    }

    pub(crate) fn follow_picture_address(&mut self, route: &str, link: &str) {
        // In a run that was opened from a map of weak spots, Back acts as Undo.
        if self.is_map_behind_undo(link) {
            return self.undo();
        }
        let (run, picture) = split_link(link);
        if let Some(route) = Route::parse(route)
            && let Ok(shared) = link::unpack(run)
            && self.return_to_script(&route, &shared.text)
        {
            self.update_comparison(CompareMessage::CloseList);
            self.open_picture(picture);
            if program::awaited().is_some_and(|language| !language.is_loaded()) {
                self.editors.waiting_link = Some(format!("{route}{WITH}{link}"));
            }
        } else {
            self.follow(link);
        }
    }

    /// Shows the run at `route` whose script equals `script`. Returns whether such a run exists.
    fn return_to_script(&mut self, route: &Route, script: &str) -> bool {
        let has_script = |run: &Run| scripts::shared(&run.copy_at_last_step()).0 == script;
        if matches!(route, Route::Lesson { .. }) {
            self.follow(&route.to_string());
            return !self.screen.is_home && has_script(self.run());
        }
        let is_wanted = |run: &Run| Route::of_run(run.place, run) == *route && has_script(run);
        let mut shown_first = [self.at].into_iter().chain(0..self.runs.len());
        let Some(at) = shown_first.find(|at| is_wanted(&self.runs[*at])) else { return false };
        self.show_run(at);
        true
    }

    /// Opens a picture over the shown run. `picture` is the link's suffix, as `split_link` returns it.
    pub(crate) fn open_picture(&mut self, picture: &str) {
        if let Some(address) = picture.strip_prefix(WHY) {
            return self.follow_to_why(address);
        }
        let Some(rival) = picture.strip_prefix(VERSUS) else {
            return self.follow_to_weak_spots(
                picture.trim_start_matches('/').trim_start_matches(WEAK_SPOTS),
            );
        };
        let (kind, link) = rival.split_once('/').unwrap_or(("", PREFIX));
        match scripts::open_link(self.lang, link) {
            Ok(Linked::Run(rival, trouble)) => {
                self.show_comparison(rival.copy_at_last_step(), RivalKind::from_link(kind));
                self.notice = trouble.map(Notice::Linked).or(self.notice.take());
            }
            Ok(Linked::Text(_, trouble)) | Err(trouble) => {
                self.notice = Some(Notice::Link(trouble))
            }
        }
    }
}
