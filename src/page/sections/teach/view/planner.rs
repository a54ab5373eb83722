//! Plans the trainer's own course: the lessons of one chapter to tick, beside the course so far.

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_lessons::chapters::CHAPTERS;
use faultline_lessons::find;
use faultline_lessons::plan::{AS_NEEDED, Plan};
use faultline_pictures::slide_fit::SlideWords;
use faultline_player::widgets::context::{Link, on_click, send, sender, use_lang};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::courses::{CourseOutline, YOURS, duration, length};
use super::{OWN_LESSONS, own_lessons, rehearsal};
use crate::page::sections::teach::TeachMessage;
use crate::page::sections::teach::course::{LESSON_MINUTES, LONGEST_TITLE, built_in, paced};

const BY_CHAPTER: Text = Text::new("Chapters", "章节");
const CORE: Text = Text::new("core", "核心");
const REHEARSE: Text = Text::new("Rehearse", "试讲");
const EMPTY: Text = Text::new(
    "Tick lessons in the order in which you will teach them, or start from a ready course.",
    "按讲课顺序勾选，或者在现成课程的基础上修改。",
);
const MINUTES: Text = Text::new("Minutes for each lesson", "每课分钟数");
const AUTOMATIC: Text = Text::new("auto", "自动");
const COPY: Text = Text::new("Copy as my lesson", "复制为我的课");
const TITLE: Text = Text::new("Title of the course", "课程标题");
const NEW_SLIDE: Text = Text::new("Add a slide of text", "添加一页文字");
const HEADING: Text = Text::new("Heading", "标题");
const BODY: Text = Text::new("Text, a paragraph a line", "正文，每行一段");
const ADD: Text = Text::new("Add at the end", "添加到末尾");
const ADDED: Text = Text::new("{} of it around the lessons", "其中其他环节占 {}");
const CLEAR: Text = Text::new("Clear the course", "清空课程");

/// A chapter of the map, or the trainer's own lessons.
struct Group {
    id: &'static str,
    title: String,
    lessons: Vec<OfferedLesson>,
}

struct OfferedLesson {
    id: &'static str,
    subtitle: &'static str,
    is_core: bool,
}

fn groups(lang: Lang, own: &[&'static str]) -> Vec<Group> {
    let mut groups = Vec::new();
    for chapter in CHAPTERS.iter() {
        let lessons = chapter.lessons.iter().map(|lesson| OfferedLesson {
            id: lesson.id,
            subtitle: lesson.subtitle.say(lang),
            is_core: lesson.is_core,
        });
        let title = format!("{} · {}", chapter.number(), chapter.title.say(lang));
        groups.push(Group { id: chapter.id, title, lessons: lessons.collect() });
    }
    if !own.is_empty() {
        let lessons =
            own.iter().map(|id| OfferedLesson { id, subtitle: "", is_core: false }).collect();
        groups.push(Group { id: OWN_LESSONS, title: own_lessons::TITLE.say(lang).into(), lessons });
    }
    groups
}

fn shown_minutes(plan: &Plan) -> String {
    if plan.minutes == AS_NEEDED { String::new() } else { plan.minutes.to_string() }
}

#[derive(Properties, PartialEq)]
pub(super) struct PlannerProps {
    pub plan: Plan,
    pub chapter: Option<String>,
    /// The ids of the trainer's own lessons.
    pub own: Vec<&'static str>,
    pub new_slide: [String; 2],
}

#[component]
pub(super) fn Planner(PlannerProps { plan, chapter, own, new_slide }: &PlannerProps) -> Html {
    let lang = use_lang();
    let groups = groups(lang, own);
    let open =
        groups.iter().find(|group| Some(group.id) == chapter.as_deref()).unwrap_or(&groups[0]);
    let set = |plan: Plan| on_click(TeachMessage::Plan(plan));
    let tab = |group: &Group| {
        let ticked = group.lessons.iter().filter(|offer| plan.lessons.contains(&offer.id)).count();
        html! {
            <button type="button" aria-pressed={(group.id == open.id).to_string()} onclick={on_click(TeachMessage::ListChapter(group.id))}>
                { &group.title }<small>{ format!("{ticked}/{}", group.lessons.len()) }</small>
            </button>
        }
    };
    let tick = |offer: &OfferedLesson| {
        html! {
            <li key={offer.id}>
                <label>
                    <input type="checkbox" checked={plan.lessons.contains(&offer.id)} onclick={set(plan.toggle(offer.id))} />
                    <span>
                        <b>{ find(offer.id).map(|lesson| lesson.title(lang)) }</b>
                        if offer.is_core { { " " }<em>{ CORE.say(lang) }</em> }
                        <small>{ offer.subtitle }</small>
                    </span>
                </label>
                <Link to={rehearsal(offer.id)}>{ REHEARSE.say(lang) }</Link>
                if open.id != OWN_LESSONS {
                    <button type="button" class="link" onclick={on_click(TeachMessage::Edit(offer.id))}>{ COPY.say(lang) }</button>
                }
            </li>
        }
    };
    let pace = {
        let plan = plan.clone();
        move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let typed = field.value();
            let otherwise = if typed.is_empty() { AS_NEEDED } else { plan.minutes };
            let plan = paced(plan.clone(), typed.parse().unwrap_or(otherwise));
            // A refused value changes no state, so nothing would draw the field again.
            field.set_value(&shown_minutes(&plan));
            send(TeachMessage::Plan(plan));
        }
    };
    let name = sender(|event: InputEvent| {
        TeachMessage::Title(event.target_unchecked_into::<HtmlInputElement>().value())
    });
    html! {
        <>
            <div class="planner">
                <div class="hub-card picker">
                    <div role="group" aria-label={BY_CHAPTER.say(lang)}>{ for groups.iter().map(tab) }</div>
                    <ul>{ for open.lessons.iter().map(tick) }</ul>
                </div>
                if plan.lessons.is_empty() {
                    <div class="hub-card hub-empty">
                        <h3>{ YOURS.say(lang) }</h3>
                        <p>{ EMPTY.say(lang) }</p>
                        <div class="buttons-row">
                            for (name, plan) in built_in() { <button type="button" onclick={set(plan)}>{ name.say(lang) }</button> }
                        </div>
                    </div>
                } else {
                    <CourseOutline name={YOURS} plan={plan.clone()} is_planned=true>
                        <button type="button" class="link delete" onclick={set(Plan::default())}>{ CLEAR.say(lang) }</button>
                        <label class="field wide">{ TITLE.say(lang) }
                            <input type="text" maxlength={LONGEST_TITLE.to_string()} value={plan.title.clone()} oninput={name} />
                        </label>
                        <NewSlide typed={new_slide.clone()} />
                        <label class="field">{ MINUTES.say(lang) }
                            <input type="number" min={LESSON_MINUTES.start().to_string()} max={LESSON_MINUTES.end().to_string()}
                                value={shown_minutes(plan)} placeholder={AUTOMATIC.say(lang)} onchange={pace} />
                        </label>
                    </CourseOutline>
                }
            </div>
            <p class="planned-sum" role="status">if !plan.lessons.is_empty() { { sum(lang, plan) } }</p>
        </>
    }
}

/// Draws the course's total time, which stays in sight while the planner scrolls.
fn sum(lang: Lang, plan: &Plan) -> Html {
    let added = plan.total_minutes() - plan.minutes_of_lessons();
    html! {
        <>
            <b>{ labelled(lang, YOURS.say(lang), &length(lang, plan)) }</b>
            if added > 0 { { " " }<span>{ fill(ADDED.say(lang), &[duration(lang, added)]) }</span> }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct NewSlideProps {
    /// The heading and the text.
    typed: [String; 2],
}

/// Draws the form that adds a slide of plain text.
#[component]
fn NewSlide(NewSlideProps { typed }: &NewSlideProps) -> Html {
    let lang = use_lang();
    let was_begun = *use_memo((), |()| typed.iter().any(|text| !text.is_empty()));
    let fields = (use_node_ref(), use_node_ref());
    let (heading, body) = fields.clone();
    let read = move || {
        let heading = fields.0.cast::<HtmlInputElement>().map(|field| field.value());
        let body = fields.1.cast::<HtmlTextAreaElement>().map(|field| field.value());
        [heading, body].map(Option::unwrap_or_default)
    };
    let oninput = {
        let read = read.clone();
        sender(move |_| TeachMessage::TypeSlide(read()))
    };
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let [heading, body] = read();
        if !heading.trim().is_empty() && !body.trim().is_empty() {
            send(TeachMessage::AddSlide(heading, body));
        }
    };
    let paragraphs =
        Vec::from_iter(typed[1].lines().map(str::trim).filter(|line| !line.is_empty()));
    let warning = SlideWords::Text { title: &typed[0], paragraphs: &paragraphs }.warning(lang);
    html! {
        <details class="new-slide" open={was_begun}>
            <summary>{ NEW_SLIDE.say(lang) }</summary>
            <form {onsubmit} {oninput}>
                <label class="field">{ HEADING.say(lang) }<input type="text" required=true maxlength={LONGEST_TITLE.to_string()} value={typed[0].clone()} ref={heading} /></label>
                <label class="field">{ BODY.say(lang) }<textarea required=true rows="4" maxlength="2000" value={typed[1].clone()} ref={body} /></label>
                <p role="status">{ warning }</p>
                <button type="submit">{ ADD.say(lang) }</button>
            </form>
        </details>
    }
}
