//! Free play with a wallet. The payments begin together, and the learner schedules their statements.

use faultline_kernel::text::Text;

use crate::Role;
use crate::playground::{Deed, Playground, REQUESTS, Try, busy_workers};

pub(crate) static PLAYGROUND: Playground = Playground {
    arena: &super::ARENA,
    requests: &[],
    counted_as: REQUESTS,
    has_rush_hour: true,
    tries: &[
        Try {
            id: "lose-database-reply",
            text: Text::new("Lose a reply from the database.", "丢弃数据库的一条响应。"),
            deed: Deed::LoseFrom,
            targets: |world| world.nodes_as(Role::Bank),
        },
        Try {
            id: "crash-before-commit",
            text: Text::new("Crash a server before it commits.", "在提交之前让应用服务器崩溃。"),
            deed: Deed::Crash,
            targets: busy_workers,
        },
        Try {
            id: "pause-between-statements",
            text: Text::new(
                "Pause a server between two statements.",
                "在两条语句之间让应用服务器暂停。",
            ),
            deed: Deed::Pause,
            targets: busy_workers,
        },
    ],
};
