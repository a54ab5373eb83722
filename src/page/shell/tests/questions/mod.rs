//! Why?, its fixes, Weak spots and Compare with…, on the whole page.

mod comparison;
pub(crate) mod fixes;
mod weak_spots;
mod why;
