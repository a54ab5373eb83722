//! Twins: runnable programs that behave like a built-in protocol, for users to edit and test.
//!
//! A recipe's SQL is its own twin.
//! A twin in Python is a template in the format of listings, named by a `twin` statement.

use faultline_arenas::program::{Language, Program};
use faultline_arenas::settings::{SHORTEST_SLEEP, Value};
use faultline_arenas::wallet;
use faultline_engine::catalog::{self, Entry, Setup};
use faultline_kernel::text::Lang;

use super::files::{self, File};
use super::{Listings, parse};

impl Listings {
    /// Tells whether the protocol of these listings has a twin, even before its template is loaded.
    pub fn has_twin(&self, entry: &Entry) -> bool {
        self.twin.is_some() || *entry.arena == wallet::ARENA && !entry.knobs.run_programs()
    }
}

/// Sets up the twin of a setup. Its comments are in `lang`, and settings that are not in its text are carried over.
pub fn twin(setup: &Setup, lang: Lang) -> Option<Setup> {
    read(files::all(), setup, lang)
}

pub(super) fn read(files: &[File], setup: &Setup, lang: Lang) -> Option<Setup> {
    let names = setup.open().names();
    let listings = parse::listings(files, setup.entry.id, setup, &names).ok()?;
    if !listings.has_twin(setup.entry) {
        return None;
    }
    let runs_it = |entry: &&Entry| entry.arena == setup.entry.arena && entry.knobs.run_programs();
    let mut twin = setup.under(catalog::all().find(runs_it)?);
    let text = match twin.entry.knobs.language()? {
        Language::Sql => wallet::text_of(setup.entry.id, &setup.settings).to_owned(),
        Language::Python => {
            allow_short_sleeps(setup, &mut twin)?;
            let template = parse::listings(files, listings.twin?, setup, &names).ok()?;
            template.roles.first()?.lines.iter().map(|line| line.text(lang) + "\n").collect()
        }
    };
    twin.settings.bring(Program::of(&text));
    Some(twin)
}

/// Lowers `shortest-sleep`, so that the durations written into the twin's text are not stretched.
fn allow_short_sleeps(setup: &Setup, twin: &mut Setup) -> Option<()> {
    for setting in setup.settings.iter() {
        if let Value::Time(time) = setting.value
            && !twin.settings.offers(setting.name)
            && time < twin.settings.time_of(&SHORTEST_SLEEP)
        {
            twin.settings.set(SHORTEST_SLEEP.name, &time.to_string()).ok()?;
        }
    }
    Some(())
}
