//! A trainer edits a lesson as slides.

use faultline_engine::script::Show;
use faultline_engine::words::Lang;
use faultline_lessons::editing::{Edit, Field};
use faultline_lessons::plan::Plan;
use faultline_lessons::{find, own};
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::route::Route;
use faultline_player::base::section::{Editor, Section};
use faultline_player::questions::why::recap;

use super::EditorMessage;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::teach::TeachMessage;
use crate::page::shell::saved::tab::{SESSION, Store};
use crate::page::shell::saved::testing::{Browser, OpenTab};
use crate::page::shell::state::State;
use crate::page::shell::tests::player::run_link::shows;

const TALK: &str = "title Charged twice\n# Of 3 March.\nrun lock/redis\nset fencing off\nat 0s submit order 42\n\
    when worker-a acquires pause worker-a 40s\nplay until worker-a acquires\nsay One.\nplay until quiet\nsay Two.\n";

fn editing(browser: &Browser) -> OpenTab {
    let mut tab = browser.open();
    tab.does(TeachMessage::Write(TALK.into()));
    tab
}

/// Types a sentence letter by letter.
fn type_in(tab: &mut OpenTab, part: usize, sentence: &str) {
    for end in 0..=sentence.len() {
        tab.send(EditorMessage::Edit(part, Edit::Type(Field::Sentence, sentence[..end].into())));
    }
}

fn edited(page: &State) -> &str {
    &page.slide_editor_shown().expect("the slide editor").lesson().source
}

fn kept(page: &State) -> Vec<&str> {
    page.cx
        .progress
        .own_lessons
        .iter()
        .map(|id| own::without_id(&find(id).unwrap().source))
        .collect()
}

#[test]
fn typing_keeps_one_new_version_which_takes_the_old_ones_place_in_the_course() {
    let mut tab = editing(&Browser::default());
    let old = tab.cx.progress.own_lessons[0];
    tab.send(TeachMessage::Plan(Plan::default().toggle(old)));
    type_in(&mut tab, 0, "It pauses.");
    assert_eq!(kept(&tab), [TALK]);
    tab.send(EditorMessage::Keep);
    assert_eq!(kept(&tab), [TALK.replace("One.", "It pauses.")]);
    assert_eq!(tab.cx.progress.planned.lessons, tab.cx.progress.own_lessons);

    // Back leads to the address from before the edit.
    let address = tab.route();
    tab.go("teach");
    tab.go(&format!("teach/edit/{old}"));
    assert_eq!(tab.route(), address);
}

#[test]
fn undo_takes_back_a_whole_sentence_also_after_a_reload_in_the_middle_of_typing() {
    let mut tab = editing(&Browser::default());
    type_in(&mut tab, 0, "It pauses.");
    tab.send(EditorMessage::Edit(0, Edit::AddSlide));
    let with_slide = edited(&tab).to_owned();
    type_in(&mut tab, 1, "The lease ends");
    tab.reload();
    assert!(edited(&tab).contains("say The lease ends\n"));
    tab.send(EditorMessage::Undo);
    assert_eq!(edited(&tab), with_slide);
    tab.does_all([EditorMessage::Undo, EditorMessage::Undo, EditorMessage::Undo]);
    assert_eq!(edited(&tab), TALK);
    tab.does_all([EditorMessage::Redo, EditorMessage::Redo]);
    assert_eq!(edited(&tab), with_slide);
}

#[test]
fn a_second_tab_follows_an_edit_and_a_removal_and_two_edits_at_once_both_stay() {
    let browser = Browser::default();
    let mut first = editing(&browser);
    let mut second = browser.open();
    type_in(&mut first, 0, "Ours.");
    first.does(EditorMessage::Keep);
    second.follow();
    assert_eq!((edited(&second), kept(&second).len()), (edited(&first), 1));

    type_in(&mut first, 1, "First.");
    type_in(&mut second, 1, "Second.");
    first.does(EditorMessage::Keep);
    second.follow();
    second.does(EditorMessage::Keep);
    first.follow();
    assert_eq!(kept(&first), [edited(&first), edited(&second)]);

    let id = second.slide_editor_shown().unwrap().id();
    first.does(TeachMessage::RemoveLesson(id));
    second.follow();
    assert_eq!((second.route(), kept(&second).len()), (Route::Home(Section::Teach), 1));
}

#[test]
fn a_script_with_a_mistake_survives_a_reload_and_leaves_the_slides_as_they_were() {
    let mut tab = editing(&Browser::default());
    let (valid, broken) = (TALK.replace("Two.", "The end."), format!("{TALK}crash nobody\n"));
    tab.send(EditorMessage::ToggleScript);
    tab.does_all([&valid, &broken].map(|text| EditorMessage::TypeScript(text.clone())));
    tab.reload();
    assert!(shows(&tab, "crash nobody"));
    tab.send(EditorMessage::ToggleScript);
    assert_eq!((edited(&tab), tab.typed_in(Editor::Script)), (&*valid, Some(&*broken)));
}

#[test]
fn the_projector_shows_what_was_typed_and_each_way_out_leads_back() {
    let ways_out: [AnyMessage; 3] = [
        PageMessage::Escape.into(),
        PageMessage::Present.into(),
        PageMessage::Follow("teach".into()).into(),
    ];
    for way_out in ways_out {
        let mut tab = editing(&Browser::default());
        type_in(&mut tab, 0, "It pauses. The lease runs on.");
        tab.send(EditorMessage::Present);
        assert!(tab.run_screen().is_at_opening(&tab.cx));
        tab.send(LessonMessage::Clicker { onward: true });
        assert_eq!(
            tab.run().lesson_state().unwrap().key(Lang::En, false),
            "It pauses. The lease runs on."
        );
        tab.send(way_out);
        assert!(edited(&tab).contains("It pauses.") && !tab.cx.is_presenting());
        tab.go("teach");
        assert_eq!(tab.route(), Route::Home(Section::Teach));
    }
}

#[test]
fn a_slide_shows_why_with_its_sentence_and_a_slide_of_text_gives_the_answer() {
    let mut tab = editing(&Browser::default());
    for (part, edit) in [
        (1, Edit::Show(Show::Why)),
        (1, Edit::AddQuestion),
        (1, Edit::Type(Field::Choice(0), "A token".into())),
        (1, Edit::MarkRight(0, true)),
        (1, Edit::AddText),
        (2, Edit::Type(Field::Text, "Thank you.".into())),
    ] {
        tab.send(EditorMessage::Edit(part, edit));
    }
    tab.send(EditorMessage::Present);
    assert!(!tab.cx.is_presenting() && shows(&tab, "has no text yet"));
    for (field, text) in [(Field::Question, "What helps?"), (Field::Choice(1), "Luck")] {
        tab.send(EditorMessage::Edit(1, Edit::Type(field, text.into())));
    }
    tab.send(EditorMessage::Present);
    let next = |tab: &mut OpenTab| tab.send(LessonMessage::Clicker { onward: true });
    (0..2).for_each(|_| next(&mut tab));
    assert!(recap(tab.player()).is_some() && shows(&tab, "Two."));
    next(&mut tab);
    assert!(recap(tab.player()).is_none() && tab.run_screen().is_asking(&tab.cx));
    next(&mut tab);
    assert!(["slide text", "A token", "Thank you."].iter().all(|words| shows(&tab, words)));
}

#[test]
fn the_lessons_that_releases_have_stored_open_unchanged() {
    for session in [
        "ef356f5/trainer-course-lesson-homework",
        "693f8a5/trainer",
        "114ea0e/lesson-of-a-run",
        "2819c9a/own-lesson-and-homework",
        "9e5a4c9/copied-lesson",
        "9e5a4c9/own-course-with-text-slides",
    ] {
        let (browser, file) =
            (Browser::default(), format!("tests/data/released/{session}.session"));
        browser.storage.write(SESSION, &std::fs::read_to_string(file).unwrap());
        let mut tab = browser.open();
        let (own, planned) = (tab.cx.progress.own_lessons.clone(), tab.cx.progress.planned.clone());
        assert!(!own.is_empty(), "{session}");
        for id in &own {
            tab.go(&format!("teach/edit/{id}"));
            tab.does_all([
                EditorMessage::ToggleScript,
                EditorMessage::ToggleScript,
                EditorMessage::Keep,
            ]);
            assert_eq!(edited(&tab), find(id).unwrap().source, "{session}");
            assert!(shows(&tab, "Remove this slide"), "{session}");
        }
        assert_eq!((&tab.cx.progress.own_lessons, &tab.cx.progress.planned), (&own, &planned));
    }
}

#[test]
fn an_address_without_its_lesson_leads_to_teach_and_says_so() {
    let mut tab = Browser::default().open();
    tab.go("teach/edit/own-0123456789ab");
    assert!(tab.route() == Route::Home(Section::Teach) && shows(&tab, "no lesson"));
}
