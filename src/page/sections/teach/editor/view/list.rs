//! The list of slides, and the buttons that add one.

use std::rc::Rc;

use faultline_engine::words::Text;
use faultline_engine::words::why::WHY;
use faultline_lessons::editing::{Edit, EditedLesson, Field};
use faultline_player::questions::fixes::view::TITLE as FIX_IT;
use faultline_player::widgets::context::{on_click, use_lang};
use faultline_player::widgets::focus::bring_into_sight;
use faultline_player::widgets::prose::prose;
use web_sys::Element;
use yew::prelude::*;

use crate::page::sections::lesson::speaker::ANSWER;
use crate::page::sections::teach::editor::{EditorMessage, SlideId};
use crate::page::sections::teach::view::deck::{LessonSlide, SlideKind, SlideView};

const SLIDES: Text = Text::new("Slides", "幻灯片");
pub(super) const QUESTION: Text = Text::new("Question", "提问");
const ADD_SLIDE: Text = Text::new("Add a slide", "添加一页");
const ADD_TEXT: Text = Text::new("Add text", "添加文字页");
const ADD_QUESTION: Text = Text::new("Add a question", "添加提问");

#[derive(Properties, PartialEq)]
pub(super) struct SlideListProps {
    pub(super) lesson: Rc<EditedLesson>,
    pub(super) slides: Rc<Vec<Rc<LessonSlide>>>,
    pub(super) shown: Option<SlideId>,
    pub(super) can_add: bool,
}

#[component]
pub(super) fn SlideList(
    SlideListProps { lesson, slides, shown, can_add }: &SlideListProps,
) -> Html {
    let (lang, list) = (use_lang(), use_node_ref());
    use_effect_with((list.clone(), *shown), |(list, _)| show_open_slide(list));
    let item = |(number, slide): (usize, &Rc<LessonSlide>)| {
        let (id, part) = ((slide.page, slide.kind), slide.page - 1);
        let asked = slide.question.as_ref().map(|asked| asked.text.clone());
        let (kind, text) = match slide.kind {
            SlideKind::Question => (Some(QUESTION), asked.unwrap_or_default()),
            SlideKind::Recap => (Some(WHY), slide.sentence.clone()),
            SlideKind::FixIt => (Some(FIX_IT), asked.unwrap_or_default()),
            _ => {
                let text = lesson.text(part, Field::Sentence, lang);
                let before = part.checked_sub(1).and_then(|before| lesson.parts().get(before));
                let only_answers =
                    text.is_empty() && before.is_some_and(|part| part.question.is_some());
                (only_answers.then_some(ANSWER), text)
            }
        };
        html! {
            <li key={format!("{}-{}", slide.page, slide.kind as u8)}>
                <button type="button" aria-current={(*shown == Some(id)).then_some("true")} onclick={on_click(EditorMessage::Select(id))}>
                    <b>{ number }</b>
                    <SlideView slide={Rc::clone(slide)} has_words=false />
                    <span>if let Some(kind) = kind { <i>{ kind.say(lang) }</i>{ " " } }{ prose(&text) }</span>
                </button>
            </li>
        }
    };
    let part = shown.map_or(1, |(page, _)| page).min(lesson.parts().len()).saturating_sub(1);
    let add = |label: Text, edit| {
        html! { <button type="button" class="link" onclick={on_click(EditorMessage::Edit(part, edit))}>{ label.say(lang) }</button> }
    };
    let has_run = !lesson.lesson().is_text();
    html! {
        <nav class="slide-list" aria-label={SLIDES.say(lang)}>
            <ol ref={list}>{ for (1..).zip(slides.iter()).map(item) }</ol>
            if *can_add {
                <div class="slide-adds">
                    if has_run { { add(ADD_SLIDE, Edit::AddSlide) } }
                    { add(ADD_TEXT, Edit::AddText) }
                    if has_run { { add(ADD_QUESTION, Edit::AddQuestion) } }
                </div>
            }
        </nav>
    }
}

fn show_open_slide(list: &NodeRef) {
    if let Some(Ok(Some(open))) =
        list.cast::<Element>().map(|list| list.query_selector("[aria-current]"))
    {
        bring_into_sight(&open);
    }
}
