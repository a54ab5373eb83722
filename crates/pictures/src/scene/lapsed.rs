//! Finds the messages of a run that a fault would prevent.

use faultline_engine::Timeline;
use faultline_kernel::Fate;

use super::plan::short_phrase;

/// The most messages of a run that are compared.
const MOST: usize = 600;

/// Lists the numbers of the messages of `plain` that are not sent in `struck`, or no longer arrive there.
/// Messages correspond if they say the same on the same wire, the first to the first.
pub fn lapsed_messages(plain: &Timeline, struck: &Timeline) -> Vec<u32> {
    let list = |run: &Timeline| -> Vec<_> {
        let messages = run.index().messages().iter().take(MOST).enumerate();
        messages
            .map(|(number, line)| {
                let is_lost = line.ended.is_some_and(|(_, fate)| fate != Fate::Handled);
                ((line.from, line.to, short_phrase(run, number)), is_lost)
            })
            .collect()
    };
    let (mut others, mut lapsed) = (list(struck), Vec::new());
    for (number, (message, was_lost)) in (0..).zip(list(plain)) {
        let same = others.iter().position(|(other, _)| *other == message);
        if same.is_none_or(|nth| others.remove(nth).1 && !was_lost) {
            lapsed.push(number);
        }
    }
    lapsed
}

#[cfg(test)]
mod tests {
    use faultline_engine::Script;

    use super::*;

    #[test]
    fn a_crashed_coordinator_sends_no_commit_and_its_prepare_still_happens() {
        let play = |fault: &str| {
            let script = format!("run commit/two-phase\nat 0s submit transfer 7\n{fault}play 1s");
            Script::parse(&script).unwrap().play().timeline
        };
        let (plain, struck) = (play(""), play("when bank-south promises crash transfers\n"));
        let lapsed = lapsed_messages(&plain, &struck);
        let has_lapsed = |name: &str| {
            lapsed.iter().any(|number| {
                let short = short_phrase(&plain, *number as usize).unwrap();
                faultline_engine::words::narrate::phrase(faultline_engine::words::Lang::En, &short)
                    == name
            })
        };
        assert!(has_lapsed("COMMIT") && has_lapsed("ACK") && has_lapsed("YES"));
        assert!(!has_lapsed("PREPARE"));
        assert_eq!(lapsed_messages(&plain, &plain), [0; 0]);
    }
}
