//! The server. Section numbers are those of the paper.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::agree::wire::{Answer, Request};
use faultline_arenas::agree::words::{self, DEPOSIT};
use faultline_arenas::agree::{AMOUNT, event, items};
use faultline_arenas::card::{Card, Cell, Item, Machine, Slip, Stamp};
use faultline_arenas::ledger::{Booked, Booking, Cents, PaymentId, Score};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, phrase, rule};

use super::disk::{BALANCE, Lsn, Page, Record, STATEMENT, Stored};

/// The delay of a group commit: deposits that arrive within it share one forced write.
const GROUP: Span = Span::ms(5);

/// How long a changed page stays in memory only.
const WRITE_BACK: Span = Span::ms(200);

/// How long the disk takes to write the pages.
const WRITING: Span = Span::ms(10);

/// How long pages stay in a cache if nobody forces them to disk.
const CACHED: Span = Span::s(5);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Server {
    pub(super) writes_log_first: bool,
    pub(super) checks_sums: bool,
    pub(super) compares_lsns: bool,
    /// Whether the pages are on disk before the checkpoint says so, or perhaps still in a cache.
    pub(super) forces_pages: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Memory {
    /// The buffer pool.
    pages: [Page; 2],
    /// The records that are not forced yet, each with the client that waits for its confirmation.
    waiting: Vec<(NodeId, Record)>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    ForceLog,
    WritePages,
    Checkpoint,
    /// The moment at which the cache writes these pages to disk.
    Flush([Page; 2]),
}

type Context<'a, 'w> = Cx<'a, 'w, Server>;

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::ForceLog => TimerWords::new(
                "force-log",
                Text::new("forces the log", "日志落盘"),
                Text::new("{it} forces its log to disk", "{it}把日志强制落盘"),
            ),
            Timer::WritePages => TimerWords::new(
                "write-pages",
                Text::new("writes its pages", "写回数据页"),
                Text::new(
                    "it is time for {it} to write its changed pages",
                    "{it}该写回修改过的数据页了",
                ),
            ),
            Timer::Checkpoint => TimerWords::new(
                "next-checkpoint",
                Text::new("next checkpoint", "下一个检查点"),
                Text::new("{it} has its pages on disk", "{it}的数据页已经落盘"),
            ),
            Timer::Flush(_) => TimerWords::new(
                "flush",
                Text::new("cache to disk", "缓存落盘"),
                Text::new("{it} writes its cache to disk", "{it}把缓存写入磁盘"),
            ),
        }
    }
}

impl Actor for Server {
    type Memory = Memory;
    type Disk = Stored;
    type Timer = Timer;

    fn new_disk(&self) -> Stored {
        Stored::default()
    }

    /// Restarts (section 6): finds the end of the log, redoes what the pages lack, and takes a checkpoint.
    fn boot(&self, cx: &mut Context) -> Memory {
        self.cut_off_torn_record(cx);
        let pages = self.redo(cx);
        let Stored { log, checkpoint, .. } = cx.disk();
        if *checkpoint < log.len() {
            self.write_pages(&pages, cx);
        }
        Memory { pages, waiting: Vec::new() }
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(Request::Deposit(deposit)) => rule!(self.on_deposit(memory, from, *deposit, cx)),
            Some(Request::Balance(read)) => rule!(self.on_read(memory, from, *read, cx)),
            None => Rule("ignore"),
        }
    }

    fn on_timer(&self, memory: &mut Memory, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::ForceLog => rule!(self.force_log(memory, cx)),
            Timer::WritePages => rule!(self.write_pages(&memory.pages, cx)),
            Timer::Checkpoint => rule!(take_checkpoint(cx)),
            Timer::Flush(pages) => rule!(flush(pages, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let Stored { log, pages: [balance, statement], checkpoint } = node.disk;
        let up_to = |lsn: Lsn| Text::new("up to record {}", "截至记录 {}").with([lsn.into()]);
        let record = |record: &Record| {
            let content = match record.is_whole() {
                true => DEPOSIT.with([record.deposit.into()]),
                false => Text::new("torn", "不完整").into(),
            };
            Row::nth(Text::new("log record {}", "日志记录 {}"), record.lsn, content)
        };
        let page = Text::new("{} up to record {}", "{}，截至记录 {}");
        let page = page.with([balance.balance().into(), balance.page_lsn.into()]);
        let mut disk: Vec<Row> = log.iter().map(record).collect();
        disk.extend([
            Row::new(Text::new("page: statement", "数据页：流水"), up_to(statement.page_lsn)),
            Row::new(Text::new("page: balance", "数据页：余额"), page),
            Row::new(Text::new("checkpoint", "检查点"), up_to(*checkpoint)),
        ]);
        let balance = node.memory.map(|it| Row::new(words::BALANCE, it.pages[BALANCE].balance()));
        Glance::of(balance, disk)
    }

    /// Reports the deposits on the balance page, or those in whole log records while the server is down.
    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let in_log = || {
            let whole = node.disk.log.iter().filter(|record| record.is_whole());
            whole.map(|record| (record.deposit, record.amount)).collect()
        };
        let deposits = node.memory.map_or_else(in_log, |it| it.pages[BALANCE].deposits.clone());
        score.decided.push((node.id, deposits.iter().map(|(deposit, _)| deposit.0).collect()));
        for (deposit, _) in deposits.into_iter().filter(|(_, amount)| *amount == AMOUNT) {
            // The amount is 0, since the phone reports the account's balance.
            let booking = Booking { at: node.id, amount: Cents(0), state: Booked::Done };
            score.books.payment(deposit, AMOUNT).bookings.push(booking);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let Stored { log, pages: [balance, statement], checkpoint } = node.disk;
        let cells = log.iter().map(|record| {
            if !record.is_whole() {
                return Cell {
                    text: phrase!("torn", "不完整"),
                    ..items::cell(record.lsn, None, false)
                };
            }
            let waits = node.memory.is_some_and(|it| it.waiting.iter().any(|(_, it)| it == record));
            items::cell(record.lsn, Some(Request::Deposit(record.deposit)), !waits)
        });
        let listed = statement.deposits.iter().map(|(deposit, _)| (deposit.into(), None));
        let is_ahead = *checkpoint > up_to(&node.disk.pages);
        let named = phrase!("checkpoint {}", "检查点 {}", checkpoint);
        let disk = [
            Item::Log(cells.collect()),
            if is_ahead {
                Slip::new(named.clone(), phrase!("too early", "早于落盘"), Stamp::Wrong).into()
            } else {
                Item::token(phrase!("checkpoint", "检查点"), checkpoint)
            },
            Item::fact(phrase!("balance page", "余额页"), balance.balance()),
            Item::Queue(phrase!("statement page", "流水页"), listed.collect()),
        ];
        let card = Card::of(
            node.memory.map(|it| Item::amount(words::BALANCE, it.pages[BALANCE].balance())),
            disk,
        );
        let (logged, paged) =
            (log.iter().filter(|record| record.is_whole()).count(), balance.page_lsn);
        if is_ahead {
            let full = phrase!("{}, but pages not on disk", "{}，但数据页未落盘", named);
            card.bar(Stamp::Tentative, full, phrase!("pages not on disk", "数据页未落盘"))
        } else if logged < log.len() {
            card.bar(
                Stamp::Tentative,
                phrase!("torn log record", "日志记录不完整"),
                phrase!("torn", "不完整"),
            )
        } else if logged.max(paged) > 0 {
            let full = phrase!(
                "log up to record {}, balance page up to {}, {}",
                "日志到记录 {}，余额页到 {}，{}",
                logged,
                paged,
                named
            );
            card.bar(
                Stamp::Open,
                full,
                phrase!("log {}, page {}", "日志 {}，数据页 {}", logged, paged),
            )
        } else {
            card
        }
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Database)
    }
}

impl Server {
    /// Logs a new deposit, or confirms again one that is on the statement.
    fn on_deposit(
        &self,
        memory: &mut Memory,
        client: NodeId,
        deposit: PaymentId,
        cx: &mut Context,
    ) {
        // A retry of a deposit whose record is not forced yet gets no second record, and no early answer.
        if memory.waiting.iter().any(|(_, record)| record.deposit == deposit) {
            return;
        }
        if memory.pages[STATEMENT].has(deposit) {
            confirm(client, deposit, memory, cx);
            return;
        }
        let record = Record::new(cx.disk().log.len() + 1, deposit, AMOUNT);
        if !self.writes_log_first {
            // Mistake: with `write: page-first`, the pages are written before the log record. A crash between the two
            // pages leaves the money in the balance but not on the statement, so the retry is credited again.
            memory.change(&record);
            self.write_pages(&memory.pages, cx);
        }
        append(record, cx);
        memory.waiting.push((client, record));
        if !cx.is_set(Timer::ForceLog) {
            cx.set_timer(Timer::ForceLog, GROUP);
        }
    }

    /// Commits the waiting deposits (section 5.3): forces the log, changes the pages in memory, and confirms.
    fn force_log(&self, memory: &mut Memory, cx: &mut Context) {
        // The write-ahead rule: the log is forced before a page changes or a customer is told. Redo can then restore
        // every confirmed deposit.
        cx.sync();
        for (client, record) in std::mem::take(&mut memory.waiting) {
            if self.writes_log_first {
                memory.change(&record);
            }
            cx.happens(event::CREDITS.of([record.deposit.into()]));
            confirm(client, record.deposit, memory, cx);
        }
        if memory.pages != cx.disk().pages && !cx.is_set(Timer::WritePages) {
            cx.set_timer(Timer::WritePages, WRITE_BACK);
        }
    }

    fn on_read(&self, memory: &Memory, client: NodeId, read: u8, cx: &mut Context) {
        cx.send(client, Answer::Balance { read, balance: memory.pages[BALANCE].balance() });
    }

    /// Truncates the log at the first record whose checksum is wrong (section 6.1, the analysis pass).
    fn cut_off_torn_record(&self, cx: &mut Context) {
        // A torn record was never forced, so no customer was told of it, and it is safe to drop.
        // Mistake: with `checksum: off` it stays, and redo puts the deposit on the statement without its money.
        if self.checks_sums {
            let whole = cx.disk().log.iter().take_while(|record| record.is_whole()).count();
            cx.write(|disk| disk.log.truncate(whole));
            cx.sync();
        }
    }

    /// Writes the pages one after the other. The checkpoint follows when they are on disk.
    fn write_pages(&self, pages: &[Page; 2], cx: &mut Context) {
        if !self.forces_pages {
            // Mistake: with `pages: cached`, the checkpoint is forced while the pages are only in a cache. A crash
            // loses them, and redo skips their records.
            cx.set_timer(Timer::Flush(pages.clone()), CACHED);
            return note_checkpoint(up_to(pages), cx);
        }
        for (place, page) in pages.iter().enumerate() {
            cx.write(|disk| disk.pages[place] = page.clone());
        }
        cx.set_timer(Timer::Checkpoint, WRITING);
    }

    /// Repeats history since the checkpoint, on each page that lacks it (section 6.2, the redo pass).
    fn redo(&self, cx: &mut Context) -> [Page; 2] {
        let Stored { log, mut pages, checkpoint } = cx.disk().clone();
        for record in log.iter().skip(checkpoint) {
            // A page may have reached the disk after the last checkpoint. Its LSN shows which records it has.
            // Mistake: with `redo: blind`, such a page gets them again, and the deposits are credited twice.
            let lacks = |page: &Page| !self.compares_lsns || page.page_lsn < record.lsn;
            if pages.iter().any(lacks) {
                pages.iter_mut().filter(|page| lacks(page)).for_each(|page| page.change(record));
                cx.happens(event::REDOES.of([record.deposit.into()]));
            }
        }
        pages
    }
}

impl Memory {
    fn change(&mut self, record: &Record) {
        self.pages.iter_mut().for_each(|page| page.change(record));
    }
}

/// Appends a record in two writes, so that a crash can tear it. Does not force the log.
fn append(record: Record, cx: &mut Context) {
    cx.write(|disk| disk.log.push(record.first_half()));
    cx.write(|disk| disk.log[record.lsn - 1] = record);
    cx.happens(event::APPENDS.of([record.deposit.into()]));
}

/// Forces the pages to disk, then records the checkpoint.
fn take_checkpoint(cx: &mut Context) {
    // The pages are forced first, since redo skips every record up to the checkpoint.
    cx.sync();
    note_checkpoint(up_to(&cx.disk().pages), cx);
}

/// Returns the LSN of the latest record that both pages have.
fn up_to(pages: &[Page; 2]) -> Lsn {
    pages.iter().map(|page| page.page_lsn).min().unwrap_or_default()
}

/// Records the LSN after which the next redo pass begins (section 5.4).
fn note_checkpoint(done: Lsn, cx: &mut Context) {
    cx.write(|disk| disk.checkpoint = done);
    cx.sync();
    cx.happens(event::CHECKPOINTS.of([done as u64]));
}

fn flush(pages: [Page; 2], cx: &mut Context) {
    cx.write(|disk| disk.pages = pages);
    cx.sync();
}

fn confirm(client: NodeId, deposit: PaymentId, memory: &Memory, cx: &mut Context) {
    cx.send(client, Answer::Credited { deposit, balance: memory.pages[BALANCE].balance() });
}
