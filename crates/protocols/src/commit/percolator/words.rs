use faultline_arenas::commit::words::PAYERS;
use faultline_arenas::settings::{Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "The service locks a row at every bank, then commits the first row, which decides for all. If \
     it dies, whoever meets one of its locks asks that row.",
    "转账服务先锁定各家银行的行，再提交第一行，整笔转账的结果由此确定。如果服务崩溃，之后遇到锁的人到第一行查看结果。",
);

pub(super) const SWITCHES: [Switch; 4] = [CLEANUP, LOCK_ORDER, READS, PAYERS];

pub(super) const CLEANUP: Switch = Switch {
    name: "cleanup",
    title: Text::new("Abandoned lock", "遗留的锁"),
    gloss: Text::new(
        "What a client does when it meets a lock that somebody has left behind.",
        "客户端遇到别人遗留的锁时怎么办。",
    ),
    values: &[
        choice(
            "ask-primary",
            Text::new("asks the primary", "查看主锁"),
            Text::new(
                "If the primary lock was committed, the row is rolled forward, otherwise back.",
                "主锁已提交就前滚这一行，否则回滚。",
            ),
        ),
        mistake(
            "roll-back",
            Text::new("rolls back", "直接回滚"),
            Text::new(
                "If the transaction had committed, half of it is lost.",
                "如果事务其实已经提交，就会丢掉一半。",
            ),
        ),
    ],
};

pub(super) const LOCK_ORDER: Switch = Switch {
    name: "lock-order",
    title: Text::new("Order of locks", "加锁顺序"),
    gloss: Text::new(
        "Which row a transaction locks first. If it finds a row locked, it gives up, and the customer asks again.",
        "事务先锁哪一行。遇到已被锁住的行，它就放弃，由用户重试。",
    ),
    values: &[
        choice(
            "same-for-all",
            Text::new("the same for all", "所有事务都一样"),
            Text::new(
                "Of two transactions that overlap, the first to lock a row can lock the others, too.",
                "两个事务重叠时，先锁到第一行的，也能锁到其余的行。",
            ),
        ),
        mistake(
            "payer-first",
            Text::new("the payer’s row first", "先锁付款人的行"),
            Text::new(
                "If alice and bob pay each other, each transaction has what the other one needs, and both give up.",
                "alice 和 bob 互相付款时，两个事务各占一行，又都需要对方那一行，于是双双放弃。",
            ),
        ),
    ],
};

pub(super) const READS: Switch = Switch {
    name: "reads",
    title: Text::new("Rows only read", "只读的行"),
    gloss: Text::new(
        "A transaction locks the rows that it changes. What it decides by can be in other rows, too.",
        "事务会锁住它修改的行。但它据以判断的数据，也可能在别的行里。",
    ),
    values: &[
        choice(
            "for-update",
            Text::new("locked, too", "也加锁"),
            Text::new(
                "SELECT … FOR UPDATE: of two transactions that read the same row, one meets a conflict and tries again.",
                "即 SELECT … FOR UPDATE：两个事务读了同一行，其中一个会遇到冲突并重试。",
            ),
        ),
        mistake(
            "plain",
            Text::new("not locked", "不加锁"),
            Text::new(
                "Write skew: with a shared limit, alice and bob each pay from their own account, and overdraw it together.",
                "写偏斜：共用额度时，alice 和 bob 各从自己的账户付款，合起来就透支了。",
            ),
        ),
    ],
};
