//! Searches for a mistake that the default search misses, using the [`Workload`] that the protocol declares for it.

use faultline_arenas::descriptor::Workload;
use faultline_arenas::settings::Setting;
use faultline_kernel::NodeId;

use super::bounds::BudgetCost;
use super::{Bounds, Chosen, Faults, Question, Way, after_script, at_the_start, tries_any_time};
use crate::Script;
use crate::catalog::Setup;
use crate::run::timeline::Timeline;

/// A known design mistake that is present in a setup.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The setting that causes the mistake, or `None` if the protocol has the flaw under all settings.
    pub setting: Option<Setting>,
    pub breaks_a_law: bool,
    pub(crate) workload: Option<&'static Workload>,
}

impl Mistake {
    pub fn all_in(setup: &Setup) -> impl Iterator<Item = Mistake> {
        let descriptor = setup.entry.descriptor();
        let workload =
            |name: &str| descriptor.workloads.iter().find(|workload| workload.mistake == name);
        let settings = setup.settings.iter().filter(|setting| setup.is_mistake(setting)).map(Some);
        settings.chain(workload("").map(|_| None)).map(move |setting| {
            let name = setting.map(|it| it.to_string()).unwrap_or_default();
            let is_made_up_for =
                setting.and_then(|mistake| setup.settings.making_up_for(mistake)).is_some();
            Mistake {
                setting,
                breaks_a_law: !is_made_up_for && !descriptor.only_costly.contains(&&*name),
                workload: workload(&name),
            }
        })
    }
}

/// Returns the starting run and the question that expose a workload's mistake. Returns `None` if they conflict with the
/// user's choices, or if the workload cannot be set up.
pub(crate) fn search_for(
    workload: &Workload,
    setup: &Setup,
    asked: &Question,
    chosen: &Chosen,
) -> Option<(Timeline, Question)> {
    let (changed, mut setup) = (setup.settings.changed(), setup.clone());
    for (name, value) in workload.settings.iter().filter_map(|it| it.split_once(' ')) {
        if !changed.iter().any(|it| it.name == name) && !chosen.settings.iter().any(|it| it == name)
        {
            setup.settings.set(name, value).ok()?;
        }
    }
    let faults =
        workload.faults.iter().fold(Faults::NONE, |all, one| all.and(BudgetCost::Fault(*one)));
    let way = Way::Timed { faults: faults.total() };
    let from = if workload.opening.is_empty() {
        at_the_start(&setup, way)
    } else {
        let text = format!("run {}/{}\n{}", setup.entry.arena.id, setup.entry.id, workload.opening);
        after_script(&Script::parse_in(&text, &setup).ok()?, way).ok()?
    };
    let names = from.world().names();
    let is_victim = |id: &NodeId| {
        (workload.victims.is_empty() || workload.victims.contains(&&*names[id.index()]))
            && asked.bounds.may_suffer(*id)
    };
    let victims: Vec<NodeId> = from.world().world().node_ids().filter(is_victim).collect();
    let bounds = Bounds {
        way,
        faults,
        victims: (victims.len() < names.len()).then_some(victims),
        within: asked.bounds.within.max(Bounds::outlasting(&setup)),
        any_time: workload.opening.is_empty() && tries_any_time(&from),
        ..asked.bounds
    };
    let is_allowed =
        !chosen.faults || (workload.opening.is_empty() && bounds.is_within(&asked.bounds));
    let question = Question { bounds, laws: vec![workload.law], ..asked.clone() };
    (is_allowed && !chosen.start && asked.laws.contains(&workload.law)).then_some((from, question))
}

impl Bounds {
    /// Tells whether `other` allows all the faults of these timed bounds.
    pub(crate) fn is_within(&self, other: &Bounds) -> bool {
        matches!(other.way, Way::Timed { .. })
            && self.way <= other.way
            && self.faults.kinds().all(|kind| self.faults.of(kind) <= other.faults.of(kind))
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use faultline_tiers::sweep;

    use super::*;
    use crate::catalog;
    use crate::explore::{Outcome, SearchPlan, explore};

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
        for entry in sweep(catalog::all()) {
            let switches = entry.knobs.switches.iter();
            let values = switches.flat_map(|it| it.values.iter().map(|value| (it.name, value)));
            for (switch, value) in values.filter(|(_, value)| value.is_mistake) {
                if entry.descriptor().only_costly.contains(&&*format!("{switch} {}", value.name)) {
                    continue;
                }
                let mut setup = Setup::of(entry);
                setup.settings.set(switch, value.name).expect("the switch has this value");
                let (from, question) = usual(&setup);
                let mut survey = SearchPlan::new(from, question, &Chosen::default());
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
        let workloads = catalog::all().flat_map(|entry| {
            entry.descriptor().workloads.iter().map(move |workload| (entry, workload))
        });
        for (entry, workload) in
            sweep(workloads.filter(|(_, workload)| !workload.mistake.is_empty()))
        {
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
                let search = search_for(workload, &setup, &usual(&setup).1, &Chosen::default());
                let (from, question) = search.expect("the opening can be played");
                let outcome = explore(&from, &question).raising_limits().finish().outcome;
                assert_eq!(outcome != Outcome::Holds, breaks, "{} {switch} {value}", entry.id);
            }
        }
    }
}
