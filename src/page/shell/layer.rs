//! The stack of open screens, and its order.
//!
//! Escape, Next, the address, the focus and the views all take the order from [`State::layers`].

use faultline_lessons::levels::Level;

use crate::page::places::learn::fix::FixMessage;
use crate::page::places::learn::table::TableSubject;
use crate::page::questions::comparison::CompareMessage;
use crate::page::state::{DisplayMode, LabAct, State};

/// A screen, or a panel that opens and closes. The variants are ordered from top to bottom.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Layer {
    /// A table of designs or protocols.
    Table(TableSubject),
    Homework,
    /// A level of Repair the code.
    Level(&'static Level),
    RushHour,
    /// A place's front page, or its editor.
    Home,
    WeakSpots,
    /// The list of Compare with….
    RivalList,
    /// A fault that the user is dragging.
    Hand,
    /// The menu of the selected machine, message or step.
    Menu,
    Comparison,
    Why,
    /// A result from the web worker, shown instead of the story.
    Sheet,
    /// A run that was opened from a map of weak spots.
    RunFromMap,
    Presentation,
    /// The verdict on the fix that was chosen in Fix it.
    ChosenFix,
    Inspect,
    Lesson,
    /// The run, which is always there.
    Player,
}

impl Layer {
    /// Returns whether the layer fills the window, has its own address, and hides the layers below.
    fn fills_window(self) -> bool {
        matches!(
            self,
            Layer::Table(_)
                | Layer::Homework
                | Layer::Level(_)
                | Layer::RushHour
                | Layer::Home
                | Layer::WeakSpots
                | Layer::Player
        )
    }
}

impl State {
    /// Lists the open layers, the uppermost first.
    pub(crate) fn layers(&self) -> Vec<Layer> {
        let has_chosen_fix = self.attempts().is_some_and(|tried| tried.chosen.is_some());
        let layers = [
            self.table_shown().map(Layer::Table),
            self.shows_homework().then_some(Layer::Homework),
            self.level_shown().map(Layer::Level),
            self.rush_shown().is_some().then_some(Layer::RushHour),
            self.screen.is_home.then_some(Layer::Home),
            self.weak_spots.shown.is_some().then_some(Layer::WeakSpots),
            self.rivals.list.is_some().then_some(Layer::RivalList),
            self.hand.is_some().then_some(Layer::Hand),
            self.selected.is_some().then_some(Layer::Menu),
            self.comparison.is_some().then_some(Layer::Comparison),
            self.asked_why().map(|_| Layer::Why),
            self.lab.is_open().then_some(Layer::Sheet),
            self.map_behind_undo().is_some().then_some(Layer::RunFromMap),
            (self.guise == DisplayMode::Presented).then_some(Layer::Presentation),
            has_chosen_fix.then_some(Layer::ChosenFix),
            self.inspected().is_some().then_some(Layer::Inspect),
            self.has_lesson_at_hand().then_some(Layer::Lesson),
            Some(Layer::Player),
        ];
        layers.into_iter().flatten().collect()
    }

    /// Returns the uppermost layer that fills the window.
    pub(crate) fn top_screen(&self) -> Layer {
        self.layers().into_iter().find(|layer| layer.fills_window()).unwrap_or(Layer::Player)
    }

    /// Closes the uppermost layer that Escape can close.
    pub(crate) fn escape(&mut self) {
        for layer in self.layers() {
            match layer {
                Layer::WeakSpots => self.close_weak_spots(),
                Layer::RivalList => self.update_comparison(CompareMessage::CloseList),
                Layer::Hand => self.put_fault_back(),
                Layer::Menu => self.selected = None,
                Layer::Comparison => self.close_comparison(),
                Layer::Why => self.close_why(),
                Layer::Sheet => self.in_the_lab(LabAct::Leave),
                Layer::Presentation => self.leave_presentation(),
                Layer::ChosenFix => self.update_fix(FixMessage::Back),
                Layer::Inspect => self.inspect(None),
                _ => continue,
            }
            return;
        }
    }

    /// Returns whether a lesson is open in the current place. While presenting, a lesson in any place counts.
    fn has_lesson_at_hand(&self) -> bool {
        self.lesson_at().is_some_and(|at| {
            self.runs[at].place == self.screen.place || self.guise == DisplayMode::Presented
        })
    }
}
