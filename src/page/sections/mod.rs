//! The four sections. Each has an enum of its screens, a [`RunScreen`] with its player, its message and a style sheet.
//!
//! A section keeps all of these while the user is elsewhere. It also keeps its player behind its home, since Forward and
//! a reload return to that.

pub(crate) mod code;
pub(crate) mod crumb;
pub(crate) mod learn;
pub(crate) mod lesson;
pub(crate) mod playground;
pub(crate) mod progress;
pub(crate) mod teach;

use std::ops::{Deref, DerefMut};

use faultline_engine::words::Text;
use faultline_player::base::jobs::WorkerNews;
use faultline_player::base::route::Route;
use faultline_player::player::cx::PageCx;
use yew::Html;

use lesson::RunScreen;
use lesson::classroom::Classroom;
use progress::Progress;

/// The context that the shell lends to a section: the player's, with the progress and the classroom.
#[derive(Clone, PartialEq)]
pub struct SectionCx {
    pub page: PageCx,
    pub progress: Progress,
    pub classroom: Classroom,
}

impl Deref for SectionCx {
    type Target = PageCx;

    fn deref(&self) -> &PageCx {
        &self.page
    }
}

impl DerefMut for SectionCx {
    fn deref_mut(&mut self) -> &mut PageCx {
        &mut self.page
    }
}

/// A section, as the shell sees it.
pub(crate) trait Screens {
    fn run_screen(&self) -> &RunScreen;

    fn run_screen_mut(&mut self) -> &mut RunScreen;

    fn shows_player(&self) -> bool;

    /// Makes the run's screen the open one.
    fn show_player(&mut self);

    /// Opens a route of this section that leads to no run.
    fn open(&mut self, cx: &mut SectionCx, route: &Route);

    /// Returns the route and the title of the open screen, unless that is the run's.
    fn home(&self, cx: &SectionCx) -> (Route, String) {
        front_page(cx)
    }

    /// Draws the open screen, unless that is the run's.
    fn view(&self, cx: &SectionCx) -> Html;

    /// Draws the way back from the shown run.
    fn crumb(&self, cx: &SectionCx) -> Html {
        crumb::crumb(self.run_screen(), cx)
    }

    /// Brings the open screen up to date after a message.
    fn follow(&mut self, _: &mut SectionCx) {}

    fn receive(&mut self, _: &mut SectionCx, _: WorkerNews) {}
}

/// Returns the route and the title of the open section's first screen.
pub(crate) fn front_page(cx: &PageCx) -> (Route, String) {
    (Route::Home(cx.section()), cx.section().title().say(cx.lang()).into())
}

pub(crate) const UNKNOWN: Text = Text::new(
    "This browser has no lesson or protocol at that address. Check its spelling, or choose one here.",
    "这个地址没有对应的课或协议。请检查拼写，或在这里选择。",
);
