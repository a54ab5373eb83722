//! The faults that every queue is tested with.

use faultline_kernel::text::Text;

use crate::ledger::Law;
use crate::trial::{Column, Costs, Measure, Trial, Trials};

pub(super) static TRIALS: Trials = Trials {
    title: Text::new("Every queue, the same faults", "每一种队列，同样的故障"),
    gloss: Text::new(
        "What becomes of the top-ups; if one fails, of that one. Each cell is a run: select it to see what happened. \
         Each queue comes with its recommended settings first, then with each of its common mistakes.",
        "表中是充值的结果；如果有一笔出了问题，就显示那一笔。每一格都是一次运行，点开就能看到经过。每种队列先列推荐\
         的设置，再列各种常见错误。",
    ),
    script: "at 0s submit top-ups\n",
    laws: &[Law::A_TOP_UP_IS_CREDITED_ONCE, Law::NO_TOP_UP_IS_LOST],
    hides: None,
    all: &[
        Trial {
            name: "undisturbed",
            title: Text::new("nothing goes wrong", "一切正常"),
            rules: "",
        },
        Trial {
            name: "worker-crashes",
            title: Text::new("worker crashes, back in 1 s", "worker 崩溃，1 秒后恢复"),
            rules: "when worker-a takes crash worker-a 1s",
        },
        Trial {
            name: "worker-crashes-late",
            title: Text::new("worker crashes after the credit", "worker 在入账后崩溃"),
            rules: "when bank credits crash worker-a 1s",
        },
        // The pause is longer than every default time-out.
        Trial {
            name: "worker-pauses",
            title: Text::new("worker paused 2 hours", "worker 暂停 2 小时"),
            rules: "when worker-a takes pause worker-a 7200s",
        },
        Trial {
            name: "queue-crashes",
            title: Text::new("queue crashes, back in 1 s", "队列崩溃，1 秒后恢复"),
            rules: "when worker-a takes crash {server} 1s",
        },
        Trial {
            name: "answer-lost",
            title: Text::new("bank’s answer lost", "银行的响应丢失"),
            rules: "when bank credits drop bank -> worker-a",
        },
    ],
    costs: Some(Costs {
        title: Text::new("How long a batch takes", "处理一批充值需要多久"),
        gloss: Text::new(
            "Measured in runs with 9 top-ups of 1 s each and 3 workers, and nothing going wrong.",
            "在 9 笔充值（每笔 1 秒）、3 个 worker、一切正常的运行中测得。",
        ),
        varies: &["share"],
        columns: &[
            Column {
                name: "alike",
                title: Text::new("all workers equally fast", "所有 worker 一样快"),
                measure: Measure::Batch { slower: 1 },
            },
            Column {
                name: "one-slow",
                title: Text::new("one ten times slower", "其中一个慢十倍"),
                measure: Measure::Batch { slower: 10 },
            },
        ],
    }),
};
