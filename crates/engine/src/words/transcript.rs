//! The answer about SQL that goes into a code review.

use faultline_arenas::wallet;
use faultline_arenas::wallet::transcript::{Told, Transcript};

use crate::Timeline;
use crate::words::{Lang, Text, anomaly};

const NOT_SERIAL: Text =
    Text::new("No serial order gives this result.", "任何串行顺序都得不到这个结果。");

/// Follows the statements of a run's first `steps` steps. Returns `None` for a run without SQL.
pub fn up_to(run: &Timeline, steps: usize) -> Option<Transcript> {
    let (setup, start) = (run.setup(), run.branch().world(0));
    let log = (1..).zip(run.branch().log()).take(steps);
    let steps = log.map(|(step, entry)| (entry.step, setup.rng(step)));
    Transcript::of(setup.entry, &setup.settings, start.world().clone(), steps)
}

/// Describes a run up to the first row that a `never` query finds, or else to its end. Returns `None` for a run without
/// SQL.
pub fn tell(lang: Lang, run: &Timeline) -> Option<Told> {
    let transcript = up_to(run, run.len())?;
    let mut told = transcript.tell(lang);
    if told.findings.is_empty()
        && let Some(found) = wallet::anomaly(run.world().world())
    {
        told.conclude(NOT_SERIAL.say(lang), &anomaly::sentences(lang, &found));
    }
    transcript.spell_uuids(lang, &mut told);
    Some(told)
}
