use faultline_arenas::queue::WORKLOAD;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const CLAIMS: Text = Text::new(
    "Jobs are rows that say who has claimed them, and until when. A worker claims one in a short transaction, and works \
     without any. If it dies, the claim runs out, and another worker takes the job over.",
    "任务是表中的行，写明由谁认领、到何时为止。worker 用一个很短的事务认领任务，处理期间不占用事务。worker 死亡后，\
     认领到期，由别的 worker 接手。",
);

pub(super) const SWITCHES: [Switch; 3] = [CLOCK, END, HEARTBEAT];

pub(super) const CLOCK: Switch = Switch {
    name: "clock",
    title: Text::new("Time of a claim", "认领时间"),
    gloss: Text::new(
        "Whose clock says until when a job is claimed, and whether a claim is over.",
        "认领到何时为止、是否已到期，由谁的时钟决定。",
    ),
    values: &[
        choice(
            "database",
            Text::new("the database’s clock", "数据库的时钟"),
            Text::new(
                "The statement says now(). There is one clock, so all agree, even if it is wrong.",
                "语句里写 now()。时钟只有一个，即使不准，大家的判断也一致。",
            ),
        ),
        mistake(
            "worker",
            Text::new("each worker’s own", "各个 worker 自己的时钟"),
            Text::new(
                "The worker sends the time. If its clock is ahead, it takes over jobs that others are working on.",
                "时间由 worker 传入。它的时钟如果偏快，就会抢走别人正在处理的任务。",
            ),
        ),
    ],
};

pub(super) const END: Switch = Switch {
    name: "end",
    title: Text::new("End of a job", "结束任务"),
    gloss: Text::new(
        "Whether a worker credits the top-up and ends the job only if the claim is still its own.",
        "worker 入账并结束任务时，是否要求认领仍归自己。",
    ),
    values: &[
        choice(
            "if-claimed",
            Text::new("if still claimed", "仍归自己才结束"),
            Text::new(
                "The UPDATE also checks claimed_by. A worker that was too slow changes no row, and credits nothing.",
                "UPDATE 还会检查 claimed_by。太慢的 worker 改不到任何行，也就不会入账。",
            ),
        ),
        mistake(
            "unconditional",
            Text::new("always", "无条件结束"),
            Text::new(
                "The UPDATE only checks the job’s number. A worker that was too slow credits the top-up as well.",
                "UPDATE 只检查任务编号。太慢的 worker 也会再入一次账。",
            ),
        ),
    ],
};

pub(super) const HEARTBEAT: Switch = Switch {
    name: "heartbeat",
    title: Text::new("Heartbeat", "心跳"),
    gloss: Text::new(
        "Whether a worker extends its claim while it works, every third of the lease.",
        "worker 处理期间是否延长认领，每过三分之一租约延长一次。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开启"),
            Text::new(
                "A job may take as long as it likes. Only a worker that has died or stands still loses it.",
                "任务多久都可以。只有死亡或暂停的 worker 才会失去任务。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关闭"),
            Text::new(
                "The lease must outlast the longest job. A longer one is taken over again and again.",
                "租约必须比最长的任务更久。超时的任务会一再被别人接手。",
            ),
        ),
    ],
};

pub(super) const QUANTITIES: [Quantity; 5] = {
    let [top_ups, workers, work, slower] = WORKLOAD;
    [LEASE, top_ups, workers, work, slower]
};

pub(super) const LEASE: Quantity = Quantity {
    name: "lease",
    title: Text::new("Lease", "租约"),
    gloss: Text::new(
        "How long a claim lasts. If a worker dies, nobody takes over its job before that.",
        "一次认领的时长。worker 死亡后，它的任务也要等这么久才有人接手。",
    ),
    range: Range::Time { default: Span::s(30), least: Span::s(1), most: Span::s(86_400) },
};
