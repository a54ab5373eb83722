//! Bars: the claims of nodes. Who holds the lock according to its service, and who believes they hold it?
//! Many lessons are about the difference.

use super::Plan;
use super::claims::{But, Content, Says, contents};
use super::frame::BAR;
use super::labels::{Face, Label, shorten, width};
use crate::kernel::NodeId;
use crate::ledger::{Claimed, PaymentId};
use crate::words::diagram::fill;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum BarKind {
    /// The service's record.
    Record,
    /// A worker believes correctly that it holds the lock.
    Belief,
    /// A worker believes that it holds the lock, but is wrong or not the only one. Or something was booked twice.
    Doubt,
    /// A payment is booked here.
    Booked,
    /// It will be, or not.
    Promised,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub kind: BarKind,
    pub lane: NodeId,
    /// Who holds the lock, according to the bar.
    pub holder: NodeId,
    /// What is booked, if the bar is about that.
    pub payment: Option<PaymentId>,
    /// The step at which it began.
    pub since: usize,
    pub x: f64,
    pub w: f64,
    pub y: f64,
    pub h: f64,
    /// Where it will end, if it has an end.
    pub expected: Option<f64>,
    pub label: Option<Label>,
    pub name: String,
}

impl Bar {
    /// Unique within the run.
    pub fn number(&self) -> u64 {
        let [lane, holder, kind] = [self.lane.0, self.holder.0, self.kind as u8].map(u64::from);
        let payment = self.payment.map_or(0, |payment| u64::from(payment.0 as u16) + 1);
        payment << 48 | (self.since as u64) << 24 | lane << 16 | holder << 8 | kind
    }
}

impl Says {
    fn kind(self, lane: NodeId, holder: NodeId) -> BarKind {
        match self {
            Says::OnRecord => BarKind::Record,
            Says::Leads(_) if lane != holder => BarKind::Record,
            Says::Shows(_) => BarKind::Record,
            Says::Believes | Says::WorksOn(_) | Says::Leads(_) => BarKind::Belief,
            Says::BelievesBut(_) | Says::InDoubt | Says::Reserved | Says::Undoable => {
                BarKind::Doubt
            }
            Says::BothWorkOn(..) | Says::Replaced(..) | Says::ShowsBut(..) => BarKind::Doubt,
        }
    }
}

/// How many changes are checked to find out whether there is a lock service.
const OPENING: usize = 64;

pub(super) fn bars(plan: &Plan<'_>) -> Vec<Bar> {
    let changes = plan.index.claim_changes();
    let first =
        changes.partition_point(|(since, _)| *since as usize <= plan.track.base()).max(1) - 1;
    let last = changes.partition_point(|(since, _)| *since as usize <= plan.position);
    let seen = changes.get(first..last).unwrap_or(&[]);
    let served = changes[..last].iter().take(OPENING).chain(seen);
    let served =
        served.into_iter().any(|(_, claims)| Claimed::OnRecord.among(claims).next().is_some());

    let mut open: Vec<(Content, usize)> = Vec::new();
    let mut bars = Vec::new();
    for (since, claims) in seen {
        let (claims, since) = (contents(claims, served), *since as usize);
        open.retain(|(claim, began)| {
            let goes_on = claims.contains(claim);
            if !goes_on {
                bars.extend(bar(plan, claim, *began, Some(since)));
            }
            goes_on
        });
        for claim in claims {
            if open.iter().all(|(known, _)| *known != claim) {
                open.push((claim, since));
            }
        }
    }
    bars.extend(open.iter().filter_map(|(claim, began)| bar(plan, claim, *began, None)));
    bars
}

fn bar(plan: &Plan<'_>, content: &Content, since: usize, until: Option<usize>) -> Option<Bar> {
    let (lane, holder, says) = *content;
    let kind = says.kind(lane, holder);
    let end = until.map_or(plan.track.end(), |step| plan.track.x(step));
    let x = plan.track.x(since);
    if end <= plan.left() {
        return None;
    }
    let said = said(plan, holder, says);
    let mut bar = Bar {
        kind,
        lane,
        holder,
        payment: None,
        since,
        x,
        w: end - x,
        y: plan.frame.bar(lane),
        h: BAR,
        expected: until.is_none().then(|| expected(plan, kind, lane)).flatten(),
        label: None,
        name: said.first().cloned().unwrap_or_default(),
    };
    bar.label = label(plan, &bar, &said, until.is_none());
    Some(bar)
}

/// The texts of a bar, longest first.
fn said(plan: &Plan<'_>, holder: NodeId, says: Says) -> Vec<String> {
    let words = plan.words;
    let name = |node| plan.name(node);
    let doubt = |text: String| vec![text, "!".to_owned()];
    match says {
        Says::OnRecord => vec![fill(words.on_record, &[name(holder)]), name(holder).to_owned()],
        Says::Believes => vec![words.believes.to_owned(), words.believes_short.to_owned()],
        Says::BelievesBut(but) => {
            let full = match but {
                But::OnRecord(other) => fill(words.but_on_record, &[name(other)]),
                But::Nobody => words.but_nobody.to_owned(),
                But::Also(other) => fill(words.but_also, &[name(other)]),
                But::LeaseOver => words.but_lease_over.to_owned(),
            };
            vec![full, words.believes_but.to_owned(), "!".to_owned()]
        }
        Says::InDoubt => doubt(words.in_doubt.to_owned()),
        Says::Reserved => doubt(words.reserved.to_owned()),
        Says::Undoable => doubt(words.undoable.to_owned()),
        Says::WorksOn(task) => vec![fill(words.works_on, &[task.to_string()]), task.to_string()],
        Says::BothWorkOn(task, other) => {
            let task = task.to_string();
            vec![fill(words.both_work_on, &[task.as_str(), name(other)]), task]
        }
        Says::Leads(term) => {
            let term = term.to_string();
            vec![fill(words.leads, &[name(holder), &term]), fill(words.leads_short, &[&term])]
        }
        Says::Replaced(term, other) => {
            doubt(fill(words.but_replaced, &[&term.to_string(), name(other)]))
        }
        Says::Shows(balance) => vec![balance.to_string()],
        Says::ShowsBut(balance, original) => {
            let (balance, original) = (balance.to_string(), original.to_string());
            vec![fill(words.but_has, &[&balance, name(holder), &original]), balance, "!".to_owned()]
        }
    }
}

/// The longest text that fits into the visible part of the bar. An open doubt may also use the space
/// right of the playhead.
fn label(plan: &Plan<'_>, bar: &Bar, said: &[String], is_open: bool) -> Option<Label> {
    let y = bar.y + bar.h / 2.0;
    let face = if bar.kind == BarKind::Doubt { Face::Strong } else { Face::Sans };
    let x = bar.x.max(plan.left()) + 6.0;
    let inside = bar.x + bar.w - x - 8.0;
    let now = plan.track.end();
    let is_free_ahead = bar.kind == BarKind::Doubt && is_open;
    let beside = if is_free_ahead { plan.right() - now - 20.0 } else { 0.0 };
    let found = said.iter().find_map(|text| {
        let w = width(text, face);
        let x = if w <= inside { Some(x) } else { (w <= beside).then_some(now + 9.0) };
        x.map(|x| Label::at(text.clone(), face, x, y))
    });
    found.or_else(|| Some(Label::at(shorten(said.last()?, face, inside)?, face, x, y)))
}

/// Where the timer that ends the lease stands.
fn expected(plan: &Plan<'_>, kind: BarKind, lane: NodeId) -> Option<f64> {
    if kind == BarKind::Doubt {
        return None;
    }
    let view = plan.timeline.world().node(lane)?;
    let ends = view.timers.iter().filter(|timer| timer.ends_lease);
    ends.map(|timer| timer.remaining).min().map(|left| plan.ahead.x(left))
}
