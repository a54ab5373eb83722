//! Free play from given logs: starting from them, letting one replica stand, and the votes that it gets.

use faultline_arenas::agree::event::{DENIES, STANDS, VOTES};
use faultline_arenas::settings::Settings;
use faultline_arenas::simulation::Event;
use faultline_engine::Timeline;
use faultline_engine::catalog::Setup;
use faultline_kernel::{NodeId, Span};

use super::cluster;
use crate::player::Player;
use crate::player::cx::PageCx;

/// More steps than a pre-vote and an election among seven replicas take.
const MOST_STEPS: usize = 60;

impl Player {
    /// Begins again under `settings`, which have other logs, and waits for the user.
    #[inline(never)]
    pub(super) fn start_from_logs(&mut self, cx: &mut PageCx, settings: Settings) {
        let setup = Setup { settings, ..self.run(cx).look().setup().clone() };
        cx.close_dialog();
        self.show_paused(cx, Timeline::new(setup, Vec::new()));
    }

    /// Begins again from the given logs, times `replica` out, and shows how its election ends.
    #[inline(never)]
    pub(super) fn stand(&mut self, cx: &mut PageCx, replica: NodeId) {
        let mut run = Timeline::new(self.run(cx).look().setup().clone(), Vec::new());
        for timer in cluster::time_out(run.world(), replica) {
            // Each of these timers is running, so none is refused.
            let _ = run.give(Span::ZERO, &timer, None);
        }
        let is_open =
            |run: &Timeline| cluster::leader(run).is_none() && !run.world().flights().is_empty();
        while is_open(&run) && run.len() < MOST_STEPS && run.step().is_ok() {}
        self.show_paused(cx, run);
    }

    fn show_paused(&mut self, cx: &mut PageCx, run: Timeline) {
        self.stop();
        self.playback.streams = false;
        self.playback.is_paused = true;
        self.revise(cx, (run, Vec::new()));
        self.run_mut(cx).guide.task = None;
        self.run_mut(cx).draft = None;
        self.close_menu();
        self.show_whole_run(true);
    }
}

/// Lists the votes and refusals so far for the candidate that was last answered, in its latest election.
pub fn latest_votes(run: &Timeline) -> Vec<&Event> {
    let events = run.index().events_between(1, run.position()).iter().map(|(_, event)| event);
    let is_answer = |event: &&Event| [&VOTES, &DENIES].contains(&event.verb);
    let election = |event: &Event| (event.number("node"), event.number("term"));
    let last = events.clone().rfind(|event| is_answer(event) || *event.verb == STANDS);
    let mut votes: Vec<&Event> = Vec::new();
    for vote in events.filter(is_answer).filter(|vote| Some(election(vote)) == last.map(election)) {
        // A replica may be asked twice, as in a pre-vote. Its last answer counts.
        votes.retain(|earlier| earlier.node != vote.node);
        votes.insert(votes.partition_point(|other| other.node < vote.node), vote);
    }
    votes
}
