//! The slides between the lessons of a course, and after them.

use yew::prelude::*;

use super::class::link_for_others;
use super::presenting::remote;
use super::results;
use crate::lessons::Lesson;
use crate::lessons::plan::{Plan, Slide};
use crate::page::state::{Act, State};
use crate::page::view::prose::prose;
use crate::page::view::share::qr;
use crate::words::Lang;

pub(crate) fn slide(state: &State, slide: Slide, act: &Callback<Act>) -> Html {
    let lang = state.lang;
    let lecture = state.run().lecture();
    let content = match slide {
        Slide::Exercise(exercise) if state.class.is_some() => {
            super::exercise::progress(state, exercise, act)
        }
        Slide::Results => results::on_slide(state, act),
        _ => course_content(lang, state.course(), lecture.as_ref().map(|it| &**it.lesson()), slide),
    };
    html! {
        <section class={classes!("slide", state.exercise().map(|_| "exercising"))} aria-labelledby="slide-title">
            <h2 id="slide-title">{ slide.title().say(lang) }</h2>
            for line in state.course().slide_text(slide, lang).lines() { <p>{ prose(line) }</p> }
            { content }
            { remote(state, act) }
        </section>
    }
}

/// Draws what a slide after `lesson` shows to any class, and so also on paper.
pub(super) fn course_content(
    lang: Lang,
    plan: &Plan,
    lesson: Option<&Lesson>,
    slide: Slide,
) -> Html {
    let next = lesson.and_then(|lesson| plan.after(lesson));
    match slide {
        Slide::Exercise(exercise) => qr(lang, &link_for_others(&exercise.link())),
        Slide::Break | Slide::Lunch => html! { <p><b>{ next.map(|it| it.title(lang)) }</b></p> },
        Slide::OwnSystem => html! {
            <ul>{ for plan.advising().map(|it| html! { <li><b>{ it.title(lang) }</b>{ prose(it.advice(lang)) }</li> }) }</ul>
        },
        // The texts of own lessons would not fit into the code. Nobody would type the course's link, so the
        // address leads to the list of lessons.
        Slide::Tomorrow => html! {
            <div class="take-home">{ qr(lang, &link_for_others(&plan.link())) }<b>{ link_for_others("learn") }</b></div>
        },
        Slide::Results => Html::default(),
    }
}
