//! Events as clauses: `worker-a charges order 42`.

use faultline_arenas::simulation::Event;
use faultline_kernel::NodeId;
use faultline_kernel::text::push_value;

use super::fragments::{name, sentence, subject};
use crate::words::Lang;

pub fn event_sentence(lang: Lang, names: &[String], event: &Event) -> String {
    let who = subject(lang, &name(names, event.node));
    sentence(lang, &event_clause(lang, names, event, &who))
}

/// Describes an event as a clause, with `who` as its subject.
pub(super) fn event_clause(lang: Lang, names: &[String], event: &Event, who: &str) -> String {
    let mut rest = (event.verb.says)(&|name| event.number(name)).say(lang);
    let mut clause = String::new();
    // The template is read only once, as an own name may look like a placeholder.
    while let Some((before, after)) = rest.split_once('{')
        && let Some((place, after)) = after.split_once('}')
    {
        let before = std::mem::take(&mut clause) + before;
        rest = match (place, event.number(place)) {
            ("node", Some(node)) => {
                push_value(&mut clause, &before, &node_name(names, node), after)
            }
            (_, Some(number)) => push_value(&mut clause, &before, &number.to_string(), after),
            (_, None) => {
                clause = if place == "who" { before + who } else { format!("{before}{{{place}}}") };
                after
            }
        };
    }
    clause + rest
}

fn node_name(names: &[String], node: u64) -> String {
    u8::try_from(node).map_or_else(|_| format!("#{node}"), |node| name(names, NodeId(node)))
}
