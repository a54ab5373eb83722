//! What only callers of the library need: the released [`paths`], and items that the page no longer uses.
#![expect(deprecated)]

mod editors;
pub mod finder;
pub(super) mod paths;
pub mod published;
#[deprecated(note = "`Act::Tab(Tab::Branches)` opens the list of Compare with…")]
pub mod runs;
mod shell;
#[deprecated(note = "a recipe is a lesson, which `Act::Recipe` opens")]
pub mod walk;
#[deprecated(note = "a recipe is a lesson, which `Act::Recipe` opens")]
pub mod walk_panel;
mod walking;

pub use editors::{editor, script};
pub use shell::{
    BarProps, DialogsProps, LessonProps, bar, dialogs, lesson_panel, next_wait, use_links,
};
pub use walking::{use_keys, walking};

/// Whether the sheets of What if?, Side by side and Why? are compiled in. The library has them,
/// and the site's program does not.
pub(super) const HAS_RETIRED_SHEETS: bool = !cfg!(all(target_arch = "wasm32", feature = "browser"));
