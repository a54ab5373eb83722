//! The texts of the page that is open: for the learner, the projector and the speaker.

use faultline_engine::script::{Change, Part, Variation, VariationUse};
use faultline_engine::words::narrate::{event_sentence, spoken_names};
use faultline_engine::words::terms::{self, Mention};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};

use super::LessonState;
use super::your_turn::does_harm;
use crate::outcome::label;
use crate::terms::FirstUses;

const AGAIN: Text =
    Text::new("The same faults again, now with the cure.", "修复后，同样的故障再来一遍。");
const FAULTLESS: Text = Text::new("Once more, now with the cure.", "修复后再来一遍。");
const COMES_BACK: Text =
    Text::new("The same crash, but now the machine comes back.", "同样的崩溃，但这次机器会恢复。");
const YOURS: Text = Text::new("Your fix, step by step.", "一步步看你的方案。");
const ANOTHER_WAY: Text =
    Text::new("Your fix works. Here is another way.", "你的方案可行。再看另一种做法。");
const ANEW: Text = Text::new("A new run begins.", "重新演示。");
const OWN: Text = Text::new("Again, with one change ({}).", "再来一遍，只改一处（{}）。");
const DIFFERENT: Text = Text::new("A different run ({}). {}", "这次运行的条件不同（{}）。{}");

impl LessonState {
    /// Returns the paragraphs of the screen's text.
    pub fn text(&self, lang: Lang) -> Vec<&str> {
        if self.prologue {
            return vec![self.lesson.teaser(lang)];
        }
        if let Some(screen) = self.interlude() {
            return vec![self.sentence_of(self.at, screen, lang)];
        }
        let task = self.lesson.script.task.text.iter().map(|line| line.say(lang));
        let text = self.part(self.at).map_or("", |part| part.text.say(lang));
        task.chain(text.lines()).collect()
    }

    /// Lists the terms that the lesson first uses in these paragraphs. There are none until the glossary is loaded.
    pub fn new_terms(&self, lang: Lang, paragraphs: &[&str]) -> Vec<Mention> {
        if self.prologue || terms::all().is_empty() {
            return Vec::new();
        }
        let find = || FirstUses::of(&self.lesson, self.fix_it(), lang);
        self.first_uses[lang as usize].get_or_init(find).within(paragraphs)
    }

    /// Tells whether the page has a sentence of its own, which can stand for its text.
    pub fn has_slide(&self) -> bool {
        !self.prologue
            && self.interlude.is_none()
            && self.part(self.at).is_some_and(|part| !part.slide.is_empty())
    }

    /// Tells whether a question or Fix it follows, on this page or a later one.
    pub fn has_vote_ahead(&self) -> bool {
        let asks = |page| self.part(page).is_some_and(|part| part.question.is_some());
        (self.at..self.count()).any(asks) || self.fix_it().is_some() && self.narrated_run() == 0
    }

    /// Returns the screen's sentence, or the premise of the question if that is shown.
    pub fn key(&self, lang: Lang, asks: bool) -> &str {
        if let Some(screen) = self.interlude() {
            return self.sentence_of(self.at, screen, lang);
        }
        let part = if self.prologue { None } else { self.part(self.at) };
        let question = if asks { part.and_then(|part| part.question.as_ref()) } else { None };
        let premise = question.map(|question| &question.premise);
        let chosen = premise.into_iter().chain(part.map(|it| &it.slide)).find(|it| !it.is_empty());
        let mut paragraphs = part.map_or("", |part| part.text.say(lang)).lines();
        match (chosen, &self.text(lang)[..]) {
            (Some(chosen), _) => chosen.say(lang),
            (None, [teaser]) if self.prologue => teaser,
            (None, [_, .., last]) if asks => last,
            // The author of an own lesson types the slide, and sees whether it fits.
            (None, _)
                if self.lesson.is_own()
                    && let Some(typed) = paragraphs.next() =>
            {
                typed
            }
            (None, all) => first_sentence(all.first().copied().unwrap_or_default()),
        }
    }

    /// Describes the latest event while the run plays towards this screen's step.
    /// The screen's own sentence appears only at that step.
    pub fn on_the_way(&self, lang: Lang) -> Option<String> {
        if self.at == 0 || self.prologue || self.begins_a_run() || self.shown_tryout().is_some() {
            return None;
        }
        let (run, left) = (self.timeline(), self.pages[self.at - 1].step);
        let events = run.index().events_between(1, run.position());
        let latest = events.last().filter(|(step, _)| *step as usize > left);
        Some(latest.map_or("…".into(), |(_, event)| {
            run.renamed(event_sentence(lang, &spoken_names(lang, run.world()), event))
        }))
    }

    /// Returns the projector's sentence for the next page.
    pub fn ahead(&self, lang: Lang) -> &str {
        self.part(self.number()).map_or("", |part| slide(part, lang))
    }

    /// Returns the speaker's notes for this screen.
    pub fn notes(&self, lang: Lang) -> Vec<&str> {
        if self.goal().is_some() {
            return Vec::from_iter(self.goal_texts().map(|goal| goal.reason.say(lang)));
        }
        if self.prologue || self.interlude.is_some() {
            return Vec::new();
        }
        let part = self.part(self.at);
        part.map_or_else(Vec::new, |part| part.notes.iter().map(|it| it.say(lang)).collect())
    }

    /// Lists the runs with a change that a trainer can show at this part.
    pub fn variations(&self) -> Vec<&Variation> {
        if self.prologue || self.is_at_fix() || self.interlude.is_some() {
            return Vec::new();
        }
        self.before_page(self.at + 1, VariationUse::Aside).collect()
    }

    pub(super) fn all_variations(&self) -> &[Variation] {
        self.variations.get_or_init(|| Variation::of_script(&self.lesson.source))
    }

    /// Tells whether a later run, such as the cure's, begins at this part.
    pub fn begins_a_run(&self) -> bool {
        self.at > 0 && self.pages[self.at - 1].run != self.narrated_run()
    }

    /// Returns the sentence that announces a later run, if one begins at this part. A built-in lesson names the change
    /// in the part's text. A user's lesson might not, so there this sentence names it.
    pub fn change(&self, lang: Lang) -> Option<String> {
        if !self.begins_a_run() || self.interlude.is_some() {
            return None;
        }
        let label = label(lang, &self.lesson.script, self.timeline());
        if let Some((_, omission)) = self.omissions(lang).into_iter().next() {
            return Some(fill(DIFFERENT.say(lang), &[label, omission]));
        }
        let cure = self.lesson.script.task.cure.as_ref().and_then(|cure| cure.changes.first());
        let text = if self.lesson.is_introduction() {
            ANEW
        } else if self.lesson.is_own() {
            OWN
        } else if self.own_fix_run().is_some() {
            ANOTHER_WAY
        } else if self.working_fix.is_some() {
            YOURS
        } else if matches!(cure, Some(Change::Restart(_))) {
            COMES_BACK
        } else if self.rehearsals[self.narrated_run()]
            .timeline()
            .branch()
            .log()
            .iter()
            .any(does_harm)
        {
            AGAIN
        } else {
            FAULTLESS
        };
        Some(fill(text.say(lang), &[label]))
    }
}

/// Returns a part's slide text, or else its first sentence.
pub(crate) fn slide(part: &Part, lang: Lang) -> &str {
    if part.slide.is_empty() { first_sentence(part.text.say(lang)) } else { part.slide.say(lang) }
}

/// Returns a text up to its first full stop, question mark or line break.
pub fn first_sentence(text: &str) -> &str {
    let ends = text.char_indices().zip(text.chars().skip(1).chain([' ']));
    let end = ends.into_iter().find(|((_, c), next)| match c {
        '。' | '？' | '！' | '\n' => true,
        '.' | '?' | '!' => *next == ' ' || *next == '\n',
        _ => false,
    });
    end.map_or(text, |((at, c), _)| text[..at + c.len_utf8()].trim_end())
}
