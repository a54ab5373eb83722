//! The components of Teach.

pub(crate) mod agenda;
pub(crate) mod class;
pub(crate) mod connection;
mod countdown;
mod courses;
pub(crate) mod deck;
pub(crate) mod exercise;
mod fitting;
mod materials;
pub(crate) mod own_lessons;
mod planner;
pub(crate) mod presenting;
pub(crate) mod printed_code;
mod results;
pub(crate) mod slide;
pub(crate) mod speaker;

use faultline_engine::words::Text;
use yew::prelude::*;

use super::TeachMessage;
use super::homework::view::{self as homework, trainer::Trainer};
use crate::page::shell::place::Place;
use crate::page::shell::progress::view::file_and_bin;
use crate::page::shell::route::Route;
use crate::page::state::message::Message;
use crate::page::state::{Act, State};
use crate::page::widgets::jump::jump;
use own_lessons::OwnLessons;
use planner::Planner;

const TITLE: Text = Text::new("Teach it to your team", "讲给你的团队听");
const LEAD: Text = Text::new(
    "Present a ready course, or plan your own. Open any lesson to rehearse it first.",
    "直接演示现成的课程，或者自己安排一套。点开任意一课，可以先试讲。",
);
const SECTIONS: Text = Text::new("On this page", "本页内容");

/// The id of the planner's section, as a scroll target.
const PLANNER: &str = "planner";
const OWN_LESSONS: &str = "own-lessons";

pub(crate) fn home(state: &State, act: &Callback<Act>) -> Html {
    let (lang, teach) = (state.lang, &state.teach);
    let has_work = !(teach.own.is_empty() && teach.results.is_empty() && teach.marking.is_empty());
    let sections = [
        ("presenting", Text::new("In the room", "课堂上"), presenting::tips(state, act)),
        (
            PLANNER,
            Text::new("Plan a course", "安排课程"),
            html! { <Planner plan={teach.planned.clone()} chapter={teach.chapter.clone()} own={teach.own.clone()} new_slide={teach.new_slide.clone()} /> },
        ),
        (
            OWN_LESSONS,
            own_lessons::TITLE,
            html! { <OwnLessons ids={teach.own.clone()} has_new={teach.has_new_lesson} run={state.playground_run()} /> },
        ),
        ("homework", homework::TITLE, html! { <Trainer marking={teach.marking.clone()} /> }),
        ("results", Text::new("Results", "答题结果"), results::of_all_classes(state, act)),
        (
            "backup",
            Text::new("Backup", "备份"),
            html! { <div class="hub-card">{ file_and_bin(state, has_work) }</div> },
        ),
    ];
    html! {
        <div class="hub teach">
            <h2>{ TITLE.say(lang) }</h2>
            <p>{ LEAD.say(lang) }</p>
            <nav class="hub-jumps" aria-label={SECTIONS.say(lang)}>
                { for sections.iter().map(|(id, title, _)| jump(id, title.say(lang))) }
            </nav>
            { courses::courses(state) }
            for (id, title, content) in sections {
                <section {id} tabindex="-1"><h2>{ title.say(lang) }</h2>{ content }</section>
            }
        </div>
    }
}

fn sending(send: &Callback<Message>, message: TeachMessage) -> Callback<MouseEvent> {
    send.reform(move |_| Message::Teach(message.clone()))
}

/// Returns the route to a lesson with its speaker's notes.
fn rehearsal(id: &str) -> Route {
    Route::Lesson { place: Place::Teach, id: id.into(), part: String::new() }
}
