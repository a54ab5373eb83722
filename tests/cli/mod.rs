//! The command line, run as a program.

mod commands;
mod explore;
mod json_fields;
mod linearizable;
mod workers;
