//! Puts own names into a finished text, in either language.

use std::sync::Arc;

use faultline_arenas::ledger::PaymentId;
use faultline_arenas::simulation::{OwnWords, Replacement, Simulation};
use faultline_kernel::sorted;
use faultline_kernel::text::{Lang, Said, is_chinese};

use super::{Nameable, NameableKind, OwnNames};

/// The own names of a run, ready to be put into texts. Without any, it costs nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Renaming(Option<Arc<OwnWords>>);

impl Renaming {
    /// Returns the renaming that a world carries.
    pub fn of(world: &Simulation) -> Renaming {
        Renaming(world.own_words().cloned())
    }

    /// Prepares those of `names` that apply to `all`.
    #[inline(never)]
    pub(crate) fn new(all: &[Nameable], names: &OwnNames) -> Renaming {
        let names = names.among(all);
        let (mut shown, mut replacements, mut kept) = (Vec::new(), Vec::new(), Vec::new());
        for thing in all {
            let Some(theirs) = names.get(&thing.ours) else { continue };
            let name = thing.shown(theirs);
            replacements.extend(thing.forms.iter().map(|form| Replacement {
                words: form.words.clone(),
                kept: form.noun,
                name: name.clone(),
            }));
            kept.extend(own_forms(thing, theirs));
            if thing.kind == NameableKind::Machine {
                kept.extend(other_meanings(thing));
            }
            shown.push((thing.ours.clone(), name));
        }
        Renaming::sorted(shown, replacements, kept)
    }

    /// Prepares to update a text that was typed under the `old` names. An old name that is a plain word, such as
    /// `pay`, may mean something else there, and stays.
    pub(crate) fn between(all: &[Nameable], old: &OwnNames, new: &OwnNames) -> Renaming {
        let (mut replacements, mut kept) = (Vec::new(), Vec::new());
        for thing in all {
            let Some(before) = old.get(&thing.ours) else { continue };
            let now = new.get(&thing.ours);
            let name = now.map_or_else(|| thing.replaced(Lang::En).into(), |now| thing.shown(now));
            let alone = thing.shown(before).len();
            for words in thing.readings(before) {
                let is_word = words.chars().all(char::is_alphabetic);
                if now == Some(before) {
                    kept.push(words.to_ascii_lowercase());
                } else if !is_word && words.parse::<f64>().is_err() {
                    let kept = words.len() - alone;
                    let words = words.to_ascii_lowercase();
                    replacements.push(Replacement { words, kept, name: name.clone() });
                }
            }
        }
        Renaming::sorted(Vec::new(), replacements, kept)
    }

    /// Builds a renaming that leaves the `kept` words as they are. The longest match wins.
    fn sorted(
        names: Vec<(String, String)>,
        mut replacements: Vec<Replacement>,
        kept: Vec<String>,
    ) -> Renaming {
        if replacements.is_empty() {
            return Renaming(None);
        }
        let keep = |words: String| Replacement { kept: words.len(), words, name: String::new() };
        replacements.extend(kept.into_iter().map(keep));
        sorted::sort_by_key(&mut replacements, |one| usize::MAX - one.words.len());
        Renaming(Some(Arc::new(OwnWords { names, replacements })))
    }

    /// Has `world` carry this renaming.
    pub(crate) fn give_to(&self, world: &mut Simulation) {
        world.set_own_words(self.0.clone());
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// Returns the own name of what scripts call `ours`, as it is shown.
    pub fn name(&self, ours: &str) -> Option<&str> {
        let (_, name) = self.0.as_ref()?.names.iter().find(|(known, _)| known == ours)?;
        Some(name)
    }

    /// Returns a request's number or the own name in its place, for a label without the noun.
    pub fn number(&self, id: PaymentId) -> String {
        let number = id.to_string();
        let mut names = self.0.iter().flat_map(|own| &own.names);
        let named =
            names.find(|(ours, _)| ours.split_once(' ').is_some_and(|(_, its)| its == number));
        named.map_or(number, |(_, name)| name.clone())
    }

    /// Replaces our names in `text`. Code between backticks stays.
    pub fn apply(&self, text: String) -> String {
        self.apply_around(text, &[])
    }

    /// Like [`Renaming::apply`], but also leaves each of the `quotations` as it is.
    pub(crate) fn apply_around(&self, text: String, quotations: &[String]) -> String {
        match &self.0 {
            Some(own) => replaced(&own.replacements, &text, quotations),
            None => text,
        }
    }

    pub(crate) fn apply_to(&self, said: &mut Said) {
        let translations = said.translated.iter_mut().map(|(_, text)| text);
        for text in translations.chain([&mut said.own]) {
            *text = self.apply(std::mem::take(text));
        }
    }
}

/// Lists the forms of an own name. They match themselves, so that `payment gateway` is not renamed again.
fn own_forms(thing: &Nameable, theirs: &str) -> Vec<String> {
    let mut forms = thing.readings(theirs);
    forms.iter_mut().for_each(|form| form.make_ascii_lowercase());
    forms.extend(theirs.strip_prefix("the ").map(|bare| thing.shown(bare).to_ascii_lowercase()));
    forms
}

/// Lists the phrases in which a machine's name means something else: `a Redis lock`, `takes over as coordinator`,
/// and `缓存值` for a cached value.
fn other_meanings(machine: &Nameable) -> Vec<String> {
    let [name, chinese] = Lang::ALL.map(|lang| machine.label(lang));
    let mut product = name.to_owned();
    product.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    let locks = ["", "the ", "The "].map(|article| format!("{article}{product} lock"));
    [&locks[..], &[format!("{product} 锁"), format!("over as {name}"), format!("{chinese}值")]]
        .concat()
}

#[inline(never)]
fn replaced(replacements: &[Replacement], text: &str, quotations: &[String]) -> String {
    let (mut renamed, mut at) = (String::with_capacity(text.len()), 0);
    while let Some(letter) = text[at..].chars().next() {
        let (before, rest) = text.split_at(at);
        let literal = match rest.strip_prefix('`') {
            Some(code) => code.find('`').map(|end| end + 2),
            None => quotations.iter().find(|quoted| rest.starts_with(*quoted)).map(String::len),
        };
        let found = match literal {
            None if !(is_in_word(letter) && before.ends_with(is_in_word)) => {
                replacements.iter().find(|one| stands_at(&one.words, before, rest))
            }
            _ => None,
        };
        let kept = literal.or(found.map(|one| one.kept)).unwrap_or(letter.len_utf8());
        renamed.push_str(&rest[..kept]);
        at += kept;
        if let Some(Replacement { words, name, .. }) = found.filter(|one| !one.name.is_empty()) {
            at += words.len() - kept;
            at += push_name(&mut renamed, name, &text[at..]);
        }
    }
    renamed
}

/// Tells whether a letter continues a word. Chinese marks no word's end, so its characters do not.
fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() && !is_chinese(letter) || letter == '_'
}

/// Tells whether `rest` begins with these whole `words`, outside a longer name and outside code.
fn stands_at(words: &str, before: &str, rest: &str) -> bool {
    let Some((start, after)) = rest.split_at_checked(words.len()) else { return false };
    if start != words && !start.bytes().map(|byte| byte.to_ascii_lowercase()).eq(words.bytes()) {
        return false;
    }
    // Nothing else reads like `worker-a`, but `alice` may be part of `user=alice` or `balance:alice`.
    let is_unique = words.contains(|letter: char| letter == '-' || letter.is_ascii_digit());
    let joins = |sign: char| if is_unique { sign == '-' } else { "-=:/.@".contains(sign) };
    let is_joined = |next: Option<char>, beyond: Option<char>| {
        next.is_some_and(|next| is_in_word(next) || joins(next) && beyond.is_some_and(is_in_word))
    };
    let (mut left, mut right) = (before.chars().rev(), after.chars());
    let goes_on = if words.ends_with(|letter: char| letter.is_ascii_digit()) {
        // `order 42-2` is about order 42, but `deposit 1.00` is an amount.
        after.strip_prefix('.').unwrap_or(after).starts_with(|next: char| next.is_ascii_digit())
            || after.starts_with(is_in_word)
    } else {
        words.ends_with(is_in_word) && is_joined(right.next(), right.next())
    };
    let has_begun = words.starts_with(is_in_word) && is_joined(left.next(), left.next());
    !goes_on && !has_begun
}

/// Appends a name, with a space between Chinese and Latin letters and none within Chinese. Returns the number of
/// bytes to skip of the text `after` it.
fn push_name(renamed: &mut String, name: &str, after: &str) -> usize {
    let is_latin = |letter: char| letter.is_ascii_graphic();
    if renamed.ends_with(is_chinese) && name.starts_with(is_latin) {
        renamed.push(' ');
    } else if name.starts_with(is_chinese)
        && renamed.strip_suffix(' ').is_some_and(|text| text.ends_with(is_chinese))
    {
        renamed.pop();
    }
    renamed.push_str(name);
    if name.ends_with(is_latin) && after.starts_with(is_chinese) {
        renamed.push(' ');
    }
    let is_spaced = after.strip_prefix(' ').is_some_and(|text| text.starts_with(is_chinese));
    usize::from(name.ends_with(is_chinese) && is_spaced)
}
