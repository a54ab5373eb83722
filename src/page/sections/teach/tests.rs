//! A trainer's course, from own lessons to the results.

use faultline_engine::link;
use faultline_engine::words::Lang;
use faultline_lessons::exercise::Exercise;
use faultline_lessons::plan::{Plan, Slide, TWO_HOURS};
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::message::PageMessage;
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::PlayerMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;

use super::TeachMessage;
use super::course::{agenda, course_link};
use super::editor::EditorMessage;
use crate::class::lead::{QuestionPhase, SlidePosition};
use crate::class::results::hardest_first;
use crate::class::screen::Phase;
use crate::page::sections::code::CodeMessage;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::lesson::speaker::prompt;
use crate::page::shell::saved;
use crate::page::shell::state::State;
use crate::page::shell::tests::player::run_link::shows;

const MINE: &str = "title Mine\nrun lock/none\nat 0s submit order 42\nplay 2 steps\nsay One.\n\
    ask charges How often is Alice charged?\ngiven Nothing fails.\njudged at the end\nbecause Only one worker is asked.\n\
    play 1 step\nsay Two.\n";

const ON: LessonMessage = LessonMessage::Clicker { onward: true };

fn with_own_lesson() -> State {
    let mut page = State::new(Lang::En, true);
    page.send(CodeMessage::Keep(MINE.into()));
    let plan = Plan {
        lessons: [TWO_HOURS.plan().lessons, page.cx.progress.own_lessons.clone()].concat(),
        minutes: 15,
        ..Plan::default()
    };
    page.send(TeachMessage::Plan(plan.clone()));
    page.cx.progress.followed = plan;
    page
}

fn go_home(page: &mut State, section: Section) {
    page.send(PageMessage::Go(Route::Home(section)));
}

fn open_part(page: &mut State, id: &str, number: usize) {
    let part = faultline_lessons::find(id).unwrap().part_name(number);
    page.send(PageMessage::Follow(format!("teach/{id}/{part}")));
}

/// Changes a lesson's script in the slide editor, and goes back to Teach.
fn edit(page: &mut State, id: &'static str, old: &str, new: &str) {
    page.send(TeachMessage::Edit(id));
    page.send(EditorMessage::TypeScript(sources(&[id])[0].replace(old, new)));
    go_home(page, Section::Teach);
}

fn sources(ids: &[&str]) -> Vec<String> {
    ids.iter()
        .map(|id| {
            faultline_lessons::own::without_id(&faultline_lessons::find(id).unwrap().source).into()
        })
        .collect()
}

#[test]
fn a_course_has_its_break_its_exercise_and_its_results() {
    let mut page = with_own_lesson();
    page.send(TeachMessage::Present(page.cx.progress.planned.clone()));
    page.send(ClassMessage::CountHands);
    let mut slides = Vec::new();
    while page.cx.notice() != Some(Notice::LastSlide) {
        if page.run_screen().phase(&page.cx) == Some(Phase::Open) {
            page.send(ClassMessage::Vote { choice: 0, count: 2 });
            page.send(ClassMessage::Vote { choice: 1, count: 1 });
        }
        page.send(ON);
        slides.extend(page.run_screen().slide(&page.cx).filter(|it| slides.last() != Some(it)));
    }
    let [fix, attack] = ["review-balance/fix", "review-locks/break"]
        .map(|id| Slide::Exercise(Exercise::with_id(id).unwrap()));
    assert_eq!(
        slides,
        [fix, attack, Slide::Break, Slide::OwnSystem, Slide::Tomorrow, Slide::Results]
    );
    let rows: Vec<_> = hardest_first(&page.cx.progress.results, &page.cx.classroom.cohort)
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
        (&again.cx.progress.results, &again.cx.progress.own_lessons, &again.cx.progress.followed),
        (&page.cx.progress.results, &page.cx.progress.own_lessons, &page.cx.progress.followed)
    );
    assert_eq!(
        again.cx.progress.followed.number(again.run().lesson_state().unwrap().lesson()),
        Some(5)
    );
}

#[test]
fn a_presentation_does_not_inherit_the_playgrounds_picture() {
    let mut page = with_own_lesson();
    page.send(PageMessage::Follow("playground/lock/redis".into()));
    page.send(PlayerMessage::View(Some(faultline_engine::script::View::Timeline)));
    page.send(TeachMessage::Present(page.cx.progress.planned.clone()));
    assert_eq!(page.cx.preferences.view(), None);
}

#[test]
fn a_link_to_a_course_brings_its_own_lessons_along() {
    let trainer = with_own_lesson();
    let link = course_link(&trainer.cx.progress.followed, link::stored);
    let mut student = State::new(Lang::En, true);
    student.send(PageMessage::Follow(link.clone()));
    assert_eq!(
        (&student.cx.progress.followed, &student.cx.progress.own_lessons, &student.cx.notice()),
        (&trainer.cx.progress.followed, &trainer.cx.progress.own_lessons, &None)
    );
    student.send(PageMessage::Follow(link[..link.len() - 9].into()));
    assert!(
        matches!(student.cx.notice(), Some(Notice::Linked(_))),
        "a link that was cut off says so"
    );
}

#[test]
fn a_new_version_of_a_lesson_takes_its_place_and_a_text_with_a_mistake_does_not() {
    let mut page = with_own_lesson();
    let old = page.cx.progress.own_lessons[0];
    edit(&mut page, old, "Two.", "The end.");
    assert!(
        page.cx.progress.own_lessons.len() == 1
            && page.cx.progress.own_lessons[0] != old
            && page.cx.progress.followed.lessons[4] == page.cx.progress.own_lessons[0]
    );
    for broken in ["run 2pc", "run lock/none\n", &MINE.replace("at the end", "when bank refuses")] {
        page.send(CodeMessage::Keep(broken.into()));
        assert_eq!(
            (page.cx.progress.own_lessons.len(), page.route(), page.typed_in(Editor::Script)),
            (1, Route::Home(Section::Code(Editor::Script)), Some(broken))
        );
    }
}

#[test]
fn a_question_has_its_own_screen_also_after_a_reload() {
    let mut page = with_own_lesson();
    page.send(LessonMessage::Open(page.cx.progress.own_lessons[0]));
    assert!(
        !page.run().is_at_prologue(),
        "without a teaser, the damage would give the answer away"
    );
    assert!(!page.run_screen().shows_question(&page.cx));
    page.send(ON);
    let mut page = saved::restore(&saved::save(&page), State::new(Lang::En, true)).unwrap();
    assert!(page.run_screen().shows_question(&page.cx));
    assert_eq!(page.run().lesson_state().unwrap().key(Lang::En, true), "Nothing fails.");
    page.send(LessonMessage::Predict(1));
    let verdict = page.run().lesson_state().unwrap().verdict(Lang::En).unwrap();
    assert_eq!((&*verdict.truth, &*verdict.why), ("once", "Only one worker is asked."));
}

#[test]
fn a_reload_does_not_open_a_closed_vote_again() {
    let mut page = with_own_lesson();
    page.send(LessonMessage::Open(page.cx.progress.own_lessons[0]));
    page.send(ClassMessage::CountHands);
    page.send(ON);
    page.send(ClassMessage::Vote { choice: 0, count: 2 });
    page.send(ON);
    let again = saved::restore(&saved::save(&page), State::new(Lang::En, true)).unwrap();
    assert_eq!(
        (page.run_screen().question(), again.run_screen().question()),
        (QuestionPhase::Counted, QuestionPhase::Counted)
    );
}

#[test]
fn an_exercise_comes_before_the_question_of_its_part() {
    let mut page = State::new(Lang::En, true);
    let text =
        MINE.replace("given Nothing fails.\n", "").replace("say One.", "say One.\ntry Crash it.");
    page.send(CodeMessage::Keep(text));
    page.send(LessonMessage::Open(page.cx.progress.own_lessons[0]));
    assert!(!page.run_screen().shows_question(&page.cx));
}

/// Opens the own lesson on a date, and counts hands for the first choice of its question.
fn count_hands(page: &mut State, date: &str, count: u32) {
    page.cx.window.today = date.into();
    page.cx.classroom.counts_hands = true;
    page.send(LessonMessage::Open(page.cx.progress.own_lessons[0]));
    page.send(ClassMessage::Vote { choice: 0, count });
}

fn votes_by_class(page: &State) -> Vec<(u32, &str, u32)> {
    page.cx
        .progress
        .results
        .iter()
        .map(|tally| (tally.cohort.number, &*tally.cohort.date, tally.votes[0]))
        .collect()
}

pub(super) fn reopened(session: &str) -> State {
    saved::restore(session, State::new(Lang::En, true)).unwrap()
}

#[test]
fn another_day_or_presenting_again_begins_a_class_and_a_reload_does_not() {
    let mut page = with_own_lesson();
    count_hands(&mut page, "2026-03-30", 1);
    page = reopened(&saved::save(&page));
    count_hands(&mut page, "2026-03-30", 12);
    count_hands(&mut page, "2026-03-31", 7);
    page.send(TeachMessage::Present(page.cx.progress.planned.clone()));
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
        tab.cx.window.mode = DisplayMode::Presented;
        count_hands(tab, day, hands);
        tab.save();
    }
    assert_eq!(votes_by_class(&browser.open()), [(1, "2026-03-31", 7), (1, "2026-03-30", 12)]);
}

fn two_hours() -> Plan {
    TWO_HOURS.plan()
}

fn next_lesson(page: &State) -> Option<&'static str> {
    page.cx.lesson_after(page.run().lesson_state().unwrap().lesson()).map(|next| next.id)
}

#[test]
fn each_row_of_the_agenda_leads_to_its_slide() {
    let mut page = State::new(Lang::En, true);
    page.send(TeachMessage::Present(two_hours()));
    let mut rows = agenda(page.cx.course(), Lang::En);
    let welcome = rows.remove(0);
    for row in rows.into_iter().rev() {
        page.send(ClassMessage::Jump(row.item));
        assert_eq!(
            (page.run_screen().agenda_item(&page.cx), &prompt(page.run_screen(), &page.cx)[3]),
            (Some(row.item), &row.title)
        );
        assert_eq!(
            page.run_screen().is_at_opening(&page.cx),
            row.item.1 == SlidePosition::Lesson,
            "{} has a title slide",
            row.title
        );
    }
    page.send(ClassMessage::Jump(welcome.item));
    assert!(page.run_screen().is_at_title(&page.cx));
}

#[test]
fn the_agenda_leads_to_its_slide_from_the_playground_too() {
    let mut page = State::new(Lang::En, true);
    page.cx.progress.followed = two_hours();
    page.send(PageMessage::Go(Route::Home(Section::Playground)));
    page.send(ClassMessage::Jump((1, SlidePosition::Lesson)));
    let shown = page.run().lesson_state().map(|lesson_state| lesson_state.lesson().id);
    assert_eq!((page.cx.section(), shown), (Section::Learn, Some(page.cx.course().lessons[1])));
}

#[test]
fn planning_and_presenting_leave_each_other_and_learn_alone() {
    let mut page = State::new(Lang::En, true);
    page.send(ON);
    let in_learn = (page.route(), next_lesson(&page));
    let mine =
        Plan { lessons: vec!["the-lock-that-expired", "the-herd"], minutes: 40, ..Plan::default() };
    go_home(&mut page, Section::Teach);
    page.send(TeachMessage::Plan(mine.clone()));
    page.send(TeachMessage::Present(two_hours()));

    let mut page = reopened(&saved::save(&page));
    assert_eq!(
        (&page.cx.progress.planned, next_lesson(&page)),
        (&mine, Some(two_hours().lessons[1]))
    );
    let [to_learn, ..] = page.ways();
    page.send(PageMessage::Go(to_learn));
    assert_eq!((page.route(), next_lesson(&page)), in_learn);
}

#[test]
fn a_presentation_goes_on_at_the_slide_where_it_was_left() {
    let mut page = with_own_lesson();
    page.send(TeachMessage::Present(Plan::default().toggle(page.cx.progress.own_lessons[0])));
    while page.run_screen().slide(&page.cx).is_none() {
        page.send(ON);
    }
    go_home(&mut page, Section::Learn);
    let mut page = reopened(&saved::save(&page));
    go_home(&mut page, Section::Teach);
    page.send(TeachMessage::Resume);
    assert_eq!(
        (page.shows_player(), page.run_screen().slide(&page.cx)),
        (true, Some(Slide::OwnSystem))
    );
}

#[test]
fn the_link_of_a_course_opens_in_learn_and_spares_the_planned_one() {
    let mut page = with_own_lesson();
    let mine = page.cx.progress.planned.clone();
    page.send(PageMessage::Follow("course-double-spend.the-herd".into()));
    assert_eq!((page.cx.section(), next_lesson(&page)), (Section::Learn, Some("the-herd")));
    assert_eq!(page.cx.progress.planned, mine);
}

#[test]
fn a_tab_that_was_left_open_deletes_no_course_of_another_tab() {
    let browser = saved::testing::Browser::default();
    let mut left_open = browser.open();
    browser.open().does_all([TeachMessage::Plan(two_hours())]);
    left_open.go("teach");
    assert_eq!(browser.open().cx.progress.planned, two_hours());
}

#[test]
fn the_first_draft_is_a_lesson_that_arrives_in_teach() {
    for lang in [Lang::En, Lang::Zh] {
        let mut page = State::new(lang, true);
        page.send(TeachMessage::Write(super::NEW_LESSON.say(lang).into()));
        assert_eq!(
            (page.cx.notice(), page.cx.section(), page.cx.progress.own_lessons.len()),
            (None, Section::Teach, 1)
        );
        assert!(
            faultline_lessons::find(page.cx.progress.own_lessons[0]).unwrap().fix_it().is_some()
        );
    }
}

#[test]
fn rehearsing_in_a_break_does_not_move_the_presentation() {
    let mut page = State::new(Lang::En, true);
    page.send(TeachMessage::Present(two_hours()));
    page.send(ON);
    let left = page.route();
    go_home(&mut page, Section::Teach);
    page.send(PageMessage::Follow("teach/double-spend".into()));
    page.send(TeachMessage::Resume);
    assert_eq!((page.route(), page.cx.window.mode), (left, DisplayMode::Presented));
}

#[test]
#[ignore = "thorough"]
fn each_variation_ends_as_its_sentence_says_and_the_clicker_returns_to_its_part() {
    let mut ends = String::new();
    for lesson in
        faultline_lessons::LESSONS.iter().filter(|lesson| lesson.source.contains("\nvary"))
    {
        let mut page = State::new(Lang::En, true);
        page.send(TeachMessage::Present(Plan::default().toggle(lesson.id)));
        for number in 1..=lesson.script.task.parts.len() {
            open_part(&mut page, lesson.id, number);
            let part = page.route();
            for variation in page.run_screen().variations(&page.cx) {
                page.send(ClassMessage::Vary(None));
                let run = page.run().look().clone();
                let laws = run.broken().into_iter().map(|(law, _)| law);
                let (end, _) = faultline_engine::words::narrate::news_of_run(Lang::En, &run, laws);
                assert!(
                    run.index().misfires().is_empty() && page.run().untested(Lang::En).is_empty(),
                    "{end}"
                );
                assert_ne!(variation.text.say(Lang::Zh), variation.text.own);
                assert!(prompt(page.run_screen(), &page.cx).contains(&variation.text.own));
                ends += &format!("{}: {}\n    {end}\n", lesson.id, variation.text.own);
            }
            if !page.run_screen().variations(&page.cx).is_empty() {
                page.send(ON);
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
    page.send(TeachMessage::Present(two_hours()));
    open_part(&mut page, "double-spend", 5);
    let part = page.route();
    page.send(PageMessage::Present);
    assert!(page.cx.classroom.is_projected);
    page.send(FreePlayMessage::Set("isolation", "repeatable-read".into()));
    assert!(page.cx.classroom.is_projected);
    page.send(PageMessage::Present);
    assert!(page.route() == part && page.run_screen().shows_slides(&page.cx));
    page.send(PageMessage::Escape);
    assert!(!page.cx.classroom.is_projected);
}

#[test]
fn a_courses_title_and_slides_of_text_go_with_its_link_and_are_presented() {
    let mut trainer = State::new(Lang::En, true);
    for message in [
        TeachMessage::AddSlide("Why we are here".into(), "The outage of March.".into()),
        TeachMessage::Title("支付 ~ day #1".into()),
    ] {
        trainer.send(message);
    }
    trainer.send(TeachMessage::Plan(trainer.cx.progress.planned.toggle("the-herd")));
    let trainer = reopened(&saved::save(&trainer));
    let plan = &trainer.cx.progress.planned;

    let mut page = State::new(Lang::En, true);
    page.cx.window.mode = DisplayMode::Presented;
    page.send(PageMessage::Follow(course_link(plan, link::stored)));
    let mut titles = Vec::new();
    for onward in [true, true, false, false, false] {
        titles.push((
            prompt(page.run_screen(), &page.cx)[3].clone(),
            page.run_screen().is_at_opening(&page.cx),
        ));
        page.send(LessonMessage::Clicker { onward });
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
        page.send(TeachMessage::Edit(lesson.id));
        let copy = page.cx.progress.own_lessons[0];
        assert_eq!(sources(&[copy]), [&*lesson.source]);
        page.send(TeachMessage::RemoveLesson(copy));
    }
    for name in ["Our customer", "Carol"] {
        edit(&mut page, "double-spend", "Alice", name);
    }
    let copies = sources(&page.cx.progress.own_lessons);
    assert!(copies[0].contains("Our customer") && copies[1].contains("Carol"));
}

#[test]
fn editing_one_of_two_slides_with_the_same_heading_changes_that_one_also_in_the_course() {
    let mut page = State::new(Lang::En, true);
    for text in ["First.", "Second."] {
        page.send(TeachMessage::AddSlide("Rules".into(), text.into()));
    }
    let slides = |page: &State, expected: [(&str, &str); 2]| {
        let expected = expected.map(|(title, text)| faultline_lessons::text::script(title, text));
        assert_eq!(sources(&page.cx.progress.own_lessons), expected);
        assert_eq!(sources(&page.cx.progress.planned.lessons), expected);
    };
    let second = page.cx.progress.own_lessons[1];
    edit(&mut page, second, "Second.", "Last.");
    slides(&page, [("Rules", "First."), ("Rules", "Last.")]);

    let mut page = reopened(&saved::save(&page));
    let first = page.cx.progress.own_lessons[0];
    edit(&mut page, first, "title Rules", "title Welcome");
    slides(&page, [("Welcome", "First."), ("Rules", "Last.")]);
}

#[test]
fn a_file_a_new_lesson_and_a_script_of_your_code_replace_no_lesson() {
    let mut page = with_own_lesson();
    let mine = page.cx.progress.own_lessons[0];
    page.send(TeachMessage::Edit(mine));
    page.send(CodeMessage::Keep(MINE.replace("Two.", "From a file.")));
    page.send(TeachMessage::Write(MINE.replace("Two.", "New.")));
    let typed = MINE.replace("Two.", "Typed.");
    page.send(CodeMessage::Write(Editor::Script, Some(typed.clone())));
    page.send(CodeMessage::Keep(typed.clone()));
    assert_eq!(page.slide_editor_shown().unwrap().lesson().source, typed);
    assert_eq!(
        (
            page.cx.progress.own_lessons.len(),
            page.cx.progress.own_lessons[0],
            page.cx.progress.followed.lessons[4]
        ),
        (4, mine, mine)
    );
}

#[test]
fn continue_shows_the_new_text_of_an_edited_lesson_in_teach_and_in_learn() {
    let mut page = with_own_lesson();
    let old = page.cx.progress.own_lessons[0];
    page.send(PageMessage::Follow(format!("learn/{old}/1")));
    page.send(TeachMessage::Present(Plan::default().toggle(old)));
    open_part(&mut page, old, 2);
    page.send(PlayerMessage::Rest);
    go_home(&mut page, Section::Teach);
    edit(&mut page, old, "say ", "say Edited: ");
    for mut page in [reopened(&saved::save(&page)), page] {
        page.send(TeachMessage::Resume);
        assert!(
            page.run_screen().shows_slides(&page.cx)
                && prompt(page.run_screen(), &page.cx).concat().contains("Edited: Two.")
        );
        go_home(&mut page, Section::Learn);
        let [new] = page.cx.progress.own_lessons[..] else { panic!("one lesson") };
        assert!(shows(&page, &format!("#learn/{new}/1")) && !shows(&page, old));
        page.send(PageMessage::Go(page.cx.progress.way_into(new)));
        assert!(shows(&page, "Edited: One."));
    }
}

#[test]
fn two_lessons_with_the_same_title_have_their_own_votes() {
    let mut page = with_own_lesson();
    page.send(CodeMessage::Keep(MINE.replace("Two.", "Another.")));
    count_hands(&mut page, "2026-03-30", 3);
    page.cx.progress.own_lessons.reverse();
    count_hands(&mut page, "2026-03-30", 5);
    assert_eq!(votes_by_class(&page), [(1, "2026-03-30", 3), (1, "2026-03-30", 5)]);
}

#[test]
fn a_courses_link_has_its_minutes_and_a_slide_does_not_count_as_a_lesson() {
    let mut trainer = State::new(Lang::En, true);
    trainer.send(TeachMessage::AddSlide("Rules".into(), "Ask.".into()));
    let mut plan = trainer.cx.progress.planned.toggle("the-herd").toggle("double-spend");
    plan.minutes = 25;
    for mode in [DisplayMode::Whole, DisplayMode::Presented] {
        let mut page = State::new(Lang::En, true);
        page.cx.window.mode = mode;
        page.send(PageMessage::Follow(course_link(&plan, link::stored)));
        let mut page = reopened(&saved::save(&page));
        assert_eq!(page.cx.course(), &plan);
        if mode == DisplayMode::Whole {
            page.send(LessonMessage::Open("the-herd"));
            assert!(shows(&page, "lesson 1 of 2"));
            go_home(&mut page, Section::Teach);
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

#[test]
fn a_courses_new_link_updates_its_slides_and_an_old_link_takes_nothing_back() {
    let (mut trainer, mut student) = (with_own_lesson(), State::new(Lang::En, true));
    let link = |trainer: &State| course_link(&trainer.cx.progress.planned, link::stored);
    let (old, first) = (link(&trainer), trainer.cx.progress.own_lessons[0]);
    edit(&mut trainer, first, "Two.", "The end.");
    for link in [&old, &link(&trainer), &old] {
        student.send(PageMessage::Follow(link.clone()));
    }
    trainer.send(PageMessage::Follow(old));
    for page in [&student, &trainer] {
        assert_eq!(sources(&page.cx.progress.own_lessons), [MINE.replace("Two.", "The end.")]);
        assert_eq!(page.cx.progress.followed.lessons[4..], page.cx.progress.own_lessons);
    }
}

#[test]
fn two_trainers_who_begin_with_the_same_text_get_different_lessons() {
    let ids = [1.0, 2.0].map(|now_ms| {
        let mut page = State::new(Lang::En, true);
        page.cx.window.now_ms = now_ms;
        page.send(TeachMessage::Write(MINE.into()));
        faultline_lessons::find(page.cx.progress.own_lessons[0]).unwrap().lasting_id().to_owned()
    });
    assert_ne!(ids[0], ids[1]);
}

#[test]
fn the_closing_slide_quotes_an_own_lesson_only_for_its_advice() {
    let mut page = with_own_lesson();
    let advising =
        |page: &State| page.cx.progress.planned.advising().filter(|lesson| lesson.is_own()).count();
    assert_eq!(advising(&page), 0);
    let mine = page.cx.progress.own_lessons[0];
    edit(&mut page, mine, "say Two.", "say[advice] Use a key.");
    assert_eq!(advising(&page), 1);
}
