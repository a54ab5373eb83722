//! Crashes in the middle of a step.
//!
//! A handler always runs to its end. On the way, its context records the points at which a crash could strike. If one
//! does strike, the world discards what the handler did after that point.

use crate::action::Action;
use crate::node::Disk;

/// The disk and the effects that remain if a node crashes at a certain point of a step.
pub(super) struct CrashPoint<D> {
    pub(super) disk: Disk<D>,
    /// The number of messages that the node has sent in the step.
    pub(super) sends: usize,
    /// The number of events that the node has emitted in the step.
    pub(super) events: usize,
}

/// A tracker of one step's sends and syncs, which finds the point where a planned crash strikes.
pub(super) struct MidStep<D> {
    /// See [`Process::crashes_after`](crate::node::Process::crashes_after).
    planned: Option<u16>,
    sends: usize,
    /// The number of events emitted before the latest send. It is `None` if nothing was sent yet, or if a sync has
    /// changed the disk since.
    events_at_send: Option<usize>,
    /// Whether a sync has changed the disk after a send.
    pub(super) saves_after_sending: bool,
    pub(super) crash: Option<CrashPoint<D>>,
}

impl<D: Clone + PartialEq> MidStep<D> {
    pub(super) fn new(planned: Option<u16>) -> MidStep<D> {
        MidStep { planned, sends: 0, events_at_send: None, saves_after_sending: false, crash: None }
    }

    pub(super) fn before_send(&mut self, disk: &Disk<D>, events: usize) {
        if self.planned.map(usize::from) == Some(self.sends) {
            self.crash = Some(CrashPoint { disk: disk.durable(), sends: self.sends, events });
        }
        self.sends += 1;
        self.events_at_send = Some(events);
    }

    pub(super) fn before_sync(&mut self, disk: &Disk<D>) {
        if let Some(events) = self.events_at_send
            && disk.is_dirty()
        {
            self.events_at_send = None;
            self.saves_after_sending = true;
            if self.planned == Some(Action::SAVING) {
                self.crash = Some(CrashPoint { disk: disk.durable(), sends: self.sends, events });
            }
        }
    }

    /// Returns the plan for the following steps, if the crash has not struck in this one.
    pub(super) fn still_planned(&self) -> Option<u16> {
        match self.planned? {
            Action::SAVING => Some(Action::SAVING),
            sends => sends.checked_sub(u16::try_from(self.sends).ok()?),
        }
    }
}
