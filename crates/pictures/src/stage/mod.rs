//! The stage: the machines of a run at one moment, with their wires and messages. It knows no protocol and no browser.
//!
//! A [`StageNeeds`] of the run finds out who talks to whom, and how much room each card will need. The [`Layout`] places cards
//! and wires for a window, so nothing moves while the run plays. A [`StageState`] is drawn into those places as [`Shape`]s.
//!
//! The shapes become SVG. So the stage needs no browser to be measured, tested or written into the first screen, and no
//! inline styles.

mod brief;
mod card;
mod close_up;
mod content;
mod damage;
mod font;
mod grid;
mod icon;
mod initials;
mod items;
mod layout;
mod locks;
mod log;
mod mail;
mod majority;
mod money;
mod needs;
mod past_faults;
mod pen;
mod remarks;
mod ring;
mod special_items;
mod state;
mod statements;
mod table;
mod tiers;
mod veil;
mod wall;
mod wire;

#[cfg(test)]
mod tests;

pub use card::{CardDrawing, deadlock};
pub use close_up::{CloseUp, CloseUpDrawing};
pub use grid::GridDrawing;
pub use icon::Icon;
pub use initials::initials;
pub use layout::Layout;
pub use mail::{Delivery, Envelope};
pub use majority::MajorityDrawing;
pub use needs::{Cast, StageNeeds};
pub use pen::{Figure, Point, Shape, around};
pub use state::StageState;
pub use statements::turns;
pub use wall::Wall;
pub use wire::Wire;
