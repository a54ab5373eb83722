//! The recipes: the SQL files in this folder, and the user's own SQL. Each file's first comment says what it does.
//!
//! `tests/data/sql/truth.tsv` records how ten of them end on PostgreSQL 15.18 and MySQL 8.4.2, in every interleaving.

use faultline_arenas::Entry;
use faultline_arenas::assumption::Assumption;
use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::dialect::Dialect;
use faultline_arenas::ledger::{Cents, Law};
use faultline_arenas::program::Language;
use faultline_arenas::wallet::books::{Books, Sum};
use faultline_arenas::wallet::text_of;
use faultline_arenas::wallet::words::{KNOBS, LOCKING_KNOBS, OWN_KNOBS};
use faultline_arenas::wallet::{self, ARENA, open, own};
use faultline_arenas::waste::{EventLog, Waste};
use faultline_arenas::weakness::{SpotFault, Weakness, weakness};
use faultline_kernel::text::Text;

use super::refunds;

const OVERDRAFT: &[Law] = &[Law::NO_WALLET_IS_OVERDRAWN];
const OVERDRAFT_OR_LOSS: &[Law] = &[Law::NO_WALLET_IS_OVERDRAWN, Law::NO_UPDATE_IS_LOST];
const TWICE: &[Law] = &[Law::NOTHING_IS_PAID_TWICE];
const TWICE_OR_LOSS: &[Law] = &[Law::NO_UPDATE_IS_LOST, Law::NOTHING_IS_PAID_TWICE];
const ANY: &[Law] = &[Law::NO_NEVER_QUERY_FINDS_A_ROW, Law::EVERY_STATEMENT_IS_SIMULATED];

const ALICE: Sum = Sum {
    owner: "alice",
    table: "accounts",
    column: "balance",
    filter: Some(("id", 1)),
    is_itemised: false,
};
const SHOPS: Sum =
    Sum { owner: "shops", table: "payouts", column: "amount", filter: None, ..ALICE };
const ENTRIES_OF_ALICE: Sum = Sum {
    table: "ledger",
    column: "amount",
    filter: Some(("account", 1)),
    is_itemised: true,
    ..ALICE
};

const BALANCE: Books =
    Books { accounts: &[ALICE], total: None, wallets: "accounts", premise: None };
const PAYOUTS: Books =
    Books { accounts: &[ALICE, SHOPS], total: Some(Cents::whole(100)), ..BALANCE };
const TRANSFERS: Books = Books {
    accounts: &[ALICE, Sum { owner: "bob", filter: Some(("id", 2)), ..ALICE }],
    total: Some(Cents::whole(200)),
    ..BALANCE
};
const LEDGER: Books = Books { accounts: &[ENTRIES_OF_ALICE], wallets: "wallets", ..BALANCE };
const REFUNDS: Books = Books {
    accounts: &[Sum { table: "refunds", filter: None, ..ENTRIES_OF_ALICE }],
    premise: Some((Text::new("paid before", "原付款"), "100.00")),
    ..LEDGER
};
const CHECKED: Books =
    Books { premise: Some((Text::new("CHECK", "CHECK"), "balance >= 0")), ..PAYOUTS };
const KEYED: Books = Books {
    accounts: &[ALICE, Sum { is_itemised: true, ..SHOPS }],
    premise: Some((Text::new("unique key", "唯一键"), "request")),
    ..PAYOUTS
};
const UNKEYED: Books =
    Books { premise: Some((Text::new("plain index", "普通索引"), "request")), ..KEYED };

/// Builds the recipes' entries from a name, settings, laws, books, and a description in English and Chinese.
/// `in` selects a variant of the arena that has its own wording.
macro_rules! entries {
    ($($id:literal $(in $arena:path)?: $knobs:ident, $laws:ident, $books:expr, $en:literal, $zh:literal;)+) => {
        &[$(Entry {
            arena: [$(&$arena,)? &ARENA][0],
            id: $id,
            gloss: Text::new($en, $zh),
            knobs: $knobs,
            sources: &["app.rs"],
            open: |settings| open(settings, text_of($id, settings), $laws, $books),
        }),+]
    };
}

pub(super) static ENTRIES: &[Entry] = entries! {
    "check-then-debit": KNOBS, OVERDRAFT_OR_LOSS, PAYOUTS,
        "Each server reads the balance, checks it, and subtracts its payment. If both read first, the wallet is spent twice.",
        "每台服务器先读余额，检查后再扣款。如果两边都先读，同一笔钱就会花两次。";
    "read-check-write": KNOBS, OVERDRAFT_OR_LOSS, PAYOUTS,
        "Each server computes the new balance and writes it back, as an ORM’s save() does. One write can overwrite the other.",
        "每台服务器自己算出新余额再写回，ORM 的 save() 就是这样。后一次写入可能覆盖前一次。";
    "guarded-update": KNOBS, OVERDRAFT_OR_LOSS, PAYOUTS,
        "The UPDATE itself checks the balance. If it changes no row, the payment is declined.",
        "由 UPDATE 自己检查余额。没有更新任何行，就拒绝付款。";
    "for-update": KNOBS, OVERDRAFT_OR_LOSS, PAYOUTS,
        "Reading the balance locks its row, so the second server waits until the first has committed.",
        "读余额时就锁住这一行，第二台服务器要等第一台提交。";
    "version-column": KNOBS, OVERDRAFT_OR_LOSS, PAYOUTS,
        "Optimistic locking: the UPDATE names the version that was read. If another payment came first, it changes no row.",
        "乐观锁：UPDATE 带上读到的版本号。如果另一笔付款抢先了，就一行也更新不到。";
    "check-constraint": KNOBS, OVERDRAFT_OR_LOSS, CHECKED,
        "The table has CHECK (balance >= 0). An UPDATE that would overdraw the wallet fails with an error.",
        "表上有 CHECK (balance >= 0)。会造成透支的 UPDATE 直接报错。";
    "process-mutex": KNOBS, OVERDRAFT_OR_LOSS, PAYOUTS,
        "The transaction runs under a mutex, as in a synchronized method. But each server has a mutex of its own.",
        "事务在互斥锁里执行，就像 synchronized 方法。但每台服务器各有各的锁。";
    "ledger-sum": KNOBS, OVERDRAFT, LEDGER,
        "The balance is the sum of a ledger, and a payment adds a row. Two payments write no row in common.",
        "余额是流水之和，付款就是插入一行。两笔付款不会写同一行。";
    // Mistake: at PostgreSQL's repeatable read, the sum comes from a snapshot that is older than the lock.
    "lock-then-sum": KNOBS, OVERDRAFT, LEDGER,
        "Each server locks the wallet’s row before it sums the ledger. That is safe only if the sum sees the latest rows.",
        "每台服务器先锁住钱包那一行，再对流水求和。只有求和能看到最新的行，这样做才安全。";
    "one-statement": KNOBS, OVERDRAFT, LEDGER,
        "A single INSERT … SELECT checks the sum and adds the row. One statement is not the same as one at a time.",
        "一条 INSERT … SELECT 同时完成求和检查和插入。但一条语句并不等于串行执行。";
    "check-then-insert": KNOBS, TWICE, UNKEYED,
        "The same request comes twice. Each server looks for it with FOR UPDATE, and finds no row to lock.",
        "同一个请求来了两次。两台服务器都用 FOR UPDATE 查它，却没有行可锁。";
    "unique-request": KNOBS, TWICE_OR_LOSS, KEYED,
        "The same request comes twice. Its number is a unique key, so only one INSERT succeeds.",
        "同一个请求来了两次。请求号是唯一键，所以只有一次 INSERT 能成功。";
    "two-refunds" in refunds::ARENA: KNOBS, TWICE, REFUNDS,
        "Two people refund the same payment of 100.00. Each checks that the refunds so far leave enough.",
        "两个人给同一笔 100.00 的付款退款。各自都会先检查剩余的可退金额。";
    "opposite-transfers": KNOBS, OVERDRAFT_OR_LOSS, TRANSFERS,
        "Alice pays Bob while Bob pays Alice. No money is lost, but they lock their rows in opposite orders.",
        "Alice 和 Bob 同时给对方转账。钱不会出错，但两边加锁的顺序相反。";
    "unlock-before-commit": LOCKING_KNOBS, OVERDRAFT, BALANCE,
        "A lock in Redis is taken and released inside the transaction, as with Redisson in a @Transactional method.",
        "在事务内部获取并释放 Redis 锁，就像在 @Transactional 方法里使用 Redisson。";
    "unlock-after-commit": LOCKING_KNOBS, OVERDRAFT, BALANCE,
        "A lock in Redis surrounds the whole transaction. That is safe for as long as its lease lasts.",
        "Redis 锁包住整个事务。只要租约没有到期，就是安全的。";
    "sql" in own::ARENA: OWN_KNOBS, ANY, Books::default(),
        "Your own tables and transactions, run by two application servers or more.",
        "你自己的表和事务，由两台或更多应用服务器同时执行。";
};

const CHECK_IS_ENFORCED: Assumption = Assumption {
    with: &[],
    text: Text::new(
        "Assumes PostgreSQL, or MySQL 8.0.16 or later. An older MySQL accepts CHECK and ignores it, without a warning.",
        "前提：使用 PostgreSQL，或 MySQL 8.0.16 及以上。更早的 MySQL 会接受 CHECK 却不执行，也没有任何警告。",
    ),
};

pub(super) static DESCRIPTORS: &[Descriptor] = &[
    Descriptor::of(
        "check-then-debit",
        Guarantee::none(
            "two payments at once can overdraw the wallet.",
            "两笔并发付款就可能透支。",
        ),
    )
    .weaknesses(&[STALE_CHECK]),
    Descriptor::of(
        "read-check-write",
        Guarantee::none(
            "one payment can overwrite the other’s debit.",
            "一笔付款的扣款可能被另一笔覆盖。",
        ),
    )
    .weaknesses(&[LOST_UPDATE]),
    Descriptor::of(
        "guarded-update",
        Guarantee::of(
            "No overdraft and no lost update, in any order of statements.",
            "语句无论怎样交错，都不会透支，也不会丢失更新。",
        ),
    )
    .weaknesses(&[STALE_CHECK]),
    Descriptor::of(
        "for-update",
        Guarantee::of(
            "No overdraft and no lost update; the second payment waits.",
            "不会透支，也不会丢失更新；第二笔付款需要等待。",
        ),
    )
    .weaknesses(&[STALE_CHECK]),
    Descriptor::of(
        "version-column",
        Guarantee::of(
            "No overdraft and no lost update; the loser of a race is declined.",
            "不会透支，也不会丢失更新；竞争失败的付款被拒绝。",
        ),
    )
    .weaknesses(&[LOST_UPDATE]),
    Descriptor::of(
        "check-constraint",
        Guarantee::of(
            "No overdraft; the payment that would cause it gets an error.",
            "不会透支；会造成透支的付款直接报错。",
        ),
    )
    .weaknesses(&[STALE_CHECK])
    .assuming(&[CHECK_IS_ENFORCED]),
    Descriptor::of(
        "process-mutex",
        Guarantee::none("two servers do not share a mutex.", "两台服务器并不共用一把互斥锁。"),
    )
    .weaknesses(&[STALE_CHECK]),
    Descriptor::of(
        "ledger-sum",
        Guarantee::none(
            "two payments can see the same sum and overdraw.",
            "两笔付款可能算出同一个余额，导致透支。",
        ),
    )
    .weaknesses(&[WRITE_SKEW]),
    Descriptor::of(
        "lock-then-sum",
        Guarantee::of(
            "No overdraft, as long as PostgreSQL runs at read committed.",
            "PostgreSQL 使用读已提交时，不会透支。",
        ),
    )
    .weaknesses(&[WRITE_SKEW]),
    Descriptor::of(
        "one-statement",
        Guarantee::none(
            "two such statements at once can still overdraw.",
            "两条这样的语句并发执行，仍可能透支。",
        ),
    )
    .weaknesses(&[WRITE_SKEW]),
    Descriptor::of(
        "check-then-insert",
        Guarantee::none("a repeated request can be paid twice.", "重复的请求可能付款两次。"),
    )
    .weaknesses(&[DOUBLE_INSERT]),
    Descriptor::of(
        "unique-request",
        Guarantee::of(
            "A request is paid at most once, however often it comes.",
            "同一个请求无论来几次，最多只付一次款。",
        ),
    )
    .weaknesses(&[DOUBLE_INSERT]),
    Descriptor::of(
        "two-refunds",
        Guarantee::none(
            "together the refunds can exceed the payment.",
            "两笔退款加起来可能超过付款金额。",
        ),
    )
    .weaknesses(&[WRITE_SKEW])
    .dialect(&refunds::DIALECT),
    Descriptor::of(
        "opposite-transfers",
        Guarantee::of(
            "No money is lost, but a deadlock can abort one transfer.",
            "钱不会丢，但死锁可能让其中一笔转账失败。",
        ),
    )
    .dialect(&DEADLOCKING)
    .weaknesses(&[WEAK_ISOLATION]),
    Descriptor::of(
        "unlock-before-commit",
        Guarantee::none(
            "the next holder can read the old balance and overdraw.",
            "下一个持锁者可能读到旧余额，导致透支。",
        ),
    )
    .weaknesses(&[EARLY_UNLOCK]),
    Descriptor::of(
        "unlock-after-commit",
        Guarantee::of(
            "No overdraft, unless the lease runs out or Redis restarts.",
            "不会透支，除非租约到期或 Redis 重启。",
        ),
    )
    .weaknesses(&[EARLY_UNLOCK]),
    Descriptor::of(
        "sql",
        Guarantee::of(
            "As safe as your SQL. The example has a race.",
            "是否安全取决于你的 SQL；自带的示例存在竞态。",
        ),
    )
    .weaknesses(&[WEAK_ISOLATION])
    .running(Language::Sql)
    .dialect(&own::DIALECT),
];

const STALE_CHECK: Weakness =
    weakness(SpotFault::SecondRequest, Machine::Worker, "check-then-act race");
const LOST_UPDATE: Weakness = weakness(SpotFault::SecondRequest, Machine::Worker, "lost update");
const WRITE_SKEW: Weakness = weakness(SpotFault::SecondRequest, Machine::Worker, "write skew");
const DOUBLE_INSERT: Weakness =
    weakness(SpotFault::SecondRequest, Machine::Worker, "check-then-insert race");
const WEAK_ISOLATION: Weakness =
    weakness(SpotFault::SecondRequest, Machine::Worker, "weak isolation");
const EARLY_UNLOCK: Weakness =
    weakness(SpotFault::SecondRequest, Machine::Worker, "unlock before commit");

static DEADLOCKING: Dialect = Dialect { waste: last_deadlock, ..Dialect::PLAIN };

fn last_deadlock(log: &EventLog<'_>) -> Option<Waste> {
    let (step, node) = log.of(&wallet::event::DEADLOCKS).pop()?;
    let text = Text::new("ended a deadlock", "解除了死锁").into();
    Some(Waste { node, steps: (step, step), text })
}
