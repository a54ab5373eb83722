//! Plans the searches that attack one fix. The searches that are closest to the lesson's own faults come first.

use std::rc::Rc;

use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::Formation;
use faultline_arenas::gateway::MOST_ASKS;
use faultline_arenas::ledger::Law;
use faultline_arenas::lock::workload::ASK_AGAIN;
use faultline_arenas::settings::{Range, Setting, Value};
use faultline_kernel::{NodeId, Seed, Span};

use super::{FurtherSearch, faults, laws, same_run, wider};
use crate::catalog::Setup;
use crate::explore::{
    Bounds, Fault, Faults, Question, Team, Timeouts, Way, after_script, at_the_start,
    tries_any_time, with_second_click,
};
use crate::script::fix_it::{AllowedFaults, FixIt, Remains};
use crate::{Script, Timeline};

/// The memory limit of a search: what browsers give a page without asking. The command line uses the same limit, so
/// that it gives the same answers.
const MOST_BYTES: u64 = 512 << 20;

/// A fix, with the laws and bounds under which it is judged.
pub(super) struct Case {
    pub(super) lesson: Script,
    pub(super) fix_it: FixIt,
    pub(super) setup: Setup,
    pub(super) harder: bool,
    /// The lesson's run without the fix.
    pub(super) original: Timeline,
    /// The run that the searches start from.
    pub(super) from: Rc<Timeline>,
    /// The bounds of the whole attack.
    pub(super) bounds: Bounds,
    /// The laws that the fix must keep, with the lesson's goal first. Omits those that another lesson deals with.
    pub(super) laws: Vec<Law>,
}

pub(super) struct Search {
    pub(super) from: Rc<Timeline>,
    pub(super) question: Question,
    pub(super) role: SearchRole,
}

/// What a breach means that a [`Search`] finds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum SearchRole {
    /// The attack, narrowed to the lesson's own goal and faults. A later search covers all of its runs.
    Preview,
    /// The attack. A breach refutes the fix.
    Attack,
    /// The problem of another lesson, with that lesson's id.
    Remains(String),
    /// A breach is recorded, and the searches go on without its law.
    Further(FurtherSearch),
}

/// Returns the faults that a fix must survive. `harder` allows one more fault, and all kinds of faults on all nodes.
pub(crate) fn allowed(fix_it: &FixIt, harder: bool) -> AllowedFaults {
    let own = &fix_it.attack.faults;
    if harder {
        AllowedFaults {
            most: own.most.saturating_add(1),
            kinds: Fault::ALL.into(),
            victims: Vec::new(),
        }
    } else {
        own.clone()
    }
}

impl Case {
    pub(super) fn new(lesson: &Script, fix_it: &FixIt, setup: &Setup, harder: bool) -> Case {
        let original = lesson.play().timeline;
        let from = start(lesson, fix_it, &under_attack(lesson, fix_it, setup));
        let bounds = bounds(&allowed(fix_it, harder), &original, &from);
        let is_left = |remains: &Remains, law: Law| {
            remains.law == law
                && !laws::is_of_gaps(law)
                && remains.faults.as_ref().is_none_or(|faults| *faults == fix_it.attack.faults)
        };
        let mut laws = laws::judged(fix_it.goal.law, setup);
        let goal = laws[0];
        laws.retain(|law| {
            *law == goal || !fix_it.remains.iter().any(|remains| is_left(remains, *law))
        });
        let (lesson, fix_it, setup) = (lesson.clone(), fix_it.clone(), setup.clone());
        Case { lesson, fix_it, setup, harder, original, from, bounds, laws }
    }

    pub(super) fn searches(&self) -> Vec<Search> {
        let never = wider::never(&self.laws);
        let in_the_end: Vec<Law> =
            self.laws.iter().copied().filter(|law| law.is_of_the_end).collect();
        let attack = |from: &Rc<Timeline>, bounds, laws: &[Law]| {
            Search::new(from, bounds, laws, SearchRole::Attack)
        };
        let starts = [Rc::clone(&self.from)].into_iter().chain(self.with_a_patient_gateway());
        let safety = starts.map(|from| attack(&from, self.bounds.clone(), &never));
        let endings =
            self.end_bounds().into_iter().map(|bounds| attack(&self.from, bounds, &in_the_end));
        let whole: Vec<Search> = safety.chain(endings).collect();

        let on_the_subject = whole.iter().filter_map(|search| self.on_the_subject(search));
        let mut searches: Vec<Search> = on_the_subject.collect();
        searches.extend(whole);
        searches.extend(self.fix_it.remains.iter().map(|remains| self.search_for(remains)));
        searches
    }

    /// Narrows a search to the goal, and to the lesson's own faults and victims.
    fn on_the_subject(&self, Search { from, question, .. }: &Search) -> Option<Search> {
        let goal = question.laws.first().filter(|law| **law == self.laws[0])?;
        let bounds = faults::like_those_of(&self.original, &question.bounds, &from.world().names());
        Some(Search::new(from, bounds, &[*goal], SearchRole::Preview))
    }

    fn search_for(&self, Remains { lesson, law, faults }: &Remains) -> Search {
        let own = |faults| bounds(faults, &self.original, &self.from);
        let bounds = faults.as_ref().map_or_else(|| self.bounds.clone(), own);
        let role = SearchRole::Remains(lesson.clone());
        Search::new(&self.from, bounds, &[laws::fitted(*law, &self.setup)], role)
    }

    /// Returns the bounds of each liveness search. They are narrower than the attack, because no fix can guarantee a
    /// result for every payment under all faults.
    pub(super) fn end_bounds(&self) -> Vec<Bounds> {
        if !self.laws.iter().any(|law| law.is_of_the_end) {
            return Vec::new();
        }
        let attack = &self.fix_it.attack;
        let crash = AllowedFaults { most: 1, kinds: vec![Fault::Crash], ..attack.faults.clone() };
        let blocking = attack.blocking.then(|| bounds(&crash, &self.original, &self.from));
        let others = Some(self.bounds.leaving_others(&Team::of(&self.from)));
        let others = others.filter(|others| {
            blocking.as_ref().is_none_or(|crash| others.faults != Faults::NONE && others != crash)
        });
        blocking.into_iter().chain(others).collect()
    }

    /// Returns an extra starting point whose gateway is still retrying when the fix's longer time-out ends, if one is
    /// needed. A gateway that has already given up would hide the damage.
    fn with_a_patient_gateway(&self) -> Option<Rc<Timeline>> {
        let mut setup = self.from.setup().clone();
        // Every arena's gateway has this setting, with the same name and the same maximum.
        let (Value::Time(patience), Range::Time { most, .. }) =
            (setup.settings.get(ASK_AGAIN.name)?, ASK_AGAIN.range)
        else {
            return None;
        };
        let longest = self.setup.longest_timeout();
        let enough = Span::us(longest.as_us() / u64::from(MOST_ASKS / 2)).min(most);
        if longest <= self.lesson.setup.longest_timeout() || enough <= patience {
            return None;
        }
        setup.settings.set(ASK_AGAIN.name, &enough.to_string()).ok()?;
        Some(start(&self.lesson, &self.fix_it, &setup))
    }

    pub(super) fn opening(&self) -> usize {
        self.fix_it.attack.after.unwrap_or(0) as usize
    }
}

impl Search {
    pub(super) fn new(
        from: &Rc<Timeline>,
        mut bounds: Bounds,
        laws: &[Law],
        role: SearchRole,
    ) -> Search {
        bounds.way = bounds.way.min(Way::Timed { faults: bounds.faults.total() });
        let mut question = Question::new(bounds, laws);
        question.limits.bytes = MOST_BYTES;
        Search { from: Rc::clone(from), question, role }
    }
}

/// Lists the settings of `setup` that differ from those of `other`.
pub(super) fn differences(setup: &Setup, other: &Setup) -> Vec<Setting> {
    setup
        .settings
        .iter()
        .filter(|setting| other.settings.get(setting.name) != Some(setting.value))
        .collect()
}

/// Applies the attack's settings, except where they would undo the fix.
fn under_attack(lesson: &Script, fix_it: &FixIt, fix: &Setup) -> Setup {
    let mut setup = fix_it.attack.setup(fix);
    for Setting { name, value, .. } in differences(fix, &lesson.setup.under(fix.entry)) {
        // This cannot fail: the value comes from the same protocol.
        let _ = setup.settings.set(name, &value.to_string());
    }
    setup
}

fn start(lesson: &Script, fix_it: &FixIt, setup: &Setup) -> Rc<Timeline> {
    let way = Way::Timed { faults: 0 };
    let opened = fix_it.attack.after.and_then(|steps| {
        let mut run = same_run(lesson, &Setup { seed: Seed::Least, ..setup.clone() });
        run.seek(steps as usize);
        after_script(&Script::of(&run, ""), way).ok()
    });
    let from = opened.unwrap_or_else(|| at_the_start(setup, way));
    // If the lesson repeats a request, the search may repeat it at any moment.
    let clicks = lesson.play().timeline.has_second_click() && !from.has_second_click();
    Rc::new(clicks.then(|| with_second_click(from.clone())).flatten().unwrap_or(from))
}

/// Builds the bounds of a search that starts at `from`. Nodes that do not exist in the lesson's run, `original`, may always
/// fail, except one that stands for a whole cluster.
fn bounds(allowed: &AllowedFaults, original: &Timeline, from: &Timeline) -> Bounds {
    let (known, names) = (original.world().names(), from.world().names());
    let is_cluster = |node: &NodeId| {
        from.setup().entry.descriptor().formation == Formation::Cluster
            && from.world().machines()[node.index()] == Machine::Server
    };
    let is_victim = |node: &NodeId| {
        let name = &names[node.index()];
        allowed.victims.contains(name) || !known.contains(name) && !is_cluster(node)
    };
    let victims = from.world().world().node_ids().filter(is_victim);
    Bounds {
        faults: allowed
            .kinds
            .iter()
            .fold(Faults::NONE, |faults, kind| faults.with(*kind, allowed.most)),
        victims: (!allowed.victims.is_empty()).then(|| victims.collect()),
        within: Bounds::outlasting(from.setup()).max(faults::last_change(original)),
        any_time: tries_any_time(from),
        ..Bounds::timed(allowed.most)
    }
}
