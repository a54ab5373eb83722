//! The runs that one machine cannot tell from the user's, as the page asks for them and gets them.

use faultline_engine::words::Lang;
use faultline_protocols::program::Language;
use serde::{Deserialize, Serialize};

use crate::ask::Shown;
use crate::json;
use crate::message::Topic;

/// A request for the runs that look alike to a machine at the run's current step. It replaces the one before.
#[derive(Serialize, Deserialize)]
pub struct AlikeAsk {
    topic: Topic,
    /// Whether static/lab.js has to load the Python interpreter first.
    needs_python: bool,
    /// Whether static/lab.js has to load the SQL parser first.
    needs_sql: bool,
    number: u32,
    lang: Lang,
    run: Shown,
    node: u8,
}

impl AlikeAsk {
    pub fn new(number: u32, lang: Lang, run: Shown, node: faultline_kernel::NodeId) -> AlikeAsk {
        let language = run.program_language();
        AlikeAsk {
            topic: Topic::Alike,
            needs_python: language == Some(Language::Python),
            needs_sql: language == Some(Language::Sql),
            number,
            lang,
            run,
            node: node.0,
        }
    }

    /// Writes the request that stops the search.
    pub fn nothing() -> String {
        AlikeAsk::new(0, Lang::En, Shown::default(), faultline_kernel::NodeId(0)).write()
    }

    pub fn write(&self) -> String {
        json::write(self)
    }
}

/// The sentence above a run's figure.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Caption {
    /// The fault, such as "The coordinator has crashed."
    pub fault: String,
    /// The fact in which the run differs, such as "bank-south has credited Bob." It may be empty.
    pub fact: String,
}

/// A run that the machine cannot tell from the user's.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OtherRun {
    pub caption: Caption,
    pub script: String,
    /// The step that corresponds to the user's current step.
    pub step: u32,
}

/// The answer to an [`AlikeAsk`]. It is sent twice: with the runs, and then with those that are ruled out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlikeReport {
    pub topic: Topic,
    pub number: u32,
    /// The caption of the user's run.
    pub own: Caption,
    /// At most two runs, the one that differs most first.
    pub others: Vec<OtherRun>,
    /// Whether no fact differs yet. The one other run then ends differently, and its script goes on to that end.
    pub differs_later: bool,
    /// The runs that were offered at the machine's previous step, and that it has since told from the user's. Each comes
    /// with the sentence that says by what, such as "COMMIT rules this run out."
    pub ruled_out: Vec<(Caption, String)>,
    /// The sentence that says what was tried.
    pub tried: String,
    pub is_done: bool,
}
