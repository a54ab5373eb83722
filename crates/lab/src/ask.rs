//! The page's requests for sheets, and the laboratory's answers.

use faultline_arenas::program::Language;
use faultline_engine::Script;
use faultline_engine::words::Lang;
use serde::{Deserialize, Serialize};

use super::sheet::{Sheet, StepRef};
use crate::json;

/// A command that starts a job or controls the current job.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    /// Send the current sheet again, with this request's language and field values.
    #[default]
    Refresh,
    /// Pause the job, or resume it.
    Pause,
    /// Stop the job and report what it has found.
    Stop,
    /// Drop the job.
    Leave,
    /// Check the run's calls and answers against a model.
    History,
    /// List the experiments.
    Experiments,
    /// Measure the experiment of this name.
    Experiment(String),
    /// Ask for the bounds of a search.
    Form(Goal),
    /// Search within the bounds of the form.
    Search(Goal),
    /// Search for one fault that breaks any law.
    BreakAny,
    /// Try random runs with many faults, drawn from this seed.
    Random(u32),
    /// Find the fewest faults that break the law of this name.
    Par(String),
    /// Try every order of the run's SQL, for each engine and isolation level.
    Grid,
    /// The same, but the `never` queries decide alone.
    GridByRules,
}

/// The result that the user wants from a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Goal {
    Break,
    Prove,
}

impl Command {
    /// Returns whether the command replaces the current job.
    pub fn begins_job(&self) -> bool {
        !matches!(self, Command::Refresh | Command::Pause | Command::Stop | Command::Leave)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shown {
    /// The run's title on the page.
    pub title: String,
    /// The script of the whole run.
    pub script: String,
    /// The run's current step.
    pub step: u32,
}

impl Shown {
    /// Returns the language of the user's own program, if the run has one.
    pub(crate) fn program_language(&self) -> Option<Language> {
        Script::parse(&self.script).ok()?.setup.entry.knobs.language()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ask {
    /// The request's number, which its answers repeat.
    pub number: u32,
    pub lang: Lang,
    pub command: Command,
    /// The name and value of each field that changed since the last request.
    pub values: Vec<(String, String)>,
    /// The runs to work on. Empty for commands that control the current job.
    pub runs: Vec<Shown>,
}

/// A request as it is sent to the worker.
#[derive(Serialize, Deserialize)]
struct Envelope<A> {
    /// Whether static/lab.js has to load the Python interpreter first.
    needs_python: bool,
    /// Whether static/lab.js has to load the SQL parser first.
    needs_sql: bool,
    ask: A,
}

impl Ask {
    pub fn write(&self) -> String {
        let languages: Vec<_> = self.runs.iter().filter_map(Shown::program_language).collect();
        let needs_python = languages.contains(&Language::Python);
        let needs_sql = languages.contains(&Language::Sql);
        json::write(&Envelope { needs_python, needs_sql, ask: self })
    }

    pub fn read(text: &str) -> Option<Ask> {
        json::read(text).map(|Envelope { ask, .. }| ask)
    }
}

/// The answer to an [`Ask`], which is sent again as its job goes on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    pub number: u32,
    /// The run and step that the page should open immediately.
    pub visit: Option<StepRef>,
    /// The fewest faults that win a challenge.
    pub par: Option<u32>,
    pub sheet: Sheet,
    /// Whether the job has ended or was stopped.
    pub is_done: bool,
}

impl Report {
    pub(crate) fn write(&self) -> String {
        json::write(self)
    }

    #[cfg(test)]
    pub(crate) fn read(text: &str) -> Option<Report> {
        json::read(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_asked_arrives() {
        let run = Shown { title: "1: 锁".into(), script: "run lock/none\n".into(), step: 7 };
        let ask = Ask {
            number: 3,
            lang: Lang::Zh,
            command: Command::Par("an_order_is_charged_once".into()),
            values: vec![("faults".into(), "2".into())],
            runs: vec![run.clone(), run],
        };
        assert_eq!(Ask::read(&ask.write()), Some(ask));
    }

    #[test]
    fn only_a_run_with_a_program_needs_python() {
        let own = faultline_engine::own_code::program::script_of("def pay(order):\n    pass\n");
        for (script, needs_python) in
            [(own, true), ("run lock/python\n".into(), true), ("run lock/none\n".into(), false)]
        {
            let runs = vec![Shown { title: "\nprogram\n".into(), script, step: 0 }];
            let ask =
                Ask { number: 1, lang: Lang::En, command: Command::History, values: vec![], runs };
            let sent: serde_json::Value = json::read(&ask.write()).unwrap();
            assert_eq!(sent["needs_python"], needs_python);
        }
    }

    #[test]
    fn what_is_answered_arrives() {
        let opens = StepRef { run: 1, step: 30 };
        let sheet = crate::specimen::everything();
        let answer = Report { number: 4, visit: Some(opens), par: Some(1), sheet, is_done: true };
        let text = answer.write();
        assert_eq!(Report::read(&text), Some(answer));
        for cut in (0..text.len()).filter(|at| text.is_char_boundary(*at)) {
            assert_eq!(Report::read(&text[..cut]), None, "cut at {cut}");
        }
    }
}
