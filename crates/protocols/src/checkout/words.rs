//! The settings of the arena, what is not modelled, and its terms.

use faultline_arenas::assumption::Assumption;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const DUPLICATES: Switch = Switch {
    name: "duplicates",
    title: Text::new("A notification that comes again", "重复的回调"),
    gloss: Text::new(
        "The provider repeats a notification until it gets a 2xx within 5 s.",
        "5 秒内没有收到 2xx，支付平台就会重发回调。",
    ),
    values: &[
        choice(
            "unique-id",
            Text::new("Store its id", "记录回调 ID"),
            Text::new(
                "The id goes under a unique key, in the transaction of the work. A second copy fails there.",
                "在业务事务里把 ID 写入唯一键。重复的回调会在这里冲突。",
            ),
        ),
        choice(
            "object-and-type",
            Text::new("Store payment and type", "记录交易号和事件类型"),
            Text::new(
                "The unique key is the payment and its new state. It also stops a second event with another id.",
                "唯一键由交易号和新状态组成。ID 不同的第二个事件也会被拦住。",
            ),
        ),
        mistake(
            "unchecked",
            Text::new("Handle it again", "再处理一遍"),
            Text::new(
                "One lost 200 ships a second parcel, unless a conditional UPDATE stops it.",
                "只要丢一个 200，就会再发一次货，除非有条件更新拦住它。",
            ),
        ),
        mistake(
            "id-in-redis",
            Text::new("Store its id in Redis first", "先把回调 ID 写入 Redis"),
            Text::new(
                "If the work fails after SET NX, the id stays. The next copy gets a 200, and ships nothing.",
                "SET NX 之后业务一旦失败，ID 却还在。重发的回调会得到 200，但不会发货。",
            ),
        ),
    ],
};

pub(super) const PAID_ORDER: Switch = Switch {
    name: "paid-order",
    title: Text::new("An order that is paid already", "已支付的订单"),
    gloss: Text::new(
        "A second “paid” can pass the check for duplicates, if it has another id.",
        "第二条“已支付”回调如果 ID 不同，就能通过去重检查。",
    ),
    values: &[
        choice(
            "shipped-again",
            Text::new("Ship it again", "再发一次货"),
            Text::new(
                "The UPDATE also finds a paid order, so only the check for duplicates protects it.",
                "UPDATE 也会命中已支付的订单，所以只能靠去重来保护。",
            ),
        ),
        choice(
            "left-alone",
            Text::new("Leave it alone", "不再处理"),
            Text::new(
                "The UPDATE names only the statuses before “paid”. If it changes no row, nothing ships.",
                "UPDATE 的条件只列出“已支付”之前的状态。没有改动任何行，就不发货。",
            ),
        ),
    ],
};

pub(super) const ONE_EVENT_A_PAYMENT: Assumption = Assumption {
    with: &["paid-order shipped-again", "duplicates unique-id", "events one"],
    text: Text::new(
        "Assumes one event for each payment. Stripe can send two with different ids, and this shop then ships twice: leave a paid order alone.",
        "前提：一笔支付只产生一个事件。Stripe 可能发出两个 ID 不同的事件，这家商户就会发两次货：已支付的订单不应再处理。",
    ),
};

pub(super) const COMPLETE: Switch = Switch {
    name: "complete",
    title: Text::new("Completing an order", "完成订单"),
    gloss: Text::new(
        "The notification and the customer’s return can reach two servers at once. The return has no id to store.",
        "回调和用户返回可能同时到达两台服务器，而用户返回没有 ID 可以去重。",
    ),
    values: &[
        choice(
            "conditional",
            Text::new("One conditional UPDATE", "一条条件更新"),
            Text::new(
                "Only the server whose UPDATE changes the row ships.",
                "只有 UPDATE 真正改动了这一行的服务器才发货。",
            ),
        ),
        mistake(
            "check-first",
            Text::new("Check, then update", "先查再改"),
            Text::new(
                "A server reads “unpaid”, and packs for half a second. Meanwhile the other reads the same, and both ship.",
                "一台服务器读到“未支付”，花半秒准备发货；这期间另一台也读到“未支付”，于是都发货。",
            ),
        ),
    ],
};

pub(super) const OLDER: Switch = Switch {
    name: "older",
    title: Text::new("An older notification", "过时的回调"),
    gloss: Text::new("“Processing” can arrive after “paid”.", "“支付中”可能比“已支付”到得更晚。"),
    values: &[
        choice(
            "forward-only",
            Text::new("Only allowed transitions", "只允许合法的状态流转"),
            Text::new(
                "Each UPDATE names the statuses that it may replace.",
                "每条 UPDATE 都写明可以从哪些状态改过来。",
            ),
        ),
        choice(
            "ask-provider",
            Text::new("Ask the provider", "向支付平台查单"),
            Text::new(
                "The shop locks the order’s row, and writes the status only if the provider says that it still holds.",
                "先锁住订单这一行，再查单；交易确实还是这个状态，才写入。",
            ),
        ),
        mistake(
            "overwrites",
            Text::new("Copy its status", "照抄回调里的状态"),
            Text::new("The last notification to arrive decides.", "哪条回调最后到，就以哪条为准。"),
        ),
    ],
};

pub(super) const EARLY: Switch = Switch {
    name: "early",
    title: Text::new("A notification before its order", "回调比订单先到"),
    gloss: Text::new(
        "A request that commits at its end takes 6 s more, and a quick customer has paid by then.",
        "如果请求结束时才提交事务，还要再等 6 秒，手快的用户已经付完款了。",
    ),
    values: &[
        choice(
            "commit-first",
            Text::new("Commit the order first", "先提交订单"),
            Text::new(
                "Nobody can pay before the order exists. An unknown order gets a 500.",
                "订单落库之后才能支付。查不到的订单一律返回 500。",
            ),
        ),
        mistake(
            "accept-unknown",
            Text::new("Commit last, answer 200", "最后提交，返回 200"),
            Text::new(
                "The shop finds no order, and the provider never comes again.",
                "商户查不到订单，支付平台却不会再通知了。",
            ),
        ),
        mistake(
            "fail-unknown",
            Text::new("Commit last, answer 500", "最后提交，返回 500"),
            Text::new(
                "The provider comes again, which is half the cure. After a crash before the commit, the order never exists.",
                "支付平台会重试，这只解决了一半：提交之前一旦崩溃，订单就永远不存在。",
            ),
        ),
    ],
};

pub(super) const ANSWER: Switch = Switch {
    name: "answer",
    title: Text::new("The 200", "何时应答 200"),
    gloss: Text::new(
        "After a 200 in time, the provider never sends the notification again.",
        "按时收到 200 之后，支付平台不会再发这条回调。",
    ),
    values: &[
        choice(
            "after-commit",
            Text::new("Store, then answer", "先落库，再应答"),
            Text::new("After a crash, the provider tries again.", "商户崩溃后，支付平台会重试。"),
        ),
        mistake(
            "first",
            Text::new("Answer, then work", "先应答，再处理"),
            Text::new(
                "A crash between the two loses the notification.",
                "两步之间一旦崩溃，回调就丢了。",
            ),
        ),
        choice(
            "inbox",
            Text::new("Store in an inbox, answer, then work", "存入收件箱，应答后再处理"),
            Text::new(
                "The 200 is quick, and a crash loses nothing. A stored notification may be handled twice, so still check for duplicates.",
                "应答很快，崩溃也不会丢回调。收件箱里的回调可能处理两次，所以仍要去重。",
            ),
        ),
    ],
};

pub(super) const ATTEMPTS: Switch = Switch {
    name: "attempts",
    title: Text::new("An order that is submitted again", "重复提交的订单"),
    gloss: Text::new(
        "The customer clicks twice, or goes back to pay in another way.",
        "用户点了两次，或者退回去换一种支付方式。",
    ),
    values: &[
        choice(
            "one-payment",
            Text::new("The same payment", "沿用同一笔交易"),
            Text::new(
                "The payment’s key is the order’s number, and a payment is paid at most once.",
                "交易以订单号为幂等键，而一笔交易最多支付一次。",
            ),
        ),
        choice(
            "close-old",
            Text::new("Close the old one, then a new one", "先关旧交易，再建新交易"),
            Text::new(
                "A new attempt has a key of its own, but only once the provider has closed the old one.",
                "新的尝试用新的键，但要等支付平台关掉旧交易之后。",
            ),
        ),
        mistake(
            "new-payment",
            Text::new("A new payment", "再建一笔交易"),
            Text::new(
                "Both can be paid. The old one stays open for a day.",
                "两笔都能支付。旧交易一整天都有效。",
            ),
        ),
    ],
};

pub(super) const EXPIRED: Switch = Switch {
    name: "expired",
    title: Text::new("A payment that expires", "交易过期"),
    gloss: Text::new(
        "If an order has two payments, “expired” for one can come after “paid” for the other.",
        "一个订单有两笔交易时，一笔的“已过期”可能晚于另一笔的“已支付”。",
    ),
    values: &[
        choice(
            "if-open",
            Text::new("Cancel only an open order", "只取消待支付的订单"),
            Text::new("The UPDATE leaves a paid order alone.", "UPDATE 不会改动已支付的订单。"),
        ),
        mistake(
            "cancels",
            Text::new("Cancel the order", "直接取消订单"),
            Text::new(
                "An abandoned attempt cancels an order that is paid and shipped.",
                "一次被放弃的尝试，会取消已支付、已发货的订单。",
            ),
        ),
    ],
};

pub(super) const TWO_PAGES: Switch = Switch {
    name: "two-pages",
    title: Text::new("A customer with two payment pages", "用户面对两个支付页面"),
    gloss: Text::new(
        "A second click can lead to a second payment.",
        "第二次点击可能带来第二笔交易。",
    ),
    values: &[
        choice(
            "pays-both",
            Text::new("Pays both", "两个都付"),
            Text::new(
                "The second page still asks for money, as if the first payment had failed.",
                "第二个页面还在要求付款，看起来像是第一次没付成功。",
            ),
        ),
        choice(
            "pays-the-later",
            Text::new("Abandons the first", "放弃第一个"),
            Text::new("The first payment expires after a day.", "第一笔交易一天后过期。"),
        ),
    ],
};

pub(super) const CANCEL: Switch = Switch {
    name: "cancel",
    title: Text::new("Cancelling an unpaid order", "取消未支付的订单"),
    gloss: Text::new("The customer may be paying at that very moment.", "用户可能恰好正在付款。"),
    values: &[
        choice(
            "close-first",
            Text::new("Close at the provider first", "先关单，再取消"),
            Text::new(
                "The provider decides who came first. Money that comes all the same is refunded.",
                "谁先谁后由支付平台裁定。万一还是收到了钱，就退款。",
            ),
        ),
        choice(
            "refund-late",
            Text::new("Only refund", "只退款"),
            Text::new(
                "The customer can still pay, and gets the money back.",
                "用户仍然可以付款，之后钱会退回。",
            ),
        ),
        mistake(
            "shop-only",
            Text::new("Only in the database", "只改数据库"),
            Text::new(
                "A late payment finds the order cancelled. Only reconciliation would refund it. To see it, make the time to pay 30m.",
                "迟到的支付发现订单已取消，只有对账才会退款。把付款用时设为 30m 就能看到。",
            ),
        ),
    ],
};

pub(super) const RECOVERY: Switch = Switch {
    name: "recovery",
    title: Text::new("A notification that never comes", "回调一直不来"),
    gloss: Text::new(
        "The provider gives up after 24 hours. These cures also repair, late, what most other mistakes lose.",
        "支付平台 24 小时后就不再通知。其他错误造成的掉单，大多也能靠这些办法事后补回。",
    ),
    values: &[
        choice(
            "ask",
            Text::new("Ask, and reconcile", "主动查单并对账"),
            Text::new(
                "The job asks about an open order after a minute, and before it cancels. It also reconciles.",
                "定时任务在一分钟后和取消之前各查一次单，另外还会对账。",
            ),
        ),
        choice(
            "reconcile",
            Text::new("Only reconcile", "只对账"),
            Text::new(
                "The next morning, the job ships or refunds each payment in the statement that has no parcel.",
                "第二天早上，账单里有、却没有发货的交易，由定时任务补发货或退款。",
            ),
        ),
        mistake(
            "none",
            Text::new("Wait for it", "一直等"),
            Text::new(
                "The shop learns of the payment when the customer complains.",
                "直到用户投诉，商户才知道这笔钱。",
            ),
        ),
    ],
};

pub(super) const PAYMENT: Switch = Switch {
    name: "payment",
    title: Text::new("The payment", "支付过程"),
    gloss: Text::new("Each new state has its own notification.", "每个新状态都有一条回调。"),
    values: &[
        choice(
            "in-two-steps",
            Text::new("In two steps", "分两步"),
            Text::new(
                "It is processing for 2 s, and then paid.",
                "先是“支付中”，2 秒后变成“已支付”。",
            ),
        ),
        choice(
            "at-once",
            Text::new("At once", "即时完成"),
            Text::new("There is only “paid”.", "只有“已支付”一条回调。"),
        ),
    ],
};

pub(super) const EVENTS: Switch = Switch {
    name: "events",
    title: Text::new("Events for one payment", "一笔支付的事件数"),
    gloss: Text::new(
        "Stripe sometimes makes two events for one change.",
        "Stripe 有时会为同一次状态变化生成两个事件。",
    ),
    values: &[
        choice(
            "one",
            Text::new("One", "一个"),
            Text::new("Every copy of “paid” has the same id.", "每条“已支付”回调的 ID 都相同。"),
        ),
        choice(
            "two",
            Text::new("Two, with different ids", "两个，ID 不同"),
            Text::new(
                "A shop that stores only the id treats both as new.",
                "只按 ID 去重的商户会把两个都当成新事件。",
            ),
        ),
    ],
};

pub(super) const CUSTOMER: Switch = Switch {
    name: "customer",
    title: Text::new("The customer, after paying", "用户付款之后"),
    gloss: Text::new("The provider’s page redirects to the shop.", "支付页面会跳转回商户。"),
    values: &[
        choice(
            "returns",
            Text::new("Returns to the shop", "返回商户页面"),
            Text::new(
                "The shop asks the provider, and completes the order.",
                "商户向支付平台查单，然后完成订单。",
            ),
        ),
        choice(
            "closes-tab",
            Text::new("Closes the tab", "直接关掉页面"),
            Text::new("The shop hears nothing from the browser.", "商户收不到浏览器的任何请求。"),
        ),
    ],
};

pub(super) const PAYS_AFTER: Quantity = Quantity {
    name: "pays-after",
    title: Text::new("Time to pay", "付款用时"),
    gloss: Text::new(
        "How long the customer stays on the provider’s page.",
        "用户在支付页面停留多久才付款。",
    ),
    range: Range::Time { default: Span::s(3), least: Span::ms(100), most: Span::s(7200) },
};

pub(super) const EXPIRY: Quantity = Quantity {
    name: "expiry",
    title: Text::new("Order expires after", "订单有效期"),
    gloss: Text::new(
        "When the job cancels an order that is still open.",
        "定时任务在多久之后取消仍未支付的订单。",
    ),
    range: Range::Time { default: Span::s(1800), least: Span::s(1), most: Span::s(7200) },
};
