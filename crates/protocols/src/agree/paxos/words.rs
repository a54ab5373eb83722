use faultline_arenas::settings::{Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "The replicas agree on one deposit. A proposer asks a majority what was accepted before, and goes on with that.",
    "多个副本就一笔存款达成共识。提议者先向多数派询问此前接受过什么，再沿用它。",
);

pub(super) const SWITCHES: [Switch; 2] = [PROMISE, BACK_OFF];

pub(super) const PROMISE: Switch = Switch {
    name: "promise",
    title: Text::new("The promise", "承诺"),
    gloss: Text::new(
        "An acceptor promises to ignore proposals with lower numbers.",
        "接受者承诺不再理会编号更小的提案。",
    ),
    values: &[
        choice(
            "on-disk",
            Text::new("on disk", "落盘"),
            Text::new("It is on disk before the proposer hears of it.", "先落盘，再响应提议者。"),
        ),
        mistake(
            "in-memory",
            Text::new("in memory", "只在内存"),
            Text::new(
                "An acceptor that restarts breaks its promise, and two deposits can be chosen.",
                "接受者重启后会违背承诺，可能选出两笔存款。",
            ),
        ),
    ],
};

pub(super) const BACK_OFF: Switch = Switch {
    name: "back-off",
    title: Text::new("A proposer that was overtaken", "提案被抢先之后"),
    gloss: Text::new(
        "It has to try again with a higher number, and then overtakes the other one.",
        "提议者必须用更大的编号重试，于是又抢在对方前面。",
    ),
    values: &[
        choice(
            "random",
            Text::new("waits for a random time", "随机等待"),
            Text::new("One of them has time to finish.", "其中一个有足够的时间完成。"),
        ),
        mistake(
            "off",
            Text::new("tries again at once", "立即重试"),
            Text::new(
                "Two proposers can overtake each other for ever, and nothing is chosen.",
                "两个提议者可能永远互相抢先，什么也选不出来。",
            ),
        ),
    ],
};
