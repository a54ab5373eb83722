//! Plays the same faults under another setup.

use super::cue::play_up_to;
use super::interference::{self, Interference, Timing};
use super::timeline::Timeline;
use crate::catalog::Setup;
use crate::kernel::{Refusal, Span};

/// The last stretch ends here: a run that goes on for longer goes round in circles.
const MOST_STEPS_AT_ONCE: u32 = 5_000;

/// An instruction by hand that the new run refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lapse {
    pub step: usize,
    pub why: Refusal,
}

/// Runs another setup with the rules of `old`, and with what was done by hand at the same times.
pub fn replay(old: &Timeline, setup: Setup) -> (Timeline, Vec<Lapse>) {
    replay_lasting(old, setup, |_, lasts| lasts)
}

/// The same, but what ends by itself may last for another time. `lasting` gets its place in
/// [`what_if::faults`](super::what_if::faults), and how long it lasted.
pub(super) fn replay_lasting(
    old: &Timeline,
    setup: Setup,
    lasting: impl Fn(usize, Span) -> Span,
) -> (Timeline, Vec<Lapse>) {
    let mut list: Vec<_> =
        interference::list(old, old.len()).into_iter().flat_map(Interference::split).collect();
    for (place, one) in list.iter_mut().filter(|it| it.lasts.is_some()).enumerate() {
        one.lasts = one.lasts.map(|lasts| lasting(place, lasts));
    }
    let (mut new, lapses) = interference::play(old, &list, setup, Timing::ByClock);
    catch_up(&mut new, old);
    (new, lapses)
}

/// Plays `new` for as long as `old` lasts, and goes to the time at which `old` stands.
pub(crate) fn catch_up(new: &mut Timeline, old: &Timeline) {
    play_up_to(new, old.index().time(old.len()), MOST_STEPS_AT_ONCE);
    new.seek(new.index().first_after(old.now()) - 1);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog;
    use crate::engine::{Anchor, Instruction, Rule, Trigger, Until};
    use crate::kernel::{Action, NodeId};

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
