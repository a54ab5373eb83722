//! The names that users read for the nodes. Scripts, addresses and JSON keep [`Simulation::names`].
//!
//! A node has one name on a screen, so every view gets it from [`node_name`], or from a function that calls it.

use faultline_arenas::simulation::Simulation;
use faultline_arenas::wording::Phrase;
use faultline_kernel::NodeId;

use crate::own_names::{Renaming, our_name};
use crate::words::Lang;

/// Returns what users read as a node's name, with its article: their own name for it, or else ours.
#[inline(never)]
pub fn node_name(world: &Simulation, node: NodeId) -> Phrase {
    let ours = &world.world().protocol().members[node.index()].name;
    Renaming::of(world).name(ours).map_or_else(|| our_name(world, node), Phrase::from)
}

/// Lists the nodes' names for sentences and buttons: `bank-north`, `the coordinator`.
#[inline(never)]
pub fn spoken_names(lang: Lang, world: &Simulation) -> Vec<String> {
    world.world().node_ids().map(|node| super::phrase(lang, &node_name(world, node))).collect()
}

/// Lists the nodes' names for cards, lanes and headings, which need no article: `bank-north`, `coordinator`.
#[inline(never)]
pub fn shown_names(lang: Lang, world: &Simulation) -> Vec<String> {
    let mut names = spoken_names(lang, world);
    for name in &mut names {
        *name = name.trim_start_matches("the ").into();
    }
    names
}

/// Returns the [shown name](shown_names) of the node that scripts call `name`, or `name` if there is no such node.
pub fn shown_name(lang: Lang, world: &Simulation, name: &str) -> String {
    let node = world.names().iter().position(|known| known == name);
    node.map_or_else(|| name.into(), |node| shown_names(lang, world).swap_remove(node))
}

/// Capitalises the article of a [spoken name](spoken_names) that begins `text`. Other names stay in lower case.
pub fn capitalised(mut text: String) -> String {
    if text.starts_with("the ") || text.starts_with("your ") {
        text[..1].make_ascii_uppercase();
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;

    fn world(setup: &str) -> Simulation {
        Script::parse(setup).unwrap().setup.open()
    }

    #[test]
    fn users_read_coordinator_where_scripts_say_transfers() {
        let world = world("run commit/two-phase");
        assert_eq!(world.names()[1], "transfers");
        assert_eq!(shown_names(Lang::En, &world)[..3], ["gateway", "coordinator", "bank-north"]);
        assert_eq!(shown_names(Lang::Zh, &world)[..3], ["网关", "协调者", "bank-north"]);
        assert_eq!(spoken_names(Lang::En, &world)[1], "the coordinator");
    }

    #[test]
    fn several_of_a_kind_get_letters() {
        let world = world("run commit/two-phase\nset transfers 2");
        let shown = |lang| {
            ["transfers", "transfers-b", "gateway-b"].map(|name| shown_name(lang, &world, name))
        };
        assert_eq!(shown(Lang::En), ["coordinator-a", "coordinator-b", "gateway-b"]);
        assert_eq!(shown(Lang::Zh), ["协调者-a", "协调者-b", "网关-b"]);
    }

    #[test]
    fn no_two_nodes_share_a_name_and_none_is_shown_as_transfers() {
        for entry in crate::catalog::all() {
            for lang in Lang::ALL {
                let names = shown_names(lang, &crate::catalog::Setup::of(entry).open());
                for (nth, name) in names.iter().enumerate() {
                    assert!(!names[..nth].contains(name), "{}: {name}", entry.id);
                    assert!(!name.starts_with("transfers"), "{}", entry.id);
                }
            }
        }
    }
}
