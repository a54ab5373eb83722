//! The ledger's note on a fault that has not happened.

use faultline_engine::Timeline;
use faultline_engine::words::grid::in_line;
use faultline_engine::words::{Lang, Text};
use yew::prelude::*;

use crate::player::untested::Untested;

const NOT_TESTED: Text = Text::new("Not tested. ", "未测到。");

/// Names the first fault that can no longer happen. A fault that can still happen is named only if
/// the run looks finished.
pub(crate) fn note(lang: Lang, run: &Timeline, untested: &[Untested]) -> Html {
    let looks_finished = || {
        !run.is_empty()
            && run.position() == run.len()
            && run.broken().is_empty()
            && !run.is_unsettled()
    };
    let mut shown = untested.iter().find(|fault| fault.is_final);
    if shown.is_none() && !untested.is_empty() && looks_finished() {
        shown = untested.first();
    }
    html! {
        if let Some(fault) = shown {
            <p class="untested" role="note">
                <b>{ NOT_TESTED.say(lang) }</b>{ in_line(lang, fault.line as u32, fault.what.clone()) }
            </p>
        }
    }
}
