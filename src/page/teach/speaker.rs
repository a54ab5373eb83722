//! What the speaker reads on a screen of their own, while the class looks at the projector.

use crate::lessons::Lecture;
use crate::page::state::State;
use crate::words::text::fill;
use crate::words::{Text, Ui};

const OPENING: Text = Text::new("The opening", "开场");
const PART: Text = Text::new("Part {} of {}", "第 {} 部分，共 {} 部分");
pub const NOTES: Text = Text::new("Notes for the speaker", "讲师备注");
const QUESTION: Text = Text::new("The question", "问题");
const ANSWER: Text = Text::new("The run will answer", "运行会给出的答案");
const NEXT: Text = Text::new("Next", "接下来");
const NO_LESSON: Text = Text::new("No lesson is open.", "没有打开的课程。");

/// The language, what takes the lesson back and on, the title, and then headings with a text each.
pub fn prompt(state: &State) -> Vec<String> {
    let (lang, ui) = (state.lang, Ui::of(state.lang));
    let head = |title: &str| [lang.tag(), ui.previous, ui.next, title].map(str::to_owned).to_vec();
    let run = state.run();
    let Some(lecture) = run.lecture() else { return head(NO_LESSON.say(lang)) };
    if let Some(slide) = state.slide() {
        let title = slide.title().say(lang);
        return [head(title), vec![title.to_owned(), slide.text().say(lang).to_owned()]].concat();
    }
    let lesson = lecture.lesson();
    let mut told = head(lesson.title(lang));
    let mut add = |heading: &str, text: String| {
        if !text.is_empty() {
            told.extend([heading.to_owned(), text]);
        }
    };
    let part = match lecture.number() {
        0 => OPENING.say(lang).to_owned(),
        number => fill(PART.say(lang), &[number.to_string(), lecture.count().to_string()]),
    };
    add(&part, lecture.text(lang).join("\n"));
    add(NOTES.say(lang), lecture.notes(lang).join("\n"));
    if let Some(asked) = lecture.question(lang) {
        let answer = lecture.foretold(&asked, lang);
        add(QUESTION.say(lang), asked.text);
        add(ANSWER.say(lang), answer);
    }
    add(NEXT.say(lang), next(state, &lecture));
    told
}

/// How the next part begins, or the next lesson.
fn next(state: &State, lecture: &Lecture) -> String {
    let ahead = lecture.ahead(state.lang);
    let lesson = || state.lesson_after(lecture.lesson()).map_or("", |next| next.title(state.lang));
    if lecture.number() < lecture.count() { ahead.to_owned() } else { lesson().to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::state::Act;
    use crate::words::Lang;

    #[test]
    fn the_speaker_knows_the_answer_before_the_class() {
        let mut page = State::new(Lang::En, true);
        for _ in 0..4 {
            page.act(Act::Lesson { onward: true });
        }
        let told = prompt(&page).join("\n");
        for part in
            ["The lock that expired", "Part 4 of 10", "The run will answer\nworker-a and worker-b"]
        {
            assert!(told.contains(part), "{part} is not in {told}");
        }
    }
}
