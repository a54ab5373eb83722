//! Explains a long run in a worker. An explanation replays its run many times, which would freeze the page.

use std::rc::Rc;

use faultline_arenas::ledger::Law;
use faultline_engine::Timeline;
use faultline_engine::words::Lang;
use faultline_lab::Shown;
use faultline_lab::run_text::RunTextAsk;
use faultline_pictures::explanation::Explanation;
use yew::prelude::*;

use crate::player::scripts;
use crate::widgets::{busy, worker};

/// The most steps of a run that the page explains itself. Below that, starting a worker would take longer.
const LONGEST_ON_PAGE: usize = 250;

pub fn is_long(run: &Timeline) -> bool {
    run.len() > LONGEST_ON_PAGE
}

/// Describes a run and its playhead for a worker.
pub fn shown(run: &Timeline) -> Shown {
    Shown { title: String::new(), script: scripts::whole(run), step: run.position() as u32 }
}

/// Asks a worker for [`Explanation::of_run`], and passes it to `then`. If no worker answers, the page does the work.
#[inline(never)]
pub(super) fn explain(
    run: &Timeline,
    law: Option<Law>,
    lang: Lang,
    then: Callback<Rc<Explanation>>,
) {
    let (ask, run) =
        (RunTextAsk::why(lang, shown(run), law.map_or("", |law| law.name)), run.clone());
    busy::spawn(async move {
        let answer =
            worker::text_of(&ask).await.and_then(|text| RunTextAsk::read_explanation(&text));
        then.emit(Rc::new(answer.unwrap_or_else(|| Explanation::of_run(&run, law, lang))));
    });
}
