//! The texts and questions that a script shows to its reader.

use faultline_arenas::Role;
use faultline_arenas::ledger::{Claimed, Law};
use faultline_arenas::simulation::Simulation;
use faultline_kernel::text::Said;

use super::cure::Cure;
use super::error::{ErrorKind, Name, ScriptError, Want};
use super::phrase::Phrase;
use super::vocabulary::{Vocabulary, unknown};
use super::{Lined, Script, TryKind};
use crate::run::instruction::{Move, Until};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Task {
    /// The short description that appears in a list of lessons.
    pub teaser: Said,
    /// The instructions for the reader, one entry for each `task` line.
    pub text: Vec<Said>,
    /// The law that the reader is challenged to break with faults of their own.
    pub challenge: Option<Law>,
    /// Whether the reader must find the cure. The page then does not say which settings are mistakes.
    pub is_to_be_cured: bool,
    pub parts: Vec<Part>,
    pub cure: Option<Cure>,
}

/// A part of a lesson: a text that explains one moment of the run, and optionally a question about what comes next.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Part {
    /// Whether the part belongs to the cured run or, in a lesson, to a `then run`.
    pub cured: bool,
    /// The number of moves of the part's run that come before the part.
    pub after: usize,
    pub text: Said,
    /// The sentence for the projector; may be empty.
    pub slide: Said,
    /// The text that asks the learner to act, usually by injecting the next fault; may be empty.
    pub exercise: Said,
    /// The presenter's notes.
    pub notes: Vec<Said>,
    pub question: Option<Question>,
}

/// A question, which the next part answers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Question {
    /// The value that the learner must predict, or `None` if the author has written the choices.
    pub about: Option<About>,
    /// The question in the author's words; may be empty.
    pub text: Said,
    pub choices: Vec<Choice>,
    /// The facts that the learner needs to answer; may be empty.
    pub premise: Said,
    /// The moment that the question is about. `None` means the moment of the next part, or else the end of the run.
    pub moment: Option<Lined<Until>>,
    /// The reason for the answer; may be empty.
    pub reason: Said,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub text: Said,
    pub is_right: bool,
}

/// The value that a question asks the learner to predict.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// The lock's holder according to the lock service.
    OnRecord,
    /// Who believes they hold the lock.
    Believers,
    BelieverCount,
    Charges,
    Balance(&'static str),
    /// How many workers the lock service notifies.
    Told,
    /// Which banks wait for a decision: in doubt, or with money set aside.
    Waits(Claimed),
    /// Which replicas believe that they are the leader.
    Leaders,
    /// Which banks have done their part of the transfer.
    Done,
    /// The sum of all account balances.
    Total,
    /// The balance that the cache has.
    Cached,
    /// How often the database was asked for a balance.
    Reads,
    /// How often replicas have begun a round of Paxos.
    Proposals,
}

/// The name of each kind of question in scripts. Questions about balances are named by account instead.
const NAMED: [(&str, About); 13] = [
    ("charges", About::Charges),
    ("believers", About::Believers),
    ("holder", About::OnRecord),
    ("in-doubt", About::Waits(Claimed::InDoubt)),
    ("reserved", About::Waits(Claimed::Reserved)),
    ("done", About::Done),
    ("total", About::Total),
    ("leaders", About::Leaders),
    ("cached", About::Cached),
    ("believer-count", About::BelieverCount),
    ("notified", About::Told),
    ("reads", About::Reads),
    ("proposals", About::Proposals),
];

/// Lists the questions that can be asked about `world`, with their names. Those like `balance alice` come last.
pub(super) fn questions(world: &Simulation, verbs: &[&str]) -> Vec<(String, About)> {
    let claims = world.score().claims;
    let makes_sense = |about: &About| match about {
        About::Believers | About::OnRecord | About::BelieverCount | About::Told => {
            verbs.contains(&"acquires")
        }
        About::Reads => verbs.contains(&"reads"),
        About::Proposals => verbs.contains(&"proposes"),
        About::Waits(_) | About::Done => world.nodes_as(Role::Bank).len() > 1,
        About::Leaders => !world.nodes_as(Role::Replica).is_empty(),
        About::Cached => claims.iter().any(|it| matches!(it.kind, Claimed::Shows(_))),
        _ => true,
    };
    let named = NAMED.into_iter().filter(|(_, about)| makes_sense(about));
    let named = named.map(|(name, about)| (name.to_owned(), about));
    let accounts = world.books().accounts.into_iter();
    let balances = accounts.map(|it| (format!("balance {}", it.owner), About::Balance(it.owner)));
    named.chain(balances).collect()
}

/// The first words of the lines that [`lesson_line`] reads.
pub(super) const TELLING: [&str; 10] =
    ["say", "slide", "try", "note", "ask", "choice", "right", "given", "judged", "because"];

/// The first words of the lines that may come between a question and its choices.
pub(super) const OF_A_QUESTION: &[&str] = TELLING.split_at(7).1;

/// Parses a line of a lesson's text or question. `next` is the first word of the next line that is not in
/// [`OF_A_QUESTION`].
pub(super) fn lesson_line(
    phrase: Phrase<'_, '_>,
    next: &str,
    script: &mut Script,
) -> Result<(), ScriptError> {
    let first = phrase.words.peek_text();
    let said = phrase.words.said(phrase.words.tail());
    if said.is_empty() && first != "ask" {
        return Err(phrase
            .words
            .fail(ErrorKind::Expected { want: Want::Title, found: String::new() }));
    }
    match first {
        "say" => script.part(|it| it.text.is_empty() && it.question.is_none()).text = said,
        "note" => script.part(|_| true).notes.push(said),
        "ask" => {
            let question = question_line(phrase, ["choice", "right"].contains(&next))?;
            script.part(|it| it.question.is_none()).question = Some(question);
        }
        "slide" => script.part(|it| it.slide.is_empty()).slide = said,
        "try" => {
            TryKind::check(&phrase.words, &script.setup)?;
            script.part(|it| it.exercise.is_empty()).exercise = said;
        }
        _ => {
            let asked = script.task.parts.last_mut().and_then(|it| it.question.as_mut());
            let asked = asked.filter(|it| it.about.is_none() || OF_A_QUESTION.contains(&first));
            let asked =
                asked.ok_or_else(|| phrase.words.fail(ErrorKind::Follows { line: "ask" }))?;
            match first {
                "given" => asked.premise = said,
                "because" => asked.reason = said,
                "judged" => asked.moment = Some(moment_line(phrase)?),
                _ => asked.choices.push(Choice { text: said, is_right: first == "right" }),
            }
        }
    }
    Ok(())
}

impl Script {
    /// Removes the lesson's parts, because under another setup the run may never reach the moments that they describe.
    /// Also merges the `play` moves directly before a `play until quiet` into that move.
    pub(super) fn forget_lesson(&mut self) {
        if self.task.parts.iter().all(|part| part.text.is_empty()) {
            return;
        }
        self.task.parts.clear();
        let mut leads_on = false;
        let mut moves = std::mem::take(&mut self.moves);
        moves.reverse();
        moves.retain(|one| {
            let is_on_the_way = leads_on && matches!(one.what, Move::Play(_));
            leads_on = is_on_the_way || one.what == Move::Play(Until::Quiet);
            !is_on_the_way
        });
        moves.reverse();
        self.moves = moves;
    }

    /// Returns the last part if it is at the current move and `is_free` accepts it. Otherwise adds and returns a new
    /// part.
    fn part(&mut self, is_free: impl Fn(&Part) -> bool) -> &mut Part {
        let (cured, after) = match &self.task.cure {
            Some(cure) => (true, cure.moves.len()),
            None => (false, self.moves.len()),
        };
        let parts = &mut self.task.parts;
        let is_here = |it: &Part| (it.cured, it.after) == (cured, after) && is_free(it);
        if !parts.last().is_some_and(is_here) {
            parts.push(Part { cured, after, ..Part::default() });
        }
        let last = parts.len() - 1;
        &mut parts[last]
    }
}

/// Reads `ask charges How often does Alice pay?`, or `ask What would you do?` where choices follow.
fn question_line(mut phrase: Phrase<'_, '_>, has_choices: bool) -> Result<Question, ScriptError> {
    let whole = phrase.words.tail();
    phrase.words.take();
    let first = phrase.words.word(Want::Question)?.text;
    if has_choices {
        return Ok(Question { text: phrase.words.said(whole), ..Question::default() });
    }
    let mut name = first.to_owned();
    if first == "balance" {
        name = format!("balance {}", phrase.words.word(Want::Account)?.text);
    }
    let known = &phrase.vocabulary.questions;
    let about = known.iter().find(|(known, _)| *known == name).map(|(_, about)| *about);
    let about = about.ok_or_else(|| {
        let known = known.iter().map(|(name, _)| name.clone());
        phrase.words.fail_back(unknown(Name::Question, &name, known))
    })?;
    let text = phrase.words.said(phrase.words.raw_rest());
    Ok(Question { about: Some(about), text, ..Question::default() })
}

/// Reads `judged when bank charges #2`, `judged at 60s` or `judged at the end`.
pub(super) fn moment_line(mut phrase: Phrase<'_, '_>) -> Result<Lined<Until>, ScriptError> {
    let line = phrase.words.line;
    phrase.words.take();
    let what = if !phrase.words.take_if("at") {
        phrase.words.take_if("when");
        Until::Happens(phrase.anchor()?)
    } else if phrase.words.take_if("the") | phrase.words.take_if("end") {
        Until::Quiet
    } else {
        Until::Time(phrase.span()?)
    };
    phrase.words.end()?;
    Ok(Lined { line, what })
}

impl Vocabulary {
    /// Writes the line that names a question's moment.
    pub fn judged(&self, moment: Until) -> String {
        match moment {
            Until::Happens(anchor) => format!("judged when {}", self.anchor(&anchor)),
            Until::Time(time) => format!("judged at {time}"),
            _ => "judged at the end".into(),
        }
    }
}

/// Formats a part as script lines that parse back to the same part.
pub(super) fn lines(part: &Part, words: &Vocabulary) -> Vec<String> {
    let if_any = |word, text: &Said| if text.is_empty() { Vec::new() } else { said(word, text) };
    let mut lines = if_any("say", &part.text);
    lines.extend(if_any("slide", &part.slide));
    lines.extend(if_any("try", &part.exercise));
    lines.extend(part.notes.iter().flat_map(|note| said("note", note)));
    if let Some(question) = &part.question {
        let name = words.questions.iter().find(|(_, about)| Some(*about) == question.about);
        lines.extend(said(
            &name.map_or("ask".into(), |(name, _)| format!("ask {name}")),
            &question.text,
        ));
        for choice in &question.choices {
            lines.extend(said(if choice.is_right { "right" } else { "choice" }, &choice.text));
        }
        lines.extend(if_any("given", &question.premise));
        lines.extend(question.moment.as_ref().map(|it| words.judged(it.what)));
        lines.extend(if_any("because", &question.reason));
    }
    lines
}

/// Formats `text` as a line that begins with `word`, followed by a line for each translation.
pub(super) fn said(word: &str, text: &Said) -> Vec<String> {
    let line = |word: &str, text: &str| {
        let text = text.trim().replace('\n', "\n\n    ");
        format!("{word} {text}").trim_end().to_owned()
    };
    let translated = text.translated.iter().map(|(lang, text)| line(lang.short(), text));
    std::iter::once(line(word, &text.own)).chain(translated).collect()
}
