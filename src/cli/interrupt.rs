//! Ctrl+C during a long job: the job stops and reports what it knows. A second Ctrl+C ends the program at once.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock};

use signal_hook::consts::SIGINT;
use signal_hook::{flag, low_level};

static PRESSED: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);

/// Catches the next Ctrl+C. The caller must poll [`is_pressed`].
pub(super) fn catch() {
    // If this fails, Ctrl+C ends the program as usual.
    let _ = flag::register_conditional_default(SIGINT, Arc::clone(&PRESSED))
        .and_then(|_| flag::register(SIGINT, Arc::clone(&PRESSED)));
}

pub(super) fn is_pressed() -> bool {
    PRESSED.load(Ordering::Relaxed)
}

/// Ends the program by the signal that was caught, if any, so that a shell's loop around it stops too.
pub(super) fn pass_on() {
    if is_pressed() {
        let _ = low_level::emulate_default_handler(SIGINT);
    }
}

/// Marks a Ctrl+C as dealt with, so that the program ends with its own exit code.
pub(super) fn forget() {
    PRESSED.store(false, Ordering::Relaxed);
}
