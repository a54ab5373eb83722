//! A worker's side of the broker.

use faultline_kernel::text::Text;
use faultline_kernel::{Clock, NodeId, Offset, Rule, Span, ran};

use super::super::keepalive::{Blocking, Keepalive, Segment, Silence};
use super::super::worker::{Context, Feed, Heard, IGNORED};
use super::super::{QUEUE, Workload, cards, event};
use super::{Delivery, Say};
use crate::actor::Message;
use crate::card::Item;
use crate::ledger::PaymentId;
use crate::wording::{Timed, TimerWords};

/// How often kombu looks for overdue tasks: at every tenth call of `restore_visible`, and it calls that every 10 s.
const LOOKS_EVERY: Span = Span::s(100);
/// The longest wait between two of the looks that are shown.
pub(super) const LOOKS_AT_LEAST_EVERY: Span = Span::s(600);

#[derive(Clone, Copy, Debug)]
pub(super) struct Consumer {
    pub(super) workload: Workload,
    pub(super) acknowledge: Acknowledge,
    /// How many tasks it may have that are not acknowledged.
    pub(super) prefetch: usize,
    pub(super) visibility: Span,
    /// Whether it takes tasks from others when it is idle.
    pub(super) steals: bool,
    /// Whether it enters a task as unacknowledged itself, as with Redis. Otherwise the broker does.
    pub(super) notes_tasks: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Acknowledge {
    /// Right before it runs the task.
    Early,
    /// When the task is done.
    Late,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Client {
    /// Whether the broker owes it a task, or the answer to its note of one.
    asked: bool,
    /// The task that it has read, and begins only once that is noted.
    noting: Option<Delivery>,
    /// Tasks that it has, and has not begun.
    reserved: Vec<Delivery>,
    running: Option<Delivery>,
    /// Whether the running task came over a connection that is gone, so that it cannot be acknowledged.
    is_orphan: bool,
    /// Whom it has asked for a task to steal.
    asks: Option<NodeId>,
    keepalive: Keepalive,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    Look,
    /// Ends just after `Look`, but by the time of day: so it fires only if the clock is set forward.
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
    /// Asks for one more, if it may have one more.
    fn get(&self, client: &mut Client, cx: &mut Cx) {
        let runs = client.running.is_some() && self.acknowledge == Acknowledge::Late;
        if !client.asked && client.reserved.len() + usize::from(runs) < self.prefetch {
            client.asked = true;
            cx.send(QUEUE, Say::Get);
            client.keepalive.asks(self, cx);
        }
    }

    /// Returns the error of the clock that dates deliveries. A broker that notes them itself has the right time.
    fn clock(&self, cx: &Cx) -> Offset {
        if self.notes_tasks { cx.disk().clock } else { Offset::default() }
    }

    /// Puts back what nobody has acknowledged in time, whoever had it.
    fn restore_visible(&self, cx: &mut Cx) {
        cx.send(QUEUE, Say::Restore(self.clock(cx)));
        self.look_in(self.period(cx), cx);
    }

    /// Looks again when the first of the real looks would find the task.
    fn on_due_in(&self, left: Span, cx: &mut Cx) {
        let found_after = cx.draw(Span::ZERO, LOOKS_EVERY);
        self.look_in((left + found_after).min(self.period(cx)), cx);
    }

    /// Returns the longest wait for the next look. With a wrong clock any look may find something.
    fn period(&self, cx: &Cx) -> Span {
        if self.clock(cx) == Offset::default() { self.longest_silence() } else { LOOKS_EVERY }
    }

    fn look_in(&self, wait: Span, cx: &mut Cx) {
        cx.set_timer(Timer::Look, wait);
        if self.notes_tasks {
            cx.set_timer(Timer::LookEarly, wait + Span::s(1));
        }
    }

    /// Begins with the next task that it has reserved, unless it is busy.
    fn next(&self, client: &mut Client, cx: &mut Cx) -> Option<PaymentId> {
        if client.running.is_none() && !client.reserved.is_empty() {
            let delivery = client.reserved.remove(0);
            client.running = Some(delivery);
            if self.acknowledge == Acknowledge::Early {
                cx.send(QUEUE, Say::Ack(delivery));
            }
            self.get(client, cx);
            return Some(delivery.task);
        }
        self.get(client, cx);
        None
    }

    /// Enters a task that it has read as unacknowledged. That is never repeated.
    fn note(&self, client: &mut Client, delivery: Delivery, cx: &mut Cx) {
        client.noting = Some(delivery);
        cx.send(QUEUE, Say::Note(delivery, self.clock(cx)));
        client.keepalive.asks(self, cx);
    }

    /// Connects again, and asks anew. Celery puts back the tasks of the old connection, even the one that runs.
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

    /// Redis was down, so nothing could be put back: the tasks return after the visibility time-out.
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

    /// Asks the worker after this one for a task to steal, until it has asked everybody.
    fn steal_after(&self, client: &mut Client, last: NodeId, cx: &mut Cx) {
        let mut others = self.workload.workers().cycle().skip_while(|it| *it != last).skip(1);
        client.asks = others.next().filter(|victim| *victim != cx.me());
        client.asks.into_iter().for_each(|victim| cx.send(victim, Say::Steal));
    }

    /// Gives away the task that it would have come to last.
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
                client.asks = None;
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
        client.keepalive.asks(self, cx);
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
                client.keepalive.hears(cx);
                ran!(self.on_delivery(client, *delivery, cx))
            }
            Some(Say::DueIn(left)) => ran!(self.on_due_in(*left, cx)),
            Some(Say::Steal) => ran!(self.spare(client, from, cx)),
            Some(Say::Stolen(stolen)) if client.asks == Some(from) => {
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
