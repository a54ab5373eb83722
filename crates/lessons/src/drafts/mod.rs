//! First drafts: a protocol as people write it at first, with a few declared mistakes to find and fix.
//!
//! A `.draft` file stands beside its protocol; `docs/mistakes.md` has the format. Without one, the draft is the setup of
//! the protocol's first suggestion, and its mistake is the one that Why? names there.

mod mistake;
mod parse;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::cell::{OnceCell, RefCell};
use std::rc::Rc;
use std::sync::OnceLock;

use faultline_arenas::settings::{Setting, Value};
use faultline_engine::catalog::{Entry, Setup};
use faultline_engine::explain::cures::with_settings;
use faultline_engine::explain::weak_spots::SpotFault;
use faultline_engine::{Rule, Script};

use crate::mistakes::{self, DeclaredMistake};
use crate::stories;
pub use mistake::{DraftMistake, SetupChange};

/// The `.draft` files, each after a form feed and its name. The page gets them with `lessons.txt` instead.
const BUILT_IN: &str = include_str!(concat!(env!("OUT_DIR"), "/drafts.txt"));

static LOADED: OnceLock<&str> = OnceLock::new();

thread_local! {
    static READ: RefCell<Vec<Rc<FirstDraft>>> = const { RefCell::new(Vec::new()) };
}

/// A protocol with the mistakes that people make at first.
pub struct FirstDraft {
    pub setup: Setup,
    /// The workload's rules. Only its requests count, as the faults are the user's to make.
    pub rules: Vec<Rule>,
    /// The faults of the tray, or none if it has the protocol's usual ones.
    pub tray: Vec<SpotFault>,
    /// The protocol to try instead, if this one has nothing to find.
    pub sibling: Option<&'static Entry>,
    /// The suggestion that the draft is made of, if it has no file.
    pub suggestion: Option<Script>,
    /// The mistakes. That of a suggestion takes a diagnosis, so it is found only when needed.
    mistakes: OnceCell<Vec<DraftMistake>>,
}

/// Keeps the `.draft` files among `texts`. Only the first call has an effect.
pub fn load(texts: &'static str) {
    LOADED.get_or_init(|| texts);
}

/// Sets each switch that makes a mistake, under any workload, to the value with which the protocol opens, or else to a sound one.
pub fn with_all_fixes(setup: &Setup) -> Setup {
    let usual = stories::scripts(setup.entry)
        .next()
        .map_or_else(|| Setup::of(setup.entry), |run| run.setup);
    let latent = mistakes::all().iter().filter(|mistake| mistake.is_latent_in(setup));
    let declared = Vec::from_iter(latent.filter_map(|made| made.setting(setup)));
    let switches = setup.entry.knobs.switches.iter();
    let cures = switches.filter_map(|switch| {
        let current =
            Setting { value: setup.settings.get(switch.name)?, ..switch.at(&switch.values[0]) };
        if !is_marked(current.value) && !declared.contains(&current) {
            return None;
        }
        let sound = || switch.values.iter().filter(|choice| !choice.is_mistake);
        let is_usual =
            |choice: &&'static _| usual.settings.get(switch.name) == Some(Value::Choice(choice));
        Some(switch.at(sound().find(is_usual).or(sound().next())?))
    });
    with_settings(setup, &Vec::from_iter(cures))
}

fn is_marked(value: Value) -> bool {
    matches!(value, Value::Choice(choice) if choice.is_mistake)
}

impl FirstDraft {
    /// Tells whether a protocol has a draft. One that runs the user's program has none.
    pub fn exists_for(entry: &Entry) -> bool {
        !entry.knobs.run_programs() && stories::text(entry).is_some()
    }

    /// Returns a protocol's draft. In a browser there is none until [`load`] has run.
    #[inline(never)]
    pub fn of(entry: &'static Entry) -> Option<Rc<FirstDraft>> {
        if !cfg!(all(target_arch = "wasm32", feature = "browser")) {
            load(BUILT_IN);
        }
        let texts = LOADED.get().filter(|_| FirstDraft::exists_for(entry))?;
        let is_wanted = |draft: &&Rc<FirstDraft>| draft.is_of(entry);
        READ.with_borrow(|read| read.iter().find(is_wanted).cloned()).or_else(|| {
            let name = format!("{}/{}.draft\n", entry.arena.id, entry.id);
            let draft =
                Rc::new(match texts.split('\x0c').find_map(|file| file.strip_prefix(&name)) {
                    Some(text) => parse::read(entry, text)?,
                    None => FirstDraft::of_suggestion(stories::scripts(entry).nth(1)?),
                });
            READ.with_borrow_mut(|read| read.push(Rc::clone(&draft)));
            Some(draft)
        })
    }

    fn of_script(script: &Script) -> FirstDraft {
        FirstDraft {
            setup: script.setup.clone(),
            rules: script.rules.clone(),
            tray: Vec::new(),
            sibling: None,
            suggestion: None,
            mistakes: OnceCell::new(),
        }
    }

    fn of_suggestion(script: Script) -> FirstDraft {
        let draft = FirstDraft::of_script(&script);
        FirstDraft { suggestion: Some(script), ..draft }
    }

    pub fn is_of(&self, entry: &Entry) -> bool {
        (self.setup.entry.arena, self.setup.entry.id) == (entry.arena, entry.id)
    }

    pub fn mistakes(&self) -> &[DraftMistake] {
        let diagnosed = || DraftMistake::of_suggestion(self.suggestion.as_ref()?);
        self.mistakes.get_or_init(|| Vec::from_iter(diagnosed()))
    }

    /// Lists the declared weaknesses that `setup` has beside the draft's own mistakes.
    pub fn other_weaknesses(&self, setup: &Setup) -> Vec<&'static DeclaredMistake> {
        let is_own =
            |other: &DeclaredMistake| self.mistakes().iter().any(|own| own.declared.id == other.id);
        mistakes::of(setup).filter(|other| !is_own(other)).collect()
    }
}
