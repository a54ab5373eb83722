use faultline_engine::Script;
use faultline_engine::link::End;
use faultline_engine::words::Lang;
use faultline_engine::words::report::incident_report;
use faultline_lab::Command;
use faultline_lab::runner::Runner;
use faultline_lab::sheet;
use faultline_lessons::levels;
use faultline_player::base::choices::Dialog;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::route::Route;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::player::run::Run;
use faultline_player::player::{PlayerMessage, scripts, untested};
use faultline_player::questions::sheet::panel::{JobPanel, SheetMessage};
use faultline_player::questions::why::{WhyMessage, asked_why};

use super::examples::examples;
use super::*;
use crate::page::shell::saved::{restore, save};
use crate::page::shell::state::State;
use crate::page::shell::tests::player::run_link::{received, shows};

const GRID: &str = "lab-table";
const OLDER: &str = "about an earlier text";
const NO_KEY: &str = "import bank\n\ndef pay(order):\n    bank.charge(order)\n";

/// The page, with a laboratory that answers at once.
struct CodePage {
    state: State,
    lab: Runner,
    last_sent: u32,
}

impl CodePage {
    fn at(editor: Editor) -> CodePage {
        let mut page =
            CodePage { state: State::new(Lang::En, true), lab: Runner::default(), last_sent: 0 };
        page.go_to(editor);
        page
    }

    fn send(&mut self, message: impl Into<AnyMessage>) {
        self.state.send(message);
        let jobs = &self.state.cx.jobs;
        let mut answers: Vec<_> =
            jobs.outgoing(self.last_sent).map(|ask| self.lab.ask(&ask)).collect();
        self.last_sent = jobs.count();
        answers.push(self.lab.work(|| 0.0));
        for answer in answers.into_iter().flatten() {
            self.state.send(PageMessage::Worker(Some(answer)));
        }
    }

    fn code(&self, editor: Editor) -> &YourCode {
        &self.state.code[editor as usize]
    }

    fn text_in(&self, editor: Editor) -> &str {
        self.code(editor).text(Lang::En)
    }

    /// Lists the spare texts of all editors.
    fn spare(&self) -> Vec<(Editor, &str)> {
        let editors = self.state.code.iter();
        editors
            .flat_map(|code| code.spare_texts.iter().map(|text| (code.editor, &**text)))
            .collect()
    }

    fn go_to(&mut self, editor: Editor) {
        self.send(PageMessage::Go(Route::Home(Section::Code(editor))));
    }

    fn press(&mut self, button: fn(Opened) -> CodeMessage) {
        let code = self.state.editor_shown().expect("an editor");
        let opened = Opened::new(code.editor, Lang::En, code.text(Lang::En), &code.settings);
        self.send(button(opened.unwrap()));
    }

    fn reload(&mut self) {
        let state = restore(&save(&self.state), State::new(Lang::En, true)).unwrap();
        *self = CodePage { state, lab: Runner::default(), last_sent: 0 };
        self.send(PlayerMessage::Rest);
    }

    fn shows(&self, words: &str) -> bool {
        shows(&self.state, words)
    }

    /// Returns the run of Share's link, report and pictures.
    fn shared(&self) -> Run {
        self.state.editor_shown().unwrap().shared_answer(&self.state.cx).unwrap().run(Lang::En)
    }
}

#[test]
fn every_example_runs() {
    for editor in Editor::ALL {
        assert!(examples(editor, Lang::En).len() >= 4);
        for example in examples(editor, Lang::En) {
            assert_eq!(
                Opened::new(editor, Lang::En, example.text, &[]).map(|opened| opened.unmet),
                Ok(vec![])
            );
        }
    }
}

#[test]
fn a_twin_keeps_its_settings_and_the_typed_text_through_a_reload() {
    let mut page = CodePage::at(Editor::Python);
    page.send(CodeMessage::Write(Editor::Python, Some(NO_KEY.into())));
    page.send(PageMessage::Go(Route::lesson("whose-lock-did-you-delete")));
    page.send(PageMessage::EditTwin);
    page.reload();
    assert!(page.shows("redis.delete(k)") && page.shows("Workers: 3"));
    assert_eq!(page.spare(), [(Editor::Python, NO_KEY)]);

    let has_third_worker = |page: &mut CodePage| {
        page.press(CodeMessage::Watch);
        page.state.run().look().world().names().contains(&"worker-c".into())
    };
    assert!(has_third_worker(&mut page));
    page.go_to(Editor::Python);
    page.send(CodeMessage::DefaultSettings(Editor::Python));
    assert!(!has_third_worker(&mut page));
}

#[test]
fn a_cell_opens_the_player_and_the_grid_is_there_on_return() {
    let mut page = CodePage::at(Editor::Sql);
    page.press(CodeMessage::Ask);
    assert!(!page.state.shows_player() && page.shows(GRID));
    page.send(SheetMessage::Visit(sheet::StepRef { run: 4, step: 3 }));
    assert!(page.state.cx.section() == Section::Code(Editor::Sql) && page.state.shows_player());
    let (cell, forward) = (page.state.run().clone(), page.state.route());
    page.send(SheetMessage::Leave);
    page.go_to(Editor::Sql);
    assert!(page.shows(GRID) && !page.shows(OLDER));
    page.send(PageMessage::Go(forward));
    assert!(page.state.run().is(&cell));
}

#[test]
fn each_editor_keeps_its_answer_and_knows_the_text_that_it_is_about() {
    let mut page = CodePage::at(Editor::Sql);
    page.press(CodeMessage::Ask);
    page.send(CodeMessage::Write(Editor::Sql, Some("-- something else".into())));
    page.go_to(Editor::Python);
    page.send(CodeMessage::Write(Editor::Python, Some(NO_KEY.into())));
    page.press(CodeMessage::Ask);
    for _ in ["as it is", "reloaded"] {
        assert!(!page.state.shows_player(), "what the search finds takes nobody away");
        assert!(page.shows("Open the run") && !page.shows(OLDER));
        page.go_to(Editor::Sql);
        assert!(page.shows(GRID) && page.shows(OLDER));
        page.go_to(Editor::Python);
        page.reload();
    }
}

#[test]
fn a_verdict_is_searched_for_again_only_in_another_language() {
    let mut page = CodePage::at(Editor::Sql);
    page.press(CodeMessage::Ask);
    let verdict = page.state.player().panel::<JobPanel>().unwrap().sheet().cloned().unwrap();
    page.press(CodeMessage::Watch);
    page.go_to(Editor::Sql);
    page.go_to(Editor::Script);
    page.go_to(Editor::Sql);
    assert!(std::rc::Rc::ptr_eq(
        &verdict,
        page.state.player().panel::<JobPanel>().unwrap().sheet().unwrap()
    ));
    page.send(PreferencesMessage::NextLang);
    assert!(page.shows("读已提交"));
}

#[test]
fn why_explains_the_run_that_was_found_in_the_player() {
    let mut page = CodePage::at(Editor::Python);
    page.send(CodeMessage::Write(Editor::Python, Some(NO_KEY.into())));
    page.press(CodeMessage::Ask);
    page.send(WhyMessage::Toggle { law: "an_order_is_charged_once".into(), found: Some(1) });
    assert!(page.state.shows_player() && asked_why(page.state.player()).is_some());
    page.go_to(Editor::Python);
    assert!(page.shows("It breaks"));
}

#[test]
fn share_beside_an_answer_has_the_run_that_breaks_and_tells_of_later_edits() {
    const EDITED: &str = "the link has the earlier text";
    let mut page = CodePage::at(Editor::Python);
    assert!(page.code(Editor::Python).shared_answer(&page.state.cx).is_none());
    page.send(CodeMessage::Write(Editor::Python, Some(NO_KEY.into())));
    page.press(CodeMessage::Ask);
    page.send(PageMessage::Dialog(Some(Dialog::Share)));
    assert!(page.shows("It breaks") && page.shows("share-link") && !page.shows(EDITED));
    assert!(shows(&received(&page.shared()), "Order 42 charged twice"));
    assert!(incident_report(Lang::En, &page.shared().look()).contains("charged twice"));
    page.send(CodeMessage::Write(Editor::Python, Some(format!("{NO_KEY}# later\n"))));
    assert!(page.shows(EDITED));
}

#[test]
fn share_beside_a_grid_or_the_checks_of_a_transfer_has_a_run_that_breaks() {
    let breaks = |page: &CodePage| !received(&page.shared()).run().look().broken().is_empty();
    let mut page = CodePage::at(Editor::Sql);
    page.press(CodeMessage::Ask);
    assert!(breaks(&page));

    page.go_to(Editor::Python);
    page.send(CodeMessage::Write(
        Editor::Python,
        Some(levels::find("two-phase").unwrap().start.into()),
    ));
    page.press(CodeMessage::Ask);
    page.state.answer_checks();
    assert!(breaks(&page));
}

#[test]
fn asking_again_replaces_the_run() {
    let mut page = CodePage::at(Editor::Script);
    page.press(CodeMessage::Ask);
    page.press(CodeMessage::Ask);
    assert!(page.state.cx.runs.count() == 2 && page.shows("Order 42 charged twice"));
}

#[test]
fn the_script_of_a_run_sets_aside_only_what_was_typed() {
    let mut page = CodePage::at(Editor::Script);
    page.send(CodeMessage::Write(Editor::Script, Some("# mine".into())));
    for protocol in ["agree/raft", "lock/none"] {
        page.send(PageMessage::Follow(format!("playground/{protocol}")));
        page.send(PageMessage::Edit(Editor::Script));
        page.reload();
        assert!(page.text_in(Editor::Script).starts_with(&format!("run {protocol}")));
        assert!(page.code(Editor::Script).is_answered_by(&page.state.cx, page.state.run()));
        assert_eq!(page.spare(), [(Editor::Script, "# mine")]);
    }
    page.send(CodeMessage::TakeSpare(Editor::Script, 0));
    assert_eq!((page.text_in(Editor::Script), page.spare().len()), ("# mine", 0));
}

#[test]
fn a_cure_meets_the_faults_of_its_exercise_until_one_leaves_it() {
    let faults = "at 0s submit order 42\nwhen bank charges crash worker-a 1s\nplay until quiet";
    let exercise = format!("run lock/python\nchallenge cure\n{faults}\nprogram\n{NO_KEY}");
    let mut page = CodePage::at(Editor::Python);
    page.press(CodeMessage::Watch);
    page.send(PageMessage::Follow("playground".into()));
    page.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, &exercise).unwrap().0)));
    page.send(PageMessage::Edit(Editor::Python));
    assert_eq!(page.text_in(Editor::Python), NO_KEY);
    page.press(CodeMessage::Watch);
    assert!(page.shows("Order 42 charged twice"));

    page.go_to(Editor::Python);
    page.send(CodeMessage::Write(
        Editor::Python,
        Some(NO_KEY.replace("charge(order)", "charge(order, key=order)")),
    ));
    page.reload();
    page.press(CodeMessage::Watch);
    assert!(page.shows("Solved: under these faults"));

    page.go_to(Editor::Python);
    page.send(CodeMessage::LeaveExercise);
    page.press(CodeMessage::Watch);
    assert!(page.state.run().script_to_cure().is_none());
}

#[test]
fn a_spare_text_is_offered_by_the_line_that_was_typed_into_it() {
    let mut page = CodePage::at(Editor::Sql);
    let example = examples(Editor::Sql, Lang::En)[0].text;
    for typed in ["-- mine", "-- mine\n-- and more"] {
        page.send(CodeMessage::Write(Editor::Sql, Some(format!("{example}\n{typed}"))));
        page.send(CodeMessage::Example(Editor::Sql, example));
    }
    let lines: Vec<_> =
        page.code(Editor::Sql).offers(Lang::En).into_iter().map(|offer| offer.own_line).collect();
    assert_eq!(lines, ["-- and more", "-- mine"]);
}

#[test]
fn a_scripts_run_keeps_its_changed_settings_through_back_and_forward() {
    let mut page = CodePage::at(Editor::Script);
    page.press(CodeMessage::Ask);
    let player = page.state.run().route();
    page.send(PageMessage::Go(player.clone()));
    page.send(FreePlayMessage::Set("work", "5s".into()));
    let changed = page.state.run().look().setup().clone();
    page.go_to(Editor::Script);
    page.reload();
    assert!(page.shows("You have changed this run"));
    page.send(PageMessage::Go(player));
    assert_eq!(*page.state.run().look().setup(), changed);
}

const TOO_EARLY: &str = "run lock/redis\nset fencing off\nat 0s submit order 42\n\
    when bank charges drop worker-a -> gateway\nplay until quiet\n";
const GREEN: &str = "class=\"panel board\"";

#[test]
fn a_fault_that_never_happens_is_named_while_typing_and_gets_no_tick() {
    let mut page = CodePage::at(Editor::Script);
    page.send(CodeMessage::Write(Editor::Script, Some(TOO_EARLY.into())));
    assert!(page.shows("data-troubles=\"4 “drop") && page.shows("worker-a sends it later"));
    page.press(CodeMessage::Watch);
    for _ in ["as it is", "reloaded"] {
        assert!(page.shows("Not tested. ") && page.shows("Line 4: “drop") && !page.shows(GREEN));
        page.reload();
    }
    page.send(PreferencesMessage::NextLang);
    assert!(page.shows("worker-a 要到第 10 步才发出它"));

    let mut page = CodePage::at(Editor::Script);
    page.send(CodeMessage::Write(
        Editor::Script,
        Some(TOO_EARLY.replace("drop worker-a -> gateway", "pause bank 1s")),
    ));
    assert!(!page.shows("never happened"));
    page.press(CodeMessage::Watch);
    assert!(page.shows(GREEN) && !page.shows("Not tested"));
}

#[test]
fn a_link_names_its_fault_that_never_happens() {
    let printed = Script::parse(TOO_EARLY).unwrap().to_string();
    for (text, line) in [(TOO_EARLY, 4), (&printed, 5)] {
        let end = End::of(&Script::parse(text).unwrap().play().timeline);
        let mut page = CodePage::at(Editor::Sql);
        page.send(PageMessage::Follow("playground".into()));
        let link = scripts::link(text, None, &end).unwrap();
        let Ok(scripts::Linked::Run(run, None)) = scripts::open_link(Lang::En, &link) else {
            panic!("the link opens");
        };
        page.send(PlayerMessage::Open(run));
        assert!(page.shows(&format!("Line {line}: “drop")) && !page.shows(GREEN));
    }
}

#[test]
fn a_lesson_whose_rule_never_fires_says_so_while_typing_and_at_its_end() {
    let lesson = "run lock/redis\nat 0s submit order 42\nwhen bank charges #9 crash bank\n\
        play until quiet\nsay All is well.\n";
    let mut page = CodePage::at(Editor::Script);
    page.send(CodeMessage::Write(Editor::Script, Some(lesson.into())));
    assert!(page.shows("“bank charges” occurred only once"));
    page.press(CodeMessage::Watch);
    assert!(page.shows("Line 3: “crash bank” never happened") && !page.shows(GREEN));
}

#[test]
fn a_cure_may_prevent_a_fault_that_follows_the_damage_but_not_dodge_an_earlier_one() {
    let warnings = |rule: &str, cure: &str| {
        let text = format!(
            "run lock/redis\nset fencing off\nat 0s submit order 42\nwhen worker-a acquires pause worker-a 40s\n\
             {rule}\nplay until quiet\ncure set {cure}\nplay until quiet\n"
        );
        untested::in_script(Lang::En, &scripts::read(Lang::En, &text).unwrap())
    };
    assert_eq!(warnings("when bank charges #2 pause gateway 1s", "fencing on"), []);
    let dodged = warnings("when redis expires pause gateway 1s", "lease 60s");
    assert!(dodged[0].line == 5 && dodged[0].what.starts_with("With the cure"), "{dodged:?}");
}

#[test]
fn sql_whose_race_was_not_tested_is_not_green_in_either_search() {
    let mut page = CodePage::at(Editor::Sql);
    page.send(CodeMessage::Write(
        Editor::Sql,
        Some(include_str!("../../../../tests/data/sql/pasted/django.sql").into()),
    ));
    page.press(CodeMessage::Ask);
    assert!(page.shows("Not tested: the SQL lacks") && !page.shows("class=\"good"));
    page.press(CodeMessage::Watch);
    page.send(SheetMessage::Ask(Command::BreakAny, None));
    assert_eq!(
        page.state.player().panel::<JobPanel>().unwrap().sheet().unwrap().title,
        "Not tested"
    );
    page.send(PlayerMessage::ToEnd);
    assert!(!page.state.run().look().is_unsettled() && page.shows("panel board unsettled"));
}
