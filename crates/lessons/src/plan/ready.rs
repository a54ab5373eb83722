//! The built-in courses.

use faultline_engine::words::Text;

use super::{AS_NEEDED, Extra, Plan};
use crate::exercise::ExerciseKind;

pub struct ReadyCourse {
    pub name: Text,
    pub(super) lessons: &'static [&'static str],
    /// The exercises, by the lesson that they follow. Any course that includes all `lessons` gets them too.
    pub(super) exercises: &'static [(&'static str, ExerciseKind)],
    left_out: &'static [Extra],
}

/// The built-in courses, the shortest first.
pub static BUILT_IN: [&ReadyCourse; 3] = [&FORTY_FIVE_MINUTES, &TWO_HOURS, &ONE_DAY];

pub static FORTY_FIVE_MINUTES: ReadyCourse = ReadyCourse {
    name: Text::new("45 minutes", "45 分钟"),
    lessons: &["double-spend", "the-lock-that-expired"],
    exercises: &[],
    left_out: &[Extra::Discussions, Extra::OwnSystem],
};

pub static TWO_HOURS: ReadyCourse = ReadyCourse {
    name: Text::new("Two hours", "两小时"),
    lessons: &[
        "double-spend",
        "the-lock-that-expired",
        "how-two-phase-commit-works",
        "in-doubt-for-ever",
    ],
    exercises: &[
        ("double-spend", ExerciseKind::Fix),
        ("the-lock-that-expired", ExerciseKind::Break),
    ],
    left_out: &[],
};

pub static ONE_DAY: ReadyCourse = ReadyCourse {
    name: Text::new("One day", "一天"),
    lessons: &[
        "did-the-charge-go-through",
        "how-an-online-payment-works",
        "shipped-twice",
        "how-transactions-work",
        "double-spend",
        "how-a-redis-lock-works",
        "the-lock-that-expired",
        "the-task-that-died-with-its-worker",
        "slow-is-not-dead",
        "the-balance-that-came-back",
        "how-two-phase-commit-works",
        "in-doubt-for-ever",
        "how-sagas-and-tcc-work",
        "bob-has-spent-it",
        "how-raft-works",
        "how-raft-replicates",
        "the-balance-from-yesterday",
    ],
    exercises: &[
        ("double-spend", ExerciseKind::Fix),
        ("slow-is-not-dead", ExerciseKind::Fix),
        ("the-balance-that-came-back", ExerciseKind::Break),
        ("bob-has-spent-it", ExerciseKind::Break),
    ],
    left_out: &[],
};

impl ReadyCourse {
    pub fn plan(&self) -> Plan {
        let (lessons, left_out) = (self.lessons.to_vec(), self.left_out.to_vec());
        Plan { lessons, minutes: AS_NEEDED, left_out, ..Plan::default() }
    }
}
