//! The bars for what nodes have booked: a charge, a transfer, a deposit in the log.
//! Between two changes, a lane has one cell, which shows the payments that were booked too often, or else all payments.

use faultline_arenas::Role;
use faultline_arenas::ledger::{Claim, Claimed};
use faultline_engine::Posting;
use faultline_engine::words::Text;
use faultline_engine::words::narrate::request_name;
use faultline_engine::words::text::fill;
use faultline_kernel::NodeId;

use super::Plan;
use super::bars::{Bar, BarKind};

/// The gap between two cells.
const GAP: f64 = 2.0;
/// The most payments that a cell names.
const MOST_LISTED: usize = 3;

#[inline(never)]
pub(super) fn postings(plan: &Plan<'_>) -> Vec<Bar> {
    let seen = plan.track.changes(plan.index.posting_changes());
    let mut bars = Vec::new();
    // Nodes with these roles only forward payments, so they get no cells.
    let passes_on = [Role::Gateway, Role::Worker, Role::Acceptor]
        .map(|role| plan.timeline.world().nodes_as(role));
    for node in plan.nodes().filter(|node| !passes_on.iter().flatten().any(|other| other == node)) {
        let mut stretch: (usize, Vec<Posting>) = (0, Vec::new());
        for (since, all) in &seen {
            let mut own: Vec<_> = all.iter().filter(|it| it.at == node).copied().collect();
            if own.iter().any(|posting| posting.times > 1) {
                own.retain(|posting| posting.times > 1);
            }
            if own != stretch.1 {
                bars.extend(stretch_cell(plan, node, &stretch, Some(*since as usize)));
                stretch = (*since as usize, own);
            }
        }
        bars.extend(stretch_cell(plan, node, &stretch, None));
    }
    bars
}

fn stretch_cell(
    plan: &Plan<'_>,
    lane: NodeId,
    (since, postings): &(usize, Vec<Posting>),
    until: Option<usize>,
) -> Option<Bar> {
    let end = until.map_or(plan.track.end(), |step| plan.track.x(step) - GAP);
    let x = plan.track.x(*since);
    let says_more = |claim: &Claim| claim.lane == lane && claim.kind != Claimed::Held;
    let is_covered = !plan.frame.two_rows && plan.index.claims(*since).iter().any(says_more);
    // Every log entry is pending at first.
    // Show a second bar for that only if the replica has not booked the entry since.
    let is_overview = plan.frame.two_rows && !plan.track.is_zoomed && plan.causes.is_none();
    let is_passing = is_overview && postings.iter().all(|posting| is_booked_since(plan, posting));
    if is_covered || is_passing || !plan.frame.has_postings() {
        return None;
    }
    let most_booked = postings.iter().max_by_key(|posting| posting.times)?;
    let bar = cell(plan, lane, *since, most_booked, (x, end - x));
    if postings.len() == 1 {
        return Some(bar);
    }
    let texts = summary(plan, postings);
    Some(Bar { name: texts[0].clone(), texts, ..bar })
}

/// Returns the candidate labels for several postings, longest first: `booked #1, #2 · 1 pending`.
fn summary(plan: &Plan<'_>, postings: &[Posting]) -> Vec<String> {
    let lang = plan.lang;
    let booked: Vec<_> = postings
        .iter()
        .filter(|posting| posting.times > 0)
        .map(|posting| short(plan, posting))
        .collect();
    let pending = fill(SEVERAL_PENDING.say(lang), &[(postings.len() - booked.len()).to_string()]);
    let listed = match booked.len() {
        0 => return vec![pending],
        1..=MOST_LISTED => booked.join(", "),
        count => format!("…, {}", booked[count - MOST_LISTED..].join(", ")),
    };
    let says = if plan.timeline.world().calls().is_empty() { SEVERAL_BOOKED } else { COMMITTED };
    let done = fill(says.say(lang), &[listed]);
    let both = (booked.len() < postings.len()).then(|| format!("{done} · {pending}"));
    both.into_iter().chain([done]).collect()
}

/// Formats a posting as `#42` or `#42 ×2`.
fn short(plan: &Plan<'_>, posting: &Posting) -> String {
    let again = if posting.times > 1 { format!(" ×{}", posting.times) } else { String::new() };
    format!("#{}{again}", plan.number(posting.payment))
}

const COMMITTED: Text = Text::new("{}: committed", "{}：已提交");
const COMMITTED_AGAIN: Text = Text::new("{}: committed {} times", "{}：提交 {} 次");
const SEVERAL_PENDING: Text = Text::new("{} pending", "{} 笔处理中");
const WAS_PENDING: Text = Text::new("{}: was pending", "{}：当时处理中");
const PENDING_HERE: Text = Text::new("{}: still pending here", "{}：此处仍在处理");
const SEVERAL_BOOKED: Text = Text::new("booked {}", "已记账 {}");
const PROMISED: Text = Text::new("{}: not yet certain", "{}：尚未确定");
const BOOKED: Text = Text::new("{}: booked", "{}：已记账");
const BOOKED_AGAIN: Text = Text::new("{}: booked {} times", "{}：记账 {} 次");

/// Lists the postings at the last step that is drawn.
fn latest<'a>(plan: &Plan<'a>) -> &'a [Posting] {
    let changes = plan.index.posting_changes();
    &changes[changes.partition_point(|(step, _)| *step as usize <= plan.position) - 1].1
}

/// Tells whether a posting was pending, and its node has booked it by the last step that is drawn.
fn is_booked_since(plan: &Plan<'_>, posting: &Posting) -> bool {
    let mut booked = latest(plan).iter().filter(|now| now.times > 0);
    posting.times == 0 && booked.any(|now| (now.at, now.payment) == (posting.at, posting.payment))
}

/// Chooses the words for a pending payment by what is known at the last step that is drawn, so that they agree with the ledger.
fn pending(plan: &Plan<'_>, posting: &Posting) -> &'static str {
    let now = latest(plan);
    if !now.contains(posting) {
        WAS_PENDING.say(plan.lang)
    } else if now.iter().any(|other| other.payment == posting.payment && other.times > 0) {
        PENDING_HERE.say(plan.lang)
    } else {
        PROMISED.say(plan.lang)
    }
}

fn cell(plan: &Plan<'_>, lane: NodeId, since: usize, posting: &Posting, (x, w): (f64, f64)) -> Bar {
    let (lang, calls) = (plan.lang, plan.timeline.world().calls());
    let (kind, says) = match posting.times {
        0 => (BarKind::Promised, pending(plan, posting)),
        1 if !calls.is_empty() => (BarKind::Booked, COMMITTED.say(lang)),
        _ if !calls.is_empty() => (BarKind::Doubt, COMMITTED_AGAIN.say(lang)),
        1 => (BarKind::Booked, BOOKED.say(plan.lang)),
        _ => (BarKind::Doubt, BOOKED_AGAIN.say(plan.lang)),
    };
    let arena = plan.timeline.setup().entry.arena;
    let payment = plan.timeline.renamed(request_name(lang, arena, calls, posting.payment));
    let full = fill(says, &[&payment, &posting.times.to_string()]);
    let (y, h) = plan.frame.posting(lane);
    let brief = if kind == BarKind::Doubt { short(plan, posting) } else { payment };
    let texts = vec![full, brief, short(plan, posting)];
    Bar {
        payment: Some(posting.payment),
        x,
        w,
        y,
        h,
        ..Bar::new(plan, kind, lane, (since, since), texts)
    }
}
