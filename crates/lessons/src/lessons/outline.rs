//! A lesson part by part, for whoever writes it.

use super::questions::Answer;
use super::{Asked, LessonState};
use crate::words::Lang;

pub struct Outlined {
    pub text: String,
    pub asked: Option<Asked>,
    /// Of the question; empty in a poll.
    pub truth: String,
    /// Whether the screen shows the answer already when the question is asked.
    pub is_known: bool,
}

impl LessonState {
    pub fn outline(&mut self, lang: Lang) -> Vec<Outlined> {
        (0..self.pages.len()).map(|page| self.outlined(page, lang)).collect()
    }

    fn outlined(&mut self, page: usize, lang: Lang) -> Outlined {
        let asked = self.asked(page, lang);
        let truth = asked.as_ref().map_or_else(String::new, |it| self.truth(page, it, lang));
        let text = self.part(page).map_or("", |part| part.text.say(lang)).to_owned();
        Outlined { text, asked, truth, is_known: self.is_known(page) }
    }

    fn is_known(&mut self, page: usize) -> bool {
        let about = self.part(page).and_then(|part| part.question.as_ref()?.about);
        let here = &self.pages[page];
        let Some(about) = about.filter(|_| here.judged_run == here.run) else {
            return false;
        };
        let now = Answer::of(about, &mut self.rehearsals[here.run], here.step);
        here.answer.as_ref().is_some_and(|then| then.choices[then.truth] == now.choices[now.truth])
    }
}
