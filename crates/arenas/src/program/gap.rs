//! A gap: something that a program needs and that is not simulated. The call is never answered, so the program cannot
//! catch it. It breaks `every_line_is_simulated`, which every search adds to its laws, so no search
//! calls such a program safe.

use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

use crate::ledger::{Claim, Claimed, Fact, Law};

const GAP: Claimed = Claimed::Breaks(0);

impl Law {
    /// A user's program reaches no line that cannot be simulated. After such a line, the run proves nothing.
    pub const EVERY_LINE_IS_SIMULATED: Law = Law {
        name: "every_line_is_simulated",
        title: Text::new("Every line is simulated", "每一行都能模拟"),
        sentence: Text::new(
            "The program meets nothing that is not simulated. After such a line, the run says nothing about the real program.",
            "程序没有遇到无法模拟的操作。一旦遇到，之后的结果就不能代表真实的程序。",
        ),
        breach: Text::new("line not simulated", "有一行无法模拟"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let is_broken = GAP.among(&score.claims).next().is_some();
            vec![Fact::new(0u8, is_broken, is_broken)]
        },
    };
}

/// Returns the claim of a node that has met a gap.
pub fn claim(node: NodeId) -> Claim {
    Claim { lane: node, kind: GAP, whose: node }
}
