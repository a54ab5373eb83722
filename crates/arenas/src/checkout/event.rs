//! The events that the arena's nodes report.

use faultline_kernel::text::Text;

use crate::event::{Verb, verbs};

verbs! {
    SUBMITS "submits" "orders" "下单" []
        "{who} begins the checkout" "{who}开始结账";
    CLICKS "clicks-again" "clicks again" "再点一次" []
        "{who} sends the same order once more" "{who}把同一个订单又提交了一次";
    PAYS "pays" "pays" "付款" []
        "{who} begins to pay 100.00" "{who}发起 100.00 的支付";
    RETURNS "returns" "returns" "返回商户" []
        "{who} follows the redirect" "{who}按支付页面的指示跳转";
    LEAVES "leaves" "leaves" "离开" []
        "{who} gives up, and leaves" "{who}放弃了，就此离开";
    CHARGES "charges" "takes 100.00" "收款 100.00" []
        "{who} takes the money for order 42" "{who}收到了订单 42 的款项";
    CHARGES_AGAIN "charges-again" "takes 100.00 again" "再次收款 100.00" []
        "{who} takes the money for order 42 a second time" "{who}第二次收到了订单 42 的款项";
    EXPIRES "expires" "payment expires" "交易过期" []
        "{who} ends a payment that nobody has paid" "{who}结束了一笔无人支付的交易";
    NOTIFIES "notifies" "notifies" "发出回调" ["attempt"]
        "{who} notifies the shop (attempt {attempt} of 16)" "{who}回调商户（第 {attempt} 次，最多 16 次）";
    IGNORES "ignores" "200 too late" "应答超时" ["attempt"]
        "{who} has already counted attempt {attempt} as failed" "{who}已把第 {attempt} 次通知记为失败";
    GIVES_UP "gives-up" "gives up" "不再通知" []
        "{who} gives the notification up for good" "{who}彻底放弃了这条回调";
    CLOSES "closes" "closes" "关单" []
        "{who} closes the payment, so nobody can pay it" "{who}关闭了交易，之后无法再支付";
    DECLINES "declines" "declines" "拒绝支付" []
        "{who} takes no money, as the payment is closed" "{who}因交易已关闭而没有收款";
    REFUNDS "refunds" "refunds" "退款" []
        "{who} gives the money back" "{who}把钱退了回去";
    REPEATS "repeats" "same refund" "同一笔退款" []
        "{who} knows the refund’s key, and pays nothing more" "{who}认出了退款单号，没有再次退款";
    ANSWERS "answers" "answers 200" "应答 200" []
        "{who} accepts the notification" "{who}确认收到回调";
    FAILS "fails" "answers 500" "应答 500" []
        "{who} could not handle the notification" "{who}没能处理这条回调";
    RECOGNISES "recognises" "seen before" "重复回调" []
        "{who} finds that this notification was handled before" "{who}发现这条回调已经处理过";
    SKIPS "refuses" "out of date" "回调已过时" []
        "{who} leaves the status as it is" "{who}没有改动订单状态";
    LEARNS "learns" "learns of it" "得知已支付" []
        "{who} learns from the provider that order 42 is paid" "{who}从支付平台得知订单 42 已支付";
    MISSES "misses" "no such order" "查无此单" []
        "{who} finds no order 42" "{who}查不到订单 42";
    READS "reads" "still unpaid" "仍未支付" []
        "{who} finds the order still unpaid" "{who}发现订单还是未支付状态";
    FINDS_PAID "finds-paid" "done already" "已经完成" []
        "{who} finds the order completed" "{who}发现订单已经完成";
    FINDS_CANCELLED "finds-cancelled" "cancelled already" "已经取消" []
        "{who} finds the order cancelled" "{who}发现订单已经取消";
    KEEPS "keeps" "order is open" "订单落库" []
        "order 42 is now stored" "订单 42 已落库";
    PROCESSES "processes" "processing" "支付中" []
        "order 42 is now processing" "订单 42 变为支付中";
    COMPLETES "completes" "paid" "已支付" []
        "order 42 is now paid" "订单 42 变为已支付";
    CANCELS "cancels" "cancelled" "已取消" []
        "order 42 is now cancelled" "订单 42 变为已取消";
    NOTES_REFUND "notes-refund" "refunded" "已退款" []
        "order 42 is now refunded" "订单 42 变为已退款";
    GOES_BACK "goes-back" "status goes back" "状态倒退" []
        "order 42 is back at an earlier status" "订单 42 的状态倒退了";
    SHIPS "ships" "ships" "发货" ["parcel"]
        "parcel {parcel} is shipped" "第 {parcel} 个包裹发出";
    ROLLS_BACK "rolls-back" "rolls back" "回滚" ["node"]
        "{who} rolls back the idle transaction of {node}" "{who}回滚了 {node} 空闲的事务";
}
