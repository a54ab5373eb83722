//! The differences between two runs, in sentences.

use super::narrate::{headline_of_calls, step_sentence, without_requests};
use super::report::stamp;
use super::{Lang, Text, say};
use crate::explain::compare::{Comparison, Side};

pub(crate) const PARTING: Text = Text::new("From here on they differ", "从这里开始不同");

/// Describes the first difference: a title, the step of the first run, and that of the second. Returns `None` if the
/// runs do not differ.
pub fn first_difference(
    lang: Lang,
    left: Side<'_>,
    right: Side<'_>,
    comparison: &Comparison,
) -> Option<[String; 3]> {
    let row = comparison.rows.get(comparison.first?)?;
    let left = describe_step(lang, Text::new("first run", "第一次运行"), left, row.left);
    let right = describe_step(lang, Text::new("second run", "第二次运行"), right, row.right);
    Some([PARTING.say(lang).to_string(), left, right])
}

fn describe_step(lang: Lang, which: Text, side: Side<'_>, step: Option<u32>) -> String {
    let record = step.and_then(|step| Some((step, side.run().record(step as usize)?)));
    let which = which.say(lang);
    let Some((step, record)) = record else {
        return say(lang, "{}: this does not happen.", "{}：没有发生。", &[which]);
    };
    let sentence = step_sentence(lang, side.timeline.world(), &record);
    let time = stamp(side.run().index().time(step as usize));
    say(
        lang,
        "{}, step {}, {}: {}",
        "{}，第 {} 步，{}：{}",
        &[which, &step.to_string(), time.trim_start(), &sentence],
    )
}

/// Returns the ledger headline of each run after its given step.
pub fn books(
    lang: Lang,
    left: Side<'_>,
    right: Side<'_>,
    (of_left, of_right): (u32, u32),
) -> [String; 2] {
    [(left, of_left), (right, of_right)].map(|(side, step)| {
        let (run, books) = (side.timeline, side.books(step));
        let headline = || headline_of_calls(lang, side.arena(), run.world().calls(), &books);
        run.renamed(without_requests(lang, run, step as usize, &books).unwrap_or_else(headline))
    })
}

pub fn remarks(lang: Lang, comparison: &Comparison) -> Vec<String> {
    let alike = Text::new("The same happens in both.", "两次运行中发生的事相同。");
    let part = Text::new(
        "They differ so much that only the beginning was compared.",
        "差异太大，只比较了开头的一部分。",
    );
    let alike = comparison.first.is_none().then_some(alike);
    let part = (!comparison.whole).then_some(part);
    alike.into_iter().chain(part).map(|text| text.say(lang).to_string()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Script, Timeline};

    fn played(faults: &str) -> Timeline {
        let script = format!("run lock/none\nat 0s submit order 42\n{faults}play until quiet\n");
        Script::parse(&script).expect("a script").play().timeline
    }

    #[test]
    fn a_difference_is_said_with_what_is_only_on_one_side() {
        let (calm, crashed) = (played(""), played("when bank charges crash bank 1s\n"));
        let (left, right) = (Side::of(&calm), Side::of(&crashed));
        let comparison = Comparison::of(left, right);
        let said = |lang| first_difference(lang, left, right, &comparison).expect("they differ");
        let [title, of_left, of_right] = said(Lang::En);
        assert_eq!(title, "From here on they differ");
        assert_eq!(of_left, "first run: this does not happen.");
        assert!(of_right.starts_with("second run, step ") && of_right.contains("bank crashes"));
        let [_, of_left, of_right] = said(Lang::Zh);
        assert_eq!(of_left, "第一次运行：没有发生。");
        assert!(of_right.contains("银行崩溃了"), "{of_right}");
        assert!(remarks(Lang::En, &comparison).is_empty());
        let row = comparison.first.expect("they differ");
        let books = books(Lang::En, left, right, comparison.place(row));
        assert_eq!(books, ["Order 42 charged once", "Order 42 charged once"]);
    }

    #[test]
    fn that_runs_are_alike_is_said() {
        let run = played("");
        let comparison = Comparison::of(Side::of(&run), Side::of(&run));
        for lang in Lang::ALL {
            assert_eq!(remarks(lang, &comparison).len(), 1);
            let side = Side::of(&run);
            assert_eq!(first_difference(lang, side, side, &comparison), None);
        }
    }
}
