//! Reads calls into a graph.

use ruff_python_ast::{Expr, ExprCall};
use ruff_text_size::Ranged;

use super::super::graph::{Call, Id, Kind};
use super::super::switches::Reading;
use super::super::taint;
use super::super::vocabulary::{
    BY_TIME_ZONE, COUNTERS, DIGESTS, EXPIRY, KEYS, NOTICES, OPTIONS, WHOLE, WHOLE_OPTIONS, is_in,
    is_shared_setting, mentions, place_of_time,
};
use super::expressions::{field_kind, number_of, text_of};
use super::{Reader, names};

type Argument<'p> = (Option<&'p str>, Id);

/// Tells whether the arguments of a call make a function narrow that is otherwise whole.
fn has_narrowing_arguments(call: &ExprCall) -> bool {
    let (plain, keywords) = (&call.arguments.args, &call.arguments.keywords);
    match names::last(&call.func) {
        "format" if call.func.is_name_expr() => plain.len() > 1,
        "int" | "decode" if plain.len() > 1 => true,
        // The program may have made a float of the order.
        "loads" if plain.first().is_some_and(|it| it.is_f_string_expr() || it.is_bin_op_expr()) => {
            true
        }
        "hex" if call.func.is_name_expr() => false,
        "strip" | "hex" | "digest" | "hexdigest" => !plain.is_empty(),
        "token_hex" | "token_urlsafe" | "urandom" => {
            plain.first().is_some_and(|it| number_of(it) < Some(8))
        }
        "format" => false,
        name if is_in(WHOLE, name) || is_in("dumps urlencode", name) => {
            keywords.iter().any(|it| it.arg.as_deref().is_none_or(|it| !is_in(WHOLE_OPTIONS, it)))
        }
        _ => false,
    }
}

/// Tells whether a call only puts the entries of a dictionary in order, or replaces a sign in a text.
fn only_rearranges(call: &ExprCall) -> bool {
    match (names::last(&call.func), &*call.arguments.args) {
        ("sorted", [Expr::Call(all)]) => names::last(&all.func) == "items",
        ("replace", [old, _]) => text_of(old).is_some_and(|it| !it.contains(char::is_alphanumeric)),
        _ => false,
    }
}

/// Lists the arguments of a library's function that are a time.
fn times(function: &str, arguments: &[Argument]) -> Vec<Id> {
    let Some(place) = place_of_time(function) else { return Vec::new() };
    let is_time =
        |(at, it): &(usize, &Argument)| it.0.map_or(*at == place, |it| it.starts_with("time"));
    arguments.iter().enumerate().filter(is_time).map(|it| it.1.1).collect()
}

impl<'p> Reader<'_, 'p> {
    /// Tells whether an address, or the line that defines it, looks like that of a service that moves no money.
    fn is_notice(&self, address: &Expr) -> bool {
        let (text, written) = (&self.program.clean, &self.program.clean[address.range()]);
        let address = text.lines().find(|it| it.starts_with(written)).unwrap_or(written);
        let address = address.split('?').next().unwrap_or_default();
        let end = address.rsplit_once('/').map_or("", |it| it.1);
        mentions(NOTICES, end) || mentions(NOTICES, address) && !mentions("charge pay", address)
    }

    fn arguments(&mut self, call: &'p ExprCall) -> Vec<Argument<'p>> {
        let stars = call.arguments.args.iter().map(|it| it.is_starred_expr().then_some("*"));
        let mut arguments: Vec<_> = stars.zip(self.sequence(&call.arguments.args)).collect();
        for keyword in &call.arguments.keywords {
            let (name, value) = (keyword.arg.as_deref().unwrap_or("*"), self.value(&keyword.value));
            self.graph.keys.extend(mentions(KEYS, name).then_some(value));
            arguments.push((Some(name), value));
        }
        arguments
    }

    /// Reads a variable of the environment.
    fn setting(&mut self, name: &'p Expr, default: Option<&'p Expr>) -> Id {
        let is_shared = text_of(name).is_some_and(is_shared_setting);
        let default = default.filter(|it| !it.is_none_literal_expr());
        let reading = Reading { name: self.value(name), default: default.map(|it| self.value(it)) };
        let inputs = reading.default.into_iter().chain([reading.name]).collect();
        let setting = self.add(if is_shared { Kind::Computed } else { Kind::Narrowed }, inputs);
        self.graph.readings.insert(setting, reading);
        self.with_source(setting, if is_shared { taint::PREFIX } else { taint::SETTING })
    }

    pub(super) fn call(&mut self, it: &'p ExprCall) -> Id {
        let (name, plain) = (names::last(&it.func), &*it.arguments.args);
        if let ("getattr", [object, Expr::StringLiteral(name), default @ ..]) = (name, plain) {
            let mut inputs = self.sequence(default);
            inputs.push(self.attribute(object, name.value.to_str()));
            return self.add(Kind::Copy, inputs);
        }
        if let [variable] | [variable, _] = plain
            && it.arguments.keywords.is_empty()
            && self.path(&it.func).is_some_and(|it| is_in("os.getenv os.environ.get", &it))
        {
            return self.setting(variable, plain.get(1));
        }
        let callee = self.value(&it.func);
        let is_library = self.path(&it.func).is_some_and(|it| it.contains('.'));
        let owner = it.func.is_attribute_expr().then(|| self.graph.nodes[callee].inputs[0]);
        let receiver = owner.map(|it| self.graph.nodes[it].inputs[0]);
        let mut arguments = self.arguments(it);
        if let ("get", Some(all), Some(index)) = (name, receiver, plain.first()) {
            let choice = self.lookup(all, index, arguments[0].1);
            arguments.extend(choice.map(|it| (Some("index"), it)));
        }
        let expires =
            arguments.iter().filter_map(|it| it.0).chain([name]).any(|it| is_in(EXPIRY, it));
        let is_own = self.graph.defined.contains(name);
        let has_options = is_library || !is_own && receiver.is_some();
        let is_option =
            |it: &mut Argument| has_options && it.0.is_some_and(|name| is_in(OPTIONS, name));
        let mut options: Vec<Id> = arguments.extract_if(.., is_option).map(|it| it.1).collect();
        options.extend(times(name, &arguments));
        let source = match name {
            "Random" if arguments.is_empty() => taint::LOCAL,
            "hex" if it.func.is_name_expr() => taint::HEX,
            _ if is_in(BY_TIME_ZONE, name) => taint::LOCAL,
            _ if is_in(COUNTERS, name) => taint::COUNT,
            _ if is_in(DIGESTS, name) => taint::DIGEST,
            _ => 0,
        };
        if is_in("str repr format", name) {
            self.graph.printed.extend(arguments.iter().map(|it| it.1));
        }
        let (node, receiver) = (self.add(Kind::Copy, Vec::new()), receiver.filter(|_| !is_library));
        let call = Call {
            node,
            callee,
            name: if only_rearranges(it) && !is_own { "copy" } else { name },
            receiver,
            arguments,
            options,
            guards: self.guards.clone(),
            passes_self: plain.first().is_some_and(names::is_self)
                && (receiver.is_none() || name.starts_with("__")),
            is_notice: name != "charge" && plain.first().is_some_and(|it| self.is_notice(it)),
            expires,
            narrows: has_narrowing_arguments(it),
            ..Call::default()
        };
        self.graph.calls.push(call);
        let result = self.add(Kind::Copy, vec![node]);
        let result = self.with_source(result, source);
        let field = plain.first().and_then(text_of).filter(|_| name == "get" && !is_library);
        match field.filter(|it| !it.contains('/')) {
            Some(field) => self.add(field_kind(field), vec![result]),
            None => result,
        }
    }
}
