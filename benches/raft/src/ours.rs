//! What a server of ours did with a message.

use faultline_arenas::actor::{System, World};
use faultline_kernel::{Fate, NodeId, Outcome};
use faultline_protocols::agree::raft::log::{Command, Entry, Persistent};
use faultline_protocols::agree::raft::server::Volatile;
use faultline_protocols::agree::raft::wire::{AppendEntries, Rpc};

#[derive(Debug)]
pub struct Handled {
    pub by: NodeId,
    pub from: NodeId,
    pub rpc: Rpc,
    pub memory: Volatile,
    pub disk: Persistent,
    pub after: After,
}

/// What must be the same.
#[derive(Debug, PartialEq, Eq)]
pub struct After {
    pub state: State,
    pub answer: Option<Answer>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct State {
    pub term: u64,
    /// 0 if there is none.
    pub vote: u64,
    pub log: Vec<(u64, Vec<u8>)>,
    pub commit_index: u64,
}

#[derive(Debug, PartialEq, Eq)]
pub enum Answer {
    Voted { term: u64, granted: bool },
    Appended { term: u64, matches: Option<u64> },
}

impl Handled {
    /// `None` for any other step.
    pub fn of((world, outcome): (&World, Outcome<System>)) -> Option<Handled> {
        let (at, message, Fate::Handled) = outcome.arrived? else { return None };
        let rpc: &Rpc = message.get()?;
        let is_compared = matches!(
            rpc,
            Rpc::RequestVote { .. }
                | Rpc::Voted { .. }
                | Rpc::AppendEntries(_)
                | Rpc::Appended { .. }
        );
        let (by, before) = outcome.before.filter(|_| is_compared)?;
        let now = world.node(by)?;
        let disk: &Persistent = now.disk.read().get()?;
        let memory: &Volatile = now.life.process()?.memory.get()?;
        Some(Handled {
            by,
            from: at.from,
            rpc: rpc.clone(),
            memory: before.life.process()?.memory.get::<Volatile>()?.clone(),
            disk: before.disk.read().get::<Persistent>()?.clone(),
            after: After {
                state: State {
                    term: disk.current_term.into(),
                    vote: id(disk.voted_for),
                    log: log(disk),
                    commit_index: memory.commit_index as u64,
                },
                answer: outcome.sent.iter().find_map(|sent| answer(sent.message.get()?)),
            },
        })
    }

    /// What the message was, and what came of it.
    pub fn name(&self) -> &'static str {
        let replaces = !self.after.state.log.starts_with(&log(&self.disk));
        match (&self.rpc, &self.after.answer) {
            (Rpc::RequestVote { .. }, Some(Answer::Voted { granted: true, .. })) => "votes given",
            (Rpc::RequestVote { .. }, _) => "votes refused",
            (Rpc::Voted { .. }, _) => "votes counted, or refusals",
            (Rpc::AppendEntries(_), _) if replaces => "entries that replace others",
            (Rpc::AppendEntries(_), Some(Answer::Appended { matches: None, .. })) => {
                "entries and heartbeats refused"
            }
            (Rpc::AppendEntries(AppendEntries { entry: None, .. }), _) => "heartbeats",
            (Rpc::AppendEntries(_), _) => "entries",
            _ => "answers to a leader",
        }
    }
}

pub fn id(node: Option<NodeId>) -> u64 {
    node.map_or(0, |node| node.0.into())
}

pub fn log(disk: &Persistent) -> Vec<(u64, Vec<u8>)> {
    disk.log.entries().map(|(_, entry)| described(entry)).collect()
}

/// Its term and its command. A no-op is empty.
pub fn described(entry: &Entry) -> (u64, Vec<u8>) {
    let command = match entry.command {
        Command::NoOp => Vec::new(),
        command => format!("{command:?}").into_bytes(),
    };
    (entry.term.into(), command)
}

fn answer(rpc: &Rpc) -> Option<Answer> {
    match *rpc {
        Rpc::Voted { term, granted } => Some(Answer::Voted { term: term.into(), granted }),
        Rpc::Appended { term, matches, .. } => {
            let matches = matches.map(|index| index as u64);
            Some(Answer::Appended { term: term.into(), matches })
        }
        _ => None,
    }
}
