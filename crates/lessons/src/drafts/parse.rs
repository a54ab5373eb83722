//! Reads a `.draft` file. `docs/mistakes.md` has the format.

use faultline_engine::Script;
use faultline_engine::catalog::{self, Entry, Setup};
use faultline_engine::explain::weak_spots::SpotFault;
use faultline_kernel::text::{Lang, Said};

use super::{DraftMistake, FirstDraft};
use crate::listings::{bilingual, first_word};
use crate::mistakes;

/// Reads a protocol's draft. Returns `None` if a statement is wrong.
pub(super) fn read(entry: &'static Entry, text: &'static str) -> Option<FirstDraft> {
    if let ("sibling", id) = first_word(text.trim()) {
        let sibling = Some(catalog::find(entry.arena.id, id)?);
        return Some(FirstDraft {
            sibling,
            ..FirstDraft::of_script(&crate::stories::scripts(entry).next()?)
        });
    }
    let (script, statements) = text.split_once("\n\n")?;
    let (mut draft, mut all) = (FirstDraft::of_script(&Script::parse(script).ok()?), Vec::new());
    for line in statements.lines() {
        match first_word(line) {
            ("", _) => {}
            ("tray", faults) => draft.tray = faults.split(' ').map(fault).collect::<Option<_>>()?,
            ("mistake", switch) => all.push(made_by(switch, &draft.setup)?),
            (word, rest) => read_statement(all.last_mut()?, word, rest)?,
        }
    }
    Some(FirstDraft { mistakes: all.into(), ..draft })
}

fn fault(name: &str) -> Option<SpotFault> {
    SpotFault::parse(name, SpotFault::USUAL_LENGTH)
}

fn made_by(switch: &'static str, setup: &Setup) -> Option<DraftMistake> {
    let declared = mistakes::of(setup)
        .find(|mistake| mistake.setting(setup).is_some_and(|made| made.name == switch))?;
    Some(DraftMistake {
        declared,
        switch: Some(switch),
        hint: Said::default(),
        fault: None,
        covers: Vec::new(),
        spoilers: Vec::new(),
    })
}

fn read_statement(mistake: &mut DraftMistake, word: &str, rest: &'static str) -> Option<()> {
    match word {
        "fault" => {
            let (name, victims) = rest.split_once(" of ")?;
            mistake.fault = Some((fault(name)?, victims.split(' ').collect()));
        }
        "hint" => {
            let hint = bilingual(rest)?;
            let translated = vec![(Lang::Zh, hint.say(Lang::Zh).into())];
            mistake.hint = Said { own: hint.say(Lang::En).into(), translated };
        }
        "spoiled" => mistake.spoilers.push(rest),
        "covered" => mistake.covers.push(rest),
        _ => return None,
    }
    Some(())
}
