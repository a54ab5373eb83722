//! Plans a course: ticked lessons, with one link, one QR code and one printed page.

use yew::prelude::*;

use super::browser::run_script;
use super::class::link_for_others;
use super::share::{COPY_OF, Copied, qr};
use crate::lessons::LESSONS;
use crate::lessons::plan::{BUILT_IN, Plan};
use crate::words::text::fill;
use crate::words::{Lang, Text};

const TITLE: Text = Text::new("Plan a course", "安排课程");
const GLOSS: Text = Text::new(
    "Tick lessons. Whoever opens the link takes them in this order. If Faultline is started with \
     `faultline serve page --class`, the class can vote by phone.",
    "勾选课程。打开链接的人会按这个顺序学习。用 `faultline serve page --class` 启动 Faultline，全班就能用手机投票。",
);
const LINK: Text = Text::new("Link to the course", "课程链接");
const PRINT: Text = Text::new("Print the plan", "打印安排");
const EARLIER: Text = Text::new("Move “{}” up", "把“{}”上移一位");
const MINUTES: Text = Text::new("Minutes for each lesson", "每课分钟数");

#[derive(Properties, PartialEq)]
pub(super) struct PlannerProps {
    pub lang: Lang,
    pub plan: Plan,
}

#[component]
pub(super) fn Planner(props: &PlannerProps) -> Html {
    let lang = props.lang;
    let plan = use_state(|| props.plan.clone());
    let set = |next: Plan| {
        let set = plan.setter();
        Callback::from(move |_: MouseEvent| set.set(next.clone()))
    };
    let preset = |(name, lessons, minutes): &(Text, &[&'static str], usize)| {
        let next = Plan { lessons: lessons.to_vec(), minutes: *minutes };
        html! { <button type="button" onclick={set(next)}>{ name.say(lang) }</button> }
    };
    let tick = |id: &'static str, title: &str| {
        let is_in = plan.lessons.contains(&id);
        html! {
            <li><label><input type="checkbox" checked={is_in} onclick={set(plan.toggle(id))} />{ title.to_owned() }</label></li>
        }
    };
    let lasts = {
        let (set, plan) = (plan.setter(), (*plan).clone());
        Callback::from(move |event: InputEvent| {
            let minutes =
                event.target_unchecked_into::<web_sys::HtmlInputElement>().value().parse();
            set.set(Plan { minutes: minutes.unwrap_or(Plan::default().minutes), ..plan.clone() });
        })
    };
    html! {
        <details class="chapter plan">
            <summary><h3>{ TITLE.say(lang) }</h3></summary>
            <p class="gloss">{ GLOSS.say(lang) }</p>
            <div class="buttons-row">{ for BUILT_IN.iter().map(preset) }</div>
            <ul class="ticks">{ for LESSONS.iter().map(|lesson| tick(lesson.id, lesson.title(lang))) }</ul>
            if !plan.lessons.is_empty() {
                <label class="field">{ MINUTES.say(lang) }
                    <input type="number" min="5" max="90" value={plan.minutes.to_string()} oninput={lasts} />
                </label>
                { sheet(lang, &plan, &set) }
            }
        </details>
    }
}

/// What the link leads to, on the screen and on paper. `set` makes the button that changes the plan.
fn sheet(lang: Lang, plan: &Plan, set: &impl Fn(Plan) -> Callback<MouseEvent>) -> Html {
    let link = link_for_others(&plan.link());
    let schedule = plan.schedule(lang);
    let table = |can_change: bool| {
        let earlier = |what: &str, at: usize| {
            let label = fill(EARLIER.say(lang), &[what]);
            html! { <button type="button" class="quiet" aria-label={label.clone()} title={label} onclick={set(plan.earlier(at))}>{ "↑" }</button> }
        };
        let row = |(begins, what, place): &(usize, String, Option<usize>)| {
            html! {
                <tr>
                    <th scope="row">{ format!("{}:{:02}", begins / 60, begins % 60) }</th>
                    <td>{ what }</td>
                    if can_change { <td>{ for place.filter(|at| *at > 0).map(|at| earlier(what, at)) }</td> }
                </tr>
            }
        };
        html! { <table><tbody>{ for schedule.iter().map(row) }</tbody></table> }
    };
    // A script runs once for each address.
    let print = Callback::from(|_: MouseEvent| {
        let _ = run_script(&format!("static/handout.js?print-{}", js_sys::Date::now()));
    });
    let lessons = plan.lessons.len().to_string();
    let title = fill(Text::new("Faultline: {} lessons", "Faultline：{} 课").say(lang), &[lessons]);
    html! {
        <>
            { table(true) }
            <Copied id="course-link" title={LINK.say(lang)} button={fill(COPY_OF.say(lang), &[LINK.say(lang)])} text={link.clone()} {lang} />
            { qr(lang, &link) }
            <button type="button" onclick={print}>{ PRINT.say(lang) }</button>
            <div class="handout" hidden=true><figure>{ qr(lang, &link) }</figure><h1>{ title }</h1>{ table(false) }<p>{ link.clone() }</p></div>
        </>
    }
}
