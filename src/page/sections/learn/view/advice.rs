//! How the course ends: what to use in which case.

use faultline_engine::words::Text;
use faultline_player::player::cx::PageCx;
use yew::prelude::*;

use super::list::fold;
use crate::page::sections::learn::Learn;

const TITLE: Text = Text::new("Your case: use this, not that", "你的场景：该用什么，不该用什么");
const HEAD: [Text; 3] =
    [Text::new("Your case", "场景"), Text::new("Use", "用"), Text::new("Not", "不要用")];

const ROWS: [[Text; 3]; 6] = [
    [
        Text::new("All rows are in one database", "所有数据都在一个数据库里"),
        Text::new(
            "One transaction, conditional UPDATEs, unique keys",
            "一个事务、带条件的 UPDATE、唯一键",
        ),
        Text::new("A lock in Redis", "Redis 锁"),
    ],
    [
        Text::new("You call a card or bank API", "调用支付渠道或银行的 API"),
        Text::new(
            "An idempotency key, stored before the call. After a timeout, look the payment up",
            "幂等键，调用之前先存好；超时后先查单",
        ),
        Text::new("“It failed, try again”", "“失败了，再来一次”"),
    ],
    [
        Text::new("Two services of yours must both do something", "自己的两个服务都要执行"),
        Text::new(
            "An outbox, and a consumer that recognises repetitions",
            "本地消息表，以及能识别重复的消费者",
        ),
        Text::new("Two writes in a row", "先后写两个系统"),
    ],
    [
        Text::new("Money must be held first", "需要先冻结资金"),
        Text::new(
            "TCC with a fence table, or a saga that debits first",
            "带防悬挂表的 TCC，或先扣款的 Saga",
        ),
        Text::new("Crediting first", "先入账"),
    ],
    [
        Text::new("A lock only saves work", "加锁只是为了少做重复工作"),
        Text::new("SET … NX PX, with a random value", "SET … NX PX，值用随机数"),
        Text::new("Redlock", "Redlock"),
    ],
    [
        Text::new("Whatever you chose", "无论选了什么"),
        Text::new("Reconciliation, every day", "每天对账"),
        Text::new("Trust", "盲目信任"),
    ],
];

pub(crate) fn advice(learn: &Learn, cx: &PageCx) -> Html {
    let lang = cx.lang();
    let row = |[case, good, bad]: &[Text; 3]| {
        html! { <tr><th scope="row">{ case.say(lang) }</th><td>{ good.say(lang) }</td><td>{ bad.say(lang) }</td></tr> }
    };
    let table = html! {
        <table class="map-advice">
            <thead><tr>{ for HEAD.iter().map(|head| html! { <th scope="col">{ head.say(lang) }</th> }) }</tr></thead>
            <tbody>{ for ROWS.iter().map(row) }</tbody>
        </table>
    };
    fold(learn, "advice", html! { <b>{ TITLE.say(lang) }</b> }, table)
}
