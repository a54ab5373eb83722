//! The slides between the lessons of a course, and after them.

use faultline_engine::words::Lang;
use faultline_lessons::Lesson;
use faultline_lessons::plan::{Plan, Slide};
use yew::prelude::*;

use super::class::link_for_others;
use super::countdown::countdown;
use super::presenting::remote;
use super::printed_code::exercise_code;
use super::results;
use crate::page::places::learn::view::lesson::buttons;
use crate::page::shell::view::share::qr;
use crate::page::state::{Act, DisplayMode, State};
use crate::page::widgets::crumb::crumb;
use crate::page::widgets::prose::prose;

pub(crate) fn slide(state: &State, slide: Slide, act: &Callback<Act>) -> Html {
    let lang = state.lang;
    let lesson_state = state.run().lesson_state();
    let content = match slide {
        Slide::Exercise(exercise) if state.class.is_some() => {
            super::exercise::progress(state, exercise, act)
        }
        Slide::Results => results::on_slide(state),
        _ => course_content(
            lang,
            state.course(),
            lesson_state.as_ref().map(|it| &**it.lesson()),
            slide,
        ),
    };
    html! {
        <section class={classes!("slide", state.exercise().map(|_| "exercising"))} aria-labelledby="slide-title">
            <h2 id="slide-title">{ slide.title().say(lang) }</h2>
            { countdown(state) }
            for line in state.course().slide_text(slide, lang).lines() { <p>{ prose(line) }</p> }
            { content }
            { state.exercise().and_then(|exercise| exercise_code(lang, exercise)) }
            { remote(state, act) }
        </section>
    }
}

/// Draws the slide of a plain-text lesson. Outside a presentation, the slide has the lesson's usual buttons.
pub(crate) fn text_slide(state: &State, act: &Callback<Act>) -> Option<Html> {
    if !state.shows_text() || state.slide().is_some() || state.is_at_opening() {
        return None;
    }
    let (lang, lesson_state) = (state.lang, state.run().lesson_state()?);
    let presents = state.guise == DisplayMode::Presented;
    Some(html! {
        <section class="slide text" aria-labelledby="slide-title">
            if !presents { { crumb(state) } }
            <h2 id="slide-title">{ lesson_state.lesson().title(lang).to_owned() }</h2>
            if lesson_state.has_slide() { <p><b>{ prose(lesson_state.key(lang, false)) }</b></p> }
            for line in lesson_state.text(lang) { <p>{ prose(line) }</p> }
            { if presents { remote(state, act) } else { buttons(state, &lesson_state, act) } }
        </section>
    })
}

/// Draws the content of a slide after `lesson` that is the same for every class, and so can be printed.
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
        // The trainer's own lessons would not fit into the QR code. The printed address leads to
        // the list of lessons, because nobody would type the course's link.
        Slide::Tomorrow => html! {
            <div class="take-home">{ qr(lang, &link_for_others(&plan.link())) }<b>{ link_for_others("learn") }</b></div>
        },
        Slide::Results => Html::default(),
    }
}
