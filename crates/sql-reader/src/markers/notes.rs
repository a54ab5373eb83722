//! Says what the markers guess, and what the paste still lacks. Code stands between backticks.

use faultline_kernel::text::{Short, Text, fill};

use super::layout::{begins, mentions};
use super::{Argument, Draft, Recipe, Statement, is_any, lexer, usage};
use faultline_sql::tree::{Action, Cause, Refusal};

pub(super) const ROUTINE: Text = Text::new(
    "Each `-- run:` line is one client. The first calls `{}`.",
    "每行 `-- run:` 是一个客户端。第一个调用的是 `{}`。",
);
pub(super) const PLACEHOLDERS: Text = Text::new(
    "Each `-- values:` names its statement’s placeholders. Those with the same name get the same value.",
    "每个 `-- values:` 给所在语句的占位符命名。同名的占位符取相同的值。",
);
const START: Text = Text::new(
    "Two clients run everything from `{}` on. What stands above it runs once, before them.",
    "两个客户端都会执行从 `{}` 开始的所有语句。它上面的语句只在开始前执行一次。",
);
const AUTOCOMMIT: Text = Text::new(
    "There is no `BEGIN`. If your application uses a transaction, add `BEGIN;` and `COMMIT;`.",
    "没有 `BEGIN`。如果应用使用了事务，请加上 `BEGIN;` 和 `COMMIT;`。",
);
const SEVERAL: Text = Text::new(
    "Each client runs all {} transactions in turn. If they are different sessions, give each its own `-- transaction:` and `-- run:`.",
    "每个客户端会依次执行全部 {} 个事务。如果它们属于不同的会话，请分别加上 `-- transaction:` 和 `-- run:`。",
);
const EXAMPLES: Text = Text::new(
    "The values after `-- run:` are examples: {}. Put in values with which the calls compete.",
    "`-- run:` 里的参数只是示例：{}。请改成能让两次调用产生竞争的值。",
);
const UNUSED_READ: Text = Text::new(
    "Nothing uses what a `SELECT` reads. If your application checks it or computes with it, add `INTO :name` and use `:name` below.",
    "有 `SELECT` 的结果没有被用到。如果应用会据此判断或计算，请加上 `INTO :name`，并在后面使用 `:name`。",
);
const NO_TABLES: Text = Text::new(
    "Still missing: `CREATE TABLE` for {}, and the rows to start from. Put them at the top.",
    "还缺少 {} 的 `CREATE TABLE` 和初始数据。请加在最前面。",
);
const NO_ROWS: Text = Text::new(
    "Still missing: rows in {}. Add an `INSERT` above the markers.",
    "{} 里还没有数据。请在标记上方加上 `INSERT`。",
);
const REFUSED: Text = Text::new("Line {}: {}", "第 {} 行：{}");

/// The most refusals among the notes. Running the text lists them all.
const MOST_REFUSALS: usize = 3;

fn tables(statements: &[Statement], keywords: &str) -> Vec<String> {
    let mut all: Vec<_> =
        statements.iter().flat_map(|statement| usage::tables(statement, keywords)).collect();
    all.sort();
    all.dedup();
    all
}

impl Draft {
    pub(super) fn note(&mut self, words: Text, values: &[&str]) {
        let note = fill(words.say(self.lang), values).replace('\n', " ");
        if !self.notes.contains(&note) {
            self.notes.push(note);
        }
    }

    fn note_any(&mut self, words: Text, items: &[String]) {
        if !items.is_empty() {
            let items = items.join(Text::new("`, `", "`、`").say(self.lang));
            self.note(words, &[&format!("`{items}`")]);
        }
    }

    pub(super) fn note_extent(&mut self, body: &[Statement]) {
        self.note(
            START,
            &[&Short(&lexer::spelled(body[0]).replace('`', "").replace(":?", "?")).to_string()],
        );
        let blocks = body.iter().filter(|statement| is_any(&statement[0], "BEGIN START")).count();
        if blocks > 1 {
            self.note(SEVERAL, &[&blocks.to_string()]);
        } else if body.len() > 1 && !body.iter().any(|statement| begins(statement)) {
            self.note(AUTOCOMMIT, &[]);
        }
    }

    pub(super) fn note_examples(&mut self, arguments: &[Argument]) {
        let or = Text::new(" or ", " 或 ").say(self.lang);
        let told = |Argument { name, values: [one, other] }: &Argument| {
            if one == other {
                format!("{name} = {one}")
            } else {
                format!("{name} = {one}`{or}`{other}")
            }
        };
        self.note_any(EXAMPLES, &arguments.iter().map(told).collect::<Vec<_>>());
    }

    pub(super) fn note_unused_reads(&mut self, body: &[Statement]) {
        let is_unused = |read: &Statement| {
            read[0].is("SELECT") && mentions(read, "FROM") && !mentions(read, "INTO")
        };
        if body.iter().any(is_unused) {
            self.note(UNUSED_READ, &[]);
        }
    }

    /// Names the tables that nothing creates, and those that nothing fills, before all other notes.
    pub(super) fn note_missing(
        &mut self,
        setup: &[Statement],
        body: &[Statement],
        recipe: &Recipe,
    ) {
        let (created, mut filled) = (tables(setup, "TABLE VIEW"), tables(body, "INTO"));
        for command in &recipe.setup {
            if let Action::Insert(insert) = &command.action {
                filled.push(recipe.schema.tables[insert.table].name.clone());
            }
        }
        let (mut empty, missing): (Vec<_>, Vec<_>) = tables(body, "UPDATE INTO FROM JOIN")
            .into_iter()
            .partition(|table| created.contains(table));
        empty.retain(|table| !filled.contains(table));
        let guesses = std::mem::take(&mut self.notes);
        self.note_any(NO_TABLES, &missing);
        self.note_any(NO_ROWS, &empty);
        self.notes.extend(guesses);
    }

    /// Adds the refusals of the marked text, except for the missing tables.
    pub(super) fn note_refusals(&mut self, refusals: &[Refusal]) {
        let is_new = |refusal: &&Refusal| refusal.cause != Cause::MissingTable;
        for refusal in refusals.iter().filter(is_new).take(MOST_REFUSALS) {
            let words = if refusal.line == 0 { Text::new("{1}", "{1}") } else { REFUSED };
            self.note(words, &[&refusal.line.to_string(), &refusal.say(self.lang)]);
        }
    }
}
