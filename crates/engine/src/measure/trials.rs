//! Runs every protocol of an arena under the same faults, and reports what becomes of the
//! customer's money.
//!
//! A fault waits for an event (`when worker-a acquires …`), so it hits every protocol at the same
//! point. A protocol without servers skips the trials that need one.

use faultline_arenas::Role;
use faultline_arenas::ledger::{Law, Payment, Settlement};
use faultline_arenas::settings::{Setting, Settings};
use faultline_arenas::trial::Trial;
use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

use crate::catalog::{self, Arena, Entry, Setup};
use crate::script::Script;
use crate::{Timeline, Until};

/// The step limit of a trial. A run that reaches it is stuck, as the longest run that ends takes only hundreds of
/// steps.
const MOST_STEPS: usize = 5_000;

pub(super) const GATEWAY: NodeId = NodeId(0);

/// A protocol to test, with its default settings or with some switches changed.
#[derive(Clone, Debug)]
pub struct Candidate {
    pub entry: &'static Entry,
    /// The switches that differ from their defaults.
    pub set: Vec<Setting>,
}

/// Lists the setups to test for each protocol of `arena`. First come the defaults. Next, the cure that hides other
/// mistakes is switched off, if the protocol has it. Then each other mistake is tried, with that cure still off.
pub fn candidates(arena: &'static Arena) -> Vec<Candidate> {
    let of = |entry: &'static Entry| {
        let mistakes = entry.knobs.switches.iter().filter_map(|it| Some(it.at(it.mistake()?)));
        let (bare, others): (Vec<_>, Vec<_>) =
            mistakes.partition(|it| Some(it.name) == arena.trials.hides);
        let alone =
            others.into_iter().map(|mistake| bare.iter().copied().chain([mistake]).collect());
        let sets = [Vec::new()].into_iter().chain((!bare.is_empty()).then(|| bare.clone()));
        sets.chain(alone.collect::<Vec<_>>()).map(move |set| Candidate { entry, set })
    };
    let of_arena =
        catalog::all().filter(|entry| entry.arena == arena && !entry.arena.trials.all.is_empty());
    // Skip protocols that run a user's program: they have no recommended setup.
    of_arena.filter(|entry| !entry.knobs.run_programs()).flat_map(of).collect()
}

/// Lists the setups whose costs are compared: the protocol's defaults, and each setting that changes only the cost. The
/// list is empty if `candidate` has changed settings, or if its arena measures no costs.
pub fn comparable(candidate: &Candidate) -> Vec<Candidate> {
    let Candidate { entry, set } = candidate;
    if !set.is_empty() {
        return Vec::new();
    }
    let Some(costs) = &entry.arena.trials.costs else { return Vec::new() };
    let varies = entry.knobs.switches.iter().filter(|it| costs.varies.contains(&it.name));
    let others =
        varies.flat_map(|switch| switch.values[1..].iter().map(|value| vec![switch.at(value)]));
    [Vec::new()].into_iter().chain(others).map(|set| Candidate { entry, set }).collect()
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Fate {
    /// Every law of the trials holds, and the customer has an answer.
    Good,
    Broken,
    /// The customer never had an answer, or some bank waits for ever.
    Stuck,
}

impl Fate {
    pub const fn name(self) -> &'static str {
        match self {
            Fate::Good => "good",
            Fate::Broken => "broken",
            Fate::Stuck => "stuck",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ending {
    pub fate: Fate,
    /// The most serious safety law that was broken.
    pub broken: Option<Law>,
    pub payment: Payment,
    pub script: String,
    /// The step to look at: where a law broke, or the last.
    pub step: usize,
}

impl Candidate {
    /// Lists the assumptions that this candidate's good results depend on.
    pub fn assumptions(&self) -> Vec<Text> {
        let mut settings = Settings::defaults(self.entry.knobs);
        for Setting { name, value, .. } in &self.set {
            // This cannot fail: the value comes from the same protocol.
            let _ = settings.set(name, &value.to_string());
        }
        self.entry.assumptions(&settings)
    }

    /// Runs `trial` on this candidate. Returns `None` if the protocol has nothing that the trial's fault could hit.
    pub fn put_to(&self, trial: &Trial) -> Option<Ending> {
        let rules = self.fill(trial.rules)?;
        let trials = self.entry.arena.trials;
        let (script, run) = self.run(trials.script, &rules)?;
        let broken_at = |law: &Law| Some((*law, run.index().broken_at(*law)?));
        let broken = trials.laws.iter().find_map(broken_at);
        let ends = |law: &&Law| law.is_of_the_end;
        let unsettled = self.entry.arena.laws.iter().find(ends);
        let unsettled = unsettled.and_then(|law| run.index().broken_at(*law));
        let fate = match (broken, unsettled) {
            (Some(_), _) => Fate::Broken,
            (None, Some(_)) => Fate::Stuck,
            (None, None) if run.has_unanswered_customer() => Fate::Stuck,
            (None, None) => Fate::Good,
        };
        let first = run.index().breaks().iter().map(|(_, step)| *step).min();
        let step = broken.map(|(_, step)| step).or(first).map_or(run.len(), |step| step as usize);
        let broken = broken.map(|(law, _)| law);
        let payments = run.world().books().payments;
        let is_bad = |payment: &&Payment| (self.entry.arena.outcome)(payment).is_bad;
        let given_up = payments.iter().find(|payment| payment.settlement == Settlement::GivenUp);
        let payment = payments.iter().find(is_bad).or(given_up).or(payments.first())?.clone();
        Some(Ending { fate, broken, payment, script: script.to_string(), step })
    }

    /// Replaces placeholders such as `{server}` in `rules` with node names. Returns `None` if there is no such node.
    fn fill(&self, rules: &str) -> Option<String> {
        let mut filled = rules.to_owned();
        let servers = self.servers();
        for (word, name) in [("{server}", servers.first()), ("{next}", servers.get(1))] {
            if filled.contains(word) {
                filled = filled.replace(word, name?);
            }
        }
        if filled.contains("{partner}") {
            let rival = || self.is_among_workers().then_some("worker-b");
            filled =
                filled.replace("{partner}", servers.first().map(String::as_str).or_else(rival)?);
        }
        if filled.contains("{others}") {
            let names = Setup::of(self.entry).open().names();
            let others = names.iter().filter(|name| !filled.split(' ').any(|word| word == *name));
            return Some(others.map(|other| filled.replace("{others}", other) + "\n").collect());
        }
        Some(filled)
    }

    fn servers(&self) -> Vec<String> {
        let world = Setup::of(self.entry).open();
        let names = world.names();
        let servers = world.nodes_as(Role::Server).into_iter();
        servers.filter_map(|id| names.get(id.index()).cloned()).collect()
    }

    /// Returns whether the workers send messages to each other.
    fn is_among_workers(&self) -> bool {
        let Some((_, run)) = self.run(self.plain(), "") else { return false };
        let works = |node| run.world().role(node) == Some(Role::Worker);
        run.index().messages().iter().any(|message| works(message.from) && works(message.to))
    }

    /// Returns the customer's requests from the arena's trial script, without the settings before them.
    pub(super) fn plain(&self) -> &'static str {
        let script = self.entry.arena.trials.script;
        script.find("at 0s").map_or(script, |at| &script[at..])
    }

    /// Builds a script from this candidate, `settings` and `rule`, and plays it until nothing more happens.
    pub(super) fn run(&self, settings: &str, rule: &str) -> Option<(Script, Timeline)> {
        let id = format!("{}/{}", self.entry.arena.id, self.entry.id);
        let set: String = self.set.iter().map(|setting| format!("set {setting}\n")).collect();
        let text = format!("run {id}\n{set}{settings}{rule}\n");
        let script = Script::parse_with(&text, &[self.entry]).ok()?;
        let mut run = script.timeline();
        run.limit(MOST_STEPS);
        // Ignore the error: an endless run is judged at the step limit.
        let _ = run.play(Until::Quiet);
        Some((script, run))
    }
}
