use faultline_arenas::settings::{Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const THROUGH: Text = Text::new(
    "Application servers talk only to the cache, which reads and writes the database for them: at once, or later.",
    "应用服务器只与缓存打交道，由缓存替它们读写数据库：立即写入，或者稍后写入。",
);

pub(super) const WRITE: Switch = Switch {
    name: "write",
    title: Text::new("Write", "写入方式"),
    gloss: Text::new("When the database hears of a payment.", "数据库何时得知一笔付款。"),
    values: &[
        choice(
            "through",
            Text::new("through: before the answer", "直写：响应之前"),
            Text::new(
                "The customer has an answer when the database has the payment.",
                "数据库写入付款之后，用户才得到结果。",
            ),
        ),
        choice(
            "behind-with-log",
            Text::new("behind, with a log", "回写，带日志"),
            Text::new(
                "The cache writes the payment to its own disk, answers, and tells the database later.",
                "缓存先把付款写入自己的磁盘，然后响应，稍后再通知数据库。",
            ),
        ),
        mistake(
            "behind",
            Text::new("behind, from memory", "回写，只在内存"),
            Text::new(
                "The cache answers, and tells the database later. If it crashes in between, the payment is lost.",
                "缓存先响应，稍后再通知数据库。如果中途崩溃，这笔付款就丢了。",
            ),
        ),
    ],
};
