//! Merges a backup of a room into the room that a restarted server has read from its file.
//!
//! Either may be the newer one, and each of the trainer's browsers sends its own backup. So a merge only adds, and
//! repeating it changes nothing. The exception is a question that the backup has as answered: later votes do not count.

use std::mem;

use super::{MOST_PHONES, Room};

impl Room {
    /// Adds what `backup` has and this room lacks.
    pub(in crate::cli::page) fn merge(&mut self, mut backup: Room) {
        let is_same_round = backup.shown.round == self.shown.round;
        if is_same_round {
            self.drop_votes_after_answers_in(&backup);
        }
        for (device, phone) in &mut backup.phones {
            phone.asked = self.phones.get(device).and_then(|own| own.asked);
        }
        let changes = self.changes + 1;
        let is_later = (backup.shown.rank(), backup.version) >= (self.shown.rank(), self.version);
        let earlier = if is_later { mem::replace(self, backup) } else { backup };
        self.changes = changes;

        for (device, mut phone) in earlier.phones {
            if !is_same_round {
                phone.answers.clear();
            }
            let is_admitted = !self.shown.closed && self.phones.len() < MOST_PHONES;
            match self.phones.get_mut(&device) {
                Some(later) => {
                    let answers = mem::replace(&mut later.answers, phone.answers);
                    later.answers.extend(answers);
                }
                None if is_admitted => _ = self.phones.insert(device, phone),
                None => {}
            }
        }
        if is_same_round {
            for (question, ballot) in earlier.ballots {
                self.ballots.entry(question).or_default().merge(ballot);
            }
            self.exercises.merge(earlier.exercises);
            self.exercises.follow(&self.shown);
        }
    }

    /// Forgets this room's votes and scores on each question that `backup` has closed with other votes.
    fn drop_votes_after_answers_in(&mut self, backup: &Room) {
        for (question, closed) in backup.ballots.iter().filter(|(_, ballot)| ballot.is_answered) {
            if let Some(own) = self.ballots.get_mut(question)
                && !own.has_votes_of(closed)
            {
                own.forget_votes();
                let question = closed.question().unwrap_or(question);
                self.phones.values_mut().for_each(|phone| _ = phone.answers.remove(question));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use proptest::prelude::*;
    use serde_json::{Value, json};

    use super::*;
    use crate::class::exercise::Work;
    use crate::class::screen::{Bilingual, Phase, Shown};

    const NOW: Duration = Duration::ZERO;
    const EXERCISES: [&str; 2] = ["review-locks/break", "review-locks/fix"];

    fn asking(question: &str) -> Shown {
        let choices = vec![Bilingual::default(); 2];
        Shown { question: question.into(), phase: Phase::Open, choices, ..Shown::default() }
    }

    /// Shows that the second choice is right.
    fn answering(question: &str) -> Shown {
        Shown { phase: Phase::Answered, truth: vec![1], ..asking(question) }
    }

    fn copy(room: &Room) -> Room {
        serde_json::from_value(json!(room)).unwrap()
    }

    fn score(room: &mut Room, device: &str) -> Value {
        json!(room.see(device, NOW))["score"].take()
    }

    #[test]
    fn a_late_backup_takes_back_the_votes_that_were_cast_after_the_answer() {
        let mut class = Room::default();
        class.show(asking("one"));
        let mut restarted = copy(&class);
        class.vote("wrong", "one", 0, NOW);
        class.show(answering("one"));

        // A browser without the backup leads, and the file still has the question open.
        assert!(restarted.vote("wrong", "one", 1, NOW) && restarted.vote("late", "one", 1, NOW));
        restarted.show(answering("one"));
        restarted.show(asking("two"));
        restarted.vote("late", "two", 0, NOW);

        restarted.merge(class);
        assert_eq!(score(&mut restarted, "wrong"), json!([0, 1]));
        assert_eq!(score(&mut restarted, "late"), json!([0, 0]));
        assert_eq!(restarted.count(NOW).counts, [1, 0], "the second question keeps its vote");
        restarted.show(asking("one"));
        assert!(!restarted.vote("wrong", "one", 1, NOW));
        assert_eq!(restarted.count(NOW).counts, [1, 0]);
    }

    #[test]
    fn a_phone_that_slips_into_a_closed_class_during_a_restart_is_out_again() {
        let mut class = Room::default();
        class.see("student", NOW);
        let mut restarted = copy(&class);
        class.show(Shown { closed: true, ..asking("one") });
        restarted.see("stranger", NOW);
        restarted.see("student", NOW);

        restarted.merge(copy(&class));
        assert_eq!(restarted.count(NOW).phones, 1);
        assert!(!restarted.vote("stranger", "one", 0, NOW));
    }

    proptest! {
        /// The file and two backups are from any three moments of a class, one of which is its last.
        #[test]
        fn a_file_and_backups_in_any_order_give_the_class_as_it_was(
            acts in prop::collection::vec((0..9, 0..3usize, 0..2usize), 1..50),
            moments in any::<[prop::sample::Index; 2]>(),
            place_of_last in 0..3usize,
        ) {
            let (mut class, mut history) = (Room::default(), Vec::new());
            for (act, nth, choice) in acts {
                let (name, shown) = (nth.to_string(), class.shown.clone());
                let exercise = EXERCISES[choice].to_owned();
                match act {
                    0 => class.show(asking(&name)),
                    1 => class.show(answering(&name)),
                    2 => class.show(Shown { exercise, ..Shown::default() }),
                    3 => {
                        let work = Work { exercise, hints: nth, ..Work::default() };
                        class.exercises_mut().begin(&work, &name).is_some()
                    }
                    _ => class.vote(&name, &shown.question, choice, NOW),
                };
                history.push(copy(&class));
            }
            let mut copies = Vec::from(moments.map(|moment| copy(moment.get(&history))));
            copies.insert(place_of_last, copy(&class));
            let mut restarted = copies.remove(0);
            for backup in copies.iter().chain(&copies) {
                restarted.merge(copy(backup));
            }
            prop_assert_eq!(json!(restarted), json!(class));
        }
    }
}
