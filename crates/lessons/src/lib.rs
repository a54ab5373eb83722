//! The course: the built-in scripts, and what a learner does with them.
//!
//! [`scripts`] has the files. [`lessons`] keeps a script's texts and questions in step with its runs. `listings` reads the
//! code that the page shows for each role, and finds the line that each machine is on.

use faultline_engine::{catalog, engine, words};
use faultline_kernel::{kernel, sorted, text};
use faultline_protocols::{ledger, protocols};

pub mod lessons;
#[doc(hidden)]
pub mod listings;
pub mod scripts;
