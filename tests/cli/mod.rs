//! The command line, run as a program.

mod class_server;
mod code;
mod commands;
mod crash_saving;
mod crash_sending;
mod explore;
mod faults_end;
mod first_commands;
mod fixes;
mod fixes_applied;
mod hints;
mod json_fields;
mod linearizable;
mod outages;
#[cfg(target_os = "linux")]
mod process;
mod python;
mod python_harm;
mod released_class;
mod rush_hour;
mod sql;
mod sql_choices;
mod sql_clock;
mod sql_cures;
mod sql_first_answer;
mod sql_memory;
mod sql_names;
mod sql_pasted;
mod sql_rules;
mod sql_schemas;
mod sql_seemingly_safe;
mod sql_serial;
mod sql_snapshot;
mod sql_stored;
mod sql_transcript;
mod sql_unknown;
mod sql_witness;
#[cfg(target_os = "linux")]
mod terminal;
mod transfer;
mod unsaved_class;
mod weak_spots;
mod why;
mod workers;
