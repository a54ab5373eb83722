//! The gateway: stores the whole batch, and sends it until the queue confirms it.
//!
//! If only the confirmation is lost, a queue without unique job ids gets the tasks twice. That is one more reason why
//! the credit needs an idempotency key.

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};

use super::{AMOUNT, GATEWAY, QUEUE, Workload, event, short};
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::{Card, Slip, Stamp};
use crate::ledger::{Booked, Booking, Cents, PaymentId, Score, Settlement};
use crate::wording::{MessageWords, Phrase, Timed, TimerWords, Worded, ask_again};
use crate::{Glance, Row};

const RETRY_AFTER: Span = Span::s(10);

#[derive(Clone, Copy, Debug)]
pub(super) struct Batch {
    pub workload: Workload,
    pub errand: Errand,
}

/// The messages with which the gateway puts the batch into a queue.
#[derive(Clone, Copy, Debug)]
pub struct Errand {
    /// A function that makes one request for the whole batch.
    pub enqueue: fn(&[PaymentId]) -> Message,
    /// A test for the queue's confirmation.
    pub is_queued: fn(&Message) -> bool,
}

/// The command that submits the customers' top-ups.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Submit;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Progress {
    NotSubmitted,
    Open,
    Queued,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct AskAgain;

impl Dated for Submit {}
impl Dated for Progress {}

impl Worded for Submit {
    fn words(&self) -> MessageWords {
        "submit top-ups".into()
    }

    fn short(&self) -> Phrase {
        phrase!("top-ups", "一批充值")
    }
}

impl Timed for AskAgain {
    fn words(&self) -> TimerWords {
        ask_again("batch")
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Batch>;

impl Actor for Batch {
    type Memory = ();
    type Disk = Progress;
    type Timer = AskAgain;

    fn new_disk(&self) -> Progress {
        Progress::NotSubmitted
    }

    fn boot(&self, cx: &mut Context) {
        if *cx.disk() == Progress::Open {
            self.ask(cx);
        }
    }

    fn on_message(&self, (): &mut (), _: NodeId, message: &Message, cx: &mut Context) -> Rule {
        if message.get::<Submit>().is_some() {
            rule!(self.on_submit(cx))
        } else if *cx.disk() == Progress::Open && (self.errand.is_queued)(message) {
            rule!(on_queued(cx))
        } else {
            Rule("ignore")
        }
    }

    fn on_timer(&self, (): &mut (), _: AskAgain, cx: &mut Context) -> Rule {
        rule!(self.ask(cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let word = match node.disk {
            Progress::NotSubmitted => None,
            Progress::Open => Some(Text::new("to be queued", "待入队")),
            Progress::Queued => Some(Text::new("queued", "已入队")),
        };
        let disk = word.map(|word| Row::new(Text::new("batch", "批次"), word));
        Glance::of([], disk)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let (word, stamp) = match node.disk {
            Progress::NotSubmitted => return Card::default(),
            Progress::Open => (Text::new("open", "待入队"), Stamp::Open),
            Progress::Queued => (short::QUEUED, Stamp::Done),
        };
        Card::of([], [Slip::new(Text::new("top-ups", "充值"), word, stamp).into()])
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        for id in self.workload.top_ups() {
            let top_up = score.books.payment(id, AMOUNT);
            if *node.disk != Progress::NotSubmitted {
                top_up.settlement = Settlement::Open;
            }
            if *node.disk == Progress::Open {
                top_up.bookings.push(in_hand(GATEWAY));
            }
        }
    }
}

/// Returns a booking that says the node `at` holds the task, so the top-up is not lost.
pub fn in_hand(at: NodeId) -> Booking {
    Booking { at, amount: Cents(0), state: Booked::Pending }
}

impl Batch {
    fn on_submit(&self, cx: &mut Context) {
        // Stored before it is sent, so that `boot` sends the batch again after a crash.
        write(Progress::Open, cx);
        cx.happens(event::SUBMITS.of([u64::from(self.workload.top_ups)]));
        self.ask(cx);
    }

    fn ask(&self, cx: &mut Context) {
        let all: Vec<PaymentId> = self.workload.top_ups().collect();
        cx.send_message(QUEUE, (self.errand.enqueue)(&all));
        cx.set_timer(AskAgain, RETRY_AFTER);
    }
}

fn on_queued(cx: &mut Context) {
    cx.cancel_timer(AskAgain);
    write(Progress::Queued, cx);
    cx.happens(event::QUEUES.of([]));
}

fn write(progress: Progress, cx: &mut Context) {
    cx.save(progress);
}
