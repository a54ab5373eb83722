//! What to write in place of SQL that is not modelled.

use crate::text::Text;

/// The beginnings of some SQL, and the step for it.
const STEPS: [(&str, Text); 8] = [
    (
        "WITH",
        Text::new(
            "Write its parts as statements between BEGIN and COMMIT, and pass their values on with INTO.",
            "请把各部分拆成单独的语句，放在 BEGIN 和 COMMIT 之间，用 INTO 传递结果。",
        ),
    ),
    (
        "CALL",
        Text::new(
            "A transaction can call `redis_lock`, `redis_unlock`, `mutex_lock` and `mutex_unlock`. Put a procedure’s statements in place of its call.",
            "事务里可以调用 `redis_lock`、`redis_unlock`、`mutex_lock` 和 `mutex_unlock`。如果是存储过程，请把它的语句直接写在这里。",
        ),
    ),
    (
        "LOCK TABLE|UNLOCK TABLE",
        Text::new(
            "In MySQL, lock a row that all calls share with `SELECT … FOR UPDATE`, or take `GET_LOCK`.",
            "在 MySQL 中，请用 `SELECT … FOR UPDATE` 锁住各调用共用的一行，或改用 `GET_LOCK`。",
        ),
    ),
    (
        "MERGE|REPLACE",
        Text::new(
            "Use INSERT with ON CONFLICT or ON DUPLICATE KEY UPDATE.",
            "请改用带 ON CONFLICT 或 ON DUPLICATE KEY UPDATE 的 INSERT。",
        ),
    ),
    (
        "UNION|EXCEPT|INTERSECT|FROM (",
        Text::new(
            "Write each query by itself, with INTO or its own `-- never:` line.",
            "请把各个查询分开写，分别使用 INTO 或单独的 `-- never:`。",
        ),
    ),
    (
        "UPDATE … FROM|DELETE … USING|UPDATE / DELETE … JOIN|JOIN … FOR",
        Text::new(
            "Read the other table first, with INTO, and then name one table.",
            "请先用 INTO 读出另一张表的值，再只对一张表操作。",
        ),
    ),
    ("CREATE VIEW", Text::new("Name its tables in its place.", "请直接使用视图背后的表。")),
    ("READ UNCOMMITTED", Text::new("Use READ COMMITTED.", "请改用 READ COMMITTED。")),
];
const OTHERWISE: Text = Text::new(
    "Leave it out if it has no part in the race, or else write it with plainer SQL.",
    "如果它与竞态无关，请删掉；否则请改用更简单的 SQL。",
);

pub(super) fn next_step(sql: &str) -> Text {
    let sql = sql.to_uppercase();
    let begins = |start: &str| {
        let is_whole = |rest: &str| !rest.starts_with(char::is_alphabetic) || start.contains(' ');
        sql.strip_prefix(start).is_some_and(is_whole)
    };
    STEPS.iter().find(|(starts, _)| starts.split('|').any(begins)).map_or(OTHERWISE, |it| it.1)
}
