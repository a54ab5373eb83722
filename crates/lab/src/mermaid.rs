//! Writes a run as Mermaid for the page's export, so that the page need not carry the code.

use super::ask::{Ask, Command};
use super::runner::replay;
use crate::words::narrate;

/// Makes the command. [`Command`] is public, and so cannot gain a variant.
pub fn command() -> Command {
    Command::Experiment("mermaid".into())
}

/// Returns the bare diagram of the ask's run, unless that cannot be read.
pub(super) fn answer(ask: &Ask) -> Option<String> {
    let shown = ask.runs.first()?;
    let mut run = replay(&shown.script)?;
    run.seek(shown.step as usize);
    Some(narrate::mermaid(ask.lang, &run, &shown.title))
}
