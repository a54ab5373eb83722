//! The page and its laboratory together, without a browser.

use faultline::page::notice::Notice;
use faultline::page::run::Run;
use faultline::page::{
    FreePlayMessage, LearnMessage, PageMessage, PlayerMessage, PreferencesMessage, SheetMessage,
    WhyMessage, saved,
};
use faultline_engine::Script;
use faultline_engine::words::Lang;
use faultline_lab::message::Topic;
use faultline_lab::sheet::{Block, Kind};
use faultline_lab::{Command, Goal};
use serde_json::Value;

use super::session::{Session, shown_index};

#[test]
fn what_is_found_is_opened_where_the_law_breaks_and_can_be_explained() {
    let mut session = Session::new();
    session.ask(Command::Form(Goal::Break), None);
    session.ask(Command::Search(Goal::Break), Some(0));
    assert_eq!(session.sheet().title, "It breaks");
    assert!(session.text().contains("breaks with 1 "), "{}", session.text());
    assert_eq!((session.page.cx.runs.count(), shown_index(&session.page)), (2, 1));
    let here = session.page.run().look().position();
    assert_eq!(session.page.run().look().world().books().payments[0].times(), 2);

    let sheet = session.sheet();
    let buttons = sheet.blocks.iter().flat_map(|block| match block {
        Block::Buttons(buttons) => &buttons[..],
        _ => &[],
    });
    let why = buttons.filter_map(|button| Some((button.explains.clone()?, button.run))).next();
    let (law, run) = why.expect("a button for Why?");
    assert_eq!(law, "an_order_is_charged_once");
    session.send(PlayerMessage::ToStart);
    session.send(WhyMessage::Toggle { law, found: Some(run) });
    assert_eq!((shown_index(&session.page), session.page.cx.runs.count()), (1, 2));
    assert_eq!(session.page.run().look().position(), here);
}

fn grid_of(sql: &str) -> Session {
    let script = Script::parse(&format!("run wallet/sql\nprogram\n{sql}")).unwrap();
    let mut session = Session::new();
    session.send(PlayerMessage::Open(Box::new(Run::new(script.timeline()))));
    session.send(SheetMessage::Ask(Command::Grid, None));
    session
}

fn assert_copies_in_order(sql: &str, parts: &[&str]) {
    let copied = grid_of(sql).sheet().blocks.iter().find_map(|block| match block {
        Block::Files(files) => Some(files[0].content.clone()),
        _ => None,
    });
    let copied = copied.unwrap();
    parts.iter().fold(&copied[..], |rest, part| {
        rest.split_once(part).unwrap_or_else(|| panic!("{part} is missing in {copied}")).1
    });
}

#[test]
fn a_copied_answer_stands_alone_and_keeps_text_as_text() {
    let sql = "CREATE TABLE t (id INT PRIMARY KEY, n INT); -- ```\nINSERT INTO t VALUES (1, 1);\n\
               -- transaction: take()\nUPDATE t SET n = n - 1;\n-- run: take()\n-- run: take()\n";
    assert_copies_in_order(
        sql,
        &["**Safe", "Faultline simulated", "| safe |", "````sql\nCREATE", "\n````\n"],
    );
    assert_copies_in_order(
        &format!("{sql}-- never: <b>|*\nSELECT * FROM t WHERE n < 0;\n"),
        &["**No race is needed", r"| ✗ \<b>\|\* |", "Statement by statement", "<details>"],
    );
}

#[test]
fn the_grid_names_what_a_safe_cell_would_hide() {
    for (name, said) in [
        ("matched-rows", "The verdict depends on the driver"),
        ("no-rows", "Line 8: UPDATE never commits a change"),
        ("always-fails", "Line 11 fails even when a call runs alone: ERROR 23505"),
        ("never-called", "nothing calls the transaction “fee”"),
    ] {
        let sql =
            std::fs::read_to_string(format!("tests/data/sql/seemingly-safe/{name}.sql")).unwrap();
        let text = grid_of(&sql).text();
        assert!(text.contains(said) && !text.contains("Safe:"), "{text}");
    }
}

#[test]
fn the_grid_names_the_column_whose_values_are_not_known() {
    for (sql, column) in [
        (include_str!("../data/sql/unknown/order-of-text.sql"), "accounts.id"),
        (include_str!("../data/sql/unknown/domain-as-the-guard.sql"), "accounts.balance"),
        (include_str!("../data/sql/unknown/collation-without-case.sql"), "bonuses.email"),
    ] {
        let text = grid_of(sql).text();
        assert!(text.contains(column) && !text.contains("Safe:"), "{text}");
    }
}

/// Two workers hold the lock before the second one charges. What matters to the customer is found all the same.
#[test]
fn of_several_laws_the_most_serious_is_shown() {
    let mut session = Session::new();
    session.ask(Command::BreakAny, None);
    assert_eq!(session.sheet().title, "It breaks");
    assert!(session.text().contains("An order is charged once"), "{}", session.text());
    assert_eq!(session.page.run().look().world().books().payments[0].times(), 2);
}

#[test]
fn with_fencing_the_law_is_proved_within_its_bounds_in_both_languages() {
    let mut session = Session::new();
    session.send(FreePlayMessage::Set("fencing", "on".into()));
    session.ask(Command::Form(Goal::Prove), None);
    session.ask(Command::Search(Goal::Prove), Some(0));
    assert_eq!(session.sheet().title, "It holds");
    let said = session.text();
    assert!(said.contains("“An order is charged once” holds under 1 fault."), "{said}");
    assert!(
        said.contains("of the first 60 s: crash, pause, cut, drop, duplicate, delay."),
        "{said}"
    );
    assert!(said.contains("Not tried: set a clock forward, "), "{said}");
    assert_eq!(session.page.cx.runs.count(), 2, "nothing was opened but the run with fencing");
    session.send(PreferencesMessage::NextLang);
    assert_eq!(session.sheet().title, "成立");
}

#[test]
#[ignore = "thorough"]
fn money_that_an_outage_loses_is_not_called_safe() {
    let mut session = Session::new();
    session.send(PageMessage::Follow("play-checkout/webhooks".into()));
    session.send(FreePlayMessage::Set("duplicates", "unique-id".into()));
    session.ask(Command::BreakAny, Some(0));
    let said = session.text();
    assert_eq!(session.sheet().title, "An outage can lose money", "{said}");
    assert!(
        said.contains("1 crash of database (down for 24 h") && !said.contains("is safe"),
        "{said}"
    );
    session.send(PreferencesMessage::NextLang);
    assert!(session.text().contains("资金可能永久丢失"), "{}", session.text());
}

const BLOCKS: &str = "It holds, but it can block";

/// No lock can settle an order while the bank is down. So a search for that law crashes only workers that
/// others can replace, whether it starts from a button or from the form.
#[test]
#[ignore = "thorough"]
fn what_must_happen_in_the_end_is_asked_for_where_others_can_go_on() {
    for (acquire, title) in [("set-nx-px", BLOCKS), ("setnx-then-expire", "It breaks")] {
        let mut session = Session::new();
        session.send(FreePlayMessage::Set("fencing", "on".into()));
        session.send(FreePlayMessage::Set("acquire", acquire.into()));
        // Whatever was filled in before is not meant.
        session.ask(Command::Form(Goal::Break), None);
        session.fill("law", "money_is_conserved");
        session.ask(Command::BreakAny, Some(0));
        assert_eq!(session.sheet().title, title, "{}", session.text());
        assert!(session.text().contains("Every order is settled"), "{}", session.text());
        let left_out = ["only worker-a, worker-b may fail", "1 crash of redis blocks the order"];
        let says_so = left_out.iter().all(|one| session.text().contains(one));
        assert_eq!(says_so, title == BLOCKS, "{}", session.text());
    }
    let mut session = Session::new();
    session.ask(Command::Form(Goal::Break), None);
    let workers = "<option value=\"workers\" selected>";
    assert!(!session.text().contains(workers), "{}", session.text());
    session.fill("law", "every_order_is_settled");
    session.ask(Command::Form(Goal::Break), None);
    assert!(session.text().contains(workers), "{}", session.text());
    session.ask(Command::Search(Goal::Break), Some(0));
    let said = session.text();
    let bounds = "(crash, drop, duplicate, delay; only worker-a, worker-b may fail)";
    assert!(said.contains(bounds), "{said}");
}

#[test]
fn what_a_payment_costs_is_drawn_and_can_be_saved() {
    let mut session = Session::new();
    session.ask(Command::Experiments, None);
    assert!(session.text().contains("How long a pause until the customer pays twice?"));
    session.ask(Command::Experiment("costs".into()), Some(0));
    let drawn = session.text();
    for wanted in [">Redlock</text>", "download=\"costs-lock.svg\"", "download=\"costs-lock.csv\""]
    {
        assert!(drawn.contains(wanted), "{wanted}: {drawn}");
    }
}

#[test]
#[ignore = "thorough"]
fn without_time_a_lock_is_proved() {
    for (fencing, title) in [("on", "It holds"), ("off", "It breaks")] {
        let mut session = Session::new();
        session.send(FreePlayMessage::Set("fencing", fencing.into()));
        session.ask(Command::Form(Goal::Prove), None);
        session.fill("way", "asynchronous");
        session.fill("timers", "4");
        session.fill("faults", "0");
        session.ask(Command::Search(Goal::Prove), Some(0));
        assert_eq!(session.sheet().title, title);
    }
}

#[test]
fn no_fault_breaks_nothing_and_the_bounds_are_said() {
    let mut session = Session::new();
    session.ask(Command::Form(Goal::Break), None);
    session.fill("faults", "0");
    session.ask(Command::Search(Goal::Break), Some(0));
    assert!(session.text().contains("holds without faults"), "{}", session.text());
    session.ask(Command::Form(Goal::Break), Some(0));
    assert!(session.text().contains("<option value=\"0\" selected>"), "it is still filled in");
}

/// The faults that are selected in the form.
fn ticked(session: &Session) -> Vec<String> {
    let ticked = |block: &Block| match block {
        Block::Field(field) if field.kind == Kind::Check && field.value == "on" => {
            Some(field.name.clone())
        }
        _ => None,
    };
    session.sheet().blocks.iter().filter_map(ticked).collect()
}

#[test]
fn with_another_law_other_bounds_are_proposed_but_what_was_filled_in_stays() {
    let mut session = Session::new();
    session.ask(Command::Form(Goal::Prove), None);
    assert_eq!(ticked(&session), ["crash", "pause", "cut", "drop", "duplicate", "delay"]);
    session.fill("law", "every_order_is_settled");
    assert_eq!(ticked(&session), ["crash", "drop", "duplicate", "delay"]);
    assert!(session.text().contains("<option value=\"workers\" selected>"), "{}", session.text());
    assert!(session.text().contains("what must happen in the end"));

    // Selecting a default is a choice, too.
    session.fill("pause", "on");
    session.fill("drop", "");
    session.fill("law", "an_order_is_charged_once");
    assert_eq!(ticked(&session), ["crash", "pause", "cut", "duplicate", "delay"]);
    assert!(session.text().contains("<option value=\"all\" selected>"), "{}", session.text());
    session.fill("suffers", "all");
    session.fill("law", "every_order_is_settled");
    assert_eq!(ticked(&session), ["crash", "pause", "duplicate", "delay"]);
    assert!(session.text().contains("<option value=\"all\" selected>"), "{}", session.text());

    // Another language redraws everything with the values that were entered.
    session.send(PreferencesMessage::Lang(Lang::Zh));
    assert!(session.text().contains("<option value=\"every_order_is_settled\" selected>"));
    assert_eq!(ticked(&session), ["crash", "pause", "duplicate", "delay"]);
}

#[test]
fn what_was_filled_in_is_told_until_it_has_arrived() {
    let mut session = Session::new();
    session.ask(Command::Form(Goal::Prove), None);
    // A busy page may deliver only its last ask.
    session.page.send(SheetMessage::Fill("faults".into(), "0".into()));
    session.fill("drop", "");
    session.ask(Command::Search(Goal::Prove), Some(0));
    assert!(session.text().contains("holds without faults"), "{}", session.text());
}

#[test]
fn the_law_that_the_form_shows_is_the_one_that_is_searched_for() {
    let mut session = Session::new();
    let script = faultline_lessons::scripts::find("the-owner-died").expect("a script").text;
    let run = Script::parse(script).expect("it can be read").play().timeline;
    session.send(PlayerMessage::Open(Box::new(Run::new(run))));
    session.ask(Command::Form(Goal::Break), None);
    assert!(session.text().contains("<option value=\"every_order_is_settled\" selected>"));
    session.ask(Command::Search(Goal::Break), Some(0));
    assert!(session.text().contains("“Every order is settled” breaks"), "{}", session.text());
}

#[test]
#[ignore = "thorough"]
fn the_par_of_every_challenge_is_one_fault() {
    let challenge = |session: &Session| {
        let session = saved::save(&session.page);
        let mut records = session.lines().map(|line| line.parse::<Value>().expect("JSON"));
        records.find_map(|record| record["workspace"]["challenge"].as_object().cloned())
    };
    for lesson in
        faultline_lessons::LESSONS.iter().filter(|lesson| lesson.script.task.challenge.is_some())
    {
        let mut session = Session::new();
        session.send(LearnMessage::Challenge(Some(lesson.id)));
        assert_eq!(challenge(&session).expect("it was taken up")["par"], 1, "{}", lesson.id);
        assert!(session.panel().is_none(), "the diagram keeps its place");
        session.send(LearnMessage::Challenge(None));
        assert!(challenge(&session).is_none());
    }
}

#[test]
fn clicks_faster_than_their_delivery_all_count() {
    let mut session = Session::new();
    session.ask(Command::Form(Goal::Break), None);
    session.tell(SheetMessage::Ask(Command::Search(Goal::Break), Some(0)));
    let press = |session: &mut Session, times| {
        let before = session.page.cx.jobs.count();
        for _ in 0..times {
            session.page.send(SheetMessage::Ask(Command::Pause, None));
        }
        session.carry(before);
        session.runner.is_busy()
    };
    assert!(press(&mut session, 2), "it stood still, and went on");
    assert!(!press(&mut session, 1));
    assert!(!press(&mut session, 4));
    // Changing the language at that moment must not lose a click.
    let before = session.page.cx.jobs.count();
    session.page.send(SheetMessage::Ask(Command::Pause, None));
    session.page.send(PreferencesMessage::Lang(Lang::Zh));
    session.carry(before);
    assert!(session.runner.is_busy());
}

#[test]
fn answers_to_what_is_no_longer_asked_are_not_shown() {
    let mut session = Session::new();
    session.page.send(SheetMessage::Ask(Command::History, None));
    let text = session.page.cx.jobs.request(Topic::Sheet).expect("an ask");
    session.runner.ask(&text);
    let answer = session.runner.work(|| 0.0).expect("an answer");
    session.page.send(SheetMessage::Leave);
    session.page.send(PageMessage::Worker(Some(answer)));
    assert!(session.panel().is_none());
    session.page.send(PageMessage::Worker(Some("nonsense".into())));
    assert!(session.panel().is_none());
    assert!(!Command::Leave.begins_job());
}

#[test]
fn a_request_that_a_newer_worker_cannot_read_ends_in_a_notice() {
    let mut session = Session::new();
    session.page.send(SheetMessage::Ask(Command::History, None));
    let text =
        session.page.cx.jobs.request(Topic::Sheet).expect("an ask").replace("History", "Retired");
    let answer = session.runner.ask(&text).expect("an answer");
    session.page.send(PageMessage::Worker(Some(answer)));
    assert!(session.panel().is_none());
    assert_eq!(session.page.cx.notice(), Some(Notice::Updated));
}
