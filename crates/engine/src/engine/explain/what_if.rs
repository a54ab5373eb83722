//! What if a number of a run had been another one: a shorter pause, a longer lease?
//!
//! The same faults run again with other values. A grid of values shows where the outcome changes, and bisection
//! finds the border.

use litemap::LiteMap;

use super::outage::Outage;
use crate::catalog::Arena;
use crate::engine::instruction::Instruction;
use crate::engine::interference::{self, Interference};
use crate::engine::replay::played_out;
use crate::engine::script::{Vocabulary, judge};
use crate::engine::timeline::Timeline;
use crate::kernel::Span;
use crate::ledger::{Books, Claim, Claimed, Law, PaymentId, Settlement, Verdict};
use crate::protocols::agree::DEPOSIT_AT;
use crate::protocols::settings::{Quantity, Range, Value};

/// A fault is tried up to this length, or up to twice its own.
const LONGEST_FAULT: Span = Span::s(120);
/// The values of each power of ten that are tried far from the run's own, in tenths.
const LADDER: [u64; 6] = [10, 15, 20, 30, 50, 70];
/// How many values are tried before borders are looked for.
const GRID: u64 = 16;
/// A border is found to about so many parts of the range.
const PRECISION: u64 = 400;
/// The length of a fault that lasts for good.
pub(crate) const FOR_GOOD: u64 = u64::MAX;

/// A number of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Dial {
    Setting(&'static Quantity),
    /// How long a fault lasts: its place in [`faults`]. Later places are those of the outages without a length, each
    /// with its repair as the instruction.
    Fault(usize, Instruction),
}

/// Lists the faults that end by themselves, with how long they last: those of rules, then those by hand, then the delays.
pub fn faults(run: &Timeline) -> Vec<(Instruction, Span)> {
    let all = instructions(run);
    lengths(&all).map(|(at, length)| (all[at].instructions[0].clone(), length)).collect()
}

fn instructions(run: &Timeline) -> Vec<Interference> {
    interference::list(run, run.len()).into_iter().flat_map(Interference::split).collect()
}

/// Lists the places and lengths of the [`faults`] among a run's instructions.
fn lengths(all: &[Interference]) -> impl Iterator<Item = (usize, Span)> {
    let lasting = all.iter().enumerate().filter(|(_, fault)| fault.lasts.is_some());
    let others = all.iter().enumerate().filter(|(_, fault)| fault.lasts.is_none());
    lasting
        .chain(others)
        .filter_map(|(at, fault)| Some((at, fault.length().flatten().or(fault.lasts)?)))
}

/// Lists the crashes and pauses that do not end by themselves.
fn untimed(run: &Timeline) -> impl Iterator<Item = Outage> {
    Outage::all(run).into_iter().filter(|outage| !outage.is_timed)
}

/// What became of the money with one value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ending {
    pub broken: Vec<Law>,
    pub books: Books,
    /// Whether a copy had an old balance until it expired: no law is broken, and yet people were shown it.
    pub expired_late: bool,
}

/// Neighbouring values with the same outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stretch<'s> {
    pub from: u64,
    pub to: u64,
    pub ending: &'s Ending,
}

/// One number of a run, and what comes of its values. Times are in microseconds.
#[derive(Clone, Debug)]
pub struct Sweep {
    pub dial: Dial,
    /// The value in the run.
    pub now: u64,
    pub least: u64,
    pub most: u64,
    /// Values are tried densely up to here, and ever further apart beyond.
    near: u64,
    /// The least value beyond `near` whose run has no end. Such runs take long, so only the largest value follows it.
    endless: u64,
    tried: LiteMap<u64, Ending>,
    pub(crate) arena: &'static Arena,
    /// The values with which somebody still waits in the end.
    #[doc(hidden)]
    pub unsettled: Vec<u64>,
}

impl Dial {
    /// Whether its values are times.
    pub fn is_time(&self) -> bool {
        !matches!(self, Dial::Setting(Quantity { range: Range::Count { .. }, .. }))
    }

    /// A value in seconds, or a count.
    pub fn number(&self, value: u64) -> f64 {
        if self.is_time() { Span::us(value).as_s() } else { value as f64 }
    }

    /// `lease`, or the fault as in a script, such as `pause`.
    pub fn name(&self, run: &Timeline) -> String {
        match self {
            Dial::Setting(quantity) => quantity.name.to_owned(),
            Dial::Fault(_, fault) => {
                let fault = Vocabulary::of(run.setup()).say(fault);
                fault.split(' ').next().unwrap_or_default().to_owned()
            }
        }
    }

    /// The same faults with another value, to the end.
    pub fn turn(&self, run: &Timeline, value: u64) -> Timeline {
        let (mut setup, mut list) = (run.setup().clone(), instructions(run));
        match self {
            Dial::Setting(quantity) => {
                let value =
                    if self.is_time() { Span::us(value).to_string() } else { value.to_string() };
                // Values are within the quantity's range.
                let _ = setup.settings.set(quantity.name, &value);
            }
            Dial::Fault(place, _) => {
                let beyond = place.checked_sub(lengths(&list).count());
                if let Some(outage) = beyond.and_then(|nth| untimed(run).nth(nth)) {
                    return outage.lasting(run, (value != FOR_GOOD).then(|| Span::us(value)));
                }
                let turned = lengths(&list).nth(*place);
                if let Some((at, _)) = turned {
                    list[at].set_length(Some(Span::us(value)));
                }
            }
        }
        played_out(run, &list, setup).0
    }
}

impl Sweep {
    /// Every number of a run.
    pub fn all(run: &Timeline) -> Vec<Sweep> {
        let faults = (0..).zip(faults(run)).map(|(place, (instruction, lasts))| {
            Sweep::of(
                run,
                Dial::Fault(place, instruction),
                lasts.as_us(),
                (0, Span::LONGEST.as_us()),
            )
        });
        let settings = &run.setup().settings;
        let quantities = settings.knobs().quantities.iter().filter_map(|quantity| {
            let now = match settings.get(quantity.name)? {
                Value::Time(span) => span.as_us(),
                // Its digits are a list, which has no more or less.
                _ if quantity.name == DEPOSIT_AT.name => return None,
                Value::Count(count) => count,
                Value::Choice(_) => return None,
            };
            let bounds = match quantity.range {
                Range::Time { least, most, .. } => (least.as_us(), most.as_us()),
                Range::Count { least, most, .. } => (least, most),
            };
            Some(Sweep::of(run, Dial::Setting(quantity), now, bounds))
        });
        faults.chain(quantities).collect()
    }

    /// Lists [`Sweep::all`], and among its faults the time after which a node that stays away could come back.
    #[doc(hidden)]
    pub fn with_returns(run: &Timeline) -> Vec<Sweep> {
        let (mut all, timed) = (Sweep::all(run), faults(run).len());
        let returns = (timed..).zip(untimed(run)).filter_map(|(place, outage)| {
            let rest = run.index().time(run.len()).minus(run.index().time(outage.step));
            let most = Span::s(2 * outage.lasts.unwrap_or(rest).as_ms().div_ceil(1_000).max(1));
            let dial = Dial::Fault(place, outage.fault.inverse()?);
            let now = outage.lasts.map_or(FOR_GOOD, Span::as_us);
            Some(Sweep { now, ..Sweep::of(run, dial, most.as_us(), (0, most.as_us())) })
        });
        let settings = all.split_off(timed);
        all.into_iter().chain(returns).chain(settings).collect()
    }

    /// Up to twice the value in the run.
    fn of(run: &Timeline, dial: Dial, now: u64, (least, most): (u64, u64)) -> Sweep {
        let most = if dial.is_time() { most.min(now * 2).max(least + 1) } else { most };
        Sweep {
            dial,
            now,
            least,
            most,
            near: u64::MAX,
            endless: u64::MAX,
            tried: LiteMap::new(),
            arena: run.setup().entry.arena,
            unsettled: Vec::new(),
        }
    }

    /// Extends the values to all that a setting can have, or to a long fault.
    #[doc(hidden)]
    pub fn widened(self) -> Sweep {
        let most = match self.dial {
            Dial::Setting(Quantity { range: Range::Time { most, .. }, .. }) => most.as_us(),
            Dial::Setting(_) => self.most,
            Dial::Fault(..) => self.most.max(LONGEST_FAULT.as_us()),
        };
        Sweep { near: self.most, most, ..self }
    }

    /// Returns the end of a slider's track, on which the run's value and the first border have room.
    #[doc(hidden)]
    pub fn reach(&self) -> u64 {
        let border = self.stretches().get(1).map_or(0, |second| second.from);
        if !self.dial.is_time() {
            return self.most.min(GRID.max(2 * self.now.max(border)));
        }
        self.most.min(if border < self.near { self.near } else { 2 * border })
    }

    /// Tells whether its values lead to different ends. A count, such as a balance, changes the work and not its timing:
    /// where laws break, it matters only if it changes which.
    #[doc(hidden)]
    pub fn matters(&self) -> bool {
        let stretches = self.stretches();
        stretches.windows(2).any(|pair| {
            let [one, next] = [&pair[0].ending.broken, &pair[1].ending.broken];
            self.dial.is_time() || one.is_empty() || one != next
        })
    }

    pub(crate) fn tried(&self) -> impl Iterator<Item = u64> {
        self.tried.keys().copied()
    }

    /// The precision of borders: a round number.
    pub fn unit(&self) -> u64 {
        self.unit_at(self.least)
    }

    fn unit_at(&self, value: u64) -> u64 {
        let width = self.most.min(self.near).max(value) - self.least;
        if self.dial.is_time() { 10u64.pow((width / PRECISION).max(1).ilog10()) } else { 1 }
    }

    /// Tries one more value of the run. `false`: every border is known.
    pub fn go_on(&mut self, run: &Timeline) -> bool {
        let Some(value) = self.next() else { return false };
        let turned = self.dial.turn(run, value);
        self.tried.insert(value, Ending::of(&turned));
        if value > self.near && !turned.is_quiet() {
            self.endless = self.endless.min(value);
        }
        self.unsettled.extend(turned.is_unsettled().then_some(value));
        true
    }

    /// Round values from the least to the most.
    pub fn grid(&self, parts: u64) -> Vec<u64> {
        let (least, most) =
            if self.near < self.most { (0, self.near) } else { (self.least, self.most) };
        let (unit, width) = (self.unit(), most - least);
        let parts = parts.min(width).max(1);
        let values = (0..=parts).map(|part| least + width * part / parts);
        values.map(|value| (value / unit * unit).max(self.least)).collect()
    }

    fn next(&self) -> Option<u64> {
        let ladder = (2..16).flat_map(|power| LADDER.map(|tenths| tenths * 10u64.pow(power)));
        let far = ladder.filter(|value| self.near < *value && *value < self.most.min(self.endless));
        let now = (self.now != FOR_GOOD).then_some(self.now);
        let grid = self.grid(GRID).into_iter().chain(now).chain(far).chain([self.most]);
        let mut untried = grid.filter(|value| !self.tried.contains_key(value));
        untried.next().or_else(|| {
            let mut pairs = self.tried.iter().zip(self.tried.iter().skip(1));
            let border = |((from, one), (to, other)): &((&u64, &Ending), (&u64, &Ending))| {
                *to - *from > self.unit_at(**from)
                    && !self.are_alike(**from, **to)
                    && !(one.is_runaway() && other.is_runaway())
            };
            let ((from, _), (to, _)) = pairs.find(border)?;
            let (middle, unit) = (from + (to - from) / 2, self.unit_at(*from));
            Some(if middle / unit * unit > *from { middle / unit * unit } else { middle })
        })
    }

    /// Tells whether the same is to be said of two values that were tried.
    fn are_alike(&self, one: u64, other: u64) -> bool {
        let told = |value| {
            let ending = self.tried.get(&value)?;
            let waits = ending.broken.is_empty() && self.unsettled.contains(&value);
            Some((&ending.broken, ending.expired_late, waits, ending.payments(self.arena)))
        };
        told(one) == told(other)
    }

    pub fn stretches(&self) -> Vec<Stretch<'_>> {
        let mut stretches: Vec<Stretch> = Vec::new();
        for (value, ending) in self.tried.iter() {
            match stretches.last_mut() {
                Some(last) if self.are_alike(last.to, *value) => last.to = *value,
                _ => stretches.push(Stretch { from: *value, to: *value, ending }),
            }
        }
        stretches
    }
}

impl Ending {
    pub fn of(run: &Timeline) -> Ending {
        let broken = judge(run).into_iter().filter(|report| report.verdict == Verdict::Broken);
        Ending {
            broken: broken.map(|report| run.as_it_stands(report.law)).collect(),
            books: run.world().books(),
            expired_late: expired_late(run),
        }
    }

    /// Tells whether a payment is made again and again. Nobody needs the border between 90 and 91 times.
    fn is_runaway(&self) -> bool {
        self.books.payments.iter().any(|payment| payment.times() > 2)
    }

    /// Lists what has become of each payment that was asked for.
    fn payments(&self, arena: &Arena) -> Vec<(PaymentId, u32, &'static str)> {
        let all = self.books.payments.iter();
        all.filter(|payment| {
            payment.settlement != Settlement::NotSubmitted || !payment.bookings.is_empty()
        })
        .map(|payment| (payment.id, payment.times(), (arena.outcome)(payment).text.en))
        .collect()
    }
}

fn expired_late(run: &Timeline) -> bool {
    let changes = run.index().claim_changes();
    let mut pairs = changes.iter().zip(changes.iter().skip(1));
    pairs.any(|((_, before), (step, after))| {
        let fired = || run.record(*step as usize).and_then(|record| record.fired.clone());
        has_old_copy(before)
            && !has_old_copy(after)
            && fired().is_some_and(|timer| timer.ends_lease)
    })
}

fn has_old_copy(claims: &[Claim]) -> bool {
    let balance = |claim: &Claim| match claim.kind {
        Claimed::Shows(balance) => Some(balance),
        _ => None,
    };
    claims.iter().filter(|copy| copy.lane != copy.whose).any(|copy| {
        let original = claims.iter().find(|it| it.lane == copy.whose && it.whose == it.lane);
        balance(copy).is_some() && balance(copy) != original.and_then(balance)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::Script;

    const EXPIRED: &str = include_str!("../../expired-lock.script");

    fn run() -> Timeline {
        Script::parse(EXPIRED).unwrap().play().timeline
    }

    fn swept(name: &str) -> Sweep {
        let run = run();
        let is_it = |sweep: &Sweep| match sweep.dial {
            Dial::Setting(quantity) => quantity.name == name,
            Dial::Fault(..) => name == "fault",
        };
        let mut sweep = Sweep::all(&run).into_iter().find(is_it).unwrap();
        while sweep.go_on(&run) {}
        sweep
    }

    /// From which value on the order is charged how often.
    fn charges(sweep: &Sweep) -> Vec<(u64, u32)> {
        let times = |one: &Stretch| (one.from / 100_000, one.ending.books.payments[0].times());
        sweep.stretches().iter().map(times).collect()
    }

    #[test]
    fn a_pause_charges_twice_only_if_it_outlasts_the_lease() {
        let sweep = swept("fault");
        assert_eq!((sweep.now, sweep.most), (40_000_000, 80_000_000));
        assert_eq!(charges(&sweep), [(0, 1), (282, 2)]);
    }

    #[test]
    fn a_lease_that_outlasts_the_pause_prevents_it() {
        let sweep = swept("lease");
        assert_eq!(charges(&sweep), [(10, 2), (407, 1)]);
    }

    #[test]
    fn the_same_value_is_the_same_run() {
        let run = run();
        for sweep in Sweep::all(&run) {
            assert_eq!(sweep.dial.turn(&run, sweep.now).fingerprint(), run.fingerprint());
        }
    }
}
