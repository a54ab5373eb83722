//! Tests that every run which a verdict offers as broken is broken when its script is played.

use faultline_engine::Script;
use faultline_engine::catalog;
use faultline_engine::explore::{
    Bounds, Chosen, Question, SearchPlan, Way, at_the_start, tries_any_time,
};
use faultline_engine::judge::Judge;
use faultline_engine::script::FixableScript;
use faultline_lessons::scripts::BUILT_IN;
use faultline_tiers::sweep;

use super::tests::flaws;
use super::{Declarations, FixJudge, FixVerdict};

/// Plays `text` as `faultline run` does. Returns what is wrong, unless it breaks `law`.
fn unbroken(text: &str, law: &str) -> Option<String> {
    let played = Script::parse(text).expect(text).play();
    let is_broken = played.timeline.broken().iter().any(|(broken, _)| broken.name == law);
    (played.error.is_some() || !is_broken).then(|| format!("{law} holds in\n{text}"))
}

fn unbroken_run(verdict: FixVerdict) -> Option<String> {
    unbroken(&verdict.run?, &verdict.laws[0])
}

#[test]
fn the_run_of_a_verdict_on_a_mistakes_fix_replays_as_broken() {
    let mut fixes = Vec::new();
    for (mistake, setup) in sweep(catalog::all()).flat_map(flaws) {
        let Some(listed) = Declarations::of(&[&setup]).fixes(mistake, &setup) else { continue };
        fixes.extend(listed.fixes.iter().map(|fix| (listed.clone(), fix.clone())));
    }
    let verdicts = sweep(fixes).map(|(listed, fix)| FixJudge::of_mistake(&listed, &fix).finish());
    let wrong = Vec::from_iter(verdicts.filter_map(unbroken_run));
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn the_run_of_a_verdict_on_a_lessons_fix_replays_as_broken() {
    let mut fixes = Vec::new();
    for built_in in BUILT_IN {
        let FixableScript { script, fix_it } = FixableScript::parse(built_in.text).unwrap();
        let Some(fix_it) = fix_it else { continue };
        fixes.extend(fix_it.fixes.iter().map(|fix| (script.clone(), fix_it.clone(), fix.clone())));
    }
    let verdicts = sweep(fixes)
        .map(|(script, fix_it, fix)| FixJudge::in_lesson(&script, &fix_it, &fix, false).finish());
    let wrong = Vec::from_iter(verdicts.filter_map(unbroken_run));
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn every_run_that_a_search_finds_replays_as_broken() {
    let (mut wrong, mut replayed) = (Vec::new(), 0);
    for (_, setup) in sweep(sweep(catalog::all()).flat_map(flaws)) {
        let from = at_the_start(&setup, Way::Timed { faults: 1 });
        let (within, any_time) = (Bounds::outlasting(&setup), tries_any_time(&from));
        let question =
            Question::new(Bounds { within, any_time, ..Bounds::timed(1) }, from.world().laws());
        let mut judge = Judge::of(SearchPlan::new(from, question, &Chosen::default()));
        while judge.go_on() {}
        for finding in &judge.survey.findings {
            let Some(found) = finding.found() else { continue };
            for law in &found.laws {
                let script = found.small_script(&finding.part.from, *law, "").unwrap();
                wrong.extend(unbroken(&script.to_string(), law.name));
                replayed += 1;
            }
        }
    }
    assert!(wrong.is_empty() && replayed > 0, "{}", wrong.join("\n"));
}
