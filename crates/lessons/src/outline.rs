//! An outline of a lesson's parts, for its author.

use faultline_arenas::settings::Setting;
use faultline_engine::explain::cures::avoided_mistakes;
use faultline_engine::words::{Lang, narrate};

use crate::questions::Answer;
use crate::{Asked, LessonState};

pub struct Outlined {
    pub text: String,
    pub asked: Option<Asked>,
    /// The right answer to the question. Empty in a poll.
    pub truth: String,
    /// Whether the screen shows the answer already when the question is asked.
    pub is_known: bool,
}

impl LessonState {
    pub fn outline(&mut self, lang: Lang) -> Vec<Outlined> {
        (0..self.pages.len()).map(|page| self.outlined(page, lang)).collect()
    }

    /// Returns, for each part, the headline of its run at that step and whether a law is broken.
    pub fn headlines(&self, lang: Lang) -> Vec<(String, bool)> {
        let mut runs: Vec<_> =
            self.rehearsals.iter().map(|rehearsal| rehearsal.timeline().clone()).collect();
        let headlines = self.pages.iter().map(|page| {
            let run = &mut runs[page.run];
            run.seek(page.step);
            let broken = run.broken();
            (
                narrate::news_of_run(lang, run, broken.iter().map(|(law, _)| *law)).0,
                !broken.is_empty(),
            )
        });
        headlines.collect()
    }

    /// Lists the settings that avoid a mistake, if the first run breaks no law.
    /// Returns `None` for an introduction or text slides, which need not break a law.
    pub fn cures_in_the_way(&self) -> Option<Vec<Setting>> {
        let run = self.rehearsals[0].timeline();
        let is_healthy = self.lesson().is_introduction() || self.lesson().is_text();
        if is_healthy || !run.index().breaks().is_empty() {
            return None;
        }
        let avoided = avoided_mistakes(run.setup()).concat();
        let is_cure =
            |setting: &Setting| avoided.iter().any(|mistake| mistake.name == setting.name);
        Some(run.setup().settings.iter().filter(is_cure).collect())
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
        let Some(about) = about else { return false };
        if here.judged_run != here.run {
            return false;
        }
        let now = Answer::of(about, &mut self.rehearsals[here.run], here.step);
        here.answer.as_ref().is_some_and(|then| then.choices[then.truth] == now.choices[now.truth])
    }
}
