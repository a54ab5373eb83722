//! Connects each Redis command with those that may have stored what it reads.

use std::collections::BTreeSet;

use super::graph::{Call, Graph, How, Id, Kind, Mark, Site};
use super::taint;
use super::vocabulary::{COUNTERS, PLAIN_COMMANDS, POPS, STORE_NOTHING, is_in, mentions};

/// A call of redis-py.
pub(super) struct Command<'p> {
    pub call: Call<'p>,
    pub arguments: Id,
    pub reply: Id,
}

/// The texts that the name of a key is made from, and those of a field in it. No text stands for any name.
#[derive(Clone, Default)]
pub(super) struct Subject<'p> {
    key: BTreeSet<&'p str>,
    field: BTreeSet<&'p str>,
    /// The digits that may stand beside an order's number in them.
    numerals: BTreeSet<&'p str>,
}

fn may_be_same(one: &BTreeSet<&str>, other: &BTreeSet<&str>) -> bool {
    let covers = |long: &str, short: &str| {
        long.starts_with(short) || long.contains("redis.") && long.contains(short)
    };
    one.is_empty()
        || other.is_empty()
        || one.iter().any(|a| other.iter().any(|b| covers(a, b) || covers(b, a)))
}

impl Subject<'_> {
    pub(super) fn may_share_key(&self, other: &Subject) -> bool {
        may_be_same(&self.key, &other.key)
    }

    /// Lists the Lua scripts among the texts.
    pub(super) fn scripts(&self) -> impl Iterator<Item = &str> {
        self.key.iter().copied().filter(|it| it.contains("redis.call"))
    }

    /// Tells whether these are the texts of a Lua script that only calls Redis and tests for equality.
    pub(super) fn is_plain_script(&self) -> bool {
        let is_plain =
            |it: char| it.is_alphanumeric() || it.is_whitespace() || "_.,()[]\"'=~:;".contains(it);
        let mut scripts = self.scripts().peekable();
        scripts.peek().is_some()
            && scripts.all(|it| {
                it.chars().all(is_plain) && !mentions("math. string. bit. time ttl ..", it)
            })
    }

    /// Tells whether it is a plain script that only keeps markers: it has no loop, no number in a text and no counter.
    /// `may_count`: it may have a counter that it never looks at.
    fn is_marker_script(&self, may_count: bool) -> bool {
        let keeps_markers = |script: &str| {
            let is_plain_call = |(at, call): (usize, &str)| {
                let rest = &script[at + call.len()..];
                let name = rest.split(['"', '\'']).nth(1).unwrap_or_default().to_ascii_lowercase();
                let is_statement =
                    ["then", "else", ")"].iter().any(|it| script[..at].trim_end().ends_with(it));
                let counts =
                    may_count && name == "incr" && is_statement && !mentions("get", script);
                rest.trim_start_matches(['(', ' ']).starts_with(['"', '\''])
                    && (name == "del" || counts || is_in(PLAIN_COMMANDS, &name))
            };
            let mut words = script.split(|it: char| !it.is_alphanumeric());
            let mut texts = script.split(['"', '\'']).skip(1).step_by(2);
            script.match_indices("redis.call").all(is_plain_call)
                && !words.any(|it| is_in("for while repeat function tonumber pcall", it))
                && !texts.any(|it| it != "1" && it.contains(|it: char| it.is_ascii_digit()))
        };
        self.is_plain_script() && self.scripts().all(keeps_markers)
    }

    /// Tells whether two names may be the same for different orders, as `paid2{order}` and `paid{order}` are.
    pub(super) fn may_confuse_orders(&self, other: &Subject) -> bool {
        self.overlaps(other) && self.numerals != other.numerals
    }

    /// Tells whether this may be the name that `of_order` has for some order. `varies`: it has digits that are not written out.
    pub(super) fn may_be_name_of(&self, of_order: &Subject, varies: bool) -> bool {
        let words = |it: &Subject| -> BTreeSet<String> {
            let all = it.key.iter().flat_map(|it| it.split(|it: char| !it.is_alphabetic()));
            // A single letter may be that of `%s`.
            all.filter(|it| it.len() > 1).map(str::to_owned).collect()
        };
        words(self) == words(of_order)
            && may_be_same(&self.field, &of_order.field)
            && (varies || !self.numerals.is_subset(&of_order.numerals))
    }

    fn overlaps(&self, other: &Subject) -> bool {
        self.may_share_key(other) && may_be_same(&self.field, &other.field)
    }
}

impl Command<'_> {
    fn makes_object(&self) -> bool {
        self.call.name.starts_with(char::is_uppercase)
            && self.call.name.contains(char::is_lowercase)
    }

    fn is_plain(&self) -> bool {
        self.makes_object() || is_in(PLAIN_COMMANDS, self.call.name)
    }

    fn stores(&self) -> bool {
        !self.makes_object() && !is_in(STORE_NOTHING, self.call.name)
    }
}

impl<'p> Graph<'p> {
    fn subject(&self, command: &Command) -> Subject<'p> {
        let Call { name, arguments, callee, receiver, .. } = &command.call;
        let placed = |at: usize| {
            // What is unpacked may fill every place from its own on.
            let is_there = |(place, it): &(usize, &(Option<&str>, Id))| match it.0 {
                Some("*") => *place <= at,
                keyword => {
                    *place == at
                        && keyword.is_none_or(|it| it == if at == 0 { "name" } else { "key" })
                }
            };
            self.slice(
                &arguments.iter().enumerate().filter(is_there).map(|it| it.1.1).collect::<Vec<_>>(),
            )
        };
        let is_script = name.starts_with("eval")
            || receiver.is_none()
            || arguments.iter().any(|it| it.0 == Some("keys"));
        let (key, field) = match *name {
            _ if is_script => {
                (self.reach(&[*callee, command.arguments], true, false), BTreeSet::new())
            }
            "hget" | "hset" | "hsetnx" | "hexists" | "hincrby" | "sismember" => {
                (placed(0), placed(1))
            }
            "mget" | "mset" | "exists" | "delete" | "unlink" | "rename" => {
                (self.slice(&[command.arguments]), BTreeSet::new())
            }
            "sadd" => (placed(0), (1..arguments.len().max(2)).flat_map(placed).collect()),
            "execute_command" => Default::default(),
            _ => (placed(0), BTreeSet::new()),
        };
        let texts = |nodes: &BTreeSet<Id>| {
            let all = nodes.iter().filter_map(|it| self.texts.get(it).copied());
            all.filter(|it| it.contains(char::is_alphabetic)).collect()
        };
        // A script also gets numbers that are no part of a name.
        let is_name = |id: &&Id| {
            !is_script || self.texts.get(id).is_some_and(|it| !it.contains("redis.call"))
        };
        let given = self.slice(&[command.arguments]);
        let is_entry = |it: &Id| is_in("hset hmset mset msetnx", name) && given.contains(it);
        let entries =
            self.slice(&self.fields.iter().map(|it| it.0).filter(is_entry).collect::<Vec<_>>());
        let numerals = key
            .union(&field)
            .chain(&entries)
            .filter(is_name)
            .filter_map(|it| self.numerals.get(it).copied())
            .collect();
        Subject { key: texts(&key), field: texts(&field), numerals }
    }

    /// Tells whether a command takes from a list, or adds nothing to one but the order's number.
    fn queues_orders(&self, command: &Command) -> bool {
        let Call { name, arguments, .. } = &command.call;
        is_in(POPS, name) && arguments.len() == 1
            || is_in("lpush rpush", name) && arguments.iter().skip(1).all(|it| self.is_order(it.1))
    }

    pub(super) fn connect_store(&mut self, commands: &[Command<'p>]) {
        let subjects: Vec<Subject> = commands.iter().map(|it| self.subject(it)).collect();
        let pipeline_of = |it: &Command| {
            let callee = &self.nodes[it.call.callee];
            callee.marks.contains(&Mark::Pipeline).then_some(callee.site.function)
        };
        let pipelines: Vec<Option<usize>> = commands.iter().map(pipeline_of).collect();
        for (at, reader) in commands.iter().enumerate() {
            // One reply of a pipeline has those of all its commands.
            let is_piped = |it: usize| {
                pipelines[at].is_some()
                    && pipelines[it] == pipelines[at]
                    && !commands[it].call.arguments.is_empty()
            };
            let parts: Vec<usize> =
                (0..commands.len()).filter(|it| *it == at || is_piped(*it)).collect();
            let reads = |it: &&usize| {
                !commands[**it].call.arguments.is_empty() && !commands[**it].makes_object()
            };
            let stored = self.add(Kind::Symbol, Vec::new(), Site::default());
            let mut sources = parts.clone();
            for (number, writer) in commands.iter().enumerate().filter(|it| it.1.stores()) {
                let subject = &subjects[number];
                if parts.iter().filter(reads).any(|it| subjects[*it].overlaps(subject)) {
                    let site = self.nodes[writer.call.node].site;
                    self.write(stored, writer.arguments, How::Stores, site, &writer.call.guards);
                    let write = self.nodes.len() - 1;
                    self.nodes[write].source = if writer.call.expires || subject.is_plain_script() {
                        taint::UNSTEADY
                    } else {
                        0
                    };
                    // A name that is made from a date may be that of an order's marker.
                    let names = if writer.call.name == "sadd" { usize::MAX } else { 1 };
                    let mut name: Vec<Id> =
                        writer.call.arguments.iter().take(names).map(|it| it.1).collect();
                    name.retain(|it| !matches!(self.makers(&[*it])[..], [text] if self.has_order_apart(text)));
                    let name = self.add(
                        Kind::Choice(taint::SAMPLED & !(taint::PART | taint::PREFIX)),
                        name,
                        site,
                    );
                    self.nodes[stored].inputs.push(name);
                    sources.push(number);
                }
            }
            let remembered = self.add(Kind::Remembered, vec![stored], Site::default());
            sources.retain(|it| !subjects[*it].is_marker_script(reader.call.name == "exists"));
            let sources: Vec<&Command> = sources.iter().map(|it| &commands[*it]).collect();
            let gives_order =
                is_in(POPS, reader.call.name) && sources.iter().all(|it| self.queues_orders(it));
            let reply = &mut self.nodes[reader.reply];
            reply.inputs.push(remembered);
            for it in sources.into_iter().filter(|it| !it.is_plain() && !gives_order) {
                reply.source |=
                    if is_in(COUNTERS, it.call.name) { taint::COUNT } else { taint::UNKNOWN };
            }
        }
        self.subjects = commands.iter().map(|it| it.call.node).zip(subjects).collect();
    }
}
