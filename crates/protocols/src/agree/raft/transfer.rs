//! Leadership transfer: section 3.10 of the thesis. An administrator asks for another leader, for example before
//! restarting the old one. The cluster then does not have to wait for an election timeout.

use faultline_arenas::actor::Message;
use faultline_arenas::agree::FIRST_REPLICA;
use faultline_kernel::NodeId;

use super::lease::is_running;
use super::log::Term;
use super::server::{Context, Leading, Part, Server, Timer, Volatile};
use super::wire::Rpc;
use super::words::TRANSFERS;
use super::{Settings, election};

/// Returns the administrator's transfer requests. Each goes to its target, which forwards it to the leader.
pub(super) fn commands(settings: &Settings) -> impl Iterator<Item = (NodeId, Message)> {
    let targets = (1..=settings.count_of(&TRANSFERS) as u8).map(|nth| NodeId(FIRST_REPLICA + nth));
    targets.map(|to| (to, Message::new(Rpc::TransferLeadership { to })))
}

/// Returns whether a transfer is under way, during which the leader takes no requests. If nobody has replaced it after
/// an election timeout, it takes them again.
pub(super) fn hands_over(cx: &Context) -> bool {
    is_running(Timer::Transfer, cx)
}

impl Server {
    pub(super) fn on_transfer_leadership(&self, me: &mut Volatile, to: NodeId, cx: &mut Context) {
        match &mut me.part {
            Part::Leader(leading) if leading.followers.contains_key(&to) => {
                leading.successor = Some(to);
                cx.set_timer(Timer::Transfer, election::TIMEOUT);
                self.hand_over(me, cx);
            }
            Part::Follower { leader: Some(leader) } => {
                cx.send(*leader, Rpc::TransferLeadership { to });
            }
            _ => {}
        }
    }

    /// Sends TimeoutNow once the successor has the whole log. Until then, ordinary replication brings it up to date.
    pub(super) fn hand_over(&self, me: &Volatile, cx: &mut Context) {
        if let Part::Leader(Leading { followers, successor: Some(to), .. }) = &me.part
            && let Some(progress) = followers.get(to)
            && progress.match_index == cx.disk().log.last().index
            && hands_over(cx)
        {
            cx.send(*to, Rpc::TimeoutNow { term: cx.disk().current_term });
        }
    }

    /// Starts an election at once. It skips the pre-vote, which would fail while the others still hear their leader.
    pub(super) fn on_timeout_now(&self, me: &mut Volatile, term: Term, cx: &mut Context) {
        if term == cx.disk().current_term && matches!(me.part, Part::Follower { .. }) {
            self.start_election(me, true, cx);
        }
    }
}
