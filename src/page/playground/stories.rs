//! Each protocol's own story: the run that it opens on, and its suggestions, the classic failure first.
//!
//! `stories.txt` has a paragraph for each protocol, in the lines of scripts. Those before its first `task` are the opening
//! run. Those below a `task` add to it, but replace settings of the same name, and all requests if they have any. What a
//! task promises stands in its `expect` lines, which a test holds it to.

use crate::catalog::Entry;
use crate::engine::Script;

const STORIES: &str = include_str!("stories.txt");

/// Splits a protocol's paragraph into its opening and its tasks.
fn parts(entry: &Entry) -> impl Iterator<Item = &'static str> + use<> {
    let head = format!("run {}\n", super::id(entry));
    STORIES
        .split("\n\n")
        .find(|story| story.starts_with(&head))
        .into_iter()
        .flat_map(|story| story.split("\ntask "))
}

pub(super) fn opening(entry: &Entry) -> Option<Script> {
    Script::parse(parts(entry).next()?).ok()
}

pub(super) fn suggestions(entry: &Entry) -> impl Iterator<Item = Script> + use<> {
    let mut parts = parts(entry);
    let opening = parts.next().unwrap_or_default();
    parts.filter_map(|task| {
        let own = task.lines().map(str::trim);
        let is_kept = |line: &&str| {
            subject(line).is_none() || own.clone().all(|other| subject(other) != subject(line))
        };
        let (settings, rest): (Vec<_>, Vec<_>) =
            opening.lines().filter(is_kept).chain(own.clone().skip(2)).partition(|line| {
                ["run ", "set ", "seed "].iter().any(|word| line.starts_with(word))
            });
        Script::parse(&format!(
            "task {}",
            [own.take(2).collect(), settings, rest].concat().join("\n")
        ))
        .ok()
    })
}

/// Lists the names of the settings that the classic failure has.
pub(super) fn mistakes(entry: &Entry) -> Vec<&'static str> {
    parts(entry)
        .nth(1)
        .into_iter()
        .flat_map(str::lines)
        .filter_map(|line| subject(line.trim()))
        .collect()
}

/// Returns what a line decides, if another can replace it: a setting, or the requests.
fn subject(line: &str) -> Option<&str> {
    match line.split(' ').collect::<Vec<_>>()[..] {
        ["set", name, ..] => Some(name),
        ["at", _, "submit" | "show" | "join", ..] => Some(""),
        _ => None,
    }
}
