//! Chooses the cure of a lesson generated from a run: the fix with the best verdict that stops this run too. That is
//! checked by replaying it exactly as the lesson would.

use faultline_arenas::ledger::Law;
use faultline_arenas::settings::Setting;
use faultline_engine::catalog::Setup;
use faultline_engine::explain::cures::with_settings;
use faultline_engine::script::{Change, Cure, Fix, Lined, Part, Performance};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{Move, RunFault, Script, Timeline, Until};
use faultline_kernel::text::fill;
use faultline_lessons::mistakes::{self, MistakeFixes};
use faultline_pictures::explanation::Explanation;

use super::part;
use super::stops::event_at;
use crate::fix::{FixJudge, FixStanding, FixVerdict};
use crate::rivals::RunOutcome;
use crate::weak_spots::words::differences;

const THE_FIX: Text = Text::new("The fix: {}.", "修复方案：{}。");
const SET_TO: Text = Text::new("set “{}” to “{}”", "把“{}”设为“{}”");
const SAME_FAULTS: Text = Text::new("Under the same faults: {}.", "同样的故障下：{}。");
const SAME_REQUESTS: Text = Text::new("With the same requests: {}.", "同样的请求下：{}。");
const NOT_SEARCHED: Text = Text::new(
    "The change helps in this one run; other faults and timings were not checked.",
    "这个改动在本次运行中有效；其他故障和时序尚未验证。",
);

/// The change by which a [`Cure`] stores the line `replay faults`.
const REPLAY_FAULTS: Change = Change::Rules(Vec::new());

/// A fix that stops the lesson's run.
struct ConfirmedFix {
    fix: Fix,
    /// The lesson with the fix as its cure, and the cured run.
    script: Script,
    run: Timeline,
    /// `None` if no declared mistake has an attack for it.
    verdict: Option<FixVerdict>,
}

/// Adds a cure: the `chosen` setup, or else the best of the `listed` fixes, or else the correction of all mistakes.
/// A fix that the search refutes is never taught, even if it passes the replay.
pub(super) fn with_cure(
    lang: Lang,
    lesson: &Script,
    law: Law,
    listed: Option<&MistakeFixes>,
    chosen: Option<&Setup>,
) -> Option<Script> {
    let (setup, fixes) = (&lesson.setup, listed.map_or(&[][..], |listed| &listed.fixes));
    let leading_to = |fixed: &Setup| {
        let known = fixes.iter().find(|fix| fix.setup(setup) == *fixed && fix.restart().is_none());
        known.cloned().unwrap_or_else(|| Fix::between(setup, fixed))
    };
    let confirmed = |fix: Fix| {
        let (script, run) = cured_by(lesson, &fix, law)?;
        let verdict = listed.map(|listed| FixJudge::of_mistake(listed, &fix).finish());
        let found = ConfirmedFix { fix, script, run, verdict };
        (found.standing() != FixStanding::Refuted).then_some(found)
    };
    let best_listed = || {
        let mut best: Option<ConfirmedFix> = None;
        for found in fixes.iter().cloned().filter_map(confirmed) {
            if found.standing() == FixStanding::Holds {
                return Some(found);
            }
            best = best.into_iter().chain([found]).min_by_key(ConfirmedFix::standing);
        }
        best
    };
    // Two mistakes can each do the harm alone.
    let flawless = || {
        let cures = mistakes::of(setup).filter_map(|mistake| mistake.cures(setup).first().copied());
        confirmed(leading_to(&with_settings(setup, &Vec::from_iter(cures))))
    };
    let found = chosen.map(leading_to).and_then(confirmed).or_else(best_listed).or_else(flawless);
    found.map(|fix| fix.taught(lang))
}

impl ConfirmedFix {
    fn standing(&self) -> FixStanding {
        self.verdict.as_ref().map_or(FixStanding::Undecided, FixVerdict::standing)
    }

    /// Adds the parts of the cured run: the fix, the step at which it takes effect, and the outcome.
    fn taught(self, lang: Lang) -> Script {
        let ConfirmedFix { fix, mut script, run, verdict } = self;
        let mut told = vec![part(0, &announced(lang, &fix, run.setup(), &script.setup))];
        let mut moves = Vec::new();
        // A reason that only names a setting adds nothing to the fix.
        if let Some(why) = Explanation::of_harmless(&run, lang)
            && why.has_cause
            && !run
                .setup()
                .settings
                .iter()
                .any(|set| why.headline.contains(&narrate::setting(lang, &set)))
            && let Some(event) = why.sentences.last().and_then(|last| event_at(&run, last.step))
        {
            moves.push(Move::Play(Until::Happens(event)));
            told.push(part(moves.len(), &why.headline));
        }
        moves.push(Move::Play(Until::Quiet));
        let same = if RunFault::all(&run).is_empty() { SAME_REQUESTS } else { SAME_FAULTS };
        let outcome = fill(same.say(lang), &[RunOutcome::of(lang, &run).line()]);
        // The audience has to hear a condition. The rest of the verdict is for the speaker.
        let (condition, note) = match &verdict {
            Some(verdict) if verdict.is_conditional() => {
                (verdict.headline(lang), verdict.remarks(lang))
            }
            Some(verdict) => ("", joined(lang, &[verdict.headline(lang), &verdict.remarks(lang)])),
            None => ("", NOT_SEARCHED.say(lang).into()),
        };
        let mut last = part(moves.len(), &joined(lang, &[&outcome, condition]));
        last.notes.extend((!note.is_empty()).then(|| note.as_str().into()));
        told.push(last);
        script.task.parts.extend(told.into_iter().map(|part| Part { cured: true, ..part }));
        if let Some(cure) = &mut script.task.cure {
            cure.moves = moves.into_iter().map(|what| Lined { line: 0, what }).collect();
        }
        script
    }
}

/// Names the fix that leads from the setup `broken` to `fixed`.
fn announced(lang: Lang, fix: &Fix, fixed: &Setup, broken: &Setup) -> String {
    let title = fix.title.say(lang);
    let changed = Vec::from_iter(
        fixed.settings.iter().filter(|set| broken.settings.get(set.name) != Some(set.value)),
    );
    let is_label =
        title.is_empty() || changed.iter().any(|set| narrate::setting(lang, set) == title);
    if !is_label {
        return fill(THE_FIX.say(lang), &[title]);
    }
    // A setting's label is no sentence, and does not say what the setting does.
    let set_to = |set: &Setting| {
        fill(SET_TO.say(lang), &[set.title.say(lang), &narrate::value(lang, &set.value)])
    };
    let changes = match std::ptr::eq(fixed.entry, broken.entry) {
        true => Vec::from_iter(changed.iter().map(set_to)),
        false => differences(lang, fixed, broken),
    };
    let named = fill(THE_FIX.say(lang), &[narrate::list(lang, &changes)]);
    joined(lang, &[&named, fix.because.say(lang)])
}

fn joined(lang: Lang, sentences: &[&str]) -> String {
    sentences.join(Text::new(" ", "").say(lang)).trim_end().to_owned()
}

/// Makes `fix` the lesson's cure, if that stops the damage. Returns the lesson and its cured run.
fn cured_by(lesson: &Script, fix: &Fix, law: Law) -> Option<(Script, Timeline)> {
    if fix.changes().is_empty() {
        return None;
    }
    let (mut script, changes) = (lesson.clone(), [fix.changes(), &[REPLAY_FAULTS]].concat());
    let moves = vec![Lined { line: 0, what: Move::Play(Until::Quiet) }];
    script.task.cure = Some(Cure { changes, moves });
    let run = confirmed_run(&script.to_string(), law)?;
    Some((script, run))
}

/// Plays a script's cure.
/// Returns the run if it replays every fault and request, breaks no law, and leaves nobody waiting.
fn confirmed_run(text: &str, law: Law) -> Option<Timeline> {
    let script = Script::parse(text).ok()?;
    let Performance { timeline: cured, error, .. } = script.play_cure()?;
    let first = script.play().timeline;
    let holds = error.is_none()
        && cured.broken().is_empty()
        && cured.world().law(law.name).is_some()
        && !cured.lacks_a_result()
        && RunFault::missing(&first, &cured).is_empty()
        && script.omissions(&first, &cured).is_empty();
    holds.then_some(cured)
}
