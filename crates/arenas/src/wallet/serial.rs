//! The serial check: does running the calls one at a time, in some order, give the same result? It is a law of the
//! user's own SQL. This file decides when it applies, and evaluates it on a world.

use faultline_kernel::text::Text;
use faultline_sql::{Anomaly, Contention, Recipe, Refusal, SerialOrders};

use super::database::Stored;
use super::{disks, laws};
use crate::actor::{World, score};
use crate::ledger::{Law, Payment, Score, Settlement};
use crate::settings::{Settings, Switch, choice};

/// The first value is the default in scripts. SQL that comes without a script gets `always`.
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
            Text::new("only without rules", "仅在没有规则时"),
            Text::new(
                "“Never” queries decide alone, if there are any.",
                "有 never 查询时，只按它们判断。",
            ),
        ),
        choice(
            "always",
            Text::new("always", "始终"),
            Text::new("Also with a “never” query.", "有 never 查询时也算。"),
        ),
    ],
};

/// The laws for a recipe that is checked both by its `never` queries and by the serial check.
static BOTH: [Law; 3] = [
    Law::NO_NEVER_QUERY_FINDS_A_ROW,
    Law::A_SERIAL_ORDER_GIVES_THE_RESULT,
    Law::EVERY_STATEMENT_IS_SIMULATED,
];

/// Returns the recipe's laws if they include the serial check. Without a parsed recipe it returns all of them, since a
/// script may expect any.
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
    /// Returns the serial orders, if the check is on and no call is under way in `score`.
    fn orders_at_the_end(&self, score: &Score) -> Option<&SerialOrders> {
        let is_open = |call: &Payment| call.settlement == Settlement::Open;
        if score.books.payments.iter().any(is_open) {
            None
        } else {
            self.serial_orders.0.as_deref()
        }
    }

    /// Compares the committed rows with the serial orders.
    pub(super) fn anomaly(&self, score: &Score) -> Option<Anomaly> {
        let orders = self.orders_at_the_end(score)?;
        if laws::has_refusal(score) { None } else { orders.anomaly(&self.server, &score.endings) }
    }

    /// Returns the reason why the serial check is inconclusive.
    pub(super) fn serial_doubt(&self, score: &Score) -> Option<&Refusal> {
        self.orders_at_the_end(score)?.doubt(&self.server, &score.endings)
    }
}

/// Returns the reason why the serial check is inconclusive for a world.
pub fn serial_doubt(world: &World) -> Option<&Refusal> {
    disks::<Stored>(world).find(|disk| disk.serial_orders.0.is_some())?.serial_doubt(&score(world))
}

/// Finds the worst error of a race that a handler has caught and made known to its caller, once all calls have ended.
pub fn reported_contention(world: &World) -> Option<Contention> {
    let score = score(world);
    disks::<Stored>(world).next()?.orders_at_the_end(&score)?.reported_contention(&score.endings)
}

/// Finds how a world's result differs from those of the serial orders, if it fails the serial check.
pub fn anomaly(world: &World) -> Option<Anomaly> {
    disks::<Stored>(world).next()?.anomaly(&score(world))
}
