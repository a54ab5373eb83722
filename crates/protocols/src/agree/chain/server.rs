//! A server in the chain. Names are those of van Renesse & Schneider.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::agree::wire::{Answer, Request};
use faultline_arenas::agree::words::{BALANCE, DEPOSIT, heartbeat};
use faultline_arenas::agree::{AMOUNT, event, items};
use faultline_arenas::card::{Card, Item, Slip, Stamp};
use faultline_arenas::ledger::{Booked, Booking, Cents, Claim, Claimed, PaymentId, Score};
use faultline_arenas::wording::{Phrase, Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Countdown, Dated, NodeId, Rule, Span, phrase, rule};

use super::Options;
use super::master::{Grant, LEASE, View};
use super::wire::{Deposit, Packet, Renewal};

/// The interval at which a server renews its lease and resends unacknowledged deposits.
const BEAT: Span = Span::ms(300);

/// The time after which a silent neighbour in the chain is suspected to be dead.
const SILENCE: Span = Span::ms(500);

#[derive(Clone, Debug)]
pub(crate) struct Server {
    pub(super) chain: Vec<NodeId>,
    pub(super) master: NodeId,
    pub(super) options: Options,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Stored {
    view: View,
    /// All deposits that have come down the chain, in order.
    history: Vec<Deposit>,
    /// The number of deposits in `history` that have reached the tail, as far as this server knows.
    credited: usize,
}

/// The number of credited deposits in the successor's last `Ack`. A longer history is sent again.
type Acknowledged = usize;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    Beat,
    Lease,
    SuccessorSilent,
    /// The time-out for the predecessor. It is set only if the servers fail over without the master.
    PredecessorSilent,
}

type Context<'a, 'w> = Cx<'a, 'w, Server>;

impl Dated for Stored {}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Beat => heartbeat("next-beat"),
            Timer::Lease => TimerWords::new(
                "own-lease",
                Text::new("its lease expires", "自己的租约到期"),
                Text::new("{it}’s lease has expired", "{it}的租约已到期"),
            )
            .ends_lease(),
            Timer::SuccessorSilent => TimerWords::new(
                "successor-silent",
                Text::new("next replica silent", "后一个副本无响应"),
                Text::new(
                    "{it} has no answer from the next replica",
                    "{it}没有收到后一个副本的响应",
                ),
            ),
            Timer::PredecessorSilent => TimerWords::new(
                "predecessor-silent",
                Text::new("previous replica silent", "前一个副本无消息"),
                Text::new(
                    "{it} has not heard from the previous replica",
                    "{it}没有收到前一个副本的消息",
                ),
            ),
        }
    }
}

impl Actor for Server {
    type Memory = Acknowledged;
    type Disk = Stored;
    type Timer = Timer;

    fn new_disk(&self) -> Stored {
        Stored { view: View::first(self.chain.iter().copied()), history: Vec::new(), credited: 0 }
    }

    fn boot(&self, cx: &mut Context) -> Acknowledged {
        self.watch_predecessor(cx);
        self.on_beat(0, cx);
        0
    }

    fn on_message(
        &self,
        acknowledged: &mut Acknowledged,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(request) = message.get::<Request>() {
            return rule!(self.on_request(from, *request, cx));
        }
        if let Some(grant) = message.get() {
            return rule!(self.on_grant(grant, cx));
        }
        match message.get() {
            Some(Packet::Update { view, history }) => {
                rule!(self.on_update(from, view, history, cx))
            }
            Some(Packet::Ack { view, credited }) => {
                rule!(self.on_ack(acknowledged, *view, *credited, cx))
            }
            Some(Packet::Forward { client, request }) => rule!(self.serve(*client, *request, cx)),
            None => Rule("ignore"),
        }
    }

    fn on_timer(&self, acknowledged: &mut Acknowledged, timer: Timer, cx: &mut Context) -> Rule {
        let view = &cx.disk().view;
        match timer {
            Timer::Beat => rule!(self.on_beat(*acknowledged, cx)),
            Timer::Lease => Rule("ignore"),
            Timer::SuccessorSilent => {
                let successor = view.successor(cx.me());
                rule!(self.on_silence(successor, cx))
            }
            Timer::PredecessorSilent => {
                let predecessor = view.predecessor(cx.me());
                rule!(self.on_silence(predecessor, cx))
            }
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let Stored { view, history, credited } = node.disk;
        let badge = match node.id {
            _ if node.memory.is_none() => None,
            me if !view.chain.contains(&me) => Some(Text::new("left out", "已移出")),
            me if view.head() == Some(me) && !self.options.tail_speaks => {
                Some(Text::new("primary", "主节点"))
            }
            me if view.head() == Some(me) => Some(Text::new("head", "链头")),
            me if view.tail() == Some(me) && self.options.tail_speaks => {
                Some(Text::new("tail", "链尾"))
            }
            _ => None,
        };
        let balance = Row::new(BALANCE, balance(*credited));
        let mut disk = view.rows();
        disk.extend((1..).zip(history).map(|(place, entry)| {
            let is_credited = place <= *credited;
            let under_way = Text::new("on its way", "传递中");
            let state = if is_credited { Text::new("credited", "已入账") } else { under_way };
            Row::nth(DEPOSIT, entry.deposit, state)
        }));
        disk.push(balance);
        Glance { badge: badge.map(Phrase::from), ..Glance::of([], disk) }
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let Stored { view, history, credited } = node.disk;
        let credited = node.memory.map_or(0, |_| *credited);
        if node.memory.is_some() {
            let kind = Claimed::Leads(view.number);
            score.claims.extend(view.head().map(|whose| Claim { lane: node.id, kind, whose }));
            if !self.options.asks_master {
                score.keepers.extend(&view.chain);
            }
        }
        let decided = history[..credited].iter().map(|entry| entry.deposit.0).collect();
        score.decided.push((node.id, decided));
        for (place, entry) in (1..).zip(history) {
            let state = if place <= credited { Booked::Done } else { Booked::Pending };
            // The amount is 0, since a replica's copy of a deposit moves no money.
            let booking = Booking { at: node.id, amount: Cents(0), state };
            score.books.payment(entry.deposit, AMOUNT).bookings.push(booking);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let Stored { view, history, credited } = node.disk;
        let role = match (
            self.options.tail_speaks,
            view.head() == Some(node.id),
            view.tail() == Some(node.id),
        ) {
            _ if !view.chain.contains(&node.id) => phrase!("left out", "已移出"),
            (false, true, _) => phrase!("primary", "主节点"),
            (false, false, _) => phrase!("backup", "备节点"),
            (true, true, true) => phrase!("head, tail", "链头兼链尾"),
            (true, true, false) => phrase!("head", "链头"),
            (true, false, true) => phrase!("tail", "链尾"),
            (true, false, false) => phrase!("middle", "中间节点"),
        };
        let lease = node.remaining(&Timer::Lease).filter(|_| self.responder(view) == Some(node.id));
        let lease = lease
            .map(|left| Slip::new(phrase!("lease", "租约"), "", Stamp::Open).lasting(left).into());
        let cells = (1..).zip(history).map(|(place, it)| {
            items::cell(place, Some(Request::Deposit(it.deposit)), place <= *credited)
        });
        Card::of(lease, [Item::Log(cells.collect())]).role(role)
    }
}

impl Server {
    /// Routes a request: a deposit to the head, a read to the primary or the tail.
    fn on_request(&self, client: NodeId, request: Request, cx: &mut Context) {
        let view = &cx.disk().view;
        let target = match request {
            Request::Deposit(_) => view.head(),
            // Mistake: with `reads: any-node`, this server may not know yet of a deposit that the tail has confirmed.
            Request::Balance(_) if self.options.anybody_reads => Some(cx.me()),
            Request::Balance(_) => self.responder(view),
        };
        match target {
            Some(other) if other != cx.me() => cx.send(other, Packet::Forward { client, request }),
            _ => self.serve(client, request, cx),
        }
    }

    fn serve(&self, client: NodeId, request: Request, cx: &mut Context) {
        match request {
            Request::Deposit(deposit) => self.deposit(Deposit { client, deposit }, cx),
            Request::Balance(read) => self.read(client, read, cx),
        }
    }

    /// Appends a new deposit to the head's history, or confirms a credited one again.
    fn deposit(&self, entry: Deposit, cx: &mut Context) {
        let Stored { view, history, credited } = cx.disk();
        // A retry finds its deposit in the history, so it is never appended twice.
        match history.iter().position(|known| *known == entry) {
            Some(place) if place < *credited => confirm(entry.client, entry.deposit, place + 1, cx),
            None if view.head() == Some(cx.me()) => {
                append(&[entry], cx);
                if self.options.waits_for_backup {
                    self.pass_on(cx);
                } else {
                    // Mistake: with `replicate: after-answer`, the primary confirms a deposit that only it has. If it
                    // dies before the next update, the backup takes over without the deposit.
                    self.credit(cx.disk().history.len(), cx);
                }
            }
            _ => {}
        }
    }

    /// Answers a read, if this server is the primary or the tail and holds a lease.
    fn read(&self, client: NodeId, read: u8, cx: &mut Context) {
        let speaks = self.responder(&cx.disk().view) == Some(cx.me());
        let lease = cx.remaining(Timer::Lease).unwrap_or_default();
        // A removed server may not know that it was removed. But the master removes it only after its lease has
        // expired, so the lease stops it from answering, as long as the clocks keep pace.
        // Mistake: with `lease: off` or `tail-lease: off`, it goes on answering with an old balance.
        let may_answer = speaks && (!self.options.needs_lease || !lease.is_zero());
        if may_answer || self.options.anybody_reads {
            cx.send(client, Answer::Balance { read, balance: balance(cx.disk().credited) });
        }
    }

    /// Sends the history to the successor. The tail has none, and credits the history instead.
    fn pass_on(&self, cx: &mut Context) {
        let Stored { view, history, .. } = cx.disk().clone();
        if let Some(successor) = view.successor(cx.me()) {
            cx.send(successor, Packet::Update { view, history });
            if !cx.is_set(Timer::SuccessorSilent) {
                cx.set_timer(Timer::SuccessorSilent, SILENCE);
            }
        } else if view.tail() == Some(cx.me()) {
            // Each server forces a deposit to disk before passing it on, so the whole chain has what the tail has.
            self.credit(history.len(), cx);
        }
    }

    fn on_update(&self, from: NodeId, view: &View, history: &[Deposit], cx: &mut Context) {
        if view.number > cx.disk().view.number {
            self.enter(view, cx);
        }
        let Stored { view: own, history: known, .. } = cx.disk();
        // Only the predecessor in the current view may extend the history. This shuts out a removed head.
        if view != own || own.predecessor(cx.me()) != Some(from) {
            return;
        }
        if let Some(new) = history.get(known.len()..).filter(|new| !new.is_empty()) {
            append(new, cx);
            self.pass_on(cx);
        }
        self.watch_predecessor(cx);
        self.acknowledge(cx);
    }

    fn on_ack(
        &self,
        acknowledged: &mut Acknowledged,
        view: u32,
        credited: usize,
        cx: &mut Context,
    ) {
        // An `Ack` from another view speaks of a different chain, and is ignored.
        if view == cx.disk().view.number {
            cx.cancel_timer(Timer::SuccessorSilent);
            *acknowledged = credited;
            // After a split brain, the successor may count deposits that this server never had.
            let credited = credited.min(cx.disk().history.len());
            if credited > cx.disk().credited {
                self.credit(credited, cx);
                self.acknowledge(cx);
            }
        }
    }

    fn acknowledge(&self, cx: &mut Context) {
        let Stored { view, credited, .. } = cx.disk();
        let ack = Packet::Ack { view: view.number, credited: *credited };
        if let Some(predecessor) = view.predecessor(cx.me()) {
            cx.send(predecessor, ack);
        }
    }

    /// Credits the first `count` deposits. The primary or the tail also confirms them to the customers.
    fn credit(&self, count: usize, cx: &mut Context) {
        let Stored { view, history, credited } = cx.disk().clone();
        if count <= credited {
            return;
        }
        // The count is forced before any confirmation, so the balance cannot fall back after a restart.
        cx.write(|disk| disk.credited = count);
        cx.sync();
        for (place, entry) in (1..=count).zip(history).skip(credited) {
            cx.happens(event::CREDITS.of([entry.deposit.into()]));
            if self.responder(&view) == Some(cx.me()) {
                confirm(entry.client, entry.deposit, place, cx);
            }
        }
    }

    /// Renews the lease, and resends the history if part of it is unacknowledged. Without a master, the history is sent
    /// on every beat, as a heartbeat.
    fn on_beat(&self, acknowledged: Acknowledged, cx: &mut Context) {
        if self.options.asks_master {
            self.renew(None, cx);
        }
        if !self.options.asks_master || acknowledged < cx.disk().history.len() {
            self.pass_on(cx);
        }
        cx.set_timer(Timer::Beat, BEAT);
    }

    fn renew(&self, silent: Option<NodeId>, cx: &mut Context) {
        cx.send(self.master, Renewal { lease: Countdown::of(LEASE), silent });
    }

    fn on_grant(&self, grant: &Grant, cx: &mut Context) {
        if grant.view.number > cx.disk().view.number {
            self.enter(&grant.view, cx);
        }
        // The lease has been running since the request was sent, so a delayed grant cannot prolong it.
        let lease = grant.lease.local();
        let is_longer = lease > cx.remaining(Timer::Lease).unwrap_or_default();
        if is_longer && grant.view == cx.disk().view && grant.view.chain.contains(&cx.me()) {
            cx.set_timer(Timer::Lease, lease);
        }
    }

    /// Reports a silent neighbour to the master. Without a master, removes the neighbour from this server's view.
    fn on_silence(&self, silent: Option<NodeId>, cx: &mut Context) {
        let Some(other) = silent else { return };
        if self.options.asks_master {
            self.renew(silent, cx);
        } else {
            // Mistake: with `failover: by-time-out`, silence is taken for death. If only the link is cut, each side
            // removes the other, and there are two primaries.
            cx.happens(event::LEAVES_OUT.of([other.into()]));
            let view = cx.disk().view.without(other);
            self.enter(&view, cx);
        }
    }

    /// Adopts a new view, and passes the history on. A new tail thus credits all that it has.
    fn enter(&self, view: &View, cx: &mut Context) {
        let speaks = |view| self.responder(view) == Some(cx.me());
        let takes_over = speaks(view) && !speaks(&cx.disk().view);
        // The view is forced before the server acts in it, so a restart cannot bring back the old chain.
        cx.write(|disk| disk.view = view.clone());
        cx.sync();
        cx.cancel_timer(Timer::SuccessorSilent);
        if takes_over {
            cx.happens(event::TAKES_OVER.of([view.number.into()]));
        }
        self.pass_on(cx);
    }

    /// Restarts the time-out for the predecessor, if the servers fail over without the master.
    fn watch_predecessor(&self, cx: &mut Context) {
        if !self.options.asks_master && cx.disk().view.predecessor(cx.me()).is_some() {
            cx.set_timer(Timer::PredecessorSilent, SILENCE);
        }
    }

    /// Returns the server that confirms deposits and answers reads: the primary, or the tail.
    fn responder(&self, view: &View) -> Option<NodeId> {
        if self.options.tail_speaks { view.tail() } else { view.head() }
    }
}

fn append(entries: &[Deposit], cx: &mut Context) {
    // Deposits are forced before they are passed on or acknowledged, so a crash cannot lose a credited one.
    cx.write(|disk| disk.history.extend(entries));
    cx.sync();
    for entry in entries {
        cx.happens(event::APPENDS.of([entry.deposit.into()]));
    }
}

fn confirm(client: NodeId, deposit: PaymentId, place: usize, cx: &mut Context) {
    cx.send(client, Answer::Credited { deposit, balance: balance(place) });
}

fn balance(credited: usize) -> Cents {
    Cents(AMOUNT.0 * credited as i64)
}
