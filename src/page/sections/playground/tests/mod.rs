//! Tests of free play, driven by the same messages that the page sends.

mod breaking;
mod challenges;
mod cluster;
mod cured;
mod customers;
#[cfg(not(target_arch = "wasm32"))]
mod lengths;
mod suggestions;
mod verdicts;

use faultline_arenas::ledger::{Law, Settlement};
use faultline_arenas::program::recipes;
use faultline_engine::explain::cures;
use faultline_engine::run::partition::Partition;
use faultline_engine::run::turns::has_turn;
use faultline_engine::words::{Lang, narrate};
use faultline_engine::{Instruction, Timeline, catalog};
use faultline_kernel::{Action, NodeId, Span};
use faultline_lessons::mistakes::weaknesses::harm_prevented;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::route::{find_protocol, protocol_id};
use faultline_player::base::section::Editor;
use faultline_player::player::PlayerMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::free_play::requests::RequestButton;
use faultline_player::player::free_play::tasks::{Task, tasks};
use faultline_player::player::free_play::{Guide, course, opening, stories};
use faultline_player::player::run::Run;
use faultline_tiers::sweep;

use crate::page::sections::code::CodeMessage;
use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::state::State;

struct Page(State);

impl Page {
    fn of(id: &str) -> Page {
        let mut state = State::new(Lang::En, true);
        state.send(FreePlayMessage::OpenProtocol(id.into()));
        Page(state)
    }

    fn play(&mut self, message: FreePlayMessage) {
        self.0.send(message);
    }

    fn run(&self) -> std::cell::Ref<'_, Timeline> {
        self.0.run().look()
    }

    fn run_mut(&mut self) -> &mut Run {
        let (player, cx) = self.0.player_mut();
        player.run_mut(cx)
    }

    fn node(&self, name: &str) -> NodeId {
        NodeId(self.run().world().names().iter().position(|it| it == name).unwrap() as u8)
    }

    fn give(&mut self, action: Action, lasts: Option<Span>) {
        self.0.send(PlayerMessage::Give(vec![Instruction::Do(action)], lasts));
    }

    fn cut_off(&mut self, node: NodeId) {
        let wall = Partition::around(node, &self.run().world().machines());
        self.0.send(PlayerMessage::Give(
            wall.cuts().map(|(from, to)| Instruction::Do(Action::Cut(from, to))).collect(),
            None,
        ));
    }

    fn press(&mut self, label: &str) {
        let buttons = RequestButton::all(self.run().setup());
        let nth = buttons.iter().position(|it| narrate::phrase(Lang::En, &it.label) == label);
        self.play(FreePlayMessage::Request(
            nth.unwrap_or_else(|| panic!("no {label} in {buttons:?}")),
        ));
    }

    fn faults(&self) -> Vec<String> {
        let own = course(&self.run()).1.into_iter().filter(|it| !it.is_routine());
        own.map(|it| narrate::interference(Lang::En, &self.run(), &it)).collect()
    }

    fn charges(&self) -> u32 {
        self.run().world().books().payments.iter().map(|it| it.times()).sum()
    }

    /// Switches off the cure that the page offers to switch off, and returns the changed settings as text.
    fn risk(&mut self) -> String {
        let setup = self.run().setup().clone();
        let harms = cures::avoided_mistakes(&setup)
            .into_iter()
            .filter_map(|it| harm_prevented(&self.run(), it));
        let mistakes =
            harms.min_by_key(|it| it.rank(&setup)).expect("a cure that matters").mistakes;
        let said = mistakes.iter().map(ToString::to_string).collect();
        self.play(FreePlayMessage::Risk(mistakes));
        said
    }

    /// Performs a task, and stops right after its last fault.
    fn do_task(&mut self, nth: usize) {
        let task = self.0.run().tasks().remove(nth);
        let still = std::mem::take(&mut self.0.cx.window.reduces_motion);
        self.play(FreePlayMessage::Approach(nth));
        self.0.cx.window.reduces_motion = still;
        let last = self.run().len();
        self.0.send(PlayerMessage::Seek(last));
        assert!(task.is_done(&self.run()), "{}: {}", self.run().setup().entry.id, task.id());
    }

    /// Goes to the step at which a task's first fault is due, without making it.
    fn go_to_moment(&mut self, nth: usize) {
        let task = self.0.run().tasks().remove(nth);
        if let Some(attack) = task.attack() {
            let (player, cx) = self.0.player_mut();
            player.begin_with(cx, attack.opening.clone(), Guide::default());
        }
        let moment = task.moment(&self.run()).unwrap();
        self.0.send(PlayerMessage::GoToStep(moment));
    }

    /// Opens the Redis lock, pauses the holder for 40 s, and plays to the end.
    fn paused() -> Page {
        let mut page = Page::of("lock/redis");
        page.go_to_moment(2);
        page.give(Action::Pause(page.node("worker-a")), Some(Span::s(40)));
        page.0.send(PlayerMessage::ToEnd);
        page
    }
}

#[test]
fn every_protocol_opens_with_a_request_under_way_and_three_things_to_try() {
    for entry in catalog::all() {
        let run = opening(entry);
        if run.world().interleaves() {
            assert!([0, 1].iter().all(|app| has_turn(run.world(), NodeId(*app))), "{}", entry.id);
        } else if entry.id == "raft" {
            // Raft's story begins with the election, and the deposit follows.
            assert_eq!((run.position(), run.rules().len()), (0, 1));
        } else {
            // A scheduled job waits for its time.
            let is_sent = !run.world().flights().is_empty() || entry.id == "scheduled";
            assert_eq!((run.position(), is_sent), (1, true), "{}", entry.id);
        }
        let tries =
            tasks(&run, &Guide::default()).into_iter().filter(|task| task.attack().is_none());
        assert_eq!(tries.count(), 3, "{}", entry.id);
    }
}

#[test]
fn every_suggestion_does_what_it_promises_in_both_languages() {
    for entry in catalog::all() {
        assert!(
            stories::suggestions(entry).next().is_some(),
            "{} has no suggestion",
            protocol_id(entry)
        );
    }
    for entry in sweep(catalog::all()) {
        for (nth, script) in stories::suggestions(entry).enumerate() {
            let mut page = Page::of(&protocol_id(entry));
            page.do_task(nth);
            let mut run = page.run().clone();
            while !script.unmet(&run).is_empty() {
                assert!(
                    run.step().is_ok() && run.len() < 1_000,
                    "{}: {:?}",
                    entry.id,
                    script.unmet(&run)
                );
            }
            assert!(
                !script.expectations.is_empty() && !script.task.text[0].translated.is_empty(),
                "{}",
                entry.id
            );
        }
    }
}

#[test]
fn a_session_names_one_thing_to_try_by_its_id_or_its_english_text() {
    for playground in faultline_arenas::PLAYGROUNDS {
        for name in playground.tries.iter().flat_map(|to_try| [to_try.id, to_try.text.en]) {
            let guide = Guide { task: Some(name.into()), ..Guide::default() };
            let all = playground.tries.iter().map(Task::Try);
            assert_eq!(all.filter(|task| guide.follows(task)).count(), 1, "{name}");
        }
    }
}

#[test]
fn each_thing_to_try_ticks_itself_off() {
    for entry in sweep(catalog::all()) {
        for (nth, task) in tasks(&opening(entry), &Guide::default()).iter().enumerate() {
            let mut page = Page::of(&protocol_id(entry));
            assert!(task.attack().is_some() || !task.is_done(&page.run()));
            page.do_task(nth);
        }
    }
}

#[test]
fn a_workload_that_grows_leaves_the_past_as_it_was() {
    let history = |page: &Page, last| {
        let (run, names) = (page.run(), page.run().world().names());
        let step = |step| {
            (run.index().time(step), run.index().node(step).map(|it| names[it.index()].clone()))
        };
        (1..=last).map(step).collect::<Vec<_>>()
    };
    for entry in sweep(catalog::all()) {
        let mut page = Page::of(&protocol_id(entry));
        page.0.send(PlayerMessage::Step);
        page.0.send(PlayerMessage::Step);
        for _ in 0..3 {
            let here = page.run().position();
            let before = history(&page, here);
            page.play(FreePlayMessage::Request(0));
            assert_eq!(
                (history(&page, here), &page.0.cx.notice()),
                (before, &None),
                "{}",
                entry.id
            );
        }
    }
}

#[test]
fn a_pause_does_no_harm_until_fencing_is_switched_off() {
    let mut page = Page::paused();
    assert_eq!((page.charges(), page.faults()), (1, vec!["pause worker-a".to_owned()]));
    assert_eq!(page.risk(), "fencing off");
    assert_eq!(page.charges(), 2);
}

#[test]
fn a_fault_is_changed_removed_and_brought_back() {
    let mut page = Page::paused();
    page.risk();
    page.play(FreePlayMessage::FaultLasts(1, Some(Span::s(5))));
    assert_eq!(page.charges(), 1, "the pause is shorter than the lease");
    page.play(FreePlayMessage::Undo);
    assert_eq!(page.charges(), 2);
    page.play(FreePlayMessage::RemoveFault(1));
    assert_eq!((page.charges(), page.faults()), (1, vec![]));
    page.play(FreePlayMessage::Undo);
    page.play(FreePlayMessage::BeginAgain);
    assert_eq!((page.run().position(), page.faults(), page.0.cx.runs.count()), (1, vec![], 2));
    assert_eq!(page.run().setup().settings.changed().len(), 1, "fencing stays off");
}

#[test]
fn a_pause_follows_the_grant_of_any_other_lock() {
    for lock in ["redlock", "zookeeper-sequential", "etcd"] {
        let mut page = Page::paused();
        page.risk();
        page.0.send(FreePlayMessage::Protocol(format!("lock/{lock}")));
        page.0.send(PlayerMessage::ToEnd);
        page.0.send(PlayerMessage::ToEnd);
        assert_eq!((page.charges(), &page.0.cx.notice()), (2, &None), "{lock}");
    }
}

#[test]
fn a_lost_message_stays_the_same_one_when_an_earlier_fault_goes() {
    let mut page = Page::of("commit/two-phase");
    let request = page.run().world().flights()[0].at;
    page.give(Action::Delay(request, Span::s(1)), None);
    page.go_to_moment(1);
    let vote =
        page.run().world().flights().into_iter().find(|it| it.text.starts_with("YES")).unwrap().at;
    page.give(Action::Drop(vote), None);
    let lost = page.faults().remove(1);
    page.play(FreePlayMessage::RemoveFault(1));
    assert_eq!((page.faults(), &page.0.cx.notice()), (vec![lost], &None));
}

#[test]
fn one_balance_is_spent_twice() {
    let mut page = Page::of("cache/cached-decision");
    page.0.send(PlayerMessage::ToEnd);
    assert!(page.run().broken().is_empty(), "the database decides");
    page.do_task(0);
    page.0.send(PlayerMessage::ToEnd);
    assert!(page.run().index().broken_at(Law::NO_ACCOUNT_IS_OVERDRAWN).is_some());
}

#[test]
fn only_the_majority_takes_a_deposit() {
    let mut page = Page::of("agree/raft");
    page.go_to_moment(0);
    page.cut_off(page.node("replica-a"));
    let walled = page.run().position();
    page.0.send(PlayerMessage::Back);
    assert_eq!(page.run().position(), walled - 4, "a wall is one step");
    page.0.send(PlayerMessage::Step);
    page.deposit_at("replica-b");
    page.deposit_at("replica-a");
    assert_eq!(
        page.faults(),
        ["partition replica-a | replica-b, replica-c", "request: a deposit", "request: a deposit"]
    );
    for _ in 0..400 {
        page.0.send(PlayerMessage::Step);
    }
    let (books, alone) = (page.run().world().books(), page.node("replica-a"));
    assert_eq!(
        books.payments.iter().filter(|it| it.settlement == Settlement::Acknowledged).count(),
        3
    );
    assert!(
        books
            .payments
            .iter()
            .flat_map(|it| it.booked(faultline_arenas::ledger::Booked::Done))
            .all(|it| it.at != alone)
    );
}

#[test]
fn the_address_names_the_lesson_or_protocol_and_leads_back_to_it() {
    let mut page = Page(State::new(Lang::En, true));
    let mut seen = vec![page.0.route()];
    for message in [
        AnyMessage::from(LessonMessage::Open("the-herd")),
        LessonMessage::Turn { onward: true }.into(),
        FreePlayMessage::OpenProtocol("agree/raft".into()).into(),
    ] {
        page.0.send(message);
        seen.push(page.0.route());
    }
    let fragments: Vec<_> =
        seen.iter().map(|route| route.clone().without_part().in_bar()).collect();
    assert_eq!(fragments, ["", "learn/the-herd", "learn/the-herd", "playground/agree/raft"]);
    assert_eq!(page.0.title(), "Raft");
    page.cut_off(NodeId(1));
    for address in seen.iter().rev().chain(&seen) {
        page.0.send(PageMessage::Follow(address.in_bar()));
        assert_eq!(page.0.route(), *address);
    }
    assert_eq!(page.faults().len(), 1, "the run is as it was left");
}

#[test]
fn money_is_lost_only_once_its_credit_is() {
    let crashed = || {
        let mut page = Page::of("commit/debit-credit");
        (0..3).for_each(|_| page.0.send(PlayerMessage::Step));
        page.give(Action::Crash { node: page.node("transfers"), keep: 0 }, None);
        page
    };
    let is_lost = |page: &Page| page.run().index().broken_at(Law::MONEY_IS_CONSERVED).is_some();
    let mut page = crashed();
    page.0.send(PlayerMessage::ToEnd);
    assert_eq!((page.charges(), is_lost(&page)), (1, false));
    let mut page = crashed();
    let credit = page.run().world().flights()[0].at;
    page.give(Action::Drop(credit), None);
    assert!(is_lost(&page));
}

#[test]
fn a_service_that_is_cut_off_may_ask_for_ever() {
    let mut page = Page::of("commit/two-phase");
    (0..3).for_each(|_| page.0.send(PlayerMessage::Step));
    page.cut_off(page.node("transfers"));
    let setup = page.run().setup().under(find_protocol("commit/card").unwrap());
    for mistakes in cures::avoided_mistakes(&setup) {
        let stops_asking = mistakes.iter().any(|mistake| mistake.name == "on-timeout");
        let harm = cures::harm_under(&page.run(), &setup, mistakes);
        assert_eq!(harm.is_some_and(|harm| !harm.law.is_of_the_end), stops_asking);
    }
}

#[test]
fn an_example_keeps_the_program_that_was_typed() {
    let mut page = Page::of("lock/redis");
    page.0.send(CodeMessage::Write(Editor::Python, Some("mine".into())));
    recipes::ALL.iter().for_each(|it| page.0.send(CodeMessage::Example(Editor::Python, it.text)));
    page.0.send(CodeMessage::TakeSpare(Editor::Python, 0));
    assert_eq!(
        (page.0.typed_in(Editor::Python), page.0.texts().len()),
        (Some("mine"), 1),
        "no spare text is left"
    );
}
