//! What every part of the page may name: routes, notices, jobs, and the messages for the shell.

pub(crate) mod choices;
pub(crate) mod jobs;
pub(crate) mod message;
pub mod notice;
pub(crate) mod route;
pub(crate) mod section;
pub(crate) mod unread_file;
