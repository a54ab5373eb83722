//! The pane that a part shows: a few lines of code, or the timeline. The script's `show` line overrides the default.

use std::ops::RangeInclusive;

use faultline_engine::script::Show;
use faultline_kernel::NodeId;

use super::{Interlude, LessonState};
use crate::ReviewTask;

impl LessonState {
    /// Returns what the screen needs beside its sentence.
    pub fn show(&self) -> Show {
        match self.interlude() {
            Some(Interlude::Goal) if self.asks_for_order() => return Show::Code(String::new()),
            Some(Interlude::Case(_) | Interlude::Goal | Interlude::Window) => return Show::Stage,
            Some(Interlude::Win | Interlude::Solution | Interlude::Recap) => {
                return Show::Timeline;
            }
            None => {}
        }
        if self.prologue || self.is_at_fix || self.own_try.is_some() && !self.is_scheduling() {
            return Show::Stage;
        }
        let lines = Show::Code(String::new());
        match self.written_show(self.at).cloned() {
            // A question and a task are about the stage.
            Some(Show::Timeline | Show::History | Show::Alike(_) | Show::Why | Show::Text)
                if self.is_at_question =>
            {
                Show::Stage
            }
            // The learner must see where to place a fault, so the other machines are hidden only at the question.
            Some(Show::Only(_)) if !self.is_at_question && self.after_faults().is_some() => {
                Show::Stage
            }
            Some(written) => written,
            None if self.alike_to().is_some() => Show::Stage,
            None if self.review_task() == Some(ReviewTask::Break) => lines,
            None if self.is_at_question && self.asks_apart() => Show::Stage,
            None if self.is_damage() || self.begins_cure() || self.is_cured_at_end() => lines,
            // Where statements interleave, their order is what the learner has to see.
            None if self.timeline().world().interleaves() => lines,
            None => Show::Stage,
        }
    }

    fn written_show(&self, page: usize) -> Option<&Show> {
        self.shows.get(self.pages[page].part?)?.as_ref()
    }

    /// Tells whether the timeline takes the stage's place.
    pub fn calls_timeline(&self) -> bool {
        matches!(self.show(), Show::Timeline | Show::Why) || self.is_at_figure()
    }

    /// Tells whether the screen is a slide of plain text.
    pub fn shows_text(&self) -> bool {
        self.lesson.is_text() || self.show() == Show::Text
    }

    /// Tells whether the author of an own lesson has chosen this part's picture. It then gives way to nothing else.
    pub fn has_chosen_picture(&self) -> bool {
        self.lesson.is_own() && self.written_show(self.at).is_some()
    }

    /// Tells whether this is the last screen of a built-in introduction, which shows its last run whole. One that is about
    /// given logs keeps those in sight instead.
    pub fn is_at_figure(&self) -> bool {
        self.lesson.is_introduction()
            && !self.lesson.is_own()
            && self.ends()
            && self.own_try.is_none()
            && self.timeline().setup().settings.logs().is_empty()
    }

    /// Tells whether the history's bars take the stage's place. They wait until the part's steps have been played.
    pub fn calls_history(&self) -> bool {
        self.show() == Show::History && self.arrived()
    }

    /// Returns the machine from whose viewpoint the learner answers, while the other machines are hidden.
    pub fn viewpoint(&self) -> Option<NodeId> {
        let Show::Only(name) = self.show() else { return None };
        self.node_named(&name).filter(|_| self.is_on_its_way() && self.position() <= self.target())
    }

    /// Returns the machine whose inputs are listed beside the stage. They are there for the whole of a `show only`
    /// part, so that no machine moves when its question comes.
    pub fn seen_as(&self) -> Option<NodeId> {
        match self.written_show(self.at)? {
            Show::Only(name) if !self.prologue && !self.is_at_fix && self.interlude.is_none() => {
                self.node_named(name)
            }
            _ => None,
        }
    }

    /// Returns the machine whose look-alike runs take the stage's place: by `show alike`, or on the screen that answers
    /// the question of a `show only` part.
    pub fn alike_to(&self) -> Option<NodeId> {
        if self.prologue || self.is_at_fix || self.is_at_question || self.own_try.is_some() {
            return None;
        }
        let written = if self.interlude.is_none() { self.written_show(self.at) } else { None };
        let before = self
            .at
            .checked_sub(1)
            .filter(|page| self.part(*page).is_some_and(|part| part.question.is_some()));
        match (written, before.and_then(|page| self.written_show(page))) {
            (Some(Show::Alike(name)), _) => self.node_named(name),
            (None, Some(Show::Only(name))) if self.is_at_answer() => self.node_named(name),
            _ => None,
        }
    }

    fn node_named(&self, name: &str) -> Option<NodeId> {
        let node = self.timeline().world().names().iter().position(|known| known == name)?;
        Some(NodeId(node as u8))
    }

    /// Tells whether this is the last part about the mistake, which names the line to blame.
    fn is_damage(&self) -> bool {
        self.at == self.climax() && !self.lesson.is_introduction()
    }

    fn begins_cure(&self) -> bool {
        self.begins_a_run() && !self.lesson.is_introduction()
    }

    /// Returns the steps that the part describes, or `None` if the screen is about the whole system or the whole run.
    pub fn narrated_steps(&self) -> Option<RangeInclusive<usize>> {
        let is_whole = self.prologue || self.at == 0 || self.begins_a_run() || self.ends();
        let is_whole = is_whole || self.is_holding || self.interlude.is_some();
        let is_scripted = self.shown_tryout().is_none() && self.review_task().is_none();
        let is_own_run = self.shown_run() == self.narrated_run() && self.is_on_its_way();
        (!is_whole && is_scripted && is_own_run)
            .then(|| (self.target() + 1).saturating_sub(self.steps())..=self.target())
    }
}

#[cfg(test)]
mod tests {
    use faultline_tiers::sweep;

    use super::*;
    use crate::listings::Listings;
    use crate::mistakes::line_to_blame;
    use crate::{with_cures, with_recipes};

    fn lesson_state_at(lesson_state: &mut LessonState, number: usize) -> &LessonState {
        lesson_state.turn_to(number);
        lesson_state.arrive();
        lesson_state
    }

    #[test]
    fn every_lesson_with_damage_shows_the_line_to_blame_and_the_whole_timeline() {
        let mut lacking = Vec::new();
        for lesson in sweep(with_cures()) {
            let mut lesson_state = LessonState::new(lesson.clone()).unwrap();
            let setup = &lesson.script.setup;
            let has_culprit = line_to_blame(lesson.id, setup, &Listings::of(setup)).is_some();
            let (mut blames, mut has_timeline) = (false, false);
            for number in 1..=lesson_state.count() {
                let part = lesson_state_at(&mut lesson_state, number);
                blames |= part.show() == Show::Code(String::new()) && part.shows_its_damage();
                lesson_state.open_named_screen("/recap");
                has_timeline |= lesson_state.calls_timeline() && lesson_state.shows_its_damage();
            }
            if !(has_culprit && blames && has_timeline) {
                lacking.push((lesson.id, has_culprit, blames, has_timeline));
            }
        }
        assert!(lacking.is_empty(), "{lacking:?}");
    }

    #[test]
    fn the_line_that_a_script_names_is_in_its_listing() {
        let mut named = 0;
        for lesson in with_recipes().filter(|lesson| lesson.source.contains("\nshow code ")) {
            let mut lesson_state = LessonState::new(lesson.clone()).unwrap();
            for number in 1..=lesson_state.count() {
                let part = lesson_state_at(&mut lesson_state, number);
                if let Show::Code(text) = part.show()
                    && !text.is_empty()
                {
                    named += 1;
                    let line = Listings::of(part.timeline().setup()).line_with(&text);
                    assert!(line.is_some(), "{}: {text}", lesson.id);
                }
            }
        }
        assert!(named >= 2);
    }
}
