//! Reads the lines of Fix it. The fixes come first, as the attack may name their settings and nodes.

use faultline_arenas::ledger::Law;

use super::{AllowedFaults, Attack, Expected, Fix, FixIt, Goal, Remains, fault_names, flaw};
use crate::catalog::Setup;
use crate::explore::Fault;
use crate::run::timeline::MOST_STEPS;
use crate::script::cure::change;
use crate::script::names::Taken;
use crate::script::parse::Reader;
use crate::script::phrase::{ParseResult, Phrase};
use crate::script::vocabulary::{find_law, unknown};
use crate::script::words::Words;
use crate::script::{Change, ErrorKind, Name, Vocabulary, Want};

const MOST_FIXES: usize = 4;

/// The maximum number of faults in an attack. A search with more would not finish.
const MOST_FAULTS: u64 = 9;

/// The lines of Fix it, set aside while the rest of a script is read.
#[derive(Default)]
pub(in crate::script) struct Lines<'t> {
    /// Each `fix`, and the lines that belong to it.
    fixes: Vec<Words<'t>>,
    /// The `goal`, `attack` and `remains` lines.
    terms: Vec<Words<'t>>,
    /// Whether the previous line belongs to a fix. A `because` line then belongs to that fix, not to a question.
    is_in_fix: bool,
}

impl<'t> Lines<'t> {
    /// Stores `line` and returns `true` if it belongs to Fix it. A protocol's command that begins with the same word is
    /// still a move.
    pub(in crate::script) fn take(&mut self, line: &Words<'t>, known: &Vocabulary) -> bool {
        let first = line.peek_text();
        let is_of_fix =
            matches!(first, "fix" | "with" | "answer") || (first == "because" && self.is_in_fix);
        let is_taken = (is_of_fix || matches!(first, "goal" | "attack" | "remains"))
            && line.clone().rest().is_some_and(|(text, _)| known.command(&text).is_none());
        self.is_in_fix = is_taken && is_of_fix;
        if is_taken {
            if is_of_fix { &mut self.fixes } else { &mut self.terms }.push(line.clone());
        }
        is_taken
    }

    /// Parses the stored lines, if there are any. Reports errors to `reader`.
    pub(in crate::script) fn read(&self, setup: &Setup, reader: &mut Reader) -> Option<FixIt> {
        let first = self.terms.first().or(self.fixes.first())?;
        let mistakes = reader.errors.len();
        let mut known = Vocabulary { laws: setup.entry.arena.laws, ..Vocabulary::of(setup) };
        let fixes = self.read_fixes(setup, &known, reader);
        let mut terms = Terms { setups: vec![setup.clone()], ..Terms::default() };
        terms.setups.extend(fixes.iter().map(|fix| fix.setup(setup)));
        // A setting of the attack can add a victim, such as a third worker.
        for line in self.terms.iter().filter(|line| is_setting(line)) {
            reader.note(terms.read(Phrase { vocabulary: &known, words: line.clone() }));
        }
        for setup in &terms.setups {
            let mut nodes = terms.attack.setup(setup).open().names();
            nodes.retain(|node| !known.nodes.contains(node));
            known.nodes.append(&mut nodes);
        }
        for line in self.terms.iter().filter(|line| !is_setting(line)) {
            reader.note(terms.read(Phrase { vocabulary: &known, words: line.clone() }));
        }
        // A line with a mistake may be the one that seems to be missing.
        if reader.errors.len() == mistakes {
            for (is_missing, flaw) in [
                (terms.goal.is_none(), flaw::NO_GOAL),
                (terms.attack.faults.kinds.is_empty(), flaw::NO_FAULTS),
                (fixes.len() < 2, flaw::NUMBER_OF_FIXES),
            ] {
                if is_missing {
                    reader.report(first.fail(flaw));
                }
            }
        }
        Some(FixIt {
            goal: terms.goal?,
            attack: terms.attack,
            remains: terms.remains,
            fixes,
            replays_faults: reader.replays_faults,
        })
    }

    fn read_fixes(&self, setup: &Setup, known: &Vocabulary, reader: &mut Reader) -> Vec<Fix> {
        let (mut fixes, mut names) = (Vec::new(), Taken::default());
        for lines in self.fixes.chunk_by(|_, next| next.peek_text() != "fix") {
            let head = &lines[0];
            if head.peek_text() != "fix" {
                reader.report(head.fail(ErrorKind::Follows { line: "fix" }));
                continue;
            }
            if fixes.len() == MOST_FIXES {
                reader.report(head.fail(flaw::NUMBER_OF_FIXES));
                break;
            }
            reader.note(names.take(head));
            if !lines.iter().any(|line| line.peek_text() == "with") {
                reader.report(head.fail(flaw::NO_CHANGE));
            }
            let name = head.name().map_or_else(|| (fixes.len() + 1).to_string(), str::to_owned);
            let mut fix = Fix { name, title: reader.text(head), ..Fix::default() };
            let (mut given, mut changed) = (SeenOnce::default(), SeenOnce::default());
            for line in &lines[1..] {
                let phrase = Phrase { vocabulary: known, words: line.clone() };
                let read = match line.peek_text() {
                    "with" => with_line(phrase, &fix.setup(setup)).and_then(|change| {
                        changed.once(subject(&change), line).map(|()| fix.changes.push(change))
                    }),
                    "answer" => answer_line(phrase.words).and_then(|answer| {
                        fix.expected = Some(answer);
                        given.once("answer", line)
                    }),
                    _ => {
                        fix.because = reader.text(line);
                        given.once("because", line)
                    }
                };
                reader.note(read);
            }
            fixes.push(fix);
        }
        fixes
    }
}

/// The items that may appear only once, each with the line on which it appeared.
#[derive(Default)]
struct SeenOnce(Vec<(String, u32)>);

impl SeenOnce {
    fn once(&mut self, what: &str, line: &Words<'_>) -> ParseResult<()> {
        if let Some(&(_, first)) = self.0.iter().find(|(given, _)| given == what) {
            return Err(line.fail(ErrorKind::Repeated { what: what.to_owned(), first }));
        }
        self.0.push((what.to_owned(), line.line));
        Ok(())
    }
}

/// The `goal`, `attack` and `remains` lines that have been parsed so far.
#[derive(Default)]
struct Terms {
    /// The lesson's setup, and then that of each fix.
    setups: Vec<Setup>,
    goal: Option<Goal>,
    attack: Attack,
    remains: Vec<Remains>,
    given: SeenOnce,
}

impl Terms {
    fn read(&mut self, mut phrase: Phrase<'_, '_>) -> ParseResult<()> {
        let line = phrase.words.clone();
        phrase.words.take();
        match (line.peek_text(), phrase.words.peek_text()) {
            ("goal", _) => {
                let law = law(&mut phrase)?;
                self.goal = Some(Goal { law, text: line.said(phrase.words.raw_rest()) });
                self.given.once("goal", &line)
            }
            ("remains", _) => remains_line(phrase).map(|remains| self.remains.push(remains)),
            (_, "set") => {
                let read = |setup| change(Phrase { words: phrase.words.clone(), ..phrase }, setup);
                let fits = self.setups.iter().find(|setup| read(setup).is_ok());
                let setting = read(fits.unwrap_or(&self.setups[0]))?;
                self.given
                    .once(subject(&setting), &line)
                    .map(|()| self.attack.settings.push(setting))
            }
            (_, "blocking") => {
                phrase.words.take();
                self.attack.blocking = true;
                phrase.words.end()
            }
            (_, "after") => {
                phrase.words.take();
                self.attack.after = Some(phrase.number(1, MOST_STEPS as u64)? as u32);
                skip(&mut phrase.words, &["step", "steps"]);
                phrase.words.end()?;
                self.given.once("attack after", &line)
            }
            (_, word) if word.contains(|letter: char| letter.is_ascii_digit()) => {
                self.attack.faults = faults(phrase)?;
                self.given.once("attack", &line)
            }
            _ => Err(phrase.words.fail(flaw::NO_FAULTS)),
        }
    }
}

fn is_setting(line: &Words<'_>) -> bool {
    let mut words = line.clone();
    words.take_if("attack") && words.take_if("set")
}

/// Names the thing that a change sets.
fn subject(change: &Change) -> &str {
    match change {
        Change::Set { name, .. } => name,
        Change::Restart(_) => "restart",
        _ => "run",
    }
}

/// Skips the words in `fillers`, which only make a line easier to read. Returns whether any words are left.
fn skip(words: &mut Words<'_>, fillers: &[&str]) -> bool {
    while fillers.contains(&words.peek_text()) {
        words.take();
    }
    words.left() > 0
}

fn law(phrase: &mut Phrase<'_, '_>) -> ParseResult<Law> {
    let word = phrase.words.word(Want::Law)?;
    find_law(phrase.vocabulary.laws, word.text).map_err(|kind| phrase.words.fail_back(kind))
}

/// Reads `1`, `1 pause crash of worker-a worker-b`, or `2 faults: pauses or crashes`.
fn faults(mut phrase: Phrase<'_, '_>) -> ParseResult<AllowedFaults> {
    let most = phrase.number(0, MOST_FAULTS)? as u8;
    let (mut kinds, mut victims) = (Vec::new(), Vec::new());
    while skip(&mut phrase.words, &["fault", "faults", "and", "or"])
        && phrase.words.peek_text() != "of"
    {
        let word = phrase.words.peek_text();
        let is_named = |kind: &Fault| word == fault_names(*kind).0 || word == fault_names(*kind).1;
        let kind = Fault::ALL.into_iter().find(is_named).ok_or_else(|| {
            let known = Fault::ALL.into_iter().map(|kind| fault_names(kind).0).chain(["of NODE"]);
            phrase.words.fail(unknown(Name::Instruction, word, known.map(str::to_owned)))
        })?;
        phrase.words.take();
        if !kinds.contains(&kind) {
            kinds.push(kind);
        }
    }
    if phrase.words.take_if("of") {
        while victims.is_empty() || skip(&mut phrase.words, &["and", "or"]) {
            victims.push(phrase.vocabulary.name(phrase.node()?));
        }
    }
    if kinds.is_empty() {
        kinds.extend(Fault::ALL.iter().filter(|kind| !matches!(kind, Fault::Jump | Fault::Skew)));
    }
    Ok(AllowedFaults { most, kinds, victims })
}

/// Reads `the-lock-that-expired no_wallet_is_overdrawn`, and faults if they follow.
fn remains_line(mut phrase: Phrase<'_, '_>) -> ParseResult<Remains> {
    let lesson = phrase.words.peek_text().to_owned();
    if lesson.is_empty() || phrase.vocabulary.law(&lesson).is_ok() {
        return Err(phrase.words.fail(flaw::NO_LESSON));
    }
    phrase.words.take();
    let law = law(&mut phrase)?;
    let faults = if phrase.words.left() > 0 { Some(faults(phrase)?) } else { None };
    Ok(Remains { lesson, law, faults })
}

/// Reads `with set lease 60s`, `with run lock/etcd` or `with restart 12s`.
fn with_line(mut phrase: Phrase<'_, '_>, setup: &Setup) -> ParseResult<Change> {
    phrase.words.take();
    let mut words = phrase.words.clone();
    if !["set", "run", "restart"].into_iter().any(|word| words.take_if(word)) {
        return Err(words.fail(flaw::NO_CHANGE));
    }
    match change(phrase, setup)? {
        Change::Run(arena, _) if arena != setup.entry.arena.id => {
            Err(words.fail(flaw::OTHER_ARENA))
        }
        change => Ok(change),
    }
}

/// Reads `answer holds`.
fn answer_line(mut words: Words<'_>) -> ParseResult<Expected> {
    words.take();
    let answer = Expected::ALL.into_iter().find(|answer| words.take_if(answer.name()));
    let answer = answer.ok_or_else(|| words.fail(flaw::NO_ANSWER))?;
    words.end().map(|()| answer)
}
