//! Lessons: a narrated run that asks what comes next, and ends with the cure on the same faults.
//!
//! A lesson is a script (see [`Script`]). An answer is written there, or computed from the run. A [`LessonState`] is a
//! lesson in progress. A recipe is a short lesson without questions, outside the chapters. An introduction ("How it
//! works") shows a problem, and then healthy runs in place of a cure.
//!
//! A lesson's stops are moves, and its cure is a change of the setup.
//! So a trainer's own file, a built-in lesson and a golden run share one format.
//! Under another setup a lesson keeps its run but loses its texts, as the moments that they describe may never come.
//!
//! [`scripts`] has the files. `listings` reads the code that the page shows for each role, and finds the line that each
//! machine is on.

pub mod break_it;
#[cfg(test)]
mod caption_tests;
mod changes;
pub mod chapters;
mod choices;
pub mod closing;
mod cover;
pub mod drafts;
mod duration;
pub mod editing;
pub mod exercise;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod fix_tests;
pub mod levels;
pub mod listings;
pub mod mistakes;
mod names;
#[cfg(test)]
mod number_tests;
mod outcome;
mod outline;
pub mod own;
pub mod plan;
mod predictions;
pub mod purposes;
pub mod queries;
mod questions;
pub mod reading_paths;
mod rehearsal;
pub mod released;
pub mod scripts;
mod state;
pub mod stories;
mod summary;
mod terms;
#[cfg(test)]
mod tests;
pub mod text;

#[cfg(test)]
use faultline_protocols as _;

pub use closing::Closing;
pub use names::Bookmark;
pub use outcome::Outcome;
pub use outline::Outlined;
pub use predictions::Responses;
pub use predictions::{Revealed, Votes};
pub use state::FIX_IT;
pub use state::review::{Review, ReviewTask};
pub use state::{Asked, LessonState, first_sentence};
pub use state::{FaultGoal, GoalHint, GoalRecord, GoalTry, Interlude, LeaseSlider, TryReport};

use std::borrow::Cow;
use std::sync::{Arc, LazyLock, OnceLock};

use faultline_arenas::Arena;
use faultline_arenas::ledger::Verdict;
use faultline_engine::catalog::Setup;
use faultline_engine::script::{
    Expectation, FixIt, FixableScript, Lined, Part, Script, ScriptErrors,
};
use faultline_engine::words::Lang;

use crate::scripts::BUILT_IN;

/// The lessons in the order of their files.
pub static LESSONS: LazyLock<Vec<Arc<Lesson>>> =
    LazyLock::new(|| built_in(|id| !RECIPES.contains(&id) && !id.starts_with(REVIEW_PREFIX)));

/// Recipes that are widely copied and do not work, each with its cure.
pub static AS_PUBLISHED: LazyLock<Vec<Arc<Lesson>>> =
    LazyLock::new(|| built_in(|id| RECIPES.contains(&id)));

/// The prefix of a review's id. The chapter's id follows it.
const REVIEW_PREFIX: &str = "review-";

const RECIPES: [&str; 8] = [
    "a-lock-that-never-fails",
    "everybody-may-insert",
    "the-node-of-somebody-else",
    "the-owner-died",
    "the-reply-nobody-read",
    "the-timestamp-that-never-matches",
    "the-work-outlasts-the-lease-time",
    "the-yes-that-bound-nobody",
];

/// Lists the lessons, and then the recipes.
pub fn with_recipes() -> impl Iterator<Item = &'static Arc<Lesson>> {
    LESSONS.iter().chain(AS_PUBLISHED.iter())
}

/// Lists the lessons and recipes that show a mistake and its cure.
pub fn with_cures() -> impl Iterator<Item = &'static Arc<Lesson>> {
    with_recipes().filter(|lesson| !lesson.is_introduction())
}

fn built_in(is_one: impl Fn(&str) -> bool) -> Vec<Arc<Lesson>> {
    debug_assert!(scripts::are_loaded(), "the list would stay short");
    let all =
        (0..BUILT_IN.len()).filter(|at| is_one(BUILT_IN[*at].id) && tells(BUILT_IN[*at].source()));
    all.filter_map(read).cloned().collect()
}

/// Returns the built-in script at index `at`, parsed on first use: parsing all scripts would delay the page's start.
/// A test checks that every script is valid.
fn read(at: usize) -> Option<&'static Arc<Lesson>> {
    static READ: LazyLock<Vec<OnceLock<Option<Arc<Lesson>>>>> =
        LazyLock::new(|| BUILT_IN.iter().map(|_| OnceLock::new()).collect());
    let lesson = || Lesson::new(BUILT_IN[at].id, BUILT_IN[at].source()).ok().map(Arc::new);
    READ[at].get_or_init(lesson).as_ref()
}

/// Finds a built-in lesson or recipe, or a user's lesson that `own::adopt` has registered.
pub fn find(id: &str) -> Option<&'static Arc<Lesson>> {
    if id.starts_with(own::PREFIX) {
        return own::find(id);
    }
    read(BUILT_IN.iter().position(|script| script.id == id && tells(script.source()))?)
}

fn tells(text: &str) -> bool {
    text.contains("\nsay")
}

/// A script that tells or asks something.
#[derive(Debug)]
pub struct Lesson {
    /// The lesson's name in addresses. Empty for a user's script, unless the script is saved in Teach.
    pub id: &'static str,
    /// The script's original text, with its comments.
    pub source: Cow<'static, str>,
    /// The first run, with the parts of all runs.
    pub script: Script,
}

impl Lesson {
    /// Parses a lesson from its script.
    ///
    /// # Errors
    /// Returns the script's errors if it is not valid.
    pub fn new(
        id: &'static str,
        source: impl Into<Cow<'static, str>>,
    ) -> Result<Lesson, ScriptErrors> {
        let source = source.into();
        let source = mistakes::with_declared_fixes(&source).map_or(source, Cow::Owned);
        let (mut script, sequels) = Script::parse_with_sequels(&source)
            .or_else(|errors| text::read(&source).ok_or(errors))?;
        for part in sequels.iter().flat_map(|sequel| &sequel.task.parts) {
            script.task.parts.push(Part { cured: true, ..part.clone() });
        }
        Ok(Lesson { id, script, source })
    }

    /// Returns the papers and manuals that the script's comment `# Sources: …` names.
    pub fn sources(&self) -> Option<String> {
        let lines = self.source.lines().skip_while(|line| !line.starts_with("# Source"));
        let comment: Vec<_> = lines.map_while(|line| line.strip_prefix("# ")).collect();
        Some(comment.join(" ").split_once(": ")?.1.to_owned())
    }

    /// Tells whether the lesson shows how something works: it has `then run` in place of a cure.
    pub fn is_introduction(&self) -> bool {
        let task = &self.script.task;
        task.cure.is_none() && task.parts.last().is_some_and(|part| part.cured)
    }

    /// Returns the runs after the first: the cured run, or each `then run`. A call may parse the source.
    pub fn later_runs(&self) -> Vec<Script> {
        match self.script.cured() {
            Some(cured) => vec![cured],
            None => {
                Script::parse_with_sequels(&self.source).map_or(Vec::new(), |(_, sequels)| sequels)
            }
        }
    }

    /// Returns the setup that the lesson is about: its first run's, or for an introduction its last run's.
    pub fn subject(&self) -> Setup {
        let last = self.is_introduction().then(|| self.later_runs().pop()).flatten();
        last.map_or_else(|| self.script.setup.clone(), |run| run.setup)
    }

    /// Tells whether the lesson opens with its damage. This requires a teaser, which explains the damage.
    pub fn has_cover(&self) -> bool {
        !self.script.task.teaser.is_empty() && !self.is_introduction()
    }

    /// Reads the lesson's Fix it. Each call parses the source, so keep the result.
    pub fn fix_it(&self) -> Option<FixIt> {
        FixableScript::parse(&self.source).ok()?.fix_it
    }

    pub fn is_own(&self) -> bool {
        self.id.is_empty() || self.id.starts_with(own::PREFIX)
    }

    /// Tells whether this is a chapter's review.
    pub(crate) fn is_review(&self) -> bool {
        self.id.starts_with(REVIEW_PREFIX)
    }

    pub fn title(&self, lang: Lang) -> &str {
        self.script.title.say(lang)
    }

    pub fn teaser(&self, lang: Lang) -> &str {
        self.script.task.teaser.say(lang)
    }

    /// Tells whether the messages are the lesson's subject: it shows how a protocol works, or its mistake only costs
    /// messages.
    pub fn is_about_messages(&self) -> bool {
        let breaks =
            |line: &Lined<Expectation>| matches!(line.what, Expectation::Law(_, Verdict::Broken));
        !self.is_own() && (self.is_introduction() || !self.script.expectations.iter().any(breaks))
    }

    pub fn is_in(&self, arena: &Arena) -> bool {
        self.script.setup.entry.arena == arena
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Side {
    Mistake,
    Cure,
}
