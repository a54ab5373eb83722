//! Estimates a lesson's length from its screens, questions, tries, fixes and notes, rounded up to minutes.

use faultline_engine::words::Lang;

use crate::Lesson;

/// The seconds that each thing in a lesson takes.
struct Pace {
    /// Watching the run up to a part's stop.
    part: usize,
    question: usize,
    your_turn: usize,
    /// Trying a goal. Its solution takes the place of a `try`, or of the recap.
    goal: usize,
    fix: usize,
    /// Choosing among the fixes together.
    vote: usize,
    /// The discussion that a speaker's note begins.
    note: usize,
    variation: usize,
}

const ALONE: Pace = Pace {
    part: 10,
    question: 45,
    your_turn: 30,
    goal: 60,
    fix: 40,
    vote: 0,
    note: 0,
    variation: 0,
};
/// A class votes on each question, and discusses the answer. Its trainer knows each move. At a goal, the phones
/// have a minute before the tries are shown.
const IN_CLASS: Pace = Pace {
    part: 20,
    question: 120,
    your_turn: 20,
    goal: 90,
    fix: 60,
    vote: 120,
    note: 90,
    variation: 60,
};
/// The speed of a speaker, and of a reader who thinks along.
const WORDS_A_SECOND: usize = 2;
/// The seconds for a review's own tasks: marking the line, and breaking the system.
const REVIEW: usize = 300;

impl Lesson {
    /// Estimates the minutes that a learner takes alone.
    pub fn minutes(&self) -> usize {
        self.minutes_at(&ALONE)
    }

    /// Estimates the minutes that a class takes, with or without the notes' discussions and variations.
    pub fn minutes_in_class(&self, discusses: bool) -> usize {
        self.minutes_at(&if discusses {
            IN_CLASS
        } else {
            Pace { note: 0, variation: 0, ..IN_CLASS }
        })
    }

    fn minutes_at(&self, pace: &Pace) -> usize {
        // Count lines instead of parsing Fix it: the map needs every lesson's duration, and parsing would delay it.
        let lines = |begin: &str| self.source.matches(begin).count();
        let fixes = lines("\nfix");
        let mut seconds = fixes * pace.fix
            + fixes.min(1) * pace.vote
            + (lines("\nvary") - lines("\nvary[")) * pace.variation;
        // Of the cases that are for particular answers, only one is played.
        let cases = lines("\nvary[").saturating_sub(lines("\nfor ").saturating_sub(1));
        seconds += cases * pace.part + lines("\ntry[goal]") * (pace.goal - pace.your_turn);
        seconds += usize::from(self.is_review()) * REVIEW;
        // The recap.
        seconds += usize::from(self.has_cover() && !self.is_own()) * pace.part;
        for part in &self.script.task.parts {
            // Only the first paragraph counts, as the others are optional.
            let first_paragraph = part.text.say(Lang::En).lines().next().unwrap_or_default();
            seconds += pace.part
                + part.notes.len() * pace.note
                + first_paragraph.split(' ').count() / WORDS_A_SECOND
                + usize::from(part.question.is_some()) * pace.question
                + usize::from(!part.exercise.is_empty()) * pace.your_turn;
        }
        seconds.div_ceil(60).max(1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn questions_tries_notes_and_fixes_take_time() {
        let mut text = "run lock/redis\nsay Look.\n".to_owned();
        let fixes = "goal an_order_is_charged_once\nattack 1\nfix A\nwith set lease 9s\nfix B\nwith set lease 8s";
        let minutes =
            ["", "try Crash it.\n", "note Why?\nvary So.\n", "ask charges\n", fixes].map(|lines| {
                text += lines;
                let lesson = Lesson::new("", text.clone()).unwrap();
                (lesson.minutes(), lesson.minutes_in_class(true))
            });
        assert_eq!(minutes, [(1, 1), (1, 1), (1, 4), (2, 6), (3, 10)]);
    }
}
