use faultline_kernel::Span;
use faultline_kernel::text::Text;

use crate::settings::{Quantity, Range, Switch, choice, mistake};

/// The arena's quantities: the cache's expiry time, the opening balance, the numbers of payments and readers, and the
/// time until a customer asks again.
pub const WORKLOAD: [Quantity; 5] = [EXPTIME, BALANCE, PAYMENTS, READERS, ASK_AGAIN];

pub const EXPTIME: Quantity = Quantity {
    name: "exptime",
    title: Text::new("Expiry", "过期时间"),
    gloss: Text::new(
        "How many seconds a cached balance is kept; 0 means for ever, as in memcached.",
        "缓存的余额几秒后过期，含义与 memcached 相同；0 表示永不过期。",
    ),
    range: Range::Count { default: 0, least: 0, most: 3_600 },
};

pub(super) const BALANCE: Quantity = Quantity {
    name: "balance",
    title: Text::new("Balance", "初始余额"),
    gloss: Text::new(
        "Alice’s balance at first. Each payment is 80.00.",
        "alice 账户最初的余额。每笔付款 80.00。",
    ),
    range: Range::Count { default: 100, least: 0, most: 1_000 },
};

pub(super) const PAYMENTS: Quantity = Quantity {
    name: "payments",
    title: Text::new("Payments", "付款笔数"),
    gloss: Text::new("Each payment has its own gateway.", "每笔付款各由一个网关发起。"),
    range: Range::Count { default: 2, least: 1, most: 3 },
};

pub(super) const READERS: Quantity = Quantity {
    name: "readers",
    title: Text::new("Readers", "读请求数量"),
    gloss: Text::new("How many people look at the balance.", "有多少人查看余额。"),
    range: Range::Count { default: 1, least: 1, most: 9 },
};

pub(super) const ASK_AGAIN: Quantity = Quantity {
    name: "ask-again",
    title: Text::new("Ask again", "重试间隔"),
    gloss: Text::new(
        "How long a gateway waits for an answer before it asks the other application server.",
        "网关多久没收到响应，就改问另一台应用服务器。",
    ),
    range: Range::Time { default: Span::ms(500), least: Span::ms(100), most: Span::s(600) },
};

pub const DELETE_AGAIN: Quantity = Quantity {
    name: "delete-again",
    title: Text::new("Delete again after", "延迟双删的间隔"),
    gloss: Text::new(
        "This long after a payment, the application deletes the cached balance once more. With 0s it does not. A reader \
         that is slower still puts the old balance back.",
        "付款之后过这么久，应用再删一次缓存；0s 表示不再删。比这更慢的读请求，照样会把旧余额写回去。",
    ),
    range: Range::Time { default: Span::ZERO, least: Span::ZERO, most: Span::s(60) },
};

pub const ON_WRITE: Switch = Switch {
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

pub const ORDER: Switch = Switch {
    name: "order",
    title: Text::new("Order", "先后顺序"),
    gloss: Text::new(
        "Whether a payment changes the database or the cache first.",
        "付款时先改数据库，还是先处理缓存。",
    ),
    values: &[
        choice(
            "database-first",
            Text::new("database, then cache", "先数据库，后缓存"),
            Text::new(
                "When the cached balance is deleted, the database has the new one.",
                "删除缓存时，数据库里已经是新余额。",
            ),
        ),
        mistake(
            "cache-first",
            Text::new("cache, then database", "先缓存，后数据库"),
            Text::new(
                "A reader in between finds nothing in the cache, and stores the old balance again.",
                "夹在中间的读请求发现缓存为空，又把旧余额写了进去。",
            ),
        ),
    ],
};

pub const ON_RETRY: Switch = Switch {
    name: "on-retry",
    title: Text::new("Repeated payment", "重复的付款请求"),
    gloss: Text::new(
        "What the application does if the payment was done before. The server that did it may have crashed before it \
         deleted the cached balance.",
        "如果数据库发现付款已执行过，应用怎么做。执行者可能在处理缓存之前就崩溃了。",
    ),
    values: &[
        choice(
            "renew",
            Text::new("delete the cached balance again", "再次删除缓存"),
            Text::new(
                "The customer has an answer only when the old balance is gone.",
                "旧余额删除之后，用户才会得到结果。",
            ),
        ),
        mistake(
            "answer",
            Text::new("answer at once", "立即响应"),
            Text::new(
                "The payment is done once, but the old balance stays in the cache.",
                "付款只执行一次，但旧余额留在了缓存里。",
            ),
        ),
    ],
};

pub const PAYMENT: Text = Text::new("payment {}", "付款 #{}");
pub const CACHED: Text = Text::new("cached balance of {}", "缓存的 {} 余额");

pub const DECIDE_ON: Switch = Switch {
    name: "decide-on",
    title: Text::new("Decide on", "放行依据"),
    gloss: Text::new(
        "Which balance decides whether a payment is covered.",
        "用哪个余额来判断付款是否放行。",
    ),
    values: &[
        choice(
            "database",
            Text::new("the database’s balance", "数据库余额"),
            Text::new(
                "The debit itself checks: UPDATE … WHERE balance >= 80.00. If it changes no row, the payment is declined.",
                "扣款语句自己检查：UPDATE … WHERE balance >= 80.00。没有更新任何行，就拒绝付款。",
            ),
        ),
        mistake(
            "cache",
            Text::new("the cached balance", "缓存余额"),
            Text::new(
                "The application compares the cached balance, and then debits without a condition. Two payments at once \
                 both find it covered.",
                "应用先比较缓存余额，再无条件扣款。两笔付款同时到来时，都会认为余额足够。",
            ),
        ),
    ],
};

pub const ACCOUNTS: Quantity = Quantity {
    name: "accounts",
    title: Text::new("Accounts", "账户数量"),
    gloss: Text::new(
        "Whose balances are cached. The first reader looks at the first account, the second at the second, and so on.",
        "缓存多少人的余额。第一个请求查看第一个账户，第二个查看第二个，依此类推。",
    ),
    range: Range::Count { default: 1, least: 1, most: 9 },
};

pub const PLACE: Switch = Switch {
    name: "place",
    title: Text::new("Place of a key", "键的分布"),
    gloss: Text::new(
        "How an application server computes which cache node has a key.",
        "应用服务器如何计算一个键在哪个缓存节点上。",
    ),
    values: &[
        choice(
            "ring",
            Text::new("on a ring", "哈希环"),
            Text::new(
                "Keys and nodes are hashed to places on a ring, and a key belongs to the next node. A third node takes \
                 about a third of the keys.",
                "键和节点都哈希到一个环上，键归环上的下一个节点。第三个节点加入时，只接管大约三分之一的键。",
            ),
        ),
        mistake(
            "modulo",
            Text::new("hash modulo nodes", "哈希取模"),
            Text::new(
                "The hash is divided by the number of nodes, and the remainder decides. When a third node joins, two of three \
                 keys move. When an eleventh joins, ten of eleven do.",
                "用哈希值对节点数取余。加入第三个节点，三个键里有两个要搬家；加入第十一个，十一个键里有十个要搬家。",
            ),
        ),
    ],
};

pub const THIRD_NODE: Switch = Switch {
    name: "third-node",
    title: Text::new("Third node", "第三个节点"),
    gloss: Text::new(
        "What memcached-c does after it has joined the other two.",
        "memcached-c 加入另外两个节点之后做什么。",
    ),
    values: &[
        choice(
            "stays",
            Text::new("stays", "留下"),
            Text::new("The keys that have moved to it stay there.", "搬到它上面的键就留在那里。"),
        ),
        choice(
            "leaves-again",
            Text::new("leaves again", "又退出"),
            Text::new(
                "Its keys go back to the nodes that had them before. What those still have in memory is shown again.",
                "它的键回到原来的节点，那些节点内存里留着的旧值会重新被读到。",
            ),
        ),
    ],
};
