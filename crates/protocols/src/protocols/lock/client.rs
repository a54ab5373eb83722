//! What a lock is to a worker: the protocol's part of it.

use std::fmt::{Debug, Display};

use super::call::RELEASE;
use super::ledger::Fence;
use super::worker::Worker;
use super::worker_letter;
use crate::kernel::{Dated, Delivery, Link, NodeId, Rule, Span};
use crate::ledger::PaymentId;
use crate::protocols::Row;
use crate::protocols::actor::{self, Data, Message};
use crate::protocols::card::Item;
use crate::protocols::wording::Timed;

/// The context of a worker that uses the lock `L`.
pub type Cx<'a, 'w, L> = actor::Cx<'a, 'w, Worker<L>>;

/// The client of a lock. Its servers, if it has any, are actors of their own. Without servers, workers may
/// talk to each other.
///
/// Rules are named after their functions, so that the page can show the source of the one that ran.
pub trait Lock: Clone + Debug + Send + Sync + 'static {
    /// The lock's state in a worker's memory.
    type Client: Data + Default;
    /// The lock's state on a worker's disk.
    type Disk: Data + Dated + Default;
    /// The client's timers, or [`Never`](crate::protocols::Never).
    type Timer: Data + Ord + Timed;

    /// The link between a worker and a server, or between two workers. By default, a connection within a
    /// data centre.
    fn link(&self) -> Link {
        Link { delivery: Delivery::Fifo, latency: (Span::us(500), Span::ms(2)) }
    }

    /// Starts with nothing but its disk.
    fn boot(&self, _disk: &Self::Disk) -> Self::Client {
        Self::Client::default()
    }

    /// Begins to acquire the lock. Returns [`Progress::Pending`] if the answer comes later.
    fn acquire(
        &self,
        client: &mut Self::Client,
        job: Job,
        cx: &mut Cx<'_, '_, Self>,
    ) -> (Rule, Progress);

    /// Releases the lock, when the worker is done or gives up.
    fn release(&self, client: &mut Self::Client, job: Job, cx: &mut Cx<'_, '_, Self>);

    /// May ask whether the lock is still the worker's, before it charges. Returns whether it has asked.
    ///
    /// The worker then waits for [`Progress::Granted`]. It gives up after [`Progress::Lost`], or after
    /// [`Progress::Busy`] for a time-out.
    fn check_before_charge(
        &self,
        _client: &mut Self::Client,
        _job: Job,
        _cx: &mut Cx<'_, '_, Self>,
    ) -> bool {
        false
    }

    /// May ask as [`Lock::check_before_charge`] does. The worker then calls [`Lock::release`] only if it has the lock.
    fn check_before_release(
        &self,
        _client: &mut Self::Client,
        _job: Job,
        _cx: &mut Cx<'_, '_, Self>,
    ) -> bool {
        false
    }

    /// Handles a message from a server or a peer. `job` is the worker's current attempt, if any.
    fn on_message(
        &self,
        _client: &mut Self::Client,
        _job: Option<Job>,
        _message: &Message,
        _cx: &mut Cx<'_, '_, Self>,
    ) -> (Rule, Progress) {
        IGNORED
    }

    /// Handles one of the client's timers.
    fn on_timer(
        &self,
        _client: &mut Self::Client,
        _job: Option<Job>,
        _timer: Self::Timer,
        _cx: &mut Cx<'_, '_, Self>,
    ) -> (Rule, Progress) {
        IGNORED
    }

    /// Describes the client's memory for display.
    fn glance(&self, _client: &Self::Client) -> Vec<Row> {
        Vec::new()
    }

    /// Describes the client's disk for display.
    fn glance_disk(&self, _disk: &Self::Disk) -> Vec<Row> {
        Vec::new()
    }

    /// Tells whether there is no lock at all. The worker's card then never says that it holds one.
    fn is_absent(&self) -> bool {
        false
    }

    /// Lists what the worker's card shows besides its belief and its token. `peers` are the other workers.
    fn items(&self, _client: &Self::Client, _peers: &[NodeId]) -> Vec<Item> {
        Vec::new()
    }
}

/// A lock's report to its worker after a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// Nothing has changed for the worker.
    Pending,
    /// The worker holds the lock, as far as its client knows.
    Granted {
        /// The token to show to the bank, if the lock fences.
        fence: Option<Fence>,
        /// What is left of the lease since it was asked for; `None`: there is no lease.
        lease: Option<Span>,
    },
    /// Someone else holds it; try again later.
    Busy,
    /// What is left of the new lease since it was asked for.
    Renewed(Span),
    /// The client has learned that it no longer has the lock.
    Lost,
    /// The worker should release the lock and start over, unless it has begun to charge.
    Revoked,
}

impl From<()> for Progress {
    fn from((): ()) -> Progress {
        Progress::Pending
    }
}

/// The result of a handler that has no use for its input.
pub const IGNORED: (Rule, Progress) = (Rule("ignore"), Progress::Pending);

/// A server has answered the release of the job with this number: whether the worker still had the lock.
pub fn released(job: u32, had_it: bool, cx: &mut Cx<impl Lock>) -> (Rule, Progress) {
    cx.happens(RELEASE.ended(job, had_it));
    IGNORED
}

/// A worker's attempt to pay an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Job {
    pub id: JobId,
    pub order: PaymentId,
}

/// The number of an attempt to handle an order, unique for its worker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct JobId {
    pub worker: NodeId,
    /// Counts this worker's attempts.
    pub number: u32,
}

/// Prints a worker's letter and the attempt's number: `a1`.
impl Display for JobId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}{}", worker_letter(self.worker), self.number)
    }
}
