//! A worker's side of the broker.

use faultline_arenas::actor::Message;
use faultline_arenas::card::Item;
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::queue::worker::{Context, Feed, Heard, IGNORED};
use faultline_arenas::queue::{QUEUE, Workload, event};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_kernel::text::Text;
use faultline_kernel::{Clock, NodeId, Offset, Rule, Span, ran};

use super::super::cards;
use super::super::keepalive::{Blocking, Keepalive, Segment, Silence};
use super::{Delivery, Say};

/// The period of kombu's check for overdue tasks: it calls `restore_visible` every 10 s, and every tenth call checks.
const LOOKS_EVERY: Span = Span::s(100);
/// The longest wait between two simulated checks.
pub(super) const LOOKS_AT_LEAST_EVERY: Span = Span::s(600);

#[derive(Clone, Copy, Debug)]
pub(super) struct Consumer {
    pub(super) workload: Workload,
    pub(super) acknowledge: Acknowledge,
    /// The most unacknowledged tasks that a worker may hold.
    pub(super) prefetch: usize,
    pub(super) visibility: Span,
    /// Whether an idle worker takes tasks from other workers.
    pub(super) steals: bool,
    /// Whether the worker records a task as unacknowledged, as with Redis. Otherwise the broker does.
    pub(super) notes_tasks: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Acknowledge {
    /// Right before the task runs.
    Early,
    /// When the task is done.
    Late,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Client {
    /// Whether the worker waits for the broker's reply to a `Get` or a `Note`.
    asked: bool,
    /// The task that the worker has popped. It may start only once the broker has recorded it as unacknowledged.
    noting: Option<Delivery>,
    /// The prefetched tasks that the worker has not started.
    reserved: Vec<Delivery>,
    running: Option<Delivery>,
    /// Whether the running task came over a connection that is gone, so that it cannot be acknowledged.
    is_orphan: bool,
    /// The worker that this one is trying to steal a task from.
    victim: Option<NodeId>,
    keepalive: Keepalive,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    Look,
    /// A wall-clock timer set to just after `Look`, so it fires only if the clock is set forward.
    LookEarly,
    Silence(Silence),
}

impl From<Silence> for Timer {
    fn from(silence: Silence) -> Timer {
        Timer::Silence(silence)
    }
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Look => TimerWords::new(
                "restore-visible",
                Text::new("looks for overdue tasks", "查找超时任务"),
                Text::new("{it} looks for overdue tasks", "{it}查找超时未确认的任务"),
            ),
            Timer::LookEarly => TimerWords::new(
                "clock-set",
                Text::new("looks if its clock jumps", "时钟跳变时查找"),
                Text::new(
                    "{it} looks for overdue tasks by its new time",
                    "{it}按新的时间查找超时未确认的任务",
                ),
            ),
            Timer::Silence(silence) => silence.words(),
        }
    }
}

type Cx<'a, 'w> = Context<'a, 'w, Consumer>;

impl Consumer {
    /// Asks for another task if the prefetch limit allows it.
    fn get(&self, client: &mut Client, cx: &mut Cx) {
        let runs = client.running.is_some() && self.acknowledge == Acknowledge::Late;
        if !client.asked && client.reserved.len() + usize::from(runs) < self.prefetch {
            client.asked = true;
            cx.send(QUEUE, Say::Get);
            client.keepalive.start_waiting(self, cx);
        }
    }

    /// Returns the error of the clock that times deliveries. It is zero if the broker records them itself.
    fn clock(&self, cx: &Cx) -> Offset {
        if self.notes_tasks { cx.disk().clock } else { Offset::default() }
    }

    /// Asks the broker to requeue every task whose visibility time-out has passed, whichever worker has it.
    fn restore_visible(&self, cx: &mut Cx) {
        cx.send(QUEUE, Say::Restore(self.clock(cx)));
        self.look_in(self.period(cx), cx);
    }

    /// Schedules the next check for when kombu's periodic check would first find the task overdue.
    fn on_due_in(&self, left: Span, cx: &mut Cx) {
        let found_after = cx.draw(Span::ZERO, LOOKS_EVERY);
        self.look_in((left + found_after).min(self.period(cx)), cx);
    }

    /// Returns the longest wait before the next check for overdue tasks. The simulation skips some checks, but not if
    /// the worker's clock is wrong: then any check may find a task overdue.
    fn period(&self, cx: &Cx) -> Span {
        if self.clock(cx) == Offset::default() { self.longest_silence() } else { LOOKS_EVERY }
    }

    fn look_in(&self, wait: Span, cx: &mut Cx) {
        cx.set_timer(Timer::Look, wait);
        if self.notes_tasks {
            cx.set_timer(Timer::LookEarly, wait + Span::s(1));
        }
    }

    /// Starts the next reserved task unless one is running, and prefetches another.
    fn next(&self, client: &mut Client, cx: &mut Cx) -> Option<PaymentId> {
        if client.running.is_none() && !client.reserved.is_empty() {
            let delivery = client.reserved.remove(0);
            client.running = Some(delivery);
            if self.acknowledge == Acknowledge::Early {
                // Mistake: the broker deletes the task before it has run, so a crash of this worker loses it.
                cx.send(QUEUE, Say::Ack(delivery));
            }
            self.get(client, cx);
            return Some(delivery.task);
        }
        self.get(client, cx);
        None
    }

    /// Asks the broker to record a popped task as unacknowledged. This request is never retried.
    fn note(&self, client: &mut Client, delivery: Delivery, cx: &mut Cx) {
        client.noting = Some(delivery);
        cx.send(QUEUE, Say::Note(delivery, self.clock(cx)));
        client.keepalive.start_waiting(self, cx);
    }

    /// Reconnects and asks for a task. Celery requeues the tasks of the old connection, even the one that is running.
    fn on_reset(&self, client: &mut Client, cx: &mut Cx) {
        let tasks = self.forget_connection(client);
        if !tasks.is_empty() {
            cx.send(QUEUE, Say::Requeue(tasks));
        }
        (client.asked, client.noting) = (false, None);
        self.get(client, cx);
    }

    /// Gives up the tasks that only the old connection could acknowledge, and returns them.
    fn forget_connection(&self, client: &mut Client) -> Vec<Delivery> {
        if !self.notes_tasks {
            return Vec::new();
        }
        let is_open = self.acknowledge == Acknowledge::Late && !client.is_orphan;
        client.is_orphan = client.running.is_some();
        client.running.filter(|_| is_open).into_iter().chain(client.reserved.drain(..)).collect()
    }

    /// Reconnects after a restart of Redis. Nothing could be requeued while it was down, so the old connection's tasks
    /// return only after the visibility time-out.
    fn on_restart(&self, client: &mut Client, message: &Message, cx: &mut Cx) {
        self.forget_connection(client);
        if client.asked {
            client.keepalive.on_restart(self, message, cx);
        }
        self.get(client, cx);
    }

    fn on_delivery(&self, client: &mut Client, delivery: Delivery, cx: &mut Cx) -> Heard {
        client.reserved.push(delivery);
        self.next(client, cx).map_or(Heard::Nothing, Heard::Task)
    }

    /// Tries to steal from the worker after `last`. Stops once every other worker has been asked.
    fn steal_after(&self, client: &mut Client, last: NodeId, cx: &mut Cx) {
        let mut others = self.workload.workers().cycle().skip_while(|it| *it != last).skip(1);
        client.victim = others.next().filter(|victim| *victim != cx.me());
        client.victim.into_iter().for_each(|victim| cx.send(victim, Say::Steal));
    }

    /// Gives the thief the last reserved task, if there is one.
    fn spare(&self, client: &mut Client, thief: NodeId, cx: &mut Cx) {
        let spared = client.reserved.pop();
        if let Some(Delivery { task, .. }) = spared {
            cx.happens(event::SPARES.of([task.into(), thief.into()]));
        }
        cx.send(thief, Say::Stolen(spared));
    }

    fn on_stolen(
        &self,
        client: &mut Client,
        from: NodeId,
        stolen: Option<Delivery>,
        cx: &mut Cx,
    ) -> Heard {
        match stolen {
            Some(delivery) => {
                client.victim = None;
                self.on_delivery(client, delivery, cx)
            }
            None => {
                self.steal_after(client, from, cx);
                Heard::Nothing
            }
        }
    }
}

impl Blocking for Consumer {
    fn longest_silence(&self) -> Span {
        self.visibility.clamp(LOOKS_EVERY, LOOKS_AT_LEAST_EVERY)
    }
}

impl Feed for Consumer {
    type Client = Client;
    type Timer = Timer;
    type Clock = Offset;

    fn start(&self, cx: &mut Cx) -> Client {
        let mut client = Client { asked: true, ..Client::default() };
        client.keepalive.start_waiting(self, cx);
        self.look_in(self.visibility.min(self.longest_silence()), cx);
        client
    }

    fn restart(&self, cx: &mut Cx) -> Client {
        let mut client = Client::default();
        self.restore_visible(cx);
        self.get(&mut client, cx);
        client
    }

    fn on_timer(&self, client: &mut Client, timer: Timer, cx: &mut Cx) -> (Rule, Heard) {
        match timer {
            Timer::Look | Timer::LookEarly => ran!(self.restore_visible(cx)),
            Timer::Silence(silence) => ran!(client.keepalive.probe(self, silence, cx)),
        }
    }

    fn clock_of(&self, timer: &Timer) -> Clock {
        if *timer == Timer::LookEarly { Clock::Wall } else { Clock::Monotonic }
    }

    fn on_message(
        &self,
        client: &mut Client,
        from: NodeId,
        message: &Message,
        cx: &mut Cx,
    ) -> (Rule, Heard) {
        match message.get() {
            Some(Say::Deliver(delivery)) if self.notes_tasks => {
                ran!(self.note(client, *delivery, cx))
            }
            Some(Say::Noted(delivery)) if client.noting != Some(*delivery) => IGNORED,
            Some(Say::Deliver(delivery) | Say::Noted(delivery)) => {
                (client.asked, client.noting) = (false, None);
                client.keepalive.stop_waiting(cx);
                ran!(self.on_delivery(client, *delivery, cx))
            }
            Some(Say::DueIn(left)) => ran!(self.on_due_in(*left, cx)),
            Some(Say::Steal) => ran!(self.spare(client, from, cx)),
            Some(Say::Stolen(stolen)) if client.victim == Some(from) => {
                ran!(self.on_stolen(client, from, *stolen, cx))
            }
            _ if client.keepalive.is_reset(message, cx) => ran!(self.on_reset(client, cx)),
            _ if message.get() == Some(&Segment::Restarted) => {
                ran!(self.on_restart(client, message, cx))
            }
            _ => IGNORED,
        }
    }

    fn finish(&self, client: &mut Client, _: PaymentId, cx: &mut Cx) -> Option<PaymentId> {
        let is_orphan = std::mem::take(&mut client.is_orphan);
        if let Some(delivery) = client.running.take().filter(|_| !is_orphan)
            && self.acknowledge == Acknowledge::Late
        {
            // Acknowledged after the credit: a crash before this line runs the task again instead of losing it.
            cx.send(QUEUE, Say::Ack(delivery));
        }
        let next = self.next(client, cx);
        if next.is_none() && self.steals {
            self.steal_after(client, cx.me(), cx);
        }
        next
    }

    fn reserved(&self, client: &Client) -> Vec<PaymentId> {
        let tasks = client.reserved.iter().chain(&client.noting);
        tasks.filter(|_| self.notes_tasks).map(|it| it.task).collect()
    }

    fn items(&self, client: &Client) -> Vec<Item> {
        let reserved =
            cards::tasks(Text::new("reserved", "已预取"), client.reserved.iter().map(|it| it.task));
        Vec::from_iter((!client.reserved.is_empty()).then_some(reserved))
    }
}
