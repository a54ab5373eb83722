//! The workloads that show mistakes which the usual search does not: one fault, with the default settings.

use super::Fault::{self, Crash, Cut, Delay, Drop, Jump, Pause, Skew};
use super::bounds::Cost;
use super::{Bounds, Chosen, Faults, Question, Way, after_script, at_the_start, tries_any_time};
use crate::catalog::Setup;
use crate::engine::Script;
use crate::engine::timeline::Timeline;
use crate::kernel::NodeId;
use crate::ledger::Law;
use crate::protocols::settings::{Setting, Value};

/// The way to show a mistake: with it the law breaks, and without it the law holds.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Workload {
    protocol: &'static str,
    /// A switch and its value, as scripts write them. So are the settings. Empty if the protocol itself is the mistake.
    mistake: &'static str,
    law: Law,
    settings: &'static [&'static str],
    /// All faults of the search.
    faults: &'static [Fault],
    /// The nodes that may suffer them; none: all.
    victims: &'static [&'static str],
    /// The moves of a script to begin after, where the mistake needs more faults than a search can try.
    pub(crate) opening: &'static str,
}

const fn shows(protocol: &'static str, mistake: &'static str, law: Law) -> Workload {
    Workload { protocol, mistake, law, settings: &[], faults: &[], victims: &[], opening: "" }
}

impl Workload {
    const fn with(self, settings: &'static [&'static str]) -> Workload {
        Workload { settings, ..self }
    }

    const fn under(self, faults: &'static [Fault]) -> Workload {
        Workload { faults, ..self }
    }

    const fn of(self, victims: &'static [&'static str]) -> Workload {
        Workload { victims, ..self }
    }

    const fn after(self, opening: &'static str) -> Workload {
        Workload { opening, ..self }
    }
}

const CHARGED_ONCE: Law = Law::AN_ORDER_IS_CHARGED_ONCE;
const ORDER_SETTLED: Law = Law::EVERY_ORDER_IS_SETTLED;
const CREDITED_ONCE: Law = Law::A_TOP_UP_IS_CREDITED_ONCE;
const SURVIVES: Law = Law::AN_ACKNOWLEDGED_DEPOSIT_SURVIVES;
const SHIPPED: Law = Law::A_PAID_ORDER_IS_SHIPPED_OR_REFUNDED;

/// Its cures cover for each other, so a mistake shows only once the others are off.
const FULL_SHOP: &str = "ask-and-reconcile";

const CROSSING_LOCKS: &str = "at 0s submit order 42
when database grants cut worker-a -> database 2s
play until 3s";

const WORKLOADS: &[Workload] = &[
    shows("redisson", "watchdog off", CHARGED_ONCE).with(&["fencing off", "lease 10s", "work 15s"]),
    shows("redisson", "renews-until count-0", ORDER_SETTLED).under(&[Drop, Drop]),
    shows("redis-failover", "wait off", CHARGED_ONCE)
        .with(&["work 18s"])
        .under(&[Crash, Drop])
        .of(&["redis-1"]),
    shows("redis-failover", "persistence off", CHARGED_ONCE)
        .with(&["work 18s"])
        .under(&[Crash])
        .of(&["redis-1"]),
    shows("file", "attributes cached", CHARGED_ONCE).with(&[
        "steal unlink",
        "fencing off",
        "watchdog on",
        "work 60s",
        "ask-again 25s",
        "bank-timeout 90s",
    ]),
    shows("row", "release-by timestamp", ORDER_SETTLED).with(&["take-over off"]).after(
        "at 0s submit order 42
        when worker-a acquires drop worker-a -> bank
        play until 1s",
    ),
    shows("pessimistic", "lock-order opposite", ORDER_SETTLED)
        .with(&["detection off", "lock-timeout 600s", "ask-again 1s"])
        .after(CROSSING_LOCKS),
    shows("pessimistic", "detection off", ORDER_SETTLED)
        .with(&["lock-order opposite", "lock-timeout 600s", "ask-again 1s"])
        .after(CROSSING_LOCKS),
    shows("etcd", "watch-from now", ORDER_SETTLED).with(&["ask-again 9999ms"]).under(&[Drop]),
    shows("etcd", "after-waiting unchecked", CHARGED_ONCE)
        .with(&["workers 3", "fencing off", "lease 10s", "ask-again 3s", "work 10s"])
        .after(
            "at 0s submit order 42
            when worker-c waits crash worker-a
            when worker-c waits pause worker-b
            play until 7s",
        ),
    shows("two-phase", "refusal-log lazy", Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED)
        .under(&[Crash, Drop, Delay])
        .of(&["transfers"]),
    shows("three-phase", "", Law::A_TRANSFER_IS_ATOMIC).under(&[Cut, Cut]),
    shows("paxos-commit", "acceptors 1", Law::EVERY_TRANSFER_IS_SETTLED)
        .under(&[Crash])
        .of(&["transfers"]),
    shows("saga", "order credit-first", Law::NO_ACCOUNT_IS_OVERDRAWN)
        .with(&["bob spends", "funds 50"]),
    shows("saga-choreographed", "order credit-first", Law::NO_ACCOUNT_IS_OVERDRAWN)
        .with(&["bob spends", "funds 50"]),
    shows("outbox", "relay by-position", Law::MONEY_IS_CONSERVED)
        .with(&["transfers 2"])
        .under(&[Pause]),
    shows("percolator", "lock-order payer-first", Law::EVERY_TRANSFER_IS_SETTLED)
        .with(&["payers each-other", "transfers 2"]),
    shows("percolator", "reads plain", Law::A_SHARED_LIMIT_HOLDS).with(&[
        "funds 100",
        "payers shared-limit",
        "transfers 2",
    ]),
    shows("claimed-jobs", "clock worker", CREDITED_ONCE)
        .with(&["end unconditional"])
        .under(&[Jump])
        .of(&["worker-a", "worker-b"]),
    shows("claimed-jobs", "heartbeat off", CREDITED_ONCE).with(&["end unconditional", "work 40s"]),
    shows("paxos", "promise in-memory", Law::REPLICAS_NEVER_DISAGREE).under(&[Crash, Cut]),
    shows("paxos", "back-off off", Law::EVERY_DEPOSIT_IS_SETTLED).with(&["ask-again 100ms"]),
    shows("raft", "vote in-memory", Law::ONE_LEADER_A_TERM)
        .with(&["deposits 1"])
        .under(&[Crash, Pause]),
    shows("raft", "up-to-date-check off", SURVIVES).with(&["deposits 1"]).under(&[Pause, Pause]),
    shows("raft", "reads lease", Law::A_BALANCE_READ_IS_CURRENT)
        .with(&["deposits 1"])
        .under(&[Pause, Skew])
        .of(&["replica-a"]),
    shows("raft", "snapshots without-sessions", Law::A_DEPOSIT_IS_CREDITED_ONCE)
        .with(&["deposits 1"])
        .under(&[Crash, Drop])
        .of(&["replica-a"]),
    // Figure 8 of the paper.
    shows("raft", "commit older-terms-by-count", SURVIVES)
        .with(&["deposits 1"])
        .after(
            "at 0s submit deposit 1
            when replica-a appends drop replica-a -> replica-b
            when replica-a appends drop replica-a -> replica-c
            when replica-a appends crash replica-a 1s
            when replica-b leads drop replica-b -> replica-c
            when replica-b leads crash replica-b 1500ms
            at 1620ms cut replica-a -> replica-c
            play until 1621ms",
        )
        .under(&[Crash])
        .of(&["replica-a"]),
    shows("raft", "membership before-own-commit", SURVIVES)
        .with(&["replicas 4"])
        .after(
            "when replica-a leads cut replica-b -> replica-a
            when replica-a leaves-out cut replica-a -> replica-c 900ms
            when replica-a leaves-out cut replica-a -> replica-d 900ms
            at 600ms submit deposit 2
            play until 783ms",
        )
        .under(&[Cut])
        .of(&["replica-a"]),
    shows("raft", "join at-once", Law::EVERY_DEPOSIT_IS_SETTLED)
        .with(&["joins 1", "replicas 4", "deposits 1"])
        .after(
            "at 0s crash replica-d
            at 50ms add replica-d
            play until 360ms",
        )
        .under(&[Crash])
        .of(&["replica-a", "replica-b", "replica-c"]),
    shows("leases", "order cache-first", Law::THE_CACHE_CATCHES_UP)
        .with(&["payments 1"])
        .under(&[Pause]),
    shows("webhooks", "cancel shop-only", SHIPPED).with(&["pays-after 30m"]),
    shows(FULL_SHOP, "duplicates unchecked", Law::AN_ORDER_IS_SHIPPED_ONCE)
        .with(&["complete check-first", "customer closes-tab", "recovery none"])
        .under(&[Pause]),
    shows(FULL_SHOP, "early accept-unknown", SHIPPED)
        .with(&["customer closes-tab", "recovery none"]),
    shows(FULL_SHOP, "early fail-unknown", SHIPPED)
        .with(&["recovery none"])
        .under(&[Crash])
        .of(&["shop-a"]),
    shows(FULL_SHOP, "answer first", SHIPPED)
        .with(&["customer closes-tab", "recovery none"])
        .under(&[Crash])
        .of(&["shop-b"]),
    shows(FULL_SHOP, "cancel shop-only", SHIPPED).with(&["recovery none", "pays-after 30m"]),
    shows(FULL_SHOP, "recovery none", SHIPPED).under(&[Cut, Cut]),
];

/// The mistakes that cost messages or time, but break no law.
const ONLY_COSTLY: &[&str] = &[
    "watch parent",
    "share round-robin",
    "pre-vote off",
    "on-expiry everybody-reads",
    "place modulo",
];

/// A listed mistake that a setup has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Mistake {
    /// `None`: it has this flaw whatever is set.
    pub(crate) setting: Option<Setting>,
    pub(crate) breaks_a_law: bool,
    pub(crate) workload: Option<&'static Workload>,
}

impl Mistake {
    pub(crate) fn all_in(setup: &Setup) -> impl Iterator<Item = Mistake> {
        let workload = |name: &str| {
            WORKLOADS.iter().find(|it| it.mistake == name && it.protocol == setup.entry.id)
        };
        let is_mistake =
            |it: &Setting| matches!(it.value, Value::Choice(choice) if choice.is_mistake);
        let settings = setup.settings.iter().filter(is_mistake).map(Some);
        settings.chain(workload("").map(|_| None)).map(move |setting| {
            let name = setting.map(|it| it.to_string()).unwrap_or_default();
            Mistake {
                setting,
                breaks_a_law: !ONLY_COSTLY.contains(&&*name),
                workload: workload(&name),
            }
        })
    }
}

impl Workload {
    /// Returns where to search for its mistake, and how. `None`: the user has asked for something else.
    pub(super) fn search(
        &self,
        setup: &Setup,
        asked: &Question,
        chosen: &Chosen,
    ) -> Option<(Timeline, Question)> {
        let (changed, mut setup) = (setup.settings.changed(), setup.clone());
        for (name, value) in self.settings.iter().filter_map(|it| it.split_once(' ')) {
            if !changed.iter().any(|it| it.name == name)
                && !chosen.settings.iter().any(|it| it == name)
            {
                setup.settings.set(name, value).ok()?;
            }
        }
        let faults = self.faults.iter().fold(Faults::NONE, |all, one| all.and(Cost::Fault(*one)));
        let way = Way::Timed { faults: faults.total() };
        let from = if self.opening.is_empty() {
            at_the_start(&setup, way)
        } else {
            let text = format!("run {}/{}\n{}", setup.entry.arena.id, self.protocol, self.opening);
            after_script(&Script::parse_in(&text, &setup).ok()?, way).ok()?
        };
        let names = from.world().names();
        let is_victim = |id: &NodeId| {
            (self.victims.is_empty() || self.victims.contains(&&*names[id.index()]))
                && asked.bounds.may_suffer(*id)
        };
        let victims: Vec<NodeId> = from.world().world().node_ids().filter(is_victim).collect();
        let bounds = Bounds {
            way,
            faults,
            victims: (victims.len() < names.len()).then_some(victims),
            within: asked.bounds.within.max(Bounds::outlasting(&setup)),
            any_time: self.opening.is_empty() && tries_any_time(&from),
            ..asked.bounds
        };
        let is_allowed =
            !chosen.faults || (self.opening.is_empty() && bounds.is_within(&asked.bounds));
        let question = Question { bounds, laws: vec![self.law], ..asked.clone() };
        (is_allowed && !chosen.start && asked.laws.contains(&self.law)).then_some((from, question))
    }
}

impl Bounds {
    /// Tells whether `other` allows all the faults of these timed bounds.
    fn is_within(&self, other: &Bounds) -> bool {
        matches!(other.way, Way::Timed { .. })
            && self.way <= other.way
            && self.faults.kinds().all(|kind| self.faults.of(kind) <= other.faults.of(kind))
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::catalog;
    use crate::engine::explore::{Outcome, Survey, explore};

    fn usual(setup: &Setup) -> (Timeline, Question) {
        let from = at_the_start(setup, Way::Timed { faults: 1 });
        let (within, any_time) = (Bounds::outlasting(setup), tries_any_time(&from));
        let question =
            Question::new(Bounds { within, any_time, ..Bounds::timed(1) }, from.world().laws());
        (from, question)
    }

    #[test]
    fn a_listed_mistake_is_never_called_safe() {
        let mut missed = Vec::new();
        for entry in catalog::all() {
            let switches = entry.knobs.switches.iter();
            let values = switches.flat_map(|it| it.values.iter().map(|value| (it.name, value)));
            for (switch, value) in values.filter(|(_, value)| value.is_mistake) {
                if ONLY_COSTLY.contains(&&*format!("{switch} {}", value.name)) {
                    continue;
                }
                let mut setup = Setup::of(entry);
                setup.settings.set(switch, value.name).expect("the switch has this value");
                let (from, question) = usual(&setup);
                let mut survey = Survey::new(from, question, &Chosen::default());
                while survey.is_searching() && survey.breaches().next().is_none() {
                    if let Some(finding) = survey.search_on() {
                        survey.add(finding);
                        survey.begin_next();
                    }
                }
                if survey.breaches().next().is_none() {
                    missed.push((entry.id, switch, value.name));
                }
            }
        }
        assert_eq!(missed, []);
    }

    #[test]
    fn a_workload_breaks_its_law_only_with_its_mistake() {
        for workload in WORKLOADS.iter().filter(|it| !it.mistake.is_empty()) {
            let entry = catalog::all().find(|it| it.id == workload.protocol).expect("it exists");
            let (switch, value) = workload.mistake.split_once(' ').expect("a switch and its value");
            let values =
                entry.knobs.switches.iter().find(|it| it.name == switch).expect("it exists").values;
            // With `off`, the part of the protocol that the mistake is in would not run at all.
            let cures = values.iter().filter(|it| !it.is_mistake).map(|it| it.name);
            let cure =
                cures.min_by_key(|name| ["off", "fixed"].contains(name)).expect("it has a cure");
            for (value, breaks) in [(value, true), (cure, false)] {
                let mut setup = Setup::of(entry);
                setup.settings.set(switch, value).expect("the switch has this value");
                let search = workload.search(&setup, &usual(&setup).1, &Chosen::default());
                let (from, question) = search.expect("the opening can be played");
                let outcome = explore(&from, &question).raising_limits().finish().outcome;
                assert_eq!(outcome != Outcome::Holds, breaks, "{} {switch} {value}", entry.id);
            }
        }
    }
}
