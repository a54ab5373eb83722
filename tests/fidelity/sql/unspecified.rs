//! What PostgreSQL leaves unspecified. The comparison avoids it.

use faultline_sql::{Condition, Session, Statement};

use super::comparison::Comparison;

/// How a statement waits for a row.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Stance {
    /// It queues, and locks the row.
    Locks,
    /// It queues, and changes the row: those behind it then stop queueing.
    Changes,
    /// It waits for a key, without queueing.
    Inserts,
}

/// The row that a statement may have to wait for.
pub(crate) fn stance(statement: &Statement) -> Option<(Stance, String)> {
    let key = |conditions: &[Condition]| match conditions.first() {
        Some(Condition::Is(_, value)) => Some(value.to_string()),
        _ => None,
    };
    match statement {
        Statement::Insert("seats", _) | Statement::Delete("seats", _) => {
            Some((Stance::Inserts, "a seat".into()))
        }
        Statement::Insert("locks", values) => Some((Stance::Inserts, values[0].to_string())),
        Statement::Select("locks", conditions, _) => Some((Stance::Locks, key(conditions)?)),
        Statement::Update("locks", _, conditions) | Statement::Delete("locks", conditions) => {
            Some((Stance::Changes, key(conditions)?))
        }
        _ => None,
    }
}

/// Whether the result of a statement would depend on timing at the server.
///
/// The first session that waits for a row locks the position of its current version, and the others
/// queue for that lock. If the row was only locked, or its change is rolled back, the first gets it and
/// the next one moves up. If it was changed, they all go after the new version, and the quickest gets
/// it. Sessions that wait for a key do not queue at all.
pub(crate) fn is_unspecified(
    comparison: &Comparison,
    session: Session,
    statement: &Statement,
) -> bool {
    let mut after = comparison.model.clone();
    after.execute(session, statement);
    if *statement == Statement::Commit {
        return leaves_a_line(comparison, session);
    }
    after.waits(session) && spoils_a_line(comparison, session, statement)
        // Others than those in the deadlock can be affected: a lock timeout may fire while it is being
        // resolved, and the server may pick a session that merely queues before one of them.
        || after.ring().next().is_some()
            && (after.impatient().next().is_some() || after.waiting().count() > after.ring().count())
}

/// Whether several sessions wait for a row that this one has changed.
fn leaves_a_line(comparison: &Comparison, session: Session) -> bool {
    let in_line = |lock: &String| {
        let wanted = comparison.model.waiting().filter_map(|other| comparison.asked.get(&other));
        wanted.filter_map(stance).filter(|(_, wanted)| wanted == lock).count()
    };
    let mut changed = comparison.changed.iter().filter(|(author, _)| *author == session);
    changed.any(|(_, lock)| in_line(lock) > 1)
}

/// Whether there would be a queue in which not everybody queues, or in which a session other than the
/// last will change the row.
fn spoils_a_line(comparison: &Comparison, session: Session, statement: &Statement) -> bool {
    let Some((mine, wanted)) = stance(statement) else { return false };
    comparison.model.waiting().any(|other| {
        let theirs = comparison.asked.get(&other).and_then(stance);
        let repeatable = [session, other].iter().any(|one| comparison.repeatable.contains(one));
        theirs.is_some_and(|(stance, theirs)| {
            theirs == wanted && (repeatable || mine == Stance::Inserts || stance != Stance::Locks)
        })
    })
}
