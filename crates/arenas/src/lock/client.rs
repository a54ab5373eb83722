//! The interface between a worker and its lock, which each protocol implements.

use std::fmt::{Debug, Display};

use faultline_kernel::{Dated, Delivery, Link, NodeId, Rule, Span};

use super::call::RELEASE;
use super::ledger::Fence;
use super::worker::Worker;
use super::worker_letter;
use crate::Row;
use crate::actor::{self, Data, Message};
use crate::card::Item;
use crate::ledger::PaymentId;
use crate::wording::Timed;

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
    /// The client's timers, or [`Never`](crate::Never).
    type Timer: Data + Ord + Timed;

    /// Returns the link between a worker and a server, or between two workers. The default is a
    /// connection within a data centre.
    fn link(&self) -> Link {
        Link { delivery: Delivery::Fifo, latency: (Span::us(500), Span::ms(2)) }
    }

    /// Creates the client's state from its disk, when the worker starts or restarts.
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

    /// Lets the client check, before the charge, that the worker still holds the lock. Returns whether it
    /// has started such a check.
    ///
    /// If so, the worker waits for [`Progress::Granted`]. It gives up after [`Progress::Lost`], or after
    /// [`Progress::Busy`], which here means that the check timed out.
    fn check_before_charge(
        &self,
        _client: &mut Self::Client,
        _job: Job,
        _cx: &mut Cx<'_, '_, Self>,
    ) -> bool {
        false
    }

    /// Lets the client check the lock before the release, as [`Lock::check_before_charge`] does before the charge.
    /// After such a check, the worker calls [`Lock::release`] only if it still holds the lock.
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

    /// Returns whether the protocol uses no lock at all. The worker's card then never says that it holds one.
    fn is_absent(&self) -> bool {
        false
    }

    /// Lists the lock's own items for the worker's card, which already shows the fencing token and
    /// whether the worker believes it holds the lock. `peers` are the other workers.
    fn items(&self, _client: &Self::Client, _peers: &[NodeId]) -> Vec<Item> {
        Vec::new()
    }

    /// Returns how much of the lease would be left if the pending request were granted now.
    /// Returns `None` unless the client is acquiring the lock and checks the time.
    /// `remaining` returns the time left on one of the client's timers.
    fn lease_left(
        &self,
        _client: &Self::Client,
        _remaining: &dyn Fn(Self::Timer) -> Option<Span>,
    ) -> Option<Span> {
        None
    }

    /// Returns a worker that this client must wait for to get the lock, if no server's card shows the wait.
    fn awaited(&self, _client: &Self::Client) -> Option<NodeId> {
        None
    }
}

/// A lock's report to its worker after a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// Nothing has changed for the worker.
    Pending,
    /// The worker holds the lock, as far as its client knows.
    Granted {
        /// The fencing token to send to the bank, if the lock has tokens.
        fence: Option<Fence>,
        /// The remaining time of the lease, which is counted from the request, or `None` if the lock has no lease.
        lease: Option<Span>,
    },
    /// The request failed, for example because the lock is taken or the reply timed out. The worker may retry later.
    Busy,
    /// The lease was renewed. The value is its remaining time; the new lease is counted from the request.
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

/// The result of a handler that ignores its input.
pub const IGNORED: (Rule, Progress) = (Rule("ignore"), Progress::Pending);

/// Records the server's answer to the release by attempt number `job`. `had_it` is whether the worker
/// still held the lock.
pub fn released(job: u32, had_it: bool, cx: &mut Cx<impl Lock>) -> (Rule, Progress) {
    cx.happens(RELEASE.ended(job, had_it));
    IGNORED
}

/// A worker's attempt to pay an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Job {
    /// The attempt's identifier, which can serve as the lock's owner value.
    pub id: JobId,
    /// The order to pay. Several jobs may have the same one.
    pub order: PaymentId,
}

/// The unique identifier of a worker's attempt to pay an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct JobId {
    /// The worker that makes the attempt.
    pub worker: NodeId,
    /// The attempt's number on this worker, from 1.
    pub number: u32,
}

/// Prints a worker's letter and the attempt's number: `a1`.
impl Display for JobId {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}{}", worker_letter(self.worker), self.number)
    }
}
