//! Runs every protocol under the same faults: who charges the customer twice or loses half a transfer, and
//! who never does.

use faultline_arenas::settings::Settings;
use faultline_arenas::trial::{Measure, Trial};
use faultline_engine::measure::costs::Cost;
use faultline_engine::measure::trials::{Candidate, Fate, candidates, comparable};
use faultline_kernel::Span;

fn locks() -> Vec<Candidate> {
    candidates(&faultline_arenas::lock::ARENA)
}

fn between_banks() -> Vec<Candidate> {
    candidates(&faultline_arenas::commit::ARENA)
}

fn recommended(id: &str) -> Candidate {
    let mut all = locks().into_iter();
    all.find(|it| it.entry.id == id && it.set.is_empty()).expect("it is in the catalogue")
}

fn named(candidate: &Candidate, trial: &str) -> &'static Trial {
    let mut all = candidate.entry.arena.trials.all.iter();
    all.find(|it| it.name == trial).expect("a trial of this name")
}

fn fate(candidate: &Candidate, trial: &str) -> Option<Fate> {
    candidate.put_to(named(candidate, trial)).map(|ending| ending.fate)
}

#[test]
fn without_a_lock_two_workers_charge_without_any_fault() {
    assert_eq!(fate(&recommended("none"), "undisturbed"), Some(Fate::Broken));
    assert_eq!(fate(&recommended("none"), "server-crashes"), None, "it has no server");
}

#[test]
#[ignore = "thorough"]
fn as_recommended_only_redis_after_a_crash_and_redlock_after_a_pause_charge_twice() {
    for lock in locks().into_iter().filter(|it| it.set.is_empty() && it.entry.id != "none") {
        for trial in lock.entry.arena.trials.all.iter().map(|trial| trial.name) {
            // Redis forgets the lock and the token counter, and without the counter, fencing fails.
            let forgets =
                ["redis", "redisson"].contains(&lock.entry.id) && trial == "server-crashes";
            // Redlock has no fencing token.
            let sleeps = lock.entry.id == "redlock" && trial == "holder-pauses";
            let again = fate(&lock, trial) == Some(Fate::Broken);
            assert_eq!(again, forgets || sleeps, "{} {}", lock.entry.id, trial);
        }
    }
}

fn set(candidate: &Candidate) -> Vec<String> {
    candidate.set.iter().map(ToString::to_string).collect()
}

const AMONG_WORKERS: [&str; 3] = ["ricart-agrawala", "lamport", "maekawa"];

#[test]
fn without_fencing_a_holder_that_stands_still_charges_after_its_successor() {
    let bare = locks().into_iter().filter(|it| set(it) == ["fencing off"]);
    let mut lent = 0;
    for lock in bare {
        assert_eq!(fate(&lock, "undisturbed"), Some(Fate::Good), "{}", lock.entry.id);
        let forever = AMONG_WORKERS.contains(&lock.entry.id);
        let expected = if forever { Fate::Good } else { Fate::Broken };
        assert_eq!(fate(&lock, "holder-pauses"), Some(expected), "{}", lock.entry.id);
        lent += u8::from(!forever);
    }
    assert_eq!(lent, 8, "the three of Redis, the file, the row, both of ZooKeeper, and etcd");
}

#[test]
fn without_a_server_nothing_of_it_can_fail_and_a_dead_holder_keeps_the_lock() {
    for id in AMONG_WORKERS {
        let lock = recommended(id);
        for trial in ["server-crashes", "clock-jumps"] {
            assert_eq!(fate(&lock, trial), None, "{id} {}", trial);
        }
        assert_eq!(fate(&lock, "holder-pauses"), Some(Fate::Good), "{id}");
    }
    assert_eq!(fate(&recommended("none"), "holder-cut-off"), None, "they do not talk");
}

/// The holder itself tells those who wait.
#[test]
fn without_a_server_a_lock_is_asked_of_everybody_and_handed_on_directly() {
    for id in AMONG_WORKERS {
        let lock = recommended(id);
        let cost = lock.uncontended().unwrap();
        assert_eq!((cost.requests, cost.messages), (1, 2), "{id}: one other is asked, and answers");
        let handed_on = lock.contended().unwrap();
        assert!(handed_on.time <= Span::ms(2), "{id}: one message");
        assert!((1..=2).contains(&handed_on.messages), "{id}: to those who wait, or to all");
    }
}

#[test]
fn a_replica_that_takes_over_unheard_charges_again_unless_the_worker_waits_for_it() {
    assert_eq!(fate(&recommended("redis"), "fails-over"), None, "nobody could take over");
    assert_eq!(fate(&recommended("redlock"), "fails-over"), Some(Fate::Good));
    assert_eq!(fate(&recommended("redis-failover"), "fails-over"), Some(Fate::Good));
    let mut all = locks().into_iter().filter(|it| it.entry.id == "redis-failover");
    let hasty = all.find(|it| set(it) == ["fencing off", "wait off"]).unwrap();
    assert_eq!(fate(&hasty, "fails-over"), Some(Fate::Broken));
}

#[test]
fn a_clock_set_forward_ends_a_lease_that_the_server_counts() {
    for (id, expected) in [("redis", Fate::Broken), ("row", Fate::Good)] {
        let mut all = locks().into_iter();
        let bare = all.find(|it| it.entry.id == id && set(it) == ["fencing off"]).unwrap();
        assert_eq!(fate(&bare, "clock-jumps"), Some(expected), "{id}");
    }
}

/// The first worker is at its first account for longer than the gateway waits. No fault is needed.
#[test]
fn two_that_wait_for_each_other_are_stuck_unless_one_makes_way() {
    let fate_by = |policy| {
        let entry = recommended("deadlock").entry;
        let mut settings = Settings::defaults(entry.knobs);
        settings.set("policy", policy).unwrap();
        fate(&Candidate { entry, set: settings.changed() }, "undisturbed")
    };
    assert_eq!(fate_by("none"), Some(Fate::Stuck));
    for policy in ["wait-die", "wound-wait", "time-out", "detection"] {
        assert_eq!(fate_by(policy), Some(Fate::Good), "{policy}");
    }
}

#[test]
fn a_cell_leads_to_its_run() {
    let ending = recommended("none").put_to(&faultline_arenas::lock::ARENA.trials.all[0]).unwrap();
    let script = faultline_engine::Script::parse(&ending.script).unwrap();
    let mut run = script.timeline();
    run.play(faultline_engine::Until::Quiet).unwrap();
    assert!(run.index().breaks().iter().any(|(_, step)| *step as usize == ending.step));
}

#[test]
fn a_queue_is_handed_on_at_once_and_who_polls_waits() {
    let cost = |id| {
        let lock = recommended(id);
        (lock.uncontended().unwrap(), lock.contended().unwrap())
    };
    let (redis, redis_after) = cost("redis");
    let (queue, queue_after) = cost("zookeeper-sequential");
    assert_eq!((redis.requests, redis.messages), (1, 2), "one command, one reply");
    assert_eq!((queue.requests, queue.messages), (3, 6), "connect, create, list");
    assert!(queue.time > redis.time, "alone, the queue costs more");
    assert!(queue_after.time < redis_after.time, "with others waiting it costs less");
}

/// They finish without the transfer service.
const NONBLOCKING: [&str; 2] = ["three-phase", "paxos-commit"];

#[test]
fn as_recommended_a_transfer_is_stuck_only_if_its_service_never_comes_back() {
    let protocols = between_banks().into_iter().filter(|it| it.set.is_empty());
    for protocol in protocols.filter(|it| !["debit-credit", "verify-update"].contains(&it.entry.id))
    {
        for trial in protocol.entry.arena.trials.all.iter().map(|trial| trial.name) {
            let blocks = trial == "service-gone" && !NONBLOCKING.contains(&protocol.entry.id);
            let splits = (protocol.entry.id, trial) == ("three-phase", "bank-cut-off");
            let expected = match (blocks, splits) {
                (true, _) => Fate::Stuck,
                (_, true) => Fate::Broken,
                _ => Fate::Good,
            };
            assert_eq!(fate(&protocol, trial), Some(expected), "{} {trial}", protocol.entry.id);
        }
    }
}

#[test]
fn one_crash_halves_the_transfer_of_those_who_forget_or_decide_alone() {
    for (id, mistake, trial) in [
        ("debit-credit", "", "service-crashes"),
        ("verify-update", "", "bank-crashes"),
        ("two-phase", "prepare-log lazy", "bank-crashes"),
        ("two-phase", "in-doubt decide-alone", "bank-crashes"),
        ("saga", "saga-log in-memory", "service-crashes"),
        ("card", "key per-attempt", "service-crashes"),
    ] {
        let mut all = between_banks().into_iter();
        let mistaken = all.find(|it| it.entry.id == id && set(it).concat() == mistake);
        let mistaken = mistaken.expect("it is on trial");
        assert_eq!(fate(&mistaken, trial), Some(Fate::Broken), "{id} {mistake}");
    }
}

/// Of N banks: 4N messages, 2N + 1 forced writes. Presumed commit saves the acknowledgements, and the banks'
/// second write.
#[test]
fn two_phase_commit_costs_what_its_presumption_says() {
    let costs = |banks: fn(usize) -> usize| Some(Cost::Counts((2..=7).map(banks).collect()));
    let two_phase = between_banks().into_iter().find(|it| it.entry.id == "two-phase").unwrap();
    let [abort, nothing, commit] = comparable(&two_phase).try_into().expect("three presumptions");
    for commits_are_acknowledged in [&abort, &nothing] {
        assert_eq!(commits_are_acknowledged.cost(Measure::Messages), costs(|n| 4 * n));
        assert_eq!(commits_are_acknowledged.cost(Measure::ForcedWrites), costs(|n| 2 * n + 1));
    }
    assert_eq!(commit.cost(Measure::Messages), costs(|n| 3 * n));
    assert_eq!(commit.cost(Measure::ForcedWrites), costs(|n| n + 2));
    for presumption in [abort, nothing, commit] {
        assert_eq!(presumption.cost(Measure::Delays), costs(|_| 4));
    }
}

#[test]
fn a_payment_with_an_unknown_result_is_stuck() {
    let mut recipes = candidates(&faultline_arenas::wallet::ARENA).into_iter();
    let guarded = recipes.find(|recipe| recipe.entry.id == "guarded-update").unwrap();
    assert_eq!(fate(&guarded, "reply-lost"), Some(Fate::Stuck));
}

fn queues() -> Vec<Candidate> {
    candidates(&faultline_arenas::queue::ARENA)
}

#[test]
#[ignore = "thorough"]
fn as_recommended_only_a_popped_task_dies_with_its_worker() {
    for queue in queues().into_iter().filter(|it| it.set.is_empty()) {
        for trial in queue.entry.arena.trials.all.iter().map(|trial| trial.name) {
            // Celery's worker has popped its next task, and not noted it yet.
            let loses =
                ["redis-list", "celery"].contains(&queue.entry.id) && trial == "worker-crashes";
            let expected = if loses { Fate::Broken } else { Fate::Good };
            assert_eq!(fate(&queue, trial), Some(expected), "{} {trial}", queue.entry.id);
        }
    }
}

#[test]
fn a_task_runs_twice_without_a_key_and_never_if_it_was_acknowledged_early() {
    for (id, mistake, trial) in [
        ("redis-reliable", "effect unkeyed", "worker-pauses"),
        ("jobs-table", "effect outside-transaction", "worker-crashes-late"),
        ("jobs-table", "effect outside-transaction", "worker-pauses"),
        ("claimed-jobs", "end unconditional", "worker-pauses"),
        ("celery", "acknowledge early", "worker-crashes"),
        ("celery", "effect unkeyed", "worker-pauses"),
        ("bullmq", "effect unkeyed", "worker-pauses"),
    ] {
        let mut all = queues().into_iter().filter(|it| it.entry.id == id);
        let queue = all.find(|it| set(it) == [mistake]).unwrap();
        assert_eq!(fate(&queue, trial), Some(Fate::Broken), "{id} {mistake}");
        assert_eq!(fate(&queue, "undisturbed"), Some(Fate::Good), "{id} {mistake}");
    }
}

/// Three workers, one of them ten times slower, and nine tasks of a second.
#[test]
fn a_slow_worker_holds_up_a_batch_only_if_its_share_is_its_own() {
    let sharing = queues().into_iter().find(|it| it.entry.id == "sharing" && it.set.is_empty());
    let times = comparable(&sharing.unwrap()).into_iter().map(|it| {
        let share = it.set.first().map_or("pull".to_owned(), |share| share.value.to_string());
        let Some(Cost::Time(time)) = it.cost(Measure::Batch { slower: 10 }) else { panic!() };
        (share, time.as_us() / 1_000_000)
    });
    let expected = [("pull", 10), ("steal", 10), ("round-robin", 30)];
    assert_eq!(times.collect::<Vec<_>>(), expected.map(|(share, s)| (share.to_owned(), s)));
}

fn caches() -> Vec<Candidate> {
    candidates(&faultline_arenas::cache::ARENA)
}

/// One that stands still with an old balance puts it back, unless the cache asks for a lease or reads itself.
#[test]
fn as_recommended_only_a_slow_reader_leaves_an_old_balance_in_the_cache() {
    for cache in caches().into_iter().filter(|it| it.set.is_empty()) {
        let aside = ["cached-decision", "cache-aside"].contains(&cache.entry.id);
        for trial in cache.entry.arena.trials.all.iter().map(|trial| trial.name) {
            let is_old = aside && trial == "reader-pauses";
            let expected = if is_old { Fate::Broken } else { Fate::Good };
            assert_eq!(fate(&cache, trial), Some(expected), "{} {trial}", cache.entry.id);
        }
    }
}

#[test]
fn on_a_ring_a_new_cache_node_takes_few_keys() {
    let nodes = caches().into_iter().find(|it| it.entry.id == "several-nodes" && it.set.is_empty());
    let reads = comparable(&nodes.unwrap()).into_iter().map(|it| it.cost(Measure::Moves));
    assert_eq!(reads.collect::<Vec<_>>(), [2, 8].map(|reads| Some(Cost::Count(reads))));
}

#[test]
fn who_trusts_a_cache_spends_money_twice_and_who_writes_later_loses_it() {
    for (id, mistake, trial) in [
        ("cached-decision", "decide-on cache", "undisturbed"),
        ("cache-aside", "on-write set", "writer-pauses"),
        ("write-through", "write behind", "cache-crashes"),
    ] {
        let mut all = caches().into_iter().filter(|it| it.entry.id == id);
        let cache = all.find(|it| set(it) == [mistake]).unwrap();
        assert_eq!(fate(&cache, trial), Some(Fate::Broken), "{id} {mistake}");
    }
}
