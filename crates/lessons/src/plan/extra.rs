//! What a course adds to its lessons, and a trainer can leave out.

use crate::find;

/// The prefix of a left-out item among the lessons of a course's link. Earlier releases skip it as an unknown lesson.
const WITHOUT: &str = "without-";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Extra {
    /// The title slide, at which the phones join.
    Welcome,
    /// The discussions and variations that the speaker's notes suggest.
    Discussions,
    /// The exercise after the lesson with this id.
    Exercise(&'static str),
    /// A break or lunch, by its number from 1, so that it stays out while lessons move or are edited.
    Break(usize),
    OwnSystem,
    /// The task for tomorrow, and the class's results after it.
    Closing,
}

impl Extra {
    /// Returns the words by which a link leaves this item out.
    pub(super) fn in_link(self) -> String {
        match self {
            Extra::Welcome => format!("{WITHOUT}welcome"),
            Extra::Discussions => format!("{WITHOUT}discussions"),
            Extra::Exercise(lesson) => format!("{WITHOUT}exercise-{lesson}"),
            Extra::Break(number) => format!("{WITHOUT}break-{number}"),
            Extra::OwnSystem => format!("{WITHOUT}own-system"),
            Extra::Closing => format!("{WITHOUT}closing"),
        }
    }

    pub(super) fn linked(words: &str) -> Option<Extra> {
        match words.strip_prefix(WITHOUT)?.split_once('-') {
            Some(("exercise", lesson)) => Some(Extra::Exercise(find(lesson)?.id)),
            Some(("break", number)) => number.parse().ok().map(Extra::Break),
            _ => [Extra::Welcome, Extra::Discussions, Extra::OwnSystem, Extra::Closing]
                .into_iter()
                .find(|extra| extra.in_link() == words),
        }
    }
}
