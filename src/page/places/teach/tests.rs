//! A trainer's course, from own lessons to the results.

use faultline_engine::link;
use faultline_engine::words::Lang;
use faultline_lessons::exercise::Exercise;
use faultline_lessons::plan::{BUILT_IN, Plan, Slide};

use super::TeachMessage;
use super::class::Stage;
use super::course::{built_in, course_link};
use super::results::hardest_first;
use super::speaker::prompt;
use crate::page::places::code::CodeMessage;
use crate::page::shell::place::{Editor, Place};
use crate::page::shell::run_link::tests::shows;
use crate::page::shell::saved;
use crate::page::state::message::Message;
use crate::page::state::notice::Notice;
use crate::page::state::*;

const MINE: &str = "title Mine\nrun lock/none\nat 0s submit order 42\nplay 2 steps\nsay One.\n\
    ask charges How often is Alice charged?\ngiven Nothing fails.\njudged at the end\nbecause Only one worker is asked.\n\
    play 1 step\nsay Two.\n";

const ON: Act = Act::Clicker { onward: true };

fn with_own_lesson() -> State {
    let mut page = State::new(Lang::En, true);
    page.act(Act::Course(CourseAct::Keep(MINE.into())));
    let plan =
        Plan { lessons: [BUILT_IN[0].1, &page.teach.own].concat(), minutes: 15, ..Plan::default() };
    page.act(Act::Course(CourseAct::Plan(plan)));
    page
}

/// Presses Keep under Teach.
fn keep(page: &mut State) {
    page.act(Act::Course(CourseAct::Keep(page.text_in(Editor::Script).into())));
}

fn retype(page: &mut State, old: &str, new: &str) {
    page.act(Editor::Script.write(page.text_in(Editor::Script).replace(old, new)));
}

fn edit(page: &mut State, id: &'static str, old: &str, new: &str) {
    page.act(Act::Course(CourseAct::Edit(id)));
    retype(page, old, new);
    keep(page);
}

fn sources(ids: &[&str]) -> Vec<String> {
    ids.iter().map(|id| faultline_lessons::find(id).unwrap().source.to_string()).collect()
}

#[test]
fn a_course_has_its_break_its_exercise_and_its_results() {
    let mut page = with_own_lesson();
    page.act(Act::Course(CourseAct::Present));
    page.act(Act::CountHands);
    let mut slides = Vec::new();
    while page.notice != Some(Notice::LastLesson) {
        if page.phase() == Some(crate::page::places::teach::class::Phase::Open) {
            page.act(Act::Vote { choice: 0, count: 2 });
            page.act(Act::Vote { choice: 1, count: 1 });
        }
        page.act(ON);
        slides.extend(page.slide().filter(|it| slides.last() != Some(it)));
    }
    let [fix, attack] = ["review-balance/fix", "review-locks/break"]
        .map(|id| Slide::Exercise(Exercise::with_id(id).unwrap()));
    assert_eq!(
        slides,
        [fix, attack, Slide::Break, Slide::OwnSystem, Slide::Tomorrow, Slide::Results]
    );
    let rows: Vec<_> = hardest_first(&page.teach.results, &page.teach.cohort)
        .into_iter()
        .map(|it| it.row(Lang::En))
        .collect();
    assert!(rows.iter().map(|it| it[4].parse::<u8>().unwrap()).is_sorted(), "{rows:?}");
    assert!(
        rows.contains(
            &["Mine", "How often is Alice charged?", "once", "3", "33"].map(String::from)
        )
    );

    let again = saved::restore(&saved::save(&page), State::new(Lang::En, true)).unwrap();
    assert_eq!(
        (&again.teach.results, &again.teach.own, &again.plan),
        (&page.teach.results, &page.teach.own, &page.plan)
    );
    assert_eq!(again.plan.number(again.run().lesson_state().unwrap().lesson()), Some(5));
}

#[test]
fn a_link_to_a_course_brings_its_own_lessons_along() {
    let trainer = with_own_lesson();
    let link = course_link(&trainer.plan, link::stored);
    let mut student = State::new(Lang::En, true);
    student.act(Act::Follow(link.clone()));
    assert_eq!(
        (&student.plan, &student.teach.own, &student.notice),
        (&trainer.plan, &trainer.teach.own, &None)
    );
    student.act(Act::Follow(link[..link.len() - 9].into()));
    assert!(matches!(student.notice, Some(Notice::Linked(_))), "a link that was cut off says so");
}

#[test]
fn a_new_version_of_a_lesson_takes_its_place_and_the_old_text_is_kept() {
    let mut page = with_own_lesson();
    let old = page.teach.own[0];
    edit(&mut page, old, "Two.", "The end.");
    assert!(
        page.teach.own.len() == 1
            && page.teach.own[0] != old
            && page.plan.lessons[4] == page.teach.own[0]
    );
    assert_eq!(page.spare, [(Dialog::Script, MINE.to_owned())]);
    for broken in ["run 2pc", "run lock/none\n", &MINE.replace("at the end", "when bank refuses")] {
        page.act(Act::Course(CourseAct::Keep(broken.into())));
        assert_eq!(
            (page.teach.own.len(), page.dialog, page.draft.as_deref()),
            (1, Some(Dialog::Script), Some(broken))
        );
    }
}

#[test]
fn a_question_has_its_own_screen_also_after_a_reload() {
    let mut page = with_own_lesson();
    page.act(Act::OpenLesson(page.teach.own[0]));
    assert!(!page.is_at_prologue(), "without a teaser, the damage would give the answer away");
    assert!(!page.shows_question());
    page.act(ON);
    let mut page = saved::restore(&saved::save(&page), State::new(Lang::En, true)).unwrap();
    assert!(page.shows_question());
    assert_eq!(page.run().lesson_state().unwrap().key(Lang::En, true), "Nothing fails.");
    page.act(Act::Predict(1));
    let verdict = page.run().lesson_state().unwrap().verdict(Lang::En).unwrap();
    assert_eq!((&*verdict.truth, &*verdict.why), ("once", "Only one worker is asked."));
}

#[test]
fn a_reload_does_not_open_a_closed_vote_again() {
    let mut page = with_own_lesson();
    page.act(Act::OpenLesson(page.teach.own[0]));
    for act in [Act::CountHands, ON, Act::Vote { choice: 0, count: 2 }, ON] {
        page.act(act);
    }
    let again = saved::restore(&saved::save(&page), State::new(Lang::En, true)).unwrap();
    assert_eq!((page.stage, again.stage), (Stage::Counted, Stage::Counted));
}

#[test]
fn an_exercise_comes_before_the_question_of_its_part() {
    let mut page = State::new(Lang::En, true);
    let text =
        MINE.replace("given Nothing fails.\n", "").replace("say One.", "say One.\ntry Crash it.");
    page.act(Act::Course(CourseAct::Keep(text)));
    page.act(Act::OpenLesson(page.teach.own[0]));
    assert!(!page.shows_question());
}

/// Opens the own lesson on a date, and counts hands for the first choice of its question.
fn count_hands(page: &mut State, date: &str, count: u32) {
    page.teach.today = date.into();
    page.counts = true;
    page.act(Act::OpenLesson(page.teach.own[0]));
    page.act(Act::Vote { choice: 0, count });
}

fn votes_by_class(page: &State) -> Vec<(u32, &str, u32)> {
    page.teach
        .results
        .iter()
        .map(|tally| (tally.cohort.number, &*tally.cohort.date, tally.votes[0]))
        .collect()
}

fn reopened(session: &str) -> State {
    saved::restore(session, State::new(Lang::En, true)).unwrap()
}

#[test]
fn another_day_or_presenting_again_begins_a_class_and_a_reload_does_not() {
    let mut page = with_own_lesson();
    count_hands(&mut page, "2026-03-30", 1);
    page = reopened(&saved::save(&page));
    count_hands(&mut page, "2026-03-30", 12);
    count_hands(&mut page, "2026-03-31", 7);
    page.act(Act::Course(CourseAct::Present));
    count_hands(&mut page, "2026-03-31", 9);
    assert_eq!(
        votes_by_class(&page),
        [(1, "2026-03-30", 12), (2, "2026-03-31", 7), (3, "2026-03-31", 9)]
    );
}

#[test]
fn a_tab_that_was_left_open_deletes_no_class_of_another_tab() {
    let browser = saved::testing::Browser::default();
    let mut first = browser.open();
    *first = with_own_lesson();
    first.save();
    let (mut left_open, mut other) = (browser.open(), browser.open());
    for (tab, day, hands) in [(&mut other, "2026-03-30", 12), (&mut left_open, "2026-03-31", 7)] {
        tab.guise = DisplayMode::Presented;
        count_hands(tab, day, hands);
        tab.save();
    }
    assert_eq!(votes_by_class(&browser.open()), [(1, "2026-03-31", 7), (1, "2026-03-30", 12)]);
}

fn two_hours() -> Plan {
    built_in().next().unwrap().1
}

fn next_lesson(page: &State) -> Option<&'static str> {
    page.lesson_after(page.run().lesson_state().unwrap().lesson()).map(|next| next.id)
}

#[test]
fn planning_and_presenting_leave_each_other_and_learn_alone() {
    let mut page = State::new(Lang::En, true);
    page.act(ON);
    let in_learn = (page.route(), next_lesson(&page));
    let mine =
        Plan { lessons: vec!["the-lock-that-expired", "the-herd"], minutes: 40, ..Plan::default() };
    page.go_home(Place::Teach);
    page.update(Message::Teach(TeachMessage::Plan(mine.clone())));
    page.update(Message::Teach(TeachMessage::Present(two_hours())));

    let mut page = reopened(&saved::save(&page));
    assert_eq!((&page.teach.planned, next_lesson(&page)), (&mine, Some(two_hours().lessons[1])));
    page.enter_place(Place::Learn);
    assert_eq!((page.route(), next_lesson(&page)), in_learn);
}

#[test]
fn a_presentation_goes_on_at_the_slide_where_it_was_left() {
    let mut page = with_own_lesson();
    page.update(Message::Teach(TeachMessage::Present(Plan::default().toggle(page.teach.own[0]))));
    while page.slide().is_none() {
        page.act(ON);
    }
    page.go_home(Place::Learn);
    let mut page = reopened(&saved::save(&page));
    page.go_home(Place::Teach);
    page.update(Message::Teach(TeachMessage::Resume));
    assert_eq!((page.screen.is_home, page.slide()), (false, Some(Slide::OwnSystem)));
}

#[test]
fn the_link_of_a_course_opens_in_learn_and_spares_the_planned_one() {
    let mut page = with_own_lesson();
    let mine = page.teach.planned.clone();
    page.act(Act::Follow("course-double-spend.the-herd".into()));
    assert_eq!((page.screen.place, next_lesson(&page)), (Place::Learn, Some("the-herd")));
    assert_eq!(page.teach.planned, mine);
}

#[test]
fn a_tab_that_was_left_open_deletes_no_course_of_another_tab() {
    let browser = saved::testing::Browser::default();
    let mut left_open = browser.open();
    browser.open().does_all([Message::Teach(TeachMessage::Plan(two_hours()))]);
    left_open.go("teach");
    assert_eq!(browser.open().teach.planned, two_hours());
}

#[test]
fn the_first_draft_is_a_lesson_that_arrives_in_teach() {
    for lang in [Lang::En, Lang::Zh] {
        let mut page = State::new(lang, true);
        page.update(Message::Teach(TeachMessage::Write));
        page.act(Act::Course(CourseAct::Keep(page.draft.clone().unwrap())));
        assert_eq!((page.notice, page.screen.place, page.teach.own.len()), (None, Place::Teach, 1));
        assert!(faultline_lessons::find(page.teach.own[0]).unwrap().fix_it().is_some());
    }
}

#[test]
fn rehearsing_in_a_break_does_not_move_the_presentation() {
    let mut page = State::new(Lang::En, true);
    page.update(Message::Teach(TeachMessage::Present(two_hours())));
    page.act(ON);
    let left = page.route();
    page.go_home(Place::Teach);
    page.act(Act::Follow("teach/double-spend".into()));
    page.update(Message::Teach(TeachMessage::Resume));
    assert_eq!((page.route(), page.guise), (left, DisplayMode::Presented));
}

#[test]
#[ignore = "thorough"]
fn each_variation_ends_as_its_sentence_says_and_the_clicker_returns_to_its_part() {
    let mut ends = String::new();
    for lesson in
        faultline_lessons::LESSONS.iter().filter(|lesson| lesson.source.contains("\nvary"))
    {
        let mut page = State::new(Lang::En, true);
        page.update(Message::Teach(TeachMessage::Present(Plan::default().toggle(lesson.id))));
        for number in 1..=lesson.script.task.parts.len() {
            page.open_part(lesson.id, number);
            let part = page.route();
            for variation in page.variations() {
                page.update(Message::Teach(TeachMessage::Vary(None)));
                let run = page.run().look().clone();
                let laws = run.broken().into_iter().map(|(law, _)| law);
                let (end, _) = faultline_engine::words::narrate::news_of_run(Lang::En, &run, laws);
                assert!(
                    run.index().misfires().is_empty() && page.run().untested(Lang::En).is_empty(),
                    "{end}"
                );
                assert_ne!(variation.text.say(Lang::Zh), variation.text.own);
                assert!(prompt(&page).contains(&variation.text.own));
                ends += &format!("{}: {}\n    {end}\n", lesson.id, variation.text.own);
            }
            if !page.variations().is_empty() {
                page.update(Message::Act(ON));
                assert!(page.route() == part && page.run().lesson_state().is_some());
            }
        }
    }
    assert_eq!(ends, include_str!("variations.golden"), "\n{ends}");
}

#[test]
fn no_note_sends_the_trainer_to_a_tool() {
    for lesson in faultline_lessons::LESSONS.iter() {
        for note in lesson.script.task.parts.iter().flat_map(|part| &part.notes) {
            assert!(
                !note.own.contains("Tools") && !note.own.contains("Try:"),
                "{}: {}",
                lesson.id,
                note.own
            );
        }
    }
}

#[test]
fn a_detour_through_the_settings_shows_no_notes_and_presenting_returns_to_the_lesson() {
    let mut page = State::new(Lang::En, true);
    page.update(Message::Teach(TeachMessage::Present(two_hours())));
    page.open_part("double-spend", 5);
    let part = page.route();
    for act in [Act::Present, Act::Set("isolation", "repeatable-read".into())] {
        page.update(Message::Act(act));
        assert!(page.teach.is_projected);
    }
    page.update(Message::Act(Act::Present));
    assert!(page.route() == part && page.shows_slides());
    page.update(Message::Act(Act::Escape));
    assert!(!page.teach.is_projected);
}

#[test]
fn a_courses_title_and_slides_of_text_go_with_its_link_and_are_presented() {
    let mut trainer = State::new(Lang::En, true);
    for message in [
        TeachMessage::AddSlide("Why we are here".into(), "The outage of March.".into()),
        TeachMessage::Title("支付 ~ day #1".into()),
    ] {
        trainer.update(Message::Teach(message));
    }
    trainer.update(Message::Teach(TeachMessage::Plan(trainer.teach.planned.toggle("the-herd"))));
    let trainer = reopened(&saved::save(&trainer));
    let plan = &trainer.teach.planned;

    let mut page = State { guise: DisplayMode::Presented, ..State::new(Lang::En, true) };
    page.act(Act::Follow(course_link(plan, link::stored)));
    let mut titles = Vec::new();
    for onward in [true, true, false, false, false] {
        titles.push((prompt(&page)[3].clone(), page.is_at_opening()));
        page.act(Act::Clicker { onward });
    }
    let herd = faultline_lessons::find("the-herd").unwrap().title(Lang::En);
    let (title, slide) =
        (("支付 ~ day #1".to_owned(), true), ("Why we are here".to_owned(), false));
    assert_eq!(titles, [title.clone(), slide.clone(), (herd.into(), true), slide, title]);
}

#[test]
fn every_built_in_lesson_can_be_copied_and_each_press_makes_another_copy() {
    let mut page = State::new(Lang::En, true);
    for lesson in faultline_lessons::LESSONS.iter() {
        page.update(Message::Teach(TeachMessage::Copy(lesson.id)));
        assert_eq!(page.draft.as_deref(), Some(&*lesson.source));
        assert!(faultline_lessons::own::adopt(&lesson.source).is_ok(), "{}", lesson.id);
    }
    for name in ["Our customer", "Carol"] {
        page.update(Message::Teach(TeachMessage::Copy("double-spend")));
        retype(&mut page, "Alice", name);
        keep(&mut page);
    }
    let copies = sources(&page.teach.own);
    assert!(copies[0].contains("Our customer") && copies[1].contains("Carol"));
}

#[test]
fn editing_one_of_two_slides_with_the_same_heading_changes_that_one_also_in_the_course() {
    let mut page = State::new(Lang::En, true);
    for text in ["First.", "Second."] {
        page.update(Message::Teach(TeachMessage::AddSlide("Rules".into(), text.into())));
    }
    let slides = |page: &State, expected: [(&str, &str); 2]| {
        let expected = expected.map(|(title, text)| faultline_lessons::text::script(title, text));
        assert_eq!(sources(&page.teach.own), expected);
        assert_eq!(sources(&page.teach.planned.lessons), expected);
    };
    let second = page.teach.own[1];
    edit(&mut page, second, "Second.", "Last.");
    slides(&page, [("Rules", "First."), ("Rules", "Last.")]);

    page.act(Act::Course(CourseAct::Edit(page.teach.own[0])));
    retype(&mut page, "title Rules", "mistake");
    keep(&mut page);
    let mut page = reopened(&saved::save(&page));
    assert!(shows(&page, "You are editing “Rules”"));
    retype(&mut page, "mistake", "title Welcome");
    keep(&mut page);
    slides(&page, [("Welcome", "First."), ("Rules", "Last.")]);
}

#[test]
fn a_file_a_new_text_and_a_deliberate_copy_replace_no_lesson() {
    let mut page = with_own_lesson();
    let mine = page.teach.own[0];
    page.act(Act::Course(CourseAct::Edit(mine)));
    page.act(Act::Course(CourseAct::Keep(MINE.replace("Two.", "From a file."))));
    page.update(Message::Teach(TeachMessage::Write));
    keep(&mut page);
    page.act(Act::Course(CourseAct::Edit(mine)));
    page.update(Message::Code(CodeMessage::EditAsNewLesson));
    retype(&mut page, "Two.", "A copy.");
    keep(&mut page);
    assert_eq!((page.teach.own.len(), page.teach.own[0], page.plan.lessons[4]), (4, mine, mine));
}

#[test]
fn continue_shows_the_new_text_of_an_edited_lesson_in_teach_and_in_learn() {
    let mut page = with_own_lesson();
    let old = page.teach.own[0];
    page.act(Act::Follow(format!("learn/{old}/1")));
    page.update(Message::Teach(TeachMessage::Present(Plan::default().toggle(old))));
    page.open_part(old, 2);
    page.act(Act::Rest);
    page.go_home(Place::Teach);
    edit(&mut page, old, "say ", "say Edited: ");
    for mut page in [reopened(&saved::save(&page)), page] {
        page.update(Message::Teach(TeachMessage::Resume));
        assert!(page.shows_slides() && prompt(&page).concat().contains("Edited: Two."));
        page.go_home(Place::Learn);
        let [new] = page.teach.own[..] else { panic!("one lesson") };
        assert!(shows(&page, &format!("#learn/{new}/1")) && !shows(&page, old));
        page.go(&page.way_into(new));
        assert!(shows(&page, "Edited: One."));
    }
}

#[test]
fn two_lessons_with_the_same_title_have_their_own_votes() {
    let mut page = with_own_lesson();
    page.act(Act::Course(CourseAct::Keep(MINE.replace("Two.", "Another."))));
    count_hands(&mut page, "2026-03-30", 3);
    page.teach.own.reverse();
    count_hands(&mut page, "2026-03-30", 5);
    assert_eq!(votes_by_class(&page), [(1, "2026-03-30", 3), (1, "2026-03-30", 5)]);
}

#[test]
fn a_courses_link_has_its_minutes_and_a_slide_does_not_count_as_a_lesson() {
    let mut trainer = State::new(Lang::En, true);
    trainer.update(Message::Teach(TeachMessage::AddSlide("Rules".into(), "Ask.".into())));
    let mut plan = trainer.teach.planned.toggle("the-herd").toggle("double-spend");
    plan.minutes = 25;
    for guise in [DisplayMode::Whole, DisplayMode::Presented] {
        let mut page = State { guise, ..State::new(Lang::En, true) };
        page.act(Act::Follow(course_link(&plan, link::stored)));
        let mut page = reopened(&saved::save(&page));
        assert_eq!(page.course(), &plan);
        if guise == DisplayMode::Whole {
            page.act(Act::OpenLesson("the-herd"));
            assert!(shows(&page, "lesson 1 of 2"));
            page.go_home(Place::Teach);
            assert!(shows(&page, "2 lessons · 1 h 26 min"));
        }
    }
}

#[test]
fn the_outline_tells_what_the_run_does_and_names_the_cures_that_keep_it_whole() {
    let text = "run checkout/webhooks\nat 0s submit order 42\nwhen shop-b answers drop shop-b -> provider\n\
        play until quiet\nsay Two parcels.\n";
    let lesson_state = |text: &str| {
        faultline_lessons::LessonState::new(faultline_lessons::own::adopt(text).unwrap().clone())
            .unwrap()
    };
    let (cured, broken) = (
        lesson_state(text),
        lesson_state(&faultline_lessons::find("shipped-twice").unwrap().source),
    );
    assert_eq!(cured.headlines(Lang::En), [("Order 42 paid and shipped".into(), false)]);
    assert!(cured.cures_in_the_way().unwrap().iter().any(|cure| cure.name == "duplicates"));
    assert_eq!(broken.cures_in_the_way(), None);
}
