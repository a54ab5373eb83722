//! The fixes of a mistake, both its cures and the tempting wrong ones, and the attack that judges them.

use faultline_arenas::descriptor::Workload;
use faultline_arenas::settings::{Setting, Value};
use faultline_engine::catalog::{self, Setup};
use faultline_engine::explain::cures::with_settings;
use faultline_engine::fix::{FlawedSetup, MistakeAttack};
use faultline_engine::script::{Change, Fix, FixableScript};
use faultline_engine::words::narrate;
use faultline_kernel::text::{Lang, Said, Text};
use serde::{Deserialize, Serialize};

use super::fix_line::{FixLine, FixTerm};
use super::{DeclaredMistake, holds, taught_by};
use crate::scripts;

/// The text of a lesson with Fix it. The page sends it to the worker, whose program has no lessons.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FixLesson {
    id: String,
    text: String,
}

/// The fixes of one mistake in one setup.
#[derive(Clone, Debug)]
pub struct MistakeFixes {
    pub mistake: &'static DeclaredMistake,
    pub flawed: FlawedSetup,
    pub attack: MistakeAttack,
    /// The fixes, each with a title, in the order in which an engineer would try them.
    pub fixes: Vec<Fix>,
}

impl FixLesson {
    /// Lists the lessons whose Fix it may be the attack of a mistake in `setup`.
    pub fn all_for(setup: &Setup) -> Vec<FixLesson> {
        let protocol = format!("{}/{}", setup.entry.arena.id, setup.entry.id);
        let lessons = scripts::BUILT_IN.iter().filter(|script| script.protocol == protocol);
        let lessons = lessons.filter(|script| script.source().contains("\nattack "));
        lessons.map(|it| FixLesson { id: it.id.into(), text: it.source().into() }).collect()
    }
}

impl DeclaredMistake {
    /// Lists the mistake's fixes in `setup`. Returns `None` for a limit without a cure, which declares no attack.
    #[inline(never)]
    pub fn fixes(&'static self, setup: &Setup, lessons: &[FixLesson]) -> Option<MistakeFixes> {
        let attack = self.attack(setup, lessons)?;
        let mut fixes = self.fixes_in(setup);
        if let MistakeAttack::Lesson(lesson) = &attack {
            for fix in &mut fixes {
                if let Some(offered) = lesson.1.fixes.iter().find(|it| it.name == fix.name) {
                    (fix.expected, fix.because) = (offered.expected, offered.because.clone());
                }
            }
        }
        let flawed = FlawedSetup { setup: setup.clone(), mistake: self.setting(setup) };
        Some(MistakeFixes { mistake: self, flawed, attack, fixes })
    }

    /// Lists the declared fixes that change `setup`. Without `fix` statements, those are the cures.
    pub fn fixes_in(&self, setup: &Setup) -> Vec<Fix> {
        if self.fixes.is_empty() {
            let fix = |cure| Fix::between(setup, &with_settings(setup, &[cure]));
            return self
                .cures(setup)
                .into_iter()
                .map(|it| described(setup, fix(it), None))
                .collect();
        }
        self.fixes.iter().filter_map(|line| line.fix_for(setup)).collect()
    }

    /// Finds the attack: the Fix it of its lesson on this protocol, or its `attack` statement, or its listed workload.
    fn attack(&'static self, setup: &Setup, lessons: &[FixLesson]) -> Option<MistakeAttack> {
        let of_lesson = self.lessons().find_map(|id| {
            let lesson = lessons.iter().find(|lesson| lesson.id == id)?;
            let FixableScript { script, fix_it } = FixableScript::parse(&lesson.text).ok()?;
            let is_about_it = script.setup.entry.id == setup.entry.id
                && taught_by(id, &script.setup).is_some_and(|taught| taught.id == self.id);
            is_about_it.then_some(MistakeAttack::Lesson(Box::new((script, fix_it?))))
        });
        of_lesson.or_else(|| self.workload(setup).map(MistakeAttack::Workload))
    }

    fn workload(&'static self, setup: &Setup) -> Option<&'static Workload> {
        let is_for =
            |protocols: &[&str]| protocols.is_empty() || protocols.contains(&setup.entry.id);
        let declared = self.attacks.iter().find(|(protocols, _)| is_for(protocols));
        declared.map(|(_, workload)| workload).or_else(|| {
            let setting = self.setting(setup)?.to_string();
            setup.entry.descriptor().workloads.iter().find(|listed| listed.mistake == setting)
        })
    }
}

impl FixLine<'static> {
    /// Returns the fix, unless it does not fit `setup` or changes nothing there.
    pub(super) fn fix_for(&self, setup: &Setup) -> Option<Fix> {
        if !holds(self.condition, setup) {
            return None;
        }
        let (mut fixed, mut changes) = (setup.clone(), Vec::new());
        for term in self.terms() {
            changes.push(match term {
                FixTerm::Protocol(id) => {
                    fixed = fixed.under(catalog::find(setup.entry.arena.id, id)?);
                    Change::Run(setup.entry.arena.id, id)
                }
                FixTerm::Restart(after) => Change::Restart(after.parse().ok()?),
                FixTerm::Set(name, value, wanted) => {
                    let old = fixed.settings.get(name);
                    fixed.settings.set(name, value).ok()?;
                    let direction = match (fixed.settings.get(name), old) {
                        (Some(Value::Time(new)), Some(Value::Time(old))) => Some(new.cmp(&old)),
                        (Some(Value::Count(new)), Some(Value::Count(old))) => Some(new.cmp(&old)),
                        _ => None,
                    };
                    let change = Change::Set { name: name.into(), value: value.into() };
                    (wanted.is_none() || wanted == direction).then_some(change)?
                }
            });
        }
        let (fix, title) = (Fix::new(self.name, changes), self.title);
        (fixed != *setup || fix.restart().is_some())
            .then(|| described(setup, fix, title.map(|(en, zh)| Text::new(en, zh))))
    }
}

/// Applies changes such as `protocol=redlock masters=3`. Returns `None` if one does not fit the protocol.
pub(crate) fn changed(setup: &Setup, changes: &str) -> Option<Setup> {
    let mut setup = setup.clone();
    for change in changes.split_whitespace() {
        match change.split_once('=')? {
            ("protocol", id) => setup = setup.under(catalog::find(setup.entry.arena.id, id)?),
            (name, value) => setup.settings.set(name, value).ok()?,
        }
    }
    Some(setup)
}

/// Gives a fix its title, and the gloss of the new protocol or value as its reason.
fn described(setup: &Setup, mut fix: Fix, title: Option<Text>) -> Fix {
    let fixed = fix.setup(setup);
    let entry = fixed.entry;
    let name = fix.settings().into_iter().next().unwrap_or_default();
    let setting = fixed.settings.iter().find(|it| it.name == name && entry.id == setup.entry.id);
    let said = |text: &dyn Fn(Lang) -> String| Said {
        own: text(Lang::En),
        translated: vec![(Lang::Zh, text(Lang::Zh))],
    };
    fix.title = said(&|lang| match (title, &setting) {
        (Some(title), _) => title.say(lang).into(),
        (None, Some(setting)) => narrate::setting(lang, setting),
        (None, None) => narrate::protocol_title(lang, entry.arena, entry.id).into(),
    });
    fix.because = said(&|lang| match setting {
        Some(Setting { value: Value::Choice(choice), .. }) => choice.gloss.say(lang).into(),
        None if entry.id != setup.entry.id => entry.gloss.say(lang).into(),
        _ => String::new(),
    });
    fix
}
