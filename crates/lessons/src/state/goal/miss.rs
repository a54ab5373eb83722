//! How a failed attempt differs from the run without a fault, and from a winning run.

use faultline_arenas::card::Machine;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{MessageLine, News, Timeline};
use faultline_kernel::{Action, InFlight};

use super::FaultGoal;
use crate::state::own_try::{Effects, NO_CHANGE};

const NOT_NEEDED: Text =
    Text::new("That machine had nothing left to do.", "那台机器已经没有事要做了。");
const SETTLED: Text = Text::new("By then, the result was settled.", "那时结果已经定了。");
const REPLACED: Text =
    Text::new("A later message took the place of the lost one.", "后来的消息顶替了丢失的那条。");
const ANSWERS: Text = Text::new("This time, {} tells {}: “{}”.", "这一次，{} 给 {} 的答复是“{}”。");

impl FaultGoal {
    /// Says why the fault of a finished attempt has changed little.
    pub(super) fn remark_on(&self, run: &Timeline, effects: &Effects) -> Option<Text> {
        let (before, action) = *self.fault.added_in(run).first()?;
        let calm = self.fault.without.index();
        let is_done = |node| (before + 1..=calm.len()).all(|step| calm.node(step) != Some(node));
        let is_settled = |run: &Timeline| {
            let last = run.index().news().iter().rfind(|(_, news)| *news == News::Money);
            last.is_some_and(|(step, _)| *step as usize <= before)
        };
        match action {
            Action::Command(_) | Action::Fire { .. } | Action::Deliver(_) => None,
            Action::Pause(node) | Action::Crash { node, .. } if is_done(node) => Some(NOT_NEEDED),
            _ if is_settled(run) && is_settled(&self.fault.without) => Some(SETTLED),
            Action::Drop(at) if sent_on(run, at) > sent_on(&self.fault.without, at) => {
                Some(REPLACED)
            }
            _ => (effects.are_none() && run.index().messages().len() <= calm.messages().len())
                .then_some(NO_CHANGE),
        }
    }

    /// Quotes the first reply of a bank or a database that occurs neither in the solution nor, if the goal has a fault,
    /// in the run without it.
    pub fn new_answer(&self, run: &Timeline, lang: Lang) -> Option<String> {
        let mut known = answers(&self.solution, lang);
        if !self.is_order() {
            known.extend(answers(&self.fault.without, lang));
        }
        let is_new = |(_, text): &(_, String)| known.iter().all(|(_, other)| other != text);
        let (line, text) = answers(run, lang).into_iter().find(is_new)?;
        let names = narrate::spoken_names(lang, run.world());
        Some(fill(
            ANSWERS.say(lang),
            &[&names[line.from.index()], &names[line.to.index()], &run.renamed(text)],
        ))
    }
}

/// Counts a run's messages on the wire of `at`.
fn sent_on(run: &Timeline, at: InFlight) -> usize {
    run.index().messages().iter().filter(|line| (line.from, line.to) == (at.from, at.to)).count()
}

/// Lists the replies of the machines that keep the money, each with its label.
fn answers(run: &Timeline, lang: Lang) -> Vec<(MessageLine, String)> {
    let (index, machines) = (run.index(), run.world().machines());
    let replies = index.messages().iter().filter(|line| {
        matches!(machines[line.from.index()], Machine::Bank | Machine::Database)
            && index.arrival(line.sent as usize).is_some_and(|request| request.from == line.to)
    });
    let labelled = replies.filter_map(|line| {
        let record = run.record(line.sent as usize)?;
        Some((*line, narrate::phrase(lang, &record.sent.get(usize::from(line.nth_send?))?.short)))
    });
    labelled.collect()
}
