//! Compares the linearizability checker with a brute-force search, and runs it on long histories of correct objects.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use crate::histories::{
    Cell, Fence, Keyed, Latch, Line, Object, Plan, Purse, Store, acquire_or_release,
    enqueue_or_dequeue, get_put_or_append, move_or_look, read_or_write, read_write_or_cas, replay,
    simulate, with_a_mistake,
};
use faultline_checker::linearizability::models::{
    Account, AccountInput, FencedLock, FifoQueue, Kv, KvInput, LockInput, Mutex, QueueInput,
    Register, RegisterInput, Text,
};
use faultline_checker::linearizability::{
    History, Interrupted, Model, Operation, OperationId, Outcome, Refutation, Verdict, check,
    check_while,
};
use faultline_tiers::by_tier;
use rand::RngExt;
use rand_pcg::Pcg32;

/// The state of the objects after some of a history's operations have been applied.
#[derive(Clone)]
struct Walk<'h, O: Object> {
    history: &'h Keyed<O>,
    objects: BTreeMap<u64, O>,
    placed: BTreeSet<OperationId>,
}

impl<'h, O: Object> Walk<'h, O> {
    fn of(history: &'h Keyed<O>) -> Self {
        Walk { history, objects: BTreeMap::new(), placed: BTreeSet::new() }
    }

    /// Returns the completed operations that are not placed yet.
    fn missing(&self) -> impl Iterator<Item = &Operation<(u64, O::Input), O::Output>> {
        let all = self.history.operations().iter().enumerate();
        all.filter(|(id, one)| one.is_ok() && !self.placed.contains(id)).map(|(_, one)| one)
    }

    /// Returns the state after placing operation `id` next, or `None` if it cannot be next.
    fn then(&self, id: OperationId) -> Option<Self> {
        let Operation { input: (key, input), invoked, outcome } = &self.history.operations()[id];
        let output = match outcome {
            Outcome::Ok { output, .. } => Some(output),
            Outcome::Open => None,
            Outcome::Failed { .. } => return None,
        };
        let mut next = self.clone();
        let object = next.objects.remove(key).unwrap_or_default().after(input, output)?;
        next.objects.insert(*key, object);
        let is_in_time = self.missing().all(|one| one.ended() > Some(*invoked));
        (is_in_time && next.placed.insert(id)).then_some(next)
    }

    /// Returns whether the remaining operations have a valid order, by trying every order.
    fn can_end(&self) -> bool {
        self.missing().next().is_none()
            || (0..self.history.operations().len())
                .any(|id| self.then(id).is_some_and(|next| next.can_end()))
    }
}

/// Returns whether `order` is a valid linearization of `history`.
fn explains<O: Object>(history: &Keyed<O>, order: &[OperationId]) -> bool {
    let end = order.iter().try_fold(Walk::<O>::of(history), |walk, &id| walk.then(id));
    end.is_some_and(|end| end.missing().next().is_none())
}

fn prefix<O: Object>(history: &Keyed<O>, events: usize) -> Keyed<O> {
    replay(history, events, |_, output| output.clone())
}

/// Asserts that the checker agrees with a brute-force search. Returns whether `history` is linearizable.
fn agrees_on<O: Object, M>(model: &M, history: &Keyed<O>) -> bool
where
    M: Model<Input = O::Input, Output = O::Output>,
    O::Input: Debug,
    O::Output: Debug,
{
    let can_end = |events: &usize| Walk::<O>::of(&prefix::<O>(history, *events)).can_end();
    let longest = (0..=history.events()).rev().find(can_end).expect("nothing is linearizable");
    match check(model, history) {
        Verdict::Linearizable(order) => {
            assert_eq!(longest, history.events(), "{history:#?}");
            assert!(explains::<O>(history, &order), "{order:?} of {history:#?}");
        }
        Verdict::NotLinearizable(Refutation { cannot_place, events, before }) => {
            assert_eq!(events, longest, "{history:#?}");
            assert!(
                explains::<O>(&prefix::<O>(history, events), &before),
                "{before:?} of {history:#?}"
            );
            let ended = history.operations().iter().position(|one| one.ended() == Some(events));
            let ended = ended.expect("what only begins does no harm");
            let blamed = &history.operations()[cannot_place];
            assert!(blamed.is_ok() && blamed.ended() <= Some(events), "{history:#?}");
            assert!(cannot_place == ended || !history.operations()[ended].is_ok(), "{history:#?}");
        }
    }
    longest == history.events()
}

/// Generates a small history whose operations return random results.
fn scribble<I, O>(seed: u64, ask: fn(&mut Pcg32) -> (I, O)) -> History<(u64, I), O> {
    let mut dice = Pcg32::new(seed, 3);
    let keys = if seed.is_multiple_of(4) { 2 } else { 1 };
    let lost = if seed.is_multiple_of(3) { 3 } else { 1 };
    let mut history = History::default();
    let mut busy: Vec<(OperationId, O)> = Vec::new();
    let clients = dice.random_range(1..=4usize);
    for _ in 0..dice.random_range(2..=18u8) {
        if busy.len() < clients && dice.random_range(0..2u8) == 0 {
            let (input, output) = ask(&mut dice);
            busy.push((history.invoke((dice.random_range(0..keys), input)), output));
        } else if !busy.is_empty() {
            let (id, output) = busy.swap_remove(dice.random_range(0..busy.len() as u64) as usize);
            match dice.random_range(0..8u8) {
                0 => history.fail(id),
                die if die <= lost => {}
                _ => history.complete(id, output),
            }
        }
    }
    history
}

fn agrees<O: Object, M>(model: &M, ask: fn(&mut Pcg32) -> (O::Input, O::Output))
where
    M: Model<Input = O::Input, Output = O::Output>,
    O::Input: Debug,
    O::Output: Debug,
{
    let rounds: u64 = by_tier(300, 3_000);
    let good = (0..rounds).filter(|&seed| agrees_on::<O, M>(model, &scribble(seed, ask))).count();
    let rare = good.min(rounds as usize - good);
    assert!(rare > rounds as usize / 20, "{good} of {rounds} are linearizable");
}

fn small(dice: &mut Pcg32) -> u64 {
    dice.random_range(0..3)
}

#[test]
fn a_register_is_judged_as_by_trying_every_order() {
    agrees::<Cell, _>(&Register::default(), |dice| match dice.random_range(0..2u8) {
        0 => (RegisterInput::Read, dice.random_range(0..4u64).checked_sub(1)),
        _ => (RegisterInput::Write(Some(small(dice))), None),
    });
}

#[test]
fn a_register_with_cas_is_judged_as_by_trying_every_order() {
    agrees::<Cell, _>(&Register::default(), |dice| match dice.random_range(0..3u8) {
        0 => (RegisterInput::Read, Some(small(dice))),
        1 => (RegisterInput::Write(Some(small(dice))), None),
        _ => (RegisterInput::Cas(Some(small(dice)), Some(small(dice))), None),
    });
}

#[test]
fn a_key_is_judged_as_by_trying_every_order() {
    fn text(dice: &mut Pcg32, longest: usize) -> Text {
        let length = dice.random_range(0..=longest);
        (0..length).map(|_| ["a", "b"][dice.random_range(0..2usize)]).collect::<String>().into()
    }
    agrees::<Store, _>(&Kv, |dice| match dice.random_range(0..3u8) {
        0 => (KvInput::Put(text(dice, 1)), "".into()),
        1 => (KvInput::Append(text(dice, 1)), "".into()),
        _ => (KvInput::Get, text(dice, 3)),
    });
}

#[test]
fn a_mutex_is_judged_as_by_trying_every_order() {
    agrees::<Latch, _>(&Mutex, |dice| (acquire_or_release(dice, 0), ()));
}

#[test]
fn a_fenced_lock_is_judged_as_by_trying_every_order() {
    agrees::<Fence, _>(&FencedLock, |dice| {
        // Start far above the object's initial 0, to leave room for earlier tokens whose values are unknown.
        let token = dice.random_range(100..104i64);
        let told = (dice.random_range(0..3u8) > 0).then_some(token);
        match dice.random_range(0..2u8) {
            0 => (LockInput::Acquire, told),
            _ => (LockInput::Release(told), None),
        }
    });
}

#[test]
fn a_queue_is_judged_as_by_trying_every_order() {
    agrees::<Line, _>(&FifoQueue::default(), |dice| match dice.random_range(0..2u8) {
        0 => (QueueInput::Enqueue(small(dice)), None),
        _ => (QueueInput::Dequeue, dice.random_range(0..4u64).checked_sub(1)),
    });
}

#[test]
fn a_queue_of_distinct_values_is_judged_as_by_trying_every_order() {
    agrees::<Line, _>(&FifoQueue::default(), |dice| match dice.random_range(0..2u8) {
        0 => (QueueInput::Enqueue(dice.random_range(0..9)), None),
        _ => (QueueInput::Dequeue, dice.random_range(0..10u64).checked_sub(1)),
    });
}

#[test]
fn an_account_is_judged_as_by_trying_every_order() {
    agrees::<Purse, _>(&Account, |dice| match dice.random_range(0..3u8) {
        0 => (AccountInput::Deposit(small(dice)), 0),
        1 => (AccountInput::Withdraw(small(dice)), 0),
        _ => (AccountInput::Balance, dice.random_range(-1..3i64)),
    });
}

/// Asserts that histories of a correct object are linearizable, and that the checker detects one wrong result.
fn works<O: Object, M>(
    model: &M,
    ask: fn(&mut Pcg32, u64) -> O::Input,
    wrong: fn(&O::Input, &O::Output) -> Option<O::Output>,
) where
    M: Model<Input = O::Input, Output = O::Output>,
{
    for (clients, keys, lost) in [(3, 1, 0), (50, 10, 0), (50, 10, 10)] {
        let plan = Plan { clients, operations: 1_000, keys, lost, seed: 1 };
        let good = simulate::<O>(&plan, ask);
        let verdict = check(model, &good);
        let Verdict::Linearizable(order) = verdict else { panic!("{clients}: {verdict:?}") };
        assert!(explains::<O>(&good, &order), "{clients}");
        let Some(bad) = with_a_mistake(&good, |(_, input), output| wrong(input, output)) else {
            continue;
        };
        let Verdict::NotLinearizable(Refutation { events, before, .. }) = check(model, &bad) else {
            panic!("{clients}: the mistake is not found")
        };
        assert!(explains::<O>(&prefix::<O>(&bad, events), &before), "{clients}");
    }
}

#[test]
#[ignore = "thorough"]
fn objects_that_work_are_linearizable_until_they_make_a_mistake() {
    let never_written = |input: &_, _: &_| (*input == RegisterInput::Read).then_some(Some(9_999));
    works::<Cell, _>(&Register::default(), read_or_write, never_written);
    works::<Cell, _>(&Register::default(), read_write_or_cas, never_written);
    works::<Store, _>(&Kv, get_put_or_append, |_, got| (!got.is_empty()).then(|| "".into()));
    works::<Latch, _>(&Mutex, acquire_or_release, |_, ()| None);
    works::<Fence, _>(&FencedLock, acquire_or_release, |_, token| token.map(|it| Some(it - 1)));
    works::<Line, _>(&FifoQueue::default(), enqueue_or_dequeue, |_, got| got.map(|_| Some(9_999)));
    works::<Purse, _>(&Account, move_or_look, |_, _| None);
}

#[test]
fn a_check_that_is_interrupted_tells_what_it_knows() {
    let mut history = History::default();
    let write = history.invoke(("a", RegisterInput::Write(Some(1))));
    history.complete(write, None);
    let stop = || false;
    let verdict = check_while(&Register::default(), &history, &stop);
    assert_eq!(verdict, Err(Interrupted { is_refuted: false }));
    let read = history.invoke(("a", RegisterInput::Read));
    history.complete(read, Some(2));
    let verdict = check_while(&Register::default(), &history, &stop);
    assert_eq!(verdict, Err(Interrupted { is_refuted: true }));
}
