//! The searches behind one answer for a person: the questions that were asked, and those that follow from their answers.
//!
//! - If a law breaks, the other laws are searched as far as is cheap, so that the answer can say what is still safe.
//! - If none breaks although a listed mistake is set, the search takes the [workload](super::workloads) that shows it.
//! - What must happen in the end is asked only while others can go on. So each of the remaining nodes then crashes alone,
//!   and the answer can say whose crash blocks. That breaks no promise of the protocol.

use std::collections::VecDeque;
use std::rc::Rc;

use super::workloads::Mistake;
use super::{
    Answer, Bounds, CutOff, Exploration, Fault, Faults, Found, Outcome, Progress, Question, Team,
    Way, explore,
};
use crate::checker::Why;
use crate::engine::timeline::Timeline;
use crate::kernel::NodeId;
use crate::ledger::{Claimed, Fact, Law, Score, settled};
use crate::protocols::Role;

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

/// The reason for a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    Asked,
    /// Another law is broken already.
    Rest,
    /// A search under the workload that shows this mistake.
    Mistake(Mistake),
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
}

impl Finding {
    pub(crate) fn found(&self) -> Option<&Found> {
        if let Outcome::Broken(found) = &self.answer.outcome { Some(found) } else { None }
    }

    /// Tells whether the verdict of the survey depends on it.
    pub(crate) fn decides(&self) -> bool {
        matches!(self.part.purpose, Purpose::Asked | Purpose::Mistake(_))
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
    current: Option<(Part, Exploration)>,
    raises_limits: bool,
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
        let (findings, raises_limits) = (Vec::new(), !chosen.under_way);
        let mut survey = Survey {
            from,
            question,
            findings,
            planned,
            current: None,
            raises_limits,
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
        self.current = self.planned.pop_front().map(|part| {
            let search = explore(&part.from, &part.question);
            (part, if self.raises_limits { search.raising_limits() } else { search })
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
        let finding = Finding { part, answer: search.answer(), cut_off: search.cut_off() };
        if let Some(found) = finding.found() {
            self.plan_after(&finding.part, found);
        }
        self.findings.push(finding);
    }

    fn plan_after(&mut self, broken: &Part, found: &Found) {
        match broken.purpose {
            Purpose::Outage { node, .. } => {
                self.planned.retain(|it| it.purpose != Purpose::Outage { node, in_doubt: false });
            }
            Purpose::Mistake(_) => self.planned.clear(),
            Purpose::Asked | Purpose::Rest => {
                let mut rest = broken.clone();
                rest.question.laws.retain(|law| !found.laws.contains(law));
                self.planned.push_front(rest);
                self.planned.retain(|it| {
                    matches!(it.purpose, Purpose::Asked | Purpose::Rest)
                        && !it.question.laws.is_empty()
                });
                for Part { purpose, question, .. } in &mut self.planned {
                    *purpose = Purpose::Rest;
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
        Some(answer)
    }

    /// Lists the findings that break a law, the first found first.
    pub(crate) fn breaches(&self) -> impl Iterator<Item = (&Finding, &Found)> {
        let all = self.findings.iter().filter_map(|it| Some((it, it.found()?)));
        all.filter(|(it, _)| !matches!(it.part.purpose, Purpose::Outage { .. }))
    }

    /// Returns the breach of the most serious law, and that law.
    pub(crate) fn worst_breach(&self) -> Option<(&Finding, Law)> {
        self.question.laws.iter().find_map(|law| {
            let (finding, _) = self.breaches().find(|(_, found)| found.laws.contains(law))?;
            Some((finding, *law))
        })
    }

    /// Lists the nodes that crashed alone, each with its last finding.
    pub(crate) fn outages(&self) -> impl Iterator<Item = (NodeId, &Finding)> {
        self.findings.iter().filter_map(|it| match it.part.purpose {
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
