//! The settings of the arena, and what is not modelled.

use faultline_kernel::Span;
use faultline_kernel::text::Text;

use crate::settings::{Knobs, Quantity, Range, Switch, choice};

pub const KNOBS: Knobs =
    Knobs { switches: &[ENGINE, ISOLATION, NO_REPLY], quantities: &[IDLE_TIMEOUT, REPLY_TIMEOUT] };

pub const LOCKING_KNOBS: Knobs =
    Knobs { quantities: &[LEASE, IDLE_TIMEOUT, REPLY_TIMEOUT], ..KNOBS };

const OWN_SQL: Text = Text::new(
    "The database that runs your SQL. A line that ends in “-- postgres” or “-- mysql” is for that one alone.",
    "运行你的 SQL 的数据库。以“-- postgres”或“-- mysql”结尾的行只用于那一种。",
);

pub const OWN_KNOBS: Knobs = Knobs {
    switches: &[
        Switch { gloss: OWN_SQL, ..ENGINE },
        ISOLATION,
        ROW_COUNT,
        NO_REPLY,
        super::SERIAL_CHECK,
    ],
    ..LOCKING_KNOBS
};

pub const ENGINE: Switch = Switch {
    name: "engine",
    title: Text::new("Database", "数据库"),
    gloss: Text::new(
        "The same level has the same name in both, but not the same rules.",
        "两种数据库的隔离级别名字相同，规则却不一样。",
    ),
    values: &[
        choice(
            "postgres",
            Text::new("PostgreSQL", "PostgreSQL"),
            Text::new("Version 15. Its default is read committed.", "版本 15，默认读已提交。"),
        ),
        choice(
            "mysql",
            Text::new("MySQL", "MySQL"),
            Text::new(
                "Version 8.4, with InnoDB. Its default is repeatable read.",
                "版本 8.4，使用 InnoDB，默认可重复读。",
            ),
        ),
    ],
};

pub const ISOLATION: Switch = Switch {
    name: "isolation",
    title: Text::new("Isolation level", "隔离级别"),
    gloss: Text::new(
        "What a transaction sees of the others, and when the database ends it.",
        "事务能看到其他事务的哪些改动，以及数据库何时会终止它。",
    ),
    values: &[
        choice(
            "read-committed",
            Text::new("read committed", "读已提交"),
            Text::new(
                "Each statement sees what was committed before it.",
                "每条语句都能看到它开始之前已提交的数据。",
            ),
        ),
        choice(
            "repeatable-read",
            Text::new("repeatable read", "可重复读"),
            Text::new(
                "A transaction reads one snapshot. PostgreSQL ends it if it writes a row that has changed since; MySQL \
                 lets it write.",
                "事务始终读同一份快照。如果要写的行在此之后被改过，PostgreSQL 会终止事务，MySQL 则照常写入。",
            ),
        ),
        choice(
            "serializable",
            Text::new("serializable", "可串行化"),
            Text::new(
                "Transactions act as if one ran after the other. For that, the database ends some with an error.",
                "效果等同于事务逐个执行。为此，数据库会让一些事务报错回滚。",
            ),
        ),
    ],
};

pub const ROW_COUNT: Switch = Switch {
    name: "row-count",
    title: Text::new("MySQL’s row count", "MySQL 的影响行数"),
    gloss: Text::new(
        "Whether ROW_COUNT() includes a row that an update leaves as it was. The driver decides that.",
        "更新后值没有变的行，是否计入 ROW_COUNT()。这由驱动决定。",
    ),
    values: &[
        choice(
            "changed",
            Text::new("changed rows", "实际改动的行"),
            Text::new("As on MySQL’s command line.", "MySQL 命令行这样计数。"),
        ),
        choice(
            "matched",
            Text::new("matched rows", "匹配到的行"),
            Text::new(
                "As with JDBC, Django and SQLAlchemy, which set CLIENT_FOUND_ROWS.",
                "JDBC、Django 和 SQLAlchemy 会设置 CLIENT_FOUND_ROWS，这样计数。",
            ),
        ),
    ],
};

pub(super) const NO_REPLY: Switch = Switch {
    name: "no-reply",
    title: Text::new("Without a reply", "没有响应时"),
    gloss: Text::new(
        "What follows a time-out or a crash. The transaction may have committed all the same.",
        "超时或崩溃之后怎么办。事务可能其实已经提交了。",
    ),
    values: &[
        choice(
            "call-again",
            Text::new("call again", "重新执行"),
            Text::new(
                "The whole call runs again, up to twice, so it must be safe to repeat. If it is declined then, \
                 the result stays unknown: the first attempt may have committed.",
                "整个调用重新执行，最多两次，所以它必须是幂等的。重试被拒绝时，结果仍然未知：第一次可能已经提交了。",
            ),
        ),
        choice(
            "give-up",
            Text::new("give up", "放弃"),
            Text::new("A person has to find out what happened.", "需要人工查明结果。"),
        ),
    ],
};

pub(super) const LEASE: Quantity = Quantity {
    name: "lease",
    title: Text::new("Lease", "租约"),
    gloss: Text::new(
        "How long a lock in Redis lasts. Nobody renews it.",
        "Redis 锁的有效期。这里没有续期。",
    ),
    range: Range::Time { default: Span::s(30), least: Span::s(1), most: Span::s(600) },
};

pub(super) const IDLE_TIMEOUT: Quantity = Quantity {
    name: "idle-timeout",
    title: Text::new("Idle time-out", "空闲超时"),
    gloss: Text::new(
        "How long an open transaction may be silent before the database rolls it back. With 0s it is off, as in \
         PostgreSQL by default.",
        "未提交的事务多久没有动静，数据库就回滚它。0s 表示关闭，也是 PostgreSQL 的默认值。",
    ),
    range: Range::Time { default: Span::s(45), least: Span::ZERO, most: Span::s(3_600) },
};

pub(super) const REPLY_TIMEOUT: Quantity = Quantity {
    name: "reply-timeout",
    title: Text::new("Reply time-out", "响应超时"),
    gloss: Text::new(
        "How long an application server waits for a reply before it gives up its connection.",
        "应用服务器等待响应多久，超过就断开连接。",
    ),
    range: Range::Time { default: Span::s(60), least: Span::s(2), most: Span::s(3_600) },
};
