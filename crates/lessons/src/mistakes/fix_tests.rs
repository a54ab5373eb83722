//! Tests of the declared fixes, and of the lessons and weaknesses that refer to them.

use faultline_arenas::weakness::Weakness;
use faultline_engine::catalog;
use faultline_engine::script::FixableScript;

use super::*;

/// Lists the setups in which a mistake is made: each of its protocols under its attack's settings, and each lesson.
fn setups_with(mistake: &DeclaredMistake, lessons: &[FixableScript]) -> Vec<Setup> {
    let terms = [mistake.made_by, mistake.condition].into_iter().flat_map(str::split_whitespace);
    let mut firsts =
        Vec::from_iter(terms.filter_map(|term| term.split(',').next()).map(str::to_owned));
    let of_attacks = mistake.attacks.iter().flat_map(|(_, workload)| workload.settings);
    firsts.extend(of_attacks.map(|setting| setting.replace(' ', "=")));
    let made = |setup, term: &String| changed(&setup, term).unwrap_or(setup);
    let plain = catalog::all().map(|entry| firsts.iter().fold(Setup::of(entry), made));
    let taught = lessons.iter().map(|lesson| lesson.script.setup.clone());
    plain.chain(taught).filter(|setup| mistake.is_in(setup)).collect()
}

fn lessons_with_fixes() -> Vec<FixableScript> {
    let texts = crate::scripts::BUILT_IN.iter().map(|script| script.source());
    let texts = texts.filter(|text| text.contains("\nfix["));
    texts.map(|text| FixableScript::parse(text).unwrap()).collect()
}

#[test]
fn each_declared_fix_applies_and_each_cure_is_among_them() {
    let lessons = lessons_with_fixes();
    for mistake in all().iter().filter(|mistake| !mistake.fixes.is_empty()) {
        let setups = setups_with(mistake, &lessons);
        for fix in &mistake.fixes {
            let applies = setups.iter().any(|setup| fix.fix_for(setup).is_some());
            assert!(applies, "{}: {fix:?}", mistake.origin);
        }
        for setup in &setups {
            let fixed = Vec::from_iter(mistake.fixes_in(setup).iter().map(|it| it.setup(setup)));
            for cure in mistake.cures(setup) {
                let has_it = |fixed: &Setup| fixed.settings.get(cure.name) == Some(cure.value);
                assert!(fixed.iter().any(has_it), "{}: {cure}", mistake.origin);
            }
        }
    }
}

#[test]
fn the_first_fix_is_the_one_that_an_engineer_would_try_first() {
    for (script, first) in [
        ("two-rows-opposite-order", "lock-order=same"),
        ("the-replica-did-not-know", "key=per-order"),
        ("one-crash-blocks-everybody", "protocol=etcd fencing=on"),
        ("shipped-twice", "duplicates=unique-id paid-order=left-alone"),
        ("the-saga-that-gave-up", "barrier=on"),
        ("bob-has-spent-it", "order=debit-first"),
    ] {
        let text = crate::scripts::find(script).unwrap().text;
        let run = FixableScript::parse(text).unwrap().script.play().timeline;
        let fixes = diagnose_verdict(&run)[0].mistake.fixes_in(run.setup());
        assert!(holds(first, &fixes[0].setup(run.setup())), "{script}");
    }
    let dual_write = Setup::of(catalog::find("commit", "debit-credit").unwrap());
    let fixes = of(&dual_write).next().unwrap().fixes_in(&dual_write);
    assert_eq!(fixes[0].setup(&dual_write).entry.id, "outbox");
}

#[test]
fn a_lesson_offers_fixes_of_the_mistake_that_its_run_makes() {
    for FixableScript { script, fix_it } in lessons_with_fixes() {
        let (setup, title) = (&script.setup, &script.title.own);
        let guilty = diagnose_verdict(&script.play().timeline);
        let declared = guilty.first().expect(title).mistake.fixes_in(setup);
        for offered in fix_it.unwrap().fixes {
            let same = declared.iter().find(|fix| fix.name == offered.name);
            assert_eq!(same.map(|fix| fix.setup(setup)), Some(offered.setup(setup)), "{title}");
        }
    }
}

#[test]
fn a_script_may_name_a_declared_fix_beside_its_own() {
    let own = "fix[mine] Mine\nanswer fails\nwith set lease 9s\n";
    let script = |fixes: &str| format!("run lock/redis\n{fixes}{own}");
    assert_eq!(
        with_declared_fixes(&script("fix[longer-lease]\nfix[fencing] A\nzh 甲\n")).unwrap(),
        script(
            "fix[longer-lease] Make the lease longer\nzh 延长租约\nwith set lease 60s\n\
                 fix[fencing] A\nzh 甲\nwith set fencing on\n"
        )
    );
    // Two mistakes of the lock have a longer lease among their fixes.
    for unresolved in ["", "fix[longer-lease]\n", "fix[no-such-fix]\n"] {
        assert_eq!(with_declared_fixes(&script(unresolved)), None);
    }
}

#[test]
fn every_protocol_has_a_classic_fault_whose_mistake_is_declared() {
    for setup in catalog::all().map(Setup::of) {
        let (id, machines) = (setup.entry.id, setup.open().machines());
        assert!(Weakness::of(setup.entry).next().is_some(), "{id}");
        for weakness in Weakness::of(setup.entry) {
            let is_declared = !weaknesses::behind(weakness, &setup).is_empty();
            assert!(machines.contains(&weakness.role), "{id}");
            assert!(is_declared || weakness.mistake.is_empty(), "{id}: {}", weakness.mistake);
        }
    }
}
