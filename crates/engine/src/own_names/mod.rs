//! A team's own names for a run's machines, customers and requests: `pay-7f9c` for `worker-a`.
//!
//! The names are a view. A setup carries them, so they follow every script, link, cure and replay, but no world,
//! fingerprint or comparison depends on them. Instructions, listings and wire text keep our names.
//!
//! Thousands of texts have our names in them, so a [`Renaming`] replaces whole words of a finished text. Whoever makes
//! a text for a reader applies it last, and before a picture measures the text. Applying it twice changes nothing.

mod nameable;
mod renaming;

use faultline_kernel::text::{Lang, Text, fill};
use unicode_width::UnicodeWidthStr;

pub(crate) use nameable::our_name;
pub use nameable::{Nameable, NameableKind};
pub use renaming::Renaming;

/// The width of the longest name, which two lines of a narrow card still hold. A Chinese character counts as two.
pub const MOST_COLUMNS: usize = 20;

/// The own names of a setup, each with our name in scripts.
///
/// A name stays in the list while the setup lacks its machine, so that it is back when the machine is.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct OwnNames(Vec<(String, String)>);

/// The reason why a name is refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NameError {
    TooLong,
    /// Readers would take the name for this other thing, given by its label in each language.
    Taken([String; 2]),
}

impl OwnNames {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the own name of what scripts call `ours`.
    pub fn get(&self, ours: &str) -> Option<&str> {
        self.0.iter().find(|(known, _)| known == ours).map(|(_, theirs)| theirs.as_str())
    }

    /// Lists the names as lines of a script: `name worker-a pay-7f9c`.
    pub(crate) fn lines(&self) -> Vec<String> {
        self.0.iter().map(|(ours, theirs)| format!("name {ours} {theirs}")).collect()
    }

    /// Returns these names with `typed` as the name of `thing`, which is one of `all`. An empty text removes the name.
    ///
    /// # Errors
    /// The name is too long, or another of `all` has it, as our name or as an own one.
    pub fn with(
        &self,
        all: &[Nameable],
        thing: &Nameable,
        typed: &str,
    ) -> Result<OwnNames, NameError> {
        let (theirs, mut names) = (tidied(typed), self.clone());
        if !theirs.is_empty() {
            self.check(all, thing, &theirs)?;
            // Only something that the setup lacks can still have this name.
            names.0.retain(|(ours, other)| *ours == thing.ours || key(other) != key(&theirs));
        }
        names.set(&thing.ours, theirs);
        Ok(names)
    }

    /// Sets a name without a check. A name that is changed keeps its place.
    pub(crate) fn set(&mut self, ours: &str, theirs: String) {
        match self.0.iter_mut().find(|(known, _)| known == ours) {
            Some((_, old)) => *old = theirs,
            None => self.0.push((ours.into(), theirs)),
        }
        self.0.retain(|(_, theirs)| !theirs.is_empty());
    }

    /// Keeps the names that apply to `all`. Another protocol or setting may lack a machine, or have one whose name
    /// the user has given to another.
    #[must_use]
    pub fn among(&self, all: &[Nameable]) -> OwnNames {
        let mut valid = OwnNames::default();
        for (ours, theirs) in &self.0 {
            let thing = all.iter().find(|thing| thing.ours == *ours);
            if thing.is_some_and(|thing| valid.check(all, thing, theirs).is_ok()) {
                valid.set(ours, theirs.clone());
            }
        }
        valid
    }

    /// Adds those of the `earlier` names that are not about one of `all`.
    #[must_use]
    pub fn beside(&self, all: &[Nameable], earlier: &OwnNames) -> OwnNames {
        let is_elsewhere = |(ours, _): &&(String, String)| {
            self.get(ours).is_none() && all.iter().all(|thing| thing.ours != *ours)
        };
        OwnNames(self.0.iter().chain(earlier.0.iter().filter(is_elsewhere)).cloned().collect())
    }

    fn check(&self, all: &[Nameable], thing: &Nameable, theirs: &str) -> Result<(), NameError> {
        // Combining marks have no width, so their number is limited too.
        if theirs.width() > MOST_COLUMNS || theirs.chars().count() > 2 * MOST_COLUMNS {
            return Err(NameError::TooLong);
        }
        let mut readings = thing.readings(theirs);
        readings.iter_mut().for_each(|reading| *reading = key(reading));
        let has_it = |other: &&Nameable| {
            let own = self.get(&other.ours).map(|own| other.readings(own)).unwrap_or_default();
            let ours = other.forms.iter().map(|form| &form.words).chain([&other.ours]);
            other.ours != thing.ours && ours.chain(&own).any(|name| readings.contains(&key(name)))
        };
        all.iter().find(has_it).map_or(Ok(()), |other| Err(NameError::Taken(other.labels.clone())))
    }
}

impl NameError {
    /// Says what is wrong with the name. The English text has neither a capital nor a full stop, as it may follow a
    /// line number.
    pub fn say(&self, lang: Lang) -> String {
        const TOO_LONG: Text = Text::new(
            "a name has at most {} characters, and a Chinese one counts as two; shorten it",
            "名称最多 {} 个字符，一个汉字算两个。请缩短。",
        );
        const TAKEN: Text = Text::new(
            "this name is taken by {}; choose another",
            "这个名称已被 {} 占用。请换一个。",
        );
        match self {
            NameError::TooLong => fill(TOO_LONG.say(lang), &[MOST_COLUMNS.to_string()]),
            NameError::Taken(labels) => fill(TAKEN.say(lang), &[&labels[lang as usize]]),
        }
    }
}

/// Makes one line of a typed name, without the invisible characters that would hide it or turn a sentence around.
pub(crate) fn tidied(typed: &str) -> String {
    let is_invisible = |letter: char| {
        matches!(letter, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{feff}')
            || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{fffe}'..='\u{ffff}')
    };
    let visible = typed.replace(is_invisible, "").replace(char::is_control, " ");
    visible.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns what is left of a name for telling it from others.
fn key(name: &str) -> String {
    name.to_ascii_lowercase().trim_start_matches("the ").into()
}
