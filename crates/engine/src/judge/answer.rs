//! The judge's answer in words: what to change in a program, or what was tried and what was not.

use std::collections::{BTreeMap, BTreeSet};

use faultline_arenas::ledger::Law;
use faultline_arenas::program::settings::KEY_LIFE;
use faultline_arenas::program::{Coverage, Program};
use faultline_kernel::text::fill;

use super::advice::{advice, cannot_tell, describe_faults};
use super::diagnosis::diagnose;
use super::doubt::SuspectedFlaw;
use super::{Judge, other_settings};
use crate::explore::{Bounds, Fault, Finding, Outcome, Purpose, SearchPlan};
use crate::own_code::program::Raised;
use crate::words::explore::{kind, sep};
use crate::words::survey::{self as say, LawRow, Standing};
use crate::words::{Lang, Text};

/// The most values of a setting that are listed between its first and its last.
const MOST_LISTED: usize = 8;

const SEMICOLON: Text = Text::new("; ", "；");

const NO_PROOF: Text = Text::new(
    "This is no proof. Not tried: more faults, {}long Redis downtime, many orders, rare numbers or dates.",
    "这不是证明。未尝试：更多故障、{}Redis 长时间中断、大量订单、少见的数字或日期。",
);

/// The note that the bank takes any positive amount for the whole price.
pub const AMOUNTS: Text = Text::new("Amounts are not judged.", "不检查金额是否正确。");

/// The phrase for faults that defeat any idempotency key. They are tried only if the user lets the bank forget keys.
const OUTLASTING: Text = Text::new("delays that outlast a key, ", "超过幂等键有效期的延迟、");

impl Judge {
    /// Gives the answer in one line. `shown` is the breach whose run comes with it.
    pub fn headline(&self, lang: Lang, shown: Option<(&Finding, Law)>) -> String {
        if self.program().is_none() && !self.cannot_tell() {
            return say::headline(lang, &self.survey, shown);
        }
        if let Some((_, gap)) = self.gap() {
            return cannot_tell(lang, gap);
        }
        if let Some(SuspectedFlaw { line, why }) = self.doubt {
            return cannot_tell(lang, &Raised { line, error: why.say(lang).to_owned() });
        }
        let verdict = match shown {
            Some((finding, law)) => say::broken(lang, finding, law),
            None => say::unbroken(lang, &self.survey, nothing_found),
        };
        say::with_cut_off(lang, &self.survey, verdict)
    }

    /// Names what a program that passes was judged by, in a title.
    pub fn title_of_pass(&self, lang: Lang) -> String {
        let asked = &self.survey.question.laws;
        let title = if !asked.contains(&Law::AN_ORDER_IS_CHARGED_ONCE) {
            return say::no_breach_of(lang, asked);
        } else if asked.contains(&Law::AN_ACKNOWLEDGED_PAYMENT_SURVIVES) {
            Text::new("No double charge or false “paid” found", "没有发现重复扣款或误报“已付款”")
        } else {
            Text::new("No double charge found", "没有发现重复扣款")
        };
        title.say(lang).to_owned()
    }

    /// Gives the [`headline`](Judge::headline) in two parts: the answer, and what limits have cut off, if anything.
    pub fn answer_and_limits(&self, lang: Lang, shown: Option<(&Finding, Law)>) -> [String; 2] {
        let (whole, limits) =
            (self.headline(lang, shown), say::with_cut_off(lang, &self.survey, String::new()));
        match whole.strip_suffix(&limits) {
            Some(answer) => [answer.to_owned(), limits.trim().to_owned()],
            None => [whole, String::new()],
        }
    }

    /// Lists the status of each law. After a gap, the law about gaps is broken, and every unbroken law is undecided.
    ///
    /// The rows call the nodes by `names`, so that the command line can keep those of scripts.
    pub fn rows(&self, lang: Lang, names: &[String]) -> Vec<LawRow<'_>> {
        let mut rows = say::rows(lang, names, &self.survey);
        let Some((finding, gap)) = self.first_gap() else { return rows };
        for row in rows.iter_mut().filter(|row| row.standing != Standing::Broken) {
            *row = if row.law == Law::EVERY_LINE_IS_SIMULATED {
                let words = Text::new("line {}, {}", "第 {} 行，{}");
                let faults =
                    fill(words.say(lang), &[gap.line.to_string(), say::with(lang, finding)]);
                let (standing, shown_by) = (Standing::Broken, Some(finding));
                LawRow { standing, faults, shown_by, ..LawRow::undecided(row.law) }
            } else {
                LawRow::undecided(row.law)
            };
        }
        rows
    }

    /// Describes the faults that break `law`, the cure, and which other single faults also break it.
    pub fn remedy(&self, lang: Lang, finding: &Finding, law: Law) -> Vec<String> {
        let Some(case) = self.case_of(finding) else { return Vec::new() };
        let (mut enough, mut harmless): (Vec<String>, Vec<Fault>) = Default::default();
        for other in self.survey.findings.iter().filter(|other| other.part.question.laws == [law]) {
            let Purpose::Alone(fault) = other.part.purpose else { continue };
            if let Some(run) =
                self.case_of(other).filter(|case| case.gap.is_none()).map(|case| &case.run)
            {
                enough.extend(diagnose(run, law).map(|found| describe_faults(lang, run, &found)));
            } else if other.answer.outcome == Outcome::Holds && self.first_gap().is_none() {
                harmless.push(fault);
            }
        }
        // A message to Redis is delayed by a cut link, so delays count as harmless only if cuts do.
        if !harmless.contains(&Fault::Cut) {
            harmless.retain(|fault| *fault != Fault::Delay);
        }
        let mut notes = advice(lang, &case.run, law);
        if !enough.is_empty() {
            let words =
                Text::new("Other faults that break it alone: {}.", "以下任一故障也足以触发：{}。");
            notes.push(fill(words.say(lang), &[enough.join(SEMICOLON.say(lang))]));
        }
        let words = Text::new(
            "Within the bounds, one fault of these kinds is not enough: {}.",
            "在搜索范围内，只出一次以下故障不会触发：{}。",
        );
        notes.extend(listed(lang, words, harmless.into_iter().map(|fault| kind(lang, fault))));
        notes
    }

    /// Quotes the line that a gap or a doubt is about.
    pub fn doubted_line(&self, lang: Lang) -> Option<String> {
        let line = self.gap().map(|(_, gap)| gap.line).or(self.doubt.map(|doubt| doubt.line))?;
        let text = self.program()?.line(line);
        let words = Text::new("Line {}: {}", "第 {} 行：{}").say(lang);
        (!text.is_empty()).then(|| fill(words, &[&line.to_string(), text]))
    }

    /// Summarises what was and was not tried on a program that passes. Returns an empty list for any other answer.
    pub fn scope(&self, lang: Lang) -> Vec<String> {
        let Some(program) = self.program() else { return Vec::new() };
        if !self.passes_program() {
            return Vec::new();
        }
        let faults = self.survey.question.bounds.faults.kinds().map(|fault| kind(lang, fault));
        let themes = other_settings::themes(&self.survey).into_iter().map(|theme| theme.say(lang));
        let mut lines =
            Vec::from_iter(listed(lang, Text::new("Tried: {}.", "已尝试：{}。"), faults));
        lines.extend(listed(lang, Text::new("Partly tried: {}.", "只试了部分情形：{}。"), themes));
        if let Some(coverage) = &self.coverage {
            lines.extend(never_ran(lang, coverage));
            let words = Text::new(
                "Environment variables that kept their defaults: {}.",
                "只用了默认值的环境变量：{}。",
            );
            lines.extend(listed(lang, words, &coverage.unset));
        }
        lines.extend(listed(lang, Text::new("It ran in {}.", "运行于 {}。"), program.versions()));
        let assumptions = self.survey.from.setup().assumptions();
        lines.extend(assumptions.iter().map(|assumption| assumption.say(lang).to_owned()));
        let forgets = self.survey.from.setup().settings.choice_of(&KEY_LIFE) == "one-day";
        lines.push(fill(NO_PROOF.say(lang), &[if forgets { "" } else { OUTLASTING.say(lang) }]));
        lines.push(AMOUNTS.say(lang).to_owned());
        lines
    }

    /// Lists the details of the answer: the Python that ran the program, its exceptions, and the search's bounds.
    pub fn notes(&self, lang: Lang) -> Vec<String> {
        let mut notes =
            self.program().map_or_else(Vec::new, |program| self.notes_on(lang, program));
        let scope = self.scope(lang);
        notes.extend(
            say::notes(lang, &self.survey).into_iter().filter(|note| !scope.contains(note)),
        );
        notes
    }

    fn notes_on(&self, lang: Lang, program: &Program) -> Vec<String> {
        let engine = Text::new(
            "It ran in {}. Threads switch only when they wait, in one order.",
            "运行于 {}。线程只在等待时切换，且只有一种顺序。",
        );
        let mut notes = Vec::from_iter(listed(lang, engine, program.versions()));
        if self.passes_program() {
            notes.extend(self.coverage.as_ref().and_then(|coverage| exceptions(lang, coverage)));
        } else if self.doubt.is_none() {
            let later = Text::new(
                "Resets, errors 5xx and a second order are tried in full only once every law holds.",
                "连接重置、5xx 错误和第二个订单，要等所有不变量都成立之后才会全部尝试。",
            );
            notes.push(later.say(lang).to_owned());
        }
        notes
    }

    /// Lists the searches' statistics, preceded by the other settings that were tried if the program passes.
    pub fn counts(&self, lang: Lang) -> Vec<String> {
        let mut counts = say::counts(lang, &self.survey);
        if self.passes_program() {
            counts.splice(..0, other_settings(lang, &self.survey));
        }
        counts
    }
}

/// Fills the sentence `words` with a list. Returns `None` if the list is empty.
fn listed(
    lang: Lang,
    words: Text,
    parts: impl IntoIterator<Item = impl AsRef<str>>,
) -> Option<String> {
    let parts: Vec<String> = parts.into_iter().map(|part| part.as_ref().to_owned()).collect();
    (!parts.is_empty()).then(|| fill(words.say(lang), &[parts.join(sep(lang))]))
}

/// Describes a pass, such as `No double charge found under 1 fault`. Mentions only laws that were checked.
fn nothing_found(lang: Lang, survey: &SearchPlan, bounds: &Bounds) -> String {
    let (asked, under) = (&survey.question.laws, say::under(lang, survey, bounds));
    if !asked.contains(&Law::AN_ORDER_IS_CHARGED_ONCE) {
        let words = Text::new("{0} {1}", "{1}{0}");
        return fill(words.say(lang), &[say::no_breach_of(lang, asked), under]);
    }
    let words = if asked.contains(&Law::AN_ACKNOWLEDGED_PAYMENT_SURVIVES) {
        Text::new(
            "No double charge found, and no false “paid”, {}",
            "{}没有发现重复扣款，也没有误报“已付款”",
        )
    } else {
        Text::new("No double charge found {}", "{}没有发现重复扣款")
    };
    fill(words.say(lang), &[under])
}

/// Names the lines that never ran, such as `Lines 5–6, 9 never ran.`
pub(super) fn never_ran(lang: Lang, coverage: &Coverage) -> Option<String> {
    let stretches = coverage.never_ran();
    let words = match stretches[..] {
        [(first, last)] if first == last => Text::new("Line {} never ran.", "第 {} 行从未执行。"),
        _ => Text::new("Lines {} never ran.", "第 {} 行从未执行。"),
    };
    let stretch = |(first, last): (u32, u32)| {
        if first == last { first.to_string() } else { format!("{first}–{last}") }
    };
    listed(lang, words, stretches.into_iter().map(stretch))
}

fn exceptions(lang: Lang, coverage: &Coverage) -> Option<String> {
    let raised = coverage.raised.iter().map(|(class, lines)| {
        let lines: Vec<String> = lines.iter().map(u32::to_string).collect();
        let words = if lines.len() == 1 {
            Text::new("{} (line {})", "{}（第 {} 行）")
        } else {
            Text::new("{} (lines {})", "{}（第 {} 行）")
        };
        fill(words.say(lang), &[class, &lines.join(sep(lang))])
    });
    listed(lang, Text::new("Exceptions that left pay: {}.", "从 pay 抛出的异常：{}。"), raised)
}

fn other_settings(lang: Lang, survey: &SearchPlan) -> Option<String> {
    let mut values: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    for setting in other_settings::settings_tried(survey) {
        values.entry(setting.name).or_default().insert(setting.value.to_string());
    }
    let settings = values.into_iter().map(|(name, values)| match &Vec::from_iter(values)[..] {
        [first, between @ .., last] if between.len() > MOST_LISTED => {
            format!("{name}={first}…{last}")
        }
        all => format!("{name}={}", all.join("/")),
    });
    let words = Text::new(
        "Also tried, one at a time: {}. Each met only some faults. After a decline, a refusal with 4xx or a long outage, only a false “paid” counted; with other clocks or forgotten keys, only a double charge.",
        "还分别尝试了：{}。每项只尝试了部分故障。扣款被拒、4xx 拒绝或长时间中断时，只检查是否误报“已付款”；时钟不同或幂等键过期时，只检查是否重复扣款。",
    );
    listed(lang, words, settings)
}
