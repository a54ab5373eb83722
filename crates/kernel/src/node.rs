//! A node: its process, its disk and its clock.

use std::fmt;
use std::hash::{Hash, Hasher};

use litemap::LiteMap;

use crate::size::{Shared, row};
use crate::time::{Countdown, Dated, Jump, Rate, Span};

/// A node's position among the nodes of its run, counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u8);

impl NodeId {
    /// Returns the id as an index into a list of all nodes.
    pub const fn index(self) -> usize {
        self.0 as usize
    }
}

impl From<NodeId> for u64 {
    fn from(node: NodeId) -> u64 {
        node.0.into()
    }
}

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{}", self.0)
    }
}

/// The kind of clock that a timer uses. Both kinds run at the node's [`Rate`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// Counts durations; setting the time of day does not move it.
    Monotonic,
    /// Counts down to a time of day: setting the clock moves the deadline.
    Wall,
}

/// The remaining time of each running timer.
pub(crate) type Timers<T> = LiteMap<T, Countdown>;

/// The volatile state of a node, which a crash destroys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Process<M, T: Ord> {
    /// The protocol's state in memory. Successive worlds share it until it changes.
    pub memory: M,
    pub timers: Timers<T>,
    /// The planned crash, if any: the number of messages that the process can still send, or
    /// [`Action::SAVING`](crate::Action::SAVING).
    pub crashes_after: Option<u16>,
}

/// Hashes a planned crash only if there is one, so that the fingerprints in existing scripts stay valid.
impl<M: Hash, T: Ord + Hash> Hash for Process<M, T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.memory, &self.timers).hash(hasher);
        self.crashes_after.iter().for_each(|sends| sends.hash(hasher));
    }
}

/// The state of a node's process. Only a process has memory, so nothing volatile can outlive a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Life<M, T: Ord> {
    Up(Process<M, T>),
    /// The process is stopped, as by a long garbage collection or a suspended virtual machine. Its inputs wait while
    /// the other nodes continue.
    Paused(Process<M, T>),
    /// The node has crashed, and only its disk is left.
    Down,
}

impl<M, T: Ord> Life<M, T> {
    pub fn process(&self) -> Option<&Process<M, T>> {
        match self {
            Life::Up(process) | Life::Paused(process) => Some(process),
            Life::Down => None,
        }
    }

    fn process_mut(&mut self) -> Option<&mut Process<M, T>> {
        match self {
            Life::Up(process) | Life::Paused(process) => Some(process),
            Life::Down => None,
        }
    }

    pub fn is_up(&self) -> bool {
        matches!(self, Life::Up(_))
    }

    /// Tells whether a crash in the middle of a step is planned for the process.
    pub fn is_about_to_crash(&self) -> bool {
        self.process().is_some_and(|process| process.crashes_after.is_some())
    }
}

/// A disk with a write cache: a crash can lose unsynced writes, the latest first.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Disk<D> {
    durable: D,
    /// The content after each write since the last sync, oldest first.
    unsynced: Vec<D>,
}

impl<D: Clone> Disk<D> {
    pub fn new(content: D) -> Disk<D> {
        Disk { durable: content, unsynced: Vec::new() }
    }

    /// Returns the current content, including unsynced writes.
    pub fn read(&self) -> &D {
        self.unsynced.last().unwrap_or(&self.durable)
    }

    /// Returns the number of writes that a crash could lose.
    pub fn unsynced(&self) -> usize {
        self.unsynced.len()
    }

    /// Tells whether a sync would change the durable content.
    pub(super) fn is_dirty(&self) -> bool
    where
        D: PartialEq,
    {
        self.unsynced.last().is_some_and(|latest| *latest != self.durable)
    }

    /// Returns a copy of the disk without its unsynced writes.
    #[must_use]
    pub fn durable(&self) -> Disk<D> {
        Disk::new(self.durable.clone())
    }

    pub fn write(&mut self, change: impl FnOnce(&mut D)) {
        let mut content = self.read().clone();
        change(&mut content);
        self.unsynced.push(content);
    }

    pub fn sync(&mut self) {
        if let Some(latest) = self.unsynced.pop() {
            self.durable = latest;
            self.unsynced.clear();
        }
    }

    fn contents(&mut self) -> impl Iterator<Item = &mut D> {
        std::iter::once(&mut self.durable).chain(&mut self.unsynced)
    }

    /// Tells whether the disk contains dates, which must be counted down as time passes.
    pub fn is_dated(&self) -> bool
    where
        D: Dated,
    {
        self.durable.is_dated() || self.unsynced.iter().any(D::is_dated)
    }

    /// Estimates the disk's heap memory.
    fn bytes(&self) -> usize
    where
        D: Shared,
    {
        let contents = std::iter::once(&self.durable).chain(&self.unsynced);
        row::<D>(self.unsynced.len()) + contents.map(D::share).sum::<usize>()
    }

    /// Makes the first `keep` unsynced writes durable, and discards the others.
    pub(super) fn lose_power(&mut self, keep: usize) {
        self.unsynced.truncate(keep);
        self.sync();
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node<M, D, T: Ord> {
    pub life: Life<M, T>,
    pub disk: Disk<D>,
    pub rate: Rate,
}

impl<M, D: Clone + Dated, T: Ord> Node<M, D, T> {
    /// Counts down the node's timers and the dates on its disk, even if it is paused. `by` is in true time.
    pub fn elapse(&mut self, by: Span) {
        let rate = self.rate;
        let drifts = self.drifts();
        for content in self.disk.contents().filter(|content| drifts || content.is_dated()) {
            content.pass_time(by, rate);
        }
        for countdown in self.timers_mut() {
            *countdown = countdown.elapse(by, rate);
        }
    }

    /// Tells whether the disk stores a clock offset that changes over time, because the clock runs fast or slow.
    pub fn drifts(&self) -> bool {
        self.rate != Rate::TRUE && self.disk.read().drifts()
    }

    /// Tells whether this node has the same memory and disk as `other`. The disks are not compared if clock drift keeps
    /// changing this node's disk.
    pub fn has_same_memory_and_disk(&self, other: &Self) -> bool
    where
        M: PartialEq,
        D: PartialEq,
    {
        let (now, then) = (self.life.process(), other.life.process());
        (self.drifts() || self.disk == other.disk)
            && now.map(|it| &it.memory) == then.map(|it| &it.memory)
    }

    /// Returns the true time until the last timer is due, or `None` if the node is not running or has no timer.
    pub(super) fn last_timer(&self) -> Option<Span> {
        if !self.life.is_up() {
            return None;
        }
        let process = self.life.process()?;
        process.timers.values().map(|left| left.due_in(self.rate)).max()
    }

    /// Returns the true time until the next timer is due, or `None` if the node is not running or has no timer.
    pub(super) fn next_timer(&self) -> Option<Span> {
        match &self.life {
            Life::Up(process) => process.timers.values().map(|left| left.due_in(self.rate)).min(),
            Life::Paused(_) | Life::Down => None,
        }
    }

    /// Estimates the node's heap memory.
    pub fn bytes(&self) -> usize
    where
        M: Shared,
        D: Shared,
        T: Shared,
    {
        let process = |process: &Process<M, T>| {
            let timers = process.timers.keys().map(T::share).sum::<usize>();
            row::<(T, Countdown)>(process.timers.len()) + timers + process.memory.share()
        };
        self.life.process().map_or(0, process) + self.disk.bytes()
    }

    pub fn timers_mut(&mut self) -> impl Iterator<Item = &mut Countdown> {
        self.life
            .process_mut()
            .into_iter()
            .flat_map(|process| process.timers.iter_mut())
            .map(|(_, left)| left)
    }

    /// Sets the node's time of day. This shifts the dates on its disk and the timers for which `by_wall` is true.
    pub(super) fn jump(&mut self, jump: Jump, by_wall: impl Fn(&T) -> bool) {
        self.disk.contents().for_each(|content| content.set_clock(jump));
        let Some(process) = self.life.process_mut() else { return };
        let timers = process.timers.iter_mut().filter(|(timer, _)| by_wall(timer));
        timers.for_each(|(_, left)| *left = left.jump(jump));
    }
}
