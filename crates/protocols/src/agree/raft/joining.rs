//! A server joins: AddServer in figure 4.1 of the thesis, and section 4.2.1.
//!
//! A new server has an empty log. If it counted at once, a majority could depend on it while it is far behind, or
//! unreachable. So the leader first copies its log to it, and gives up if that takes too long. The thesis does this in
//! several rounds. Here one is enough, since logs are short.

use faultline_arenas::actor::Message;
use faultline_arenas::agree::words::REPLICAS;
use faultline_arenas::agree::{FIRST_REPLICA, event};
use faultline_kernel::NodeId;

use super::Settings;
use super::clients::knows_commits;
use super::election::TIMEOUT;
use super::log::{Command, Entry, Index};
use super::server::{Context, Leading, Part, Progress, Server, Timer, Volatile};
use super::wire::Rpc;
use super::words::JOINS;

/// A new server that receives the log, but does not yet count towards a majority.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Learner {
    pub server: NodeId,
    pub progress: Progress,
    /// The leader's last entry when the round began. The learner has caught up once it has this entry.
    until: Index,
}

/// Returns the administrator's request to add the last replica. The first replica gets it, and tells the leader.
pub(super) fn commands(settings: &Settings) -> impl Iterator<Item = (NodeId, Message)> {
    let server = NodeId(FIRST_REPLICA + settings.count_of(&REPLICAS) as u8 - 1);
    let add = move |_| (NodeId(FIRST_REPLICA), Message::new(Rpc::AddServer { server }));
    (0..settings.count_of(&JOINS)).map(add)
}

impl Leading {
    /// Returns the progress of a follower or of the learner.
    pub(super) fn progress_of(&mut self, server: NodeId) -> Option<&mut Progress> {
        let learner = self.learner.as_mut().filter(|learner| learner.server == server);
        learner.map(|learner| &mut learner.progress).or(self.followers.get_mut(&server))
    }
}

impl Server {
    /// Starts to copy the log to the new server: step 2 of AddServer. A follower forwards the request.
    pub(super) fn on_add_server(&self, me: &mut Volatile, server: NodeId, cx: &mut Context) {
        let until = cx.disk().log.last().index;
        match &mut me.part {
            Part::Leader(leading) => {
                if leading.progress_of(server).is_some() {
                    return;
                }
                let progress = Progress { next_index: until + 1, match_index: 0 };
                leading.learner = Some(Learner { server, progress, until });
                if self.options.learns_first {
                    cx.set_timer(Timer::CatchUp, TIMEOUT);
                    self.send_heartbeats(me, cx);
                }
                self.admit(me, cx);
            }
            Part::Follower { leader: Some(leader) } => {
                cx.send(*leader, Rpc::AddServer { server });
            }
            _ => {}
        }
    }

    /// Returns whether the learner may join: it has caught up, the previous configuration is committed (step 3 of
    /// AddServer), and so is an entry of the leader's term.
    fn may_admit(&self, me: &Volatile, cx: &Context) -> bool {
        let Part::Leader(Leading { learner: Some(it), .. }) = &me.part else { return false };
        // Mistake: `join: at-once` does not wait, so a majority may depend on a server that nobody can reach.
        let is_ready = !self.options.learns_first || it.progress.match_index >= it.until;
        is_ready && knows_commits(me.commit_index, cx) && !self.is_changing(me, cx)
    }

    /// Appends the configuration that includes the learner, if it may join: step 4 of AddServer.
    pub(super) fn admit(&self, me: &mut Volatile, cx: &mut Context) {
        if self.may_admit(me, cx)
            && let Part::Leader(Leading { followers, learner, .. }) = &mut me.part
            && let Some(Learner { server, progress, .. }) = learner.take()
        {
            followers.insert(server, progress);
            cx.cancel_timer(Timer::CatchUp);
            self.watch_follower(server, cx);
            cx.happens(event::ADMITS.of([server.into()]));
            let term = cx.disk().current_term;
            self.append(me, Entry { term, command: Command::Add(server) }, cx);
        }
    }

    /// Drops a learner that has not caught up in time: it is unreachable or too slow.
    pub(super) fn give_up_learner(&self, me: &mut Volatile) {
        if let Part::Leader(leading) = &mut me.part {
            leading.learner = None;
        }
    }
}
