//! Courses as cards: length, contents, and the buttons that present them.

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_lessons::find;
use faultline_lessons::plan::{Extra, Plan, Row, Slide};
use faultline_player::base::message::PageMessage;
use faultline_player::base::route::Route;
use faultline_player::widgets::context::{Link, on_click, send, use_lang};
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::jump::jump;
use yew::prelude::*;

use super::materials::Materials;
use super::{PLANNER, rehearsal};
use crate::page::sections::SectionCx;
use crate::page::sections::learn::view::list::MINUTES;
use crate::page::sections::teach::TeachMessage;
use crate::page::sections::teach::course::built_in;

pub(super) const YOURS: Text = Text::new("Your course", "你的课程");
pub(super) const OPTIONAL: Text = Text::new("skip if late", "时间不够可跳过");
const LINKED: Text = Text::new("The course from your link", "链接里的课程");
pub(crate) const PRESENT: Text = Text::new("Present", "开始演示");
const RESUME: Text = Text::new("Continue", "继续演示");
const WITH_NOTES: Text = Text::new("With notes", "带备注演示");
const LEFT: Text = Text::new("Where you left off", "上次讲到");
const NTH: Text = Text::new("Lesson {} of {} of the course.", "本次课程的第 {} 课，共 {} 课。");
const OTHER_NEEDS: Text = Text::new("Another audience?", "听众不一样？");
const PICK: Text = Text::new("Pick the lessons that fit your system", "按你们的系统挑选要讲的课");
const YOU_GET: Text = Text::new(
    "You get a timetable, one link and a hand-out.",
    "时间表、课程链接和讲义会自动生成。",
);
const CHOOSE: Text = Text::new("Choose lessons", "去选课");
const EARLIER: Text = Text::new("Move “{}” up", "把“{}”上移一位");
const TAKE_OUT: Text = Text::new("Take “{}” out", "移除“{}”");
const PUT_BACK: Text = Text::new("Put “{}” back", "恢复“{}”");
const DISCUSSIONS: Text = Text::new("Discussions within the lessons", "课中讨论");
const UNDISCUSSED: Text = Text::new(
    "Every slide and vote, without the discussions that the notes suggest.",
    "包含全部幻灯片和投票，不含备注里建议的讨论。",
);

/// The number of lessons above which a course lists them in two columns.
const MOST_IN_A_COLUMN: usize = 8;

/// Draws the ready courses, and the next thing to do.
pub(super) fn courses(cx: &SectionCx) -> Html {
    let mut all: Vec<_> = built_in().collect();
    let followed = (cx.progress.followed.link(), cx.progress.followed.minutes);
    let is_linked = |plan: &Plan| (plan.link(), plan.minutes) == followed;
    let is_listed = is_linked(&cx.progress.planned) || all.iter().any(|(_, plan)| is_linked(plan));
    if !cx.progress.followed.lessons.is_empty() && !is_listed {
        all.push((LINKED, cx.progress.followed.clone()));
    }
    html! {
        <div class="courses">
            for (name, plan) in all {
                <CourseOutline {name} {plan} />
            }
            { next(cx) }
        </div>
    }
}

/// Offers the presentation that was left, or else the trainer's own course.
fn next(cx: &SectionCx) -> Html {
    let lang = cx.lang();
    let left = match &cx.classroom.left_at {
        Some(Route::Lesson { id, .. }) => find(id),
        _ => None,
    };
    html! {
        <section class={classes!("hub-card", "hub-next", left.is_some().then_some("left-off"))}>
            if let Some(lesson) = left {
                <p>{ LEFT.say(lang) }</p>
                <h3>{ lesson.title(lang) }</h3>
                if let Some(number) = cx.classroom.presented.taught_number(lesson) {
                    <p>{ fill(NTH.say(lang), &[number.to_string(), cx.classroom.presented.taught().count().to_string()]) }</p>
                }
                <Start label={RESUME} subject={lesson.title(lang)} message={TeachMessage::Resume} />
            } else if cx.progress.planned.lessons.is_empty() {
                <p>{ OTHER_NEEDS.say(lang) }</p>
                <h3>{ PICK.say(lang) }</h3>
                <p>{ YOU_GET.say(lang) }</p>
                <div class="buttons-row">{ jump(PLANNER, CHOOSE.say(lang)) }</div>
            } else {
                <h3>{ YOURS.say(lang) }</h3>
                <p>{ length(lang, &cx.progress.planned) }</p>
                <Start label={PRESENT} subject={YOURS.say(lang)} message={TeachMessage::Present(cx.progress.planned.clone())} />
            }
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct StartProps {
    label: Text,
    /// The course or lesson, for screen readers.
    subject: AttrValue,
    message: TeachMessage,
}

/// Draws the two buttons that start presenting: on this screen alone, or with the notes in another window.
#[component]
fn Start(StartProps { label, subject, message }: &StartProps) -> Html {
    let lang = use_lang();
    let present = on_click(message.clone());
    let speak = {
        let present = present.clone();
        move |event| {
            present.emit(event);
            send(PageMessage::Speak);
        }
    };
    let named = |label: &Text| labelled(lang, label.say(lang), subject);
    html! {
        <div class="buttons-row">
            <button type="button" class="primary" aria-label={named(label)} onclick={present}>{ icon(Icon::Play) }{ label.say(lang) }</button>
            <button type="button" aria-label={named(&WITH_NOTES)} onclick={speak}>{ WITH_NOTES.say(lang) }</button>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct CourseOutlineProps {
    pub name: Text,
    pub plan: Plan,
    /// Whether this is the trainer's own course, whose rows can be moved and removed.
    #[prop_or_default]
    pub is_planned: bool,
    #[prop_or_default]
    pub children: Html,
}

#[component]
pub(super) fn CourseOutline(
    CourseOutlineProps { name, plan, is_planned, children }: &CourseOutlineProps,
) -> Html {
    let lang = use_lang();
    let change = |sign: &'static str, label: String, plan: Plan| {
        let onclick = on_click(TeachMessage::Plan(plan));
        html! { <button type="button" class="quiet small" aria-label={label.clone()} title={label} {onclick}>{ sign }</button> }
    };
    // A row that is left out keeps its place and its button, so that the focus stays and one press undoes it.
    let removable = |extra: Extra, what: &str, begins: String, minutes: usize| {
        let is_out = plan.leaves_out(extra);
        let (sign, label) = if is_out { ("+", PUT_BACK) } else { ("×", TAKE_OUT) };
        html! {
            <li class={classes!("added", is_out.then_some("left-out"))}>
                <span>{ if is_out { String::new() } else { begins } }</span>
                <p>{ what }</p>
                <small>{ duration(lang, minutes) }</small>
                { change(sign, fill(label.say(lang), &[what]), plan.toggle_extra(extra)) }
            </li>
        }
    };
    let row = |Row { begins, minutes, title: what, lesson, slide, extra }| {
        if *is_planned && let Some(extra) = extra {
            return removable(extra, &what, clock(begins), minutes);
        }
        let at = if slide.is_none() { lesson } else { None };
        html! {
            <li>
                <span>{ clock(begins) }</span>
                if let Some(at) = at {
                    <Link to={rehearsal(plan.lessons[at])}>{ what.clone() }</Link>
                    if *is_planned {
                        if at > 0 { { change("↑", fill(EARLIER.say(lang), &[&what]), plan.earlier(at)) } }
                        <small>{ duration(lang, minutes) }</small>
                        { change("×", fill(TAKE_OUT.say(lang), &[&what]), plan.toggle(plan.lessons[at])) }
                    }
                } else {
                    { what }
                    if slide.is_some_and(Slide::is_optional) { <small>{ OPTIONAL.say(lang) }</small> }
                }
            </li>
        }
    };
    let rows = if *is_planned { plan.outline(lang) } else { plan.timetable(lang) };
    let discussions = if *is_planned { plan.minutes_of_discussions() } else { 0 };
    html! {
        <section class={classes!("hub-card", "course", (plan.lessons.len() > MOST_IN_A_COLUMN).then_some("long"))}>
            <header>
                <h3>{ if plan.title.trim().is_empty() { name.say(lang) } else { plan.title.trim() }.to_owned() }</h3>
                <p>{ length(lang, plan) }</p>
                { time_bar(plan) }
                <Start label={PRESENT} subject={name.say(lang)} message={TeachMessage::Present(plan.clone())} />
            </header>
            <ol>
                { for rows.into_iter().map(row) }
                if discussions > 0 { { removable(Extra::Discussions, DISCUSSIONS.say(lang), String::new(), discussions) } }
            </ol>
            if !*is_planned && plan.leaves_out(Extra::Discussions) { <p>{ UNDISCUSSED.say(lang) }</p> }
            <footer>{ children.clone() }<Materials name={*name} plan={plan.clone()} /></footer>
        </section>
    }
}

/// Writes minutes as `1:05`.
pub(crate) fn clock(minutes: usize) -> String {
    format!("{}:{:02}", minutes / 60, minutes % 60)
}

/// Writes a course's lessons and its total time: `2 lessons · 1 h 5 min`.
pub(super) fn length(lang: Lang, plan: &Plan) -> String {
    let (count, time) = (plan.taught().count(), duration(lang, plan.total_minutes()));
    let english = match count {
        0 => return time,
        1 => "{} lesson · {}",
        _ => "{} lessons · {}",
    };
    fill(Text::new(english, "{} 课 · {}").say(lang), &[count.to_string(), time])
}

/// Writes minutes as `1 h 5 min`.
pub(super) fn duration(lang: Lang, minutes: usize) -> String {
    let parts = [(minutes / 60, Text::new("{} h", "{} 小时")), (minutes % 60, MINUTES)];
    let parts = parts.iter().filter(|(count, _)| *count > 0);
    Vec::from_iter(parts.map(|(count, unit)| fill(unit.say(lang), &[count.to_string()]))).join(" ")
}

/// Draws the timetable to scale: lessons are thick, breaks and exercises thin.
fn time_bar(plan: &Plan) -> Html {
    let bar = |row: &Row| {
        let (from, to) = (row.begins, row.begins + row.minutes);
        match row.extra {
            None => html! { <path class="taught" d={format!("M{from} 0H{to}V4H{from}z")} /> },
            Some(_) => html! { <path d={format!("M{from} 1H{to}V3H{from}z")} /> },
        }
    };
    html! {
        <svg class="time-bar" viewBox={format!("0 0 {} 4", plan.total_minutes())} preserveAspectRatio="none" aria-hidden="true">
            { for plan.timetable(Lang::En).iter().filter(|row| row.minutes > 0).map(bar) }
        </svg>
    }
}
