//! `INSERT`, `UPDATE` and `DELETE`, clause by clause.

use sqlparser::ast;

use super::clauses::Clauses;
use super::ddl::{group, index_filter, items};
use super::identifier::exactly;
use super::kind::Kind;
use super::lexer::{Class, Lexeme, after, blank, is_any, word};
use super::lower::{Lower, column_named, defined_twice, lowercase, simple, table_named};
use super::{Read, forbid, refuse, unmodelled};
use crate::kind::Typing;
use faultline_sql::tree::{
    Action, Assignments, Change, Conflict, Engine, Expr, Index, Insert, Op, Source,
};

fn is_default(expr: &ast::Expr) -> bool {
    matches!(expr, ast::Expr::Identifier(word) if word.quote_style.is_none() && lowercase(word) == "default")
}

/// Makes one name of each `lower(email)` in `ON CONFLICT (…)`, where `sqlparser` takes only names.
pub(super) fn with_index_parts(statement: &[Lexeme]) -> Vec<Lexeme> {
    let mut lexemes = statement.to_vec();
    let target =
        (0..statement.len()).find_map(|nth| group(after(&statement[nth..], "ON CONFLICT")?));
    for part in target.map_or(Vec::new(), |(list, _)| items(list)) {
        let names: Vec<&Lexeme> = part.iter().filter(|it| !is_any(it, "( )")).collect();
        if let [case, column] = names[..]
            && is_any(case, "lower upper")
            && let Some((column, start)) = word(column).zip(statement.element_offset(&part[0]))
        {
            blank(&mut lexemes[start..][..part.len()]);
            lexemes[start].class = Class::Quoted('"');
            lexemes[start].text = format!("{}({column})", case.text.to_lowercase());
        }
    }
    lexemes
}

/// The clauses that `UPDATE` and `DELETE` share.
struct Target<'t> {
    table: &'t ast::TableWithJoins,
    set: &'t [ast::Assignment],
    filter: Option<&'t ast::Expr>,
    order: &'t [ast::OrderByExpr],
    limit: Option<&'t ast::Expr>,
    returning: Option<&'t [ast::SelectItem]>,
}

impl Lower<'_> {
    pub(super) fn insert(
        &mut self,
        insert: &ast::Insert,
        widths: Option<&[usize]>,
    ) -> Read<(Action, Vec<Kind>)> {
        let ast::Insert {
            insert_token: _,
            optimizer_hints,
            or: None,
            ignore,
            into: _,
            table: ast::TableObject::TableName(name),
            table_alias,
            columns,
            by_name: false,
            overwrite: false,
            source,
            assignments,
            partitioned: None,
            after_columns,
            overriding: None,
            has_table_keyword: false,
            on,
            returning,
            output: None,
            replace_into: false,
            priority: None,
            insert_alias,
            settings: None,
            format_clause: None,
            multi_table_insert_type: None,
            multi_table_into_clauses,
            multi_table_when_clauses,
            multi_table_else_clause: None,
        } = insert
        else {
            return unmodelled(insert);
        };
        forbid(&[
            (!optimizer_hints.is_empty(), "/*+ … */"),
            (!assignments.is_empty(), "INSERT … SET"),
            (!after_columns.is_empty(), "PARTITION"),
            (
                !multi_table_into_clauses.is_empty() || !multi_table_when_clauses.is_empty(),
                "INSERT ALL",
            ),
            (*ignore && on.is_some(), "INSERT IGNORE … ON DUPLICATE KEY"),
        ])?;
        let table = table_named(self.schema, name)?;
        let mut places = Vec::new();
        for column in columns {
            let name = simple(column).or_else(|_| refuse(
"`{}` is not modelled in an INSERT’s list. Write the column without its table, quoted if it is a keyword.",
"模型不支持在 INSERT 的列清单里写 `{}`。请去掉表名，只写列名；列名是关键字时请加引号。", &[&column.to_string()]))?;
            let place = column_named(self.schema, table, name)?;
            if places.contains(&place) {
                return Err(defined_twice(&column.to_string()));
            }
            places.push(place);
        }
        if places.is_empty() && source.is_some() {
            let earlier = widths.and_then(|widths| widths.get(table).copied());
            places.extend(0..earlier.unwrap_or(self.schema.tables[table].shown()));
        }
        let source = match source {
            Some(query) => self.source(table, &mut places, columns.is_empty(), query)?,
            None if places.is_empty() => {
                self.only_in(Engine::Postgres, "DEFAULT VALUES")?;
                Source::Values(vec![Vec::new()])
            }
            None => return unmodelled(insert),
        };
        self.check_missing(table, &places, &source)?;

        self.enter(table, table_alias.as_ref().map(|it| self.stored(&it.alias)), false)?;
        let (returning, kinds) = self.returning(returning.as_deref())?;
        let proposed = match insert_alias {
            None => "excluded".to_owned(),
            Some(ast::InsertAliases { row_alias, col_aliases }) => {
                forbid(&[(col_aliases.as_ref().is_some_and(|it| !it.is_empty()), "AS new (…)")])?;
                self.stored(simple(row_alias)?)
            }
        };
        self.enter(table, Some(proposed), self.is_mysql())?;
        let conflict = match on {
            Some(on) => Some(self.conflict(table, on)?),
            None if *ignore => {
                self.only_in(Engine::MySql, "INSERT IGNORE")?;
                Some(Conflict { index: None, set: Vec::new(), filter: Expr::TRUE })
            }
            None => None,
        };
        if matches!(source, Source::Values(_)) {
            self.check_self_reference(table)?;
        }
        Ok((Action::Insert(Insert { table, columns: places, source, conflict, returning }), kinds))
    }

    fn source(
        &mut self,
        table: usize,
        places: &mut Vec<usize>,
        is_unnamed: bool,
        query: &ast::Query,
    ) -> Read<Source> {
        let clauses = Clauses::of(query)?;
        // PostgreSQL fills the last columns with their defaults.
        let mut may_shorten = is_unnamed && !self.is_mysql();
        let mut fit = |values: usize| {
            if std::mem::take(&mut may_shorten) {
                places.truncate(values);
            }
            if values == places.len() {
                return Ok(places.clone());
            }
            refuse(
                "INSERT needs one value for each column. It has {} for {} columns.",
                "INSERT 的值必须与列一一对应：这里有 {} 个值，却有 {} 列。",
                &[&values.to_string(), &places.len().to_string()],
            )
        };
        let ast::SetExpr::Values(ast::Values { explicit_row: _, value_keyword, rows }) =
            clauses.body
        else {
            let (mut select, kinds) = self.query(query)?;
            let places = fit(kinds.len())?;
            for ((item, kind), place) in select.items.iter_mut().zip(kinds).zip(places) {
                *item = Typing(self.schema)
                    .assigned((item.clone(), kind), self.kind_of(table, place))?;
            }
            return Ok(Source::Select(Box::new(select)));
        };
        forbid(&[(!clauses.is_bare(), "VALUES … ORDER BY / LIMIT / FOR")])?;
        if *value_keyword {
            self.only_in(Engine::MySql, "INSERT … VALUE")?;
        }
        let mut lowered = Vec::new();
        for row in rows {
            let mut values = Vec::new();
            for (expr, place) in row.content.iter().zip(fit(row.content.len())?) {
                values.push(if is_default(expr) {
                    None
                } else {
                    Some(self.column_value(expr, table, place)?)
                });
            }
            lowered.push(values);
        }
        Ok(Source::Values(lowered))
    }

    /// Lowers the value for a column.
    pub(super) fn column_value(
        &mut self,
        value: &ast::Expr,
        table: usize,
        column: usize,
    ) -> Read<Expr> {
        let (typed, name) = (self.expr(value)?, &self.schema.tables[table].columns[column].name);
        let stored = Typing(self.schema).assigned(typed, self.kind_of(table, column));
        stored.map_err(|refusal| refusal.within(format_args!("{name} = {value}")))
    }

    /// Refuses an `INSERT` that can only fail: every call would roll back, and look safe.
    fn check_missing(&self, table: usize, places: &[usize], source: &Source) -> Read<()> {
        let table = &self.schema.tables[table];
        for (place, column) in table.columns[..table.shown()].iter().enumerate() {
            let nth = places.iter().position(|given| *given == place);
            let serial = table.serial.as_ref().filter(|serial| serial.column == place);
            let is_given = nth.is_some_and(|nth| match source {
                Source::Values(rows) => rows.iter().any(|row| row[nth].is_some()),
                Source::Select(_) => true,
            });
            if is_given && serial.is_some_and(|serial| serial.forbids_values) {
                return refuse(
                    "`{}` is GENERATED ALWAYS. Leave it out.",
                    "`{}` 是 GENERATED ALWAYS 列。请不要给它赋值。",
                    &[&column.name],
                );
            } else if !is_given
                && serial.is_none()
                && column.is_required
                && !table.has_insert_trigger
                && column.default == Expr::NULL
            {
                return refuse(
                    "`{}` is NOT NULL and has no default. Give it a value.",
                    "`{}` 是 NOT NULL 且没有默认值。请给它一个值。",
                    &[&column.name],
                );
            }
        }
        Ok(())
    }

    fn conflict(&mut self, table: usize, on: &ast::OnInsert) -> Read<Conflict> {
        let (target, action) = match on {
            ast::OnInsert::DuplicateKeyUpdate(set) => {
                self.only_in(Engine::MySql, "ON DUPLICATE KEY UPDATE")?;
                return Ok(Conflict {
                    index: None,
                    set: self.assignments(table, set)?,
                    filter: Expr::TRUE,
                });
            }
            ast::OnInsert::OnConflict(ast::OnConflict { conflict_target, action }) => {
                (conflict_target, action)
            }
            _ => return unmodelled(on),
        };
        self.only_in(Engine::Postgres, "ON CONFLICT")?;
        let index = match target {
            None => None,
            Some(ast::ConflictTarget::Columns { columns, predicate }) => {
                self.arbiter(table, columns, predicate.as_ref())?
            }
            Some(ast::ConflictTarget::OnConstraint(name)) => {
                let name = self.stored(simple(name)?);
                let mut indexes = self.schema.tables[table].indexes.iter();
                indexes.position(|index| index.is_unique && index.is_plain() && index.name == name)
            }
        };
        match action {
            ast::OnConflictAction::DoNothing if index.is_some() || target.is_none() => {
                Ok(Conflict { index, set: Vec::new(), filter: Expr::TRUE })
            }
            ast::OnConflictAction::DoUpdate(ast::DoUpdate { assignments, selection })
                if index.is_some() =>
            {
                Ok(Conflict {
                    index,
                    set: self.assignments(table, assignments)?,
                    filter: self.filter(selection.as_ref())?,
                })
            }
            _ => refuse(
                "ON CONFLICT must name the columns of a primary or unique key here. For a partial index, repeat its WHERE.",
                "这里的 ON CONFLICT 必须指明某个主键或唯一键的列。如果是部分索引，请照抄它的 WHERE。",
                &[],
            ),
        }
    }

    /// Finds the unique index that `ON CONFLICT (…) WHERE …` means. One without a condition has all the others' rows.
    fn arbiter(
        &self,
        table: usize,
        names: &[ast::Ident],
        condition: Option<&ast::Expr>,
    ) -> Read<Option<usize>> {
        let mut named = Vec::new();
        for name in names {
            named.push(match name.value.strip_suffix(')').and_then(|it| it.split_once('(')) {
                Some((case, column)) => {
                    let case = if case == "lower" { Op::Lower } else { Op::Upper };
                    (column_named(self.schema, table, &exactly(column))?, Some(case))
                }
                None => (column_named(self.schema, table, name)?, None),
            });
        }
        let source = (table, Some(self.scope.relations[0].name.clone()));
        let condition = condition.map(|it| index_filter(self.schema, self.names, source, it));
        let condition = condition.transpose()?.unwrap_or(Expr::TRUE);
        let is_meant = |index: &Index| {
            let parts = index.columns.iter().map(|&it| (it, index.case_of(it).cloned()));
            let parts: Vec<_> = parts.collect();
            index.is_unique
                && index.covers(&condition)
                && parts.iter().all(|part| named.contains(part))
                && named.iter().all(|part| parts.contains(part))
        };
        let meant =
            self.schema.tables[table].indexes.iter().enumerate().filter(|it| is_meant(it.1));
        Ok(meant.min_by_key(|(_, index)| index.filter.is_some()).map(|(nth, _)| nth))
    }

    fn assignments(&mut self, table: usize, list: &[ast::Assignment]) -> Read<Assignments> {
        let mut set = Assignments::new();
        for assignment @ ast::Assignment { target, value } in list {
            let ast::AssignmentTarget::ColumnName(name) = target else {
                return unmodelled(assignment);
            };
            let is_own = |it: &ast::ObjectNamePart| {
                it.as_ident().is_some_and(|it| self.stored(it) == self.scope.relations[0].name)
            };
            let name = match &name.0[..] {
                [qualifier, ast::ObjectNamePart::Identifier(name)] if is_own(qualifier) => {
                    self.only_in(Engine::MySql, "SET table.column")?;
                    name
                }
                _ => simple(name)?,
            };
            let column = column_named(self.schema, table, name)?;
            let value = if is_default(value) {
                self.schema.tables[table].columns[column].default.clone()
            } else {
                self.column_value(value, table, column)?
            };
            // `id = id` is the usual way to make an upsert do nothing.
            if self.schema.tables[table].key().contains(&column) && value != Expr::Column(column) {
                return refuse(
                    "A change of the primary key `{}` is not modelled. Delete the row and insert a new one.",
                    "模型不支持修改主键 `{}`。请先删除这一行，再插入新行。",
                    &[&name.value],
                );
            } else if !self.is_mysql() && set.iter().any(|(earlier, _)| *earlier == column) {
                return Err(defined_twice(&name.value));
            }
            set.push((column, value));
        }
        Ok(set)
    }

    fn returning(&mut self, list: Option<&[ast::SelectItem]>) -> Read<(Vec<Expr>, Vec<Kind>)> {
        if list.is_some() && !self.assigns {
            self.only_in(Engine::Postgres, "RETURNING")?;
        }
        let items = self.items(list.unwrap_or_default())?;
        forbid(&[(items.iter().any(|(_, (expr, _))| expr.has_query()), "RETURNING (SELECT …)")])?;
        Ok(items.into_iter().map(|(_, item)| item).unzip())
    }

    /// Refuses what MySQL answers with error 1093.
    fn check_self_reference(&self, table: usize) -> Read<()> {
        if self.is_mysql() && self.tables_read.contains(&table) {
            return refuse(
                "MySQL does not let a subquery read `{}` while the statement writes it. Read the value first, with INTO.",
                "MySQL 不允许在写 `{}` 的语句里用子查询读同一张表。请先用 INTO 把值读出来。",
                &[&self.schema.tables[table].name],
            );
        }
        Ok(())
    }

    pub(super) fn update(&mut self, update: &ast::Update) -> Read<(Action, Vec<Kind>)> {
        let ast::Update {
            update_token: _,
            optimizer_hints,
            table,
            on_cluster: None,
            assignments,
            from,
            selection,
            returning,
            output: None,
            or: None,
            order_by,
            limit,
            settings: None,
        } = update
        else {
            return unmodelled(update);
        };
        forbid(&[
            (!optimizer_hints.is_empty(), "/*+ … */"),
            (from.is_some(), "UPDATE … FROM"),
            (assignments.is_empty(), "UPDATE"),
        ])?;
        let (filter, limit, returning) = (selection.as_ref(), limit.as_ref(), returning.as_deref());
        self.change(&Target { table, set: assignments, filter, order: order_by, limit, returning })
    }

    pub(super) fn delete(&mut self, delete: &ast::Delete) -> Read<(Action, Vec<Kind>)> {
        let ast::Delete {
            delete_token: _,
            optimizer_hints,
            tables,
            from: ast::FromTable::WithFromKeyword(from),
            on_cluster: None,
            using,
            selection,
            returning,
            output: None,
            order_by,
            limit,
            settings: None,
        } = delete
        else {
            return unmodelled(delete);
        };
        forbid(&[(!optimizer_hints.is_empty(), "/*+ … */"), (using.is_some(), "DELETE … USING")])?;
        let ([table], []) = (&from[..], &tables[..]) else { return unmodelled(delete) };
        let (filter, limit, returning) = (selection.as_ref(), limit.as_ref(), returning.as_deref());
        self.change(&Target { table, set: &[], filter, order: order_by, limit, returning })
    }

    fn change(&mut self, target: &Target) -> Read<(Action, Vec<Kind>)> {
        let ast::TableWithJoins { relation, joins } = target.table;
        forbid(&[(!joins.is_empty(), "UPDATE / DELETE … JOIN")])?;
        if !target.order.is_empty() || target.limit.is_some() {
            self.only_in(Engine::MySql, "UPDATE … LIMIT")?;
        }
        let table = self.relation(relation)?;
        let mut foreign_keys = self.schema.tables.iter().flat_map(|child| &child.foreign_keys);
        if target.set.is_empty() && foreign_keys.any(|foreign| foreign.parent == table) {
            return refuse(
                "A foreign key refers to `{}`. DELETE from such a table, and its cascade, is not modelled. Remove the key, and write out its cascade.",
                "有外键引用 `{}`。模型不支持从这样的表中 DELETE，也不支持级联。请去掉这个外键，把级联操作写成语句。",
                &[&self.schema.tables[table].name],
            );
        }
        let (returning, kinds) = self.returning(target.returning)?;
        let change = Change {
            table,
            set: self.assignments(table, target.set)?,
            filter: self.filter(target.filter)?,
            order: self.order(target.order, &[], target.limit.is_some())?,
            limit: target.limit.map(|limit| self.count(limit)).transpose()?,
            returning,
        };
        self.check_self_reference(table)?;
        Ok((Action::Change(change), kinds))
    }
}
