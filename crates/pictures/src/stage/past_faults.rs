//! Faults that are over. Worlds do not remember them, so they are read from the run.

use faultline_arenas::card::{Item, Machine};
use faultline_arenas::simulation::Health;
use faultline_arenas::wording::Phrase;
use faultline_engine::Timeline;
use faultline_engine::run::partition::{Cut, Partition};
use faultline_engine::words::{Text, stage as words};
use faultline_kernel::{Action, NodeId};

use super::pen::{FAULT, Pen, Shape};
use super::{Icon, Layout, Wall};

const FORGOT: Text = Text::new("forgot: {} {}", "忘了：{} {}");
/// The number of steps for which a card tells what a crash made it forget.
const RECENT: usize = 100;

#[derive(Default)]
pub struct Past {
    /// The nodes that are running again, each with its earlier state: down or paused.
    absences: Vec<(NodeId, Health)>,
    /// The numbers, such as a promised ballot, that were lost from disks in crashes.
    forgotten: Vec<(NodeId, Phrase)>,
    /// The partitions that have healed, the latest last.
    partitions: Vec<Partition>,
    /// The links that were cut and have since healed.
    cuts: Vec<Cut>,
}

impl Past {
    pub(super) fn of(run: &Timeline, machines: &[Machine]) -> Past {
        let mut past = Past::default();
        let changes = run.index().health_changes().windows(2);
        for change in changes.take_while(|change| change[1].0 as usize <= run.position()) {
            for (node, before) in (0..).map(NodeId).zip(&change[0].1) {
                if *before != Health::Up && change[1].1[node.index()] == Health::Up {
                    past.absences.push((node, *before));
                }
            }
        }
        let (mut cuts, mut has_grown) = (Vec::new(), false);
        for (step, entry) in (1..).zip(&run.branch().log()[..run.position()]) {
            match entry.step.action {
                Action::Crash { node, .. } if step + RECENT > run.position() => {
                    past.forgotten.extend(forgotten(run, node, step).map(|text| (node, text)))
                }
                Action::Cut(from, to) => {
                    cuts.push((from, to));
                    has_grown = true;
                }
                Action::Heal(from, to) => {
                    if std::mem::take(&mut has_grown) {
                        past.partitions.extend(Partition::among(&cuts, machines));
                    }
                    cuts.retain(|cut| *cut != (from, to));
                    past.cuts.push((from, to));
                }
                _ => {}
            }
        }
        past.partitions.retain(|partition| !partition.cuts().all(|cut| cuts.contains(&cut)));
        past.cuts.retain(|&(from, to)| !cuts.contains(&(from, to)) && !cuts.contains(&(to, from)));
        past
    }

    /// Lists the tags for a node's past faults. Omits a crash or pause if the node is in that state again `now`.
    pub(super) fn tags(&self, node: NodeId, now: Health) -> Vec<(Icon, Phrase)> {
        let was = |health| health != now && self.absences.contains(&(node, health));
        let was_cut_off = self.partitions.iter().any(|partition| partition.0[0].contains(&node));
        let tags = [
            was(Health::Down).then_some((Icon::POWER, words::RESTARTED)),
            was(Health::Paused).then_some((Icon::PAUSE, words::WAS_PAUSED)),
            was_cut_off.then_some((Icon::SCISSORS, words::WAS_CUT_OFF)),
        ];
        let forgotten = self.forgotten.iter().rfind(|(own, _)| *own == node && now == Health::Up);
        let tags = tags.into_iter().flatten().map(|(icon, text)| (icon, text.into()));
        forgotten.map(|(_, text)| (Icon::WARNING, text.clone())).into_iter().chain(tags).collect()
    }

    /// Draws a dotted line where the latest wall stood, and hollow scissors on other wires that were cut.
    pub fn shapes(&self, layout: &Layout) -> Vec<Shape> {
        let mut pen = Pen { colour: FAULT, ..Pen::default() };
        if let Some(partition) = self.partitions.last() {
            pen.draw("s-healed", Wall::of(layout, partition).figure());
        }
        for wire in &layout.wires {
            let [one, other] = wire.ends;
            let was_walled = self.partitions.iter().any(|wall| wall.separates(one, other));
            if !was_walled && let Some((from, share)) = wire.cut_at(&self.cuts) {
                pen.disc("s-outlined", wire.at(from, share), 9.0);
                pen.icon("s-own", Icon::SCISSORS, wire.at(from, share), 12.0);
            }
        }
        pen.shapes
    }
}

/// Describes the number, such as a ballot, that a node had not synced when it crashed in `step`.
#[inline(never)]
fn forgotten(run: &Timeline, node: NodeId, step: usize) -> Option<Phrase> {
    run.branch().cached_record(step)?.changes.iter().find(|change| change.on_disk)?;
    let disk = |step| Some(run.branch().world(step).card(node)?.disk);
    let kept = disk(step)?;
    disk(step - 1)?.into_iter().filter(|item| !kept.contains(item)).find_map(|item| match item {
        Item::Token(label, number) => Some(FORGOT.with([label, number])),
        _ => None,
    })
}
