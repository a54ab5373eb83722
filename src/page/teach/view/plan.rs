//! Plans a course: ticked lessons, with one link, one QR code, a printed plan and a hand-out.

use std::sync::Arc;

use yew::platform::spawn_local;
use yew::prelude::*;

use super::class::{link_for_others, links_are_local};
use crate::engine::link;
use crate::lessons::plan::{BUILT_IN, Plan};
use crate::lessons::{LESSONS, Lecture, Lesson, find};
use crate::page::diagram::Diagram;
use crate::page::route::Route;
use crate::page::run::Run;
use crate::page::state::{Act, CourseAct, course_link};
use crate::page::view::browser::{self, run_script};
use crate::page::view::on_click;
use crate::page::view::share::{COPY_OF, Copied, LOCAL, qr};
use crate::words::text::fill;
use crate::words::{Lang, Text};

const TITLE: Text = Text::new("Plan a course", "安排课程");
const GLOSS: Text = Text::new(
    "Tick lessons. Whoever opens the link takes them in this order. If Faultline is started with \
     `faultline serve page --class`, the class can vote by phone.",
    "勾选课程。打开链接的人会按这个顺序学习。用 `faultline serve page --class` 启动 Faultline，全班就能用手机投票。",
);
const LINK: Text = Text::new("Link to the course", "课程链接");
const PRESENT: Text = Text::new("Present the course", "开始演示课程");
const EARLIER: Text = Text::new("Move “{}” up", "把“{}”上移一位");
const MINUTES: Text = Text::new("Minutes for each lesson", "每课分钟数");
const PRINT_PLAN: Text = Text::new("Print the plan", "打印安排");
const PRINT_HANDOUT: Text = Text::new("Print the hand-out", "打印课程讲义");
const CAUSE: Text = Text::new("What happened", "经过与原因");
const CURE: Text = Text::new("The same run, cured", "修复之后");

#[derive(Properties, PartialEq)]
pub(super) struct PlannerProps {
    pub lang: Lang,
    pub plan: Plan,
    /// The ids of the trainer's own lessons.
    pub own: Vec<&'static str>,
    pub act: Callback<Act>,
}

#[component]
pub(super) fn Planner(PlannerProps { lang, plan, own, act }: &PlannerProps) -> Html {
    let lang = *lang;
    let link = use_link(plan);
    // How often something was printed, and whether the last was the hand-out.
    let printed = use_state(|| (0, false));
    use_effect_with(*printed, |(times, _)| {
        // A script runs once for each address.
        let _ = (*times > 0)
            .then(|| run_script(&format!("static/handout.js?print-{}", js_sys::Date::now())));
    });
    let print = |is_handout| {
        let printed = printed.clone();
        Callback::from(move |_: MouseEvent| printed.set((printed.0 + 1, is_handout)))
    };
    let set = |next: Plan| on_click(act, Act::Course(CourseAct::Plan(next)));
    let preset = |(name, lessons, minutes): &(Text, &[&'static str], usize)| {
        let next = Plan { lessons: lessons.to_vec(), minutes: *minutes };
        html! { <button type="button" onclick={set(next)}>{ name.say(lang) }</button> }
    };
    let tick = |lesson: &Arc<Lesson>| {
        let (is_in, title) = (plan.lessons.contains(&lesson.id), lesson.title(lang).to_owned());
        html! { <li><label><input type="checkbox" checked={is_in} onclick={set(plan.toggle(lesson.id))} />{ title }</label></li> }
    };
    let lasts = {
        let plan = plan.clone();
        act.reform(move |event: InputEvent| {
            let minutes =
                event.target_unchecked_into::<web_sys::HtmlInputElement>().value().parse();
            Act::Course(CourseAct::Plan(Plan {
                minutes: minutes.unwrap_or(Plan::default().minutes),
                ..plan.clone()
            }))
        })
    };
    let local = links_are_local().then(|| html! { <p class="local">{ LOCAL.say(lang) }</p> });
    let title = Text::new("Faultline: {} lessons", "Faultline：{} 课").say(lang);
    html! {
        <details class="chapter plan">
            <summary><h3>{ TITLE.say(lang) }</h3></summary>
            <p class="gloss">{ GLOSS.say(lang) }</p>
            <div class="buttons-row">{ for BUILT_IN.iter().map(preset) }</div>
            <ul class="ticks">{ for own.iter().filter_map(|id| find(id)).chain(LESSONS.iter()).map(tick) }</ul>
            if !plan.lessons.is_empty() {
                <label class="field">{ MINUTES.say(lang) }
                    <input type="number" min="5" max="90" value={plan.minutes.to_string()} oninput={lasts} />
                </label>
                { schedule(lang, plan, Some(&set)) }
                <Copied id="course-link" title={LINK.say(lang)} button={fill(COPY_OF.say(lang), &[LINK.say(lang)])} text={link.clone()} {lang} />
                { local.clone() }
                { qr(lang, &link) }
                <div class="buttons-row">
                    <button type="button" class="primary" onclick={on_click(act, Act::Course(CourseAct::Present))}>{ PRESENT.say(lang) }</button>
                    <button type="button" onclick={print(false)}>{ PRINT_PLAN.say(lang) }</button>
                    <button type="button" onclick={print(true)}>{ PRINT_HANDOUT.say(lang) }</button>
                </div>
                <div class="handout" hidden=true>
                    if printed.1 {
                        { for plan.lessons.iter().filter_map(|id| page(lang, find(id)?)) }
                    } else {
                        <figure>{ qr(lang, &link) }{ local }</figure>
                        <h1>{ fill(title, &[plan.lessons.len().to_string()]) }</h1>
                        { schedule(lang, plan, None) }
                        if plan.own_lessons().next().is_none() { <p>{ link }</p> }
                    }
                </div>
            }
        </details>
    }
}

/// Makes the course's link. The browser compresses the own lessons in it, which takes a moment.
#[hook]
fn use_link(plan: &Plan) -> String {
    let small = use_state(Vec::<(String, Vec<u8>)>::new);
    use_effect_with(plan.clone(), {
        let set = small.setter();
        move |plan| {
            let texts: Vec<String> = plan.own_lessons().map(|it| it.source.to_string()).collect();
            spawn_local(async move {
                let mut all = Vec::new();
                for text in texts {
                    all.extend(browser::deflate(&text).await.ok().map(|small| (text, small)));
                }
                set.set(all);
            });
        }
    });
    let deflate = |text: &str| {
        small.iter().find(|it| it.0 == text).map_or_else(|| link::stored(text), |it| it.1.clone())
    };
    link_for_others(&course_link(plan, deflate))
}

/// Draws the times of a course. `set` makes the button that changes the plan.
fn schedule(lang: Lang, plan: &Plan, set: Option<&dyn Fn(Plan) -> Callback<MouseEvent>>) -> Html {
    let earlier = |what: &str, at: usize| {
        let (label, onclick) = (fill(EARLIER.say(lang), &[what]), set?(plan.earlier(at)));
        Some(
            html! { <button type="button" class="quiet" aria-label={label.clone()} title={label} {onclick}>{ "↑" }</button> },
        )
    };
    let row = |(begins, what, place): (usize, String, Option<usize>)| {
        html! {
            <tr>
                <th scope="row">{ format!("{}:{:02}", begins / 60, begins % 60) }</th>
                <td>{ &what }</td>
                if set.is_some() { <td>{ place.filter(|at| *at > 0).and_then(|at| earlier(&what, at)) }</td> }
            </tr>
        }
    };
    html! { <table><tbody>{ for plan.schedule(lang).into_iter().map(row) }</tbody></table> }
}

/// Draws a lesson's page of the hand-out, with the timeline of its damage.
fn page(lang: Lang, lesson: &Arc<Lesson>) -> Option<Html> {
    let mut lecture = Lecture::new(Arc::clone(lesson)).ok()?;
    lecture.turn_to(0);
    lecture.arrive();
    let summary = lesson.summary(lang);
    let part = |title: Text, text: &str| {
        html! { if !text.is_empty() { <h2>{ title.say(lang) }</h2>{ for text.lines().map(|it| html! { <p>{ it.to_owned() }</p> }) } } }
    };
    let code = Route::link_to(&lecture)
        .filter(|_| !links_are_local())
        .map(|it| qr(lang, &link_for_others(&it)));
    Some(html! {
        <article>
            if let Some(code) = code { <figure>{ code }</figure> }
            <h1>{ lesson.title(lang).to_owned() }</h1>
            <p>{ lesson.teaser(lang).to_owned() }</p>
            <Diagram timeline={Run::of_lesson(lecture)} {lang} size={(900, 430)} fit=true selected={None} causes={None} act={Callback::noop()} />
            { part(CAUSE, &summary.cause) }
            { part(CURE, &summary.cure) }
            <p class="advice">{ summary.advice }</p>
        </article>
    })
}
