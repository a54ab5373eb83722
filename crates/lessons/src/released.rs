//! The numbers in links, sessions and votes from before parts had names, and the names that they stand for.
//!
//! `released.txt` is frozen: no new lesson, part or choice needs a line there. It has four kinds of line:
//!
//! - `double-spend first-read second-read …` lists a lesson's parts, from 1.
//! - `double-spend/3.1 what-stops-it second-select …` has the question of part 3, and then its choices. `.1` marks
//!   the second question that this part had. The first is gone, so it has no line, and its answers keep their numbers.
//! - `how-raft-works/+ support` has a question that never had a number. With it, the table has all questions from
//!   before bookmarks listed them.
//! - `double-spend#fix mutex version …` lists the fixes, from before ballots named them.
//!
//! `moved.txt` has the parts that other parts have taken in. `double-spend/updates second-read` names the part that
//! tells of that moment now. A third word, such as `how-raft-heals/no-op`, is a better place in another lesson.

use crate::Bookmark;

const TABLE: &str = include_str!("released.txt");
const MOVED: &str = include_str!("moved.txt");

/// The replacement for a part that was removed.
pub struct Moved {
    pub part: &'static str,
    /// A lesson and its part, where a link should lead instead.
    pub elsewhere: Option<(&'static str, &'static str)>,
}

/// Looks up a part that is gone, by its name or its released number.
pub fn moved(lesson: &str, name: &str) -> Option<Moved> {
    let name = name.parse().ok().and_then(|number| part(lesson, number)).unwrap_or(name);
    let key = format!("{lesson}/{name} ");
    let mut words = MOVED.lines().find_map(|line| line.strip_prefix(&key))?.split(' ');
    Some(Moved { part: words.next()?, elsewhere: words.next().and_then(|to| to.split_once('/')) })
}

fn names(key: &str) -> impl Iterator<Item = &'static str> + use<> {
    let line = TABLE.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(' '));
    line.unwrap_or_default().split_whitespace()
}

pub(super) fn part(lesson: &str, number: usize) -> Option<&'static str> {
    names(lesson).nth(number.checked_sub(1)?)
}

/// Lists a lesson's questions as pairs of number and name. A number looks like `3.1` or `+`.
pub(super) fn questions(lesson: &str) -> impl Iterator<Item = (&'static str, &'static str)> {
    TABLE.lines().filter_map(move |line| {
        let mut words = line.strip_prefix(lesson)?.strip_prefix('/')?.split(' ');
        words.next().zip(words.next())
    })
}

/// Lists a lesson's fixes, in the order of a released ballot.
pub fn fixes(lesson: &str) -> Vec<String> {
    names(&format!("{lesson}#fix")).map(str::to_owned).collect()
}

/// Translates the id under which a class's votes were stored, such as `double-spend/3.1`.
pub fn question_id(numbered: &str) -> Option<String> {
    Some(format!("{}/{}", numbered.split_once('/')?.0, names(numbered).next()?))
}

/// Translates a session's part and answers. `first` has the choice, from 0, for the first question that each part
/// had. `revised` has part, revision and choice for later questions.
pub fn bookmark(
    lesson: &str,
    number: usize,
    first: &[Option<usize>],
    revised: &[(usize, usize, usize)],
) -> Bookmark {
    let is_listed = part(lesson, 1).is_some();
    let answer = |(number, revision, choice): (usize, usize, usize)| {
        let question = match revision {
            1.. if is_listed => format!("{number}.{revision}"),
            _ => number.to_string(),
        };
        let mut names = names(&format!("{lesson}/{question}"));
        match names.next() {
            Some(name) => Some((name.to_owned(), names.nth(choice)?.to_owned())),
            None => Some((question, choice.checked_add(1)?.to_string())),
        }
    };
    let first_questions = questions(lesson).filter(|(number, _)| number.parse::<usize>().is_ok());
    let first = (1..).zip(first).filter_map(|(number, choice)| Some((number, 0, (*choice)?)));
    Bookmark {
        part: match part(lesson, number) {
            Some(name) => name.to_owned(),
            None if number == 0 => String::new(),
            None => number.to_string(),
        },
        answers: first.chain(revised.iter().copied()).filter_map(answer).collect(),
        questions: Some(first_questions.map(|(_, name)| name.to_owned()).collect()),
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use faultline_engine::words::Lang;

    use super::*;
    use crate::{Lesson, LessonState, find, with_recipes};

    const LOCK: &str = "the-lock-that-expired";

    fn today() -> LessonState {
        edited(str::to_owned)
    }

    /// Opens the first lesson with its two released computed questions restored, and then `edit` applied to its text.
    fn edited(edit: impl Fn(&str) -> String) -> LessonState {
        let source = (find(LOCK).unwrap().source)
            .replace("\nplay until bank charges\nsay[first-charge]", "ask[believers] believers\njudged when worker-b acquires\nplay until bank charges\nsay[first-charge]")
            .replace("\nplay until quiet\n\ntry[goal]", "ask[cured-balance] balance alice\njudged when bank refuses\nplay until quiet\ntry[goal]");
        LessonState::new(Arc::new(Lesson::new(LOCK, edit(&source)).unwrap())).unwrap()
    }

    /// Opens the first lesson with a new first part, and with one choice moved to the front.
    fn grown() -> LessonState {
        edited(|text| {
            let mut lines: Vec<&str> = text.lines().collect();
            let at = |start: &str| text.lines().position(|line| line.starts_with(start)).unwrap();
            lines[at("choice[always]")..at("choice[never]") + 2].rotate_right(2);
            lines.insert(
                at("say[order]"),
                "say[welcome] Welcome.\nask[ready] Ready?\nchoice[yes] Yes",
            );
            lines.join("\n")
        })
    }

    fn answers(lesson_state: &LessonState) -> Vec<String> {
        let chosen = |(page, choice): (usize, Option<usize>)| {
            Some(lesson_state.asked(page, Lang::En)?.choices.swap_remove(choice?))
        };
        lesson_state.predictions().enumerate().filter_map(chosen).collect()
    }

    #[test]
    fn old_and_new_links_find_their_part_in_a_lesson_that_has_grown() {
        let (today, mut grown) = (today(), grown());
        let name = today.lesson().part_name(today.lesson().released_part(4));
        let number = grown.lesson().released_part(4);
        assert_eq!((name.as_str(), grown.lesson().part_named(&name)), ("expiry", Some(number)));
        grown.turn_to(number);
        assert!(grown.key(Lang::En, false).starts_with("A garbage collection outlasts the lease"));
    }

    #[test]
    fn old_and_new_sessions_keep_their_part_and_answers_in_a_lesson_that_has_grown() {
        let old = bookmark(LOCK, 7, &[None, None, None, Some(3)], &[(6, 1, 1)]);
        let mut today = today();
        today.open_at(&old);
        for saved in [old, today.bookmark()] {
            let mut grown = grown();
            grown.open_at(&saved);
            assert_eq!(grown.text(Lang::En), today.text(Lang::En));
            assert_eq!(answers(&grown), ["worker-a and worker-b", "One right after the check"]);
            assert_eq!(grown.score(), (2, 2));
        }
    }

    #[test]
    fn a_stored_number_that_is_no_longer_offered_stays_a_wrong_answer() {
        let mut lesson_state = today();
        let page = lesson_state.lesson().released_part(7) - 1;
        assert!(!lesson_state.choice_names(page).contains(&"500.00".to_owned()));
        lesson_state.open_at(&bookmark(LOCK, 10, &[], &[(7, 0, 0)]));
        assert_eq!(
            (answers(&lesson_state), lesson_state.score().0),
            (vec!["500.00".to_owned()], 0)
        );
    }

    #[test]
    fn old_and_new_votes_keep_their_question_in_a_lesson_that_has_grown() {
        let old = question_id("the-lock-that-expired/6.1");
        assert_eq!(old.as_deref(), Some("the-lock-that-expired/lease-check"));
        for lesson_state in [today(), grown()] {
            assert_eq!(
                lesson_state.question_id(lesson_state.lesson().part_named("wakes").unwrap()),
                old
            );
        }
    }

    #[test]
    fn a_question_with_another_name_inherits_no_answer() {
        let mut replaced =
            edited(|text| text.replace("ask[believers] believers", "ask[on-record] holder"));
        replaced.open_at(&bookmark(LOCK, 7, &[None, None, None, Some(1), None, Some(1)], &[]));
        assert_eq!(answers(&replaced), [""; 0]);
        assert_eq!(question_id("the-lock-that-expired/6"), None);
    }

    fn answer(question: &str, choice: &str) -> (String, String) {
        (question.to_owned(), choice.to_owned())
    }

    /// Opens a bookmark. Returns the bookmark that would then be saved, and the questions that are marked as new.
    fn visit(mut lesson_state: LessonState, bookmark: &Bookmark) -> (Bookmark, Vec<String>) {
        lesson_state.open_at(bookmark);
        let (next, mut new) = (lesson_state.bookmark(), Vec::new());
        for page in 0..lesson_state.names.len() {
            lesson_state.turn_to(page + 1);
            new.extend(
                lesson_state.asks_new_question().then(|| lesson_state.names[page].question.clone()),
            );
        }
        (next, new)
    }

    #[test]
    fn a_replaced_question_keeps_its_answer_and_is_new_until_it_is_answered() {
        let replaced = || edited(|text| text.replace("ask[believers]", "ask[who-holds]"));
        let answers = vec![answer("believers", "worker-a")];
        let released = Bookmark { answers: answers.clone(), ..Bookmark::default() };
        let (saved_today, _) = visit(today(), &released);
        for bookmark in [released, saved_today] {
            let (second, new) = visit(replaced(), &bookmark);
            assert_eq!(second.answers, answers);
            assert!(
                new.contains(&"who-holds".to_owned()) && !new.contains(&"lease-check".to_owned())
            );
            let (mut third, still_new) = visit(replaced(), &second);
            assert_eq!((&third.answers, &still_new), (&answers, &new));
            third.answers.push(answer("who-holds", "nobody"));
            assert!(!visit(replaced(), &third).1.contains(&"who-holds".to_owned()));
        }
    }

    #[test]
    fn a_question_is_new_if_the_choice_of_its_answer_is_gone() {
        let answers = vec![answer("lease-check", "never")];
        let bookmark = Bookmark { answers: answers.clone(), ..Bookmark::default() };
        let reworded = edited(|text| {
            text.replace("choice[never]", "choice[not-once]").replace("for never", "for not-once")
        });
        let (next, new) = visit(reworded, &bookmark);
        assert_eq!((next.answers, new.contains(&"lease-check".to_owned())), (answers, true));
    }

    /// A question may be removed. A remaining question must keep its choices, or stored answers would no longer count.
    #[test]
    fn everything_has_a_name_and_no_released_part_or_choice_has_lost_its_own() {
        for lesson in with_recipes() {
            let (id, mut lesson_state) = (lesson.id, LessonState::new(Arc::clone(lesson)).unwrap());
            for name in names(id) {
                assert!(lesson.part_named(name).is_some(), "{id} has lost its part {name}");
            }
            for page in 0..lesson_state.names.len() {
                let named = &lesson_state.names[page];
                let choices = lesson_state.choice_names(page);
                let question = (!choices.is_empty()).then_some(&named.question);
                for name in choices.iter().chain(question).chain([&named.part]) {
                    assert!(name.parse::<usize>().is_err(), "{id}: {named:?} lacks a name");
                }
                let keys = TABLE.lines().filter_map(|line| line.split(' ').next());
                let mut keys = keys.filter(|key| key.starts_with(id));
                let released =
                    keys.find(|key| question_id(key) == lesson_state.question_id(page + 1));
                for name in released.into_iter().flat_map(names).skip(1) {
                    let answer = (lesson_state.names[page].question.clone(), name.to_owned());
                    lesson_state.open_at(&Bookmark {
                        answers: vec![answer.clone()],
                        ..Bookmark::default()
                    });
                    assert!(!lesson_state.has_retired_answers(), "{id} has lost {answer:?}");
                }
            }
        }
    }
}
