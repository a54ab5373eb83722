//! A talk's question: how the run ends.

use faultline_arenas::ledger::Law;
use faultline_engine::run::is_precursor;
use faultline_engine::script::{Choice, Question};
use faultline_engine::words::{Lang, Text};
use faultline_engine::{Script, Timeline};

const QUESTION: Text = Text::new("How does this end?", "最后会怎样？");
const NO_HARM: Text = Text::new("nothing goes wrong", "一切正常");

/// The laws that are never offered as a wrong answer.
/// Most damage looks like money created or lost, and the other two laws describe no damage.
const NO_CHOICES: [Law; 3] =
    [Law::MONEY_IS_CONSERVED, Law::EVERY_LINE_IS_SIMULATED, Law::EVERY_STATEMENT_IS_SIMULATED];

/// Asks how a run that breaks `law` ends. The wrong choices are outcomes that the run never has.
pub(super) fn how_it_ends(lang: Lang, run: &Timeline, law: Law) -> Question {
    let choice = |text: Text, is_right| Choice { text: text.say(lang).into(), is_right };
    // This law holds while money is stuck in transit, but a reader would call the transfer half done.
    let looks_broken = |other: &Law| {
        *other == Law::A_TRANSFER_IS_ATOMIC && run.world().books().on_its_way().0 != 0
    };
    let never_breaks = |other: &&Law| {
        let is_open = other.is_of_the_end && run.is_unsettled() || looks_broken(other);
        let is_fit = !is_precursor(**other) && !NO_CHOICES.contains(other);
        is_fit && !is_open && run.index().broken_at(**other).is_none()
    };
    // A run with two holders or two leaders may still end well.
    let no_harm = (!is_precursor(law)).then_some(NO_HARM);
    let others = run.world().laws().iter().filter(never_breaks).map(|other| other.breach);
    // Where statements interleave, their code stands beside the question and leaves room for three choices.
    let most_wrong = if run.world().interleaves() { 2 } else { 3 };
    let wrong = no_harm.into_iter().chain(others).take(most_wrong);
    let mut choices = Vec::from_iter(wrong.map(|text| choice(text, false)));
    // The script decides the place, not the fingerprint: many different runs end in the same world.
    let script = Script::of(run, "").to_string();
    let place = script.bytes().map(usize::from).sum::<usize>() % (choices.len() + 1);
    choices.insert(place, choice(run.as_it_stands(law).breach, true));
    Question { text: QUESTION.say(lang).into(), choices, ..Question::default() }
}
