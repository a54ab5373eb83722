//! Sentences about one message: what its sender does, and what happens if it is lost.

use faultline_arenas::ledger::Claimed;
use faultline_arenas::simulation::Sent;
use faultline_kernel::Span;
use faultline_kernel::text::labelled;

use super::events::event_clause;
use super::fragments::{list, name, quoted, sentence, span, subject};
use super::labels::{phrase, send_clause};
use super::money::news_of_run;
use super::names::spoken_names;
use crate::Timeline;
use crate::explain::lost_message::{LostMessage, Reaction};
use crate::own_names::Renaming;
use crate::words::{Lang, Text, say};

const IN_THE_END: Text = Text::new("In the end", "最终");
const IF_LOST: Text = Text::new("If it is lost", "如果它丢了");
const IF_LOST_AND_LEFT_ALONE: Text =
    Text::new("If it is lost, and the run is then left alone", "如果它丢了，之后不再干预");

/// Says what sending a message means: `bank-north confirms the decision to the coordinator.`
pub fn send_sentence(lang: Lang, run: &Timeline, sent: &Sent) -> String {
    let clause = sender_clause(lang, &spoken_names(lang, run.world()), sent);
    Renaming::of(run.world()).apply_around(sentence(lang, &clause), &[quoted(&sent.text)])
}

fn sender_clause(lang: Lang, names: &[String], sent: &Sent) -> String {
    let [from, to] = [sent.at.from, sent.at.to].map(|node| name(names, node));
    let clause = send_clause(lang, &to, &sent.text, sent.means.as_ref(), false);
    say(lang, "{} {}", "{}{}", &[&subject(lang, &from), &clause])
}

/// Says who reacts to the loss of a message, what waits until then, and how the run ends.
/// Returns `None` if the replay shows neither.
#[inline(never)]
pub fn if_lost(lang: Lang, replay: &LostMessage) -> Option<String> {
    let reaction =
        replay.reaction.as_ref().and_then(|reaction| reaction_clause(lang, &replay.lost, reaction));
    let result = replay.has_result().then(|| result_clause(lang, replay, reaction.is_some()));
    let told = match (reaction, result) {
        (Some(reaction), Some(result)) => say(lang, "{}. {}", "{}。{}", &[&reaction, &result]),
        (reaction, result) => reaction.or(result)?,
    };
    let condition = if replay.lacks_later_steps { IF_LOST_AND_LEFT_ALONE } else { IF_LOST };
    Some(replay.lost.renamed(sentence(lang, &labelled(lang, condition.say(lang), &told))))
}

fn reaction_clause(lang: Lang, lost: &Timeline, reaction: &Reaction) -> Option<String> {
    let (record, names) = (lost.record(reaction.step)?, spoken_names(lang, lost.world()));
    let who = subject(lang, &name(&names, record.node?));
    let deed = match (&reaction.repeated, record.events.first()) {
        (Some(label), _) => {
            let label = phrase(lang, label).replace(['“', '”'], "");
            say(lang, "{} sends “{}” again", "{}重发“{}”", &[&who, &label])
        }
        (None, Some(event)) => event_clause(lang, &names, event, &who),
        (None, None) => sender_clause(lang, &names, record.sent.last()?),
    };
    let told = say(lang, "after {}, {}", "{}后，{}", &[&roughly(lang, reaction.wait), &deed]);
    let in_doubt = Claimed::InDoubt.among(lost.index().claims(reaction.step - 1));
    let mut banks = Vec::from_iter(in_doubt.map(|claim| name(&names, claim.lane)));
    banks.dedup();
    let locked = match banks.len() {
        0 => return Some(told),
        1 => "{}. Until then, the account at {} stays locked",
        _ => "{}. Until then, the accounts at {} stay locked",
    };
    Some(say(lang, locked, "{}。在此之前，{} 的账户一直被锁着", &[&told, &list(lang, &banks)]))
}

/// Says how the run ends without the message. `stands_alone` is whether that is a sentence of its own.
fn result_clause(lang: Lang, replay: &LostMessage, stands_alone: bool) -> String {
    let verdict =
        |run: &Timeline| news_of_run(lang, run, run.broken().into_iter().map(|(law, _)| law)).0;
    let (result, usual) = (verdict(&replay.lost), &replay.delivered.run);
    if !usual.is_quiet() || result != verdict(usual) {
        return if stands_alone { labelled(lang, IN_THE_END.say(lang), &result) } else { result };
    }
    let same = if stands_alone { "The result is the same" } else { "the result is the same" };
    let same = Text::new(same, "结果不变").say(lang);
    match replay.delivered.lateness(&replay.lost) {
        Some(late) => say(lang, "{}, {} later", "{}，只是晚了 {}", &[same, &roughly(lang, late)]),
        None if stands_alone => same.into(),
        None => say(lang, "{}, so {}", "{}，所以{}", &[&why_not_missed(lang, replay), same]),
    }
}

/// Says why a loss causes neither a time-out nor a delay.
fn why_not_missed(lang: Lang, replay: &LostMessage) -> String {
    let Some(other) = replay.substitute else {
        return say(lang, "nobody has to wait for it", "没有谁非等它不可", &[]);
    };
    let names = spoken_names(lang, replay.lost.world());
    let [to, from] = [other.to, other.from].map(|node| name(&names, node));
    say(
        lang,
        "{} hears the same from {} and needs no more",
        "{} 收到 {} 的同样消息就够了",
        &[&to, &from],
    )
}

/// Formats a duration without the latencies that blur a time-out: 4.98 s becomes `5 s`, but 1.5 s stays.
fn roughly(lang: Lang, time: Span) -> String {
    let exact = time.as_us().max(10);
    let unit = 10_u64.pow(exact.ilog10());
    let [coarse, fine] = [unit, unit / 10].map(|unit| (exact + unit / 2) / unit * unit);
    span(lang, Span::us(if coarse.abs_diff(exact) <= exact / 20 { coarse } else { fine }))
}
