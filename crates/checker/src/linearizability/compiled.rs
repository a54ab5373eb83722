//! The checks of the common models, compiled with this crate.
//!
//! A generic function is compiled in its caller's crate, and `cargo install` does not optimise the command
//! line's crate.

use super::models::{Account, FencedLock, FifoQueue, Kv, Mutex, Register, Text};
use super::{History, Interrupted, Model, Verdict, check_while};

/// A model whose check is compiled in this crate, so that it is fast even when called from an unoptimised crate.
pub trait CompiledModel: Model {
    /// Calls [`check_while`].
    fn check_while(
        &self,
        history: &History<(String, Self::Input), Self::Output>,
        go_on: &dyn Fn() -> bool,
    ) -> Result<Verdict, Interrupted>;
}

macro_rules! compile {
    ($($model:ty),+) => {
        $(impl CompiledModel for $model {
            #[inline(never)]
            fn check_while(
                &self,
                history: &History<(String, Self::Input), Self::Output>,
                go_on: &dyn Fn() -> bool,
            ) -> Result<Verdict, Interrupted> {
                check_while(self, history, go_on)
            }
        })+
    };
}

compile!(Account, FencedLock, FifoQueue<Text>, Kv, Mutex, Register<Text>);
