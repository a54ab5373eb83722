//! Checks a value that the model passes over. A slip in it fails the real statement, or swallows a clause.
//!
//! The value must be one whole expression that calls known functions. The caller looks up the names in it.
//! The types of operands are not checked, only those of constants: see [`TypeFamily`].

mod functions;
mod operators;
mod types;

use faultline_kernel::text::Short;
use sqlparser::ast;

use super::identifier::stored_name;
use super::lexer::{Lexeme, unreadable};
use super::lower::{line_of, lowercase};
use super::{Read, only_in, refuse, tokens, unmodelled};
use faultline_sql::tree::Engine;

pub(super) use functions::is_built_in;
pub(super) use operators::with_plain_operators;
pub(super) use types::{SetupNames, TypeFamily};

/// The server's values that are written like a name.
const NILADIC: [&str; 5] =
    ["current_role", "current_schema", "utc_date", "utc_time", "utc_timestamp"];

pub(super) fn parsed(value: &[Lexeme], engine: Engine) -> Read<ast::Expr> {
    tokens::any_expression(&with_plain_operators(value, engine), engine)
}

/// Parses a value, and lists the columns and variables in it from left to right.
pub(super) fn operands(value: &[Lexeme], engine: Engine, own: &SetupNames) -> Read<Vec<ast::Expr>> {
    let line = value.iter().find(|lexeme| !lexeme.is("")).map_or(0, |first| first.line);
    let mut walk = OperandWalk { engine, own, operands: Vec::new() };
    parsed(value, engine).and_then(|expr| walk.expr(&expr)).map_err(|refusal| refusal.at(line))?;
    Ok(walk.operands)
}

/// Returns the parts of an operand that is a name, such as `new.balance`.
pub(super) fn name_parts(operand: &ast::Expr) -> &[ast::Ident] {
    match operand {
        ast::Expr::Identifier(name) => std::slice::from_ref(name),
        ast::Expr::CompoundIdentifier(parts) => parts,
        _ => &[],
    }
}

struct OperandWalk<'w> {
    engine: Engine,
    own: &'w SetupNames,
    operands: Vec<ast::Expr>,
}

impl OperandWalk<'_> {
    fn expr(&mut self, expr: &ast::Expr) -> Read<()> {
        check_typed_literal(expr, self.engine)?;
        match expr {
            ast::Expr::Identifier(name)
                if NILADIC.contains(&lowercase(name).as_str())
                    || self.engine == Engine::MySql && name.quote_style == Some('"') => {}
            ast::Expr::Identifier(_) | ast::Expr::CompoundIdentifier(_) => {
                self.operands.push(expr.clone())
            }
            ast::Expr::Value(value) => match &value.value {
                ast::Value::Placeholder(_) => self.operands.push(expr.clone()),
                ast::Value::Number(digits, _) if !is_number(digits) => return unreadable(digits),
                _ => {}
            },
            // MySQL's `VALUES(column)`.
            ast::Expr::Function(call) if call.name.to_string().eq_ignore_ascii_case("values") => {
                self.operands.push(expr.clone())
            }
            ast::Expr::Function(call) => self.call(call)?,
            _ => parts(expr, self.engine)?.into_iter().try_for_each(|part| self.expr(part))?,
        }
        Ok(())
    }

    fn call(&mut self, call: &ast::Function) -> Read<()> {
        let is_plain = call.over.is_none()
            && call.filter.is_none()
            && call.parameters == ast::FunctionArguments::None;
        let count = match &call.args {
            // A keyword, such as `CURRENT_USER`.
            ast::FunctionArguments::None => return Ok(()),
            ast::FunctionArguments::List(list) if is_plain && list.clauses.is_empty() => {
                list.args.len()
            }
            _ => return unmodelled(call),
        };
        let Some(name) = call.name.0.last().and_then(|part| part.as_ident()) else {
            return unmodelled(call);
        };
        if !self.own.has(&stored_name(name, self.engine)) {
            functions::check_call(&lowercase(name), count, self.engine)
                .map_err(|refusal| refusal.at(line_of(name)))?;
        }
        arguments(call)?.iter().try_for_each(|argument| self.expr(argument))
    }
}

/// Lists the arguments of a call. `row.*` becomes `row`.
pub(super) fn arguments(call: &ast::Function) -> Read<Vec<ast::Expr>> {
    let ast::FunctionArguments::List(list) = &call.args else { return Ok(Vec::new()) };
    let mut all = Vec::new();
    for argument in &list.args {
        let (ast::FunctionArg::Unnamed(value)
        | ast::FunctionArg::Named { arg: value, .. }
        | ast::FunctionArg::ExprNamed { arg: value, .. }) = argument;
        match value {
            ast::FunctionArgExpr::Expr(value) => all.push(value.clone()),
            ast::FunctionArgExpr::QualifiedWildcard(row) => {
                let name = row.0.last().and_then(|part| part.as_ident());
                all.extend(name.cloned().map(ast::Expr::Identifier));
            }
            _ => return unmodelled(call),
        }
    }
    Ok(all)
}

/// Refuses a constant that is not of the type that it names.
pub(super) fn check_typed_literal(expr: &ast::Expr, engine: Engine) -> Read<()> {
    if let Some((family, text)) = typed_literal(expr)
        && engine == Engine::Postgres
        && !family.takes_text(text, engine)
    {
        return refuse(
            "`{}` is no value of its type. Check its spelling, or write it in that type’s usual form.",
            "`{}` 不是该类型的合法值。请检查拼写，或者改用该类型的标准写法。",
            &[&Short(&expr.to_string()).to_string()],
        );
    }
    Ok(())
}

/// Reads a quoted constant that names its type: `INTERVAL '1 day'`, `DATE '…'` or a cast. MySQL makes NULL of a bad cast.
fn typed_literal(whole: &ast::Expr) -> Option<(TypeFamily, &str)> {
    let (of_type, constant) = match whole {
        ast::Expr::TypedString(typed) => (typed.data_type.to_string(), &typed.value),
        ast::Expr::Cast { expr, data_type, .. } if let ast::Expr::Value(constant) = &**expr => {
            (data_type.to_string(), constant)
        }
        ast::Expr::Interval(interval) if let ast::Expr::Value(constant) = &*interval.value => {
            ("interval".into(), constant)
        }
        _ => return None,
    };
    let ast::Value::SingleQuotedString(text) = &constant.value else { return None };
    if of_type.ends_with(']') || of_type.contains("ARRAY") {
        return Some((TypeFamily::Array, text));
    }
    Some((TypeFamily::named(of_type.to_lowercase().split([' ', '(']).next()?)?, text))
}

/// Tells whether a lexeme is a number. That of `1e-5` ends before the sign.
fn is_number(digits: &str) -> bool {
    let hex = digits.strip_prefix("0x").or(digits.strip_prefix("0b"));
    hex.is_some_and(|hex| hex.bytes().all(|digit| digit.is_ascii_hexdigit()))
        || digits.trim_end_matches(['e', 'E']).parse::<f64>().is_ok()
}

/// Lists the expressions directly inside another. `sqlparser` reads many dialects, so any other form is refused.
pub(super) fn parts(whole: &ast::Expr, engine: Engine) -> Read<Vec<&ast::Expr>> {
    use ast::Expr as Sql;
    Ok(match whole {
        Sql::TypedString(_) => Vec::new(),
        Sql::Extract { field: ast::DateTimeField::Custom(field), .. }
            if field.quote_style.is_none() =>
        {
            return unreadable(&field.value);
        }
        Sql::Nested(expr)
        | Sql::IsNull(expr)
        | Sql::IsNotNull(expr)
        | Sql::IsTrue(expr)
        | Sql::IsNotTrue(expr)
        | Sql::IsFalse(expr)
        | Sql::IsNotFalse(expr)
        | Sql::UnaryOp { expr, .. }
        | Sql::Cast { expr, .. }
        | Sql::Convert { expr, .. }
        | Sql::Collate { expr, .. }
        | Sql::Extract { expr, .. }
        | Sql::Ceil { expr, .. }
        | Sql::Floor { expr, .. }
        | Sql::Interval(ast::Interval { value: expr, .. }) => vec![expr],
        Sql::BinaryOp { left, right, .. }
        | Sql::AnyOp { left, right, .. }
        | Sql::AllOp { left, right, .. }
        | Sql::IsDistinctFrom(left, right)
        | Sql::IsNotDistinctFrom(left, right)
        | Sql::Like { expr: left, pattern: right, .. }
        | Sql::ILike { expr: left, pattern: right, .. }
        | Sql::RLike { expr: left, pattern: right, .. }
        | Sql::SimilarTo { expr: left, pattern: right, .. }
        | Sql::Position { expr: left, r#in: right }
        | Sql::AtTimeZone { timestamp: left, time_zone: right } => vec![left, right],
        Sql::Between { expr, low, high, .. } => vec![expr, low, high],
        Sql::In { expr, target: ast::InTarget::List(list), .. } => {
            [&**expr].into_iter().chain(list).collect()
        }
        Sql::Substring { expr, substring_from: Some(from), substring_for, .. } => {
            [&**expr, from].into_iter().chain(substring_for.as_deref()).collect()
        }
        Sql::Substring { expr, substring_for: Some(length), .. } => vec![expr, length],
        Sql::Trim { trim_what, expr, trim_characters, .. } => {
            let first = trim_what.as_deref().into_iter().chain([&**expr]);
            first.chain(trim_characters.iter().flatten()).collect()
        }
        Sql::Case { operand, conditions, else_result, .. } => {
            let branches = conditions.iter().flat_map(|when| [&when.condition, &when.result]);
            operand.as_deref().into_iter().chain(branches).chain(else_result.as_deref()).collect()
        }
        Sql::Tuple(items) => items.iter().collect(),
        Sql::Array(array) => {
            only_in(Engine::Postgres, engine, "ARRAY[…]")?;
            array.elem.iter().collect()
        }
        Sql::CompoundFieldAccess { root, access_chain } => {
            let indexes = access_chain.iter().map(|access| match access {
                ast::AccessExpr::Subscript(ast::Subscript::Index { index }) => Ok(index),
                _ => unmodelled(whole),
            });
            [Ok(&**root)].into_iter().chain(indexes).collect::<Read<_>>()?
        }
        _ => return unmodelled(whole),
    })
}
