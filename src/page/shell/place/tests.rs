//! Going between the places: by the bar, by Back and Forward, and across a reload.

use faultline_engine::words::Lang;
use faultline_engine::{Instruction, catalog};
use faultline_kernel::Action;
use faultline_lab::Command;
use faultline_lessons::LESSONS;
use proptest::prelude::*;

use super::*;
use crate::page::player::inspect::InspectTab;
use crate::page::shell::saved;
use crate::page::state::message::Message;
use crate::page::state::{Act, LabAct, OpenRun, PlayAct};

fn at(fragment: &str) -> State {
    let mut page = State::new(Lang::En, true);
    follow(&mut page, fragment);
    page
}

fn follow(page: &mut State, fragment: &str) {
    page.act(Act::Follow(fragment.into()));
}

/// Presses a place in the bar.
fn press(page: &mut State, place: Place) {
    page.go(&page.ways().into_iter().find(|way| way.place() == place).unwrap());
}

fn reloaded(page: &State) -> State {
    saved::restore(&saved::save(page), State::new(Lang::En, true)).unwrap()
}

fn to_question(page: &mut State) {
    while !page.is_asking() {
        page.act(Act::Lesson { onward: true });
    }
}

#[test]
fn every_route_is_read_as_it_is_printed() {
    let editors = [Editor::Sql, Editor::Python, Editor::Script].map(Place::Code);
    for place in [Place::Learn, Place::Playground, Place::Teach].into_iter().chain(editors) {
        let lessons = LESSONS.iter().map(|lesson| Route::Lesson {
            place,
            id: lesson.id.into(),
            part: lesson.part_name(2),
        });
        let runs = catalog::all().map(|entry| Route::Run(place, entry));
        for route in lessons.chain(runs).chain([Route::Home(place)]) {
            let read = Route::parse(&route.to_string()).unwrap();
            assert_eq!(
                (std::mem::discriminant(&read), &read),
                (std::mem::discriminant(&route), &route)
            );
        }
    }
}

#[test]
fn an_address_may_be_released_retyped_or_encoded() {
    for fragment in ["play-agree/raft", "/Playground/Agree/Raft/", "playground%2Fagree%2fraft"] {
        assert_eq!(at(fragment).route().to_string(), "playground/agree/raft");
    }
}

#[test]
fn an_unknown_lesson_leads_to_the_map_with_a_notice() {
    let page = at("learn/the-lock-that-never-was");
    assert_eq!(
        (page.route(), page.notice),
        (Route::Home(Place::Learn), Some(Notice::Link(UNKNOWN.en.into())))
    );
}

proptest! {
    #[test]
    fn no_address_makes_its_reader_panic(fragment in "(learn|code|teach|sql|agree|raft|lesson-|play-|the-herd|-9|/|%2F|\\PC){0,6}") {
        if let Some(route) = Route::parse(&fragment) {
            prop_assert_eq!(Route::parse(&route.to_string()).map(|again| again.place()), Some(route.place()));
        }
    }
}

#[test]
fn the_bar_leads_to_a_place_as_it_was_left_and_then_to_its_home() {
    let mut page = at("learn/double-spend");
    to_question(&mut page);
    let question = page.route();
    follow(&mut page, "playground/agree/raft");
    let unharmed = page.run().look().fingerprint();
    page.act(Act::Give(vec![Instruction::Do(Action::Crash { node: NodeId(1), keep: 0 })], None));
    let crashed = page.run().look().fingerprint();
    follow(&mut page, "teach/the-herd");
    follow(&mut page, "code/python");

    for mut page in [reloaded(&page), page] {
        assert_eq!(page.route(), Route::Home(Place::Code(Editor::Python)));
        press(&mut page, Place::Learn);
        assert_eq!((page.route(), page.is_asking()), (question.clone(), true));
        press(&mut page, Place::Playground);
        assert_eq!(page.run().look().fingerprint(), crashed);
        page.act(Act::Play(PlayAct::Undo));
        assert_eq!(page.run().look().fingerprint(), unharmed);
        press(&mut page, Place::Playground);
        assert_eq!(page.route(), Route::Home(Place::Playground));
    }
}

#[test]
fn back_from_another_lesson_finds_the_answer_that_was_given() {
    let bookmark = |page: &State| page.run().lesson_state().unwrap().bookmark();
    let mut page = at("learn/double-spend");
    to_question(&mut page);
    page.act(Act::Predict(1));
    let (route, answered) = (page.route(), bookmark(&page));
    follow(&mut page, "learn/the-herd");
    page = reloaded(&page);
    page.go(&route);
    assert_eq!((answered.answers.len(), bookmark(&page)), (1, answered));
}

#[test]
fn a_sheet_stays_in_its_place() {
    let mut page = at("playground/lock/redis");
    page.act(Act::Lab(LabAct::Ask(Command::Experiments, None)));
    follow(&mut page, "");
    assert!(!page.lab.is_open());
    page.act(Act::Lab(LabAct::Ask(Command::History, None)));
    press(&mut page, Place::Playground);
    assert_eq!(
        (page.lab.is_open(), page.lab.again()),
        (true, LabAct::Ask(Command::Experiments, None))
    );
}

#[test]
fn closing_a_run_shows_another_of_the_same_place() {
    let mut page = at("playground/lock/redis");
    follow(&mut page, "teach/the-herd");
    press(&mut page, Place::Playground);
    page.act(Act::NextSeed);
    page.act(Act::CloseRun(OpenRun(page.run().clone())));
    assert_eq!(page.route().to_string(), "playground/lock/redis");
}

#[test]
fn the_playgrounds_panels_do_not_crowd_a_lesson() {
    let mut page = at("playground/lock/redis");
    page.update(Message::Inspect(Some(InspectTab::Laws)));
    assert!(page.inspected().is_some());
    follow(&mut page, "");
    assert!(page.inspected().is_none() && reloaded(&page).inspected().is_none());
}

#[test]
fn inspect_survives_a_reload_and_escape_closes_it_after_what_lies_above() {
    use crate::page::questions::weak_spots::SpotsMessage;
    let mut page = at("playground/lock/redis");
    page.update(Message::Inspect(Some(InspectTab::Script)));
    assert_eq!(reloaded(&page).inspected(), Some(InspectTab::Script));
    page.update(Message::WeakSpots(SpotsMessage::Open));
    page.act(Act::Escape);
    assert!(page.top_screen() == Layer::Player && page.inspected().is_some());
    page.act(Act::Escape);
    assert_eq!(page.inspected(), None);
}

#[test]
fn every_released_link_opens_the_same_run_from_any_place() {
    let links = include_str!("../../../../tests/data/released/links.txt").lines();
    let places = ["learn", "playground/agree/raft", "code/script", "teach"].into_iter().cycle();
    let shown = |page: &State| {
        let run = page.run().look();
        (page.route(), run.position(), run.fingerprint(), page.notice.clone())
    };
    for (line, place) in faultline_tiers::sweep(links.zip(places)) {
        let (name, link) = line.split_once(' ').unwrap();
        let mut pasted = at(place);
        follow(&mut pasted, link);
        assert_eq!(shown(&pasted), shown(&at(link)), "{name} at {place}");
    }
}
