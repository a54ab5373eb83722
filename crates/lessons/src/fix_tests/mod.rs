//! Checks the fixes that lessons offer with the search.

mod diffs;
mod programs;
mod traps;

use faultline_engine::Script;
use faultline_engine::explore::Mistake;
use faultline_engine::fix::{Grade, Ruling, Trial, same_run_up_to};
use faultline_engine::script::fix_it::Expected;
use faultline_engine::script::{Fix, FixIt, FixableScript};
use faultline_engine::words::{Lang, fix as words, unspaced};
use faultline_tiers::sweep;

use crate::chapters::CHAPTERS;
use crate::scripts::{self, BUILT_IN};

fn read(text: &str) -> Option<(Script, FixIt)> {
    let FixableScript { script, fix_it } = FixableScript::parse(text).unwrap();
    Some((script, fix_it?))
}

fn lesson(id: &str) -> (Script, FixIt) {
    read(scripts::find(id).unwrap().text).unwrap_or_else(|| panic!("{id} has no Fix it"))
}

fn all() -> impl Iterator<Item = (&'static str, (Script, FixIt))> {
    BUILT_IN.iter().filter_map(|script| Some((script.id, read(script.text)?)))
}

fn said(lang: Lang, ruling: &Ruling) -> String {
    [words::headline, words::sentence, words::bounds].map(|say| say(lang, ruling)).join(" ")
}

#[track_caller]
fn assert_says(ruling: &Ruling, parts: &[&str]) {
    let said = said(Lang::En, ruling);
    assert!(parts.iter().all(|part| said.contains(part)), "{said}");
}

/// Tells whether the ruling's counterexample can be printed and replayed, and breaks its law in its last step.
fn ends_at_its_damage(ruling: &Ruling) -> bool {
    let Some(breach) = ruling.breach() else { return true };
    let played = Script::parse(&breach.script.to_string()).unwrap().play();
    let damage = (breach.law, played.timeline.len() as u32);
    played.error.is_none() && played.timeline.broken().contains(&damage)
}

/// Tells whether the run on which the stage ends agrees with the verdict.
fn is_pictured(ruling: &Ruling, lesson: &Script, fix_it: &FixIt, fix: &Fix) -> bool {
    let goal = fix_it.goal.law;
    let same = same_run_up_to(goal, &fix.terms(lesson, fix_it).0, &fix.setup(&lesson.setup));
    if ruling.grade().works() {
        return !same.is_unsettled() && same.broken().iter().all(|(law, _)| *law != goal);
    }
    match ruling.breach().filter(|_| ruling.grade().needs_attack(&same)) {
        Some(breach) => !breach.script.play().timeline.broken().is_empty(),
        None => !same.broken().is_empty(),
    }
}

#[test]
#[ignore = "thorough"]
fn the_run_that_breaks_a_fix_has_no_request_that_it_does_not_need() {
    let (script, fix_it) = lesson("the-half-message");
    let ruling = Trial::of_offered(&script, &fix_it, &fix_it.fixes[0], false).finish();
    let attack = ruling.breach().unwrap().script.to_string();
    assert!(attack.contains("submit transfer 7") && !attack.contains("audit"), "{attack}");
}

#[test]
fn every_fix_gets_the_answer_that_its_lesson_expects_and_ends_on_a_picture_of_it() {
    let mut wrong = Vec::new();
    for (id, (script, fix_it)) in sweep(all()) {
        for fix in &fix_it.fixes {
            let ruling = Trial::of_offered(&script, &fix_it, fix, false).finish();
            let mut note = |what: &str| wrong.push(format!("{id} {}: {what}", fix.name));
            if fix.expected.map(Expected::name) != Some(ruling.grade().name()) {
                note(&said(Lang::En, &ruling));
            }
            if !ends_at_its_damage(&ruling) {
                note("its run does not end at its damage");
            }
            if !is_pictured(&ruling, &script, &fix_it, fix) {
                note("its last picture contradicts its verdict");
            }
            if let Some(glued) = unspaced(&said(Lang::Zh, &ruling)) {
                note(&glued);
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn to_change_nothing_misses_the_goal_on_the_same_run_and_in_the_search() {
    let mut wrong = Vec::new();
    for (id, (script, fix_it)) in sweep(all()) {
        let run = Trial::new(&script, &fix_it, &script.setup, false);
        let search = Trial::unjudged(&script, &fix_it, &script.setup, false);
        for (ruling, grade) in [(run.finish(), Grade::Fails), (search.finish(), Grade::Broken)] {
            if ruling.grade() != grade
                || ruling.breach().map(|breach| breach.law) != Some(fix_it.goal.law)
            {
                wrong.push(format!("{id}: {}", said(Lang::En, &ruling)));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn no_fix_that_holds_brings_in_a_listed_mistake() {
    for (id, (script, fix_it)) in all() {
        let old: Vec<_> = Mistake::all_in(&script.setup).map(|mistake| mistake.setting).collect();
        for fix in fix_it.fixes.iter().filter(|fix| fix.expected == Some(Expected::Holds)) {
            for mistake in Mistake::all_in(&fix.setup(&script.setup)) {
                assert!(
                    !mistake.breaks_a_law || old.contains(&mistake.setting),
                    "{id} {}",
                    fix.name
                );
            }
        }
    }
}

#[test]
fn every_core_lesson_about_a_mistake_has_fix_it() {
    let core = CHAPTERS.iter().flat_map(|chapter| chapter.level(true));
    let mut core: Vec<_> = core.map(|listed| scripts::find(listed.id).unwrap()).collect();
    core.retain(|script| Script::parse(script.text).unwrap().task.cure.is_some());
    assert!(core.len() >= 20);
    let without: Vec<_> =
        core.iter().filter(|script| read(script.text).is_none()).map(|script| script.id).collect();
    assert!(without.is_empty(), "{without:?}");
}

#[test]
fn fix_it_offers_a_fix_that_works_and_one_that_does_not_in_both_languages() {
    for (id, (_, FixIt { goal, remains, fixes, .. })) in all() {
        let working = fixes
            .iter()
            .filter(|fix| matches!(fix.expected, Some(Expected::Remains | Expected::Holds)));
        assert!((1..fixes.len()).contains(&working.count()), "{id}");
        for text in fixes.iter().flat_map(|fix| [&fix.title, &fix.because]).chain([&goal.text]) {
            assert_ne!(text.say(Lang::En), text.say(Lang::Zh), "{id}");
            assert_eq!(unspaced(text.say(Lang::Zh)), None, "{id}");
        }
        assert!(remains.iter().all(|remains| crate::find(&remains.lesson).is_some()), "{id}");
    }
}
