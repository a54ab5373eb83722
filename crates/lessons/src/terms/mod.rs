//! Finds where a lesson first uses each term of the glossary.

#[cfg(test)]
mod tests;

use faultline_engine::script::{FixIt, Variation, VariationUse};
use faultline_engine::words::Lang;
use faultline_engine::words::terms::{Mention, TermSpellings};

use crate::Lesson;

/// A lesson's first uses of terms in one language, each with its paragraph.
pub(crate) struct FirstUses(Vec<(String, Mention)>);

impl FirstUses {
    pub(super) fn of(lesson: &Lesson, fix_it: Option<&FixIt>, lang: Lang) -> FirstUses {
        let vocabulary = TermSpellings::of(&lesson.source, lang);
        let (mut uses, mut known) = (Vec::new(), Vec::new());
        // Learners may skip a fix or a paragraph, so its terms are marked again where the story comes to them.
        let mut read = |text: &str, is_optional: bool| {
            let before = known.len();
            for mention in vocabulary.mentions(text) {
                let is_code = text[..mention.bytes.start].matches('`').count() % 2 == 1;
                if !is_code && !known.contains(&mention.term.name.en) {
                    known.push(mention.term.name.en);
                    uses.push((text.to_owned(), mention));
                }
            }
            if is_optional {
                known.truncate(before);
            }
        };
        let task = &lesson.script.task;
        let variations = Variation::of_script(&lesson.source);
        let damage = task.parts.iter().rposition(|part| !part.cured);
        for paragraph in &task.text {
            read(paragraph.say(lang), false);
        }
        for (nth, part) in task.parts.iter().enumerate() {
            for lines in variations
                .iter()
                .filter(|lines| lines.parts_above == nth && lines.usage != VariationUse::Aside)
            {
                [&lines.premise, &lines.text, &lines.nudge, &lines.reason]
                    .into_iter()
                    .for_each(|text| read(text.say(lang), true));
            }
            read(part.slide.say(lang), false);
            for paragraph in part.text.say(lang).lines() {
                read(paragraph, !part.slide.is_empty());
            }
            read(part.exercise.say(lang), false);
            if let Some(fix_it) = fix_it
                && damage == Some(nth)
            {
                read(fix_it.goal.text.say(lang), true);
                for fix in &fix_it.fixes {
                    read(fix.title.say(lang), true);
                    read(fix.because.say(lang), true);
                }
            }
            if let Some(question) = &part.question {
                read(question.premise.say(lang), false);
                read(question.text.say(lang), false);
                for choice in &question.choices {
                    read(choice.text.say(lang), false);
                }
                read(question.reason.say(lang), false);
            }
        }
        FirstUses(uses)
    }

    /// Lists the terms that these paragraphs are the first to use, each once.
    pub(crate) fn within(&self, paragraphs: &[&str]) -> Vec<Mention> {
        let mut found = Vec::<Mention>::new();
        for (paragraph, mention) in &self.0 {
            let is_new = found.iter().all(|other| other.term.name.en != mention.term.name.en);
            if is_new && paragraphs.contains(&paragraph.as_str()) {
                found.push(mention.clone());
            }
        }
        found
    }
}
