//! The laboratory's interface of version 0.1, for programs that use it: commands as words, sheets as HTML, and the
//! sheets that the page no longer has.

#![allow(deprecated)]

pub mod compare;
#[deprecated(note = "use `scene::Scene`")]
pub mod picture;
pub mod shape;
#[deprecated(note = "use `engine::what_if` and `engine::lost`")]
pub mod what_if;
pub mod why;

use std::ops::Deref;

use faultline_engine::catalog;

use crate::ask::{Ask, Command, Goal};
use crate::filled::Filled;
use crate::runner::{self, Job, Trouble};
use crate::sheet::{Block, Sheet};

#[deprecated(note = "use `Command::Refresh`")]
pub const SAY: &str = ".say";
#[deprecated(note = "use `Command::Pause`")]
pub const PAUSE: &str = ".pause";
#[deprecated(note = "use `Command::Stop`")]
pub const STOP: &str = ".stop";
#[deprecated(note = "use `Command::Leave`")]
pub const LEAVE: &str = ".leave";
#[deprecated(note = "use `Command::Experiments`")]
pub const EXPERIMENT: &str = "experiment";

/// Tells whether a command is about the current job.
#[deprecated(note = "use `!Command::begins_job`")]
pub fn is_aside(command: &str) -> bool {
    !Command::from(command).begins_job()
}

/// Creates the job of any command, including those that the page no longer sends.
pub(crate) fn job_for(ask: &Ask, filled: &Filled) -> Box<dyn Job> {
    match (&ask.command, ask.runs.first()) {
        (Command::WhatIf, Some(asked)) => {
            runner::or(Trouble::Unreadable, runner::replay(&asked.script).map(what_if::WhatIf::of))
        }
        (Command::Compare, Some(_)) => {
            runner::or(Trouble::Unreadable, compare::Compare::of(ask, filled))
        }
        (Command::Why(law), Some(asked)) if let Some(run) = runner::replay(&asked.script) => {
            let law = run.world().law(law).or(catalog::law(law));
            runner::or(Trouble::Unknown, law.map(|law| why::Why::of(run, asked.step as usize, law)))
        }
        _ => runner::job_for(ask, filled),
    }
}

impl From<&str> for Command {
    fn from(words: &str) -> Command {
        match words.split_once(' ').unwrap_or((words, "")) {
            (SAY, _) => Command::Refresh,
            (PAUSE, _) => Command::Pause,
            (STOP, _) => Command::Stop,
            (LEAVE, _) => Command::Leave,
            ("history", _) => Command::History,
            ("what-if", _) => Command::WhatIf,
            (EXPERIMENT, "") => Command::Experiments,
            (EXPERIMENT, name) => Command::Experiment(name.into()),
            ("table", _) => Command::Table,
            ("why", law) => Command::Why(law.into()),
            ("compare", _) => Command::Compare,
            ("break", "") => Command::Form(Goal::Break),
            ("prove", "") => Command::Form(Goal::Prove),
            ("break", "any") => Command::BreakAny,
            ("break", _) => Command::Search(Goal::Break),
            ("prove", _) => Command::Search(Goal::Prove),
            ("par", law) => Command::Par(law.into()),
            _ => Command::Unknown,
        }
    }
}

/// A sheet that has reached the page.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Drawn {
    sheet: Sheet,
    /// The HTML of each block; empty in a browser. A field that was just filled in keeps its last HTML.
    pub parts: Vec<String>,
}

impl Deref for Drawn {
    type Target = Sheet;

    fn deref(&self) -> &Sheet {
        &self.sheet
    }
}

impl Drawn {
    #[doc(hidden)]
    pub fn new(sheet: Sheet) -> Drawn {
        Drawn { sheet, parts: Vec::new() }
    }

    /// Adds the HTML that `write` makes of each block.
    #[cfg(not(target_arch = "wasm32"))]
    #[doc(hidden)]
    pub fn with_parts(
        self,
        write: fn(&Block) -> String,
        last: Option<&Drawn>,
        filled: &[(String, String)],
    ) -> Drawn {
        let part = |block: &Block| {
            let name = block.field_name().filter(|name| filled.iter().any(|it| it.0 == *name));
            let mut last = last.iter().flat_map(|last| last.blocks.iter().zip(&last.parts));
            if let Some((_, part)) = last.find(|it| name.is_some() && it.0.field_name() == name) {
                return part.clone();
            }
            let html = write(block)
                .replace(" data-place=\"", " data-does=\"visit ")
                .replace(" selected=\"selected\"", " selected");
            match html.split_once("<input checked") {
                Some((start, end)) => [start, &end.replacen('>', " checked>", 1)].join("<input"),
                None => html,
            }
        };
        Drawn { parts: self.blocks.iter().map(part).collect(), ..self }
    }
}

/// A filter that draws a field with its old value once after each change, so that the field keeps the focus.
#[derive(Clone, Debug, Default)]
#[deprecated(note = "draw the `Sheet` as it is")]
pub struct Drawing {
    drawn: Filled,
    entered: Vec<(String, String)>,
}

impl Drawing {
    pub fn is_told(&mut self, values: &[(String, String)]) {
        self.entered = values.to_vec();
    }

    pub fn of(&mut self, mut sheet: Sheet) -> Sheet {
        let before = std::mem::take(&mut self.drawn);
        for block in &mut sheet.blocks {
            let Block::Field(field) = block else { continue };
            if self.entered.iter().any(|(name, _)| *name == field.name)
                && let Some(shown) = before.value(&field.name)
            {
                field.value = shown.to_owned();
            }
            self.drawn.take(&[(field.name.clone(), field.value.clone())]);
        }
        sheet
    }
}
