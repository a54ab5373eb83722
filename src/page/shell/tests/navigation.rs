//! Going between the sections: by the bar, by Back and Forward, and across a reload.

use faultline_engine::words::Lang;
use faultline_engine::{Instruction, catalog};
use faultline_kernel::{Action, NodeId};
use faultline_lab::Command;
use faultline_lessons::LESSONS;
use faultline_player::base::message::PageMessage;
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::PlayerMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::inspect::InspectTab;
use faultline_player::questions::sheet::panel::{JobPanel, SheetMessage};
use faultline_player::questions::weak_spots::{ShownMap, SpotsMessage};
use proptest::prelude::*;

use crate::page::sections::UNKNOWN;
use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::saved;
use crate::page::shell::state::State;

fn at(fragment: &str) -> State {
    let mut page = State::new(Lang::En, true);
    follow(&mut page, fragment);
    page
}

fn follow(page: &mut State, fragment: &str) {
    page.send(PageMessage::Follow(fragment.into()));
}

/// Presses a section in the bar.
fn press(page: &mut State, section: Section) {
    let way = page.ways().into_iter().find(|way| way.section() == section).unwrap();
    page.send(PageMessage::Go(way));
}

fn reloaded(page: &State) -> State {
    saved::restore(&saved::save(page), State::new(Lang::En, true)).unwrap()
}

fn inspected(page: &State) -> Option<InspectTab> {
    page.player().inspected(&page.cx)
}

fn to_question(page: &mut State) {
    while !page.run_screen().is_asking(&page.cx) {
        page.send(LessonMessage::Turn { onward: true });
    }
}

#[test]
fn every_route_is_read_as_it_is_printed() {
    let editors = [Editor::Sql, Editor::Python, Editor::Script].map(Section::Code);
    for section in [Section::Learn, Section::Playground, Section::Teach].into_iter().chain(editors)
    {
        let lessons = LESSONS.iter().map(|lesson| Route::Lesson {
            section,
            id: lesson.id.into(),
            part: lesson.part_name(2),
        });
        let runs = catalog::all().map(|entry| Route::Run(section, entry));
        for route in lessons.chain(runs).chain([Route::Home(section)]) {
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
        (page.route(), page.cx.notice()),
        (Route::Home(Section::Learn), Some(Notice::Link(UNKNOWN.en.into())))
    );
}

proptest! {
    #[test]
    fn no_address_makes_its_reader_panic(fragment in "(learn|code|teach|sql|agree|raft|lesson-|play-|the-herd|-9|/|%2F|\\PC){0,6}") {
        if let Some(route) = Route::parse(&fragment) {
            prop_assert_eq!(Route::parse(&route.to_string()).map(|again| again.section()), Some(route.section()));
        }
    }
}

#[test]
fn the_bar_leads_to_a_section_as_it_was_left_and_then_to_its_home() {
    let mut page = at("learn/double-spend");
    to_question(&mut page);
    let question = page.route();
    follow(&mut page, "playground/agree/raft");
    let unharmed = page.run().look().fingerprint();
    page.send(PlayerMessage::Give(
        vec![Instruction::Do(Action::Crash { node: NodeId(1), keep: 0 })],
        None,
    ));
    let crashed = page.run().look().fingerprint();
    follow(&mut page, "teach/the-herd");
    follow(&mut page, "code/python");

    for mut page in [reloaded(&page), page] {
        assert_eq!(page.route(), Route::Home(Section::Code(Editor::Python)));
        press(&mut page, Section::Learn);
        assert_eq!((page.route(), page.run_screen().is_asking(&page.cx)), (question.clone(), true));
        press(&mut page, Section::Playground);
        assert_eq!(page.run().look().fingerprint(), crashed);
        page.send(FreePlayMessage::Undo);
        assert_eq!(page.run().look().fingerprint(), unharmed);
        press(&mut page, Section::Playground);
        assert_eq!(page.route(), Route::Home(Section::Playground));
    }
}

#[test]
fn back_from_another_lesson_finds_the_answer_that_was_given() {
    let bookmark = |page: &State| page.run().lesson_state().unwrap().bookmark();
    let mut page = at("learn/double-spend");
    to_question(&mut page);
    page.send(LessonMessage::Predict(1));
    let (route, answered) = (page.route(), bookmark(&page));
    follow(&mut page, "learn/the-herd");
    page = reloaded(&page);
    page.send(PageMessage::Go(route));
    assert_eq!((answered.answers.len(), bookmark(&page)), (1, answered));
}

#[test]
fn a_sheet_stays_in_its_section() {
    let mut page = at("playground/lock/redis");
    page.send(SheetMessage::Ask(Command::Experiments, None));
    follow(&mut page, "");
    assert!(!page.player().has_panel::<JobPanel>());
    page.send(SheetMessage::Ask(Command::History, None));
    press(&mut page, Section::Playground);
    assert_eq!(
        (page.player().has_panel::<JobPanel>(), page.player().panel::<JobPanel>().unwrap().again()),
        (true, SheetMessage::Ask(Command::Experiments, None))
    );
}

#[test]
fn closing_a_run_shows_another_of_the_same_section() {
    let mut page = at("playground/lock/redis");
    follow(&mut page, "teach/the-herd");
    press(&mut page, Section::Playground);
    page.send(FreePlayMessage::NextSeed);
    page.send(PlayerMessage::Close(page.player().run_id(&page.cx)));
    assert_eq!(page.route().to_string(), "playground/lock/redis");
}

#[test]
fn the_playgrounds_panels_do_not_crowd_a_lesson() {
    let mut page = at("playground/lock/redis");
    page.send(PlayerMessage::Inspect(Some(InspectTab::Laws)));
    assert!(inspected(&page).is_some());
    follow(&mut page, "");
    assert!(inspected(&page).is_none() && inspected(&reloaded(&page)).is_none());
}

#[test]
fn inspect_survives_a_reload_and_escape_closes_it_after_what_lies_above() {
    let mut page = at("playground/lock/redis");
    page.send(PlayerMessage::Inspect(Some(InspectTab::Script)));
    assert_eq!(inspected(&reloaded(&page)), Some(InspectTab::Script));
    page.send(SpotsMessage::Open);
    page.send(PageMessage::Escape);
    assert!(!page.player().has_panel::<ShownMap>() && inspected(&page).is_some());
    page.send(PageMessage::Escape);
    assert_eq!(inspected(&page), None);
}

#[test]
fn every_released_link_opens_the_same_run_from_any_section() {
    let links = include_str!("../../../../tests/data/released/links.txt").lines();
    let sections = ["learn", "playground/agree/raft", "code/script", "teach"].into_iter().cycle();
    let shown = |page: &State| {
        let run = page.run().look();
        (page.route(), run.position(), run.fingerprint(), page.cx.notice())
    };
    for (line, section) in faultline_tiers::sweep(links.zip(sections)) {
        let (name, link) = line.split_once(' ').unwrap();
        let mut pasted = at(section);
        follow(&mut pasted, link);
        assert_eq!(shown(&pasted), shown(&at(link)), "{name} at {section}");
    }
}
