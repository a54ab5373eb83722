use faultline_kernel::Span;
use faultline_kernel::text::Text;

use crate::Notes;
use crate::commit::WORKLOAD;
use crate::entry::notes;
use crate::settings::{Quantity, Range, Switch, choice, mistake};

pub(super) const GLOSS: Text = Text::new(
    "Every bank commits its part at once, and keeps the row as it was before. A global lock keeps others from \
     changing the row until the transfer is settled.",
    "每家银行立即在本地提交，并保留修改前的数据。转账有结果之前，全局锁不让别人修改这一行。",
);

pub(super) const QUANTITIES: [Quantity; 5] = {
    let [banks, transfers, funds, ask_again] = WORKLOAD;
    [GLOBAL_TIMEOUT, banks, transfers, funds, ask_again]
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
                "If the transfer is undone after that, the row looks as if nothing had to be undone.",
                "之后如果转账要回滚，这一行看上去就像不需要回滚一样。",
            ),
        ),
    ],
};

pub(crate) const NOTES: Notes = notes!("commit/seata_at");
