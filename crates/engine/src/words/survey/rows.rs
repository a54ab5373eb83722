//! The table of a survey: a row for each law, and for the crashes that were tried alone.

use super::{names, under, with, with_faults};
use crate::engine::explore::{Answer, Finding, Outcome, Purpose, SearchPlan};
use crate::kernel::NodeId;
use crate::ledger::Law;
use crate::protocols::Role;
use crate::words::text::fill;
use crate::words::{Lang, Text};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    Holds,
    Broken,
    /// A crash that the protocol does not claim to survive leaves a payment open.
    Blocked,
    /// After such a crash everybody gives up on a customer who has paid, so a restart does not help.
    Lost,
    Undecided,
}

impl Standing {
    pub const fn word(self) -> Text {
        match self {
            Standing::Holds => Text::new("holds", "成立"),
            Standing::Broken => Text::new("broken", "被违反"),
            Standing::Blocked => Text::new("blocked", "被阻塞"),
            Standing::Lost => Text::new("lost", "永久丢失"),
            Standing::Undecided => Text::new("undecided", "未有定论"),
        }
    }
}

pub struct Row<'s> {
    pub law: Law,
    pub standing: Standing,
    /// The faults under which the law has this standing, in words.
    pub faults: String,
    /// The search whose run breaks or blocks the law.
    pub shown_by: Option<&'s Finding>,
}

impl Row<'_> {
    pub(crate) const fn undecided(law: Law) -> Self {
        Row { law, standing: Standing::Undecided, faults: String::new(), shown_by: None }
    }
}

pub(crate) fn rows(lang: Lang, survey: &SearchPlan) -> Vec<Row<'_>> {
    let of_laws = survey.question.laws.iter().map(|law| row(lang, survey, *law));
    let of_outages =
        [Standing::Holds, Standing::Lost, Standing::Blocked].map(|it| outage_row(lang, survey, it));
    of_laws.chain(of_outages.into_iter().flatten()).collect()
}

fn row(lang: Lang, survey: &SearchPlan, law: Law) -> Row<'_> {
    if let Some((finding, _)) = survey.breaches().find(|(_, found)| found.laws.contains(&law)) {
        let faults = with(lang, finding);
        return Row { law, standing: Standing::Broken, faults, shown_by: Some(finding) };
    }
    let artefacts = survey.findings.iter().filter(|finding| finding.is_artefact);
    if artefacts.filter_map(Finding::found).any(|found| found.laws.contains(&law)) {
        return Row::undecided(law);
    }
    let judged = survey.findings.iter().rfind(|it| {
        matches!(it.part.purpose, Purpose::Asked | Purpose::Rest)
            && it.part.question.laws.contains(&law)
    });
    let (standing, faults) = match judged.map(|it| (&it.answer, &it.part.question.bounds)) {
        Some((answer, bounds)) if answer.outcome == Outcome::Holds => {
            (Standing::Holds, under(lang, survey, bounds))
        }
        Some((Answer { proved: Some(proved), .. }, bounds)) => {
            let certain = under(lang, survey, &with_faults(bounds, *proved));
            (
                Standing::Undecided,
                fill(Text::new("but it holds {}", "但{}成立").say(lang), &[certain]),
            )
        }
        Some(_) => (Standing::Undecided, String::new()),
        None => {
            (Standing::Undecided, Text::new("not searched yet", "尚未搜索").say(lang).to_owned())
        }
    };
    Row { law, standing, faults, shown_by: None }
}

fn outage_row(lang: Lang, survey: &SearchPlan, standing: Standing) -> Option<Row<'_>> {
    let servers = survey.from.world().nodes_as(Role::Server);
    let (nodes, findings): (Vec<NodeId>, Vec<&Finding>) = (survey.outages())
        .filter(|(node, it)| match it.answer.outcome {
            // While a gateway is down, nothing happens that a law could judge.
            Outcome::Holds => {
                standing == Standing::Holds && servers.contains(node) && it.cut_off.runs() == 0
            }
            Outcome::Broken(_) if it.is_loss() => standing == Standing::Lost,
            Outcome::Broken(_) => standing == Standing::Blocked,
            Outcome::Unfinished(_) => false,
        })
        .unzip();
    let first = *findings.first()?;
    let words = match (standing != Standing::Holds, nodes.len()) {
        (true, 1) => Text::new("by 1 crash of {}", "{} 崩溃一次"),
        (true, _) => Text::new("by 1 crash of any of: {}", "以下任一节点崩溃一次：{}"),
        (false, 1) => Text::new("under 1 crash of {}", "{} 崩溃一次"),
        (false, _) => Text::new("under 1 crash of any of: {}", "以下任一节点崩溃一次：{}"),
    };
    let faults = fill(words.say(lang), &[names(lang, survey, &nodes)]);
    let shown_by = match standing {
        Standing::Blocked => Some(survey.blocking().map_or(first, |(_, finding)| finding)),
        Standing::Lost => Some(first),
        _ => None,
    };
    Some(Row { law: first.part.question.laws[0], standing, faults, shown_by })
}
