//! Events as clauses: `worker-a charges order 42`.

use faultline_kernel::NodeId;
use faultline_kernel::text::push_value;
use faultline_protocols::simulation::Event;

use super::fragments::{name, sentence, subject};
use crate::words::Lang;

pub fn event_sentence(lang: Lang, names: &[String], event: &Event) -> String {
    let who = subject(lang, &name(names, event.node));
    sentence(lang, &event_clause(lang, names, event, &who))
}

/// Describes an event as a clause, with `who` as its subject.
pub(super) fn event_clause(lang: Lang, names: &[String], event: &Event, who: &str) -> String {
    let mut clause = (event.verb.says)(&|name| event.number(name)).say(lang).replace("{who}", who);
    for (name, number) in &event.numbers {
        let said = match *name {
            "node" => node_name(names, *number),
            _ => number.to_string(),
        };
        let place = format!("{{{name}}}");
        while let Some((before, after)) = clause.split_once(&place) {
            let mut filled = String::new();
            let after = push_value(&mut filled, before, &said, after);
            clause = filled + after;
        }
    }
    clause
}

fn node_name(names: &[String], node: u64) -> String {
    u8::try_from(node).map_or_else(|_| format!("#{node}"), |node| name(names, NodeId(node)))
}
