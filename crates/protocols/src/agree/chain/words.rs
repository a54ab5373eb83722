use faultline_arenas::settings::{Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const PRIMARY_BACKUP: Text = Text::new(
    "The primary keeps the ledger, and a backup copies it. If the primary is silent, the backup takes over. \
     Without a witness, that can end in split brain.",
    "主节点保管账本，备节点保存一份拷贝。主节点没有响应时，由备节点接管。没有见证节点时，可能出现脑裂。",
);

pub(super) const CHAIN: Text = Text::new(
    "Deposits come in at the head of a chain and are passed on. What has reached the tail counts, and only the tail answers.",
    "存款从链头进入，依次向后传递；到达链尾才算数，也只有链尾负责响应。",
);

pub(super) const OF_PRIMARY: [Switch; 3] = [REPLICATE, FAILOVER, LEASE];

pub(super) const REPLICATE: Switch = Switch {
    name: "replicate",
    title: Text::new("Copying to the backup", "复制到备节点"),
    gloss: Text::new(
        "If the primary dies, only what the backup has is left.",
        "主节点一旦崩溃，只剩下备节点已有的数据。",
    ),
    values: &[
        choice(
            "before-answer",
            Text::new("before the answer", "先复制，再响应"),
            Text::new(
                "The customer hears of a deposit when the backup has it on disk.",
                "备节点落盘之后，才通知用户存款成功。",
            ),
        ),
        mistake(
            "after-answer",
            Text::new("after the answer", "先响应，再复制"),
            Text::new(
                "The answer is faster. If the primary dies just then, the deposit is lost.",
                "响应更快；但主节点若恰好在此时崩溃，存款就会丢失。",
            ),
        ),
    ],
};

pub(super) const FAILOVER: Switch = Switch {
    name: "failover",
    title: Text::new("Who decides on a failover", "由谁决定故障切换"),
    gloss: Text::new(
        "A primary that is silent may be dead, or only cut off.",
        "主节点没有响应，可能是崩溃，也可能只是网络中断。",
    ),
    values: &[
        choice(
            "by-witness",
            Text::new("a witness", "见证节点"),
            Text::new(
                "The primary shows a balance only while it holds a lease from the witness. The backup takes over once \
                 that has expired.",
                "主节点只在持有见证节点的租约时才响应余额查询；租约到期之后，备节点才接管。",
            ),
        ),
        mistake(
            "by-time-out",
            Text::new("each by itself, after a time-out", "各自按超时判断"),
            Text::new(
                "If the link between them is cut, both are primary.",
                "两者之间的网络一断，就会出现两个主节点。",
            ),
        ),
    ],
};

pub(super) const LEASE: Switch = Switch {
    name: "lease",
    title: Text::new("The primary’s lease", "主节点的租约"),
    gloss: Text::new(
        "A primary that was cut off does not know that the backup has taken over.",
        "与外界隔绝的主节点，并不知道备节点已经接管。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开启"),
            Text::new(
                "Without a lease from the witness it shows no balance.",
                "没有见证节点的租约，它就不响应余额查询。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关闭"),
            Text::new(
                "It goes on answering, with the balance that it had.",
                "它继续响应，用的是当时的余额。",
            ),
        ),
    ],
};

pub(super) const OF_CHAIN: [Switch; 2] = [READS, TAIL_LEASE];

pub(super) const READS: Switch = Switch {
    name: "reads",
    title: Text::new("Reading the balance", "读取余额"),
    gloss: Text::new(
        "The tail is the first to know that a deposit counts. The others hear of it later.",
        "存款是否算数，链尾最先知道，其他副本稍后才得知。",
    ),
    values: &[
        choice(
            "tail",
            Text::new("at the tail", "只读链尾"),
            Text::new("The others pass the question on.", "其他副本把查询转给链尾。"),
        ),
        mistake(
            "any-node",
            Text::new("at any replica", "任意副本"),
            Text::new(
                "The load is shared, and some answers are old.",
                "读取压力得到分担，但有时返回的是旧余额。",
            ),
        ),
    ],
};

pub(super) const TAIL_LEASE: Switch = Switch {
    name: "tail-lease",
    title: Text::new("The tail’s lease", "链尾的租约"),
    gloss: Text::new(
        "A tail that was cut off does not know that the chain goes on without it.",
        "与外界隔绝的链尾，并不知道链已经撇开它继续。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开启"),
            Text::new(
                "The tail shows a balance only while it holds a lease from the master.",
                "链尾只在持有主控节点的租约时才响应余额查询。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关闭"),
            Text::new(
                "It goes on answering, with the balance that it had.",
                "它继续响应，用的是当时的余额。",
            ),
        ),
    ],
};
