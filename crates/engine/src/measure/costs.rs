//! Measures what protocols cost in runs without faults.

use std::ops::RangeInclusive;

use faultline_arenas::Role;
use faultline_arenas::cache::event::READS;
use faultline_arenas::commit::event::APPLIES;
use faultline_arenas::ledger::Claimed;
use faultline_arenas::lock::event::{ACKNOWLEDGES, ACQUIRES, RELEASES, SUBMITS};
use faultline_arenas::queue::event::CREDITS;
use faultline_arenas::trial::Measure;
use faultline_kernel::{Action, NodeId, Span};

use super::experiment::csv_of;
use super::trials::{Candidate, GATEWAY};
use crate::catalog::{self, Arena, Entry, Setup};
use crate::{Instruction, Rule, Timeline, Trigger, Until};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cost {
    Lock(LockCost),
    /// One count for each size of transfer, from two banks to seven.
    Counts(Vec<usize>),
    Times(Vec<Span>),
    Time(Span),
    Count(usize),
}

impl Candidate {
    pub fn cost(&self, measure: Measure) -> Option<Cost> {
        let transfers =
            || (2..=7).filter_map(|banks| self.run(&format!("set banks {banks}\n"), self.plain()));
        let count = |of: fn(&Timeline) -> usize| {
            Some(Cost::Counts(transfers().map(|(_, run)| of(&run)).collect()))
        };
        match measure {
            Measure::Lock { contended: false } => self.uncontended().map(Cost::Lock),
            Measure::Lock { contended: true } => self.contended().map(Cost::Lock),
            Measure::Messages => count(|run| messages(run, 1..=run.len())),
            Measure::Delays => count(|run| delays(run, 1, APPLIES.name)),
            Measure::ForcedWrites => count(|run| forced_writes(run, 1..=run.len())),
            Measure::Locked => {
                Some(Cost::Times(transfers().map(|(_, run)| locked(&run)).collect()))
            }
            Measure::Reads { expired } => {
                let looks = if expired { [0, 8, 11, 11, 11, 11, 11, 11, 11] } else { [0; 9] };
                let looks = (1..).zip(looks).map(|(n, s)| format!("at {s}s show balance {n}\n"));
                let exptime = if expired { "set exptime 10\n" } else { "" };
                let settings = format!("set readers 9\n{exptime}");
                let (_, run) = self.run(&settings, &looks.collect::<String>())?;
                Some(Cost::Count(reads(&run)))
            }
            Measure::Moves => {
                let look = |n| format!("at {}s show balance {n}\n", 2 * (n / 10));
                let looks: String = (1..=18).map(look).collect();
                let settings = "set accounts 9\nset readers 18\n";
                let (_, run) = self.run(settings, &format!("at 1s join the cache\n{looks}"))?;
                Some(Cost::Count(reads(&run) - 9))
            }
            Measure::Batch { slower } => {
                let settings = format!("set top-ups 9\nset workers 3\nset slower {slower}\n");
                let (_, run) = self.run(&settings, self.plain())?;
                let credited = run.index().events().iter().rfind(|(_, it)| *it.verb == CREDITS);
                credited.map(|(step, _)| Cost::Time(run.index().time(*step as usize)))
            }
        }
    }
}

fn reads(run: &Timeline) -> usize {
    run.index().events().iter().filter(|(_, it)| *it.verb == READS).count()
}

/// Counts the messages sent in `steps`, except those to or from a gateway.
pub(crate) fn messages(run: &Timeline, steps: RangeInclusive<usize>) -> usize {
    let outside = |node| run.world().role(node) == Some(Role::Gateway);
    let sent = &run.index().messages()[run.index().sent_between(*steps.start(), *steps.end())];
    sent.iter().filter(|it| !outside(it.from) && !outside(it.to)).count()
}

/// Returns the length of the longest causal chain of messages from the customer's request in step `from` to the last
/// event with `verb`. For `applies`, the chain ends when the last bank has done its part.
fn delays(run: &Timeline, from: usize, verb: &str) -> usize {
    let index = run.index();
    let mut heard = vec![0; run.world().names().len()];
    let mut chain = vec![0; index.messages().len()];
    let mut longest = 0;
    for step in from..=index.len() {
        let Some(node) = index.node(step).map(NodeId::index) else { continue };
        for (_, message) in index.arrivals_between(step, step) {
            heard[node] = heard[node].max(chain[*message as usize]);
        }
        for message in index.sent_between(step, step) {
            chain[message] = heard[node] + 1;
        }
        if index.events_between(step, step).iter().any(|(_, event)| event.verb.name == verb) {
            longest = heard[node];
        }
    }
    longest
}

pub(crate) fn forced_writes(run: &Timeline, steps: RangeInclusive<usize>) -> usize {
    let protocol = |node| run.world().role(node) != Some(Role::Gateway);
    let records = steps.filter_map(|step| run.record(step));
    records.filter(|record| record.forced && record.node.is_some_and(protocol)).count()
}

/// Returns the longest time for which any bank keeps its account locked.
pub(crate) fn locked(run: &Timeline) -> Span {
    let changes = run.index().claim_changes();
    let mut since = vec![None; run.world().names().len()];
    let mut longest = Span::ZERO;
    for (step, claims) in changes {
        let now = run.index().time(*step as usize);
        for (lane, since) in (0..).map(NodeId).zip(&mut since) {
            let locks = [Claimed::InDoubt, Claimed::Undoable];
            let is_locked = claims.iter().any(|it| it.lane == lane && locks.contains(&it.kind));
            match (*since, is_locked) {
                (None, true) => *since = Some(now),
                (Some(begun), false) => {
                    longest = longest.max(now.minus(begun));
                    *since = None;
                }
                _ => {}
            }
        }
    }
    longest
}

/// The cost of one payment, from the request until the customer has an answer or, with a queue, until the money is
/// credited.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PaymentCost {
    /// The number of messages, except those to or from a gateway.
    pub messages: usize,
    /// The length of the longest causal chain of messages, including those to and from the gateway.
    pub rounds: usize,
    /// The number of times that a node waits for a disk write.
    pub forced_writes: usize,
}

/// The time at which the payment is submitted. Replicas have elected a leader by then.
const SETTLED: Span = Span::s(5);

impl PaymentCost {
    /// Measures one payment without faults or competing requests.
    pub fn of(entry: &'static Entry) -> Option<PaymentCost> {
        let mut setup = Setup::of(entry);
        // Only queues have batches.
        let _ = setup.settings.set("top-ups", "1");
        let submit = Rule {
            trigger: Trigger::At(SETTLED),
            instruction: Instruction::Do(Action::Command(0)),
            lasts: None,
            line: 0,
        };
        let mut run = Timeline::new(setup, vec![submit]);
        run.play(Until::Quiet).ok()?;
        let answers = [ACKNOWLEDGES.name, CREDITS.name];
        let (verb, answered) =
            answers.into_iter().find_map(|verb| Some((verb, last(&run, verb)?)))?;
        let asked = run.index().events().iter().find(|(_, event)| *event.verb == SUBMITS)?.0;
        let steps = asked as usize..=answered;
        Some(PaymentCost {
            messages: messages(&run, steps.clone()),
            rounds: delays(&run, asked as usize, verb),
            forced_writes: forced_writes(&run, steps),
        })
    }

    /// Measures every protocol of `arena` with its default settings.
    pub fn all(arena: &Arena) -> Vec<(&'static Entry, PaymentCost)> {
        let entries = catalog::all().filter(|entry| entry.arena == arena);
        entries.filter_map(|entry| Some((entry, PaymentCost::of(entry)?))).collect()
    }

    pub const NAMES: [&str; 3] = ["messages", "rounds", "forced-writes"];

    pub const fn values(self) -> [usize; 3] {
        [self.messages, self.rounds, self.forced_writes]
    }
}

/// Formats costs as CSV, with the same columns as an experiment. Each row reports one seed, because costs do not depend
/// on the seed.
pub fn to_csv(arena: &Arena, costs: &[(&Entry, PaymentCost)]) -> String {
    let experiment = &format!("costs-{}", arena.id);
    csv_of(costs.iter().flat_map(|(entry, cost)| {
        PaymentCost::NAMES.into_iter().zip(cost.values()).map(|(name, count)| {
            [experiment, entry.id, name, "1", &count.to_string()].map(str::to_owned)
        })
    }))
}

fn last(run: &Timeline, verb: &str) -> Option<usize> {
    let found = run.index().events().iter().rfind(|(_, event)| event.verb.name == verb);
    found.map(|(step, _)| *step as usize)
}

/// The cost of acquiring the lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LockCost {
    /// The time until the lock is granted. It starts when the worker is asked to pay or, under contention, when the
    /// holder releases the lock.
    pub time: Span,
    /// The number of lock messages that the worker sends between being asked to pay and getting the lock.
    pub requests: usize,
    /// The number of messages between workers and lock servers, or among workers, including those that release the
    /// lock.
    pub messages: usize,
}

impl Candidate {
    /// Measures the cost of acquiring a lock that nobody else wants.
    pub fn uncontended(&self) -> Option<LockCost> {
        let (_, run) = self.run(self.plain(), "")?;
        let granted = happened(&run, ACQUIRES.name, 0)?;
        lock_cost(&run, run.index().node(granted)?, 0, granted)
    }

    /// Measures the cost of handing the lock over while two workers wait for it, starting at its release.
    pub fn contended(&self) -> Option<LockCost> {
        let (_, run) =
            self.run(&format!("set workers 3\n{}", self.entry.arena.trials.script), "")?;
        let released = happened(&run, RELEASES.name, 0)?;
        let granted = happened(&run, ACQUIRES.name, released)?;
        lock_cost(&run, run.index().node(granted)?, released, granted)
    }
}

/// Measures the cost from step `from` to step `granted`. The worker starts when it receives the gateway's first
/// request.
fn lock_cost(run: &Timeline, worker: NodeId, from: usize, granted: usize) -> Option<LockCost> {
    let works = |node| run.world().role(node) == Some(Role::Worker);
    let serves = |node| run.world().role(node) == Some(Role::Server);
    let (index, messages) = (run.index(), run.index().messages());
    let asks = messages.iter().find(|it| (it.from, it.to) == (GATEWAY, worker))?;
    let begun = asks.ended.map(|(step, _)| step as usize)?;
    let of_the_lock = messages.iter().filter(|it| {
        let either = works(it.from) && serves(it.to) || serves(it.from) && works(it.to);
        either || works(it.from) && works(it.to)
    });
    let within = |sent: u32| (from..=granted).contains(&(sent as usize));
    let asked = of_the_lock
        .clone()
        .filter(|it| it.from == worker && (begun..granted).contains(&(it.sent as usize)));
    Some(LockCost {
        time: index.time(granted).minus(index.time(from.max(begun))),
        requests: asked.count(),
        messages: of_the_lock.filter(|it| within(it.sent)).count(),
    })
}

/// Finds the first step after `after` in which a node other than the gateway has an event with `verb`.
fn happened(run: &Timeline, verb: &str, after: usize) -> Option<usize> {
    let events = run.index().events().iter();
    let found = events.filter(|(step, event)| *step as usize > after && event.verb.name == verb);
    found.map(|(step, _)| *step as usize).find(|step| run.index().node(*step) != Some(GATEWAY))
}
