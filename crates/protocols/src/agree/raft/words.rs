use faultline_arenas::agree;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "The replicas elect a leader. It puts all deposits into one order, and a deposit counts when a majority has it.",
    "副本选出一位领导者，由它给所有存款排定顺序；一笔存款写入多数副本后才算数。",
);

pub(super) const SWITCHES: [Switch; 10] =
    [VOTE, PRE_VOTE, UP_TO_DATE_CHECK, COMMIT, NO_OP, READS, MEMBERSHIP, JOIN, SESSIONS, SNAPSHOTS];

pub(super) const VOTE: Switch = Switch {
    name: "vote",
    title: Text::new("The vote", "选票"),
    gloss: Text::new(
        "A replica has one vote a term, and has to remember it.",
        "每个副本在一个任期内只有一票，必须记住投给了谁。",
    ),
    values: &[
        choice(
            "on-disk",
            Text::new("on disk", "落盘"),
            Text::new("It is on disk before the candidate hears of it.", "先落盘，再响应候选者。"),
        ),
        mistake(
            "in-memory",
            Text::new("in memory", "只在内存"),
            Text::new(
                "A replica that restarts votes again, and a term can have two leaders.",
                "副本重启后会再次投票，一个任期可能出现两位领导者。",
            ),
        ),
    ],
};

pub(super) const PRE_VOTE: Switch = Switch {
    name: "pre-vote",
    title: Text::new("Ask before an election", "选举前先询问"),
    gloss: Text::new(
        "A replica that hears no leader may be the only one: perhaps just its own link is down.",
        "副本收不到领导者的消息，也许只是它自己的网络断了。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开启"),
            Text::new(
                "It begins a new term only if a majority would vote for it.",
                "多数副本愿意投票给它，它才开始新的任期。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关闭"),
            Text::new(
                "It begins one term after the other. Back online, its higher term unseats a good leader.",
                "它不断开始新的任期；网络恢复后，更高的任期会把正常的领导者赶下台。",
            ),
        ),
    ],
};

pub(super) const UP_TO_DATE_CHECK: Switch = Switch {
    name: "up-to-date-check",
    title: Text::new("Compare logs before voting", "投票前比较日志"),
    gloss: Text::new(
        "A leader’s log replaces the logs of the others, so it must not lack a deposit that counts.",
        "领导者的日志会取代其他副本的日志，所以它不能缺少已经算数的存款。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开启"),
            Text::new(
                "Nobody votes for a candidate whose log is behind its own.",
                "候选者的日志比自己旧，就不投票。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关闭"),
            Text::new(
                "A replica that missed a deposit can become the leader, and deletes it everywhere.",
                "漏掉存款的副本可能当选，并在所有副本上删除这笔存款。",
            ),
        ),
    ],
};

pub(super) const COMMIT: Switch = Switch {
    name: "commit",
    title: Text::new("When an entry counts", "日志条目何时提交"),
    gloss: Text::new(
        "A new leader finds entries of earlier leaders in its log, and copies them to the others.",
        "新领导者的日志里有前任留下的条目，它会把这些条目复制给其他副本。",
    ),
    values: &[
        choice(
            "own-term",
            Text::new("with one of the leader’s own term", "随本任期的条目一起提交"),
            Text::new(
                "An older entry counts once a majority has a newer one of the current leader after it.",
                "只有当后面的本任期条目写入多数副本时，旧条目才算提交。",
            ),
        ),
        mistake(
            "older-terms-by-count",
            Text::new("as soon as a majority has it", "写入多数副本即提交"),
            Text::new(
                "A replica whose log ends with a later term can still win, and overwrites it.",
                "日志末尾任期更新的副本仍可能当选，并覆盖它。",
            ),
        ),
    ],
};

pub(super) const NO_OP: Switch = Switch {
    name: "no-op",
    title: Text::new("A new leader’s no-op", "新领导者的空操作"),
    gloss: Text::new(
        "Older entries commit only with one of the leader’s own term.",
        "旧条目只能随本任期的条目一起提交。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开启"),
            Text::new(
                "The leader appends an empty entry at once.",
                "领导者一上任就追加一条空日志。",
            ),
        ),
        choice(
            "off",
            Text::new("off", "关闭"),
            Text::new(
                "Older entries, and reads, wait for the next deposit.",
                "旧条目和读请求都要等到下一笔存款。",
            ),
        ),
    ],
};

pub(super) const READS: Switch = Switch {
    name: "reads",
    title: Text::new("Reading the balance", "读取余额"),
    gloss: Text::new(
        "A leader that was cut off does not know that there is another one.",
        "与外界隔绝的领导者并不知道已经有了新的领导者。",
    ),
    values: &[
        choice(
            "read-index",
            Text::new("ask a majority first", "先向多数派确认"),
            Text::new(
                "The leader answers after a majority has confirmed that it still leads.",
                "多数副本确认它仍是领导者之后，才响应。",
            ),
        ),
        choice(
            "lease",
            Text::new("by lease", "租约内直接响应"),
            Text::new(
                "The leader answers at once while a majority keeps to it. That fails if clocks run at different rates.",
                "多数副本仍认它为领导者期间，立即响应。前提是各台机器的时钟走得一样快。",
            ),
        ),
        mistake(
            "leader-alone",
            Text::new("the leader alone", "领导者直接响应"),
            Text::new(
                "It answers at once, with an old balance if another leader has taken over.",
                "立即响应；如果已有新领导者，返回的就是旧余额。",
            ),
        ),
    ],
};

pub(super) const MEMBERSHIP: Switch = Switch {
    name: "membership",
    title: Text::new("Members", "成员变更"),
    gloss: Text::new(
        "Of four or five replicas, the leader can remove one that has been silent for half a second.",
        "有四个或五个副本时，领导者可以移除一个静默超过半秒的副本。",
    ),
    values: &[
        choice(
            "fixed",
            Text::new("never change", "固定不变"),
            Text::new("Nobody is removed.", "不移除任何副本。"),
        ),
        choice(
            "after-own-commit",
            Text::new("change once the leader has committed an entry", "领导者提交过条目后才变更"),
            Text::new(
                "A majority of the old members then knows of this leader, and votes for no older log.",
                "这时旧成员的多数已经知道这位领导者，不会再投票给更旧的日志。",
            ),
        ),
        mistake(
            "before-own-commit",
            Text::new("change at once", "立即变更"),
            Text::new(
                "Two leaders can remove different replicas, and each has a majority of the rest.",
                "两位领导者可能各移除一个不同的副本，并各自拥有剩余副本的多数。",
            ),
        ),
    ],
};

pub(super) const JOIN: Switch = Switch {
    name: "join",
    title: Text::new("A new replica counts", "新副本何时计入多数"),
    gloss: Text::new(
        "A replica that joins has an empty log. Perhaps nobody can even reach it.",
        "新加入的副本日志是空的，甚至可能根本连不上。",
    ),
    values: &[
        choice(
            "caught-up",
            Text::new("once it has the log", "追上日志之后"),
            Text::new(
                "The leader copies its log to it first, and gives up if that takes too long.",
                "领导者先把日志复制给它；如果耗时太长，就放弃添加。",
            ),
        ),
        mistake(
            "at-once",
            Text::new("at once", "立即"),
            Text::new(
                "A majority may need a replica that never answers. Then one crash stops the ledger.",
                "多数派可能要靠一个从不响应的副本凑数，这时再崩溃一个副本，账本就停摆了。",
            ),
        ),
    ],
};

pub(super) const SESSIONS: Switch = Switch {
    name: "sessions",
    title: Text::new("Sessions", "会话"),
    gloss: Text::new(
        "A customer who has no answer asks again, though the deposit may be done.",
        "用户收不到结果就会重试，而存款可能早已完成。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开启"),
            Text::new(
                "The ledger knows each deposit by its number, and credits it once.",
                "账本按编号识别每笔存款，只入账一次。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关闭"),
            Text::new("Every request is credited.", "每次请求都会入账。"),
        ),
    ],
};

pub(super) const SNAPSHOTS: Switch = Switch {
    name: "snapshots",
    title: Text::new("Snapshots", "快照"),
    gloss: Text::new(
        "A log that only grows fills the disk. A snapshot of the ledger can replace its first entries.",
        "日志只增不减，迟早写满磁盘。可以用账本的快照取代开头的日志。",
    ),
    values: &[
        choice(
            "off",
            Text::new("off", "关闭"),
            Text::new("Every replica keeps its whole log.", "每个副本都保留全部日志。"),
        ),
        choice(
            "with-sessions",
            Text::new("ledger and sessions", "账本和会话"),
            Text::new(
                "A replica takes a snapshot every two entries. Whoever missed one of them is sent the snapshot.",
                "每提交两条日志，副本就做一次快照；缺少这些日志的副本会直接收到快照。",
            ),
        ),
        mistake(
            "without-sessions",
            Text::new("the ledger alone", "只有账本"),
            Text::new(
                "After a restart, the replica does not know which deposits are done, and may credit one again.",
                "副本重启后不知道哪些存款已经完成，可能重复入账。",
            ),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 6] = {
    let [replicas, deposits, deposit_at, ask_again] = agree::QUANTITIES;
    let replicas = Quantity { range: Range::Count { default: 3, least: 3, most: 7 }, ..replicas };
    [replicas, deposits, deposit_at, ask_again, TRANSFERS, JOINS]
};

pub(super) const TRANSFERS: Quantity = Quantity {
    name: "transfers",
    title: Text::new("Leadership transfers", "移交领导权"),
    gloss: Text::new(
        "How often you can ask for another leader: first for replica-b, then for replica-c.",
        "可以要求更换领导者的次数：第一次换成 replica-b，第二次换成 replica-c。",
    ),
    range: Range::Count { default: 0, least: 0, most: 2 },
};

pub(super) const JOINS: Quantity = Quantity {
    name: "joins",
    title: Text::new("Replicas that join", "后来加入的副本"),
    gloss: Text::new(
        "With 1, the last replica begins outside the cluster. It joins when you ask for it.",
        "设为 1 时，最后一个副本起初不在集群里，你提出请求后才加入。",
    ),
    range: Range::Count { default: 0, least: 0, most: 1 },
};
