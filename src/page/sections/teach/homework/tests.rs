use faultline_engine::words::Lang;
use faultline_kernel::Span;
use faultline_lab::Runner;
use faultline_lab::message::{FromWorker, Topic};
use faultline_lessons::{LessonState, levels};
use faultline_player::base::message::PageMessage;
use faultline_player::base::notice::Notice;
use faultline_player::player::PlayerMessage;
use proptest::prelude::*;

use super::code::{Damaged, read_all};
use super::marking::{MOST_HAND_INS, Marking, given, solved};
use super::*;
use crate::mutated::mutated;
use crate::page::sections::learn::repair::RepairMessage;
use crate::page::sections::lesson::fix::FixMessage;
use crate::page::sections::lesson::review::ReviewMessage;
use crate::page::shell::saved;
use crate::page::shell::state::State;

const LINK: &str = "learn/homework/balance-fix.locks-break";
const BREAK: &str = "review-locks/break";
const LEVEL: &str = "repair/retry";
const FIX: &str = "review-balance/fix";

fn follow(page: &mut State, address: &str) {
    page.send(PageMessage::Follow(address.into()));
}

fn student(name: &str) -> State {
    let mut page = State::new(Lang::En, true);
    follow(&mut page, LINK);
    page.send(HomeworkMessage::Name(name.into()));
    page
}

fn break_it(page: &mut State) {
    follow(page, &format!("learn/{BREAK}"));
    for message in [ReviewMessage::Hint, ReviewMessage::Hint, ReviewMessage::GoToMoment] {
        page.send(message);
    }
    let gesture = page
        .run()
        .lesson_state()
        .unwrap()
        .review
        .as_ref()
        .unwrap()
        .break_it
        .gesture
        .clone()
        .unwrap();
    for message in [PlayerMessage::Give(gesture.instructions, gesture.lasts), PlayerMessage::ToEnd]
    {
        page.send(message);
    }
}

fn pick(page: &mut State, nth: usize) {
    follow(page, &format!("learn/{FIX}"));
    page.send(FixMessage::Choose(nth));
    let report = last_report(&page.cx.jobs.request(Topic::Fix).unwrap());
    page.send(PageMessage::Worker(Some(report)));
}

fn last_report(request: &str) -> String {
    let mut worker = Runner::default();
    let mut report = worker.ask(request);
    while worker.is_busy() {
        report = worker.work(|| 0.0);
    }
    report.unwrap()
}

fn judge_programs(marking: &mut Marking) {
    while let (Some(submission), _) = marking.waiting_programs() {
        let text = last_report(&submission.request().unwrap());
        let Some(FromWorker::Repair(report)) = FromWorker::read(&text) else { panic!("{text}") };
        marking.verdicts.push(submission.verdict(report).unwrap());
    }
}

/// Writes the code of a hand-in with a program for the level `retry`.
fn code_with(name: &str, program: &str) -> String {
    let work = Work { exercise: LEVEL.into(), solution: program.into(), ..Work::default() };
    Homework { name: name.into(), tasks: vec![LEVEL.into()], work: vec![work] }.code()
}

fn counts(marking: &Marking) -> Vec<Option<bool>> {
    marking.rows(Lang::En).iter().map(|(_, marks)| marks[0].counts()).collect()
}

fn collected(texts: &[(&str, &str)]) -> Marking {
    let mut marking = Marking::default();
    texts.iter().for_each(|(file, text)| marking.collect(file, text));
    while marking.waiting() > 0 {
        marking.judge_some();
    }
    marking
}

fn rows(marking: &Marking) -> Vec<String> {
    marking.csv(Lang::En).lines().skip(1).map(|row| row.replace('"', "")).collect()
}

fn troubles(marking: &Marking) -> Vec<String> {
    marking.troubles.iter().map(|trouble| trouble.say(Lang::En)).collect()
}

/// Makes a homework by following the hints of its one exercise.
fn hinted(name: &str) -> Homework {
    let review =
        LessonState::new(faultline_lessons::find("review-locks").unwrap().clone()).unwrap().review;
    let task = review.unwrap().break_it;
    let (mut run, gesture) = (task.moment.clone(), task.gesture.clone().unwrap());
    run.give(Span::ZERO, &gesture.instructions[0], gesture.lasts).unwrap();
    run.play_out();
    let work =
        Work { exercise: BREAK.into(), solution: task.solution(&run).unwrap(), ..Work::default() };
    Homework { name: name.into(), tasks: vec![BREAK.into()], work: vec![work] }
}

#[test]
fn a_students_runs_hints_and_first_pick_survive_a_reload_and_reach_the_table() {
    let mut page = student("=王 <b>");
    break_it(&mut page);
    assert!(page.run_screen().has_solved_homework(&page.cx));
    pick(&mut page, 1);
    let mut page = saved::restore(&saved::save(&page), State::new(Lang::En, true)).unwrap();
    assert!(!page.run_screen().has_solved_homework(&page.cx));
    pick(&mut page, 2);
    assert_eq!(page.run_screen().back_to_homework(&page.cx).unwrap().to_string(), LINK);

    let marking = collected(&[
        ("", &page.cx.progress.homework.code()),
        ("", &student("B").cx.progress.homework.code()),
    ]);
    let solved = "'=王 <b>,2,1,Run it at serializable,Move to MySQL, at read committed,1,lose “charge #1” worker-a → bank,2";
    assert_eq!(rows(&marking), [solved, "B,0,0,not solved,,0,not solved,"]);
}

#[test]
fn a_hand_in_has_the_program_that_passed_or_else_the_draft() {
    let [retry, undo] = ["retry", "undo"].map(|id| levels::find(id).unwrap());
    let write = |text: &str| RepairMessage::Write(text.into());
    let mut page = student("A");
    follow(&mut page, "learn/homework/repair-retry.repair-undo");
    follow(&mut page, "learn/repair/retry");
    page.send(RepairMessage::Hint);
    page.send(write(retry.solution));
    page.send(RepairMessage::Check);
    page.answer_checks();
    page.send(RepairMessage::Hint);
    page.send(write("a later experiment"));
    follow(&mut page, "learn/repair/undo");
    page.send(write("=oops("));
    (0..3).for_each(|_| page.send(RepairMessage::Hint));
    follow(&mut page, "learn/repair/two-phase");
    page.send(write("not homework"));

    let page = saved::restore(&saved::save(&page), State::new(Lang::En, true)).unwrap();
    let statuses =
        [retry, undo].map(|level| page.cx.progress.task_status(HomeworkTask::Level(level)));
    assert_eq!(statuses, [TaskStatus::Solved, TaskStatus::Open]);
    let mut marking = collected(&[("", &page.cx.progress.hand_in().code())]);
    assert_eq!(marking.waiting_programs().1, 2);
    judge_programs(&mut marking);
    let row = rows(&marking).join("\n");
    assert!(
        row.starts_with("A,1,1,") && row.contains(&format!(",1,{},0,", retry.solution)),
        "{row}"
    );
    assert!(row.ends_with(",saw the solution,'=oops("), "{row}");
}

#[test]
#[ignore = "thorough"]
fn an_endless_loop_among_thirty_hand_ins_costs_only_its_row() {
    let level = levels::find("retry").unwrap();
    let code = |nth: usize| {
        let program = match nth {
            3 => "def transfer(id):\n    while True: pass\n",
            7 => level.start,
            _ => level.solution,
        };
        code_with(&nth.to_string(), &format!("{program}# {nth}"))
    };
    let mut marking = collected(&[("", &(0..30).map(code).collect::<String>())]);
    judge_programs(&mut marking);
    assert_eq!(counts(&marking), Vec::from_iter((0..30).map(|nth| Some(nth != 3 && nth != 7))));
}

#[test]
fn a_program_without_an_answer_gets_no_mark_and_one_that_is_too_long_is_not_run() {
    let long = "#".repeat(LONGEST_PROGRAM + 1);
    let codes = [("A", "x"), ("B", &long), ("C", "x"), ("D", "y")]
        .map(|(name, text)| code_with(name, text));
    let mut marking = collected(&[("", &codes.concat())]);
    marking.verdicts.push(marking.waiting_programs().0.unwrap().unanswered());
    assert_eq!(marking.waiting_programs().1, 1);
    judge_programs(&mut marking);
    assert_eq!(counts(&marking), [None, Some(false), None, Some(false)]);
    assert!(rows(&marking)[0].starts_with("A,0,,not judged"));
}

#[test]
fn released_hand_ins_give_the_table_that_they_gave() {
    let read =
        |name| std::fs::read_to_string(format!("tests/data/released/9e5a4c9/{name}")).unwrap();
    let marking =
        collected(&[("", &read("hand-ins-in-a-mail.txt")), ("", &read("hand-in-student-2.txt"))]);
    assert_eq!(marking.csv(Lang::En), read("homework.csv"));
    assert_eq!(rows(&collected(&[("", &read("hand-in-student-1.txt"))])), rows(&marking)[..1]);

    let session = read("homework-collected.session");
    let mut kept =
        saved::restore(&session, State::new(Lang::En, true)).unwrap().cx.progress.marking;
    while kept.waiting() > 0 {
        kept.judge_some();
    }
    assert_eq!(rows(&kept), rows(&marking));
}

#[test]
fn a_released_hand_in_keeps_its_first_pick_and_its_hint() {
    let read =
        |name| std::fs::read_to_string(format!("tests/data/released/2819c9a/{name}")).unwrap();
    let marking = collected(&[("", &read("hand-in-student-1.txt"))]);
    assert_eq!(marking.csv(Lang::En), read("homework.csv"));

    let session = read("own-lesson-and-homework.session");
    let mut kept =
        saved::restore(&session, State::new(Lang::En, true)).unwrap().cx.progress.marking;
    while kept.waiting() > 0 {
        kept.judge_some();
    }
    assert_eq!(rows(&kept), rows(&marking));
}

#[test]
fn a_released_hand_in_of_programs_gives_the_table_that_it_gave() {
    let read =
        |name| std::fs::read_to_string(format!("tests/data/released/114ea0e/{name}")).unwrap();
    let mut marking = collected(&[("", &read("hand-in-student-1.txt"))]);
    judge_programs(&mut marking);
    assert_eq!(marking.csv(Lang::En), read("homework.csv"));

    let session = read("homework-collected.session");
    let mut kept =
        saved::restore(&session, State::new(Lang::En, true)).unwrap().cx.progress.marking;
    kept.judge_some();
    kept.verdicts.clone_from(&marking.verdicts);
    assert_eq!(rows(&kept), rows(&marking));
}

#[test]
fn a_program_that_passed_older_checks_says_that_they_were_corrected() {
    let short_key = levels::find("retry").unwrap().solution.replace("key=id", "key=id % 100");
    let hand_in = |name: &str, is_draft| {
        let work = Work {
            exercise: LEVEL.into(),
            solution: short_key.clone(),
            is_draft,
            ..Work::default()
        };
        Homework { name: name.into(), tasks: vec![LEVEL.into()], work: vec![work] }.code()
    };
    let mut marking = collected(&[("", &(hand_in("A", false) + &hand_in("B", true)))]);
    judge_programs(&mut marking);
    let rows = marking.rows(Lang::En);
    assert_eq!(
        [0, 1].map(|row| rows[row].1[0].outcome(Lang::En)),
        [
            "Transfers 7 and 107 share a key. The checks were corrected, so this program may have passed before.",
            "Transfers 7 and 107 share a key.",
        ]
    );
}

#[test]
fn a_claim_without_a_run_that_meets_the_goal_does_not_count() {
    let honest = hinted("A");
    let (healthy, _) = honest.work[0].solution.split_once("drop").unwrap();
    let other_protocol = honest.work[0].solution.replace("lock/pessimistic", "lock/none");
    for (exercise, claim) in
        [(BREAK, healthy), (BREAK, &other_protocol), (BREAK, "done"), (FIX, "mysql")]
    {
        let work =
            vec![Work { exercise: exercise.into(), solution: claim.into(), ..Work::default() }];
        let code = Homework { name: "A".into(), tasks: vec![exercise.into()], work }.code();
        assert!(
            rows(&collected(&[("", &code)]))[0]
                .starts_with("A,0,0,claimed, but its run does not count")
        );
    }
}

#[test]
fn a_code_survives_chat_and_mail() {
    let homework = hinted("Zoë (2b)");
    let code = homework.code();
    let one_line: Vec<char> = code.replace('\n', "").chars().collect();
    let rewrapped: Vec<String> = one_line.chunks(7).map(String::from_iter).collect();
    for sent in [
        format!("Hello (again),\r\n\r\n> > {}\r\nRegards", code.replace('\n', "\r\n> > ")),
        format!("“{}”", code.replace('\n', "\u{a0}")),
        format!("```\n{code}```"),
        rewrapped.join("=\n| \u{200b}"),
    ] {
        assert_eq!(read_all(&sent), [Ok(homework.clone())], "{sent}");
    }
}

#[test]
fn a_damaged_code_is_named_and_costs_the_others_nothing() {
    let codes = ["A", "B", "C", "D"].map(|name| hinted(name).code());
    let (cut, changed) =
        (&codes[1][..200], codes[2].replacen('\n', "\nAAAA", 9).replacen("AAAA", "", 1));
    let mail = [&codes[0], cut, &changed, &codes[3], &codes[0]].concat();
    let marking = collected(&[("mail.txt", &mail), ("photo.png", "\u{fffd}PNG")]);
    assert_eq!(
        rows(&marking),
        ["A,1,1,lose “charge #1” worker-a → bank,0", "D,1,1,lose “charge #1” worker-a → bank,0"]
    );
    let errors = troubles(&marking);
    assert!(
        errors[0].starts_with("B · mail.txt: Code 2 is cut off")
            && errors[1].starts_with("C · mail.txt: Code 3")
    );
    assert!(errors[2].starts_with("photo.png: There is no code"), "{errors:?}");
    assert_eq!(read_all("FAULTLINE1("), [Err(Damaged(String::new()))]);
}

#[test]
fn a_whole_code_settles_the_complaint_about_the_damaged_one() {
    let [a, b] = ["A", "B"].map(|name| hinted(name).code());
    let marking = collected(&[("", &a[..200]), ("", &b[..200]), ("", &a)]);
    assert!(matches!(&troubles(&marking)[..], [only] if only.starts_with("B: Code 1")));
}

#[test]
fn next_weeks_homework_leaves_last_weeks_marks_as_they_were() {
    let read =
        |name| std::fs::read_to_string(format!("tests/data/released/ef356f5/{name}")).unwrap();
    let session = read("trainer-course-lesson-homework.session");
    let mut marking =
        saved::restore(&session, State::new(Lang::En, true)).unwrap().cx.progress.marking;
    marking.set(&HomeworkTask::all(), true);
    marking.collect("", &read("hand-in-student-1.txt"));
    marking.judge_some();
    judge_programs(&mut marking);
    assert_eq!(marking.csv(Lang::En), read("faultline-homework.csv"));

    marking.collect("", &code_with("next week", ""));
    marking.judge_some();
    let rows = marking.rows(Lang::En);
    let marks = rows.iter().map(|(_, marks)| (solved(marks), given(marks)));
    assert_eq!(Vec::from_iter(marks), [(1, 3), (2, 3), (3, 3), (3, 3), (0, 1)]);

    let mut page = State::new(Lang::En, true);
    follow(&mut page, read("homework-link.txt").trim().split_once('#').unwrap().1);
    assert_eq!(page.cx.progress.homework.tasks, marking.hand_ins()[0].tasks);
}

#[test]
fn the_table_says_when_it_is_full() {
    let codes = (0..=MOST_HAND_INS)
        .map(|nth| Homework { name: nth.to_string(), ..Homework::default() }.code());
    let marking = collected(&[("", &codes.collect::<String>())]);
    assert_eq!(rows(&marking).len(), MOST_HAND_INS);
    assert!(troubles(&marking)[0].starts_with("The table is full"));
}

#[test]
fn two_tabs_lose_none_of_each_others_solutions() {
    let browser = saved::testing::Browser::default();
    let (mut one, mut other) = (browser.open(), browser.open());
    one.go(LINK);
    other.go(LINK);
    break_it(&mut one);
    pick(&mut other, 0);
    other.save();
    one.save();
    let homework = browser.open().cx.progress.homework.clone();
    assert!(homework.has_solved(BREAK) && homework.has_solved(FIX));
}

#[test]
fn a_won_fix_has_its_tick_in_another_browser_before_it_is_judged_again() {
    let (mut office, mut home) = (student("A"), State::new(Lang::En, true));
    pick(&mut office, 0);
    home.send(PageMessage::OpenProgress(Ok(office.cx.progress_file(Vec::new()))));
    follow(&mut home, "learn/review-balance");
    assert!(
        home.run_screen().has_fixed(&home.cx, faultline_lessons::find("review-balance").unwrap())
    );
}

#[test]
fn a_link_that_is_cut_off_says_so_and_keeps_the_homework() {
    let mut page = student("A");
    follow(&mut page, &LINK[..LINK.len() - 2]);
    assert!(matches!(page.cx.notice(), Some(Notice::Link(_))));
    assert_eq!(page.cx.progress.homework_route().unwrap().to_string(), LINK);
}

proptest! {
    #[test]
    fn no_text_causes_a_panic_and_a_changed_code_is_never_taken(text in mutated(&hinted("A").code())) {
        for homework in read_all(&text).into_iter().flatten() {
            prop_assert_eq!((homework.name.as_str(), homework.work.len()), ("A", 1));
        }
    }
}

#[test]
fn one_hand_in_can_be_removed_and_comes_back_by_undo() {
    let mut page = State::new(Lang::En, true);
    for name in ["student 1", "student 2"] {
        page.cx.progress.marking.add(Homework { name: name.into(), ..Homework::default() });
    }
    let names = |page: &mut State| {
        page.send(HomeworkMessage::Judge);
        page.cx
            .progress
            .marking
            .rows(Lang::En)
            .iter()
            .map(|(name, _)| *name)
            .collect::<Vec<_>>()
            .join(", ")
    };
    page.send(HomeworkMessage::Remove(0));
    let Some(Notice::Deleted(_, at)) = page.cx.notice() else { panic!("no offer of Undo") };
    assert_eq!(names(&mut page), "student 2");
    page.send(PageMessage::Undelete(at));
    assert_eq!(names(&mut page), "student 2, student 1");
}
