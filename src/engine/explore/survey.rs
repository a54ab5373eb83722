//! The searches behind one answer for a person: the questions that were asked, and those that follow from their answers.
//!
//! - If a law breaks, the other laws are searched as far as is cheap, so that the answer can say what is still safe.
//! - If none breaks although a listed mistake is set, the search takes the [workload](super::workloads) that shows it.
//! - A law about the end is asked only while others can go on. So each of the remaining nodes then crashes alone,
//!   and the answer can say whose crash blocks. That breaks no promise of the protocol.
//! - A Python [program] gets further searches.

mod program;

use std::collections::VecDeque;
use std::rc::Rc;

use super::workloads::Mistake;
use super::{
    Answer, Bounds, CutOff, Exploration, Fault, Faults, Found, Outcome, Progress, Question, Team,
    Way, explore, explore_past_gaps,
};
use crate::catalog::Setup;
use crate::checker::Why;
use crate::engine::program::Raised;
use crate::engine::timeline::Timeline;
use crate::kernel::NodeId;
use crate::ledger::{Claimed, Fact, Law, Score, settled};
use crate::protocols::Role;
use crate::protocols::program::{Coverage, Doubt, Program};
use program::program_of;

/// The most states of a search that nobody asked for: with time, and without.
const CHEAP: [u32; 2] = [1_000_000, 30_000];

/// The parts of a question that the user has chosen. A survey keeps to them, and chooses the others.
#[derive(Clone, Debug, Default)]
pub(crate) struct Chosen {
    pub(crate) laws: bool,
    /// The number of faults, their kinds, or the nodes that suffer them.
    pub(crate) faults: bool,
    pub(crate) under_way: bool,
    /// The search begins after a script.
    pub(crate) start: bool,
    /// Settings that were named, even if with their defaults.
    pub(crate) settings: Vec<String>,
}

impl Chosen {
    /// Tells whether the user has named a setting, or changed it in `setup`.
    pub(super) fn has(&self, setup: &Setup, setting: &str) -> bool {
        self.settings.iter().any(|it| it == setting)
            || setup.settings.changed().iter().any(|it| it.name == setting)
    }
}

/// The reason for a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    Asked,
    /// Another law is broken already.
    Rest,
    /// A search under the workload that shows this mistake.
    Mistake(Mistake),
    /// A search of a program under another setting of its world.
    World,
    /// A law of a program is broken already. Is one fault of this kind enough, too?
    Alone(Fault),
    /// This node crashes. `in_doubt`: only runs count in which a bank is left waiting for a decision.
    Outage {
        node: NodeId,
        in_doubt: bool,
    },
}

/// One search of a survey.
#[derive(Clone)]
pub(crate) struct Part {
    pub(crate) purpose: Purpose,
    pub(crate) question: Question,
    pub(crate) from: Rc<Timeline>,
}

/// A part with its answer.
pub(crate) struct Finding {
    pub(crate) part: Part,
    pub(crate) answer: Answer,
    pub(crate) cut_off: CutOff,
    /// The run that was found, if it is of a Python program.
    pub(crate) run: Option<Timeline>,
    /// The first thing in that run that is not simulated.
    pub(crate) gap: Option<Raised>,
    /// The reason why that run may not happen to the real program.
    doubt: Option<Doubt>,
}

impl Finding {
    pub(crate) fn found(&self) -> Option<&Found> {
        if let Outcome::Broken(found) = &self.answer.outcome { Some(found) } else { None }
    }

    /// Tells whether the real program could do what the run shows.
    fn is_real(&self) -> bool {
        self.gap.is_none() && self.doubt.is_none()
    }

    /// Tells whether the verdict of the survey depends on it.
    pub(crate) fn decides(&self) -> bool {
        matches!(self.part.purpose, Purpose::Asked | Purpose::Mistake(_) | Purpose::World)
    }
}

pub(crate) struct Survey {
    pub(crate) from: Rc<Timeline>,
    /// The user's question, with all its laws together.
    pub(crate) question: Question,
    /// The searches that have ended, in order.
    pub(crate) findings: Vec<Finding>,
    /// The parts that have not begun.
    pub(crate) planned: VecDeque<Part>,
    /// The record of a Python program in all runs, unless the search begins after a script.
    pub(crate) coverage: Option<Coverage>,
    /// The reason why the searches of a program prove too little.
    pub(crate) doubt: Option<Doubt>,
    current: Option<(Part, Exploration)>,
    /// The starts of a program in its other environments, once their searches are planned.
    environments: Option<Vec<Rc<Timeline>>>,
    has_worlds: bool,
    chosen: Chosen,
    is_stopped: bool,
}

impl Survey {
    pub(crate) fn new(from: Timeline, question: Question, chosen: &Chosen) -> Survey {
        let from = Rc::new(from);
        let asked = if chosen.laws {
            vec![question.clone()]
        } else {
            question.clone().in_turn(&Team::of(&from))
        };
        let part = |question| Part { purpose: Purpose::Asked, question, from: Rc::clone(&from) };
        let mut planned: VecDeque<Part> = asked.into_iter().map(part).collect();
        let outages = planned.back().filter(|_| !chosen.laws).map(|it| outages(it, &question));
        for mistake in Mistake::all_in(from.setup()) {
            let search = mistake.workload.and_then(|it| it.search(from.setup(), &question, chosen));
            if let Some((from, question)) = search {
                planned.push_back(Part {
                    purpose: Purpose::Mistake(mistake),
                    question,
                    from: from.into(),
                });
            }
        }
        planned.extend(outages.into_iter().flatten());
        program_of(&from).into_iter().for_each(Program::forget_coverage);
        let mut survey = Survey {
            from,
            question,
            findings: Vec::new(),
            coverage: None,
            doubt: None,
            planned,
            current: None,
            environments: None,
            has_worlds: false,
            chosen: chosen.clone(),
            is_stopped: false,
        };
        survey.begin_next();
        survey
    }

    /// Lets each node that a question about the end spares crash alone, too.
    pub(crate) fn with_outages(mut self) -> Survey {
        if let Some((asked, _)) =
            self.current.as_ref().filter(|it| it.0.question.laws[0].is_of_the_end)
        {
            let bounds = Bounds { victims: None, ..asked.question.bounds.clone() };
            let all = Question { bounds: bounds.with(Fault::Crash, 1), ..asked.question.clone() };
            self.planned.extend(outages(asked, &all));
        }
        self
    }

    fn begin_next(&mut self) {
        let explore = if self.first_gap().is_some() { explore_past_gaps } else { explore };
        self.current = self.planned.pop_front().map(|part| {
            let search = explore(&part.from, &part.question);
            (part, if self.chosen.under_way { search } else { search.raising_limits() })
        });
    }

    /// Searches on for a moment. Returns whether there is more to do.
    pub(crate) fn go_on(&mut self) -> bool {
        if self.current.as_mut().is_some_and(|(_, search)| !search.go_on()) {
            self.end_current();
            self.begin_next();
        }
        self.current.is_some()
    }

    /// Ends the survey with what is known so far.
    pub(crate) fn stop(&mut self) {
        self.is_stopped |= self.current.is_some();
        self.end_current();
    }

    fn end_current(&mut self) {
        let Some((part, search)) = self.current.take() else { return };
        let (answer, cut_off) = (search.answer(), search.cut_off());
        let mut finding = Finding { part, answer, cut_off, run: None, gap: None, doubt: None };
        self.judge_program(&mut finding);
        if let Some(found) = finding.found() {
            self.plan_after(&finding.part, found);
            self.plan_what_it_takes(&finding, found);
        }
        self.findings.push(finding);
        self.plan_other_worlds();
        self.doubt = self.find_doubt();
    }

    fn plan_after(&mut self, broken: &Part, found: &Found) {
        match broken.purpose {
            Purpose::Outage { node, .. } => {
                self.planned.retain(|it| it.purpose != Purpose::Outage { node, in_doubt: false });
            }
            Purpose::Mistake(_) | Purpose::World => self.planned.clear(),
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
                for Part { purpose, question, .. } in &mut self.planned {
                    if *purpose == Purpose::Asked {
                        *purpose = Purpose::Rest;
                    }
                    limit_to_cheap(question);
                }
            }
        }
    }

    /// Returns the progress and the bounds of the search that is running.
    pub(crate) fn progress(&self) -> Option<(Progress, &Bounds)> {
        self.current.as_ref().map(|(part, search)| (search.progress(), &part.question.bounds))
    }

    /// Combines the answers that decide. `None`: no search has ended yet.
    pub(crate) fn answer(&self) -> Option<Answer> {
        let deciding = self.findings.iter().filter(|it| it.decides());
        let mut answer = Answer::of_all(deciding.map(|it| it.answer.clone()).collect())?;
        if self.is_stopped && answer.outcome == Outcome::Holds {
            answer.outcome = Outcome::Unfinished(Why::Stopped);
        }
        if self.cannot_tell() {
            (answer.outcome, answer.proved) = (Outcome::Unfinished(Why::OutsideBounds), None);
        }
        Some(answer)
    }

    /// Tells whether a gap or a doubt leaves the survey without a verdict.
    pub(crate) fn cannot_tell(&self) -> bool {
        self.gap().is_some() || self.doubt.is_some()
    }

    /// Returns the first search that has met something that is not simulated.
    pub(crate) fn first_gap(&self) -> Option<(&Finding, &Raised)> {
        self.findings.iter().find_map(|it| Some((it, it.gap.as_ref()?)))
    }

    /// Returns the gap that leaves the survey without a verdict. A breach in a run without one is a verdict.
    pub(crate) fn gap(&self) -> Option<(&Finding, &Raised)> {
        self.first_gap().filter(|_| self.breaches().next().is_none())
    }

    /// Lists the findings that break a law, the first found first. One whose law also breaks without faults is left out.
    pub(crate) fn breaches(&self) -> impl Iterator<Item = (&Finding, &Found)> {
        let all = self.findings.iter().filter_map(|it| Some((it, it.found()?)));
        let real = all.filter(|(it, _)| {
            it.is_real() && !matches!(it.part.purpose, Purpose::Outage { .. } | Purpose::Alone(_))
        });
        real.clone().filter(move |(_, found)| {
            let needs_none = |it: &Found| it.laws == found.laws && it.faults == Faults::NONE;
            found.faults == Faults::NONE || !real.clone().any(|it| needs_none(it.1))
        })
    }

    /// Returns the breach of the most serious law, and that law.
    pub(crate) fn worst_breach(&self) -> Option<(&Finding, Law)> {
        self.question.laws.iter().find_map(|law| {
            let (finding, _) = self.breaches().find(|(_, found)| found.laws.contains(law))?;
            Some((finding, *law))
        })
    }

    /// Lists the nodes that crashed alone, each with its last finding. A gap or a doubt leaves nothing to say of them.
    pub(crate) fn outages(&self) -> impl Iterator<Item = (NodeId, &Finding)> {
        let certain = self.findings.iter().filter(|it| it.gap.is_none() && self.doubt.is_none());
        certain.filter_map(|it| match it.part.purpose {
            Purpose::Outage { node, in_doubt } if !in_doubt || it.found().is_some() => {
                Some((node, it))
            }
            _ => None,
        })
    }

    /// Returns the crash of a server that blocks. Without its bank or its customers no protocol gets anywhere.
    pub(crate) fn blocking(&self) -> Option<(NodeId, &Finding)> {
        let servers = self.from.world().nodes_as(Role::Server);
        self.outages().find(|(node, it)| it.found().is_some() && servers.contains(node))
    }
}

fn limit_to_cheap(question: &mut Question) {
    let most = CHEAP[usize::from(matches!(question.bounds.way, Way::Asynchronous { .. }))];
    question.limits.states = question.limits.states.min(most);
}

/// Plans one crash of each node that may crash in `all`, but is spared in `end`.
fn outages(end: &Part, all: &Question) -> Vec<Part> {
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
        for in_doubt in [true, false].into_iter().filter(|in_doubt| is_server || !in_doubt) {
            let mut question = all.clone();
            question.laws =
                vec![if in_doubt { Law { facts: settled_or_sure, ..law } } else { law }];
            question.bounds = Bounds {
                way: Way::Timed { faults: 1 },
                faults: Faults::NONE.with(Fault::Crash, 1),
                victims: Some(vec![node]),
                any_time: false,
                ..question.bounds
            };
            limit_to_cheap(&mut question);
            let purpose = Purpose::Outage { node, in_doubt };
            parts.push(Part { purpose, question, from: Rc::clone(&end.from) });
        }
    }
    parts
}

/// Judges as [`settled`] does, but only while a bank is in doubt.
fn settled_or_sure(score: &Score, over: bool) -> Vec<Fact> {
    let is_in_doubt = Claimed::InDoubt.among(&score.claims).next().is_some();
    if is_in_doubt { settled(score, over) } else { Vec::new() }
}
