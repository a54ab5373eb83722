//! Takes apart a value that is not computed: which of its parts can be, and which of those are stored as they are.

use sqlparser::ast;

use super::kind::Kind;
use super::lower::{Lower, Names};
use super::uncomputed;
use faultline_sql::tree::{Datum, Engine, Expr, Schema, Term};

/// A column, a variable or a whole record in a value.
#[derive(Clone)]
pub(super) struct Operand {
    pub name: ast::Expr,
    /// The place of its first input.
    pub first: usize,
    pub shape: OperandShape,
}

#[derive(Clone)]
pub(super) enum OperandShape {
    Scalar(Kind),
    /// A record's fields, each with its name if the record surely has it.
    Record(Vec<Option<String>>),
}

pub(super) struct TermFinder<'f> {
    pub schema: &'f Schema,
    pub operands: &'f [Operand],
    /// Whether the tree has [other operators](uncomputed::with_plain_operators) than the SQL, so none may be computed.
    pub is_respelled: bool,
    pub terms: Vec<Term>,
}

impl TermFinder<'_> {
    /// Adds the [terms](Term) of `expr`, which is stored under `path`.
    pub(super) fn add(&mut self, expr: &ast::Expr, path: Option<&str>, may_round: bool) {
        let below = |step: &str| Some(format!("{}{step}", path?));
        let operand = self.operands.iter().find(|operand| operand.name == *expr);
        if let Some(Operand { first, shape: OperandShape::Record(fields), .. }) = operand {
            for (nth, field) in fields.iter().enumerate() {
                let path = field.as_ref().and_then(|field| below(&format!(".{field:?}")));
                self.terms.push(Term { value: Expr::Variable(first + nth), path, may_round });
            }
        } else if let Some(value) =
            operand.map(|operand| Expr::Variable(operand.first)).or_else(|| self.lowered(expr))
        {
            self.terms.push(Term { value, path: below(""), may_round });
        } else if let Some(members) = members(expr, self.schema.engine) {
            let may_round = may_round && !is_json_call(expr);
            for (step, member) in members {
                self.add(&member, below(&step).as_deref(), may_round);
            }
        } else {
            for part in inner(expr, self.schema.engine) {
                self.add(&part, None, may_round);
            }
        }
    }

    /// Lowers an expression that depends on its inputs alone, and on no time.
    fn lowered(&self, expr: &ast::Expr) -> Option<Expr> {
        if self.is_respelled {
            return None;
        }
        let names = Names::default();
        let mut lower = Lower::new(self.schema, &names);
        lower.operands = self.operands.to_vec();
        let (value, _) = lower.expr(expr).ok()?;
        let is_open = value.any(&mut |part| match part {
            Expr::Value(value) => matches!(value, Datum::Now | Datum::Time(_) | Datum::Uuid(..)),
            Expr::Variable(nth) => self.operands.iter().any(|operand| {
                operand.first == *nth
                    && matches!(operand.shape, OperandShape::Scalar(kind) if kind.is_time())
            }),
            _ => false,
        });
        (!is_open).then_some(value)
    }
}

fn function_name(expr: &ast::Expr) -> String {
    let ast::Expr::Function(call) = expr else { return String::new() };
    call.name.to_string().to_lowercase().replace("jsonb", "json")
}

fn is_json_call(expr: &ast::Expr) -> bool {
    function_name(expr).contains("json")
}

/// Lists the expressions directly inside one that has passed [`uncomputed::operands`].
fn inner(expr: &ast::Expr, engine: Engine) -> Vec<ast::Expr> {
    match expr {
        ast::Expr::Function(call) => uncomputed::arguments(call).unwrap_or_default(),
        _ => uncomputed::parts(expr, engine).into_iter().flatten().cloned().collect(),
    }
}

/// Lists the members of a value that keeps each of them whole, with the steps of their paths.
fn members(expr: &ast::Expr, engine: Engine) -> Option<Vec<(String, ast::Expr)>> {
    let parts = inner(expr, engine).into_iter();
    if let Some(keys) = object_keys(expr, engine) {
        let steps = keys.iter().map(|key| format!(".{key:?}"));
        return Some(steps.zip(parts.skip(1).step_by(2)).collect());
    }
    let is_list = match (expr, function_name(expr).as_str()) {
        (ast::Expr::Array(_) | ast::Expr::Tuple(_), _) => true,
        (_, "row" | "json_build_array" | "json_array") => true,
        (ast::Expr::Nested(_), _) | (_, "to_json" | "row_to_json") if parts.len() == 1 => false,
        (ast::Expr::Cast { data_type, .. }, _)
            if ["TEXT", "JSON", "JSONB"].contains(&data_type.to_string().as_str()) =>
        {
            false
        }
        _ => return None,
    };
    let step = |nth: usize| if is_list { format!(".{nth}") } else { String::new() };
    Some((0..).map(step).zip(parts).collect())
}

/// Lists the keys of a call that builds a JSON object, if they are distinct constants.
pub(super) fn object_keys(expr: &ast::Expr, engine: Engine) -> Option<Vec<String>> {
    let builder = if engine == Engine::MySql { "json_object" } else { "json_build_object" };
    if function_name(expr) != builder {
        return None;
    }
    let mut keys = Vec::new();
    for key in inner(expr, engine).into_iter().step_by(2) {
        let ast::Expr::Value(constant) = key else { return None };
        match constant.value {
            ast::Value::SingleQuotedString(key) if !keys.contains(&key) => keys.push(key),
            _ => return None,
        }
    }
    Some(keys)
}
