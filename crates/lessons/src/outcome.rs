//! How the two runs of a lesson end, and what differs between them.

use faultline_arenas::ledger::{Account, Books, Cents, Law, Verdict};
use faultline_engine::own_names::Renaming;
use faultline_engine::replay::interference;
use faultline_engine::run::news::is_fault_or_repair;
use faultline_engine::script::{Change, Script, Vocabulary, judge};
use faultline_engine::words::fix::MOMENT_IS_GONE;
use faultline_engine::words::narrate::{self, account_name, news_of_run};
use faultline_engine::words::{Lang, Text, say};
use faultline_engine::{RunFault, Timeline};
use faultline_kernel::Action;

use crate::LessonState;
use crate::rehearsal::Rehearsal;

const OWN_ATTACK: Text = Text::new("Your attack", "你的攻击");
const OWN_CODE: Text = Text::new("Your own code", "你写的代码");

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The difference from the other run, such as `Fencing tokens: off`.
    pub label: String,
    /// The result, such as `Order 42 charged once`.
    pub headline: String,
    pub books: Books,
    /// The accounts' names and balances, as the scoreboard shows them.
    pub accounts: Vec<(String, Cents)>,
    pub messages: usize,
    /// Whether a law was broken.
    pub is_bad: bool,
    /// The run's own names, which the texts above have.
    pub renaming: Renaming,
}

impl Outcome {
    /// Summarises how a run has ended. `timeline` must be at its end.
    pub fn of(lang: Lang, script: &Script, timeline: &Timeline) -> Outcome {
        let books = timeline.world().books();
        let messages = timeline.index().messages().len();
        let label = label(lang, script, timeline);
        let arena = timeline.setup().entry.arena;
        let reports = judge(timeline).into_iter();
        let broken = reports.filter(|it| it.verdict == Verdict::Broken).map(|it| it.law);
        let broken: Vec<Law> = broken.collect();
        let (headline, _) = news_of_run(lang, timeline, broken.iter().copied());
        let named =
            |it: &Account| (timeline.renamed(account_name(lang, arena, it.owner)), it.balance);
        let shown = if narrate::has_balances(timeline) { &books.accounts[..] } else { &[] };
        let accounts = shown.iter().map(named).collect();
        let (is_bad, renaming) = (!broken.is_empty(), Renaming::of(timeline.world()));
        Outcome { label, is_bad, headline, books, accounts, messages, renaming }
    }
}

impl LessonState {
    /// Returns the outcomes of the mistake and of the cure.
    /// Returns `None` before the last page, where they would reveal what the learner is asked to predict.
    pub fn outcomes(&self, lang: Lang) -> Option<[Outcome; 2]> {
        self.is_cured_at_end().then(|| self.first_and_last(lang))
    }

    /// Tells whether this is the last part of a lesson with a cure. In a review, the cure is still to be chosen.
    pub fn is_cured_at_end(&self) -> bool {
        let has_cure = self.lesson().script.task.cure.is_some();
        has_cure
            && self.number() == self.count()
            && self.review.is_none()
            && self.interlude().is_none()
    }

    fn first_and_last(&self, lang: Lang) -> [Outcome; 2] {
        let outcome = |run: &Rehearsal| Outcome::of(lang, &self.lesson().script, run.timeline());
        [0, self.rehearsals.len() - 1].map(|run| outcome(&self.rehearsals[run]))
    }

    /// Tells whether the ending's second run has faults, and lacks none of the first run's.
    pub fn ends_under_faults(&self) -> bool {
        self.omissions(Lang::En).is_empty()
            && self.rehearsals.last().is_some_and(|run| {
                run.timeline()
                    .branch()
                    .log()
                    .iter()
                    .any(|entry| is_fault_or_repair(entry.step.action))
            })
    }

    /// Describes the first run's steps that the cured run omits, each with its line in the script.
    pub fn omissions(&self, lang: Lang) -> Vec<(u32, String)> {
        let (script, first) = (&self.lesson().script, self.rehearsals[0].timeline());
        let all =
            self.omissions.get_or_init(|| match (&script.task.cure, self.rehearsals.get(1)) {
                (Some(_), Some(cured)) => script.omissions(first, cured.timeline()),
                _ => Vec::new(),
            });
        all.iter()
            .map(|omission| (omission.line, narrate::omission(lang, first, omission)))
            .collect()
    }

    /// Describes, for each outcome of [`LessonState::before_and_after`], the first thing that its run lacks.
    pub fn ending_omissions(&self, lang: Lang) -> Vec<Option<String>> {
        if let Some(fixed) = self.own_fix_run() {
            let lacks_a_fault = !RunFault::missing(self.unfixed_run(), fixed).is_empty();
            return vec![None, lacks_a_fault.then(|| MOMENT_IS_GONE.say(lang).into())];
        }
        let first = self.rehearsals[0].timeline();
        let mut all = vec![None, self.omissions(lang).into_iter().next().map(|(_, text)| text)];
        all.extend(self.lesson().script.with_other_cures().map(|script| {
            let omissions = script.omissions(first, &script.play_cure()?.timeline);
            Some(narrate::omission(lang, first, omissions.first()?))
        }));
        all
    }

    /// Lists, at the ending, the outcome of the mistake and then of each cure. The learner's own fix is the first cure.
    pub fn before_and_after(&self, lang: Lang) -> Option<Vec<Outcome>> {
        if !self.is_cured_at_end() {
            return None;
        }
        let mut all = [self.first_and_last(lang).into(), self.other_outcomes(lang)].concat();
        if let Some((fixed, name)) = self.own_fix_run().zip(self.working_fix.as_ref()) {
            let outcome = |run: &Timeline, label: &str| {
                let mut run = run.clone();
                run.seek(run.len());
                Outcome { label: label.into(), ..Outcome::of(lang, &self.lesson().script, &run) }
            };
            let title =
                self.offered_fix(name).map_or(OWN_CODE.say(lang), |fix| fix.title.say(lang));
            all[0] = outcome(
                self.unfixed_run(),
                if self.replays_attack { OWN_ATTACK.say(lang) } else { "" },
            );
            all.insert(1, outcome(fixed, title));
        }
        Some(all)
    }

    /// Returns the ending's two runs, positioned at the damage and at the story's last stop.
    /// A run whose books still change after that step is positioned at its end.
    pub fn ending_stills(&self) -> [Timeline; 2] {
        let last = self.rehearsals.len() - 1;
        let [mut before, mut after] = [0, last].map(|run| self.rehearsals[run].timeline().clone());
        let is_final =
            |run: &Timeline, step: usize| run.branch().world(step).books() == run.world().books();
        let last_stop =
            self.pages.iter().rev().nth(1).filter(|page| page.run == last).map(|page| page.step);
        for (run, step) in [(&mut before, self.cover), (&mut after, last_stop)] {
            run.seek(step.filter(|step| is_final(run, *step)).unwrap_or(run.len()));
        }
        match self.own_fix_run() {
            Some(fixed) if self.replays_attack => [self.unfixed_run().clone(), fixed.clone()],
            Some(fixed) => [before, fixed.clone()],
            None => [before, after],
        }
    }

    /// Plays the lesson's other cures, except the learner's own, and returns how they end.
    pub fn other_outcomes(&self, lang: Lang) -> Vec<Outcome> {
        let own = self.working_fix.as_ref().and_then(|name| self.offered_fix(name));
        let outcome = |script: Script| {
            let run = script.play_cure()?.timeline;
            let is_own = own.is_some_and(|fix| fix.setup(&script.setup) == *run.setup());
            (!is_own).then(|| Outcome::of(lang, &script, &run))
        };
        self.lesson().script.with_other_cures().filter_map(outcome).collect()
    }
}

/// Describes what the cure changes, with the value that it has in `run`: `Fencing tokens: off`.
pub(super) fn label(lang: Lang, script: &Script, run: &Timeline) -> String {
    let changes = script.task.cure.as_ref().map_or(&[][..], |cure| &cure.changes);
    // A cure that switches the protocol may also depend on a setting, so name both.
    let named = if matches!(changes, [Change::Run(..), Change::Set { .. }, ..]) { 2 } else { 1 };
    let labels = (0..named).map(|nth| label_of(lang, changes.get(nth), run));
    labels.filter(|label| !label.is_empty()).collect::<Vec<_>>().join(" · ")
}

fn label_of(lang: Lang, change: Option<&Change>, run: &Timeline) -> String {
    let setup = run.setup();
    match change {
        Some(Change::Set { name, .. }) => {
            let set = setup.settings.iter().find(|it| it.name == name);
            set.map_or_else(String::new, |set| narrate::setting(lang, &set))
        }
        Some(Change::Restart(_)) => {
            let after =
                interference::list(run, run.len()).iter().find_map(|made| match made.action()? {
                    Action::Crash { .. } | Action::CrashSending { .. } => made.lasts,
                    _ => None,
                });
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
