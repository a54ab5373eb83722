//! Reads by lease: section 6.4.1 of the thesis.
//!
//! A follower that has heard from the leader votes for nobody else until the shortest election timeout is over, unless the
//! leader itself has asked for the election (section 4.2.3). Until then nobody else can lead, and the leader answers without asking. It counts from when it sent the
//! heartbeat, by its own clock: that is right only while all clocks run equally fast. The thesis divides the lease by a
//! bound on their drift, which is 1 here.

use faultline_kernel::{Countdown, NodeId, Span};

use super::Reads;
use super::election::TIMEOUT;
use super::server::{Context, Leading, Part, Server, Timer, Volatile};
use super::wire::Rpc;

impl Server {
    /// For how long a follower that hears this heartbeat keeps to its leader. The answer repeats it.
    pub(super) fn lease(&self) -> Option<Countdown> {
        (self.options.reads == Reads::Lease).then_some(Countdown::of(TIMEOUT))
    }

    /// Whether a leader may rely on this server to ignore a candidate. After a restart it cannot know, and waits.
    pub(super) fn keeps_to_leader(&self, me: &Volatile, rpc: &Rpc, cx: &Context) -> bool {
        self.options.reads == Reads::Lease
            && matches!(
                (rpc, &me.part),
                (Rpc::RequestVote { hands_over: false, .. }, Part::Follower { .. })
            )
            && runs(Timer::LeaderSilent, cx)
    }

    /// Whether a majority keeps to this leader. Once it has asked a successor to stand, it cannot know that.
    pub(super) fn has_lease(&self, leading: &Leading, cx: &Context) -> bool {
        let followers = leading.followers.keys();
        let keep = followers.filter(|follower| runs(Timer::Lease(**follower), cx));
        leading.successor.is_none() && keep.count() + 1 >= self.majority(cx)
    }
}

/// A follower has answered a heartbeat. Answers can overtake each other.
pub(super) fn extend(from: NodeId, lease: Option<Countdown>, cx: &mut Context) {
    let left = lease.map(Countdown::local);
    if let Some(left) = left.filter(|_| left > cx.remaining(Timer::Lease(from))) {
        cx.set_timer(Timer::Lease(from), left);
    }
}

/// A process that was paused does not know yet that its timer has ended.
pub(super) fn runs(timer: Timer, cx: &Context) -> bool {
    cx.remaining(timer).is_some_and(|left| left > Span::ZERO)
}
