//! The context of lowering: the tables, columns and variables that a name can mean.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::fmt::Display;

use faultline_kernel::text::Short;
use sqlparser::ast;

use super::formula::Operand;
use super::identifier::{in_other_case, stored_name};
use super::kind::{Kind, Typed, number_kind};
use super::lexer::{Class, Lexeme, after, spelled, word};
use super::stores::{ColumnLine, StandIn};
use super::write::with_index_parts;
use super::{Read, control, only_in, refuse, table_lock, tokens, typo, unmodelled};
use crate::kind::Typing;
use faultline_sql::tree::{Action, Cause, Command, Datum, Engine, Expr, Refusal, Schema, Timing};

/// The most parts in a statement's tree. `BETWEEN`, `CASE` and aliases copy their operands.
const MAX_PARTS: usize = 20_000;

/// The meaning of a name that both a column and a variable have.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum Clash {
    #[default]
    Column,
    Variable,
    Error,
}

#[derive(Default)]
pub(super) struct Names {
    /// The lines that have different expressions for one column.
    pub shared_lines: BTreeSet<ColumnLine>,
    pub clash: Clash,
    /// The constants that have names, each with its kind if it was declared with one.
    pub arguments: Vec<(String, (Datum, Option<Kind>))>,
    /// Whether this is the setup, which is read in either dialect.
    pub is_setup: bool,
    pub variables: Vec<(String, Kind)>,
    /// The variables that a transaction writes with their colon somewhere.
    pub marked: Vec<String>,
    /// The records that get different fields from different queries.
    pub reshaped: Vec<String>,
    /// The timing of all that was lowered with these names.
    pub timing: Cell<Timing>,
}

impl Names {
    pub(super) fn of_setup() -> Names {
        Names { is_setup: true, ..Names::default() }
    }
}

/// A table in a `FROM`, under its alias.
pub(super) struct Relation {
    pub name: String,
    pub table: usize,
    /// The place of its first column in the row.
    pub offset: usize,
    /// Whether its columns need its name before them.
    pub is_hidden: bool,
}

#[derive(Default)]
pub(super) struct Scope {
    pub relations: Vec<Relation>,
    pub width: usize,
    pub is_correlated: bool,
    /// The select list's aliases, while MySQL's `HAVING` may use them.
    pub aliases: Vec<(String, Typed)>,
    pub allows_aggregates: bool,
}

pub(super) struct Lower<'a> {
    pub schema: &'a Schema,
    pub names: &'a Names,
    /// Whether the client evaluates the expression, without the database.
    pub is_client: bool,
    /// The query at hand, and those around it from the outermost.
    pub scope: Scope,
    pub outer: Vec<Scope>,
    /// The tables that subqueries read.
    pub tables_read: Vec<usize>,
    pub has_correlation: bool,
    pub has_list: bool,
    pub has_lock: bool,
    pub parts: usize,
    /// The places of the lexemes, from 1, that name a variable without its colon.
    pub bare_variables: Vec<u64>,
    /// The places of variables that are printed with a cast.
    pub casts: Vec<(u64, &'static str)>,
    /// Whether the statement is one function call.
    pub may_sleep: bool,
    /// Whether its `RETURNING` stands for MySQL's `@name := …`.
    pub assigns: bool,
    /// The values for unread columns that are not modelled.
    pub stand_ins: Vec<StandIn>,
    /// The inputs of such a value, while its terms are lowered.
    pub operands: Vec<Operand>,
    /// The places of the lexemes that name a whole record, each with the variables of its fields.
    pub records: Vec<(u64, Vec<usize>)>,
}

pub(super) fn defined_twice(name: &str) -> Refusal {
    Refusal::new(
        "`{}` appears twice. Rename or remove one.",
        "`{}` 出现了两次。请改名或删掉一个。",
        &[name],
    )
}

pub(super) fn uneven_into(variables: usize, columns: usize) -> Refusal {
    Refusal::new(
        "INTO needs one variable for each column. It has {}, and the statement returns {}.",
        "INTO 的变量数必须等于列数：变量有 {} 个，而语句返回 {} 列。",
        &[&variables.to_string(), &columns.to_string()],
    )
}

pub(super) fn line_of(name: &ast::Ident) -> u32 {
    name.span.start.line as u32
}

/// Spells a keyword, or the name of something built in.
pub(super) fn lowercase(name: &ast::Ident) -> String {
    name.value.to_lowercase()
}

/// Returns the one part of a name. PostgreSQL's default schema may come before it.
pub(super) fn simple(name: &ast::ObjectName) -> Read<&ast::Ident> {
    use ast::ObjectNamePart::Identifier;
    match &name.0[..] {
        [Identifier(name)] => Ok(name),
        [Identifier(schema), Identifier(name)] if lowercase(schema) == "public" => Ok(name),
        _ => unmodelled(name),
    }
}

/// Finds a table by its whole name, or by a name without a schema that only one has.
pub(super) fn find_table(tables: &mut dyn Iterator<Item = &str>, name: &str) -> Option<usize> {
    let mut namesakes = Vec::new();
    for (place, table) in tables.enumerate() {
        match table.strip_suffix(name) {
            Some("") => return Some(place),
            Some(schema) if schema.ends_with('.') => namesakes.push(place),
            _ => {}
        }
    }
    if let [only] = namesakes[..] { Some(only) } else { None }
}

pub(super) fn no_table(name: &str) -> Refusal {
    Refusal::new(
        "There is no table `{}`. Add its CREATE TABLE to the schema at the top of the file.",
        "没有名为 `{}` 的表。请在文件开头的表结构中加上它的 CREATE TABLE。",
        &[&Short(name).to_string()],
    )
    .because(Cause::MissingTable)
}

pub(super) fn table_named(schema: &Schema, name: &ast::ObjectName) -> Read<usize> {
    let parts: Vec<&ast::Ident> = name.0.iter().filter_map(|part| part.as_ident()).collect();
    let whole =
        parts.iter().map(|part| stored_name(part, schema.engine)).collect::<Vec<_>>().join(".");
    let whole = whole.trim_start_matches("public.");
    let known = || schema.tables.iter().map(|table| table.name.as_str());
    find_table(&mut known(), whole).ok_or_else(|| {
        let refusal = match typo::meant(whole, known()) {
            _ if let Some(refusal) = in_other_case(whole, known()) => refusal,
            Some(meant) => Refusal::new(
                "There is no table `{}`. Did you mean `{}`? If not, add its CREATE TABLE.",
                "没有名为 `{}` 的表。是不是想写 `{}`？如果不是，请加上它的 CREATE TABLE。",
                &[&Short(whole).to_string(), meant],
            ),
            None => no_table(whole),
        };
        refusal.because(Cause::MissingTable).at(parts.first().map_or(0, |part| line_of(part)))
    })
}

pub(super) fn column_named(schema: &Schema, table: usize, name: &ast::Ident) -> Read<usize> {
    let table = &schema.tables[table];
    let columns = &table.columns[..table.shown()];
    let stored = stored_name(name, schema.engine);
    columns.iter().position(|column| column.name == stored).ok_or_else(|| {
        let known: Vec<&str> = columns.iter().map(|column| column.name.as_str()).collect();
        in_other_case(&stored, known.iter().copied())
            .unwrap_or_else(|| no_column(&table.name, &name.value, &known))
            .at(line_of(name))
    })
}

pub(super) fn no_column(table: &str, name: &str, known: &[&str]) -> Refusal {
    Refusal::new(
        "`{}` has no column `{}`. It has: {}.",
        "表 `{}` 没有列 `{}`。它的列有：{}。",
        &[table, &Short(name).to_string(), &known.join(", ")],
    )
}

/// Lowers one statement, and returns it with the kinds of its result's columns.
/// In the setup, `widths` has the number of columns that each table had so far.
pub(super) fn command(
    schema: &Schema,
    names: &Names,
    lexemes: &[Lexeme],
    widths: Option<&[usize]>,
) -> Read<(Command, Vec<Kind>)> {
    let line = lexemes.first().map_or(0, |first| first.line);
    let mut lower = Lower::new(schema, names);
    let lowered = lower.action(lexemes, widths).or_else(|refusal| {
        lower = Lower::new(schema, names);
        let plainer = lower.with_stand_ins(lexemes)?;
        if lower.stand_ins.is_empty() { Err(refusal) } else { lower.action(&plainer, widths) }
    });
    let (action, kinds) = lowered.map_err(|refusal| refusal.within(spelled(lexemes)).at(line))?;
    let mut text = vec![(String::new(), None)];
    for (nth, lexeme) in lexemes.iter().enumerate().filter(|(_, lexeme)| !lexeme.is_implied) {
        let is_variable =
            lexeme.class == Class::Variable || lower.bare_variables.contains(&(nth as u64 + 1));
        let is_named =
            |name: &String| is_variable && name == word(lexeme).as_ref().unwrap_or(&lexeme.text);
        let Some((piece, slot)) = text.last_mut() else { break };
        if lexeme.follows_space && nth > 0 {
            piece.push(' ');
        }
        if let Some((_, fields)) = lower.records.iter().find(|(place, _)| *place == nth as u64 + 1)
        {
            text.extend(row_of(fields));
            continue;
        }
        *slot = names.variables.iter().position(|(name, _)| is_named(name));
        let cast = lower
            .casts
            .iter()
            .find(|(place, _)| *place == nth as u64 + 1)
            .map_or("", |(_, cast)| cast);
        match names.arguments.iter().find(|(name, _)| is_named(name)) {
            Some((_, (value, _))) => *piece += &(value.literal() + cast),
            None if slot.is_some() => text.push((cast.to_owned(), None)),
            None => *piece += &lexeme.spelling(),
        }
    }
    Ok((Command::new(line, text, action), kinds))
}

/// Writes a record as `ROW(…)`, so that the statement carries the values of its fields.
fn row_of(fields: &[usize]) -> impl Iterator<Item = (String, Option<usize>)> {
    let before = std::iter::once("ROW(").chain(std::iter::repeat(", "));
    let pieces = before.zip(fields).map(|(piece, slot)| (piece.to_owned(), Some(*slot)));
    pieces.chain([(")".to_owned(), None)])
}

impl<'a> Lower<'a> {
    pub(super) fn new(schema: &'a Schema, names: &'a Names) -> Self {
        Lower {
            schema,
            names,
            is_client: false,
            scope: Scope::default(),
            outer: Vec::new(),
            tables_read: Vec::new(),
            has_correlation: false,
            has_list: false,
            has_lock: false,
            parts: 0,
            bare_variables: Vec::new(),
            casts: Vec::new(),
            may_sleep: false,
            assigns: false,
            stand_ins: Vec::new(),
            operands: Vec::new(),
            records: Vec::new(),
        }
    }

    pub(super) fn is_mysql(&self) -> bool {
        self.schema.engine == Engine::MySql
    }

    pub(super) fn stored(&self, name: &ast::Ident) -> String {
        stored_name(name, self.schema.engine)
    }

    pub(super) fn only_in(&self, owner: Engine, sql: &str) -> Read<()> {
        only_in(owner, self.schema.engine, sql)
    }

    /// Refuses the other engine's spelling, except in the setup.
    pub(super) fn only_in_calls(&self, owner: Engine, sql: impl Display) -> Read<()> {
        if self.names.is_setup || owner == self.schema.engine {
            return Ok(());
        }
        self.only_in(owner, &Short(&sql.to_string()).to_string())
    }

    fn action(
        &mut self,
        lexemes: &[Lexeme],
        widths: Option<&[usize]>,
    ) -> Read<(Action, Vec<Kind>)> {
        if let Some(action) = control::action(lexemes, self.schema.engine)? {
            if let Action::SetLockTimeout { millis, .. } = action {
                self.note_pause(millis.div_ceil(1000));
            }
            return Ok((action, Vec::new()));
        }
        if let Some(action) = table_lock::action(self.schema, lexemes)? {
            return Ok((action, Vec::new()));
        }
        self.assigns = lexemes.iter().any(|lexeme| lexeme.is_implied);
        let mut lexemes = with_index_parts(lexemes);
        let begins = |words: &[&str]| {
            lexemes.first().is_some_and(|first| words.iter().any(|word| first.is(word)))
        };
        if begins(&["PERFORM"]) || after(&lexemes, "DO SLEEP").is_some() {
            lexemes[0].text = "SELECT".to_owned();
        } else if begins(&["DO"]) && lexemes.iter().any(|lexeme| lexeme.class == Class::Body) {
            return refuse(
                "A `DO` block in a transaction is not modelled. Replace the transaction and its `-- transaction:` line with `CREATE PROCEDURE p() LANGUAGE plpgsql AS $$…$$;` below the tables, and call it with `-- run: p()`.",
                "模型不支持事务里的 `DO` 块。请删掉这个事务和它的 `-- transaction:` 行，在表结构下方改写成 `CREATE PROCEDURE p() LANGUAGE plpgsql AS $$…$$;`，再用 `-- run: p()` 调用。",
                &[],
            );
        } else if !begins(&["SELECT", "INSERT", "UPDATE", "DELETE"]) {
            return typo::unknown_statement(&lexemes);
        }
        let (action, kinds) = match &tokens::statement(&lexemes, self.schema.engine)? {
            ast::Statement::Query(query) => self.top_query(query)?,
            ast::Statement::Insert(insert) => self.insert(insert, widths)?,
            ast::Statement::Update(update) => self.update(update)?,
            ast::Statement::Delete(delete) => self.delete(delete)?,
            _ => return unmodelled(spelled(&lexemes)),
        };
        let is_plain = !self.has_lock && matches!(action, Action::Select(_));
        if !is_plain && self.has_correlation {
            return refuse(
                "A correlated subquery is modelled only in a plain SELECT. Read its value first, with INTO.",
                "模型只支持普通 SELECT 里的关联子查询。请先用 INTO 把它的值读出来。",
                &[],
            );
        } else if !is_plain && self.has_list && self.is_mysql() {
            return unmodelled("IN (SELECT …) + UPDATE / FOR UPDATE");
        }
        Ok((action, kinds))
    }

    pub(super) fn spend(&mut self, parts: usize) -> Read<()> {
        self.parts += parts;
        if self.parts > MAX_PARTS { Err(tokens::too_long()) } else { Ok(()) }
    }

    /// Copies an item of the select list, for its alias or its position.
    pub(super) fn copied(&mut self, item: &Typed) -> Read<Typed> {
        let mut parts = 0;
        item.0.any(&mut |part| {
            parts += if matches!(part, Expr::Query(..)) { MAX_PARTS / 10 } else { 1 };
            false
        });
        self.spend(parts)?;
        Ok(item.clone())
    }

    /// Adds a table to the scope.
    pub(super) fn enter(
        &mut self,
        table: usize,
        alias: Option<String>,
        is_hidden: bool,
    ) -> Read<()> {
        let own = self.schema.tables[table].name.rsplit('.').next().unwrap_or_default();
        let name = alias.unwrap_or_else(|| own.to_owned());
        if self.scope.relations.iter().any(|relation| relation.name == name) {
            return Err(defined_twice(&name));
        }
        self.scope.relations.push(Relation { name, table, offset: self.scope.width, is_hidden });
        self.scope.width += self.schema.tables[table].columns.len();
        Ok(())
    }

    pub(super) fn kind_of(&self, table: usize, column: usize) -> Kind {
        Typing(self.schema).kind(&self.schema.tables[table].columns[column].of_type)
    }

    /// Looks up a variable, which may be written with its `:` or `@`.
    pub(super) fn variable(&self, written: &str) -> Read<Typed> {
        let name = written.strip_prefix([':', '@']).unwrap_or(written);
        let argument = self.names.arguments.iter().find(|(known, _)| known == name);
        if let Some((_, (value, declared))) = argument {
            let (value, own) = self.value(value.clone())?;
            return Ok((
                value,
                declared.unwrap_or(if own == Kind::Null { Kind::Any } else { own }),
            ));
        }
        match self.names.variables.iter().position(|(known, _)| known == name) {
            Some(slot) => Ok((Expr::Variable(slot), self.names.variables[slot].1)),
            None if name == "?" || name.parse::<usize>().is_ok() => refuse(
                "This placeholder has no value. Write the value in its place.",
                "这个占位符没有值。请直接写出它的值。",
                &[],
            ),
            None => refuse(
                "`{}` has no value here. List it in the `-- transaction:` line, or read it first with INTO.",
                "`{}` 在这里还没有值。请把它列在 `-- transaction:` 那一行里，或先用 INTO 读出来。",
                &[&Short(written).to_string()],
            ),
        }
    }

    /// Looks up a routine's variable, where a column of its name would not come first.
    pub(super) fn declared(&mut self, name: &ast::Ident) -> Read<Option<Typed>> {
        let is_text = name.quote_style == Some('"') && self.is_mysql();
        if is_text || self.names.clash == Clash::Column {
            return Ok(None);
        }
        let Ok(variable) = self.variable(&self.stored(name)) else { return Ok(None) };
        if self.names.clash == Clash::Error && self.column(None, name)?.is_some() {
            return Err(Refusal::new(
                "`{}` is both a variable and a column, so PostgreSQL fails here with 42702. Rename the variable.",
                "`{}` 既是变量又是列，PostgreSQL 会在这里报错 42702。请给变量改名。",
                &[&name.value],
            )
            .at(line_of(name)));
        }
        self.bare_variables.push(name.span.start.column);
        Ok(Some(variable))
    }

    /// Makes a literal. The model knows the case of no letter beyond Latin-1.
    pub(super) fn value(&self, value: Datum) -> Read<Typed> {
        let is_unknown = |it: char| it > 'ÿ' && (it.is_lowercase() || it.is_uppercase());
        if matches!(&value, Datum::Text(text) if self.schema.collation.ignores_case() && text.contains(is_unknown))
        {
            return refuse(
                "{} has a letter whose case the collation ignores, and the model knows only those of Latin-1. Use Latin letters here, or `COLLATE utf8mb4_bin` for every table.",
                "排序规则不区分 {} 中字母的大小写，而模型只支持 Latin-1 字母。请在这里改用拉丁字母，或给每张表加上 `COLLATE utf8mb4_bin`。",
                &[&Short(&value.to_string()).to_string()],
            );
        }
        let kind = match &value {
            Datum::Bool(truth) if self.is_mysql() => {
                return self.value(Datum::whole((*truth).into()));
            }
            Datum::Null => Kind::Null,
            Datum::Bool(_) => Kind::Bool,
            Datum::Number(number) => number_kind(*number, self.schema.engine),
            Datum::Text(_) => Kind::Quoted,
            Datum::Uuid(..) if self.is_mysql() => Kind::Text,
            Datum::Uuid(..) => Kind::Uuid,
            Datum::Time(_) | Datum::Now => Kind::Timestamp,
        };
        Ok((Expr::Value(value), kind))
    }

    /// Looks a column up from the innermost query outwards.
    pub(super) fn column(
        &mut self,
        qualifier: Option<&ast::Ident>,
        name: &ast::Ident,
    ) -> Read<Option<Typed>> {
        let (qualifier, mut back) = (qualifier.map(|name| self.stored(name)), 0);
        for depth in (0..=self.outer.len()).rev() {
            let scope = self.outer.get(depth).unwrap_or(&self.scope);
            back += if depth < self.outer.len() { scope.width } else { 0 };
            let is_meant =
                |it: &&Relation| qualifier.as_ref().map_or(!it.is_hidden, |name| *name == it.name);
            let mut found = Vec::new();
            for relation in scope.relations.iter().filter(is_meant) {
                match column_named(self.schema, relation.table, name) {
                    Ok(column) => {
                        found.push((relation.offset + column, self.kind_of(relation.table, column)))
                    }
                    Err(refusal) if qualifier.is_some() => return Err(refusal),
                    Err(_) => {}
                }
            }
            match found[..] {
                [] => {}
                [(place, kind)] if depth == self.outer.len() => {
                    return Ok(Some((Expr::Column(place), kind)));
                }
                [(place, kind)] => {
                    (self.has_correlation, self.scope.is_correlated) = (true, true);
                    self.outer[depth + 1..].iter_mut().for_each(|scope| scope.is_correlated = true);
                    return Ok(Some((Expr::Outer(back - place), kind)));
                }
                _ => {
                    return Err(Refusal::new(
                        "The column `{}` is ambiguous. Put its table's name before it.",
                        "列 `{}` 有歧义。请在前面加上表名。",
                        &[&name.value],
                    )
                    .at(line_of(name)));
                }
            }
        }
        Ok(None)
    }
}
