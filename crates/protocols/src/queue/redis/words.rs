use faultline_arenas::queue::WORKLOAD;
use faultline_arenas::settings::{Quantity, Range};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const LIST: Text = Text::new(
    "Workers pop tasks from a list with BRPOP, as in Sidekiq. What a worker has popped is nowhere else: if it dies, the task is lost.",
    "worker 用 BRPOP 从列表中弹出任务，Sidekiq 就是这样。弹出的任务别处没有备份：worker 一死，任务就丢了。",
);

pub(super) const RELIABLE: Text = Text::new(
    "Workers move tasks to a second list with BLMOVE, and remove them when done. A reaper returns what stays there \
     for too long, even if the worker is only slow.",
    "worker 用 BLMOVE 把任务移到第二个列表，完成后再删除。停留太久的任务由 reaper 放回队列，哪怕 worker 只是慢。",
);

pub(super) const QUANTITIES: [Quantity; 5] = {
    let [top_ups, workers, work, slower] = WORKLOAD;
    [DEAD_AFTER, top_ups, workers, work, slower]
};

pub(super) const DEAD_AFTER: Quantity = Quantity {
    name: "dead-after",
    title: Text::new("Taken for dead after", "判定死亡时间"),
    gloss: Text::new(
        "How often the reaper looks at the tasks that are worked on. It returns what it has seen before.",
        "reaper 多久查看一次处理中的任务。上次见过的任务会被放回队列。",
    ),
    range: Range::Time { default: Span::s(30), least: Span::ms(100), most: Span::s(7_200) },
};
