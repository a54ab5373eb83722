//! The last caption of a run, which sums it up.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_kernel::Action;

use super::cluster;
use crate::player::run::Run;

const OVER: Text = Text::new("The run is over after {}. {}.", "运行结束，历时 {}。{}。");

/// Summarises a run that is at its end. Returns `None` where the step's own caption says more: in a
/// lesson, at a fault or the damage, and while a request or node is still waiting. Also returns
/// `None` for a cluster, which never ends.
pub(crate) fn summary(lang: Lang, run: &Run) -> Option<String> {
    if run.lesson_state().is_some() {
        return None;
    }
    let run = run.look();
    let is_over = run.position() == run.len() && run.is_quiet() && !run.is_unsettled();
    if !is_over || !cluster::members(&run).is_empty() {
        return None;
    }
    let broken = run.broken();
    let tells_damage =
        broken.iter().any(|(law, step)| law.is_of_the_end || *step as usize == run.len());
    let last = run.branch().log().last()?.step.action;
    if tells_damage
        || !matches!(last, Action::Deliver(_) | Action::Fire { .. })
        || !run.left_paused().is_empty()
    {
        return None;
    }
    let (outcome, _) = narrate::news_of_run(lang, &run, broken.iter().map(|(law, _)| *law));
    Some(fill(OVER.say(lang), &[narrate::span(lang, run.now()), outcome]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_last_caption_sums_up_a_double_charge() {
        let script = "run lock/none\nat 0s submit order 42\nplay 4 steps\npause worker-a 40s\nplay until quiet\n";
        let mut run = Run::new(faultline_lab::runner::replay(script).unwrap());
        assert!(summary(Lang::En, &run).unwrap().ends_with(". Order 42 charged twice."));
        run.change(|timeline| timeline.seek(timeline.len() - 1));
        assert_eq!(summary(Lang::En, &run), None);
    }
}
