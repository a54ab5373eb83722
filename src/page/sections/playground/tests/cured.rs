//! A run of the Playground as a script, with a cure added.

use std::sync::Arc;

use faultline_engine::explain::weak_spots::OpenFault;
use faultline_engine::script::{FixableScript, Variation};
use faultline_engine::{RunFault, Script, Until};
use faultline_lessons::{Lesson, LessonState, Side};
use faultline_player::player::untested;

use super::*;

const PAUSED: &str = "run lock/redis\nset fencing off\n\nat 0s submit order 42\n\nplay 6 steps\npause worker-a 40s\n";

impl Page {
    /// Returns the text that the script editor gets for the run.
    fn script(&self) -> String {
        self.0.code[Editor::Script as usize].text_of(&self.0.cx, self.0.run()).unwrap()
    }
}

fn lesson(first: &str, cure: &str) -> LessonState {
    let (first, program) = first.split_at(first.find("\nprogram\n").unwrap_or(first.len()));
    let text = format!("{first}say Before.\n{cure}\nplay until quiet\nsay After.\n{program}");
    LessonState::new(Arc::new(Lesson::new("", text).unwrap())).unwrap()
}

fn warnings(lesson: &LessonState) -> Vec<String> {
    let all = untested::in_script(Lang::En, lesson.lesson());
    all.iter().map(|fault| format!("{}: {}", fault.line, fault.what)).collect()
}

#[test]
fn a_cure_that_changes_nothing_repeats_every_suggestion() {
    let mut wrong = Vec::new();
    for entry in sweep(catalog::all()) {
        for nth in 0..tasks(&opening(entry), &Guide::default()).len() {
            let mut page = Page::of(&protocol_id(entry));
            page.do_task(nth);
            let text = page.script();
            let mut script = Script::parse(&text).unwrap();
            let mut first = script.play().timeline;
            assert_eq!(first.fingerprint(), page.run().fingerprint(), "{text}");
            let (run, program) = text.split_at(text.find("\nprogram\n").unwrap_or(text.len()));
            script = format!("{run}cure run {}\n{program}", protocol_id(entry)).parse().unwrap();
            script.task.cure.as_mut().unwrap().changes.remove(0);
            let mut cured = script.cured().unwrap().play().timeline;
            let end = first.len() + 300;
            for run in [&mut first, &mut cured] {
                let _ = run.play(Until::Steps((end - run.len()) as u32));
            }
            if first.fingerprint() != cured.fingerprint()
                || !script.omissions(&first, &cured).is_empty()
            {
                wrong.push(format!("{text}became\n{}", script.cured().unwrap()));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n---\n"));
}

#[test]
fn only_a_true_cure_survives_the_replayed_pause() {
    let text = Script::for_editing(PAUSED.into());
    let lesson = lesson(&text, "cure set lease 10s\ncure or set fencing on\ncure or set lease 20s");
    assert!(!lesson.rehearsed(Side::Cure).broken().is_empty());
    let charges = |outcome: &faultline_lessons::Outcome| outcome.books.payments[0].times();
    assert_eq!(lesson.other_outcomes(Lang::En).iter().map(charges).collect::<Vec<_>>(), [1, 2]);
    assert!(warnings(&lesson).is_empty() && lesson.ends_under_faults());
    let script = &lesson.lesson().script;
    assert_eq!(script.to_string().parse(), Ok(script.clone()));
}

#[test]
fn a_cure_can_stop_before_a_replayed_fault_and_end_it() {
    let text = "run commit/two-phase\nreplay faults\nsubmit transfer 7\nplay until bank-south promises\ncrash transfers\n";
    for cure in ["cure restart 12s", "cure at 12s restart transfers"] {
        let lesson = lesson(text, &format!("{cure}\nplay 1 step\nsay Early.\nplay until 5s"));
        let played = lesson.lesson().script.play_cure().unwrap();
        assert_eq!(
            (played.stops[1], played.timeline.index().time(played.stops[2])),
            (1, Span::s(5))
        );
        assert!(
            RunFault::all(&played.timeline)[0].lasts.is_some()
                && played.timeline.broken().is_empty()
        );
    }
}

#[test]
fn a_released_script_keeps_its_cure_and_is_told_what_that_lacks() {
    let lesson = lesson(PAUSED, "cure set lease 10s\ncure or set lease 20s");
    assert_eq!(RunFault::all(lesson.rehearsed(Side::Cure)), []);
    let told = "The cure runs without “pause worker-a”. To repeat it, add the line “replay faults” below “run”.";
    assert_eq!(warnings(&lesson), [format!("7: {told}")]);
    assert_eq!(lesson.ending_omissions(Lang::En), [None, Some(told.into()), Some(told.into())]);
}

#[test]
fn a_fault_without_a_counterpart_is_named() {
    for fault in ["at 1s crash redis", "replay faults\ncrash redis"] {
        for cure in ["cure run lock/none", "cure set lease 9s\ncure or run lock/none"] {
            let told = warnings(&lesson(&format!("run lock/redis\n{fault}\n"), cure)).concat();
            assert!(
                told.contains("“crash redis”, which has no counterpart"),
                "{fault}, {cure}: {told}"
            );
        }
    }
}

#[test]
fn a_machine_stays_cut_off_under_another_protocol() {
    let mut page = Page::of("lock/redis");
    page.cut_off(page.node("worker-a"));
    let text = page.script();
    let replayed = lesson(&text, "cure run lock/redlock");
    let cured = replayed.rehearsed(Side::Cure);
    assert_eq!(format!("{:?}", RunFault::all(cured)[0].kind(cured)), "CutOffForGood");
    assert_eq!(replayed.omissions(Lang::En), []);

    let cuts = text.lines().filter(|line| line.starts_with("cut"));
    let rules =
        cuts.fold("run lock/redis\n".to_owned(), |rules, cut| rules + "at 0s " + cut + "\n");
    assert!(warnings(&lesson(&rules, "cure run lock/redlock"))[0].contains("replay faults"));
}

#[test]
fn no_built_in_cure_omits_anything() {
    let mut wrong = Vec::new();
    for lesson in sweep(faultline_lessons::with_cures()) {
        let omissions = LessonState::new(lesson.clone()).unwrap().ending_omissions(Lang::En);
        wrong.extend(omissions.into_iter().flatten().map(|told| (lesson.id, told)));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_variation_repeats_the_moves_only_under_replay_faults() {
    let lines = "say One.\nvary Shorter.\nwith set lease 10s\nvary Calm.\nwith no faults\n\
        cure set fencing on\nsay Two.\nvary Shorter.\nwith set lease 10s";
    let faults_and_harm = |first: &str| {
        let all = Variation::of_script(&format!("{first}{lines}"));
        let runs = all.iter().map(Variation::play_to_its_point);
        runs.map(|run| (RunFault::all(&run).len(), !run.broken().is_empty())).collect::<Vec<_>>()
    };
    assert_eq!(faults_and_harm(PAUSED), [(0, false); 3]);
    assert_eq!(
        faults_and_harm(&Script::for_editing(PAUSED.into())),
        [(1, true), (0, false), (1, false)]
    );
}

#[test]
fn only_faults_may_follow_with_no() {
    let refusal = Script::parse(&format!("{PAUSED}say One.\nvary So.\nwith no set lease 9s"))
        .unwrap_err()
        .to_string();
    assert!(refusal.contains("with no faults"), "{refusal}");
}

#[test]
fn a_goal_asks_for_the_replayed_fault_and_keeps_the_other_moves() {
    let text = "run lock/redis\nset fencing off\nreplay faults\ntry[goal] Charge twice.\nsubmit order 42\n\
        play until worker-a acquires\npause worker-a\nplay 40s\nresume worker-a\nplay until quiet\nsay Twice.";
    let fault = OpenFault::of(&Variation::of_script(text)[0].play()).unwrap();
    assert_eq!(fault.lasts, Some(Span::s(40)));
    let charges = |run: &Timeline| run.world().books().payments[0].times();
    assert_eq!(charges(&fault.without), 1);
    for (step, expected) in [(0, 1), (fault.after, 2)] {
        let run = fault.placed(step, &[fault.action]).unwrap();
        assert_eq!((charges(&run), fault.added_in(&run)), (expected, vec![(step, fault.action)]));
    }
}

#[test]
fn a_fix_restarts_the_node_of_a_replayed_crash() {
    let text = "run lock/redis\nreplay faults\nsubmit order 42\nplay 6 steps\ncrash worker-a\nsay Down.\n\
        goal an_order_is_charged_once\nattack 1\nfix A\nwith restart 12s\nfix B\nwith set lease 2s";
    let FixableScript { script, fix_it } = FixableScript::parse(text).unwrap();
    let fix_it = fix_it.unwrap();
    let run = fix_it.fixes[0].terms(&script, &fix_it).0.play().timeline;
    assert_eq!(RunFault::all(&run)[0].lasts, Some(Span::s(12)));
}
