//! The searches that follow a mistake's own attack. What they find does not refute a fix, but its verdict says it.
//!
//! They run first on the design with its other mistakes corrected, so that those can neither hide a weakness of the
//! fix nor count against it. Then they run on the user's result as it is, to see what remains.

use std::rc::Rc;

use faultline_arenas::descriptor::Workload;
use faultline_arenas::ledger::Law;
use faultline_arenas::settings::Value;
use faultline_kernel::Span;

use super::plan::{Case, Search, SearchRole};
use super::{FurtherSearch, laws};
use crate::Timeline;
use crate::catalog::Setup;
use crate::explore::{
    Bounds, Chosen, Question, Team, Way, at_the_start, for_good, search_for, tries_any_time,
    with_second_click,
};

/// The period for a second click and its fault. Every pair of moments is tried, so a longer one costs minutes. During a
/// longer fault, the gateway's own retry reaches a second worker anyway.
const CLICK_WITHIN: Span = Span::s(10);

impl FurtherSearch {
    /// Returns the work after which the search gives up, in cached steps. The search of the user's result gets less,
    /// as their load can be of any size.
    pub(super) fn most_work(self) -> u64 {
        if self == FurtherSearch::WithOtherMistakes { 3_000_000 } else { 60_000_000 }
    }
}

impl Case {
    /// Plans the wider searches of a fixed setup: `sound` without the other mistakes, and `actual` with them.
    /// `fixed` names the settings that no workload may change.
    pub(super) fn wider_searches(
        &self,
        sound: &Setup,
        actual: &Setup,
        fixed: &[String],
    ) -> Vec<Search> {
        let [alone, with_others] =
            [FurtherSearch::Wider, FurtherSearch::WithOtherMistakes].map(SearchRole::Further);
        let from = Rc::new(at_the_start(sound, Way::Timed { faults: 0 }));
        let mut searches = self.under_one_fault(&from, alone.clone());
        if let Some(clicked) = with_second_click(Timeline::clone(&from)) {
            searches.extend(self.under_one_fault(&Rc::new(clicked), alone.clone()));
        }
        let listed = Vec::from_iter(listed_for(sound));
        searches
            .extend(listed.iter().filter_map(|it| listed_search(it, sound, fixed, alone.clone())));
        if actual != sound {
            let from = Rc::new(at_the_start(actual, Way::Timed { faults: 0 }));
            searches.extend(self.under_one_fault(&from, with_others.clone()));
            let further = listed_for(actual).filter(|workload| !listed.contains(workload));
            searches.extend(
                further.filter_map(|it| listed_search(it, actual, fixed, with_others.clone())),
            );
        }
        searches
    }

    /// Plans one fault of any kind: safety under all of them, and settlement where progress is possible.
    fn under_one_fault(&self, from: &Rc<Timeline>, role: SearchRole) -> Vec<Search> {
        let is_clicked = from.awaits_second_click();
        let bounds = Bounds {
            within: if is_clicked { CLICK_WITHIN } else { Bounds::outlasting(from.setup()) },
            any_time: tries_any_time(from),
            ..Bounds::timed(1)
        };
        let mut judged = laws::judged(self.fix_it.goal.law, from.setup());
        judged.retain(|law| from.world().laws().contains(law));
        // `explore` reports two holders even if they cost nothing, and a verdict must not contradict it.
        let holders = Law::AT_MOST_ONE_HOLDER;
        if from.world().laws().contains(&holders) && !judged.contains(&holders) && !is_clicked {
            judged.push(holders);
        }
        let settled = bounds.leaving_others(&Team::of(from));
        let in_the_end = Vec::from_iter(judged.iter().copied().filter(|law| law.is_of_the_end));
        // Settlement comes first, or a database that stays down would hide an easier way to lose the same payment.
        let searches = [(settled, in_the_end), (bounds, never(&judged))].into_iter();
        let searches =
            searches.map(|(bounds, laws)| Search::new(from, bounds, &laws, role.clone()));
        searches.filter(|search| !search.question.laws.is_empty()).collect()
    }
}

/// Narrows laws to what must never happen: the safety laws, and the loss of money for good.
pub(super) fn never(laws: &[Law]) -> Vec<Law> {
    laws.iter()
        .filter_map(|law| if law.is_of_the_end { for_good(*law) } else { Some(*law) })
        .collect()
}

/// Lists the protocol's workloads whose setting `setup` has.
fn listed_for(setup: &Setup) -> impl Iterator<Item = &'static Workload> {
    setup.entry.descriptor().workloads.iter().filter(|workload| {
        workload.mistake.is_empty()
            || setup.settings.iter().any(|it| it.to_string() == workload.mistake)
    })
}

/// Plans the search of a workload, with its own start, faults and victims.
///
/// The workload may change the load, but not the design: it flips no switch, and turns on no time that is off. An earlier
/// fix may have set either, and nothing shows that if it has set the default.
pub(super) fn listed_search(
    workload: &Workload,
    setup: &Setup,
    fixed: &[String],
    role: SearchRole,
) -> Option<Search> {
    let bounds = Bounds { within: Bounds::outlasting(setup), ..Bounds::timed(1) };
    let design = setup
        .settings
        .iter()
        .filter(|setting| matches!(setting.value, Value::Choice(_) | Value::Time(Span::ZERO)));
    let settings = design.map(|setting| setting.name.into()).chain(fixed.to_vec()).collect();
    let chosen = Chosen { settings, ..Chosen::default() };
    let (from, question) =
        search_for(workload, setup, &Question::new(bounds, &[workload.law]), &chosen)?;
    let law = laws::fitted(workload.law, from.setup());
    Some(Search::new(&Rc::new(from), question.bounds, &[law], role))
}

impl Search {
    /// Tells whether this search tries every run of `other`, for every law of `other` that it has too.
    pub(super) fn covers(&self, other: &Search) -> bool {
        let (own, theirs) = (&self.question.bounds, &other.question.bounds);
        let start = |from: &Timeline| (from.fingerprint(), from.awaits_second_click());
        matches!(self.role, SearchRole::Attack | SearchRole::Further(_))
            && self.from.setup() == other.from.setup()
            && start(&self.from) == start(&other.from)
            && theirs.is_within(own)
            && theirs.within <= own.within
            && other
                .from
                .world()
                .world()
                .node_ids()
                .all(|node| own.may_suffer(node) || !theirs.may_suffer(node))
            && self.question.laws[0].is_of_the_end == other.question.laws[0].is_of_the_end
    }
}
