//! The texts that only Multi-Paxos uses. Those that it shares with Paxos and Raft are in `agree::words`.

use faultline_arenas::settings::{Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "A leader gives each deposit a numbered slot, and the replicas agree on every slot by Paxos.",
    "领导者为每笔存款分配一个编号的槽位，各副本用 Paxos 就每个槽位达成共识。",
);

pub(super) const SWITCHES: [Switch; 1] = [HOLES];

pub(super) const HOLES: Switch = Switch {
    name: "holes",
    title: Text::new("Holes in a new leader’s log", "新领导者日志中的空洞"),
    gloss: Text::new(
        "A new leader may know what was decided for slot 2, but not for slot 1.",
        "新领导者可能知道槽位 2 的决定，却不知道槽位 1 的决定。",
    ),
    values: &[
        choice(
            "filled",
            Text::new("filled", "补齐"),
            Text::new(
                "It asks a majority about slot 1, and proposes again what it finds there, or a no-op.",
                "它向多数派询问槽位 1，把查到的内容重新提议一遍；查不到，就提议一个空操作。",
            ),
        ),
        mistake(
            "skipped",
            Text::new("skipped", "跳过"),
            Text::new(
                "It takes slot 1 for empty, though the others may have credited a deposit there.",
                "它把槽位 1 当作空的，而其他副本可能已经按这个槽位把存款入账。",
            ),
        ),
    ],
};
