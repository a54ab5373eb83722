//! The statements that cannot fail, and so need not have run: those that log plain values which surely exist, or
//! empty a collection that was empty at first.

use ruff_python_ast::{Expr, ExprCall, Stmt};

use super::graph::{ATTRIBUTES, Graph, How, Id, Kind, Site, Write, address};
use super::read::last;
use super::taint;
use super::vocabulary::{LOG_HOOKS, LOG_LEVELS, is_in};

impl Graph<'_> {
    /// Tells whether a statement may fail unexpectedly, skip a charge, or leave a value on which a later one fails. Other
    /// rules judge `raise` and the return of a truth.
    pub(super) fn may_fail(&self, statement: &Stmt) -> bool {
        match statement {
            Stmt::Expr(it) => match &*it.value {
                Expr::Call(call) => {
                    !self.only_logs_or_clears(call, self.site_of(address(statement)))
                }
                other => !other.is_literal_expr(),
            },
            Stmt::Return(it) => !it.value.as_ref().is_some_and(|it| it.is_boolean_literal_expr()),
            Stmt::Pass(_) | Stmt::Global(_) | Stmt::Raise(_) => false,
            _ => true,
        }
    }

    fn only_logs_or_clears(&self, call: &ExprCall, site: Site) -> bool {
        let (name, given) = (last(&call.func), &call.arguments);
        let is_known = match call.func.as_attribute_expr().map(|it| &*it.value) {
            None => name == "print" && !self.defined.contains(name),
            Some(owner) if name == "clear" => {
                given.is_empty()
                    && self.sure_symbol(owner, site).is_some_and(|it| self.begins_empty(it))
            }
            Some(owner) => {
                is_in(LOG_LEVELS, name) && !given.args.is_empty() && self.is_logger(owner, site)
            }
        };
        let flag = if name == "print" { "flush" } else { "exc_info" };
        let mut keywords = given.keywords.iter();
        is_known
            && given.args.iter().all(|it| self.is_plain(it, site))
            && keywords.all(|it| it.arg.as_deref() == Some(flag) && self.is_plain(&it.value, site))
    }

    /// Tells whether a variable is a collection that only orders fill. The first order has then met it empty.
    fn begins_empty(&self, symbol: Id) -> bool {
        let is_empty =
            |id: Id| match self.calls.iter().find(|it| self.nodes[id].inputs == [it.node]) {
                Some(call) => {
                    is_in("set dict list deque OrderedDict", call.name) && call.arguments.is_empty()
                }
                None => self.nodes[id].kind == Kind::Collection && self.nodes[id].inputs.is_empty(),
            };
        let mut writes = self.writes.iter().filter(|it| it.target == symbol);
        writes.all(|it| match it.how {
            How::Mutates => self.outlasts_function(it),
            _ => is_empty(self.nodes[it.node].inputs[0]),
        })
    }

    /// Tells whether an expression is the module `logging` or a result of `getLogger`, and runs no code of the user.
    fn is_logger(&self, expression: &Expr, site: Site) -> bool {
        let is_made = |symbol: Id| {
            let from = self.copies(&[symbol]);
            let mut makers = self.calls.iter().filter(|it| from.contains(&it.node)).peekable();
            makers.peek().is_some()
                && makers.all(|it| it.name == "getLogger")
                && self.writes.iter().all(|it| it.target != symbol || it.nothing.is_none())
        };
        let is_module = expression.as_name_expr().is_some_and(|it| it.id == "logging");
        (is_module || self.sure_symbol(expression, site).is_some_and(is_made))
            && self.calls.iter().all(|it| !is_in(LOG_HOOKS, it.name))
    }

    /// Tells whether an expression only names or prints values that surely exist, and are no objects of the user.
    fn is_plain(&self, expression: &Expr, site: Site) -> bool {
        let Expr::FString(text) = expression else {
            let is_data = |symbol: Id| self.nodes[symbol].marks.is_empty();
            return expression.is_literal_expr()
                || self.sure_symbol(expression, site).is_some_and(is_data);
        };
        let mut fields = text.value.elements().filter_map(|it| it.as_interpolation());
        fields.all(|it| it.format_spec.is_none() && self.is_plain(&it.expression, site))
    }

    /// Returns the symbol of a variable or an attribute of `self`, if it has a value whenever `site` is reached.
    fn sure_symbol(&self, expression: &Expr, site: Site) -> Option<Id> {
        let find =
            |owner, name| self.symbols.iter().find(|it| *it.0 == (owner, name)).map(|it| *it.1);
        let symbol = match expression {
            Expr::Name(it) => find(site.function, &*it.id).or_else(|| find(0, &it.id)),
            Expr::Attribute(it)
                if last(&it.value) == "self" && !self.defined.contains(&*it.attr) =>
            {
                find(ATTRIBUTES, &it.attr)
            }
            _ => None,
        }?;
        let mut here =
            self.calls.iter().filter(|it| self.nodes[it.node].site.statement == site.statement);
        let guards = &here.next_back()?.guards;
        let comes_before = |write: &Write| {
            let at = self.nodes[write.node].site;
            write.how == How::Assigns
                && (at.function != site.function || at.line < site.line)
                && !self.outlasts_function(write)
                && write.guards.iter().all(|it| guards.contains(it))
        };
        let deletes = |write: &Write| {
            let value = &self.nodes[self.nodes[write.node].inputs[0]];
            value.kind == Kind::Computed && value.inputs.is_empty() && value.source == taint::COUNT
        };
        let writes = || self.writes.iter().filter(|it| it.target == symbol);
        let is_parameter = self.functions[site.function].parameters.iter().any(|it| it.1 == symbol);
        ((is_parameter || writes().any(comes_before)) && !writes().any(deletes)).then_some(symbol)
    }
}
