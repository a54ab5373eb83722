use faultline_arenas::settings::{Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "Two-phase commit on several coordinators. If one dies, another finds out what was decided, and finishes.",
    "由多个协调者共同完成的两阶段提交。其中一个崩溃后，另一个能查明决定并完成转账。",
);

pub(super) const SWITCHES: [Switch; 1] = [ACCEPTORS];

pub(super) const ACCEPTORS: Switch = Switch {
    name: "acceptors",
    title: Text::new("Coordinators", "协调者数量"),
    gloss: Text::new(
        "How many coordinators there are. Each is an acceptor of Paxos, and can become the leader. \
         Progress needs a majority of them.",
        "协调者的数量。每个协调者都是 Paxos 的接受者，也都能成为领导者。多数节点正常，转账才能推进。",
    ),
    values: &[
        choice("3", Text::new("three", "三个"), Text::new("One may die.", "允许一个崩溃。")),
        mistake(
            "1",
            Text::new("one", "一个"),
            Text::new(
                "This is two-phase commit. If the only one dies, banks in doubt wait for ever.",
                "这就是两阶段提交。唯一的协调者一旦崩溃，未决的银行就会一直等下去。",
            ),
        ),
        choice("5", Text::new("five", "五个"), Text::new("Two may die.", "允许两个崩溃。")),
    ],
};
