//! The strip: a low timeline without lanes. Faults and damage stand on one rail, with their names above and below it.

use faultline_engine::News;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Text, stage};
use faultline_kernel::{Action, sorted};

use super::labels::{Face, LINE, Label, Rect, width};
use super::marks::CRASH;
use super::{Flag, Mark, MarkKind, Plan};
use crate::faults::ShownFault;

const LOST: Text = Text::new("message lost", "消息丢失");
const DELAYED: Text = Text::new("delay {}", "延迟 {}");
const SLOW: Text = Text::new("latency +{}", "延迟 +{}");
const FAST: Text = Text::new("fast again", "恢复速度");
const CUT: Text = Text::new("cut", "断开");
const MENDED: Text = Text::new("reconnected", "接通");

/// The most faults that are drawn from folded steps, and the most names that are tried.
const MOST: usize = 32;
/// The distance from the rail to the middle of a row of names.
const ROW: f64 = 16.5;
/// The least distance between two names in a row.
const GAP: f64 = 6.0;
/// The maximum distance between a fault's or damage's name and its sign, when there is no room beside the sign.
const REACH: f64 = 160.0;
/// The most partial assignments of names to rows that the beam search keeps.
const WAYS: usize = 6;

/// Lists the steps that may have a mark: the news that are drawn, and the latest faults even where they are folded.
pub(super) fn steps(plan: &Plan<'_>) -> Vec<usize> {
    let faults = plan.index.news().iter().rev().filter(|(_, news)| *news == News::Fault);
    let faults = faults.map(|(step, _)| *step as usize).filter(|step| *step <= plan.position);
    let news = plan.track.steps().map(|(_, step)| step).filter(|step| plan.index.is_news(*step));
    let mut steps: Vec<_> = news.chain(faults.take(MOST)).collect();
    sorted::sort(&mut steps);
    steps.dedup();
    steps
}

/// The order in which names get room.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    Damage,
    Fault,
    /// A kind of fault that has been named before.
    Repeat,
    /// The end of a fault, or its announcement.
    Sequel,
    Routine,
}

/// A label to be placed near a point of the rail.
struct Name<'a> {
    x: f64,
    priority: Priority,
    /// The short text and the full one.
    texts: [String; 2],
    /// The index of the text that fits, and its width.
    chosen: Option<(usize, f64)>,
    /// The maximum distance of the label from `x`.
    reach: f64,
    label: &'a mut Option<Label>,
}

impl Name<'_> {
    /// Returns the leftmost start for a text of width `w`, in a row that is taken up to `end`.
    fn leftmost(&self, w: f64, end: f64) -> f64 {
        end.max(self.x + GAP - w - self.reach)
    }
}

/// Names as many flags and marks as fit. Routine marks without a name are removed.
pub(super) fn label(plan: &Plan<'_>, flags: &mut [Flag], marks: &mut Vec<Mark>) {
    let mut names = names(plan, flags, marks);
    sorted::sort_by(&mut names, |one, other| one.x.total_cmp(&other.x));
    let mut order: Vec<_> = (0..names.len()).collect();
    sorted::sort_by_key(&mut order, |nth| names[*nth].priority);
    order.truncate(MOST);
    // Every kind of fault gets a word before any gets its full name.
    let rounds = [Priority::Fault, Priority::Repeat, Priority::Routine];
    for (last, text) in
        rounds.into_iter().flat_map(|last| [(last.min(Priority::Sequel), 0), (last, 1)])
    {
        for &nth in &order {
            let Name { priority, chosen, .. } = names[nth];
            if priority > last || chosen.is_some_and(|(chosen, _)| chosen >= text) {
                continue;
            }
            let face = if priority == Priority::Damage { Face::Strong } else { Face::Sans };
            names[nth].chosen = Some((text, width(&names[nth].texts[text], face) + 6.0));
            if priority <= Priority::Fault && text == 0 && rows(plan, &names).is_none() {
                names
                    .iter_mut()
                    .filter(|name| name.priority == priority)
                    .for_each(|name| name.reach = REACH);
            }
            if rows(plan, &names).is_none() {
                names[nth].chosen = chosen;
            }
        }
    }
    for (nth, room) in arrange(plan, &names).unwrap_or_default() {
        let name = &mut names[nth];
        *name.label = name.chosen.map(|(text, _)| Label::within(&name.texts[text], room));
    }
    marks.retain(|mark| mark.is_sign() || mark.label.is_some());
}

fn names<'a>(plan: &Plan<'_>, flags: &'a mut [Flag], marks: &'a mut [Mark]) -> Vec<Name<'a>> {
    let mut names: Vec<Name<'a>> = Vec::new();
    for mark in marks {
        let Some((mut priority, texts)) = wording(plan, mark) else { continue };
        if names.iter().any(|name| name.texts[0] == texts[0]) {
            priority = priority.max(Priority::Repeat);
        }
        names.push(Name {
            x: mark.at.0,
            priority,
            texts,
            chosen: None,
            reach: 0.0,
            label: &mut mark.label,
        });
    }
    for Flag { x, laws, label, .. } in flags {
        let breaches: Vec<_> = laws.iter().map(|law| plan.say(law.breach)).collect();
        let texts = [breaches[0].clone(), breaches.join(" · ")];
        names.push(Name {
            x: *x,
            priority: Priority::Damage,
            texts,
            chosen: None,
            reach: 0.0,
            label,
        });
    }
    names
}

/// Returns a mark's priority and two labels: what happened, and the same with the affected node or wire.
fn wording(plan: &Plan<'_>, mark: &Mark) -> Option<(Priority, [String; 2])> {
    let (lang, log) = (plan.lang, plan.timeline.branch().log());
    let (action, word) = (log[mark.step - 1].step.action, mark.texts.last()?.as_str());
    let priority = match action {
        Action::Heal(..) | Action::Restart(_) | Action::Resume(_) => Priority::Sequel,
        Action::CrashSending { .. } => Priority::Sequel,
        Action::Delay(_, by) if by.is_zero() => Priority::Sequel,
        _ if mark.kind.is_fault() => Priority::Fault,
        _ if plan.frame.width < super::Frame::NARROW => return None,
        _ => Priority::Routine,
    };
    if mark.kind == MarkKind::Link
        && let Some(fault) =
            (mark.step..=plan.position).find_map(|step| ShownFault::at(plan.timeline, step))
        && fault.partition(plan.timeline).is_some()
    {
        let word = if priority == Priority::Fault { stage::PARTITION } else { MENDED };
        return (mark.step == fault.step)
            .then(|| (priority, [word.say(lang); 2].map(str::to_owned)));
    }
    let wire = |from, to| format!("{} → {}", plan.name(from), plan.name(to));
    let node = || plan.index.node(mark.step).map(|node| plan.name(node).to_owned());
    let (who, what) = match action {
        Action::Cut(from, to) => (wire(from, to), CUT.say(lang).to_owned()),
        Action::Heal(from, to) => (wire(from, to), MENDED.say(lang).to_owned()),
        Action::Drop(at) => (wire(at.from, at.to), LOST.say(lang).to_owned()),
        Action::Duplicate(at) => (wire(at.from, at.to), word.to_owned()),
        Action::Delay(at, by) if at.is_every() => {
            let what = if by.is_zero() { FAST } else { SLOW };
            (wire(at.from, at.to), fill(what.say(lang), &[plan.duration(by)]))
        }
        Action::Delay(at, by) => {
            (wire(at.from, at.to), fill(DELAYED.say(lang), &[plan.duration(by)]))
        }
        _ if mark.kind == MarkKind::Crash => (node()?, CRASH.say(plan.lang).to_owned()),
        _ => (node()?, word.to_owned()),
    };
    let full = labelled(lang, &who, &what);
    Some((priority, [what, full]))
}

/// Assigns each chosen name to a row, as one bit per name. Returns `None` if the two rows cannot hold all names.
fn rows(plan: &Plan<'_>, names: &[Name<'_>]) -> Option<u64> {
    // Each partial assignment has the right ends of both rows, and the rows chosen so far.
    let mut ways = vec![([plan.left() + 4.0; 2], 0)];
    let chosen = names.iter().filter_map(|name| Some((name, name.chosen?.1)));
    for (bit, (name, w)) in chosen.enumerate() {
        for (ends, rows) in std::mem::take(&mut ways) {
            // The first name goes in the upper row, which rules out mirrored assignments.
            for row in 0..=bit.min(1) {
                let (x, mut ends) = (name.leftmost(w, ends[row]), ends);
                ends[row] = x + w + GAP;
                if x <= name.x + name.reach - 2.0 && x + w <= plan.right() {
                    ways.push((ends, rows | ((row as u64) << bit)));
                }
            }
        }
        sorted::sort_by_key(&mut ways, |([above, below], _)| (above + below) as i64);
        ways.truncate(WAYS);
    }
    ways.first().map(|(_, rows)| *rows)
}

/// Returns the index and the area of each chosen name.
fn arrange(plan: &Plan<'_>, names: &[Name<'_>]) -> Option<Vec<(usize, Rect)>> {
    let (rail, rows, mut rooms) = (plan.frame.rail(), rows(plan, names)?, Vec::new());
    let mut ends = [plan.left() + 4.0; 2];
    for (nth, name) in names.iter().enumerate() {
        let Some((_, w)) = name.chosen else { continue };
        let row = ((rows >> rooms.len()) & 1) as usize;
        let x = name.leftmost(w, ends[row]);
        ends[row] = x + w + GAP;
        rooms.push((nth, Rect { x, y: rail + [-ROW, ROW][row] - LINE / 2.0, w, h: LINE }));
    }
    // All names are now as far left as possible.
    // Centre each on its point where there is room, except for a damage's name that is right beside its flag.
    let mut starts = [plan.right(); 2];
    for (nth, room) in rooms.iter_mut().rev() {
        let (name, start) = (&names[*nth], &mut starts[usize::from(room.y > rail)]);
        if name.priority != Priority::Damage || name.reach > 0.0 {
            room.x = (name.x - room.w / 2.0).min(*start - room.w).max(room.x);
        }
        *start = room.x - GAP;
    }
    Some(rooms)
}
