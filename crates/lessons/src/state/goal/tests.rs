//! Every goal has an attempt that wins, and a plausible one that fails.

use faultline_engine::Instruction;
use faultline_engine::explain::weak_spots::{SpotPlan, SpotTarget};
use faultline_engine::run::turns;
use faultline_engine::words::Lang;
use faultline_kernel::{NodeId, Span};
use faultline_tiers::sweep;

use super::*;
use crate::{Interlude, LESSONS, LessonState, Side, chapters, find};

/// For each goal: its lesson, a winning attempt, a failing attempt, and the verdict on the failure.
/// An attempt is a step with a machine or a message, or the servers that run the first statements.
const ATTEMPTS: &[(&str, &str, &str, Text)] = &[
    (
        "did-the-charge-go-through",
        "4 bank-north transfers",
        "2 transfers bank-north",
        OTHER_MESSAGE,
    ),
    ("the-job-that-ran-before-the-commit", "5 transfers", "2 transfers", EARLY),
    ("the-half-message", "6 transfers bank-north", "2 transfers broker", OTHER_MESSAGE),
    ("the-event-nobody-published", "5 transfers", "4 transfers", EARLY),
    ("the-lock-that-expired", "5 bank worker-a", "3 redis worker-a", OTHER_MESSAGE),
    ("whose-lock-did-you-delete", "5 worker-a", "5 redis", ELSEWHERE),
    ("two-rows-opposite-order", "9 worker-a", "11 worker-a", LATE),
    ("double-spend", "app-b app-a", "app-a", SAFE),
    (
        "the-lock-that-was-released-before-the-commit",
        "app-a app-a app-a app-a app-b app-b",
        "app-a app-b",
        SAFE,
    ),
    ("the-sum-that-was-checked-twice", "app-a app-a app-b", "app-a", SAFE),
    ("shipped-twice", "18 database shop-b", "11 provider shop-b", OTHER_MESSAGE),
    ("found-the-next-morning", "11 provider", "11 shop-b", ELSEWHERE),
    ("one-click-too-many", "15 phone", "8 phone", EARLY),
    ("the-replica-did-not-know", "10 redis-1", "10 redis-2", ELSEWHERE),
    ("the-job-that-ran-twice", "1 worker-a", "7 worker-a", LATE),
    ("the-task-that-died-with-its-worker", "12 worker-b", "8 worker-a", LATE),
    ("the-batch-that-took-too-long", "9 worker-a", "4 worker-a", EARLY),
    (
        "the-transaction-nobody-ended",
        "6 transfers bank-north",
        "4 bank-south transfers",
        OTHER_MESSAGE,
    ),
    ("slow-is-not-dead", "9 worker-b", "12 worker-b", LATE),
    ("in-doubt-for-ever", "2 transfers", "1 transfers", EARLY),
    ("the-forgotten-promise", "3 bank-north", "4 transfers", ELSEWHERE),
    ("bob-has-spent-it", "4 transfers bank-north", "2 transfers bank-south", OTHER_MESSAGE),
    ("the-try-that-came-late", "2 transfers bank-south", "3 bank-north transfers", OTHER_MESSAGE),
    ("the-saga-that-gave-up", "2 transfers bank-north", "5 bank-south transfers", OTHER_MESSAGE),
    ("the-refund-that-bounced", "4 transfers bank-south", "2 transfers bank-north", OTHER_MESSAGE),
    (
        "the-undo-that-undid-nothing",
        "8 bank-south transfers",
        "2 transfers bank-south",
        OTHER_MESSAGE,
    ),
    ("three-phases-and-a-partition", "6 bank-north", "6 transfers", ELSEWHERE),
    ("the-backup-took-over-too-soon", "3 replica-b", "25 replica-a", LATE),
    ("the-balance-from-yesterday", "12 replica-a", "15 replica-b", ELSEWHERE),
    ("answer-or-be-right", "19 replica-a", "19 replica-b", ELSEWHERE),
    ("atomic-is-not-isolated", "6 transfers bank-south", "2 transfers bank-south", OTHER_MESSAGE),
    ("the-balance-that-came-back", "4 app-b", "2 app-b", EARLY),
    ("setnx-then-the-lights-went-out", "2 worker-a", "6 worker-a", LATE),
    ("the-lock-that-was-taken-twice", "3 redis worker-a", "2 worker-a redis", OTHER_MESSAGE),
    ("the-row-that-stayed", "6 worker-a", "6 bank", ELSEWHERE),
    ("the-sleeping-client", "15 worker-a", "10 worker-a", EARLY),
    ("one-crash-blocks-everybody", "2 worker-c", "7 worker-c", LATE),
    ("the-clock-that-jumped", "12 redis-1", "12 redis-4", ELSEWHERE),
    ("a-master-came-back-empty", "12 redis-2", "3 redis-3", EARLY),
    ("a-majority-asleep", "2 worker-a", "19 worker-a", LATE),
    (
        "the-cancel-that-made-money",
        "2 transfers bank-north",
        "3 bank-north transfers",
        OTHER_MESSAGE,
    ),
];

fn lesson_state(id: &str) -> LessonState {
    LessonState::new(find(id).unwrap().clone()).unwrap()
}

fn at_goal(id: &str) -> LessonState {
    let mut lesson_state = lesson_state(id);
    lesson_state.turn_to(
        (0..lesson_state.count())
            .position(|page| lesson_state.goal_lines(page).is_some())
            .expect(id)
            + 1,
    );
    lesson_state.open_named_screen("/goal");
    lesson_state
}

fn verdict_on(lesson_state: &mut LessonState, attempt: &str) -> Option<Text> {
    lesson_state.end_own_try();
    let names = lesson_state.timeline().world().names();
    let nodes: Vec<_> = attempt
        .split(' ')
        .filter_map(|name| Some(NodeId(names.iter().position(|known| known == name)? as u8)))
        .collect();
    if let Ok(step) = attempt.split(' ').next()?.parse() {
        let FaultGoal { baseline, fault, .. } = lesson_state.goal()?;
        let is_meant = |spot: &Spot| match spot.target {
            SpotTarget::Message(number) => {
                let line = baseline.run.index().messages()[number as usize];
                nodes == [line.from, line.to]
            }
            _ => *spot == Spot::new(step, nodes[0].0, SpotTarget::Lane),
        };
        let spot = baseline.places(fault.kind, 1..=step).into_iter().rfind(is_meant);
        lesson_state.place_fault(spot.expect(attempt));
    } else {
        let first_ready = |run: &Timeline| {
            run.world().world().node_ids().find(|node| turns::has_turn(run.world(), *node))
        };
        let mut named = nodes.into_iter();
        while let Some(node) = named.next().or_else(|| first_ready(lesson_state.timeline())) {
            assert!(lesson_state.try_own(&|run| turns::take_turn(run, node)), "{attempt}");
        }
    }
    lesson_state.own_try.as_ref()?.verdict
}

#[test]
fn each_goal_is_won_by_one_attempt_and_missed_by_another() {
    for &(id, win, miss, why) in sweep(ATTEMPTS.iter()) {
        let mut lesson_state = at_goal(id);
        assert!(
            lesson_state.goal().unwrap().fault.without.broken().is_empty(),
            "{id} needs its fault"
        );
        assert_eq!(
            [win, miss].map(|attempt| verdict_on(&mut lesson_state, attempt)),
            [Some(WON), Some(why)],
            "{id}"
        );
    }
}

#[test]
fn core_lock_and_commit_lessons_with_damage_have_a_goal_fix_it_and_a_challenge() {
    for chapter in chapters::CHAPTERS {
        let further =
            chapter.level(false).filter(|_| ["locks", "transactions"].contains(&chapter.id));
        let lessons = chapter.level(true).chain(further).filter_map(|listed| find(listed.id));
        for lesson in lessons.filter(|lesson| !lesson.is_about_messages()) {
            assert!(
                lesson.source.contains("\ntry[goal]")
                    && lesson.source.contains("\nfix[")
                    && lesson.closing().is_some(),
                "{}",
                lesson.id
            );
        }
    }
    for lesson in LESSONS.iter() {
        assert_eq!(
            lesson.source.contains("\ntry[goal]"),
            ATTEMPTS.iter().any(|(id, ..)| *id == lesson.id),
            "{}",
            lesson.id
        );
    }
}

#[test]
fn help_comes_with_the_second_miss_and_each_place_of_the_hint_wins() {
    let mut lesson_state = at_goal("in-doubt-for-ever");
    for (attempt, is_helped) in [("1 transfers", false), ("3 bank-north", true)] {
        verdict_on(&mut lesson_state, attempt);
        assert_eq!(lesson_state.goal_record.needs_help(), is_helped);
    }
    lesson_state.show_hint(true);
    while lesson_state.paint_hint().is_some() {}
    let winning = lesson_state.goal().unwrap().hint.as_ref().unwrap().winning.clone();
    assert!(winning.len() >= 4);
    for spot in winning {
        lesson_state.place_fault(spot);
        assert!(lesson_state.has_won(), "{spot:?}");
    }
}

/// Goes from a goal to the lesson's end. Lists the questions and new terms on the way, and counts the screens.
fn taught_from_goal(mut lesson_state: LessonState) -> (Vec<String>, usize) {
    let (mut taught, mut screens) = (Vec::new(), 0);
    loop {
        match lesson_state.screen_beside(true) {
            Some(None) if lesson_state.interlude() == Some(crate::Interlude::Win) => {
                lesson_state.resume_after_win()
            }
            Some(screen) => lesson_state.open_screen(screen),
            None => {
                lesson_state.open_screen(None);
                for lang in Lang::ALL {
                    let texts =
                        [lesson_state.text(lang), vec![lesson_state.key(lang, false)]].concat();
                    taught.extend(
                        lesson_state
                            .new_terms(lang, &texts)
                            .iter()
                            .map(|new| new.term.name.en.to_owned()),
                    );
                    taught.extend(lesson_state.question(lang).map(|asked| asked.text));
                    taught.extend(lesson_state.answer(lang).map(|answer| answer.truth));
                }
                if !lesson_state.next_page() {
                    return (taught, screens);
                }
                lesson_state.enter_page(true);
            }
        }
        screens += 1;
    }
}

#[test]
fn a_winner_meets_every_question_and_term_on_a_path_that_is_no_longer() {
    for &(id, win, ..) in sweep(ATTEMPTS.iter()) {
        let mut winner = at_goal(id);
        assert_eq!(verdict_on(&mut winner, win), Some(WON), "{id}");
        let [won, shown] = [winner, at_goal(id)].map(taught_from_goal);
        assert_eq!(won.0, shown.0, "{id}");
        assert!(won.1 <= shown.1, "{id}");
    }
}

#[test]
fn the_goals_of_xa_zookeeper_and_redlock_hand_out_another_fault_than_their_story() {
    for id in ["the-transaction-nobody-ended", "the-sleeping-client", "a-majority-asleep"] {
        let lesson_state = at_goal(id);
        let story = OpenFault::of(lesson_state.rehearsed(Side::Mistake)).unwrap();
        assert_ne!(lesson_state.goal().unwrap().fault.kind, story.kind, "{id}");
    }
}

#[test]
fn a_miss_quotes_the_answer_that_kept_the_money_safe() {
    for (id, miss, answer) in [
        ("the-lock-that-expired", "4 worker-a bank", "“paid”."),
        ("double-spend", "app-a", "“balance = 20”."),
    ] {
        let mut lesson_state = at_goal(id);
        verdict_on(&mut lesson_state, miss);
        let told = lesson_state
            .goal()
            .unwrap()
            .new_answer(lesson_state.scripted_run(), Lang::En)
            .expect(id);
        assert!(told.ends_with(answer), "{told}");
    }
}

#[test]
fn a_replaced_goal_stays_won() {
    for (id, address) in
        [("the-sleeping-client", "pause/goal"), ("the-transaction-nobody-ended", "prepared/goal")]
    {
        let mut lesson_state = lesson_state(id);
        let old = OpenFault::of(lesson_state.rehearsed(Side::Mistake)).unwrap();
        lesson_state.open_at(&crate::Bookmark { part: address.into(), ..Default::default() });
        lesson_state.restore_own_try(old.placed(old.after, &[old.action]).unwrap());
        assert!(lesson_state.has_won() && lesson_state.goal_record.win.is_some(), "{id}");
    }
}

#[test]
fn another_kind_of_fault_does_not_win() {
    let mut lesson_state = at_goal("in-doubt-for-ever");
    let Action::Crash { node, .. } = lesson_state.goal().unwrap().fault.action else { panic!() };
    lesson_state.timeline_mut().seek(4);
    lesson_state.try_own(&|run| run.give(Span::ZERO, &Instruction::Do(Action::Pause(node)), None));
    assert_eq!(lesson_state.own_try.unwrap().verdict, Some(OTHER_KIND));
}

#[test]
fn a_bank_in_doubt_cannot_tell_the_run_that_commits_from_the_one_that_aborts() {
    let mut lesson_state = lesson_state("how-two-phase-commit-works");
    lesson_state.turn_to(lesson_state.lesson.part_named("in-doubt").unwrap());
    let bank = lesson_state.viewpoint().unwrap();
    lesson_state.next_page();
    let [committed, aborted] = ["/case-1", "/case-2"].map(|case| {
        lesson_state.open_named_screen(case);
        assert_eq!(lesson_state.viewpoint(), None, "the veil has lifted");
        let run = lesson_state.timeline();
        let own = (1..=run.position())
            .filter_map(|step| run.record(step))
            .filter(|record| record.node == Some(bank));
        let heard: Vec<_> =
            own.map(|record| record.arrived.as_ref().map(|arrived| arrived.text.clone())).collect();
        let mut verbs = run.index().events().iter().map(|(_, event)| event.verb.name);
        (heard, verbs.find(|verb| ["commits", "aborts"].contains(verb)))
    });
    assert_eq!(committed.0, aborted.0);
    assert_eq!([committed.1, aborted.1], [Some("commits"), Some("aborts")]);
}

#[test]
fn four_lessons_show_a_window_that_their_fix_closes() {
    for id in
        ["the-lock-that-expired", "double-spend", "did-the-charge-go-through", "in-doubt-for-ever"]
    {
        let mut lesson_state = lesson_state(id);
        lesson_state.turn_to(lesson_state.count());
        lesson_state.enter_page(true);
        let hurts = |SpotPlan { baseline, fault, steps, .. }: &SpotPlan| {
            let runs = baseline
                .spots(*fault, steps.clone())
                .into_iter()
                .filter_map(|spot| baseline.struck(*fault, spot));
            runs.map(|run| baseline.judge(*fault, &run).0).any(|outcome| outcome.hurts())
        };
        assert_eq!(
            lesson_state.maps().iter().map(hurts).collect::<Vec<_>>(),
            [true, false],
            "{id}"
        );
    }
}

#[test]
fn every_introduction_ends_on_its_figure_and_compares_no_runs() {
    for lesson in sweep(LESSONS.iter().filter(|lesson| lesson.is_introduction())) {
        let mut lesson_state = lesson_state(lesson.id);
        lesson_state.turn_to(lesson_state.count());
        let has_logs = !lesson.subject().settings.logs().is_empty();
        assert_ne!(lesson_state.is_at_figure(), has_logs, "{}", lesson.id);
        assert!(lesson_state.before_and_after(Lang::En).is_none(), "{}", lesson.id);
    }
}

#[test]
fn a_goals_condition_covers_a_win_without_the_reaper() {
    let script = "run queue/redis-reliable\nset effect unkeyed\nset dead-after 600s\nat 0s submit top-ups\n\
        when worker-a takes pause bank 90s\nplay until quiet";
    let run = faultline_engine::Script::parse(script).unwrap().play().timeline;
    let lesson_state = at_goal("slow-is-not-dead");
    assert!(lesson_state.goal().unwrap().is_met_by(&run));
    assert!(
        lesson_state.goal_texts().unwrap().reason.say(Lang::En).contains("or its worker retries")
    );
}

#[test]
fn a_goals_condition_covers_a_deadlock_by_a_cut_of_the_database() {
    let mut lesson_state = at_goal("two-rows-opposite-order");
    assert_eq!(verdict_on(&mut lesson_state, "2 database"), Some(WON));
    assert!(lesson_state.goal_texts().unwrap().reason.say(Lang::En).contains("each worker must"));
}

#[test]
fn a_winner_skips_the_part_that_only_repeats_the_win() {
    let mut winner = at_goal("whose-lock-did-you-delete");
    assert_eq!((verdict_on(&mut winner, "5 worker-a"), winner.at), (Some(WON), 1));
    winner.resume_after_win();
    assert_eq!(winner.at, 3);
}

#[test]
fn a_winner_is_not_asked_for_the_same_fault_again() {
    for id in ["did-the-charge-go-through", "answer-or-be-right", "in-doubt-for-ever"] {
        let mut lesson_state = at_goal(id);
        lesson_state.open_screen(None);
        lesson_state.arrive();
        assert!(lesson_state.your_turn(Lang::En).is_some(), "{id} asks whoever has not won");
        let faults_end = lesson_state.after_faults();

        lesson_state.goal_record.win = Some(lesson_state.goal_texts().unwrap().play());
        assert_eq!(
            (lesson_state.your_turn(Lang::En), lesson_state.solution()),
            (None, None),
            "{id}"
        );
        assert_eq!(
            lesson_state.after_faults(),
            faults_end,
            "{id}: a question still follows the fault"
        );
    }
}

#[test]
fn a_winner_meets_each_question_but_no_later_part_that_only_retells_the_run() {
    let mut winner = at_goal("in-doubt-for-ever");
    assert_eq!(verdict_on(&mut winner, "2 transfers"), Some(WON));
    winner.resume_after_win();
    let mut met = vec![winner.part_name()];
    while winner.narrated_run() == 0 {
        winner.turn_to(winner.next_number());
        met.push(winner.part_name());
    }
    assert_eq!(met, ["votes", "in-doubt", "damage", "again"]);

    let mut winner = at_goal("double-spend");
    winner.goal_record.win = Some(winner.goal_texts().unwrap().play());
    winner.resume_after_win();
    winner.turn_to(winner.next_number());
    assert_eq!(winner.part_name(), "updates");
}

#[test]
fn only_whoever_comes_from_a_played_answer_is_greeted_back() {
    let mut lesson_state = at_goal("the-lock-that-expired");
    lesson_state.turn_to(lesson_state.number());
    assert!(!lesson_state.resumes_here());
    lesson_state.open_screen(Some(Interlude::Case(0)));
    lesson_state.open_screen(None);
    assert!(lesson_state.resumes_here());
}
