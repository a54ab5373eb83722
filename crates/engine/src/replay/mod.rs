//! Plays the same faults under another setup.

mod cue;
pub(crate) mod fault;
pub mod interference;
pub(super) mod renumber;
pub mod rerun;
pub(crate) mod script_fault;

use faultline_kernel::Refusal;

use self::cue::play_up_to;
use self::fault::RunFault;
use self::interference::{Interference, Timing};
use crate::catalog::Setup;
use crate::run::timeline::Timeline;

/// The maximum number of steps that a replay takes at its final instant. More would indicate an endless loop.
const MOST_STEPS_AT_ONCE: u32 = 5_000;

/// An instruction that could not be applied in the new run. `step` is its step in the old run, or 0 for a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lapse {
    pub step: usize,
    pub why: Refusal,
}

/// Replays `old` under another setup, with the same rules, and with the manual steps at the same times.
pub fn replay(old: &Timeline, setup: Setup) -> (Timeline, Vec<Lapse>) {
    let list = interference::list(old, old.len());
    let list: Vec<_> = list.into_iter().flat_map(Interference::split).collect();
    let (mut new, lapses) = interference::play(old, &list, setup, Timing::ByClock);
    play_up_to(&mut new, old.index().time(old.len()), MOST_STEPS_AT_ONCE);
    new.seek(new.index().first_after(old.now()) - 1);
    (new, lapses)
}

/// Replays the interferences in `list`, which come from `old`, under `setup`, and plays the run to its end.
pub fn played_out(old: &Timeline, list: &[Interference], setup: Setup) -> (Timeline, Vec<Lapse>) {
    let (mut new, lapses) = interference::play(old, list, setup, Timing::ByCue);
    new.play_out();
    (new, lapses)
}

/// Replays like [`played_out`], for at most `steps` after the last fault has ended.
pub fn played_within(
    old: &Timeline,
    list: &[Interference],
    setup: Setup,
    steps: usize,
) -> (Timeline, Vec<Lapse>) {
    let (mut new, lapses) = interference::play(old, list, setup, Timing::ByCue);
    new.play_out_within(steps);
    (new, lapses)
}

/// Replays a run after the user has changed its faults or its setup. If `old` was showing its result, the new run shows
/// the new result. Otherwise the new run is positioned at the same time, with its later steps already played. It is
/// left unfinished only if it has no faults or manual steps, has no result yet, and `old` was at its last step.
pub fn revised(old: &Timeline, list: &[Interference], setup: Setup) -> (Timeline, Vec<Lapse>) {
    if old.looks_decided() {
        let (mut new, lapses) = played_out(old, list, setup);
        let lapses = or_missing_faults(lapses, old, list, &new);
        new.seek(new.telling_step());
        return (new, lapses);
    }
    let (mut new, lapses) = interference::play(old, list, setup, Timing::ByCue);
    play_up_to(&mut new, old.index().time(old.len()), MOST_STEPS_AT_ONCE);
    if new.looks_decided()
        || old.position() < old.len()
        || !list.iter().all(Interference::is_routine)
    {
        new.play_out();
    }
    let lapses = or_missing_faults(lapses, old, list, &new);
    new.seek(new.index().first_after(old.now()) - 1);
    (new, lapses)
}

/// Returns `lapses` unless it is empty.
/// Otherwise returns a lapse for each fault in `list` that the new setup accepted, but that never took effect.
fn or_missing_faults(
    lapses: Vec<Lapse>,
    old: &Timeline,
    list: &[Interference],
    new: &Timeline,
) -> Vec<Lapse> {
    if !lapses.is_empty() || old.setup() == new.setup() {
        return lapses;
    }
    let missing =
        RunFault::missing(old, new).into_iter().filter(|fault| list.contains(&fault.made));
    missing.map(|fault| interference::missing(fault.step)).collect()
}

#[cfg(test)]
mod tests {
    use faultline_kernel::{Action, NodeId, Span};

    use super::*;
    use crate::{Anchor, Instruction, Rule, Trigger, Until, catalog};

    fn run() -> Timeline {
        let submit = Rule {
            trigger: Trigger::At(Span::ZERO),
            instruction: Instruction::Do(Action::Command(0)),
            lasts: None,
            line: 1,
        };
        Timeline::new(
            Setup::of(catalog::find("lock", "none").expect("it is in the catalog")),
            vec![submit],
        )
    }

    #[test]
    fn the_same_setup_replayed_is_the_same_run() {
        let mut old = run();
        let acquires = Anchor { node: NodeId(1), verb: "acquires", nth: 1 };
        old.play(Until::Happens(acquires)).unwrap();
        old.give(Span::ZERO, &Instruction::Do(Action::Pause(NodeId(1))), Some(Span::s(40)))
            .unwrap();
        old.play(Until::Quiet).unwrap();
        let (new, lapses) = replay(&old, old.setup().clone());
        assert_eq!(lapses, []);
        assert_eq!(new.fingerprint(), old.fingerprint());
    }

    #[test]
    fn what_no_longer_applies_is_told() {
        let mut old = run();
        old.play(Until::Steps(4)).unwrap();
        old.give(Span::ZERO, &Instruction::Do(Action::Pause(NodeId(4))), None).unwrap_err();
        old.give(Span::ZERO, &Instruction::Do(Action::Pause(NodeId(2))), None).unwrap();
        let (_, lapses) = replay(&old, old.setup().clone());
        assert_eq!(lapses, []);
    }

    #[test]
    fn in_another_arena_no_rule_waits_for_what_never_happens() {
        let rule = Rule {
            trigger: Trigger::When(Anchor { node: NodeId(1), verb: "acquires", nth: 1 }),
            instruction: Instruction::Do(Action::Pause(NodeId(1))),
            lasts: None,
            line: 1,
        };
        let old = Timeline::new(run().setup().clone(), vec![rule]);
        let queue = catalog::find("queue", "redis-list").expect("it is in the catalog");
        let (new, _) = replay(&old, old.setup().under(queue));
        assert_eq!(new.rules(), []);
    }
}
