//! The words of a lesson's screen: one sentence, its paragraph behind "More", and the question or task.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::{Interlude, LessonState, ReviewTask};
use faultline_player::base::message::PageMessage;
use faultline_player::base::section::Section;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::player::view::board::BoardProps;
use faultline_player::player::view::steps::step_caption;
use faultline_player::questions::why::{self, recap};
use faultline_player::widgets::context::{Link, on_click, sender, use_lang};
use faultline_player::widgets::named::coloured;
use faultline_player::widgets::prose::prose;
use yew::prelude::*;

use super::goal::goal;
use super::question::{question, revealed};
use super::screen::title;
use super::terms::narrated;
use super::your_turn::{aside, own_try, your_turn};
use crate::class::screen::Phase;
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::lesson::review::view as review;
use crate::page::sections::lesson::speaker::NOTES;
use crate::page::sections::teach::homework::view::student::receipt;
use crate::page::sections::teach::view::class::class_here;
use crate::page::sections::teach::view::presenting::variation_buttons;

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
pub(super) fn only_asks(screen: &RunScreen, cx: &SectionCx, lesson_state: &LessonState) -> bool {
    screen.shows_question(cx) && lesson_state.asks_apart()
}

/// Returns whether the result of the learner's try replaces the part's text. With a slider it does
/// not, so that the layout stays still during a drag.
fn try_replaces_text(lesson_state: &LessonState) -> bool {
    lesson_state.shows_own_try() && lesson_state.lease_slider().is_none()
}

/// Returns the task that the learner has yet to perform.
pub(super) fn open_task<'l>(
    screen: &RunScreen,
    cx: &SectionCx,
    lesson_state: &'l LessonState,
) -> Option<&'l str> {
    let waits = (lesson_state.arrived() || lesson_state.is_holding())
        && !only_asks(screen, cx, lesson_state)
        && !try_replaces_text(lesson_state);
    if waits { lesson_state.your_turn(cx.lang()) } else { None }
}

pub(super) fn words(screen: &RunScreen, cx: &SectionCx, lesson_state: &LessonState) -> Html {
    let lang = cx.lang();
    let facts = BoardProps { run: screen.run(cx).clone(), lang };
    if let Some(open) = lesson_state.goal() {
        return html! {
            <div class="words">
                if !screen.player.is_playing() { { step_caption(&facts, false) } }
                <div aria-live="polite">{ goal(&screen.player, cx, lesson_state, open) }</div>
                { class_here(screen, cx) }
            </div>
        };
    }
    let (is_cover, is_trying) = (lesson_state.number() == 0, try_replaces_text(lesson_state));
    let presents = cx.is_presenting();
    if let Some(recap) = recap(&screen.player) {
        let solution = lesson_state.is_at_solution().then(|| html! {
            <p class="lesson-change reason">{ SOLUTION.say(lang) }<span>{ prose(lesson_state.key(lang, false)) }</span></p>
        });
        let notes = if cx.section() == Section::Teach && !presents {
            notes(screen, cx, lesson_state)
        } else {
            None
        };
        let own = lesson_state.interlude().is_none().then(|| {
            html! { <>{ answer(screen, cx, lesson_state) }{ sentence(screen, cx, lesson_state, false) }</> }
        });
        return html! {
            <div class="words">{ step_caption(&facts, false) }{ solution }{ own }{ why::view::sentences(&screen.player, cx, &recap) }{ notes }{ class_here(screen, cx) }</div>
        };
    }
    let beat = screen.player.beat(cx).map(|(beat, ..)| beat.words.say(lang));
    let has_left = !screen.player.is_under_way(cx) && !lesson_state.arrived() && beat.is_none();
    let breaks_it =
        lesson_state.review_task() == Some(ReviewTask::Break) && lesson_state.position() > 0;
    // The lesson's sentence is about another step, so the current step's caption replaces it.
    let is_stepping = (has_left || breaks_it) && !screen.player.is_playing();
    // Show the answer once the run has reached it, and the next question only afterwards.
    let only_asks = only_asks(screen, cx, lesson_state);
    let tells = !is_trying && !is_stepping;
    let answer = if tells && !only_asks { answer(screen, cx, lesson_state) } else { None };
    let is_rule =
        lesson_state.ends() && !lesson_state.lesson().is_own() && lesson_state.review.is_none();
    let change = if tells && !only_asks && !is_rule { lesson_state.change(lang) } else { None };
    let asked = if screen.shows_question(cx) { lesson_state.question(lang) } else { None };
    // A sentence appears when its event happens. Until then, describe the events on the way.
    let is_coming = screen.player.is_under_way(cx) && !lesson_state.is_holding() && tells;
    let earlier = is_coming.then(|| lesson_state.on_the_way(lang)).flatten();
    // Homework skips the part that introduces the system, so repeat that part's text.
    let is_homework = screen.back_to_homework(cx).is_some()
        && lesson_state.review_task() == Some(ReviewTask::Break);
    let premise = if is_homework { lesson_state.lesson().script.task.parts.first() } else { None };
    html! {
        <div class={classes!("words", beat.map(|_| "filmed"), (has_left && screen.player.is_playing() || earlier.is_some()).then_some("outdated"))}>
            if is_cover { <h2 id="lesson-title" class="lesson-title">{ title(lang, lesson_state.lesson()) }</h2> }
            if let Some(beat) = beat {
                <p class="beat"><span key={beat}>{ coloured(lesson_state.timeline().world(), beat) }</span></p>
            }
            { review::steps(screen, cx, lesson_state) }
            if let Some(system) = premise { <p class="gloss premise">{ prose(system.text.say(lang)) }</p> }
            if lesson_state.tells_of_retired_answers() { <p class="gloss changed">{ RETIRED.say(lang) }</p> }
            if lesson_state.viewpoint().is_none() { { step_caption(&facts, is_stepping) } }
            <div aria-live="polite">
                if let Some(answer) = answer { { answer } }
                if let Some(change) = change { <p class="lesson-change">{ prose(&change) }</p> }
                if let Some(earlier) = earlier {
                    <p class="lesson-key" aria-hidden="true">{ coloured(lesson_state.timeline().world(), &earlier) }</p>
                } else if tells {
                    { lead_in(lang, lesson_state, only_asks) }
                    if is_rule { <p class="lesson-change">{ RULE.say(lang) }</p> }
                    { sentence(screen, cx, lesson_state, asked.is_some()) }
                }
                if let Some(task) = open_task(screen, cx, lesson_state) { { your_turn(screen, cx, lesson_state, task) } }
                if is_trying { { own_try(&screen.player, cx, lesson_state) } }
            </div>
            if screen.player.film(cx).is_some() { <p class="about-us">{ ABOUT_US.say(lang) }</p> }
            if has_left && !is_cover && !is_trying { { aside(&screen.player, cx, lesson_state) } }
            { review::task(lang, lesson_state, is_stepping) }
            { receipt(screen, cx) }
            if let Some(asked) = asked { { question(screen, cx, lesson_state, &asked) } }
            if !presents { { course(cx, lesson_state) } }
            if cx.section() == Section::Teach && !presents { { notes(screen, cx, lesson_state) } }
            { class_here(screen, cx) }
        </div>
    }
}

/// Draws the answer to the previous question, if this screen gives it.
pub(crate) fn answer(
    screen: &RunScreen,
    cx: &SectionCx,
    lesson_state: &LessonState,
) -> Option<Html> {
    let lang = cx.lang();
    let is_answered = screen.phase(cx).map_or(!cx.leads(), |phase| phase == Phase::Answered);
    let verdict =
        if cx.is_presenting() { lesson_state.answer(lang) } else { lesson_state.verdict(lang) };
    let verdict = verdict.filter(|_| is_answered && lesson_state.is_at_answer())?;
    Some(revealed(lesson_state, lang, &verdict))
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
fn sentence(screen: &RunScreen, cx: &SectionCx, lesson_state: &LessonState, asks: bool) -> Html {
    let (lang, presents) = (cx.lang(), cx.is_presenting());
    let (key, text) = (lesson_state.key(lang, asks), lesson_state.text(lang));
    let stands_alone = presents
        || lesson_state.number() == 0
        || only_asks(screen, cx, lesson_state)
        || text == [key];
    let has_more = !stands_alone && lesson_state.has_slide();
    html! {
        <>
            if stands_alone || has_more {
                <p class="lesson-key">
                    { narrated(lesson_state, lang, key) }
                    if has_more { { " " }<More is_open={screen.shows_more(cx)} /> }
                </p>
            }
            if !stands_alone && (!has_more || screen.shows_more(cx)) {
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
    let lang = use_lang();
    html! {
        <button type="button" class="link" name="more" aria-expanded={is_open.to_string()}
            onclick={sender(|_| PreferencesMessage::ToggleMore)}>{ if *is_open { LESS } else { MORE }.say(lang) }</button>
    }
}

/// Draws the lesson's position in a trainer's course.
fn course(cx: &SectionCx, lesson_state: &LessonState) -> Option<Html> {
    let (lang, course, lesson) = (cx.lang(), cx.course(), lesson_state.lesson());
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
            if let Some(to) = cx.course_overview() { { " · " }<Link {to}>{ OVERVIEW.say(lang) }</Link> }
        </p>
    })
}

/// Draws the speaker's notes, unless the window may still be on a projector.
fn notes(screen: &RunScreen, cx: &SectionCx, lesson_state: &LessonState) -> Option<Html> {
    let (lang, notes) = (cx.lang(), lesson_state.notes(cx.lang()));
    let has_any = !notes.is_empty() || !lesson_state.variations().is_empty();
    (has_any && !cx.classroom.is_projected).then(|| html! {
        <details class="lesson-notes" open=true>
            <summary>{ NOTES.say(lang) }</summary>
            for note in notes { <p>{ prose(note) }</p> }
            { variation_buttons(screen, cx) }
            <button type="button" class="link" onclick={on_click(PageMessage::Speak)}>{ APART.say(lang) }</button>
        </details>
    })
}
