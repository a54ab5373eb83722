//! A course as printable slides. Each slide is rendered in turn, and its DOM is copied into the deck.

use std::sync::Arc;

use faultline_engine::words::{Lang, Text};
use faultline_lessons::plan::{Plan, Slide};
use faultline_lessons::{LessonState, find};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

use super::fitting::fit;
use super::slide::course_content;
use crate::page::player::listing::panel::CodePanel;
use crate::page::player::listing::printed_code::{exercise_code, printed_fixes, row};
use crate::page::player::run::Run;
use crate::page::player::stage::StageView;
use crate::page::sections::lesson::speaker::{ANSWER, HINTS, REASON, SOLUTION};
use crate::page::widgets::prose::prose;
use crate::page::widgets::{busy, dom};

const NOTE: Text = Text::new("Note", "备注");
const VARIATION: Text = Text::new("Variation", "变体");
const MORE: Text = Text::new("In full", "详细");

/// The stage's usual size on a slide, in pixels.
const STAGE: (i32, i32) = (740, 500);

#[derive(Clone, Copy)]
enum DeckSlide {
    Title,
    Part { number: usize, asks: bool },
    Fixes,
    After(Slide),
}

/// A cursor over a course's slides. Each lesson is played once, when it is reached.
#[derive(Default)]
struct Cursor {
    has_notes: bool,
    lessons_begun: usize,
    run: Option<Run>,
    ahead: Vec<DeckSlide>,
}

impl Cursor {
    /// Draws the next slide, if there is one.
    fn next(&mut self, lang: Lang, plan: &Plan) -> Option<Html> {
        while self.ahead.is_empty() {
            let lesson = find(plan.lessons.get(self.lessons_begun)?);
            self.lessons_begun += 1;
            if let Some(Ok(mut lesson_state)) =
                lesson.map(|lesson| LessonState::new(Arc::clone(lesson)))
            {
                self.ahead = screens(&mut lesson_state, plan);
                self.run = Some(Run::of_lesson(lesson_state));
            }
        }
        let (screen, run) = (self.ahead.remove(0), self.run.as_mut()?);
        if let DeckSlide::Part { number, asks } = screen {
            run.teach(|lesson_state| {
                lesson_state.turn_to(number);
                lesson_state.show_question(asks);
                lesson_state.arrive();
            });
        }
        let lesson_state = run.lesson_state()?;
        let lesson = lesson_state.lesson();
        let (class, title, content) = match screen {
            DeckSlide::Title => ("deck-title", lesson.title(lang), Html::default()),
            DeckSlide::Part { .. } if lesson.is_text() => (
                "deck-after",
                lesson.title(lang),
                row("deck-text", lesson_state.text(lang).join("\n")),
            ),
            DeckSlide::Part { asks, .. } => {
                ("deck-part", lesson.title(lang), part(lang, run, asks)?)
            }
            DeckSlide::Fixes => {
                ("deck-fixes", lesson.title(lang), printed_fixes(lang, &lesson_state)?)
            }
            DeckSlide::After(slide) => {
                let text = row("deck-text", plan.slide_text(slide, lang));
                let content = course_content(lang, plan, Some(lesson), slide);
                let code = if let Slide::Exercise(exercise) = slide {
                    exercise_code(lang, exercise)
                } else {
                    None
                };
                ("deck-after", slide.title().say(lang), html! { <>{ code }{ text }{ content }</> })
            }
        };
        let notes = self.has_notes.then(|| notes(lang, &lesson_state, screen));
        Some(html! { <section {class}><h1>{ title }</h1>{ content }{ notes }</section> })
    }
}

/// Draws the speaker's notes for a slide.
fn notes(lang: Lang, lesson_state: &LessonState, screen: DeckSlide) -> Html {
    let mut notes: Vec<(Text, String)> = Vec::new();
    match screen {
        DeckSlide::Part { asks: true, .. } => {
            notes.extend(
                lesson_state
                    .question(lang)
                    .map(|asked| (ANSWER, lesson_state.foretold(&asked, lang))),
            );
            notes.push((REASON, lesson_state.foretold_reason(lang)));
        }
        DeckSlide::Part { asks: false, .. } => {
            notes.extend(lesson_state.notes(lang).into_iter().map(|note| (NOTE, note.to_owned())));
            notes.extend(
                lesson_state
                    .variations()
                    .iter()
                    .map(|one| (VARIATION, one.text.say(lang).to_owned())),
            );
            notes.extend(
                (!lesson_state.lesson().is_text())
                    .then(|| (MORE, lesson_state.text(lang).join(" "))),
            );
        }
        DeckSlide::After(Slide::Exercise(exercise)) => {
            notes.extend(
                exercise.answer().map(|(_, solution)| (SOLUTION, solution[lang as usize].clone())),
            );
            notes.push((HINTS, exercise.hints(lang).join(" ")));
        }
        DeckSlide::Title | DeckSlide::Fixes | DeckSlide::After(_) => {}
    }
    notes.retain(|(_, text)| !text.is_empty());
    html! {
        <aside class="deck-notes">for (title, text) in notes { <p><b>{ title.say(lang) }</b>{ prose(&text) }</p> }</aside>
    }
}

fn screens(lesson_state: &mut LessonState, plan: &Plan) -> Vec<DeckSlide> {
    let mut screens =
        Vec::from_iter((!lesson_state.lesson().is_text()).then_some(DeckSlide::Title));
    for number in 1..=lesson_state.count() {
        lesson_state.turn_to(number);
        screens.push(DeckSlide::Part { number, asks: false });
        if lesson_state.fix_page() == Some(number) {
            screens.push(DeckSlide::Fixes);
        }
        if lesson_state.question(Lang::En).is_some() {
            screens.push(DeckSlide::Part { number, asks: true });
        }
    }
    for slide in plan.slides_after(lesson_state.lesson()) {
        if slide != Slide::Results {
            screens.push(DeckSlide::After(slide));
        }
    }
    screens
}

/// Draws a part with its question if `asks`, or else with the answer to the previous question.
fn part(lang: Lang, run: &Run, asks: bool) -> Option<Html> {
    let lesson_state = run.lesson_state()?;
    let mut rows = vec![row("deck-key", lesson_state.key(lang, asks).into())];
    if asks {
        let asked = lesson_state.question(lang)?;
        rows.push(row("deck-question", format!("{} {}", asked.text, asked.moment)));
        for choice in asked.choices {
            rows.push(row("deck-choice", choice));
        }
    } else if let Some(answer) = lesson_state.answer(lang) {
        rows.push(row("deck-asked", answer.question));
        rows.push(row("deck-truth", answer.truth));
    }
    Some(html! {
        <>
            <header>{ rows }</header>
            <CodePanel run={run.clone()} />
            <figure><StageView run={run.clone()} {lang} size={STAGE} motion_ms=0 /></figure>
        </>
    })
}

#[derive(Properties, PartialEq)]
struct SlideRootProps {
    lang: Lang,
    slide: Html,
}

/// Renders one slide as the root of a separate Yew app.
#[component]
fn SlideRoot(SlideRootProps { lang, slide }: &SlideRootProps) -> Html {
    html! { <ContextProvider<Lang> context={*lang}>{ slide.clone() }</ContextProvider<Lang>> }
}

/// Renders a course's slides, using `place` as scratch space, and returns the deck. Stops early if
/// `place` is removed from the page. `count` receives the number of slides so far.
pub(crate) async fn slides(
    lang: Lang,
    agenda: Html,
    (plan, has_notes): (&Plan, bool),
    place: &Element,
    count: &dyn Fn(usize),
) -> Result<Element, JsValue> {
    let new_deck = || dom::element("div", &[("class", "deck")]);
    // Only one copy is in the page at a time, so that measuring it stays quick.
    let (easel, bench, done) = (new_deck()?, new_deck()?, new_deck()?);
    place.append_with_node_2(&easel, &bench)?;
    let add = |copy: Element| {
        let number = done.child_element_count() as usize + 1;
        bench.append_child(&copy)?;
        fit(&copy)?;
        copy.set_attribute("data-number", &number.to_string())?;
        count(number);
        done.append_child(&copy)
    };
    let slide = html! { <section class="deck-agenda">{ agenda }</section> };
    let props = SlideRootProps { lang, slide };
    let mut app = yew::Renderer::<SlideRoot>::with_root_and_props(easel.clone(), props).render();
    let mut cursor = Cursor { has_notes, ..Cursor::default() };
    let copied: Result<(), JsValue> = async {
        while let Some(drawn) = drawn_on(&easel).await {
            if drawn.matches(".deck-fixes")? {
                let unanswered = dom::copy(&drawn)?;
                unanswered.class_list().add_1("deck-unanswered")?;
                add(unanswered)?;
            }
            add(dom::copy(&drawn)?)?;
            let Some(slide) = cursor.next(lang, plan) else { break };
            app.update(SlideRootProps { lang, slide });
        }
        Ok(())
    }
    .await;
    app.destroy();
    copied.map(|()| done)
}

/// Waits until the slide in `easel` has rendered, which may take several tasks. Returns `None` if
/// `easel` is removed from the page.
async fn drawn_on(easel: &Element) -> Option<Element> {
    while easel.is_connected() {
        busy::yew_is_idle().await;
        if dom::all(easel, "[aria-busy]").is_empty() {
            return easel.first_element_child();
        }
    }
    None
}
