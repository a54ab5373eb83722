//! Client interaction: section 8, and chapter 6 of the thesis.

use faultline_arenas::agree::event;
use faultline_arenas::agree::wire::{Answer, Request};
use faultline_arenas::ledger::PaymentId;
use faultline_kernel::{NodeId, sorted};

use super::Reads;
use super::log::{Command, Entry, Index, Ledger};
use super::server::{Context, Leading, Part, Server, Volatile};
use super::transfer::hands_over;
use super::wire::{Read, Rpc};

impl Server {
    /// Serves a client's request on the leader, or forwards it there. A server that knows no leader drops the request,
    /// as does a leader during a transfer. The client then retries.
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

    /// Answers at once if the deposit has a session. Otherwise appends it, and `apply` answers after the commit.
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

    /// Credits the deposit at `commit_index`, unless it has a session already. The leader then answers the client.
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

    /// Answers a read once a majority has confirmed this leader (ReadIndex, thesis 6.4), or at once under a lease.
    fn read(&self, me: &mut Volatile, read: Read, cx: &mut Context) {
        let Part::Leader(leading) = &mut me.part else { return };
        let answers_alone = match self.options.reads {
            // Mistake: a leader that was replaced without knowing it answers with an old balance. So does a new leader
            // that has not yet committed an entry of its term.
            Reads::LeaderAlone => true,
            // A lease is safe only while clocks run at the same rate: on a slow clock, it outlasts the next election.
            Reads::Lease => knows_commits(me.commit_index, cx) && self.has_lease(leading, cx),
            Reads::Index => false,
        };
        if answers_alone {
            self.answer(me, read, cx);
        } else {
            leading.reads.insert(read, vec![cx.me()]);
            self.send_read_heartbeats(me, read, cx);
        }
    }

    /// Counts a follower's reply towards `read`, and answers every pending read that a majority has confirmed.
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
        // A new leader's balance may lack deposits that its predecessor confirmed, so reads wait for its first commit.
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

/// Returns whether an entry of the current term is committed. Until then, a leader does not know which of the older
/// entries are committed.
pub(super) fn knows_commits(commit_index: Index, cx: &Context) -> bool {
    cx.disk().log.position(commit_index).term == cx.disk().current_term
}
