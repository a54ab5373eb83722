//! Two checks that know nothing of protocols or money.
//!
//! [`checker`] searches every state of a model, within bounds. [`linearizability`] judges a recorded history of
//! concurrent operations.

use faultline_kernel::kernel;

pub mod checker;
pub mod linearizability;
#[doc(hidden)]
pub mod parallel;
