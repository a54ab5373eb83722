//! The breadcrumb above a story: the current location, and a link back to the place's home.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Text, rush};
use faultline_lessons::chapters::{self, Position};
use yew::prelude::*;

use super::context::Link;
use crate::page::places::learn::repair;
use crate::page::places::playground;
use crate::page::places::playground::rush::view::BACK;
use crate::page::places::teach::homework::view::student;
use crate::page::shell::place::Place;
use crate::page::shell::route::Route;
use crate::page::state::State;

pub(crate) const ALL_LESSONS: Text = Text::new("All lessons", "全部课程");
pub(crate) const ALL_PROTOCOLS: Text = Text::new("All protocols", "全部协议");
const TABLE: Text = Text::new("Back to the table", "回到对比表");
const CORE: Text = Text::new("core lesson {}/{}", "核心课 {}/{}");
const FURTHER: Text = Text::new("further {}/{}", "进阶课 {}/{}");

pub(crate) fn crumb(state: &State) -> Html {
    let (place, lang) = (state.screen.place, state.lang);
    if let Some(subject) = state.table_of_run() {
        return way_back(subject.route(), TABLE.say(lang));
    }
    if let Some(rush) = state.back_to_rush() {
        return way_back(rush, BACK.say(lang));
    }
    if let Some(level) = state.back_to_level() {
        return way_back(level, repair::view::BACK.say(lang));
    }
    if let Some(homework) = state.back_to_homework() {
        return way_back(homework, student::BACK.say(lang));
    }
    let position = state
        .run()
        .lesson_state()
        .and_then(|lesson_state| chapters::position(lesson_state.lesson().id));
    // A custom course has its own numbering of lessons.
    let follows_map = place == Place::Learn && state.plan.lessons.is_empty();
    if follows_map && let Some(Position { chapter, number, count, is_core }) = position {
        let counted = fill(
            if is_core { CORE } else { FURTHER }.say(lang),
            &[number.to_string(), count.to_string()],
        );
        return html! {
            <p class="crumb"><Link to={Route::Home(place)}>{ chapter.title.say(lang) }</Link><span>{ " · " }{ counted }</span></p>
        };
    }
    let home = match place {
        Place::Learn => ALL_LESSONS,
        Place::Playground => ALL_PROTOCOLS,
        Place::Code(_) => Text::new("Back to the editor", "回到编辑器"),
        Place::Teach => Text::new("Back to Teach", "回到教学"),
    };
    let is_free = place == Place::Playground && state.is_free();
    let rush = is_free
        .then(|| state.rush_of(&playground::without_story(state.run().look().setup())))
        .flatten();
    html! {
        <p class="crumb">
            <Link to={Route::Home(place)}>{ home.say(lang) }</Link>
            if let Some(to) = rush { <Link {to} class="to-rush">{ rush::TITLE.say(lang) }</Link> }
        </p>
    }
}

pub(crate) fn way_back(to: Route, label: &'static str) -> Html {
    html! { <p class="crumb"><Link {to}>{ label }</Link></p> }
}
