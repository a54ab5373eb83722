use faultline_arenas::assumption::Assumption;
use faultline_arenas::lock::{FENCING, KEY, WATCHDOG, with_workload};
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "Whoever creates a file that must not exist yet holds the lock. A file does not know whether \
     its owner is still alive.",
    "文件不存在才能创建；谁创建成功，谁就持有锁。文件并不知道持有者是否还活着。",
);

pub(super) const SWITCHES: [Switch; 6] = [FENCING, KEY, MODE, STEAL, ATTRIBUTES, WATCHDOG];

pub(super) const MODE: Switch = Switch {
    name: "mode",
    title: Text::new("Opening the lock file", "打开锁文件的方式"),
    gloss: Text::new(
        "The flags with which a worker opens the lock file to take the lock.",
        "worker 加锁时用哪些标志打开锁文件。",
    ),
    values: &[
        choice(
            "excl",
            Text::new("O_CREAT with O_EXCL", "O_CREAT 加 O_EXCL"),
            Text::new(
                "Opening fails with EEXIST if the file exists, so only one worker succeeds.",
                "文件已存在时以 EEXIST 失败，所以只有一个 worker 能成功。",
            ),
        ),
        mistake(
            "truncate",
            Text::new("O_CREAT with O_TRUNC", "O_CREAT 加 O_TRUNC"),
            Text::new(
                "Opening empties the file and never fails, so every worker thinks it has the \
                 lock.",
                "打开时清空文件，从不失败，于是每个 worker 都以为拿到了锁。",
            ),
        ),
    ],
};

pub(super) const STEAL: Switch = Switch {
    name: "steal",
    title: Text::new("Stale lock", "失效锁的处理"),
    gloss: Text::new(
        "What a worker does about a lock so old that its owner may be dead.",
        "锁太久没有更新、持有者可能已经崩溃时，worker 怎么办。",
    ),
    values: &[
        choice(
            "next-generation",
            Text::new("creates the next file", "创建下一个文件"),
            Text::new(
                "Nothing is deleted. Whoever creates the next file of the chain with O_EXCL \
                 takes over, and only one can.",
                "什么都不删。谁用 O_EXCL 创建出链上的下一个文件，谁就接管锁，只有一个能成功。",
            ),
        ),
        mistake(
            "unlink",
            Text::new("deletes it", "删除它"),
            Text::new(
                "Checking and deleting are two steps. Two workers find the lock stale, and the \
                 second deletes the new lock of the first.",
                "检查和删除是两步。两个 worker 都判定锁已失效，后一个删掉的是前一个刚创建的锁。",
            ),
        ),
        choice(
            "off",
            Text::new("waits", "一直等"),
            Text::new(
                "Nobody ever takes over. If the owner dies, the lock stays for ever.",
                "从不接管。持有者一旦崩溃，锁就永远留在那里。",
            ),
        ),
    ],
};

pub(super) const ATTRIBUTES: Switch = Switch {
    name: "attributes",
    title: Text::new("File attributes", "文件属性"),
    gloss: Text::new(
        "Whether the lock file’s age comes from the server or from the client’s cache, as NFS \
         allows.",
        "锁文件的修改时间是向服务器查询，还是像 NFS 允许的那样取自客户端缓存。",
    ),
    values: &[
        choice(
            "opened",
            Text::new("opened first", "先打开再看"),
            Text::new(
                "Opening a file asks the server, so fstat returns current attributes.",
                "打开文件时会询问服务器，所以 fstat 得到的是最新属性。",
            ),
        ),
        mistake(
            "cached",
            Text::new("stat, cached", "stat，用缓存"),
            Text::new(
                "stat is answered from the cache for a while. A lock that was renewed still \
                 looks old.",
                "stat 在一段时间内直接读缓存，续过租的锁看上去仍然很旧。",
            ),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 7] = with_workload([STALE_AFTER, ACTIMEO]);

pub(super) const STALE_AFTER: Quantity = Quantity {
    name: "stale-after",
    title: Text::new("Stale after", "多久算失效"),
    gloss: Text::new(
        "How long after its last write a lock counts as abandoned.",
        "锁最后一次写入多久之后，就视为已被遗弃。",
    ),
    range: Range::Time { default: Span::s(30), least: Span::s(1), most: Span::s(600) },
};

pub(super) const ACTIMEO: Quantity = Quantity {
    name: "actimeo",
    title: Text::new("Attribute cache time", "属性缓存时间"),
    gloss: Text::new(
        "How long an NFS client trusts cached attributes before it asks again.",
        "NFS 客户端在多长时间内直接使用缓存的文件属性，不再询问服务器。",
    ),
    range: Range::Time { default: Span::s(60), least: Span::s(1), most: Span::s(600) },
};

pub(super) const ATOMIC_APPEND: Assumption = Assumption {
    with: &["fencing on", "key per-attempt"],
    text: Text::new(
        "Assumes that appending to a file is atomic. On NFS it is not, so two workers can get the same fencing token.",
        "前提：追加写文件是原子的。NFS 不保证这一点，两个 worker 可能拿到同一个栅栏令牌。",
    ),
};
