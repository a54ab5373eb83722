//! The table of a survey: one row for each law, with its worst standing in any search.

use faultline_arenas::Role;
use faultline_arenas::ledger::Law;
use faultline_kernel::NodeId;
use faultline_kernel::text::fill;

use super::{sep, under, with, with_faults};
use crate::explore::{Answer, Finding, Outcome, Purpose, SearchPlan};
use crate::words::{Lang, Text};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    Holds,
    Broken,
    /// A crash that the protocol does not claim to survive leaves a payment open.
    Blocked,
    /// After a crash, all retries for a customer who has paid are used up, so a restart does not help.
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

pub struct LawRow<'s> {
    pub law: Law,
    pub standing: Standing,
    /// The faults under which the law has this standing, in words.
    pub faults: String,
    /// Clauses on what is known of the law under other faults.
    pub otherwise: Vec<String>,
    /// The search whose run breaks or blocks the law.
    pub shown_by: Option<&'s Finding>,
}

impl LawRow<'_> {
    pub(crate) const fn undecided(law: Law) -> Self {
        LawRow::new(law, Standing::Undecided, String::new())
    }

    const fn new(law: Law, standing: Standing, faults: String) -> Self {
        LawRow { law, standing, faults, otherwise: Vec::new(), shown_by: None }
    }

    /// Formats this row's status as a clause, to be added to a row with a worse status.
    fn as_clause(&self, lang: Lang) -> String {
        let words = match self.standing {
            Standing::Holds => Text::new("otherwise it holds {}", "除此之外，{}成立"),
            Standing::Blocked => Text::new("it is also blocked {}", "另外，{}会造成阻塞"),
            _ => Text::new("other faults were not searched to the end", "其他故障没有搜完"),
        };
        fill(words.say(lang), &[&self.faults])
    }
}

pub(crate) fn rows<'s>(lang: Lang, names: &[String], survey: &'s SearchPlan) -> Vec<LawRow<'s>> {
    let laws = survey.question.laws.iter();
    laws.map(|law| with_outages(lang, names, survey, row(lang, survey, *law))).collect()
}

fn row(lang: Lang, survey: &SearchPlan, law: Law) -> LawRow<'_> {
    if let Some((finding, _)) = survey.breaches().find(|(_, found)| found.laws.contains(&law)) {
        let faults = with(lang, finding);
        return LawRow { shown_by: Some(finding), ..LawRow::new(law, Standing::Broken, faults) };
    }
    let artefacts = survey.findings.iter().filter(|finding| finding.is_artefact);
    if artefacts.filter_map(Finding::found).any(|found| found.laws.contains(&law)) {
        return LawRow::undecided(law);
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
    let searched = LawRow::new(law, standing, faults);
    match survey.breaches().find(|(finding, _)| finding.also_breaks.contains(&law)) {
        Some((finding, _)) => LawRow {
            otherwise: vec![searched.as_clause(lang)],
            shown_by: Some(finding),
            ..LawRow::new(law, Standing::Broken, with(lang, finding))
        },
        None => searched,
    }
}

/// Adds the results of the single-crash searches to a law's row. They change the row's status only if they also change
/// the headline.
fn with_outages<'s>(
    lang: Lang,
    names: &[String],
    survey: &'s SearchPlan,
    mut row: LawRow<'s>,
) -> LawRow<'s> {
    let is_broken = row.standing == Standing::Broken;
    for standing in [Standing::Holds, Standing::Blocked, Standing::Lost] {
        let Some((crash, finding)) = outage(lang, names, survey, row.law, standing) else {
            continue;
        };
        let say = |en, zh| fill(Text::new(en, zh).say(lang), &[&crash]);
        match standing {
            Standing::Holds if is_broken => {}
            Standing::Holds => row.otherwise.push(say("it also holds under {}", "{}时也成立")),
            Standing::Lost if is_broken => {
                row.otherwise.push(say("money is lost for good by {}", "{}会造成永久资损"));
            }
            Standing::Blocked if is_broken || survey.blocking().is_none() => {
                row.otherwise
                    .push(say("a request waits for the restart after {}", "{}后，请求要等它重启"));
                row.shown_by = row.shown_by.or(Some(finding));
            }
            _ => {
                row.otherwise.insert(0, row.as_clause(lang));
                row.law = finding.part.question.laws[0];
                row.shown_by = Some(finding);
                row.standing = standing;
                row.faults = say("by {}", "{}");
            }
        }
    }
    row
}

/// Describes the crashes that give `law` the status `standing`, and returns the search that shows this best.
fn outage<'s>(
    lang: Lang,
    names: &[String],
    survey: &'s SearchPlan,
    law: Law,
    standing: Standing,
) -> Option<(String, &'s Finding)> {
    let servers = survey.from.world().nodes_as(Role::Server);
    let (nodes, findings): (Vec<NodeId>, Vec<&Finding>) = (survey.outages())
        .filter(|(_, finding)| finding.part.question.laws[0].name == law.name)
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
    let words = match nodes.len() {
        1 => Text::new("1 crash of {}", "{} 崩溃一次"),
        _ => Text::new("1 crash of any of: {}", "{} 中任一节点崩溃一次"),
    };
    let shown_by = match (standing, survey.blocking()) {
        (Standing::Blocked, Some((_, finding))) => finding,
        _ => first,
    };
    let names: Vec<&str> = nodes.iter().map(|node| names[node.index()].as_str()).collect();
    Some((fill(words.say(lang), &[names.join(sep(lang))]), shown_by))
}
