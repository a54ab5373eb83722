//! Teach: courses, presenting, own lessons and results.

pub mod class;
pub(crate) mod course;
mod leading;
pub(crate) mod results;
pub mod speaker;
#[cfg(test)]
mod tests;
pub(crate) mod view;
