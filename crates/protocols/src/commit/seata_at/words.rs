use faultline_arenas::commit::WORKLOAD;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "Every bank commits its part at once, and keeps the row as it was before. A global lock keeps others from \
     changing the row until the transfer is settled.",
    "每家银行立即在本地提交，并保留修改前的数据。转账有结果之前，全局锁不让别人修改这一行。",
);

pub(super) const QUANTITIES: [Quantity; 6] = {
    let [banks, transfers, funds, ask_again] = WORKLOAD;
    [GLOBAL_TIMEOUT, BOB_SPENDS, banks, transfers, funds, ask_again]
};

pub(super) const GLOBAL_TIMEOUT: Quantity = Quantity {
    name: "global-timeout",
    title: Text::new("Global time-out", "全局事务超时"),
    gloss: Text::new(
        "How long the coordinator waits for the banks before it undoes the transfer.",
        "协调者等待各家银行多久，超时就回滚这笔转账。",
    ),
    range: Range::Time { default: Span::s(60), least: Span::ms(100), most: Span::s(600) },
};

pub(super) const BOB_SPENDS: Quantity = Quantity {
    name: "bob-spends",
    title: Text::new("Bob spends", "bob 花掉的金额"),
    gloss: Text::new(
        "How much of the 100.00 another program takes out again. After a part, the row matches neither image.",
        "收到的 100.00 里，有多少被另一个程序花掉。只花一部分时，数据与前后镜像都不一致。",
    ),
    range: Range::Count { default: 100, least: 1, most: 100 },
};

pub(super) const SWITCHES: [Switch; 1] = [OTHER_WRITES];

pub(super) const OTHER_WRITES: Switch = Switch {
    name: "other-writes",
    title: Text::new("Other payments", "其他写入"),
    gloss: Text::new(
        "Bob spends what he gets. Whether the program that does it asks for the global lock.",
        "bob 会花掉收到的钱。执行这笔支出的程序是否先申请全局锁。",
    ),
    values: &[
        choice(
            "global-lock",
            Text::new("ask for the lock", "申请全局锁"),
            Text::new(
                "They go through once the transfer is settled. In Seata they fail meanwhile, and you must retry.",
                "转账有结果之后，支出才能成功。在 Seata 中，这期间的支出会报错，需要自己重试。",
            ),
        ),
        mistake(
            "plain",
            Text::new("do not ask", "不申请"),
            Text::new(
                "A rollback after that either finds nothing to undo, or fails and keeps its locks.",
                "之后如果要回滚，要么误以为无需回滚，要么回滚失败、全局锁不释放。",
            ),
        ),
    ],
};
