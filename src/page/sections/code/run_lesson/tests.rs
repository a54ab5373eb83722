use std::sync::Arc;

use faultline_arenas::ARENAS;
use faultline_engine::catalog::{self, Entry};
use faultline_engine::script::{Question, Show};
use faultline_engine::words::Text;
use faultline_kernel::text::is_chinese;
use faultline_lab::Runner;
use faultline_lessons::{Asked, Lesson, LessonState, Revealed};
use faultline_pictures::explanation::Explanation;
use faultline_pictures::slide_fit::SlideWords;
use faultline_player::base::route::protocol_id;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::free_play::stories;
use faultline_player::player::untested;
use faultline_tiers::sweep;

use super::*;
use crate::page::sections::teach::TeachMessage;
use crate::page::shell::state::State;

const PAUSE: &str = "run lock/redis\nset fencing off\nat 0s submit order 42\nplay 6 steps\npause worker-a 40s\nplay until quiet";

fn played(script: &str) -> Run {
    Run::new(Script::parse(script).unwrap().play().timeline)
}

fn talk_in(lang: Lang, run: &Run, kept: &[&str]) -> String {
    Runner::default().ask(&lesson_ask(lang, run, kept).unwrap().write()).unwrap()
}

fn lesson_of(run: &Run, kept: &[&str]) -> String {
    talk_in(Lang::En, run, kept)
}

/// A generated talk, beside the run that it is about.
struct Talk {
    lang: Lang,
    text: String,
    lesson: Arc<Lesson>,
    run: Timeline,
}

impl Talk {
    /// Generates a run's talk, and checks all that a talk promises.
    fn checked(lang: Lang, run: &Run) -> Talk {
        let (text, mut run) = (talk_in(lang, run, &[]), run.look().clone());
        println!("{text}");
        run.play_out_within(MOST_PLAYED);
        assert_eq!(scripts::open(lang, &text).unwrap().1, []);
        let talk = Talk { lang, lesson: Arc::new(scripts::read(lang, &text).unwrap()), text, run };
        talk.says_each_sentence_once_in_one_language();
        talk.goes_from_the_setup_to_why();
        talk.asks_while_the_end_is_open();
        talk.fits_its_slides();
        talk.cures_the_same_faults();
        talk
    }

    fn slides(&self, visit: &mut dyn FnMut(&LessonState)) {
        let mut lesson_state = LessonState::new(Arc::clone(&self.lesson)).unwrap();
        for number in 1..=lesson_state.count() {
            lesson_state.turn_to(number);
            lesson_state.arrive();
            visit(&lesson_state);
        }
    }

    /// Returns the index of the part that asks, and its question.
    fn question(&self) -> (usize, &Question) {
        let mut parts = self.lesson.script.task.parts.iter().enumerate();
        parts.find_map(|(at, part)| Some((at, part.question.as_ref()?))).unwrap()
    }

    fn says_each_sentence_once_in_one_language(&self) {
        for word in ["zh", "en", "slide", "teaser"] {
            assert!(!self.text.contains(&format!("\n{word} ")), "{word}");
        }
        let mut said = vec![self.lesson.title(self.lang).to_owned()];
        self.slides(&mut |slide| {
            let sentence = slide.key(self.lang, false).to_owned();
            assert_eq!(slide.text(self.lang), [&sentence], "the projector shows all of it");
            assert!(!said.contains(&sentence), "{sentence}");
            said.push(sentence);
        });
        for sentence in said {
            assert_eq!(sentence.contains(is_chinese), self.lang == Lang::Zh, "{sentence}");
        }
    }

    fn goes_from_the_setup_to_why(&self) {
        let (law, damage) = self.run.headline_law().unwrap();
        let why = Explanation::of_law(&self.run, law, self.lang).unwrap();
        let mut has_explained = false;
        self.slides(&mut |slide| {
            let (sentence, step) = (slide.key(self.lang, false), slide.position());
            if slide.number() == 1 {
                let setup = Text::new("Our setup: ", "我们的系统：").say(self.lang);
                assert!(step == 0 && sentence.starts_with(setup) && !sentence.contains('·'));
            } else if slide.show() == Show::Why {
                assert_eq!(step, damage as usize);
                has_explained = true;
            } else if !has_explained {
                let mut told = why.sentences.iter();
                let is_told = told.any(|told| told.step == step && told.text.contains(sentence));
                let is_early = slide.number() <= 2 + usize::from(self.run.has_second_click())
                    && step < why.sentences[0].step;
                assert!(is_told || is_early || self.run.second_click() == Some(step));
                assert_eq!(slide.timeline().fingerprint(), self.run.until(step).fingerprint());
            }
        });
        assert!(has_explained);
    }

    fn asks_while_the_end_is_open(&self) {
        let (law, damage) = self.run.headline_law().unwrap();
        let (asks, question) = self.question();
        let breach = |law| self.run.as_it_stands(law).breach.say(self.lang);
        assert!(question.choices.len() > 1);
        assert_eq!(question.choices.iter().filter(|choice| choice.is_right).count(), 1);
        for choice in &question.choices {
            let is_named = |law| breach(law) == choice.text.own;
            assert_eq!(choice.is_right, is_named(law));
            assert_eq!(choice.is_right, self.run.broken().iter().any(|(law, _)| is_named(*law)));
        }
        let mut before = [self.lesson.title(self.lang), &question.premise.own].concat();
        self.slides(&mut |slide| {
            if slide.number() <= asks + 1 {
                before += slide.key(self.lang, false);
                assert!(slide.position() < damage as usize && !slide.shows_its_damage());
                assert_eq!(self.run.first_damage(slide.position()), None);
            }
        });
        assert!(!before.contains(breach(law)) && !self.lesson.has_cover(), "{before}");
    }

    fn fits_its_slides(&self) {
        self.slides(&mut |slide| {
            let (sentence, beside_code) =
                (slide.key(self.lang, false), matches!(slide.show(), Show::Code(_)));
            assert!(!sentence.ends_with('…'), "{sentence}");
            assert!(SlideWords::Sentence { text: sentence, beside_code }.fits(), "{sentence}");
            if let Some(Asked { text, choices, .. }) = slide.question(self.lang) {
                let choices = &Vec::from_iter(choices.iter().map(String::as_str));
                let sentence = slide.key(self.lang, true);
                let asks = SlideWords::Question { sentence, question: &text, choices, beside_code };
                assert!(asks.fits(), "{asks:?}");
            }
            if let Some(Revealed { question, truth, why, .. }) = &slide.answer(self.lang) {
                let answers = SlideWords::Answer {
                    question,
                    right: truth,
                    because: why,
                    sentence,
                    beside_code,
                };
                assert!(answers.fits(), "{answers:?}");
            }
        });
    }

    fn cures_the_same_faults(&self) {
        let Some(cured) = self.lesson.script.cured() else { return };
        let cured = cured.play().timeline;
        assert!(cured.broken().is_empty() && self.text.contains("\nreplay faults\n"));
        assert_eq!(RunFault::missing(&self.run, &cured), []);
        assert!(untested::in_script(self.lang, &self.lesson).is_empty());
    }
}

/// Lists the damaged runs that a protocol's suggestions lead to.
fn classic_failures(entry: &'static Entry) -> impl Iterator<Item = Run> {
    (0..stories::suggestions(entry).count()).filter_map(move |nth| {
        let mut state = State::new(Lang::En, true);
        state.send(FreePlayMessage::OpenProtocol(protocol_id(entry)));
        state.send(FreePlayMessage::Approach(nth));
        Some(state.run().clone()).filter(|run| has_damage(&run.look()))
    })
}

#[test]
#[ignore = "thorough"]
fn the_classic_failures_of_every_arena_become_talks_that_need_no_repair() {
    for arena in sweep(ARENAS) {
        let entries = sweep(catalog::all().filter(|entry| entry.arena.id == arena.id));
        let mut cures = 0;
        for run in entries.into_iter().flat_map(classic_failures) {
            for lang in Lang::ALL {
                cures += usize::from(Talk::checked(lang, &run).lesson.script.task.cure.is_some());
            }
        }
        assert!(cures > 0, "{}", arena.id);
    }
}

#[test]
fn runs_whose_faults_are_rules_become_such_talks_too() {
    for closing in sweep(faultline_lessons::LESSONS.iter().filter_map(|lesson| lesson.closing())) {
        Talk::checked(Lang::En, &Run::new(closing.solution.play().timeline));
    }
}

#[test]
fn the_place_of_the_right_choice_depends_on_the_run_alone() {
    let place = |lang, script: &str| {
        let talk = Script::parse(&talk_in(lang, &played(script), &[])).unwrap();
        let question = talk.task.parts.into_iter().find_map(|part| part.question).unwrap();
        question.choices.iter().position(|choice| choice.is_right)
    };
    assert_eq!(place(Lang::En, PAUSE), place(Lang::Zh, PAUSE));
    let others =
        (31..36).map(|lease| PAUSE.replace("\nat ", &format!("\nset lease {lease}s\nat ")));
    assert!(others.into_iter().any(|other| place(Lang::En, &other) != place(Lang::En, PAUSE)));
}

#[test]
fn a_talk_keeps_the_runs_own_names_and_they_can_still_be_changed() {
    let named = PAUSE.replace("\nat ", "\nname worker-a pay-7f9c\nname bank card-api\nat ");
    for lang in Lang::ALL {
        let talk = Talk::checked(lang, &played(&named));
        let mut said = String::new();
        talk.slides(&mut |slide| said += slide.key(lang, false));
        assert!(
            said.contains("pay-7f9c") && said.contains("card-api") && !said.contains("worker-a")
        );
        assert_eq!(talk.text.matches("pay-7f9c").count(), 1, "only its `name` line has it");
    }
}

#[test]
fn a_fault_that_does_the_damage_at_once_is_announced_by_the_question() {
    let popped = "run queue/redis-list\nat 0s submit top-ups\n\
                  when worker-a takes crash worker-a 1s\nplay until quiet";
    let talk = Talk::checked(Lang::En, &played(popped));
    assert!(talk.question().1.premise.own.starts_with("Next: worker-a crashes"), "{}", talk.text);
    assert_eq!(talk.text.matches("worker-a crashes").count(), 1);
}

#[test]
fn a_talk_tells_of_a_second_click() {
    let twice = PAUSE.replace("\nplay 6", "\nat 10s submit order 42\nplay 6");
    let tells = |script| lesson_of(&played(script), &[]).contains("clicks a second time");
    assert!(tells(&twice) && !tells(PAUSE));
}

#[test]
fn the_users_own_fix_is_the_cure_only_if_it_survives_the_same_fault() {
    let with = |setting: &str| PAUSE.replace("\nat ", &format!("\nset {setting}\nat "));
    let cure = |fixed: String| {
        let run = played(PAUSE).revised(played(&fixed).look().clone());
        let lesson = lesson_of(&run, &[]);
        lesson.lines().filter(|line| line.starts_with("cure")).collect::<String>()
    };
    assert_eq!(cure(PAUSE.replace("fencing off", "fencing on")), "cure set fencing on");
    // This fix passes the replay, but the search refutes it.
    assert_eq!(cure(with("lease 60s")), "cure set key per-order");
    // This run is harmless only because its pause is shorter.
    assert_eq!(cure(with("lease 10s").replace("40s", "1s")), "cure set key per-order");
    assert!(lesson_ask(Lang::En, &played(&with("key per-order")), &[]).is_none());
}

#[test]
fn the_cure_is_the_best_fix_and_the_lesson_ends_on_its_verdict() {
    let blocked = "run commit/two-phase\nat 0s submit transfer 7\n\
                   when bank-south promises crash transfers\nplay until quiet";
    let lesson = lesson_of(&played(blocked), &[]);
    for said in [
        "for good",
        "\nshow why\n",
        "cure run commit/paxos-commit",
        "Holds: the search cannot break it.",
    ] {
        assert!(lesson.contains(said), "{said}: {lesson}");
    }
    let fenced = played(&PAUSE.replace("fencing off", "fencing on"));
    let lesson = lesson_of(&played(PAUSE).revised(fenced.look().clone()), &[]);
    for said in ["refuses fencing token 1", "Holds, but Redis must keep"] {
        assert!(lesson.contains(said), "{said}: {lesson}");
    }
}

#[test]
fn a_second_talk_gets_its_own_title_and_replaces_nothing() {
    let mut state = State::new(Lang::En, true);
    for _ in 0..2 {
        state.send(TeachMessage::Write(lesson_of(&played(PAUSE), &state.cx.progress.own_lessons)));
    }
    let kept = state.cx.progress.own_lessons.iter().filter_map(|id| faultline_lessons::find(id));
    let titles = Vec::from_iter(kept.map(|talk| talk.title(Lang::En)));
    assert_eq!(titles, ["Redis lock: an incident", "Redis lock: an incident (2)"]);
}

#[test]
fn too_many_steps_suggest_playing_until_quiet() {
    let troubles = scripts::open(Lang::En, &PAUSE.replace("until quiet", "900 steps"));
    assert!(troubles.err().unwrap()[0].what.contains("play until quiet"));
}
