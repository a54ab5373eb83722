//! Follows links on a page that has opened released data, and reads what it shows.

use faultline::page::saved::save;
use faultline::page::{PageMessage, PlayerMessage, State};
use faultline_lab::message::Topic;
use serde_json::Value;

use super::{html, records};
use crate::app::session::{Session, shown_index};

pub(super) fn followed(mut page: State, link: &str) -> State {
    page.send(PageMessage::Follow(link.to_owned()));
    page
}

/// Lets the laboratory answer what the page has asked.
pub(super) fn answered(page: State) -> State {
    let mut session = Session { page, ..Session::new() };
    session.carry(0);
    while session.work() {}
    session.send(PlayerMessage::Rest);
    session.page
}

/// Lets the laboratory judge the picks of the open Fix it.
pub(super) fn judged(page: State) -> State {
    let mut session = Session { page, ..Session::new() };
    let mut asked = String::new();
    while let Some(request) =
        session.page.cx.jobs.request(Topic::Fix).filter(|request| **request != asked)
    {
        asked = request.to_string();
        session.answers.extend(session.runner.ask(&asked));
        while session.work() {}
        session.send(PlayerMessage::Rest);
    }
    session.page
}

/// Returns the first record of a kind in what the page saves.
pub(super) fn saved(page: &State, kind: &str) -> Value {
    records(&save(page)).iter().find_map(|record| record.get(kind).cloned()).expect(kind)
}

/// Spells the page's address from what it saves.
pub(super) fn address(page: &State) -> String {
    let workspace = saved(page, "workspace");
    let text = |value: &Value| value.as_str().expect("a text").to_owned();
    let place = &workspace["screen"]["place"];
    let place =
        place.get("code").map_or_else(|| text(place), |code| format!("code/{}", text(code)));
    if workspace["screen"]["is_home"] == true {
        return place;
    }
    let run = records(&save(page)).into_iter().find(|record| record["run"][0] == shown_index(page));
    let lesson = &run.expect("the run that is shown")["run"][1]["lesson"];
    if lesson.is_null() {
        let entry = page.run().look().setup().entry;
        return format!("{place}/{}/{}", entry.arena.id, entry.id);
    }
    let attack = if workspace["fixes"][0]["watched"].is_null() { "" } else { "/attack" };
    format!("{place}/{}/{}{attack}", text(&lesson["id"]), text(&lesson["bookmark"]["part"]))
}

fn without_tags(html: &str) -> String {
    html.split('<').filter_map(|piece| Some(piece.split_once('>')?.1)).collect()
}

/// Checks that the page shows these texts, in this order.
#[track_caller]
pub(super) fn assert_shows(page: &State, texts: &[&str]) {
    let shown = without_tags(&html(page));
    let mut rest = shown.as_str();
    for text in texts {
        let Some((_, after)) = rest.split_once(text) else { panic!("no “{text}” in: {rest}") };
        rest = after;
    }
}

/// Columns of the table of results.
pub(super) const QUESTION: usize = 1;
pub(super) const VOTES: usize = 3;
pub(super) const RIGHT: usize = 4;

/// Returns the cells of each row under “Results” in Teach.
pub(super) fn results(page: &State) -> Vec<Vec<String>> {
    let html = html(page);
    let (_, table) = html.split_once("Right, in %").expect("a table of results");
    let cells = |row: &str| row.split_terminator("</td>").map(without_tags).collect();
    table.split("</tr>").filter(|row| row.contains("</td>")).map(cells).collect()
}
