//! Save the slides: one or all of a lesson's slides as pictures, or as a PDF.

use std::sync::Arc;

use faultline_engine::words::{Lang, Text};
use faultline_lessons::Lesson;
use faultline_player::questions::share::export::picture::Format;
use faultline_player::questions::share::export::{Export, use_exports};
use faultline_player::widgets::context::use_lang;
use faultline_player::widgets::modal::Modal;
use yew::prelude::*;

use super::print::{self, titled_slides};
use super::{SlideKind, SlideView};

const TITLE: Text = Text::new("Save the slides", "保存幻灯片");
const GLOSS: Text = Text::new(
    "Each slide is 16:9, in light colours. All slides come as one zip file. For a PDF, choose “Save as PDF” when you print.",
    "幻灯片均为 16:9、浅色。全部幻灯片会打包成一个 zip 文件。要得到 PDF，请在打印时选择“另存为 PDF”。",
);
static CHOICES: [(Choice, Text); 6] = [
    (Choice::Shown(Format::Png), Text::new("This slide as PNG", "导出本页 PNG")),
    (Choice::Shown(Format::Svg), Text::new("This slide as SVG", "导出本页 SVG")),
    (Choice::All(Format::Png), Text::new("All slides as PNG", "导出全部 PNG")),
    (Choice::All(Format::Svg), Text::new("All slides as SVG", "导出全部 SVG")),
    (Choice::Print { has_notes: false }, Text::new("Print, or save as PDF", "打印或保存为 PDF")),
    (Choice::Print { has_notes: true }, Text::new("Print with notes", "连同备注打印")),
];
/// The most letters of a title that go into a file's name.
const LONGEST_NAME: usize = 60;

#[derive(Clone, Copy)]
enum Choice {
    Shown(Format),
    All(Format),
    Print { has_notes: bool },
}

#[derive(Properties, Clone)]
pub(crate) struct SaveSlidesProps {
    pub(crate) lesson: Arc<Lesson>,
    /// The page and the kind of the slide that is on the screen.
    pub(crate) shown: Option<(usize, SlideKind)>,
}

impl PartialEq for SaveSlidesProps {
    fn eq(&self, other: &SaveSlidesProps) -> bool {
        Arc::ptr_eq(&self.lesson, &other.lesson) && self.shown == other.shown
    }
}

/// Draws the button, and the dialog that it opens.
#[component]
pub(crate) fn SaveSlides(props: &SaveSlidesProps) -> Html {
    let (lang, is_open) = (use_lang(), use_state(|| false));
    let (open, close) = (is_open.setter(), is_open.setter());
    html! {
        <>
            <button type="button" name="save-slides" aria-haspopup="dialog" onclick={move |_| open.set(true)}>{ TITLE.say(lang) }</button>
            if *is_open {
                <Modal title={TITLE.say(lang)} {lang} on_close={move |()| close.set(false)}><SaveDialog ..props.clone() /></Modal>
            }
        </>
    }
}

#[component]
fn SaveDialog(SaveSlidesProps { lesson, shown }: &SaveSlidesProps) -> Html {
    let lang = use_lang();
    let export = |choice| match choice {
        Choice::Shown(format) => pictures(lang, lesson, format, *shown),
        Choice::All(format) => pictures(lang, lesson, format, None),
        Choice::Print { has_notes } => Export::Deck(print::lesson(lang, lesson, has_notes)),
    };
    let exports = use_exports(lang, &CHOICES[if shown.is_some() { 0 } else { 2 }..], &export);
    html! { <div class="share save-slides"><p class="gloss">{ GLOSS.say(lang) }</p>{ exports }</div> }
}

/// Exports the slide `only`, or else all. The title is slide 0, so that the others have their numbers in the editor.
fn pictures(
    lang: Lang,
    lesson: &Arc<Lesson>,
    format: Format,
    only: Option<(usize, SlideKind)>,
) -> Export {
    let (stem, mut number, mut drawn) = (file_stem(lesson.title(lang)), 0, Vec::new());
    for slide in titled_slides(lang, lesson) {
        number += usize::from(slide.kind != SlideKind::Title);
        if only.is_none_or(|only| only == (slide.page, slide.kind)) {
            let name = format!("{stem}-{number:02}");
            drawn.push(html! { <div data-file={name}><SlideView {slide} /></div> });
        }
    }
    Export::Pictures(format, stem, Html::from_iter(drawn))
}

/// Makes a title into the start of a file's name that every system accepts.
pub(super) fn file_stem(title: &str) -> String {
    let start: String = title.chars().take(LONGEST_NAME).collect::<String>().to_lowercase();
    let words = start.split(|letter: char| !letter.is_alphanumeric());
    match words.filter(|word| !word.is_empty()).collect::<Vec<_>>().join("-") {
        stem if stem.is_empty() => "slides".into(),
        stem => stem,
    }
}
