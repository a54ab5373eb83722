//! Comparisons, and `IN`.

use sqlparser::ast;

use super::kind::{Kind, Typed, lacking, open_type};
use super::lower::Lower;
use super::{Read, forbid};
use crate::kind::Typing;
use faultline_sql::tree::{Datum, Expr, Op, Refusal};

impl Lower<'_> {
    pub(super) fn comparison(
        &mut self,
        form: &str,
        left: &ast::Expr,
        right: &ast::Expr,
    ) -> Read<Expr> {
        let operands = self.sides(left, right)?;
        self.compared(form, operands)
    }

    /// Reads quoted text as MySQL does beside a column of integers: with all its digits.
    pub(super) fn beside_column(&self, mut sides: Vec<Typed>) -> Read<Vec<Typed>> {
        if let [(Expr::Column(_), own), quoted @ (_, Kind::Quoted)]
        | [quoted @ (_, Kind::Quoted), (Expr::Column(_), own)] = &mut sides[..]
            && self.is_mysql()
            && own.is_integer()
        {
            *quoted = (Typing(self.schema).assigned(quoted.clone(), *own)?, *own);
        }
        Ok(sides)
    }

    /// Lowers an `IN`. The servers find the type of quoted text in a mixed list in different ways.
    pub(super) fn among(&self, operands: Vec<Typed>) -> Read<Expr> {
        let kinds = || operands.iter().map(|(_, kind)| *kind);
        let mut typed = kinds().filter(|kind| !kind.is_open());
        if let Some(first) = typed.next()
            && kinds().any(|kind| kind == Kind::Quoted)
        {
            let is_mixed =
                typed.any(|kind| kind != first && !(kind.is_integer() && first.is_integer()));
            let are_both_quoted =
                operands[0].1 == Kind::Quoted && kinds().skip(1).any(|kind| kind == Kind::Quoted);
            if is_mixed || are_both_quoted && first != Kind::Text {
                return Err(open_type());
            }
        }
        let (_, parts) = self.comparable("# = #", operands)?;
        Ok(Expr::Apply(Op::In, parts))
    }

    /// Lowers an equality for which NULL is the same as NULL.
    pub(super) fn sameness(&mut self, left: &ast::Expr, right: &ast::Expr) -> Read<Expr> {
        let equality = self.comparison("# = #", left, right)?;
        let Expr::Apply(_, sides) = &equality else { return Ok(equality) };
        // It would run twice, and InnoDB may search an index for it.
        forbid(&[(
            equality.has_query() || self.is_mysql() && equality.has_column(),
            "column <=> …",
        )])?;
        let are_null = sides.iter().map(|side| Expr::Apply(Op::IsNull, vec![side.clone()]));
        let are_null = Expr::Apply(Op::And, are_null.collect());
        Ok(Expr::Apply(Op::Coalesce, vec![equality, are_null]))
    }

    /// Converts the operands of a comparison, and returns them with its operator.
    fn comparable(&self, form: &str, operands: Vec<Typed>) -> Read<(Op, Vec<Expr>)> {
        // MySQL moves a quoted time as text, and would compare it with other quoted text as such.
        let moves_text = &mut |part: &Expr| matches!(part, Expr::Apply(Op::Shift, of) if matches!(&of[0], Expr::Value(time) if time.relative().is_none()));
        let are_texts = operands.iter().any(|(_, kind)| *kind == Kind::Quoted)
            && operands.iter().any(|(operand, _)| operand.any(moves_text));
        if self.is_mysql() && are_texts {
            return Err(open_type());
        }
        // The model knows an enum by its labels, and PostgreSQL by its name.
        if let [(_, Kind::Enum(nth)), (_, Kind::Enum(_)), ..] = operands[..]
            && !self.is_mysql()
            && self.schema.enums[nth + 1..]
                .iter()
                .any(|(_, labels)| *labels == self.schema.enums[nth].1)
        {
            return Err(lacking(&[Kind::Enum(nth)], None));
        }
        let row = Typing(self.schema).resolved(form, operands)?;
        let (op, kind) = (row.op().cloned().unwrap_or(Op::Eq), row.takes);
        let is_ordered = !matches!(op, Op::Eq | Op::Ne);
        if kind.is_time() {
            self.note_compared_times(&row.operands, is_ordered);
        }
        let mut parts = Vec::new();
        for part in row.operands {
            parts.push(match part {
                Expr::Value(Datum::Text(text)) if self.is_mysql() && text.ends_with(' ') => {
                    return Err(Refusal::trailing_space(&text));
                }
                _ if is_ordered => Typing(self.schema).ranked(part, kind),
                _ => part,
            });
        }
        Ok((op, parts))
    }

    /// Compares two operands. A column goes to the left, where the choice of an index looks for it.
    pub(super) fn compared(&self, form: &str, operands: Vec<Typed>) -> Read<Expr> {
        let (op, mut parts) = self.comparable(form, operands)?;
        if !matches!(&parts[..], [left, Expr::Column(_)] if !left.has_column()) {
            return Ok(Expr::Apply(op, parts));
        }
        parts.reverse();
        let mirrored = match op {
            Op::Lt => Op::Gt,
            Op::Le => Op::Ge,
            Op::Gt => Op::Lt,
            Op::Ge => Op::Le,
            _ => op,
        };
        Ok(Expr::Apply(mirrored, parts))
    }
}
