//! The choices of a computed question: their names, order and texts.

use faultline_arenas::ledger::Cents;
use faultline_engine::words::narrate::{list, times};
use faultline_engine::words::{Lang, Text, say};
use faultline_kernel::NodeId;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Choice {
    Nodes(Vec<NodeId>),
    Workers(usize),
    Times(u32),
    Money(Cents),
    None,
}

impl Choice {
    /// Returns the name under which sessions store the choice.
    /// It is never an integer, which would be read as a position.
    pub(super) fn name(&self, nodes: &[String]) -> String {
        match self {
            Choice::Nodes(group) if group.is_empty() => "nobody".into(),
            Choice::Nodes(group) => group
                .iter()
                .filter_map(|id| nodes.get(id.index()).cloned())
                .collect::<Vec<_>>()
                .join("+"),
            Choice::Workers(count) => format!("{count}-workers"),
            Choice::Times(count) => format!("{count}-times"),
            Choice::Money(amount) => amount.to_string(),
            Choice::None => "none".into(),
        }
    }

    /// Returns the next term of the arithmetic sequence `before`, `self`.
    /// Returns `None` if that term is negative, or if the choices are not both `Times` or both `Money`.
    pub(super) fn next_after(&self, before: &Choice) -> Option<Choice> {
        match (before, self) {
            (Choice::Times(before), Choice::Times(last)) => {
                (2 * last).checked_sub(*before).map(Choice::Times)
            }
            (Choice::Money(before), Choice::Money(last)) => {
                let next = 2 * last.0 - before.0;
                (next >= 0).then_some(Choice::Money(Cents(next)))
            }
            _ => None,
        }
    }
}

/// Returns choices that include `truth`, and the index of `truth` among them.
///
/// If `truth` is a number of times or an amount that `choices` lacks, nearby numbers replace the choices.
/// The step `at` then decides the index, so that the right answer does not stand out.
pub(super) fn with_truth(
    mut choices: Vec<Choice>,
    truth: Choice,
    price: Cents,
    at: usize,
) -> (Vec<Choice>, usize) {
    if let Some(place) = choices.iter().position(|choice| *choice == truth) {
        return (choices, place);
    }
    let count = choices.len().max(3);
    let place = at % count;
    match truth {
        Choice::Times(times) => {
            let apart = (times / 3).max(1);
            let place = place.min((times / apart) as usize);
            let least = times - place as u32 * apart;
            ((0..count as u32).map(|nth| Choice::Times(least + nth * apart)).collect(), place)
        }
        Choice::Money(amount) => {
            // Amounts are in descending order, as in the original choices.
            let most = amount.0 + place as i64 * price.0;
            let amounts = (0..count as i64).map(|nth| Cents(most - nth * price.0));
            (amounts.map(Choice::Money).collect(), place)
        }
        truth => {
            let place = choices.iter().take_while(|choice| comes_before(choice, &truth)).count();
            choices.insert(place, truth);
            (choices, place)
        }
    }
}

/// Tells whether `one` sorts before `other`: groups by size, counts ascending, amounts descending.
pub(super) fn comes_before(one: &Choice, other: &Choice) -> bool {
    match (one, other) {
        (Choice::Nodes(one), Choice::Nodes(other)) => (one.len(), one) < (other.len(), other),
        (Choice::Workers(one), Choice::Workers(other)) => one < other,
        (Choice::Times(one), Choice::Times(other)) => one < other,
        (Choice::Money(one), Choice::Money(other)) => one > other,
        _ => false,
    }
}

pub(super) fn choice_text(lang: Lang, names: &[String], choice: &Choice) -> String {
    match choice {
        Choice::Nodes(nodes) if nodes.is_empty() => say(lang, "nobody", "一个也没有", &[]),
        Choice::Nodes(nodes) => {
            let name = |id: &NodeId| names.get(id.index()).cloned().unwrap_or_default();
            list(lang, &nodes.iter().map(name).collect::<Vec<_>>())
        }
        Choice::Workers(count) => {
            let english = ["none", "one", "two", "three", "four", "five", "six"].get(*count);
            let chinese = ["一个也没有", "一个", "两个", "三个"].get(*count);
            say(lang, english.unwrap_or(&"{}"), chinese.unwrap_or(&"{} 个"), &[&count.to_string()])
        }
        Choice::Times(count) => {
            say(lang, "{0}", "{1} 次", &[&times(lang, *count), &count.to_string()])
        }
        Choice::Money(amount) => amount.to_string(),
        Choice::None => Text::new("none", "缓存为空").say(lang).into(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unforeseen_truth_has_neighbours_in_order_and_no_place_of_its_own() {
        let foreseen = || vec![Choice::Times(0), Choice::Times(1), Choice::Times(2)];
        for truth in 3..100 {
            let mut places = Vec::new();
            for at in 0..3 {
                let (choices, place) =
                    with_truth(foreseen(), Choice::Times(truth), Cents::whole(1), at);
                let times = choices.iter().map(|choice| match choice {
                    Choice::Times(times) => *times,
                    other => panic!("{other:?}"),
                });
                assert!(times.clone().is_sorted_by(|one, next| one < next));
                assert_eq!(times.clone().nth(place), Some(truth));
                places.push(place);
            }
            assert_eq!(places, [0, 1, 2]);
        }
        let money = |whole| Choice::Money(Cents::whole(whole));
        let (choices, place) =
            with_truth(vec![money(5), money(4), money(3)], money(1), Cents::whole(1), 1);
        assert_eq!((choices, place), (vec![money(2), money(1), money(0)], 1));
    }
}
