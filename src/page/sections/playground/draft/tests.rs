use faultline_engine::explain::weak_spots::{Spot, SpotTarget};
use faultline_engine::{Instruction, RunFault, catalog};
use faultline_kernel::{Action, NodeId};
use faultline_lab::Runner;
use faultline_lab::message::Topic;
use faultline_player::base::message::PageMessage;
use faultline_player::base::route::protocol_id;
use faultline_player::player::PlayerMessage;
use faultline_player::player::drag::DragMessage;
use faultline_player::player::drag::held::{FaultAim, FaultSource};
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::questions::fixes::{
    FixesMessage, fix_in_run, fix_list, has_just_applied_fix,
};
use faultline_player::questions::weak_spots::{ShownMap, SpotsMessage};

use super::progress::MistakeStanding::{self, Covered, Fixed, Found, NotFound};
use super::*;
use crate::page::shell::saved;
use crate::page::shell::state::State;
use crate::page::shell::tests::player::drag::tray_drops;
use crate::page::shell::tests::questions::fixes::ListedFacts;

pub(crate) fn open(protocol: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(format!("playground/{protocol}/draft")));
    page
}

/// Lists the runs that one fault from the tray can give.
pub(crate) fn drags(page: &State) -> impl Iterator<Item = Timeline> {
    tray_drops(page.run())
}

fn press(page: &mut State, message: DraftMessage) {
    page.send(message);
}

pub(super) fn standings(page: &State) -> Vec<MistakeStanding> {
    page.cx.progress.drafts.standings(page.run().draft.as_ref().unwrap())
}

pub(super) fn screen(page: &State) -> &OpenDraft {
    page.playground.open_draft_screen().expect("a draft is shown")
}

/// Changes the draft's stored setup, as another tab does.
fn store(page: &mut State, settings: &[(&str, &str)]) {
    let draft = page.run().draft.clone().unwrap();
    let mut setup = page.cx.progress.drafts.setup(&draft);
    for (name, value) in settings {
        setup.settings.set(name, value).unwrap();
    }
    page.cx.progress.drafts.set_setup(&draft, &setup, 0);
    page.send(PageMessage::Notice(None));
}

/// Lists what the worker answers to a request.
pub(super) fn reports(request: &str) -> Vec<String> {
    let (mut worker, mut reports) = (Runner::default(), Vec::new());
    worker.ask(request);
    while worker.is_busy() {
        reports.extend(worker.work(|| 0.0));
    }
    reports
}

/// Lets the worker answer the last request of a topic.
pub(super) fn answer(page: &mut State, topic: Topic) {
    for report in reports(&page.cx.jobs.request(topic).unwrap()) {
        page.send(PageMessage::Worker(Some(report)));
    }
}

pub(crate) fn find(page: &mut State, nth: usize) {
    press(page, DraftMessage::Expose(nth));
}

/// Asks Why?, and applies the first fix that leads to `setting`, such as `fencing on`, or to a protocol of that name. An
/// empty one is the first fix.
pub(crate) fn fix(page: &mut State, setting: &str) {
    if asked_why(page.player()).is_none() {
        press(page, DraftMessage::SeeWhy);
    }
    let makes_it = |setup: &Setup| {
        setting.is_empty()
            || setup.entry.id == setting
            || setup.settings.iter().any(|made| made.to_string() == setting)
    };
    let nth = fix_list(page.player(), &page.cx)
        .unwrap()
        .setups()
        .position(|setup| makes_it(&setup))
        .expect(setting);
    page.send(FixesMessage::Apply(nth));
}

/// Lets the worker judge the fixes that the draft has taken without a verdict.
pub(super) fn judge(page: &mut State) {
    while page.run().draft.is_some() && standings(page).contains(&MistakeStanding::Judging) {
        answer(page, Topic::Draft);
    }
}

pub(super) fn reloaded(page: &State) -> State {
    saved::restore(&saved::save(page), State::new(Lang::En, true)).unwrap()
}

pub(super) fn faults(page: &State) -> usize {
    RunFault::all(&page.run().look()).len()
}

#[test]
fn a_draft_opens_with_its_whole_timeline_and_the_released_address_keeps_its_cures() {
    let mut page = open("lock/redis");
    assert_eq!(
        (page.route().to_string(), standings(&page)),
        ("playground/lock/redis/draft".into(), vec![NotFound; 2])
    );
    assert!(page.run().look().position() == 1 && page.run().look().len() > 10);
    assert_eq!(page.title(), "Redis lock · First draft");
    page.send(PageMessage::Follow("playground/lock/redis".into()));
    assert!(page.run().draft.is_none() && page.run().look().setup().settings.changed().is_empty());
    assert!(page.cx.progress.drafts.is_empty());
}

#[test]
fn the_redis_lock_goes_from_its_draft_to_its_end_and_undo_takes_a_fix_back() {
    let mut page = open("lock/redis");
    find(&mut page, 1);
    assert_eq!(standings(&page), [NotFound, Found]);
    fix(&mut page, "acquire set-nx-px");
    assert!(standings(&page) == [NotFound, Fixed] && has_just_applied_fix(page.player(), &page.cx));
    page.send(FreePlayMessage::Undo);
    assert_eq!(standings(&page), [NotFound, Found]);
    page.send(PageMessage::Escape);
    fix(&mut page, "acquire set-nx-px");
    page.send(FreePlayMessage::BeginAgain);
    assert_eq!(faults(&page), 0);

    find(&mut page, 0);
    fix(&mut page, "fencing on");
    assert!(standings(&page) == [Fixed; 2] && screen(&page).ending.search.is_some());
    press(&mut page, DraftMessage::Replay(0));
    assert!(faults(&page) == 1 && page.run().look().first_damage(usize::MAX).is_none());
    press(&mut page, DraftMessage::Reset);
    assert_eq!(standings(&page), [NotFound; 2]);
}

#[test]
fn a_wrong_fix_leaves_the_mistake_open_and_the_run_that_beats_it_ticks_nothing() {
    let mut page = open("lock/redis");
    find(&mut page, 0);
    fix(&mut page, "recheck on");
    judge(&mut page);
    assert_eq!(standings(&page), [Found, NotFound]);
    page.send(FreePlayMessage::Undo);
    answer(&mut page, Topic::Fixes);
    let nth = fix_list(page.player(), &page.cx)
        .unwrap()
        .setups()
        .position(|setup| setup.settings.is("recheck", "on"));
    page.send(FixesMessage::Watch(nth.unwrap()));
    assert!(screen(&page).is_aside(page.run()) && standings(&page) == [Found, NotFound]);
    page.send(FreePlayMessage::Undo);
    assert_eq!(standings(&page), [Found, NotFound]);
}

#[test]
fn a_finished_draft_can_shed_a_wrong_fix_and_undo_brings_it_back() {
    let mut page = open("lock/redis");
    find(&mut page, 0);
    fix(&mut page, "recheck on");
    judge(&mut page);
    store(&mut page, &[("fencing", "on")]);
    find(&mut page, 1);
    fix(&mut page, "");
    let rechecks = |page: &State| {
        [&screen(page).standing, page.run().look().setup()]
            .map(|it| it.settings.is("recheck", "on"))
    };
    assert_eq!((standings(&page), rechecks(&page)), (vec![Fixed; 2], [true; 2]));
    press(&mut page, DraftMessage::KeepOnlyFixes);
    assert_eq!((standings(&page), rechecks(&page)), (vec![Fixed; 2], [false; 2]));
    page.send(FreePlayMessage::Undo);
    assert_eq!(rechecks(&page), [true; 2]);
}

#[test]
fn a_key_per_order_covers_the_stale_holder() {
    let mut page = open("lock/redis");
    store(&mut page, &[("key", "per-order")]);
    assert_eq!(standings(&page), [Covered, NotFound]);
}

#[test]
fn all_fixes_and_the_draft_keep_the_faults_and_the_draft_keeps_its_progress() {
    let mut page = open("lock/redis");
    find(&mut page, 0);
    press(&mut page, DraftMessage::ToAllFixes);
    assert_eq!((page.route().to_string(), faults(&page)), ("playground/lock/redis".into(), 1));
    assert!(page.run().look().first_damage(usize::MAX).is_none());
    press(&mut page, DraftMessage::ToDraft);
    assert!(page.run().look().first_damage(usize::MAX).is_some());
    assert_eq!(standings(&page), [Found, NotFound]);
}

#[test]
fn back_and_forward_between_the_versions_keep_the_faults() {
    let mut page = open("lock/redis");
    find(&mut page, 0);
    press(&mut page, DraftMessage::ToAllFixes);
    for route in ["playground/lock/redis/draft", "playground/lock/redis"] {
        page.send(PageMessage::Follow(route.into()));
        assert_eq!((page.route().to_string(), faults(&page)), (route.into(), 1));
    }
}

#[test]
fn a_finished_two_phase_commit_still_blocks_and_leads_on_to_paxos_commit() {
    let mut page = open("commit/two-phase");
    for nth in [0, 1] {
        find(&mut page, nth);
        fix(&mut page, "");
    }
    answer(&mut page, Topic::Draft);
    let search = screen(&page).ending.search.as_ref().unwrap();
    let said = search.verdict.as_ref().unwrap().headline(Lang::En);
    assert_eq!(said, "The real protocol has this limit too: blocking.");
    let remarks = search.verdict.as_ref().unwrap().remarks(Lang::En);
    assert!(remarks.contains("With the coordinator down for good: "), "{remarks}");
    assert_eq!(search.next.as_ref().unwrap().entry.id, "paxos-commit");
    let run = search.verdict.as_ref().unwrap().run.clone().unwrap();
    press(&mut page, DraftMessage::Watch(run));
    assert!(
        fix_in_run(page.player(), &page.cx).is_none(),
        "no green verdict beside the blocked banks"
    );
}

#[test]
fn a_finished_redis_lock_has_one_limit_whose_run_plays_to_the_double_charge() {
    let mut page = open("lock/redis");
    store(&mut page, &[("fencing", "on"), ("acquire", "set-nx-px")]);
    answer(&mut page, Topic::Draft);
    let verdict = screen(&page).ending.search.as_ref().unwrap().verdict.clone().unwrap();
    assert!(verdict.standing().name() == "holds" && verdict.headline(Lang::En).contains("restart"));
    page.cx.window.reduces_motion = false;
    press(&mut page, DraftMessage::Watch(verdict.run.unwrap()));
    while page.player().is_playing() {
        page.send(PlayerMessage::Tick);
    }
    assert_eq!(page.run().look().world().books().payments[0].times(), 2);
}

#[test]
fn neither_a_verdict_nor_weak_spots_names_a_mistake_that_is_not_found() {
    let mut page = open("lock/redis");
    find(&mut page, 1);
    press(&mut page, DraftMessage::SeeWhy);
    answer(&mut page, Topic::Fixes);
    let best = &fix_list(page.player(), &page.cx).unwrap().verdicts()[0];
    assert!(best.remarks(Lang::En).contains("not found yet") && best.run.is_none());
    assert!(!fix_list(page.player(), &page.cx).unwrap().reasons().contains("still at work"));

    let listed = |mut page: State| {
        page.send(SpotsMessage::Open);
        page.player().panel::<ShownMap>().unwrap().listed_fixes()
    };
    let (page, mut outside) = (open("lock/redis"), open("lock/redis"));
    let (player, cx) = outside.player_mut();
    player.run_mut(cx).draft = None;
    outside.send(PageMessage::Notice(None));
    assert_eq!(listed(page).len() + 1, listed(outside).len());
    let mut page = open("lock/redis");
    find(&mut page, 0);
    let plan = faultline_lessons::mistakes::spot_plan(&page.run().look(), None, None);
    assert!(plan.fixes.iter().all(|fix| fix.setup.settings.is("acquire", "setnx-then-expire")));
}

#[test]
fn with_a_key_per_order_no_limit_is_left_and_all_fixes_keep_the_key() {
    let mut page = open("lock/redis");
    find(&mut page, 1);
    fix(&mut page, "acquire set-nx-px");
    find(&mut page, 0);
    press(&mut page, DraftMessage::SeeWhy);
    answer(&mut page, Topic::Fixes);
    page.send(PageMessage::Escape);
    fix(&mut page, "key per-order");
    answer(&mut page, Topic::Draft);
    assert_eq!(screen(&page).ending.search.as_ref().unwrap().verdict.as_ref().unwrap().run, None);
    press(&mut page, DraftMessage::ToAllFixes);
    assert!(page.run().look().setup().settings.is("key", "per-order"));
}

#[test]
fn progress_survives_a_reload_and_travels_in_the_progress_file() {
    let mut page = open("commit/two-phase");
    find(&mut page, 0);
    fix(&mut page, "");
    assert_eq!(standings(&reloaded(&page)), [Fixed, NotFound]);

    let mut other = open("commit/two-phase");
    other.send(PageMessage::OpenProgress(Ok(page.cx.progress_file(Vec::new()))));
    other.send(PageMessage::Follow("playground/commit/two-phase/draft".into()));
    assert_eq!(standings(&other), [Fixed, NotFound]);
    press(&mut other, DraftMessage::Replay(0));
    assert_eq!(faults(&other), 1);
}

#[test]
#[ignore = "thorough"]
fn the_hints_find_every_mistake_of_every_draft() {
    let mut missed = Vec::new();
    for entry in catalog::all().filter(|entry| FirstDraft::exists_for(entry)) {
        let mut page = open(&protocol_id(entry));
        for nth in 0..standings(&page).len() {
            find(&mut page, nth);
            if let Some(diagnosis) = &screen(&page).diagnosis
                && diagnosis.culprits.is_none()
            {
                assert!(
                    page.run().draft.as_ref().unwrap().suggestion.is_some(),
                    "{}: a long run",
                    entry.id
                );
                continue;
            }
            if standings(&page)[nth] != Found {
                missed.push(scripts::whole(&page.run().look()));
            }
        }
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}

#[test]
#[ignore = "thorough"]
fn a_listed_fix_closes_its_mistake_exactly_if_it_works_and_every_end_is_judged() {
    let mut wrong = Vec::new();
    for entry in catalog::all()
        .filter(|entry| FirstDraft::of(entry).is_some_and(|draft| !draft.tray.is_empty()))
    {
        let mut page = open(&protocol_id(entry));
        for nth in 0..standings(&page).len() {
            if standings(&page)[nth].is_closed() {
                continue;
            }
            find(&mut page, nth);
            press(&mut page, DraftMessage::SeeWhy);
            answer(&mut page, Topic::Fixes);
            // Another protocol opens beside a draft with several mistakes.
            let stays = |to: Setup| to.entry.id == entry.id || standings(&page).len() == 1;
            let list = fix_list(page.player(), &page.cx).unwrap();
            let fixes = list.verdicts().into_iter().zip(list.setups());
            let works =
                Vec::from_iter(fixes.map(|(verdict, to)| verdict.ends_mistake() && stays(to)));
            for (place, works) in works.iter().enumerate() {
                page.send(FixesMessage::Apply(place));
                if standings(&page)[nth].is_closed() != *works {
                    wrong
                        .push(format!("{} mistake {nth}, fix {place}: works is {works}", entry.id));
                }
                page.send(FreePlayMessage::Undo);
            }
            let best = works.iter().position(|works| *works).expect(entry.id);
            page.send(FixesMessage::Apply(best));
        }
        answer(&mut page, Topic::Draft);
        let search = screen(&page).ending.search.as_ref().unwrap();
        assert!(
            !search.is_pending() && search.verdict.as_ref().unwrap().standing().works(),
            "{}",
            entry.id
        );
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

pub(super) fn node(page: &State, name: &str) -> NodeId {
    NodeId(page.run().look().world().names().iter().position(|known| known == name).unwrap() as u8)
}

#[test]
fn a_pause_dropped_on_a_machine_after_the_end_goes_back_to_the_double_charge() {
    let mut page = open("lock/redis");
    page.send(PlayerMessage::ToEnd);
    let spot = Spot::new(page.run().look().position(), node(&page, "worker-a").0, SpotTarget::Lane);
    for message in [
        DragMessage::Take(FaultSource::Tray(0), 80),
        DragMessage::Aim(FaultAim::Stage(spot)),
        DragMessage::Drop,
    ] {
        page.send(message);
    }
    assert!(standings(&page) == [Found, NotFound] && page.run().moved_fault.is_some());
}

#[test]
fn a_late_crash_of_the_coordinator_blocks_the_banks() {
    let mut page = open("commit/two-phase");
    page.send(PlayerMessage::ToEnd);
    let crash = Action::Crash { node: node(&page, "transfers"), keep: 0 };
    page.send(PlayerMessage::PutFault(vec![Instruction::Do(crash)], None));
    let culprits = screen(&page).diagnosis.as_ref().unwrap().culprits.as_ref().unwrap();
    assert_eq!(culprits[0].name, "blocking");
}

#[test]
fn a_crash_in_mid_run_stays_where_it_is() {
    let crash = |page: &mut State| {
        let crash = Action::Crash { node: node(page, "redis"), keep: 0 };
        page.send(PlayerMessage::PutFault(vec![Instruction::Do(crash)], None));
    };
    let mut page = open("lock/redis");
    page.send(PlayerMessage::Seek(4));
    crash(&mut page);
    assert!(page.run().moved_fault.is_none() && page.run().look().branches().len() == 1);
}
