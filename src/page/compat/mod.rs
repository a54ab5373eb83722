//! Released items that the page no longer uses. Each is exported at its released path.
#![expect(deprecated)]

mod shell;

pub use shell::{
    BarProps, DialogsProps, LessonProps, bar, dialogs, lesson_panel, next_wait, use_links,
};
