//! A lesson's screen: its heading, its words, and the buttons that lead on.

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_lessons::{Lesson, LessonState};
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::Player;
use faultline_player::player::cx::PageCx;
use faultline_player::player::film::{FILMS, Film};
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::widgets::context::{Link, on_click, on_press};
use faultline_player::widgets::named::coloured;
use yew::prelude::*;

use super::ending::ways_on;
use super::words::{only_asks, open_task, words};
use crate::page::sections::SectionCx;
use crate::page::sections::crumb::{ALL_LESSONS, crumb};
use crate::page::sections::learn::LearnMessage;
use crate::page::sections::learn::view::challenge::TAKE_CHALLENGE;
use crate::page::sections::lesson::fix::view::fix_it;
use crate::page::sections::lesson::review::view as review;
use crate::page::sections::lesson::{LessonMessage, RunScreen};
use crate::page::sections::teach::homework::view::student::receipt;
use crate::page::sections::teach::view::class::class_here;

pub(super) const BREAK_IT: Text = Text::new("Break it yourself", "亲手试试");
const NEXT_LESSON: Text = Text::new("Next lesson", "下一课");
const RESULTS: Text = Text::new("Your results", "查看成绩");
const TASK: Text = Text::new("Your task", "任务");
const BEGIN: Text = Text::new("Take me through it", "一步步看");
const INTRODUCTION: Text = Text::new("First, how it works", "先看工作原理");
const FOR_ME: Text = Text::new("Show me", "替我操作");
const ABOUT: Text = Text::new("How it works", "工作原理");
const SKIP: Text = Text::new("Skip", "跳过");
const SCENARIO: Text = Text::new("Scenario", "场景");
const PART_OF: Text = Text::new("{} of {}", "第 {} / {} 节");
pub(crate) const NEXT: Text = Text::new("Next", "下一步");
const HOW: Text = Text::new("How could that happen?", "怎么会这样？");
pub(crate) const PREVIOUS: Text = Text::new("Previous", "上一步");

/// Draws the title and task of the run's script. Without a task, shows `otherwise` in a collapsed section.
pub(crate) fn task(player: &Player, cx: &PageCx, otherwise: &str) -> Html {
    let lang = cx.lang();
    let run = player.run(cx).look();
    let (entry, world) = (run.setup().entry, run.world());
    let script = player.run(cx).script();
    let title = script.as_ref().map(|it| it.title(lang)).filter(|title| !title.is_empty());
    let title = title.unwrap_or_else(|| narrate::protocol_title(lang, entry.arena, entry.id));
    let task = script.iter().flat_map(|it| &it.script.task.text).map(|line| line.say(lang));
    let text: Vec<&str> = task.collect();
    html! {
        <>
            <h2 id="lesson-title" class="lesson-title">{ title.to_owned() }</h2>
            { for text.iter().map(|line| html! { <p class="lesson-text">{ coloured(world, line) }</p> }) }
            if text.is_empty() && !otherwise.is_empty() { { about(player, cx, otherwise) } }
        </>
    }
}

/// Draws a protocol's description, folded.
pub(crate) fn about(player: &Player, cx: &PageCx, text: &str) -> Html {
    let text = coloured(player.run(cx).look().world(), text);
    html! { <details class="about"><summary>{ ABOUT.say(cx.lang()) }</summary><p class="lesson-text">{ text }</p></details> }
}

pub(crate) fn lesson(screen: &RunScreen, cx: &SectionCx, lesson_state: &LessonState) -> Html {
    let next = next_lesson(screen, cx, lesson_state)
        .map(|next| labelled(cx.lang(), NEXT_LESSON.say(cx.lang()), next.title(cx.lang())));
    let story = match fix_it(screen, cx) {
        // The key keeps the next screen from inheriting the list's scroll position.
        Some(fixes) => {
            html! { <div class="story" key="fix">{ review::steps(screen, cx, lesson_state) }{ receipt(screen, cx) }{ fixes }{ class_here(screen, cx) }</div> }
        }
        // The story is focusable so that the keyboard can scroll it even if it has no button.
        None => html! {
            <div class="story" tabindex={(lesson_state.number() > 0).then_some("0")}>
                { words(screen, cx, lesson_state) }
                { ways_on(screen, cx, lesson_state, next) }
            </div>
        },
    };
    html! { <>{ heading(screen, cx, lesson_state) }{ story }{ buttons(screen, cx, lesson_state) }</> }
}

/// Draws the back link and the lesson's title. On a cover, `words` draws the title.
fn heading(screen: &RunScreen, cx: &SectionCx, lesson_state: &LessonState) -> Html {
    let (lang, lesson, is_cover) = (cx.lang(), lesson_state.lesson(), lesson_state.number() == 0);
    let is_new =
        is_cover && cx.section() != Section::Teach && cx.progress.finished_lessons.is_empty();
    html! {
        <div class="story-head">
            if is_new && Film::of(lesson.id).is_some() {
                { scenarios(lang, lesson) }
            } else {
                { crumb(screen, cx) }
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

pub(super) fn is_last(screen: &RunScreen, cx: &SectionCx, lesson_state: &LessonState) -> bool {
    lesson_state.ends() && screen.fix_slide(cx, true).is_none()
}

/// Returns the label and route of the chapter's table or the course's results, if either follows the last screen.
fn closing(
    screen: &RunScreen,
    cx: &SectionCx,
    lesson_state: &LessonState,
) -> Option<(&'static str, Route)> {
    let results = screen.results_after_course(cx).map(|route| (RESULTS.say(cx.lang()), route));
    let table = screen.table_after_review(cx).map(|route| (NEXT.say(cx.lang()), route));
    if is_last(screen, cx, lesson_state) { table.or(results) } else { None }
}

fn next_lesson(
    screen: &RunScreen,
    cx: &SectionCx,
    lesson_state: &LessonState,
) -> Option<&'static Lesson> {
    let goes_on = is_last(screen, cx, lesson_state) && closing(screen, cx, lesson_state).is_none();
    Some(goes_on.then(|| cx.lesson_after(lesson_state.lesson()))??)
}

pub(crate) fn buttons(screen: &RunScreen, cx: &SectionCx, lesson_state: &LessonState) -> Html {
    let (lang, go_on) = (cx.lang(), AnyMessage::from(LessonMessage::Turn { onward: true }));
    if lesson_state.number() == 0 {
        let is_early = screen.player.film(cx).is_some() && !screen.player.has_film_ended(cx);
        let introduction = screen.player.film(cx).and_then(|film| film.introduction);
        let introduction = introduction.filter(|id| !cx.progress.has_done(id));
        return html! {
            <div class="lesson-nav">
                if let Some(id) = introduction {
                    <button type="button" class="primary" data-next="" onclick={on_press(LessonMessage::Open(id))}>{ INTRODUCTION.say(lang) }</button>
                }
                <button type="button" class={classes!(introduction.is_none().then_some("primary"))} data-next="" onclick={on_press(go_on)}>{ if is_early { BEGIN.say(lang) } else { HOW.say(lang) } }</button>
                <button type="button" onclick={on_press(FreePlayMessage::BeginAgain)}>{ BREAK_IT.say(lang) }</button>
            </div>
        };
    }
    let (next, closing) =
        (next_lesson(screen, cx, lesson_state), closing(screen, cx, lesson_state));
    let ends = is_last(screen, cx, lesson_state);
    let stops = [
        !only_asks(screen, cx, lesson_state)
            && !lesson_state.is_at_fix()
            && lesson_state.screen_beside(false).is_none(),
        ends && next.is_none() && closing.is_none(),
    ];
    let onward = match (next, closing) {
        (Some(next), _) => (NEXT_LESSON.say(lang), AnyMessage::from(LessonMessage::Open(next.id))),
        (_, Some((label, route))) => (label, PageMessage::Follow(route.to_string()).into()),
        _ if lesson_state.goal().is_some()
            && (lesson_state.goal_record.win.is_none()
                || lesson_state.has_won() && screen.player.is_under_way(cx)) =>
        {
            (FOR_ME.say(lang), go_on)
        }
        _ if open_task(screen, cx, lesson_state).is_some()
            && !lesson_state.is_at_solution()
            && lesson_state.lease_slider().is_none() =>
        {
            (FOR_ME.say(lang), go_on)
        }
        _ if is_undone(screen, cx, lesson_state) => (SKIP.say(lang), go_on),
        _ => (review::next_label(lang, lesson_state), go_on),
    };
    html! {
        if lesson_state.count() > 1 || !ends || !stops[1] {
            { navigation(lang, (lesson_state.number(), lesson_state.count()), stops, onward) }
        }
    }
}

/// Returns whether the screen has an unanswered question, an unfinished task, or a Fix it without a working fix.
fn is_undone(screen: &RunScreen, cx: &SectionCx, lesson_state: &LessonState) -> bool {
    screen.is_asking(cx)
        || lesson_state.is_scheduling()
        || lesson_state.lease_slider().is_some_and(|slider| slider.breaks.is_none())
        || lesson_state.is_at_fix() && !screen.has_fixed(cx, lesson_state.lesson())
}

/// Offers the scenarios of the first screen beside each other, and the map.
fn scenarios(lang: Lang, lesson: &Lesson) -> Html {
    html! {
        <div class="systems scenarios" role="group" aria-label={SCENARIO.say(lang)}>
            for &Film { lesson: id, label, .. } in &FILMS {
                <button type="button" aria-pressed={(id == lesson.id).to_string()}
                    onclick={on_click(PageMessage::Follow(Route::lesson(id).to_string()))}>{ label.say(lang) }</button>
            }
            <Link to={Route::Home(Section::Learn)}>{ ALL_LESSONS.say(lang) }</Link>
        </div>
    }
}

/// Draws Previous, Next, and dots for beat `number` (from 1) of `count`. `begins` disables Previous
/// at the first beat, and `ends` disables Next at the last.
pub(crate) fn navigation(
    lang: Lang,
    (number, count): (usize, usize),
    [begins, ends]: [bool; 2],
    (label, onward): (&'static str, AnyMessage),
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
            <button type="button" disabled={begins && number == 1} onclick={on_press(LessonMessage::Turn { onward: false })}>{ PREVIOUS.say(lang) }</button>
            <span class="dots" role="img" aria-label={fill(PART_OF.say(lang), &[number.to_string(), count.to_string()])}>{ for (1..=count).map(dot) }</span>
            <button type="button" class="primary" data-next="" disabled={ends && number == count}
                onclick={on_press(onward)}>{ label }</button>
        </div>
    }
}

/// Draws the button that starts the lesson's challenge, if it has one.
pub(crate) fn challenge(lang: Lang, lesson: &Lesson) -> Html {
    if lesson.script.task.challenge.is_none() || lesson.is_own() {
        return Html::default();
    }
    html! {
        <button type="button" class="link" aria-label={labelled(lang, TAKE_CHALLENGE.say(lang), lesson.title(lang))}
            onclick={on_click(LearnMessage::Challenge(Some(lesson.id)))}>{ TAKE_CHALLENGE.say(lang) }</button>
    }
}
