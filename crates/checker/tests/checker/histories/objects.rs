//! Reference implementations of the checker's models, and generators of random operations on them.

use std::collections::VecDeque;

use faultline_checker::linearizability::models::{
    AccountInput, KvInput, LockInput, QueueInput, RegisterInput, Text,
};
use rand::RngExt;
use rand_pcg::Pcg32;

use super::Object;

#[derive(Clone, Default)]
pub struct Cell(Option<u64>);

impl Object for Cell {
    type Input = RegisterInput<u64>;
    type Output = Option<u64>;

    fn answer(&mut self, input: &RegisterInput<u64>) -> Option<Option<u64>> {
        match *input {
            RegisterInput::Read => return Some(self.0),
            RegisterInput::Write(value) => self.0 = value,
            RegisterInput::Cas(old, new) if old == self.0 => self.0 = new,
            RegisterInput::Cas(..) => return None,
        }
        Some(None)
    }
}

/// Returns a random read or write. No value is written twice.
pub fn read_or_write(dice: &mut Pcg32, number: u64) -> RegisterInput<u64> {
    match dice.random_range(0..2u8) {
        0 => RegisterInput::Read,
        _ => RegisterInput::Write(Some(number)),
    }
}

/// Returns a random read, write or compare-and-set over five values, as in Jepsen's tests.
pub fn read_write_or_cas(dice: &mut Pcg32, _: u64) -> RegisterInput<u64> {
    let mut value = || Some(dice.random_range(0..5));
    let (old, new) = (value(), value());
    match dice.random_range(0..3u8) {
        0 => RegisterInput::Read,
        1 => RegisterInput::Write(new),
        _ => RegisterInput::Cas(old, new),
    }
}

#[derive(Clone, Default)]
pub struct Store(String);

impl Object for Store {
    type Input = KvInput;
    type Output = Text;

    fn answer(&mut self, input: &KvInput) -> Option<Text> {
        match input {
            KvInput::Get => return Some(self.0.as_str().into()),
            KvInput::Put(value) => self.0 = value.to_string(),
            KvInput::Append(value) => self.0.push_str(value),
        }
        Some("".into())
    }
}

pub fn get_put_or_append(dice: &mut Pcg32, number: u64) -> KvInput {
    let value = format!("x {number} y").into();
    match dice.random_range(0..100u8) {
        0..8 => KvInput::Put(value),
        8..50 => KvInput::Append(value),
        _ => KvInput::Get,
    }
}

#[derive(Clone, Default)]
pub struct Latch(bool);

impl Object for Latch {
    type Input = LockInput;
    type Output = ();

    fn answer(&mut self, input: &LockInput) -> Option<()> {
        let fits = self.0 == (*input != LockInput::Acquire);
        self.0 ^= fits;
        fits.then_some(())
    }
}

pub fn acquire_or_release<T: Default>(dice: &mut Pcg32, _: u64) -> LockInput<T> {
    match dice.random_range(0..2u8) {
        0 => LockInput::Acquire,
        _ => LockInput::Release(T::default()),
    }
}

/// A lock with fencing tokens.
#[derive(Clone, Default)]
pub struct Fence {
    is_held: bool,
    /// The last token issued, or its lower bound if `is_known` is false.
    last: i64,
    is_known: bool,
}

impl Object for Fence {
    type Input = LockInput<Option<i64>>;
    type Output = Option<i64>;

    fn answer(&mut self, input: &LockInput<Option<i64>>) -> Option<Option<i64>> {
        let token = (*input == LockInput::Acquire).then_some(self.last + 1);
        *self = self.after(input, Some(&token))?;
        Some(token)
    }

    fn after(&self, input: &LockInput<Option<i64>>, output: Option<&Option<i64>>) -> Option<Self> {
        let &Fence { is_held, last, is_known } = self;
        let (fits, last, is_known) = match (*input, output) {
            (LockInput::Acquire, Some(&Some(token))) => (token > last, token, true),
            (LockInput::Acquire, _) => (true, last + 1, false),
            (LockInput::Release(None), _) => (true, last, is_known),
            (LockInput::Release(Some(token)), _) => {
                (token == last || token > last && !is_known, token, true)
            }
        };
        let acquires = *input == LockInput::Acquire;
        (fits && is_held != acquires).then_some(Fence { is_held: acquires, last, is_known })
    }
}

#[derive(Clone, Default)]
pub struct Line(VecDeque<u64>);

impl Object for Line {
    type Input = QueueInput<u64>;
    type Output = Option<u64>;

    fn answer(&mut self, input: &QueueInput<u64>) -> Option<Option<u64>> {
        match *input {
            QueueInput::Enqueue(value) => {
                self.0.push_back(value);
                Some(None)
            }
            QueueInput::Dequeue => Some(self.0.pop_front()),
        }
    }
}

/// Returns a random enqueue or dequeue. No value is enqueued twice.
pub fn enqueue_or_dequeue(dice: &mut Pcg32, number: u64) -> QueueInput<u64> {
    match dice.random_range(0..2u8) {
        0 => QueueInput::Enqueue(number),
        _ => QueueInput::Dequeue,
    }
}

#[derive(Clone, Default)]
pub struct Purse(u64);

impl Object for Purse {
    type Input = AccountInput;
    type Output = i64;

    fn answer(&mut self, input: &AccountInput) -> Option<i64> {
        match *input {
            AccountInput::Deposit(amount) => self.0 += amount,
            AccountInput::Withdraw(amount) => self.0 = self.0.checked_sub(amount)?,
            AccountInput::Balance => return i64::try_from(self.0).ok(),
        }
        Some(0)
    }
}

pub fn move_or_look(dice: &mut Pcg32, _: u64) -> AccountInput {
    let amount = dice.random_range(1..=100);
    match dice.random_range(0..3u8) {
        0 => AccountInput::Deposit(amount),
        1 => AccountInput::Withdraw(amount),
        _ => AccountInput::Balance,
    }
}
