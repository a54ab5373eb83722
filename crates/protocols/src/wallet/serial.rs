//! The serial check as a law of somebody's own SQL: when it applies, and what it finds in a world.

use faultline_kernel::text::Text;
use faultline_sql::{Anomaly, Recipe, Refusal};

use super::database::Stored;
use super::{disks, laws};
use crate::actor::{World, score};
use crate::ledger::{Law, Score, Settlement};
use crate::settings::{Settings, Switch, choice};

pub const SERIAL_CHECK: Switch = Switch {
    name: "serial-check",
    title: Text::new("Serial check", "串行检查"),
    gloss: Text::new(
        "When a result that no serial order gives breaks a law.",
        "结果与任何串行顺序都不同时，是否算违反不变量。",
    ),
    values: &[
        choice(
            "auto",
            Text::new("automatic", "自动"),
            Text::new("Only without a “never” query.", "只在没有 never 查询时算。"),
        ),
        choice(
            "always",
            Text::new("always", "始终"),
            Text::new("Also with a “never” query.", "有 never 查询时也算。"),
        ),
    ],
};

/// The laws with the check, and with `never` queries too.
static BOTH: [Law; 3] = [
    Law::NO_NEVER_QUERY_FINDS_A_ROW,
    Law::A_SERIAL_ORDER_GIVES_THE_RESULT,
    Law::EVERY_STATEMENT_IS_SIMULATED,
];

/// Returns the laws of some SQL if they include the check. While it is unread, a script may expect any of them.
pub(super) fn laws_with_check(
    settings: &Settings,
    recipe: Option<&Recipe>,
) -> Option<&'static [Law]> {
    match recipe {
        Some(recipe) if recipe.nevers().is_empty() => Some(&BOTH[1..]),
        Some(_) if settings.is_at(&SERIAL_CHECK, "auto") => None,
        _ => Some(&BOTH),
    }
}

impl Stored {
    /// Compares the committed rows with the serial orders, if no call is under way in `score`.
    pub(super) fn anomaly(&self, score: &Score) -> Option<Anomaly> {
        let orders = self.serial_orders.0.as_ref()?;
        if is_open(score) || laws::has_refusal(score) { None } else { orders.anomaly(&self.server) }
    }

    /// Says why the comparison cannot be decided, if `has_ended` finds no call under way.
    pub(super) fn serial_doubt(&self, has_ended: &dyn Fn() -> bool) -> Option<&Refusal> {
        self.serial_orders.0.as_ref()?.doubt(&self.server, has_ended)
    }
}

/// Tells whether a call is under way.
pub(super) fn is_open(score: &Score) -> bool {
    score.books.payments.iter().any(|call| call.settlement == Settlement::Open)
}

/// Says why the serial check cannot judge a world.
#[doc(hidden)]
pub fn serial_doubt(world: &World) -> Option<&Refusal> {
    disks::<Stored>(world).next()?.serial_doubt(&|| !is_open(&score(world)))
}

/// Finds how a world that breaks the check's law differs from the serial orders.
pub fn anomaly(world: &World) -> Option<Anomaly> {
    disks::<Stored>(world).next()?.anomaly(&score(world))
}
