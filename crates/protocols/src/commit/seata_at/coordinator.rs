//! The coordinator: the transfer service.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine, Stamp};
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::words::{UNANSWERED, banks_late};
use faultline_arenas::commit::{AMOUNT, Workload, back_off, event, items};
use faultline_arenas::ledger::{Booked, Booking, Cents, PaymentId, Score};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Clock, Countdown, Dated, NodeId, Rule, Span, phrase, rule};
use litemap::LiteMap;

use super::{About, Packet};

/// The initial time-out for the banks to commit or roll back their branches.
const REMINDER: Span = Span::s(3);

#[derive(Clone, Copy, Debug)]
pub(super) struct Coordinator {
    pub(super) workload: Workload,
    /// The global time-out: how long the coordinator waits for the banks' local commits.
    pub(super) timeout: Span,
}

/// The status of a global transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum GlobalStatus {
    Begin,
    Committing,
    Committed,
    Rollbacking,
    Rollbacked,
    /// A branch cannot be rolled back. Only a person could end this state.
    RollbackFailed,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Session {
    status: GlobalStatus,
    /// The banks that have registered. Their rows are locked until the transfer is committed, or their part undone.
    branches: Vec<NodeId>,
    /// The wall-clock deadline of the global time-out, or `None` once the transfer is decided.
    deadline: Option<Countdown>,
}

/// The coordinator's disk, with the session of each transfer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Sessions(LiteMap<PaymentId, Session>);

/// The banks that have not answered, and how often they were asked.
type Missing = LiteMap<PaymentId, (Vec<NodeId>, u8)>;

/// The timer that fires when a bank has not answered in time.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct BranchTimeout(PaymentId);

type Context<'a, 'w> = Cx<'a, 'w, Coordinator>;

impl Dated for Sessions {
    fn is_dated(&self) -> bool {
        self.0.values().any(|session| session.deadline.is_some())
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        self.0.iter_mut().filter_map(|(_, session)| session.deadline.as_mut()).for_each(change);
    }
}

impl GlobalStatus {
    fn is_open(self) -> bool {
        !matches!(self, GlobalStatus::Committed | GlobalStatus::Rollbacked)
    }

    fn what(self) -> Text {
        match self {
            GlobalStatus::Begin => Text::new("begun", "已开始"),
            GlobalStatus::Committing => Text::new("committing", "提交中"),
            GlobalStatus::Committed => Text::new("committed", "已提交"),
            GlobalStatus::Rollbacking => Text::new("undoing", "回滚中"),
            GlobalStatus::Rollbacked => Text::new("undone", "已回滚"),
            GlobalStatus::RollbackFailed => Text::new("rollback failed", "回滚失败"),
        }
    }
}

impl Timed for BranchTimeout {
    fn words(&self) -> TimerWords {
        let words = banks_late();
        TimerWords { name: format!("{}-{}", words.name, self.0), ..words }
    }
}

impl Actor for Coordinator {
    type Memory = Missing;
    type Disk = Sessions;
    type Timer = BranchTimeout;

    fn new_disk(&self) -> Sessions {
        Sessions::default()
    }

    /// Resumes the logged transfers. An undecided one keeps its locks until its time-out, as in `SessionHolder.reload`.
    fn boot(&self, cx: &mut Context) -> Missing {
        let mut missing = Missing::new();
        for (xid, Session { status, deadline, .. }) in cx.disk().0.clone() {
            match status {
                GlobalStatus::Begin => {
                    cx.set_timer(BranchTimeout(xid), deadline.map_or(Span::ZERO, Countdown::local))
                }
                GlobalStatus::Committing | GlobalStatus::Rollbacking => {
                    self.tell_branches(&mut missing, xid, cx)
                }
                GlobalStatus::Committed
                | GlobalStatus::Rollbacked
                | GlobalStatus::RollbackFailed => {}
            }
        }
        missing
    }

    fn on_message(
        &self,
        missing: &mut Missing,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(Request::Transfer(xid)) = message.get() {
            return rule!(self.on_transfer(missing, *xid, cx));
        }
        let Some(About(xid, packet)) = message.get() else { return Rule("ignore") };
        match (packet, cx.disk().status(*xid)) {
            (Packet::Register, _) => rule!(self.on_register(from, *xid, cx)),
            (Packet::Updated(true), Some(GlobalStatus::Begin)) => {
                rule!(self.on_updated(missing, from, *xid, cx))
            }
            (Packet::Updated(false), Some(GlobalStatus::Begin)) => {
                rule!(self.end(missing, *xid, GlobalStatus::Rollbacking, cx))
            }
            (Packet::Ended, Some(GlobalStatus::Committing | GlobalStatus::Rollbacking)) => {
                rule!(self.on_ended(missing, from, *xid, cx))
            }
            (Packet::Unretryable, Some(GlobalStatus::Rollbacking)) => {
                rule!(self.stop_rollback(missing, *xid, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(
        &self,
        missing: &mut Missing,
        BranchTimeout(xid): BranchTimeout,
        cx: &mut Context,
    ) -> Rule {
        match cx.disk().status(xid) {
            Some(GlobalStatus::Begin) => {
                rule!(self.end(missing, xid, GlobalStatus::Rollbacking, cx))
            }
            _ => rule!(self.remind(missing, xid, cx)),
        }
    }

    fn clock(&self, _: &BranchTimeout) -> Clock {
        Clock::Wall
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let missing: usize =
            node.memory.map_or(0, |missing| missing.values().map(|(banks, _)| banks.len()).sum());
        let row = |(xid, session): (&PaymentId, &Session)| {
            Row::nth(Text::new("global transaction {}", "全局事务 {}"), xid, session.status.what())
        };
        let open = node.disk.0.values().find(|session| session.status.is_open());
        let badge =
            if node.memory.is_some() { open.map(|session| session.status.what()) } else { None };
        let memory = (missing > 0).then(|| Row::new(UNANSWERED, missing));
        Glance::of(memory, node.disk.0.iter().map(row)).busy_with(badge)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        for (xid, _) in node.disk.0.iter().filter(|(_, session)| session.status.is_open()) {
            let rest = Booking { at: node.id, amount: Cents(0), state: Booked::Pending };
            score.books.payment(*xid, AMOUNT).bookings.push(rest);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let mut disk = Vec::new();
        for (xid, session) in &node.disk.0 {
            let stamp = match session.status {
                GlobalStatus::Committed => Stamp::Done,
                GlobalStatus::Rollbacked => Stamp::Refused,
                GlobalStatus::RollbackFailed => Stamp::Wrong,
                _ => Stamp::Open,
            };
            disk.push(items::transfer(*xid, session.status.what(), stamp));
            for bank in self.workload.banks().filter(|bank| session.locks(*bank)) {
                disk.push(Item::fact(phrase!("global lock", "全局锁"), items::customer(bank)));
            }
        }
        Card::of([], disk).role(items::COORDINATOR)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Coordinator)
    }
}

impl Coordinator {
    /// Begins a global transaction and asks every bank to update its row. For a known transfer, only repeats the
    /// answer, if there is one.
    fn on_transfer(&self, missing: &mut Missing, xid: PaymentId, cx: &mut Context) {
        if cx.disk().status(xid).is_some() {
            return self.answer(xid, cx);
        }
        let deadline = Some(Countdown::of(self.timeout));
        let session = Session { status: GlobalStatus::Begin, branches: Vec::new(), deadline };
        write(|sessions| sessions.0.insert(xid, session), cx);
        let banks = self.workload.banks();
        for bank in banks.clone() {
            cx.send(bank, About(xid, Packet::Update(self.workload.part(xid, bank))));
        }
        missing.insert(xid, (banks.collect(), 0));
        cx.set_timer(BranchTimeout(xid), self.timeout);
    }

    /// Registers a bank's branch and grants the global lock on its row, unless another transfer holds that lock.
    fn on_register(&self, from: NodeId, xid: PaymentId, cx: &mut Context) {
        if cx.disk().status(xid) != Some(GlobalStatus::Begin) {
            return cx.send(from, About(xid, Packet::TooLate));
        }
        let is_free = !cx.disk().0.iter().any(|(other, it)| *other != xid && it.locks(from));
        let is_new = !cx.disk().0.get(&xid).is_some_and(|it| it.branches.contains(&from));
        if is_free && is_new {
            write(|sessions| sessions.0.get_mut(&xid).map(|it| it.branches.push(from)), cx);
        }
        cx.send(from, About(xid, Packet::Registered(is_free)));
    }

    fn on_updated(&self, missing: &mut Missing, from: NodeId, xid: PaymentId, cx: &mut Context) {
        let have_all_answered = record_answer(missing, from, xid);
        if have_all_answered {
            let deadline = cx.disk().0.get(&xid).and_then(|session| session.deadline);
            let is_late = deadline.is_some_and(|left| left.local().is_zero());
            self.end(
                missing,
                xid,
                if is_late { GlobalStatus::Rollbacking } else { GlobalStatus::Committing },
                cx,
            );
        }
    }

    /// Decides, and tells the banks.
    fn end(&self, missing: &mut Missing, xid: PaymentId, status: GlobalStatus, cx: &mut Context) {
        let decide = |it: &mut Session| (it.status, it.deadline) = (status, None);
        write(|sessions| sessions.0.get_mut(&xid).map(decide), cx);
        let verb =
            if status == GlobalStatus::Committing { &event::COMMITS } else { &event::ABORTS };
        cx.happens(verb.of([xid.into()]));
        self.answer(xid, cx);
        self.tell_branches(missing, xid, cx);
    }

    fn tell_branches(&self, missing: &mut Missing, xid: PaymentId, cx: &mut Context) {
        let branches = cx.disk().0.get(&xid).map(|it| it.branches.clone()).unwrap_or_default();
        if branches.is_empty() {
            return self.finish(missing, xid, cx);
        }
        missing.insert(xid, (branches, 0));
        self.remind(missing, xid, cx);
    }

    /// Sends the decision to the banks that have not answered. Branches are rolled back one by one, in reverse order.
    fn remind(&self, missing: &mut Missing, xid: PaymentId, cx: &mut Context) {
        let Some((banks, tries)) = missing.get_mut(&xid) else { return };
        let commits = cx.disk().status(xid) == Some(GlobalStatus::Committing);
        let packet = if commits { Packet::Commit } else { Packet::Rollback };
        for bank in &banks[if commits { 0 } else { banks.len().saturating_sub(1) }..] {
            cx.send(*bank, About(xid, packet));
        }
        cx.set_timer(BranchTimeout(xid), back_off(REMINDER, tries));
    }

    fn on_ended(&self, missing: &mut Missing, from: NodeId, xid: PaymentId, cx: &mut Context) {
        if cx.disk().status(xid) == Some(GlobalStatus::Committing) {
            let have_all_answered = record_answer(missing, from, xid);
            if have_all_answered {
                self.finish(missing, xid, cx);
            }
        } else if cx.disk().0.get(&xid).is_some_and(|it| it.branches.last() == Some(&from)) {
            write(|sessions| sessions.0.get_mut(&xid).map(|it| it.branches.pop()), cx);
            self.tell_branches(missing, xid, cx);
        }
    }

    fn finish(&self, missing: &mut Missing, xid: PaymentId, cx: &mut Context) {
        let commits = cx.disk().status(xid) == Some(GlobalStatus::Committing);
        let status = if commits { GlobalStatus::Committed } else { GlobalStatus::Rollbacked };
        write(|sessions| sessions.0.get_mut(&xid).map(|it| it.status = status), cx);
        missing.remove(&xid);
        cx.cancel_timer(BranchTimeout(xid));
        if !commits {
            self.answer(xid, cx);
        }
    }

    /// Gives a rollback up for good. The branches that are left keep their changes and their global locks.
    fn stop_rollback(&self, missing: &mut Missing, xid: PaymentId, cx: &mut Context) {
        let fail = |session: &mut Session| session.status = GlobalStatus::RollbackFailed;
        write(|sessions| sessions.0.get_mut(&xid).map(fail), cx);
        missing.remove(&xid);
        cx.cancel_timer(BranchTimeout(xid));
        cx.happens(event::STOPS_ROLLBACK.of([xid.into()]));
        self.answer(xid, cx);
    }

    /// Answers the customer if the commit is decided, or the rollback has ended.
    fn answer(&self, xid: PaymentId, cx: &mut Context) {
        let answer = match cx.disk().status(xid) {
            None | Some(GlobalStatus::Begin | GlobalStatus::Rollbacking) => return,
            Some(GlobalStatus::Committing | GlobalStatus::Committed) => Request::Done(xid),
            Some(GlobalStatus::Rollbacked) => Request::Declined(xid),
            Some(GlobalStatus::RollbackFailed) => Request::Failed(xid),
        };
        cx.send(self.workload.gateway_of(xid), answer);
    }
}

impl Sessions {
    fn status(&self, xid: PaymentId) -> Option<GlobalStatus> {
        self.0.get(&xid).map(|session| session.status)
    }
}

impl Session {
    /// Tells whether this transfer holds the global lock on the bank's row. The decision to commit releases all locks.
    fn locks(&self, bank: NodeId) -> bool {
        matches!(
            self.status,
            GlobalStatus::Begin | GlobalStatus::Rollbacking | GlobalStatus::RollbackFailed
        ) && self.branches.contains(&bank)
    }
}

/// Removes `bank` from the banks that have not answered, and returns whether none are left.
fn record_answer(missing: &mut Missing, bank: NodeId, xid: PaymentId) -> bool {
    let Some((banks, _)) = missing.get_mut(&xid) else { return false };
    banks.retain(|it| *it != bank);
    banks.is_empty()
}

fn write<T>(change: impl FnOnce(&mut Sessions) -> T, cx: &mut Context) {
    cx.write(|sessions| {
        change(sessions);
    });
    cx.sync();
}
