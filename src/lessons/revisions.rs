//! The questions that have replaced released ones. Answers and votes are stored by part, and count only for the
//! revision of the question that they were given to.

use super::{Lecture, Lesson};

/// A lesson and a part, from 1, for each replacement. Lines are only ever added.
const REPLACED: &[(&str, usize)] = &[
    ("the-event-nobody-published", 2),
    ("the-event-that-came-late", 3),
    ("the-lock-that-expired", 6),
    ("whose-lock-did-you-delete", 3),
    ("two-rows-opposite-order", 3),
    ("double-spend", 3),
    ("the-sum-that-was-checked-twice", 2),
    ("a-stricter-level-a-new-overdraft", 3),
    ("shipped-twice", 3),
    ("the-status-that-went-back", 2),
    ("paid-and-cancelled", 1),
    ("paid-and-cancelled", 2),
    ("the-task-that-died-with-its-worker", 1),
    ("the-task-that-died-with-its-worker", 2),
    ("slow-is-not-dead", 2),
    ("one-transaction", 2),
    ("an-hour-ahead", 3),
    ("in-doubt-for-ever", 2),
    ("declined-because-of-a-crash", 2),
    ("the-forgotten-promise", 1),
    ("bob-has-spent-it", 3),
    ("the-try-that-came-late", 3),
    ("three-phases-and-a-partition", 3),
    ("the-backup-took-over-too-soon", 2),
    ("the-balance-from-yesterday", 2),
    ("two-accounts-one-limit", 2),
    ("the-balance-that-came-back", 2),
    ("the-lock-that-was-taken-twice", 4),
    ("the-row-that-stayed", 2),
    ("the-row-that-stayed", 4),
    ("each-has-what-the-other-wants", 3),
    ("each-has-what-the-other-wants", 4),
    ("one-crash-blocks-everybody", 2),
    ("one-crash-blocks-everybody", 4),
    ("the-clock-that-jumped", 3),
    ("a-majority-asleep", 3),
    ("nobody-waits", 2),
    ("two-proposers-no-progress", 1),
    ("the-hole-in-the-ledger", 2),
    ("two-leaders-in-one-term", 1),
    ("two-leaders-in-one-term", 2),
    ("committed-almost", 4),
    ("where-was-i", 3),
    ("the-undo-that-undid-nothing", 4),
    ("the-stampede", 2),
    ("one-node-more", 2),
    ("the-herd", 4),
];

impl Lesson {
    /// Counts how often the question of a part, from 1, was replaced.
    pub(crate) fn revision(&self, part: usize) -> usize {
        REPLACED.iter().filter(|replaced| **replaced == (self.id, part)).count()
    }
}

/// The answer to a question that has replaced another: part, revision and choice.
pub(crate) type RevisedAnswer = (usize, usize, usize);

impl Lecture {
    /// Returns the answers to be saved: that to each part's first question, and those to later revisions.
    pub(crate) fn saved_answers(&self) -> (Vec<Option<usize>>, Vec<RevisedAnswer>) {
        let (mut first, mut revised) = (Vec::new(), Vec::new());
        for (part, page) in (1..).zip(&self.pages) {
            let revision = self.lesson().revision(part);
            if revision == 0 {
                first.push(page.predicted);
            } else {
                first.push(page.outdated);
                revised.extend(page.predicted.map(|choice| (part, revision, choice)));
            }
        }
        (first, revised)
    }

    /// Takes back what [`Lecture::saved_answers`] has returned, in this release or another. It turns pages.
    pub(crate) fn restore_answers(&mut self, first: &[Option<usize>], revised: &[RevisedAnswer]) {
        let first = (1..).zip(first).filter_map(|(part, choice)| Some((part, 0, (*choice)?)));
        for (part, revision, choice) in first.chain(revised.iter().copied()) {
            if part == 0 || !self.turn_to(part) {
                continue;
            }
            if revision == self.lesson().revision(part) {
                self.predict(choice);
            } else if revision == 0 {
                self.pages[self.at].outdated = Some(choice);
            }
        }
    }
}
