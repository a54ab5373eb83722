//! Every lesson plays, forwards and backwards, and its cure cures.

mod cases;
mod core_path;
mod wording;

use faultline_engine::script::Part;
use faultline_engine::{By, Instruction, Until};
use faultline_kernel::{Action, Fingerprint, NodeId, Span};
use faultline_tiers::sweep;

use crate::*;

fn lesson_states() -> impl Iterator<Item = LessonState> {
    sweep(with_recipes()).map(|lesson| match LessonState::new(Arc::clone(lesson)) {
        Ok(lesson_state) => lesson_state,
        Err(halt) => panic!("{}: {halt:?}", lesson.id),
    })
}

/// Returns an open lesson's page, side, step and fingerprint.
fn place(lesson_state: &LessonState) -> (usize, Side, usize, Fingerprint) {
    let fingerprint = lesson_state.timeline().fingerprint();
    (lesson_state.number(), lesson_state.side(), lesson_state.position(), fingerprint)
}

fn forwards(lesson_state: &mut LessonState) -> Vec<(usize, Side, usize, Fingerprint)> {
    let mut places = vec![place(lesson_state)];
    while lesson_state.next_page() {
        assert!(lesson_state.arrived());
        places.push(place(lesson_state));
    }
    places
}

/// Opens the previous page, and jumps to its step. Returns `false` on the first page.
fn turn_back(lesson_state: &mut LessonState) -> bool {
    let has_turned = lesson_state.number() > 1 && lesson_state.turn_to(lesson_state.number() - 1);
    lesson_state.arrive();
    has_turned
}

#[test]
fn each_plays_to_its_end_and_back_and_to_its_end_again() {
    for mut lesson_state in lesson_states() {
        let first = forwards(&mut lesson_state);
        assert_eq!(first.len(), lesson_state.count());
        let mut back = vec![place(&lesson_state)];
        while turn_back(&mut lesson_state) {
            assert!(lesson_state.arrived());
            back.push(place(&lesson_state));
        }
        back.reverse();
        assert_eq!(first, back);
        assert_eq!(first, forwards(&mut lesson_state));
        let stages = lesson_state.timelines();
        assert!(stages.iter().all(|timeline| timeline.branches().len() == 1), "nothing forked");
    }
}

#[test]
fn each_can_be_walked_a_step_at_a_time() {
    for mut lesson_state in lesson_states() {
        let jumped = forwards(&mut lesson_state);
        for expected in jumped.iter().rev().chain(&jumped) {
            assert!(lesson_state.turn_to(expected.0));
            while lesson_state.approach() {}
            assert_eq!(place(&lesson_state), *expected);
        }
    }
}

#[test]
fn each_comes_back_to_its_own_way_whatever_the_learner_does() {
    for mut lesson_state in lesson_states() {
        let expected = forwards(&mut lesson_state);
        lesson_state.turn_to(1);
        lesson_state.arrive();
        for place_expected in &expected {
            lesson_state.turn_to(place_expected.0);
            lesson_state.arrive();
            assert_eq!(place(&lesson_state), *place_expected);
            let log = lesson_state.timeline().branch().log();
            assert!(
                log.iter().all(|entry| !matches!(entry.by, By::Hand { .. })),
                "a way of its own"
            );
            // Interfere at the current step and at an earlier step, and then let time pass on the new branch.
            let here = lesson_state.position();
            let timeline = lesson_state.timeline_mut();
            let _ = timeline.give(Span::ZERO, &Instruction::Do(Action::Pause(NodeId(1))), None);
            timeline.seek(here / 2);
            let crash = Instruction::Do(Action::Crash { node: NodeId(2), keep: 0 });
            // The node may be down already.
            let forks = timeline.give(Span::ZERO, &crash, Some(Span::s(3))).is_ok() && here > 0;
            let _ = timeline.play(Until::For(Span::ms(7)));
            assert!(lesson_state.timeline().branches().len() > 1 || !forks);
        }
        assert!(lesson_state.turn_to(1));
        lesson_state.arrive();
        assert_eq!(forwards(&mut lesson_state), expected);
    }
}

/// The golden runs check which law each mistake breaks.
#[test]
fn the_mistake_costs_something_and_the_cure_keeps_every_law() {
    for mut lesson_state in
        lesson_states().filter(|lesson_state| !lesson_state.lesson().is_introduction())
    {
        let last = lesson_state.count();
        lesson_state.turn_to(last);
        for lang in Lang::ALL {
            let [mistake, cure] = lesson_state.outcomes(lang).expect("it has a cure");
            let costs = mistake.is_bad || mistake.messages > cure.messages;
            assert!(costs && !cure.is_bad, "{}", lesson_state.lesson().id);
            assert_ne!(mistake.label, cure.label);
        }
        assert!(lesson_state.timeline_of(Side::Cure).index().misfires().is_empty());
    }
}

/// This mistake breaks no law but costs messages, and the text must give the right numbers.
#[test]
fn the_herd_says_what_it_costs() {
    let mut lesson_state = LessonState::new(Arc::clone(find("the-herd").unwrap())).unwrap();
    forwards(&mut lesson_state);
    let mut told = Vec::new();
    for run in [Side::Mistake, Side::Cure] {
        let timeline = lesson_state.timeline_of(run);
        let sent =
            (1..=timeline.len()).flat_map(|step| timeline.record(step).unwrap().sent.clone());
        let woken = sent.filter(|sent| sent.text.starts_with("WatchedEvent")).count();
        told.push((timeline.index().messages().len(), woken));
    }
    turn_back(&mut lesson_state);
    let said = lesson_state.text(Lang::En).concat();
    lesson_state.next_page();
    let [herd, one_each] = [told[0], told[1]];
    assert!(herd.0 > one_each.0 && herd.1 > one_each.1);
    let messages = format!("with {} messages instead of {}", one_each.0, herd.0);
    let woken = format!("{} notifications instead of {}", one_each.1, herd.1);
    assert!(said.contains(&messages) && said.contains(&woken), "{told:?}");
    let sides = lesson_state.outcomes(Lang::En).unwrap();
    assert_eq!([sides[0].messages, sides[1].messages], [herd.0, one_each.0]);
    assert_eq!(sides[0].books, sides[1].books);
}

#[test]
fn each_question_has_its_truth_among_its_choices_and_is_answered_at_the_next_page() {
    for lesson in sweep(LESSONS.iter()) {
        let mut asked = 0;
        let choices =
            |lesson_state: &LessonState| lesson_state.question(Lang::En).map(|asked| asked.choices);
        for wanted in 0..9 {
            let mut lesson_state = LessonState::new(Arc::clone(lesson)).unwrap();
            let mut right = 0;
            loop {
                let prediction = choices(&lesson_state).filter(|choices| wanted < choices.len());
                lesson_state.predict(wanted);
                assert_eq!(lesson_state.prediction().is_some(), prediction.is_some());
                let choices = choices(&lesson_state);
                if !lesson_state.next_page() {
                    break;
                }
                let verdict = lesson_state.verdict(Lang::En);
                assert_eq!(verdict.is_some(), prediction.is_some());
                if let (Some(verdict), Some(choices)) = (verdict, choices) {
                    asked += usize::from(wanted == 0);
                    let (said, is_right) = verdict.predicted.clone().expect("it was predicted");
                    right += usize::from(is_right);
                    assert!(choices.contains(&verdict.truth), "{verdict:?}");
                    assert_eq!(is_right, verdict.truth == said);
                    assert!(
                        !verdict.why.is_empty() && !verdict.why.starts_with("At 0"),
                        "{verdict:?}"
                    );
                }
            }
            assert_eq!(lesson_state.score().0, right);
        }
        assert!((1..=3).contains(&asked), "{}: {asked} questions", lesson.id);
    }
}

#[test]
fn each_question_names_its_moment_and_is_answered_no_sooner() {
    for lesson_state in lesson_states() {
        let lesson = lesson_state.lesson();
        for (at, part) in lesson.script.task.parts.iter().enumerate() {
            let Some(question) = &part.question else { continue };
            let place = format!("{}, part {}", lesson.id, at + 1);
            assert!(
                question.moment.is_some()
                    && !question.premise.is_empty()
                    && !question.reason.is_empty(),
                "{place}"
            );
            assert!(lesson_state.pages[at].judged <= lesson_state.pages[at + 1].step, "{place}");
            assert!(lesson_state.asked(at, Lang::En).unwrap().choices.len() <= 5, "{place}");
        }
    }
}

#[test]
fn each_part_has_short_paragraphs_and_none_is_an_empty_stage() {
    for lesson_state in lesson_states() {
        let lesson = lesson_state.lesson();
        let learner_begins = !lesson.script.task.parts[0].exercise.is_empty();
        assert!(lesson_state.pages[0].step > 0 || learner_begins, "{}", lesson.id);
        for Part { text, .. } in &lesson.script.task.parts {
            assert!(text.own.lines().all(|line| line.split(' ').count() <= 60), "{text:?}");
        }
    }
    for lesson in LESSONS.iter().filter(|lesson| !lesson.is_introduction()) {
        assert!(lesson.summary(Lang::En).advice.starts_with("In your system"), "{}", lesson.id);
    }
}

#[test]
fn a_question_is_judged_at_its_moment_and_offers_what_the_other_run_would_say() {
    let asked = |judged: &str| {
        let mut lesson_state = own(&format!(
            "run commit/card\nset key per-attempt\nat 0s submit transfer 7\nwhen bank-north applies drop bank-north -> transfers\n\
             ask balance alice\n{judged}\ncure set key per-order\nplay 1 step\nsay Cured."
        ));
        lesson_state.outline(Lang::En).swap_remove(0)
    };
    assert_eq!(asked("").truth, "1000.00", "without a moment, that of the next part counts");
    let Outlined { truth, asked, .. } = asked("judged at the end");
    assert_eq!(truth, "900.00");
    assert!(asked.unwrap().choices.contains(&"800.00".to_owned()));
}

#[test]
fn the_deadlock_is_still_there_on_its_lessons_first_screen() {
    let mut lesson_state =
        LessonState::new(Arc::clone(find("two-rows-opposite-order").unwrap())).unwrap();
    lesson_state.turn_to(0);
    lesson_state.arrive();
    assert_eq!(lesson_state.timeline().world().books().payments[0].times(), 0);
}

#[test]
fn each_is_told_in_both_languages() {
    let chinese = |text: &str| text.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c));
    let both = |en: &str, zh: &str| {
        assert!(!en.is_empty() && !chinese(en), "{en}");
        assert!(chinese(zh) && !zh.contains([',', ';', '?', '!']), "{zh}");
        assert_eq!(faultline_engine::words::unspaced(zh), None, "{zh}");
    };
    for mut lesson_state in lesson_states() {
        let lesson = Arc::clone(lesson_state.lesson());
        both(lesson.title(Lang::En), lesson.title(Lang::Zh));
        both(lesson.teaser(Lang::En), lesson.teaser(Lang::Zh));
        let most = if lesson.is_introduction() { 14 } else { 10 };
        let length = if RECIPES.contains(&lesson.id) { 5..=6 } else { 6..=most };
        assert!(length.contains(&lesson_state.count()));
        loop {
            both(&lesson_state.text(Lang::En).concat(), &lesson_state.text(Lang::Zh).concat());
            for text in lesson_state.text(Lang::En) {
                assert!(text.matches(". ").count() <= 7, "{text}");
            }
            let questions = Lang::ALL.map(|lang| lesson_state.question(lang));
            if let [Some(en), Some(zh)] = questions {
                both(&en.text, &zh.text);
                assert_eq!(en.choices.len(), zh.choices.len());
                println!("{}\n  {:?}\n{}\n  {:?}", en.text, en.choices, zh.text, zh.choices);
                lesson_state.predict(0);
            }
            if !lesson_state.next_page() {
                break;
            }
            for lang in Lang::ALL {
                if let Some(revealed) = lesson_state.verdict(lang) {
                    println!("    {} {}", revealed.truth, revealed.why);
                }
            }
        }
    }
}

const OWN: &str = "title 谁会付两次？\ntask Read this. # and this\ntask And this.\n\nrun lock/redis\n\
    set fencing off\n# A comment of the author\nat 0s submit order 42\n\
    when worker-a acquires pause worker-a 40s\n\nplay until worker-a acquires\n\
    ask believers\nplay until worker-b acquires\nask charges How often does Alice pay?\n";

fn own(source: &str) -> LessonState {
    let lesson = Lesson::new("", source.to_owned()).expect("it can be read");
    LessonState::new(Arc::new(lesson)).expect("it can be played")
}

#[test]
fn a_script_of_ones_own_asks_and_its_run_answers() {
    let mut own = own(OWN);
    assert_eq!(own.text(Lang::En), ["Read this. # and this", "And this."]);
    assert_eq!((own.count(), own.arrived()), (3, true));
    let asked = own.question(Lang::En).expect("a question");
    assert_eq!(asked.text, "When the run stops next, who will believe they hold the lock?");
    let both = asked.choices.iter().position(|it| it == "worker-a and worker-b");
    own.predict(both.expect("a choice"));
    own.next_page();
    assert!(own.verdict(Lang::En).expect("an answer").predicted.expect("it was").1);
    assert_eq!(own.question(Lang::Zh).expect("a question").text, "How often does Alice pay?");
    own.predict(1);
    own.next_page();
    let verdict = own.verdict(Lang::En).expect("an answer");
    assert_eq!(
        (verdict.predicted, verdict.truth.as_str()),
        (Some(("once".to_owned(), false)), "twice")
    );
    assert_eq!((own.question(Lang::En), own.position()), (None, own.timeline().len()));
}

#[test]
fn an_author_writes_the_choices_and_marks_none_one_or_several_as_right() {
    let ask = |choices: &str| {
        own(&format!(
            "run lock/none\nsay Look.\nask What would you do?\nzh 怎么办？\n{choices}play 1s\nsay So.\n"
        ))
    };
    let mut poll = ask("choice Wait\nzh 等\nchoice Ask\n");
    let asked = poll.question(Lang::Zh).expect("a question");
    assert_eq!(
        (asked.text.as_str(), &*asked.choices),
        ("怎么办？", &["等".into(), "Ask".into()][..])
    );
    poll.predict(1);
    poll.next_page();
    assert_eq!((poll.verdict(Lang::En), poll.score()), (None, (0, 0)));
    let mut review = ask("choice Wait\nright Ask\nright Look it up\n");
    review.predict(2);
    review.next_page();
    let verdict = review.verdict(Lang::En).expect("an answer");
    assert_eq!(
        (verdict.predicted, verdict.truth.as_str(), verdict.why.as_str()),
        (Some(("Look it up".to_owned(), true)), "Ask and Look it up", "")
    );
    assert_eq!(review.score(), (1, 1));
}

#[test]
fn what_is_done_by_hand_belongs_to_the_lesson() {
    let mut own = own("run lock/none\nat 0s submit order 42\nsay One.\nplay 3 steps\n\
        crash bank\nplay 5s\nsay Two.\nplay until quiet\nsay Three.\n");
    let first = forwards(&mut own);
    assert!(first[1].2 > 3 && own.take_own_runs().is_empty());
    let instruction = Instruction::Do(Action::Pause(NodeId(1)));
    own.turn_to(2);
    own.arrive();
    own.timeline_mut().give(Span::ZERO, &instruction, None).expect("it is up");
    assert!(!own.arrived());
    own.turn_to(1);
    own.arrive();
    assert_eq!(forwards(&mut own), first);
    assert_eq!(own.take_own_runs().len(), 1);
}

#[test]
fn whoever_writes_a_lesson_sees_its_answers_and_which_the_screen_gives_away() {
    let told: Vec<_> =
        own(OWN).outline(Lang::En).into_iter().map(|it| (it.truth, it.is_known)).collect();
    let expected = [("worker-a and worker-b", false), ("twice", false), ("", false)];
    assert_eq!(told, expected.map(|(truth, is_known)| (truth.to_owned(), is_known)));
    let idle = "run lock/redis\nat 0s submit order 42\nsay One.\nask balance alice\nplay 3 steps\nsay Two.\n";
    assert!(own(idle).outline(Lang::En)[0].is_known, "nobody has charged");
}
