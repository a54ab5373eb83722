//! How the two runs of a lesson end, and what differs between them.

use super::LessonState;
use super::rehearsal::Rehearsal;
use crate::engine::Timeline;
use crate::engine::script::{Change, Script, Vocabulary, judge};
use crate::ledger::{Account, Books, Cents, Law, Verdict};
use crate::words::narrate::{self, account_name, news_of_run};
use crate::words::{Lang, Text, say};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// `Fencing tokens: off`
    pub label: String,
    /// `Order 42 charged once`
    pub headline: String,
    pub books: Books,
    /// As the scoreboard has them.
    pub accounts: Vec<(String, Cents)>,
    pub messages: usize,
    /// Whether a law was broken.
    pub is_bad: bool,
}

impl Outcome {
    /// `timeline` must be at its end.
    pub(super) fn of(lang: Lang, script: &Script, timeline: &Timeline) -> Outcome {
        let books = timeline.world().books();
        let messages = timeline.index().messages().len();
        let label = label(lang, script, timeline);
        let arena = timeline.setup().entry.arena;
        let reports = judge(timeline).into_iter();
        let broken = reports.filter(|it| it.verdict == Verdict::Broken).map(|it| it.law);
        let broken: Vec<Law> = broken.collect();
        let (headline, _) = news_of_run(lang, timeline, broken.iter().copied());
        let named = |it: &Account| (account_name(lang, arena, it.owner), it.balance);
        let shown = if narrate::has_balances(timeline) { &books.accounts[..] } else { &[] };
        let accounts = shown.iter().map(named).collect();
        Outcome { label, is_bad: !broken.is_empty(), headline, books, accounts, messages }
    }
}

impl LessonState {
    /// How both runs end, side by side: the mistake and the cure. Only at the last page, or it would
    /// give away what the learner is asked to predict.
    pub fn outcomes(&self, lang: Lang) -> Option<[Outcome; 2]> {
        self.is_cured_at_end().then(|| self.first_and_last(lang))
    }

    /// Tells whether this is the last part of a lesson with a cure. In a review, the cure is still to be chosen.
    #[doc(hidden)]
    pub fn is_cured_at_end(&self) -> bool {
        let has_cure = self.lesson().script.task.cure.is_some();
        has_cure && self.number() == self.count() && self.review.is_none()
    }

    fn first_and_last(&self, lang: Lang) -> [Outcome; 2] {
        let outcome = |run: &Rehearsal| Outcome::of(lang, &self.lesson().script, run.timeline());
        [0, self.rehearsals.len() - 1].map(|run| outcome(&self.rehearsals[run]))
    }

    /// Lists, at the last part, how the mistake ends and then each cure. An introduction needs a first run that breaks.
    #[doc(hidden)]
    pub fn before_and_after(&self, lang: Lang) -> Option<Vec<Outcome>> {
        let has_problem = self.lesson().is_introduction()
            && self.number() == self.count()
            && !self.rehearsals[0].timeline().broken().is_empty();
        (has_problem || self.is_cured_at_end())
            .then(|| [self.first_and_last(lang).into(), self.other_outcomes(lang)].concat())
    }

    #[doc(hidden)]
    pub fn shows_before(&self) -> bool {
        self.shows_before
    }

    /// Shows the first run at the last part, or the last run again.
    #[doc(hidden)]
    pub fn show_before(&mut self, is_shown: bool) {
        self.shows_before = is_shown && self.number() == self.count();
        self.arrive();
    }

    /// Plays the lesson's other cures, and returns how they end.
    #[doc(hidden)]
    pub fn other_outcomes(&self, lang: Lang) -> Vec<Outcome> {
        let outcome =
            |script: Script| Some(Outcome::of(lang, &script, &script.cured()?.play().timeline));
        self.lesson().script.with_other_cures().filter_map(outcome).collect()
    }
}

/// What the cure changes, as it stands in one of the two runs: `Fencing tokens: off`.
pub(super) fn label(lang: Lang, script: &Script, run: &Timeline) -> String {
    let setup = run.setup();
    match script.task.cure.as_ref().and_then(|cure| cure.changes.first()) {
        Some(Change::Set { name, .. }) => {
            let set = setup.settings.iter().find(|it| it.name == name);
            set.map_or_else(String::new, |set| narrate::setting(lang, &set))
        }
        Some(Change::Restart(_)) => {
            let after = run.rules().iter().find_map(|rule| rule.lasts);
            match after {
                None => say(lang, "The crash: for good", "崩溃：不再恢复", &[]),
                Some(after) => {
                    say(lang, "The crash: {}", "崩溃：{}后恢复", &[&narrate::span(lang, after)])
                }
            }
        }
        Some(Change::Rules(more)) => {
            let does = more.iter().find(|rule| run.rules().contains(rule));
            let said = does.map(|rule| Vocabulary::of(setup).say(&rule.instruction));
            said.unwrap_or_else(|| Text::new("Without that", "没有这一步").say(lang).into())
        }
        Some(Change::Run(..) | Change::Or(_)) | None => {
            narrate::protocol_title(lang, setup.entry.arena, setup.entry.id).into()
        }
    }
}
