//! A recipe, shown in a few stops: the steps that lead to the broken law, then the cure on the same faults.
//!
//! The stops are computed.
//! The recipe's stops are the steps that explain why its law broke ([`why`](faultline_engine::explain::why)).
//! The cure's stops are the first step that differs from the recipe, later changes of the books, and the end.

use std::sync::Arc;

use faultline_engine::explain::compare::{Alike, Comparison, Side as Compared};
use faultline_engine::explain::why::{Account, why};
use faultline_engine::words::narrate::{headline, step_sentence};
use faultline_engine::words::why::account;
use faultline_engine::words::{Lang, Text, say};
use faultline_engine::{Timeline, Until};
use faultline_kernel::Span;
use faultline_protocols::ledger::Law;

use crate::outcome::label;
use crate::{AS_PUBLISHED, Lesson, Outcome, Side};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[deprecated(note = "a recipe is a lesson: play it with `Lecture`")]
pub struct Stop {
    pub run: Side,
    /// The step after which the run stops.
    pub step: usize,
    what: What,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum What {
    Start,
    /// The entries `first..=last` of `Account::links`, which are consecutive steps at the same simulated time.
    Links {
        first: usize,
        last: usize,
    },
    /// The first step in which the runs differ, and what the recipe does instead, if anything.
    Parting {
        instead: Option<u32>,
    },
    Books,
    End,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[deprecated(note = "a recipe is a lesson: play it with `Lecture`")]
pub struct Told {
    pub said: Vec<String>,
    /// A remark on the stop. It may be empty.
    pub note: String,
}

#[deprecated(note = "a recipe is a lesson: play it with `Lecture`")]
pub struct Walk {
    recipe: Arc<Lesson>,
    published: Timeline,
    cured: Timeline,
    account: Account,
    stops: Vec<Stop>,
}

impl Walk {
    /// Builds the walk of a recipe.
    /// Returns `None` if the recipe does not exist or breaks no law; a test checks that every recipe breaks a law.
    pub fn of(id: &str) -> Option<Walk> {
        let recipe = AS_PUBLISHED.iter().find(|recipe| recipe.id == id)?;
        let [published, cured] = runs(recipe)?;
        // The first broken law in the list is explained. Laws on money are listed before laws on the lock.
        let account = published.world().laws().iter().find_map(|law| why(&published, *law))?;
        let start = |run| Stop { run, step: 0, what: What::Start };
        let mut stops = vec![start(Side::Mistake)];
        stops.extend(links(&published, &account));
        stops.push(start(Side::Cure));
        stops.extend(cured_stops(&published, &cured));
        Some(Walk { recipe: Arc::clone(recipe), published, cured, account, stops })
    }

    pub fn recipe(&self) -> &Lesson {
        &self.recipe
    }

    /// Describes the recipe's cure, such as `Release: compare and delete`.
    pub fn cured_by(recipe: &Lesson, lang: Lang) -> String {
        let cured = recipe.script.cured().map(|script| script.timeline());
        cured.map(|run| label(lang, &recipe.script, &run)).unwrap_or_default()
    }

    pub fn timeline(&self, side: Side) -> &Timeline {
        match side {
            Side::Mistake => &self.published,
            Side::Cure => &self.cured,
        }
    }

    /// Returns the stops of the recipe's run, followed by the stops of the cured run.
    pub fn stops(&self) -> &[Stop] {
        &self.stops
    }

    /// Counts the presses from the start of a run to its last stop.
    /// The recipe's last stop is the step that breaks the law, and the cure's is its end.
    pub fn presses(&self, run: Side) -> usize {
        let there = self.stops.iter().filter(|stop| stop.run == run && stop.what != What::Start);
        there.count()
    }

    /// Returns the number of the stop `at` within its run. The start is 0.
    pub fn number(&self, at: usize) -> usize {
        match self.stops.get(at).map(|stop| stop.run) {
            Some(Side::Cure) => at - self.presses(Side::Mistake) - 1,
            _ => at,
        }
    }

    pub fn breaks(&self, at: usize) -> bool {
        at == self.presses(Side::Mistake)
    }

    pub fn law(&self) -> Law {
        self.account.law
    }

    pub fn breach(&self, lang: Lang) -> &'static str {
        self.account.law.breach.say(lang)
    }

    pub fn time(&self, stop: &Stop) -> Span {
        self.timeline(stop.run).index().time(stop.step)
    }

    /// Returns the texts of the stop `at`.
    pub fn told(&self, lang: Lang, at: usize) -> Told {
        let Some(stop) = self.stops.get(at) else { return Told::default() };
        let sentence = |run: Side, step: usize| {
            let timeline = self.timeline(run);
            let record = timeline.record(step);
            record.map(|record| step_sentence(lang, &timeline.world().names(), &record))
        };
        let here = || sentence(stop.run, stop.step).into_iter().collect();
        match stop.what {
            What::Start => {
                let said = match stop.run {
                    Side::Mistake => self.recipe.teaser(lang),
                    Side::Cure => Text::new(
                        "The same payment and the same faults again, this time with the cure.",
                        "同样的付款、同样的故障再来一遍，这次用修复后的做法。",
                    )
                    .say(lang),
                };
                Told { said: vec![said.to_owned()], ..Told::default() }
            }
            What::Links { first, last } => {
                let told = account(lang, &self.published, &self.account);
                let told = told.into_iter().skip(first).take(last + 1 - first);
                told.fold(Told::default(), |mut sum, said| {
                    sum.said.push(said.line(lang));
                    if !said.note.is_empty() {
                        sum.note = said.note;
                    }
                    sum
                })
            }
            What::Parting { instead } => {
                let note = Text::new(
                    "Up to here both runs were the same. From this step on, the cure makes the \
                     difference.",
                    "到此为止两次运行完全相同。从这一步开始，修复起作用了。",
                );
                let before = instead.and_then(|step| sentence(Side::Mistake, step as usize));
                let before =
                    before.map(|said| say(lang, "As published: {}", "常见的写法：{}", &[&said]));
                let now = sentence(stop.run, stop.step)
                    .map(|said| say(lang, "With the cure: {}", "修复后：{}", &[&said]));
                let said = before.into_iter().chain(now).collect();
                Told { said, note: note.say(lang).to_owned() }
            }
            What::Books => Told { said: here(), ..Told::default() },
            What::End => {
                let books =
                    headline(lang, self.cured.setup().entry.arena, &self.cured.world().books());
                let note = say(
                    lang,
                    "The end: every law holds. {}.",
                    "结束：所有不变量都成立。{}。",
                    &[&books],
                );
                Told { said: here(), note }
            }
        }
    }

    pub fn outcomes(&self, lang: Lang) -> [Outcome; 2] {
        let of = |run| Outcome::of(lang, &self.recipe.script, run);
        [of(&self.published), of(&self.cured)]
    }
}

/// Plays the recipe and its cure to their ends, under the same faults.
fn runs(recipe: &Lesson) -> Option<[Timeline; 2]> {
    let [mut published, mut cured] = [recipe.script.timeline(), recipe.script.cured()?.timeline()];
    published.play(Until::Quiet).ok()?;
    cured.play(Until::Quiet).ok()?;
    Some([published, cured])
}

/// Makes a stop for each moment in the account of why the law broke.
/// Consecutive steps at the same time share a stop, so an event is shown together with the rule that it triggers.
fn links(run: &Timeline, account: &Account) -> Vec<Stop> {
    let mut stops: Vec<Stop> = Vec::new();
    for (at, link) in account.links.iter().enumerate() {
        let step = link.step as usize;
        let time = |step| run.index().time(step);
        match stops.last_mut() {
            Some(Stop { step: before, what: What::Links { last, .. }, .. })
                if *before + 1 == step && time(*before) == time(step) =>
            {
                *before = step;
                *last = at;
            }
            _ => {
                let what = What::Links { first: at, last: at };
                stops.push(Stop { run: Side::Mistake, step, what });
            }
        }
    }
    stops
}

/// Lists the cure's stops: the first step in which the runs differ, later changes of the books, and the end.
fn cured_stops(published: &Timeline, cured: &Timeline) -> Vec<Stop> {
    let (left, right) = (Compared::of(published), Compared::of(cured));
    let comparison = Comparison::of(left, right);
    let differs = || comparison.rows.iter().filter(|row| row.alike == Alike::Differs);
    let end = cured.len();
    let parting = differs().find_map(|row| row.right).map_or(end, |step| step as usize);
    let node = |run: &Timeline, step: usize| run.index().node(step);
    let instead = differs()
        .find_map(|row| row.left)
        .filter(|step| node(published, *step as usize) == node(cured, parting));
    let books = (parting + 1..end)
        .filter(|step| right.books(*step as u32) != right.books(*step as u32 - 1))
        .map(|step| (step, What::Books));
    let stops = [(parting, What::Parting { instead })].into_iter().chain(books);
    let stops = stops.chain((parting < end).then_some((end, What::End)));
    stops.map(|(step, what)| Stop { run: Side::Cure, step, what }).collect()
}

#[cfg(test)]
mod tests {
    use faultline_protocols::ledger::Verdict;

    use super::*;

    fn walks() -> impl Iterator<Item = Walk> {
        AS_PUBLISHED.iter().map(|recipe| Walk::of(recipe.id).expect("it can be walked"))
    }

    /// Lists the laws that are broken at a stop.
    fn broken_at(walk: &Walk, stop: &Stop) -> Vec<Law> {
        let mut run = walk.timeline(stop.run).clone();
        run.seek(stop.step);
        let verdicts = run.world().verdicts(run.is_quiet());
        verdicts.iter().filter(|(_, said)| *said == Verdict::Broken).map(|(law, _)| *law).collect()
    }

    #[test]
    fn fewer_than_ten_presses_lead_to_the_breach() {
        for walk in walks() {
            let presses = walk.presses(Side::Mistake);
            assert!((2..10).contains(&presses), "{}: {presses} presses", walk.recipe.id);
            let way: Vec<&Stop> = walk.stops.iter().filter(|it| it.run == Side::Mistake).collect();
            assert!(way.windows(2).all(|pair| pair[0].step < pair[1].step));
            let law = walk.account.law;
            let (last, before) = way.split_last().expect("there are stops");
            assert!(broken_at(&walk, last).contains(&law), "{}", walk.recipe.id);
            for stop in before {
                assert!(!broken_at(&walk, stop).contains(&law), "{}: {stop:?}", walk.recipe.id);
            }
            assert!(walk.breaks(presses) && walk.stops[presses] == **last);
            assert!(walk.told(Lang::En, presses).note.starts_with("Here the law breaks: "));
            assert!(walk.told(Lang::Zh, presses).note.starts_with("不变量在此被违反"));
        }
    }

    #[test]
    fn the_cure_parts_from_it_and_breaks_nothing() {
        for walk in walks() {
            let way: Vec<&Stop> = walk.stops.iter().filter(|it| it.run == Side::Cure).collect();
            assert!((3..8).contains(&way.len()), "{}: {way:?}", walk.recipe.id);
            assert!(way.windows(2).all(|pair| pair[0].step < pair[1].step));
            for stop in way {
                assert_eq!(broken_at(&walk, stop), [], "{}: {stop:?}", walk.recipe.id);
            }
            let [published, cured] = walk.outcomes(Lang::En);
            assert!(published.is_bad && !cured.is_bad, "{}", walk.recipe.id);
        }
    }

    #[test]
    fn every_recipe_is_told_in_both_languages() {
        assert_eq!(walks().count(), 8);
        for walk in walks() {
            for lang in Lang::ALL {
                let label = Walk::cured_by(&walk.recipe, lang);
                let told = [walk.recipe.title(lang), walk.recipe.teaser(lang), &label];
                assert!(told.iter().all(|text| !text.is_empty()), "{told:?}");
            }
        }
    }

    #[test]
    fn something_is_said_at_every_stop_in_both_languages() {
        let chinese = |text: &str| text.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c));
        for walk in walks() {
            for at in 0..walk.stops.len() {
                for lang in Lang::ALL {
                    let told = walk.told(lang, at);
                    assert!(!told.said.is_empty(), "{} at {at}", walk.recipe.id);
                    let all = told.said.iter().chain([&told.note]).filter(|text| !text.is_empty());
                    for text in all {
                        assert_eq!(chinese(text), lang == Lang::Zh, "{text}");
                    }
                }
            }
        }
    }
}
