//! Free play, in any section: a protocol at its beginning, its customers' buttons, and things to try.

pub mod cluster;
pub mod given_logs;
pub mod length;
pub mod moves;
pub mod requests;
pub mod stories;
pub(crate) mod summary;
pub mod tasks;
pub(crate) mod tries;

use faultline_arenas::playground::Playground;
use faultline_arenas::settings::Value;
use faultline_engine::catalog::{Entry, Setup};
use faultline_engine::explain::weak_spots::MOST_PLAYED;
use faultline_engine::own_code::grid::all_at_once;
use faultline_engine::replay::interference::{self, Interference};
use faultline_engine::{Instruction, News, Rule, Timeline, Trigger, Until};
use faultline_kernel::{Action, Span};
use faultline_lessons::{Closing, Lesson};

use tasks::{Task, tasks};

/// The lesson and the task that free play follows.
#[derive(Clone, Default, PartialEq, serde::Serialize, serde::Deserialize)]
#[serde(default)]
pub struct Guide {
    /// The id of the lesson that free play was opened from.
    #[serde(rename = "lesson")]
    pub lesson: Option<String>,
    /// Whether free play was opened from that lesson's closing challenge.
    #[serde(rename = "is_challenged", skip_serializing_if = "std::ops::Not::not")]
    pub is_challenged: bool,
    /// The [id](Task::id) of the chosen task.
    #[serde(rename = "task")]
    pub task: Option<String>,
    /// The names and values of the switches that the learner has flipped. No task sets them back.
    #[serde(rename = "switches")]
    pub flipped: Vec<(String, String)>,
    /// The id of the level, or `Checks::YOUR_CODE`, whose checks have found the run.
    #[serde(rename = "checked", skip_serializing_if = "Option::is_none")]
    pub checked: Option<String>,
}

impl Guide {
    pub fn is_empty(&self) -> bool {
        *self == Guide::default()
    }

    pub fn follows(&self, task: &Task) -> bool {
        self.task.as_deref().is_some_and(|id| task.has_id(id))
    }

    fn closing(&self) -> Option<Closing> {
        if !self.is_challenged {
            return None;
        }
        faultline_lessons::find(self.lesson.as_ref()?)?.closing()
    }

    /// Returns the lesson that free play was opened from, unless it is an introduction, which has no mistake.
    pub fn lesson(&self) -> Option<&'static Lesson> {
        Some(
            faultline_lessons::find(self.lesson.as_ref()?)
                .filter(|lesson| !lesson.is_introduction())?,
        )
    }
}

pub(crate) fn playground(entry: &Entry) -> Option<&'static Playground> {
    Playground::of(entry.arena)
}

/// Opens a protocol at its beginning.
pub fn opening(entry: &'static Entry) -> Timeline {
    match stories::opening(entry) {
        Some(story) => under_way(story.setup, story.rules),
        None => under_way(Setup::of(entry), Vec::new()),
    }
}

/// Returns the setup of a protocol's story.
pub fn defaults(entry: &'static Entry) -> Setup {
    stories::opening(entry).map_or_else(|| Setup::of(entry), |story| story.setup)
}

/// Resets the numeric settings that only a protocol's story needs, such as an empty account.
pub fn without_story(setup: &Setup) -> Setup {
    let (default_settings, mut plain) = (defaults(setup.entry).settings, setup.clone());
    for usual in Setup::of(setup.entry)
        .settings
        .iter()
        .filter(|usual| !matches!(usual.value, Value::Choice(_)))
    {
        if setup.settings.get(usual.name) == default_settings.get(usual.name) {
            // Setting a default value cannot fail.
            let _ = plain.settings.set(usual.name, &usual.value.to_string());
        }
    }
    plain
}

/// Starts a new run with the setup and the scripted requests of `run`, but without its faults.
pub fn begun_again(run: &Timeline) -> Timeline {
    with_requests_of(run.rules(), run.setup().clone())
}

/// Starts a run with those of `rules` that are requests.
pub fn with_requests_of(rules: &[Rule], setup: Setup) -> Timeline {
    let is_request = |rule: &&Rule| matches!(rule.instruction, Instruction::Do(Action::Command(_)));
    under_way(setup, rules.iter().filter(is_request).cloned().collect())
}

/// Starts a run, and makes its first request if that is due at time zero. If statements interleave,
/// makes all requests. Uses the default requests if `requests` is empty, unless the run is about given logs.
pub fn under_way(setup: Setup, mut requests: Vec<Rule>) -> Timeline {
    let (interleaves, at_once) = (setup.open().interleaves(), Trigger::At(Span::ZERO));
    if requests.is_empty() && setup.settings.logs().is_empty() {
        if interleaves {
            return all_at_once(setup);
        }
        let instruction = Instruction::Do(Action::Command(0));
        requests.push(Rule { trigger: at_once, instruction, lasts: None, line: 1 });
    }
    let is_due = requests.iter().any(|request| request.trigger == at_once);
    let steps = if interleaves { requests.len() as u32 } else { is_due.into() };
    let mut run = Timeline::new(setup, requests);
    // Playing cannot fail, because each rule yields a step.
    let _ = run.play(Until::Steps(steps));
    run
}

/// Returns the step of a branch's last fault, booking, answer or refusal. Later steps only clean up.
pub fn last_decisive_step(run: &Timeline) -> usize {
    let last = run.index().news().iter().rfind(|(_, news)| *news >= News::Fault);
    last.map_or(0, |(step, _)| *step as usize)
}

/// Returns a run's setup and its list of faults and requests. Playback does not change them, so
/// they serve as a cache key.
pub fn course(run: &Timeline) -> (Setup, Vec<Interference>) {
    (run.setup().clone(), interference::list(run, run.len()))
}

/// Plays a run to its end and goes back, so that its whole timeline can be drawn. SQL is left to the user's turns.
pub fn played_ahead(mut run: Timeline) -> Timeline {
    if !run.world().interleaves() {
        let start = run.position();
        run.play_out_within(MOST_PLAYED);
        run.seek(start);
    }
    run
}
