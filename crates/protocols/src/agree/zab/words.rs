use faultline_arenas::settings::{Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "The replicas follow a leader. Before it takes deposits, it makes sure that a majority has all earlier ones.",
    "副本跟随一位领导者。它先确保多数副本已有先前的全部存款，然后才接受新的存款。",
);

pub(super) const SWITCHES: [Switch; 2] = [SYNCHRONISE, READS];

pub(super) const SYNCHRONISE: Switch = Switch {
    name: "synchronise",
    title: Text::new("A new leader begins", "新领导者何时开始工作"),
    gloss: Text::new(
        "A replica may have missed deposits under the old leader.",
        "在前任领导者期间，有的副本可能漏掉了存款。",
    ),
    values: &[
        choice(
            "on",
            Text::new("when a majority has its history", "多数副本同步历史之后"),
            Text::new(
                "A majority takes over the leader’s history first. Only then does it accept deposits.",
                "多数副本先采用领导者的历史，之后它才接受存款。",
            ),
        ),
        mistake(
            "off",
            Text::new("at once", "立即开始"),
            Text::new(
                "A replica that missed a deposit puts the next one in its place.",
                "漏掉存款的副本会把下一笔存款写在它的位置上。",
            ),
        ),
    ],
};

pub(super) const READS: Switch = Switch {
    name: "reads",
    title: Text::new("Reading the balance", "读取余额"),
    gloss: Text::new(
        "A replica can be behind the others, and does not know it.",
        "副本可能落后于其他副本，而自己并不知道。",
    ),
    values: &[
        choice(
            "quorum",
            Text::new("confirmed by a majority", "由多数副本确认"),
            Text::new(
                "The read takes its place among the deposits. In ZooKeeper: write something, then read.",
                "读取操作和存款一起排序。在 ZooKeeper 里，相当于先写一次，再读。",
            ),
        ),
        mistake(
            "sync",
            Text::new("after a sync", "先执行 sync"),
            Text::new(
                "ZooKeeper’s sync asks the leader, which asks nobody. It may have been replaced without knowing.",
                "ZooKeeper 的 sync 只问领导者，领导者不再向别人确认。它可能已被取代，自己却不知道。",
            ),
        ),
        mistake(
            "local",
            Text::new("from any replica", "任意副本直接响应"),
            Text::new(
                "This is how ZooKeeper reads by default. It is fast, and the balance can be old.",
                "ZooKeeper 默认这样读取：速度快，但余额可能是旧的。",
            ),
        ),
    ],
};
