//! The broker: tasks that wait, and tasks that are not acknowledged yet.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::Card;
use faultline_arenas::ledger::{PaymentId, Score};
use faultline_arenas::queue::{AMOUNT, Workload, event, in_hand};
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Countdown, Dated, Deadline, Jump, NodeId, Offset, Rate, Rule, Span, rule};

use super::super::cards;
use super::super::keepalive::{announce_restart, answer_probe};
use super::consumer::LOOKS_AT_LEAST_EVERY;
use super::{Delivery, Say};

#[derive(Clone, Copy, Debug)]
pub(super) struct Broker {
    pub(super) workload: Workload,
    pub(super) visibility: Span,
    /// Whether the broker keeps no copy of a delivered task until the worker records it, as with `BRPOP`.
    pub(super) pops: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Tasks {
    has_run: bool,
    /// The number of times the batch was queued, which gives each copy its delivery tag.
    batches: u8,
    /// The queued tasks, the next one first.
    waiting: Vec<Delivery>,
    /// The unacknowledged tasks, each with the end of its visibility time-out.
    unacked: Vec<(Delivery, Deadline)>,
}

/// The workers' clocks judge the deadlines, so a jump or drift of the broker's clock does not move them.
impl Dated for Tasks {
    fn is_dated(&self) -> bool {
        !self.unacked.is_empty()
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        self.unacked.iter_mut().for_each(|(_, deadline)| change(&mut deadline.left));
    }

    fn set_clock(&mut self, _: Jump) {}

    fn pass_time(&mut self, by: Span, _: Rate) {
        self.each_date(&mut |left| *left = left.elapse(by, Rate::TRUE));
    }
}

impl Tasks {
    /// Lists the tasks that wait, and those that are not acknowledged.
    fn lists(&self) -> [Vec<PaymentId>; 2] {
        let waiting = self.waiting.iter().map(|it| it.task).collect();
        [waiting, self.unacked.iter().map(|it| it.0.task).collect()]
    }
}

/// The workers that have asked for a task, the longest waiting first.
type Ready = Vec<NodeId>;
type Context<'a, 'w> = Cx<'a, 'w, Broker>;

impl Actor for Broker {
    type Memory = Ready;
    type Disk = Tasks;
    type Timer = Never;

    fn new_disk(&self) -> Tasks {
        Tasks::default()
    }

    fn boot(&self, cx: &mut Context) -> Ready {
        if !cx.disk().has_run {
            cx.write(|tasks| tasks.has_run = true);
            cx.sync();
            return self.workload.workers().collect();
        }
        announce_restart(self.workload.workers(), cx);
        Ready::new()
    }

    fn on_message(
        &self,
        ready: &mut Ready,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(Say::Publish(tasks)) => rule!(self.publish(ready, from, tasks, cx)),
            Some(Say::Get) => rule!(self.get(ready, from, cx)),
            Some(Say::Note(delivery, clock)) => {
                let rule = rule!(self.note(*delivery, *clock, cx));
                cx.send(from, Say::Noted(*delivery));
                rule
            }
            Some(Say::Requeue(tasks)) => rule!(self.requeue(ready, tasks, cx)),
            Some(Say::Ack(delivery)) => rule!(acknowledge(*delivery, cx)),
            Some(Say::Restore(clock)) => rule!(self.restore(ready, from, *clock, cx)),
            _ => answer_probe(message, |token| ready.contains(&token.worker), cx),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let list = |label: Text, tasks: Vec<PaymentId>| {
            let tasks: Vec<String> = tasks.iter().map(PaymentId::to_string).collect();
            (!tasks.is_empty()).then(|| Row::new(label, tasks.join(" ")))
        };
        let [waiting, unacked] = node.disk.lists();
        let disk = [
            list(Text::new("waiting tasks", "等待中的任务"), waiting),
            list(Text::new("unacknowledged tasks", "未确认的任务"), unacked),
        ];
        Glance::of([], disk.into_iter().flatten())
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let [waiting, unacked] = node.disk.lists().map(Vec::into_iter);
        let unacked = cards::tasks(Text::new("unacked", "未确认"), unacked);
        Card::of([], [cards::tasks(cards::WAITING, waiting), unacked])
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        for task in node.disk.lists().concat() {
            score.books.payment(task, AMOUNT).bookings.push(in_hand(node.id));
        }
    }
}

fn write(change: impl FnOnce(&mut Tasks), cx: &mut Context) {
    cx.write(change);
    cx.sync();
}

impl Broker {
    fn publish(&self, ready: &mut Ready, from: NodeId, new: &[PaymentId], cx: &mut Context) {
        let queue = |tasks: &mut Tasks| {
            tasks.batches += 1;
            let tag = tasks.batches;
            tasks.waiting.extend(new.iter().map(|&task| Delivery { task, tag }));
        };
        write(queue, cx);
        cx.send(from, Say::Published);
        self.hand_out(ready, cx);
    }

    fn get(&self, ready: &mut Ready, from: NodeId, cx: &mut Context) {
        if !ready.contains(&from) {
            ready.push(from);
        }
        self.hand_out(ready, cx);
    }

    fn hand_out(&self, ready: &mut Ready, cx: &mut Context) {
        while !ready.is_empty() && !cx.disk().waiting.is_empty() {
            let (delivery, to) = (cx.disk().waiting[0], ready.remove(0));
            cx.write(|tasks| _ = tasks.waiting.remove(0));
            // With `pops`, the delivery carries the only copy of the task until the worker's `Note` arrives.
            if !self.pops {
                self.note(delivery, Offset::default(), cx);
            }
            cx.sync();
            cx.send(to, Say::Deliver(delivery));
        }
    }

    /// Records a task as unacknowledged, and starts its visibility time-out by `clock`.
    fn note(&self, delivery: Delivery, clock: Offset, cx: &mut Context) {
        let note = |tasks: &mut Tasks| {
            tasks.unacked.retain(|it| it.0 != delivery);
            tasks.unacked.push((delivery, Deadline::after(self.visibility, clock)));
        };
        write(note, cx);
    }

    /// Puts back the tasks that are overdue by a worker's clock.
    fn restore(&self, ready: &mut Ready, from: NodeId, clock: Offset, cx: &mut Context) {
        let mut tasks = cx.disk().clone();
        let read =
            |(delivery, deadline): &mut (Delivery, Deadline)| (*delivery, deadline.read(clock));
        let all: Vec<(Delivery, Span)> = tasks.unacked.iter_mut().map(read).collect();
        if tasks != *cx.disk() {
            cx.save(tasks);
        }
        let next = all.iter().map(|it| it.1).filter(|left| !left.is_zero()).min();
        if let Some(left) = next.filter(|left| *left < LOOKS_AT_LEAST_EVERY) {
            cx.send(from, Say::DueIn(left));
        }
        let overdue: Vec<Delivery> =
            all.iter().filter(|it| it.1.is_zero()).map(|it| it.0).collect();
        // A slow worker looks the same as a dead one, so an overdue task may still be running, and then runs twice.
        self.requeue(ready, &overdue, cx);
    }

    /// Moves each of `deliveries` that is still unacknowledged to the front of the queue.
    fn requeue(&self, ready: &mut Ready, deliveries: &[Delivery], cx: &mut Context) {
        for delivery in deliveries {
            if cx.disk().unacked.iter().any(|it| it.0 == *delivery) {
                let put_back = |tasks: &mut Tasks| {
                    tasks.unacked.retain(|it| it.0 != *delivery);
                    tasks.waiting.insert(0, *delivery);
                };
                write(put_back, cx);
                cx.happens(event::RETURNS.of([delivery.task.into()]));
            }
        }
        self.hand_out(ready, cx);
    }
}

/// Deletes a task from the unacknowledged ones. The broker cannot tell whether it has really run.
fn acknowledge(delivery: Delivery, cx: &mut Context) {
    write(|tasks| tasks.unacked.retain(|it| it.0 != delivery), cx);
}
