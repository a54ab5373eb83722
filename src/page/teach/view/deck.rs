//! A course as slides for paper. It shows one at a time: static/deck.js copies each, and clicks for the next.

use std::sync::Arc;

use yew::prelude::*;

use super::printed_code::{printed_fixes, row};
use super::slide::course_content;
use crate::lessons::plan::{Plan, Slide};
use crate::lessons::{LessonState, find};
use crate::page::listing::CodePanel;
use crate::page::run::Run;
use crate::page::stage::Stage;
use crate::page::view::context::use_lang;
use crate::words::Lang;

/// The stage's usual place on a slide, in pixels.
const STAGE: (i32, i32) = (740, 500);

#[derive(Clone, Copy)]
enum Screen {
    Title,
    Part { number: usize, asks: bool },
    Fixes,
    After(Slide),
}

/// The way through a course. Each lesson is played once, when it is reached.
#[derive(Default)]
struct Cursor {
    lessons_begun: usize,
    run: Option<Run>,
    ahead: Vec<Screen>,
    shown: Option<Html>,
}

impl Cursor {
    /// Draws the next slide, if there is one.
    fn next(&mut self, lang: Lang, plan: &Plan) -> Option<Html> {
        while self.ahead.is_empty() {
            let lesson = find(plan.lessons.get(self.lessons_begun)?);
            self.lessons_begun += 1;
            if let Some(Ok(mut lecture)) = lesson.map(|lesson| LessonState::new(Arc::clone(lesson)))
            {
                self.ahead = screens(&mut lecture, plan);
                self.run = Some(Run::of_lesson(lecture));
            }
        }
        let (screen, run) = (self.ahead.remove(0), self.run.as_mut()?);
        if let Screen::Part { number, asks } = screen {
            run.teach(|lecture| {
                lecture.turn_to(number);
                lecture.show_question(asks);
                lecture.arrive();
            });
        }
        let lecture = run.lecture()?;
        let lesson = lecture.lesson();
        let (class, title, content) = match screen {
            Screen::Title => ("deck-title", lesson.title(lang), Html::default()),
            Screen::Part { asks, .. } => ("deck-part", lesson.title(lang), part(lang, run, asks)?),
            Screen::Fixes => ("deck-fixes", lesson.title(lang), printed_fixes(lang, &lecture)?),
            Screen::After(slide) => {
                let text = row("deck-text", plan.slide_text(slide, lang));
                let content = course_content(lang, plan, Some(lesson), slide);
                ("deck-after", slide.title().say(lang), Html::from_iter([text, content]))
            }
        };
        Some(html! { <section {class}><h1>{ title }</h1>{ content }</section> })
    }
}

fn screens(lecture: &mut LessonState, plan: &Plan) -> Vec<Screen> {
    let mut screens = vec![Screen::Title];
    for number in 1..=lecture.count() {
        lecture.turn_to(number);
        screens.push(Screen::Part { number, asks: false });
        if lecture.fix_page() == Some(number) {
            screens.push(Screen::Fixes);
        }
        if lecture.question(Lang::En).is_some() {
            screens.push(Screen::Part { number, asks: true });
        }
    }
    for slide in plan.slides_after(lecture.lesson()) {
        if slide != Slide::Results {
            screens.push(Screen::After(slide));
        }
    }
    screens
}

/// Draws a part with its question, or else with the answer to the one before.
fn part(lang: Lang, run: &Run, asks: bool) -> Option<Html> {
    let lecture = run.lecture()?;
    let mut rows = vec![row("deck-key", lecture.key(lang, asks).into())];
    if asks {
        let asked = lecture.question(lang)?;
        rows.push(row("deck-question", format!("{} {}", asked.text, asked.moment)));
        for choice in asked.choices {
            rows.push(row("deck-choice", choice));
        }
    } else if let Some(answer) = lecture.answer(lang) {
        rows.push(row("deck-asked", answer.question));
        rows.push(row("deck-truth", answer.truth));
    }
    Some(html! {
        <>
            <header>{ rows }</header>
            <CodePanel run={run.clone()} />
            <figure><Stage run={run.clone()} {lang} size={STAGE} motion_ms=0 act={Callback::noop()} /></figure>
        </>
    })
}

#[derive(Properties, PartialEq)]
pub(super) struct DeckProps {
    pub(super) plan: Plan,
}

/// The slide to copy. It is empty before the first click, and after the last slide.
#[component]
pub(super) fn Deck(DeckProps { plan }: &DeckProps) -> Html {
    let (lang, redraw, cursor) = (use_lang(), use_force_update(), use_mut_ref(Cursor::default));
    let (shown, plan) = (cursor.borrow().shown.clone(), plan.clone());
    // Not before the slide's own components are drawn, which may take several tasks.
    use_effect(|| {
        let _ = Event::new("slide-drawn").map(|event| gloo::utils::window().dispatch_event(&event));
    });
    let onclick = move |_| {
        let mut cursor = cursor.borrow_mut();
        cursor.shown = cursor.next(lang, &plan);
        drop(cursor);
        redraw.force_update();
    };
    html! { <div class="deck" {onclick}>{ shown }</div> }
}
