//! Explains a broken law.

use super::{Explanation, NumberedSentence};
use crate::engine::Timeline;
use crate::engine::why::Account;
use crate::key_moments::KeyMoment;
use crate::sorted;
use crate::words::{Lang, why};

impl Explanation {
    /// Words the causes that `account` has found.
    pub fn of_account(run: &Timeline, account: &Account, lang: Lang) -> Explanation {
        let mut steps: Vec<usize> = account.links.iter().map(|link| link.step as usize).collect();
        let moments = steps.iter().filter_map(|step| KeyMoment::at(run, *step));
        let tell = |moment: KeyMoment| NumberedSentence {
            step: moment.step,
            kind: moment.kind,
            text: moment.sentence(run, lang),
        };
        let sentences = moments.map(tell).collect();
        let arrivals = steps.iter().flat_map(|step| run.index().arrivals_between(*step, *step));
        let messages: Vec<usize> = arrivals.map(|(_, number)| *number as usize).collect();
        steps.extend(messages.iter().map(|number| run.index().messages()[*number].sent as usize));
        sorted::sort(&mut steps);
        steps.dedup();
        let headline = why::heading(lang, account);
        Explanation { headline, has_cause: false, sentences, steps, messages }
    }
}
