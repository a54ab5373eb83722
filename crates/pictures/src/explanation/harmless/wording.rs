//! Describes a harmless run, and chooses the steps of its figure.

use faultline_arenas::settings::Setting;
use faultline_engine::explain::weak_spots::SpotOutcome;
use faultline_engine::words::{Lang, Text, narrate, say};
use faultline_engine::{News, Timeline};
use faultline_kernel::{NodeId, sorted};

use super::HarmlessInquiry;
use crate::explanation::Explanation;
use crate::explanation::facts::RunFacts;
use crate::explanation::outline::Outline;
use crate::faults::ShownFault;
use crate::key_moments::{KeyKind, KeyMoment};

const MOST_SENTENCES: usize = 4;

/// Explains a run up to its playhead.
/// `inquiry` is `Some` if the run has ended well. Without a reason, the headline states only the fault and the outcome.
pub(super) fn explanation(
    facts: &RunFacts<'_>,
    faults: &[ShownFault],
    inquiry: Option<HarmlessInquiry>,
) -> Explanation {
    let (run, mut outline) = (facts.run, Outline::new(facts));
    let outcome = outcome(run, inquiry.is_some(), facts.lang);
    let reason = inquiry.and_then(|inquiry| inquiry.reason);
    let mut steps = reason.as_ref().map_or(Vec::new(), |reason| reason.steps.clone());
    steps.extend(faults.iter().rev().take(MOST_SENTENCES - 1).map(|fault| fault.step));
    let repeat = faults.last().and_then(|fault| repeat_of(facts, fault.message(run)?));
    if let Some(repeat) = repeat.filter(|repeat| facts.sent(*repeat) <= run.position()) {
        let text = facts.about(repeat, "{1} sends {0} again", "{1} 重发{0}", &[]);
        outline.say(facts.sent(repeat), KeyKind::Decision, &text);
        outline.draw_message(repeat);
    }
    steps.extend(context(run));
    for (nth, step) in steps.into_iter().enumerate() {
        if step > run.len() || outline.len() == MOST_SENTENCES {
            continue;
        }
        let reason = if nth == 0 { reason.as_ref() } else { None };
        if let Some(sentence) = reason.and_then(|reason| reason.sentence.as_ref()) {
            outline.say(step, KeyKind::Decision, sentence);
            facts.index.sent_between(step, step).for_each(|message| outline.draw_message(message));
        }
        outline.tell(step);
        if let Some(reason) = reason {
            outline.say(step, KeyKind::Premise, &reason.proof);
        }
    }
    let headline = match (&reason, faults) {
        (Some(reason), _) => reason.headline.clone(),
        (None, [only]) => facts.say("{}. {}", "{}。{}", &[&facts.fault(only), &outcome]),
        (None, _) => facts.say(
            "There were {} faults. {}",
            "发生了 {} 个故障。{}",
            &[&faults.len().to_string(), &outcome],
        ),
    };
    outline.finish(&headline, reason.is_some())
}

/// Finds the message that repeats a lost or late one, or the request that this one answers.
fn repeat_of(facts: &RunFacts<'_>, missed: usize) -> Option<usize> {
    let deadline = facts.handled(missed).unwrap_or(facts.run.len());
    let text = |message| facts.content(message).map(|sent| (facts.line(message).from, sent.text));
    let request = facts.arrival(facts.sent(missed));
    let request = request.filter(|request| facts.line(*request).from == facts.line(missed).to);
    let firsts = [request.and_then(text), text(missed)];
    let mut later = facts.index.sent_between(facts.sent(missed) + 1, deadline);
    later.find(|later| facts.line(*later).nth_send.is_some() && firsts.contains(&text(*later)))
}

/// Describes the run's state at its playhead.
fn outcome(run: &Timeline, has_ended_well: bool, lang: Lang) -> String {
    let (news, _) = narrate::news_of_run(lang, run, None);
    if let Some(paused) = narrate::still_paused(lang, run) {
        say(lang, "{}, so the result may change.", "{}，结果还可能改变。", &[&paused])
    } else if has_ended_well || run.position() == run.len() && run.is_quiet() {
        news
    } else {
        say(lang, "The run has not ended yet.", "运行还没有结束。", &[])
    }
}

/// Lists the steps that summarise the rest of the run, the most important first.
fn context(run: &Timeline) -> Vec<usize> {
    let mut moments = KeyMoment::up_to(run, run.position());
    let is_result =
        |(step, news): &&(u32, News)| *step as usize <= run.position() && *news == News::Money;
    let result = run.index().news().iter().rfind(is_result).map(|(step, _)| *step as usize);
    // The release is not mentioned, so a later holder would seem to hold the lock at the same time.
    moments.retain(|moment| {
        moment.kind != KeyKind::Holder || result.is_none_or(|paid| moment.step < paid)
    });
    sorted::sort_by_key(&mut moments, |moment| match moment.kind {
        KeyKind::Money if Some(moment.step) == result => 0_usize,
        KeyKind::Decision => 1,
        kind => 2 + kind as usize,
    });
    moments.iter().map(|moment| moment.step).chain(result).collect()
}

/// Returns a clause that names a step by the last message sent, or else by the message received.
pub(super) fn deed(facts: &RunFacts<'_>, step: usize) -> Option<String> {
    Some(match facts.index.sent_between(step, step).next_back() {
        Some(message) => facts.about(message, "{1} sends {0}", "{1} 发出{0}", &[]),
        None => {
            facts.fate(facts.arrival(step).filter(|message| facts.handled(*message).is_some())?)
        }
    })
}

impl HarmlessInquiry {
    pub(super) fn facts(&self) -> RunFacts<'_> {
        RunFacts::new(&self.run, self.lang)
    }

    pub(super) fn name(&self, node: NodeId) -> String {
        self.facts().name(node).into()
    }

    pub(super) fn settings(&self, settings: &[Setting]) -> String {
        let quoted = |setting| format!("“{}”", narrate::setting(self.lang, setting));
        narrate::list(self.lang, &settings.iter().map(quoted).collect::<Vec<_>>())
    }

    /// Names the harm that a replay does to a customer, if it does any.
    pub(super) fn harm(&self, replay: &Timeline) -> Option<String> {
        let harm = match SpotOutcome::harm_of(replay) {
            Some((_, Some(law))) => {
                replay.first_damage(replay.len())?;
                replay.as_it_stands(law).breach
            }
            Some((_, None)) if replay.is_unsettled() => {
                Text::new("work is left undone", "还有事没做完")
            }
            _ if replay.has_unanswered_customer() && !replay.is_unsettled() => {
                Text::new("a request is given up", "有请求被放弃")
            }
            _ => return None,
        };
        Some(harm.say(self.lang).into())
    }
}
