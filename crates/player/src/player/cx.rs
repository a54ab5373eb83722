//! The context that the shell lends to every part, and the effects by which a part reaches any other.

use faultline_engine::catalog::{Entry, Setup};
use faultline_engine::words::Lang;
use faultline_lessons::drafts::SetupChange;
use faultline_lessons::mistakes::MistakeId;

use super::preferences::Preferences;
use super::run::Run;
use super::runs::{RunId, Runs};
use crate::base::choices::{Dialog, DisplayMode};
use crate::base::jobs::Jobs;
use crate::base::message::{AnyMessage, sendable};
use crate::base::notice::Notice;
use crate::base::route::Route;
use crate::base::section::Section;

#[derive(Clone, PartialEq)]
pub struct PageCx {
    pub preferences: Preferences,
    pub runs: Runs,
    pub jobs: Jobs,
    pub window: Window,
    notice: Option<Notice>,
    dialog: Option<Dialog>,
    /// The sections that were entered, the open one last.
    visited: Vec<Section>,
    /// The messages that the shell handles after the present one.
    effects: Vec<AnyMessage>,
}

/// The facts of the browser's window.
#[derive(Clone, Default, PartialEq)]
pub struct Window {
    pub mode: DisplayMode,
    /// Whether motion is reduced, so that lessons jump to their beats.
    pub reduces_motion: bool,
    pub is_hidden: bool,
    /// The wall-clock time of the last message.
    pub now_ms: f64,
    /// The local date of the last message.
    pub today: String,
}

/// A request to the shell that no control makes.
#[derive(Clone)]
pub enum Effect {
    /// Go to a route, without starting playback.
    Go(Route),
    Enter(Section),
    /// Show the open section's player in place of its home.
    ShowPlayer,
    /// Show a run in its own section.
    ShowRun(RunId),
    /// Start playback, if the screen that has opened plays by itself.
    BeginPlaying,
    /// Tell a draft what has become of a fix.
    Draft(&'static Entry, Box<FixEvent>),
    /// Bring back a draft's progress as it was deleted at this time.
    RestoreDraft(&'static Entry, u64),
}

#[derive(Clone)]
pub enum FixEvent {
    Applied(AppliedFix),
    Undone { from: Setup, to: Setup },
}

#[derive(Clone, PartialEq)]
pub struct AppliedFix {
    pub mistake: MistakeId,
    pub change: SetupChange,
    pub from: Setup,
    pub to: Setup,
    /// Whether it ends the mistake, or `None` if it has no verdict yet.
    pub works: Option<bool>,
}

sendable!(Effect);

impl PageCx {
    pub fn new(lang: Lang, reduces_motion: bool, first: Run) -> PageCx {
        PageCx {
            preferences: Preferences::new(lang),
            visited: vec![first.section],
            runs: Runs::new(first),
            jobs: Jobs::default(),
            notice: None,
            dialog: None,
            window: Window { reduces_motion, ..Window::default() },
            effects: Vec::new(),
        }
    }

    /// Replaces all runs by one, in its own section.
    pub fn begin_with(&mut self, first: Run) {
        (self.visited, self.runs) = (vec![first.section], Runs::new(first));
    }

    pub fn lang(&self) -> Lang {
        self.preferences.lang()
    }

    pub fn notice(&self) -> Option<Notice> {
        self.notice.clone()
    }

    /// Shows `notice` in place of the present one.
    pub fn notify(&mut self, notice: Notice) {
        self.set_notice(Some(notice));
    }

    pub fn set_notice(&mut self, notice: Option<Notice>) {
        self.notice = notice;
    }

    pub fn dismiss_if(&mut self, is_over: fn(&Notice) -> bool) {
        self.notice.take_if(|notice| is_over(notice));
    }

    pub fn dialog(&self) -> Option<Dialog> {
        self.dialog
    }

    pub fn open_dialog(&mut self, dialog: Dialog) {
        self.dialog = Some(dialog);
    }

    /// Returns whether a dialog was open.
    pub fn close_dialog(&mut self) -> bool {
        self.dialog.take().is_some()
    }

    pub fn is_presenting(&self) -> bool {
        self.window.mode == DisplayMode::Presented
    }

    pub fn now(&self) -> u64 {
        self.window.now_ms as u64
    }

    pub fn section(&self) -> Section {
        self.visited.last().copied().unwrap_or(Section::Learn)
    }

    pub fn visited(&self) -> &[Section] {
        &self.visited
    }

    /// Makes `section` the open one. Only that section and the shell call this.
    pub fn enter(&mut self, section: Section) {
        if section != self.section() {
            self.visited.retain(|other| *other != section);
            self.visited.push(section);
            self.dismiss_if(Notice::is_of_a_run);
        }
    }

    /// Enters a section at a home, which is neither presented nor covered by a dialog.
    pub fn enter_home(&mut self, section: Section) {
        self.enter(section);
        self.dialog = None;
        self.dismiss_if(Notice::is_of_a_run);
        if self.is_presenting() {
            self.window.mode = DisplayMode::Whole;
        }
    }

    /// Queues `message`, which the shell handles after the present one.
    pub fn queue(&mut self, message: impl Into<AnyMessage>) {
        self.effects.push(message.into());
    }

    pub fn go(&mut self, route: &Route) {
        self.queue(Effect::Go(route.clone()));
    }

    pub fn has_effects(&self) -> bool {
        !self.effects.is_empty()
    }

    pub fn take_effects(&mut self) -> Vec<AnyMessage> {
        std::mem::take(&mut self.effects)
    }
}
