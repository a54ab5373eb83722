//! The fixes that a learner has tried, with their answers, as a session stores them.

use faultline_arenas::program::Program;
use faultline_engine::catalog::Setup;
use faultline_engine::fix::Grade;
use faultline_engine::words::Lang;
use faultline_lab::fix::FixVerdict;
use faultline_lessons::listings::twin::twin;
use faultline_lessons::{Lesson, LessonState, released};
use faultline_player::base::section::{Editor, Section};
use serde::{Deserialize, Serialize};
use xxhash_rust::xxh3::{xxh3_64, xxh3_64_with_seed};

use super::class::Ballot;
use super::staging::AttackResult;

/// The name of the learner's own fix, which no fix in a script can have.
pub(super) const OWN: &str = "";
/// The number of recent lessons per section whose verdicts are kept. Fixes in older lessons are judged again.
const LESSONS_WITH_ANSWERS: usize = 4;
/// Raise this when the judge changes within a release, so that stored verdicts are found again.
const JUDGE_REVISION: u64 = 1;

/// The attempts in all lessons, the latest lesson last.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct AttemptsByLesson(Vec<Attempts>);

/// The key under which attempts are stored. It includes the section, so that a class does not see
/// what its trainer tried in Learn.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Subject {
    #[serde(rename = "place")]
    section: Section,
    #[serde(rename = "lesson")]
    lesson: String,
    /// A hash of the lesson's text and the release. Verdicts are valid only while the hash is unchanged.
    #[serde(rename = "edition")]
    edition: u32,
}

/// The attempts in one lesson.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Attempts {
    #[serde(rename = "subject")]
    pub(super) subject: Subject,
    /// The tried fixes, in the order in which they were first chosen.
    #[serde(rename = "tried")]
    pub(crate) tried: Vec<Attempt>,
    /// The name of the fix that is on the stage.
    #[serde(rename = "chosen")]
    pub(crate) chosen: Option<String>,
    /// The round whose breaking run is shown in section of the lesson's faults.
    #[serde(rename = "watched")]
    pub(crate) watched: Option<usize>,
    /// The editor that has the lesson's program, after "Write your own".
    #[serde(rename = "draft_in")]
    pub(crate) draft_in: Option<Editor>,
    #[serde(rename = "ballot", default)]
    pub(super) ballot: Ballot,
    /// The names of the lesson's fixes. If empty, the names from [`released`] apply.
    #[serde(rename = "offered", default)]
    offered: Vec<String>,
    /// The fixes that the lesson has gained since the first pick.
    #[serde(rename = "new", default, skip_serializing_if = "Vec::is_empty")]
    pub(super) new: Vec<String>,
    /// The tried fixes that the lesson no longer offers. Their verdicts are kept.
    #[serde(rename = "retired", default, skip_serializing_if = "Vec::is_empty")]
    pub(super) retired: Vec<String>,
    /// The script of the watched run, while the chosen fix is judged again.
    #[serde(rename = "earlier_attack", default, skip_serializing_if = "Option::is_none")]
    earlier_attack: Option<String>,
    /// Whether a fix has worked whose verdict is no longer kept.
    #[serde(rename = "was_fixed", default, skip_serializing_if = "std::ops::Not::not")]
    was_fixed: bool,
    /// The result of the learner's attack under the chosen fix.
    #[serde(skip)]
    pub(super) own_attack: Option<AttackResult>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Attempt {
    #[serde(rename = "name")]
    pub(crate) name: String,
    /// The text of the learner's own fix.
    #[serde(rename = "program")]
    pub(super) program: Option<String>,
    /// The verdicts for the lesson's attack and then for the harder attack. `None` means pending.
    #[serde(rename = "rounds")]
    pub(crate) rounds: Vec<Option<FixVerdict>>,
}

impl Subject {
    pub(super) fn new(section: Section, lesson: &Lesson) -> Subject {
        let name = if lesson.id.is_empty() { lesson.title(Lang::En) } else { lesson.id };
        let release = xxh3_64(env!("CARGO_PKG_VERSION").as_bytes()) ^ JUDGE_REVISION;
        let edition = xxh3_64_with_seed(lesson.source.as_bytes(), release) as u32;
        Subject { section, lesson: name.into(), edition }
    }

    fn is_edition_of(&self, other: &Subject) -> bool {
        (self.section, &self.lesson) == (other.section, &other.lesson)
    }
}

impl AttemptsByLesson {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Lists the learner's picks in each lesson, without the verdicts and the stage.
    pub(crate) fn picks(&self) -> impl Iterator<Item = Attempts> {
        let of_learn = self.0.iter().filter(|attempts| attempts.subject.section == Section::Learn);
        of_learn.filter(|attempts| !attempts.tried.is_empty()).map(|attempts| {
            let mut picks = attempts.clone();
            picks.forget_answers();
            Attempts { draft_in: None, own_attack: None, ballot: Ballot::default(), ..picks }
        })
    }

    /// Adds a lesson's [picks](Self::picks), or removes them.
    pub(crate) fn set_picks(&mut self, picks: Attempts, is_kept: bool) {
        match self.0.iter_mut().find(|own| own.subject.is_edition_of(&picks.subject)) {
            _ if !is_kept => self.0.retain(|own| !own.subject.is_edition_of(&picks.subject)),
            Some(own) => {
                own.was_fixed |= picks.was_fixed;
                picks.tried.into_iter().for_each(|pick| own.add(&pick.name, pick.program));
                if own.subject != picks.subject {
                    // No lesson has this edition, so the picks are checked against the lesson's fixes again.
                    own.subject.edition = 0;
                }
            }
            None => self.0.insert(0, picks),
        }
    }

    pub(super) fn get(&self, subject: &Subject) -> Option<&Attempts> {
        self.0.iter().find(|attempts| attempts.subject == *subject)
    }

    pub(crate) fn get_mut(&mut self, subject: &Subject) -> Option<&mut Attempts> {
        self.0.iter_mut().find(|attempts| attempts.subject == *subject)
    }

    /// Returns whether a fix has withstood the attack, in any edition of the lesson.
    pub(super) fn has_fixed(&self, subject: &Subject) -> bool {
        let attempts = self.0.iter().find(|attempts| attempts.subject.is_edition_of(subject));
        attempts.is_some_and(Attempts::has_fixed)
    }

    /// Returns a lesson's attempts, creating them or migrating them to its current edition, and
    /// marks them as the most recent.
    pub(super) fn open(&mut self, section: Section, lesson_state: &LessonState) -> &mut Attempts {
        let subject = Subject::new(section, lesson_state.lesson());
        let known = self.0.iter().position(|old| old.subject.is_edition_of(&subject));
        let fixes = lesson_state.fix_it().into_iter().flat_map(|fix_it| &fix_it.fixes);
        let offered: Vec<String> = fixes.map(|fix| fix.name.clone()).collect();
        let mut attempts = match known {
            Some(at) => self.0.remove(at),
            None => Attempts {
                subject: subject.clone(),
                tried: Vec::new(),
                chosen: None,
                watched: None,
                draft_in: None,
                ballot: Ballot::default(),
                offered: Vec::new(),
                new: Vec::new(),
                retired: Vec::new(),
                earlier_attack: None,
                was_fixed: false,
                own_attack: None,
            },
        };
        if attempts.subject != subject {
            attempts.follow_fixes(&offered);
            attempts.judge_again(lesson_state);
        }
        attempts.subject = subject;
        attempts.offered = offered;
        let older = self.0.iter_mut().rev().filter(|old| old.subject.section == section);
        older.skip(LESSONS_WITH_ANSWERS - 1).for_each(Attempts::forget_answers);
        let at = self.0.len();
        self.0.push(attempts);
        &mut self.0[at]
    }

    /// Records that `editor` no longer holds the draft of a fix.
    pub(crate) fn release(&mut self, editor: Editor) {
        for attempts in &mut self.0 {
            attempts.draft_in.take_if(|had| *had == editor);
        }
    }

    pub(crate) fn reopen_voting(&mut self, section: Section) {
        for attempts in self.0.iter_mut().filter(|attempts| attempts.subject.section == section) {
            attempts.ballot = Ballot::default();
        }
    }

    pub(crate) fn clear(&mut self, section: Section) {
        self.0.retain(|attempts| attempts.subject.section != section);
    }
}

impl Attempts {
    pub(crate) fn lesson(&self) -> &str {
        &self.subject.lesson
    }

    /// Adds the win and the picks that only `other` has.
    pub(crate) fn absorb(&mut self, other: &Attempts) {
        self.was_fixed |= other.was_fixed;
        for pick in &other.tried {
            if self.named(&pick.name).is_none() {
                self.tried.push(pick.clone());
            }
        }
    }

    pub(crate) fn named(&self, name: &str) -> Option<&Attempt> {
        self.tried.iter().find(|attempt| attempt.name == name)
    }

    pub(crate) fn on_stage(&self) -> Option<&Attempt> {
        self.named(self.chosen.as_ref()?)
    }

    /// Puts a fix on the stage.
    pub(super) fn choose(&mut self, name: &str, program: Option<String>) {
        self.add(name, program);
        self.chosen = Some(name.into());
        self.watched = None;
        self.earlier_attack = None;
    }

    /// Adds a fix to the tried fixes. A changed program discards the fix's earlier verdicts.
    pub(super) fn add(&mut self, name: &str, program: Option<String>) {
        let new = Attempt { name: name.into(), program, rounds: vec![None] };
        match self.tried.iter_mut().find(|old| old.name == name) {
            Some(old) if new.program.is_some() && new.program != old.program => *old = new,
            Some(_) => {}
            None => self.tried.push(new),
        }
    }

    /// Records a round's verdict, or `None` for pending, and discards later rounds.
    pub(super) fn note(&mut self, name: &str, round: usize, answer: Option<FixVerdict>) {
        if let Some(attempt) = self.tried.iter_mut().find(|attempt| attempt.name == name) {
            attempt.rounds.truncate(round);
            attempt.rounds.push(answer);
        }
    }

    fn has_fixed(&self) -> bool {
        self.was_fixed || self.tried.iter().any(Attempt::works)
    }

    fn forget_answers(&mut self) {
        self.was_fixed = self.has_fixed();
        self.await_answers();
        self.chosen = None;
        self.watched = None;
        self.earlier_attack = None;
    }

    fn await_answers(&mut self) {
        let picks = self.tried.iter_mut().filter(|attempt| !self.retired.contains(&attempt.name));
        picks.for_each(|attempt| attempt.rounds = vec![None]);
    }

    /// Records which of the current fixes, `today`, are new.
    fn follow_fixes(&mut self, today: &[String]) {
        if self.offered.is_empty() {
            self.offered = released::fixes(&self.subject.lesson);
        }
        // Somebody's own lesson has no released fixes.
        if self.offered.is_empty() {
            return;
        }
        if !self.tried.is_empty() {
            self.new.extend(today.iter().filter(|name| !self.offered.contains(name)).cloned());
        }
    }

    /// Resets the verdicts of the tried fixes that a changed lesson still offers. The stage keeps
    /// its run until the new verdict arrives.
    fn judge_again(&mut self, lesson_state: &LessonState) {
        let gone = self.tried.iter().filter(|attempt| attempt.setup(lesson_state).is_none());
        self.retired = gone.map(|attempt| attempt.name.clone()).collect();
        self.chosen.take_if(|chosen| self.retired.contains(chosen));
        // The harder attack is not repeated, so its run cannot stay.
        self.watched.take_if(|round| *round > 0);
        self.earlier_attack = self.watched_run().map(str::to_owned);
        self.watched = self.earlier_attack.as_ref().map(|_| 0);
        self.await_answers();
    }

    /// Drops `earlier_attack` once the chosen fix has a new verdict. Returns whether the stage needs another run.
    pub(super) fn renew_attack(&mut self, name: &str) -> bool {
        if self.chosen.as_deref() != Some(name) {
            return false;
        }
        let Some(earlier) = self.earlier_attack.take() else { return false };
        let is_outdated = self.watched.is_some() && self.watched_run() != Some(&earlier);
        if self.watched_run().is_none() {
            self.watched = None;
        }
        is_outdated
    }

    pub(super) fn watched_run(&self) -> Option<&str> {
        self.on_stage()?.breaking_run(self.watched?).or(self.earlier_attack.as_deref())
    }
}

impl Attempt {
    /// Tells whether the lesson's own run breaks the fix.
    pub(crate) fn fails(&self) -> bool {
        matches!(&self.rounds[..], [Some(first), ..] if first.grade == Grade::Fails)
    }

    /// Returns whether the fix has withstood the lesson's attack.
    pub(crate) fn works(&self) -> bool {
        matches!(&self.rounds[..], [Some(first), ..] if first.grade.works())
    }

    /// Returns the round that the learner may start: a repeat of an undecided round, or the harder
    /// round after the fix has worked.
    pub(crate) fn next_round(&self) -> Option<usize> {
        match &self.rounds[..] {
            [Some(first)] if first.grade.works() => Some(1),
            [before @ .., Some(last)] if last.grade == Grade::Undecided => Some(before.len()),
            _ => None,
        }
    }

    pub(super) fn breaking_run(&self, round: usize) -> Option<&str> {
        self.rounds.get(round)?.as_ref()?.run.as_deref()
    }

    /// Applies the fix to the lesson's setup, if the lesson offers it.
    pub(super) fn setup(&self, lesson_state: &LessonState) -> Option<Setup> {
        self.applied_to(&lesson_state.lesson().script.setup, lesson_state)
    }

    pub(super) fn applied_to(&self, setup: &Setup, lesson_state: &LessonState) -> Option<Setup> {
        match &self.program {
            Some(program) => Some(with_program(twin(setup, Lang::En)?, program)),
            None => Some(lesson_state.offered_fix(&self.name)?.setup(setup)),
        }
    }
}

pub(super) fn with_program(mut twin: Setup, program: &str) -> Setup {
    twin.settings.bring(Program::of(program));
    twin
}
