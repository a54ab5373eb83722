//! The events of a transfer by message.

use faultline_kernel::text::Text;

use crate::event::Verb;

/// Declares a verb about a transfer, from its name, its labels and its sentences.
macro_rules! verb {
    ($verb:ident $name:literal, $label:literal $zh_label:literal, $en:literal $zh:literal) => {
        pub static $verb: Verb = Verb {
            name: $name,
            label: Text::new($label, $zh_label),
            numbers: &["transfer"],
            says: |_| Text::new($en, $zh),
        };
    };
}

verb!(INSERTS_ROW "inserts-row", "inserts row" "插入记录",
    "{who} inserts the row of transfer {transfer}, which is not committed yet"
    "{who}插入转账 #{transfer} 的记录，尚未提交");
verb!(SENDS_COMMIT "sends-commit", "sends COMMIT" "发出 COMMIT",
    "{who} asks to commit transfer {transfer}" "{who}请求提交转账 #{transfer}");
verb!(MARKS "marks", "inserts marker" "插入回滚标记",
    "{who} inserts a marker, so that transfer {transfer} can never commit"
    "{who}插入回滚标记，转账 #{transfer} 从此无法提交");
verb!(STORES_HALF "stores-half", "half message" "保存半消息",
    "{who} stores a half message for transfer {transfer}, which no consumer can see"
    "{who}保存转账 #{transfer} 的半消息，消费者还看不到它");
verb!(QUEUES "queues", "queues message" "消息入队",
    "{who} queues the message of transfer {transfer} for its consumers"
    "{who}把转账 #{transfer} 的消息放入队列，等待消费");
verb!(CHECKS_BACK "checks-back", "checks back" "回查",
    "{who} checks back on transfer {transfer}" "{who}回查转账 #{transfer}");
verb!(DROPS_HALF "drops-half", "drops message" "丢弃半消息",
    "{who} drops the half message of transfer {transfer}" "{who}丢弃转账 #{transfer} 的半消息");
verb!(REFUSES_COMMIT "refuses-commit", "too late" "提交太晚",
    "{who} refuses the producer’s commit of transfer {transfer} as too late"
    "{who}认为转账 #{transfer} 的提交来得太晚，予以拒绝");
verb!(DROPS_JOB "drops-job", "drops job" "放弃任务",
    "{who} finds no row for transfer {transfer}, and drops the job"
    "{who}查不到转账 #{transfer} 的记录，放弃了这个任务");
