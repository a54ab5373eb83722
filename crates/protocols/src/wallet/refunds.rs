//! The words of the recipe whose calls are refunds.

use faultline_arenas::dialect::Dialect;
use faultline_arenas::event::{Verb, verbs};
use faultline_arenas::{Arena, wallet};
use faultline_kernel::text::Text;

pub(super) static ARENA: Arena =
    Arena { payment: Text::new("Refund {id}", "退款 #{id}"), ..wallet::ARENA };

pub(super) static DIALECT: Dialect =
    Dialect { verbs: &VERBS, request: Some(Text::new("refund", "退款")), ..Dialect::PLAIN };

verbs! {
    SUBMITS "submits" "begins" "开始" ["payment"]
        "{who} begins refund {payment}" "{who}开始处理退款 #{payment}";
    PAYS "pays" "refunded" "退款成功" ["payment"]
        "{who} tells the customer that refund {payment} is done" "{who}通知用户退款 #{payment} 成功";
    DECLINES "declines" "declines" "拒绝" ["payment"]
        "{who} declines refund {payment}" "{who}拒绝了退款 #{payment}";
    FAILS "fails" "fails" "失败" ["payment"]
        "{who} ends refund {payment} with an error" "{who}处理退款 #{payment} 时出错，就此结束";
    RETRIES "retries" "begins again" "重新执行" ["payment"]
        "{who} does not know what became of refund {payment}, and begins again" "{who}不知道退款 #{payment} 的结果，从头再执行一次";
    GIVES_UP "gives-up" "gives up" "不再重试" ["payment"]
        "{who} gives up on refund {payment}: a person has to look at it" "{who}放弃退款 #{payment}，需要人工处理";
}
