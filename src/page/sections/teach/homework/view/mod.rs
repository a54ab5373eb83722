//! The two screens of homework.

mod judging;
pub(crate) mod student;
pub(crate) mod trainer;

use faultline_engine::words::Text;

pub(crate) const TITLE: Text = Text::new("Homework", "作业");
