//! Bars: the claims of nodes. Who holds the lock according to its service, and who believes they hold it?
//! Many lessons are about the difference.

use faultline_arenas::dialect::Dialect;
use faultline_arenas::ledger::PaymentId;
use faultline_engine::News;
use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_kernel::NodeId;

use super::Plan;
use super::claims::{ClaimStatus, Content, Contradiction, contents};
use super::labels::{Label, Rect};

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
    /// Not settled yet, and not wrong: promised, in doubt, reserved, or about to be brought up to date.
    Promised,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    pub kind: BarKind,
    pub lane: NodeId,
    /// The lock's holder, according to this bar.
    pub holder: NodeId,
    /// The payment, if the bar shows a booking.
    pub payment: Option<PaymentId>,
    /// The step at which the bar begins.
    pub since: usize,
    pub x: f64,
    pub w: f64,
    pub y: f64,
    pub h: f64,
    /// The x coordinate at which the bar's lease will expire, if it has one.
    pub expected: Option<f64>,
    pub label: Option<Label>,
    pub name: String,
    pub colour: &'static str,
    /// The candidate labels, longest first.
    pub(super) texts: Vec<String>,
}

impl Bar {
    /// Lays out a bar from step `since` to step `last`, with the lane's own node as its holder.
    pub(super) fn new(
        plan: &Plan<'_>,
        kind: BarKind,
        lane: NodeId,
        (since, last): (usize, usize),
        texts: Vec<String>,
    ) -> Bar {
        let x = plan.track.x(since);
        Bar {
            kind,
            lane,
            holder: lane,
            payment: None,
            since,
            x,
            w: plan.track.x(last) - x,
            y: plan.frame.bar(lane),
            h: plan.frame.bar_height(),
            expected: None,
            label: None,
            name: texts.first().cloned().unwrap_or_default(),
            colour: plan.colour(lane),
            texts,
        }
    }

    pub(super) fn area(&self) -> Rect {
        Rect { x: self.x, y: self.y, w: self.w, h: self.h }
    }

    /// Returns an id that is unique within the run.
    pub fn number(&self) -> u64 {
        let [lane, holder, kind] = [self.lane.0, self.holder.0, self.kind as u8].map(u64::from);
        let payment = self.payment.map_or(0, |payment| u64::from(payment.0 as u16) + 1);
        payment << 48 | (self.since as u64) << 24 | lane << 16 | holder << 8 | kind
    }
}

impl ClaimStatus {
    /// Chooses the kind of bar. Copies and old leaders lag behind in every run, so they are marked
    /// as wrong only if `is_troubled`: after a fault or a broken law.
    fn kind(self, lane: NodeId, holder: NodeId, is_troubled: bool) -> BarKind {
        match self {
            ClaimStatus::OnRecord => BarKind::Record,
            ClaimStatus::Leads(_) if lane != holder => BarKind::Record,
            ClaimStatus::Shows(_) => BarKind::Record,
            ClaimStatus::Believes | ClaimStatus::WorksOn(_) | ClaimStatus::Leads(_) => {
                BarKind::Belief
            }
            ClaimStatus::InDoubt | ClaimStatus::Reserved | ClaimStatus::Undoable => {
                BarKind::Promised
            }
            ClaimStatus::Replaced(..) | ClaimStatus::ShowsBut(..) if !is_troubled => {
                BarKind::Promised
            }
            ClaimStatus::Replaced(..) | ClaimStatus::ShowsBut(..) => BarKind::Doubt,
            ClaimStatus::BelievesBut(_) | ClaimStatus::BothWorkOn(..) => BarKind::Doubt,
        }
    }
}

#[inline(never)]
pub(super) fn bars(plan: &Plan<'_>) -> Vec<Bar> {
    let seen = plan.track.changes(plan.index.claim_changes());
    let mut open: Vec<(Content, usize)> = Vec::new();
    let mut bars = Vec::new();
    let trouble = plan.index.news().iter().find(|(_, it)| matches!(it, News::Fault | News::Broken));
    let trouble = trouble.map_or(usize::MAX, |(step, _)| *step as usize);
    for (since, claims) in seen {
        let (mut claims, since) = (contents(claims, plan.is_served), *since as usize);
        if let Some(viewer) = plan.viewer.filter(|viewer| since <= viewer.now) {
            let own = claims.iter_mut().filter(|(lane, ..)| *lane == viewer.node);
            own.for_each(|(.., status)| *status = status.unjudged());
        }
        open.retain(|(claim, began)| {
            let goes_on = claims.contains(claim);
            if !goes_on {
                join(&mut bars, bar(plan, claim, *began, Some(since), trouble));
            }
            goes_on
        });
        for claim in claims {
            if open.iter().all(|(known, _)| *known != claim) {
                open.push((claim, since));
            }
        }
    }
    for (claim, began) in &open {
        join(&mut bars, bar(plan, claim, *began, None, trouble));
    }
    bars
}

/// Adds a bar. If a contradiction continues for another reason, extends the previous bar instead,
/// and keeps only the texts that both share.
fn join(bars: &mut Vec<Bar>, bar: Bar) {
    let last = bars.iter_mut().rev().find(|last| last.lane == bar.lane).filter(|last| {
        [last.kind, bar.kind] == [BarKind::Doubt; 2]
            && (last.x + last.w - bar.x).abs() < 0.01
            && last.texts.iter().filter(|text| bar.texts.contains(text)).count() > 2
    });
    let Some(last) = last else { return bars.push(bar) };
    last.w += bar.w;
    last.texts.retain(|text| bar.texts.contains(text));
    if !last.name.contains(&bar.name) {
        last.name = format!("{} · {}", last.name, bar.name);
    }
}

const WRITTEN_BY: Text = Text::new("written by {}", "由 {} 写入");
const BOTH_ON: Text = Text::new("two on #{}", "同时处理 #{}");
const LEADER: Text = Text::new("leader", "领导者");
const ON_RECORD: Text = Text::new("holder: {}", "登记的持有者：{}");
pub(super) const BELIEVES: Text = Text::new("believes it holds the lock", "自认为持有锁");
pub(super) const BELIEVES_SHORT: Text = Text::new("believes", "自认为持有");
const BUT_ON_RECORD: Text = Text::new("believes, but {} has the lock", "自认为持有，但登记的是 {}");
const BUT_NOBODY: Text = Text::new("believes, but the lock is free", "自认为持有，但已无登记");
const BUT_ALSO: Text = Text::new("believes, but so does {}", "自认为持有，但 {} 也这么认为");
const BUT_LEASE_OVER: Text =
    Text::new("believes, but its lease is over", "自认为持有，但租约已到期");
const BELIEVES_BUT: Text = Text::new("believes, wrongly", "误以为仍持锁");
const IN_DOUBT: Text = Text::new("in doubt", "未决");
const RESERVED: Text = Text::new("reserved", "已冻结");
const UNDOABLE: Text = Text::new("can still undo", "仍可回滚");
const WORKS_ON: Text = Text::new("works on {}", "正在处理 {}");
const BOTH_WORK_ON: Text = Text::new("works on {}, and so does {}", "正在处理 {}，{} 也在处理");
const LEADS_SHORT: Text = Text::new("term {}", "任期 {}");
/// Placeholders: leader, term.
const LEADS: Text = Text::new("{} leads term {}", "{} 领导任期 {}");
const BUT_REPLACED: Text = Text::new(
    "leads term {}, but {} has taken over",
    "仍自认为是领导者（任期 {}），实际已被 {} 取代",
);
/// Placeholders: a stale balance, the node that has a different one, and that node's balance.
const BUT_HAS: Text = Text::new("{}, but {} has {}", "{}，但 {} 是 {}");
/// The height of a follower's bar, which has only its leader's colour.
const FOLLOWER: f64 = 3.0;

/// The short texts of a wrong claim, longest first.
const WRONG: [Text; 3] =
    [Text::new("{} (wrong)", "{}（有误）"), Text::new("wrong", "有误"), Text::new("!", "!")];

/// Lays out a claim. `trouble` is the step of the first fault or broken law.
fn bar(
    plan: &Plan<'_>,
    content: &Content,
    since: usize,
    until: Option<usize>,
    trouble: usize,
) -> Bar {
    let (lane, holder, says) = *content;
    let last = until.unwrap_or(plan.track.last_step);
    let kind = says.kind(lane, holder, trouble <= last);
    let mut texts = said(plan, holder, says);
    // A claim's shortest text does not show that the claim is wrong, so add a marker.
    if let ClaimStatus::BothWorkOn(task, _) = says {
        texts.insert(1, fill(BOTH_ON.say(plan.lang), &[plan.number(task)]));
        texts[2].push('!');
    } else if kind == BarKind::Doubt {
        let short = texts.pop().unwrap_or_default();
        texts.extend(WRONG.map(|text| fill(text.say(plan.lang), &[&short])));
    }
    let expected = until.is_none().then(|| expected(plan, kind, lane)).flatten();
    let bar = Bar {
        holder,
        expected,
        colour: plan.colour(holder),
        ..Bar::new(plan, kind, lane, (since, last), texts)
    };
    match says {
        ClaimStatus::Leads(_) if lane != holder => {
            Bar { y: plan.frame.line(lane) - FOLLOWER / 2.0, h: FOLLOWER, ..bar }
        }
        _ => bar,
    }
}

/// Returns a bar's candidate labels, longest first.
fn said(plan: &Plan<'_>, holder: NodeId, says: ClaimStatus) -> Vec<String> {
    let name = |node| plan.name(node);
    let dialect = plan.timeline.world().dialect();
    let of_term = |text: &str, values: &[&str]| {
        fill(&text.replace(Dialect::PLAIN.term.say(plan.lang), dialect.term.say(plan.lang)), values)
    };
    let says = match (says, dialect.unguarded) {
        (ClaimStatus::Believes, Some(order)) => ClaimStatus::WorksOn(order),
        (ClaimStatus::BelievesBut(Contradiction::Also(other)), Some(order)) => {
            ClaimStatus::BothWorkOn(order, other)
        }
        (ClaimStatus::BelievesBut(_), Some(order)) => ClaimStatus::WorksOn(order),
        _ => says,
    };
    match says {
        ClaimStatus::OnRecord => {
            let record =
                dialect.unguarded.map_or(ON_RECORD.say(plan.lang), |_| WRITTEN_BY.say(plan.lang));
            vec![fill(record, &[name(holder)]), name(holder).to_owned()]
        }
        ClaimStatus::Believes => {
            vec![BELIEVES.say(plan.lang).to_owned(), BELIEVES_SHORT.say(plan.lang).to_owned()]
        }
        ClaimStatus::BelievesBut(but) => {
            let full = match but {
                Contradiction::OnRecord(other) => {
                    fill(BUT_ON_RECORD.say(plan.lang), &[name(other)])
                }
                Contradiction::Nobody => BUT_NOBODY.say(plan.lang).to_owned(),
                Contradiction::Also(other) => fill(BUT_ALSO.say(plan.lang), &[name(other)]),
                Contradiction::LeaseOver => BUT_LEASE_OVER.say(plan.lang).to_owned(),
            };
            vec![
                full,
                BELIEVES_BUT.say(plan.lang).to_owned(),
                BELIEVES_SHORT.say(plan.lang).to_owned(),
            ]
        }
        ClaimStatus::InDoubt => vec![IN_DOUBT.say(plan.lang).to_owned()],
        ClaimStatus::Reserved => vec![RESERVED.say(plan.lang).to_owned()],
        ClaimStatus::Undoable => vec![UNDOABLE.say(plan.lang).to_owned()],
        ClaimStatus::WorksOn(task) => {
            let task = plan.number(task);
            vec![fill(WORKS_ON.say(plan.lang), &[&task]), format!("#{task}")]
        }
        ClaimStatus::BothWorkOn(task, other) => {
            let task = plan.number(task);
            vec![
                fill(BOTH_WORK_ON.say(plan.lang), &[task.as_str(), name(other)]),
                format!("#{task}"),
            ]
        }
        ClaimStatus::Leads(term) => {
            let term = term.to_string();
            let leader = LEADER.say(plan.lang);
            let with_term = format!("{leader} · {}", of_term(LEADS_SHORT.say(plan.lang), &[&term]));
            vec![
                of_term(LEADS.say(plan.lang), &[name(holder), &term]),
                with_term,
                leader.to_owned(),
            ]
        }
        ClaimStatus::Replaced(term, other) => {
            let term = term.to_string();
            vec![
                of_term(BUT_REPLACED.say(plan.lang), &[&term, name(other)]),
                of_term(LEADS_SHORT.say(plan.lang), &[&term]),
            ]
        }
        ClaimStatus::Shows(balance) => vec![balance.to_string()],
        ClaimStatus::ShowsBut(balance, original) => {
            let (balance, original) = (balance.to_string(), original.to_string());
            vec![fill(BUT_HAS.say(plan.lang), &[&balance, name(holder), &original]), balance]
        }
    }
}

/// Returns the x coordinate of the timer that ends the lease.
fn expected(plan: &Plan<'_>, kind: BarKind, lane: NodeId) -> Option<f64> {
    if kind == BarKind::Doubt {
        return None;
    }
    let ends = plan.world.timers(lane).into_iter().filter(|timer| timer.ends_lease);
    ends.map(|timer| timer.remaining).min().map(|left| plan.ahead.x(left))
}
