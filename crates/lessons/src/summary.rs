//! What people take home from a lesson.

use faultline_engine::words::Lang;

use crate::Lesson;
use crate::state::slide;

/// A lesson in three texts. Any of them may be empty.
pub struct Summary {
    pub cause: String,
    pub cure: String,
    pub advice: String,
}

impl Lesson {
    /// Returns the projector's sentence for the last part.
    pub fn advice(&self, lang: Lang) -> &str {
        self.script.task.parts.last().map_or("", |part| slide(part, lang))
    }

    /// Summarises the lesson: the slides of the mistake and of the cure, one per line, and the last part in full.
    pub fn summary(&self, lang: Lang) -> Summary {
        let (last, parts) = self.script.task.parts.split_last().unzip();
        let summarise = |cured| {
            let parts = parts.into_iter().flatten().filter(move |it| it.cured == cured);
            parts.map(|it| slide(it, lang)).collect::<Vec<_>>().join("\n")
        };
        Summary {
            cause: summarise(false),
            cure: summarise(true),
            advice: last.map_or("", |it| it.text.say(lang)).to_owned(),
        }
    }
}
