//! The file server as a node of the arena: requests are system calls, and the ages of files are timers.

use faultline_arenas::actor::{self, Actor, Seen};
use faultline_arenas::card::{Card, Item, RecordKind};
use faultline_arenas::ledger::Score;
use faultline_arenas::lock::{ORDER, cards, worker_of};
use faultline_arenas::wording::{Phrase, Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::services::files::{Ages, Answer, Call, FileSystem, Inode, Process};
use faultline_kernel::text::Text;
use faultline_kernel::{Clock, NodeId, Rule, Span, phrase, rule};

use super::{Handle, Message};
use crate::lock::record;

#[derive(Clone, Copy, Debug)]
pub(super) struct Files {
    /// The age at which a lock file becomes stale. The server does not count ages beyond this.
    pub stale_after: Span,
    /// Whether the server tracks the ages of lock files, which is needed only if stale locks can be taken over.
    pub ages: bool,
}

/// The timer that fires when a lock file becomes stale.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Stale(Inode);

impl Timed for Stale {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "stale-",
            Text::new("lock is stale", "锁已失效"),
            Text::new(
                "A lock at {it} counts as abandoned from now on",
                "{it}上的一把锁从此视为已被遗弃",
            ),
        )
        .of(self.0.0)
    }
}

type Cx<'a, 'w> = actor::Cx<'a, 'w, Files>;

impl Actor for Files {
    type Memory = FileSystem;
    type Disk = FileSystem;
    type Timer = Stale;

    fn new_disk(&self) -> FileSystem {
        FileSystem::default()
    }

    /// Starts with the files on the disk, which count as just written.
    fn boot(&self, cx: &mut Cx) -> FileSystem {
        let files = cx.disk().clone();
        for (_, inode, ..) in files.iter() {
            cx.set_timer(Stale(inode), self.stale_after);
        }
        self.cancel_unneeded_timers(&files, cx);
        files
    }

    fn on_message(
        &self,
        files: &mut FileSystem,
        from: NodeId,
        message: &actor::Message,
        cx: &mut Cx,
    ) -> Rule {
        match message.get() {
            Some(Message::Request { handle, calls }) => {
                rule!(self.execute(files, from, *handle, calls, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, _: &mut FileSystem, _: Stale, _: &mut Cx) -> Rule {
        rule!(on_server_timer())
    }

    fn clock(&self, _: &Stale) -> Clock {
        Clock::Wall
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let row = |(name, inode, _, data): (&str, _, _, &[u8])| {
            let data = Phrase::from(data.escape_ascii());
            let stale = Text::new("{}, stale in {}", "{}，{}后失效");
            Row::new(
                name,
                match node.remaining(&Stale(inode)) {
                    None => data,
                    Some(left) => stale.with([data, Phrase::Time(left)]),
                },
            )
        };
        Glance::of([], node.disk.iter().map(row))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let (holder, file) = held(node.disk).unzip();
        let left = file.and_then(|file| node.remaining(&Stale(file)));
        let note = match (holder, left) {
            (Some(_), _) if !self.ages => Some(cards::NEVER_EXPIRES.into()),
            (Some(_), None) if node.memory.is_some() => Some(phrase!("stale", "已失效")),
            _ => None,
        };
        let mut disk = vec![cards::lock(holder, left, note)];
        let counter = node.disk.iter().find(|(name, ..)| name.ends_with(".fence"));
        disk.extend(counter.map(|(.., bytes)| Item::token(cards::LAST_GIVEN, bytes.len())));
        let name = node
            .disk
            .iter()
            .find(|(_, inode, ..)| Some(*inode) == file)
            .map(|(name, ..)| name.to_string());
        cards::recorded(Card::of([], disk), RecordKind::File, name.unwrap_or_default(), None)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        record::report(node.id, node.memory.and_then(holder), score);
    }
}

/// Does nothing when a lock file becomes stale: clients find out by asking for its age.
fn on_server_timer() {}

impl Files {
    /// Executes the system calls until one fails, saves the files, and replies.
    fn execute(
        &self,
        files: &mut FileSystem,
        from: NodeId,
        handle: Handle,
        calls: &[Call],
        cx: &mut Cx,
    ) {
        let before = holder(files);
        let mut answers: Vec<Answer> = Vec::new();
        let process = Process(u32::from(from.0));
        let ages = &mut StaleTimers { stale_after: self.stale_after, cx };
        for call in calls {
            answers.push(files.execute(ages, process, call));
            if answers.last().is_some_and(Result::is_err) {
                break;
            }
        }
        files.end(ages, process);
        self.cancel_unneeded_timers(files, cx);
        cx.save(files.clone());
        record::changes(before, holder(files), cx);
        cx.send(from, Message::Reply { handle, answers });
    }

    /// Cancels the age timers that no client needs: those of files other than lock files, or all of them
    /// if locks are never taken over.
    fn cancel_unneeded_timers(&self, files: &FileSystem, cx: &mut Cx) {
        for (name, inode, ..) in files.iter() {
            if !self.ages || !name.contains(".lock") {
                cx.cancel_timer(Stale(inode));
            }
        }
    }
}

fn holder(files: &FileSystem) -> Option<NodeId> {
    held(files).map(|(holder, _)| holder)
}

/// Finds the holder and its file: the last of the chain, unless that is released.
fn held(files: &FileSystem) -> Option<(NodeId, Inode)> {
    let name = format!("order-{ORDER}.lock");
    let generation = |path: &str| {
        let rest = path.strip_prefix(&name)?;
        if rest.is_empty() { Some(0) } else { rest.strip_prefix('.')?.parse::<u32>().ok() }
    };
    let last = files
        .iter()
        .filter_map(|(path, inode, links, mark)| Some((generation(path)?, inode, links, mark)));
    let (_, inode, links, mark) = last.max_by_key(|(generation, ..)| *generation)?;
    (links == 1).then_some((worker_of(mark)?, inode))
}

/// An adapter that tracks the ages of files, up to `stale_after`, with the node's timers.
struct StaleTimers<'c, 'a, 'w> {
    stale_after: Span,
    cx: &'c mut Cx<'a, 'w>,
}

impl Ages for StaleTimers<'_, '_, '_> {
    fn age_ms(&self, file: Inode) -> u64 {
        let left = self.cx.remaining(Stale(file)).unwrap_or(Span::ZERO);
        self.stale_after.minus(left).as_ms()
    }

    fn restart(&mut self, file: Inode) {
        self.cx.set_timer(Stale(file), self.stale_after);
    }

    fn forget(&mut self, file: Inode) {
        self.cx.cancel_timer(Stale(file));
    }
}
