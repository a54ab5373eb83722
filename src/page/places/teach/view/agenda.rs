//! A presentation's agenda: on the slides that open the course and its lessons, and as a list to jump to.

use faultline_engine::words::Text;
use faultline_lessons::chapters;
use faultline_lessons::exercise::ExerciseKind;
use faultline_lessons::plan::Plan;
use yew::prelude::*;

use super::class::{class_code, class_here};
use super::courses::{OPTIONAL, YOURS, clock};
use super::presenting::remote;
use super::sending;
use crate::page::places::teach::TeachMessage;
use crate::page::places::teach::course::{agenda, built_in};
use crate::page::places::teach::turning::{Item, SlidePosition};
use crate::page::state::{Act, State};
use crate::page::widgets::context::{use_lang, use_send};

pub(crate) const GO_TO: Text = Text::new("Go to a slide", "跳转到幻灯片");
const PARTS: Text = Text::new("Parts of this lesson:", "本课各部分：");
const EXERCISES: Text = Text::new("Set for the class:", "给全班布置：");
const COURSES: Text = Text::new("Present a course:", "演示一套课程：");
const KEYS: Text =
    Text::new("→ next · ← back · g go to · Esc exit", "→ 下一页 · ← 上一页 · g 跳转 · Esc 退出");

/// Draws the slide that opens the course or a lesson.
pub(crate) fn opening(state: &State, act: &Callback<Act>) -> Html {
    let lang = state.lang;
    let place = state
        .run()
        .lesson_state()
        .and_then(|lesson_state| chapters::position(lesson_state.lesson().id));
    let subject = match place {
        _ if state.is_at_title() => "Faultline",
        Some(place) => place.chapter.title.say(lang),
        None => "",
    };
    let is_first = state.is_at_title() || state.agenda_item().is_none();
    html! {
        <section class="slide opening" aria-labelledby="slide-title">
            <header>
                <b>{ subject }</b>
                <h2 id="slide-title">{ state.opening_title(lang) }</h2>
                if state.is_at_title() { { class_code(state, act) } } else { { class_here(state, act) } }
                <small>{ if is_first { KEYS.say(lang) } else { "" } }</small>
            </header>
            { jumps(state, true, None) }
            { remote(state, act) }
        </section>
    }
}

/// Draws the list of slides to jump to. Parts are shown only by number, because the class can see the list.
pub(crate) fn slide_list(state: &State) -> Html {
    let mut parts = Vec::new();
    for number in 1..=state.run().lesson_state().map_or(0, |lesson_state| lesson_state.count()) {
        parts.push((number.to_string(), TeachMessage::Part(number)));
    }
    let exercises = ExerciseKind::ALL
        .map(|kind| (kind.title().say(state.lang).to_owned(), TeachMessage::SetExercise(kind)));
    Html::from_iter([
        jumps(state, false, Some((EXERCISES, exercises.into()))),
        jumps(state, true, Some((PARTS, parts))),
    ])
}

/// Offers the courses to a class that has not voted yet.
pub(crate) fn course_choice(state: &State) -> Html {
    let mut courses = Vec::new();
    for (name, plan) in built_in().chain([(YOURS, state.teach.planned.clone())]) {
        if !plan.lessons.is_empty() {
            courses.push((name.say(state.lang).to_owned(), TeachMessage::Present(plan)));
        }
    }
    jumps(state, false, (!state.has_class_voted()).then_some((COURSES, courses)))
}

/// A label, and the buttons that follow it.
type ButtonGroup = (Text, Vec<(String, TeachMessage)>);

fn jumps(state: &State, has_agenda: bool, buttons: Option<ButtonGroup>) -> Html {
    let here = if has_agenda { state.agenda_item() } else { None };
    html! { <Jumps plan={state.course().clone()} {here} {buttons} /> }
}

#[derive(Properties, PartialEq)]
struct JumpsProps {
    plan: Plan,
    /// The current row of the agenda. `None` leaves the agenda out.
    here: Option<Item>,
    buttons: Option<ButtonGroup>,
}

#[component]
fn Jumps(JumpsProps { plan, here, buttons }: &JumpsProps) -> Html {
    let (lang, send) = (use_lang(), use_send());
    let button = |label: &str, message: TeachMessage| {
        html! { <button type="button" onclick={sending(&send, message)}>{ label }</button> }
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
                            { clock(row.minutes.start) }{ button(&row.title, TeachMessage::Jump(row.item)) }
                            if row.is_optional && buttons.is_some() { <small>{ OPTIONAL.say(lang) }</small> }
                        </li>
                    }
                </ol>
            }
        </>
    }
}
