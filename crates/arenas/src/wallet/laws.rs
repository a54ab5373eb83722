//! The laws about the committed rows. Each stands for `never` queries of the recipe, or for the serial check.
//!
//! A statement that is not simulated breaks `every_statement_is_simulated`, so no search can call it safe.

use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

use crate::ledger::{Booked, Claim, Claimed, Fact, Law, Payment, Score};

pub const LAWS: [Law; 6] = [
    Law::NO_WALLET_IS_OVERDRAWN,
    Law::NO_UPDATE_IS_LOST,
    Law::NOTHING_IS_PAID_TWICE,
    Law::NO_NEVER_QUERY_FINDS_A_ROW,
    Law::EVERY_STATEMENT_IS_SIMULATED,
    Law::A_SERIAL_ORDER_GIVES_THE_RESULT,
];

/// The names of the built-in recipes' `never` queries, in the order of their laws.
const QUERIES: [&str; 3] = ["overdraft", "lost_update", "paid_twice"];
const ANY_QUERY: u8 = 3;
const SIMULATED: u8 = 4;
const SERIAL: u8 = 5;

impl Law {
    /// No SQL commit leaves a balance below zero.
    pub const NO_WALLET_IS_OVERDRAWN: Law = Law {
        name: "no_wallet_is_overdrawn",
        title: Text::new("No wallet is overdrawn", "没有钱包透支"),
        sentence: Text::new(
            "No commit leaves a balance below zero.",
            "任何一次提交之后，余额都不会低于零。",
        ),
        breach: Text::new("wallet overdrawn", "钱包透支"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| breaches(score, 0),
    };

    /// After every SQL commit, the balances and the payouts add up to the opening total.
    pub const NO_UPDATE_IS_LOST: Law = Law {
        name: "no_update_is_lost",
        title: Text::new("No update is lost", "更新不会丢失"),
        sentence: Text::new(
            "After every commit, the balances and what was paid out add up to what there was at the start.",
            "每次提交之后，余额加上已付出的金额，都等于最初的总额。",
        ),
        breach: Text::new("update lost", "更新丢失"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| breaches(score, 1),
    };

    /// A repeated request is paid once, and refunds never exceed their payment.
    pub const NOTHING_IS_PAID_TWICE: Law = Law {
        name: "nothing_is_paid_twice",
        title: Text::new("Nothing is paid twice", "不会重复出款"),
        sentence: Text::new(
            "A request that comes twice is paid once, and refunds never exceed their payment.",
            "重复的请求只出款一次；退款总额不会超过原付款金额。",
        ),
        breach: Text::new("money paid out twice", "重复出款"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| breaches(score, 2),
    };

    /// After every SQL commit, each query under `-- never:` has an empty result.
    pub const NO_NEVER_QUERY_FINDS_A_ROW: Law = Law {
        name: "no_never_query_finds_a_row",
        title: Text::new("No “never” query finds a row", "never 查询查不到任何行"),
        sentence: Text::new(
            "After every commit, each query under “-- never:” has an empty result.",
            "每次提交之后，“-- never:”下的每条查询结果都为空。",
        ),
        breach: Text::new("a “never” query finds a row", "never 查询查到了行"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| breaches(score, ANY_QUERY),
    };

    /// The SQL calls that wrote would also write, and leave the same rows, if run one by one in some order. Those
    /// that only read would return the same.
    pub const A_SERIAL_ORDER_GIVES_THE_RESULT: Law = Law {
        name: "a_serial_order_gives_the_result",
        title: Text::new("A serial order gives the result", "结果与某个串行顺序一致"),
        sentence: Text::new(
            "Run one after another in some order, the calls that wrote all write too and leave the same rows, and those that only read return the same.",
            "按某个顺序逐个执行时，提交了写入的调用同样都会写入，并留下相同的行；只读的调用也返回相同的结果。",
        ),
        breach: Text::new("not serializable", "不可串行化"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| breaches(score, SERIAL),
    };

    /// The law that keeps a search from calling SQL safe that it could not simulate.
    pub const EVERY_STATEMENT_IS_SIMULATED: Law = Law {
        name: "every_statement_is_simulated",
        title: Text::new("Every statement is simulated", "每条语句都能模拟"),
        sentence: Text::new(
            "The run meets no SQL that the simulated database refuses. After such a statement, it says nothing about a real one.",
            "运行中没有遇到模拟数据库不支持的 SQL。一旦遇到，之后的结果就不能代表真实的数据库。",
        ),
        breach: Text::new("SQL not simulated", "SQL 无法模拟"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| breaches(score, SIMULATED),
    };
}

/// Returns the facts of the law at index `law` of [`LAWS`]: whether it is broken, and which calls have committed a
/// change. The latter let `why` follow the commits.
fn breaches(score: &Score, law: u8) -> Vec<Fact> {
    let is_broken = Claimed::Breaks(law).among(&score.claims).next().is_some();
    let has_written = |it: &Payment| it.booked(Booked::Done).next().is_some();
    let writers =
        score.books.payments.iter().map(|it| Fact::new(it.id.0, has_written(it), is_broken));
    std::iter::once(Fact::new(0u8, is_broken, is_broken)).chain(writers).collect()
}

/// Returns the claim that a `never` query finds a row. `laws` are those of its recipe.
pub(super) fn finds(node: NodeId, query: &str, laws: &[Law]) -> Claim {
    let own = QUERIES.iter().position(|it| *it == query).filter(|at| laws.contains(&LAWS[*at]));
    Claim { lane: node, kind: Claimed::Breaks(own.map_or(ANY_QUERY, |at| at as u8)), whose: node }
}

pub(super) fn not_serializable(node: NodeId) -> Claim {
    Claim { lane: node, kind: Claimed::Breaks(SERIAL), whose: node }
}

pub(super) fn has_refusal(score: &Score) -> bool {
    Claimed::Breaks(SIMULATED).among(&score.claims).next().is_some()
}

pub(super) fn not_simulated(node: NodeId) -> Claim {
    Claim { lane: node, kind: Claimed::Breaks(SIMULATED), whose: node }
}
