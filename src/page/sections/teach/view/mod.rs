//! The components of Teach.

pub(crate) mod agenda;
mod backup;
pub(crate) mod class;
pub(crate) mod connection;
mod countdown;
pub(crate) mod courses;
pub(crate) mod deck;
pub(crate) mod exercise;
mod materials;
pub(crate) mod own_lessons;
mod planner;
pub(crate) mod presenting;
mod results;
pub(crate) mod slide;

use faultline_engine::words::Text;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::widgets::jump::jump;
use yew::prelude::*;

use super::Teach;
use super::homework::view as homework;
use super::homework::view::trainer::Trainer;
use crate::page::sections::SectionCx;
use crate::page::sections::progress::view::file_and_bin;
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

pub(crate) fn home(teach: &Teach, cx: &SectionCx) -> Html {
    let lang = cx.lang();
    let played =
        cx.runs.find_latest(|run| run.section == Section::Playground).map(|id| cx.runs[id].clone());
    let has_work = !(cx.progress.own_lessons.is_empty()
        && cx.progress.results.is_empty()
        && cx.progress.marking.is_empty());
    let sections = [
        ("presenting", Text::new("In the room", "课堂上"), presenting::tips(&teach.run_screen, cx)),
        (
            PLANNER,
            Text::new("Plan a course", "安排课程"),
            html! {
                <Planner plan={cx.progress.planned.clone()} chapter={teach.planner.chapter.clone()}
                    own={cx.progress.own_lessons.clone()} new_slide={teach.planner.new_slide.clone()} />
            },
        ),
        (
            OWN_LESSONS,
            own_lessons::TITLE,
            html! { <OwnLessons ids={cx.progress.own_lessons.clone()} has_new={teach.has_new_lesson} run={played} /> },
        ),
        ("homework", homework::TITLE, html! { <Trainer marking={cx.progress.marking.clone()} /> }),
        ("results", Text::new("Results", "答题结果"), results::of_all_classes(cx)),
        (
            "backup",
            Text::new("Backup", "备份"),
            html! { <div class="hub-card">{ file_and_bin(cx, has_work) }</div> },
        ),
    ];
    html! {
        <div class="hub teach">
            <h2>{ TITLE.say(lang) }</h2>
            <p>{ LEAD.say(lang) }</p>
            <nav class="hub-jumps" aria-label={SECTIONS.say(lang)}>
                { for sections.iter().map(|(id, title, _)| jump(id, title.say(lang))) }
            </nav>
            { courses::courses(cx) }
            for (id, title, content) in sections {
                <section {id} tabindex="-1"><h2>{ title.say(lang) }</h2>{ content }</section>
            }
        </div>
    }
}

/// Returns the route to a lesson with its speaker's notes.
fn rehearsal(id: &str) -> Route {
    Route::Lesson { section: Section::Teach, id: id.into(), part: String::new() }
}
