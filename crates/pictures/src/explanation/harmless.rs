//! Explains why a fault did no harm.

use super::Explanation;
use crate::engine::Timeline;
use crate::words::Lang;

impl Explanation {
    /// Explains why the faults up to the playhead did no harm. Returns `None` if there is no fault, or there is damage.
    pub fn of_harmless(_run: &Timeline, _lang: Lang) -> Option<Explanation> {
        None
    }
}
