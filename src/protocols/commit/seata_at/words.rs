use crate::protocols::Notes;
use crate::protocols::settings::{Switch, choice, mistake};
use crate::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "Every bank commits its part at once, and keeps the row as it was before. A global lock keeps others from \
     changing the row until the transfer is settled.",
    "每家银行立即在本地提交，并保留修改前的数据。转账有结果之前，全局锁不让别人修改这一行。",
);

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
            Text::new("They wait until the transfer is settled.", "转账有结果之前，支出一直等待。"),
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

pub const NOTES: Notes = Notes {
    limits: &[Text::new(
        "In Seata’s AT mode, the coordinator is a server of its own, and a bank asks for the global lock 30 times, \
         here 3 times. If a row is like neither of its images, Seata leaves it to a person; here nobody writes so.",
        "Seata AT 模式的协调者（TC）是独立的服务器；银行会申请 30 次全局锁，这里只申请 3 次。如果数据与前后镜像都不\
         一致，Seata 会交给人工处理；这里没有这样的写入。",
    )],
    glossary: &[(
        Text::new("Global lock", "全局锁"),
        Text::new(
            "In Seata, the coordinator’s note that a row belongs to a transfer. It binds only those who ask for it.",
            "在 Seata 中，由协调者登记某一行属于哪笔转账。只有主动申请的程序才受它约束。",
        ),
    )],
};
