//! The slide editor's screen: the list of slides, and beside it the open slide or the script.

mod field;
mod list;
mod options;
mod script;
pub(crate) mod share;
mod words;

use std::rc::Rc;
use std::sync::Arc;

use faultline_engine::own_names::OwnNames;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::editing::{Edit, EditedLesson, Field, PartFacts};
use faultline_player::base::choices::Dialog;
use faultline_player::base::message::PageMessage;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::view::transport::UNDO;
use faultline_player::questions::share::SHARE;
use faultline_player::widgets::busy::{Activity, Busy};
use faultline_player::widgets::context::{on_click, send, sender, use_lang, way_back};
use faultline_player::widgets::interpreters::use_loaded;
use faultline_player::widgets::name_fields::NameFields;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{EditorMessage, SlideEditor, SlideId, SlideKind};
use crate::page::sections::SectionCx;
use crate::page::sections::code::view::loading::loading;
use crate::page::sections::crumb::BACK_TO_TEACH;
use crate::page::sections::teach::view::courses::PRESENT;
use crate::page::sections::teach::view::deck::save::SaveSlides;
use crate::page::sections::teach::view::deck::{LessonSlide, SlideView, slides_of};
use field::TextField;

const TITLE: Text = Text::new("Title", "标题");
const SUMMARY: Text = Text::new("{} slides · about {} min · {}", "{} 张幻灯片 · 约 {} 分钟 · {}");
const SUMMARY_OF_ONE: Text =
    Text::new("{} slide · about {} min · {}", "{} 张幻灯片 · 约 {} 分钟 · {}");
const SAVED: Text = Text::new("saved", "已保存");
const NOT_SAVED: Text = Text::new("not saved", "未保存");
const REDO: Text = Text::new("Redo", "重做");
const AS_SCRIPT: Text = Text::new("Edit as a script", "编辑脚本");
const AS_SLIDES: Text = Text::new("Edit as slides", "编辑幻灯片");
const FROM_SCRIPT: Text = Text::new(
    "This slide follows from the script. To change it, edit the lesson as a script.",
    "这一页由脚本生成。要修改，请编辑脚本。",
);
const ONLY_ANSWERS: Text = Text::new(
    "This slide answers the last question. To give it words of your own, add a slide.",
    "这一页揭晓最后一题的答案。想加上自己的话，请添加一页。",
);
const HALTS: Text = Text::new(
    "The lesson’s run does not play. Edit it as a script to see why.",
    "这一课的运行无法播放。请编辑脚本查看原因。",
);

/// The pause after which an edited text becomes the kept lesson.
const KEEP_AFTER_MS: u32 = 1_500;

#[inline(never)]
pub(crate) fn screen(editor: &SlideEditor, cx: &SectionCx) -> Html {
    html! { <EditorScreen editor={editor.clone()} is_saved={!cx.progress.is_unsaved()} /> }
}

#[derive(Properties, PartialEq)]
struct EditorScreenProps {
    editor: SlideEditor,
    /// Whether the browser's storage has taken the last session.
    is_saved: bool,
}

/// The open slide, and the part that it shows.
#[derive(Clone, PartialEq)]
struct OpenPart {
    lesson: Rc<EditedLesson>,
    part: usize,
    asks: bool,
    facts: Rc<PartFacts>,
    revision: u32,
    lang: Lang,
}

impl OpenPart {
    fn text(&self, field: Field) -> String {
        self.lesson.text(self.part, field, self.lang)
    }

    fn does(&self, edit: Edit) -> Callback<MouseEvent> {
        on_click(EditorMessage::Edit(self.part, edit))
    }

    /// Returns the properties of a plain field.
    fn field(&self, field: Field, label: &str) -> field::TextFieldProps {
        field::TextFieldProps {
            part: self.part,
            field,
            value: self.text(field),
            revision: self.revision,
            label: label.to_owned().into(),
            placeholder: None,
            takes_focus: false,
            formatted: None,
        }
    }
}

#[component]
fn EditorScreen(EditorScreenProps { editor, is_saved }: &EditorScreenProps) -> Html {
    let (lang, lesson, revision) = (use_lang(), &editor.lesson, editor.revision);
    let setup = &lesson.lesson().script.setup;
    let language = setup.entry.knobs.language();
    let loaded = use_loaded(language);
    use_keeping(editor);
    use_undo_keys();
    let slides = use_memo((Rc::clone(lesson), lang, *loaded), |(lesson, lang, _)| {
        slides_of(lesson.lesson(), *lang).unwrap_or_default()
    });
    let slide = nearest(&slides, editor.shown);
    let shown = slide.map(|slide| (slide.page, slide.kind));
    let page = shown.map_or(1, |(page, _)| page);
    // Typing changes none of these.
    let facts =
        use_memo((page, revision, lang, *loaded), |_| lesson.facts(page - 1, lang).map(Rc::new));
    let cured = use_memo(revision, |_| lesson.lesson().script.cured().map(|cured| cured.setup));
    let open = shown.zip(Option::clone(&facts)).and_then(|((_, kind), facts)| {
        let (lesson, asks) = (Rc::clone(lesson), kind == SlideKind::Question);
        (asks || kind == SlideKind::Part).then_some(OpenPart {
            lesson,
            part: page - 1,
            asks,
            facts,
            revision,
            lang,
        })
    });
    let summary = fill(
        if slides.len() == 1 { SUMMARY_OF_ONE } else { SUMMARY }.say(lang),
        &[
            &slides.len().to_string(),
            &lesson.lesson().minutes_in_class(true).to_string(),
            if *is_saved { SAVED } else { NOT_SAVED }.say(lang),
        ],
    );
    let rename = sender(|names: OwnNames| EditorMessage::Edit(0, Edit::Names(names)));
    let work = match (&editor.script, slide) {
        (Some(text), _) => html! { <script::ScriptPane text={text.clone()} /> },
        (None, None) if *loaded == Some(true) => html! { <p class="wrong">{ HALTS.say(lang) }</p> },
        (None, None) => {
            language.map(|language| loading(lang, language, &loaded)).unwrap_or_default()
        }
        (None, Some(slide)) => {
            // Each slide gets fresh fields.
            let key = format!("{page}-{}", slide.kind as u8);
            let why_fixed = if slide.kind == SlideKind::Part { ONLY_ANSWERS } else { FROM_SCRIPT };
            html! {
                <>
                    <div class="open-slide">
                        <SlideView slide={Rc::clone(slide)} has_words={open.is_none()} />
                        <>{ for open.iter().map(|open| html! { <words::TypedWords key={key.clone()} open={open.clone()} above={slide.sentence.clone()} /> }) }</>
                    </div>
                    <>{ for open.iter().map(|open| html! { <options::SlideOptions key={key.clone()} open={open.clone()} /> }) }</>
                    if open.is_none() { <p class="gloss">{ why_fixed.say(lang) }</p> }
                    if !lesson.lesson().is_text() {
                        <NameFields setup={setup.clone()} cured={Option::clone(&cured)} names={setup.names.clone()} on_change={rename} />
                    }
                </>
            }
        }
    };
    html! {
        <div class="slide-editor">
            <header>
                { way_back(Route::Home(Section::Teach), BACK_TO_TEACH.say(lang)) }
                if editor.script.is_some() {
                    <h2>{ lesson.text(0, Field::Title, lang) }</h2>
                } else {
                    <TextField part=0 field={Field::Title} value={lesson.text(0, Field::Title, lang)} {revision} label={TITLE.say(lang)} />
                }
                <p class="gloss">{ summary }</p>
            </header>
            { tools(editor, lang, shown) }
            <list::SlideList lesson={Rc::clone(lesson)} slides={Rc::clone(&slides)} {shown} can_add={editor.script.is_none()} />
            <div class="slide-work">{ work }</div>
        </div>
    }
}

/// Finds the slide that is `wanted`. After an edit that may be gone, and the next or the last slide takes its place.
fn nearest(slides: &[Rc<LessonSlide>], wanted: SlideId) -> Option<&Rc<LessonSlide>> {
    let same = slides.iter().find(|slide| (slide.page, slide.kind) == wanted);
    same.or_else(|| slides.iter().find(|slide| slide.page >= wanted.0)).or(slides.last())
}

fn tools(editor: &SlideEditor, lang: Lang, shown: Option<SlideId>) -> Html {
    let link = |label: Text, is_possible: bool, message: EditorMessage| {
        html! { <button type="button" class="link" disabled={!is_possible} onclick={on_click(message)}>{ label.say(lang) }</button> }
    };
    html! {
        <div class="slide-tools">
            <div>
                { link(UNDO, !editor.undo.is_empty(), EditorMessage::Undo) }
                { link(REDO, !editor.redo.is_empty(), EditorMessage::Redo) }
                { link(if editor.script.is_some() { AS_SLIDES } else { AS_SCRIPT }, true, EditorMessage::ToggleScript) }
            </div>
            <SaveSlides lesson={Arc::clone(editor.lesson())} {shown} />
            <button type="button" aria-haspopup="dialog" onclick={on_click(PageMessage::Dialog(Some(Dialog::Share)))}>{ SHARE.say(lang) }</button>
            <button type="button" class="primary" onclick={on_click(EditorMessage::Present)}>{ PRESENT.say(lang) }</button>
        </div>
    }
}

/// Keeps the lesson once the user has paused, or leaves the screen.
#[hook]
fn use_keeping(editor: &SlideEditor) {
    use_effect_with((Rc::clone(&editor.lesson), editor.is_kept()), |(_, is_kept)| {
        let timer = (!is_kept).then(|| {
            let busy = Busy::with(Activity::Saving);
            Timeout::new(KEEP_AFTER_MS, move || {
                send(EditorMessage::Keep);
                drop(busy);
            })
        });
        move || drop(timer)
    });
    use_effect_with((), |()| || send(EditorMessage::Keep));
}

/// Has Ctrl+Z and Ctrl+Shift+Z or Ctrl+Y go through the lesson's versions. The script's editor and the fields for names
/// undo their own typing.
#[hook]
fn use_undo_keys() {
    use_effect_with((), |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let document = gloo::utils::document();
        let listener = EventListener::new_with_options(&document, "keydown", options, |event| {
            let Some(key) = event.dyn_ref::<KeyboardEvent>() else { return };
            let message = match key.key().to_lowercase().as_str() {
                _ if !key.ctrl_key() && !key.meta_key() => return,
                "z" if !key.shift_key() => EditorMessage::Undo,
                "z" | "y" => EditorMessage::Redo,
                _ => return,
            };
            let own = key.target_dyn_into::<Element>().and_then(|target| {
                target.closest("code-area, dialog, input:not([type=checkbox])").ok().flatten()
            });
            if own.is_none() {
                event.prevent_default();
                send(message);
            }
        });
        move || drop(listener)
    });
}
