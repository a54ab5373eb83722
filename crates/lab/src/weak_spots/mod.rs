//! Paints a map of weak spots, one run at a time: in the worker for the page, or at once for the command line.

mod fix_rows;
mod map;
mod marks;
mod painter;
pub mod words;

use faultline_arenas::program::Language;
use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::{SpotFault, SpotPlan};
use faultline_engine::script::{FixableScript, Script};
use faultline_engine::words::Lang;
use faultline_lessons::mistakes::spot_plan;
use serde::{Deserialize, Serialize};

use crate::fix::Declarations;
use crate::message::Topic;
use crate::{json, runner};
pub use fix_rows::{FixEffect, FixWindow};
pub use map::{Exposure, MapRow, SpotMap, SpotWindow};
pub use marks::SpotMark;
pub use painter::SpotPainter;

/// A request for a map. It replaces the previous request.
#[derive(Default, Serialize, Deserialize)]
pub struct SpotsAsk {
    topic: Topic,
    number: u32,
    /// Whether static/lab.js has to load the interpreter or the parser first.
    needs_python: bool,
    needs_sql: bool,
    lang: Lang,
    script: String,
    /// The script that has the fixes; may be empty.
    lesson: String,
    fault: String,
    steps: (usize, usize),
    declarations: Declarations,
}

impl SpotsAsk {
    /// Writes the request for `plan`, which was made from `run` and `lesson`. Its reports carry `number`.
    pub fn map(
        number: u32,
        lang: Lang,
        (run, lesson): (&Timeline, &str),
        plan: &SpotPlan,
    ) -> String {
        let setups = || plan.fixes.iter().map(|fix| &fix.setup).chain([run.setup()]);
        let needs = |language| setups().any(|setup| setup.entry.knobs.language() == Some(language));
        json::write(&SpotsAsk {
            topic: Topic::Spots,
            number,
            needs_python: needs(Language::Python),
            needs_sql: needs(Language::Sql),
            lang,
            script: Script::new(run.setup().clone(), run.rules().to_vec(), run.moves(run.len()))
                .to_string(),
            lesson: lesson.into(),
            fault: plan.fault.to_string(),
            steps: plan.steps.clone().into_inner(),
            declarations: Declarations::of(&[run.setup(), plan.unfixed()]),
        })
    }

    /// Writes the request to stop.
    pub fn nothing() -> String {
        json::write(&SpotsAsk { topic: Topic::Spots, ..SpotsAsk::default() })
    }

    pub(crate) fn painter(&self) -> Option<SpotPainter> {
        let (run, fault) = (
            runner::replay(&self.script)?,
            SpotFault::parse(&self.fault, SpotFault::USUAL_LENGTH)?,
        );
        self.declarations.load();
        let plan = spot_plan(&run, Some(fault), FixableScript::parse(&self.lesson).ok().as_ref());
        let plan = SpotPlan { steps: self.steps.0..=self.steps.1, ..plan };
        let mut painter = SpotPainter::new(plan, self.lang);
        painter.declarations = self.declarations.clone();
        painter.number = self.number;
        Some(painter)
    }

    /// Writes the report that there will be no map.
    pub(crate) fn refusal(&self) -> String {
        json::write(&SpotsReport { topic: Topic::Spots, number: self.number, news: None })
    }
}

#[derive(Clone, Serialize, Deserialize)]
pub struct SpotsReport {
    topic: Topic,
    pub number: u32,
    /// The map with only the marks added since the last report, or `None` if the run could not be played.
    pub news: Option<SpotMap>,
}
