//! Tests of the runs that look alike: the textbook's cases as they are told, and a check of every offered run by its records.

use faultline_arenas::ledger::Booked;
use faultline_arenas::weakness::{SpotFault, Weakness};
use faultline_kernel::{Action, Life, NodeId, Span};

use super::*;
use crate::catalog::{self, Entry, Setup};
use crate::explain::alike::facts::Facts;
use crate::explain::weak_spots::{Baseline, Reduction};
use crate::words::unspaced;
use crate::{Instruction, Rule, Script, Trigger};

fn play(script: &str) -> Timeline {
    let played = Script::parse(script).unwrap().play();
    assert!(played.error.is_none(), "{script}");
    played.timeline
}

fn node(run: &Timeline, name: &str) -> NodeId {
    NodeId(run.world().names().iter().position(|known| known == name).unwrap() as u8)
}

fn until_next_step_of(mut run: Timeline, machine: &str) -> Timeline {
    loop {
        run.step().unwrap();
        if run.index().node(run.position()) == Some(node(&run, machine)) {
            return run;
        }
    }
}

/// Plays on until a timer of the machine fires.
fn until_time_out(mut run: Timeline, machine: &str) -> Timeline {
    loop {
        run = until_next_step_of(run, machine);
        if run.record(run.position()).unwrap().fired.is_some() {
            return run;
        }
    }
}

/// Lists the captions of the user's run and of the others.
fn captions(alike: &Alike) -> Vec<String> {
    let others = alike.others.iter().map(|other| other_caption(Lang::En, alike, other));
    let all = [own_caption(Lang::En, alike)].into_iter().chain(others);
    all.map(|(fault, fact)| format!("{fault} {fact}")).collect()
}

fn seen_as(run: &Timeline, machine: &str) -> Vec<String> {
    let alike = Alike::find(run, node(run, machine));
    assert_looks_alike(run, &alike);
    captions(&alike)
}

/// Lists what happened to a machine, as the run's records tell it, and when.
fn lane(run: &Timeline, machine: NodeId) -> Vec<(String, Span)> {
    let steps = (1..=run.position()).filter(|step| run.index().node(*step) == Some(machine));
    let tell = |step| {
        let record = run.record(step).unwrap();
        let arrived = record.arrived.as_ref().map(|arrived| (arrived.at.from, &arrived.text));
        let sent = Vec::from_iter(record.sent.iter().map(|sent| (sent.at.to, &sent.text)));
        let input = (arrived, &record.fired, &record.command, record.rule);
        (format!("{input:?} {sent:?} {:?}", record.timers), run.index().time(step))
    };
    steps.map(tell).collect()
}

/// Checks the offered runs by their records, as their scripts play them: the machine's lane and state are the same,
/// and the fact differs.
fn assert_looks_alike(run: &Timeline, alike: &Alike) {
    let machine = alike.machine;
    let links = run.world().world().protocol().links.iter();
    let slowest = links.map(|link| link.latency.1).max().unwrap();
    let slack = slowest + slowest;
    let is_close = |one: Span, other: Span| one.max(other).minus(one.min(other)) <= slack;
    for offered in &alike.others {
        let script = Script::of(&offered.run.until(offered.run.len()), "").to_string();
        let mut other = play(&script);
        other.seek(offered.run.position());
        assert_eq!(other.fingerprint(), offered.run.fingerprint(), "{script}");
        let [lane, other_lane] = [run, &other].map(|run| lane(run, machine));
        assert_eq!(lane.len(), other_lane.len(), "{script}");
        for ((step, time), (other_step, other_time)) in lane.iter().zip(&other_lane) {
            assert_eq!(step, other_step, "{script}");
            assert!(is_close(*time, *other_time), "{step} at {time} and {other_time}: {script}");
        }
        let [state, other_state] =
            [run, &other].map(|run| run.world().world().node(machine).unwrap());
        assert_eq!(matches!(state.life, Life::Up(_)), other_state.life.is_up(), "{script}");
        let memory = |run: &Timeline| run.world().world().memory(machine).cloned();
        assert_eq!(memory(run), memory(&other), "{script}");
        assert!(
            state.disk == other_state.disk || state.disk.is_dated() || state.drifts(),
            "{script}"
        );
        let [timers, other_timers] = [run, &other].map(|run| run.world().timers(machine));
        assert_eq!(timers.len(), other_timers.len(), "{script}");
        for (timer, other_timer) in timers.iter().zip(&other_timers) {
            assert_eq!(timer.name, other_timer.name, "{script}");
            let due = [(run, timer), (&other, other_timer)]
                .map(|(run, timer)| run.now() + timer.remaining);
            assert!(
                is_close(due[0], due[1]) || timer.remaining.is_zero(),
                "{}: {script}",
                timer.name
            );
        }
        match &offered.difference {
            Some(difference) => {
                let (_, fact) = other_caption(Lang::En, alike, offered);
                assert!(!own_caption(Lang::En, alike).1.contains(&fact), "{fact}: {script}");
                assert_eq!(answer(run, difference), difference.own, "{difference:?}: {script}");
                assert_eq!(
                    answer(&other, difference),
                    difference.other,
                    "{difference:?}: {script}"
                );
            }
            None => {
                let [own, other] = [&alike.own, &offered.run].map(|run| run.until(run.len()));
                let breaks =
                    |run: &Timeline| Vec::from_iter(run.broken().iter().map(|(law, _)| law.name));
                assert!(
                    own.world().books() != other.world().books() || breaks(&own) != breaks(&other)
                );
            }
        }
        let (fault, fact) = other_caption(Lang::Zh, alike, offered);
        assert_eq!(unspaced(&(fault + &fact)), None, "{script}");
    }
    let all = captions(alike);
    assert!((1..all.len()).all(|nth| !all[..nth].contains(&all[nth])), "{all:?}");
}

/// Reads the answer to a difference's question from a run.
fn answer(run: &Timeline, difference: &Difference) -> i64 {
    let Fact::Booked(id, amount) = difference.fact else {
        return Facts::of_run(run).get(difference.fact, difference.node);
    };
    let payments = run.world().books().payments;
    let Some(payment) = payments.iter().find(|payment| payment.id == id) else { return 0 };
    let done = payment.booked(Booked::Done).filter(|booking| booking.at == difference.node);
    done.filter(|booking| booking.amount == amount).count() as i64
}

/// Plays a protocol's requests with its classic fault, where that hurts if it does anywhere.
fn classic_run(entry: &'static Entry) -> Timeline {
    let setup = Setup::of(entry);
    let ask = |nth| Rule {
        trigger: Trigger::At(Span::ZERO),
        instruction: Instruction::Do(Action::Command(nth)),
        lasts: None,
        line: 1,
    };
    let rules = setup.open().commands().iter().map(|command| ask(command.nth)).collect();
    let mut calm = Timeline::new(setup, rules);
    calm.play_out_within(200);
    let baseline = Baseline::new(calm, Reduction::Nothing);
    let classic = Weakness::of(entry).find(|weakness| weakness.fault != SpotFault::SecondRequest);
    let Some(Weakness { fault, role, .. }) = classic else { return baseline.run };
    let last = baseline.run.index().news().last().map_or(1, |(step, _)| *step as usize);
    let spots = baseline.spots(*fault, 1..=last.min(40)).into_iter();
    let struck = spots.filter(|spot| baseline.concerns(*spot, *role)).filter_map(|spot| {
        let mut run = baseline.run.until(spot.after);
        baseline.inject(*fault, spot, &mut run)?;
        run.play_out_within(60);
        Some(run)
    });
    let mut struck: Vec<Timeline> = struck.collect();
    let hurts = struck.iter().position(|run| run.first_damage(run.len()).is_some());
    match hurts.or((!struck.is_empty()).then_some(struck.len() / 2)) {
        Some(nth) => struck.swap_remove(nth),
        None => baseline.run,
    }
}

#[test]
#[ignore = "thorough"]
fn under_each_classic_fault_every_offered_run_looks_alike_and_differs_as_it_says() {
    for entry in faultline_tiers::sweep(catalog::all()) {
        let mut run = classic_run(entry);
        let fault = RunFault::all(&run).first().map_or(run.len() / 2, |fault| fault.strikes);
        let mut offered = 0;
        for machine in run.world().world().node_ids() {
            let is_own = |step: &usize| run.index().node(*step) == Some(machine);
            let before = (1..fault).rfind(is_own);
            let after = Vec::from_iter((fault + 1..=run.len()).filter(is_own).take(2));
            for step in before.into_iter().chain([fault]).chain(after) {
                run.seek(step);
                let alike = Alike::find(&run, machine);
                assert_looks_alike(&run, &alike);
                offered += alike.others.len();
            }
        }
        assert!(offered > 0, "{}", entry.id);
    }
}

const TRANSFER: &str = "at 0s submit transfer 7";

#[test]
fn a_lost_reply_looks_like_a_lost_request() {
    let fault = "when bank-north applies drop bank-north -> transfers";
    let run = until_time_out(play(&format!("run commit/card\n{TRANSFER}\n{fault}")), "transfers");
    assert_eq!(
        seen_as(&run, "transfers"),
        [
            "At step 5, “charged” from bank-north to the service was lost. bank-north has debited 100.00.",
            "At step 3, “charge 7” from the service to bank-north was lost. bank-north has not debited 100.00.",
        ]
    );
}

#[test]
fn a_saga_cannot_tell_whether_its_step_was_carried_out() {
    let fault = "when bank-north applies crash bank-south";
    let run = until_time_out(play(&format!("run commit/saga\n{TRANSFER}\n{fault}")), "transfers");
    assert_eq!(
        seen_as(&run, "transfers"),
        [
            "At step 4, bank-south crashed. bank-south has not credited 100.00.",
            "At step 6, “booked” from bank-south to the orchestrator was lost. bank-south has credited 100.00.",
        ]
    );
}

/// Plays 2PC until a bank has waited in vain for the decision of a coordinator that is down for 20 s.
fn in_doubt() -> Timeline {
    let fault = "when bank-north promises crash transfers 20s";
    until_time_out(play(&format!("run commit/two-phase\n{TRANSFER}\n{fault}")), "bank-north")
}

#[test]
fn a_bank_in_doubt_cannot_tell_a_commit_from_an_abort() {
    assert_eq!(
        seen_as(&in_doubt(), "bank-north"),
        [
            "At step 4, the coordinator crashed. bank-south has not credited 100.00. The coordinator has not decided to abort.",
            "At step 6, bank-north was cut off. bank-south has credited 100.00.",
            "At step 6, the coordinator was cut off. The coordinator has decided to abort.",
        ]
    );
}

#[test]
fn the_other_banks_answer_rules_out_that_it_has_committed_but_not_that_the_coordinator_has() {
    let run = until_next_step_of(in_doubt(), "bank-north");
    let bank = node(&run, "bank-north");
    let ruled_out = Alike::ruled_out(&run, bank).unwrap();
    assert_eq!(
        captions(&ruled_out)[1..],
        ["At step 6, bank-north was cut off. bank-south has credited 100.00."]
    );
    assert!(ruled_out_by(Lang::En, &run, &ruled_out.others[0]).ends_with("from bank-south."));
    let others = seen_as(&until_time_out(run, "bank-north"), "bank-north");
    for fact in ["has decided to commit.", "has decided to abort."] {
        assert!(others.iter().any(|caption| caption.ends_with(fact)), "{others:?}");
    }
}

#[test]
fn a_decision_that_was_neither_synced_nor_sent_is_no_decision() {
    let committed = |log: &str| {
        let fault = "when bank-south promises crash transfers";
        let script =
            format!("run commit/two-phase\nset decision-log {log}\n{TRANSFER}\n{fault}\nplay 15s");
        let captions = seen_as(&play(&script), "bank-north");
        captions.into_iter().find(|caption| caption.ends_with("decided to commit.")).unwrap()
    };
    let fact = "The coordinator has decided to commit.";
    assert_eq!(
        committed("forced"),
        format!("At step 7, the coordinator crashed before sending. {fact}")
    );
    assert_eq!(committed("lazy"), format!("At step 7, the coordinator was cut off. {fact}"));
}

#[test]
fn commit_rules_out_that_the_coordinator_crashes_before_it_decides() {
    let prepared =
        play(&format!("run commit/two-phase\n{TRANSFER}\nplay until bank-north promises"));
    let offered = seen_as(&prepared, "bank-north");
    let run = until_next_step_of(prepared, "bank-north");
    let ruled_out = Alike::ruled_out(&run, node(&run, "bank-north")).unwrap();
    assert_eq!(captions(&ruled_out), offered);
    assert_eq!(
        ruled_out_by(Lang::En, &run, &ruled_out.others[0]),
        "Ruled out by “COMMIT” from the coordinator."
    );
}

#[test]
fn a_follower_cannot_tell_a_dead_leader_from_one_that_is_cut_off() {
    let run = play("run agree/raft\nplay until replica-a leads\nplay 200ms\ncrash replica-a");
    assert_eq!(
        seen_as(&until_time_out(run, "replica-b"), "replica-b"),
        [
            "At step 20, replica-a crashed. replica-a does not lead.",
            "At step 26, replica-a was cut off. replica-a believes that it leads.",
        ]
    );
}

#[test]
fn a_crash_does_not_undo_what_a_replica_has_credited() {
    let run = play(
        "run agree/raft\nplay until replica-a leads\nsubmit deposit at replica-a\nplay 200ms\ncrash replica-a",
    );
    let captions = seen_as(&until_time_out(run, "replica-b"), "replica-b");
    let cut_off = "At step 35, replica-a was cut off. replica-a believes that it leads.";
    assert!(captions.iter().any(|caption| caption == cut_off), "{captions:?}");
}

#[test]
fn a_holder_reads_the_same_with_and_without_a_later_pause() {
    let setup =
        "run lock/redis\nset fencing off\nat 0s submit order 42\nplay until worker-a acquires";
    let mut run = until_next_step_of(play(setup), "worker-a");
    let read = run.position();
    assert_eq!(run.record(read).unwrap().arrived.as_ref().unwrap().text, "200 unpaid");
    let calm = "No fault follows. In the end: Order 42 charged once.";
    let paused = "At step 7, worker-a will be paused for 40 s. Then: order charged twice.";
    assert_eq!(seen_as(&run, "worker-a"), [calm, paused]);

    let pause = Instruction::Do(Action::Pause(node(&run, "worker-a")));
    run.give(Span::ZERO, &pause, Some(Span::s(40))).unwrap();
    run.seek(read);
    assert_eq!(seen_as(&run, "worker-a"), [paused, calm]);
}

#[test]
fn a_coordinator_with_all_acknowledgements_is_offered_nothing_and_told_what_was_tried() {
    let run = play(&format!("run commit/two-phase\n{TRANSFER}\nplay until quiet"));
    let alike = Alike::find(&run, node(&run, "transfers"));
    assert_eq!(captions(&alike), ["Nothing has failed. "]);
    assert!(tried(Lang::En, &alike).starts_with(&format!("Tried {} runs", alike.tried)));
}

#[test]
fn a_pause_of_the_machine_itself_is_never_varied() {
    let pause = "when worker-a acquires pause worker-a 40s";
    let run = play(&format!("run lock/redis\nat 0s submit order 42\n{pause}\nplay until 40100ms"));
    let alike = Alike::find(&run, node(&run, "worker-a"));
    assert_looks_alike(&run, &alike);
    assert!(alike.others.iter().all(|other| other.change == Change::Joined));
}
