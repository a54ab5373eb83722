//! Laws: the properties that must hold. Each is checked on a single state, so a run and an exhaustive search agree.
//!
//! A law yields a list of facts, and is broken if any fact violates it (is *guilty*). `explain::why` starts from the
//! steps that changed a fact.

use std::fmt;

use faultline_kernel::text::Text;

use super::{Account, Booked, Cents, Score, Settlement};

/// A safety or liveness property. The general laws about money are defined here, and arenas add their own.
#[derive(Clone, Copy)]
pub struct Law {
    /// The law's name in scripts.
    pub name: &'static str,
    /// The law's heading, in a few words.
    pub title: Text,
    /// The law in full, for a reader.
    pub sentence: Text,
    /// A short label for a violation, such as `account overdrawn`.
    pub breach: Text,
    /// Whether the law depends on timing, so that an asynchronous search skips it.
    pub rests_on_clocks: bool,
    /// Whether the law says what must eventually happen (liveness), rather than what must never happen (safety).
    pub is_of_the_end: bool,
    /// Lists the facts that the law checks. `over` is true if nothing more will happen without outside input.
    pub facts: fn(score: &Score, over: bool) -> Vec<Fact>,
}

/// One thing that a law checks, such as how often an order was charged, with its verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fact {
    /// A number that identifies the thing among the law's facts, such as a payment's id.
    pub about: u64,
    /// The thing's state as a number, such as how often the order was charged.
    pub value: i64,
    /// The law's judgement of this thing alone.
    pub verdict: Verdict,
}

/// A law's judgement of one moment of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Verdict {
    /// Nothing violates the law at this moment.
    Holds,
    /// The law waits for something that may still happen, such as an answer to the customer.
    Undecided,
    /// The law is violated.
    Broken,
}

impl Fact {
    /// Makes a fact that holds or is broken, but is never undecided.
    pub fn new(about: impl Into<u64>, value: impl Into<i64>, broken: bool) -> Fact {
        let verdict = if broken { Verdict::Broken } else { Verdict::Holds };
        Fact { about: about.into(), value: value.into(), verdict }
    }

    /// Tells whether the fact breaks its law.
    pub fn is_guilty(&self) -> bool {
        self.verdict == Verdict::Broken
    }
}

impl Law {
    /// Returns the worst verdict among the law's facts.
    pub fn judge(&self, score: &Score, over: bool) -> Verdict {
        let worst = (self.facts)(score, over).into_iter().map(|fact| fact.verdict).max();
        let none = if self.is_of_the_end { Verdict::Undecided } else { Verdict::Holds };
        worst.unwrap_or(none)
    }

    /// Tells whether the law is broken. Calls `is_over` only if the answer depends on it, because that check is slow.
    pub fn is_broken(&self, score: &Score, is_over: impl FnOnce() -> bool) -> bool {
        let breaks = |over| self.judge(score, over) == Verdict::Broken;
        breaks(true) && (breaks(false) || is_over())
    }

    /// What leaves one account arrives in another, so the total never changes.
    pub const MONEY_IS_CONSERVED: Law = Law {
        name: "money_is_conserved",
        title: Text::new("Money is conserved", "钱不会多也不会少"),
        sentence: Text::new(
            "What leaves one account arrives on another: the sum of all balances never changes.",
            "从一个账户出去的钱必定进入另一个账户：所有余额之和始终不变。",
        ),
        breach: Text::new("money made or lost", "钱凭空增减"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let Cents(drift) = score.books.drift();
            vec![Fact::new(0u8, drift, drift != 0)]
        },
    };

    /// No balance falls below zero. Accounts that share a limit are exempt.
    pub const NO_ACCOUNT_IS_OVERDRAWN: Law = Law {
        name: "no_account_is_overdrawn",
        title: Text::new("No account is overdrawn", "没有账户透支"),
        sentence: Text::new("No balance falls below zero.", "任何账户的余额都不会低于零。"),
        breach: Text::new("account overdrawn", "账户透支"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let fact = |(about, account): (u64, &Account)| {
                let is_overdrawn = account.balance.0 < 0 && !score.books.shares_limit(account);
                Fact::new(about, account.balance.0, is_overdrawn)
            };
            (0..).zip(&score.books.accounts).map(fact).collect()
        },
    };
}

/// Returns a fact for each submitted payment, which holds once the customer has an answer and is owed nothing.
pub fn settled(score: &Score, over: bool) -> Vec<Fact> {
    let submitted =
        score.books.payments.iter().filter(|it| it.settlement != Settlement::NotSubmitted);
    let fact = |payment: &super::Payment| {
        let verdict = match payment.settlement {
            Settlement::GivenUp => Verdict::Broken,
            Settlement::Failed if payment.booked(Booked::Pending).next().is_none() => {
                Verdict::Holds
            }
            Settlement::Open | Settlement::Failed if over => Verdict::Broken,
            Settlement::Open | Settlement::Failed => Verdict::Undecided,
            _ => Verdict::Holds,
        };
        let value = payment.settlement as i64;
        Fact { about: u64::from(payment.id.0), value, verdict }
    };
    submitted.map(fact).collect()
}

// Laws are compared by name only.
impl PartialEq for Law {
    fn eq(&self, other: &Law) -> bool {
        self.name == other.name
    }
}

impl Eq for Law {}

impl fmt::Debug for Law {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}
