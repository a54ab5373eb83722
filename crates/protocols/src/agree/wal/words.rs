use faultline_arenas::settings::{Switch, choice, mistake};
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "One server keeps the ledger. It writes each deposit into a log first, and finds its place there after a crash.",
    "账本由一台服务器保管。每笔存款先写入日志；崩溃重启后，服务器靠日志找回自己的进度。",
);

pub(super) const SWITCHES: [Switch; 4] = [WRITE, CHECKSUM, REDO, PAGES];

pub(super) const WRITE: Switch = Switch {
    name: "write",
    title: Text::new("What is written first", "先写什么"),
    gloss: Text::new(
        "A deposit changes two pages, the balance and the statement. A crash can fall between them.",
        "一笔存款要修改两个数据页：余额和流水。崩溃可能恰好发生在两次写入之间。",
    ),
    values: &[
        choice(
            "log-first",
            Text::new("the log", "先写日志"),
            Text::new(
                "A page goes to disk after the log record of its change.",
                "修改的日志记录落盘之后，才写数据页。",
            ),
        ),
        mistake(
            "page-first",
            Text::new("the pages", "先写数据页"),
            Text::new(
                "After a crash the balance can have money that no record explains.",
                "崩溃之后，余额里可能有一笔没有任何记录的钱。",
            ),
        ),
    ],
};

pub(super) const CHECKSUM: Switch = Switch {
    name: "checksum",
    title: Text::new("Checksums in the log", "日志校验和"),
    gloss: Text::new(
        "If the power fails, half of the last log record may be on disk.",
        "断电时，最后一条日志记录可能只有一半落盘。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开启"),
            Text::new(
                "The log ends before the first record whose checksum is wrong.",
                "遇到第一条校验和不符的记录，日志就到此为止。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关闭"),
            Text::new(
                "A restart takes half a record for a whole one.",
                "重启时，会把半条记录当成完整的记录。",
            ),
        ),
    ],
};

pub(super) const REDO: Switch = Switch {
    name: "redo",
    title: Text::new("Redo after a crash", "崩溃后的重做"),
    gloss: Text::new(
        "Some pages may already have what the log says since the last checkpoint.",
        "上一个检查点之后的日志，有些修改可能已经写进了数据页。",
    ),
    values: &[
        choice(
            "by-page-lsn",
            Text::new("what the page lacks", "只补数据页缺少的"),
            Text::new(
                "Each page has the number of its latest record, and skips records up to that.",
                "每个数据页都记着自己最后一条记录的编号，编号不大于它的记录一律跳过。",
            ),
        ),
        mistake(
            "blind",
            Text::new("everything", "全部重做"),
            Text::new(
                "After a crash between the pages and the checkpoint, deposits are credited again.",
                "如果在写完数据页、写检查点之前崩溃，重启后存款会重复入账。",
            ),
        ),
    ],
};

pub(super) const PAGES: Switch = Switch {
    name: "pages",
    title: Text::new("Pages before a checkpoint", "检查点之前的数据页"),
    gloss: Text::new(
        "A write is first in a cache: the operating system’s, or the drive’s. Only fsync says that it is on disk.",
        "写入的内容先进入缓存：操作系统的，或者硬盘的。只有 fsync 成功，才说明已经落盘。",
    ),
    values: &[
        choice(
            "forced",
            Text::new("forced to disk", "强制落盘"),
            Text::new(
                "The checkpoint is written when the pages are on disk.",
                "数据页落盘之后，才写检查点。",
            ),
        ),
        mistake(
            "cached",
            Text::new("perhaps still in a cache", "可能还在缓存里"),
            Text::new(
                "If the power fails, the pages lack deposits that the checkpoint calls done. Nobody redoes them.",
                "断电后，检查点认为已完成的存款，数据页里却没有，而且不会再重做。",
            ),
        ),
    ],
};
