//! Makes slides of the sentences of Why?, and finds the place for the question.

use faultline_engine::script::Question;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{RunFault, Timeline};
use faultline_kernel::text::fill;
use faultline_lessons::first_sentence;
use faultline_pictures::explanation::Explanation;
use faultline_pictures::key_moments::{KeyKind, KeyMoment};

const NEXT: Text = Text::new("Next: {}", "接下来：{}");
const TAKES_LOCK: Text = Text::new("{} takes the lock.", "{} 拿到了锁。");
const SECOND_CLICK: Text = Text::new("The customer clicks a second time.", "用户又点了一次。");
const HERE_IS_HOW: Text = Text::new("Here is how.", "来看经过。");

/// A slide's words, and the step that its picture shows.
pub(super) struct Beat {
    pub(super) step: usize,
    pub(super) sentence: String,
    pub(super) question: Option<Question>,
    is_fault: bool,
}

impl Beat {
    fn new(step: usize, sentence: &str) -> Beat {
        Beat { step, sentence: sentence.into(), question: None, is_fault: false }
    }
}

/// Tells a run from its `setup` to the step `damage`, and asks `question` while the end is still open: after the last
/// fault, or halfway through a run that has none.
pub(super) fn beats(
    lang: Lang,
    run: &Timeline,
    setup: &str,
    (why, damage): (&Explanation, usize),
    mut question: Question,
) -> Vec<Beat> {
    let mut beats = vec![Beat::new(0, setup)];
    // Why? may begin with the fault, but an audience must first hear who has the lock or leads.
    let first_fault = why.sentences.first().filter(|first| first.kind == KeyKind::Fault);
    beats.extend(first_fault.and_then(|fault| takeover_before(lang, run, fault.step)));
    let faults = RunFault::all(run);
    for told in &why.sentences {
        let has_fault =
            told.kind == KeyKind::Fault || faults.iter().any(|fault| fault.strikes == told.step);
        // What follows a fault in its own step may answer the question, so it gets a slide of its own.
        let fault = if has_fault { first_sentence(&told.text) } else { "" };
        for (sentence, is_fault) in [(fault, true), (told.text[fault.len()..].trim(), false)] {
            if !sentence.is_empty() && beats.iter().all(|beat| beat.sentence != sentence) {
                beats.push(Beat { is_fault, ..Beat::new(told.step, sentence) });
            }
        }
    }
    // Why? takes requests for granted, but an audience does not expect the same one twice.
    if let Some(click) = run.second_click().filter(|click| *click < damage)
        && beats.iter().all(|beat| beat.step != click)
    {
        let place = beats.partition_point(|beat| beat.step < click);
        beats.insert(place, Beat::new(click, SECOND_CLICK.say(lang)));
    }
    // Another law may break first, and the picture would show it.
    let shown = run.first_damage(damage).map_or(damage, |(_, step)| step.min(damage));
    let open = beats.partition_point(|beat| beat.step < shown).max(1);
    let asks = match beats.iter().rposition(|beat| beat.is_fault) {
        Some(fault) if fault < open => fault,
        // The fault's own picture has the answer, so the question announces the fault.
        Some(fault) => {
            question.premise =
                fill(NEXT.say(lang), &[beats.remove(fault).sentence]).as_str().into();
            open - 1
        }
        None => open / 2,
    };
    if beats.get(asks + 1).is_some_and(|next| next.step < damage) {
        question.reason = HERE_IS_HOW.say(lang).into();
    }
    beats[asks].question = Some(question);
    beats
}

/// Tells who was the last to take the lock or the lead before `step`.
fn takeover_before(lang: Lang, run: &Timeline, step: usize) -> Option<Beat> {
    let has_lock = run.world().dialect().unguarded.is_none();
    let mut earlier = KeyMoment::up_to(run, step - 1).into_iter();
    let moment = earlier.rfind(|moment| {
        moment.kind == KeyKind::Leader || has_lock && moment.kind == KeyKind::Holder
    })?;
    if moment.kind == KeyKind::Leader {
        return Some(Beat::new(moment.step, &moment.sentence(run, lang)));
    }
    let holder = &narrate::spoken_names(lang, run.world())[run.index().node(moment.step)?.index()];
    Some(Beat::new(moment.step, &fill(TAKES_LOCK.say(lang), &[holder])))
}
