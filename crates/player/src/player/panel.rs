//! The panels that are open over a player, such as Why? or a dragged fault.
//!
//! A panel is a type with [`Panel`], whose defaults suit a small one. The player closes it on Escape and when the player
//! is left, and cancels its job then. Hooks get the panel as it was: they change it by `Player::panel_mut`.

use std::any::{Any, TypeId};
use std::rc::Rc;

use yew::Html;

use super::cx::PageCx;
use super::saved_timeline::SavedTimeline;
use super::{Player, PlayerMessage};
use crate::base::jobs::{Job, WorkerNews};

/// The part of the player that a panel takes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Coverage {
    Nothing,
    /// The column with the lesson or with free play.
    Story,
    /// The stage and the timeline. Any panel that covers something displaces this one.
    Picture,
    /// All of it, likewise.
    Window,
}

pub trait Panel: Any {
    fn cover(&self) -> Coverage {
        Coverage::Nothing
    }

    /// Draws the panel below the stage. A panel that covers something has its own place in `shell::view::run_screen`.
    fn view(&self, _: &Player, _: &PageCx) -> Html {
        Html::default()
    }

    /// Keeps the panel in step with the run, after each message. Returns `false` to close it.
    fn follow(&self, _: &mut Player, _: &mut PageCx) -> bool {
        true
    }

    /// Handles Escape.
    fn escape(&self, _: &mut Player, _: &mut PageCx) -> Escaped {
        Escaped::Close
    }

    /// Tells the panel that its player is no longer shown, or is shown again. Returns `false` to close it.
    fn set_shown(&self, _: &mut Player, is_shown: bool) -> bool {
        is_shown
    }

    /// Handles a message before the player does. Returns `false` to pass it on.
    fn intercept(&self, _: &mut Player, _: &mut PageCx, _: &PlayerMessage) -> bool {
        false
    }

    /// Handles Next or Previous. Returns `false` to pass it on.
    fn turn(&self, _: &mut Player, _: &mut PageCx, _onward: bool) -> bool {
        false
    }

    /// Tells the panel that Undo has returned to the run of `entry`.
    fn after_undo(&self, _: &mut Player, _: &mut PageCx, _entry: &Rc<SavedTimeline>) {}

    /// Returns the job that the panel waits for.
    fn job(&self) -> Option<Job> {
        None
    }

    fn receive(&self, _: &mut Player, _: &mut PageCx, _: WorkerNews) {}

    /// Returns the time that playback stays at a step, if the panel sets the pace.
    fn stay_ms(&self, _step: usize) -> Option<f64> {
        None
    }

    /// Returns the step at which stepping ends, if the panel draws only some.
    fn last_step(&self) -> Option<usize> {
        None
    }

    /// Returns the link to the run with this panel, for the address bar.
    fn link(&self) -> Option<&str> {
        None
    }
}

/// A panel's answer to Escape.
#[derive(PartialEq)]
pub enum Escaped {
    Close,
    Handled,
    Ignored,
}

/// The open panels, the uppermost last. A type is in it at most once.
#[derive(Clone, Default)]
pub(super) struct Panels(Vec<Rc<dyn Panel>>);

impl PartialEq for Panels {
    fn eq(&self, other: &Panels) -> bool {
        self.0.len() == other.0.len()
            && self.0.iter().zip(&other.0).all(|(one, other)| Rc::ptr_eq(one, other))
    }
}

fn kind(panel: &Rc<dyn Panel>) -> TypeId {
    <dyn Any>::type_id(&**panel)
}

impl Player {
    pub fn panel<P: Panel>(&self) -> Option<Rc<P>> {
        let panel: Rc<dyn Any> = self.panels.0[self.position_of(TypeId::of::<P>())?].clone();
        panel.downcast().ok()
    }

    /// Lends a panel for a change. Views compare panels by address, so one that a view holds is copied first.
    pub(crate) fn panel_mut<P: Panel + Clone>(&mut self) -> Option<&mut P> {
        let at = self.position_of(TypeId::of::<P>())?;
        if Rc::strong_count(&self.panels.0[at]) > 1 {
            self.panels.0[at] = Rc::new(P::clone(&*self.panel::<P>()?));
        }
        let panel: &mut dyn Any = Rc::get_mut(&mut self.panels.0[at])?;
        panel.downcast_mut()
    }

    pub fn has_panel<P: Panel>(&self) -> bool {
        self.position_of(TypeId::of::<P>()).is_some()
    }

    fn position_of(&self, wanted: TypeId) -> Option<usize> {
        self.panels.0.iter().position(|panel| kind(panel) == wanted)
    }

    /// Puts a panel on top, in place of one of its type.
    pub fn open_panel(&mut self, cx: &mut PageCx, panel: Rc<dyn Panel>) {
        let covers = panel.cover() > Coverage::Nothing;
        self.close_panels(cx, &|old| {
            kind(old) == kind(&panel) || covers && old.cover() >= Coverage::Picture
        });
        self.panels.0.push(panel);
    }

    pub fn close_panel<P: Panel>(&mut self, cx: &mut PageCx) -> Option<Rc<P>> {
        let panel = self.panel::<P>()?;
        self.close_kind(cx, TypeId::of::<P>());
        Some(panel)
    }

    fn close_kind(&mut self, cx: &mut PageCx, closed: TypeId) {
        self.close_panels(cx, &|panel| kind(panel) == closed);
    }

    pub(super) fn close_panels(
        &mut self,
        cx: &mut PageCx,
        is_closed: &dyn Fn(&Rc<dyn Panel>) -> bool,
    ) {
        for panel in self.panels.0.extract_if(.., |panel| is_closed(panel)) {
            cx.jobs.cancel(panel.job());
        }
    }

    /// Returns the most that a panel covers.
    pub fn cover(&self) -> Coverage {
        self.panels().map(|panel| panel.cover()).max().unwrap_or(Coverage::Nothing)
    }

    pub fn is_story_covered(&self) -> bool {
        self.panels().any(|panel| panel.cover() == Coverage::Story)
    }

    /// Lists the panels, the uppermost first.
    pub fn panels(&self) -> impl Iterator<Item = &dyn Panel> {
        self.panels.0.iter().rev().map(|panel| &**panel)
    }

    /// Calls `hook` on the panels that are still open, the uppermost first, until one returns `true`.
    pub(super) fn ask_panels(
        &mut self,
        hook: &mut dyn FnMut(&Rc<dyn Panel>, &mut Player) -> bool,
    ) -> bool {
        Vec::from_iter(self.panels.0.iter().rev().map(kind)).into_iter().any(|kind| {
            self.position_of(kind).is_some_and(|at| hook(&Rc::clone(&self.panels.0[at]), self))
        })
    }

    /// Calls `hook` on each panel, and closes those for which it returns `false`.
    pub(super) fn keep_panels(
        &mut self,
        cx: &mut PageCx,
        hook: &dyn Fn(&dyn Panel, &mut Player, &mut PageCx) -> bool,
    ) {
        self.ask_panels(&mut |panel, player| {
            if !hook(&**panel, player, cx) {
                player.close_kind(cx, kind(panel));
            }
            false
        });
    }

    /// Closes the menu, or else the uppermost panel. Returns whether there was something to close.
    pub fn escape(&mut self, cx: &mut PageCx) -> bool {
        self.selection.take().is_some()
            || self.ask_panels(&mut |panel, player| {
                let escaped = panel.escape(player, cx);
                if escaped == Escaped::Close {
                    player.close_kind(cx, kind(panel));
                }
                escaped != Escaped::Ignored
            })
    }

    /// Lets the panels handle Next or Previous. Returns whether one has.
    pub fn turn_in_panel(&mut self, cx: &mut PageCx, onward: bool) -> bool {
        self.ask_panels(&mut |panel, player| panel.turn(player, cx, onward))
    }
}
