//! A node: its process, its disk and its clock.

use std::fmt;
use std::hash::{Hash, Hasher};

use litemap::LiteMap;

use super::size::{Shared, row};
use super::time::{Countdown, Dated, Jump, Rate, Span};

/// A node's position in [`Protocol::nodes`](super::Protocol::nodes).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u8);

impl NodeId {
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

/// Which clock a timer counts by. Both run at the node's [`Rate`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// Counts durations; setting the time of day does not move it.
    Monotonic,
    /// Counts down to a time of day: setting the clock moves the deadline.
    Wall,
}

/// What is left of each running timer.
pub type Timers<T> = LiteMap<T, Countdown>;

/// What a crash destroys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Process<M, T: Ord> {
    /// Shared with the worlds before and after until it changes.
    pub memory: M,
    pub timers: Timers<T>,
    /// How many more messages it can send before it crashes, or [`Action::SAVING`](super::Action::SAVING).
    pub crashes_after: Option<u16>,
}

/// A process that will not crash by itself counts as it did before any could: scripts expect fingerprints.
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
    /// A long garbage collection or a stopped virtual machine: its inputs wait while the world goes on.
    Paused(Process<M, T>),
    /// Crashed; only the disk is left.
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

    /// Whether it will crash in the middle of a step.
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

    /// Includes unsynced writes.
    pub fn read(&self) -> &D {
        self.unsynced.last().unwrap_or(&self.durable)
    }

    /// How many writes a crash could lose.
    pub fn unsynced(&self) -> usize {
        self.unsynced.len()
    }

    /// Tells whether a sync would change what a crash leaves.
    pub(super) fn is_dirty(&self) -> bool
    where
        D: PartialEq,
    {
        self.unsynced.last().is_some_and(|latest| *latest != self.durable)
    }

    /// As it is without its cache.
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

    /// Tells whether time changes what is on the disk.
    #[doc(hidden)]
    pub fn is_dated(&self) -> bool
    where
        D: Dated,
    {
        self.durable.is_dated() || self.unsynced.iter().any(D::is_dated)
    }

    /// Estimated heap memory.
    fn bytes(&self) -> usize
    where
        D: Shared,
    {
        let contents = std::iter::once(&self.durable).chain(&self.unsynced);
        row::<D>(self.unsynced.len()) + contents.map(D::share).sum::<usize>()
    }

    /// The first `keep` unsynced writes reached the disk; the others are lost.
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
    /// `by` is true time. Timers of a paused process run on, and dates on the disk come nearer.
    #[doc(hidden)]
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

    /// Tells whether the time of day on the disk gets more wrong as time passes.
    #[doc(hidden)]
    pub fn drifts(&self) -> bool {
        self.rate != Rate::TRUE && self.disk.read().drifts()
    }

    /// Tells whether this node has the same in memory and on disk as `other`, but for a clock's drift.
    #[doc(hidden)]
    pub fn knows_the_same(&self, other: &Self) -> bool
    where
        M: PartialEq,
        D: PartialEq,
    {
        let (now, then) = (self.life.process(), other.life.process());
        (self.drifts() || self.disk == other.disk)
            && now.map(|it| &it.memory) == then.map(|it| &it.memory)
    }

    /// The true time until the last timer of a running process is due.
    pub(super) fn last_timer(&self) -> Option<Span> {
        let process = self.life.process().filter(|_| self.life.is_up())?;
        process.timers.values().map(|left| left.due_in(self.rate)).max()
    }

    /// The true time until the next timer of a running process is due.
    pub(super) fn next_timer(&self) -> Option<Span> {
        match &self.life {
            Life::Up(process) => process.timers.values().map(|left| left.due_in(self.rate)).min(),
            Life::Paused(_) | Life::Down => None,
        }
    }

    /// Estimated heap memory.
    #[doc(hidden)]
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

    #[doc(hidden)]
    pub fn timers_mut(&mut self) -> impl Iterator<Item = &mut Countdown> {
        self.life
            .process_mut()
            .into_iter()
            .flat_map(|process| process.timers.iter_mut())
            .map(|(_, left)| left)
    }

    /// The time of day is set: this moves the dates on the disk and the timers that `by_wall` picks.
    pub(super) fn jump(&mut self, jump: Jump, by_wall: impl Fn(&T) -> bool) {
        self.disk.contents().for_each(|content| content.set_clock(jump));
        let Some(process) = self.life.process_mut() else { return };
        let timers = process.timers.iter_mut().filter(|(timer, _)| by_wall(timer));
        timers.for_each(|(_, left)| *left = left.jump(jump));
    }
}
