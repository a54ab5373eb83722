use crate::protocols::settings::{Switch, choice, mistake};
use crate::text::Text;

pub(super) const DECISION: Text = Text::new(
    "An application server reads the balance from the cache, and decides whether a payment is covered. In the meantime \
     another payment may have spent the money.",
    "应用服务器从缓存读取余额，再决定付款是否放行。与此同时，另一笔付款可能已经把钱花掉。",
);

pub(super) const CACHE_ASIDE: Text = Text::new(
    "The application fills the cache when it finds nothing there, and deletes the balance after a payment. A slow reader \
     can put an old balance back.",
    "应用在缓存未命中时填充缓存，付款之后删除缓存的余额。慢的读请求可能把旧余额又写回去。",
);

pub(super) const ON_WRITE: Switch = Switch {
    name: "on-write",
    title: Text::new("After a payment", "付款之后"),
    gloss: Text::new(
        "What the application does with the cached balance when the database has a new one.",
        "数据库的余额改变后，应用如何处理缓存中的余额。",
    ),
    values: &[
        choice(
            "delete",
            Text::new("delete the cached balance", "删除缓存"),
            Text::new(
                "The next reader gets the balance from the database. Two deletions do the same in any order.",
                "下一个请求会从数据库读取余额。两次删除无论先后，结果都一样。",
            ),
        ),
        mistake(
            "set",
            Text::new("store the new balance", "写入新余额"),
            Text::new(
                "Of two payments, the one that comes to the cache last decides, even if its balance is the older one.",
                "两笔付款中，最后到达缓存的说了算，哪怕它带来的余额更旧。",
            ),
        ),
    ],
};
