//! Runs that end as they do with the real servers, or as the papers say.

use faultline_engine::Script;

const RUNS: &[&str] = &[
    // A message keeps its delivery tag, so the first acknowledgement ends it: two workers run the task, not all.
    "run queue/celery\nset effect unkeyed\nset top-ups 1\nset work 6s\nset visibility-timeout 4s\nseed least\n\
     at 0s submit top-ups\nplay until quiet\nexpect order 1 charged 2 times\n",
    // Paxos Commit goes on when a majority of the coordinators is back, however long that takes.
    "run commit/paxos-commit\nat 0s submit transfer 7\n\
     when bank-south promises crash transfers 37s\nwhen bank-south promises crash transfers-b 37s\n\
     play until quiet\nexpect every_transfer_is_settled holds\n",
    // A client of Redis asks the sentinels again when the master does not answer, and renews its lock at the new one.
    "run lock/redis-failover\nset watchdog on\nset fencing off\nset wait off\nset work 60s\nset ask-again 11s\nseed least\n\
     at 0s submit order 42\nat 9s crash redis-1 120s\nplay until quiet\n\
     expect an_order_is_charged_once holds\n",
    // With an idle time-out that is longer than the job, the job ends.
    "run queue/jobs-table\nset work 61s\nset idle-timeout 70s\nset top-ups 1\n\
     at 0s submit top-ups\nplay until quiet\nexpect order 1 charged 1 time\n",
    // Raft: voters heed the election that the leader itself asks for, whatever lease it has (thesis, 4.2.3).
    "run agree/raft\nset reads lease\nset transfers 1\nseed least\n\
     at 50ms transfer leadership to replica-b\nplay 100ms\nexpect replica-b leads\n",
    // A reader takes its lease back to the memcached that gave it, although the key has moved to a new node meanwhile.
    "run cache/several-nodes\nset readers 2\nseed least\nat 0s submit payment 2\nat 0s show balance 1\n\
     at 0s show balance 2\nat 0s join the cache\nwhen database reads pause app-a 500ms\n\
     at 52ms cut app-b -> memcached-c 448ms\nplay until quiet\nexpect the_cache_catches_up holds\n",
];

#[test]
fn every_run_ends_as_in_reality() {
    let files = std::fs::read_dir("tests/data/as_in_reality").expect("the folder exists");
    let read = |file: std::io::Result<std::fs::DirEntry>| std::fs::read_to_string(file?.path());
    let files: Vec<String> = files.map(|file| read(file).expect("it can be read")).collect();
    for script in RUNS.iter().copied().chain(files.iter().map(String::as_str)) {
        let performance =
            Script::parse(script).unwrap_or_else(|error| panic!("{error}\n{script}")).play();
        assert_eq!(performance.error, None, "{script}");
        assert_eq!(performance.unmet, [], "{script}");
    }
}
