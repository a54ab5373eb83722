//! Judges the calls that may check the bank's answer although their name does not say so, such as `CHECKS[level](answer)`.

use std::collections::BTreeSet;

use super::graph::{Call, Id, Kind};
use super::judge::Judge;
use super::taint;

const CHECK: &str = "raise_for_status";

impl Judge<'_, '_> {
    /// Reports the sampled values that choose between such checks, or decide whether one is made. `charges` may charge.
    pub(super) fn indirect_checks(&mut self, charges: &[&Call]) {
        let graph = self.graph;
        let direct = graph.calls.iter().filter(|it| it.name == CHECK);
        let raising = (0..graph.functions.len()).filter(|it| graph.functions[*it].raises);
        let checking = direct.map(|it| self.site(it.node).function).chain(raising);
        let checking = graph.with_callers(checking.collect());
        let methods: BTreeSet<Id> =
            graph.owners.iter().filter(|it| it.1 == CHECK).map(|it| it.0).collect();
        let around: BTreeSet<Id> = charges.iter().flat_map(|it| &it.guards).copied().collect();
        for call in graph.calls.iter().filter(|it| it.name != CHECK) {
            let is_named = call.runs.len() == 1 && graph.defined.contains(call.name);
            let is_library_method = call.runs.is_empty() && call.receiver.is_some();
            if is_named || is_library_method {
                continue;
            }
            let choice = graph.follow(&[call.callee], |from, _| {
                use Kind::{Collection, Control, Copy, Item, Owner, Piece, Symbol};
                let kind = graph.nodes[from].kind;
                graph.sequences.contains(&from)
                    || !methods.contains(&from)
                        && matches!(
                            kind,
                            Symbol | Copy | Control | Owner | Item | Piece | Collection
                        )
            });
            if call.runs.is_disjoint(&checking) && choice.is_disjoint(&methods) {
                continue;
            }
            let guards: Vec<Id> =
                call.guards.iter().copied().filter(|it| !around.contains(it)).collect();
            self.report_conditions(&(&choice | &graph.copies(&guards)), taint::SAMPLED, true);
        }
    }
}
