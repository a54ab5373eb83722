//! Functions, aggregates, and the calls on advisory locks.

use faultline_kernel::text::Short;
use sqlparser::ast;

use super::kind::{Context, Kind, Typed, form_of, value_of};
use super::lower::{Lower, line_of, lowercase, simple};
use super::query::misplaced_random;
use super::{Read, forbid, refuse, unmodelled};
use crate::kind::Typing;
use faultline_sql::tree::{Action, Advisory, Cause, Datum, Decimal, Engine, Expr, Op, Refusal};

/// A call that has nothing but a name and plain arguments.
struct Plain<'f> {
    name: String,
    /// `COUNT(*)` has none.
    arguments: Vec<&'f ast::Expr>,
    has_parentheses: bool,
    is_distinct: bool,
}

fn unknown<T>(call: &str) -> Read<T> {
    Err(Refusal::new(
        "`{}` is not modelled. Leave it out, or put its result in its place, as a constant or a parameter. Or is its name misspelt?",
        "模型不支持 `{}`。请去掉它，或用常量、参数直接给出它的结果。也请检查名字是否拼错。",
        &[&Short(call).to_string()],
    )
    .because(Cause::Unmodelled))
}

/// Returns a function's name, unless it is in another schema or is one of sqlc's placeholders.
fn name_of(function: &ast::Function) -> Read<&ast::Ident> {
    simple(&function.name).or_else(|_| {
        let name = function.name.to_string();
        let refusal = if ["sqlc.arg", "sqlc.narg"].contains(&name.as_str()) {
            let argument = function.args.to_string();
            refuse(
                "`{0}({1})` is sqlc’s placeholder. Write `:{1}`, and list `{1}` among the transaction’s parameters.",
                "`{0}({1})` 是 sqlc 的占位符。请写成 `:{1}`，并把 `{1}` 列为事务的参数。",
                &[&name, &Short(argument.trim_matches(['(', ')', '\'', '"'])).to_string()],
            )
        } else {
            unknown(&name)
        };
        let first = function.name.0.iter().find_map(|part| part.as_ident());
        refusal.map_err(|refusal| refusal.at(first.map_or(0, line_of)))
    })
}

fn plain(function: &ast::Function) -> Read<Plain<'_>> {
    let ast::Function {
        name: _,
        uses_odbc_syntax,
        parameters,
        args,
        within_group,
        filter,
        null_treatment,
        over,
    } = function;
    let name = lowercase(name_of(function)?);
    forbid(&[
        (over.is_some(), "OVER"),
        (filter.is_some(), "FILTER"),
        (!within_group.is_empty(), "WITHIN GROUP"),
        (*uses_odbc_syntax || null_treatment.is_some(), &name),
        (!matches!(parameters, ast::FunctionArguments::None), &name),
    ])?;
    let has_parentheses = !matches!(args, ast::FunctionArguments::None);
    let mut call = Plain { name, arguments: Vec::new(), has_parentheses, is_distinct: false };
    match args {
        ast::FunctionArguments::None => {}
        ast::FunctionArguments::List(ast::FunctionArgumentList {
            duplicate_treatment,
            args,
            clauses,
        }) if clauses.is_empty() => {
            call.is_distinct =
                matches!(duplicate_treatment, Some(ast::DuplicateTreatment::Distinct));
            for argument in args {
                match argument {
                    ast::FunctionArg::Unnamed(ast::FunctionArgExpr::Expr(expr)) => {
                        call.arguments.push(expr)
                    }
                    ast::FunctionArg::Unnamed(ast::FunctionArgExpr::Wildcard)
                        if call.name == "count" && args.len() == 1 => {}
                    _ => return unmodelled(function),
                }
            }
        }
        _ => return unmodelled(function),
    }
    forbid(&[(call.is_distinct && call.name != "count", "DISTINCT")])?;
    Ok(call)
}

fn advisory_call(name: &str) -> Option<(Engine, Advisory)> {
    let lock = |waits, ends_with_transaction| Advisory::Lock { waits, ends_with_transaction };
    Some(match name {
        "pg_advisory_lock" => (Engine::Postgres, lock(true, false)),
        "pg_advisory_xact_lock" => (Engine::Postgres, lock(true, true)),
        "pg_try_advisory_lock" => (Engine::Postgres, lock(false, false)),
        "pg_try_advisory_xact_lock" => (Engine::Postgres, lock(false, true)),
        "pg_advisory_unlock" => (Engine::Postgres, Advisory::Unlock),
        "get_lock" => (Engine::MySql, lock(true, false)),
        "release_lock" => (Engine::MySql, Advisory::Unlock),
        _ => return None,
    })
}

impl Lower<'_> {
    pub(super) fn function(&mut self, function: &ast::Function) -> Read<Typed> {
        let name = name_of(function)?;
        // `sqlparser` takes the column `user` for a function.
        if matches!(function.args, ast::FunctionArguments::None)
            && lowercase(name) == "user"
            && self.is_mysql()
        {
            return self.name(None, name);
        }
        plain(function)
            .and_then(|call| self.plain_call(&call))
            .map_err(|refusal| refusal.at(line_of(name)))
    }

    fn plain_call(&mut self, call: &Plain) -> Read<Typed> {
        let name = call.name.as_str();
        if let Some(result) = self.time_call(name, &call.arguments)? {
            return Ok(result);
        }
        match (name, &call.arguments[..]) {
            ("count" | "sum" | "avg" | "min" | "max", [_]) | ("count", []) => self.aggregate(call),
            ("greatest" | "least", [_]) if self.is_mysql() => unmodelled(format!("{name}(…)")),
            ("nullif", [value, other]) => self.null_if(value, other),
            ("if", [test, yes, no]) => {
                self.only_in(Engine::MySql, "IF()")?;
                let (test, results) = (self.condition(test)?, vec![self.expr(yes)?, self.expr(no)?]);
                self.choice(vec![test], results)
            }
            ("round", [number]) => self.round("round(#)", number, 0),
            ("round", [number, places]) => {
                let places = self.count(places)?;
                forbid(&[(places > 30, "ROUND(…, 31)")])?;
                self.round("round(#, 2)", number, places as u8)
            }
            ("concat", all @ [_, ..]) => self.concat(all),
            ("gen_random_uuid" | "uuid_generate_v4" | "uuid" | "last_insert_id", []) if self.is_client => refuse(
                "Only the server knows {0}(). Write `SELECT {0}() INTO :name`.",
                "只有服务器知道 {0}() 的值。请写成 `SELECT {0}() INTO :name`。",
                &[name],
            ),
            (_, all) if let Some(form) = form_of(name, call.has_parentheses.then_some(all.len())) => {
                self.listed(form, all)
            }
            ("random" | "rand", _) => Err(misplaced_random()),
            ("values", [ast::Expr::Identifier(column)])
                if self.scope.relations.iter().any(|it| it.is_hidden) =>
            {
                let proposed = self.scope.relations.last().map(|it| super::identifier::exactly(&it.name));
                self.name(proposed.as_ref(), column)
            }
            _ if advisory_call(name).is_some() => refuse(
                "{0}() is modelled only alone in its statement: `SELECT {0}(…) INTO :name`.",
                "模型只支持单独调用 {0}()：`SELECT {0}(…) INTO :name`。",
                &[name],
            ),
            ("date_format" | "to_char", [time, _])
                if self.expr(time).is_ok_and(|(_, kind)| kind.is_time()) =>
            {
                refuse(
                    "`{}(…, …)` is not modelled. Use the time itself: `DATE(…)` gives its day, and a range such as `at >= '2024-01-01' AND at < '2024-02-01'` tests any other period.",
                    "模型不支持 `{}(…, …)`。请直接使用时间：按天比较用 `DATE(…)`，其他时段用范围，例如 `at >= '2024-01-01' AND at < '2024-02-01'`。",
                    &[&name.to_uppercase()],
                )
            }
            (_, all)
                if all.iter().any(|argument| {
                    self.expr(argument).is_ok_and(|(value, _)| value.has_column())
                }) =>
            {
                Err(Refusal::new(
                    "`{}(…)` of a column is not modelled. Use the column as it is, or keep the result in a column of its own.",
                    "模型不支持对列使用 `{}(…)`。请直接使用该列，或把结果单独存成一列。",
                    &[&Short(&name.to_uppercase()).to_string()],
                )
                .because(Cause::Unmodelled))
            }
            _ => unknown(&format!(
                "{}({})",
                name.to_uppercase(),
                vec!["…"; call.arguments.len()].join(", ")
            )),
        }
    }

    /// Lowers a call that is a form of the table as it stands.
    pub(super) fn listed(&mut self, form: &str, operands: &[&ast::Expr]) -> Read<Typed> {
        if let Some(value) = value_of(form).filter(|_| self.names.is_setup) {
            return self.value(value);
        }
        let (expr, kind) = self.call(form, operands)?;
        if let Expr::Apply(Op::Greatest | Op::Least, times) = &expr
            && kind.is_time()
        {
            self.note_compared_times(times, true);
        }
        Ok((expr, kind))
    }

    /// Lowers `NULLIF`. Its result is the first operand, in PostgreSQL as the comparison has converted it.
    fn null_if(&mut self, value: &ast::Expr, other: &ast::Expr) -> Read<Typed> {
        let written = format!("NULLIF({value}, {other})");
        let (value, other) = (self.expr(value)?, self.expr(other)?);
        // In a WHERE, MySQL 8.4 can take this for NULL in every row.
        if self.is_mysql() && !value.0.has_column() && other.0.has_column() {
            return unmodelled(written);
        }
        let sides = vec![self.copied(&value)?, other];
        let compared = Typing(self.schema).resolved("# = #", sides.clone())?.takes;
        let is_converted = value.1.is_open() || !compared.is_integer() && !compared.is_time();
        let result = match is_converted && !self.is_mysql() {
            true => (Typing(self.schema).coerced(value, compared, Context::Comparison)?, compared),
            false => value,
        };
        self.choice(vec![self.compared("# = #", sides)?], vec![(Expr::NULL, Kind::Null), result])
    }

    fn round(&mut self, form: &str, number: &ast::Expr, places: u8) -> Read<Typed> {
        match self.call(form, &[number])? {
            (Expr::Apply(Op::Round(_), number), Kind::Decimal(shown)) => {
                let places = if self.is_mysql() { places.min(shown) } else { places };
                Ok((Expr::Apply(Op::Round(places), number), Kind::Decimal(places.min(shown))))
            }
            whole => Ok(whole),
        }
    }

    pub(super) fn concat(&mut self, all: &[&ast::Expr]) -> Read<Typed> {
        let mut parts = Vec::new();
        for part in all {
            let part @ (_, kind) = self.expr(part)?;
            let text = Typing(self.schema).written(self.applied("concat(#)", vec![part])?.0, kind);
            // PostgreSQL's CONCAT passes over NULL.
            let or_empty = vec![text.clone(), Expr::Value(Datum::Text(String::new()))];
            parts.push(if self.is_mysql() { text } else { Expr::Apply(Op::Coalesce, or_empty) });
        }
        Ok((Expr::Apply(Op::Concat, parts), Kind::Text))
    }

    /// Reads a number that must be known when the file is read, such as that of `LIMIT`.
    pub(super) fn count(&mut self, expr: &ast::Expr) -> Read<usize> {
        match self.expr(expr)?.0 {
            Expr::Value(Datum::Number(Decimal { units: units @ 0..=1_000_000_000, scale: 0 })) => {
                Ok(units as usize)
            }
            _ => refuse(
                "`{}` must be a fixed whole number, and not negative.",
                "`{}` 必须是固定的非负整数。",
                &[&expr.to_string()],
            ),
        }
    }

    fn aggregate(&mut self, call: &Plain) -> Read<Typed> {
        if !std::mem::take(&mut self.scope.allows_aggregates) {
            return refuse(
                "{}() belongs in a select list or in HAVING. Use a subquery here.",
                "{}() 只能出现在查询列或 HAVING 中。这里请改用子查询。",
                &[&call.name.to_uppercase()],
            );
        }
        let (of, kind) = match call.arguments[..] {
            [of] => self.expr(of)?,
            _ => (Expr::TRUE, Kind::Any),
        };
        self.scope.allows_aggregates = true;
        let is_outer = !of.has_column() && of.any(&mut |part| matches!(part, Expr::Outer(_)));
        forbid(&[(
            of.has_query() || is_outer,
            &format!("{}((SELECT …))", call.name.to_uppercase()),
        )])?;
        match call.name.as_str() {
            "count" if call.is_distinct => self.applied("count(DISTINCT #)", vec![(of, kind)]),
            "count" => Ok((Expr::Apply(Op::Count, vec![of]), Kind::BigInt)),
            name => self.applied(&format!("{name}(#)"), vec![(of, kind)]),
        }
    }

    /// Lowers the one item of a `SELECT` without clauses, if it calls an advisory lock.
    pub(super) fn advisory(
        &mut self,
        function: &ast::Function,
    ) -> Read<Option<(Action, Vec<Kind>)>> {
        let Plain { name, mut arguments, .. } = plain(function)?;
        let Some((owner, mut call)) = advisory_call(&name) else { return Ok(None) };
        self.only_in(owner, &format!("{name}()"))?;
        if let (Engine::MySql, Advisory::Lock { waits, .. }) = (owner, &mut call) {
            let Some(timeout) = arguments.pop() else { return unmodelled(function) };
            let (Expr::Value(seconds @ Datum::Number(_)), _) = self.number(timeout)? else {
                return unmodelled(function);
            };
            *waits = seconds.truth() == Some(true);
        }
        if arguments.is_empty() || arguments.len() > if self.is_mysql() { 1 } else { 2 } {
            return unmodelled(function);
        }
        let parts = arguments.into_iter().map(|part| self.lock_name(part)).collect::<Read<_>>()?;
        Ok(Some((Action::Advisory(call, parts), vec![Kind::truth(owner)])))
    }

    /// Lowers a part of a lock's name. `hashtext` is taken to be free of collisions.
    fn lock_name(&mut self, expr: &ast::Expr) -> Read<Expr> {
        let text = match expr {
            _ if self.is_mysql() => expr,
            ast::Expr::Function(function) => match plain(function)? {
                Plain { name, arguments, .. } if name == "hashtext" && arguments.len() == 1 => {
                    arguments[0]
                }
                _ => return Ok(self.number(expr)?.0),
            },
            _ => return Ok(self.number(expr)?.0),
        };
        let text = self.expr(text)?;
        Ok(Expr::Apply(Op::Concat, vec![Typing(self.schema).assigned(text, Kind::Text)?]))
    }
}
