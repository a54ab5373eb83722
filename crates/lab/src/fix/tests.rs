//! Tests that a fix has one verdict, and that the verdict leaves no harm unsaid.

use faultline_engine::catalog::{self, Entry, Setup};
use faultline_engine::explore::{
    Bounds, Chosen, Question, SearchPlan, Way, at_the_start, tries_any_time,
};
use faultline_engine::judge::Judge;
use faultline_engine::run::is_precursor;
use faultline_engine::script::fix_it::Expected;
use faultline_engine::script::{Fix, FixableScript};
use faultline_engine::words::{Lang, unspaced};
use faultline_engine::{Script, Timeline};
use faultline_lessons::drafts::{DraftMistake, FirstDraft};
use faultline_lessons::mistakes::{self, DeclaredMistake, MistakeFixes, spot_plan};
use faultline_lessons::scripts::BUILT_IN;
use faultline_tiers::sweep;

use super::FixStanding::{Conditional, Holds, Refuted, Undecided};
use super::*;
use crate::weak_spots::SpotPainter;

const PAUSE: &str = "at 0s submit order 42\nwhen worker-a acquires pause worker-a 40s";

fn played(script: &str) -> Timeline {
    Script::parse(&format!("{script}\nplay until quiet")).unwrap().play().timeline
}

/// Lists the fixes that Why? offers for a damaged run.
fn offered(run: &Timeline) -> Option<MistakeFixes> {
    let guilty = guilty_mistake(run, run.headline_law()?.0)?;
    Declarations::of(&[run.setup()]).fixes(guilty.mistake, run.setup())
}

/// Judges the fix of a script's mistake whose title contains `title`.
fn verdict_on(script: &str, title: &str) -> FixVerdict {
    let listed = offered(&played(script)).unwrap();
    let fix = listed.fixes.iter().find(|fix| fix.title.own.contains(title)).expect(title);
    FixJudge::of_mistake(&listed, fix).finish()
}

#[test]
fn a_key_holds_and_checking_again_falls_to_a_later_pause() {
    let script = format!("run lock/redis\nset fencing off\n{PAUSE}");
    let listed = offered(&played(&script)).unwrap();
    assert_eq!(listed.fixes[0].title.own, "One idempotency key per order");
    assert_eq!(verdict_on(&script, "key").standing(), Holds);
    let recheck = verdict_on(&script, "again");
    assert_eq!(recheck.standing(), Refuted);
    let beating = Script::parse(&recheck.run.unwrap()).unwrap().play().timeline;
    assert!(beating.setup().settings.is("recheck", "on"));
    assert_eq!(beating.world().books().payments[0].times(), 2);
}

#[test]
fn fencing_rests_on_the_same_condition_in_redis_and_redisson() {
    for protocol in ["redis", "redisson"] {
        let fencing =
            verdict_on(&format!("run lock/{protocol}\nset fencing off\n{PAUSE}"), "Fencing");
        assert_eq!(
            (fencing.standing(), fencing.headline(Lang::En)),
            (Conditional, "Holds, but Redis must keep its locks and its counter.")
        );
    }
}

#[test]
fn a_partition_splits_three_phase_commit_and_a_restart_rests_on_the_disk() {
    let script =
        "run commit/two-phase\nat 0s submit transfer 7\nwhen bank-south promises crash transfers";
    assert_eq!(verdict_on(script, "Replicate the coordinator").standing(), Holds);
    assert_eq!(verdict_on(script, "Restart").standing(), Conditional);
    assert_eq!(verdict_on(script, "3PC").headline(Lang::En), "Fails: a partition splits 3PC.");
}

#[test]
fn the_users_times_do_not_save_a_longer_lease() {
    // The gateway of this run would give up long before a lease of 60 s ends.
    let script =
        format!("run lock/redis\nset fencing off\nset lease 5s\nset ask-again 1s\n{PAUSE}");
    assert_eq!(verdict_on(&script, "lease longer").standing(), Refuted);
}

#[test]
fn the_harm_of_another_mistake_remains_and_does_not_count() {
    let script = "run commit/two-phase\nset decision-log lazy\nset prepare-log lazy\nat 0s submit transfer 7\n\
                  when bank-south promises crash bank-south 1ms";
    let sync = verdict_on(script, "Sync the promise");
    assert_eq!(sync.standing(), Holds);
    assert!(sync.remarks(Lang::En).contains("unlogged decision"), "{}", sync.remarks(Lang::En));
}

const SETNX: &str = "run lock/redis\nset acquire setnx-then-expire\nset fencing off\n\
                     at 0s submit order 42\nwhen redis grants crash worker-a";
const WEBHOOKS: &str = "run checkout/webhooks\nset duplicates unchecked\nset older overwrites\n\
                        set answer first\nat 0s submit order 42\nplay 13 steps\npause shop-b 40s";

/// Judges a change, such as `key=per-order`, as a fix of a script's mistake. It need not be a listed one.
fn verdict_on_change(script: &str, changes: &str) -> FixVerdict {
    let listed = offered(&played(script)).unwrap();
    let mut fixed = listed.flawed.setup.clone();
    for (name, value) in changes.split(' ').filter_map(|change| change.split_once('=')) {
        fixed.settings.set(name, value).unwrap();
    }
    FixJudge::of_mistake(&listed, &Fix::between(&listed.flawed.setup, &fixed)).finish()
}

#[test]
fn what_remains_is_the_way_with_the_fewest_faults_unless_a_draft_hides_it() {
    let mut verdict = verdict_on_change(SETNX, "acquire=set-nx-px");
    let said = "What remains: order charged twice (stale lock holder; a pause of 40 s).";
    assert_eq!((verdict.standing(), &*verdict.remarks(Lang::En)), (Holds, said));
    verdict.hide(&[offered(&played(SETNX)).unwrap().mistake.id]);
    assert_eq!(verdict.remarks(Lang::En), said);
    verdict.hide(&[verdict.remaining_mistake().unwrap()]);
    assert_eq!(verdict.remarks(Lang::En), "What remains: a mistake that you have not found yet.");
    assert_eq!((verdict.run, verdict.lesson), (None, None));
}

#[test]
#[ignore = "thorough"]
fn the_users_load_does_not_change_a_fixs_colour() {
    for (id, standing) in [
        ("the-place-that-was-gone", Holds),
        ("two-rows-opposite-order", Holds),
        ("dies-again-and-again", Conditional),
    ] {
        let script = Script::parse(faultline_lessons::scripts::find(id).unwrap().text).unwrap();
        let listed = offered(&script.play().timeline).unwrap();
        let verdict = FixJudge::of_mistake(&listed, &listed.fixes[0]).finish();
        assert!(verdict.standing() == standing && verdict.states < 10_000_000, "{id}: {verdict:?}");
    }
}

#[test]
fn no_search_puts_back_the_deadline_that_a_fix_has_removed() {
    let script = "run commit/saga\nset saga-log in-memory\nset barrier off\nat 0s submit transfer 7\n\
                  when bank-north applies crash transfers 1s";
    let verdict = verdict_on_change(script, "saga-log=durable");
    assert_eq!((verdict.standing(), verdict.run), (Holds, None));
    let with_deadline = script.replace("at 0s", "set deadline 1s\nat 0s");
    let remarks = verdict_on_change(&with_deadline, "saga-log=durable").remarks(Lang::En);
    assert!(remarks.contains("hanging step"), "{remarks}");
}

#[test]
fn a_time_that_a_wrong_fix_has_left_counts_against_the_next_fix() {
    let script = "run commit/card\nset key per-attempt\nset key-lifetime 10s\nat 0s submit transfer 7\n\
                  when bank-north applies drop bank-north -> transfers";
    assert_eq!(verdict_on_change(script, "key=per-order").standing(), Conditional);
}

#[test]
#[ignore = "thorough"]
fn a_fix_that_leaves_its_own_mistake_is_not_green() {
    let alone = verdict_on_change(WEBHOOKS, "paid-order=left-alone");
    assert!(alone.standing() == Conditional && !alone.ends_mistake(), "{alone:?}");
    // Without the status that goes back, the same change is enough.
    assert!(verdict_on_change(WEBHOOKS, "paid-order=left-alone older=forward-only").ends_mistake());
    // A shop's restart loses the parcel, so the database's crash is not to blame.
    let stored = verdict_on_change(WEBHOOKS, "duplicates=unique-id older=forward-only");
    assert!(stored.ends_mistake() && stored.remarks(Lang::En).contains("early acknowledgement"));
}

#[test]
#[ignore = "thorough"]
fn wrong_answers_at_the_searchs_bounds_end_no_mistake() {
    let lock = format!("run lock/redis\nset fencing off\n{PAUSE}");
    let saga = "run commit/saga\nset barrier off\nset deadline 1s\nat 0s submit transfer 7\n\
                play 2 steps\ndelay transfers -> bank-north 15s";
    for (script, changes) in [
        (&*lock, "lease=600s"),
        (&*lock, "work=1ms"),
        (&*lock, "persistence=fsync-always watchdog=on recheck=on"),
        (&*lock.replace("at 0s", "set lease 35s\nat 0s"), "lease=300s"),
        (saga, "deadline=1900ms"),
        // From 2 s on, the step is sent again in time, and the harm needs a slow wire.
        (saga, "deadline=600s"),
        (saga, "deadline=1ms"),
        (SETNX, "fencing=on"),
        (WEBHOOKS, "older=forward-only answer=after-commit"),
        (WEBHOOKS, "paid-order=left-alone answer=after-commit"),
        (WEBHOOKS, "paid-order=left-alone answer=inbox"),
    ] {
        assert!(!verdict_on_change(script, changes).ends_mistake(), "{changes}");
    }
}

/// Checks the ending of a draft whose mistakes are all fixed in `result`. Returns what is wrong.
fn contradiction(draft: &FirstDraft, result: &Setup) -> Option<String> {
    let limits = draft.other_weaknesses(result).into_iter().filter(|other| other.is_limit());
    let ask = FixAsk::attack_draft(1, result, limits.map(|limit| limit.id).collect());
    let ending = crate::json::read::<FixAsk>(&ask).unwrap().judges().unwrap().remove(0).finish();
    let is_right = match (ending.remaining_mistake(), &ending.run) {
        (Some(limit), Some(run)) => {
            let run = Script::parse(run).unwrap().play().timeline;
            let is_new = |fix: &Fix| fix.restart().is_some() || fix.setup(result) != *result;
            run.setup().settings == result.settings
                && run.first_damage(run.len()).is_some()
                && draft.mistakes().iter().all(|own| own.declared.id != limit)
                && offered(&run).is_none_or(|listed| listed.fixes.iter().all(is_new))
        }
        (limit, run) => limit.is_none() && run.is_none(),
    };
    let said = [ending.headline(Lang::Zh), &ending.remarks(Lang::Zh)].concat();
    (!is_right || ending.standing() != Holds || unspaced(&said).is_some())
        .then(|| format!("ends with {ending:?}"))
}

#[test]
#[ignore = "thorough"]
fn every_written_draft_ends_without_a_contradiction_under_every_green_or_amber_fix() {
    let (mut wrong, mut ended) = (Vec::new(), Vec::new());
    for draft in catalog::all().filter_map(FirstDraft::of).filter(|draft| !draft.tray.is_empty()) {
        let (mut setups, mut next) = (vec![draft.setup.clone()], 0);
        while let Some(setup) = setups.get(next).cloned() {
            next += 1;
            let is_closed = |mistake: &DraftMistake, setup: &Setup| {
                mistake.correction(setup).is_some()
                    || mistake.is_covered_in(setup)
                    || !mistake.declared.is_about(setup)
            };
            let open =
                Vec::from_iter(draft.mistakes().iter().filter(|own| !is_closed(own, &setup)));
            if open.is_empty() {
                wrong.extend(contradiction(&draft, &setup).map(|what| script_of(&setup) + &what));
                ended.push(draft.setup.entry.id);
            }
            let faultless = Timeline::new(setup.clone(), draft.rules.clone());
            if !open.is_empty() && open.iter().all(|own| own.exposed_in(&faultless).is_none()) {
                wrong.push(script_of(&setup) + "no hint leads on");
            }
            for mistake in &open {
                let listed = Declarations::of(&[&setup]).fixes(mistake.declared, &setup).unwrap();
                let others = open.iter().map(|other| other.declared);
                let others = Vec::from_iter(others.filter(|other| other.id != mistake.declared.id));
                for fix in &listed.fixes {
                    let mut verdict = FixJudge::of_mistake(&listed, fix).finish();
                    verdict.hide(&Vec::from_iter(others.iter().map(|other| other.id)));
                    let (fixed, said) = (fix.setup(&setup), format!("{verdict:?}"));
                    if verdict.ends_mistake() != is_closed(mistake, &fixed)
                        || others.iter().any(|other| said.contains(other.name().en))
                    {
                        wrong.push(format!("{}{}: {said}", script_of(&setup), fix.title.own));
                    }
                    if verdict.standing().works() && !setups.contains(&fixed) {
                        setups.push(fixed);
                    }
                }
            }
        }
    }
    ended.dedup();
    assert!(wrong.is_empty() && ended.len() >= 9, "{}\n{ended:?}", wrong.join("\n\n"));
}

#[test]
fn a_search_that_has_not_ended_is_not_green() {
    let listed = offered(&played(&format!("run lock/redis\nset fencing off\n{PAUSE}"))).unwrap();
    let judge = || FixJudge::of_mistake(&listed, &listed.fixes[0]);
    let (mut whole, mut slices) = (judge(), 0);
    while whole.go_on() {
        slices += 1;
    }
    let mut stopped = judge();
    (0..slices).for_each(|_| assert!(stopped.go_on()));
    assert_eq!([whole, stopped].map(|judge| judge.verdict().standing()), [Holds, Undecided]);
}

#[test]
#[ignore = "thorough"]
fn a_fix_says_so_if_the_search_under_the_users_load_stops_early() {
    let verdict = |load: &str| {
        let script = format!(
            "run cache/cache-aside\n{load}\nat 0s show balance 1\nat 0s submit payment 1\nwhen database reads pause app-b 1s"
        );
        verdict_on(&script, "permit")
    };
    let (light, heavy) = (verdict("set payments 1"), verdict("set payments 3\nset readers 9"));
    assert_eq!([&light, &heavy].map(|verdict| verdict.standing()), [Holds, Holds]);
    let says_so = |verdict: &FixVerdict| verdict.remarks(Lang::En).contains("stopped early");
    assert!(!says_so(&light) && says_so(&heavy), "{heavy:?}");
    assert!(!heavy.headline(Lang::En).contains("cannot break it"));
}

/// Lists a protocol's mistakes that can break a law, and its limits, each in the plainest setup that has it.
pub(super) fn flaws(entry: &'static Entry) -> Vec<(&'static DeclaredMistake, Setup)> {
    let variants = |setup: &Setup| {
        let values =
            entry.knobs.switches.iter().flat_map(|it| it.values.iter().map(|value| it.at(value)));
        Vec::from_iter(
            values.map(|it| faultline_engine::explain::cures::with_settings(setup, &[it])),
        )
    };
    let once = [vec![Setup::of(entry)], variants(&Setup::of(entry))].concat();
    let setups = [once.clone(), once.iter().flat_map(variants).collect()].concat();
    let mut all: Vec<(&DeclaredMistake, Setup)> = Vec::new();
    for setup in setups.iter().filter(|_| !entry.knobs.run_programs()) {
        for mistake in mistakes::of(setup).filter(|mistake| !mistake.sentences().is_empty()) {
            let is_known = |(known, with): &(&DeclaredMistake, Setup)| {
                known.id == mistake.id && known.setting(with) == mistake.setting(setup)
            };
            if !all.iter().any(is_known) {
                all.push((mistake, setup.clone()));
            }
        }
    }
    all
}

#[test]
fn every_mistake_declares_an_attack_and_has_a_fix_in_both_languages() {
    for (mistake, setup) in sweep(catalog::all()).flat_map(flaws) {
        let fixes = Declarations::of(&[&setup]).fixes(mistake, &setup).map(|listed| listed.fixes);
        let fixes = fixes.unwrap_or_default();
        assert!(
            !mistake.has_switch() || !fixes.is_empty(),
            "{} in {}",
            mistake.origin,
            setup.entry.id
        );
        for fix in fixes {
            assert!(
                !fix.title.own.is_empty() && unspaced(fix.title.say(Lang::Zh)).is_none(),
                "{fix:?}"
            );
        }
    }
}

#[test]
fn no_limit_is_called_incurable_if_a_built_in_script_cures_it() {
    let is_wrong = |text: &str| {
        let script = Script::parse(text).ok()?;
        let (run, cured) = (script.play().timeline, script.cured()?.play().timeline);
        let guilty = guilty_mistake(&run, run.headline_law()?.0)?;
        let is_own = guilty.mistake.is_general() || run.setup().entry.knobs.run_programs();
        let fixes = offered(&run).map_or(0, |listed| listed.fixes.len());
        Some(!is_own && cured.broken().is_empty() && fixes == 0)
    };
    let wrong = sweep(BUILT_IN).filter(|script| is_wrong(script.text) == Some(true));
    assert_eq!(Vec::from_iter(wrong.map(|script| script.id)), [""; 0]);
}

/// Lists the laws that protect a customer, and that `faultline explore` breaks with the switches of `setup`.
fn explored(setup: &Setup) -> Vec<&'static str> {
    let from = at_the_start(setup, Way::Timed { faults: 1 });
    let (within, any_time) = (Bounds::outlasting(setup), tries_any_time(&from));
    let question =
        Question::new(Bounds { within, any_time, ..Bounds::timed(1) }, from.world().laws());
    let settings = setup.entry.knobs.switches.iter().map(|switch| switch.name.into()).collect();
    let chosen = Chosen { settings, ..Chosen::default() };
    let mut judge = Judge::of(SearchPlan::new(from, question, &chosen));
    while judge.go_on() {}
    let lost = judge.survey.loss().and_then(|(_, finding)| finding.found());
    let found = judge.survey.breaches().map(|(_, found)| found).chain(lost);
    found.map(|found| found.laws[0]).filter(|law| !is_precursor(*law)).map(|law| law.name).collect()
}

/// Checks the listed fixes of one mistake against its attack, `explore` and Weak spots. Returns what is wrong.
fn disagreements(listed: &MistakeFixes) -> Vec<String> {
    let (setup, mut wrong) = (&listed.flawed.setup, Vec::new());
    let unfixed = FixJudge::of_mistake(listed, &Fix::default()).finish();
    if unfixed.standing() != Refuted || unfixed.laws[0] != listed.attack.goal().name {
        return vec![format!("its attack does not show it: {}", unfixed.headline(Lang::En))];
    }
    let verdicts =
        Vec::from_iter(listed.fixes.iter().map(|fix| FixJudge::of_mistake(listed, fix).finish()));
    if listed.mistake.has_switch() && verdicts[0].standing() == Refuted {
        wrong.push("its first fix is refuted".into());
    }
    for (fix, verdict) in listed.fixes.iter().zip(&verdicts) {
        let said = [verdict.headline(Lang::Zh), &verdict.remarks(Lang::Zh)].concat();
        wrong.extend(unspaced(&said));
        let found =
            if verdict.standing().works() { explored(&fix.setup(setup)) } else { Vec::new() };
        let unsaid = found.iter().filter(|law| !verdict.laws.iter().any(|said| said == *law));
        wrong.extend(unsaid.map(|law| format!("{} leaves {law} unsaid", fix.title.own)));
    }
    // The attack's own run has another workload than `setup`, and may have other switches.
    let mut run = Script::parse(&unfixed.run.unwrap()).unwrap().play().timeline;
    run.play_out_within(2_000);
    if guilty_mistake(&run, run.world().law(&unfixed.laws[0]).unwrap()).is_none() {
        wrong.push("Why? names nothing in the run of its attack".into());
    }
    let Some(there) = offered(&run).filter(|there| there.mistake.id == listed.mistake.id) else {
        return wrong;
    };
    let plan = spot_plan(&run, None, None);
    let map = SpotPainter::new(plan.clone(), Lang::En).finish();
    for (row, on_map) in plan.fixes.iter().zip(&map.rows[1..]) {
        let mut fixes = there.fixes.iter().filter(|fix| fix.restart().is_none());
        if let Some(fix) = fixes.find(|fix| fix.setup(run.setup()) == row.setup)
            && on_map.verdict != Some(FixJudge::of_mistake(&there, fix).finish())
        {
            wrong.push(format!(
                "Weak spots says of {}: {:?}",
                fix.title.own,
                on_map.verdict.as_ref().map(|it| it.headline(Lang::En))
            ));
        }
    }
    wrong
}

fn assert_one_verdict(is_chosen: fn(&Entry) -> bool) {
    let mut wrong = Vec::new();
    for (mistake, setup) in catalog::all().filter(|entry| is_chosen(entry)).flat_map(flaws) {
        let listed = Declarations::of(&[&setup]).fixes(mistake, &setup);
        let found = listed.iter().flat_map(disagreements);
        wrong.extend(found.map(|what| format!("{} in {}: {what}", mistake.origin, setup.entry.id)));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[ignore = "thorough"]
fn every_fix_of_a_lock_has_one_verdict_that_leaves_no_harm_unsaid() {
    assert_one_verdict(|entry| entry.arena.id == "lock");
}

#[test]
#[ignore = "thorough"]
fn every_fix_in_the_other_arenas_has_one_verdict_that_leaves_no_harm_unsaid() {
    assert_one_verdict(|entry| entry.arena.id != "lock");
}

#[test]
#[ignore = "thorough"]
fn a_lessons_right_answers_work_and_why_agrees_with_the_lesson() {
    let (mut wrong, mut compared) = (Vec::new(), 0);
    for built_in in BUILT_IN {
        let FixableScript { script, fix_it } = FixableScript::parse(built_in.text).unwrap();
        let Some(fix_it) = fix_it else { continue };
        let guilty = guilty_mistake(&script.play().timeline, fix_it.goal.law).expect(built_in.id);
        let setup = &script.setup;
        let listed = Declarations::of(&[setup]).fixes(guilty.mistake, setup).expect(built_in.id);
        for fix in &fix_it.fixes {
            let taught = FixJudge::in_lesson(&script, &fix_it, fix, false).finish();
            let is_right = matches!(fix.expected, Some(Expected::Holds | Expected::Remains));
            let in_why = listed.fixes.iter().find(|other| other.changes() == fix.changes());
            let in_why = in_why.map(|fix| FixJudge::of_mistake(&listed, fix).finish().standing());
            compared += usize::from(in_why.is_some());
            if taught.standing().works() != is_right
                || fix.expected.map(Expected::name) != Some(taught.grade.name())
                || in_why.is_some_and(|standing| standing != taught.standing())
            {
                wrong.push(format!(
                    "{} {}: {}, {in_why:?}",
                    built_in.id,
                    fix.name,
                    taught.headline(Lang::En)
                ));
            }
        }
    }
    assert!(wrong.is_empty() && compared >= 115, "{wrong:#?}, {compared} compared");
}
