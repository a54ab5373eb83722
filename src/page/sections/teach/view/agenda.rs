//! A presentation's agenda: on the slides that open the course and its lessons, and as a list to jump to.

use faultline_engine::words::Text;
use faultline_lessons::chapters;
use faultline_lessons::exercise::ExerciseKind;
use faultline_lessons::plan::Plan;
use faultline_player::base::message::AnyMessage;
use faultline_player::widgets::context::{on_click, use_lang};
use yew::prelude::*;

use super::class::{class_code, class_here};
use super::courses::{OPTIONAL, YOURS, clock};
use super::presenting::remote;
use crate::class::lead::SlidePosition;
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::lesson::turning::AgendaItem;
use crate::page::sections::teach::TeachMessage;
use crate::page::sections::teach::course::{agenda, built_in};

pub(crate) const GO_TO: Text = Text::new("Go to a slide", "跳转到幻灯片");
const PARTS: Text = Text::new("Parts of this lesson:", "本课各部分：");
const EXERCISES: Text = Text::new("Set for the class:", "给全班布置：");
const COURSES: Text = Text::new("Present a course:", "演示一套课程：");
const KEYS: Text =
    Text::new("→ next · ← back · g go to · Esc exit", "→ 下一页 · ← 上一页 · g 跳转 · Esc 退出");

/// Draws the slide that opens the course or a lesson.
pub(crate) fn opening(screen: &RunScreen, cx: &SectionCx) -> Html {
    let lang = cx.lang();
    let position = screen
        .run(cx)
        .lesson_state()
        .and_then(|lesson_state| chapters::position(lesson_state.lesson().id));
    let subject = match position {
        _ if screen.is_at_title(cx) => "Faultline",
        Some(position) => position.chapter.title.say(lang),
        None => "",
    };
    let is_first = screen.is_at_title(cx) || screen.agenda_item(cx).is_none();
    html! {
        <section class="slide opening" aria-labelledby="slide-title">
            <header>
                <b>{ subject }</b>
                <h2 id="slide-title">{ screen.opening_title(cx, lang) }</h2>
                if screen.is_at_title(cx) { { class_code(screen, cx) } } else { { class_here(screen, cx) } }
                <small>{ if is_first { KEYS.say(lang) } else { "" } }</small>
            </header>
            { jumps(screen, cx, true, None) }
            { remote(screen, cx, None) }
        </section>
    }
}

/// Draws the list of slides to jump to. Parts are shown only by number, because the class can see the list.
pub(crate) fn slide_list(screen: &RunScreen, cx: &SectionCx) -> Html {
    let mut parts = Vec::new();
    for number in 1..=screen.run(cx).lesson_state().map_or(0, |lesson_state| lesson_state.count()) {
        parts.push((number.to_string(), ClassMessage::Part(number).into()));
    }
    let exercises = ExerciseKind::ALL.map(|kind| {
        (kind.title().say(cx.lang()).to_owned(), ClassMessage::SetExercise(kind).into())
    });
    Html::from_iter([
        jumps(screen, cx, false, Some((EXERCISES, exercises.into()))),
        jumps(screen, cx, true, Some((PARTS, parts))),
    ])
}

/// Offers the courses to a class that has not voted yet.
pub(crate) fn course_choice(screen: &RunScreen, cx: &SectionCx) -> Html {
    let mut courses = Vec::new();
    for (name, plan) in built_in().chain([(YOURS, cx.progress.planned.clone())]) {
        if !plan.lessons.is_empty() {
            courses.push((name.say(cx.lang()).to_owned(), TeachMessage::Present(plan).into()));
        }
    }
    jumps(screen, cx, false, (!cx.has_class_voted()).then_some((COURSES, courses)))
}

/// A label, and the buttons that follow it.
type ButtonGroup = (Text, Vec<(String, AnyMessage)>);

fn jumps(
    screen: &RunScreen,
    cx: &SectionCx,
    has_agenda: bool,
    buttons: Option<ButtonGroup>,
) -> Html {
    let here = if has_agenda { screen.agenda_item(cx) } else { None };
    html! { <Jumps plan={cx.course().clone()} {here} {buttons} /> }
}

#[derive(Properties, PartialEq)]
struct JumpsProps {
    plan: Plan,
    /// The current row of the agenda. `None` leaves the agenda out.
    here: Option<AgendaItem>,
    buttons: Option<ButtonGroup>,
}

#[component]
fn Jumps(JumpsProps { plan, here, buttons }: &JumpsProps) -> Html {
    let lang = use_lang();
    let button = |label: &str, message: AnyMessage| {
        html! { <button type="button" onclick={on_click(message)}>{ label }</button> }
    };
    html! {
        <>
            if let Some((label, buttons)) = buttons {
                <p class="slide-jumps">
                    { label.say(lang) }
                    for (label, message) in buttons { { button(label, message.clone()) } }
                </p>
            }
            if let Some(here) = here {
                <ol class="agenda">
                    for row in agenda(plan, lang) {
                        <li class={(row.item.1 == SlidePosition::Lesson).then_some("taught")} aria-current={(row.item == *here).then_some("step")}>
                            { clock(row.minutes.start) }{ button(&row.title, ClassMessage::Jump(row.item).into()) }
                            if row.is_optional && buttons.is_some() { <small>{ OPTIONAL.say(lang) }</small> }
                        </li>
                    }
                </ol>
            }
        </>
    }
}
