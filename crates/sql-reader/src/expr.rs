//! Expressions: names are resolved and types checked.

use faultline_kernel::text::Short;
use sqlparser::ast::{self, BinaryOperator as Binary, UnaryOperator as Unary};

use super::concatenation::regrouped;
use super::formula::OperandShape;
use super::identifier::in_other_case;
use super::kind::{Context, Kind, Typed, lacking, number_kind, open_type};
use super::lexer::unreadable;
use super::lower::{Lower, line_of, lowercase};
use super::{Read, column, refuse, typo, unmodelled};
use crate::kind::Typing;
use faultline_sql::tree::{
    Cause, Datum, Decimal, Engine, Expr, Op, ROW_COUNT, Refusal, Shape, Type,
};

fn negated(is_negated: bool, expr: Expr) -> Expr {
    if is_negated { Expr::Apply(Op::Not, vec![expr]) } else { expr }
}

/// Tells whether an expression is a comparison without parentheses. PostgreSQL lets no other follow it.
fn is_comparison(expr: &ast::Expr) -> bool {
    use Binary::{Eq, Gt, GtEq, Lt, LtEq, NotEq};
    matches!(expr, ast::Expr::BinaryOp { op: Eq | NotEq | Lt | LtEq | Gt | GtEq, .. })
}

/// Joins two conditions. `id = 1 OR id = 2` becomes an `IN`, for which an index is used.
fn either(left: Expr, right: Expr) -> Expr {
    if let (Expr::Apply(Op::Eq | Op::In, a), Expr::Apply(Op::Eq | Op::In, b)) = (&left, &right)
        && matches!(a[0], Expr::Column(_))
        && a[0] == b[0]
    {
        return Expr::Apply(Op::In, [&a[..], &b[1..]].concat());
    }
    Expr::Apply(Op::Or, vec![left, right])
}

impl Lower<'_> {
    pub(super) fn expr(&mut self, expr: &ast::Expr) -> Read<Typed> {
        self.typed(expr).map_err(|refusal| refusal.within(expr))
    }

    /// Lowers the operands of a form of the table, and applies it to them.
    pub(super) fn call(&mut self, form: &str, operands: &[&ast::Expr]) -> Read<Typed> {
        let operands = operands.iter().map(|operand| self.expr(operand)).collect::<Read<_>>()?;
        self.applied(form, operands)
    }

    /// Applies a form of the table. PostgreSQL works out constants first, and fails even where no row needs them.
    pub(super) fn applied(&self, form: &str, operands: Vec<Typed>) -> Read<Typed> {
        let (expr, kind) = Typing(self.schema).call(form, operands)?;
        self.check_constant(&expr).map(|()| (expr, kind))
    }

    fn check_constant(&self, expr: &Expr) -> Read<()> {
        let may_fail = matches!(expr, Expr::Apply(Op::Fit(_) | Op::Div | Op::Rem | Op::Cast(_), _));
        let varies = &mut |part: &Expr| match part {
            Expr::Apply(op, _) => op.is_aggregate(),
            _ => !matches!(part, Expr::Value(_)),
        };
        if may_fail && !self.is_mysql() && !self.is_client && !expr.any(varies) {
            self.schema.compute(expr, &[]).map_err(|refusal| refusal.because(Cause::Rejected))?;
        }
        Ok(())
    }

    fn typed(&mut self, expr: &ast::Expr) -> Read<Typed> {
        self.spend(1)?;
        if let Some(value) = self.stand_in(expr)? {
            return Ok((value, Kind::Any));
        } else if let Some(operand) = self.operands.iter().find(|operand| operand.name == *expr)
            && let OperandShape::Scalar(kind) = operand.shape
        {
            return Ok((Expr::Variable(operand.first), kind));
        }
        match expr {
            ast::Expr::Nested(inner) => self.expr(inner),
            ast::Expr::Value(value) => {
                self.literal(&value.value).map_err(|it| it.at(value.span.start.line as u32))
            }
            ast::Expr::Identifier(name) => self.name(None, name),
            ast::Expr::CompoundIdentifier(parts) => match &parts[..] {
                [table, name] => self.name(Some(table), name),
                [schema, table, name] if lowercase(schema) == "public" => {
                    self.name(Some(table), name)
                }
                _ => unmodelled(expr),
            },
            _ if let Some(regrouped) = regrouped(expr) => self.expr(&regrouped),
            ast::Expr::BinaryOp { left, op, right } => self.binary(left, op, right),
            ast::Expr::UnaryOp { op: Unary::Plus, expr } => {
                let value = self.expr(expr)?;
                Typing(self.schema).resolved("-#", vec![value.clone()]).map(|_| value)
            }
            ast::Expr::UnaryOp { op: Unary::Minus, expr } => self.minus(expr),
            ast::Expr::AtTimeZone { timestamp, time_zone } => self.in_zone(timestamp, time_zone),
            ast::Expr::Function(function) => self.function(function),
            ast::Expr::Subquery(query) => self.subquery(Shape::Scalar, query),
            ast::Expr::Case { case_token: _, end_token: _, operand, conditions, else_result } => {
                self.case(operand.as_deref(), conditions, else_result.as_deref())
            }
            ast::Expr::Cast {
                kind: kind @ (ast::CastKind::Cast | ast::CastKind::DoubleColon),
                expr,
                data_type,
                format: None,
            } => {
                let value = self.expr(expr)?;
                let cast = self.cast(value, data_type)?;
                // `::` marks the whole file as PostgreSQL's. Whoever asks for MySQL gets its meaning there.
                if *kind == ast::CastKind::Cast {
                    self.check_cast_spelling(data_type)?;
                }
                Ok(cast)
            }
            ast::Expr::TypedString(ast::TypedString {
                data_type,
                value,
                uses_odbc_syntax: false,
            }) => self.cast(self.literal(&value.value)?, data_type),
            _ => Ok((self.predicate(expr)?, Kind::truth(self.schema.engine))),
        }
    }

    fn predicate(&mut self, expr: &ast::Expr) -> Read<Expr> {
        Ok(match expr {
            ast::Expr::UnaryOp { op: Unary::Not, expr } => negated(true, self.condition(expr)?),
            ast::Expr::IsNull(of) | ast::Expr::IsNotNull(of) => {
                let is_null = Expr::Apply(Op::IsNull, vec![self.expr(of)?.0]);
                negated(matches!(expr, ast::Expr::IsNotNull(_)), is_null)
            }
            ast::Expr::IsTrue(of)
            | ast::Expr::IsNotTrue(of)
            | ast::Expr::IsFalse(of)
            | ast::Expr::IsNotFalse(of) => {
                let wants_false = matches!(expr, ast::Expr::IsFalse(_) | ast::Expr::IsNotFalse(_));
                let parts = vec![
                    negated(wants_false, self.condition(of)?),
                    Expr::TRUE,
                    Expr::Value(Datum::Bool(false)),
                ];
                negated(
                    matches!(expr, ast::Expr::IsNotTrue(_) | ast::Expr::IsNotFalse(_)),
                    Expr::Apply(Op::Case, parts),
                )
            }
            ast::Expr::IsDistinctFrom(left, right) | ast::Expr::IsNotDistinctFrom(left, right) => {
                self.only_in(Engine::Postgres, "IS DISTINCT FROM")?;
                negated(matches!(expr, ast::Expr::IsDistinctFrom(..)), self.sameness(left, right)?)
            }
            ast::Expr::Between { expr, negated: is_negated, low, high } => {
                if self.is_mysql() {
                    // MySQL finds one type for all three.
                    let all = [self.expr(expr)?.1, self.expr(low)?.1, self.expr(high)?.1];
                    let quoted = all.iter().filter(|kind| **kind == Kind::Quoted).count();
                    if all[0] == Kind::Quoted
                        && quoted == 2
                        && !all.iter().all(|kind| kind.is_text())
                    {
                        return Err(open_type());
                    }
                }
                let bounds = vec![
                    self.comparison("# >= #", expr, low)?,
                    self.comparison("# <= #", expr, high)?,
                ];
                negated(*is_negated, Expr::Apply(Op::And, bounds))
            }
            ast::Expr::In {
                expr,
                target: ast::InTarget::List(list),
                negated: is_negated,
                global: false,
            } => {
                let operands = [&**expr]
                    .into_iter()
                    .chain(list)
                    .map(|it| self.expr(it))
                    .collect::<Read<_>>()?;
                negated(*is_negated, self.among(operands)?)
            }
            ast::Expr::In {
                expr,
                target: ast::InTarget::Subquery(subquery),
                negated: is_negated,
                global: false,
            } => {
                let operands = vec![self.expr(expr)?, self.subquery(Shape::List, subquery)?];
                self.has_list = true;
                negated(*is_negated, self.among(operands)?)
            }
            ast::Expr::Like { negated: is_negated, any: false, expr, pattern, escape_char } => {
                negated(*is_negated, self.like(expr, pattern, escape_char.as_deref())?)
            }
            ast::Expr::Exists { subquery, negated: is_negated } => {
                negated(*is_negated, self.subquery(Shape::Exists, subquery)?.0)
            }
            _ => return unmodelled(expr),
        })
    }

    fn like(
        &mut self,
        text: &ast::Expr,
        pattern: &ast::Expr,
        escape: Option<&ast::Expr>,
    ) -> Read<Expr> {
        let (mut like, _) = self.call("# LIKE #", &[text, pattern])?;
        if let (Some(written), Expr::Apply(Op::Like(own), _)) = (escape, &mut like) {
            *own = match self.expr(written)?.0 {
                Expr::Value(Datum::Text(none)) if none.is_empty() && !self.is_mysql() => None,
                Expr::Value(Datum::Text(sign)) if sign.len() == 1 && !sign.contains(['%', '_']) => {
                    sign.chars().next()
                }
                _ => return unmodelled(format!("ESCAPE {written}")),
            };
        }
        Ok(like)
    }

    pub(super) fn condition(&mut self, expr: &ast::Expr) -> Read<Expr> {
        match self.expr(expr)? {
            (number, kind) if self.is_client && kind.is_number() => Ok(number),
            value => Typing(self.schema).condition(value).map_err(|refusal| refusal.within(expr)),
        }
    }

    /// Lowers a `WHERE` or a `HAVING` that may be missing.
    pub(super) fn filter(&mut self, expr: Option<&ast::Expr>) -> Read<Expr> {
        expr.map_or(Ok(Expr::TRUE), |expr| self.condition(expr))
    }

    /// Lowers a count or a length of time, which may be quoted.
    pub(super) fn number(&mut self, expr: &ast::Expr) -> Read<Typed> {
        let value @ (_, kind) = self.expr(expr)?;
        match Typing(self.schema).coerced(value, Kind::Decimal(0), Context::Comparison)? {
            Expr::Value(number) if kind == Kind::Quoted => self.value(number),
            number => Ok((number, kind)),
        }
    }

    /// Lowers a negation. A sign belongs to its literal, so `-2147483648` is an `INTEGER`.
    fn minus(&mut self, expr: &ast::Expr) -> Read<Typed> {
        match self.expr(expr)? {
            (Expr::Value(Datum::Number(mut number)), kind)
                if kind == number_kind(number, self.schema.engine) =>
            {
                number.units = number.units.saturating_neg();
                self.value(Datum::Number(number))
            }
            value => self.applied("-#", vec![value]),
        }
    }

    fn literal(&self, value: &ast::Value) -> Read<Typed> {
        match value {
            ast::Value::Null => self.value(Datum::Null),
            ast::Value::Boolean(truth) => self.value(Datum::Bool(*truth)),
            ast::Value::SingleQuotedString(text) => self.value(Datum::Text(text.clone())),
            ast::Value::Number(digits, false) => match Decimal::parse(digits) {
                Some(number) if digits.ends_with('.') => {
                    Ok((Expr::Value(Datum::Number(number)), Kind::Decimal(0)))
                }
                Some(number) => self.value(Datum::Number(number)),
                None => unmodelled(digits),
            },
            ast::Value::Placeholder(name) => self.variable(name),
            _ => unmodelled(value),
        }
    }

    pub(super) fn name(
        &mut self,
        qualifier: Option<&ast::Ident>,
        name: &ast::Ident,
    ) -> Read<Typed> {
        let is_bare = qualifier.is_none();
        let alias =
            self.scope.aliases.iter().find(|(alias, _)| is_bare && *alias == self.stored(name));
        if let Some((_, item)) = alias.filter(|_| self.scope.allows_aggregates).cloned() {
            return self.copied(&item);
        } else if is_bare && let Some(variable) = self.declared(name)? {
            return Ok(variable);
        } else if let Some(column) = self.column(qualifier, name)? {
            return Ok(column);
        } else if is_bare && name.quote_style == Some('"') && self.is_mysql() {
            return self.value(Datum::Text(name.value.clone()));
        } else if is_bare && self.is_client && lowercase(name) == "found" {
            let found =
                Expr::Apply(Op::Gt, vec![Expr::Variable(ROW_COUNT), Expr::Value(Datum::whole(0))]);
            return Ok((found, Kind::truth(self.schema.engine)));
        }
        let tables =
            self.scope.relations.iter().map(|relation| &self.schema.tables[relation.table]);
        let columns = tables.flat_map(|table| &table.columns[..table.shown()]);
        let (stored, columns) = (self.stored(name), columns.map(|column| &*column.name));
        let meant = typo::meant(&stored, columns.clone());
        // Whoever writes `:amount` elsewhere means a column by `amount`.
        let is_slip = meant.is_some() && self.names.marked.contains(&stored);
        if is_bare
            && !is_slip
            && let Ok(variable) = self.variable(&stored)
        {
            // As in the body of a procedure.
            self.bare_variables.push(name.span.start.column);
            return Ok(variable);
        }
        let full =
            qualifier.map_or(String::new(), |table| format!("{}.", table.value)) + &name.value;
        let variables = self.names.variables.iter().map(|(name, _)| name.as_str());
        if is_bare && let Some(refusal) = in_other_case(&stored, columns.chain(variables)) {
            return Err(refusal.at(line_of(name)));
        } else if is_bare && let Some(meant) = meant {
            return Err(Refusal::new(
                "There is no column `{}` here. Did you mean `{}`?",
                "这里没有列 `{}`。是不是想写 `{}`？",
                &[&Short(&full).to_string(), meant],
            )
            .at(line_of(name)));
        }
        if ["new", "old", "tg_argv", "tg_nargs", "tg_relid"].contains(&&*full.to_lowercase()) {
            return Err(Refusal::unmodelled(&format!("TRIGGER … {full}")).at(line_of(name)));
        }
        Err(Refusal::new(
            "There is no column `{0}` here. If it is a variable, write `:{0}`.",
            "这里没有列 `{0}`。如果它是变量，请写成 `:{0}`。",
            &[&Short(&full).to_string()],
        )
        .at(line_of(name)))
    }

    fn binary(&mut self, left: &ast::Expr, op: &Binary, right: &ast::Expr) -> Read<Typed> {
        let condition = match op {
            Binary::And => {
                Expr::Apply(Op::And, vec![self.condition(left)?, self.condition(right)?])
            }
            Binary::Or => either(self.condition(left)?, self.condition(right)?),
            Binary::Spaceship => {
                self.only_in(Engine::MySql, "<=>")?;
                self.sameness(left, right)?
            }
            Binary::Eq | Binary::NotEq | Binary::Lt | Binary::LtEq | Binary::Gt | Binary::GtEq => {
                if !self.is_mysql() && is_comparison(left) {
                    return unreadable(&format!("{left} {op} {right}"));
                }
                let sides = self.sides(left, right)?;
                self.compared(&format!("# {op} #"), self.beside_column(sides)?)?
            }
            Binary::Plus | Binary::Minus => return self.sum(op, left, right),
            // An application joins texts in its own language.
            Binary::StringConcat if self.is_client && self.is_mysql() => {
                return self.concat(&[left, right]);
            }
            Binary::Multiply | Binary::Divide | Binary::Modulo | Binary::StringConcat => {
                return self.call(&format!("# {op} #"), &[left, right]);
            }
            _ => return unmodelled(op),
        };
        Ok((condition, Kind::truth(self.schema.engine)))
    }

    fn case(
        &mut self,
        operand: Option<&ast::Expr>,
        branches: &[ast::CaseWhen],
        otherwise: Option<&ast::Expr>,
    ) -> Read<Typed> {
        let (mut tests, mut results) = (Vec::new(), Vec::new());
        for ast::CaseWhen { condition, result } in branches {
            tests.push(match operand {
                Some(operand) => {
                    // PostgreSQL reads a quoted operand as text, whatever it is compared with.
                    let operand = self.expr(operand)?;
                    let sides = vec![self.settled(operand), self.expr(condition)?];
                    let has = |test: fn(&Typed) -> bool| sides.iter().any(test);
                    let may_be_negative = |side: &Typed| match side {
                        (Expr::Value(Datum::Number(number)), _) => number.units < 0,
                        (_, kind) => *kind == Kind::BigInt,
                    };
                    // Here MySQL compares their bits, so that -1 is the largest unsigned number.
                    let mixes_signs = has(may_be_negative) && has(|side| side.1 == Kind::Unsigned);
                    if mixes_signs {
                        return Err(lacking(&[Kind::Unsigned, Kind::BigInt], None));
                    }
                    self.compared("# = #", sides)?
                }
                None => self.condition(condition)?,
            });
            results.push(self.expr(result)?);
        }
        results.extend(otherwise.map(|result| self.expr(result)).transpose()?);
        self.choice(tests, results)
    }

    /// Makes a `CASE`, which finds its type as `COALESCE` does. A result more than there are tests is that of `ELSE`.
    pub(super) fn choice(&self, tests: Vec<Expr>, results: Vec<Typed>) -> Read<Typed> {
        let (row, mut tests) =
            (Typing(self.schema).resolved("coalesce(#…)", results)?, tests.into_iter());
        let parts =
            row.operands.into_iter().flat_map(|result| tests.next().into_iter().chain([result]));
        Ok((Expr::Apply(Op::Case, parts.collect()), row.gives))
    }

    /// Makes text of a value that has no type yet, where nothing beside it can give it one.
    pub(super) fn settled(&self, (value, kind): Typed) -> Typed {
        let is_text = kind == Kind::Quoted || kind == Kind::Null && !self.is_mysql();
        (value, if is_text { Kind::Text } else { kind })
    }

    /// Refuses a cast that only the other engine can read.
    fn check_cast_spelling(&self, target: &ast::DataType) -> Read<()> {
        let written = target.to_string().to_uppercase();
        let name = written.split(['(', ' ']).next().unwrap_or_default();
        let owner = match name {
            "DECIMAL" | "DEC" | "DATE" | "JSON" | "CHAR" => return Ok(()),
            "SIGNED" | "UNSIGNED" | "DATETIME" => Engine::MySql,
            "TINYINT" | "MEDIUMINT" | "ENUM" | "LONGTEXT" | "MEDIUMTEXT" | "TINYTEXT"
            | "SERIAL" => {
                return unmodelled(format!("CAST(… AS {target})"));
            }
            _ => Engine::Postgres,
        };
        self.only_in_calls(owner, format!("CAST(… AS {target})"))
    }

    fn cast(&self, value: Typed, target: &ast::DataType) -> Read<Typed> {
        let of_type = column::value_type(target, self.schema)?;
        let kind = Typing(self.schema).kind(&of_type);
        // A cast cuts text short, and in MySQL it wraps around, where a column would raise an error.
        let is_cut = matches!(of_type, Type::Text { max_chars: Some(_) } | Type::Char { .. });
        if is_cut || kind == Kind::Unsigned {
            return unmodelled(format!("CAST(… AS {target})"));
        }
        let cast = Expr::Apply(
            Op::Cast(of_type),
            vec![Typing(self.schema).coerced(value, kind, Context::Cast)?],
        );
        self.check_constant(&cast).map(|()| (cast, kind))
    }

    fn subquery(&mut self, shape: Shape, query: &ast::Query) -> Read<Typed> {
        if self.is_client {
            return refuse(
                "IFs run in the client, and cannot query. Read the value first, with `SELECT … INTO :name`.",
                "IF 在客户端执行，不能包含查询。请先用 `SELECT … INTO :name` 把值读出来。",
                &[],
            );
        }
        let (select, kinds) = self.query(query)?;
        self.tables_read
            .extend(select.from.iter().chain(select.joins.iter().map(|join| &join.table)));
        match kinds[..] {
            [kind, ..] if kinds.len() == 1 || shape == Shape::Exists => {
                Ok(self.settled((Expr::Query(shape, Box::new(select)), kind)))
            }
            _ => refuse("This subquery must return one column.", "这个子查询只能返回一列。", &[]),
        }
    }
}
