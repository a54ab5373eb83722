//! The runs that one machine cannot tell from the user's, as the page asks for them and gets them.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use faultline_arenas::program::Language;
use faultline_engine::explain::alike::Alike;
use faultline_engine::words::Lang;
use faultline_engine::words::narrate::alike as words;
use faultline_engine::{Script, Timeline};
use faultline_kernel::NodeId;
use serde::{Deserialize, Serialize};

use crate::ask::Shown;
use crate::message::Topic;
use crate::{json, runner};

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
    /// The machine's name in scripts.
    node: String,
}

impl AlikeAsk {
    pub fn new(number: u32, lang: Lang, run: Shown, node: NodeId) -> AlikeAsk {
        let setup = Script::parse(&run.script).ok().map(|script| script.setup);
        let language = setup.as_ref().and_then(|setup| setup.entry.knobs.language());
        let name = setup.and_then(|setup| setup.open().names().into_iter().nth(node.index()));
        AlikeAsk {
            topic: Topic::Alike,
            needs_python: language == Some(Language::Python),
            needs_sql: language == Some(Language::Sql),
            number,
            lang,
            run,
            node: name.unwrap_or_default(),
        }
    }

    /// Writes the request that stops the search.
    pub fn nothing() -> String {
        AlikeAsk::new(0, Lang::En, Shown::default(), NodeId(0)).write()
    }

    pub fn write(&self) -> String {
        json::write(self)
    }
}

/// The sentence above a run's figure.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Caption {
    /// The fault, such as "At step 7, the coordinator crashed."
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

/// The work on a request: first the runs that look alike, then those that were just ruled out.
#[derive(Default)]
pub(crate) struct AlikeTask {
    job: Option<(Timeline, NodeId, Lang)>,
    report: AlikeReport,
    has_runs: bool,
}

impl AlikeTask {
    /// Begins the work. Returns the final report at once if the run cannot be replayed.
    pub(crate) fn ask(&mut self, ask: &AlikeAsk) -> Option<String> {
        let job = runner::replay(&ask.run.script).and_then(|mut run| {
            run.seek(ask.run.step as usize);
            let node = run.world().names().iter().position(|name| *name == ask.node)?;
            Some((run, NodeId(node as u8), ask.lang))
        });
        let (number, is_done) = (ask.number, job.is_none());
        let report = AlikeReport { topic: Topic::Alike, number, is_done, ..AlikeReport::default() };
        *self = AlikeTask { job, report, has_runs: false };
        (is_done && number > 0).then(|| json::write(&self.report))
    }

    pub(crate) fn is_busy(&self) -> bool {
        self.job.is_some()
    }

    /// Makes the next of the two searches, and returns the report so far.
    pub(crate) fn work(&mut self) -> Option<String> {
        let (run, machine, lang) = self.job.as_ref()?;
        let caption = |(fault, fact)| Caption { fault, fact };
        if self.has_runs {
            if let Some(before) = Alike::ruled_out(run, *machine) {
                let say = |other| {
                    let struck = caption(words::other_caption(*lang, &before, other));
                    (struck, words::ruled_out_by(*lang, run, other))
                };
                self.report.ruled_out = before.others.iter().map(say).collect();
            }
            (self.job, self.report.is_done) = (None, true);
        } else {
            let alike = Alike::find(run, *machine);
            let others = alike.others.iter().map(|other| OtherRun {
                caption: caption(words::other_caption(*lang, &alike, other)),
                script: Script::of(&other.run.until(other.run.len()), "").to_string(),
                step: other.run.position() as u32,
            });
            self.report.others = others.collect();
            self.report.own = caption(words::own_caption(*lang, &alike));
            self.report.differs_later = alike.differs_later();
            self.report.tried = words::tried(*lang, &alike);
            self.has_runs = true;
        }
        Some(json::write(&self.report))
    }
}
