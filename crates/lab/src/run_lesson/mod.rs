//! Writes a talk about a damaged run, as an ordinary script in one language: the setup, the faults, a question, the
//! damage, Why? and the fix. Each part is one short `say`, so the projector shows all that its author can edit.
//!
//! The talk has no teaser, and its title names no damage: either would answer its question.

mod cure;
mod question;
mod setup;
mod stops;
mod story;

use faultline_arenas::ledger::{Law, Verdict};
use faultline_engine::catalog::Setup;
use faultline_engine::own_names::OwnNames;
use faultline_engine::script::{Expectation, Lined, Part};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{Script, Timeline};
use faultline_kernel::text::{Said, fill};
use faultline_pictures::explanation::{Culprit, Explanation};
use faultline_pictures::slide_fit::SlideWords;

use crate::fix::Declarations;

const TITLE: Text = Text::new("{}: an incident{}", "{}：故障复盘{}");
const WHY: Text = Text::new("Why: {}.", "原因：{}。");
const RECAP: Text =
    Text::new("The whole run, from cause to damage.", "回看整次运行：从起因到后果。");
const OPEN_END: Text = Text::new("What would you change?", "你会怎么改？");

/// A number of letters that no slide has room for.
const TOO_MANY_LETTERS: usize = 500;

/// Writes the talk of a run at its last step. Returns `None` unless `law` is broken there.
///
/// `chosen` is the user's own fix. The title avoids `taken_titles`, so that the talks under Teach can be told apart.
pub(crate) fn write(
    lang: Lang,
    run: &Timeline,
    law: Law,
    chosen: Option<&Setup>,
    taken_titles: &[String],
    declarations: &Declarations,
) -> Option<String> {
    // The sentences keep our names, so that a name that is changed later reaches them too.
    let (names, mut plain) = (&run.setup().names, run.clone());
    plain.rename(OwnNames::default());
    let run = &plain;
    let law = run.world().as_broken(law);
    let account = faultline_engine::explain::why::why(run, law)?;
    let why = Explanation::of_account(run, &account, lang);
    let (setup, question) =
        (setup::sentence(lang, run.setup()), question::how_it_ends(lang, run, law));
    let beats = story::beats(lang, run, &setup, (&why, account.step as usize), question);
    let steps = Vec::from_iter(beats.iter().map(|beat| beat.step));
    let (moves, stops) = stops::moves_with_stops(run, &steps);

    let mut script = Script::new(run.setup().clone(), run.rules().to_vec(), moves);
    script.title = title(lang, run.setup(), taken_titles)?.as_str().into();
    script.expectations.push(Lined { line: 0, what: Expectation::Law(law, Verdict::Broken) });
    for (beat, after) in beats.into_iter().zip(&stops) {
        script.task.parts.push(Part { question: beat.question, ..part(*after, &beat.sentence) });
    }
    // The figure's own headline explains the mistake, so the slide only names it.
    let cause = match why.culprits.first() {
        Some(culprit) => fill(WHY.say(lang), &[&culprit.name]),
        None => RECAP.say(lang).into(),
    };
    let cause = part(*stops.last()?, &cause);
    script.task.parts.push(cause.clone());

    let mistake = why.culprits.first().and_then(Culprit::declared);
    let listed = mistake.and_then(|mistake| declarations.fixes(mistake, run.setup()));
    let text = match cure::with_cure(lang, &script, law, listed.as_ref(), chosen) {
        Some(cured) => with_pictures(&cured, &cause, run),
        None => {
            script.task.parts.push(part(script.moves.len(), OPEN_END.say(lang)));
            Script::for_editing(with_pictures(&script, &cause, run))
        }
    };
    Some(Script::with_names(&text, names))
}

/// Prints a talk with its `show` lines, which a [`Part`] does not store: the figure of Why? for the part `cause`, and a
/// picture for the part that asks, which gives the question a slide of its own.
fn with_pictures(talk: &Script, cause: &Part, run: &Timeline) -> String {
    let usual = if run.world().interleaves() { "code" } else { "stage" };
    let asking = talk.task.parts.iter().filter(|part| part.question.is_some());
    let pictures = asking.map(|part| (part, usual)).chain([(cause, "why")]);
    pictures.fold(talk.to_string(), |text, (part, picture)| {
        let line = format!("\nsay {}\n", part.text.own);
        text.replacen(&line, &format!("{line}show {picture}\n"), 1)
    })
}

/// Makes the part that follows `after` moves. A sentence that quotes too much of a user's code is cut, and the speaker
/// gets all of it.
fn part(after: usize, sentence: &str) -> Part {
    let fits = |text: &str| {
        [false, true]
            .into_iter()
            .all(|beside_code| SlideWords::Sentence { text, beside_code }.fits())
    };
    let sentence = &*sentence.replace('\n', " ");
    if fits(sentence) {
        return Part { after, text: sentence.into(), ..Part::default() };
    }
    let ends = sentence.char_indices().take(TOO_MANY_LETTERS);
    let cut = ends.map(|(end, _)| format!("{}…", &sentence[..end])).take_while(|cut| fits(cut));
    let text = Said { own: cut.last().unwrap_or_default(), ..Said::default() };
    Part { after, text, notes: vec![sentence.into()], ..Part::default() }
}

fn title(lang: Lang, setup: &Setup, taken: &[String]) -> Option<String> {
    let protocol = narrate::protocol_title(lang, setup.entry.arena, setup.entry.id);
    let numbered = |number| {
        let suffix = if number == 1 { String::new() } else { format!(" ({number})") };
        fill(TITLE.say(lang), &[protocol, &suffix])
    };
    (1..=taken.len() + 1).map(numbered).find(|title| !taken.contains(title))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_that_is_too_long_is_cut_and_the_speaker_gets_it_whole() {
        let long = format!("app-a runs {}.", "SELECT 余额, ".repeat(90));
        let Part { text, notes, .. } = part(0, &long);
        assert!(text.own.starts_with("app-a runs SELECT") && text.own.ends_with('…'));
        assert!(SlideWords::Sentence { text: &text.own, beside_code: true }.fits());
        assert_eq!(notes, [long.as_str().into()]);
    }
}
