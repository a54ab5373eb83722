use faultline_arenas::queue::WORKLOAD;
use faultline_arenas::settings::{Quantity, Range, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const CELERY: Text = Text::new(
    "The broker hands out tasks and waits for acknowledgements. What is not acknowledged within the visibility time-out \
     is handed out again. As in Celery with Redis (kombu 5.7), the worker itself enters a task as unacknowledged: until \
     then, the broker has forgotten it.",
    "broker 分发任务并等待确认。在可见性超时之前没有确认的任务，会再次分发。和使用 Redis 的 Celery（kombu 5.7）一样，任务\
     由 worker 自己登记为未确认；在此之前，broker 里没有它的记录。",
);

pub(super) const SHARING: Text = Text::new(
    "Three ways to share a batch. They differ when one worker is slow.",
    "分摊一批任务的三种方式。只要有一个 worker 慢，差别就显现出来。",
);

pub(super) const ACKNOWLEDGE: Switch = Switch {
    name: "acknowledge",
    title: Text::new("Acknowledge", "确认时机"),
    gloss: Text::new(
        "When a worker tells the broker that it can forget the task: task_acks_late in Celery.",
        "worker 何时告诉 broker 可以忘掉这个任务，对应 Celery 的 task_acks_late。",
    ),
    values: &[
        choice(
            "late",
            Text::new("when it is done", "完成之后"),
            Text::new(
                "If the worker dies while it runs the task, the task runs again. So its effect needs a key.",
                "worker 在执行中死亡，任务会再次执行，所以入账需要幂等键。",
            ),
        ),
        mistake(
            "early",
            Text::new("right before it runs", "执行之前"),
            Text::new(
                "Celery’s default. If the worker dies, the task is lost.",
                "Celery 的默认设置。worker 一旦死亡，任务就丢了。",
            ),
        ),
    ],
};

pub(super) const SHARE: Switch = Switch {
    name: "share",
    title: Text::new("Share the load", "分摊方式"),
    gloss: Text::new("How tasks come to workers.", "任务怎样分到各个 worker。"),
    values: &[
        choice(
            "pull",
            Text::new("pull one at a time", "每次取一个"),
            Text::new(
                "A worker takes a task when it is free. A slow one just takes fewer.",
                "worker 空闲时才取任务，慢的自然取得少。",
            ),
        ),
        choice(
            "steal",
            Text::new("deal out, then steal", "先分配，再窃取"),
            Text::new(
                "All tasks are dealt out at once. Whoever is idle takes the last task that another has reserved.",
                "先把任务全部分配出去。空闲的 worker 从别人预留的任务里拿走最后一个。",
            ),
        ),
        mistake(
            "round-robin",
            Text::new("deal out in turn", "轮流分配"),
            Text::new(
                "All tasks are dealt out at once. The batch is done when the slowest worker is.",
                "先把任务全部分配出去。最慢的 worker 做完，整批才算完成。",
            ),
        ),
    ],
};

/// Celery's default with Redis.
pub(super) const VISIBILITY: Span = Span::s(3_600);

pub(super) const QUANTITIES: [Quantity; 6] = {
    let [top_ups, workers, work, slower] = WORKLOAD;
    [VISIBILITY_TIMEOUT, PREFETCH, top_ups, workers, work, slower]
};

pub(super) const VISIBILITY_TIMEOUT: Quantity = Quantity {
    name: "visibility-timeout",
    title: Text::new("Visibility time-out", "可见性超时"),
    gloss: Text::new(
        "How long a task may stay unacknowledged before it is handed out again. Each worker judges that by its own clock.",
        "任务多久没有确认就会再次分发。每个 worker 按自己的时钟判断。",
    ),
    range: Range::Time { default: VISIBILITY, least: Span::ms(100), most: Span::s(86_400) },
};

pub(super) const PREFETCH: Quantity = Quantity {
    name: "prefetch",
    title: Text::new("Prefetch", "预取数量"),
    gloss: Text::new(
        "How many unacknowledged tasks a worker may have. The clock of the visibility time-out runs for all of them.",
        "一个 worker 最多持有多少个未确认的任务。它们的可见性超时都在计时。",
    ),
    range: Range::Count { default: 4, least: 1, most: 9 },
};
