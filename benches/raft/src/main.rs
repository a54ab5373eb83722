//! Our Raft beside the `raft` crate, on which TiKV runs.
//!
//! Random runs of `agree/raft` lose messages and servers. Whenever a server of ours handles a RequestVote, an
//! AppendEntries or the answer to one, a server of theirs is put into the same state and handles the same message.
//! Both must then have the same term, vote, log and commit index, and give the same answer. [`explained`] has the
//! exceptions.

mod ours;
mod runs;
mod theirs;

use std::collections::BTreeMap;
use std::process::ExitCode;

use faultline_protocols::agree::raft::server::Part;
use faultline_protocols::agree::raft::wire::{AppendEntries, Rpc};

use ours::{After, Answer, Handled, State};

const RUNS: u64 = 2_000;

fn main() -> ExitCode {
    let mut compared: BTreeMap<&str, u32> = BTreeMap::new();
    let mut differ: BTreeMap<&str, u32> = BTreeMap::new();
    for run in 0..RUNS {
        runs::play(run, |replicas, step| {
            let Some(it) = Handled::of(step) else { return };
            *compared.entry(it.name()).or_default() += 1;
            let theirs = theirs::handle(replicas, &it);
            if theirs == it.after {
                return;
            }
            let why = explained(&it, &theirs).unwrap_or("not explained");
            let times = differ.entry(why).or_default();
            *times += 1;
            if why == "not explained" && *times <= 3 {
                println!("Run {run}: {it:#?}\nThe crate: {theirs:#?}");
            }
        });
    }
    for (title, counts) in [("Compared", &compared), ("Different", &differ)] {
        println!("{title}:");
        counts.iter().for_each(|(what, times)| println!("{times:8} {what}"));
    }
    ExitCode::from(u8::from(differ.contains_key("not explained")))
}

/// What the crate does differently on purpose.
fn explained(it: &Handled, theirs: &After) -> Option<&'static str> {
    let is_old = it.rpc.term().is_some_and(|term| term < it.disk.current_term);
    let same_state = theirs.state == it.after.state;
    match (&it.rpc, &it.after.answer, &theirs.answer) {
        (Rpc::RequestVote { .. }, Some(Answer::Voted { granted: false, .. }), None)
            if is_old && same_state =>
        {
            Some("a candidate of an older term: figure 2 refuses, the crate is silent")
        }
        (
            Rpc::RequestVote { .. },
            Some(Answer::Voted { granted: true, .. }),
            Some(Answer::Voted { granted: false, .. }),
        ) if matches!(it.memory.part, Part::Follower { leader: Some(_) })
            && theirs.state == State { vote: 0, ..it.after.state.clone() } =>
        {
            Some("a free vote when the term has a leader: figure 2 gives it, the crate does not")
        }
        (
            Rpc::AppendEntries(AppendEntries { previous, .. }),
            Some(Answer::Appended { matches: Some(_), .. }),
            Some(Answer::Appended { matches: Some(theirs), .. }),
        ) if same_state
            && previous.index < it.memory.commit_index
            && *theirs == it.after.state.commit_index =>
        {
            Some("committed before: figure 2 confirms these entries, the crate all committed ones")
        }
        _ => None,
    }
}
