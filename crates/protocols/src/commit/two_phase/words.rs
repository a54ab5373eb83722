use faultline_arenas::settings::{Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "The coordinator asks every bank for its vote. Only when all have voted YES does it tell them to commit.",
    "协调者先让每家银行投票；全票赞成后，才通知它们提交。",
);

pub(super) const SWITCHES: [Switch; 6] =
    [PRESUME, DECISION_LOG, REFUSAL_LOG, PREPARE_LOG, IN_DOUBT, AUDIT_READS];

pub(super) const PRESUME: Switch = Switch {
    name: "presume",
    title: Text::new("Presumption", "推定结果"),
    gloss: Text::new(
        "What the coordinator answers about a transaction that it does not know. Banks need not \
         force that outcome to disk, or acknowledge it.",
        "协调者被问到没有记录的事务时如何响应。对于这种结果，银行不必强制落盘，也不必确认。",
    ),
    values: &[
        choice(
            "abort",
            Text::new("abort", "回滚"),
            Text::new(
                "Presumed abort: aborts cost least. Most databases do this.",
                "推定回滚：回滚的代价最小。多数数据库采用这种方式。",
            ),
        ),
        choice(
            "nothing",
            Text::new("nothing", "无"),
            Text::new(
                "Presumed nothing: both outcomes are forced to disk and acknowledged. The \
                 answer is still abort.",
                "不作推定：两种结果都要强制落盘并确认；没有记录时，仍返回回滚。",
            ),
        ),
        choice(
            "commit",
            Text::new("commit", "提交"),
            Text::new(
                "Presumed commit: commits cost least. Before it asks for votes, the coordinator \
                 forces a record of that to disk.",
                "推定提交：提交的代价最小。协调者在收集投票之前，要先写一条日志并强制落盘。",
            ),
        ),
    ],
};

pub(super) const DECISION_LOG: Switch = Switch {
    name: "decision-log",
    title: Text::new("Decision on disk", "决定落盘"),
    gloss: Text::new(
        "Whether the coordinator’s decision is on disk before any bank hears it.",
        "协调者的决定，是否先落盘再通知银行。",
    ),
    values: &[
        choice(
            "forced",
            Text::new("first", "先落盘"),
            Text::new(
                "After a crash the coordinator still knows what it decided.",
                "协调者崩溃重启后，仍然知道自己的决定。",
            ),
        ),
        mistake(
            "lazy",
            Text::new("some time later", "稍后落盘"),
            Text::new(
                "A crash can lose the decision after one bank has acted on it.",
                "一家银行已经照做之后，决定还可能因崩溃而丢失。",
            ),
        ),
    ],
};

pub(super) const REFUSAL_LOG: Switch = Switch {
    name: "refusal-log",
    title: Text::new("Refusal on disk", "拒绝落盘"),
    gloss: Text::new(
        "Whether an abort is on disk before the customer hears “declined”. Presumed abort spares the banks \
         that write, and it is tempting to spare the coordinator, too.",
        "回滚的结果，是否先落盘，再向用户返回“已拒绝”。推定回滚省去了银行的这次落盘，于是协调者也容易跟着省掉。",
    ),
    values: &[
        choice(
            "forced",
            Text::new("first", "先落盘"),
            Text::new(
                "After a crash the coordinator still knows what it told the customer.",
                "协调者崩溃重启后，仍然知道自己给用户返回了什么。",
            ),
        ),
        mistake(
            "lazy",
            Text::new("some time later", "稍后落盘"),
            Text::new(
                "A crash can lose the answer. If the request comes again, the declined transfer is done.",
                "响应可能因崩溃而丢失。同一请求再次到达时，已经拒绝的转账又会执行。",
            ),
        ),
    ],
};

pub(super) const PREPARE_LOG: Switch = Switch {
    name: "prepare-log",
    title: Text::new("Promise on disk", "承诺落盘"),
    gloss: Text::new(
        "Whether a bank’s promise is on disk before it votes.",
        "银行的承诺，是否先落盘再投票。",
    ),
    values: &[
        choice(
            "forced",
            Text::new("first", "先落盘"),
            Text::new(
                "After a crash the bank still knows what it promised.",
                "银行崩溃重启后，仍然记得自己的承诺。",
            ),
        ),
        mistake(
            "lazy",
            Text::new("some time later", "稍后落盘"),
            Text::new(
                "A crash can lose a promise that the others rely on.",
                "别人已经信赖的承诺，可能因崩溃而丢失。",
            ),
        ),
    ],
};

pub(super) const IN_DOUBT: Switch = Switch {
    name: "in-doubt",
    title: Text::new("A bank in doubt", "银行未决时"),
    gloss: Text::new(
        "What a bank does that has promised, and does not hear what was decided.",
        "银行作出承诺后迟迟得不到决定时怎么办。",
    ),
    values: &[
        choice(
            "ask-others",
            Text::new("asks the others", "询问其他银行"),
            Text::new(
                "Another bank may know the decision. If all are in doubt, nobody helps.",
                "其他银行也许知道决定。如果大家都未决，就无人能帮。",
            ),
        ),
        choice(
            "wait",
            Text::new("asks the coordinator", "只问协调者"),
            Text::new(
                "The account stays locked until the coordinator is back.",
                "协调者恢复之前，账户一直被锁定。",
            ),
        ),
        mistake(
            "decide-alone",
            Text::new("decides alone", "自行决定"),
            Text::new(
                "It aborts, to unlock the account. The others may have committed.",
                "它回滚转账以解锁账户，而其他银行可能已经提交。",
            ),
        ),
    ],
};

pub(super) const AUDIT_READS: Switch = Switch {
    name: "audit-reads",
    title: Text::new("The auditor’s reads", "审计员的读取方式"),
    gloss: Text::new(
        "How the auditor reads the balances that it adds up.",
        "审计员汇总之前，用什么方式读取各家银行的余额。",
    ),
    values: &[
        choice(
            "locking",
            Text::new("with locks", "加锁读"),
            Text::new(
                "Two-phase locking: it waits for each account’s lock, and keeps all until it has read the last.",
                "两阶段锁：每个账户都要等到锁才读，全部读完再释放。",
            ),
        ),
        mistake(
            "plain",
            Text::new("without locks", "普通读"),
            Text::new(
                "Each bank answers at once with its committed balance. One may have committed a transfer, and another not yet.",
                "各银行立即返回已提交的余额。同一笔转账，可能一家已经提交，另一家还没有。",
            ),
        ),
        mistake(
            "snapshot",
            Text::new("a snapshot at each bank", "各银行各取快照"),
            Text::new(
                "Each snapshot is consistent in itself, but one may contain a transfer that another lacks.",
                "每个快照自身是一致的，但同一笔转账可能只出现在其中一个里。",
            ),
        ),
    ],
};
