//! Gives `||` the precedence that it has in PostgreSQL, below arithmetic. The parser binds it as tightly as `*`.

use sqlparser::ast::BinaryOperator::{self, Divide, Minus, Modulo, Multiply, Plus, StringConcat};
use sqlparser::ast::Expr;

/// Regroups arithmetic that has a `||` outside any parentheses, such as `'no. ' || id + 1`.
pub(super) fn regrouped(expr: &Expr) -> Option<Expr> {
    let Expr::BinaryOp { op, .. } = expr else { return None };
    let parts = if is_arithmetic(op) { joined_parts(expr) } else { Vec::new() };
    if parts.len() < 2 {
        return None;
    }
    parts.into_iter().reduce(|left, right| binary(left, StringConcat, right))
}

fn is_arithmetic(op: &BinaryOperator) -> bool {
    matches!(op, Plus | Minus | Multiply | Divide | Modulo)
}

fn binary(left: Expr, op: BinaryOperator, right: Expr) -> Expr {
    Expr::BinaryOp { left: Box::new(left), op, right: Box::new(right) }
}

/// Splits an expression at each `||` outside parentheses.
fn joined_parts(expr: &Expr) -> Vec<Expr> {
    match expr {
        Expr::BinaryOp { left, op, right } if *op == StringConcat || is_arithmetic(op) => {
            let (mut parts, mut later) = (joined_parts(left), joined_parts(right).into_iter());
            if is_arithmetic(op) {
                let operands = parts.pop().zip(later.next());
                parts.extend(operands.map(|(left, right)| binary(left, op.clone(), right)));
            }
            parts.into_iter().chain(later).collect()
        }
        _ => vec![expr.clone()],
    }
}
