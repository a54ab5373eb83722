//! The things in a world that can get an own name, and the forms in which our texts name them.

use faultline_arenas::ledger::Account;
use faultline_arenas::simulation::Simulation;
use faultline_arenas::wording::Phrase;
use faultline_kernel::text::{Lang, Text, fill};
use faultline_kernel::{NodeId, phrase};

/// The names in scripts that are everyday nouns. Chinese texts translate them, so pictures do too.
const NOUNS: [Text; 7] = [
    Text::new("auditor", "审计员"),
    Text::new("bank", "银行"),
    Text::new("cache", "缓存"),
    Text::new("database", "数据库"),
    Text::new("gateway", "网关"),
    Text::new("phone", "手机"),
    Text::new("provider", "支付平台"),
];

/// For a request's noun, the words that take its place before the number in short labels: `pay 42`, `undo 7`.
const IN_LABELS: [(&str, &[&str]); 2] = [
    ("order ", &["pay", "支付", "charge", "扣款"]),
    ("transfer ", &["undo", "撤销", "cancel", "message", "消息"]),
];

/// A machine, a customer or a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Nameable {
    /// Our name in scripts: `transfers`, `alice`, `order 42`.
    pub ours: String,
    pub kind: NameableKind,
    /// Our name as readers know it, in each language.
    pub(super) labels: [String; 2],
    pub(super) forms: Vec<Form>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NameableKind {
    Machine,
    Customer,
    /// A numbered request. Its own name replaces only the number.
    Request,
}

/// One way in which a text names a thing, in lower case.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Form {
    pub(super) words: String,
    /// The length of a request's noun, with what parts it from the number. Otherwise 0.
    pub(super) noun: usize,
}

impl Nameable {
    /// Lists what can be named in any of `worlds`: competing machines, other machines, customers, and requests.
    #[inline(never)]
    pub fn all(worlds: &[Simulation]) -> Vec<Nameable> {
        let mut all: Vec<Nameable> = Vec::new();
        for world in worlds {
            let (nodes, kinds) = (world.world().node_ids(), world.machines());
            let (rivals, others): (Vec<_>, Vec<_>) =
                nodes.partition(|node| kinds[node.index()].competes());
            let mut found = Vec::from_iter(
                [rivals, others].concat().into_iter().map(|node| machine(world, node)),
            );
            found.extend(world.books().accounts.iter().filter_map(customer));
            found.extend(
                world.commands().iter().filter_map(|command| {
                    request(&command.text, &world.command_label(command.nth))
                }),
            );
            for thing in found {
                match all.iter_mut().find(|known| known.ours == thing.ours) {
                    // A fix can turn the service into the coordinator.
                    Some(known) if known.forms != thing.forms => known.forms.extend(thing.forms),
                    Some(_) => {}
                    None => all.push(thing),
                }
            }
        }
        all
    }

    /// Returns our name as it stands on the stage: `coordinator`, `alice`, `订单 42`.
    pub fn label(&self, lang: Lang) -> &str {
        &self.labels[lang as usize]
    }

    /// Returns the part of the label that an own name replaces: all of it, or a request's number.
    pub fn replaced(&self, lang: Lang) -> &str {
        let label = self.label(lang);
        match self.kind {
            NameableKind::Request => label.rsplit([' ', '#']).next().unwrap_or(label),
            _ => label,
        }
    }

    /// Returns an own name as it is shown. Texts mark code with backticks, so a name gets their look-alike.
    pub(super) fn shown(&self, theirs: &str) -> String {
        // Somebody who types `order 88123` does not want the noun twice.
        let nouns = self.forms.iter().map(|form| &form.words[..form.noun]);
        let number =
            nouns.chain((self.kind == NameableKind::Request).then_some("#")).filter_map(|noun| {
                let (start, rest) = theirs.split_at_checked(noun.len())?;
                (start.eq_ignore_ascii_case(noun) && !rest.is_empty()).then_some(rest)
            });
        number.min_by_key(|rest| rest.len()).unwrap_or(theirs).replace('`', "ˋ")
    }

    /// Lists the ways in which an own name appears in texts: alone, and for a request after each noun.
    pub(super) fn readings(&self, theirs: &str) -> Vec<String> {
        let shown = self.shown(theirs);
        let nouns = self.forms.iter().filter(|form| form.noun > 0);
        let mut readings =
            Vec::from_iter(nouns.map(|form| [&form.words[..form.noun], &shown].concat()));
        readings.push(shown);
        readings
    }
}

fn machine(world: &Simulation, node: NodeId) -> Nameable {
    let ours = world.world().protocol().members[node.index()].name.clone();
    let name = our_name(world, node);
    let labels = Lang::ALL.map(|lang| rendered(lang, &name).trim_start_matches("the ").to_owned());
    let mut forms = with_article(&labels[0]);
    if labels[1] != labels[0] {
        forms.push(plain(labels[1].clone()));
    }
    // A name that readers never see, such as `transfers`, is an ordinary word in sentences.
    if ours != labels[0] && ours.contains('-') {
        forms.push(plain(ours.clone()));
    }
    Nameable { ours, kind: NameableKind::Machine, labels, forms }
}

fn customer(&Account { owner, .. }: &Account) -> Option<Nameable> {
    (owner != Account::CLEARING).then(|| Nameable {
        ours: owner.into(),
        kind: NameableKind::Customer,
        labels: [owner.into(), owner.into()],
        forms: with_article(owner),
    })
}

/// Reads a command such as `submit order 42`, unless its label is not a noun with that number.
fn request(command: &str, label: &Phrase) -> Option<Nameable> {
    let ours = command.strip_prefix("submit ")?;
    let (_, number) = ours.split_once(' ').filter(|(_, number)| number.parse::<u32>().is_ok())?;
    let labels = Lang::ALL.map(|lang| rendered(lang, label));
    let (mut nouns, mut forms) = (Vec::new(), Vec::new());
    for label in &labels {
        nouns.push(label.split_once(' ').filter(|_| label.ends_with(number))?.0);
    }
    nouns.extend(
        IN_LABELS.iter().filter(|(noun, _)| ours.starts_with(noun)).flat_map(|(_, words)| *words),
    );
    for noun in nouns {
        for start in [format!("{noun} "), format!("{noun} #")] {
            forms.push(Form { noun: start.len(), words: start.to_ascii_lowercase() + number });
        }
    }
    Some(Nameable { ours: ours.into(), kind: NameableKind::Request, labels, forms })
}

fn plain(words: String) -> Form {
    Form { words, noun: 0 }
}

/// Lists a name's forms in English. An own name takes no article, so it replaces that of `the bank` too.
fn with_article(name: &str) -> Vec<Form> {
    let mut forms = vec![plain(name.into())];
    forms.extend((!name.contains('-')).then(|| plain(format!("the {name}"))));
    forms
}

/// Returns what users read as a node's name unless they have named it, with its article.
pub(crate) fn our_name(world: &Simulation, node: NodeId) -> Phrase {
    let own = (world.dialect().spoken_name)(world, node);
    own.unwrap_or_else(|| translated(&world.world().protocol().members[node.index()].name))
}

/// Translates a name that is one of the [`NOUNS`], alone or with one letter or digit: `gateway-b`.
fn translated(name: &str) -> Phrase {
    let said = NOUNS.iter().find_map(|noun| {
        let suffix = name.strip_prefix(noun.en)?;
        matches!(suffix.as_bytes(), [] | [b'-', _]).then(|| phrase!("{}{}", "{}{}", *noun, suffix))
    });
    said.unwrap_or_else(|| name.into())
}

/// Renders a name, which has no duration in it.
fn rendered(lang: Lang, name: &Phrase) -> String {
    match name {
        Phrase::Data(data) => data.clone(),
        Phrase::Time(_) => String::new(),
        Phrase::Words(words, values) => {
            fill(words.say(lang), &Vec::from_iter(values.iter().map(|value| rendered(lang, value))))
        }
    }
}
