//! The printed pages of a lesson or a course: its slides, each with the speaker's notes if they are wanted.

use std::rc::Rc;
use std::sync::Arc;

use faultline_engine::words::{Lang, Text};
use faultline_lessons::plan::{Plan, Slide};
use faultline_lessons::{Lesson, LessonState, find};
use faultline_player::player::listing::printed_code::{exercise_code, printed_fixes, row};
use faultline_player::questions::share::export::deck::{Deck, DeckPage};
use faultline_player::widgets::prose::prose;
use yew::prelude::*;

use super::{LessonSlide, SlideKind, SlideView, slides_of};
use crate::page::sections::lesson::speaker::{HINTS, SOLUTION};
use crate::page::sections::teach::view::slide::course_content;

/// Prepares a course for printing, with its `agenda` first. Each lesson is played when its turn comes.
pub(crate) fn course(lang: Lang, title: &str, agenda: Html, plan: Plan, has_notes: bool) -> Deck {
    let agenda = DeckPage { class: "deck-agenda", content: agenda, notes: Html::default() };
    let lessons = plan.lessons.clone().into_iter().filter_map(find).flat_map(move |lesson| {
        let mut pages = lesson_pages(lang, lesson);
        for slide in plan.slides_after(lesson) {
            if slide != Slide::Results {
                pages.push(page_after(lang, &plan, lesson, slide));
            }
        }
        pages
    });
    Deck { title: title.into(), has_notes, pages: Box::new([agenda].into_iter().chain(lessons)) }
}

pub(super) fn lesson(lang: Lang, lesson: &Arc<Lesson>, has_notes: bool) -> Deck {
    let pages = Box::new(lesson_pages(lang, lesson).into_iter());
    Deck { title: lesson.title(lang).into(), has_notes, pages }
}

/// Lists the slides that leave the page: the title first, unless each slide has it anyway.
pub(super) fn titled_slides(lang: Lang, lesson: &Arc<Lesson>) -> Vec<Rc<LessonSlide>> {
    let mut slides = slides_of(lesson, lang).unwrap_or_default();
    if !lesson.is_text() && !lesson.title(lang).is_empty() {
        slides.insert(0, Rc::new(LessonSlide::title(lesson, lang)));
    }
    slides
}

fn lesson_pages(lang: Lang, lesson: &Arc<Lesson>) -> Vec<DeckPage> {
    let mut pages = Vec::new();
    for slide in titled_slides(lang, lesson) {
        let (notes, is_fix_it) = (notes(lang, &slide.notes), slide.kind == SlideKind::FixIt);
        // Paper cannot run a fix, so it has their code, and then their answers.
        if is_fix_it && let Ok(lesson_state) = LessonState::new(Arc::clone(lesson)) {
            let fixes = printed_fixes(lang, &lesson_state);
            let content = html! { <><h1>{ lesson.title(lang) }</h1>{ fixes }</> };
            for class in ["deck-fixes deck-unanswered", "deck-fixes"] {
                pages.push(DeckPage { class, content: content.clone(), notes: notes.clone() });
            }
        } else {
            let content = html! { <SlideView {slide} /> };
            pages.push(DeckPage { class: "deck-slide", content, notes });
        }
    }
    pages
}

/// Draws a slide of the course that follows `lesson`, such as an exercise or a break.
fn page_after(lang: Lang, plan: &Plan, lesson: &Lesson, slide: Slide) -> DeckPage {
    let (mut code, mut told) = (None, Vec::new());
    if let Slide::Exercise(exercise) = slide {
        code = exercise_code(lang, exercise);
        told.extend(exercise.answer().map(|(_, texts)| (SOLUTION, texts[lang as usize].clone())));
        told.push((HINTS, exercise.hints(lang).join(" ")));
    }
    let content = html! {
        <>
            <h1>{ slide.title().say(lang) }</h1>
            { code }
            { row("deck-text", plan.slide_text(slide, lang)) }
            { course_content(lang, plan, Some(lesson), slide) }
        </>
    };
    DeckPage { class: "deck-after", content, notes: notes(lang, &told) }
}

fn notes(lang: Lang, notes: &[(Text, String)]) -> Html {
    let note =
        |(label, text): &(Text, String)| html! { <p><b>{ label.say(lang) }</b>{ prose(text) }</p> };
    notes.iter().filter(|(_, text)| !text.is_empty()).map(note).collect()
}
