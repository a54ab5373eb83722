//! What every part of the page may name: routes, notices, jobs, and the messages for the shell.

pub mod choices;
pub mod jobs;
pub mod message;
pub mod notice;
pub mod route;
pub mod section;
pub mod unread_file;
