//! Links and saved sessions of released versions open whole, and nothing untrue is said of them.

use faultline::engine::link;
use faultline::lessons::LESSONS;
use faultline::page::saved::{restore, save};
use faultline::page::scripts::{Linked, open_link};
use faultline::page::state::State;
use faultline::words::Lang;

/// The name of a built-in script, and a link to its end. Some hold the published file.
const LINKS: &str = include_str!("../data/released/links.txt");

const SESSIONS: [&str; 7] = [
    include_str!("../data/released/challenge-a-majority-asleep.session"),
    include_str!("../data/released/challenge-the-lock-that-expired.session"),
    include_str!("../data/released/challenge-the-task-that-died-with-its-worker.session"),
    include_str!("../data/released/confirmed-twice.session"),
    include_str!("../data/released/lesson-in-doubt-for-ever.session"),
    include_str!("../data/released/lesson-the-herd.session"),
    include_str!("../data/released/the-attributes-nobody-asked-for.session"),
];

/// Their runs ended in a way that the real servers do not, and the page says that they end differently now.
const CORRECTED: [&str; 1] = ["longer-than-the-time-out"];

#[test]
fn every_released_link_opens_without_a_complaint() {
    let mut renamed = 0;
    for line in LINKS.lines() {
        let (name, link) = line.split_once(' ').expect("a name and a link");
        let Ok(Linked::Run(run, said)) = open_link(Lang::En, link) else {
            panic!("{name} is no run");
        };
        assert_eq!(said.is_some(), CORRECTED.contains(&name), "{name}: {said:?}");
        let run = run.look();
        assert!(!run.is_empty(), "{name} shows nothing");
        let then = link::unpack(link).expect("it was opened").end;
        renamed += u32::from(then.fingerprint != run.fingerprint());
    }
    assert!(renamed > 0, "no link tells a new name from a new end");
}

#[test]
fn every_released_session_comes_back_whole() {
    for session in SESSIONS {
        let page = restore(session, State::new(Lang::En, true)).expect("a session");
        assert_eq!(page.notice, None);
        let again = save(&page);
        // What was added since comes last.
        for (now, then) in without_predictions(&again).zip(without_predictions(session)) {
            assert_eq!(now, then, "{session}");
        }
    }
}

/// A lesson may have more parts by now, and so more places for predictions.
fn without_predictions(session: &str) -> impl Iterator<Item = &str> {
    let value = |line: &str| line.rsplit(':').next().and_then(|text| text.parse::<usize>().ok());
    let (mut since_lesson, mut skip) = (None, 0);
    session.lines().filter(move |line| {
        let is_lesson = line.contains(":=") && LESSONS.iter().any(|it| line.ends_with(it.id));
        since_lesson = if is_lesson { Some(0) } else { since_lesson.map(|lines| lines + 1) };
        if skip > 0 {
            skip -= 1;
            return false;
        }
        // After its name come the part, how many places there are, and the places.
        if since_lesson == Some(2) {
            skip = value(line).unwrap_or(0);
        }
        since_lesson != Some(2)
    })
}
