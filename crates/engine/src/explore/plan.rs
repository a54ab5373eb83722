//! Plans the searches for one answer: those that the user asked for, and the follow-up searches.
//!
//! - If a law breaks, the other laws get a search of limited size, so that the answer can say what is still safe.
//! - If no law breaks although a setting is a known mistake, the search uses the [workload](super::workloads) that
//!   exposes the mistake.
//! - Liveness is checked only under crashes that other nodes can make up for. Each remaining node is then crashed in a
//!   search of its own, so that the answer can say whose crash blocks progress or [loses money](super::loss). A block
//!   does not count as a failure of the protocol, but a loss does.

use std::collections::VecDeque;
use std::rc::Rc;

use faultline_arenas::Role;
use faultline_arenas::ledger::{Claimed, Fact, Law, Score, settled};
use faultline_checker::Why;
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Span};

use super::loss::for_good;
use super::workloads::{Mistake, search_for};
use super::{
    Answer, Bounds, CutOff, Exploration, Fault, Faults, Found, Outcome, Progress, Question,
    SearchOptions, Team, Way, explore_past_gaps, explore_with,
};
use crate::catalog::Setup;
use crate::run::timeline::Timeline;

/// The maximum number of states in a follow-up search: first for a timed search, then for an asynchronous one.
const CHEAP: [u32; 2] = [1_000_000, 30_000];
/// The maximum work of a timed search after a law has broken, in cached steps. It takes a few seconds. A limit on the
/// number of states is not enough, because each state of a broken protocol may grow without bound.
const AFTER_A_BREACH: u64 = 20_000_000;

/// The parts of a question that the user has set explicitly. A search plan keeps these, and may choose the others.
#[derive(Clone, Debug, Default)]
pub struct Chosen {
    pub laws: bool,
    /// Whether the user chose the number of faults, their kinds, or the nodes that suffer them.
    pub faults: bool,
    pub under_way: bool,
    /// Whether the search begins after a script.
    pub start: bool,
    /// The settings that the user named, including those set to their default values.
    pub settings: Vec<String>,
    pub options: SearchOptions,
}

impl Chosen {
    /// Tells whether the user has named a setting, or changed it in `setup`.
    pub(crate) fn has(&self, setup: &Setup, setting: &str) -> bool {
        self.settings.iter().any(|it| it == setting)
            || setup.settings.changed().iter().any(|it| it.name == setting)
    }
}

/// The reason for a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Asked,
    /// A search of the remaining laws after one law has broken.
    Rest,
    /// A search under the workload that shows this mistake.
    Mistake(Mistake),
    /// A repetition of the search under harsher conditions. `after` describes what happens before the search begins.
    World {
        after: Option<Text>,
    },
    /// A check whether a single fault of this kind also breaks a law that is already known to break.
    Alone(Fault),
    /// A search in which the only fault is a crash of `node`.
    Outage {
        node: NodeId,
        leaves: OutageHarm,
    },
}

/// The harm that the search of an outage looks for. The worst is searched first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutageHarm {
    MoneyLost,
    BankInDoubt,
    PaymentOpen,
}

/// One search of a search plan.
#[derive(Clone)]
pub struct PlannedSearch {
    pub purpose: Purpose,
    pub question: Question,
    pub from: Rc<Timeline>,
}

impl PlannedSearch {
    /// Limits the number of states, for a follow-up search that the user did not ask for.
    pub(crate) fn limit_to_cheap(&mut self) {
        let Question { bounds, limits, .. } = &mut self.question;
        let most = CHEAP[usize::from(matches!(bounds.way, Way::Asynchronous { .. }))];
        limits.states = limits.states.min(most);
    }
}

/// A search that has ended, with its answer.
pub struct Finding {
    pub part: PlannedSearch,
    pub(crate) answer: Answer,
    pub cut_off: CutOff,
    /// See [`SearchOptions::deadline`].
    pub deadline: Option<Span>,
    /// Whether the counterexample is an artefact of the simulation, and so does not count as a breach.
    pub(crate) is_artefact: bool,
    /// All laws that the counterexample breaks. The list is filled only for a search under a different workload or
    /// harsher conditions, which the searches for the other laws do not cover.
    pub(crate) also_breaks: Vec<Law>,
}

impl Finding {
    pub fn found(&self) -> Option<&Found> {
        if let Outcome::Broken(found) = &self.answer.outcome { Some(found) } else { None }
    }

    /// Tells whether the search found an outage that loses money permanently.
    pub(crate) fn is_loss(&self) -> bool {
        matches!(self.part.purpose, Purpose::Outage { leaves: OutageHarm::MoneyLost, .. })
            && self.found().is_some()
    }

    /// Tells whether this finding counts towards the overall verdict.
    pub(crate) fn decides(&self) -> bool {
        matches!(self.part.purpose, Purpose::Asked | Purpose::Mistake(_) | Purpose::World { .. })
    }
}

pub struct SearchPlan {
    pub from: Rc<Timeline>,
    /// The user's question, with all its laws together.
    pub question: Question,
    /// The searches that have ended, in order.
    pub findings: Vec<Finding>,
    /// The searches that have not begun.
    pub planned: VecDeque<PlannedSearch>,
    pub(crate) chosen: Chosen,
    /// Whether later searches continue when a program reaches code that is not simulated. It is set once such code has
    /// been found.
    pub(crate) passes_gaps: bool,
    current: Option<(PlannedSearch, Exploration)>,
    is_stopped: bool,
}

impl SearchPlan {
    pub fn new(from: Timeline, mut question: Question, chosen: &Chosen) -> SearchPlan {
        if let Some(deadline) = chosen.options.deadline(&from, &question.bounds) {
            question.bounds.within = deadline;
        }
        let from = Rc::new(from);
        let asked = if chosen.laws {
            vec![question.clone()]
        } else if chosen.options.faults_end {
            question.clone().split(question.bounds.clone())
        } else {
            question.clone().in_turn(&Team::of(&from))
        };
        let part =
            |question| PlannedSearch { purpose: Purpose::Asked, question, from: Rc::clone(&from) };
        let mut planned: VecDeque<PlannedSearch> = asked.into_iter().map(part).collect();
        let outages =
            if chosen.laws { None } else { planned.back().map(|last| outages(last, &question)) };
        for mistake in Mistake::all_in(from.setup()) {
            let search =
                mistake.workload.and_then(|it| search_for(it, from.setup(), &question, chosen));
            if let Some((from, question)) = search {
                planned.push_back(PlannedSearch {
                    purpose: Purpose::Mistake(mistake),
                    question,
                    from: from.into(),
                });
            }
        }
        planned.extend(outages.into_iter().flatten());
        let mut survey = SearchPlan {
            from,
            question,
            findings: Vec::new(),
            planned,
            current: None,
            passes_gaps: false,
            chosen: chosen.clone(),
            is_stopped: false,
        };
        survey.begin_next();
        survey
    }

    /// Also plans one crash of each node that the running liveness search exempts from crashes.
    pub fn with_outages(mut self) -> SearchPlan {
        if let Some((asked, _)) =
            self.current.as_ref().filter(|it| it.0.question.laws[0].is_of_the_end)
        {
            let bounds = Bounds { victims: None, ..asked.question.bounds.clone() };
            let all = Question { bounds: bounds.with(Fault::Crash, 1), ..asked.question.clone() };
            self.planned.extend(outages(asked, &all));
        }
        self
    }

    /// Returns the time within which every fault ends. `None` if faults need not end.
    pub fn deadline(&self) -> Option<Span> {
        self.chosen.options.faults_end.then_some(self.question.bounds.within)
    }

    /// Begins the next planned search, unless one is running.
    pub(crate) fn begin_next(&mut self) {
        if self.is_searching() {
            return;
        }
        let explore = if self.passes_gaps { explore_past_gaps } else { explore_with };
        self.current = self.planned.pop_front().map(|part| {
            let mut search = explore(&part.from, &part.question, self.chosen.options);
            if matches!(part.purpose, Purpose::Rest | Purpose::Alone(_)) {
                search.limit_work(AFTER_A_BREACH);
            }
            (part, if self.chosen.under_way { search } else { search.raising_limits() })
        });
    }

    pub(crate) fn is_searching(&self) -> bool {
        self.current.is_some()
    }

    /// Does a short slice of the running search. If the search ends, returns its finding for [`SearchPlan::add`].
    pub(crate) fn search_on(&mut self) -> Option<Finding> {
        let (_, search) = self.current.as_mut()?;
        if search.go_on() { None } else { self.end_current() }
    }

    /// Ends the running search with what is known so far, and returns its finding for [`SearchPlan::add`].
    pub(crate) fn interrupt(&mut self) -> Option<Finding> {
        self.is_stopped |= self.is_searching();
        self.end_current()
    }

    fn end_current(&mut self) -> Option<Finding> {
        let (part, search) = self.current.take()?;
        let answer = search.answer();
        let deadline = self.chosen.options.deadline(&part.from, &part.question.bounds);
        let also_breaks = match (&answer.outcome, part.purpose) {
            (Outcome::Broken(found), Purpose::Mistake(_) | Purpose::World { .. }) => {
                found.all_broken(&part.from, deadline)
            }
            _ => Vec::new(),
        };
        Some(Finding {
            part,
            answer,
            deadline,
            also_breaks,
            cut_off: search.cut_off(),
            is_artefact: false,
        })
    }

    /// Records a finding, and plans its follow-up searches.
    pub(crate) fn add(&mut self, finding: Finding) {
        if let Some(found) = finding.found() {
            self.plan_after(&finding.part, found);
        }
        self.findings.push(finding);
    }

    fn plan_after(&mut self, broken: &PlannedSearch, found: &Found) {
        match broken.purpose {
            Purpose::Outage { node, .. } => {
                self.planned.retain(|part| !matches!(part.purpose, Purpose::Outage { node: other, .. } if other == node));
            }
            Purpose::Mistake(_) | Purpose::World { .. } => self.planned.clear(),
            Purpose::Alone(_) => {}
            Purpose::Asked | Purpose::Rest => {
                let mut rest = broken.clone();
                rest.question.laws.retain(|law| !found.laws.contains(law));
                self.planned.push_front(rest);
                self.planned.retain(|it| match it.purpose {
                    Purpose::Asked | Purpose::Rest => !it.question.laws.is_empty(),
                    Purpose::Alone(_) => found.faults.total() > 0,
                    _ => false,
                });
                for part in &mut self.planned {
                    if part.purpose == Purpose::Asked {
                        part.purpose = Purpose::Rest;
                    }
                    part.limit_to_cheap();
                }
            }
        }
    }

    /// Returns the progress and the bounds of the search that is running.
    pub fn progress(&self) -> Option<(Progress, &Bounds)> {
        self.current.as_ref().map(|(part, search)| (search.progress(), &part.question.bounds))
    }

    /// Combines the answers that count towards the verdict. Returns `None` if no such search has ended yet.
    pub(crate) fn answer(&self) -> Option<Answer> {
        let deciding = self.findings.iter().filter(|it| it.decides());
        let mut answer = Answer::of_all(deciding.map(|it| it.answer.clone()).collect())?;
        if self.is_stopped && answer.outcome == Outcome::Holds {
            answer.outcome = Outcome::Unfinished(Why::Stopped);
        }
        Some(answer)
    }

    /// Lists the findings that break a law, in the order in which they were found. Omits a finding with faults if the
    /// same laws also break without any fault.
    pub fn breaches(&self) -> impl Iterator<Item = (&Finding, &Found)> {
        let all = self.findings.iter().filter_map(|it| Some((it, it.found()?)));
        let real = all.filter(|(it, _)| {
            !it.is_artefact
                && !matches!(it.part.purpose, Purpose::Outage { .. } | Purpose::Alone(_))
        });
        real.clone().filter(move |(_, found)| {
            let needs_none = |it: &Found| it.laws == found.laws && it.faults == Faults::NONE;
            found.faults == Faults::NONE || !real.clone().any(|it| needs_none(it.1))
        })
    }

    /// Returns the breach of the most serious law, and that law.
    pub fn worst_breach(&self) -> Option<(&Finding, Law)> {
        self.question.laws.iter().find_map(|law| {
            let (finding, _) = self.breaches().find(|(_, found)| found.laws.contains(law))?;
            Some((finding, *law))
        })
    }

    /// Lists the nodes whose crash was searched separately, each with its last finding.
    pub(crate) fn outages(&self) -> impl Iterator<Item = (NodeId, &Finding)> {
        let certain = self.findings.iter().filter(|it| !it.is_artefact);
        certain.filter_map(|it| match it.part.purpose {
            Purpose::Outage { node, leaves }
                if leaves == OutageHarm::PaymentOpen || it.found().is_some() =>
            {
                Some((node, it))
            }
            _ => None,
        })
    }

    /// Finds a node whose crash loses money permanently, with the finding that shows it.
    pub fn loss(&self) -> Option<(NodeId, &Finding)> {
        self.outages().find(|(_, finding)| finding.is_loss())
    }

    /// Finds a server whose crash blocks progress, with the finding that shows it. Banks and customers do not count,
    /// since no protocol can make progress without them.
    pub fn blocking(&self) -> Option<(NodeId, &Finding)> {
        let servers = self.from.world().nodes_as(Role::Server);
        self.outages()
            .find(|(node, it)| it.found().is_some() && !it.is_loss() && servers.contains(node))
    }
}

/// Plans one crash of each node that may crash in the question `all`, but not in the liveness search `end`.
fn outages(end: &PlannedSearch, all: &Question) -> Vec<PlannedSearch> {
    let crashes = |bounds: &Bounds, node| {
        bounds.way > (Way::Timed { faults: 0 })
            && bounds.faults.of(Fault::Crash) > 0
            && bounds.may_suffer(node)
    };
    let [law] = end.question.laws[..] else { return Vec::new() };
    let world = end.from.world().world();
    let spared =
        |node: &NodeId| crashes(&all.bounds, *node) && !crashes(&end.question.bounds, *node);
    let mut parts = Vec::new();
    for node in world.node_ids().filter(spared) {
        let is_server = world.protocol().members[node.index()].role == Role::Server;
        let searches = [
            for_good(law).map(|narrow| (OutageHarm::MoneyLost, narrow)),
            is_server
                .then_some((OutageHarm::BankInDoubt, Law { facts: settled_if_in_doubt, ..law })),
            Some((OutageHarm::PaymentOpen, law)),
        ];
        for (leaves, law) in searches.into_iter().flatten() {
            let mut question = all.clone();
            question.laws = vec![law];
            question.bounds = Bounds {
                way: Way::Timed { faults: 1 },
                faults: Faults::NONE.with(Fault::Crash, 1),
                victims: Some(vec![node]),
                any_time: false,
                ..question.bounds
            };
            let purpose = Purpose::Outage { node, leaves };
            let mut part = PlannedSearch { purpose, question, from: Rc::clone(&end.from) };
            part.limit_to_cheap();
            parts.push(part);
        }
    }
    parts
}

/// Judges as [`settled`] does, but only while a bank is in doubt.
fn settled_if_in_doubt(score: &Score, over: bool) -> Vec<Fact> {
    let is_in_doubt = Claimed::InDoubt.among(&score.claims).next().is_some();
    if is_in_doubt { settled(score, over) } else { Vec::new() }
}
