use faultline_arenas::commit::WORKLOAD;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "Every bank first reserves the amount, and leaves the account unlocked. If all can, the transfer is \
     confirmed, else the reservations are cancelled.",
    "每家银行先冻结金额，账户不加锁。全部冻结成功就 Confirm，否则 Cancel，解冻资金。",
);

pub(super) const SWITCHES: [Switch; 2] = [EMPTY_ROLLBACK, CONFIRM];

pub(super) const EMPTY_ROLLBACK: Switch = Switch {
    name: "empty-rollback",
    title: Text::new("Empty rollback", "空回滚"),
    gloss: Text::new(
        "What a bank does if Cancel arrives, but no Try has succeeded.",
        "银行没有成功执行 Try，却收到了 Cancel 时怎么处理。",
    ),
    values: &[
        choice(
            "recorded",
            Text::new("recorded", "记录"),
            Text::new(
                "The fence log remembers the Cancel, so a late Try is refused.",
                "在 fence 表中记下这次 Cancel，迟到的 Try 会被拒绝。",
            ),
        ),
        mistake(
            "ignored",
            Text::new("ignored", "忽略"),
            Text::new(
                "A late Try hangs: it reserves money that nobody will release.",
                "迟到的 Try 会造成悬挂：冻结的金额再也没有人释放。",
            ),
        ),
        mistake(
            "refunded",
            Text::new("refunded", "照常退款"),
            Text::new(
                "Cancel gives back money that no Try has taken.",
                "Try 没有冻结过的钱，Cancel 也照样退回。",
            ),
        ),
    ],
};

pub(super) const CONFIRM: Switch = Switch {
    name: "confirm",
    title: Text::new("Repeated Confirm", "重复的 Confirm"),
    gloss: Text::new(
        "What a bank does if it gets Confirm again, because its answer was lost.",
        "银行的响应丢失，因而再次收到 Confirm 时怎么处理。",
    ),
    values: &[
        choice(
            "idempotent",
            Text::new("idempotent", "幂等"),
            Text::new(
                "The fence log tells that the transfer is booked, so the bank only answers.",
                "fence 表显示已经入账，银行只返回结果，不再记账。",
            ),
        ),
        mistake(
            "not-idempotent",
            Text::new("not idempotent", "不幂等"),
            Text::new("It books the transfer again.", "同一笔转账再记一次账。"),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 5] = {
    let [banks, transfers, funds, ask_again] = WORKLOAD;
    [TRY_TIMEOUT, banks, transfers, funds, ask_again]
};

pub(super) const TRY_TIMEOUT: Quantity = Quantity {
    name: "try-timeout",
    title: Text::new("Wait for Try", "Try 超时时间"),
    gloss: Text::new(
        "How long the service waits for all banks to answer their Try, before it cancels.",
        "服务等各家银行响应 Try 的最长时间，超时就 Cancel。",
    ),
    range: Range::Time { default: Span::s(3), least: Span::ms(100), most: Span::s(600) },
};
