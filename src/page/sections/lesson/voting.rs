//! Voting in a class. Successive presses open the vote, show the votes, and play the answer.

use faultline_engine::link;
use faultline_engine::words::Lang;
use faultline_lessons::exercise::Exercise;
use faultline_lessons::listings::Listings;
use faultline_lessons::plan::Slide;
use faultline_lessons::{Interlude, LessonState};
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;

use super::RunScreen;
use crate::class::lead::QuestionPhase;
use crate::class::results::Tally;
use crate::class::screen::{Bilingual, Phase, Shown};
use crate::page::sections::SectionCx;
use crate::page::sections::teach::course::course_link;

/// The size limit of a course link for the phones. A longer link omits the trainer's own lessons,
/// since the server accepts 64 KiB in all.
const LONGEST_LINK: usize = 48 << 10;

/// Returns a screen's text. Before a vote that is only the slide's sentence, as the rest may give the answer away.
fn text_for_phones(lesson_state: &LessonState, lang: Lang) -> String {
    if lesson_state.has_slide() && lesson_state.has_vote_ahead() {
        lesson_state.key(lang, false).into()
    } else {
        let (text, task) = (lesson_state.text(lang).join("\n"), lesson_state.your_turn(lang));
        task.map_or(text.clone(), |task| format!("{text}\n{task}"))
    }
}

/// Returns an exercise's code, indented because the phones format indented lines as code.
fn indented_code(exercise: Exercise, lang: Lang) -> String {
    let roles = faultline_lessons::find(exercise.review)
        .map(|review| Listings::of(&review.script.setup).roles);
    let lines = roles.into_iter().flatten().flat_map(|role| role.lines);
    lines.map(|line| format!("    {}", line.text(lang))).collect::<Vec<_>>().join("\n")
}

impl SectionCx {
    /// Returns whether a class votes, by phone or by hand.
    pub fn leads(&self) -> bool {
        self.classroom.class.is_some() || self.classroom.counts_hands
    }
}

impl RunScreen {
    /// Returns the voting phase, or `None` if no class votes or the run is not at the lesson's step.
    pub fn phase(&self, cx: &SectionCx) -> Option<Phase> {
        if cx.leads()
            && let Some(attempts) = self.attempts(cx)
        {
            return Some(attempts.phase());
        }
        let run = self.run(cx);
        if cx.leads() && run.lesson_state()?.goal().is_some() {
            return Some(Phase::Reading);
        }
        let lesson_state =
            run.lesson_state().filter(|lesson_state| cx.leads() && lesson_state.arrived())?;
        Some(match self.question {
            QuestionPhase::Begun if lesson_state.answer(cx.lang()).is_some() => Phase::Answered,
            QuestionPhase::Begun if lesson_state.asks_apart() => Phase::Reading,
            _ if lesson_state.question(cx.lang()).is_none() => Phase::Reading,
            QuestionPhase::Counted => Phase::Counted,
            QuestionPhase::Begun | QuestionPhase::Asked => Phase::Open,
        })
    }

    /// Handles a press of the slide clicker. `was_warned` means that the previous press stopped at the open vote.
    pub(crate) fn lead(&mut self, cx: &mut SectionCx, onward: bool, was_warned: bool) {
        if cx.close_dialog() {
            return; // the invitation
        }
        let (asks, answers, votes) = self.run(cx).lesson_state().map_or((false, false, 0), |it| {
            let (asks, answers) = (it.question(cx.lang()), it.answer(cx.lang()));
            (asks.is_some(), answers.is_some(), it.votes().iter().sum())
        });
        let stage = match (self.phase(cx), onward) {
            (Some(Phase::Answered | Phase::Reading), true) if asks => QuestionPhase::Asked,
            // Some clickers send two presses for one.
            (Some(Phase::Open), true) if votes == 0 && !was_warned => {
                cx.notify(Notice::Asking);
                return;
            }
            (Some(Phase::Open), true) => QuestionPhase::Counted,
            (Some(Phase::Counted), false) => QuestionPhase::Asked,
            (Some(Phase::Open), false) if answers || self.run(cx).asks_apart() => {
                QuestionPhase::Begun
            }
            (_, true) if self.run(cx).is_at_end() => return self.open_next(cx),
            _ => return self.turn(cx, onward),
        };
        self.enter(cx, stage);
    }

    /// Returns what the phones are to show, or `None` if they stay at what they have.
    pub fn shown(&self, cx: &SectionCx) -> Option<Shown> {
        // Phones do not follow a lesson that the trainer only rehearses.
        if !cx.is_presenting() && !cx.classroom.is_projected {
            return None;
        }
        let lead = Some(self.own_lead(cx)?);
        let phase = self.phase(cx)?;
        let lesson_state = self.run(cx).lesson_state()?;
        let asked_at = lesson_state.number() - usize::from(phase == Phase::Answered);
        let course =
            Some(course_link(cx.course(), link::stored)).filter(|it| it.len() < LONGEST_LINK);
        let shown = Shown {
            lead,
            round: cx.classroom.exercises.round,
            course: if cx.course().lessons.is_empty() {
                String::new()
            } else {
                course.unwrap_or_else(|| cx.course().link())
            },
            closed: cx.classroom.class.as_ref().is_some_and(|class| class.closed),
            ..Shown::default()
        };
        if self.is_at_opening(cx) {
            let title = Bilingual::of(|lang| self.opening_title(cx, lang));
            return Some(Shown { title, ..shown });
        }
        if let Some(slide) = self.slide(cx) {
            // Phones do not see the class's results.
            let slide = if slide == Slide::Results { Slide::Tomorrow } else { slide };
            let title = Bilingual::of(|lang| slide.title().say(lang).to_owned());
            let advice = |lang| cx.course().advising().map(move |lesson| lesson.advice(lang));
            let text = Bilingual::of(|lang| {
                let task = cx.course().slide_text(slide, lang);
                let advice = advice(lang).collect::<Vec<_>>().join("\n");
                match slide {
                    Slide::Exercise(exercise) => [task, indented_code(exercise, lang)].join("\n"),
                    Slide::OwnSystem => [task, advice].join("\n"),
                    Slide::Tomorrow => [advice, task].join("\n"),
                    _ => String::new(),
                }
            });
            return Some(Shown {
                ends: slide == Slide::Tomorrow,
                exercise: self.exercise(cx).map(Exercise::id).unwrap_or_default(),
                title,
                text,
                ..shown
            });
        }
        let mut shown = Shown {
            phase,
            link: Route::link_to(&lesson_state).unwrap_or_default(),
            title: Bilingual::of(|lang| lesson_state.lesson().title(lang).to_owned()),
            text: Bilingual::of(|lang| text_for_phones(&lesson_state, lang)),
            ..shown
        };
        match phase {
            _ if lesson_state.is_at_fix() => return self.shown_fixes(cx, shown),
            _ if lesson_state.goal().is_some() => return self.shown_goal(cx, &lesson_state, shown),
            _ if matches!(lesson_state.interlude(), Some(Interlude::Win | Interlude::Solution)) => {
                return self.shown_after_goal(cx, &lesson_state, shown);
            }
            Phase::Reading => return Some(shown),
            Phase::Open | Phase::Counted => {
                if lesson_state.asks_apart() {
                    shown.text = Bilingual::of(|lang| lesson_state.key(lang, true).to_owned());
                }
                let (en, zh) = (lesson_state.question(Lang::En)?, lesson_state.question(Lang::Zh)?);
                [shown.asks.en, shown.asks.zh] =
                    [&en, &zh].map(|it| format!("{}\n{}", it.text, it.moment));
                let choices = en.choices.into_iter().zip(zh.choices);
                shown.choices = choices.map(|(en, zh)| Bilingual { en, zh }).collect();
            }
            Phase::Answered => {
                let (en, zh) = (lesson_state.answer(Lang::En)?, lesson_state.answer(Lang::Zh)?);
                shown.asks = Bilingual { en: en.question, zh: zh.question };
                shown.why = Bilingual { en: en.why, zh: zh.why };
                shown.truth = (0..en.votes.len()).filter(|at| en.votes[*at].right).collect();
                let choices = en.votes.into_iter().zip(zh.votes);
                shown.choices =
                    choices.map(|(en, zh)| Bilingual { en: en.choice, zh: zh.choice }).collect();
            }
        }
        Some(shown.with_question(self.question_tally(cx, asked_at)?))
    }
}

impl Shown {
    /// Adds a question's id and row. Without the phones' votes, a vote does not change the screen.
    pub(crate) fn with_question(self, tally: Tally) -> Shown {
        Shown { question: tally.ballot_id(), tally: Some(tally.with_phones(&[])), ..self }
    }
}
