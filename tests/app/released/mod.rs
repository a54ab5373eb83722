//! Links and saved sessions of released versions open whole, and nothing untrue is said of them.

mod files;
mod of_10e07bc;
mod of_114ea0e;
mod of_2819c9a;
mod of_693f8a5;
mod of_9e5a4c9;
mod of_ef356f5;
mod runs;
mod visit;

use faultline::page::app::{App, AppProps};
use faultline::page::notice::{Notice, Part};
use faultline::page::run::Run;
use faultline::page::saved::released::fields::Reader;
use faultline::page::saved::{restore, save};
use faultline::page::scripts::{Linked, open_link};
use faultline::page::{ClassMessage, Editor, LessonMessage, PageMessage, State, written};
use faultline_engine::catalog::Setup;
use faultline_engine::words::Lang;
use faultline_engine::{Script, link};
use faultline_lessons::{AS_PUBLISHED, released};
use faultline_tiers::by_tier;
use serde_json::{Value, json};

use super::session::shown_index;

/// A name and a link on each line: to a run, a part of a lesson or a course.
const LINKS: &str = include_str!("../../data/released/links.txt");

/// A name and a session of version 2 on each line.
const SESSIONS: &str = include_str!("../../data/released/sessions.jsonl");

/// The same for version 3.
const SESSIONS_3: &str = include_str!("../../data/released/c487f02.jsonl");

/// The released choices of the one built-in question that sessions of version 2 have answered.
const BELIEVERS: [&str; 4] = ["nobody", "worker-a", "worker-b", "worker-a+worker-b"];

/// Sessions whose moves no longer fit, because their model was corrected.
const CORRECTED: [&str; 1] = ["the-orphan-in-the-queue"];

/// Links whose runs end differently or sooner since their model was corrected. The page says so.
const CORRECTED_LINKS: &[&str] = &[
    "the-orphan-in-the-queue",
    "the-orphan-in-the-queue",
    "nobody-waits",
    "longer-than-the-time-out",
    "stalled-once-too-often",
    "the-slowest-decides",
    "089012f/the-replica-did-not-know/half",
    "089012f/the-empty-master/half",
    "501213a/the-replica-did-not-know/half",
    "501213a/the-empty-master/half",
    "51a66f4/slow-is-not-dead/half",
    "51a66f4/acknowledged-too-early/half",
    "51a66f4/longer-than-the-time-out/half",
    "51a66f4/the-lock-on-the-job-expired/half",
    "51a66f4/stalled-once-too-often/half",
    "5543016/stalled-once-too-often/file",
];

#[test]
fn every_released_link_opens_without_a_complaint() {
    let (mut renamed, mut corrected) = (0, Vec::new());
    for line in LINKS.lines() {
        let (name, link) = line.split_once(' ').expect("a name and a link");
        if !link.starts_with(link::PREFIX) {
            let mut page = fresh();
            page.send(PageMessage::Follow(link.to_owned()));
            let is_part = page.run().lesson_state().is_some_and(|open| {
                let number = link.strip_prefix(&format!("lesson-{}-", open.lesson().id));
                let number = number.and_then(|number| number.parse().ok());
                number.map(|number| open.lesson().released_part(number)) == Some(open.number())
            });
            let setup = page.run().look().setup().clone();
            let protocol = format!("play-{}/{}", setup.entry.arena.id, setup.entry.id);
            // A course's link carries its own lessons after a `~`.
            let is_course =
                link.split('~').next() == page.cx.progress.followed().link().split('~').next();
            assert!(is_course || is_part || protocol == link, "{name}");
            continue;
        }
        let Ok(Linked::Run(run, said)) = open_link(Lang::En, link) else {
            panic!("{name} is no run");
        };
        corrected.extend(said.map(|_| name));
        let run = run.look();
        assert!(!run.is_empty(), "{name} shows nothing");
        let then = link::unpack(link).expect("it was opened").end;
        renamed += u32::from(then.fingerprint != run.fingerprint());
    }
    assert_eq!(corrected, CORRECTED_LINKS);
    assert!(renamed > 0, "no link tells a new name from a new end");
}

fn fresh() -> State {
    State::new(Lang::En, true)
}

fn sessions() -> impl Iterator<Item = (String, String)> {
    SESSIONS.lines().map(|line| serde_json::from_str(line).expect("a name and a session"))
}

#[test]
fn every_released_session_comes_back_whole() {
    let is_corrected = |name: &String| CORRECTED.contains(&name.as_str());
    let chosen = sessions()
        .enumerate()
        .filter(|(nth, (name, _))| nth % by_tier(12, 1) == 0 || is_corrected(name));
    for (_, (name, session)) in chosen {
        println!("{name}");
        let page = restore(&session, fresh()).expect("a session");
        if is_corrected(&name) {
            assert_eq!(page.cx.notice(), Some(Notice::Corrected { run: 1, in_editor: true }));
            assert!(
                shown_index(&page) == 1 && page.run().look().position() > 0,
                "it plays as far as it can"
            );
            let script = page.typed_in(Editor::Script).expect("the run's script");
            assert!(session.contains(&format!("\n{}:{script}\n", script.len())));
            continue;
        }
        assert_eq!(page.cx.notice(), None);
        let mut fields = Fields(Reader::new(&session));
        fields.compare(&page);
        assert_eq!(fields.0.position(), session.len(), "every field was compared");
        let saved = save(&page);
        assert_eq!(save(&restore(&saved, fresh()).expect("a session")), saved);
    }
}

#[test]
fn every_session_of_version_3_keeps_all_that_it_had() {
    for line in SESSIONS_3.lines() {
        let (name, session): (String, String) =
            serde_json::from_str(line).expect("a name and a session");
        let page = restore(&session, fresh()).expect("a session");
        assert_eq!(page.cx.notice(), None, "{name}");
        let mut then = Value::from(records(&session));
        put_names(&mut then);
        assert_keeps_session(&page, then, &name);
    }
}

/// Checks that the page saves all that a released session had, except what follows from today's lessons.
fn assert_keeps_session(page: &State, mut then: Value, name: &str) {
    let now = Value::from(records(&save(page)));
    for (at, record) in then.as_array_mut().expect("records").iter_mut().enumerate() {
        // A lesson's settings may change. Its run follows them, unless the learner has made it their own.
        let is_lesson = record["run"][1]["lesson"].is_object();
        let run = if is_lesson { "/run/1/timeline" } else { "/other_side/1" };
        if let Some((then, now)) = record.pointer_mut(run).zip(now[at].pointer(run))
            && then["branches"][1].is_null()
            && setup(then) != setup(now)
        {
            then.clone_from(now);
        }
        // The list of open panels has become Inspect's tab, which the tests of version 2 follow.
        record
            .get_mut("preferences")
            .and_then(Value::as_object_mut)
            .map(|preferences| preferences.remove("tabs"));
        // A part that is gone leads to the one that has taken it in.
        let lesson = record["run"][1]["lesson"]["id"].as_str().unwrap_or_default().to_owned();
        if let Some(part) = record.pointer_mut("/run/1/lesson/bookmark/part")
            && let Some(moved) = part.as_str().and_then(|name| released::moved(&lesson, name))
        {
            *part = moved.part.into();
        }
        // A review's mark follows its line through today's listing.
        let answers = "/run/1/lesson/bookmark/answers";
        if let Some((Value::Array(then), now)) =
            record.pointer_mut(answers).zip(now[at].pointer(answers))
        {
            for (nth, mark) in then.iter_mut().enumerate().filter(|(_, answer)| answer[0] == "line")
            {
                mark[1] = now[nth][1].clone();
            }
        }
        // An answer holds for one text of a lesson, so picks are judged again.
        let fixes = record.pointer_mut("/workspace/fixes").and_then(Value::as_array_mut);
        for attempts in fixes.into_iter().flatten() {
            attempts["subject"].as_object_mut().expect("a subject").remove("edition");
            // An attack follows its fix by itself, so no slide can be passed.
            attempts.as_object_mut().expect("attempts").remove("passed");
            // The votes are kept in the results.
            if let Some(ballot) = attempts.get_mut("ballot").and_then(Value::as_object_mut) {
                ballot.retain(|name, _| name == "phase");
            }
            for attempt in attempts["tried"].as_array_mut().expect("picks") {
                attempt.as_object_mut().expect("a pick").remove("rounds");
            }
        }
    }
    assert_keeps(&now, &then, name);
}

fn setup(timeline: &Value) -> Setup {
    let script = timeline["branches"][0]["script"].as_str().expect("a script");
    Script::parse(script).expect(script).setup
}

fn records(session: &str) -> Vec<Value> {
    session.lines().map(|line| line.parse().expect("JSON")).collect()
}

/// Checks that `now` differs from `then` only by further fields.
fn assert_keeps(now: &Value, then: &Value, path: &str) {
    match (now, then) {
        (Value::Object(_), Value::Object(fields)) => {
            fields
                .iter()
                .for_each(|(name, then)| assert_keeps(&now[name], then, &format!("{path}.{name}")));
        }
        (Value::Array(now), Value::Array(then)) if now.len() == then.len() => {
            now.iter().zip(then).for_each(|(now, then)| assert_keeps(now, then, path));
        }
        _ => assert_eq!(now, then, "{path}"),
    }
}

/// Replaces the numbers in those sessions by the names that they mean. A question that was replaced keeps its number.
fn put_names(saved: &mut Value) {
    let named = json!({
        "the-lock-that-expired 0": { "part": "", "answers": [] },
        "shipped-twice 1": { "part": "webhook", "answers": [] },
        "shipped-twice 4": { "part": "damage", "answers": [["3", "1"]] },
        "slow-is-not-dead 6": { "part": "advice", "answers": [] },
        "double-spend 3": { "part": "updates", "answers": [] },
        "one-crash-blocks-everybody 6": { "part": "cure", "answers": [["2", "2"], ["4", "2"], ["when-charged", "after-lease"]] },
        "own-fb5badf6797f 2": { "part": "2", "answers": [["1", "2"]] },
        "did-the-charge-go-through/1": "did-the-charge-go-through/what-is-known",
        "did-the-charge-go-through/2": "did-the-charge-go-through/why-twice",
        "did-the-charge-go-through/3": "did-the-charge-go-through/cured-balance",
        "shipped-twice/5": "shipped-twice/reply-to-copy",
        "double-spend/5": "double-spend/cured-balance",
        "the-lock-that-expired/4": "the-lock-that-expired/believers",
        "the-lock-that-expired/7": "the-lock-that-expired/cured-balance",
        "slow-is-not-dead/1": "slow-is-not-dead/balance",
        "slow-is-not-dead/3": "slow-is-not-dead/cured-balance",
    });
    if let Some((id, part)) = saved["id"].as_str().zip(saved["part"].as_u64()) {
        *saved = json!({ "id": id, "bookmark": named[format!("{id} {part}")] });
    }
    match saved {
        Value::Object(fields) => fields.values_mut().for_each(put_names),
        Value::Array(items) => items.iter_mut().for_each(put_names),
        Value::String(question) if named[&*question].is_string() => {
            *saved = named[&*question].clone()
        }
        _ => {}
    }
}

fn session_3(name: &str) -> State {
    let mut all = SESSIONS_3
        .lines()
        .map(|line| serde_json::from_str::<(String, String)>(line).expect("a name and a session"));
    let (_, session) = all.find(|(known, _)| known == name).expect("it is there");
    restore(&session, fresh()).expect("a session")
}

#[test]
fn an_answer_does_not_count_for_the_question_that_has_replaced_its_own() {
    let answer = |page: &State| page.run().lesson_state().expect("a lesson").predictions().nth(2);
    let mut page = session_3("lesson-shipped-twice-answered");
    assert_eq!(answer(&page), Some(None));
    page.send(PageMessage::Follow("lesson-shipped-twice-3".to_owned()));
    page.send(LessonMessage::Turn { onward: true });
    page.send(LessonMessage::Predict(1));
    assert_eq!(answer(&restore(&save(&page), fresh()).expect("a session")), Some(Some(1)));
}

#[test]
fn a_learner_is_told_that_an_answered_question_was_replaced_and_which_is_new() {
    const REPLACED: &str = "A question that you answered here has been replaced";
    const NEW: &str = "This question is new";
    let page = session_3("lesson-shipped-twice-answered");
    let mut page = restore(&save(&page), fresh()).expect("a session");
    assert!(html(&page).contains(REPLACED));
    page.send(PageMessage::Follow("lesson-shipped-twice-3".to_owned()));
    page.send(LessonMessage::Turn { onward: true });
    assert!(html(&page).contains(NEW) && !html(&page).contains(REPLACED));
    page.send(LessonMessage::Predict(1));
    assert!(save(&page).contains(r#"["3","1"]"#), "the answer “One” stays beside the new one");

    assert!(!html(&page).contains(NEW), "once it is answered");
}

fn html(page: &State) -> String {
    written::<App>(AppProps { state: page.clone(), size: (0, 0) })
}

#[test]
fn votes_on_a_replaced_question_stay_apart_from_new_ones() {
    let mut page = session_3("class-results-zh");
    page.send(PageMessage::Follow("lesson-double-spend-3".to_owned()));
    page.send(ClassMessage::CountHands);
    page.send(LessonMessage::Turn { onward: true });
    page.send(ClassMessage::Vote { choice: 0, count: 2 });
    let saved = save(&page);
    assert!(
        saved.contains(r#""double-spend/3""#) && saved.contains(r#""double-spend/what-stops-it""#)
    );
}

#[test]
fn a_truncated_released_session_keeps_what_comes_before_the_cut() {
    let (_, session) =
        sessions().find(|it| it.0 == "challenge-a-majority-asleep").expect("it is there");
    let cut = session.find("run lock/redlock").expect("its second run");
    let page = restore(&session[..cut], fresh()).expect("a session");
    let parts = vec![Part::Run(1), Part::Rest];
    assert_eq!(page.cx.notice(), Some(Notice::Lost { parts, in_editor: None }));
    assert_eq!((page.cx.lang(), page.typed_in(Editor::Script).is_some()), (Lang::Zh, true));
    assert_eq!(page.run().lesson_state().map(|lesson_state| lesson_state.number()), Some(1));
}

/// The fields of a session of version 2, to be compared in order with the page that it opened. Early releases wrote
/// fewer, so every method returns `None` at their end.
struct Fields<'t>(Reader<'t>);

impl Fields<'_> {
    fn compare(&mut self, page: &State) -> Option<()> {
        let records = records(&save(page));
        let saved =
            |kind: &str, at: usize| Some(&records.iter().find(|it| it[kind][0] == at)?[kind][1]);
        let (runs, shown) =
            (Vec::from_iter(page.cx.runs.iter().map(|(_, run)| run)), shown_index(page));
        self.is(2)?;
        self.is(shown)?;
        self.is_option(page.player().node().map(|node| node.0))?;
        self.is(page.cx.preferences.speed().label())?;
        self.is(page.cx.lang().tag())?;
        self.is(page.cx.preferences.theme().name())?;
        // Inspect shows the last of the panels that were open.
        let last_panel = self.0.text()?.split_whitespace().rfind(|panel| *panel != "branches");
        let preferences = records.iter().find_map(|record| record.get("preferences"))?;
        assert_eq!(preferences["inspect_tab"].as_str(), last_panel);
        self.is_option(page.typed_in(Editor::Script))?;
        // A recipe was two plain runs, and is one lesson now.
        let recipe = page.run().lesson_state().map(|lesson_state| lesson_state.lesson().id);
        let recipe = recipe.filter(|id| AS_PUBLISHED.iter().any(|recipe| recipe.id == *id));
        let is_recipe = |at| recipe.is_some() && at == shown;
        self.is(runs.len() + usize::from(recipe.is_some()))?;
        for (at, run) in runs.iter().enumerate() {
            if is_recipe(at) {
                let sides = [&saved("run", at)?["timeline"], saved("other_side", at)?];
                sides.into_iter().try_for_each(|side| self.is("").and(self.is_timeline(side)))?;
                continue;
            }
            let id = run.lesson_state().map(|it| it.lesson().id).filter(|id| !id.is_empty());
            self.is_option(id)?;
            if id.is_some() {
                self.is_lesson(run)?;
            }
            self.is_timeline(&saved("run", at)?["timeline"])?;
        }
        let challenge = &records
            .iter()
            .find_map(|record| record.get("workspace"))
            .expect("a workspace")["challenge"];
        self.is(challenge["lesson"].as_str().unwrap_or_default())?;
        if challenge.is_object() {
            self.is_option(challenge["run"].as_u64())?;
            self.is_option(challenge["par"].as_u64())?;
        }
        self.is(recipe.unwrap_or_default())?;
        if recipe.is_some() {
            self.is_option(Some(shown))?;
            self.is_option(Some(shown + 1))?;
        }
        let other_sides = |own: bool| {
            let runs =
                runs.iter().enumerate().filter(move |(_, run)| run.script().is_some() == own);
            runs.filter(|(at, _)| !is_recipe(*at)).filter_map(|(at, _)| saved("other_side", at))
        };
        other_sides(false).try_for_each(|side| self.is("").and(self.is_timeline(side)))?;
        self.is(page.player().shows_whole_run())?;
        self.is(page.cx.progress.finished_lessons().join(" "))?;
        for (at, run) in runs.iter().enumerate() {
            if is_recipe(at) {
                self.is("")?; // its other run had no own script either
            }
            self.is(run.script().map(|own| own.source.clone()).unwrap_or_default())?;
            if run.script().is_some() {
                self.is_lesson(run)?;
            }
        }
        other_sides(true).try_for_each(|side| self.is("").and(self.is_timeline(side)))?;
        self.is(page.cx.progress.followed().link())
    }

    #[track_caller]
    fn is(&mut self, now: impl ToString) -> Option<()> {
        assert_eq!(now.to_string(), self.0.text()?);
        Some(())
    }

    #[track_caller]
    fn is_option(&mut self, now: Option<impl ToString>) -> Option<()> {
        self.is(now.map(|it| format!("={}", it.to_string())).unwrap_or_default())
    }

    /// Compares the part and the predictions. A lesson may have other parts by now, and a question may be retired.
    fn is_lesson(&mut self, run: &Run) -> Option<()> {
        let Some(lesson_state) = run.lesson_state() else {
            self.is(1)?;
            return self.is(0);
        };
        let today = |part: usize| lesson_state.lesson().released_part(part);
        assert_eq!(lesson_state.number(), today(self.0.number()?));
        for part in 1..=self.0.number()? {
            let choice = if lesson_state.lesson().is_own() {
                lesson_state.predictions().nth(part - 1).flatten()
            } else {
                // These sessions have answers only at the fourth part of the first lesson.
                let answers = lesson_state.bookmark().answers;
                let said =
                    answers.iter().find(|(question, _)| question == "believers" && part == 4);
                said.and_then(|(_, said)| BELIEVERS.iter().position(|released| released == said))
            };
            self.is_option(choice)?;
        }
        Some(())
    }

    fn is_timeline(&mut self, saved: &Value) -> Option<()> {
        let branches = saved["branches"].as_array()?;
        self.is(&saved["current"])?;
        self.is(&saved["position"])?;
        self.is(branches.len())?;
        branches.iter().try_for_each(|branch| {
            self.is(branch["name"].as_str()?)?;
            self.is_option(branch["parent"].as_array().map(|it| format!("{} {}", it[0], it[1])))?;
            self.is(branch["script"].as_str()?)
        })
    }
}
