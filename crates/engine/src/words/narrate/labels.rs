//! Renders the phrases that protocols define, in a given language.

use faultline_arenas::wording::{Phrase, TimerWords};
use faultline_kernel::Span;
use faultline_kernel::text::fill;

use super::fragments::{quoted, span, subject};
use crate::words::{Lang, Text, say};

pub fn phrase(lang: Lang, phrase: &Phrase) -> String {
    match phrase {
        Phrase::Data(data) => data.clone(),
        Phrase::Time(time) => span(lang, *time),
        Phrase::Words(words, values) => with(lang, *words, values, None),
    }
}

fn with(lang: Lang, words: Text, values: &[Phrase], first: Option<&str>) -> String {
    let values = values.iter().map(|value| phrase(lang, value));
    let values: Vec<String> = first.map(str::to_owned).into_iter().chain(values).collect();
    fill(words.say(lang), &values)
}

/// Describes the sending of a message, as a clause without a subject: `asks bank whether order 42 is paid`. Quotes
/// `text` if `means` has no words for it. `answers` is whether the message goes to the node that has just asked.
pub(super) fn send_clause(
    lang: Lang,
    to: &str,
    text: &str,
    means: Option<&Phrase>,
    answers: bool,
) -> String {
    match means {
        Some(Phrase::Words(words, values)) => with(lang, *words, values, Some(to)),
        _ if answers => say(lang, "answers {}", "返回{}", &[&quoted(text)]),
        _ => say(lang, "sends {} to {}", "向 {1} 发送{0}", &[&quoted(text), to]),
    }
}

/// Returns the clause that reports that a timer fired.
pub(super) fn fired_clause(lang: Lang, who: &str, timer: &TimerWords) -> String {
    let clause = timer.fired.say(lang).replace("{}", "{0}").replace("{it}", "{1}");
    fill(&clause, &[&timer.of, &subject(lang, who)])
}

/// Returns the clause, without a subject, that reports that a timer was set, or `None` if that is not worth reporting.
pub(super) fn set_clause(lang: Lang, timer: &TimerWords, after: Span) -> Option<String> {
    let set = timer.set?.say(lang).replace("{after}", &span(lang, after));
    Some(fill(&set, &[&timer.of]))
}
