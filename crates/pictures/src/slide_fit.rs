//! Tells, without a browser, whether words fit their slide on a projector.
//!
//! The sizes are those of the page's style sheets at 1280 by 720 pixels. Larger projectors zoom the same layout.
//! `tests/page/fit.test.mjs` compares the two.

use faultline_engine::words::{Lang, say};

use crate::typeset;

/// The height of the band below a picture. More words make the picture smaller.
const BAND: f64 = 136.0;
/// The width of the band, and what is left of it beside code.
const BAND_WIDTH: f64 = 856.0;
const BESIDE_CODE: f64 = 396.0;
/// The longest line of a sentence that stands alone.
const SENTENCE_WIDTH: f64 = 748.0;
/// The room on a slide of plain text. More words run off the projector.
const PAGE: f64 = 648.0;
const PAGE_WIDTH: f64 = 1126.0;
const PARAGRAPH_GAP: f64 = 17.6;

/// The margins around a question, with the link that counts hands.
const AROUND_QUESTION: f64 = 30.0;
const NARROWEST_CHOICE: f64 = 104.0;
const WIDEST_CHOICE: f64 = 286.0;
const LOWEST_CHOICE: f64 = 30.0;
/// The gap between choices, and the border and padding of each: across, and then down.
const CHOICE_GAP: [f64; 2] = [10.0, 6.0];
const CHOICE_PADDING: [f64; 2] = [22.0, 8.0];
/// The border, padding and margin of an answer: across, and then down.
const ANSWER_PADDING: [f64; 2] = [24.0, 12.0];

const SENTENCE: Type = Type::plain(22.0, 1.28);
const SENTENCE_BESIDE_CODE: Type = Type::plain(17.0, 1.28);
const PREMISE: Type = Type::plain(14.0, 1.35);
const QUESTION: Type = Type::bold(15.2, 1.28);
const CHOICE: Type = Type::plain(13.7, 1.2);
const ANSWERED: Type = Type::plain(13.0, 1.2);
const ANSWER: Type = Type::bold(18.0, 1.2);
const REASON: Type = Type::plain(18.0, 1.2);
const ANSWER_BESIDE_CODE: Type = Type::bold(15.0, 1.2);
const BELOW_ANSWER: Type = Type::plain(14.3, 1.28);
const HEADING: Type = Type::bold(47.9, 1.35);
const PARAGRAPH: Type = Type::plain(29.0, 1.35);

/// The words of one slide. `beside_code` means that the slide shows a few lines of code, too.
#[derive(Clone, Copy, Debug)]
pub enum SlideWords<'t> {
    /// A sentence below a picture.
    Sentence { text: &'t str, beside_code: bool },
    /// A question and its choices, below a `sentence` that may be empty.
    Question { sentence: &'t str, question: &'t str, choices: &'t [&'t str], beside_code: bool },
    /// The slide after a question: its answer, above the slide's own `sentence`.
    Answer {
        question: &'t str,
        right: &'t str,
        because: &'t str,
        sentence: &'t str,
        beside_code: bool,
    },
    /// A slide of plain text.
    Text { title: &'t str, paragraphs: &'t [&'t str] },
}

impl SlideWords<'_> {
    pub fn fits(&self) -> bool {
        self.lines_too_many() == 0
    }

    /// Tells an author how much to cut. Returns `None` if the words fit.
    pub fn warning(&self, lang: Lang) -> Option<String> {
        let lines = self.lines_too_many();
        let english = match lines {
            0 => return None,
            1 => "Too long for the slide, by about a line.",
            _ => "Too long for the slide, by about {} lines.",
        };
        Some(say(lang, english, "这一页放不下，大约多了 {} 行。", &[&lines.to_string()]))
    }

    #[inline(never)]
    fn lines_too_many(&self) -> usize {
        let band = |beside_code| if beside_code { BESIDE_CODE } else { BAND_WIDTH };
        let (excess, line) = match *self {
            SlideWords::Sentence { text, beside_code } => {
                let (font, room) = match beside_code {
                    true => (SENTENCE_BESIDE_CODE, BESIDE_CODE),
                    false => (SENTENCE, SENTENCE_WIDTH),
                };
                (font.height(text, room) - BAND, font.line)
            }
            SlideWords::Question { sentence, question, choices, beside_code } => {
                let room = band(beside_code);
                let asks = PREMISE.height(sentence, room) + QUESTION.height(question, room);
                (asks + choices_height(choices, room) + AROUND_QUESTION - BAND, PREMISE.line)
            }
            SlideWords::Answer { question, right, because, sentence, beside_code } => {
                let room = band(beside_code) - ANSWER_PADDING[0];
                // This stands for the label before the answer, in either language.
                let right = format!("✓ The answer: {right}.");
                let answer = match beside_code {
                    true => ANSWER_BESIDE_CODE.height(&format!("{right} {because}"), room),
                    false => ANSWER.height(&right, room) + REASON.height(because, room),
                };
                let answer = ANSWERED.height(question, room) + answer + ANSWER_PADDING[1];
                (answer + BELOW_ANSWER.height(sentence, band(beside_code)) - BAND, REASON.line)
            }
            SlideWords::Text { title, paragraphs } => {
                let paragraph = |text: &&str| PARAGRAPH_GAP + PARAGRAPH.height(text, PAGE_WIDTH);
                let body: f64 = paragraphs.iter().map(paragraph).sum();
                (HEADING.height(title, PAGE_WIDTH) + body - PAGE, PARAGRAPH_GAP + PARAGRAPH.line)
            }
        };
        (excess / line).ceil().max(0.0) as usize
    }
}

/// Measures choices, which share each row evenly.
fn choices_height(choices: &[&str], room: f64) -> f64 {
    let gap = CHOICE_GAP[0];
    let row = |row: &[&str]| {
        let share = ((room + gap) / row.len() as f64 - gap).min(WIDEST_CHOICE);
        let height = |text: &&str| CHOICE.height(text, share - CHOICE_PADDING[0]);
        row.iter().map(|text| height(text) + CHOICE_PADDING[1]).fold(LOWEST_CHOICE, f64::max)
    };
    let in_a_row = ((room + gap) / (NARROWEST_CHOICE + gap)) as usize;
    choices.chunks(in_a_row).map(|choices| row(choices) + CHOICE_GAP[1]).sum::<f64>()
        - CHOICE_GAP[1]
}

/// A font, and the height of its lines.
#[derive(Clone, Copy)]
struct Type {
    size: f64,
    line: f64,
    is_bold: bool,
}

impl Type {
    const fn plain(size: f64, line_height: f64) -> Type {
        Type { size, line: size * line_height, is_bold: false }
    }

    const fn bold(size: f64, line_height: f64) -> Type {
        Type { is_bold: true, ..Type::plain(size, line_height) }
    }

    /// Measures a text whose lines are at most `room` wide. A word that is wider takes several lines.
    fn height(self, text: &str, room: f64) -> f64 {
        let width = |text: &str| {
            let advances = text.chars().map(|letter| typeset::advance(letter, self.is_bold));
            self.size * advances.sum::<f64>()
        };
        let lines = typeset::filled(text, room, &width);
        lines.iter().map(|line| (width(line) / room).ceil() * self.line).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAUSED: &str = "worker-a takes the lock, and is paused for longer than its lease. ";

    fn sentence(text: &str) -> SlideWords<'_> {
        SlideWords::Sentence { text, beside_code: false }
    }

    #[test]
    fn four_lines_fit_below_a_picture_in_either_language() {
        assert!(sentence("").fits() && sentence(&PAUSED.repeat(4)).fits());
        assert!(!sentence(&PAUSED.repeat(5)).fits());
        assert!(
            sentence(&"锁".repeat(4 * 34)).fits() && !sentence(&"锁".repeat(4 * 34 + 1)).fits()
        );
        assert!(!sentence(&"x".repeat(400)).fits(), "one long word");
    }

    #[test]
    fn a_slide_of_fourteen_lines_is_four_too_long() {
        let warning =
            |paragraphs| SlideWords::Text { title: "Rules", paragraphs }.warning(Lang::En);
        assert_eq!(warning(&["Ask."; 10]), None);
        assert_eq!(warning(&["Ask."; 14]).unwrap(), "Too long for the slide, by about 4 lines.");
    }

    #[test]
    fn long_choices_and_a_long_reason_need_their_room() {
        let question = "How does this end?";
        let asks = |choices| {
            SlideWords::Question { sentence: PAUSED, question, choices, beside_code: false }.fits()
        };
        let long = PAUSED.repeat(3);
        let choices = ["Well", &long, "Badly", "Late"];
        assert!(asks(&["Well", "Order charged twice", "Confirmed payment lost"]));
        assert!(!asks(&choices));
        let answers = |because| {
            let (right, sentence) = ("Badly", PAUSED);
            SlideWords::Answer { question, right, because, sentence, beside_code: false }.fits()
        };
        let longer = PAUSED.repeat(6);
        assert!(answers(PAUSED) && !answers(&longer));
    }
}
