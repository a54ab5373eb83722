//! What Redis keeps on its disk, and when that is durable.
//!
//! The append-only file is kept as the keyspace that loading it would give. `tests/fidelity/redis`
//! compares what Redis writes and loads with a real server.

use faultline_arenas::Row;
use faultline_arenas::settings::{Choice, Settings, Switch, choice};
use faultline_arenas::wording::Phrase;
use faultline_kernel::services::redis::append_only::Appendfsync;
use faultline_kernel::services::redis::{Key, Keyspace};
use faultline_kernel::text::Text;
use faultline_kernel::{Countdown, Dated, Rare, Span};

/// Whether Redis keeps an append-only file, and when that is durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Persistence(Option<Appendfsync>);

impl Persistence {
    pub(crate) fn of(settings: &Settings) -> Persistence {
        Persistence(match settings.choice_of(&PERSISTENCE) {
            "fsync-always" => Some(Appendfsync::Always),
            "fsync-everysec" => Some(Appendfsync::Everysec),
            "fsync-no" => Some(Appendfsync::No),
            _ => None,
        })
    }

    /// Returns the part of `stored` that is written to disk. Without an append-only file, that is only
    /// the configuration.
    pub(crate) fn kept(self, stored: Stored) -> Stored {
        match self.0 {
            Some(_) => stored,
            None => Stored { keyspace: Keyspace::default(), dates: Vec::new(), ..stored },
        }
    }

    pub(crate) fn durability(self) -> Option<Durability> {
        Some(match self.0?.delay_ms() {
            None => Durability::AtOnce,
            Some(ms) => Durability::Within(Span::ms(ms)),
        })
    }
}

/// When a written change becomes durable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Durability {
    /// The change is synced before the reply is sent.
    AtOnce,
    Within(Span),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Stored {
    /// Whether the server has run before.
    pub began: bool,
    /// Whether the configuration makes this server a replica of the other one.
    pub follows: bool,
    pub keyspace: Keyspace,
    /// The remaining time to live of each key that has one. These keep counting down while Redis is down.
    pub dates: Vec<(Key, Countdown)>,
    /// The machine's clock, if keys may expire at a date. A clock keeps the search from merging worlds.
    pub clock: Rare<Option<WallClock>>,
}

/// The time of day, as the time that remains until a far date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct WallClock {
    end_ms: u64,
    left: Countdown,
}

impl WallClock {
    pub(crate) fn showing(unix_ms: u64) -> WallClock {
        WallClock { end_ms: unix_ms + Span::LONGEST.as_ms(), left: Countdown::of(Span::LONGEST) }
    }

    pub(super) fn unix_ms(self) -> u64 {
        self.end_ms.saturating_sub(self.left.local().as_ms())
    }
}

impl Stored {
    /// Takes a snapshot of `keyspace`. `left` returns a key's remaining time to live.
    pub(crate) fn of(keyspace: &Keyspace, left: impl Fn(&Key) -> Option<Span>) -> Stored {
        let dated = |(key, _): (&Key, _)| Some((key.clone(), Countdown::of(left(key)?)));
        let dates = keyspace.iter().filter_map(dated).collect();
        Stored { keyspace: keyspace.clone(), dates, ..Stored::default() }
    }

    pub(crate) fn deadlines(&self) -> impl Iterator<Item = (&Key, Span)> {
        self.dates.iter().map(|(key, left)| (key, left.local()))
    }

    /// Returns a key's remaining time to live.
    pub(crate) fn left(&self, key: &Key) -> Option<Span> {
        self.dates.iter().find(|(dated, _)| dated == key).map(|(_, left)| left.local())
    }

    pub(crate) fn glance(&self) -> Vec<Row> {
        rows(&self.keyspace, |key| self.left(key))
    }
}

impl Dated for Stored {
    fn is_dated(&self) -> bool {
        !self.dates.is_empty() || self.clock.0.is_some()
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        self.dates.iter_mut().for_each(|(_, left)| change(left));
        self.clock.0.iter_mut().for_each(|clock| change(&mut clock.left));
    }
}

pub(super) fn rows(keyspace: &Keyspace, left: impl Fn(&Key) -> Option<Span>) -> Vec<Row> {
    let keys = keyspace.shown().map(|(key, value)| {
        let expires = Text::new("{}, expires in {}", "{}，{}后过期");
        let value = Phrase::from(value.to_string());
        Row::new(
            key,
            match left(key) {
                None => value,
                Some(left) => expires.with([value, Phrase::Time(left)]),
            },
        )
    });
    keys.collect()
}

pub(crate) const PERSISTENCE: Switch = Switch {
    name: "persistence",
    title: Text::new("Redis’ append-only file", "AOF 持久化"),
    gloss: Text::new(
        "Whether Redis writes changes to disk, and when. If its machine crashes, it loses what is not on \
         disk yet: the lock, and the counter of the fencing tokens.",
        "Redis 是否把变更写入磁盘、何时落盘。机器一旦崩溃，没落盘的数据就丢了：包括锁和栅栏令牌的计数器。",
    ),
    values: &[NO_FILE, FSYNC_NO, FSYNC_EVERYSEC, FSYNC_ALWAYS],
};

pub(crate) const NO_FILE: Choice = choice(
    "off",
    Text::new("off", "关闭"),
    Text::new(
        "After a crash all locks are gone, and the tokens start again at 1.",
        "崩溃后所有锁都丢失，令牌也从 1 重新开始。",
    ),
);

pub(crate) const FSYNC_NO: Choice = choice(
    "fsync-no",
    Text::new("when the system flushes", "由操作系统落盘"),
    Text::new(
        "A crash of the machine loses up to half a minute.",
        "机器崩溃最多丢失半分钟的数据。",
    ),
);

pub(crate) const FSYNC_EVERYSEC: Choice = choice(
    "fsync-everysec",
    Text::new("every second", "每秒落盘"),
    Text::new(
        "A crash of the machine loses the last second, even what Redis has acknowledged.",
        "机器崩溃会丢失最后一秒的数据，包括已经返回成功的。",
    ),
);

pub(crate) const FSYNC_ALWAYS: Choice = choice(
    "fsync-always",
    Text::new("before every reply", "先落盘再响应"),
    Text::new(
        "What Redis has acknowledged survives. Every change waits for the disk.",
        "只要返回成功，数据就不会丢。代价是每次变更都要等磁盘。",
    ),
);
