//! Varies one parameter of a run, such as the duration of a pause or a lease, to see how the outcome changes.
//!
//! The same faults run again with other values. A grid of values shows where the outcome changes, and bisection
//! finds the border.

use faultline_arenas::agree::DEPOSIT_AT;
use faultline_arenas::ledger::{Books, Claim, Claimed, Law, PaymentId, Settlement, Verdict};
use faultline_arenas::settings::{Quantity, Range, Value};
use faultline_kernel::{Action, Span};
use litemap::LiteMap;

use crate::RunFault;
use crate::catalog::Arena;
use crate::replay::interference::{self, Interference};
use crate::replay::played_out;
use crate::run::instruction::Instruction;
use crate::run::timeline::Timeline;
use crate::script::{Vocabulary, judge};

/// The longest fault that a widened sweep tries, unless twice the fault's own duration is longer.
const LONGEST_FAULT: Span = Span::s(120);
/// The multiples of each power of ten that are tried far above the run's own value, in tenths: 15 means 1.5.
const LADDER: [u64; 6] = [10, 15, 20, 30, 50, 70];
/// The number of intervals in the grid of values that is tried before bisection.
const GRID: u64 = 16;
/// The precision of bisection: a boundary is found to within the range divided by this number.
const PRECISION: u64 = 400;
/// The duration that stands for a permanent fault.
pub(crate) const FOR_GOOD: u64 = u64::MAX;

/// A numeric parameter of a run that can be varied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Dial {
    Setting(&'static Quantity),
    /// The duration of a fault, identified by its index in [`faults`]. The next indices are for
    /// `outages`: whole partitions, and crashes and pauses without a duration. Their instruction is
    /// the repair. The last indices are for the entries of `RunFault::all`.
    Fault(usize, Instruction),
}

/// Lists the faults that have a duration, each with that duration: first those from rules, then manual ones, then
/// message delays.
pub fn faults(run: &Timeline) -> Vec<(Instruction, Span)> {
    let all = instructions(run);
    lengths(&all).map(|(at, length)| (all[at].instructions[0].clone(), length)).collect()
}

fn instructions(run: &Timeline) -> Vec<Interference> {
    interference::list(run, run.len()).into_iter().flat_map(Interference::split).collect()
}

/// Lists the index in `all` and the duration of each of the [`faults`].
fn lengths(all: &[Interference]) -> impl Iterator<Item = (usize, Span)> {
    let lasting = all.iter().enumerate().filter(|(_, fault)| fault.lasts.is_some());
    let others = all.iter().enumerate().filter(|(_, fault)| fault.lasts.is_none());
    lasting
        .chain(others)
        .filter_map(|(at, fault)| Some((at, fault.length().flatten().or(fault.lasts)?)))
}

/// Lists the cuts, and the crashes and pauses that do not end by themselves.
fn outages(run: &Timeline) -> impl Iterator<Item = RunFault> {
    RunFault::all(run).into_iter().filter(|fault| match fault.action {
        Action::Crash { .. } | Action::CrashSending { .. } | Action::Pause(_) => {
            fault.made.lasts.is_none()
        }
        action => matches!(action, Action::Cut(..)),
    })
}

/// The outcome of a run for one value of the parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ending {
    pub broken: Vec<Law>,
    pub books: Books,
    /// Whether a cached balance stayed stale until it expired. That breaks no law, but customers could see it.
    pub expired_late: bool,
}

/// A range of neighbouring values with the same outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stretch<'s> {
    pub from: u64,
    pub to: u64,
    pub ending: &'s Ending,
}

/// One parameter of a run, and the outcome of each value tried so far. Times are in microseconds.
#[derive(Clone, Debug)]
pub struct Sweep {
    pub dial: Dial,
    /// The parameter's value in the original run.
    pub now: u64,
    pub least: u64,
    pub most: u64,
    /// The end of the range that is sampled densely. Larger values are sampled at growing intervals.
    near: u64,
    /// The smallest value above `near` whose run did not end. Such runs are slow, so sampling skips from here to
    /// `most`.
    endless: u64,
    tried: LiteMap<u64, Ending>,
    pub(crate) arena: &'static Arena,
    /// The values for which somebody is still waiting at the end of the run.
    pub unsettled: Vec<u64>,
    /// The values for which a fault of the original run does not happen.
    pub(crate) lacking_a_fault: Vec<u64>,
    /// The values for which no law breaks, but a machine is still paused.
    pub(crate) left_paused: Vec<u64>,
}

impl Dial {
    /// Returns whether the parameter is a duration rather than a count.
    pub fn is_time(&self) -> bool {
        !matches!(self, Dial::Setting(Quantity { range: Range::Count { .. }, .. }))
    }

    /// Converts `value` to seconds if it is a duration. A count keeps its value.
    pub fn number(&self, value: u64) -> f64 {
        if self.is_time() { Span::us(value).as_s() } else { value as f64 }
    }

    /// Returns the setting's name, such as `lease`, or the fault's keyword in scripts, such as `pause`.
    pub fn name(&self, run: &Timeline) -> String {
        match self {
            Dial::Setting(quantity) => quantity.name.to_owned(),
            Dial::Fault(_, fault) => {
                let fault = Vocabulary::of(run.setup()).say(fault);
                fault.split(' ').next().unwrap_or_default().to_owned()
            }
        }
    }

    /// Replays the run to its end with the same faults, and with this parameter set to `value`.
    pub fn turn(&self, run: &Timeline, value: u64) -> Timeline {
        let mut setup = run.setup().clone();
        let list = match self {
            Dial::Setting(quantity) => {
                let value =
                    if self.is_time() { Span::us(value).to_string() } else { value.to_string() };
                // Values are within the quantity's range.
                let _ = setup.settings.set(quantity.name, &value);
                interference::list(run, run.len())
            }
            Dial::Fault(place, _) => {
                let mut list = instructions(run);
                let beyond = place.checked_sub(lengths(&list).count());
                if let Some(outage) =
                    beyond.and_then(|nth| outages(run).chain(RunFault::all(run)).nth(nth))
                {
                    return outage.lasting(run, (value != FOR_GOOD).then(|| Span::us(value)));
                }
                let turned = lengths(&list).nth(*place);
                if let Some((at, _)) = turned {
                    list[at].set_length(Some(Span::us(value)));
                }
                list
            }
        };
        played_out(run, &list, setup).0
    }
}

impl Sweep {
    /// Creates a sweep for each fault duration and each numeric setting of `run`.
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
                // This setting's digits encode a list, so its values have no meaningful order.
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

    /// Returns [`Sweep::all`], plus a sweep of the recovery time for each crash or pause without a duration. A
    /// partition gets a single sweep instead of a sweep per wire. The added sweeps come before the settings' sweeps.
    pub fn with_returns(run: &Timeline) -> Vec<Sweep> {
        let (mut all, timed) = (Sweep::all(run), faults(run).len());
        let returns = (timed..).zip(outages(run)).filter_map(|(place, outage)| {
            let rest = run.index().time(run.len()).minus(run.index().time(outage.strikes));
            let most = Span::s(2 * outage.lasts.unwrap_or(rest).as_ms().div_ceil(1_000).max(1));
            let repair = match outage.action {
                Action::Cut(from, to) if to == outage.victim => {
                    Instruction::Do(Action::Heal(to, from))
                }
                action => Instruction::Do(action).inverse()?,
            };
            let dial = Dial::Fault(place, repair);
            let now = outage.lasts.map_or(FOR_GOOD, Span::as_us);
            Some(Sweep { now, ..Sweep::of(run, dial, most.as_us(), (0, most.as_us())) })
        });
        let settings = all.split_off(timed);
        all.retain(|sweep| !matches!(sweep.dial, Dial::Fault(_, Instruction::Do(Action::Cut(..)))));
        all.into_iter().chain(returns).chain(settings).collect()
    }

    /// Creates a sweep from `least` to `most` for the length of one entry in the run's list of interferences. Returns
    /// `None` if that fault has not happened.
    pub fn of_length(run: &Timeline, entry: usize, least: u64, most: u64) -> Option<Sweep> {
        let made = interference::list(run, run.len()).into_iter().nth(entry)?;
        let first = faults(run).len() + outages(run).count();
        let (place, fault) =
            (first..).zip(RunFault::all(run)).find(|(_, fault)| fault.made == made)?;
        let dial = Dial::Fault(place, Instruction::Do(fault.action));
        let now = fault.lasts.map_or(FOR_GOOD, Span::as_us);
        // The run's own length is always tried, so the range must include it.
        Some(Sweep { now, ..Sweep::of(run, dial, most, (least.min(now), most)) })
    }

    /// Creates a sweep from `least` to `most`. A duration goes only up to twice `now`, its value in the run.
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
            lacking_a_fault: Vec::new(),
            left_paused: Vec::new(),
        }
    }

    /// Extends the range to the setting's maximum or, for a fault, to at least `LONGEST_FAULT`.
    pub fn widened(self) -> Sweep {
        let most = match self.dial {
            Dial::Setting(Quantity { range: Range::Time { most, .. }, .. }) => most.as_us(),
            Dial::Setting(_) => self.most,
            Dial::Fault(..) => self.most.max(LONGEST_FAULT.as_us()),
        };
        Sweep { near: self.most, most, ..self }
    }

    /// Returns a maximum for a slider that includes the run's own value and the first change of outcome.
    pub fn reach(&self) -> u64 {
        let border = self.stretches().get(1).map_or(0, |second| second.from);
        if !self.dial.is_time() {
            return self.most.min(GRID.max(2 * self.now.max(border)));
        }
        self.most.min(if border < self.near { self.near } else { 2 * border })
    }

    /// Returns whether the parameter affects the outcome. A count, such as a balance, changes the work rather than its
    /// timing. So where laws already break, a count matters only if it changes which laws break.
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

    /// Returns the precision to which boundaries between outcomes are found. It is a power of ten.
    pub fn unit(&self) -> u64 {
        self.unit_at(self.least)
    }

    fn unit_at(&self, value: u64) -> u64 {
        let width = self.most.min(self.near).max(value) - self.least;
        if self.dial.is_time() { 10u64.pow((width / PRECISION).max(1).ilog10()) } else { 1 }
    }

    /// Replays the run with one more value. Returns `false` if all boundaries between outcomes are already known.
    pub fn go_on(&mut self, run: &Timeline) -> bool {
        let Some(value) = self.next() else { return false };
        let turned = self.dial.turn(run, value);
        self.tried.insert(value, Ending::of(&turned));
        if value > self.near && !turned.is_quiet() {
            self.endless = self.endless.min(value);
        }
        self.unsettled.extend(turned.lacks_a_result().then_some(value));
        let removes_the_fault = value == 0 && matches!(self.dial, Dial::Fault(..));
        if !removes_the_fault && !RunFault::missing(run, &turned).is_empty() {
            self.lacking_a_fault.push(value);
        }
        if turned.broken().is_empty() && !turned.left_paused().is_empty() {
            self.left_paused.push(value);
        }
        true
    }

    /// Tells whether the run with this value leaves something open: somebody waits or is paused, or a fault is missing.
    pub fn is_inconclusive(&self, value: u64) -> bool {
        [&self.unsettled, &self.lacking_a_fault, &self.left_paused]
            .iter()
            .any(|values| values.contains(&value))
    }

    /// Returns rounded values that divide the densely sampled range into at most `parts` intervals.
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

    /// Returns whether two values that were tried have the same outcome, as it is shown to the user.
    fn are_alike(&self, one: u64, other: u64) -> bool {
        let told = |value| {
            let ending = self.tried.get(&value)?;
            let waits = ending.broken.is_empty() && self.unsettled.contains(&value);
            let open =
                [waits, self.lacking_a_fault.contains(&value), self.left_paused.contains(&value)];
            Some((&ending.broken, ending.expired_late, open, ending.payments(self.arena)))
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

    /// Returns whether a payment was made more than twice. The boundary between 90 and 91 times is not worth finding.
    fn is_runaway(&self) -> bool {
        self.books.payments.iter().any(|payment| payment.times() > 2)
    }

    /// Lists each submitted or booked payment: its id, how often it was made, and its outcome in English.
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
mod tests;
