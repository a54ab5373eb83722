//! The deprecated API that runs a script one command at a time.

use super::answer_with;

/// Runs a script as an [`Interpreter`](super::Interpreter).
#[deprecated(note = "use `answer_with`, which runs a script only once")]
pub fn answer(task: &[u8]) -> Option<Vec<u8>> {
    answer_with(task, &mut |_| None)
}
