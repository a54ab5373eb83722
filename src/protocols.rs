//! What a protocol is made of, and the arenas in which it can run.
//!
//! A protocol is an [`Entry`]. Its nodes are [actors](actor), and each arena's `open` puts them among its
//! customers and banks.

pub use faultline_arenas::{Arena, Entry, Glance, HashRing, HashedKey, Never, Role, Row};

/// The program of a node, and what it can do.
pub mod actor {
    pub use faultline_arenas::actor::{Actor, Cx, Data, Member, Message, Seen};
}

/// The arena in which replicas keep one ledger of deposits.
pub mod agree {
    pub use faultline_arenas::agree::{ARENA, FAR, LAWS, NEAR, WORKLOAD, Workload, open};

    /// A replica's ledger with room for one deposit.
    pub mod one_entry {
        pub use faultline_arenas::agree::one_entry::Ledger;
    }

    /// What customers and replicas say to each other.
    pub mod wire {
        pub use faultline_arenas::agree::wire::{Answer, Request};
    }
}

/// The arena in which application servers keep a balance in a cache.
pub mod cache {
    pub use faultline_arenas::cache::{ARENA, Caching, Found, LAWS, WORKLOAD, open};

    /// A balance as a value in the cache.
    pub mod memcached {
        pub use faultline_arenas::cache::memcached::{balance, cached};
    }
}

/// What the stage shows of a node.
pub mod card {
    pub use faultline_arenas::card::{
        Backing, Card, Cell, Code, Follower, Item, LockRecord, LockState, Machine, PlanStep,
        Progress, RecordKind, Slip, Stamp, StateBar, Table, TableRow, Tally,
    };
}

/// The arena in which a service moves money between banks.
pub mod commit {
    pub use faultline_arenas::commit::{
        ARENA, LAWS, Nodes, Payers, SERVICE, TRANSFER, WORKLOAD, Workload,
    };

    /// A bank's database, with transactions that it can prepare.
    pub mod database {
        pub use faultline_arenas::commit::database::{
            AccountLock, Database, Decision, InDoubtFor, Transaction, end,
        };
    }

    /// What the customer's gateway and the service say to each other.
    pub mod wire {
        pub use faultline_arenas::commit::wire::Request;
    }
}

/// The kinds of events that scripts can wait for, and that cards can count.
pub mod event {
    pub use faultline_arenas::event::Verb;
}

/// The arena in which workers race to charge one order.
pub mod lock {
    pub use faultline_arenas::lock::{
        ARENA, Cx, FENCING, IGNORED, Job, JobId, LAWS, LEASE, Lock, Progress, WORKLOAD, open,
        with_workload,
    };

    /// The bank's side of a lock.
    pub mod ledger {
        pub use faultline_arenas::lock::ledger::Fence;
    }
}

/// The arena in which workers take top-ups from a queue.
pub mod queue {
    pub use faultline_arenas::queue::{ARENA, Errand, LAWS, Nodes, QUEUE, WORKLOAD, Workload};

    /// A worker's side of the queue.
    pub mod worker {
        pub use faultline_arenas::queue::worker::{Context, Feed, Heard, IGNORED};
    }
}

/// The switches and quantities of a protocol.
pub mod settings {
    pub use faultline_arenas::settings::{
        Choice, Knobs, Quantity, Range, Setting, SettingError, Settings, Switch, Value,
    };
}

/// A running protocol.
pub mod simulation {
    pub use faultline_arenas::simulation::Simulation;
}

/// What messages and timers say about themselves.
pub mod wording {
    pub use faultline_arenas::wording::{MessageWords, Phrase, Subject, Timed, TimerWords, Worded};
}
