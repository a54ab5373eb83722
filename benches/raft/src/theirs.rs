//! The same message for a server of theirs.

use faultline_kernel::NodeId;
use faultline_protocols::agree::raft::server::Part;
use faultline_protocols::agree::raft::wire::{AppendEntries, Rpc};
use raft::eraftpb::{Entry, HardState, Message, MessageType};
use raft::storage::MemStorage;
use raft::{Config, Raft, StateRole};
use slog::{Discard, Logger, o};

use crate::ours::{After, Answer, Handled, State, described, id, log};

/// Steps the message, and looks at what came of it.
pub fn handle(replicas: u8, it: &Handled) -> After {
    let mut server = in_the_state_of(replicas, it);
    server.step(message(it)).expect("a message that servers send");
    let entries = server.raft_log.all_entries().into_iter();
    After {
        state: State {
            term: server.term,
            vote: server.vote,
            log: entries.map(|it| (it.term, it.data.to_vec())).collect(),
            commit_index: server.raft_log.committed,
        },
        answer: server.msgs.iter().find_map(|message| answer(message, it)),
    }
}

fn in_the_state_of(replicas: u8, it: &Handled) -> Raft<MemStorage> {
    let voters: Vec<u64> = (1..=replicas.into()).collect();
    let storage = MemStorage::new_with_conf_state((voters, vec![]));
    let entries: Vec<Entry> = (1..).zip(log(&it.disk)).map(entry).collect();
    storage.wl().append(&entries).expect("a log without holes");
    storage.wl().set_hardstate(HardState {
        term: it.disk.current_term.into(),
        vote: id(it.disk.voted_for),
        commit: it.memory.commit_index as u64,
        ..HardState::default()
    });
    let config = Config { pre_vote: true, ..Config::new(id(Some(it.by))) };
    let mut server = Raft::new(&config, storage, &Logger::root(Discard, o!())).expect("as valid");
    match &it.memory.part {
        Part::Follower { leader } => server.leader_id = id(*leader),
        Part::PreCandidate(votes) => stand(&mut server, StateRole::PreCandidate, votes),
        Part::Candidate(votes) => stand(&mut server, StateRole::Candidate, votes),
        Part::Leader(leading) => {
            (server.state, server.leader_id) = (StateRole::Leader, server.id);
            for (follower, progress) in &leading.followers {
                let theirs = server.mut_prs().get_mut(id(Some(*follower))).expect("a voter");
                theirs.matched = progress.match_index as u64;
                theirs.become_replicate();
            }
        }
    }
    server
}

fn stand(server: &mut Raft<MemStorage>, state: StateRole, votes: &[NodeId]) {
    server.state = state;
    for vote in votes {
        server.mut_prs().record_vote(id(Some(*vote)), true);
    }
}

fn entry((index, (term, command)): (u64, (u64, Vec<u8>))) -> Entry {
    Entry { index, term, data: command.into(), ..Entry::default() }
}

fn message(it: &Handled) -> Message {
    let mut message =
        Message { from: id(Some(it.from)), to: id(Some(it.by)), ..Message::default() };
    message.term = it.rpc.term().expect("these have one").into();
    match &it.rpc {
        Rpc::RequestVote { last, .. } => {
            message.set_msg_type(MessageType::MsgRequestVote);
            (message.index, message.log_term) = (last.index as u64, last.term.into());
        }
        Rpc::Voted { granted, .. } => {
            message.set_msg_type(MessageType::MsgRequestVoteResponse);
            message.reject = !granted;
        }
        Rpc::AppendEntries(AppendEntries { previous, entry: of, leader_commit, .. }) => {
            message.set_msg_type(MessageType::MsgAppend);
            (message.index, message.log_term) = (previous.index as u64, previous.term.into());
            message.commit = *leader_commit as u64;
            let of = of.iter().map(|of| entry((message.index + 1, described(of))));
            message.entries = of.collect::<Vec<_>>().into();
        }
        Rpc::Appended { matches, .. } => {
            message.set_msg_type(MessageType::MsgAppendResponse);
            message.reject = matches.is_none();
            message.index = matches.map_or(0, |index| index as u64);
        }
        _ => unreachable!("not compared"),
    }
    message
}

fn answer(message: &Message, to: &Handled) -> Option<Answer> {
    let term = message.term;
    let is_later = to.rpc.term().is_some_and(|asked| u64::from(asked) < term);
    match message.get_msg_type() {
        MessageType::MsgRequestVoteResponse => {
            Some(Answer::Voted { term, granted: !message.reject })
        }
        MessageType::MsgAppendResponse => {
            // A later term alone is a refusal.
            let matches = (!message.reject && !is_later).then_some(message.index);
            Some(Answer::Appended { term, matches })
        }
        _ => None,
    }
}
