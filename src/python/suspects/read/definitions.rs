//! Reads functions and classes into a graph.

use ruff_python_ast::{Decorator, Expr, Parameters, Stmt, StmtClassDef, StmtFunctionDef};

use super::super::graph::{ATTRIBUTES, Call, Function, How, Id, Kind, Mark, Site};
use super::super::vocabulary::{KEYS, is_in, mentions};
use super::{Reader, names};

impl<'p> Reader<'_, 'p> {
    fn new_function(&mut self) -> (usize, Id) {
        let (number, value) = (self.graph.functions.len(), self.add(Kind::Computed, Vec::new()));
        let site = Site { function: number, ..self.site };
        let result = self.graph.add(Kind::Symbol, Vec::new(), site);
        self.graph.functions.push(Function { result, site, ..Function::default() });
        self.graph.nodes[value].marks.insert(Mark::Function(number));
        (number, value)
    }

    /// Reads a function with its statements, or a lambda with its expression.
    pub(super) fn function(
        &mut self,
        parameters: Option<&'p Parameters>,
        body: &'p [Stmt],
        result: Option<&'p Expr>,
    ) -> (usize, Id) {
        let (number, value) = self.new_function();
        let mut function = std::mem::take(&mut self.graph.functions[number]);
        let mut variables = names::variables(body);
        for parameter in parameters.into_iter().flatten() {
            let name = parameter.name().as_str();
            let symbol = self.graph.symbol(number, name);
            if let Some(default) = parameter.default() {
                let default = self.value(default);
                self.write(symbol, default, How::Passes);
                self.graph.lasting.insert(symbol);
            }
            if mentions(KEYS, name) {
                self.graph.keys.push(symbol);
            }
            match name {
                _ if parameter.is_variadic() => function.rest.push(symbol),
                "self" | "cls" => function.receiver = Some(symbol),
                _ => function.parameters.push((name, symbol)),
            }
            variables.insert(name);
        }
        self.graph.functions[number] = Function { body, ..function };
        let outside = (self.site, std::mem::take(&mut self.guards), self.methods.take());
        self.site.function = number;
        self.scopes.push((number, variables));
        self.block(body);
        if !matches!(body.last(), Some(Stmt::Return(_) | Stmt::Raise(_))) {
            self.give_back(result);
        }
        self.scopes.pop();
        (self.site, self.guards, self.methods) = outside;
        (number, value)
    }

    pub(super) fn define(&mut self, it: &'p StmtFunctionDef) {
        let (number, mut value) = self.function(Some(&it.parameters), &it.body, None);
        let result = self.graph.functions[number].result;
        let text = |it: &Decorator| &self.program.clean[it.range];
        if it.decorator_list.iter().any(|it| mentions("property", text(it))) {
            self.graph.functions[number].is_property = true;
            value = result;
        }
        self.graph.lasting.extend((!it.decorator_list.is_empty()).then_some(result));
        self.graph.functions[number].is_context =
            it.decorator_list.iter().any(|it| mentions("contextmanager", text(it)));
        self.graph.functions[number].is_exit = is_in("__exit__ __aexit__", &it.name);
        self.methods.iter_mut().for_each(|all| all.push((&it.name, number)));
        self.decorate(&it.name, &it.decorator_list, value);
    }

    fn decorate(&mut self, name: &'p str, decorators: &'p [Decorator], mut value: Id) {
        for Decorator { expression, .. } in decorators.iter().rev() {
            let first = self.graph.calls.len();
            let callee = self.value(expression);
            self.graph.calls[first..].iter_mut().for_each(|it| it.is_notice = true);
            let (node, arguments) = (self.add(Kind::Copy, Vec::new()), vec![(None, value)]);
            let name = names::last(expression.as_call_expr().map_or(expression, |it| &it.func));
            let call = Call { node, callee, name, arguments, ..Call::default() };
            self.graph.calls.push(Call { is_decorator: true, is_notice: true, ..call });
            value = node;
        }
        self.graph.defined.insert(name);
        self.bind(name, value);
    }

    /// Reads a class as a function whose parameters are its annotated fields.
    pub(super) fn class(&mut self, it: &'p StmtClassDef) {
        let (number, value) = self.new_function();
        let outside = self.methods.replace(Vec::new());
        self.block(&it.body);
        let methods = std::mem::replace(&mut self.methods, outside).unwrap_or_default();
        let fields = it.body.iter().filter_map(|it| it.as_ann_assign_stmt()?.target.as_name_expr());
        let fields: Vec<(&str, Id)> =
            fields.map(|it| (it.id.as_str(), self.graph.symbol(ATTRIBUTES, &it.id))).collect();
        let (result, all) = (self.graph.functions[number].result, fields.iter().map(|it| it.1));
        let all = self.add(Kind::Computed, all.collect());
        if it.bases().is_empty() {
            self.graph.nodes[result].marks.insert(Mark::Instance(all));
        } else {
            self.graph.nodes[result].inputs.push(all);
        }
        self.graph.functions[number].parameters = fields;
        let bases: Vec<Id> = it.bases().iter().map(|it| self.value(it)).collect();
        let is_thread = it.bases().iter().any(|it| is_in("Thread Timer", names::last(it)));
        let has_text = methods.iter().any(|it| is_in("__str__ __repr__", it.0))
            || !it.decorator_list.is_empty();
        self.graph.nodes[result]
            .marks
            .extend((!has_text && bases.is_empty()).then_some(Mark::Object));
        for (name, method) in methods {
            if name == "__call__" {
                self.graph.nodes[result].marks.insert(Mark::Function(method));
            }
            if name == "__init__" {
                self.graph.nodes[value].marks.insert(Mark::Function(method));
            } else if name.starts_with("__") || !bases.is_empty() {
                self.graph.functions[number].implied.push(method);
            }
            if name.starts_with("__") && name != "__call__" {
                let gives = self.graph.functions[method].result;
                self.graph.nodes[result].inputs.push(gives);
            }
            self.graph.threads.extend((is_thread && name == "run").then_some(method));
        }
        let value = self.add(Kind::Copy, [value].into_iter().chain(bases).collect());
        self.decorate(&it.name, &it.decorator_list, value);
    }
}
