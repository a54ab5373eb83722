//! The lesson: its text, its questions, and the cure under the same faults.

use yew::prelude::*;

use super::question::{question, revealed};
use super::terms::narrated;
use super::your_turn::{own_try, your_turn};
use crate::lab::Command;
use crate::lessons::{Lesson, LessonState, Outcome};
#[expect(deprecated)]
pub use crate::page::compat::{LessonProps, lesson_panel};
use crate::page::learn::fix::view::fix_it;
use crate::page::learn::review::view as review;
use crate::page::opening::FIRST_LESSON;
use crate::page::place::Place;
use crate::page::route::Route;
use crate::page::state::{Act, Dialog, DisplayMode, PlayAct, State};
use crate::page::teach::class::Phase;
use crate::page::teach::speaker::NOTES;
use crate::page::teach::view::class::class_here;
use crate::page::view::board::told;
use crate::page::view::context::Link;
use crate::page::view::crumb::{ALL_LESSONS, crumb};
use crate::page::view::icons::{Icon, icon};
use crate::page::view::laws::ask;
use crate::page::view::named::coloured;
use crate::page::view::on_click;
use crate::protocols::Arena;
use crate::words::text::{fill, labelled};
use crate::words::{Lang, Text, Ui, narrate};

const BREAK_IT: Text = Text::new("Break it yourself", "亲手试试");
const NEXT: Text = Text::new("Next lesson", "下一课");
const COURSE: Text = Text::new("Your course: lesson {} of {}", "本次课程：第 {} 课，共 {} 课");
const OVERVIEW: Text = Text::new("Overview", "课程总览");
const RESULTS: Text = Text::new("Your results", "查看成绩");
const TASK: Text = Text::new("Your task", "任务");
const FOR_ME: Text = Text::new("Show me", "替我操作");
const APART: Text =
    Text::new("Present, with these notes in another window", "开始演示，备注放到另一个窗口");
const RETIRED: Text = Text::new(
    "A question that you answered here has been replaced or removed. Your answer and your score are kept.",
    "你在本课答过的一道题已被替换或删除，原来的回答和成绩都还保留着。",
);
const MESSAGES: Text = Text::new("messages", "消息");
const SCENARIO: Text = Text::new("Scenario", "场景");
const SCENARIOS: [(&str, Text); 2] = [
    (FIRST_LESSON, Text::new("Lock expiry", "锁过期")),
    ("double-spend", Text::new("Double spend", "双花")),
];

/// What the run's script says of it. Without a task, `otherwise`.
pub(crate) fn task(state: &State, otherwise: &str) -> Html {
    let lang = state.lang;
    let run = state.run().look();
    let (entry, world) = (run.setup().entry, run.world());
    let script = state.run().script();
    let title = script.as_ref().map(|it| it.title(lang)).filter(|title| !title.is_empty());
    let title = title.unwrap_or_else(|| narrate::protocol_title(lang, entry.arena, entry.id));
    let task = script.iter().flat_map(|it| &it.script.task.text).map(|line| line.say(lang));
    let mut text: Vec<&str> = task.collect();
    if text.is_empty() && !otherwise.is_empty() {
        text.push(otherwise);
    }
    html! {
        <>
            <h2 id="lesson-title" class="lesson-title">{ title.to_owned() }</h2>
            { for text.iter().map(|line| html! { <p class="lesson-text">{ coloured(world, line) }</p> }) }
        </>
    }
}

pub(crate) fn lesson(state: &State, lecture: &LessonState, act: &Callback<Act>) -> Html {
    let lang = state.lang;
    let ui = Ui::of(lang);
    let lesson = lecture.lesson();
    let is_prologue = lecture.number() == 0;
    // Phones and slides name a lesson only on its first screen.
    let opens = lecture.number() == 1 && lesson.is_introduction();
    let is_trying = lecture.shows_own_try();
    let left = !is_prologue && !is_trying && !state.is_under_way() && !lecture.arrived();
    let world = lecture.timeline().world();
    let phase = state.phase();
    let is_taught = state.screen.place == Place::Teach;
    let presents = state.guise == DisplayMode::Presented;
    // One thing after the other: the answer when the run has given it, and then the next question.
    let asks = state.shows_question();
    let only_asks = asks && lecture.asks_apart();
    let answers =
        phase.map_or(!state.leads(), |it| it == Phase::Answered) && !only_asks && !is_trying;
    let text = if only_asks { vec![lecture.key(lang, true)] } else { lecture.text(lang) };
    let text = if is_trying { Vec::new() } else { text };
    let task = lecture.your_turn(lang).filter(|_| lecture.arrived() && !only_asks && !is_trying);
    let verdict = if presents { lecture.answer(lang) } else { lecture.verdict(lang) };
    let asked = lecture.question(lang).filter(|_| asks);
    let title = Some(lesson.title(lang)).filter(|title| !title.is_empty());
    let ends = lecture.ends() && state.fix_slide(true).is_none();
    let results = state.results_after_course().map(|route| (RESULTS.say(lang), route));
    let closing =
        state.table_after_review().map(|route| (ui.next, route)).or(results).filter(|_| ends);
    let next = (ends && closing.is_none()).then(|| state.lesson_after(lesson)).flatten();
    let onward = match &next {
        Some(next) => (NEXT.say(lang), Act::OpenLesson(next.id)),
        None if let Some((label, route)) = &closing => (*label, Act::Follow(route.to_string())),
        None if task.is_some() => (FOR_ME.say(lang), Act::Lesson { onward: true }),
        None => (review::next_label(lang, lecture), Act::Lesson { onward: true }),
    };
    let stops = [!only_asks && !lecture.is_at_fix(), ends && next.is_none() && closing.is_none()];
    let navigation = navigation(ui, (lecture.number(), lecture.count()), stops, onward, act);
    if let Some(fixes) = fix_it(state, act) {
        // The key keeps the next text from opening as far down as the list was scrolled.
        return html! { <><div class="story" key="fix">{ crumb(state) }{ review::steps(state, lecture) }{ fixes }{ class_here(state, act) }</div>{ navigation }</> };
    }
    html! {
        <>
            // It may scroll, also where it has no button.
            <div class="story" tabindex={(!is_prologue).then_some("0")}>
            if is_prologue && !is_taught && state.done.is_empty() && SCENARIOS.iter().any(|(id, _)| *id == lesson.id) {
                { scenarios(lang, lesson, act) }
            } else {
                { crumb(state) }
            }
            <h2 id="lesson-title" class={classes!("lesson-title", opens.then_some("opening"))}>{ title.unwrap_or(TASK.say(lang)).to_owned() }</h2>
            { review::steps(state, lecture) }
            if let Some(number) = state.course().number(lesson) {
                <p class="gloss">
                    { fill(COURSE.say(lang), &[number.to_string(), state.course().lessons.len().to_string()]) }
                    if let Some(to) = state.course_overview() { { " · " }<Link {to}>{ OVERVIEW.say(lang) }</Link> }
                </p>
            }
            if lecture.tells_of_retired_answers() { <p class="gloss changed">{ RETIRED.say(lang) }</p> }
            if presents && !is_trying { <p class="lesson-key">{ coloured(world, lecture.key(lang, asked.is_some())) }</p> }
            <div aria-live="polite">
                if let Some(verdict) = verdict.filter(|_| answers) { { revealed(lecture, lang, &verdict) } }
                if let Some(change) = lecture.change(lang).filter(|_| !only_asks) { <p class="lesson-change">{ change }</p> }
                { for text.iter().map(|text| html! { <p class="lesson-text">{ narrated(lecture, lang, text) }</p> }) }
                if let Some(task) = task { { your_turn(state, lecture, task) } }
                if is_trying { { own_try(state, lecture, act) } }
            </div>
            if left {
                <div class="lesson-aside">
                    <p>{ ui.lesson_left }</p>
                    <button type="button" onclick={on_click(act, Act::LessonHere)}>{ ui.lesson_again }</button>
                </div>
            }
            { review::task(lang, lecture) }
            if let Some(asked) = asked { { question(state, lecture, &asked, act) } }
            if is_taught { { notes(lang, lecture, act) } }
            { class_here(state, act) }
            if let Some(outcomes) = lecture.outcomes(lang) {
                { comparison(lang, lecture.timeline().setup().entry.arena, &[&outcomes[..], &lecture.other_outcomes(lang)].concat(), state.run().untested(lang).is_empty()) }
                <div class="buttons-row">
                    <button type="button" onclick={on_click(act, ask(Command::Compare))}>{ ui.side_by_side }</button>
                    { challenge(lang, lesson, act) }
                    <button type="button" onclick={on_click(act, Act::Dialog(Some(Dialog::Lessons)))}>{ ui.more_lessons }</button>
                </div>
            } else if ends && lesson.is_introduction() {
                <div class="buttons-row">
                    <button type="button" onclick={on_press(act, Act::Play(PlayAct::BeginAgain))}>{ icon(Icon::Bolt) }{ BREAK_IT.say(lang) }</button>
                </div>
            }
            if let Some(next) = &next { <p class="gloss">{ labelled(lang, NEXT.say(lang), next.title(lang)) }</p> }
            </div>
            if is_prologue {
                <div class="lesson-nav">
                    <button type="button" class="primary" data-next="" onclick={on_press(act, Act::Lesson { onward: true })}>{ ui.how }</button>
                    <button type="button" onclick={on_press(act, Act::Play(PlayAct::BeginAgain))}>{ BREAK_IT.say(lang) }</button>
                </div>
            } else if lecture.count() > 1 || !ends {
                { navigation }
            }
        </>
    }
}

/// Offers the two scenarios of the first screen beside each other, and the map.
fn scenarios(lang: Lang, lesson: &Lesson, act: &Callback<Act>) -> Html {
    html! {
        <div class="systems scenarios" role="group" aria-label={SCENARIO.say(lang)}>
            for (id, label) in SCENARIOS {
                <button type="button" aria-pressed={(id == lesson.id).to_string()}
                    onclick={on_click(act, Act::Follow(Route::lesson(id).to_string()))}>{ label.say(lang) }</button>
            }
            <Link to={Route::Home(Place::Learn)}>{ ALL_LESSONS.say(lang) }</Link>
        </div>
    }
}

/// Draws the speaker's notes.
fn notes(lang: Lang, lecture: &LessonState, act: &Callback<Act>) -> Html {
    let notes = lecture.notes(lang);
    if notes.is_empty() {
        return Html::default();
    }
    html! {
        <details class="lesson-notes" open=true>
            <summary>{ NOTES.say(lang) }</summary>
            { for notes.iter().map(|note| html! { <p>{ note.to_string() }</p> }) }
            <button type="button" class="link" onclick={on_click(act, Act::Speak)}>{ APART.say(lang) }</button>
        </details>
    }
}

/// The results of the mistake and its cures. If the books agree, the costs differ.
pub(crate) fn comparison(lang: Lang, arena: &Arena, sides: &[Outcome], is_tested: bool) -> Html {
    let unharmed = if is_tested { Icon::Good } else { Icon::Open };
    let cost = sides[0].books == sides[1].books;
    let side = |side: &Outcome| {
        let bad = side.is_bad;
        html! {
            <div class={classes!(bad.then_some("bad"))}>
                <h4>{ &side.label }</h4>
                <p>{ icon(if bad { Icon::Bad } else { unharmed }) }{ " " }{ told(lang, arena, &[], &side.books, &side.headline) }</p>
                <dl>
                    { for side.accounts.iter().map(|(name, balance)| html! {
                        <div><dt>{ name }</dt><dd>{ balance.to_string() }</dd></div>
                    }) }
                    if cost { <div><dt>{ MESSAGES.say(lang) }</dt><dd>{ side.messages }</dd></div> }
                </dl>
            </div>
        }
    };
    html! {
        <>
            <h3>{ Ui::of(lang).cure }</h3>
            <div class="comparison">{ for sides.iter().map(side) }</div>
        </>
    }
}

/// Buttons for the previous and the next beat, and the position between them: the current one from 1,
/// the total, whether it is the first, whether it is the last.
pub(crate) fn navigation(
    ui: &Ui,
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
            <button type="button" disabled={begins && number == 1} onclick={on_press(act, Act::Lesson { onward: false })}>{ ui.previous }</button>
            <span class="dots" role="img" aria-label={(ui.beat)(number, count)}>{ for (1..=count).map(dot) }</span>
            <button type="button" class="primary" data-next="" disabled={ends && number == count}
                onclick={on_press(act, onward)}>{ label }</button>
        </div>
    }
}

/// The second press of a double click does nothing.
pub(crate) fn on_press(act: &Callback<Act>, does: Act) -> Callback<MouseEvent> {
    let act = act.clone();
    Callback::from(move |event: MouseEvent| {
        if event.detail() != 2 {
            act.emit(does.clone());
        }
    })
}

/// The button that starts the lesson's challenge, if it has one.
pub(crate) fn challenge(lang: Lang, lesson: &Lesson, act: &Callback<Act>) -> Html {
    let ui = Ui::of(lang);
    if lesson.script.task.challenge.is_none() || lesson.is_own() {
        return Html::default();
    }
    html! {
        <button type="button" class="link" aria-label={labelled(lang, ui.challenge_take, lesson.title(lang))}
            onclick={on_click(act, Act::Challenge(Some(lesson.id)))}>{ ui.challenge_take }</button>
    }
}
