//! Placeholder nodes for SQL that was refused, or whose parser is not loaded. They do nothing but break the law
//! `every_statement_is_simulated`.

use faultline_kernel::{Dated, NodeId, Rule};

use super::laws::not_simulated;
use super::{MOST_CALLS, Refusal, app_name};
use crate::actor::{Actor, Cx, Member, Message, Seen};
use crate::ledger::Score;
use crate::{Never, Role};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Unread(pub(super) Option<Refusal>);

impl Dated for Unread {}

/// Lists every node that a script about this SQL could name.
pub(super) fn members(refusal: impl Into<Option<Refusal>>) -> Vec<Member> {
    let unread = Unread(refusal.into());
    let apps = (0..MOST_CALLS as u8).map(|nth| (app_name(NodeId(nth)), Role::Worker));
    let servers = [("database".into(), Role::Bank), ("redis".into(), Role::Server)];
    apps.chain(servers).map(|(name, role)| Member::new(name, role, unread.clone())).collect()
}

impl Actor for Unread {
    type Memory = ();
    type Disk = Unread;
    type Timer = Never;

    fn new_disk(&self) -> Unread {
        self.clone()
    }

    fn boot(&self, _: &mut Cx<Self>) {}

    fn on_message(&self, (): &mut (), _: NodeId, _: &Message, _: &mut Cx<Self>) -> Rule {
        Rule("ignore")
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.claims.push(not_simulated(node.id));
    }
}
