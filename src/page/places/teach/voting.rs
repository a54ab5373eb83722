//! Voting in a class. Successive presses open the vote, show the votes, and play the answer.

use faultline_engine::link;
use faultline_engine::words::Lang;
use faultline_lab::json;
use faultline_lessons::exercise::Exercise;
use faultline_lessons::listings::Listings;
use faultline_lessons::plan::Slide;
use faultline_lessons::{Interlude, LessonState};

use super::class::{Bilingual, Class, ClassReport, Phase, Shown, Stage, VoteCounts};
use super::course::course_link;
use super::results::{Cohort, Tally};
use crate::page::shell::place::Place;
use crate::page::shell::route::Route;
use crate::page::state::notice::Notice;
use crate::page::state::{Dialog, State};

/// The size limit of a course link for the phones. A longer link omits the trainer's own lessons,
/// since the server accepts 64 KiB in all.
const LONGEST_LINK: usize = 48 << 10;

fn tally(lesson_state: &LessonState, page: usize, cohort: &Cohort) -> Option<Tally> {
    let at = page.checked_sub(1)?;
    let (en, zh) = (lesson_state.asked(at, Lang::En)?, lesson_state.asked(at, Lang::Zh)?);
    Some(Tally {
        cohort: cohort.clone(),
        question: lesson_state.question_id(page)?,
        title: Bilingual::of(|lang| lesson_state.lesson().title(lang).to_owned()),
        asks: Bilingual { en: en.text, zh: zh.text },
        choices: en
            .choices
            .into_iter()
            .zip(zh.choices)
            .map(|(en, zh)| Bilingual { en, zh })
            .collect(),
        truth: lesson_state.right_choices(at),
        votes: lesson_state.votes_at(at),
    })
}

/// Returns a screen's text. Before a vote that is only the slide's sentence, as the rest may give the answer away.
fn text_for_phones(lesson_state: &LessonState, lang: Lang) -> String {
    if lesson_state.has_slide() && lesson_state.has_vote_ahead() {
        lesson_state.key(lang, false).into()
    } else {
        lesson_state.text(lang).join("\n")
    }
}

/// Returns an exercise's code, indented because the phones format indented lines as code.
fn indented_code(exercise: Exercise, lang: Lang) -> String {
    let roles = faultline_lessons::find(exercise.review)
        .map(|review| Listings::of(&review.script.setup).roles);
    let lines = roles.into_iter().flatten().flat_map(|role| role.lines);
    lines.map(|line| format!("    {}", line.text(lang))).collect::<Vec<_>>().join("\n")
}

impl State {
    /// Returns whether a class votes, by phone or by hand.
    pub fn leads(&self) -> bool {
        self.class.is_some() || self.counts
    }

    /// Returns the voting phase, or `None` if no class votes or the run is not at the lesson's step.
    pub fn phase(&self) -> Option<Phase> {
        if self.leads()
            && let Some(attempts) = self.attempts()
        {
            return Some(attempts.phase());
        }
        let run = self.run();
        if self.leads() && run.lesson_state()?.goal().is_some() {
            return Some(Phase::Reading);
        }
        let lesson_state =
            run.lesson_state().filter(|lesson_state| self.leads() && lesson_state.arrived())?;
        Some(match self.stage {
            Stage::Begun if lesson_state.answer(self.lang).is_some() => Phase::Answered,
            Stage::Begun if lesson_state.asks_apart() => Phase::Reading,
            _ if lesson_state.question(self.lang).is_none() => Phase::Reading,
            Stage::Counted => Phase::Counted,
            Stage::Begun | Stage::Asked => Phase::Open,
        })
    }

    /// Handles a press of the slide clicker. `was_warned` means that the previous press stopped at the open vote.
    pub(crate) fn lead(&mut self, onward: bool, was_warned: bool) {
        if self.dialog.take().is_some() {
            return; // the invitation
        }
        let (asks, answers, votes) = self.run().lesson_state().map_or((false, false, 0), |it| {
            let (asks, answers) = (it.question(self.lang), it.answer(self.lang));
            (asks.is_some(), answers.is_some(), it.votes().iter().sum())
        });
        let stage = match (self.phase(), onward) {
            (Some(Phase::Answered | Phase::Reading), true) if asks => Stage::Asked,
            // Some clickers send two presses for one.
            (Some(Phase::Open), true) if votes == 0 && !was_warned => {
                self.notice = Some(Notice::Asking);
                return;
            }
            (Some(Phase::Open), true) => Stage::Counted,
            (Some(Phase::Counted), false) => Stage::Asked,
            (Some(Phase::Open), false) if answers || self.asks_apart() => Stage::Begun,
            (_, true) if self.is_at_end() => return self.open_next(),
            _ => return self.turn(onward),
        };
        self.enter(stage);
    }

    /// Handles the server's [`ClassReport`]. An empty or unreadable report means that the server
    /// has begun another class.
    pub(crate) fn receive_class_report(&mut self, report: &str) {
        let ClassReport { server, counted, standing, students, take_home } =
            json::read(report).unwrap_or_default();
        let VoteCounts { phones, question: asked, counts: votes, closed } = counted;
        let closed = self.class.as_ref().map_or(closed, |class| class.closed);
        if self.class.is_none() && (self.is_at_prologue() || self.is_at_opening()) {
            self.dialog = Some(Dialog::Class);
        }
        if !server.is_empty() && server != self.teach.cohort.server {
            self.meet_server(server);
            // Another browser may have led this class so far.
            if let Some(standing) = &standing {
                self.teach.exercises.round = standing.round;
            }
        }
        self.teach.take_home = take_home;
        let is_first_report = self.class.replace(Class { phones, students, closed }).is_none();
        self.receive_solution_counts(standing);
        if is_first_report && let Some(counts) = self.goal_counts() {
            self.show_goal_slide(counts.slide, false);
        }
        // Late votes may arrive while the run plays the answer. Ignore empty counts then: a
        // restarted server knows no votes.
        let page = self.run().lesson_state().and_then(|it| {
            (1..=it.count()).find(|page| it.question_id(*page).as_ref() == Some(&asked))
        });
        let counts = self.phase() == Some(Phase::Open) || votes.iter().any(|count| *count > 0);
        if !counts {
            return;
        }
        self.count_fix_phones(&asked, &votes);
        if let Some(page) = page {
            let at = self.at;
            self.runs[at].teach(|lesson_state| lesson_state.count_phones(page, votes));
            self.note_votes(at, Some(page));
        }
    }

    /// Begins a new class and shows the invitation, unless this server's class has already voted in another tab.
    fn meet_server(&mut self, server: String) {
        if let Some(known) = self.teach.results.iter().rfind(|tally| tally.cohort.server == server)
        {
            self.teach.cohort = known.cohort.clone();
            return;
        }
        // Restart only a finished course: the server may have lost its class partway through.
        let lesson = self.run().lesson_state().map(|lesson_state| lesson_state.lesson().id);
        if self.is_at_end() && lesson == self.course().lessons.last().copied() {
            self.open_lesson(self.course().lessons[0]);
        } else if self.screen.is_home {
            self.go_home(Place::Teach);
        }
        self.teach.cohort.server = server;
        self.begin_class();
        self.dialog = Some(Dialog::Class);
    }

    /// Begins a new class, whose votes are stored separately from earlier votes.
    pub(super) fn begin_class(&mut self) {
        self.teach.responses.clear();
        self.teach.exercises.begin_round();
        self.teach.cohort.number = 0;
        self.teach.cohort.date.clone_from(&self.teach.today);
    }

    pub(super) fn has_class_voted(&self) -> bool {
        self.teach.results.iter().any(|tally| tally.cohort == self.teach.cohort)
    }

    /// Copies the votes on the question of `page` (from 1), or of the current page, into the results.
    pub(crate) fn note_votes(&mut self, run: usize, page: Option<usize>) {
        let tally = self.runs[run].lesson_state().and_then(|lesson_state| {
            tally(&lesson_state, page.unwrap_or(lesson_state.number()), &self.teach.cohort)
        });
        if let Some(tally) = tally {
            self.note_tally(tally);
        }
    }

    pub(crate) fn note_tally(&mut self, mut tally: Tally) {
        // Revisiting a question must not erase its votes, and receiving yesterday's votes again must not add them.
        if tally.votes.iter().all(|count| *count == 0) || self.teach.results.contains(&tally) {
            return;
        }
        if self.teach.cohort.number == 0 || self.teach.cohort.date != self.teach.today {
            let last =
                self.teach.results.iter().map(|known| known.cohort.number).max().unwrap_or(0);
            self.teach.cohort.number = last.saturating_add(1);
            self.teach.cohort.date = self.teach.today.clone();
            tally.cohort = self.teach.cohort.clone();
        }
        match self.teach.results.iter_mut().find(|known| known.counts_the_same(&tally)) {
            Some(known) => *known = tally,
            None => self.teach.results.push(tally),
        }
    }

    /// Returns what the phones are to show.
    pub fn shown(&self) -> Option<Shown> {
        let phase = self.phase()?;
        let lesson_state = self.run().lesson_state()?;
        let asked_at = lesson_state.number() - usize::from(phase == Phase::Answered);
        let course =
            Some(course_link(self.course(), link::stored)).filter(|it| it.len() < LONGEST_LINK);
        let mut shown = Shown {
            phase,
            course: if self.course().lessons.is_empty() {
                String::new()
            } else {
                course.unwrap_or_else(|| self.course().link())
            },
            link: Route::link_to(&lesson_state).unwrap_or_default(),
            title: Bilingual::of(|lang| lesson_state.lesson().title(lang).to_owned()),
            text: Bilingual::of(|lang| text_for_phones(&lesson_state, lang)),
            hands: lesson_state.hands(asked_at).to_vec(),
            closed: self.class.as_ref().is_some_and(|class| class.closed),
            ..Shown::default()
        };
        if self.is_at_opening() {
            let title = Bilingual::of(|lang| self.opening_title(lang));
            return Some(Shown {
                title,
                course: shown.course,
                closed: shown.closed,
                ..Shown::default()
            });
        }
        if let Some(slide) = self.slide() {
            // Phones do not see the class's results.
            let slide = if slide == Slide::Results { Slide::Tomorrow } else { slide };
            let title = Bilingual::of(|lang| slide.title().say(lang).to_owned());
            let advice = |lang| self.course().advising().map(move |lesson| lesson.advice(lang));
            let text = Bilingual::of(|lang| {
                let task = self.course().slide_text(slide, lang);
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
                phase: Phase::Reading,
                link: String::new(),
                exercise: self.exercise().map(Exercise::id).unwrap_or_default(),
                round: self.teach.exercises.round,
                title,
                text,
                ..shown
            });
        }
        match phase {
            _ if lesson_state.is_at_fix() => return self.shown_fixes(shown),
            _ if lesson_state.goal().is_some() => return self.shown_goal(&lesson_state, shown),
            _ if matches!(lesson_state.interlude(), Some(Interlude::Win | Interlude::Solution)) => {
                return self.shown_after_goal(&lesson_state, shown);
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
        Some(Shown { question: lesson_state.question_id(asked_at)?, ..shown })
    }
}
