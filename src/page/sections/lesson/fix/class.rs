//! Fix it in front of a class: the vote, then each fix in order of votes, then all verdicts.

use faultline_engine::fix::Grade;
use faultline_engine::script::Fix;
use faultline_engine::script::fix_it::Expected;
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Text, fix as words};
use faultline_kernel::sorted;
use faultline_lab::fix::FixVerdict;
use faultline_lessons::listings;
use faultline_player::base::notice::Notice;
use serde::{Deserialize, Serialize};

use super::attempts::{Attempts, OWN, Subject};
use crate::class::lead::FixSlide;
use crate::class::results::Tally;
use crate::class::screen::{Bilingual, Phase, Shown};
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;

const QUESTION: Text = Text::new("Which fix do you trust?", "你信得过哪个修复方案？");

/// The progress of a class's vote on the fixes. The votes themselves are in the results.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct Ballot {
    /// The voting phase while the list of fixes is shown. Voting is also closed while a fix is on the stage.
    #[serde(rename = "phase")]
    phase: Phase,
}

impl Default for Ballot {
    fn default() -> Ballot {
        Ballot { phase: Phase::Open }
    }
}

impl Attempts {
    pub(crate) fn phase(&self) -> Phase {
        if self.chosen.is_some() { Phase::Counted } else { self.ballot.phase }
    }

    fn answer(&self, fix: &Fix) -> Option<&FixVerdict> {
        self.named(&fix.name)?
            .rounds
            .first()?
            .as_ref()
            .filter(|answer| answer.grade != Grade::Undecided)
    }

    fn slide(&self) -> FixSlide {
        match self.chosen.clone() {
            None => FixSlide::List(self.ballot.phase),
            Some(name) => FixSlide::Fix(name),
        }
    }

    /// Lists the slides, with the fixes in order of votes. Ties go to the fix that the trainer picked first.
    fn slides(&self, fixes: &[Fix], tally: &Tally) -> Vec<FixSlide> {
        let mut ranked: Vec<(usize, &Fix)> = fixes.iter().enumerate().collect();
        sorted::sort_by_key(&mut ranked, |(nth, fix)| {
            let picked = self.tried.iter().take_while(|attempt| attempt.name != fix.name).count();
            (u32::MAX - tally.votes.get(*nth).copied().unwrap_or(0), picked)
        });
        let mut slides = vec![FixSlide::List(Phase::Open)];
        if tally.voters() > 0 {
            slides.push(FixSlide::List(Phase::Counted));
        }
        slides.extend(ranked.into_iter().map(|(_, fix)| FixSlide::Fix(fix.name.clone())));
        slides.push(FixSlide::List(Phase::Answered));
        slides
    }
}

impl SectionCx {
    pub(crate) fn has_audience(&self) -> bool {
        self.leads() || self.is_presenting()
    }
}

impl RunScreen {
    /// Returns the next or previous slide of Fix it, or `None` if there is no audience or the press leaves Fix it.
    pub(crate) fn fix_slide(&self, cx: &SectionCx, onward: bool) -> Option<FixSlide> {
        if !cx.has_audience() || cx.dialog().is_some() {
            return None;
        }
        let attempts = self.attempts(cx)?;
        let slides =
            attempts.slides(&self.run(cx).lesson_state()?.fix_it()?.fixes, &self.fix_tally(cx)?);
        let here = slides.iter().position(|slide| *slide == attempts.slide()).unwrap_or(0);
        slides.get(if onward { here + 1 } else { here.checked_sub(1)? }).cloned()
    }

    /// Handles a press of the slide clicker. `was_warned` means that the previous press stopped at the open vote.
    pub(crate) fn lead_fix(
        &mut self,
        cx: &mut SectionCx,
        slide: FixSlide,
        onward: bool,
        was_warned: bool,
    ) {
        let is_unanswered =
            self.attempts(cx).is_some_and(|attempts| attempts.phase() == Phase::Open)
                && self.fix_tally(cx).is_some_and(|tally| tally.voters() == 0);
        if onward && self.player.is_under_way(cx) {
            self.come_back(cx);
        } else if !was_warned && is_unanswered {
            // Some clickers send two presses for one.
            cx.notify(Notice::Asking);
        } else {
            self.show_fix_slide(cx, slide, onward);
        }
    }

    pub(crate) fn show_fix_slide(&mut self, cx: &mut SectionCx, slide: FixSlide, plays: bool) {
        self.change_attempts(cx, &|attempts, fixes| match &slide {
            FixSlide::List(phase) => {
                if *phase == Phase::Answered {
                    // The trainer may have skipped some fixes.
                    fixes.iter().for_each(|fix| attempts.add(&fix.name, None));
                }
                attempts.ballot.phase = *phase;
                attempts.chosen = None;
                attempts.watched = None;
            }
            FixSlide::Fix(name) => attempts.choose(name, None),
        });
        self.show_attempt(cx, plays && !matches!(slide, FixSlide::List(_)));
    }

    fn change_attempts(&mut self, cx: &mut SectionCx, change: &dyn Fn(&mut Attempts, &[Fix])) {
        let run = self.run(cx).clone();
        if let Some(lesson_state) = run.lesson_state()
            && let Some(fix_it) = lesson_state.fix_it()
            && let Some(attempts) =
                cx.progress.fixes.get_mut(&Subject::new(run.section, lesson_state.lesson()))
        {
            change(attempts, &fix_it.fixes);
        }
    }

    /// Returns the slide that another browser can show too, which excludes the trainer's own fix.
    pub(crate) fn shared_fix_slide(&self, cx: &SectionCx) -> Option<FixSlide> {
        Some(self.attempts(cx)?.slide()).filter(|slide| *slide != FixSlide::Fix(OWN.into()))
    }

    /// Marks the right answers in the results, once the search has judged the fixes.
    pub(super) fn note_fix_verdicts(&mut self, cx: &mut SectionCx) {
        if cx.leads()
            && let Some(tally) = self.fix_tally(cx).filter(|tally| tally.voters() > 0)
        {
            cx.note_tally(tally);
        }
    }

    /// Tallies the vote. Every fix that works is a right answer, but no answer is marked right
    /// until all verdicts are known.
    pub(crate) fn fix_tally(&self, cx: &SectionCx) -> Option<Tally> {
        let (attempts, lesson_state) = (self.attempts(cx)?, self.run(cx).lesson_state()?);
        let (lesson, fixes) = (lesson_state.lesson(), &lesson_state.fix_it()?.fixes);
        let works = |fix: &Fix| match attempts.answer(fix) {
            Some(answer) => Some(answer.grade.works()),
            None if lesson.is_own() => None,
            // Use the script's expectation, so that skipped fixes still get results. A test checks
            // it against the search.
            None => Some(matches!(fix.expected?, Expected::Remains | Expected::Holds)),
        };
        let is_known = fixes.iter().all(|fix| works(fix).is_some());
        Some(
            cx.with_votes(Tally {
                // No question of a script can have this name.
                question: lesson_state.vote_id("#fix"),
                title: Bilingual::of(|lang| lesson.title(lang).to_owned()),
                asks: Bilingual::of(|lang| QUESTION.say(lang).to_owned()),
                choices: fixes
                    .iter()
                    .map(|fix| Bilingual::of(|lang| fix.title.say(lang).to_owned()))
                    .collect(),
                names: fixes.iter().map(|fix| fix.name.clone()).collect(),
                truth: (0..fixes.len())
                    .filter(|nth| is_known && works(&fixes[*nth]) == Some(true))
                    .collect(),
                ..Tally::default()
            }),
        )
    }

    /// Fills in the phones' screen. While they vote, each choice has its diff below its first line.
    pub(crate) fn shown_fixes(&self, cx: &SectionCx, shown: Shown) -> Option<Shown> {
        let (attempts, lesson_state) = (self.attempts(cx)?, self.run(cx).lesson_state()?);
        let (setup, fix_it) = (&lesson_state.lesson().script.setup, lesson_state.fix_it()?);
        let tally = self.fix_tally(cx)?;
        let Tally { asks, choices, truth, .. } = tally.clone();
        let text = Bilingual::of(|lang| {
            [
                super::view::GOAL.say(lang),
                &words::goal(lang, fix_it),
                "\n",
                &words::attack(lang, setup, fix_it, false),
            ]
            .concat()
        });
        let mut shown = Shown { asks, choices, text, ..shown }.with_question(tally);
        for (choice, fix) in shown.choices.iter_mut().zip(&fix_it.fixes) {
            match (shown.phase, attempts.answer(fix)) {
                (Phase::Open, _) => {
                    let diff = listings::diff(setup, &fix.setup(setup));
                    *choice = Bilingual::of(|lang| {
                        let lines = [
                            diff.lines_under_a_title(lang),
                            Vec::from_iter(words::restart(lang, fix)),
                        ];
                        [choice.say(lang), &lines.concat().join("\n")].join("\n")
                    });
                }
                (Phase::Answered, Some(answer)) => {
                    let verdict_line =
                        |lang| labelled(lang, choice.say(lang), answer.headline(lang));
                    shown.why =
                        Bilingual::of(|lang| [shown.why.say(lang), &verdict_line(lang)].join("\n"));
                }
                _ => {}
            }
        }
        if shown.phase == Phase::Answered {
            shown.truth = truth;
        }
        Some(shown)
    }
}
