//! Runs as scripts and links.

use faultline_engine::link::{self, End, LinkError};
use faultline_engine::script::{Found, Halt, MOST_BYTES, Performance, Script, ScriptError, Unmet};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{MoveError, PlayError, Timeline};
use faultline_lessons::Lesson;

use super::run::Run;
use super::run_link::{follow_suffix, split_suffix};
use super::say;

const LINK_DIFFERS: Text = Text::new(
    "This run ends differently than when the link was made: this version of Faultline plays it differently.",
    "此运行的结果与生成链接时不同：当前版本的 Faultline 行为有变化。",
);

/// A mistake in a script.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trouble {
    pub line: usize,
    pub column: usize,
    /// What is wrong, and what to write instead.
    pub what: String,
}

/// Returns the run's script up to the current step.
pub fn text(run: &Timeline) -> String {
    Script::of(run, "").to_string()
}

/// Returns the script of the whole current branch.
pub fn whole(run: &Timeline) -> String {
    Script::new(run.setup().clone(), run.rules().to_vec(), run.moves(run.len())).to_string()
}

/// Returns the script and the `End` of `run`. An unchanged run gives its original script, with
/// comments. Any other run gives a generated script up to the current step.
pub fn shared(run: &Run) -> (String, End) {
    shared_at(run, &run.look())
}

/// Returns what [`shared`] would if `run` stood where its copy `now` stands.
pub(super) fn shared_at(run: &Run, now: &Timeline) -> (String, End) {
    as_written(run, now).unwrap_or_else(|| {
        let mut script = Script::of(now, "");
        if let Some(own) = run.script() {
            script.title = own.script.title.clone();
            script.task.text = own.script.task.text.clone();
        }
        (script.to_string(), End::of(now))
    })
}

/// Returns the user's own script and its `End`, if it leads to `now` or is an unchanged lesson.
pub(super) fn as_written(run: &Run, now: &Timeline) -> Option<(String, End)> {
    let own = run.script()?;
    let is_lesson = run.lesson_state().is_some_and(|lesson_state| lesson_state.is_on_its_way());
    let written = own.script.play().timeline;
    // A restored run's origin does not know whether the run was changed before the reload.
    let is_as_written = run.origin.is_some() && text(&written) == text(now);
    (is_lesson || is_as_written).then(|| (own.source.to_string(), End::of(&written)))
}

/// Reads a script without running it.
pub fn read(lang: Lang, text: &str) -> Result<Lesson, Vec<Trouble>> {
    Lesson::new("", text.to_owned()).map_err(|errors| {
        let trouble = |error: &ScriptError| Trouble {
            line: error.line as usize,
            column: error.columns.start as usize,
            what: mistake(lang, error),
        };
        errors.0.iter().map(trouble).collect::<Vec<_>>()
    })
}

/// Runs a script. Returns the run and the expectations that were not met, or every mistake.
pub fn open(lang: Lang, text: &str) -> Result<(Run, Vec<Unmet>), Vec<Trouble>> {
    let lesson = read(lang, text)?;
    let Performance { mut timeline, error, .. } = lesson.script.play();
    let opened = match error {
        None => {
            let mut unmet = judge(&mut timeline, &lesson.script);
            for later in lesson.later_runs().iter().filter(|run| !run.expectations.is_empty()) {
                unmet.append(&mut judge(&mut later.play().timeline, later));
            }
            Run::of_script(lesson, timeline).map(|run| (run, unmet))
        }
        Some(halt) => Err(halt),
    };
    opened.map_err(|halt| {
        let what = why_halted(lang, text, &halt);
        vec![Trouble { line: halt.line.max(1) as usize, column: 1, what }]
    })
}

/// Explains why a script halts, using the node names of the run that halts.
fn why_halted(lang: Lang, text: &str, halt: &Halt) -> String {
    let Ok(lesson) = read(lang, text) else { return String::new() };
    let later = lesson.later_runs();
    let halted = later.iter().find(|run| run.moves.iter().any(|step| step.line == halt.line));
    let mut halt = halt.clone();
    // Adding a stop to a generated script makes its last step count too high.
    if halt.why == MoveError::Play(PlayError::StandsStill) {
        halt.instead = vec!["play until quiet".into()];
    }
    narrate::halt(lang, &halted.unwrap_or(&lesson.script).setup.open().names(), &halt)
}

fn mistake(lang: Lang, error: &ScriptError) -> String {
    narrate::script_error(lang, &error.kind)
}

/// Returns the unmet expectations. A script without moves is played to its end for the check, and then rewound.
fn judge(timeline: &mut Timeline, script: &Script) -> Vec<Unmet> {
    let begins = script.moves.is_empty();
    if begins {
        crate::player::run::to_end(timeline);
    }
    let mut unmet = script.unmet(timeline);
    // Ignore the fingerprint, which is expected to differ after an edit.
    unmet.retain(|one| !matches!(one.found, Found::Fingerprint(_)));
    if begins {
        timeline.seek(0);
    }
    unmet
}

/// Packs a run's [`text`] and its end into an address fragment, using `deflated` if the browser
/// could compress the text. Returns `None` if the run is too large for a link.
pub fn link(text: &str, deflated: Option<Vec<u8>>, end: &End) -> Option<String> {
    if text.len() > MOST_BYTES {
        return None;
    }
    let deflated = deflated.unwrap_or_else(|| link::stored(text));
    link::pack_deflated(&deflated, end).ok()
}

/// Returns a link with all steps of `run`. The link is not compressed, because browsers compress only asynchronously.
pub(crate) fn played_link(run: &Run) -> Option<String> {
    let (text, end) = shared(&run.copy_at_last_step());
    link(&text, None, &end)
}

pub enum Linked {
    /// A run, and a warning if it differs from the one that was shared.
    Run(Box<Run>, Option<String>),
    /// A script with mistakes, and the first of them.
    Text(String, String),
}

/// Opens a link, or what can be read of it.
pub fn open_link(lang: Lang, fragment: &str) -> Result<Linked, String> {
    let (packed, suffix) = split_suffix(fragment);
    let shared = link::unpack(packed).map_err(|error| narrate::link_error(lang, &error))?;
    let lesson = match Lesson::new("", shared.text.clone()) {
        Ok(lesson) => lesson,
        Err(errors) => {
            let say = |first: &ScriptError| {
                let location = (first.line, first.columns.start);
                say::placed(lang, location, &mistake(lang, first))
            };
            let first = errors.0.first().map(say);
            return Ok(Linked::Text(shared.text, first.unwrap_or_default()));
        }
    };
    let halted =
        |halt: &Halt| say::placed(lang, (halt.line, 1), &why_halted(lang, &shared.text, halt));
    let Performance { timeline, error, .. } = lesson.script.play();
    let differs = shared.end.differs_from(&timeline);
    let differs = differs.then(|| LINK_DIFFERS.say(lang).to_owned());
    let (mut run, trouble) = match error {
        Some(halt) => (Run::new(timeline), Some(halted(&halt))),
        None => match Run::of_script(lesson, timeline) {
            Ok(run) => (run, differs),
            Err(halt) => return Ok(Linked::Text(shared.text.clone(), halted(&halt))),
        },
    };
    let is_cut_off = follow_suffix(&mut run, suffix).is_none();
    let cut_off = is_cut_off.then(|| narrate::link_error(lang, &LinkError::Truncated));
    Ok(Linked::Run(Box::new(run), trouble.or(cut_off)))
}

#[cfg(test)]
mod tests {
    use faultline_engine::{Instruction, Until};
    use faultline_kernel::{Action, NodeId, Span};

    use super::*;
    use crate::player::opening;

    fn played() -> Timeline {
        let mut run = opening::first();
        run.play(Until::Steps(5)).unwrap();
        run.give(Span::ZERO, &Instruction::Do(Action::Pause(NodeId(2))), Some(Span::s(3))).unwrap();
        run.play(Until::Steps(9)).unwrap();
        run
    }

    #[test]
    fn a_run_comes_back_from_its_text_and_from_its_link() {
        let run = played();
        let (again, _) = open(Lang::En, &text(&run)).unwrap();
        assert_eq!(again.look().fingerprint(), run.fingerprint());
        assert_eq!(again.look().position(), run.position());
        match open_link(Lang::En, &link(&text(&run), None, &End::of(&run)).unwrap()).unwrap() {
            Linked::Run(again, None) => {
                assert_eq!(again.look().fingerprint(), run.fingerprint());
            }
            _ => panic!("the very run"),
        }
    }

    #[test]
    fn a_mistake_has_its_place() {
        let troubles = open(Lang::En, "run lock/none\nat 0s paus worker-a\n").err().unwrap();
        assert_eq!(troubles[0].line, 2);
        assert!(open_link(Lang::En, "nonsense").is_err());
        let run = played();
        let broken = link::pack("run lock/none\nat 0s paus worker-a\n", &End::of(&run)).unwrap();
        assert!(matches!(open_link(Lang::En, &broken), Ok(Linked::Text(..))));
        let other = link::pack("run lock/none\nat 0s submit order 42\n", &End::of(&run)).unwrap();
        assert!(matches!(open_link(Lang::En, &other), Ok(Linked::Run(_, Some(_)))));
    }
}
