//! A lesson's screen: its heading, its words, and the buttons that lead on.

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_lessons::{Lesson, LessonState};
use yew::prelude::*;

use super::challenge::TAKE_CHALLENGE;
use super::ending::ways_on;
use super::words::{only_asks, open_task, words};
use crate::page::places::learn::film::{FILMS, Film};
use crate::page::places::learn::fix::view::fix_it;
use crate::page::places::learn::review::view as review;
use crate::page::places::teach::homework::view::student::receipt;
use crate::page::places::teach::view::class::class_here;
use crate::page::shell::place::Place;
use crate::page::shell::route::Route;
use crate::page::state::{Act, PlayAct, State};
use crate::page::widgets::context::Link;
use crate::page::widgets::crumb::{ALL_LESSONS, crumb};
use crate::page::widgets::named::coloured;
use crate::page::widgets::on_click;

pub(super) const BREAK_IT: Text = Text::new("Break it yourself", "亲手试试");
const NEXT_LESSON: Text = Text::new("Next lesson", "下一课");
const RESULTS: Text = Text::new("Your results", "查看成绩");
const TASK: Text = Text::new("Your task", "任务");
const BEGIN: Text = Text::new("Take me through it", "一步步看");
const FOR_ME: Text = Text::new("Show me", "替我操作");
const ABOUT: Text = Text::new("How it works", "工作原理");
const SKIP: Text = Text::new("Skip", "跳过");
const SCENARIO: Text = Text::new("Scenario", "场景");
const PART_OF: Text = Text::new("{} of {}", "第 {} / {} 节");
pub(crate) const NEXT: Text = Text::new("Next", "下一步");
const HOW: Text = Text::new("How could that happen?", "怎么会这样？");
pub(crate) const PREVIOUS: Text = Text::new("Previous", "上一步");

/// Draws the title and task of the run's script. Without a task, shows `otherwise` in a collapsed section.
pub(crate) fn task(state: &State, otherwise: &str) -> Html {
    let lang = state.lang;
    let run = state.run().look();
    let (entry, world) = (run.setup().entry, run.world());
    let script = state.run().script();
    let title = script.as_ref().map(|it| it.title(lang)).filter(|title| !title.is_empty());
    let title = title.unwrap_or_else(|| narrate::protocol_title(lang, entry.arena, entry.id));
    let task = script.iter().flat_map(|it| &it.script.task.text).map(|line| line.say(lang));
    let text: Vec<&str> = task.collect();
    html! {
        <>
            <h2 id="lesson-title" class="lesson-title">{ title.to_owned() }</h2>
            { for text.iter().map(|line| html! { <p class="lesson-text">{ coloured(world, line) }</p> }) }
            if text.is_empty() && !otherwise.is_empty() { { about(state, otherwise) } }
        </>
    }
}

/// Draws a protocol's description, folded.
pub(crate) fn about(state: &State, text: &str) -> Html {
    let text = coloured(state.run().look().world(), text);
    html! { <details class="about"><summary>{ ABOUT.say(state.lang) }</summary><p class="lesson-text">{ text }</p></details> }
}

pub(crate) fn lesson(state: &State, lesson_state: &LessonState, act: &Callback<Act>) -> Html {
    let next = next_lesson(state, lesson_state)
        .map(|next| labelled(state.lang, NEXT_LESSON.say(state.lang), next.title(state.lang)));
    let story = match fix_it(state, act) {
        // The key keeps the next screen from inheriting the list's scroll position.
        Some(fixes) => {
            html! { <div class="story" key="fix">{ review::steps(state, lesson_state) }{ receipt(state) }{ fixes }{ class_here(state, act) }</div> }
        }
        // The story is focusable so that the keyboard can scroll it even if it has no button.
        None => html! {
            <div class="story" tabindex={(lesson_state.number() > 0).then_some("0")}>
                { words(state, lesson_state, act) }
                { ways_on(state, lesson_state, next, act) }
            </div>
        },
    };
    html! { <>{ heading(state, lesson_state, act) }{ story }{ buttons(state, lesson_state, act) }</> }
}

/// Draws the back link and the lesson's title. On a cover, `words` draws the title.
fn heading(state: &State, lesson_state: &LessonState, act: &Callback<Act>) -> Html {
    let (lang, lesson, is_cover) = (state.lang, lesson_state.lesson(), lesson_state.number() == 0);
    let is_new = is_cover && state.screen.place != Place::Teach && state.done.is_empty();
    html! {
        <div class="story-head">
            if is_new && Film::of(lesson.id).is_some() {
                { scenarios(lang, lesson, act) }
            } else {
                { crumb(state) }
            }
            if !is_cover {
                <h2 id={(!lesson_state.is_at_fix()).then_some("lesson-title")} class="lesson-title">{ title(lang, lesson) }</h2>
            }
        </div>
    }
}

pub(super) fn title(lang: Lang, lesson: &Lesson) -> &str {
    Some(lesson.title(lang)).filter(|title| !title.is_empty()).unwrap_or(TASK.say(lang))
}

pub(super) fn is_last(state: &State, lesson_state: &LessonState) -> bool {
    lesson_state.ends() && state.fix_slide(true).is_none()
}

/// Returns the label and route of the chapter's table or the course's results, if either follows the last screen.
fn closing(state: &State, lesson_state: &LessonState) -> Option<(&'static str, Route)> {
    let results = state.results_after_course().map(|route| (RESULTS.say(state.lang), route));
    let table = state.table_after_review().map(|route| (NEXT.say(state.lang), route));
    if is_last(state, lesson_state) { table.or(results) } else { None }
}

fn next_lesson(state: &State, lesson_state: &LessonState) -> Option<&'static Lesson> {
    let goes_on = is_last(state, lesson_state) && closing(state, lesson_state).is_none();
    Some(goes_on.then(|| state.lesson_after(lesson_state.lesson()))??)
}

pub(crate) fn buttons(state: &State, lesson_state: &LessonState, act: &Callback<Act>) -> Html {
    let (lang, go_on) = (state.lang, Act::Lesson { onward: true });
    if lesson_state.number() == 0 {
        let is_early = state.film().is_some() && !state.has_film_ended();
        return html! {
            <div class="lesson-nav">
                <button type="button" class="primary" data-next="" onclick={on_press(act, go_on)}>{ if is_early { BEGIN.say(lang) } else { HOW.say(lang) } }</button>
                <button type="button" onclick={on_press(act, Act::Play(PlayAct::BeginAgain))}>{ BREAK_IT.say(lang) }</button>
            </div>
        };
    }
    let (next, closing) = (next_lesson(state, lesson_state), closing(state, lesson_state));
    let ends = is_last(state, lesson_state);
    let stops = [
        !only_asks(state, lesson_state)
            && !lesson_state.is_at_fix()
            && lesson_state.screen_beside(false).is_none(),
        ends && next.is_none() && closing.is_none(),
    ];
    let onward = match (next, closing) {
        (Some(next), _) => (NEXT_LESSON.say(lang), Act::OpenLesson(next.id)),
        (_, Some((label, route))) => (label, Act::Follow(route.to_string())),
        _ if lesson_state.goal().is_some()
            && (lesson_state.goal_record.win.is_none()
                || lesson_state.has_won() && state.is_under_way()) =>
        {
            (FOR_ME.say(lang), go_on)
        }
        _ if open_task(state, lesson_state).is_some()
            && !lesson_state.is_at_solution()
            && lesson_state.lease_slider().is_none() =>
        {
            (FOR_ME.say(lang), go_on)
        }
        _ if is_undone(state, lesson_state) => (SKIP.say(lang), go_on),
        _ => (review::next_label(lang, lesson_state), go_on),
    };
    html! {
        if lesson_state.count() > 1 || !ends || !stops[1] { { navigation(lang, (lesson_state.number(), lesson_state.count()), stops, onward, act) } }
    }
}

/// Returns whether the screen has an unanswered question, an unfinished task, or a Fix it without a working fix.
fn is_undone(state: &State, lesson_state: &LessonState) -> bool {
    state.is_asking()
        || lesson_state.is_scheduling()
        || lesson_state.lease_slider().is_some_and(|slider| slider.breaks.is_none())
        || lesson_state.is_at_fix() && !state.has_fixed(lesson_state.lesson())
}

/// Offers the scenarios of the first screen beside each other, and the map.
fn scenarios(lang: Lang, lesson: &Lesson, act: &Callback<Act>) -> Html {
    html! {
        <div class="systems scenarios" role="group" aria-label={SCENARIO.say(lang)}>
            for &Film { lesson: id, label, .. } in &FILMS {
                <button type="button" aria-pressed={(id == lesson.id).to_string()}
                    onclick={on_click(act, Act::Follow(Route::lesson(id).to_string()))}>{ label.say(lang) }</button>
            }
            <Link to={Route::Home(Place::Learn)}>{ ALL_LESSONS.say(lang) }</Link>
        </div>
    }
}

/// Draws Previous, Next, and dots for beat `number` (from 1) of `count`. `begins` disables Previous
/// at the first beat, and `ends` disables Next at the last.
pub(crate) fn navigation(
    lang: Lang,
    (number, count): (usize, usize),
    [begins, ends]: [bool; 2],
    (label, onward): (&'static str, Act),
    act: &Callback<Act>,
) -> Html {
    let dot = |beat: usize| {
        let class = match beat.cmp(&number) {
            std::cmp::Ordering::Less => "done",
            std::cmp::Ordering::Equal => "now",
            std::cmp::Ordering::Greater => "",
        };
        html! { <i {class}></i> }
    };
    html! {
        <div class="lesson-nav">
            <button type="button" disabled={begins && number == 1} onclick={on_press(act, Act::Lesson { onward: false })}>{ PREVIOUS.say(lang) }</button>
            <span class="dots" role="img" aria-label={fill(PART_OF.say(lang), &[number.to_string(), count.to_string()])}>{ for (1..=count).map(dot) }</span>
            <button type="button" class="primary" data-next="" disabled={ends && number == count}
                onclick={on_press(act, onward)}>{ label }</button>
        </div>
    }
}

/// Returns a click handler that ignores the second click of a double click.
pub(crate) fn on_press(act: &Callback<Act>, does: Act) -> Callback<MouseEvent> {
    let act = act.clone();
    Callback::from(move |event: MouseEvent| {
        if event.detail() != 2 {
            act.emit(does.clone());
        }
    })
}

/// Draws the button that starts the lesson's challenge, if it has one.
pub(crate) fn challenge(lang: Lang, lesson: &Lesson, act: &Callback<Act>) -> Html {
    if lesson.script.task.challenge.is_none() || lesson.is_own() {
        return Html::default();
    }
    html! {
        <button type="button" class="link" aria-label={labelled(lang, TAKE_CHALLENGE.say(lang), lesson.title(lang))}
            onclick={on_click(act, Act::Challenge(Some(lesson.id)))}>{ TAKE_CHALLENGE.say(lang) }</button>
    }
}
