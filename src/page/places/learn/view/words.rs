//! The words of a lesson's screen: one sentence, its paragraph behind "More", and the question or task.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::{Interlude, LessonState, ReviewTask};
use yew::prelude::*;

use super::goal::goal;
use super::lesson::title;
use super::question::{question, revealed};
use super::terms::narrated;
use super::your_turn::{aside, own_try, your_turn};
use crate::page::places::learn::review::view as review;
use crate::page::places::teach::class::Phase;
use crate::page::places::teach::homework::view::student::receipt;
use crate::page::places::teach::speaker::NOTES;
use crate::page::places::teach::view::class::class_here;
use crate::page::places::teach::view::presenting::variation_buttons;
use crate::page::player::view::board::BoardProps;
use crate::page::player::view::steps::step_caption;
use crate::page::questions::why;
use crate::page::shell::place::Place;
use crate::page::state::message::Message;
use crate::page::state::{Act, DisplayMode, State};
use crate::page::widgets::context::{Link, use_lang, use_send};
use crate::page::widgets::named::coloured;
use crate::page::widgets::on_click;
use crate::page::widgets::prose::prose;

const ABOUT_US: Text = Text::new(
    "Faultline runs real lock, commit and consensus protocols. Tap a machine to break one.",
    "Faultline 运行真实的锁、提交与共识协议。点机器即可注入故障。",
);
const RULE: Text = Text::new("Done. The rule to remember:", "本课完成。记住这一条：");
const RESUMED: Text = Text::new("Back to the lesson.", "回到本课主线。");
const SOLUTION: Text = Text::new("One solution. ", "一种做法。");
const RECAP: Text =
    Text::new("The whole run, from cause to damage.", "回看整次运行：从起因到后果。");
const MORE: Text = Text::new("More", "详细");
const LESS: Text = Text::new("Less", "收起");
const AT_SLIDE: Text = Text::new("Your course", "本次课程");
const COURSE: Text = Text::new("Your course: lesson {} of {}", "本次课程：第 {} 课，共 {} 课");
const OVERVIEW: Text = Text::new("Overview", "课程总览");
const APART: Text =
    Text::new("Present, with these notes in another window", "开始演示，备注放到另一个窗口");
const RETIRED: Text = Text::new(
    "A question that you answered here has been replaced or removed. Your answer and your score are kept.",
    "你在本课答过的一道题已被替换或删除，原来的回答和成绩都还保留着。",
);

/// Tells whether the screen has only the part's question, after its text.
pub(super) fn only_asks(state: &State, lesson_state: &LessonState) -> bool {
    state.shows_question() && lesson_state.asks_apart()
}

/// Returns whether the result of the learner's try replaces the part's text. With a slider it does
/// not, so that the layout stays still during a drag.
fn try_replaces_text(lesson_state: &LessonState) -> bool {
    lesson_state.shows_own_try() && lesson_state.lease_slider().is_none()
}

/// Returns the task that the learner has yet to perform.
pub(super) fn open_task<'l>(state: &State, lesson_state: &'l LessonState) -> Option<&'l str> {
    let waits = (lesson_state.arrived() || lesson_state.is_holding())
        && !only_asks(state, lesson_state)
        && !try_replaces_text(lesson_state);
    if waits { lesson_state.your_turn(state.lang) } else { None }
}

pub(super) fn words(state: &State, lesson_state: &LessonState, act: &Callback<Act>) -> Html {
    let lang = state.lang;
    let facts = BoardProps { run: state.run().clone(), lang, act: act.clone() };
    if let Some(open) = lesson_state.goal() {
        return html! {
            <div class="words">
                if !state.playing { { step_caption(&facts, false) } }
                <div aria-live="polite">{ goal(state, lesson_state, open, act) }</div>
                { class_here(state, act) }
            </div>
        };
    }
    let (is_cover, is_trying) = (lesson_state.number() == 0, try_replaces_text(lesson_state));
    let presents = state.guise == DisplayMode::Presented;
    if let Some(recap) = state.recap() {
        let solution = lesson_state.is_at_solution().then(|| html! {
            <p class="lesson-change reason">{ SOLUTION.say(lang) }<span>{ prose(lesson_state.key(lang, false)) }</span></p>
        });
        let notes = if state.screen.place == Place::Teach && !presents {
            notes(state, lesson_state, act)
        } else {
            None
        };
        return html! {
            <div class="words">{ step_caption(&facts, false) }{ solution }{ why::view::sentences(state, recap) }{ notes }{ class_here(state, act) }</div>
        };
    }
    let beat = state.beat().map(|(beat, ..)| beat.words.say(lang));
    let has_left = !state.is_under_way() && !lesson_state.arrived() && beat.is_none();
    let breaks_it =
        lesson_state.review_task() == Some(ReviewTask::Break) && lesson_state.position() > 0;
    // The lesson's sentence is about another step, so the current step's caption replaces it.
    let is_stepping = (has_left || breaks_it) && !state.playing;
    // Show the answer once the run has reached it, and the next question only afterwards.
    let only_asks = only_asks(state, lesson_state);
    let is_answered = state.phase().map_or(!state.leads(), |phase| phase == Phase::Answered);
    let verdict = if presents { lesson_state.answer(lang) } else { lesson_state.verdict(lang) };
    let tells = !is_trying && !is_stepping;
    let shows_verdict = is_answered && !only_asks && tells && lesson_state.is_at_answer();
    let verdict = if shows_verdict { verdict } else { None };
    let is_rule =
        lesson_state.ends() && !lesson_state.lesson().is_own() && lesson_state.review.is_none();
    let change = if tells && !only_asks && !is_rule { lesson_state.change(lang) } else { None };
    let asked = if state.shows_question() { lesson_state.question(lang) } else { None };
    // A sentence appears when its event happens. Until then, describe the events on the way.
    let is_coming = state.is_under_way() && !lesson_state.is_holding() && tells;
    let earlier = is_coming.then(|| lesson_state.on_the_way(lang)).flatten();
    // Homework skips the part that introduces the system, so repeat that part's text.
    let is_homework =
        state.back_to_homework().is_some() && lesson_state.review_task() == Some(ReviewTask::Break);
    let premise = if is_homework { lesson_state.lesson().script.task.parts.first() } else { None };
    html! {
        <div class={classes!("words", beat.map(|_| "filmed"), (has_left && state.playing || earlier.is_some()).then_some("outdated"))}>
            if is_cover { <h2 id="lesson-title" class="lesson-title">{ title(lang, lesson_state.lesson()) }</h2> }
            if let Some(beat) = beat {
                <p class="beat"><span key={beat}>{ coloured(lesson_state.timeline().world(), beat) }</span></p>
            }
            { review::steps(state, lesson_state) }
            if let Some(system) = premise { <p class="gloss premise">{ prose(system.text.say(lang)) }</p> }
            if lesson_state.tells_of_retired_answers() { <p class="gloss changed">{ RETIRED.say(lang) }</p> }
            if lesson_state.viewpoint().is_none() { { step_caption(&facts, is_stepping) } }
            <div aria-live="polite">
                if let Some(verdict) = verdict { { revealed(lesson_state, lang, &verdict) } }
                if let Some(change) = change { <p class="lesson-change">{ prose(&change) }</p> }
                if let Some(earlier) = earlier {
                    <p class="lesson-key" aria-hidden="true">{ coloured(lesson_state.timeline().world(), &earlier) }</p>
                } else if tells {
                    { lead_in(lang, lesson_state, only_asks) }
                    if is_rule { <p class="lesson-change">{ RULE.say(lang) }</p> }
                    { sentence(state, lesson_state, asked.is_some()) }
                }
                if let Some(task) = open_task(state, lesson_state) { { your_turn(state, lesson_state, task, act) } }
                if is_trying { { own_try(state, lesson_state, act) } }
            </div>
            if state.film().is_some() { <p class="about-us">{ ABOUT_US.say(lang) }</p> }
            if has_left && !is_cover && !is_trying { { aside(state, lesson_state, act) } }
            { review::task(lang, lesson_state, is_stepping) }
            { receipt(state) }
            if let Some(asked) = asked { { question(state, lesson_state, &asked, act) } }
            if !presents { { course(state, lesson_state) } }
            if state.screen.place == Place::Teach && !presents { { notes(state, lesson_state, act) } }
            { class_here(state, act) }
        </div>
    }
}

/// Draws a line that names the shown run, if the run has just changed.
fn lead_in(lang: Lang, lesson_state: &LessonState, only_asks: bool) -> Option<Html> {
    let (class, text, reason) = match lesson_state.interlude() {
        Some(Interlude::Recap) => ("recap", RECAP, ""),
        Some(Interlude::Case(_)) => ("case", lesson_state.case_title()?, ""),
        Some(Interlude::Solution) => ("solution", SOLUTION, ""),
        None if lesson_state.is_at_solution() && !only_asks => {
            ("reason", SOLUTION, lesson_state.goal_texts()?.reason.say(lang))
        }
        None if lesson_state.resumes_here() => ("resumed", RESUMED, ""),
        _ => return None,
    };
    Some(
        html! { <p class={classes!("lesson-change", class)}>{ text.say(lang) }<span>{ prose(reason) }</span></p> },
    )
}

/// Draws the screen's sentence, and its paragraphs if expanded. A part without a `slide` line has only paragraphs.
fn sentence(state: &State, lesson_state: &LessonState, asks: bool) -> Html {
    let (lang, presents) = (state.lang, state.guise == DisplayMode::Presented);
    let (key, text) = (lesson_state.key(lang, asks), lesson_state.text(lang));
    let stands_alone =
        presents || lesson_state.number() == 0 || only_asks(state, lesson_state) || text == [key];
    let has_more = !stands_alone && lesson_state.has_slide();
    html! {
        <>
            if stands_alone || has_more {
                <p class="lesson-key">
                    { narrated(lesson_state, lang, key) }
                    if has_more { { " " }<More is_open={state.shows_more()} /> }
                </p>
            }
            if !stands_alone && (!has_more || state.shows_more()) {
                for paragraph in text { <p class="lesson-text">{ narrated(lesson_state, lang, paragraph) }</p> }
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct MoreProps {
    is_open: bool,
}

#[component]
fn More(MoreProps { is_open }: &MoreProps) -> Html {
    let (lang, send) = (use_lang(), use_send());
    html! {
        <button type="button" class="link" name="more" aria-expanded={is_open.to_string()}
            onclick={send.reform(|_| Message::ToggleMore)}>{ if *is_open { LESS } else { MORE }.say(lang) }</button>
    }
}

/// Draws the lesson's position in a trainer's course.
fn course(state: &State, lesson_state: &LessonState) -> Option<Html> {
    let (lang, course, lesson) = (state.lang, state.course(), lesson_state.lesson());
    course.number(lesson)?;
    let position = match course.taught_number(lesson) {
        Some(number) => {
            fill(COURSE.say(lang), &[number.to_string(), course.taught().count().to_string()])
        }
        None => AT_SLIDE.say(lang).into(),
    };
    Some(html! {
        <p class="gloss">
            { position }
            if let Some(to) = state.course_overview() { { " · " }<Link {to}>{ OVERVIEW.say(lang) }</Link> }
        </p>
    })
}

/// Draws the speaker's notes, unless the window may still be on a projector.
fn notes(state: &State, lesson_state: &LessonState, act: &Callback<Act>) -> Option<Html> {
    let (lang, notes) = (state.lang, lesson_state.notes(state.lang));
    let has_any = !notes.is_empty() || !lesson_state.variations().is_empty();
    (has_any && !state.teach.is_projected).then(|| html! {
        <details class="lesson-notes" open=true>
            <summary>{ NOTES.say(lang) }</summary>
            for note in notes { <p>{ prose(note) }</p> }
            { variation_buttons(state) }
            <button type="button" class="link" onclick={on_click(act, Act::Speak)}>{ APART.say(lang) }</button>
        </details>
    })
}
