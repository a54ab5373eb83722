//! Own names under fixes, settings and Undo.

use faultline_engine::Script;
use faultline_engine::words::Lang;
use faultline_player::base::choices::Dialog;
use faultline_player::base::message::PageMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::{PlayerMessage, scripts};
use faultline_player::questions::fixes::FixesMessage;

use crate::page::sections::playground::draft::DraftMessage;
use crate::page::sections::progress::saved::SavedProgress;
use crate::page::shell::state::State;
use crate::page::shell::tests::player::run_link::{received, shows};

const NAMES: &str =
    "name worker-a pay-7f9c\nname bank card-api\nname alice buyer\nname order 42 88123";

fn name(page: &mut State, lines: &str) {
    let script = Script::parse(&format!("run lock/redis\n{lines}")).unwrap();
    page.send(FreePlayMessage::Rename(script.setup.names));
}

fn broken_draft() -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow("playground/lock/redis/draft".into()));
    page.send(DraftMessage::Expose(0));
    page.send(PlayerMessage::ToEnd);
    page
}

#[track_caller]
fn assert_named(page: &State) {
    assert!(shows(page, "pay-7f9c") && shows(page, "card-api") && shows(page, "Order 88123"));
    assert!(!shows(page, "Order 42") && !shows(page, ">alice<"));
}

#[test]
fn naming_is_no_change_of_the_run_or_its_draft() {
    let mut page = broken_draft();
    let facts = |page: &State| {
        let (run, now) = (page.run(), page.run().look());
        (
            now.fingerprint(),
            now.position(),
            run.earlier.len(),
            page.route().to_string(),
            page.cx.runs.count(),
        )
    };
    let progress =
        |page: &State| serde_json::to_string(&SavedProgress::of(&page.cx).coursework).unwrap();
    let before = (facts(&page), progress(&page));
    name(&mut page, NAMES);
    assert_named(&page);
    assert_eq!((facts(&page), progress(&page)), before);
}

#[test]
fn names_survive_a_fix_a_setting_undo_and_a_link() {
    let mut page = broken_draft();
    name(&mut page, NAMES);
    page.send(PageMessage::AskWhy(String::new()));
    assert_named(&page);
    page.send(FixesMessage::Apply(0));
    assert_named(&page);
    page.send(FreePlayMessage::Set("lease", "10s".into()));
    page.send(PlayerMessage::ToEnd);
    assert_named(&page);
    assert_named(&received(page.run()));
    for _ in 0..2 {
        page.send(FreePlayMessage::Undo);
        assert_named(&page);
    }
}

#[test]
fn undo_keeps_a_name_that_was_typed_after_the_change() {
    let mut page = broken_draft();
    let runs = page.cx.runs.count();
    page.send(FreePlayMessage::Set("lease", "10s".into()));
    name(&mut page, NAMES);
    page.send(FreePlayMessage::Undo);
    assert_named(&page);
    assert_eq!(page.cx.runs.count(), runs);
    name(&mut page, "");
    page.send(FreePlayMessage::Undo);
    assert!(!scripts::whole(&page.run().look()).contains("name "));
}

#[test]
fn a_name_stays_text() {
    let mut page = broken_draft();
    name(&mut page, "name worker-a <b>&\"x\nname worker-b `a{}b\nname bank `{node}");
    page.send(PageMessage::AskWhy(String::new()));
    for name in ["&lt;b&gt;&amp;", "ˋa{}b", "ˋ{node}"] {
        assert!(shows(&page, name), "{name}");
    }
    assert!(!shows(&page, "<b>&\"x"));
}

#[test]
fn rush_hour_keeps_the_names() {
    let mut page = broken_draft();
    name(&mut page, NAMES);
    let rush = page.playground.rush_of(page.run().look().setup()).unwrap();
    page.send(PageMessage::Go(rush));
    assert!(shows(&page, "pay-7f9c") && !shows(&page, ">worker-a<"));
}

#[test]
fn no_explanation_has_a_pronoun_that_a_renamed_customer_would_keep() {
    let declared = faultline_lessons::mistakes::loaded_files().to_lowercase();
    assert!(![" her ", " she ", "她"].iter().any(|pronoun| declared.contains(pronoun)));
}

#[test]
fn share_under_your_code_offers_a_lesson_or_says_why_not() {
    let mut page = broken_draft();
    page.send(PageMessage::Follow("code/python".into()));
    page.send(PageMessage::Dialog(Some(Dialog::Share)));
    assert!(shows(&page, "not of your own program"));
}
