//! Says what a run's result leaves open: a fault that did not happen, or a machine that has not woken yet.

use faultline_kernel::text::fill;

use super::{interference, list};
use crate::words::{Lang, Text};
use crate::{RunFault, Timeline};

const MISSING: Text = Text::new("fault did not happen here: {}", "故障在这里没有发生：{}");
const ONE_PAUSED: Text = Text::new("{} is still paused", "{} 仍处于暂停状态");
const MANY_PAUSED: Text = Text::new("{} are still paused", "{} 仍处于暂停状态");

/// Names the faults of `old` that have no counterpart in `new`, its finished replay under another setup.
pub fn missing_faults(lang: Lang, old: &Timeline, new: &Timeline) -> Option<String> {
    let missing = RunFault::missing(old, new);
    let names: Vec<_> = missing.iter().map(|fault| interference(lang, old, &fault.made)).collect();
    (!names.is_empty()).then(|| fill(MISSING.say(lang), &[list(lang, &names)]))
}

/// Names the machines that a run leaves paused.
pub fn still_paused(lang: Lang, run: &Timeline) -> Option<String> {
    let names = super::spoken_names(lang, run.world());
    let paused: Vec<_> = run.left_paused().iter().map(|node| names[node.index()].clone()).collect();
    let text = if paused.len() == 1 { ONE_PAUSED } else { MANY_PAUSED };
    (!paused.is_empty()).then(|| fill(text.say(lang), &[list(lang, &paused)]))
}
