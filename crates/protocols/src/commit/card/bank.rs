//! A bank: its customers pay by card, and are credited when somebody has paid them.

use std::hash::{Hash, Hasher};

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Slip, Stamp};
use faultline_arenas::commit::words::BOOKING;
use faultline_arenas::commit::{AMOUNT, FIRST_BANK, Workload, event};
use faultline_arenas::ledger::{Account, Booked, Booking, Cents, Score};
use faultline_arenas::remark::Remark;
use faultline_arenas::simulation::StepRecord;
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Countdown, Dated, NodeId, Rule, Span, phrase, rule};

use super::{CardKey, Packet};
use crate::commit::local::{KEYED, on_audit};

/// How long the card network takes for a charge.
const NETWORK_TIME: Span = Span::s(1);

#[derive(Clone, Debug)]
pub(super) struct Bank {
    pub(super) workload: Workload,
    pub(super) customer: Account,
    /// Whether a key is stored before the card is charged, so that a concurrent request cannot use it.
    pub(super) stores_key_first: bool,
    /// The time for which the bank remembers a charge's key and result, or `None` if keys never expire.
    pub(super) key_lifetime: Option<Span>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct CardLedger {
    balance: Cents,
    entries: Vec<KeyedBooking>,
}

/// A requested booking with its idempotency key and its result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct KeyedBooking {
    key: CardKey,
    amount: Cents,
    state: Booked,
    /// The time until the bank forgets the key, if it ever does.
    expires: Option<Countdown>,
}

/// Hashes the expiry only if there is one, so that the fingerprints in released scripts stay valid.
impl Hash for KeyedBooking {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.key, self.amount, self.state).hash(hasher);
        self.expires.iter().for_each(|left| left.hash(hasher));
    }
}

/// Charges that wait for the card network.
type Charges = Vec<(CardKey, Cents)>;

/// The timer that fires when the card network answers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct NetworkAnswer;

type Context<'a, 'w> = Cx<'a, 'w, Bank>;

impl Dated for CardLedger {
    fn is_dated(&self) -> bool {
        self.entries.iter().any(|it| it.expires.is_some())
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        self.entries.iter_mut().filter_map(|it| it.expires.as_mut()).for_each(change);
    }
}

impl Timed for NetworkAnswer {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "card-network",
            Text::new("card network", "卡组织响应"),
            Text::new("{it} has the card network’s answer", "{it}收到卡组织的响应"),
        )
    }
}

impl CardLedger {
    fn find(&self, key: CardKey) -> Option<&KeyedBooking> {
        let is_known = |it: &&KeyedBooking| it.expires.is_none_or(|left| !left.local().is_zero());
        self.entries.iter().filter(is_known).find(|entry| entry.key == key)
    }

    /// Stores the result under `key`, and changes the balance if `can` is true.
    fn book(&mut self, key: CardKey, amount: Cents, can: bool, lifetime: Option<Span>) {
        self.entries.retain(|it| it.key != key || it.state != Booked::Pending);
        let state = if can { Booked::Done } else { Booked::Refused };
        self.entries.push(KeyedBooking {
            key,
            amount,
            state,
            expires: lifetime.map(Countdown::of),
        });
        if can {
            self.balance.0 += amount.0;
        }
    }
}

impl Actor for Bank {
    type Memory = Charges;
    type Disk = CardLedger;
    type Timer = NetworkAnswer;

    fn new_disk(&self) -> CardLedger {
        CardLedger { balance: self.customer.balance, entries: Vec::new() }
    }

    /// Resumes the charges whose keys are stored without a result.
    fn boot(&self, cx: &mut Context) -> Charges {
        let mut charges = Charges::new();
        let begun = cx.disk().entries.iter().filter(|it| it.state == Booked::Pending);
        for (key, amount) in begun.map(|it| (it.key, it.amount)).collect::<Vec<_>>() {
            self.ask_network(&mut charges, key, amount, cx);
        }
        charges
    }

    fn on_message(
        &self,
        charges: &mut Charges,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(Packet::Charge(key, amount)) => {
                rule!(self.on_charge(charges, from, *key, Cents(-amount.0), cx))
            }
            Some(Packet::Paid(id, amount)) => rule!(self.on_paid(from, *id, *amount, cx)),
            _ => {
                let balance = cx.disk().balance;
                rule!(on_audit(from, message, balance, cx))
            }
        }
    }

    fn on_timer(&self, charges: &mut Charges, _: NetworkAnswer, cx: &mut Context) -> Rule {
        rule!(self.on_network_answer(charges, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let waiting = node.memory.map_or(0, Vec::len);
        let balance = Row::account(self.customer.owner, node.disk.balance);
        let entry = |(n, KeyedBooking { key, amount, state, .. }): (usize, &KeyedBooking)| {
            let what = match state {
                Booked::Done => KEYED.with([amount.into(), key.into()]),
                Booked::Pending => {
                    Text::new("charge {} under way", "扣款 {} 处理中").with([key.into()])
                }
                Booked::Refused => {
                    Text::new("charge {} refused", "扣款 {} 被拒绝").with([key.into()])
                }
            };
            Row::nth(BOOKING, n, what)
        };
        let entries = (1..).zip(&node.disk.entries).map(entry);
        let under_way = Row::new(Text::new("charges under way", "处理中的扣款"), waiting);
        let badge = Text::new("asks the card network", "等待卡组织");
        Glance::of((waiting > 0).then_some(under_way), [balance].into_iter().chain(entries))
            .busy_with((waiting > 0).then_some(badge))
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.books.accounts.push(Account { balance: node.disk.balance, ..self.customer });
        score.books.opening.0 += self.customer.balance.0;
        for KeyedBooking { key, amount, state, .. } in &node.disk.entries {
            let booking = Booking { at: node.id, amount: *amount, state: *state };
            score.books.payment(key.order, AMOUNT).bookings.push(booking);
        }
    }

    /// Counts an event in flight as money in transit, even if its sender has forgotten it.
    fn report_arriving(&self, node: &Seen<'_, Self>, message: &Message, score: &mut Score) {
        if let Some(Packet::Paid(id, _)) = message.get()
            && node.disk.find(*id).is_none()
        {
            let rest = Booking { at: node.id, amount: Cents(0), state: Booked::Pending };
            score.books.payment(id.order, AMOUNT).bookings.push(rest);
        }
    }

    fn remark(&self, _: &Seen<'_, Self>, step: &StepRecord) -> Option<Remark> {
        // Only a known key is answered at once.
        (step.rule == Some("on_charge") && !step.sent.is_empty()).then(|| {
            Remark::lasting(
                phrase!("known key", "键已存在"),
                phrase!("no new charge", "不再扣款"),
                Stamp::Done,
            )
        })
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let CardLedger { balance, entries } = node.disk;
        let is_payer = node.id.0 == FIRST_BANK;
        let slip = |key: CardKey, amount: Cents, stamp| {
            let label = if is_payer {
                phrase!("key {}", "幂等键 {}", key)
            } else {
                phrase!("event {}", "事件 {}", key)
            };
            Item::from(Slip::new(label, amount, stamp))
        };
        let mut disk = vec![Item::amount(self.customer.owner, *balance)];
        for (nth, entry) in entries.iter().enumerate() {
            let has_paid =
                |it: &KeyedBooking| it.key.order == entry.key.order && it.state == Booked::Done;
            let stamp = match entry.state {
                Booked::Pending => Stamp::Open,
                Booked::Refused => Stamp::Refused,
                Booked::Done if entries[..nth].iter().any(has_paid) => Stamp::Wrong,
                Booked::Done => Stamp::Done,
            };
            disk.push(slip(entry.key, entry.amount, stamp));
        }
        // Leave room for a second charge on the card of the payer's bank.
        disk.resize(disk.len().max(2 + usize::from(is_payer)), Item::Space);
        let memory = if self.stores_key_first { None } else { node.memory };
        let unstored = memory.into_iter().flatten();
        Card::of(unstored.map(|(key, amount)| slip(*key, *amount, Stamp::Open)), disk)
    }
}

impl Bank {
    /// Starts a charge for a new key. For a known key, replies with the stored result, or with a conflict if that
    /// charge is still pending.
    fn on_charge(
        &self,
        charges: &mut Charges,
        from: NodeId,
        key: CardKey,
        amount: Cents,
        cx: &mut Context,
    ) {
        match cx.disk().find(key).map(|it| it.state) {
            Some(Booked::Pending) => cx.send(from, Packet::Conflict(key)),
            Some(state) => cx.send(from, Packet::Charged(key, state == Booked::Done)),
            None => {
                if self.stores_key_first {
                    let entry = KeyedBooking { key, amount, state: Booked::Pending, expires: None };
                    cx.write(|ledger| ledger.entries.push(entry));
                    cx.sync();
                }
                self.ask_network(charges, key, amount, cx);
            }
        }
    }

    fn ask_network(&self, charges: &mut Charges, key: CardKey, amount: Cents, cx: &mut Context) {
        if charges.is_empty() {
            cx.set_timer(NetworkAnswer, NETWORK_TIME);
        }
        charges.push((key, amount));
    }

    /// Completes the oldest waiting charge: debits the account if it has enough money, and sends the result.
    fn on_network_answer(&self, charges: &mut Charges, cx: &mut Context) {
        let (key, amount) = charges.remove(0);
        let can = cx.disk().balance.0 + amount.0 >= 0;
        cx.write(|ledger| ledger.book(key, amount, can, self.key_lifetime));
        cx.sync();
        let verb = if can { &event::APPLIES } else { &event::REFUSES };
        cx.happens(verb.of([key.order.into()]));
        cx.send(self.workload.service_of(key.order), Packet::Charged(key, can));
        if !charges.is_empty() {
            cx.set_timer(NetworkAnswer, NETWORK_TIME);
        }
    }

    /// Credits the payee once for each event, and acknowledges every copy of the event.
    fn on_paid(&self, from: NodeId, id: CardKey, amount: Cents, cx: &mut Context) {
        if cx.disk().find(id).is_none() {
            cx.write(|ledger| ledger.book(id, amount, true, None));
            cx.sync();
            cx.happens(event::APPLIES.of([id.order.into()]));
        }
        cx.send(from, Packet::Consumed(id));
    }
}
