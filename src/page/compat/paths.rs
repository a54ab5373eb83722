//! The released paths below `faultline::page`. The page's own code names the folders instead.

pub use super::walk;
pub use crate::page::places::code::own;
pub use crate::page::places::learn::find;
pub use crate::page::places::teach::{class, speaker};
pub use crate::page::player::inspect::{sources, tokens};
pub use crate::page::player::{challenge, diagram, origin, pace, picture, run, say, selection};
#[cfg(not(target_arch = "wasm32"))]
pub use crate::page::shell::first_screen;
pub use crate::page::shell::view::start;
pub use crate::page::shell::{keys, opening, saved, scripts};
pub use crate::page::state::{choices, notice};
pub use crate::page::widgets::names;

/// The page's components.
pub mod view {
    pub use crate::page::compat::{editor, finder, published, runs, script, walk_panel as walk};
    pub use crate::page::places::code::view::{area as code, listing};
    pub use crate::page::places::learn::view::{challenge, lesson};
    pub use crate::page::player::inspect::{node, rule};
    pub use crate::page::player::settings::form as settings;
    pub use crate::page::player::view::{board, laws, stage, steps, transport};
    pub use crate::page::questions::lab;
    pub use crate::page::shell::saved::local_storage as memory;
    pub use crate::page::shell::view::{
        app, bar, dialogs, keyboard, panic, python, share, start, take_over, toast, worker,
    };
    #[cfg(not(target_arch = "wasm32"))]
    pub use crate::page::widgets::written;
    pub use crate::page::widgets::{browser, icons, modal, named};
}

impl run::Run {
    /// The released name of [`run::Run::lesson_state`].
    pub fn lecture(&self) -> Option<std::cell::Ref<'_, faultline_lessons::LessonState>> {
        self.lesson_state()
    }
}
