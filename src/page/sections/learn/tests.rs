use faultline_engine::words::Lang;
use faultline_lessons::reading_paths::READING_PATHS;
use faultline_lessons::{AS_PUBLISHED, chapters};
use faultline_player::base::message::PageMessage;
use faultline_player::base::route::{FIRST_LESSON, Route};
use faultline_player::base::section::{Editor, Section};
use faultline_player::encoding::decode;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_tiers::by_tier;
use rand::RngExt;
use rand_pcg::Pcg32;

use super::LearnMessage;
use super::stops::Stop;
use crate::page::sections::code::CodeMessage;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::progress::file::{Added, FileError};
use crate::page::shell::saved;
use crate::page::shell::saved::testing::Browser;
use crate::page::shell::state::State;

fn newcomer() -> State {
    State::new(Lang::En, true)
}

/// Ticks a lesson, and returns the one that "Next lesson" offers.
fn finish(state: &mut State, id: &str) -> Option<&'static str> {
    state.cx.progress.finished_lessons.push(id.into());
    state.cx.lesson_after(faultline_lessons::find(id).unwrap()).map(|next| next.id)
}

fn part(id: &str, number: usize) -> Route {
    Stop { id: id.into(), part: faultline_lessons::find(id).unwrap().part_name(number) }.route()
}

fn stop_at(state: &mut State, id: &str, number: usize) {
    state.send(PageMessage::Go(part(id, number)));
    state.send(PageMessage::Go(Route::Home(Section::Learn)));
}

fn continues(state: &State) -> Option<Route> {
    Some(state.cx.progress.way_into(state.cx.lesson_to_continue()?.id))
}

fn open(state: &mut State, file: impl Into<Vec<u8>>) -> Result<Added, FileError> {
    state.send(PageMessage::OpenProgress(decode(&file.into())));
    state.cx.progress.opened.unwrap()
}

#[test]
fn next_lesson_leads_a_newcomer_through_the_core_and_then_the_rest_each_once() {
    let mut state = newcomer();
    let way = std::iter::successors(Some(FIRST_LESSON), |id| finish(&mut state, id));
    let core = chapters::CHAPTERS
        .iter()
        .flat_map(|chapter| chapter.level(true).map(|listed| listed.id).chain([chapter.review()]));
    let map = core.chain(chapters::all().filter(|listed| !listed.is_core).map(|listed| listed.id));
    assert_eq!(
        way.skip(1).take(200).collect::<Vec<_>>(),
        map.filter(|id| *id != FIRST_LESSON).collect::<Vec<_>>()
    );
    assert_eq!(continues(&state), None);
}

#[test]
fn a_link_to_the_end_of_a_lesson_does_not_tick_it() {
    let mut state = newcomer();
    for id in chapters::all().take(3).map(|listed| listed.id) {
        stop_at(&mut state, id, faultline_lessons::find(id).unwrap().script.task.parts.len());
    }
    assert_eq!(state.cx.progress.finished_lessons, Vec::<String>::new());
}

#[test]
fn whoever_reaches_the_first_lesson_in_its_chapter_stays_there() {
    let mut state = newcomer();
    assert_eq!(finish(&mut state, "whose-lock-did-you-delete"), Some(FIRST_LESSON));
    assert_eq!(
        finish(&mut state, FIRST_LESSON),
        Some("the-lock-that-was-released-before-the-commit")
    );
}

#[test]
fn further_lessons_lead_back_to_the_core_and_recipes_to_recipes() {
    let mut state = newcomer();
    assert_eq!(finish(&mut state, "one-transaction"), Some("an-hour-ahead"));
    assert_eq!(finish(&mut state, "an-hour-ahead"), Some("the-balance-that-came-back"));
    assert_eq!(state.cx.lesson_after(&AS_PUBLISHED[0]).unwrap().id, AS_PUBLISHED[1].id);
    assert!(state.cx.lesson_after(AS_PUBLISHED.last().unwrap()).is_none());
}

#[test]
fn a_trainers_course_comes_before_the_map() {
    let mut state = newcomer();
    state.send(PageMessage::Follow("course-the-lock-that-expired.the-herd".into()));
    assert_eq!(finish(&mut state, FIRST_LESSON), Some("the-herd"));
    state.cx.progress.stops.note(Stop { id: FIRST_LESSON.into(), part: String::new() });
    assert_eq!(continues(&state), Some(Route::lesson("the-herd")));
    assert_eq!(finish(&mut state, "the-herd"), None);
}

const COURSE: &str = "course-shipped-twice.double-spend";

/// Closes the tab, and opens the course's link in a new one.
fn by_the_link(state: &State) -> State {
    let mut state = saved::restore(&saved::save(state), newcomer()).unwrap();
    state.send(PageMessage::Follow(COURSE.into()));
    state
}

/// Takes a lesson to its end, and answers every question rightly or wrongly.
fn take(state: &mut State, id: &'static str, rightly: bool) {
    state.send(LessonMessage::Open(id));
    while !state.run().is_at_end() {
        let message = if state.run_screen().is_asking(&state.cx) {
            let lesson_state = state.run().lesson_state().unwrap();
            let truths = lesson_state.right_choices(lesson_state.number() - 1);
            LessonMessage::Predict(
                (0..9).find(|choice| truths.contains(choice) == rightly).unwrap(),
            )
        } else {
            LessonMessage::Turn { onward: true }
        };
        state.send(message);
    }
}

#[test]
fn a_courses_link_goes_on_where_one_stopped_until_one_starts_over() {
    let mut state = newcomer();
    stop_at(&mut state, "double-spend", 2);
    state = by_the_link(&state);
    assert_eq!(state.route(), Route::lesson("shipped-twice"), "a new course has a beginning");
    take(&mut state, "shipped-twice", true);
    stop_at(&mut state, "double-spend", 3);
    stop_at(&mut state, "the-herd", 2);
    assert_eq!(by_the_link(&state).route(), part("double-spend", 3));
    state.send(LearnMessage::RestartCourse);
    assert_eq!(by_the_link(&state).route(), Route::lesson("shipped-twice"));
    assert!(state.cx.progress.scores.is_empty() && state.cx.progress.has_done("shipped-twice"));
    assert_eq!(state.cx.progress.way_into("the-herd"), part("the-herd", 2));
}

#[test]
fn continue_stays_on_a_reading_path_after_starting_over_and_after_a_look_at_another_lesson() {
    let (mut state, path) = (newcomer(), READING_PATHS[0].plan());
    state.send(PageMessage::Follow(path.link()));
    path.lessons[..3].iter().for_each(|id| take(&mut state, id, true));
    state.send(LearnMessage::RestartCourse);
    take(&mut state, path.lessons[0], true);
    let second = Some(Route::lesson(path.lessons[1]));
    assert_eq!(continues(&state), second);

    let other = chapters::all().find(|listed| !path.lessons.contains(&listed.id)).unwrap();
    stop_at(&mut state, other.id, 1);
    assert!(state.cx.progress.stops.within(other.id).is_some());
    assert_eq!(continues(&state), second);
}

#[test]
fn a_course_ends_with_its_score_which_a_second_attempt_replaces() {
    let mut state = by_the_link(&newcomer());
    take(&mut state, "shipped-twice", false);
    take(&mut state, "double-spend", true);
    state.send(LessonMessage::Clicker { onward: true });
    assert_eq!(state.route(), Route::Home(Section::Learn));
    state = by_the_link(&state);
    assert_eq!(state.route(), Route::Home(Section::Learn));
    let (right, questions) = state.cx.progress.score_in("shipped-twice").unwrap();
    assert!(right == 0 && questions > 0);
    take(&mut state, "shipped-twice", true);
    assert_eq!(state.cx.progress.score_in("shipped-twice"), Some((questions, questions)));
}

#[test]
fn continue_leads_to_the_part_that_was_left_and_after_the_end_to_the_next_lesson() {
    let mut state = newcomer();
    assert_eq!(continues(&state), Some(Route::lesson("did-the-charge-go-through")));
    stop_at(&mut state, "shipped-twice", 2);
    stop_at(&mut state, "the-stampede", 0);
    assert_eq!(continues(&state), Some(part("shipped-twice", 2)), "a cover begins nothing");
    state.send(PageMessage::Go(part("double-spend", 1)));
    (0..20).for_each(|_| state.send(LessonMessage::Turn { onward: true }));
    assert_eq!(continues(&state), Some(Route::lesson("the-sum-that-was-checked-twice")));
    assert_eq!(state.cx.progress.way_into("shipped-twice"), part("shipped-twice", 2));
}

#[test]
fn a_reload_keeps_the_map_and_the_stops_of_every_tab() {
    let browser = Browser::default();
    let (mut one, mut other) = (browser.open(), browser.open());
    stop_at(&mut other, "double-spend", 3);
    other.save();
    one.follow();
    stop_at(&mut one, "shipped-twice", 2);
    one.send(LearnMessage::Unfold("locks", true));
    one.send(LearnMessage::Find("掉单".into()));
    one.save();
    let reloaded = browser.open();
    assert_eq!(reloaded.learn.map(), one.learn.map());
    assert_eq!(continues(&reloaded), Some(part("shipped-twice", 2)));
    assert_eq!(reloaded.cx.progress.way_into("double-spend"), part("double-spend", 3));
}

#[test]
fn a_file_adds_to_what_is_there_and_never_sets_a_lesson_back() {
    let (mut office, mut home) = (newcomer(), newcomer());
    office.cx.progress.finished_lessons = vec!["the-herd".into(), "of-a-later-release".into()];
    stop_at(&mut office, "double-spend", 1);
    stop_at(&mut office, "shipped-twice", 2);
    home.cx.progress.finished_lessons = vec!["the-stampede".into()];
    stop_at(&mut home, "double-spend", 3);
    assert_eq!(
        open(&mut home, office.cx.progress_file(Vec::new())).unwrap().say(Lang::En),
        "New from the file – lessons done: 1; lessons begun: 1; lessons that this page does not have: 1."
    );
    assert_eq!(
        home.cx.progress.finished_lessons,
        ["the-stampede", "the-herd", "of-a-later-release"]
    );
    assert_eq!(continues(&home), Some(part("shipped-twice", 2)));
    assert_eq!(home.cx.progress.way_into("double-spend"), part("double-spend", 3));
}

const FILE: &str =
    r#"{"format":"faultline-progress","version":1,"done":["the-herd"],"stops":["learn/the-herd"]}"#;

#[test]
fn a_wrong_file_is_named_and_changes_nothing() {
    let mut state = newcomer();
    for (file, error) in [
        ("", FileError::NoProgress),
        ("run lock/redis", FileError::NoProgress),
        (r#"{"version":7}"#, FileError::NoProgress),
        (&FILE[..60], FileError::Damaged),
        (&FILE.replace("learn/the-herd", "playground"), FileError::Damaged),
        (r#"{"format":"faultline-progress","version":3}"#, FileError::Newer),
    ] {
        assert_eq!(open(&mut state, file), Err(error));
        assert!(
            state.cx.progress.finished_lessons.is_empty() && state.cx.progress.stops.is_empty()
        );
    }
}

#[test]
fn a_progress_file_in_another_encoding_is_refused_in_both_languages() {
    let mut state = newcomer();
    let mut file = FILE.as_bytes().to_vec();
    file[FILE.find("herd").unwrap()] = 0xe9;
    let error = open(&mut state, file).unwrap_err();
    assert!(error.say(Lang::En).starts_with("Line 1 is not UTF-8 text."));
    assert!(error.say(Lang::Zh).starts_with("第 1 行不是 UTF-8 编码。"));
    assert!(state.cx.progress.finished_lessons.is_empty());
}

#[test]
fn a_progress_file_among_lesson_files_is_not_taken_for_a_lesson() {
    let mut state = newcomer();
    state.send(CodeMessage::Keep(FILE.into()));
    assert!(
        state.cx.progress.has_done("the-herd")
            && state.typed_in(Editor::Script).is_none()
            && state.cx.notice().is_none()
    );
}

#[test]
fn any_progress_survives_any_encoding_and_a_damaged_file_takes_none_away() {
    let fresh = newcomer();
    for seed in 0..by_tier(6, 60) {
        let (mut rng, mut from, mut to) = (Pcg32::new(seed, 0), fresh.clone(), fresh.clone());
        for id in chapters::all().map(|listed| listed.id).chain(["unknown", "未知"]) {
            from.cx.progress.finished_lessons.extend(rng.random_bool(0.3).then(|| id.to_owned()));
            if rng.random_bool(0.2) {
                let part = ["", "cure", "gone"][rng.random_range(0..3)];
                from.cx.progress.stops.note(Stop { id: id.into(), part: part.into() });
            }
        }
        let mark = if seed % 3 > 0 || rng.random() { "\u{feff}" } else { "" };
        let text = mark.to_owned() + &from.cx.progress_file(Vec::new()).replace(',', ",\r\n");
        let mut file: Vec<u8> = match seed % 3 {
            0 => text.into_bytes(),
            1 => text.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            _ => text.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        };
        open(&mut to, file.clone()).unwrap();
        assert_eq!(open(&mut to, file.clone()), Ok(Added::default()), "seed {seed}");
        assert_eq!(
            (&to.cx.progress.finished_lessons, &to.cx.progress.stops),
            (&from.cx.progress.finished_lessons, &from.cx.progress.stops),
            "seed {seed}"
        );

        let at = rng.random_range(0..file.len());
        file[at] = rng.random();
        if open(&mut to, file).is_err() {
            assert_eq!(
                (&to.cx.progress.finished_lessons, &to.cx.progress.stops),
                (&from.cx.progress.finished_lessons, &from.cx.progress.stops),
                "seed {seed}"
            );
        }
        assert!(
            to.cx.progress.finished_lessons.starts_with(&from.cx.progress.finished_lessons),
            "seed {seed}"
        );
    }
}

#[test]
fn a_query_lasts_until_a_lesson_is_finished() {
    let mut state = newcomer();
    state.send(LearnMessage::Find("overdraft".into()));
    stop_at(&mut state, "double-spend", 2);
    assert_eq!(state.learn.map().query, "overdraft");
    let last = state.run().lesson_state().unwrap().count();
    stop_at(&mut state, "double-spend", last);
    assert_eq!(state.learn.map().query, "");
}

#[test]
fn free_play_leads_back_only_to_the_lesson_that_it_came_from() {
    let mut state = newcomer();
    state.send(FreePlayMessage::OpenProtocol("agree/raft".into()));
    assert!(state.run_screen().back_to_lesson(&state.cx).is_none());

    stop_at(&mut state, "shipped-twice", 2);
    state.send(FreePlayMessage::BeginAgain);
    let free_play = state.route();
    for meanwhile in ["shipped-twice", "double-spend"] {
        stop_at(&mut state, meanwhile, 2);
        state.go(&free_play);
        state.send(state.run_screen().back_to_lesson(&state.cx).unwrap());
        assert_eq!(state.route(), part("shipped-twice", 2));
    }
}

#[test]
fn continue_does_not_offer_a_lesson_that_was_finished_before_a_look_back() {
    let mut state = newcomer();
    state.send(PageMessage::Go(part("the-herd", 1)));
    while !state.run().is_at_end() {
        state.send(LessonMessage::Turn { onward: true });
    }
    state.send(LessonMessage::Turn { onward: false });
    state.send(PageMessage::Go(Route::Home(Section::Learn)));
    assert_ne!(state.cx.lesson_to_continue().unwrap().id, "the-herd");
}
