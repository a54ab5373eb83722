//! Checks whether an object's history is linearizable against models such as a mutex or a register.

use faultline_arenas::call::{Effect, Like};
use faultline_checker::linearizability::models::{
    Account, AccountInput, Accounts, AccountsInput, FencedLock, LockInput, Register, RegisterInput,
};
use faultline_checker::linearizability::{History, Model, Verdict, check};
use faultline_engine::Timeline;

use super::operations::Operation;

/// Checks an object's history against each of its models. `opening` holds the accounts' opening balances.
///
/// Returns each model with the index of the operation that cannot be linearized, if there is one.
pub(crate) fn judge(operations: &[&Operation], opening: &[i64]) -> Vec<(Like, Option<usize>)> {
    let takes = |one: &Operation| one.call.does == Effect::Acquire;
    let has_tokens = operations.iter().any(|one| takes(one) && !one.answer.is_empty());
    let like = operations.first().map_or(&[][..], |one| one.call.on.like);
    let applies = like.iter().filter(|like| **like != Like::Tokens || has_tokens);
    let misplaced = |like| match like {
        Like::Mutex | Like::Lease => search(&Owned, operations, |one| {
            let who = one.who.0;
            let input = match one.call.does {
                Effect::Acquire => OwnedInput::Acquire(who),
                Effect::Release => OwnedInput::Release(who),
                _ if like == Like::Mutex => return None,
                _ => OwnedInput::Expire(u8::try_from(*one.asked.first()?).ok()?),
            };
            Some((input, ()))
        }),
        Like::Tokens => search(&FencedLock, operations, |one| {
            let input = if takes(one) { LockInput::Acquire } else { LockInput::Release(None) };
            Some((input, one.answer.first().copied()))
        }),
        Like::Register => search(&Register::default(), operations, |one| {
            let value = |values: &[i64]| values.first().copied().filter(|value| *value != 0);
            let writes = one.call.does == Effect::Write;
            let write = || RegisterInput::Write(value(&one.asked));
            Some((if writes { write() } else { RegisterInput::Read }, value(&one.answer)))
        }),
        Like::Accounts => search(&Accounts(opening.to_vec()), operations, |one| {
            let adds = one.call.does == Effect::Add;
            let add = || AccountsInput::Add(one.asked.clone());
            Some((if adds { add() } else { AccountsInput::Read }, one.answer.clone()))
        }),
        Like::Account => search(&Account, operations, |one| {
            let deposit =
                one.asked.first().map(|amount| AccountInput::Deposit(amount.unsigned_abs()));
            let balance = one.answer.first().copied().unwrap_or_default();
            Some((deposit.unwrap_or(AccountInput::Balance), balance))
        }),
    };
    applies.map(|like| (*like, misplaced(*like))).collect()
}

/// Returns the opening balance of each account.
pub(crate) fn opening(run: &Timeline) -> Vec<i64> {
    let books = run.branch().world(0).books();
    books.accounts.iter().map(|account| account.balance.0).collect()
}

/// A lock that only its holder can release.
struct Owned;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum OwnedInput {
    Acquire(u8),
    Release(u8),
    /// The end of a node's lease, which releases the lock if that node holds it.
    Expire(u8),
}

impl Model for Owned {
    /// The possible holders, one bit per node. Bit 0 means that the lock is free, since node 0 never takes a lock.
    type State = u32;
    type Input = OwnedInput;
    type Output = ();

    fn anything(&self) -> u32 {
        u32::MAX
    }

    fn holds_at_first(&self, holders: &u32) -> bool {
        holders & 1 != 0
    }

    fn before(&self, after: &u32, input: &OwnedInput, _: Option<&()>) -> Option<u32> {
        let (is_free, may_hold) = (after & 1, |who: u8| after >> who & 1);
        let before = match *input {
            OwnedInput::Acquire(who) => may_hold(who),
            OwnedInput::Release(who) => is_free << who,
            OwnedInput::Expire(who) => after & !(1 << who) | is_free << who,
        };
        (before != 0).then_some(before)
    }
}

/// Checks the history against a model. Returns the index of the operation that cannot be linearized, if any.
///
/// `translate` converts an operation to the model's input and output, or returns `None` to skip the operation.
fn search<M: Model>(
    model: &M,
    operations: &[&Operation],
    translate: impl Fn(&Operation) -> Option<(M::Input, M::Output)>,
) -> Option<usize> {
    // Within a step, returns come before calls, except the return of an operation that is called in that step.
    let mut moments = Vec::new();
    for (at, one) in operations.iter().enumerate() {
        moments.push((one.invoked, 1, at));
        if let Some(returned) = one.returned {
            moments.push((returned, if returned == one.invoked { 2 } else { 0 }, at));
        }
    }
    moments.sort_unstable();
    let mut history = History::default();
    let mut ids = vec![None; operations.len()];
    let mut invoked = Vec::new();
    for (_, phase, at) in moments {
        let Some((input, output)) = translate(operations[at]) else { continue };
        match (phase, ids[at]) {
            (1, _) => {
                ids[at] = Some(history.invoke(((), input)));
                invoked.push(at);
            }
            (_, Some(id)) if operations[at].refused => history.fail(id),
            (_, Some(id)) => history.complete(id, output),
            _ => {}
        }
    }
    match check(model, &history) {
        Verdict::Linearizable(_) => None,
        Verdict::NotLinearizable(why) => invoked.get(why.cannot_place).copied(),
    }
}

#[cfg(test)]
mod tests {
    use faultline_engine::Script;
    use faultline_lessons::scripts;

    use super::*;
    use crate::operations::{by_object, operations};

    /// Returns each object's models, with the effect and step of the operation that cannot be linearized.
    fn judged(script: &str, set: &str) -> Vec<(Like, Option<(Effect, u32)>)> {
        let mut setup = Script::parse(script).unwrap().setup;
        if let Some((name, value)) = set.split_once(' ') {
            setup.settings.set(name, value).unwrap();
        }
        let run = Script::parse_in(script, &setup).unwrap().play().timeline;
        let all = operations(&run);
        let of = |part: &Vec<&Operation>| {
            let place = |at: usize| (part[at].call.does, part[at].invoked);
            let verdicts = judge(part, &opening(&run)).into_iter();
            verdicts.map(|(like, misplaced)| (like, misplaced.map(place))).collect::<Vec<_>>()
        };
        by_object(&all).iter().flat_map(of).collect()
    }

    #[test]
    fn a_lock_with_a_lease_is_no_mutex() {
        let expected = [
            (Like::Mutex, Some((Effect::Acquire, 12))),
            (Like::Lease, None),
            (Like::Register, None),
        ];
        let script = scripts::find("the-lock-that-expired").unwrap().text;
        assert_eq!(judged(script, ""), expected);
    }

    #[test]
    fn whose_lock_was_deleted_is_found() {
        let script = scripts::find("whose-lock-did-you-delete").unwrap().text;
        let found = judged(script, "");
        assert!(matches!(found[1], (Like::Lease, Some((Effect::Release, _)))), "{found:?}");
        let cured = judged(script, "release compare-and-delete");
        assert_eq!(cured[1], (Like::Lease, None));
    }

    /// Plays an audit after the first bank has applied its part. Returns the effect that cannot be linearized, if any.
    fn audited(protocol: &str, set: &str) -> Option<Effect> {
        let script = format!(
            "run commit/{protocol}\nat 0s submit transfer 7\nwhen bank-north applies audit\n\nplay until quiet\n"
        );
        let found = judged(&script, set);
        assert_eq!((found.len(), found[0].0), (1, Like::Accounts));
        found[0].1.map(|(does, _)| does)
    }

    #[test]
    fn an_isolated_audit_sees_all_of_the_transfer_or_nothing() {
        assert_eq!(audited("two-phase", ""), None);
        assert_eq!(audited("percolator", ""), None);
    }

    #[test]
    fn an_audit_during_a_saga_sees_half_of_the_transfer() {
        assert_eq!(audited("saga", ""), Some(Effect::Read));
    }
}
