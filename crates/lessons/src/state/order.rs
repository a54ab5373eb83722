//! The order in which a question's choices are offered.
//! The shuffle is seeded with the question's name, so the order is the same on every screen and in both languages.

use faultline_kernel::{Fingerprint, sorted};

use super::LessonState;
use crate::choices::Choice;

impl LessonState {
    /// Lists a page's choices in the offered order, as indices into the written or computed choices.
    ///
    /// Numbers stay sorted, ascending or descending. A user's own lesson is not shuffled: its
    /// choices may refer to each other, and its stored answers may be positions.
    pub(crate) fn order(&self, page: usize) -> Vec<usize> {
        let Some(question) = self.part(page).and_then(|part| part.question.as_ref()) else {
            return Vec::new();
        };
        let (count, are_numbers) = match &self.pages[page].answer {
            Some(answer) => (answer.choices.len(), !matches!(answer.choices[0], Choice::Nodes(_))),
            None => {
                let mut texts = question.choices.iter().map(|choice| &choice.text.own);
                (
                    texts.len(),
                    texts.all(|text| text.trim_start_matches('-').starts_with(char::is_numeric)),
                )
            }
        };
        let mut order: Vec<usize> = (0..count).collect();
        if self.lesson.is_own() {
            return order;
        }
        let id = self.vote_id(&self.names[page].question);
        let lot = |place: usize| Fingerprint::of(&(&id, place));
        if !are_numbers {
            sorted::sort_by_key(&mut order, |place| lot(*place));
        } else if lot(0) > lot(1) {
            order.reverse();
        }
        order
    }

    /// Tells whether a choice is right. `choice` is its index before shuffling.
    pub(crate) fn is_right(&self, page: usize, choice: usize) -> bool {
        let question = self.part(page).and_then(|part| part.question.as_ref());
        match &self.pages[page].answer {
            Some(answer) => answer.truth == choice,
            None => question.is_some_and(|question| question.choices[choice].is_right),
        }
    }

    /// Puts the texts or names of a page's choices into the offered order.
    pub(crate) fn mixed(&self, page: usize, choices: Vec<String>) -> Vec<String> {
        self.order(page).into_iter().filter_map(|place| choices.get(place).cloned()).collect()
    }
}

#[cfg(test)]
mod tests {
    use faultline_engine::words::Lang;

    use super::*;
    use crate::with_recipes;

    fn lesson_states() -> impl Iterator<Item = LessonState> {
        with_recipes().map(|lesson| LessonState::new(lesson.clone()).unwrap())
    }

    /// Lists the indices that have the highest rank.
    fn best(ranks: impl Iterator<Item = i64>) -> Vec<usize> {
        let ranks: Vec<i64> = ranks.collect();
        (0..ranks.len()).filter(|place| ranks.get(*place) == ranks.iter().max()).collect()
    }

    /// Lists the strategies for guessing at a page's question, each with the indices from which it picks at random.
    fn guesses(lesson_state: &LessonState, page: usize) -> Vec<(&'static str, Vec<usize>)> {
        let names = lesson_state.choice_names(page);
        let last = names.len() - 1;
        let places = [("first", 0), ("second", 1), ("third", last.min(2)), ("last", last)];
        let mut guesses = Vec::from(places.map(|(way, place)| (way, vec![place])));
        let number = |name: &String| {
            name.trim_end_matches(|sign: char| !sign.is_numeric()).replace('.', "").parse().ok()
        };
        if let Some(numbers) = names.iter().map(number).collect::<Option<Vec<i64>>>() {
            guesses.push(("middle number", vec![last / 2, last.div_ceil(2)]));
            guesses.push(("largest number", best(numbers.iter().copied())));
            guesses.push(("smallest number", best(numbers.iter().map(|number| -number))));
            return guesses;
        }
        for (lang, long, short) in [(Lang::En, "longest", "shortest"), (Lang::Zh, "最长", "最短")]
        {
            let texts = lesson_state.asked(page, lang).unwrap().choices;
            let lengths = texts.iter().map(|text| text.chars().count() as i64);
            guesses.push((long, best(lengths.clone())));
            guesses.push((short, best(lengths.map(|length| -length))));
        }
        guesses
    }

    #[test]
    fn no_way_of_guessing_scores_clearly_above_or_below_chance() {
        let mut ways = std::collections::BTreeMap::<&str, [f64; 4]>::new();
        for lesson_state in lesson_states() {
            for page in (0..lesson_state.count())
                .filter(|page| !lesson_state.right_choices(*page).is_empty())
            {
                let (right, names) =
                    (lesson_state.right_choices(page), lesson_state.choice_names(page));
                println!("{}: {right:?} of {names:?}", lesson_state.lesson.id);
                let odds = right.len() as f64 / names.len() as f64;
                for (way, places) in guesses(&lesson_state, page) {
                    let hits = places.iter().filter(|place| right.contains(place)).count();
                    let [questions, score, chance, variance] = ways.entry(way).or_default();
                    *questions += 1.0;
                    *score += hits as f64 / places.len() as f64;
                    *chance += odds;
                    *variance += odds * (1.0 - odds);
                }
            }
        }
        ways.retain(|way, [questions, score, chance, variance]| {
            println!("{way}: {score:.0} of {questions}; chance: {chance:.0}");
            (*score - *chance).abs() > 1.8 * variance.sqrt()
        });
        assert!(ways.is_empty(), "{:?}", ways.keys());
    }

    #[test]
    fn a_written_choice_takes_its_name_its_translation_and_its_truth_to_its_place() {
        for lesson_state in lesson_states() {
            for (page, part) in lesson_state.lesson.script.task.parts.iter().enumerate() {
                let written = part.question.iter().flat_map(|question| &question.choices);
                for (choice, name) in written.zip(&lesson_state.names[page].choices) {
                    let offered = lesson_state.choice_names(page);
                    let place = offered.iter().position(|other| other == name).unwrap();
                    assert_eq!(lesson_state.right_choices(page).contains(&place), choice.is_right);
                    for lang in Lang::ALL {
                        let asked = lesson_state.asked(page, lang).unwrap();
                        assert_eq!(asked.choices[place], choice.text.say(lang));
                    }
                }
            }
        }
    }
}
