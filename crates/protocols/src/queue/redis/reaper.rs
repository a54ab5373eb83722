//! The reaper: returns tasks that have been worked on for too long.
//!
//! A list does not record when a task was added. So the reaper reads the working list periodically, and requeues each
//! task that it saw the previous time too.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Machine};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::queue::{QUEUE, event};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::services::redis::{Reply, Request};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, rule};

use super::super::cards;
use super::{Say, WORKING, push, remove, task};

#[derive(Clone, Copy, Debug)]
pub(super) struct Reaper {
    /// The time between two checks, and so the least time that a task may stay in the working list.
    pub(super) dead_after: Span,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Look;

impl Timed for Look {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "look-for-the-dead",
            Text::new("looks for the dead", "查找已崩溃的 worker"),
            Text::new("{it} looks for tasks of dead workers", "{it}查找死亡 worker 的任务"),
        )
    }
}

/// The tasks that the reaper saw in the working list at its last check, and did not requeue.
type Known = Vec<PaymentId>;
type Context<'a, 'w> = Cx<'a, 'w, Reaper>;

impl Actor for Reaper {
    type Memory = Known;
    type Disk = ();
    type Timer = Look;

    fn new_disk(&self) {}

    fn boot(&self, cx: &mut Context) -> Known {
        cx.set_timer(Look, self.dead_after);
        Known::new()
    }

    fn on_message(
        &self,
        known: &mut Known,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(Say::Reply(_, Reply::Array(items))) => {
                let working = items.iter().filter_map(Reply::as_bulk).filter_map(task).collect();
                rule!(return_overdue(known, working, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, _: &mut Known, _: Look, cx: &mut Context) -> Rule {
        rule!(self.look(cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let known = node.memory.filter(|known| !known.is_empty()).map(|known| {
            let known: Vec<String> = known.iter().map(PaymentId::to_string).collect();
            Row::new(Text::new("worked on when last seen", "上次查看时处理中"), known.join(" "))
        });
        Glance::of(known, [])
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let seen = Text::new("last seen", "上次看到");
        Card::of(node.memory.map(|known| cards::tasks(seen, known.iter().rev().copied())), [])
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Watcher)
    }
}

impl Reaper {
    fn look(&self, cx: &mut Context) {
        cx.send(QUEUE, Say::Request(0, Request::words(&format!("LRANGE {WORKING} 0 -1"))));
        cx.set_timer(Look, self.dead_after);
    }
}

fn return_overdue(known: &mut Known, working: Known, cx: &mut Context) {
    let (overdue, young) = working.into_iter().partition(|task| known.contains(task));
    *known = young;
    let overdue: Known = overdue;
    for task in overdue {
        // Push first, then remove: a crash between the two leaves the task in both lists instead of in neither.
        cx.send(QUEUE, Say::Request(0, push("RPUSH", &[task])));
        cx.send(QUEUE, Say::Request(0, remove(task)));
        cx.happens(event::RETURNS.of([task.into()]));
    }
}
