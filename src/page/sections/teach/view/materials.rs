//! A course's materials: one link, one QR code, a printed plan and a hand-out.

use std::sync::Arc;

use faultline_engine::link;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_lessons::plan::{Plan, Row, Slide};
use faultline_lessons::{Lesson, LessonState, find};
use faultline_player::base::route::Route;
use faultline_player::player::diagram::TimelineView;
use faultline_player::player::listing::printed_code::{
    exercise_code, printed_code, printed_cure, printed_fixes,
};
use faultline_player::player::run::Run;
use faultline_player::questions::share::export::{Export, use_exports};
use faultline_player::widgets::context::use_lang;
use faultline_player::widgets::modal::Modal;
use faultline_player::widgets::prose::prose;
use faultline_player::widgets::sharing::{
    COPY_OF, Copied, LOCAL, link_for_others, links_are_local, qr,
};
use faultline_player::widgets::{browser, busy};
use yew::prelude::*;

use super::courses::{OPTIONAL, clock};
use super::deck::print;
use crate::page::sections::teach::course::course_link;

const TITLE: Text = Text::new("Link and hand-out", "链接与讲义");
const GLOSS: Text = Text::new(
    "Whoever opens the link takes the lessons in this course’s order.",
    "打开链接的人会按这套课程的顺序学习。",
);
const LINK: Text = Text::new("Link to the course", "课程链接");
const EXPORTS: [(MaterialsExport, Text); 4] = [
    (MaterialsExport::Plan, Text::new("Print the plan", "打印安排")),
    (MaterialsExport::Lessons, Text::new("Print the hand-out", "打印课程讲义")),
    (MaterialsExport::Slides { has_notes: false }, Text::new("Print the slides", "打印幻灯片")),
    (
        MaterialsExport::Slides { has_notes: true },
        Text::new("Print slides and notes", "打印幻灯片和备注"),
    ),
];
const CAUSE: Text = Text::new("What happened", "经过与原因");
const CURE: Text = Text::new("The same run, cured", "修复之后");
const OTHER_RUN: Text = Text::new("The cure, in a different run", "修复后，运行条件不同");
const PROBLEM: Text = Text::new("The problem", "要解决的问题");
const SOLUTION: Text = Text::new("How it works", "工作原理");

#[derive(Clone, Copy)]
enum MaterialsExport {
    Plan,
    Lessons,
    Slides { has_notes: bool },
}

#[derive(Properties, PartialEq)]
pub(super) struct MaterialsProps {
    pub name: Text,
    pub plan: Plan,
}

/// Draws the button for a course's materials, and the dialog that it opens.
#[component]
pub(super) fn Materials(MaterialsProps { name, plan }: &MaterialsProps) -> Html {
    let (lang, is_open) = (use_lang(), use_state(|| false));
    let (open, close) = (is_open.setter(), is_open.setter());
    let label = labelled(lang, TITLE.say(lang), name.say(lang));
    html! {
        <>
            <button type="button" class="link" aria-label={label} onclick={move |_| open.set(true)}>{ TITLE.say(lang) }</button>
            if *is_open {
                <Modal title={name.say(lang)} {lang} on_close={move |()| close.set(false)}><MaterialsDialog name={*name} plan={plan.clone()} /></Modal>
            }
        </>
    }
}

#[component]
fn MaterialsDialog(MaterialsProps { plan, .. }: &MaterialsProps) -> Html {
    let lang = use_lang();
    let (link, title) = (use_link(plan), plan.title.trim());
    let local = links_are_local().then(|| html! { <p class="local">{ LOCAL.say(lang) }</p> });
    let counted = fill(
        Text::new("Faultline: {} lessons", "Faultline：{} 课").say(lang),
        &[plan.taught().count().to_string()],
    );
    let title = if title.is_empty() { counted.as_str() } else { title };
    let agenda = |has_link: bool| {
        html! {
            <>
                <figure>{ qr(lang, &link) }</figure>
                <h1>{ title }</h1>
                { schedule(lang, plan) }
                { local.clone() }
                if has_link { <p>{ link.clone() }</p> }
            </>
        }
    };
    let export = |choice| match choice {
        MaterialsExport::Plan => Export::Handout(agenda(plan.own_lessons().next().is_none())),
        MaterialsExport::Lessons => Export::Handout(html! {
            <>
                <header class="handout-course">{ title }</header>
                { for plan.lessons.iter().filter_map(|id| page(lang, plan, find(id)?)) }
            </>
        }),
        MaterialsExport::Slides { has_notes } => {
            Export::Deck(print::course(lang, title, agenda(false), plan.clone(), has_notes))
        }
    };
    let exports = use_exports(lang, &EXPORTS, &export);
    html! {
        <div class="share materials">
            <p class="gloss">{ GLOSS.say(lang) }</p>
            <Copied id="course-link" title={LINK.say(lang)} button={fill(COPY_OF.say(lang), &[LINK.say(lang)])} text={link.clone()} />
            { local.clone() }
            { qr(lang, &link) }
            { exports }
        </div>
    }
}

/// Returns the course's link. The trainer's own lessons are uncompressed in it until the browser has compressed them.
#[hook]
fn use_link(plan: &Plan) -> String {
    let small = use_state(Vec::<(String, Vec<u8>)>::new);
    use_effect_with(plan.clone(), {
        let set = small.setter();
        move |plan| {
            let texts: Vec<String> = plan.own_lessons().map(|it| it.source.to_string()).collect();
            busy::spawn(async move {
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

fn schedule(lang: Lang, plan: &Plan) -> Html {
    let row = |Row { begins, title, slide, .. }| {
        let optional = slide
            .is_some_and(Slide::is_optional)
            .then(|| html! { <small>{ " · " }{ OPTIONAL.say(lang) }</small> });
        html! { <tr><th scope="row">{ clock(begins) }</th><td>{ title }{ optional }</td></tr> }
    };
    html! { <table><tbody>{ for plan.timetable(lang).into_iter().map(row) }</tbody></table> }
}

/// Draws a lesson's page of the hand-out, with the timeline and the code of its damage, or of an introduction's end.
fn page(lang: Lang, plan: &Plan, lesson: &Arc<Lesson>) -> Option<Html> {
    let paragraphs =
        |text: &str| text.lines().map(|line| html! { <p>{ prose(line) }</p> }).collect::<Html>();
    if lesson.is_text() {
        let parts = lesson.script.task.parts.iter().map(|part| paragraphs(part.text.say(lang)));
        return Some(
            html! { <article class="short"><h1>{ lesson.title(lang).to_owned() }</h1>{ for parts }</article> },
        );
    }
    let exercises = plan.slides_after(lesson).into_iter().filter_map(|slide| {
        let Slide::Exercise(exercise) = slide else { return None };
        Some(html! {
            <section class="printed-exercise">
                <h2>{ slide.title().say(lang) }</h2>{ exercise_code(lang, exercise) }{ paragraphs(&plan.slide_text(slide, lang)) }
            </section>
        })
    });
    let mut lesson_state = LessonState::new(Arc::clone(lesson)).ok()?;
    lesson_state.turn_to(0);
    let code = match Route::link_to(&lesson_state) {
        Some(link) if !links_are_local() => Some(qr(lang, &link_for_others(&link))),
        _ => None,
    };
    let omissions = lesson_state.omissions(lang);
    let (shown, [before, after]) = if lesson.is_introduction() {
        (lesson_state.count(), [PROBLEM, SOLUTION])
    } else {
        (0, [CAUSE, if omissions.is_empty() { CURE } else { OTHER_RUN }])
    };
    lesson_state.turn_to(shown);
    lesson_state.arrive();
    let summary = lesson.summary(lang);
    let part = |title: Text, text: &str| {
        let steps = text.lines().map(|line| html! { <li>{ prose(line) }</li> });
        html! { if !text.is_empty() { <section class="printed-story"><h2>{ title.say(lang) }</h2><ol>{ for steps }</ol></section> } }
    };
    let (fixes, cure) = (printed_fixes(lang, &lesson_state), printed_cure(lang, &lesson_state));
    let listings = printed_code(lang, lesson_state.timeline(), Some(lesson.id));
    Some(html! {
        <article>
            if let Some(code) = code { <figure>{ code }</figure> }
            <h1>{ lesson.title(lang).to_owned() }</h1>
            <p>{ prose(lesson.teaser(lang)) }</p>
            <TimelineView run={Run::of_lesson(lesson_state)} {lang} size={(900, 430)} fit=true />
            { listings }
            { part(before, &summary.cause) }
            { fixes }
            { part(after, &summary.cure) }
            for (_, omission) in omissions { <p role="note">{ omission }</p> }
            { cure }
            <p class="advice">{ prose(&summary.advice) }</p>
            { for exercises }
        </article>
    })
}
