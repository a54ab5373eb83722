//! The state of the money in a run, and the laws that check it.
//!
//! The [`Score`] has one form for all arenas. Orders and transfers are both a [`Payment`] with [`Booking`]s, so the
//! page shows them and the laws judge them alike. Each kind of claim ([`Claimed`]) has a bar in `scene::bars`.

mod law;

use std::fmt;

use faultline_kernel::NodeId;

pub use law::{Fact, Law, Verdict, settled};
/// An amount of money in hundredths of a unit. It may be negative.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Cents(pub i64);

impl Cents {
    /// Converts whole units: `Cents::whole(3)` is `Cents(300)`.
    pub const fn whole(units: i64) -> Cents {
        Cents(units * 100)
    }
}

/// Formats the amount with two decimals, such as `100.00`.
impl fmt::Display for Cents {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = if self.0 < 0 { "-" } else { "" };
        write!(f, "{sign}{}.{:02}", self.0.unsigned_abs() / 100, self.0.unsigned_abs() % 100)
    }
}

/// A balance and its owner.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Account {
    /// The owner's name, such as `alice`, which identifies the account.
    pub owner: &'static str,
    /// The money in the account. It is negative if the account is overdrawn.
    pub balance: Cents,
}

impl Account {
    /// The owner of a bank's own account, from which customers are credited.
    pub const CLEARING: &'static str = "clearing";
}

/// The id of a payment, such as an order or a transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PaymentId(pub u32);

impl fmt::Display for PaymentId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A payment's status, as the customer knows it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Settlement {
    /// The customer has not asked for the payment yet.
    #[default]
    NotSubmitted,
    /// No answer yet.
    Open,
    /// The customer was told that the payment succeeded.
    Acknowledged,
    /// The customer was told that the payment failed, and will not be made.
    Declined,
    /// The gateway has stopped retrying, so a person must resolve the payment.
    GivenUp,
    /// The customer was told that the payment failed half-way, and that a person must still undo it.
    Failed,
}

/// The state that the laws check, at one moment. Every node reports its part.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Score {
    /// The accounts and payments.
    pub books: Books,
    /// The nodes' statements and beliefs, such as who holds a lock.
    pub claims: Vec<Claim>,
    /// The sum of all balances, as read by each node that has finished an audit.
    pub totals: Vec<(NodeId, Cents)>,
    /// The log entries that each replica knows to be decided, in order.
    pub decided: Vec<(NodeId, Vec<u32>)>,
    /// The replicas that maintain the ledger, if a view names them. If this is empty, any majority can maintain it.
    pub keepers: Vec<NodeId>,
    /// Pairs of a replica and a server that is not a member of the cluster, according to that replica's log.
    pub removed: Vec<(NodeId, NodeId)>,
    /// The cache nodes on which application servers look for the balance.
    pub looked_at: Vec<NodeId>,
    /// The balances that customers were shown.
    pub reads: Vec<Read>,
    /// What the serial check must know about how the calls of SQL have ended.
    pub endings: faultline_sql::Endings,
    /// The payments that nothing has stood in the way of, so that there is no reason to decline them.
    pub unhindered: Vec<PaymentId>,
    /// Whether a message is in flight, which may carry data that no node has. In Checkout and Cache, a message that a
    /// node has yet to send also counts.
    pub under_way: bool,
}

impl Score {
    /// The placeholder in [`Score::decided`] for an entry that a snapshot has replaced.
    pub const REPLACED: u32 = u32::MAX;
}

/// A balance that a customer was shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Read {
    /// The node that asked for the balance.
    pub by: NodeId,
    /// The balance in the answer.
    pub shown: Cents,
    /// The largest balance that anybody had been shown before this read began.
    pub known: Cents,
}

/// The accounts and payments at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Books {
    /// The expected sum of all balances.
    pub opening: Cents,
    /// The accounts that the nodes have reported, with their current balances.
    pub accounts: Vec<Account>,
    /// The owners of accounts with a shared limit: one account may be overdrawn if the others cover it.
    pub share_a_limit: Vec<&'static str>,
    /// The payments that the nodes have reported, each with its bookings at all nodes.
    pub payments: Vec<Payment>,
}

/// An order, transfer, deposit or top-up: what the customer knows of it, and what the nodes have booked.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Payment {
    /// The payment's number, which stays the same across retries.
    pub id: PaymentId,
    /// The amount that the customer asked for.
    pub amount: Cents,
    /// The status, as the customer knows it.
    pub settlement: Settlement,
    /// The changes at all nodes. A payment that was made twice has two bookings at the same node.
    pub bookings: Vec<Booking>,
}

/// The change that a payment makes at one node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Booking {
    /// The node that keeps the booking.
    pub at: NodeId,
    /// The amount added to an account at that node. It is negative for a debit.
    pub amount: Cents,
    /// Whether the change is made, promised or refused.
    pub state: Booked,
}

/// The state of a [`Booking`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Booked {
    /// The booking has been made.
    Done,
    /// Promised or owed, but not done yet.
    Pending,
    /// The booking will not be made.
    Refused,
}

/// A node's statement or belief about the current state. It is shown as a bar on the node's lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Claim {
    /// The node that makes the claim.
    pub lane: NodeId,
    /// The statement or belief.
    pub kind: Claimed,
    /// The node that the claim is about.
    pub whose: NodeId,
}

/// The content of a [`Claim`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Claimed {
    /// A lock's server has this worker on record as the holder.
    OnRecord,
    /// A worker believes that it holds the lock.
    Believed,
    /// A worker really holds the lock: it was granted, has not expired, and was not released.
    Held,
    /// A bank has promised a change, and waits for the decision of this coordinator. The account is locked.
    InDoubt,
    /// A bank has reserved the money without locking the account, and waits for the coordinator's decision.
    Reserved,
    /// A bank has made a change that it can still undo, and waits for the coordinator's decision.
    Undoable,
    /// A worker has this task.
    WorksOn(PaymentId),
    /// A replica regards the node `whose` as the leader of this term. The leader makes this claim about itself.
    Leads(u32),
    /// A database stores this balance, or a cache holds a copy of it.
    Shows(Cents),
    /// A node reports a violation, such as committed rows that a law forbids. The number identifies the law, usually by
    /// its index in the arena.
    Breaks(u8),
}

impl Books {
    /// Tells whether the account's owner is in [`Books::share_a_limit`].
    pub fn shares_limit(&self, account: &Account) -> bool {
        self.share_a_limit.contains(&account.owner)
    }

    /// Returns the payment with this id, inserting it first if it is missing.
    pub fn payment(&mut self, id: PaymentId, amount: Cents) -> &mut Payment {
        // There may be hundreds of payments, nearly sorted by id, so the search starts at the expected index.
        let (before, after) = self.payments.split_at(self.payments.len().min(id.0 as usize));
        let is_it = |payment: &Payment| payment.id == id;
        let known = before.iter().rposition(is_it);
        let known = known.or_else(|| Some(before.len() + after.iter().position(is_it)?));
        let at = known.unwrap_or_else(|| {
            let settlement = Settlement::NotSubmitted;
            self.payments.push(Payment { id, amount, settlement, bookings: Vec::new() });
            self.payments.len() - 1
        });
        &mut self.payments[at]
    }

    /// Returns the money created (positive) or lost (negative) since the start. Money in transit for a payment that is
    /// still pending does not count as lost.
    pub fn drift(&self) -> Cents {
        let balances = self.accounts.iter().map(|account| account.balance.0);
        Cents(balances.sum::<i64>() + self.on_its_way().0 - self.opening.0)
    }

    /// Returns the money in transit: the amount that pending payments have debited but not yet credited.
    pub fn on_its_way(&self) -> Cents {
        let open = self.payments.iter().filter(|it| it.booked(Booked::Pending).next().is_some());
        let done = open.flat_map(|payment| payment.booked(Booked::Done));
        Cents(-done.map(|booking| booking.amount.0).sum::<i64>())
    }
}

impl Claimed {
    /// Lists the claims of this kind.
    pub fn among(self, claims: &[Claim]) -> impl Iterator<Item = &Claim> {
        claims.iter().filter(move |claim| claim.kind == self)
    }
}

impl Payment {
    /// Lists the bookings that are in `state`.
    pub fn booked(&self, state: Booked) -> impl Iterator<Item = &Booking> {
        self.bookings.iter().filter(move |booking| booking.state == state)
    }

    /// Returns how often the payment was executed: the highest number of completed bookings at any one node.
    pub fn times(&self) -> u32 {
        let at = |place| self.booked(Booked::Done).filter(|booking| booking.at == place).count();
        // A node's bookings are adjacent, so the count runs once for each node rather than once for each booking.
        let places = self.bookings.chunk_by(|one, next| one.at == next.at);
        places.map(|bookings| at(bookings[0].at) as u32).max().unwrap_or(0)
    }
}
