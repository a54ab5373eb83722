//! The database as people see it: its rows, what each transaction sees of them, and its locks.

use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, phrase};
use faultline_sql::{Datum, Engine, Level, RowView, Server, Session, TableView};

use super::app_name;
use super::database::{Database, Memory, Stored, app_of, session};
use crate::card::{Card, Item, LockState, Slip, Stamp, StateBar, Table, TableRow};
use crate::wording::Phrase;
use crate::{Glance, Row};

/// Lists the committed rows, each with its table's name.
pub(super) fn committed(server: &Server) -> Vec<(String, Vec<Datum>)> {
    let rows = |TableView { name, rows, .. }| {
        rows.into_iter().filter_map(move |row: RowView| Some((name.clone(), row.committed?)))
    };
    server.tables().into_iter().flat_map(rows).collect()
}

fn cells(row: &[Datum]) -> Vec<String> {
    row.iter().map(Datum::to_string).collect()
}

/// Names a row by its table and its first column: `accounts #1`.
pub(super) fn name_of(table: &str, row: &[Datum]) -> String {
    format!("{table} #{}", row.first().map(Datum::to_string).unwrap_or_default())
}

pub(super) fn glance(memory: Option<&Memory>, disk: &Stored) -> Glance {
    let session = |app: &NodeId| {
        let server = &memory?.server;
        let state = match server.waits_for(session(*app)).first() {
            Some(holder) => phrase!("waits for {}", "等待 {}", app_name(app_of(*holder))),
            None => server.in_transaction(session(*app)).then(|| phrase!("open", "进行中"))?,
        };
        Some(Row::nth(Text::new("transaction of {}", "{} 的事务"), app_name(*app), state))
    };
    let sessions = memory.into_iter().flat_map(|it| it.connections.keys()).filter_map(session);
    let row = |(table, row): (String, Vec<Datum>)| {
        Row::new(name_of(&table, &row), format!("({})", cells(&row).join(", ")))
    };
    Glance::of(sessions, committed(&disk.server).into_iter().map(row))
}

/// Shows the money of a built-in recipe, and the tables of any other SQL.
pub(super) fn card(database: &Database, memory: Option<&Memory>, disk: &Stored) -> Card {
    let Database { engine, level, books, ref start, .. } = *database;
    let server = memory.map_or(&disk.server, |it| &it.server);
    let apps: Vec<_> = memory.into_iter().flat_map(|it| it.connections.keys().copied()).collect();
    let apps = apps.into_iter().filter(|app| server.in_transaction(session(*app)));
    let snapshots: Vec<_> =
        apps.clone().filter_map(|app| Some((app, server.snapshot_tables(session(app))?))).collect();
    let tables = server.tables();
    let (mut items, has_tables) =
        (books.items(&tables, &snapshots, start), books.accounts.is_empty());
    let mut bars = books.bars(&tables, &snapshots);
    if has_tables {
        bars.extend(first_update(&start.tables(), &tables));
        let views: Vec<_> = apps.map(|app| (app, server.sees(session(app)))).collect();
        items.extend(tables.iter().map(|rows| Item::Table(table(rows, &views))));
        let found = |name| Item::from(Slip::new(phrase!("found", "查出"), name, Stamp::Wrong));
        items.extend(disk.found.iter().map(found));
        // Reserve space for one finding, so that the card's size does not reveal how the run ends.
        items.extend(disk.found.is_empty().then_some(Item::Space));
    }
    let wallets =
        tables.iter().filter(|table| table.name == books.wallets).flat_map(|table| &table.rows);
    let mut large: Vec<Phrase> = wallets
        .filter_map(|row| Some(name_of(books.wallets, row.committed.as_ref()?).into()))
        .collect();
    let mut locks = locks(server, &tables, &large, has_tables);
    if level == Level::RepeatableRead && !has_tables && memory.is_some() {
        locks.push(Item::fact(phrase!("plain reads", "普通查询"), phrase!("snapshot", "读快照")));
    }
    large.extend(items.iter().filter_map(Item::label).cloned());
    let product = if engine == Engine::Postgres { "PostgreSQL" } else { "MySQL" };
    let level = match level {
        Level::ReadCommitted => Text::new("read committed", "读已提交"),
        Level::RepeatableRead => Text::new("repeatable read", "可重复读"),
        Level::Serializable => Text::new("serializable", "可串行化"),
    };
    Card { large, bars, ..Card::of(locks, items) }.role(product).status(level).showing_claims()
}

/// Lists the locks of `wallets`, those that somebody waits for, and those that no table or slip on the card shows.
fn locks(server: &Server, tables: &[TableView], wallets: &[Phrase], has_tables: bool) -> Vec<Item> {
    let mut items = Vec::new();
    let mut add = |name: Phrase, holders: Vec<Session>, waiters: &[Session]| {
        let free = (holders.is_empty() && wallets.contains(&name)).then_some(None);
        for holder in holders.into_iter().map(Some).chain(free) {
            let others = waiters.iter().copied().filter(|waiter| Some(*waiter) != holder);
            let (name, holder, waiting) =
                (Some(name.clone()), holder.map(app_of), others.map(app_of).collect());
            items.push(Item::Lock(LockState { name, holder, waiting, ..LockState::default() }));
        }
    };
    for table in tables {
        let is_listed =
            |row: &&RowView| !row.waiters.is_empty() || !has_tables && row.committed.is_some();
        for row in table.rows.iter().filter(is_listed) {
            let values =
                row.committed.as_ref().or(row.pending.as_ref().and_then(|it| it.1.as_ref()));
            let name = name_of(&table.name, values.map_or(&[], Vec::as_slice));
            add(name.into(), row.holders.iter().map(|it| it.0).collect(), &row.waiters);
        }
    }
    for lock in server.other_locks() {
        let name = if lock.is_gap {
            phrase!("gap in {}", "{} 的间隙", lock.what)
        } else {
            lock.what.into()
        };
        add(name, lock.holders, &lock.waiters);
    }
    items
}

/// Makes a bar for the first committed value that has changed since `start`.
fn first_update(start: &[TableView], tables: &[TableView]) -> Option<StateBar> {
    start.iter().zip(tables).find_map(|(before, table)| {
        before.rows.iter().zip(&table.rows).find_map(|(old, new)| {
            let (old, new) = (old.committed.as_ref()?, new.committed.as_ref()?);
            let column = old.iter().zip(new).position(|(old, new)| old != new)?;
            let value = format!("{} = {}", table.columns.get(column)?, new[column]);
            let texts =
                [phrase!("{}: {}", "{}：{}", name_of(&table.name, new), &value), value.into()];
            (column > 0).then_some(StateBar { lane: None, stamp: Stamp::Open, texts })
        })
    })
}

/// An application server, and the tables in its transaction's snapshot.
pub(super) type Snapshot = (NodeId, Vec<TableView>);

/// An application server, and the rows of each table that its transaction sees.
type View = (NodeId, Vec<(String, Vec<Vec<Datum>>)>);

/// Builds a table for the card. Each committed row is followed by its uncommitted write, and by any other version that
/// a transaction sees.
fn table(table: &TableView, views: &[View]) -> Table {
    let line = |row: &[Datum], note| TableRow { cells: cells(row), note, holders: Vec::new() };
    let mut stale: Vec<(NodeId, Vec<&Vec<Datum>>)> = Vec::new();
    for (app, tables) in views {
        let seen = tables.iter().filter(|it| it.0 == table.name).flat_map(|it| &it.1);
        stale.push((*app, seen.collect()));
    }
    let mut rows = Vec::new();
    for RowView { committed, pending, holders, .. } in &table.rows {
        let first = rows.len();
        rows.extend(committed.as_ref().map(|row| line(row, None)));
        if let Some((writer, new)) = pending {
            let (row, what) = match new {
                Some(row) => (Some(row), NOT_COMMITTED),
                None => (committed.as_ref(), Text::new("deletes it", "已删除，未提交")),
            };
            rows.extend(row.map(|row| line(row, Some((app_of(*writer), what)))));
        }
        if let Some(row) = rows.get_mut(first) {
            row.holders = holders.iter().map(|(holder, _)| app_of(*holder)).collect();
        }
        for (app, seen) in &mut stale {
            let own = pending.as_ref().filter(|it| app_of(it.0) == *app);
            let Some(now) = own.map_or(committed.as_ref(), |it| it.1.as_ref()) else { continue };
            let same = seen.iter().position(|it| *it == now);
            match same.or_else(|| seen.iter().position(|it| it.first() == now.first())) {
                Some(at) if same.is_some() => drop(seen.remove(at)),
                Some(at) => rows.push(line(seen.remove(at), Some((*app, STILL_SEES)))),
                None => {
                    rows.push(line(now, Some((*app, Text::new("cannot see it", "看不到这行")))))
                }
            }
        }
    }
    for (app, seen) in stale {
        rows.extend(seen.into_iter().map(|row| line(row, Some((app, STILL_SEES)))));
    }
    Table { name: table.name.clone(), columns: table.columns.clone(), rows }
}

pub(super) const NOT_COMMITTED: Text = Text::new("not committed", "未提交");
const STILL_SEES: Text = Text::new("still sees", "仍然看到");
