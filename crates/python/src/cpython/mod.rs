//! Runs a program in the user's own CPython, with its real libraries: the engine behind `--python`.
//!
//! The Python files in `shim/` replace only sockets, clocks, chance and the switching of threads, and turn them into
//! the calls that our own interpreter makes. One process imports the libraries; every worker is a fork of it.
//!
//! What is not explored: threads switch only when they wait, and in one order; sets of strings have the same order
//! in every worker; and what an installed library draws by chance while it is imported is the same in every worker.
//!
//! A worker's state is its list of replies, since two frames of CPython can look alike and go on differently.

#[cfg(unix)]
mod engine;
#[cfg(unix)]
mod histories;
#[cfg(unix)]
mod launch;
#[cfg(unix)]
mod pool;
#[cfg(unix)]
mod process;
#[cfg(all(test, unix))]
mod tests;
#[cfg(not(unix))]
mod unsupported;

#[cfg(unix)]
pub use engine::CPython;
#[cfg(not(unix))]
pub use unsupported::CPython;
