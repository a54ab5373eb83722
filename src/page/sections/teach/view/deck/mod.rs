//! A lesson as 16:9 slides. Each is one SVG drawing, so the editor, a saved picture and a printed page show the same.
//!
//! [`slides_of`] collects the words and lays nothing out, so it can follow each key in the editor. A slide's picture
//! is drawn when it is first shown, and again only if it would look different.

mod picture;
pub(super) mod print;
pub(crate) mod save;
mod searched;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
mod words;

use std::rc::Rc;
use std::sync::Arc;

use faultline_engine::script::Halt;
use faultline_engine::words::{Lang, Text, fix};
use faultline_lessons::{Asked, Interlude, Lesson, LessonState, Revealed};
use faultline_pictures::scene::labels::Rect;
use faultline_player::player::diagram::shapes::rectangle;
use yew::prelude::*;

use crate::page::sections::lesson::speaker::{ANSWER, REASON};
use picture::{PictureView, SlidePicture};
use words::{Align, NodeColours, Paragraph};

const SLIDE: Text = Text::new("Slide", "幻灯片");
const NOTE: Text = Text::new("Note", "备注");
const VARIATION: Text = Text::new("Variation", "变体");
const IN_FULL: Text = Text::new("In full", "详细");

/// The top of a slide's picture, and the bottom of its words.
const TOP: f64 = 20.0;
const BOTTOM: f64 = 704.0;
/// The top of a sentence: alone, and below an answer or the news of a change.
const SENTENCE: f64 = 564.0;
const LOW_SENTENCE: f64 = 604.0;
/// The tops of an answer, a question and its choices.
const REVEALED: f64 = 490.0;
const QUESTION: f64 = 420.0;
const CHOICES: f64 = 574.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum SlideKind {
    Title,
    Part,
    /// The figure of Why? that follows a lesson's damage.
    Recap,
    FixIt,
    Question,
}

#[derive(PartialEq)]
pub(crate) struct LessonSlide {
    /// The number of the lesson's page, from 1.
    pub(crate) page: usize,
    pub(crate) kind: SlideKind,
    pub(crate) sentence: String,
    lang: Lang,
    title: String,
    /// The text of a slide without a picture.
    paragraphs: Vec<String>,
    /// The answer to the question of the slide before.
    answer: Option<Revealed>,
    /// The sentence that announces another run.
    change: Option<String>,
    pub(crate) question: Option<Asked>,
    picture: Option<SlidePicture>,
    colours: NodeColours,
    /// The speaker's notes, each with its label.
    notes: Vec<(Text, String)>,
}

/// Lists a lesson's slides, without its title.
#[inline(never)]
pub(crate) fn slides_of(lesson: &Arc<Lesson>, lang: Lang) -> Result<Vec<Rc<LessonSlide>>, Halt> {
    let mut lesson_state = LessonState::new(Arc::clone(lesson))?;
    let (runs, mut slides) = (picture::fingerprint(&lesson_state), Vec::new());
    for page in 1..=lesson_state.count() {
        lesson_state.turn_to(page);
        let asks = lesson_state.question(lang).is_some();
        let tells = !lesson_state.text(lang).is_empty() || lesson_state.answer(lang).is_some();
        for (kind, is_there) in [
            (SlideKind::Part, tells || !asks),
            (SlideKind::Recap, lesson_state.screen_beside(true) == Some(Some(Interlude::Recap))),
            (SlideKind::FixIt, lesson_state.fix_page() == Some(page)),
            (SlideKind::Question, asks),
        ] {
            if is_there {
                turn(&mut lesson_state, page, kind);
                slides.push(Rc::new(LessonSlide::of(&lesson_state, kind, runs, lang)));
            }
        }
    }
    Ok(slides)
}

/// Opens the screen that a slide shows.
fn turn(lesson_state: &mut LessonState, page: usize, kind: SlideKind) {
    lesson_state.turn_to(page);
    match kind {
        SlideKind::Title | SlideKind::Part => {}
        SlideKind::Recap => lesson_state.open_screen(Some(Interlude::Recap)),
        SlideKind::FixIt => lesson_state.turn_to_fix(),
        SlideKind::Question => lesson_state.show_question(true),
    }
    lesson_state.arrive();
}

impl LessonSlide {
    /// Makes a slide that has only the lesson's title.
    fn title(lesson: &Lesson, lang: Lang) -> LessonSlide {
        LessonSlide {
            page: 0,
            kind: SlideKind::Title,
            sentence: String::new(),
            lang,
            title: lesson.title(lang).into(),
            paragraphs: Vec::new(),
            answer: None,
            change: None,
            question: None,
            picture: None,
            colours: NodeColours::default(),
            notes: Vec::new(),
        }
    }

    /// Makes the slide of the open screen. `runs` is the fingerprint of the lesson's runs.
    fn of(lesson_state: &LessonState, kind: SlideKind, runs: u64, lang: Lang) -> LessonSlide {
        let lesson = lesson_state.lesson();
        let mut slide =
            LessonSlide { page: lesson_state.number(), kind, ..LessonSlide::title(lesson, lang) };
        if !lesson.is_text() {
            slide.colours = NodeColours::of(lesson_state.timeline().world());
        }
        let is_text = kind == SlideKind::Part && lesson_state.shows_text();
        match kind {
            SlideKind::Title | SlideKind::Recap => {}
            SlideKind::Part => slide.tell(lesson_state, is_text),
            SlideKind::FixIt => {
                slide.question = lesson_state.fix_it().map(|fix_it| Asked {
                    text: fix::goal(lang, fix_it),
                    moment: fix::attack(lang, &lesson.script.setup, fix_it, false),
                    choices: fix_it.fixes.iter().map(|fix| fix.title.say(lang).into()).collect(),
                });
            }
            SlideKind::Question => {
                slide.sentence = lesson_state.key(lang, true).into();
                slide.question = lesson_state.question(lang);
                let truth = slide.question.as_ref().map(|asked| lesson_state.foretold(asked, lang));
                slide.notes = vec![
                    (ANSWER, truth.unwrap_or_default()),
                    (REASON, lesson_state.foretold_reason(lang)),
                ];
            }
        }
        if !is_text {
            slide.picture = Some(SlidePicture::of(lesson_state, &slide, runs));
        }
        slide
    }

    /// Adds the words of a part.
    fn tell(&mut self, lesson_state: &LessonState, is_text: bool) {
        let lang = self.lang;
        let text = lesson_state.text(lang);
        self.answer = lesson_state.answer(lang);
        self.change = lesson_state.change(lang);
        if !is_text || lesson_state.has_slide() {
            self.sentence = lesson_state.key(lang, false).into();
        }
        for note in lesson_state.notes(lang) {
            self.notes.push((NOTE, note.into()));
        }
        for variation in lesson_state.variations() {
            self.notes.push((VARIATION, variation.text.say(lang).into()));
        }
        if is_text {
            self.paragraphs = text.into_iter().map(String::from).collect();
        } else if text != [self.sentence.as_str()] {
            self.notes.push((IN_FULL, text.join(" ")));
        }
    }

    /// Returns the y coordinate at which the picture ends, and the words begin. No text changes it.
    fn picture_bottom(&self) -> f64 {
        match self.kind {
            SlideKind::Question | SlideKind::FixIt => QUESTION,
            SlideKind::Recap => BOTTOM,
            _ if self.answer.is_some() => REVEALED,
            _ => SENTENCE,
        }
    }

    /// Lists what precedes the sentence: the answer to a question, and the news of another run.
    fn lead(&self) -> Vec<Paragraph> {
        let mut lead = Vec::new();
        if let Some(Revealed { question, truth, why, .. }) = &self.answer {
            lead.push(Paragraph::new(question, 19.0, "slide-quiet"));
            lead.push(Paragraph::new(&format!("✓ {truth}"), 24.0, "slide-good slide-strong"));
            lead.push(Paragraph::new(why, 19.0, ""));
        }
        lead.extend(self.change.iter().map(|change| Paragraph::new(change, 19.0, "slide-quiet")));
        lead
    }

    fn words(&self, has_words: bool) -> Html {
        let write = |paragraphs: &[Paragraph], top, bottom, align| {
            words::column(paragraphs, band(top, bottom), align, &self.colours)
        };
        let title = |size| [Paragraph::new(&self.title, size, "slide-strong")];
        if self.kind == SlideKind::Title {
            let stripe = Rect { x: 0.0, y: 0.0, w: 24.0, h: 720.0 };
            let title = write(&title(64.0), TOP, BOTTOM, Align::Left);
            return Html::from_iter([rectangle("slide-stripe", &stripe, 0.0), title]);
        }
        let mut lead = self.lead();
        if self.picture.is_none() {
            if has_words {
                lead.push(Paragraph::new(&self.sentence, 32.0, "slide-strong"));
                lead.extend(self.paragraphs.iter().map(|text| Paragraph::new(text, 32.0, "")));
            }
            let text = write(&lead, 172.0, 676.0, Align::TopLeft);
            return Html::from_iter([write(&title(48.0), 44.0, 160.0, Align::Left), text]);
        }
        let top = if lead.is_empty() { SENTENCE } else { LOW_SENTENCE };
        let own = match &self.question {
            _ if !has_words => Html::default(),
            None => write(&[Paragraph::new(&self.sentence, 32.0, "")], top, BOTTOM, Align::Centre),
            Some(Asked { text, moment, choices }) => {
                let question = [
                    Paragraph::new(&self.sentence, 24.0, ""),
                    Paragraph::new(text, 32.0, "slide-strong"),
                    Paragraph::new(moment, 19.0, "slide-quiet"),
                ];
                Html::from_iter([
                    write(&question, QUESTION, CHOICES - 8.0, Align::Centre),
                    words::choices(choices, band(CHOICES, BOTTOM), &self.colours),
                ])
            }
        };
        Html::from_iter([write(&lead, self.picture_bottom(), top, Align::Centre), own])
    }

    /// Returns the slide's words for a screen reader.
    fn spoken(&self) -> String {
        let heading = if self.picture.is_none() { self.title.as_str() } else { "" };
        let mut words = vec![heading, &self.sentence];
        words.extend(self.paragraphs.iter().map(String::as_str));
        words.extend(self.question.iter().map(|asked| asked.text.as_str()));
        match words.join(" ").trim() {
            "" => SLIDE.say(self.lang).into(),
            words => words.into(),
        }
    }
}

/// Returns the area for words between two y coordinates.
fn band(top: f64, bottom: f64) -> Rect {
    Rect { x: 64.0, y: top, w: 1152.0, h: bottom - top }
}

#[derive(Properties, PartialEq)]
pub(crate) struct SlideViewProps {
    pub(crate) slide: Rc<LessonSlide>,
    /// Whether the sentence, the question and the paragraphs are drawn. The editor has fields in their place.
    #[prop_or(true)]
    pub(crate) has_words: bool,
}

/// Draws a slide as wide as its parent. Nothing in it can be pressed or focused.
#[component]
pub(crate) fn SlideView(SlideViewProps { slide, has_words }: &SlideViewProps) -> Html {
    let picture = slide.picture.clone().map(|picture| {
        let key = picture.fingerprint;
        html! { <PictureView {key} {picture} /> }
    });
    html! {
        <div class="slide-picture" role="img" aria-label={slide.spoken()}>
            <div inert=true>
                <svg viewBox="0 0 1280 720">
                    <rect class="slide-ground" width="1280" height="720" />
                    <g>{ picture.unwrap_or_default() }</g>
                    <g class="slide-words">{ slide.words(*has_words) }</g>
                </svg>
            </div>
        </div>
    }
}
