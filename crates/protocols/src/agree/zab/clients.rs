//! Deposits and reads.
//!
//! ZooKeeper answers reads from any server, which may be behind. A client that needs the current state calls `sync`
//! first, which brings its server as far as the leader. A leader that may have been replaced would have to commit a null
//! transaction before it answers. ZooKeeper leaves that out, and relies on its time-outs: P. Hunt et al., "ZooKeeper:
//! Wait-free Coordination for Internet-scale Systems", 2010, section 4.4. With `reads: quorum` the read is that
//! transaction. In ZooKeeper, a client gets the same by writing something before it reads.

use faultline_arenas::agree::wire::{Answer, Request};
use faultline_arenas::agree::{AMOUNT, event};
use faultline_arenas::ledger::{Cents, PaymentId};
use faultline_kernel::NodeId;

use super::history::{History, Zxid};
use super::server::{Context, Memory, Part, Phase, Reads, Server};
use super::wire::Packet;

impl Server {
    /// Serves a request, or forwards it to the leader. Outside the broadcast phase it is dropped, and the customer
    /// retries.
    pub(super) fn on_request(
        &self,
        me: &mut Memory,
        client: NodeId,
        request: Request,
        cx: &mut Context,
    ) {
        if me.phase() != Phase::Broadcast {
            return;
        }
        match (request, me.leader()) {
            (Request::Balance(_), leader)
                if self.reads == Reads::Local
                    || self.reads == Reads::Leader && leader.is_none() =>
            {
                // Mistake: with `reads: local`, a follower that lags behind answers with an old balance. With
                // `reads: sync`, so does a leader that does not know that it was replaced.
                self.answer(me, client, request, cx);
            }
            (_, Some(leader)) => cx.send(leader, Packet::Forward { client, request }),
            (Request::Deposit(deposit), None) => self.deposit(me, client, deposit, cx),
            // The read is proposed like a deposit. A replaced leader gets no quorum for it, and so cannot answer.
            (Request::Balance(_), None) => self.propose(me, client, request, cx),
        }
    }

    /// Proposes a deposit, unless it is in the history already. A retry is answered only if the deposit is committed.
    fn deposit(&self, me: &mut Memory, client: NodeId, deposit: PaymentId, cx: &mut Context) {
        let known =
            cx.disk().history.transactions().iter().position(|it| it.deposit() == Some(deposit));
        match known {
            None => self.propose(me, client, Request::Deposit(deposit), cx),
            Some(nth) if nth < me.delivered => {
                self.answer(me, client, Request::Deposit(deposit), cx);
            }
            Some(_) => {}
        }
    }

    /// Delivers the transactions up to `last`, in order. The leader also answers their customers. Returns whether any
    /// transaction was newly delivered.
    pub(super) fn deliver(&self, me: &mut Memory, last: Zxid, cx: &mut Context) -> bool {
        let history = cx.disk().history.clone();
        let before = me.delivered;
        for transaction in history.transactions().iter().take(history.until(last)).skip(before) {
            me.delivered += 1;
            if let Some(deposit) = transaction.deposit() {
                cx.happens(event::CREDITS.of([deposit.into()]));
            }
            if matches!(me.part, Part::Leader(_)) {
                self.answer(me, transaction.client, transaction.request, cx);
            }
        }
        me.delivered > before
    }

    fn answer(&self, me: &Memory, client: NodeId, request: Request, cx: &mut Context) {
        let balance = balance(&cx.disk().history, me.delivered);
        cx.send(
            client,
            match request {
                Request::Deposit(deposit) => Answer::Credited { deposit, balance },
                Request::Balance(read) => Answer::Balance { read, balance },
            },
        );
    }
}

pub(super) fn balance(history: &History, delivered: usize) -> Cents {
    let deposits = history.transactions().iter().take(delivered).filter_map(|it| it.deposit());
    Cents(AMOUNT.0 * deposits.count() as i64)
}
