//! A page's question: its text, its moment, and the screen that shows it.

use faultline_engine::Until;
use faultline_engine::words::narrate::{event_sentence, shown_names, span, spoken_names};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};

use super::LessonState;
use crate::choices::choice_text;
use crate::rehearsal::Rehearsal;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    pub text: String,
    /// The moment that the question is about, if `text` does not name it.
    pub moment: String,
    pub choices: Vec<String>,
}

const AT_THE_END: Text = Text::new("At the end of this run", "这次运行结束时");

impl LessonState {
    /// Tells whether this page's question gets a screen of its own, after the text.
    pub fn asks_apart(&self) -> bool {
        if self.prologue || self.interlude.is_some() {
            return false;
        }
        let Some(part) = self.part(self.at) else { return false };
        let before = self.at.checked_sub(1).and_then(|before| self.part(before));
        let answers = before.is_some_and(|it| it.question.is_some()) && !part.text.is_empty();
        let is_busy = answers || !part.exercise.is_empty() || self.asks_about_cure();
        let is_busy = is_busy || self.fix_page() == Some(self.number());
        let is_busy = is_busy || self.has_chosen_picture();
        part.question.as_ref().is_some_and(|it| is_busy || !it.premise.is_empty())
    }

    /// Tells whether this page describes the broken run, and asks about the cured run.
    pub(super) fn asks_about_cure(&self) -> bool {
        let question = self.part(self.at).and_then(|part| part.question.as_ref());
        question.is_some_and(|question| question.about.is_some() || question.moment.is_some())
            && self.pages[self.at].judged_run != self.narrated_run()
    }

    /// Tells whether saying how the shown run would end after a fault could answer a question or solve a goal: one on
    /// this page, or a later one about the same run.
    pub fn withholds_replays(&self) -> bool {
        let asks = |page: usize| {
            self.part(page).is_some_and(|part| part.question.is_some())
                || self.goal_lines(page).is_some()
        };
        let is_near = |page: &usize| {
            let runs = [self.pages[*page].run, self.pages[*page].judged_run];
            *page == self.at || runs.contains(&self.shown_run())
        };
        self.prologue
            || self.is_at_fix
            || self.review.is_some()
            || (self.at..self.count()).filter(is_near).any(asks)
    }

    /// Returns the run that answers a page's question.
    pub(crate) fn judging(&self, page: usize) -> &Rehearsal {
        &self.rehearsals[self.pages[page].judged_run]
    }

    /// Tells whether a page's question defaults to the end of its run when it names no moment.
    fn asks_about_end(&self, page: usize) -> bool {
        page + 2 == self.count() || self.pages[page].judged_run != self.pages[page + 1].run
    }

    /// Goes on to the page's question, or back to its text.
    pub fn show_question(&mut self, is_shown: bool) {
        self.is_at_question = is_shown && !self.prologue && !self.is_at_fix;
        if self.is_at_question {
            self.close_interlude();
        }
    }

    /// Returns this page's question, which the next page answers.
    pub fn question(&self, lang: Lang) -> Option<Asked> {
        if self.prologue || self.is_at_fix || self.interlude.is_some() {
            return None;
        }
        self.asked(self.at, lang)
    }

    pub fn asked(&self, page: usize, lang: Lang) -> Option<Asked> {
        let question = self.part(page)?.question.as_ref()?;
        let own = || question.choices.iter().map(|choice| choice.text.say(lang).to_owned());
        let Some((about, answer)) = question.about.zip(self.pages[page].answer.as_ref()) else {
            let text = question.text.say(lang).to_owned();
            return Some(Asked {
                text,
                moment: String::new(),
                choices: self.mixed(page, own().collect()),
            });
        };
        let run = self.judging(page).timeline();
        let names = shown_names(lang, run.world());
        let choices = answer.choices.iter().map(|choice| choice_text(lang, &names, choice));
        let text = if question.text.is_empty() {
            let moment = match question.moment.as_ref().map(|it| it.what) {
                Some(Until::Quiet) => AT_THE_END,
                Some(_) => Text::new("At the moment below", "在下面这个时刻"),
                None if self.asks_about_end(page) => AT_THE_END,
                None => Text::new("When the run stops next", "运行下一次停下时"),
            };
            run.renamed(answer.asks(lang, &names, moment.say(lang), about))
        } else {
            question.text.say(lang).to_owned()
        };
        let moment = if self.lesson.is_own() { self.moment(lang, page) } else { String::new() };
        Some(Asked { text, moment, choices: self.mixed(page, choices.collect()) })
    }

    /// Names the moment that a page's question is about.
    fn moment(&self, lang: Lang, page: usize) -> String {
        let (run, step) = (self.judging(page).timeline(), &self.pages[page].judged);
        let time = span(lang, run.index().time(*step));
        let named = self.part(page).and_then(|it| it.question.as_ref()?.moment.as_ref());
        if named.map_or(self.asks_about_end(page), |it| it.what == Until::Quiet) {
            let text =
                Text::new("Judged at the end of the run, at {}.", "以运行结束时为准（{}）。");
            return fill(text.say(lang), &[&time]);
        }
        let names = spoken_names(lang, run.world());
        let events = run.index().events_between(*step, *step).iter();
        let happens = events.map(|(_, event)| event_sentence(lang, &names, event)).next_back();
        match happens.map(|happens| run.renamed(happens)) {
            Some(happens) => {
                fill(Text::new("Judged at {}: {}", "以 {}时为准：{}").say(lang), &[&time, &happens])
            }
            None => fill(Text::new("Judged at {}.", "以 {}时为准。").say(lang), &[&time]),
        }
    }

    /// Lists the computed questions that the mistake's run answers: the step at which each is asked, its text, and the
    /// right answer.
    pub fn answers(&self, lang: Lang) -> Vec<(usize, String, String)> {
        let answers = self.pages.iter().enumerate().filter_map(|(at, page)| {
            if page.answer.is_none() || page.judged_run != 0 {
                return None;
            }
            let Asked { text, mut choices, .. } = self.asked(at, lang)?;
            Some((page.step, text, choices.swap_remove(*self.right_choices(at).first()?)))
        });
        answers.collect()
    }
}
