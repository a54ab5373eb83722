//! The slides between the lessons of a course, and after them.

use faultline_engine::words::Lang;
use faultline_lessons::Lesson;
use faultline_lessons::plan::{Plan, Slide};
use faultline_player::player::listing::printed_code::exercise_code;
use faultline_player::widgets::prose::prose;
use faultline_player::widgets::sharing::{link_for_others, qr};
use yew::prelude::*;

use super::countdown::countdown;
use super::presenting::remote;
use super::results;
use crate::page::sections::SectionCx;
use crate::page::sections::crumb::crumb;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::lesson::view::screen::buttons;
use crate::page::sections::lesson::view::words::answer;

pub(crate) fn slide(screen: &RunScreen, cx: &SectionCx, slide: Slide) -> Html {
    let lang = cx.lang();
    let lesson_state = screen.run(cx).lesson_state();
    let content = match slide {
        Slide::Exercise(exercise) if cx.classroom.class.is_some() => {
            super::exercise::progress(screen, cx, exercise)
        }
        Slide::Results => results::on_slide(screen, cx),
        _ => {
            course_content(lang, cx.course(), lesson_state.as_ref().map(|it| &**it.lesson()), slide)
        }
    };
    html! {
        <section class={classes!("slide", screen.exercise(cx).map(|_| "exercising"))} aria-labelledby="slide-title">
            <h2 id="slide-title">{ slide.title().say(lang) }</h2>
            { countdown(screen, cx) }
            for line in cx.course().slide_text(slide, lang).lines() { <p>{ prose(line) }</p> }
            { content }
            { screen.exercise(cx).and_then(|exercise| exercise_code(lang, exercise)) }
            { remote(screen, cx, None) }
        </section>
    }
}

/// Draws a slide of plain text. Outside a presentation, the slide has the lesson's usual buttons.
pub(crate) fn text_slide(screen: &RunScreen, cx: &SectionCx) -> Option<Html> {
    let (lang, lesson_state) = (cx.lang(), screen.run(cx).lesson_state()?);
    if !lesson_state.shows_text() || screen.slide(cx).is_some() || screen.is_at_opening(cx) {
        return None;
    }
    let presents = cx.is_presenting();
    Some(html! {
        <section class="slide text" aria-labelledby="slide-title">
            if !presents { { crumb(screen, cx) } }
            <h2 id="slide-title">{ lesson_state.lesson().title(lang).to_owned() }</h2>
            { answer(screen, cx, &lesson_state) }
            if lesson_state.has_slide() { <p><b>{ prose(lesson_state.key(lang, false)) }</b></p> }
            for line in lesson_state.text(lang) { <p>{ prose(line) }</p> }
            { if presents { remote(screen, cx, None) } else { buttons(screen, cx, &lesson_state) } }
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
