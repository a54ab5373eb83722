//! Maekawa's quorums: any two have a member in common, every worker is in its own, and each has about √n
//! members.
//!
//! With up to three workers, each asks itself and the next. With four to six, the quorums are lines of
//! the projective plane with seven points. A missing point is replaced by another, the same in every
//! line, so common members stay common.

use faultline_kernel::{NodeId, sorted};

const MOST_IN_PAIRS: u8 = 3;
const POINTS: u8 = 7;

/// Returns the members of the quorum of `node`, sorted.
pub(super) fn quorum(node: NodeId, workers: u8) -> Vec<NodeId> {
    // Every difference between two points occurs exactly once in the line.
    let (points, line): (u8, &[u8]) =
        if workers <= MOST_IN_PAIRS { (workers, &[0, 1]) } else { (POINTS, &[0, 1, 3]) };
    let member = |step: &u8| NodeId(1 + (node.0 - 1 + step) % points % workers);
    let mut members: Vec<NodeId> = line.iter().map(member).collect();
    sorted::sort(&mut members);
    members.dedup();
    members
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_two_quorums_have_a_member_in_common_and_everybody_is_in_its_own() {
        for workers in 2..=6 {
            let all: Vec<_> = (1..=workers).map(|it| quorum(NodeId(it), workers)).collect();
            for (node, quorum) in (1..).zip(&all) {
                assert!(quorum.contains(&NodeId(node)) && quorum.len() <= 3, "{all:?}");
                let meets = |other: &Vec<NodeId>| quorum.iter().any(|it| other.contains(it));
                assert!(all.iter().all(meets), "{all:?}");
                assert!(quorum.iter().all(|member| (1..=workers).contains(&member.0)), "{all:?}");
            }
        }
    }

    #[test]
    fn three_workers_ask_in_a_ring() {
        let ids = |node| quorum(NodeId(node), 3).iter().map(|it| it.0).collect::<Vec<_>>();
        assert_eq!([ids(1), ids(2), ids(3)], [[1, 2], [2, 3], [1, 3]]);
    }
}
