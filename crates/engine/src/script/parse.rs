//! Reads a script line by line, and reports every mistake instead of only the first.

use faultline_arenas::ledger::Law;
use faultline_arenas::settings::{GivenLogs, SettingError};
use faultline_kernel::text::Said;

use super::cure::cure_line;
use super::error::{ErrorKind, Name, ScriptError, ScriptErrors, Section, Want};
use super::expectation::expectation_line;
use super::fix_it::{self, FixableScript};
use super::moves::move_line;
use super::names::Taken;
use super::phrase::Phrase;
use super::sequel::{self, RunText};
use super::spelling::lines;
use super::task::{OF_A_QUESTION, TELLING, lesson_line};
use super::variation::{Variation, VariationUse};
use super::vocabulary::{Vocabulary, find_law, unknown};
use super::words::{Line, Words};
use super::{Lined, MOST_BYTES, MOST_LINES, Script, log_lines, name_lines, replay_line};
use crate::catalog::{self, Entry, Setup};
use crate::own_names::OwnNames;
use crate::run::instruction::{Rule, Trigger};

const MOST_ERRORS: usize = 100;

/// Parses a script's first run and each `then run`. `instead` replaces the first run's setup. `own` lists protocols to
/// accept in addition to the built-in ones.
pub(super) fn parse(
    text: &str,
    instead: Option<&Setup>,
    own: &[&'static Entry],
) -> Result<(FixableScript, Vec<Script>), ScriptErrors> {
    read(text, instead, own).map(|(first, sequels, _)| (first, sequels))
}

pub(super) fn variations(text: &str) -> Vec<Variation> {
    read(text, None, &[]).map_or(Vec::new(), |(.., variations)| variations)
}

fn read(
    text: &str,
    instead: Option<&Setup>,
    own: &[&'static Entry],
) -> Result<(FixableScript, Vec<Script>, Vec<Variation>), ScriptErrors> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    check_size(text).map_err(|error| ScriptErrors(vec![error]))?;
    let runs = sequel::split(text);
    let mut reader = Reader {
        errors: Vec::new(),
        reached: Section::Title,
        has_sequels: runs.len() > 1,
        replays_faults: false,
        earlier_parts: 0,
        own_names: instead.map(|setup| setup.names.clone()).unwrap_or_default(),
        logs: GivenLogs::default(),
        variations: instead.is_none().then(Vec::new),
    };
    let mut names = Taken::default();
    let first = read_run(&mut reader, &runs[0], &mut names, instead, own);
    if let Some(first) = &first {
        reader.own_names.clone_from(&first.script.setup.names);
        reader.logs.clone_from(first.script.setup.settings.logs());
    }
    let mut sequels = Vec::new();
    for run in &runs[1..] {
        if let Some(read) = read_run(&mut reader, run, &mut names, None, own) {
            sequels.push(read.script);
        }
    }
    match first {
        Some(first) if reader.errors.is_empty() => {
            Ok((first, sequels, reader.variations.unwrap_or_default()))
        }
        _ => Err(ScriptErrors(reader.errors)),
    }
}

fn read_run<'t>(
    reader: &mut Reader,
    run: &'t RunText<'t>,
    names: &mut Taken<'t>,
    instead: Option<&Setup>,
    own: &[&'static Entry],
) -> Option<FixableScript> {
    let lines: Vec<Words<'_>> = run.lines.iter().map(Line::words).collect();
    let mut head = reader.head(&lines, own);
    if let (Some(program), Some((script, _))) = (&run.program, &mut head) {
        reader.note(program.add_to(&mut script.setup));
    }
    let earlier = reader.variations.as_ref().map_or(0, Vec::len);
    let mut read = head.map(|(mut script, body)| match instead {
        // Drop the cure and the fixes: they apply only to the script's own setup.
        Some(setup) => {
            script.setup = setup.clone();
            let cured = body.iter().position(|line| line.peek_text() == "cure");
            let expects = |line: &Words<'_>| section(line.peek_text()) == Section::Expectations;
            let expected = body.iter().position(expects).unwrap_or(body.len());
            let (run, expected) = (&body[..cured.unwrap_or(expected)], &body[expected..]);
            let (mut script, _) = reader.body(script, &[run, expected].concat(), names);
            script.forget_lesson();
            FixableScript { script, fix_it: None }
        }
        None => {
            reader.replays_faults = lines.iter().any(|line| line.peek_text() == "replay");
            let (mut script, lines) = reader.body(script, body, names);
            if reader.replays_faults {
                if let Some(cure) = &mut script.task.cure {
                    cure.changes.push(replay_line::MARK);
                }
                for variation in reader.variations.iter_mut().flatten().skip(earlier) {
                    variation.replayed = Some(script.clone());
                }
            }
            FixableScript { fix_it: lines.read(&script.setup, reader), script }
        }
    })?;
    let is_name = |line: &&Words<'_>| instead.is_none() && line.peek_text() == "name";
    let named = Vec::from_iter(lines.iter().filter(is_name));
    if !named.is_empty() || !reader.own_names.is_empty() {
        let variations = reader.variations.as_mut().map_or(&mut [][..], |all| &mut all[earlier..]);
        for error in name_lines::apply(&named, &reader.own_names, &mut read, variations) {
            reader.report(error);
        }
    }
    Some(read)
}

fn check_size(text: &str) -> Result<(), ScriptError> {
    let too_much = |line, kind| Err(ScriptError { line, columns: 1..2, kind });
    if text.len() > MOST_BYTES {
        return too_much(1, ErrorKind::TooLarge { bytes: text.len() });
    }
    // A newline at the end starts no further line.
    if lines(text.strip_suffix('\n').unwrap_or(text)).count() > MOST_LINES {
        return too_much(MOST_LINES as u32 + 1, ErrorKind::TooManyLines);
    }
    Ok(())
}

/// Returns the section of a line that begins with the word `first`.
pub(super) fn section(first: &str) -> Section {
    match first {
        "title" | "teaser" | "task" => Section::Title,
        "run" => Section::Run,
        "set" | "seed" | "name" | "challenge" | "view" | "replay" => Section::Settings,
        _ if log_lines::begins(first) => Section::Settings,
        "at" | "when" => Section::Rules,
        "expect" => Section::Expectations,
        _ => Section::Moves,
    }
}

pub(super) struct Reader {
    pub(super) errors: Vec<ScriptError>,
    reached: Section,
    has_sequels: bool,
    /// Whether the current run has the line `replay faults`.
    pub(super) replays_faults: bool,
    /// The number of lesson parts in the runs before the current one.
    earlier_parts: usize,
    /// The own names that the current run inherits.
    own_names: OwnNames,
    /// The logs that the current run inherits, unless it gives its own.
    logs: GivenLogs,
    /// The variations parsed so far. `None` if the script's setup is replaced, as they may not be valid for the new
    /// one.
    variations: Option<Vec<Variation>>,
}

impl Reader {
    pub(super) fn note<T>(&mut self, read: Result<T, ScriptError>) -> Option<T> {
        read.map_err(|error| self.report(error)).ok()
    }

    /// Adds an error, in the order of lines.
    pub(super) fn report(&mut self, error: ScriptError) {
        self.errors.insert(self.errors.partition_point(|other| other.line <= error.line), error);
        self.errors.truncate(MOST_ERRORS);
    }

    /// Parses the title, task, `run` line, settings and seed, and also returns the remaining lines. Returns `None` if
    /// there is no valid `run` line, as the rest cannot be checked without a protocol.
    fn head<'l, 't>(
        &mut self,
        lines: &'l [Words<'t>],
        own: &[&'static Entry],
    ) -> Option<(Script, &'l [Words<'t>])> {
        let is_title = |line: &&Words<'_>| section(line.peek_text()) == Section::Title;
        let (titles, lines) = lines.split_at(lines.iter().take_while(is_title).count());
        let Some((run, lines)) = lines.split_first().filter(|(line, _)| line.peek_text() == "run")
        else {
            let error = match lines.first() {
                Some(line) => line.fail(ErrorKind::NoRun),
                None => ScriptError { line: 1, columns: 1..2, kind: ErrorKind::NoRun },
            };
            return self.note(Err(error));
        };
        let setup = self.note(run_line(run.clone(), own))?;
        let mut script = Script::new(setup, Vec::new(), Vec::new());
        for line in titles {
            let text = self.text(line);
            match line.peek_text() {
                "title" => script.title = text,
                "teaser" => script.task.teaser = text,
                _ => script.task.text.push(text),
            }
        }
        let settings =
            lines.iter().take_while(|line| section(line.peek_text()) == Section::Settings);
        let body = &lines[settings.clone().count()..];
        self.settings(settings, &mut script);
        self.reached = Section::Settings;
        Some((script, body))
    }

    /// Reads the text after a line's first word.
    pub(super) fn text(&mut self, line: &Words<'_>) -> Said {
        let text = line.said(line.tail());
        if text.is_empty() {
            let kind = ErrorKind::Expected { want: Want::Title, found: String::new() };
            self.report(line.fail(kind));
        }
        text
    }

    fn settings<'l, 't: 'l>(
        &mut self,
        lines: impl Iterator<Item = &'l Words<'t>>,
        script: &mut Script,
    ) {
        let mut given: Vec<(String, u32)> = Vec::new();
        let mut of_logs = Vec::new();
        // Names and logs are read last, as the settings and the cure decide which machines there are.
        for line in lines.filter(|line| line.peek_text() != "name") {
            if log_lines::begins(line.peek_text()) {
                of_logs.push(line);
                continue;
            }
            if line.peek_text() == "view" {
                self.note(super::View::read(line.clone()));
                continue;
            }
            if line.peek_text() == "replay" {
                self.note(replay_line::read(line.clone()));
                continue;
            }
            if line.peek_text() == "challenge" {
                let read = challenge_line(line.clone(), script.setup.entry.arena.laws);
                match self.note(read) {
                    Some(None) => script.task.is_to_be_cured = true,
                    read => script.task.challenge = read.flatten().or(script.task.challenge),
                }
                continue;
            }
            let read = setting_line(line.clone(), &mut script.setup);
            let Some(name) = self.note(read) else { continue };
            match given.iter().find(|(known, _)| *known == name) {
                Some((_, first)) => {
                    let first = *first;
                    let kind = ErrorKind::Repeated { what: name, first };
                    self.report(line.fail(kind));
                }
                None => given.push((name, line.line)),
            }
        }
        if !of_logs.is_empty() {
            let logs = self.note(log_lines::read(&of_logs, &script.setup));
            script.setup.settings.give_logs(logs.unwrap_or_default());
        } else if !self.logs.is_empty() && script.setup.entry.descriptor().takes_logs() {
            script.setup.settings.give_logs(self.logs.clone());
        }
    }

    fn body<'t>(
        &mut self,
        mut script: Script,
        lines: &[Words<'t>],
        names: &mut Taken<'t>,
    ) -> (Script, fix_it::Lines<'t>) {
        let mut of_fix_it = fix_it::Lines::default();
        let mut vocabulary = Vocabulary::of(&script.setup);
        let mut variation: Option<VariationUse> = None;
        for (at, words) in lines.iter().enumerate() {
            let section = section(words.peek_text());
            if words.translates().is_some() {
                self.report(words.fail(ErrorKind::Follows { line: "say" }));
                continue;
            }
            let begun = VariationUse::read(words)
                .map(|read| self.note(read).unwrap_or(VariationUse::Aside));
            variation = begun.or(variation.filter(|open| open.has_line(words.peek_text())));
            if variation.is_some() {
                self.vary(words, begun, &script, &lines[..at]);
                continue;
            }
            let is_of_fix_it = of_fix_it.take(words, &vocabulary);
            if self.has_sequels && (is_of_fix_it || words.peek_text() == "cure") {
                self.report(words.fail(fix_it::BESIDE_SEQUELS));
                return (script, fix_it::Lines::default());
            }
            if is_of_fix_it {
                self.reached = self.reached.max(Section::Rules);
                continue;
            }
            if section < self.reached {
                let kind = ErrorKind::Misplaced { section, after: self.reached };
                self.report(words.fail(kind));
                continue;
            }
            let phrase = Phrase { vocabulary: &vocabulary, words: words.clone() };
            let read = match section {
                Section::Rules => rule_line(phrase).map(|rules| script.rules.extend(rules)),
                Section::Expectations => {
                    let line = words.line;
                    let read = expectation_line(phrase);
                    read.map(|what| script.expectations.push(Lined { line, what }))
                }
                _ if TELLING.contains(&words.peek_text()) => {
                    let mut below = lines[at + 1..].iter().map(Words::peek_text);
                    let next = below.find(|it| !OF_A_QUESTION.contains(it)).unwrap_or_default();
                    names.take(words).and(lesson_line(phrase, next, &mut script))
                }
                _ if let Some(show) = super::Show::read(words) => match show {
                    _ if script.task.parts.iter().all(|part| part.text.is_empty()) => {
                        Err(words.fail(ErrorKind::Follows { line: "say" }))
                    }
                    super::Show::Only(name) | super::Show::Alike(name) => {
                        vocabulary.node(&name).map(drop).map_err(|kind| words.fail(kind))
                    }
                    _ => Ok(()),
                },
                _ if words.peek_text() == "cure" => {
                    let read = begin_cure(phrase, &mut script);
                    read.map(|setup| vocabulary = Vocabulary::of(&setup))
                }
                _ => {
                    let lined = |what| Lined { line: words.line, what };
                    let moves = match &mut script.task.cure {
                        Some(cure) => &mut cure.moves,
                        None => &mut script.moves,
                    };
                    move_line(phrase).map(|read| moves.extend(read.into_iter().map(lined)))
                }
            };
            // Only a valid line advances the section: an invalid one may have been meant for another section.
            if self.note(read).is_some() {
                self.reached = section;
            }
        }
        self.earlier_parts += script.task.parts.len();
        (script, of_fix_it)
    }

    /// Parses a line of a variation. `begun` is `Some` if it is the variation's first line.
    fn vary(
        &mut self,
        words: &Words<'_>,
        begun: Option<VariationUse>,
        script: &Script,
        above: &[Words<'_>],
    ) {
        let Some(mut variations) = self.variations.take() else { return };
        let parts = script.task.parts.len();
        match (begun, variations.last_mut()) {
            (Some(usage), _) if parts == 0 && usage != VariationUse::Goal => {
                self.report(words.fail(ErrorKind::Follows { line: "say" }))
            }
            (Some(VariationUse::Window), _) if script.task.cure.is_none() => {
                self.report(words.fail(ErrorKind::Follows { line: "cure" }))
            }
            (Some(VariationUse::Goal), _) if script.rules.is_empty() && !self.replays_faults => {
                self.report(words.fail(ErrorKind::Follows { line: "when" }))
            }
            (Some(usage), _) => variations.push(Variation::of(
                script,
                usage,
                self.earlier_parts + parts,
                self.text(words),
            )),
            (None, Some(last)) if words.peek_text() == "for" => {
                let question = above.iter().rev().take_while(|line| line.peek_text() != "ask");
                let choices =
                    question.filter(|line| matches!(line.peek_text(), "choice" | "right"));
                self.note(
                    last.take_answers(
                        words.clone(),
                        &Vec::from_iter(choices.filter_map(Words::name)),
                    ),
                );
            }
            (None, Some(last)) => _ = self.note(last.take(words.clone())),
            (None, None) => {}
        }
        self.variations = Some(variations);
    }
}

/// Parses a `cure` line, and returns the setup of the cured run, which the following lines describe.
fn begin_cure(phrase: Phrase<'_, '_>, script: &mut Script) -> Result<Setup, ScriptError> {
    let cure = script.task.cure.get_or_insert_default();
    let has_begun = !cure.moves.is_empty() || script.task.parts.iter().any(|part| part.cured);
    if has_begun {
        return Err(phrase.words.fail(ErrorKind::Follows { line: "cure" }));
    }
    let change = cure_line(phrase, &cure.setup(&script.setup))?;
    cure.changes.push(change);
    Ok(cure.setup(&script.setup))
}

/// Reads `challenge an_order_is_charged_once`, or `challenge cure`, which has no law.
fn challenge_line(mut words: Words<'_>, laws: &[Law]) -> Result<Option<Law>, ScriptError> {
    words.take();
    let word = words.word(Want::Law)?;
    let law = match word.text {
        "cure" => None,
        name => Some(find_law(laws, name).map_err(|kind| words.fail_back(kind))?),
    };
    words.end()?;
    Ok(law)
}

/// Reads `run lock/none`.
pub(super) fn run_line(mut words: Words<'_>, own: &[&'static Entry]) -> Result<Setup, ScriptError> {
    words.take();
    let word = words.word(Want::Protocol)?;
    let entries = || own.iter().copied().chain(catalog::all());
    let found =
        entries().find(|entry| word.text.split_once('/') == Some((entry.arena.id, entry.id)));
    let entry = found.ok_or_else(|| {
        let known = entries().map(|entry| format!("{}/{}", entry.arena.id, entry.id));
        words.fail_back(unknown(Name::Protocol, word.text, known))
    })?;
    words.end()?;
    Ok(Setup::of(entry))
}

/// Reads `set fencing off` or `seed 7`; returns the name of what was set.
pub(super) fn setting_line(mut words: Words<'_>, setup: &mut Setup) -> Result<String, ScriptError> {
    let is_seed = words.take().is_some_and(|word| word.text == "seed");
    let name = if is_seed { "seed" } else { words.word(Want::Setting)?.text };
    let value = words.word(if is_seed { Want::Seed } else { Want::Value })?;
    if is_seed {
        setup.seed = value.text.parse().map_err(|_| words.expected_back(Want::Seed))?;
        while setup.draws.read(words.peek_text()).is_some() {
            words.take();
        }
        words.end()?;
    } else {
        words.end()?;
        let set = setup.settings.set(name, value.text);
        set.map_err(|why| words.fail_back(setting_error(why)))?;
    }
    Ok(name.to_string())
}

fn setting_error(why: SettingError) -> ErrorKind {
    match why {
        SettingError::Unknown { name, known } => {
            unknown(Name::Setting, &name, known.into_iter().map(str::to_string))
        }
        other => ErrorKind::Setting(other),
    }
}

/// Reads `at 12s crash redis` or `when worker-a acquires pause worker-a 40s`.
pub(super) fn rule_line(mut phrase: Phrase<'_, '_>) -> Result<Vec<Rule>, ScriptError> {
    let line = phrase.words.line;
    let at = phrase.words.take().is_some_and(|word| word.text == "at");
    let trigger = if at { Trigger::At(phrase.span()?) } else { Trigger::When(phrase.anchor()?) };
    let parsed = phrase.instruction()?;
    let rule = |instruction| Rule { trigger, instruction, lasts: parsed.lasts, line };
    Ok(parsed.instructions.into_iter().map(rule).collect())
}
