//! The run that the page opens with.

use faultline_engine::catalog::{self, Setup};
use faultline_engine::{Anchor, Instruction, Rule, Timeline, Trigger};
use faultline_kernel::{Action, NodeId, Span};

/// The initially selected node: the worker that pauses.
pub(crate) const FIRST_SELECTED: NodeId = NodeId(1);

/// Returns a run in which an order is submitted and the worker that acquires its lock pauses.
pub fn first() -> Timeline {
    let submit = Rule {
        trigger: Trigger::At(Span::ZERO),
        instruction: Instruction::Do(Action::Command(0)),
        lasts: None,
        line: 1,
    };
    let acquires = Anchor { node: FIRST_SELECTED, verb: "acquires", nth: 1 };
    let pause = Rule {
        trigger: Trigger::When(acquires),
        instruction: Instruction::Do(Action::Pause(FIRST_SELECTED)),
        lasts: Some(Span::s(40)),
        line: 2,
    };
    let mut setup = Setup::of(catalog::find("lock", "redis").expect("it is in the list"));
    setup.settings.set("fencing", "off").expect("it has this switch");
    Timeline::new(setup, vec![submit, pause])
}
