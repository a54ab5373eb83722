//! Tests of See as: its steps, its address, the way back from another run, and its place in lessons.

use faultline_engine::words::Lang;
use faultline_kernel::NodeId;
use faultline_lab::alike::{AlikeReport, Caption, OtherRun};
use faultline_lab::message::{FromWorker, Topic};
use faultline_player::base::message::PageMessage;
use faultline_player::player::PlayerMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::panel::Panel;
use faultline_player::player::see_as::{SeeAs, SeeAsMessage, asked_see_as};

use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::state::State;
use crate::page::shell::tests::player::run_link::shows;

const BANK_NORTH: NodeId = NodeId(2);
const OTHER: &str = "run commit/two-phase\nat 0s submit transfer 7\n\
    when bank-south promises crash transfers\nplay 12 steps";

fn at(fragment: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(fragment.into()));
    page
}

fn step(page: &State) -> usize {
    page.run().look().position()
}

fn seen_as_bank(fragment: &str) -> State {
    let mut page = at(fragment);
    page.send(SeeAsMessage::Open(BANK_NORTH));
    page
}

/// Answers the latest request with one other run.
fn answer(page: &mut State) {
    let number = page.player().panel::<SeeAs>().unwrap().job().unwrap().number;
    let other = OtherRun { caption: Caption::default(), script: OTHER.into(), step: 7 };
    let report =
        AlikeReport { topic: Topic::Alike, number, others: vec![other], ..Default::default() };
    let (player, cx) = page.player_mut();
    player.receive(cx, Some(&FromWorker::Alike(report)));
}

#[test]
fn the_arrows_visit_the_machines_own_steps_and_the_last_answer_stays_meanwhile() {
    let mut page = seen_as_bank("playground/commit/two-phase");
    page.send(PlayerMessage::Step);
    let prepared = step(&page);
    answer(&mut page);
    assert!(shows(&page, "bank-north cannot tell these runs apart.") && shows(&page, "PREPARE"));
    page.send(PlayerMessage::Step);
    assert!(step(&page) > prepared + 1);
    assert_eq!(page.run().look().index().node(step(&page)), Some(BANK_NORTH));
    let see_as = asked_see_as(page.player()).unwrap();
    assert!(see_as.is_waiting() && see_as.answer.step == prepared);
    page.send(PlayerMessage::Back);
    page.send(PageMessage::Escape);
    assert!(asked_see_as(page.player()).is_none() && step(&page) == prepared);
}

#[test]
fn its_address_opens_it_in_another_browser() {
    let mut sender = seen_as_bank("playground/commit/two-phase/draft");
    sender.send(PlayerMessage::Step);
    let receiver = at(&sender.picture_address().unwrap());
    assert_eq!(asked_see_as(receiver.player()).unwrap().node, BANK_NORTH);
    assert_eq!((receiver.route(), step(&receiver)), (sender.route(), step(&sender)));
}

#[test]
fn back_and_undo_return_from_another_run_with_nothing_lost() {
    let lesson = "learn/in-doubt-for-ever";
    for home in ["playground/commit/two-phase", "playground/commit/two-phase/draft", lesson] {
        for goes_back in [true, false] {
            let mut page = seen_as_bank(home);
            page.send(PlayerMessage::Step);
            answer(&mut page);
            let (address, runs) = (page.picture_address().unwrap(), page.cx.runs.count());
            page.send(SeeAsMessage::OpenRun(0));
            assert!(asked_see_as(page.player()).is_none() && step(&page) == 7);
            match goes_back {
                true => page.send(PageMessage::Follow(address.clone())),
                false => page.send(FreePlayMessage::Undo),
            }
            assert_eq!(
                (page.picture_address(), page.cx.runs.count()),
                (Some(address), runs),
                "{home}"
            );
        }
    }
}

#[test]
fn a_lesson_shows_the_runs_that_look_alike_only_after_its_question() {
    let mut page = at("learn/how-two-phase-commit-works/in-doubt");
    page.send(LessonMessage::Turn { onward: true });
    assert!(shows(&page, "What bank-north has seen"));
    assert_eq!(page.cx.jobs.request(Topic::Alike), None);
    page.send(LessonMessage::Predict(0));
    answer(&mut page);
    assert!(shows(&page, "bank-north cannot tell these runs apart."));
    page.send(SeeAsMessage::Close);
    assert!(!shows(&page, "cannot tell these runs apart"));
}

#[test]
fn a_machines_menu_gives_no_answer_away_before_a_question() {
    let page = seen_as_bank("learn/in-doubt-for-ever/votes");
    assert!(shows(&page, "come after the lesson’s questions"));
    assert_eq!(page.cx.jobs.request(Topic::Alike), None);
}

#[test]
fn why_leads_to_it_and_at_the_runs_end_it_does_not_ask_to_step_on() {
    let mut page = at("playground/commit/two-phase");
    page.send(FreePlayMessage::Approach(0));
    page.send(PageMessage::AskWhy(String::new()));
    assert!(shows(&page, "see-as-ways"));
    page.send(SeeAsMessage::Open(BANK_NORTH));
    assert!(asked_see_as(page.player()).is_some() && !shows(&page, "why-head"));

    let mut page = seen_as_bank("playground/commit/two-phase");
    for (message, words) in
        [(PlayerMessage::Step, "Step on"), (PlayerMessage::ToEnd, "Nothing more reaches it")]
    {
        page.send(message);
        answer(&mut page);
        assert!(shows(&page, words), "{words}");
    }
}
