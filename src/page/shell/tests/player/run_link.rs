//! A run's link shows what its sender saw.

use faultline_engine::words::Lang;
use faultline_engine::{Instruction, RunFault};
use faultline_kernel::{Action, NodeId};
use faultline_player::base::message::PageMessage;
use faultline_player::base::notice::Notice;
use faultline_player::player::run::Run;
use faultline_player::player::run_link::RunLink;
use faultline_player::player::{PlayerMessage, scripts};
use faultline_player::questions::fixes::FixesMessage;
use faultline_player::widgets::written;

use crate::page::sections::playground::draft::DraftMessage;
use crate::page::shell::state::State;
use crate::page::shell::view::app::{App, AppProps};

fn at(fragment: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(fragment.into()));
    page
}

fn link(run: &Run) -> String {
    RunLink::of(run).fragment(None).unwrap()
}

/// Opens the link to `run` in another browser.
pub(crate) fn received(run: &Run) -> State {
    at(&link(run))
}

pub(crate) fn shows(page: &State, words: &str) -> bool {
    written::<App>(AppProps { state: page.clone(), size: (0, 0) }).contains(words)
}

fn step(page: &State) -> usize {
    page.run().look().position()
}

#[test]
fn a_rewound_run_arrives_at_its_step_and_with_its_fault() {
    let mut sender = at("playground/lock/redis/draft");
    sender.send(DraftMessage::Expose(0));
    for message in [PlayerMessage::ToStart, PlayerMessage::Seek(3), PlayerMessage::ToEnd] {
        sender.send(message);
        let mut receiver = received(sender.run());
        assert_eq!(
            (step(&receiver), &receiver.cx.notice()),
            (step(&sender), &Some(Notice::Opened))
        );
        receiver.send(PlayerMessage::Seek(usize::MAX));
        assert!(shows(&receiver, "Order 42 charged twice"));
    }
}

#[test]
fn a_draft_arrives_as_a_draft_with_its_mistakes_to_find() {
    let sender = at("playground/lock/redis/draft");
    let link = link(sender.run());
    for link in [link.replace('/', "%2F"), link] {
        let receiver = at(&link);
        assert_eq!((receiver.route(), step(&receiver)), (sender.route(), step(&sender)));
        assert!(shows(&receiver, "Hint") && receiver.title().ends_with("First draft"));
    }
}

#[test]
fn a_link_to_a_broken_or_fixed_draft_leaves_the_receivers_progress_alone() {
    let mut sender = at("playground/lock/redis/draft");
    sender.send(DraftMessage::Expose(0));
    sender.send(PlayerMessage::ToEnd);
    let broken = sender.run().clone();
    sender.send(PageMessage::AskWhy(String::new()));
    sender.send(FixesMessage::Apply(0));
    assert!(sender.run().look().setup() != broken.look().setup());
    for run in [&broken, sender.run()] {
        let mut receiver = received(run);
        receiver.send(PlayerMessage::Back);
        receiver.send(PlayerMessage::ToEnd);
        assert!(receiver.run().draft.is_some());
        assert!(
            crate::page::sections::progress::saved::SavedProgress::of(&receiver.cx)
                .coursework
                .is_empty()
        );
    }
}

#[test]
fn a_link_that_has_lost_half_of_its_suffix_opens_and_says_so() {
    let link = link(at("playground/lock/redis/draft").run());
    let receiver = at(&link[..link.len() - 3]);
    assert!(shows(&receiver, "end of the link is missing"));
    assert_eq!(receiver.route().to_string(), "playground/lock/redis");
}

#[test]
fn a_script_keeps_its_comments_until_a_fault_is_added() {
    let script = "# Ours\nrun lock/none\nat 0s submit order 42\nplay 4 steps\n";
    let mut sender = at("playground");
    sender.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, script).unwrap().0)));
    sender.send(PlayerMessage::Seek(2));
    let receiver = received(sender.run());
    assert_eq!((step(&receiver), &*receiver.run().script().unwrap().source), (2, script));

    sender.send(PlayerMessage::Seek(4));
    sender.send(PlayerMessage::Give(vec![Instruction::Do(Action::Pause(NodeId(1)))], None));
    sender.send(PlayerMessage::Seek(4));
    let mut receiver = received(sender.run());
    assert_eq!(step(&receiver), 4);
    receiver.send(PlayerMessage::Seek(usize::MAX));
    assert_eq!(RunFault::all(&receiver.run().look()).len(), 1);
}
