//! The marks of broken laws, and their labels on the cards. A label has no room reserved, which would give the damage away.
//!
//! A label uses what is free on its card, or hangs below it.

use super::Icon;
use super::pen::{Pen, bold};
use crate::engine::Timeline;
use crate::kernel::{Action, NodeId};
use crate::ledger::{Claimed, Fact, Law, PaymentId, Score};
use crate::protocols::card::Machine;
use crate::protocols::damage::{self, Mark, Subject};
use crate::protocols::wording::Phrase;
use crate::scene::labels::Rect;
use crate::words::{Text, stage as words};

const OLD_LEADER: Text = Text::new("answered as old leader", "旧领导者曾应答");

/// A label of one line hangs at most so far below its card.
pub(super) const OVERHANG: f64 = 15.0;

/// Lists the marks at a run's current step, those of the most serious law first. There are some exactly when the ledger is red.
/// A further law is left out if more than `most_nodes` would then be marked.
pub(crate) fn marks(run: &Timeline, most_nodes: usize) -> Vec<Mark> {
    // Judging a run takes long.
    if run.index().standing_breaks(run.position()).next().is_none() {
        return Vec::new();
    }
    let (broken, is_over, forgotten) = (run.broken(), run.is_over(), forgotten(run));
    let mut marks = Vec::new();
    for &(law, step) in &broken {
        let own = damage::marks(run.world(), law, is_over, &forgotten);
        let (before, most) = (marks.len(), most_nodes.max(marked_nodes(&marks)));
        marks.extend(if own.is_empty() { unrepaired(run, law, step) } else { own });
        if before > 0 && marked_nodes(&marks) > most {
            marks.truncate(before);
        }
    }
    if let (Some(&(law, step)), []) = (broken.first(), &marks[..]) {
        // A law stays broken when its facts have passed, as when one of two holders has released the lock.
        marks = damage::marks(&run.branch().world(step as usize), law, false, &[]);
        for mark in &mut marks {
            mark.text = words::EARLIER.with([mark.text.clone()]);
            mark.subject = Subject::Node;
        }
        if marks.is_empty() {
            let actor = (1..=step as usize).rev().find_map(|step| run.index().node(step));
            let node = actor.unwrap_or(NodeId(0));
            marks.push(Mark { node, text: law.breach.into(), subject: Subject::Node });
        }
    }
    marks
}

fn marked_nodes(marks: &[Mark]) -> usize {
    (0..marks.len())
        .filter(|nth| marks[..*nth].iter().all(|mark| mark.node != marks[*nth].node))
        .count()
}

/// Finds the replaced leader whose answer to a client broke a law, and labels it. By now it may look like any follower.
#[inline(never)]
pub(super) fn cause(run: &Timeline, machines: &[Machine]) -> Option<(NodeId, Phrase)> {
    let index = run.index();
    index.standing_breaks(run.position()).find_map(|&(_, step)| {
        let answer = index.arrival(step as usize)?;
        let claims = index.claims(answer.sent as usize);
        let own = claims.iter().find(|claim| [claim.lane, claim.whose] == [answer.from; 2])?;
        let Claimed::Leads(term) = own.kind else { return None };
        let was_replaced =
            claims.iter().any(|claim| matches!(claim.kind, Claimed::Leads(later) if later > term));
        (was_replaced && machines[answer.to.index()] != Machine::Replica)
            .then(|| (answer.from, OLD_LEADER.into()))
    })
}

/// Lists the marks of the last step without a message under way, if only such a message keeps the law from seeing them now.
/// To the law any message may carry a lost task, but that task was lost while there was none.
fn unrepaired(run: &Timeline, law: Law, broke_at: u32) -> Vec<Mark> {
    /// Each step back replays a part of the run.
    const MOST_STEPS_BACK: usize = 16;
    let now = (law.facts)(&Score { under_way: false, ..run.world().score() }, false);
    if !now.iter().any(Fact::is_guilty) {
        return Vec::new();
    }
    let world = |step| run.branch().world(step);
    let recent = (broke_at as usize..run.position()).rev().take(MOST_STEPS_BACK);
    let calm = recent.map(world).find(|world| !world.score().under_way);
    let then = calm.unwrap_or_else(|| world(broke_at as usize));
    let mut guilty = (law.facts)(&then.score(), false).into_iter().filter(Fact::is_guilty);
    if guilty.clone().next().is_some() && guilty.all(|fact| now.contains(&fact)) {
        damage::marks(&then, law, false, &[])
    } else {
        Vec::new()
    }
}

/// Lists the promises that crashes have erased so far.
fn forgotten(run: &Timeline) -> Vec<(NodeId, PaymentId)> {
    let (changes, mut promises) = (run.index().posting_changes(), Vec::new());
    let log = &run.branch().log()[..run.position()];
    for ((_, before), (step, after)) in changes.iter().zip(&changes[1..]) {
        if let Some(Action::Crash { .. }) =
            log.get(*step as usize - 1).map(|entry| entry.step.action)
        {
            let gone =
                before.iter().filter(|posting| posting.times == 0 && !after.contains(posting));
            promises.extend(gone.map(|posting| (posting.at, posting.payment)));
        }
    }
    promises
}

/// Draws a label at the foot of a card: below its content, which ends at `filled`, and above the stage's `floor`.
pub(super) fn label(pen: &mut Pen, text: &str, card: Rect, filled: f64, floor: f64) {
    let is_wide = card.w > 140.0;
    let (font, inset) = if is_wide { (bold(15.0), 8.0) } else { (bold(14.0), -2.0) };
    let icon = if card.w > 100.0 { 18.0 } else { 0.0 };
    let room = card.w - 2.0 * inset - icon - 6.0;
    let lines = font.lines(text, room);
    let widest = lines.iter().map(|line| font.width(line)).fold(0.0, f64::max);
    let (w, h) = ((widest + 10.0).min(room) + icon + 6.0, font.size * lines.len() as f64 + 6.0);
    // The tags of the card below stand on the right.
    let x = card.x + if is_wide { inset } else { (card.w - w) / 2.0 };
    let y = filled.max(card.y + card.h - h - 6.0).min(floor - h);
    pen.rect("s-own s-damage", Rect { x, y, w, h }, 6.0);
    if icon > 0.0 {
        pen.icon("s-on", Icon::WARNING, (x + 12.0, y + h / 2.0), 15.0);
    }
    let spoken = pen.spoken.len();
    for (nth, line) in lines.into_iter().enumerate() {
        let middle = (x + (w + icon) / 2.0, y + 3.0 + font.size * (nth as f64 + 0.5));
        pen.text("s-on", font.centred(), middle, room, line);
    }
    pen.spoken.truncate(spoken);
}
