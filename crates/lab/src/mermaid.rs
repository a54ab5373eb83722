//! Writes a run as Mermaid for the page's export, so that the page need not carry the code.

use serde::{Deserialize, Serialize};

use crate::ask::{Ask, Command, Shown};
use crate::json;
use crate::message::Topic;
use crate::protocols::program::Language;
use crate::runner::replay;
use crate::words::{Lang, narrate};

/// A request for the diagram of a run.
#[derive(Serialize, Deserialize)]
pub struct MermaidAsk {
    topic: Topic,
    /// Whether static/lab.js has to load the Python interpreter first.
    needs_python: bool,
    /// Whether it has to load the SQL parser first.
    needs_sql: bool,
    lang: Lang,
    run: Shown,
}

impl MermaidAsk {
    pub fn new(lang: Lang, run: Shown) -> MermaidAsk {
        let language = run.program_language();
        MermaidAsk {
            topic: Topic::Mermaid,
            needs_python: language == Some(Language::Python),
            needs_sql: language == Some(Language::Sql),
            lang,
            run,
        }
    }

    /// Converts the request of an older page, which asks for an experiment named `mermaid`.
    pub(crate) fn from_experiment(ask: &Ask) -> Option<MermaidAsk> {
        matches!(&ask.command, Command::Experiment(name) if name == "mermaid")
            .then(|| MermaidAsk::new(ask.lang, ask.runs.first().cloned().unwrap_or_default()))
    }

    pub fn write(&self) -> String {
        json::write(self)
    }

    /// Returns the diagram, or an empty text if the run cannot be replayed.
    pub(crate) fn diagram(&self) -> String {
        let Some(mut run) = replay(&self.run.script) else { return String::new() };
        run.seek(self.run.step as usize);
        narrate::mermaid(self.lang, &run, &self.run.title)
    }
}
