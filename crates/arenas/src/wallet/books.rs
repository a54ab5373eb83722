//! The money in a built-in recipe's tables: for the score, and for the database's card.

use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, phrase};
use faultline_sql::{Datum, RowView, Server, TableView};

use super::database::app_of;
use super::view::{NOT_COMMITTED, Snapshot, name_of};
use crate::card::{Item, Slip, Stamp, StateBar};
use crate::ledger::{Account, Cents, Claim, Claimed, Score};

const SNAPSHOT: Text = Text::new("snapshot", "快照");

/// The tables and columns that hold a recipe's money. It is empty for the user's own SQL, where they are unknown.
#[derive(Clone, Copy, Debug, Default)]
pub struct Books {
    pub accounts: &'static [Sum],
    /// The sum that the accounts must always have, if no money can leave them.
    pub total: Option<Cents>,
    /// The table whose rows stand for wallets. The card shows their locks even while they are free.
    pub wallets: &'static str,
    /// The constraint or the row that the recipe is about, as a label and a value.
    pub premise: Option<(Text, &'static str)>,
}

/// An account, as the sum of a column.
#[derive(Clone, Copy, Debug)]
pub struct Sum {
    pub owner: &'static str,
    pub table: &'static str,
    pub column: &'static str,
    /// The column and the value that select this account's rows. `None` selects all rows.
    pub filter: Option<(&'static str, i64)>,
    /// Whether the card lists the account's committed rows.
    pub is_itemised: bool,
}

impl Books {
    /// Reads the amount of a built-in call, which is its last argument: `withdraw(1, 80)`.
    pub(super) fn amount(self, call: &str) -> Option<Cents> {
        self.accounts.first()?;
        call.trim_end_matches(')').rsplit([' ', '(']).next()?.parse().ok().map(Cents::whole)
    }

    pub(super) fn report(self, at: NodeId, server: &Server, score: &mut Score) {
        if self.accounts.is_empty() {
            return;
        }
        let tables = server.tables();
        let account = |sum: &Sum| Account { owner: sum.owner, balance: sum.committed(&tables) };
        let accounts = &mut score.books.accounts;
        accounts.extend(self.accounts.iter().map(account));
        score.claims.push(Claim { lane: at, kind: Claimed::Shows(accounts[0].balance), whose: at });
        score.books.opening =
            self.total.unwrap_or(Cents(accounts.iter().map(|it| it.balance.0).sum()));
    }

    /// Lists the bars of the first account: its version, and its balance in each snapshot.
    pub(super) fn bars(self, tables: &[TableView], snapshots: &[Snapshot]) -> Vec<StateBar> {
        let (first, mut bars) = (self.accounts.first(), Vec::new());
        if let Some(number) = first.and_then(|sum| sum.version(tables)) {
            let texts = [phrase!("version {}", "版本号 {}", &number), format!("v{number}").into()];
            bars.push(StateBar { lane: None, stamp: Stamp::Open, texts });
        }
        for (app, snapshot) in snapshots {
            let full = first.map_or(SNAPSHOT.into(), |sum| {
                phrase!("snapshot: {} {}", "快照：{} {}", sum.owner, sum.committed(snapshot))
            });
            bars.push(StateBar {
                lane: Some(*app),
                stamp: Stamp::Open,
                texts: [full, SNAPSHOT.into()],
            });
        }
        bars
    }

    /// Lists each account's committed balance with its slips. `start` is the server before any payment.
    pub(super) fn items(
        self,
        tables: &[TableView],
        snapshots: &[Snapshot],
        start: &Server,
    ) -> Vec<Item> {
        let mut items = Vec::from_iter(self.premise.map(|(label, value)| Item::fact(label, value)));
        for sum in self.accounts {
            items.push(Item::amount(sum.owner, sum.committed(tables)));
            items.extend(
                sum.version(tables).map(|number| Item::fact(phrase!("version", "版本号"), number)),
            );
            let slips = sum.slips(tables, snapshots);
            items.extend(slips.is_empty().then_some(Item::Space));
            items.extend(slips.into_iter().map(Item::from));
        }
        // No row or other account shows the money that was paid out, so the card adds it.
        if let [wallet @ Sum { is_itemised: false, .. }] = self.accounts {
            let debited = wallet.committed(&start.tables()).0 - wallet.committed(tables).0;
            items.push(Item::amount(phrase!("paid out", "已付出"), Cents(debited)));
        }
        items
    }
}

impl Sum {
    /// Returns the money in a row, if the row is this account's.
    fn amount_in(&self, table: &TableView, row: &[Datum]) -> Option<Cents> {
        let cents = |name| row[table.columns.iter().position(|column| column == name)?].cents();
        let is_own = self.filter.is_none_or(|(name, id)| cents(name) == Some(100 * id));
        if is_own { cents(self.column).map(Cents) } else { None }
    }

    fn committed(&self, tables: &[TableView]) -> Cents {
        tables.iter().find(|table| table.name == self.table).map_or(Cents(0), |table| {
            let amounts =
                table.rows.iter().filter_map(|row| self.amount_in(table, row.committed.as_ref()?));
            Cents(amounts.map(|amount| amount.0).sum())
        })
    }

    /// Returns the committed version of the account's row, if its table has such a column.
    fn version(&self, tables: &[TableView]) -> Option<String> {
        let table = tables.iter().find(|table| table.name == self.table)?;
        let column = table.columns.iter().position(|column| column == "version")?;
        let mut rows = table.rows.iter().filter_map(|row| row.committed.as_ref());
        let row = rows.find(|row| self.amount_in(table, row).is_some())?;
        Some(row[column].to_string())
    }

    /// Lists the account's rows, its uncommitted writes, and the outdated balances that snapshots still see.
    fn slips(&self, tables: &[TableView], snapshots: &[Snapshot]) -> Vec<Slip> {
        let mut slips = Vec::new();
        let Some(table) = tables.iter().find(|table| table.name == self.table) else {
            return slips;
        };
        let signed = |amount: Cents| format!("{}{amount}", if amount.0 > 0 { "+" } else { "" });
        for RowView { committed, pending, .. } in &table.rows {
            if self.is_itemised
                && let Some(row) = committed
                && let Some(amount) = self.amount_in(table, row)
            {
                slips.push(Slip::new(name_of(self.table, row), signed(amount), Stamp::Done));
            }
            if let Some((writer, Some(row))) = pending
                && let Some(amount) = self.amount_in(table, row)
            {
                let value =
                    if committed.is_some() { format!("→ {amount}") } else { signed(amount) };
                slips.push(Slip::new(NOT_COMMITTED, value, Stamp::Tentative).by(app_of(*writer)));
            }
        }
        for (app, snapshot) in snapshots {
            let seen = self.committed(snapshot);
            if seen != self.committed(tables) {
                slips.push(Slip::new(SNAPSHOT, seen, Stamp::Tentative).by(*app));
            }
        }
        slips
    }
}
