//! Reasons that credit a setting: without the setting, the same faults do harm.

use faultline_arenas::settings::Setting;
use faultline_arenas::simulation::Event;
use faultline_engine::explain::cures;
use faultline_engine::replay::{self, interference};
use faultline_engine::run::news::is_refusal;
use faultline_engine::words::{narrate, say};
use faultline_engine::{RunFault, Timeline};

use super::{HarmlessInquiry, HarmlessReason, MOST_REPLAYED};

/// Finds a refusal that happens only with the one setting that prevented the harm.
pub(super) fn refusal(inquiry: &HarmlessInquiry, fault: &RunFault) -> Option<HarmlessReason> {
    let (run, mut reason) = (&inquiry.run, setting(inquiry, fault)?);
    if reason.mistakes.len() > 1 {
        return None;
    }
    let unguarded = with_mistakes(run, &reason.mistakes);
    let is_guard = |event: &Event| {
        is_refusal(event)
            && unguarded.index().events().iter().all(|(_, other)| other.verb != event.verb)
    };
    let mut later = run.index().events_between(fault.strikes, run.len()).iter();
    let (step, event) = later.find(|(_, event)| is_guard(event))?;
    let facts = inquiry.facts();
    reason.headline = narrate::event_sentence(facts.lang, &facts.names, event);
    reason.steps = vec![*step as usize];
    Some(reason)
}

/// Credits every setting that had to be off for harm.
pub(super) fn setting(inquiry: &HarmlessInquiry, _: &RunFault) -> Option<HarmlessReason> {
    let (lang, harm) = (inquiry.lang, inquiry.prevented.as_ref()?);
    let is_cure = |own: &Setting| harm.mistakes.iter().any(|mistake| mistake.name == own.name);
    let cures: Vec<_> = inquiry.run.setup().settings.iter().filter(is_cure).collect();
    let [cures, mistakes] = [&cures, &harm.mistakes].map(|settings| inquiry.settings(settings));
    Some(HarmlessReason {
        headline: say(
            lang,
            "No harm in this run, thanks to {}.",
            "这次运行没有造成损失，靠的是{}。",
            &[&cures],
        ),
        proof: say(
            lang,
            "With {}: {}.",
            "如果改成{}：{}。",
            &[&mistakes, harm.law.breach.say(lang)],
        ),
        mistakes: harm.mistakes.clone(),
        steps: Vec::new(),
        sentence: None,
    })
}

/// Plays the run's faults to the end under other settings.
pub(super) fn with_mistakes(run: &Timeline, mistakes: &[Setting]) -> Timeline {
    let setup = cures::with_settings(run.setup(), mistakes);
    replay::played_within(run, &interference::list(run, run.len()), setup, MOST_REPLAYED).0
}
