//! Reads `.mistakes` files. `docs/mistakes.md` has the format.

use faultline_arenas::ARENAS;
use faultline_arenas::descriptor::Workload;
use faultline_arenas::fault::Fault;
use faultline_arenas::ledger::Law;
use faultline_engine::script::fix_it::fault_names;
use faultline_kernel::text::Text;

use super::clues::{Clue, ClueRole};
use super::fix_line::FixLine;
use super::line::{LinePlace, MissingLine};
use super::{DeclaredMistake, MistakeCase, MistakeId, MistakeKind};
use crate::listings::{bilingual, first_word};

/// Reads the `.mistakes` files among `texts`, in which each file follows a form feed and its name.
///
/// # Errors
/// Names the first line that cannot be read, or the first declaration that lacks a part.
pub fn read(texts: &'static str) -> Result<Vec<DeclaredMistake>, String> {
    let mut all: Vec<DeclaredMistake> = Vec::new();
    for (name, text) in texts.split('\x0c').filter_map(|file| file.split_once(".mistakes\n")) {
        let (arena, protocols) = name.split_once('/').unwrap_or_default();
        for (number, line) in (1..).zip(text.lines()) {
            let (word, rest) = first_word(line.trim());
            let kind = match word {
                "mistake" => Some(MistakeKind::Mistake),
                "limit" if rest.is_empty() => Some(MistakeKind::Limit),
                "unmodelled" if rest.is_empty() => Some(MistakeKind::NotModelled),
                _ => None,
            };
            let read = match (word, kind) {
                ("" | "#", _) => Some(()),
                (_, Some(kind)) => {
                    all.push(DeclaredMistake {
                        id: MistakeId(all.len()),
                        kind,
                        origin: format!("{name}:{number}"),
                        arena,
                        protocols,
                        made_by: rest,
                        cases: vec![MistakeCase::default()],
                        ..DeclaredMistake::default()
                    });
                    Some(())
                }
                _ if word.starts_with("fix") => {
                    let declared = all.last_mut().zip(FixLine::read(line));
                    declared.map(|(mistake, fix)| mistake.fixes.push(fix))
                }
                _ => all.last_mut().and_then(|mistake| mistake.read_statement(word, rest)),
            };
            read.ok_or_else(|| format!("{name}:{number}: cannot read '{line}'"))?;
        }
    }
    match all.iter().find(|mistake| !mistake.is_complete()) {
        Some(mistake) => Err(format!(
            "{}: needs a `name`, and in each case `says`, `breaks` and one `harms`",
            mistake.origin
        )),
        None => Ok(all),
    }
}

impl DeclaredMistake {
    fn read_statement(&mut self, word: &str, rest: &'static str) -> Option<()> {
        let case = self.cases.last_mut()?;
        match word {
            "in" => self.protocols = rest,
            "if" => self.condition = rest,
            "cure" => self.cures = rest,
            "name" => self.name = Some(bilingual(rest)?),
            "lesson" => self.lessons = rest,
            "attack" => self.attacks.push(attack(self.arena, rest)?),
            "caveat" => case.caveat = Some(bilingual(rest)?),
            "line" => self.lines.push(LinePlace { piece: rest, missing: None }),
            "before" | "after" => {
                let (piece, text) = with_text(rest)?;
                let missing = MissingLine { is_above: word == "before", text: text? };
                self.lines.push(LinePlace { piece, missing: Some(missing) });
            }
            "or" => {
                let next = MistakeCase { clues: Vec::new(), ..*case };
                self.cases.push(next);
            }
            "says" => case.sentence = Some(bilingual(rest)?),
            "breaks" if rest.split(' ').all(|law| is_law_of(self.arena, law)) => case.laws = rest,
            _ => {
                let (cue, sentence) = with_text(rest)?;
                case.clues.push(Clue { role: ClueRole::named(word)?, cue, sentence });
            }
        }
        Some(())
    }

    fn is_complete(&self) -> bool {
        let is_complete = |case: &MistakeCase| {
            let harms = case.clues.iter().filter(|clue| clue.role == ClueRole::Harms);
            case.sentence.is_some() && !case.laws.is_empty() && harms.count() == 1
        };
        // A mistake that only costs time or messages breaks no law, and so has no case.
        let breaks_no_law =
            matches!(&self.cases[..], [only] if only.laws.is_empty() && only.clues.is_empty());
        self.name.is_some() && (breaks_no_law || self.cases.iter().all(is_complete))
    }
}

/// Splits `SUBJECT => English // 中文`. The text is optional, but must have both languages.
fn with_text(statement: &'static str) -> Option<(&'static str, Option<Text>)> {
    match statement.split_once(" => ") {
        Some((subject, text)) => Some((subject.trim(), Some(bilingual(text)?))),
        None => Some((statement, None)),
    }
}

/// Reads `LAW in PROTOCOL… with SETTING=VALUE… under FAULT… of NODE… after LINE; LINE`, in which all but the law is optional.
fn attack(arena: &str, statement: &'static str) -> Option<(Vec<&'static str>, Workload)> {
    const KEYWORDS: [&str; 4] = ["in", "with", "under", "of"];
    let (statement, opening) = statement.split_once(" after ").unwrap_or((statement, ""));
    let mut words = statement.split_whitespace();
    let law = law_of(arena, words.next()?)?;
    let (mut lists, mut current) = (KEYWORDS.map(|_| Vec::new()), None);
    for word in words {
        match KEYWORDS.iter().position(|keyword| *keyword == word) {
            Some(keyword) => current = Some(keyword),
            None => lists[current?].push(word),
        }
    }
    let [protocols, settings, faults, victims] = lists;
    // The declarations are read once, and live as long as the program.
    let settings = settings.iter().map(|setting| &*setting.replacen('=', " ", 1).leak());
    let fault = |name: &&str| Fault::ALL.into_iter().find(|it| fault_names(*it).0 == *name);
    let faults: Vec<Fault> = faults.iter().map(fault).collect::<Option<_>>()?;
    let workload = Workload {
        mistake: "",
        law,
        settings: Vec::from_iter(settings).leak(),
        faults: faults.leak(),
        victims: victims.leak(),
        opening: opening.replace("; ", "\n").leak(),
    };
    Some((protocols, workload))
}

fn law_of(arena: &str, name: &str) -> Option<Law> {
    let mut laws = ARENAS.iter().filter(|known| known.id == arena).flat_map(|arena| arena.laws);
    laws.find(|law| law.name == name).copied()
}

fn is_law_of(arena: &str, name: &str) -> bool {
    ["safety", "liveness"].contains(&name) || law_of(arena, name).is_some()
}
