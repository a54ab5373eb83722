//! `log replica-a 1 1 4`, `term 4` and `down replica-a`: the lines that start a run from [given logs](GivenLogs).

use faultline_arenas::Role;
use faultline_arenas::settings::{GivenLogs, TypedLog};

use super::error::{ErrorKind, Name, ScriptError, Want};
use super::vocabulary::unknown;
use super::words::Words;
use crate::catalog::Setup;

/// Tells whether a line that begins with the word `first` is one of these lines.
pub(super) fn begins(first: &str) -> bool {
    matches!(first, "log" | "term" | "down")
}

fn replicas(setup: &Setup) -> Vec<String> {
    let world = setup.open();
    let names = world.names();
    world.nodes_as(Role::Replica).iter().map(|node| names[node.index()].clone()).collect()
}

/// Returns the rest of a line as it was typed, without its comment.
fn typed_rest<'t>(line: &Words<'t>) -> &'t str {
    line.raw_rest().split(['#', '＃']).next().unwrap_or_default()
}

/// Reads a run's `lines`, of which there is at least one. `setup` has the run's other settings.
#[inline(never)]
pub(super) fn read(lines: &[&Words<'_>], setup: &Setup) -> Result<GivenLogs, ScriptError> {
    if !setup.entry.descriptor().takes_logs() {
        return Err(lines[0].fail(ErrorKind::NoLogs));
    }
    let names = replicas(setup);
    let replica = |line: &mut Words<'_>| {
        let word = line.word(Want::Node)?.text;
        let known = names.iter().position(|name| name == word);
        known.ok_or_else(|| line.fail_back(unknown(Name::Replica, word, names.iter().cloned())))
    };
    let mut typed = vec![TypedLog::default(); names.len()];
    // The `log` line of each replica and the `term` line, each read up to its numbers.
    let mut numbered: Vec<(Option<usize>, Words<'_>)> = Vec::new();
    for mut line in lines.iter().map(|line| Words::clone(line)) {
        if line.take_if("down") {
            typed[replica(&mut line)?].is_down = true;
            while line.left() > 0 {
                typed[replica(&mut line)?].is_down = true;
            }
            continue;
        }
        let whose = if line.take_if("term") {
            line.clone().word(Want::Number)?;
            None
        } else {
            line.take();
            Some(replica(&mut line)?)
        };
        if let Some((_, first)) = numbered.iter().find(|(known, _)| *known == whose) {
            let what = whose.map_or("term".into(), |nth| format!("log {}", names[nth]));
            return Err(line.fail_back(ErrorKind::Repeated { what, first: first.line }));
        }
        if let Some(nth) = whose {
            typed[nth].terms = typed_rest(&line).into();
        }
        numbered.push((whose, line));
    }
    let line_of = |whose| numbered.iter().find(|(known, _)| *known == whose).map(|(_, line)| line);
    GivenLogs::read(&typed, line_of(None).map_or("", typed_rest), &names).map_err(|why| {
        let mut line = line_of(why.replica).unwrap_or(lines[0]).clone();
        let columns = line.rest().map_or(1..2, |(_, columns)| columns);
        line.fail_at(columns, ErrorKind::Logs(why))
    })
}

/// Prints the lines that give a setup its logs. Returns an empty text if it has none.
#[inline(never)]
pub fn log_lines(setup: &Setup) -> String {
    let logs = setup.settings.logs();
    if logs.is_empty() {
        return String::new();
    }
    let (mut lines, mut down) = (String::new(), String::new());
    for (nth, name) in replicas(setup).iter().enumerate() {
        let TypedLog { terms, is_down } = logs.of(nth).typed();
        if !terms.is_empty() {
            lines += &format!("log {name} {terms}\n");
        }
        if is_down {
            down += &format!("down {name}\n");
        }
    }
    format!("{lines}term {}\n{down}", logs.term())
}
