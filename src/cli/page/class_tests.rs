//! A whole class without a network: the trainer's browsers, the server's room, and phones.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use faultline_engine::words::Lang;
use faultline_lab::json;
use faultline_lessons::editing::{Edit, Field};
use faultline_lessons::plan::{Plan, TWO_HOURS};
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::widgets::written;
use faultline_tiers::by_tier;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;
use serde_json::{Value, json};

use super::room::Room;
use super::store::Saved;
use crate::class::exercise::Work;
use crate::class::lead::SlidePosition;
use crate::class::results::{cohorts, csv};
use crate::class::screen::{ClassReport, Phase, Shown};
use crate::page::app::{App, AppProps};
use crate::page::saved::{restore, save};
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::teach::TeachMessage;
use crate::page::sections::teach::course::agenda;
use crate::page::sections::teach::editor::EditorMessage;
use crate::page::shell::state::State;

const ON: LessonMessage = LessonMessage::Clicker { onward: true };
const BACK: LessonMessage = LessonMessage::Clicker { onward: false };
const QUESTION: &str = "double-spend/what-stops-it";
const TALK: &str = "title Our talk\nrun lock/none\nat 0s submit order 42\nplay 2 steps\nsay One.\nplay 1 step\nsay Two.\n\
    ask Who was paged?\nright Nobdy\nchoice Payments\nplay 1 step\nsay Three.\n";

/// A browser that has opened the trainer's link.
struct Browser {
    page: State,
    unsent: Vec<Shown>,
    last_shown: Option<Shown>,
}

impl Browser {
    fn open(session: Option<&str>) -> Browser {
        let mut fresh = State::new(Lang::En, true);
        fresh.cx.window.mode = DisplayMode::Presented;
        let mut page = match session {
            Some(session) => restore(session, fresh).unwrap(),
            None => fresh,
        };
        page.cx.window.today = "2027-01-04".into();
        Browser { page, unsent: Vec::new(), last_shown: None }
    }

    /// Returns the page's text.
    fn text(&self) -> String {
        let html = written::<App>(AppProps { state: self.page.clone(), size: (0, 0) });
        html.split('<').filter_map(|piece| Some(piece.split_once('>')?.1)).collect()
    }

    /// Returns the lines of "Save as CSV".
    fn results(&self) -> BTreeSet<String> {
        let results = self.page.cx.progress.results();
        csv(results, &cohorts(results), Lang::En).lines().skip(1).map(str::to_owned).collect()
    }

    /// Describes the slide. Only the browser that plays an exercise's solution shows it, so it is left out.
    fn slide(&self) -> String {
        let (screen, cx) = (self.page.run_screen(), &self.page.cx);
        let screen = screen.without_solution(cx).unwrap_or_else(|| screen.clone());
        let slide = (screen.slide_position(), screen.slide(cx), screen.phase(cx));
        format!(
            "{:?}",
            (self.page.route(), slide, screen.goal_slide(cx), screen.shared_fix_slide(cx))
        )
    }

    fn phase(&self) -> Option<Phase> {
        self.page.run_screen().phase(&self.page.cx)
    }
}

struct Classroom {
    server: String,
    room: Room,
    browsers: Vec<Browser>,
    now: Duration,
}

impl Classroom {
    /// Presents "Two hours" in one browser.
    fn presenting() -> Classroom {
        let (server, room, now) = ("server".into(), Room::default(), Duration::ZERO);
        let mut class = Classroom { server, room, browsers: Vec::new(), now };
        class.open_browser(None);
        class.present();
        class
    }

    fn present(&mut self) {
        let plan = Plan { lessons: TWO_HOURS.plan().lessons, ..Plan::default() };
        self.send(0, TeachMessage::Present(plan));
        self.exchange_all();
    }

    /// Presents an own lesson, and then the first one of "Two hours".
    fn presenting_a_talk() -> Classroom {
        let mut class = Classroom::presenting();
        class.act(0, TeachMessage::Write(TALK.into()));
        let talk = class.browsers[0].page.cx.progress.own_lessons()[0];
        class.act(
            0,
            TeachMessage::Present(Plan { lessons: vec![talk, "double-spend"], ..Plan::default() }),
        );
        class
    }

    /// Leaves the presentation for Teach's home, does something there, and continues.
    fn in_a_break(&mut self, at: usize, does: impl FnOnce(&mut Classroom)) {
        self.exchange_all();
        self.act(at, PageMessage::Go(Route::Home(Section::Teach)));
        does(self);
        self.act(at, TeachMessage::Resume);
    }

    fn delete_and_undo(&mut self, at: usize) {
        self.in_a_break(at, |class| {
            let has_rows = !class.browsers[at].page.cx.progress.results().is_empty();
            if has_rows {
                class.act(at, TeachMessage::ForgetResults);
                let Some(Notice::Deleted(_, time)) = class.browsers[at].page.cx.notice() else {
                    panic!("no Undo")
                };
                class.act(at, PageMessage::Undelete(time));
            }
        });
    }

    fn edit_talk(&mut self, at: usize, part: usize, edit: Edit) {
        self.in_a_break(at, |class| {
            let talk = class.browsers[at].page.cx.progress.own_lessons()[0];
            class.act(at, TeachMessage::Edit(talk));
            class.act(at, EditorMessage::Edit(part, edit));
            class.act(at, PageMessage::Go(Route::Home(Section::Teach)));
        });
    }

    /// Goes to the course's closing slide and back, and then restarts the server.
    fn look_at_the_end(&mut self, at: usize) {
        self.exchange_all();
        let last = agenda(self.browsers[at].page.cx.course(), Lang::En).pop().unwrap().item;
        self.act(at, ClassMessage::Jump(last));
        assert!(self.room.has_ended());
        self.act(at, ClassMessage::Jump((0, SlidePosition::Lesson)));
        assert!(!self.room.has_ended(), "a restart would begin another class");
        self.restart();
    }

    fn open_browser(&mut self, session: Option<&str>) {
        self.browsers.push(Browser::open(session));
        self.exchange_all();
    }

    fn reload(&mut self, at: usize) {
        self.browsers[at] = Browser::open(Some(&save(&self.browsers[at].page)));
        self.exchange(at);
    }

    fn restart(&mut self) {
        self.room = json::read(&json::write(&self.room)).unwrap();
        self.room.migrate();
    }

    /// Lets a browser handle a message. The server does not know of it yet.
    fn send(&mut self, at: usize, message: impl Into<AnyMessage>) {
        self.now += Duration::from_millis(10);
        let Browser { page, unsent, last_shown } = &mut self.browsers[at];
        page.cx.window.now_ms = self.now.as_millis() as f64;
        page.send(message);
        let shown = page.run_screen().shown(&page.cx);
        if let Some(shown) = shown.as_ref().filter(|_| shown != *last_shown) {
            unsent.retain(|earlier| earlier.is_needed_before(shown));
            unsent.push(shown.clone());
        }
        *last_shown = shown;
    }

    /// Sends a browser's screens, and fetches the report.
    fn exchange(&mut self, at: usize) {
        for shown in self.browsers[at].unsent.drain(..) {
            self.room.show(json::read(&json::write(&shown)).unwrap());
        }
        let report = ClassReport { server: self.server.clone(), ..self.room.report(self.now) };
        self.send(at, ClassMessage::Report(json::write(&report)));
    }

    fn exchange_all(&mut self) {
        for at in (0..self.browsers.len()).cycle().take(2 * self.browsers.len()) {
            self.exchange(at);
        }
    }

    fn act(&mut self, at: usize, message: impl Into<AnyMessage>) {
        self.send(at, message);
        self.exchange_all();
    }

    fn press_until(&mut self, press: LessonMessage, is_there: impl Fn(&Value) -> bool) {
        for _ in 0..100 {
            if is_there(&self.phone("watcher")) {
                return;
            }
            self.act(0, press.clone());
        }
        panic!("the slide does not come");
    }

    /// Returns what a phone shows.
    fn phone(&mut self, device: &str) -> Value {
        json!(self.room.see(device, self.now))
    }

    /// Taps a choice of the question that a phone shows. Returns whether the vote is in.
    fn tap(&mut self, device: &str, choice: usize) -> bool {
        let seen = self.phone(device);
        self.room.vote(device, seen["question"].as_str().unwrap(), choice, self.now)
    }

    /// Opens the exercise that a phone shows. Returns its id if that counts.
    fn begin_exercise(&mut self, device: &str) -> Option<String> {
        let exercise = self.phone(device)["drill"]["id"].as_str()?.to_owned();
        let work = Work { exercise, ..Work::default() };
        self.room.exercises_mut().begin(&work, device).map(|_| work.exercise)
    }

    fn let_phones_sleep(&mut self) {
        self.now += Duration::from_secs(60);
    }

    #[track_caller]
    fn assert_shows(&mut self, at: usize, text: &str) {
        self.exchange_all();
        let shown = self.browsers[at].text();
        assert!(shown.contains(text), "no “{text}” in: {shown}");
    }
}

fn is_open(question: &str) -> impl Fn(&Value) -> bool {
    move |seen| seen["question"] == question && seen["phase"] == "open"
}

#[test]
fn going_back_from_fix_it_keeps_the_vote_of_a_phone_that_has_left() {
    let mut class = Classroom::presenting();
    class.act(0, PageMessage::Follow("teach/double-spend/fix".into()));
    assert!(class.tap("stays", 0) && class.tap("leaves", 1));
    class.let_phones_sleep();
    class.assert_shows(0, "Votes: 2.");
    let results = class.browsers[0].results();

    class.act(0, BACK);
    assert_ne!(class.phone("stays")["question"], "double-spend/#fix");
    class.act(0, ON);
    assert_eq!(class.phone("stays")["mine"], 0);
    class.assert_shows(0, "Votes: 2. Phones: 1.");
    assert_eq!(class.browsers[0].results(), results);
}

#[test]
fn an_answered_question_keeps_its_votes_and_takes_new_ones_only_when_it_is_asked_again() {
    let mut class = Classroom::presenting();
    class.press_until(ON, is_open(QUESTION));
    assert!(class.tap("a", 0) && class.tap("b", 1));
    class.press_until(ON, |seen| seen["question"] == "double-spend/#fix");
    let results = class.browsers[0].results();

    class.press_until(BACK, |seen| seen["question"] == QUESTION && seen["phase"] == "counted");
    class.act(0, BACK);
    class.assert_shows(0, "Votes: 2. Phones: 3. Voting is closed");
    assert!(!class.tap("a", 1) && !class.tap("c", 1));
    assert_eq!(class.phone("a")["counts"], json!([1, 1, 0]));

    class.act(0, ClassMessage::AskAgain);
    class.assert_shows(0, "Votes: 0.");
    assert_eq!((&class.browsers[0].results(), &class.phone("a")["mine"]), (&results, &Value::Null));
    assert!(class.tap("a", 1));
    class.assert_shows(0, "Votes: 1.");
    let now = class.browsers[0].results();
    let [new] = Vec::from_iter(now.difference(&results))[..] else { panic!("{now:?}") };
    assert!(now.is_superset(&results) && new.contains("payment? (vote 2)"), "{now:?}");
}

#[test]
fn a_question_that_was_skipped_or_had_another_class_is_open() {
    let mut class = Classroom::presenting();
    class.press_until(ON, |seen| seen["phase"] == "answered");
    class.press_until(BACK, is_open(QUESTION));
    assert!(class.tap("a", 0));
    class.press_until(ON, |seen| seen["phase"] == "answered");

    class.present();
    class.press_until(ON, is_open(QUESTION));
    assert!(class.tap("b", 1));
    class.assert_shows(0, "Votes: 1.");
    assert_eq!(cohorts(class.browsers[0].page.cx.progress.results()).len(), 2);
}

#[test]
fn a_second_browser_joins_the_class_at_its_exercise_and_the_first_follows_it() {
    let mut class = Classroom::presenting();
    class.press_until(ON, is_open(QUESTION));
    class.tap("a", 1);
    class.act(0, ClassMessage::Vote { choice: 0, count: 4 });
    class.send(0, ClassMessage::Jump((0, SlidePosition::After(0))));
    class.exchange_all();
    assert!(class.begin_exercise("a").is_some() && class.begin_exercise("b").is_some());
    let on_phone = class.phone("a");

    class.open_browser(None);
    assert_eq!(class.phone("a"), on_phone);
    for at in [0, 1] {
        class.assert_shows(at, "2 begun · 0 solved");
    }
    assert_eq!(class.browsers[1].results(), class.browsers[0].results());
    assert_eq!(class.browsers[1].results().len(), 2);

    class.act(1, BACK);
    assert_eq!(class.phone("a")["drill"]["open"], false);
    assert_eq!(class.browsers[0].slide(), class.browsers[1].slide());
    class.act(0, ON);
    class.assert_shows(1, "2 begun · 0 solved");
}

#[test]
#[ignore = "thorough"]
fn two_browsers_that_take_turns_show_the_slides_of_a_single_one() {
    let (mut alone, mut class) = (Classroom::presenting(), Classroom::presenting());
    class.open_browser(None);
    for (nth, press) in [ON, BACK].into_iter().flat_map(|press| vec![press; 130]).enumerate() {
        for class in [&mut alone, &mut class] {
            class.tap("a", 0);
            class.exchange_all();
        }
        let is_at_exercise = alone.phone("a")["drill"]["open"] == true
            && alone.browsers[0].page.run_screen().slide_position() != SlidePosition::Lesson;
        let at = if is_at_exercise { 0 } else { nth % 2 };
        alone.act(0, press.clone());
        class.act(at, press);
        for browser in &class.browsers {
            assert_eq!(browser.slide(), alone.browsers[0].slide(), "press {nth}");
        }
    }
    assert_eq!(class.browsers[1].results(), alone.browsers[0].results());
}

#[test]
fn a_browser_that_has_slept_through_the_start_of_a_class_joins_it() {
    let mut class = Classroom::presenting();
    class.open_browser(None);
    let asleep = class.browsers.remove(1);
    class.present();
    class.press_until(ON, is_open(QUESTION));
    class.tap("a", 1);

    class.browsers.push(asleep);
    class.act(1, ON);
    class.assert_shows(1, "Votes: 1.");
}

#[test]
fn the_phones_get_a_talks_own_names() {
    let talk = "title Our incident\nrun lock/redis\nname worker-a pay-7f9c\nat 0s submit order 42\n\
        play until worker-a acquires\nsay worker-a has the lock.\nask believers\nplay 1 step\nsay So it is.";
    let mut class = Classroom::presenting();
    class.act(0, TeachMessage::Write(talk.into()));
    class.act(0, EditorMessage::Present);
    class.press_until(ON, |seen| seen["phase"] == "open");
    let seen = class.phone("a");
    assert!(seen["choices"].to_string().contains("pay-7f9c"), "{seen}");
    assert!(!seen["choices"].to_string().contains("worker-a"), "{seen}");
}

#[test]
fn a_released_class_goes_on_with_its_results_and_its_answered_questions_stay_closed() {
    let released = |file| std::fs::read_to_string(format!("tests/data/released/ef356f5/{file}"));
    let Saved { id, mut room, .. }: Saved = json::read(&released("class.json").unwrap()).unwrap();
    room.migrate();
    let mut class = Classroom { server: id, room, browsers: Vec::new(), now: Duration::ZERO };
    class.open_browser(Some(&released("class-trainer.session").unwrap()));
    class.act(0, PageMessage::Follow("teach/double-spend/fix".into()));
    class.act(0, BACK);
    class.act(0, ON);
    class.assert_shows(0, "Votes: 2.");
    assert!(!class.tap("latecomer", 2));

    let results = class.browsers[0].page.cx.progress.results();
    let file = released("faultline-results.csv").unwrap();
    assert_eq!(csv(results, &cohorts(results), Lang::En), file);
}

#[test]
fn deleting_the_results_and_undoing_that_goes_on_with_the_same_class() {
    let mut class = Classroom::presenting();
    class.press_until(ON, is_open(QUESTION));
    assert!(class.tap("a", 0) && class.tap("b", 1));
    class.exchange_all();
    let (results, on_phone) = (class.browsers[0].results(), class.phone("a"));
    class.delete_and_undo(0);
    class.assert_shows(0, "Votes: 2.");
    assert_eq!(
        (class.browsers[0].results(), &class.phone("a")["round"]),
        (results, &on_phone["round"])
    );
}

#[test]
fn deleted_results_stay_deleted_after_a_reload() {
    let mut class = Classroom::presenting();
    class.press_until(ON, is_open(QUESTION));
    assert!(class.tap("a", 0));
    class.exchange_all();
    class.act(0, PageMessage::Go(Route::Home(Section::Teach)));
    class.act(0, TeachMessage::ForgetResults);
    class.reload(0);
    class.exchange_all();
    assert_eq!(class.browsers[0].results().len(), 0);
}

#[test]
fn the_editor_presents_a_corrected_lesson_to_the_same_class() {
    let mut class = Classroom::presenting_a_talk();
    class.press_until(ON, |seen| seen["phase"] == "open");
    assert!(class.tap("a", 0) && class.tap("b", 1));
    class.exchange_all();
    class.act(0, TeachMessage::Edit(class.browsers[0].page.cx.progress.own_lessons()[0]));
    class.act(0, EditorMessage::Edit(1, Edit::Type(Field::Choice(0), "Nobody".into())));
    class.act(0, EditorMessage::Present);
    class.press_until(ON, |seen| seen["phase"] == "open");
    class.assert_shows(0, "Votes: 2.");
    class.assert_shows(0, "Nobody");
    assert_eq!(class.browsers[0].results().len(), 1);
}

#[test]
fn a_question_keeps_its_votes_through_a_typo_and_a_new_slide_but_not_through_a_new_choice() {
    let mut class = Classroom::presenting_a_talk();
    let is_asked = |seen: &Value| seen["phase"] == "open";
    class.press_until(ON, is_asked);
    assert!(class.tap("a", 0) && class.tap("b", 1));
    let edits = [
        (0, Edit::Type(Field::Sentence, "First.".into()), "Votes: 2."),
        (1, Edit::Type(Field::Choice(0), "Nobody".into()), "Votes: 2."),
        (0, Edit::AddSlide, "Votes: 2."),
        (2, Edit::AddChoice, "Votes: 0."),
    ];
    for (part, edit, votes) in edits {
        class.edit_talk(0, part, edit);
        class.press_until(ON, is_asked);
        class.assert_shows(0, votes);
        assert_eq!(class.browsers[0].results().len(), 1);
    }
}

#[test]
fn a_score_belongs_to_its_class_and_has_each_question_once() {
    let mut class = Classroom::presenting();
    for choice in [0, 1] {
        class.press_until(ON, |seen| {
            seen["phase"] == "open" && seen["question"].as_str().unwrap().starts_with(QUESTION)
        });
        assert!(class.tap("a", choice));
        class.press_until(ON, |seen| seen["phase"] == "answered");
        assert_eq!(class.phone("a")["score"][1], 1);
        class.press_until(BACK, |seen| seen["phase"] == "counted");
        class.act(0, BACK);
        class.act(0, ClassMessage::AskAgain);
    }
    class.present();
    assert_eq!(class.phone("a")["score"], json!([0, 0]));
}

#[test]
fn continue_in_a_browser_that_had_left_goes_to_the_class() {
    let mut class = Classroom::presenting();
    class.open_browser(None);
    class.in_a_break(1, |class| class.press_until(ON, is_open(QUESTION)));
    assert!(is_open(QUESTION)(&class.phone("a")));
    assert_eq!(class.browsers[0].slide(), class.browsers[1].slide());
}

#[test]
fn the_class_of_release_0_3_goes_on_at_its_open_vote() {
    let released =
        |file| std::fs::read_to_string(format!("tests/data/released/693f8a5/{file}")).unwrap();
    let Saved { id, room, .. }: Saved =
        json::read(&released("class-127.0.0.1-18302.json")).unwrap();
    let mut class = Classroom { server: id, room, browsers: Vec::new(), now: Duration::ZERO };
    class.restart();
    class.open_browser(Some(&released("trainer.session")));
    for (device, score) in
        [("aaaaaaaaaaaaaaaaaaaaaaa1", [2, 2]), ("bbbbbbbbbbbbbbbbbbbbbbb2", [1, 2])]
    {
        let seen = class.phone(device);
        assert!(is_open("double-spend/#fix")(&seen) && seen["mine"].is_number(), "{seen}");
        assert_eq!(seen["score"], json!(score));
    }
    let results = class.browsers[0].page.cx.progress.results();
    assert_eq!(csv(results, &cohorts(results), Lang::En), released("faultline-results.csv"));
}

/// The class's votes, by the id that its phones saw.
#[derive(Default)]
struct Expected {
    votes: BTreeMap<String, BTreeMap<String, usize>>,
    hands: BTreeMap<String, BTreeMap<usize, u32>>,
    begun: BTreeMap<String, BTreeSet<String>>,
}

impl Expected {
    fn counts(&self) -> BTreeMap<(String, usize), u32> {
        let mut counts = BTreeMap::new();
        let mut add = |id: &String, choice: usize, count: u32| {
            *counts.entry((id.clone(), choice)).or_default() += count;
        };
        for (id, votes) in &self.votes {
            votes.values().for_each(|choice| add(id, *choice, 1));
        }
        for (id, hands) in &self.hands {
            hands.iter().for_each(|(choice, count)| add(id, *choice, *count));
        }
        for (id, devices) in &self.begun {
            add(id, 0, devices.len() as u32);
        }
        counts
    }

    /// Checks that all browsers show the same slide, and have each count in their results.
    fn check(&self, class: &mut Classroom, seed: u64) {
        class.exchange_all();
        for browser in &class.browsers {
            let rows = browser.page.cx.progress.results().iter();
            let counts = rows.filter(|row| !row.question.ends_with("#effort")).flat_map(|row| {
                let votes = row.votes.iter().enumerate().filter(|(_, count)| **count > 0);
                votes.map(|(choice, count)| ((row.ballot_id(), choice), *count))
            });
            assert_eq!(BTreeMap::from_iter(counts), self.counts(), "seed {seed}");
            assert_eq!(browser.results(), class.browsers[0].results(), "seed {seed}");
            assert_eq!(browser.slide(), class.browsers[0].slide(), "seed {seed}");
        }
    }
}

#[test]
fn no_count_is_lost_to_slides_sleeping_phones_restarts_edits_undo_or_a_second_trainer() {
    for seed in 0..by_tier(2, 12) {
        let mut rng = Pcg32::seed_from_u64(seed);
        let has_talk = seed % 2 == 1;
        let mut class =
            if has_talk { Classroom::presenting_a_talk() } else { Classroom::presenting() };
        let mut expected = Expected::default();
        class.press_until(ON, |seen| seen["phase"] == "open");
        for _ in 0..by_tier(150, 400) {
            let at = rng.random_range(0..class.browsers.len());
            let device = format!("phone {}", rng.random_range(0..4));
            let (choice, seen) = (rng.random_range(0..2), class.phone(&device));
            let question = seen["question"].as_str().unwrap().to_owned();
            match rng.random_range(0..46) {
                0..=10 => class.send(at, ON),
                11..=15 => class.send(at, BACK),
                16..=21 => class.exchange(at),
                22..=29 => {
                    if class.tap(&device, choice) {
                        expected.votes.entry(question).or_default().insert(device, choice);
                    } else if let Some(id) = class.begin_exercise(&device)
                        && !id.ends_with("/goal")
                    {
                        expected.begun.entry(id).or_default().insert(device);
                    }
                }
                30 => class.let_phones_sleep(),
                31 => class.restart(),
                32 => class.reload(at),
                33 if class.browsers.len() < 3 => class.open_browser(None),
                33 => drop(class.browsers.remove(at)),
                34 if class.browsers[at].phase() == Some(Phase::Open) => {
                    class.send(at, ClassMessage::AskAgain);
                }
                35 | 36 => {
                    class.exchange_all();
                    if class.browsers[at].phase() == Some(Phase::Open) {
                        let count = rng.random_range(1..9);
                        class.act(at, ClassMessage::Vote { choice, count });
                        let question = class.phone(&device)["question"].as_str().unwrap().into();
                        expected.hands.entry(question).or_default().insert(choice, count);
                    }
                }
                37 | 38 => {
                    let slide = SlidePosition::past(choice);
                    let item = (rng.random_range(0..2), slide);
                    class.send(at, ClassMessage::Jump(item));
                }
                39 => class.delete_and_undo(at),
                40 => class.look_at_the_end(at),
                41 | 42 if has_talk => {
                    let words = Edit::Type(Field::Sentence, format!("One, at {:?}.", class.now));
                    class.edit_talk(at, 0, if choice == 0 { words } else { Edit::AddSlide });
                }
                _ => expected.check(&mut class, seed),
            }
        }
        expected.check(&mut class, seed);
        assert!(!expected.counts().is_empty(), "seed {seed} tests nothing");
    }
}
