//! Tests that the map shows the user's own fault, and judges fixes as Fix it does.

use faultline_engine::script::fix_it::Expected;
use faultline_lab::fix::FixStanding;
use faultline_lab::weak_spots::{MapRow, SpotPainter};
use faultline_lessons::mistakes::spot_plan;
use faultline_lessons::scripts::BUILT_IN;
use faultline_player::questions::weak_spots::length_field::with_typed_length;

use super::*;

const UNFENCED: &str = "run lock/redis\nset fencing off\nat 0s submit order 42\n";

impl Visitor {
    fn fix_text(&self, nth: usize) -> String {
        words::row_text(Lang::En, &self.shown().map.rows[nth + 1]).expect("a painted row")
    }

    fn my_outcome(&self) -> SpotOutcome {
        self.shown().map.my_mark(&self.shown().plan).expect("my mark").outcome
    }
}

#[test]
fn a_near_miss_is_marked_beside_the_window() {
    let visitor = Visitor::with_script(&format!("{UNFENCED}play 3 steps\npause worker-a 37s"));
    assert_eq!(visitor.shown().plan.fault, SpotFault::Pause(Span::s(37)));
    assert_eq!((visitor.my_outcome(), &*visitor.finding()), (SpotOutcome::Late, WINDOW));
}

#[test]
fn a_pause_that_was_ended_by_hand_has_that_length() {
    let visitor = Visitor::with_script(&format!(
        "{UNFENCED}at 1s pause worker-a\nat 44s resume worker-a\nplay until quiet"
    ));
    assert_eq!(visitor.shown().plan.fault, SpotFault::Pause(Span::s(43)));
    assert_eq!((visitor.my_outcome(), &*visitor.finding()), (SpotOutcome::Harm, WINDOW));
}

#[test]
fn the_harmful_fault_is_mine_and_a_later_one_stays() {
    let visitor = Visitor::with_script(&format!(
        "{UNFENCED}at 1s pause worker-a 40s\nat 50s crash redis 1s\nplay until quiet"
    ));
    let plan = visitor.shown().plan;
    assert_eq!(plan.fault, SpotFault::Pause(Span::s(40)));
    assert_eq!(
        words::premise(Lang::En, &plan),
        "Your fault is tried at other places, too. Your other faults stay."
    );
}

#[test]
fn a_crash_that_strands_a_race_is_mapped_in_place_of_the_race() {
    let race = "run wallet/check-then-debit\nat 0s submit payment 1\nat 0s submit payment 2\n";
    for earlier in ["", "at 0s pause app-a 10ms\n"] {
        let script = format!("{race}{earlier}when app-b reads crash database\nplay until quiet");
        let mut visitor = Visitor::with_script(&script);
        let plan = visitor.shown().plan;
        assert_eq!(
            (plan.fault, visitor.my_outcome()),
            (SpotFault::CrashForGood, SpotOutcome::Stuck)
        );
        assert!(visitor.finding().starts_with("Crash database after"), "{}", visitor.finding());
        visitor.send(SpotsMessage::Try(SpotFault::SecondRequest));
        assert_eq!(visitor.my_outcome(), SpotOutcome::Harm);
    }
}

#[test]
fn a_longer_lease_is_neutral_until_a_longer_pause_refutes_it_and_its_row_opens_that_run() {
    let mut visitor = Visitor::at("learn/the-lock-that-expired/damage");
    visitor.send(SpotsMessage::Open);
    assert_eq!(visitor.my_outcome(), SpotOutcome::Harm);
    assert_eq!(visitor.fix_text(0), "closes this window · Trying to break it…");
    visitor.wait();
    assert_eq!(
        visitor.fix_text(0),
        "closes this window · The search breaks it with a pause of 90 s: order charged twice."
    );
    visitor.send(SpotsMessage::Fix(0));
    assert!(watched_fix(visitor.0.player(), &visitor.0.cx).unwrap().0.contains("lease"));
    assert_eq!(visitor.ending().world().books().payments[0].times(), 2);
    assert!(scripts::whole(&visitor.ending()).contains("pause worker-a 90s"));
    visitor.send(FreePlayMessage::Undo);
    assert_eq!(visitor.finding(), WINDOW);
    visitor.send(SpotsMessage::Fix(1));
    assert!(
        visitor.0.player().panel::<ShownMap>().is_none()
            && scripts::whole(&visitor.ending()).contains("watchdog on")
    );
}

#[test]
fn a_length_is_read_as_people_type_it() {
    let typed = |text| with_typed_length(SpotFault::CrashForGood, text);
    for text in ["90", "90s", " 90 S ", "1.5 min", "90 秒", "90000 ms"] {
        assert_eq!(typed(text), Some(SpotFault::Crash(Span::s(90))), "{text}");
    }
    assert_eq!(["", "-5", "soon", "1,5 s", "99999999 h"].map(typed), [None; 5]);
}

#[test]
#[ignore = "thorough"]
fn the_map_opens_on_the_harm_of_every_first_suggestion() {
    let mut harmful = 0;
    for entry in catalog::all() {
        let mut visitor = Visitor::at(&format!("playground/{}", protocol_id(entry)));
        visitor.send(FreePlayMessage::Approach(0));
        let run = visitor.ending();
        let Some((outcome, law)) = SpotOutcome::harm_of(&run) else { continue };
        visitor.send(SpotsMessage::Open);
        let ShownMap { plan, map, .. } = visitor.shown();
        harmful += 1;
        assert_eq!(map.harm(&plan), Some(outcome), "{}", entry.id);
        if let Some(faultless) = plan.unmapped_harm() {
            assert_eq!(SpotOutcome::harm_of(faultless), Some((outcome, law)), "{}", entry.id);
            continue;
        }
        let (mine, window) =
            (map.my_mark(&plan).expect(entry.id), map.worst_window(&plan).unwrap());
        assert!(window.0.contains(&mine), "{}", entry.id);
        assert_eq!(mine.law.as_deref(), law.map(|law| law.name), "{}", entry.id);
        // The map finds the harm by itself, too, without the user's own run.
        let mut blind = SpotPlan { fixes: Vec::new(), ..SpotPlan::clone(&plan) };
        blind.baseline.mine = None;
        let marks = SpotPainter::new(blind, Lang::En).finish().rows.remove(0).marks;
        assert!(
            marks.iter().any(|mark| (mark.outcome, &mark.law) == (outcome, &mine.law)),
            "{}",
            entry.id
        );
    }
    assert!(harmful >= 60, "{harmful}");
}

#[test]
#[ignore = "thorough"]
fn no_refuted_fix_of_a_lesson_is_green_and_its_cure_is_green_or_names_what_remains() {
    let (mut wrong, mut refuted) = (Vec::new(), 0);
    for built_in in BUILT_IN {
        let lesson = FixableScript::parse(built_in.text).unwrap();
        let mut run = lesson.script.play().timeline;
        run.play_out();
        let plan = spot_plan(&run, None, Some(&lesson));
        let map = SpotPainter::new(plan.clone(), Lang::En).finish();
        let text = |row: &MapRow| words::row_text(Lang::En, row).unwrap();
        for fix in lesson.fix_it.iter().flat_map(|fix_it| &fix_it.fixes) {
            let nth = plan.fixes.iter().position(|row| row.title == fix.title).expect(built_in.id);
            let row = &map.rows[nth + 1];
            let is_refuted = matches!(fix.expected, Some(Expected::Fails | Expected::Broken));
            refuted += usize::from(is_refuted);
            let is_right = match row.verdict.as_ref().map(|verdict| verdict.standing()) {
                Some(FixStanding::Refuted) => is_refuted && row.grade() != Some("closed"),
                standing => !is_refuted && standing.is_some_and(FixStanding::works),
            };
            if !is_right {
                wrong.push(format!("{}, fix {}: {}", built_in.id, fix.name, text(row)));
            }
        }
        // Some lessons are about a cost, and have no harm to cure.
        if let Some(cured) = lesson.script.cured()
            && SpotOutcome::harm_of(&run).is_some()
        {
            let nth = plan.fixes.iter().position(|row| row.setup == cured.setup);
            let row = nth.map(|nth| &map.rows[nth + 1]);
            let names_what_remains = |row: &MapRow| match row.grade().unwrap() {
                "open" => text(row).contains("smaller, but open"),
                // A cluster that has lost its majority for good holds elections for ever.
                "undecided" => text(row).contains("it still runs after"),
                _ => true,
            };
            if !row.is_some_and(names_what_remains) {
                wrong.push(format!("{}, cure: {:?}", built_in.id, row.map(text)));
            }
        }
    }
    assert!(wrong.is_empty() && refuted >= 61, "{wrong:#?}, {refuted} refuted");
}

#[test]
fn undo_returns_to_the_map_of_the_chosen_suggestion() {
    let mut visitor = Visitor::at("playground/lock/redis");
    visitor.send(FreePlayMessage::Approach(0));
    visitor.send(SpotsMessage::Open);
    visitor.send(NEXT);
    assert_eq!(watched_fix(visitor.0.player(), &visitor.0.cx), None);
    visitor.send(FreePlayMessage::Undo);
    assert_eq!(visitor.my_outcome(), SpotOutcome::Harm);
}
