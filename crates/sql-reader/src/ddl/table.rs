//! `CREATE TABLE`: columns, constraints and options.

use sqlparser::ast::helpers::stmt_create_table::CreateTableBuilder;
use sqlparser::ast::{self, ColumnOption, TableConstraint};

use super::super::clauses::sort_key;
use super::super::column::{is_serial, value_type};
use super::super::identifier::stored_name;
use super::super::lower::{
    Lower, Names, column_named, defined_twice, line_of, simple, table_named,
};
use super::super::{Read, collation, forbid, unmodelled};
use super::{Definitions, Reference};
use faultline_sql::tree::{
    Cause, Collation, Column, Datum, Engine, Expr, Index, Place, Refusal, Serial, Table, Type,
};

const MAX_TABLES: usize = 32;
const MAX_COLUMNS: usize = 200;

fn collate(name: &impl ToString) -> Read<Collation> {
    let name = name.to_string();
    collation::named(&name).map_or_else(|| unmodelled(format!("COLLATE {name}")), Ok)
}

fn character_set(name: &impl ToString) -> Read<Collation> {
    let name = name.to_string().to_lowercase();
    forbid(&[(name.contains("binary"), "CHARACTER SET binary")])?;
    Ok(collation::of_character_set(&name))
}

impl Definitions {
    pub(super) fn create_table(&mut self, mut create: ast::CreateTable) -> Read<()> {
        let (columns, constraints) =
            (std::mem::take(&mut create.columns), std::mem::take(&mut create.constraints));
        if columns.is_empty() {
            return unmodelled(create);
        }
        let name = stored_name(simple(&create.name)?, self.schema.engine);
        if table_named(&self.schema, &create.name).is_ok() {
            return Err(defined_twice(&name));
        }
        let (collation, start) = self.table_options(create)?;
        self.table_collations.push(collation);
        let table = self.open_table(name);
        self.add_columns(table, &columns, collation)?;
        if let Some((serial, start)) = self.schema.tables[table].serial.as_mut().zip(start) {
            serial.start = start;
        }
        constraints.iter().try_for_each(|constraint| self.constrain(table, constraint))
    }

    /// Reads a table's collation, and its first `AUTO_INCREMENT` number.
    pub(super) fn table_options(
        &self,
        mut create: ast::CreateTable,
    ) -> Read<(Collation, Option<i128>)> {
        let options = std::mem::take(&mut create.table_options);
        (create.if_not_exists, create.comment, create.columns) = (false, None, Vec::new());
        if create != CreateTableBuilder::new(create.name.clone()).build() {
            return unmodelled(create);
        }
        let (mut collation, mut start) = (None, None);
        let options = match options {
            ast::CreateTableOptions::None => Vec::new(),
            ast::CreateTableOptions::Plain(options) => options,
            other => return unmodelled(other),
        };
        for option in options {
            match &option {
                ast::SqlOption::Comment(_) => {}
                ast::SqlOption::NamedParenthesizedList(_)
                    if option.to_string().eq_ignore_ascii_case("ENGINE = InnoDB") => {}
                ast::SqlOption::KeyValue { key, value } => {
                    match key.to_string().trim_start_matches("DEFAULT ") {
                        "CHARSET" | "CHARACTER SET" => {
                            collation = collation.or(Some(character_set(value)?))
                        }
                        "COLLATE" => collation = Some(collate(value)?),
                        "AUTO_INCREMENT" => {
                            let Ok(first) = value.to_string().parse::<u64>() else {
                                return unmodelled(option);
                            };
                            start = Some(first.max(1).into());
                        }
                        "ROW_FORMAT" => {}
                        _ => return unmodelled(option),
                    }
                }
                _ => return unmodelled(option),
            }
        }
        Ok((collation.unwrap_or(self.database_collation), start))
    }

    /// Adds a table without columns, and returns its place.
    pub(super) fn open_table(&mut self, name: String) -> usize {
        let key = if self.schema.engine == Engine::MySql {
            format!("{name}.PRIMARY")
        } else {
            format!("{name}_pkey")
        };
        let indexes = vec![Index { name: key, is_unique: true, ..Index::default() }];
        self.schema.tables.push(Table { name, indexes, ..Table::default() });
        self.schema.tables.len() - 1
    }

    /// Adds columns, and then their options, whose checks may name later columns.
    pub(super) fn add_columns(
        &mut self,
        table: usize,
        columns: &[ast::ColumnDef],
        inherited: Collation,
    ) -> Read<()> {
        let first = self.schema.tables[table].columns.len();
        if table >= MAX_TABLES || first + columns.len() > MAX_COLUMNS {
            let refusal = Refusal::new(
                "The model has at most {} tables of {} columns. Keep those of the race.",
                "模型最多支持 {} 张表，每张表 {} 列。请只保留与竞态有关的部分。",
                &[&MAX_TABLES.to_string(), &MAX_COLUMNS.to_string()],
            );
            return Err(refusal.because(Cause::SchemaTooLarge));
        }
        for ast::ColumnDef { name, data_type, options: _ } in columns {
            let line = line_of(name);
            if column_named(&self.schema, table, name).is_ok() {
                return Err(defined_twice(&name.value).at(line));
            }
            let of_type =
                value_type(data_type, &self.schema).map_err(|refusal| refusal.at(line))?;
            if let Type::Enum(labels) = &of_type
                && self.schema.enums.iter().all(|(_, known)| known != labels)
            {
                self.schema.enums.push((String::new(), labels.clone()));
            }
            let column = Column {
                name: stored_name(name, self.schema.engine),
                of_type,
                is_required: false,
                default: Expr::NULL,
                is_stamped: false,
                is_unread: false,
            };
            self.schema.tables[table].columns.push(column);
        }
        for (place, ast::ColumnDef { name, data_type, options }) in (first..).zip(columns) {
            let at_line = |result: Read<()>| result.map_err(|refusal| refusal.at(line_of(name)));
            if is_serial(data_type) {
                at_line(self.number(table, place, false, false))?;
            }
            let mut collation = inherited;
            for ast::ColumnOptionDef { name, option } in options {
                at_line(match option {
                    ColumnOption::Collation(name) => {
                        self.column_collation((table, place), name).map(|own| collation = own)
                    }
                    ColumnOption::CharacterSet(name) => {
                        character_set(name).map(|own| collation = own)
                    }
                    _ => self.apply(table, place, name.as_ref(), option),
                })?;
            }
            if matches!(
                self.schema.tables[table].columns[place].of_type,
                Type::Text { .. } | Type::Char { .. } | Type::Uuid | Type::Enum(_)
            ) {
                self.collations.push((collation, line_of(name)));
            }
        }
        Ok(())
    }

    fn column_collation(&self, column: Place, name: &ast::ObjectName) -> Read<Collation> {
        match collate(name) {
            Ok(collation) if !self.has_own_collations => Ok(collation),
            _ => Err(Refusal::new(
                "`COLLATE {}` is not modelled, so the model cannot tell how the values of `{}` compare. Remove it, and give the values that it takes for equal the same spelling.",
                "模型不支持 `COLLATE {}`，无法判断 `{}` 的值如何比较。请删掉它，并把它视为相等的值写成一样的。",
                &[&name.to_string(), &self.schema.name_of(column)],
            )),
        }
    }

    fn apply(
        &mut self,
        table: usize,
        place: usize,
        name: Option<&ast::Ident>,
        option: &ColumnOption,
    ) -> Read<()> {
        let value =
            |expr| Lower::new(&self.schema, &Names::of_setup()).column_value(expr, table, place);
        match option {
            ColumnOption::Null | ColumnOption::Comment(_) => {}
            ColumnOption::NotNull => self.schema.tables[table].columns[place].is_required = true,
            ColumnOption::Default(expr) => {
                let default = value(expr)?;
                self.schema.tables[table].columns[place].default = default;
            }
            ColumnOption::OnUpdate(expr) => {
                forbid(&[(value(expr)? != Expr::Value(Datum::Now), "ON UPDATE")])?;
                self.schema.tables[table].columns[place].is_stamped = true;
            }
            ColumnOption::PrimaryKey(key) => self.primary_key(table, name, key, Some(place))?,
            ColumnOption::Unique(key) => self.unique(table, name, key, Some(place))?,
            ColumnOption::Check(check) => self.check(table, name, check)?,
            ColumnOption::ForeignKey(constraint) => {
                self.references.push(Reference {
                    table,
                    column: place,
                    constraint: constraint.clone(),
                    is_inline: true,
                });
            }
            ColumnOption::DialectSpecific(_) if option.to_string() == "AUTO_INCREMENT" => {
                self.number(table, place, true, false)?
            }
            ColumnOption::Generated {
                generated_as,
                sequence_options,
                generation_expr: None,
                generation_expr_mode: None,
                generated_keyword: _,
            } if sequence_options.as_ref().is_none_or(Vec::is_empty) => {
                self.number(table, place, false, matches!(generated_as, ast::GeneratedAs::Always))?;
            }
            _ => return unmodelled(option),
        }
        Ok(())
    }

    /// Makes a column serial. In MySQL every spelling means `AUTO_INCREMENT`.
    fn number(&mut self, table: usize, column: usize, follows: bool, is_always: bool) -> Read<()> {
        let (is_mysql, table) =
            (self.schema.engine == Engine::MySql, &mut self.schema.tables[table]);
        let is_integer = matches!(table.columns[column].of_type, Type::Integer { .. });
        forbid(&[
            (table.serial.is_some(), "SERIAL, SERIAL"),
            (!is_integer, "TEXT AUTO_INCREMENT"),
        ])?;
        table.columns[column].is_required = true;
        table.serial = Some(Serial {
            column,
            start: 1,
            follows: follows || is_mysql,
            forbids_values: is_always && !is_mysql,
        });
        Ok(())
    }

    pub(super) fn constrain(&mut self, table: usize, constraint: &TableConstraint) -> Read<()> {
        match constraint {
            TableConstraint::PrimaryKey(key) => self.primary_key(table, None, key, None)?,
            TableConstraint::Unique(key) => self.unique(table, None, key, None)?,
            TableConstraint::Check(check) => self.check(table, None, check)?,
            TableConstraint::Index(ast::IndexConstraint {
                display_as_key: _,
                name,
                index_type,
                columns,
                index_options,
            }) => {
                let columns =
                    self.index_columns(table, columns, index_type.as_ref(), index_options)?;
                self.add_index(table, name.as_ref(), columns, false);
            }
            TableConstraint::ForeignKey(foreign) if foreign.columns.len() == 1 => {
                let column = column_named(&self.schema, table, &foreign.columns[0])?;
                self.references.push(Reference {
                    table,
                    column,
                    constraint: foreign.clone(),
                    is_inline: false,
                });
            }
            _ => return unmodelled(constraint),
        }
        Ok(())
    }

    fn primary_key(
        &mut self,
        table: usize,
        label: Option<&ast::Ident>,
        key: &ast::PrimaryKeyConstraint,
        beside: Option<usize>,
    ) -> Read<()> {
        let ast::PrimaryKeyConstraint {
            name,
            index_name: _,
            index_type,
            columns,
            include,
            index_options,
            characteristics,
        } = key;
        forbid(&[(!include.is_empty(), "INCLUDE"), (characteristics.is_some(), "DEFERRABLE")])?;
        let mut columns = self.index_columns(table, columns, index_type.as_ref(), index_options)?;
        columns.extend(beside);
        let table = &mut self.schema.tables[table];
        if !table.key().is_empty() {
            return Err(defined_twice("PRIMARY KEY"));
        }
        columns.iter().for_each(|&column| table.columns[column].is_required = true);
        table.indexes[0].columns = columns;
        if let Some(name) = label.or(name.as_ref()) {
            table.indexes[0].name = stored_name(name, self.schema.engine);
        }
        Ok(())
    }

    fn unique(
        &mut self,
        table: usize,
        label: Option<&ast::Ident>,
        key: &ast::UniqueConstraint,
        beside: Option<usize>,
    ) -> Read<()> {
        let ast::UniqueConstraint {
            name,
            index_name,
            index_type_display: _,
            index_type,
            columns,
            include,
            index_options,
            characteristics,
            nulls_distinct,
        } = key;
        forbid(&[
            (!include.is_empty(), "INCLUDE"),
            (characteristics.is_some(), "DEFERRABLE"),
            (matches!(nulls_distinct, ast::NullsDistinctOption::NotDistinct), "NULLS NOT DISTINCT"),
        ])?;
        let mut columns = self.index_columns(table, columns, index_type.as_ref(), index_options)?;
        columns.extend(beside);
        self.add_index(table, label.or(name.as_ref()).or(index_name.as_ref()), columns, true);
        Ok(())
    }

    fn check(
        &mut self,
        table: usize,
        label: Option<&ast::Ident>,
        check: &ast::CheckConstraint,
    ) -> Read<()> {
        let ast::CheckConstraint { name, expr, no_inherit: _, enforced } = check;
        let names = Names::of_setup();
        let mut lower = Lower::new(&self.schema, &names);
        lower.enter(table, None, false)?;
        let condition = lower.condition(expr)?;
        forbid(&[
            (*enforced == Some(false), "NOT ENFORCED"),
            (condition.has_query(), "CHECK (SELECT …)"),
        ])?;
        let table = &mut self.schema.tables[table];
        let name = label.or(name.as_ref()).map_or_else(
            || format!("{}_check", table.name),
            |name| stored_name(name, self.schema.engine),
        );
        table.checks.push((name, condition));
        Ok(())
    }

    /// Resolves the columns of a plain B-tree.
    pub(super) fn index_columns(
        &self,
        table: usize,
        columns: &[ast::IndexColumn],
        method: Option<&ast::IndexType>,
        options: &[ast::IndexOption],
    ) -> Read<Vec<usize>> {
        let methods = options.iter().filter_map(|option| match option {
            ast::IndexOption::Using(method) => Some(method),
            ast::IndexOption::Comment(_) => None,
        });
        if let Some(method) =
            methods.chain(method).find(|method| !matches!(method, ast::IndexType::BTree))
        {
            return unmodelled(format!("USING {method}"));
        }
        let mut places = Vec::new();
        for part @ ast::IndexColumn { column, operator_class } in columns {
            match sort_key(column)? {
                // The direction decides which gaps InnoDB locks.
                (ast::Expr::Identifier(name), descends)
                    if operator_class.is_none()
                        && !(descends && self.schema.engine == Engine::MySql) =>
                {
                    places.push(column_named(&self.schema, table, name)?);
                }
                _ => return unmodelled(format!("INDEX ({part})")),
            }
        }
        Ok(places)
    }

    pub(super) fn add_index(
        &mut self,
        table: usize,
        name: Option<&ast::Ident>,
        columns: Vec<usize>,
        is_unique: bool,
    ) -> &mut Index {
        let table = &mut self.schema.tables[table];
        let parts: Vec<&str> =
            columns.iter().map(|&column| table.columns[column].name.as_str()).collect();
        let made_up = || {
            format!("{}_{}_{}", table.name, parts.join("_"), if is_unique { "key" } else { "idx" })
        };
        let name = name.map_or_else(made_up, |name| stored_name(name, self.schema.engine));
        table.indexes.push_mut(Index { name, columns, is_unique, ..Index::default() })
    }
}
