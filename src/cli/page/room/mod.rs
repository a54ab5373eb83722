//! A class that votes: what its trainer shows, and what its phones have chosen. The caller passes in the time.
//!
//! The room knows nothing of lessons. The trainer's page always sends everything that phones show, so a repeated
//! message does no harm. Phones get the right answer only after the run has revealed it.

mod merge;

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::ballot::Ballot;
use super::exercise::{DeviceProgress, Gradebook};
use crate::class::screen::{Bilingual, ClassReport, Phase, Shown, VoteCounts};

/// The maximum number of phones. It exceeds any real class, and limits a client that invents device ids.
pub(super) const MOST_PHONES: usize = 500;
/// The time without a request after which a phone counts as gone; its vote stays. A phone polls at least every 20 s.
const HERE: Duration = Duration::from_secs(45);

/// A phone's view of [`Shown`], without what only the trainer may know.
#[derive(Debug, Serialize)]
pub(super) struct PhoneView<'r> {
    /// See [`Shown::round`].
    round: u32,
    question: &'r str,
    phase: Phase,
    link: &'r str,
    course: &'r str,
    title: &'r Bilingual,
    text: &'r Bilingual,
    asks: &'r Bilingual,
    choices: &'r [Bilingual],
    truth: &'r [usize],
    why: &'r Bilingual,
    #[serde(rename = "drill")]
    exercise: Option<DeviceProgress<'r>>,
    /// What this phone has chosen.
    mine: Option<usize>,
    /// The number of this phone's right answers, and of all its answers.
    score: [usize; 2],
    /// The votes for each choice. `None` until voting is over, so that nobody follows the majority.
    counts: Option<Vec<u32>>,
}

#[derive(Debug, Default, Serialize, Deserialize)]
struct Phone {
    /// The time of the phone's last request, measured from the server's start.
    #[serde(skip)]
    asked: Option<Duration>,
    /// The vote on the shown question, in a file without ballots. Only [`Room::migrate`] reads it.
    #[serde(rename = "choice", default, skip_serializing)]
    choice: Option<usize>,
    /// Whether the phone's last answer in this class was right, by question.
    #[serde(rename = "answers")]
    answers: HashMap<String, bool>,
}

impl Phone {
    fn is_here(&self, now: Duration) -> bool {
        self.asked.is_some_and(|asked| now.saturating_sub(asked) < HERE)
    }
}

#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Room {
    #[serde(rename = "shown")]
    shown: Shown,
    /// The number of screens that were shown.
    #[serde(rename = "version")]
    pub(super) version: u64,
    #[serde(rename = "phones")]
    phones: HashMap<String, Phone>,
    /// The current class's votes, by [`Shown::question`].
    #[serde(rename = "ballots", default)]
    ballots: BTreeMap<String, Ballot>,
    #[serde(rename = "drills")]
    exercises: Gradebook,
    /// The number of changes to what is saved, since the server started.
    #[serde(skip)]
    pub(super) changes: u64,
}

impl Room {
    /// Makes the ballots of a file from release 0.2.1 or earlier. It has each phone's score, but only its last vote.
    pub(super) fn migrate(&mut self) {
        if self.shown.lead.is_some() {
            return;
        }
        for (device, phone) in &mut self.phones {
            if let Some(choice) = phone.choice.take() {
                self.ballots.entry(self.shown.question.clone()).or_default().vote(device, choice);
            }
        }
        for question in self.phones.values().flat_map(|phone| phone.answers.keys()) {
            self.ballots.entry(question.clone()).or_default().is_answered = true;
        }
    }

    /// Tells whether the course's closing slide is shown.
    pub(super) fn has_ended(&self) -> bool {
        self.shown.ends
    }

    pub(super) fn exercises_mut(&mut self) -> &mut Gradebook {
        self.changes += 1;
        &mut self.exercises
    }

    /// Stores what the trainer shows. Returns `false` if nothing has changed, or another browser has taken the lead.
    pub(super) fn show(&mut self, mut shown: Shown) -> bool {
        // Lessons mark code with backticks, and phones show plain text.
        let texts = [&mut shown.title, &mut shown.text, &mut shown.asks, &mut shown.why];
        for Bilingual { en, zh } in texts.into_iter().chain(&mut shown.choices) {
            [en, zh].into_iter().for_each(|text| text.retain(|letter| letter != '`'));
        }
        if shown == self.shown || shown.rank() < self.shown.rank() {
            return false;
        }
        if self.shown.lead.is_some() && shown.round != self.shown.round {
            self.ballots.clear();
            self.phones.values_mut().for_each(|phone| phone.answers.clear());
            self.exercises = Gradebook::default();
        }
        if !shown.question.is_empty() {
            let ballot = self.ballots.entry(shown.question.clone()).or_default();
            ballot.follow(&shown);
            let question = ballot.question().unwrap_or(&shown.question);
            for (device, phone) in &mut self.phones {
                if !shown.truth.is_empty()
                    && let Some(choice) = ballot.choice_of(device)
                {
                    phone.answers.insert(question.to_owned(), shown.truth.contains(&choice));
                }
            }
        }
        self.exercises.follow(&shown);
        self.shown = shown;
        self.version += 1;
        self.changes += 1;
        true
    }

    /// Marks a phone as present, and returns it. Returns `None` for a new phone if the room is closed or full.
    fn phone(&mut self, device: &str, now: Duration) -> Option<&mut Phone> {
        if !self.phones.contains_key(device) {
            if self.shown.closed || !self.make_room(now) {
                return None;
            }
            self.changes += 1;
        }
        let phone = self.phones.entry(device.to_owned()).or_default();
        phone.asked = Some(now);
        Some(phone)
    }

    /// Evicts an absent phone if the room is full, preferring a phone without a vote. Its votes stay.
    /// Returns `false` if the room stays full.
    fn make_room(&mut self, now: Duration) -> bool {
        if self.phones.len() < MOST_PHONES {
            return true;
        }
        let gone = self.phones.iter().filter(|(_, phone)| !phone.is_here(now));
        let first =
            gone.min_by_key(|(device, phone)| (self.choice_of(device).is_some(), phone.asked));
        let Some(device) = first.map(|(device, _)| device.clone()) else { return false };
        self.phones.remove(&device).is_some()
    }

    /// Records a phone's vote, replacing its earlier vote.
    /// Returns `false` if the question is not open, the choice does not exist, or the phone is not admitted.
    pub(super) fn vote(
        &mut self,
        device: &str,
        question: &str,
        choice: usize,
        now: Duration,
    ) -> bool {
        let Shown { question: asked, choices, .. } = &self.shown;
        let is_open = self.phase() == Phase::Open && asked == question && choice < choices.len();
        let is_counted = self.phone(device, now).is_some()
            && is_open
            && self.ballots.entry(question.into()).or_default().vote(device, choice);
        self.changes += u64::from(is_counted);
        is_counted
    }

    /// Marks a phone as present, and returns its view. Returns `None` for a new phone if the room is closed or full.
    pub(super) fn see(&mut self, device: &str, now: Duration) -> Option<PhoneView<'_>> {
        let answers = &self.phone(device, now)?.answers;
        let score = [answers.values().filter(|is_right| **is_right).count(), answers.len()];
        let Shown { question, link, course, title, text, asks, choices, truth, why, .. } =
            &self.shown;
        let counts = matches!(self.phase(), Phase::Counted | Phase::Answered).then(|| {
            self.ballot().and_then(Ballot::row).map_or_else(|| self.votes(), |row| row.votes)
        });
        Some(PhoneView {
            round: self.shown.round,
            question,
            phase: self.phase(),
            link,
            course,
            title,
            text,
            asks,
            choices,
            truth,
            why,
            exercise: self.exercises.progress(device, &self.shown),
            mine: self.choice_of(device),
            score,
            counts,
        })
    }

    fn ballot(&self) -> Option<&Ballot> {
        self.ballots.get(&self.shown.question)
    }

    fn choice_of(&self, device: &str) -> Option<usize> {
        self.ballot()?.choice_of(device)
    }

    fn is_answered(&self) -> bool {
        self.ballot().is_some_and(|ballot| ballot.is_answered)
    }

    /// Returns the phones' phase. Going back to a question that was answered does not open it again.
    fn phase(&self) -> Phase {
        match self.shown.phase {
            Phase::Open if self.is_answered() => Phase::Counted,
            phase => phase,
        }
    }

    fn votes(&self) -> Vec<u32> {
        let choices = 0..self.shown.choices.len();
        choices.map(|choice| self.ballot().map_or(0, |ballot| ballot.count(choice))).collect()
    }

    pub(super) fn count(&self, now: Duration) -> VoteCounts {
        let phones = self.phones.values().filter(|phone| phone.is_here(now)).count() as u32;
        VoteCounts { phones, counts: self.votes(), is_answered: self.is_answered() }
    }

    /// Returns the room's part of the report to the trainer's browsers.
    pub(super) fn report(&self, now: Duration) -> ClassReport {
        let votes = self.ballots.values().filter_map(Ballot::row);
        ClassReport {
            shown: self.shown.clone(),
            counted: self.count(now),
            rows: votes.chain(self.exercises.rows(self.shown.round)).collect(),
            standing: self.exercises.standing(),
            ..ClassReport::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::class::results::{Hands, Tally};

    const NOW: Duration = Duration::ZERO;

    fn shown(question: &str, phase: Phase) -> Shown {
        let choices = vec![Bilingual::default(); 3];
        Shown { question: question.to_owned(), phase, choices, ..Shown::default() }
    }

    #[test]
    fn a_phone_sees_code_without_its_backticks() {
        let mut room = Room::default();
        room.show(Shown { text: Bilingual::of(|_| "Send `DEL`.".into()), ..Shown::default() });
        assert_eq!(room.see("a", NOW).unwrap().text.zh, "Send DEL.");
    }

    #[test]
    fn a_phone_learns_what_others_say_when_voting_is_over_and_the_answer_after_the_run() {
        let mut room = Room::default();
        room.show(shown("one", Phase::Open));
        assert!(room.vote("a", "one", 2, NOW) && !room.vote("b", "another", 2, NOW));
        assert!(!room.vote("b", "one", 3, NOW), "there is no such choice");
        let seen = room.see("a", NOW).unwrap();
        assert_eq!((seen.mine, seen.counts), (Some(2), None));
        let (counted, hands) =
            (shown("one", Phase::Counted), Hands { counts: vec![5], revision: 1 });
        let tally = Some(Tally { choices: counted.choices.clone(), hands, ..Tally::default() });
        room.show(Shown { tally, ..counted });
        assert!(!room.vote("b", "one", 0, NOW), "it is closed");
        assert_eq!(room.see("b", NOW).unwrap().counts, Some(vec![5, 0, 1]));
        room.show(shown("two", Phase::Open));
        assert_eq!(room.see("a", NOW).unwrap().mine, None);
    }

    #[test]
    fn who_sleeps_is_not_here_and_has_voted() {
        let mut room = Room::default();
        room.show(shown("one", Phase::Open));
        room.vote("a", "one", 0, NOW);
        let later = HERE + Duration::from_secs(1);
        room.see("b", later);
        let counted = room.count(later);
        assert_eq!((counted.phones, counted.counts), (1, vec![1, 0, 0]));
    }

    #[test]
    fn made_up_phones_come_to_an_end() {
        let mut room = Room::default();
        room.show(shown("one", Phase::Open));
        let votes = (0..2 * MOST_PHONES).filter(|nth| room.vote(&nth.to_string(), "one", 0, NOW));
        assert_eq!(votes.count(), MOST_PHONES);
        assert!(room.see("one more", NOW).is_none() && room.see("0", NOW).is_some());
    }

    #[test]
    fn phones_that_have_left_make_room_and_those_with_a_vote_last() {
        let mut room = Room::default();
        room.show(shown("one", Phase::Open));
        room.vote("voter", "one", 0, NOW);
        (1..MOST_PHONES).for_each(|nth| _ = room.see(&format!("old {nth}"), HERE));
        let later = 3 * HERE;
        assert!((1..MOST_PHONES).all(|nth| room.see(&format!("new {nth}"), later).is_some()));
        assert_eq!(room.count(later).counts, [1, 0, 0]);
        assert!(room.see("the last", later).is_some() && room.see("too many", later).is_none());
        assert_eq!(room.count(later).phones as usize, MOST_PHONES);
        assert_eq!(room.count(later).counts, [1, 0, 0], "a vote outlasts its phone");
    }

    #[test]
    fn who_is_here_stays_when_no_new_phones_are_let_in() {
        let mut room = Room::default();
        room.show(shown("one", Phase::Open));
        room.see("a", NOW);
        room.show(Shown { closed: true, ..shown("one", Phase::Open) });
        assert!(!room.vote("b", "one", 0, NOW) && room.see("b", NOW).is_none());
        assert!(room.vote("a", "one", 0, NOW) && room.report(NOW).shown.closed);
    }

    proptest! {
        /// Each phone's last choice while voting was open counts, in any sequence of voting, closing and reopening.
        #[test]
        fn the_last_choice_counts(acts in prop::collection::vec((0..5usize, 0..4usize, any::<bool>()), 0..60)) {
            let mut room = Room::default();
            let (mut is_open, mut last) = (true, [None; 5]);
            room.show(shown("one", Phase::Open));
            for (phone, choice, votes) in acts {
                if votes {
                    let counts = room.vote(&phone.to_string(), "one", choice, NOW);
                    prop_assert_eq!(counts, is_open && choice < 3);
                    if counts {
                        last[phone] = Some(choice);
                    }
                } else {
                    is_open = !is_open;
                    room.show(shown("one", if is_open { Phase::Open } else { Phase::Counted }));
                }
            }
            let sum = |choice| last.iter().filter(|one| **one == Some(choice)).count() as u32;
            prop_assert_eq!(room.count(NOW).counts, vec![sum(0), sum(1), sum(2)]);
        }
    }
}
