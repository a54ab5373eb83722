//! The rows of one machine's memory and disk, with the last change and unsynced writes marked.

use faultline_arenas::Row;
use faultline_arenas::card::Follower;
use faultline_arenas::simulation::{Change, NodeView, Simulation};
use faultline_arenas::wording::Phrase;
use faultline_engine::Timeline;
use faultline_engine::own_names::Renaming;
use faultline_engine::words::stage::{EMPTY, MORE_ITEMS, UNSYNCED};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_kernel::NodeId;
use faultline_pictures::stage::initials;
use yew::prelude::*;

use crate::widgets::context::use_lang;

const GONE: Text = Text::new("gone", "已消失");
const FEWER: Text = Text::new("fewer", "收起");

/// The number of steps that are searched for a change. Their records may have to be rebuilt.
const LOOK_BACK: usize = 64;
/// The numbers of rows that a folded list keeps at its start and at its end.
const KEPT: (usize, usize) = (2, 3);

/// The latest step that changed a row of memory or disk.
#[derive(Default)]
pub(super) struct LastChange {
    pub(super) step: Option<usize>,
    pub(super) node: Option<NodeId>,
    changes: Vec<Change>,
}

impl LastChange {
    /// Finds the last change of the machine `only`, or of any machine.
    pub(super) fn of(run: &Timeline, only: Option<NodeId>) -> LastChange {
        let steps = (1..=run.position()).rev();
        let own = steps.filter(|step| only.is_none() || run.index().node(*step) == only);
        let found = own.take(LOOK_BACK).find_map(|step| {
            let record = run.record(step).filter(|record| !record.changes.is_empty())?;
            Some(LastChange {
                step: Some(step),
                node: record.node,
                changes: record.changes.to_vec(),
            })
        });
        found.unwrap_or_default()
    }
}

/// A row as it is shown.
#[derive(Clone, PartialEq)]
pub(super) struct Line {
    label: Phrase,
    values: Vec<Value>,
    is_unsynced: bool,
}

#[derive(Clone, PartialEq)]
struct Value {
    /// The name and the initial of the follower that the value is about, in a row with a value for each follower.
    about: Option<[String; 2]>,
    /// The value, or `None` if the last change has removed it.
    now: Option<Phrase>,
    /// The value that the last change has replaced, if any.
    before: Option<Phrase>,
    is_changed: bool,
}

impl Line {
    fn is_changed(&self) -> bool {
        self.values.iter().any(|value| value.is_changed)
    }
}

pub(super) struct MachineRows {
    pub(super) memory: Vec<Line>,
    pub(super) disk: Vec<Line>,
}

impl MachineRows {
    pub(super) fn of(run: &Timeline, node: NodeId, view: &NodeView, last: &LastChange) -> Self {
        let changes = if last.node == Some(node) { &last.changes[..] } else { &[] };
        let mut memory = lines(&view.glance.memory, false, changes, &[]);
        memory.extend(follower_lines(run, node, last));
        MachineRows { memory, disk: lines(&view.glance.disk, true, changes, &view.unsynced) }
    }
}

/// Lists `rows`, and after them those that the last change has removed.
fn lines(rows: &[Row], on_disk: bool, changes: &[Change], unsynced: &[Phrase]) -> Vec<Line> {
    let changes = changes.iter().filter(|change| change.on_disk == on_disk);
    let line = |label: &Phrase, now: Option<&Phrase>| {
        let change = changes.clone().find(|change| change.label == *label);
        let before = change.and_then(|change| change.before.clone());
        let value = Value { about: None, now: now.cloned(), before, is_changed: change.is_some() };
        Line { label: label.clone(), values: vec![value], is_unsynced: unsynced.contains(label) }
    };
    let gone = changes.clone().filter(|change| change.after.is_none());
    let present = rows.iter().map(|row| line(&row.label, Some(&row.value)));
    present.chain(gone.map(|change| line(&change.label, None))).collect()
}

/// Lists a leader's two indexes for each follower. No record has their changes, so an index is marked if it has moved
/// in or after the step of the last change.
fn follower_lines(run: &Timeline, node: NodeId, last: &LastChange) -> Vec<Line> {
    let followers = |world: &Simulation| world.card(node).unwrap_or_default().followers;
    let now = followers(run.world());
    let Some(first) = now.first() else { return Vec::new() };
    let before = last.step.map_or(now.clone(), |step| followers(&run.branch().world(step - 1)));
    let names = narrate::shown_names(Lang::En, run.world());
    let initials = initials(&names, &run.world().names(), &run.world().machines());
    let line = |index: fn(&Follower) -> (&'static str, u32)| {
        let value = |follower: &Follower| {
            let old = before.iter().find(|old| old.node == follower.node).map(|old| index(old).1);
            let new = index(follower).1;
            Value {
                about: Some([&names, &initials].map(|all| all[follower.node.index()].clone())),
                now: Some(new.into()),
                before: old.filter(|old| *old != new).map(Phrase::from),
                is_changed: old != Some(new),
            }
        };
        let values = now.iter().map(value).collect();
        Line { label: index(first).0.into(), values, is_unsynced: false }
    };
    vec![line(|follower| follower.next), line(|follower| follower.matched)]
}

/// Tells for each line whether a folded list leaves it out. Changed and unsynced lines stay.
fn folded(lines: &[Line]) -> Vec<bool> {
    let is_long = lines.len() > KEPT.0 + KEPT.1 + 2;
    let is_out = |(nth, line): (usize, &Line)| {
        is_long
            && (KEPT.0..lines.len() - KEPT.1).contains(&nth)
            && !(line.is_changed() || line.is_unsynced)
    };
    lines.iter().enumerate().map(is_out).collect()
}

#[derive(Properties, PartialEq)]
pub(super) struct RowsProps {
    pub(super) lines: Vec<Line>,
    pub(super) renaming: Renaming,
}

/// Draws a list of rows. A long one, such as a log, has a button in place of its middle.
#[component]
pub(super) fn Rows(RowsProps { lines, renaming }: &RowsProps) -> Html {
    let (lang, is_whole) = (use_lang(), use_state(|| false));
    if lines.is_empty() {
        return html! { <p class="gloss">{ EMPTY.say(lang) }</p> };
    }
    let is_out = folded(lines);
    let cut = is_out.iter().position(|is_out| *is_out).unwrap_or(lines.len());
    let list = |range: std::ops::Range<usize>| {
        let shown = range.filter(|nth| *is_whole || !is_out[*nth]);
        html! { <dl class="rows">{ for shown.map(|nth| row(lang, &lines[nth], renaming)) }</dl> }
    };
    let count = is_out.iter().filter(|is_out| **is_out).count().to_string();
    let label =
        if *is_whole { FEWER.say(lang).to_owned() } else { fill(MORE_ITEMS.say(lang), &[count]) };
    let toggle = {
        let is_whole = is_whole.clone();
        move |_| is_whole.set(!*is_whole)
    };
    html! {
        <>
            { list(0..cut) }
            if cut < lines.len() {
                <button type="button" class="link fold" aria-expanded={is_whole.to_string()} onclick={toggle}>{ label }</button>
                { list(cut..lines.len()) }
            }
        </>
    }
}

fn row(lang: Lang, line: &Line, renaming: &Renaming) -> Html {
    let said = |phrase: &Phrase| renaming.apply(narrate::phrase(lang, phrase));
    let value = |Value { about, now, before, .. }: &Value| {
        html! {
            <dd>
                if let Some([name, initial]) = about { <abbr title={name.clone()}>{ initial }</abbr>{ " " } }
                if let Some(before) = before { <del>{ said(before) }</del>{ " → " } }
                { now.as_ref().map_or_else(|| GONE.say(lang).to_owned(), said) }
                if line.is_unsynced { { " " }<small class="unsynced">{ UNSYNCED.say(lang) }</small> }
            </dd>
        }
    };
    html! {
        <div class={line.is_changed().then_some("changed")}>
            <dt>{ said(&line.label) }</dt>
            { for line.values.iter().map(value) }
        </div>
    }
}

#[cfg(test)]
mod tests {
    use faultline_engine::Script;

    use super::*;

    fn played(script: &str) -> Timeline {
        Script::parse(script).unwrap().play().timeline
    }

    /// Lists a machine's rows as a folded list shows them, memory first. `*` marks a change, `?` an unsynced write.
    fn shown(run: &Timeline, name: &str) -> Vec<String> {
        let node = run.world().names().iter().position(|known| known == name).unwrap();
        let node = NodeId(node as u8);
        let view = run.world().node(node).unwrap();
        let rows = MachineRows::of(run, node, &view, &LastChange::of(run, None));
        let said = |phrase: &Phrase| narrate::phrase(Lang::En, phrase);
        let text = |line: &Line| {
            let values = line.values.iter().map(|value| {
                let now = value.now.as_ref().map_or("gone".into(), said);
                format!(" {now}{}", if value.is_changed { "*" } else { "" })
            });
            let doubt = if line.is_unsynced { "?" } else { "" };
            format!("{}:{}{doubt}", said(&line.label), values.collect::<String>())
        };
        let kept = |lines: &Vec<Line>| {
            let kept = lines.iter().zip(folded(lines)).filter(|(_, is_out)| !is_out);
            kept.map(|(line, _)| text(line)).collect::<Vec<_>>()
        };
        [rows.memory, rows.disk].iter().flat_map(kept).collect()
    }

    const DEPOSIT: &str = "submit deposit at replica-a\nplay 50ms\n";

    #[test]
    fn a_leader_has_a_next_and_a_matched_index_for_each_follower() {
        let run = played(&format!("run agree/raft\nplay 100ms\ncrash replica-c\n{DEPOSIT}"));
        let leader = shown(&run, "replica-a").join(", ").replace('*', "");
        assert!(leader.contains("nextIndex: 3 2, matchIndex: 2 1"), "{leader}");
        assert!(!shown(&run, "replica-b").concat().contains("Index"));
    }

    #[test]
    fn a_crash_stays_marked_over_a_step_that_changes_nothing() {
        let run = played("run agree/raft\nplay 100ms\ncrash replica-a\npause replica-b");
        assert_eq!(
            shown(&run, "replica-a")[..3],
            ["committed up to entry: gone*", "balance: gone*", "current term: 1"]
        );
        assert!(!shown(&run, "replica-b").concat().contains('*'));
    }

    #[test]
    fn a_long_log_shows_its_end() {
        let run = played(&format!("run agree/raft\nplay 100ms\n{}", DEPOSIT.repeat(9)));
        let rows = shown(&run, "replica-b");
        let labels = Vec::from_iter(rows.iter().filter_map(|row| row.split(':').next()));
        assert_eq!(labels[2..], ["current term", "vote", "entry 8", "entry 9", "entry 10"]);
    }

    #[test]
    fn a_vote_that_is_not_synced_is_marked() {
        let run = played("run agree/raft\nset vote in-memory\nplay 5 steps");
        let rows = shown(&run, "replica-a").join(", ").replace('*', "");
        assert!(rows.contains("vote: for replica-a?"), "{rows}");
    }
}
