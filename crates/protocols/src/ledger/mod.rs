//! Money: what has become of it in a run, and the laws that it is judged by.
//!
//! The [`Score`] has one form for all arenas. Orders and transfers are both a [`Payment`] with [`Booking`]s, so the
//! page shows them and the laws judge them alike. Each kind of claim ([`Claimed`]) has a bar in `scene::bars`.

mod law;

pub use law::{Fact, Law, Verdict, settled};

use std::fmt;

use crate::kernel::NodeId;
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Cents(pub i64);

impl Cents {
    pub const fn whole(units: i64) -> Cents {
        Cents(units * 100)
    }
}

/// Prints `100.00`.
impl fmt::Display for Cents {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = if self.0 < 0 { "-" } else { "" };
        write!(f, "{sign}{}.{:02}", self.0.unsigned_abs() / 100, self.0.unsigned_abs() % 100)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Account {
    pub owner: &'static str,
    pub balance: Cents,
}

/// The number of a payment: an order, a transfer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PaymentId(pub u32);

impl fmt::Display for PaymentId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// What the customer was told of a payment.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Settlement {
    #[default]
    NotSubmitted,
    /// No answer yet.
    Open,
    /// It is done.
    Acknowledged,
    /// It is not done, and will not be.
    Declined,
    /// Given up: a person has to look at it.
    GivenUp,
}

/// All that the laws judge at a moment. Every node reports its part.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Score {
    pub books: Books,
    pub claims: Vec<Claim>,
    /// What nodes have found in all accounts together.
    pub totals: Vec<(NodeId, Cents)>,
    /// What each replica has decided, as far as it knows, entry by entry.
    pub decided: Vec<(NodeId, Vec<u32>)>,
    /// The replicas that go on with the ledger, if a view names them. Otherwise any majority does.
    pub keepers: Vec<NodeId>,
    /// A replica has in its log that another one no longer belongs to them.
    pub removed: Vec<(NodeId, NodeId)>,
    /// The cache nodes on which application servers look for the balance.
    pub looked_at: Vec<NodeId>,
    pub reads: Vec<Read>,
    /// A message is under way, and may carry what no node has. In Checkout, so is one that a node is still going to send.
    pub under_way: bool,
}

impl Score {
    /// In [`Score::decided`], for an entry that a snapshot has replaced.
    pub const REPLACED: u32 = u32::MAX;
}

/// A balance that a customer was shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Read {
    pub by: NodeId,
    pub shown: Cents,
    /// The largest balance that anybody had been shown before this read began.
    pub known: Cents,
}

/// What has become of the money.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Books {
    /// What all accounts should hold together.
    pub opening: Cents,
    pub accounts: Vec<Account>,
    /// Owners of accounts of which one may be overdrawn, if the others make up for it.
    pub share_a_limit: Vec<&'static str>,
    pub payments: Vec<Payment>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Payment {
    pub id: PaymentId,
    pub amount: Cents,
    pub settlement: Settlement,
    pub bookings: Vec<Booking>,
}

/// What a payment changes at one place.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Booking {
    pub at: NodeId,
    /// Added to an account there.
    pub amount: Cents,
    pub state: Booked,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Booked {
    Done,
    /// Promised, but not done yet.
    Pending,
    /// It will not be done.
    Refused,
}

/// What a node says, or believes, that holds now. A bar on its lane shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Claim {
    pub lane: NodeId,
    pub kind: Claimed,
    /// The node that it is about.
    pub whose: NodeId,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Claimed {
    /// A lock's server has this worker on record as the holder.
    OnRecord,
    /// A worker believes that it holds the lock.
    Believed,
    /// It really does: it was granted, has not run out, and was not released.
    Held,
    /// A bank has promised a change, and waits for the decision of this coordinator. The account is locked.
    InDoubt,
    /// The same, but it has only set the money aside.
    Reserved,
    /// The same, but it has made the change, and can still undo it.
    Undoable,
    /// A worker has this task.
    WorksOn(PaymentId),
    /// A replica takes this one for the leader of a term. The leader claims it of itself.
    Leads(u32),
    /// A database has this balance, or a cache a copy of it.
    Shows(Cents),
    /// A database has committed rows that the law at this place of its arena forbids.
    Breaks(u8),
}

impl Books {
    pub fn shares_limit(&self, account: &Account) -> bool {
        self.share_a_limit.contains(&account.owner)
    }

    /// The payment of this number, to report on.
    pub fn payment(&mut self, id: PaymentId, amount: Cents) -> &mut Payment {
        // Hundreds of payments stand nearly in the order of their numbers.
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

    /// Money created (above zero) or lost (below zero) since the start. Of a payment that somebody will
    /// finish, what was taken here and not given there yet is on its way.
    pub fn drift(&self) -> Cents {
        let balances = self.accounts.iter().map(|account| account.balance.0);
        Cents(balances.sum::<i64>() + self.on_its_way().0 - self.opening.0)
    }

    /// Returns the money that was taken here, and that somebody is still going to give there.
    #[doc(hidden)]
    pub fn on_its_way(&self) -> Cents {
        let open = self.payments.iter().filter(|it| it.booked(Booked::Pending).next().is_some());
        let done = open.flat_map(|payment| payment.booked(Booked::Done));
        Cents(-done.map(|booking| booking.amount.0).sum::<i64>())
    }
}

impl Claimed {
    /// The claims of this kind.
    pub fn among(self, claims: &[Claim]) -> impl Iterator<Item = &Claim> {
        claims.iter().filter(move |claim| claim.kind == self)
    }
}

impl Payment {
    pub fn booked(&self, state: Booked) -> impl Iterator<Item = &Booking> {
        self.bookings.iter().filter(move |booking| booking.state == state)
    }

    /// How often it was done: at the place where that was most often.
    pub fn times(&self) -> u32 {
        let at = |place| self.booked(Booked::Done).filter(|booking| booking.at == place).count();
        // A place reports its bookings together, so it is counted once, however many it has.
        let places = self.bookings.chunk_by(|one, next| one.at == next.at);
        places.map(|bookings| at(bookings[0].at) as u32).max().unwrap_or(0)
    }
}
