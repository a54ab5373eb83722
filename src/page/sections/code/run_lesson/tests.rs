use faultline_engine::catalog;
use faultline_engine::words::Lang;
use faultline_lab::Runner;
use faultline_lessons::LessonState;
use faultline_pictures::explanation::Explanation;
use faultline_protocols::ARENAS;
use faultline_tiers::sweep;

use super::*;
use crate::page::base::choices::DisplayMode;
use crate::page::base::route::protocol_id;
use crate::page::player::free_play::moves::FreePlayMessage;
use crate::page::player::free_play::stories;
use crate::page::player::untested;
use crate::page::sections::code::CodeMessage;
use crate::page::shell::state::State;

const PAUSE: &str = "run lock/redis\nset fencing off\nat 0s submit order 42\nplay 6 steps\npause worker-a 40s\nplay until quiet";

fn played(script: &str) -> Run {
    Run::new(Script::parse(script).unwrap().play().timeline)
}

fn lesson_of(run: &Run, kept: &[&str]) -> String {
    Runner::default().ask(&lesson_ask(run, kept).unwrap().write()).unwrap()
}

/// Checks the lesson of a run against that run, and tells whether it has a cure.
fn assert_true_lesson(run: &Run) -> bool {
    let (text, mut whole) = (lesson_of(run, &[]), run.look().clone());
    println!("{text}");
    whole.play_out_within(MOST_PLAYED);
    let (law, damage) = whole.headline_law().unwrap();
    let (mut opened, unmet) = scripts::open(Lang::En, &text).unwrap();
    assert_eq!(unmet, []);
    let has_cure = opened.teach(|lesson_state| {
        assert_tells_why(lesson_state, &whole);
        let lesson = lesson_state.lesson().clone();
        let (script, first) = (&lesson.script, lesson.script.play());
        let parts = &script.task.parts;
        let asks = parts.iter().position(|part| part.question.is_some()).unwrap();
        assert!(first.stops[parts[asks].after] < damage as usize);
        assert_eq!(first.stops[parts[asks + 1].after], damage as usize);
        let choices = &parts[asks].question.as_ref().unwrap().choices;
        assert!(choices.len() > 1 && choices.iter().filter(|one| one.is_right).count() == 1);
        for choice in choices {
            let is_named =
                |law| whole.as_it_stands(law).breach.en.eq_ignore_ascii_case(&choice.text.own);
            assert_eq!(choice.is_right, is_named(law));
            assert_eq!(choice.is_right, whole.broken().iter().any(|(law, _)| is_named(*law)));
        }
        let Some(cured) = script.cured() else { return false };
        let cured = cured.play().timeline;
        assert!(cured.broken().is_empty() && text.contains("\nreplay faults\n"));
        assert_eq!(RunFault::missing(&whole, &cured), []);
        assert!(untested::in_script(Lang::En, &lesson).is_empty());
        true
    });
    has_cure.expect("it opens as a lesson")
}

fn assert_tells_why(lesson_state: &mut LessonState, run: &Timeline) {
    for lang in [Lang::En, Lang::Zh] {
        let why = Explanation::of_law(run, run.headline_law().unwrap().0, lang).unwrap();
        for (number, sentence) in (2..).zip(why.sentences) {
            lesson_state.turn_to(number);
            lesson_state.arrive();
            assert_eq!(lesson_state.key(lang, false), sentence.text);
            assert_eq!(lesson_state.position(), sentence.step);
            assert_eq!(
                lesson_state.timeline().fingerprint(),
                run.until(sentence.step).fingerprint()
            );
        }
    }
}

#[test]
fn the_suggested_failures_of_every_arena_become_true_lessons() {
    for arena in sweep(ARENAS) {
        let mut cures = 0;
        for entry in sweep(catalog::all().filter(|entry| entry.arena.id == arena.id)) {
            for nth in 0..stories::suggestions(entry).count() {
                let mut state = State::new(Lang::En, true);
                state.send(FreePlayMessage::OpenProtocol(protocol_id(entry)));
                state.send(FreePlayMessage::Approach(nth));
                if has_damage(&state.run().look()) {
                    cures += usize::from(assert_true_lesson(state.run()));
                }
            }
        }
        assert!(cures > 0, "{}", arena.id);
    }
}

#[test]
fn runs_whose_faults_are_rules_become_true_lessons() {
    for closing in sweep(faultline_lessons::LESSONS.iter().filter_map(|lesson| lesson.closing())) {
        assert_true_lesson(&Run::new(closing.solution.play().timeline));
    }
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
    assert!(lesson_ask(&played(&with("key per-order")), &[]).is_none());
}

#[test]
fn the_cure_is_the_best_fix_and_the_lesson_ends_on_its_verdict() {
    let blocked = "run commit/two-phase\nat 0s submit transfer 7\n\
                   when bank-south promises crash transfers\nplay until quiet";
    let lesson = lesson_of(&played(blocked), &[]);
    for said in [
        "for good",
        "say[why]",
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
fn a_new_lesson_loses_neither_a_draft_nor_a_kept_lesson() {
    let mut state = State::new(Lang::En, true);
    state.send(CodeMessage::Write(Editor::Script, Some("title Half done".into())));
    for script in [PAUSE.into(), PAUSE.replace("40s", "50s")] {
        let text = lesson_of(&played(&script), &state.cx.progress.own_lessons);
        state.send(CodeMessage::OpenLesson(text.clone()));
        assert_eq!(state.editor_shown().unwrap().text(Lang::En), text);
        state.send(CodeMessage::Present);
        assert!(state.cx.window.mode == DisplayMode::Presented);
        assert_eq!(state.run().lesson_state().unwrap().lesson().source, text);
    }
    assert_eq!(state.cx.progress.own_lessons.len(), 2);
    assert_eq!(state.code[Editor::Script as usize].offers(Lang::En)[0].own_line, "title Half done");
}

#[test]
fn too_many_steps_suggest_playing_until_quiet() {
    let troubles = scripts::open(Lang::En, &PAUSE.replace("until quiet", "900 steps"));
    assert!(troubles.err().unwrap()[0].what.contains("play until quiet"));
}
