//! Models of common objects.

mod account;
mod accounts;
mod distinct;
mod kv;
mod locks;
mod queue;
mod register;

pub use account::{Account, AccountInput};
pub use accounts::{Accounts, AccountsInput};
pub use kv::{Kv, KvInput, Text};
pub use locks::{FencedLock, LockInput, Mutex};
pub use queue::{FifoQueue, QueueInput};
pub use register::{Register, RegisterInput};
