//! Locks, without and with fencing tokens.

use crate::linearizability::Model;

/// An operation on a lock. `T` is the token passed to a release, if the lock has tokens.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LockInput<T = ()> {
    /// Takes the lock.
    Acquire,
    /// Gives the lock up.
    Release(T),
}

/// A lock with at most one holder. Anybody may release it, but only while it is held.
#[derive(Clone, Copy, Debug, Default)]
pub struct Mutex;

impl Model for Mutex {
    /// Whether the lock must be held or free, or `None` if either is allowed.
    type State = Option<bool>;
    type Input = LockInput;
    type Output = ();

    fn anything(&self) -> Option<bool> {
        None
    }

    fn holds_at_first(&self, held: &Option<bool>) -> bool {
        *held != Some(true)
    }

    fn before(
        &self,
        after: &Option<bool>,
        input: &LockInput,
        _: Option<&()>,
    ) -> Option<Option<bool>> {
        let takes = *input == LockInput::Acquire;
        (*after != Some(!takes)).then_some(Some(!takes))
    }
}

/// A lock with fencing tokens (Kleppmann, "How to do distributed locking", 2016): each acquire returns a token
/// larger than all before. A release that names a token completes only if that is the holder's; one that names
/// none releases any holder.
#[derive(Clone, Copy, Debug, Default)]
pub struct FencedLock;

/// A condition on the last token issued.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Token {
    /// Any token, or no token at all.
    Any,
    Is(i64),
    /// A token less than this value, or no token at all.
    Below(i64),
}

impl Token {
    fn may_be(self, token: i64) -> bool {
        match self {
            Token::Any => true,
            Token::Is(one) => token == one,
            Token::Below(one) => token < one,
        }
    }
}

impl Model for FencedLock {
    /// Whether the lock must be held or free (`None` allows either), and the condition on the last token.
    type State = (Option<bool>, Token);
    type Input = LockInput<Option<i64>>;
    type Output = Option<i64>;

    fn anything(&self) -> Self::State {
        (None, Token::Any)
    }

    fn holds_at_first(&self, &(held, last): &Self::State) -> bool {
        held != Some(true) && !matches!(last, Token::Is(_))
    }

    fn before(
        &self,
        &(held, last): &Self::State,
        input: &LockInput<Option<i64>>,
        output: Option<&Option<i64>>,
    ) -> Option<Self::State> {
        let takes = *input == LockInput::Acquire;
        let before = match (*input, output) {
            (LockInput::Acquire, Some(&Some(token))) => {
                last.may_be(token).then_some(Token::Below(token))?
            }
            (LockInput::Acquire, _) => match last {
                Token::Any => Token::Any,
                Token::Is(token) => Token::Below(token),
                Token::Below(token) => Token::Below(token.checked_sub(1)?),
            },
            (LockInput::Release(None), _) => last,
            (LockInput::Release(Some(token)), _) => {
                last.may_be(token).then_some(Token::Is(token))?
            }
        };
        (held != Some(!takes)).then_some((Some(!takes), before))
    }
}
