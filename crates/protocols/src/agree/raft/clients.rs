//! Client interaction: section 8, and chapter 6 of the thesis.

use faultline_kernel::{NodeId, sorted};

use super::Reads;
use super::log::{Command, Entry, Index, Ledger};
use super::server::{Context, Leading, Part, Server, Volatile};
use super::transfer::hands_over;
use super::wire::{Read, Rpc};
use crate::agree::event;
use crate::agree::wire::{Answer, Request};
use crate::ledger::PaymentId;

impl Server {
    /// A follower passes the request on. Without a leader nobody answers, and the customer asks again.
    pub(super) fn on_request(
        &self,
        me: &mut Volatile,
        client: NodeId,
        request: Request,
        cx: &mut Context,
    ) {
        match (&me.part, request) {
            (Part::Leader(_), _) if hands_over(cx) => {}
            (Part::Leader(_), Request::Deposit(deposit)) => self.deposit(me, client, deposit, cx),
            (Part::Leader(_), Request::Balance(number)) => {
                self.read(me, Read { client, number }, cx);
            }
            (Part::Follower { leader: Some(leader) }, _) => {
                cx.send(*leader, Rpc::Forward { client, request });
            }
            _ => {}
        }
    }

    /// Answers a deposit that was credited before, and appends any other.
    fn deposit(&self, me: &mut Volatile, client: NodeId, deposit: PaymentId, cx: &mut Context) {
        let Ledger { credited, sessions } = self.ledger(me.commit_index, cx.disk());
        if sessions.contains(&deposit) {
            let balance = self.balance(credited.len());
            cx.send(client, Answer::Credited { deposit, balance });
        } else {
            let term = cx.disk().current_term;
            self.append(me, Entry { term, command: Command::Deposit { client, deposit } }, cx);
        }
    }

    /// Credits a committed deposit, unless that was done before.
    pub(super) fn apply(
        &self,
        me: &Volatile,
        client: NodeId,
        deposit: PaymentId,
        cx: &mut Context,
    ) {
        let credited = |until| self.ledger(until, cx.disk()).credited.len();
        let (before, after) = (credited(me.commit_index - 1), credited(me.commit_index));
        if after > before {
            cx.happens(event::CREDITS.of([deposit.into()]));
        }
        if matches!(me.part, Part::Leader(_)) {
            cx.send(client, Answer::Credited { deposit, balance: self.balance(after) });
        }
    }

    /// Answers only when a majority has confirmed that nobody else leads (thesis 6.4), or while nobody else can.
    fn read(&self, me: &mut Volatile, read: Read, cx: &mut Context) {
        let Part::Leader(leading) = &mut me.part else { return };
        let answers_alone = match self.options.reads {
            Reads::LeaderAlone => true,
            Reads::Lease => knows_commits(me.commit_index, cx) && self.has_lease(leading, cx),
            Reads::Index => false,
        };
        if answers_alone {
            self.answer(me, read, cx);
        } else {
            leading.reads.insert(read, vec![cx.me()]);
            self.confirm(me, read, cx);
        }
    }

    /// A follower has answered the heartbeat of a read.
    pub(super) fn confirm_read(
        &self,
        me: &mut Volatile,
        from: NodeId,
        read: Option<Read>,
        cx: &mut Context,
    ) {
        let Part::Leader(Leading { reads, .. }) = &mut me.part else { return };
        if let Some(confirmed) = read.and_then(|read| reads.get_mut(&read))
            && !confirmed.contains(&from)
        {
            confirmed.push(from);
            sorted::sort(confirmed);
        }
        if !knows_commits(me.commit_index, cx) {
            return;
        }
        let majority = self.majority(cx);
        let is_confirmed = |confirmed: &Vec<NodeId>| confirmed.len() >= majority;
        let (ready, waiting): (Vec<_>, Vec<_>) =
            std::mem::take(reads).into_iter().partition(|(_, confirmed)| is_confirmed(confirmed));
        *reads = sorted::map(waiting);
        for (read, _) in ready {
            self.answer(me, read, cx);
        }
    }

    fn answer(&self, me: &Volatile, read: Read, cx: &mut Context) {
        let credited = self.ledger(me.commit_index, cx.disk()).credited.len();
        let balance = self.balance(credited);
        cx.send(read.client, Answer::Balance { read: read.number, balance });
    }
}

/// Until a leader has committed an entry of its own term, it does not know which older ones are committed.
pub(super) fn knows_commits(commit_index: Index, cx: &Context) -> bool {
    cx.disk().log.position(commit_index).term == cx.disk().current_term
}
