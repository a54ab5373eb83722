//! Alice's phone: when it hears of a deposit, it asks for the balance.
//!
//! It remembers the largest balance that it was told. A balance that it reads afterwards must not be smaller:
//! nobody takes money from the account.

use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, phrase, rule};

use super::wire::{Answer, Request};
use super::{FIRST_REPLICA, Workload, call::READ, event};
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::{Card, Item, Machine, Slip, Stamp};
use crate::ledger::{Account, Cents, Read, Score};
use crate::wording::{self, TimerWords};
use crate::{Glance, Row};

/// The number of requests after which the phone gives up on a read.
const MOST_ASKS: u8 = 12;
/// The most deposits that a workload can plan.
const MOST_PLANNED: u8 = 6;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Phone {
    pub(super) workload: Workload,
}

/// The phone's state on disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Screen {
    /// The largest balance of which it has heard.
    known: Cents,
    /// The number of reads begun so far, which also identifies the latest read.
    reads: u8,
    /// The read that has no answer yet.
    waits: Option<Waits>,
    /// The balance last read, and the largest balance known when that read began.
    shown: Option<(Cents, Cents)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Waits {
    known: Cents,
    /// The number of requests sent for this read.
    asked: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct AskAgain;

type Context<'a, 'w> = Cx<'a, 'w, Phone>;

impl Dated for Screen {}

impl wording::Timed for AskAgain {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "balance-late",
            Text::new("asks for the balance again", "再次查询余额"),
            Text::new("{it} has not heard the balance yet", "{it}还没有收到余额"),
        )
    }
}

impl Actor for Phone {
    type Memory = ();
    type Disk = Screen;
    type Timer = AskAgain;

    fn new_disk(&self) -> Screen {
        Screen::default()
    }

    fn boot(&self, cx: &mut Context) {
        if cx.disk().waits.is_some() {
            cx.set_timer(AskAgain, self.workload.patience);
        }
    }

    fn on_message(&self, (): &mut (), _: NodeId, message: &Message, cx: &mut Context) -> Rule {
        match message.get() {
            Some(Answer::Credited { balance, .. }) => rule!(self.on_credited(*balance, cx)),
            Some(Answer::Balance { read, balance }) => rule!(self.on_balance(*read, *balance, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, (): &mut (), _: AskAgain, cx: &mut Context) -> Rule {
        rule!(self.ask(cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let Screen { known, shown, reads, .. } = *node.disk;
        let shown =
            shown.map(|(balance, _)| Row::new(Text::new("balance shown", "显示的余额"), balance));
        let known = Row::new(Text::new("largest balance heard of", "听说过的最大余额"), known);
        // Show `known` only once the phone has heard of a balance. That also starts its first read, hence `reads > 0`.
        Glance::of([], shown.into_iter().chain((reads > 0).then_some(known)))
    }

    /// Reports the balance that the phone shows as the account's balance.
    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let (balance, known) = node.disk.shown.unwrap_or_default();
        score.books.accounts.push(Account { owner: "alice", balance });
        score.books.opening = balance;
        score.reads.push(Read { by: node.id, shown: balance, known });
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let Screen { known, waits, shown, .. } = *node.disk;
        // An answer to the latest read would have come with the largest balance heard of.
        let answered = shown.map_or(Cents::default(), |(balance, known)| balance.max(known));
        let unanswered = (waits.is_none() && answered < known).then(|| {
            let (label, value) = (phrase!("balance?", "查余额"), phrase!("no answer", "没有响应"));
            Item::Slip(Slip::new(label, value, Stamp::Refused))
        });
        let shown = shown.map(|(balance, _)| Item::amount(phrase!("shows", "显示"), balance));
        Card::of([], shown.into_iter().chain(unanswered))
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Phone)
    }
}

impl Phone {
    /// Starts a new read when a deposit is confirmed.
    fn on_credited(&self, balance: Cents, cx: &mut Context) {
        change(cx, |screen| {
            screen.known = screen.known.max(balance);
            screen.reads = screen.reads.saturating_add(1);
            // In a stream of deposits, each read is replaced before it times out. The new read therefore goes on to the
            // next replica, instead of starting again at the first.
            let open = screen.waits.filter(|_| screen.reads > MOST_PLANNED);
            let asked = open.map_or(0, |open| open.asked % self.workload.replicas);
            screen.waits = Some(Waits { known: screen.known, asked });
        });
        cx.happens(READ.asked(cx.disk().reads, vec![]));
        self.ask(cx);
    }

    /// Asks the first replica, and the next one after every time-out.
    fn ask(&self, cx: &mut Context) {
        let Some(Waits { known, asked }) = cx.disk().waits else { return };
        if asked == MOST_ASKS {
            change(cx, |screen| screen.waits = None);
            return;
        }
        change(cx, |screen| screen.waits = Some(Waits { known, asked: asked + 1 }));
        let replica = NodeId(FIRST_REPLICA + asked % self.workload.replicas);
        cx.send(replica, Request::Balance(cx.disk().reads));
        cx.set_timer(AskAgain, self.workload.patience);
    }

    fn on_balance(&self, read: u8, balance: Cents, cx: &mut Context) {
        let Some(Waits { known, .. }) = cx.disk().waits else { return };
        // An answer to an earlier read may predate the latest deposit, and would wrongly look like a stale read.
        if cx.disk().reads != read {
            return;
        }
        change(cx, |screen| {
            screen.known = screen.known.max(balance);
            screen.waits = None;
            screen.shown = Some((balance, known));
        });
        cx.cancel_timer(AskAgain);
        cx.happens(event::SEES.of([balance.0.unsigned_abs() / 100]));
        cx.happens(READ.done(read, vec![balance.0]));
    }
}

fn change(cx: &mut Context, change: impl FnOnce(&mut Screen)) {
    cx.write(change);
    cx.sync();
}
