use faultline_arenas::cache::WORKLOAD;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const LEASES: Text = Text::new(
    "Whoever finds nothing in the cache gets a lease to fill it. A payment deletes the balance and the lease, so that the \
     cache refuses a balance that was read before.",
    "缓存未命中的客户端会得到一份租约，凭它填充缓存。付款会同时删除余额和租约，于是缓存会拒绝更早读到的余额。",
);

pub(super) const STAMPEDE: Text = Text::new(
    "Many people look at one balance, and its copy in the cache expires. Either all of them ask the database at once, or one \
     does it for all. Also called a thundering herd.",
    "许多人查看同一个余额，而它的缓存过期了。要么所有人同时去查数据库，要么由一个人代表大家去查。也叫惊群。",
);

pub(super) const STAMPEDE_WORKLOAD: [Quantity; 5] = {
    let [mut exptime, balance, payments, mut readers, ask_again] = WORKLOAD;
    exptime.range = Range::Count { default: 10, least: 0, most: 3_600 };
    readers.range = Range::Count { default: 3, least: 1, most: 9 };
    [exptime, balance, payments, readers, ask_again]
};

pub(super) const ON_EXPIRY: Switch = Switch {
    name: "on-expiry",
    title: Text::new("When the balance expires", "余额过期时"),
    gloss: Text::new(
        "Who reads the balance from the database when the cached one expires.",
        "缓存的余额过期时，由谁去查数据库。",
    ),
    values: &[
        choice(
            "one-reads",
            Text::new("one reads for all", "由一个人去查"),
            Text::new(
                "Shortly before, the cache chooses one reader to renew the balance. The others still get it.",
                "过期之前不久，缓存选出一个请求去更新余额，其他请求仍能读到现有的值。",
            ),
        ),
        mistake(
            "everybody-reads",
            Text::new("everybody reads", "所有人都去查"),
            Text::new(
                "All who look at that moment find nothing, and ask the database at once. A slow one can store an old balance.",
                "那一刻查看的人都发现缓存为空，于是同时去查数据库。慢的读请求还可能回填旧余额。",
            ),
        ),
    ],
};
