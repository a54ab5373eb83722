//! Tests of a live cluster: each effect must appear without a further press.

use faultline_arenas::card::{Cell, Item};
use faultline_arenas::ledger::Cents;
use faultline_engine::Script;
use faultline_pictures::stage::{GridDrawing, Layout, StageNeeds, StageState};
use faultline_player::player::free_play::cluster::{self, Quorum};
use faultline_player::player::scripts;

use super::*;

impl Page {
    /// Opens a protocol with `replicas` replicas and with animation enabled.
    fn live(id: &str, replicas: u64) -> Page {
        let mut page = Page(State::new(Lang::En, false));
        page.0.send(PageMessage::Follow(format!("playground/agree/{id}")));
        assert!(page.0.player().is_playing(), "it begins by itself");
        page.0.send(FreePlayMessage::Resize(replicas));
        page
    }

    fn five_with_a_leader() -> Page {
        let mut page = Page::live("raft", 5);
        page.within(30, |page| page.logs().iter().all(|log| log == "-1 d1"));
        page
    }

    /// Plays until `is_so` holds. Panics after `seconds` of viewing time.
    #[track_caller]
    fn within(&mut self, seconds: u32, is_so: impl Fn(&Page) -> bool) {
        let mut watched = 0;
        while !is_so(self) {
            assert!(
                self.0.player().is_playing() && watched < 1_000 * seconds,
                "{watched} ms: {:?}",
                self.logs()
            );
            watched += self.0.player().pause_ms(&self.0.cx);
            self.0.send(PlayerMessage::Tick);
        }
    }

    /// Formats each replica's log. An entry is `d` for a deposit or else `-`, then its term, then
    /// `?` if it is uncommitted.
    fn logs(&self) -> Vec<String> {
        let cell = |Cell { term, is_payment, is_committed, .. }: &Cell| {
            let (kind, doubt) =
                (if *is_payment { "d" } else { "-" }, if *is_committed { "" } else { "?" });
            format!("{kind}{}{doubt}", term.map_or(0, |(_, term)| term))
        };
        let log = |node| match &self.run().world().card(node).unwrap().disk[0] {
            Item::Log(cells) => cells.iter().map(cell).collect::<Vec<_>>().join(" "),
            other => panic!("{other:?}"),
        };
        cluster::replicas(self.run().world()).into_iter().map(log).collect()
    }

    fn says(&self) -> [String; 2] {
        let run = self.run();
        let quorum = Quorum::of(&run).unwrap();
        [quorum.count(), quorum.state().unwrap()].map(|said| narrate::phrase(Lang::En, &said))
    }

    fn crash(&mut self, name: &str) {
        self.give(Action::Crash { node: self.node(name), keep: 0 }, None);
    }

    pub(super) fn deposit_at(&mut self, name: &str) {
        self.0.send(FreePlayMessage::DepositAt(self.node(name)));
    }

    fn grid(&self) -> String {
        let mut needs = StageNeeds::of(&self.run(), Lang::En);
        let moment = StageState::of(&self.run(), &mut needs);
        GridDrawing::of(&needs, &Layout::of(&needs.cast, (1000.0, 600.0)), &moment).unwrap().spoken
    }
}

#[test]
fn five_replicas_elect_a_leader_and_its_heartbeats_go_on() {
    let mut page = Page::live("raft", 5);
    assert!(page.says()[1].starts_with("No leader"));
    page.within(5, |page| cluster::leader(&page.run()).is_some());
    let said =
        ["5 of 5 can talk: a majority", "replica-a leads. An entry commits once 3 of 5 have it."];
    assert_eq!(page.says(), said);
    page.within(120, |page| page.run().now() > Span::s(5));
    assert!(page.0.player().is_playing() && page.0.cx.notice().is_none());
}

#[test]
fn a_leader_that_was_away_has_its_log_repaired() {
    let mut page = Page::five_with_a_leader();
    page.press("Deposit");
    page.within(10, |page| page.logs().iter().all(|log| log == "-1 d1 d1"));
    page.crash("replica-a");
    page.press("Deposit");
    page.within(30, |page| page.logs()[1..].iter().all(|log| log == "-1 d1 d1 -2 d2"));
    assert_eq!(page.logs()[0], "-1? d1? d1?");
    page.give(Action::Restart(page.node("replica-a")), None);
    page.within(15, |page| page.logs()[0] == "-1 d1 d1 -2 d2");
    assert!(page.says()[1].starts_with("replica-a is back, and replica-"));
    assert_eq!(page.run().branches().len(), 1);
}

#[test]
fn with_three_of_five_stopped_nothing_commits_until_one_is_back() {
    let mut page = Page::five_with_a_leader();
    ["replica-c", "replica-d", "replica-e"].into_iter().for_each(|name| page.crash(name));
    page.press("Deposit");
    let later = page.run().now() + Span::ms(400);
    page.within(15, |page| page.run().now() > later);
    assert_eq!(page.logs()[..2], ["-1 d1 d1?", "-1 d1 d1?"]);
    let why = "It takes 3 of 5 to elect a leader or to commit. Nothing commits now.";
    assert_eq!(page.says(), ["2 of 5 can talk: no majority", why]);
    page.give(Action::Restart(page.node("replica-c")), None);
    page.within(15, |page| page.logs()[0].starts_with("-1 d1 d1") && !page.logs()[0].contains('?'));
}

#[test]
fn the_entries_of_a_leader_among_the_two_are_overwritten() {
    let mut page = Page::five_with_a_leader();
    let wall = cluster::split(&page.run());
    page.0.send(PlayerMessage::Give(wall.clone(), None));
    page.deposit_at("replica-a");
    page.within(20, |page| cluster::leader(&page.run()) != Some(page.node("replica-a")));
    page.deposit_at("replica-d");
    page.within(15, |page| {
        page.logs()[3].starts_with("-1 d1 -2 d2") && !page.logs()[3].contains('?')
    });
    assert!(page.logs()[0].starts_with("-1 d1 d1?"));
    let [count, state] = page.says();
    assert_eq!(count, "3 of 5 can talk: a majority");
    assert!(
        state.starts_with("replica-a still takes deposits, but reaches only 2 of 5. Only replica-")
    );
    page.0.send(PlayerMessage::Give(wall.iter().filter_map(Instruction::inverse).collect(), None));
    page.within(20, |page| page.logs()[..2].iter().all(|log| log.starts_with("-1 d1 -2 d2")));
    assert!(page.says()[1].contains("entries that never committed are overwritten"));
    assert_eq!(page.grid().matches("deposit 2, overwritten").count(), 2, "{}", page.grid());
    assert!(page.run().index().breaks().is_empty());
}

#[test]
fn a_replica_that_is_told_to_time_out_stands_first() {
    for id in ["raft", "multi-paxos"] {
        let mut page = Page::live(id, 5);
        let last = page.node("replica-e");
        let timers = cluster::time_out(page.run().world(), last);
        page.0.send(PlayerMessage::Give(timers, None));
        page.within(5, |page| cluster::leader(&page.run()).is_some());
        assert_eq!(cluster::leader(&page.run()), Some(last), "{id}");
    }
}

#[test]
fn a_follower_that_times_out_under_a_working_leader_is_told_to_get_no_pre_votes() {
    let mut page = Page::five_with_a_leader();
    let timers = cluster::time_out(page.run().world(), page.node("replica-e"));
    page.0.send(PlayerMessage::Give(timers, None));
    assert!(page.says()[1].starts_with("replica-e has timed out, but gets no pre-votes"));
    page.within(15, |page| page.says()[1].starts_with("replica-a leads"));
}

#[test]
fn the_phone_keeps_up_with_steady_deposits_while_the_first_replica_is_down() {
    let mut page = Page::five_with_a_leader();
    page.crash("replica-a");
    page.0.send(FreePlayMessage::ToggleStream);
    page.within(200, |page| page.charges() == 20);
    assert!(page.run().world().books().accounts[0].balance >= Cents::whole(1_600));
}

#[test]
fn a_fault_in_the_past_makes_a_branch_that_goes_on_and_live_returns_to_the_last_step() {
    let mut page = Page::five_with_a_leader();
    let last = page.run().len();
    page.0.send(PlayerMessage::Seek(20));
    page.0.send(PlayerMessage::Live);
    assert_eq!((page.run().position(), page.0.player().is_playing()), (last, true));
    page.0.send(PlayerMessage::Seek(20));
    page.crash("replica-b");
    assert_eq!((page.run().branches().len(), page.0.player().is_playing()), (2, true));
    page.0.send(PlayerMessage::TogglePlay);
    page.crash("replica-c");
    assert!(!page.0.player().is_playing(), "who has paused can make several faults at one moment");
    page.press("Deposit");
    assert!(page.0.player().is_playing(), "a request starts it");
}

#[test]
#[ignore = "thorough"]
fn steady_deposits_stop_at_their_limit_and_their_script_plays_the_same_run() {
    for id in ["raft", "multi-paxos"] {
        let mut page = Page::live(id, 3);
        page.0.send(FreePlayMessage::ToggleStream);
        page.within(1_800, |page| !page.0.player().streams());
        page.within(30, |page| !page.run().is_unsettled());
        assert_eq!((page.charges(), page.run().index().breaks().len()), (241, 0), "{id}");
        assert_eq!(page.note(), Err("Limit: 241 per run".into()));
        let script = scripts::whole(&page.run());
        let more = Script::parse(&(script + "\nsubmit deposit at replica-b")).unwrap().play();
        assert_eq!(more.timeline.fingerprint(), page.run().fingerprint());
        assert!(more.error.unwrap().to_string().contains("limit of further requests"));
    }
}
