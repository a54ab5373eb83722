//! The caption of a step: one short sentence, cause first.
//!
//! `bank gets a request from worker-b, and charges order 42: alice now has 400.00.`
//!
//! A caption names a message by its meaning or its short label, never by its text on the wire. Counts, commits and
//! balances come from comparing the worlds before and after the step. The list of steps has the other details.

mod cause;
mod changes;
pub(super) mod damage;
mod messages;

use faultline_arenas::lock::event::GIVES_UP;
use faultline_arenas::simulation::{Simulation, StepRecord};
use faultline_kernel::Action;
use faultline_kernel::text::labelled;

use super::fragments::{it, sentence, subject};
use super::names::spoken_names;
use super::steps::{acting, event_clauses, ignored_clause, timer_clauses};
use crate::Timeline;
use crate::own_names::Renaming;
use crate::words::{Lang, say};
use cause::Cause;

/// The word limit of a caption. A longer caption drops its cause first, and then its consequence.
const MOST_WORDS: usize = 22;

/// A step to describe, with its context and the caption's language.
struct CaptionedStep<'a> {
    lang: Lang,
    names: &'a [String],
    record: &'a StepRecord,
    before: &'a Simulation,
    after: &'a Simulation,
    /// The node that acts, as the subject of a clause.
    who: String,
}

/// Returns the caption of a run's current step, or `None` before the first step.
pub fn caption(lang: Lang, run: &Timeline) -> Option<String> {
    let record = &*run.record(run.position())?;
    let (before, after) = (&run.branch().world(run.position() - 1), run.world());
    let names = &spoken_names(lang, after);
    let who = subject(lang, &acting(names, record));
    let step = CaptionedStep { lang, names, record, before, after, who };

    let (news, money) = (step.news(), changes::money(&step));
    let is_news = !news.is_empty() || money.is_some();
    let cause = step.cause(&news.concat(), is_news);
    let mut deeds = if news.is_empty() { step.sends() } else { news };
    if deeds.is_empty() && !matches!(record.step.action, Action::Crash { .. }) {
        deeds.extend(timer_clauses(lang, record).take(1));
    }
    if record.crashed_saving {
        deeds.push(step.say("crashes before saving", "还没落盘就崩溃了", &[]));
    } else if record.crashed_mid_step().is_some() {
        deeds.push(step.say("crashes", "随即崩溃", &[]));
    }

    let is_own = matches!(record.step.action, Action::Deliver(_) | Action::Fire { .. });
    let is_idle = is_own && deeds.is_empty() && !is_news;
    let (breach, obstacles) = damage::damage(lang, run, is_idle).unzip();
    let obstacles = joined(lang, &obstacles.unwrap_or_default());
    if let Some(breach) = &breach
        && (is_idle || is_own && !obstacles.is_empty())
    {
        return Some(step.finished(&step.stuck(&obstacles, breach, &deeds)));
    }
    let ignored = if deeds.is_empty() && record.rule != Some("ignore") {
        ignored_clause(lang, it(lang), record)
    } else {
        None
    };
    let end = money.or(breach).or(ignored);
    let with_end = |text: String| match &end {
        Some(end) if text.contains([':', '：']) => step.say("{}; {}", "{}；{}", &[&text, end]),
        Some(end) => labelled(lang, &text, end),
        None => text,
    };
    let whole = with_end(step.cause_and_effect(&cause, &deeds));
    if deeds.is_empty() {
        return Some(step.finished(&whole));
    }
    let effect = step.done(&step.who, &deeds);
    let fitting = [whole, with_end(effect.clone()), effect]
        .into_iter()
        .find(|text| length(text) <= MOST_WORDS);
    Some(step.finished(&fitting.unwrap_or_else(|| step.done(&step.who, &deeds[..1]))))
}

/// Counts words. Two Chinese characters make one.
fn length(text: &str) -> usize {
    let is_chinese = |letter: char| letter >= '\u{3000}';
    let words = text.split(|letter| letter == ' ' || is_chinese(letter));
    words.filter(|word| !word.is_empty()).count() + text.matches(is_chinese).count() / 2
}

/// Joins clauses with a single “and”: `a, b, and c`.
fn joined(lang: Lang, clauses: &[String]) -> String {
    let clauses: Vec<&str> = clauses.iter().flat_map(|clause| clause.split(", and ")).collect();
    match (lang, &clauses[..]) {
        (Lang::En, [first @ .., last]) if !first.is_empty() => {
            format!("{}, and {last}", first.join(", "))
        }
        _ => clauses.join("，"),
    }
}

impl CaptionedStep<'_> {
    fn say(&self, en: &'static str, zh: &'static str, values: &[&str]) -> String {
        say(self.lang, en, zh, values)
    }

    /// Lists the counts, commits and events of the step, as clauses without their subject.
    fn news(&self) -> Vec<String> {
        if let Some(passed_on) = self.passed_on() {
            return vec![passed_on];
        }
        let mut news = changes::counts(self);
        news.extend(changes::commit(self));
        news.extend(
            event_clauses(self.lang, self.names, self.record, "")
                .into_iter()
                .map(|clause| changes::with_statement(self, clause)),
        );
        if news.is_empty() {
            news.extend(changes::appended(self));
        }
        news
    }

    /// Joins the clauses in `deeds`, and puts the subject `who` before them.
    fn done(&self, who: &str, deeds: &[String]) -> String {
        self.say("{} {}", "{}{}", &[who, &joined(self.lang, deeds)])
    }

    /// Describes why a run is blocked, and the consequence.
    fn stuck(&self, obstacles: &str, breach: &str, deeds: &[String]) -> String {
        let gives_up = self.record.events.iter().any(|event| *event.verb == GIVES_UP);
        if obstacles.is_empty() {
            self.say("The result: {}", "结果：{}", &[breach])
        } else if gives_up {
            let deed = self.done(&self.who, deeds);
            let deed = deed.split([':', '，']).next().unwrap_or_default();
            self.say("{}, so {}", "{}，于是 {}", &[obstacles, deed])
        } else {
            labelled(self.lang, obstacles, breach)
        }
    }

    fn cause_and_effect(&self, cause: &Cause, deeds: &[String]) -> String {
        let effect = self.done(&self.who, deeds);
        match cause {
            Cause::Whole(text) => text.clone(),
            Cause::Own(cause) | Cause::Other(cause) | Cause::Moment(cause) if deeds.is_empty() => {
                cause.clone()
            }
            Cause::Own(cause) => joined(self.lang, &[std::slice::from_ref(cause), deeds].concat()),
            Cause::Other(cause) => self.say("{}, and {}", "{}，{}", &[cause, &effect]),
            Cause::Moment(cause) => labelled(self.lang, cause, &self.done(it(self.lang), deeds)),
            Cause::Implied => effect,
        }
    }

    /// Turns a clause into a sentence. A name or a key at its start is not capitalised.
    fn finished(&self, clause: &str) -> String {
        let mut text = Renaming::of(self.after).apply(sentence(self.lang, clause.trim_end()));
        let first = text.split([' ', '’']).next().unwrap_or_default();
        let begins_it = |name: &String| name.split([' ', '’']).next() == Some(first);
        if self.lang == Lang::En
            && first.bytes().all(|letter| letter.is_ascii_lowercase() || letter == b'-')
            && !self.names.iter().any(begins_it)
            && self
                .after
                .own_words()
                .is_none_or(|own| !own.names.iter().any(|(_, name)| begins_it(name)))
            && let Some(initial) = text.get_mut(..1)
        {
            initial.make_ascii_uppercase();
        }
        text
    }
}
