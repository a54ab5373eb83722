//! The closed table of operators, functions and casts. Whatever it lacks is refused.
//!
//! `tests/fidelity/transactions/operations.rs` runs every row on the real servers, with each type's edge values.

use Kind::{BigInt, Bool, Char, Date, Double, Int, Opaque, Quoted, SmallInt, Text};
use Kind::{Timestamp, TimestampTz, Unsigned, Uuid};

use super::Kind;
use faultline_sql::tree::{Datum, Engine, Op, Time, Type};

const POSTGRES: &[Engine] = &[Engine::Postgres];
const MYSQL: &[Engine] = &[Engine::MySql];
const BOTH: &[Engine] = &Engine::ALL;

const DECIMAL: Kind = Kind::Decimal(0);
const ENUM: Kind = Kind::Enum(0);
/// Stands for each of a row's kinds in turn.
const T: Kind = Kind::Any;

/// The way to compute a form.
pub(super) enum Meaning {
    Apply(Op),
    /// The operand itself.
    Same,
    Value(fn() -> Datum),
    /// None that is modelled. The row keeps a cast from leading to another, which the server would not choose.
    Refused,
}

use Meaning::{Apply, Refused, Same, Value};

/// SQL with a `#` for each operand, and its meaning. `#…` is one operand or more, all of one kind.
type Forms = &'static [(&'static str, Meaning)];

const EQUALITY: Forms = &[("# = #", Apply(Op::Eq)), ("# <> #", Apply(Op::Ne))];
const ORDER: Forms = &[
    ("# < #", Apply(Op::Lt)),
    ("# <= #", Apply(Op::Le)),
    ("# > #", Apply(Op::Gt)),
    ("# >= #", Apply(Op::Ge)),
];
const ARITHMETIC: Forms =
    &[("# + #", Apply(Op::Add)), ("# - #", Apply(Op::Sub)), ("# * #", Apply(Op::Mul))];
const REMAINDER: Forms = &[("# % #", Apply(Op::Rem)), ("mod(#, #)", Apply(Op::Rem))];
const EXTREMES: Forms = &[("greatest(#…)", Apply(Op::Greatest)), ("least(#…)", Apply(Op::Least))];
const MIN_MAX: Forms = &[("min(#)", Apply(Op::Min)), ("max(#)", Apply(Op::Max))];
const ROUND: Forms = &[("round(#)", Apply(Op::Round(0))), ("round(#, 2)", Apply(Op::Round(2)))];
const GROUPING: Forms = &[("GROUP BY #", Same), ("count(DISTINCT #)", Apply(Op::CountDistinct))];
const JOIN: Forms = &[("# || #", Apply(Op::Concat))];
const DAYS: Forms = &[("# + #", Apply(Op::AddDays)), ("# - #", Apply(Op::SubDays))];
const SHIFT: Forms = &[("# + INTERVAL '1' HOUR", Same)];
const IN_UTC: Forms = &[("# AT TIME ZONE 'UTC'", Same)];
const TO_DATE: Meaning = Apply(Op::Cast(Type::Date));
const NOW: Meaning = Value(|| Datum::Now);
const TODAY: Meaning = Value(|| Time::TODAY.datum());
const RANDOM_UUID: Meaning = Value(|| Datum::UNDRAWN);

const INTEGERS: &[Kind] = &[SmallInt, Int, BigInt];
const EXACT: &[Kind] = &[SmallInt, Int, BigInt, DECIMAL];
/// The kinds that each engine can sort. Among rows that fit equally well, the first is chosen.
const POSTGRES_KINDS: &[Kind] = &[
    SmallInt,
    Int,
    BigInt,
    DECIMAL,
    Double,
    Bool,
    Char,
    Text,
    Uuid,
    ENUM,
    Date,
    Timestamp,
    TimestampTz,
];
const MYSQL_KINDS: &[Kind] = &[BigInt, Unsigned, DECIMAL, Text, Date, Timestamp];

/// Forms that take and give the same kinds.
struct Rows {
    engines: &'static [Engine],
    forms: Forms,
    takes: &'static [Kind],
    gives: Kind,
    /// The kinds for [`T`].
    each: &'static [Kind],
}

const fn rows(
    engines: &'static [Engine],
    forms: Forms,
    (takes, gives): (&'static [Kind], Kind),
    each: &'static [Kind],
) -> Rows {
    Rows { engines, forms, takes, gives, each }
}

/// The `each` of rows without a [`T`].
const ONCE: &[Kind] = &[T];

#[rustfmt::skip]
const CALLS: &[Rows] = &[
    rows(POSTGRES, EQUALITY, (&[T, T], Bool), POSTGRES_KINDS),
    rows(POSTGRES, ORDER, (&[T, T], Bool), POSTGRES_KINDS),
    rows(POSTGRES, &[("ORDER BY #", Same)], (&[T], T), POSTGRES_KINDS),
    rows(POSTGRES, GROUPING, (&[T], BigInt), POSTGRES_KINDS),
    rows(POSTGRES, EXTREMES, (&[T], T), POSTGRES_KINDS),
    rows(POSTGRES, &[("coalesce(#…)", Apply(Op::Coalesce))], (&[T], T), POSTGRES_KINDS),
    rows(POSTGRES, MIN_MAX, (&[T], T), &[SmallInt, Int, BigInt, DECIMAL, Double, Char, Text, ENUM, Date, Timestamp, TimestampTz]),

    // MySQL compares an enum with an enum of other labels, and by `<`, as text. Only ORDER BY follows the labels.
    rows(MYSQL, EQUALITY, (&[T, T], BigInt), &[DECIMAL, Text, ENUM, Timestamp]),
    rows(MYSQL, ORDER, (&[T, T], BigInt), &[DECIMAL, Text, Timestamp]),
    rows(MYSQL, &[("ORDER BY #", Same)], (&[T], T), &[DECIMAL, Text, ENUM, Timestamp]),
    rows(MYSQL, GROUPING, (&[T], BigInt), &[DECIMAL, Text, Timestamp]),
    rows(MYSQL, EXTREMES, (&[T], T), MYSQL_KINDS),
    rows(MYSQL, &[("coalesce(#…)", Apply(Op::Coalesce))], (&[T], T), MYSQL_KINDS),
    rows(MYSQL, &[("ifnull(#, #)", Apply(Op::Coalesce))], (&[T, T], T), MYSQL_KINDS),
    rows(MYSQL, MIN_MAX, (&[T], T), MYSQL_KINDS),
    rows(BOTH, &[("coalesce(#…)", Apply(Op::Coalesce))], (&[Opaque], Opaque), ONCE),

    rows(POSTGRES, ARITHMETIC, (&[T, T], T), &[SmallInt, Int, BigInt, DECIMAL, Double]),
    rows(POSTGRES, REMAINDER, (&[T, T], T), EXACT),
    rows(POSTGRES, &[("# / #", Apply(Op::IntDiv))], (&[T, T], T), INTEGERS),
    rows(POSTGRES, &[("-#", Apply(Op::Neg)), ("abs(#)", Apply(Op::Abs))], (&[T], T), EXACT),
    rows(POSTGRES, &[("round(#)", Same)], (&[T], Double), INTEGERS),
    rows(POSTGRES, &[("sum(#)", Apply(Op::Sum))], (&[T], BigInt), &[SmallInt, Int]),

    rows(MYSQL, ARITHMETIC, (&[T, T], T), &[BigInt, Unsigned, DECIMAL]),
    rows(MYSQL, ARITHMETIC, (&[BigInt, Unsigned], Unsigned), ONCE),
    rows(MYSQL, ARITHMETIC, (&[Unsigned, BigInt], Unsigned), ONCE),
    rows(MYSQL, REMAINDER, (&[T, BigInt], T), &[BigInt, Unsigned]),
    rows(MYSQL, REMAINDER, (&[T, Unsigned], T), &[BigInt, Unsigned]),
    rows(MYSQL, REMAINDER, (&[DECIMAL, DECIMAL], DECIMAL), ONCE),
    rows(MYSQL, &[("-#", Apply(Op::Neg))], (&[T], BigInt), &[BigInt, Unsigned]),
    rows(MYSQL, &[("-#", Apply(Op::Neg))], (&[DECIMAL], DECIMAL), ONCE),
    rows(MYSQL, &[("abs(#)", Apply(Op::Abs))], (&[T], T), &[BigInt, Unsigned, DECIMAL]),
    rows(MYSQL, &[("round(#)", Same), ("round(#, 2)", Same)], (&[T], T), &[BigInt, Unsigned]),

    rows(BOTH, &[("# / #", Apply(Op::Div))], (&[DECIMAL, DECIMAL], DECIMAL), ONCE),
    rows(BOTH, ROUND, (&[DECIMAL], DECIMAL), ONCE),
    rows(BOTH, &[("sum(#)", Apply(Op::Sum)), ("avg(#)", Apply(Op::Avg))], (&[DECIMAL], DECIMAL), ONCE),

    rows(POSTGRES, JOIN, (&[Text, T], Text), &[Text, DECIMAL, Uuid, ENUM]),
    rows(POSTGRES, JOIN, (&[T, Text], Text), &[DECIMAL, Uuid, ENUM]),
    // CONCAT and LIKE see the spaces that pad a CHAR.
    rows(POSTGRES, &[("concat(#)", Refused)], (&[Char], Text), ONCE),
    rows(POSTGRES, &[("concat(#)", Same)], (&[T], Text), &[Text, DECIMAL, Uuid, ENUM]),
    rows(MYSQL, &[("concat(#)", Same)], (&[T], Text), &[Text, DECIMAL]),
    rows(POSTGRES, &[("# LIKE #", Apply(Op::Like(Some('\\'))))], (&[Text, Text], Bool), ONCE),
    rows(POSTGRES, &[("# LIKE #", Refused)], (&[Char, Text], Bool), ONCE),
    rows(MYSQL, &[("# LIKE #", Apply(Op::Like(Some('\\'))))], (&[Text, Text], BigInt), ONCE),
    rows(BOTH, &[("lower(#)", Apply(Op::Lower)), ("upper(#)", Apply(Op::Upper))], (&[Text], Text), ONCE),
    rows(POSTGRES, &[("char_length(#)", Apply(Op::Length)), ("length(#)", Apply(Op::Length))], (&[Text], Int), ONCE),
    // MySQL's LENGTH counts the bytes in the column's character set.
    rows(MYSQL, &[("char_length(#)", Apply(Op::Length)), ("length(#)", Refused)], (&[Text], BigInt), ONCE),

    rows(POSTGRES, &[("# + #", Refused), ("# - #", Refused)], (&[Date, Date], Int), ONCE),
    rows(POSTGRES, DAYS, (&[Date, Int], Date), ONCE),
    rows(POSTGRES, SHIFT, (&[T], T), &[Timestamp, TimestampTz]),
    rows(MYSQL, SHIFT, (&[Timestamp], Timestamp), ONCE),
    rows(POSTGRES, IN_UTC, (&[TimestampTz], Timestamp), ONCE),
    rows(POSTGRES, IN_UTC, (&[Timestamp], TimestampTz), ONCE),
    rows(POSTGRES, &[("date_trunc('day', #)", TO_DATE)], (&[T], T), &[TimestampTz, Timestamp]),
    rows(POSTGRES, &[("date(#)", TO_DATE)], (&[T], Date), &[Date, Timestamp, TimestampTz]),
    rows(MYSQL, &[("date(#)", TO_DATE)], (&[Timestamp], Date), ONCE),

    rows(POSTGRES, &[("now()", NOW), ("current_timestamp", NOW), ("clock_timestamp()", NOW)], (&[], TimestampTz), ONCE),
    rows(POSTGRES, &[("statement_timestamp()", NOW), ("transaction_timestamp()", NOW)], (&[], TimestampTz), ONCE),
    rows(MYSQL, &[("now()", NOW), ("current_timestamp", NOW), ("current_timestamp()", NOW)], (&[], Timestamp), ONCE),
    rows(MYSQL, &[("localtimestamp()", NOW), ("sysdate()", NOW), ("utc_timestamp()", NOW)], (&[], Timestamp), ONCE),
    rows(BOTH, &[("localtimestamp", NOW)], (&[], Timestamp), ONCE),
    rows(BOTH, &[("current_date", TODAY)], (&[], Date), ONCE),
    rows(MYSQL, &[("current_date()", TODAY), ("curdate()", TODAY), ("utc_date()", TODAY)], (&[], Date), ONCE),

    rows(POSTGRES, &[("gen_random_uuid()", RANDOM_UUID), ("uuid_generate_v4()", RANDOM_UUID)], (&[], Uuid), ONCE),
    rows(MYSQL, &[("uuid()", RANDOM_UUID)], (&[], Text), ONCE),
    rows(MYSQL, &[("last_insert_id()", Apply(Op::LastInsertId))], (&[], Unsigned), ONCE),
];

/// The place of a value. Each allows the casts of those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Context {
    Operand,
    /// A side of a comparison, or the operand of a function of times. Elsewhere, MySQL makes a `DOUBLE` or a text of quoted text.
    Comparison,
    Assignment,
    Cast,
}

use Context::{Assignment, Cast, Comparison, Operand};

/// From any of the first kinds to any of the second.
type Casts = (&'static [Engine], Context, &'static [Kind], &'static [Kind]);

#[rustfmt::skip]
const CASTS: &[Casts] = &[
    (POSTGRES, Operand, &[Quoted], &[SmallInt, Int, BigInt, DECIMAL, Bool, Char, Text, Uuid, ENUM, Date, Timestamp, TimestampTz, Opaque]),
    (POSTGRES, Operand, &[SmallInt], &[Int]),
    (POSTGRES, Operand, &[SmallInt, Int], &[BigInt]),
    (POSTGRES, Operand, INTEGERS, &[DECIMAL, Double]),
    (POSTGRES, Operand, &[Char, Text], &[Char, Text]),
    (POSTGRES, Operand, &[Date, Timestamp], &[Timestamp, TimestampTz]),
    (POSTGRES, Assignment, &[SmallInt, Int, BigInt, DECIMAL, Double], EXACT),
    (POSTGRES, Assignment, &[SmallInt, Int, BigInt, DECIMAL, Uuid, ENUM], &[Char, Text]),
    (POSTGRES, Assignment, &[Timestamp, TimestampTz], &[Date, Timestamp]),
    (POSTGRES, Cast, &[Text], &[Uuid, ENUM]),

    (MYSQL, Operand, &[Quoted, ENUM], &[Text]),
    (MYSQL, Operand, &[BigInt, Unsigned], &[DECIMAL]),
    (MYSQL, Operand, &[Date], &[Timestamp]),
    (MYSQL, Comparison, &[Quoted], &[DECIMAL, ENUM, Timestamp]),
    (MYSQL, Assignment, &[Quoted, BigInt, Unsigned, DECIMAL], &[BigInt, Unsigned, Text]),
    (MYSQL, Assignment, &[Quoted, Timestamp], &[Date]),
    (MYSQL, Assignment, &[Text, ENUM], &[ENUM]),
    (MYSQL, Assignment, &[Quoted], &[Opaque]),
];

/// Tells whether an engine converts between two different kinds in a context.
pub(super) fn has_cast(engine: Engine, from: Kind, to: Kind, context: Context) -> bool {
    CASTS.iter().any(|(engines, least, sources, targets)| {
        engines.contains(&engine)
            && *least <= context
            && sources.contains(&from.family())
            && targets.contains(&to.family())
    })
}

/// One row of the table.
pub struct Operation {
    /// SQL with a `#` for each operand. `#…` is one or more.
    pub form: &'static str,
    pub takes: Vec<Kind>,
    pub gives: Kind,
    pub(super) meaning: &'static Meaning,
}

impl Operation {
    pub fn is_refused(&self) -> bool {
        matches!(self.meaning, Refused)
    }
}

/// Lists an engine's rows whose form passes a test.
pub fn operations(engine: Engine, is_meant: impl Fn(&str) -> bool) -> Vec<Operation> {
    let mut all = Vec::new();
    for rows in CALLS.iter().filter(|rows| rows.engines.contains(&engine)) {
        for (form, meaning) in rows.forms.iter().filter(|(form, _)| is_meant(form)) {
            all.extend(rows.each.iter().map(|&each| {
                let filled = |kind: &Kind| if *kind == T { each } else { *kind };
                let takes = rows.takes.iter().map(filled).collect();
                Operation { form, takes, gives: filled(&rows.gives), meaning }
            }));
        }
    }
    all
}

pub(super) fn is_form_of(engine: Engine, form: &str) -> bool {
    !operations(engine, |known| known == form).is_empty()
}

/// Finds the engine that alone has a function of this name.
pub(crate) fn only_owner(function: &str) -> Option<Engine> {
    let is_named = |form: &str| form.split('(').next() == Some(function);
    let mut rows = CALLS.iter().filter(|rows| rows.forms.iter().any(|(form, _)| is_named(form)));
    let &[owner] = rows.next()?.engines else { return None };
    rows.all(|rows| rows.engines == [owner]).then_some(owner)
}

/// Returns the value of a form without operands, in whichever engine has it.
pub(crate) fn value_of(form: &str) -> Option<Datum> {
    CALLS.iter().flat_map(|rows| rows.forms).find_map(|(known, meaning)| match meaning {
        Value(value) if *known == form => Some(value()),
        _ => None,
    })
}

/// Finds the form of a function's call in either engine. `operands` is `None` for a call without parentheses.
pub(crate) fn form_of(name: &str, operands: Option<usize>) -> Option<&'static str> {
    let list = operands.map_or(String::new(), |count| format!("({})", vec!["#"; count].join(", ")));
    let is_meant = |rest: &str| rest == list || rest == "(#…)" && operands > Some(0);
    let mut forms = CALLS.iter().flat_map(|rows| rows.forms).map(|(form, _)| *form);
    forms.find(|form| form.strip_prefix(name).is_some_and(is_meant))
}
