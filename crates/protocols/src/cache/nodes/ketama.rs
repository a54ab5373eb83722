//! Ketama: consistent hashing, as memcached's clients do it.
//!
//! D. Karger et al., "Consistent Hashing and Random Trees", 1997; R. Jones' libketama, 2007, which libmemcached follows
//! point by point. Keys and nodes are hashed to places on a ring. A key belongs to the node whose point comes next. A
//! node has many points, so that it takes a little from each of the others when it joins. A node's label here includes
//! its port, as in libketama; libmemcached leaves the default port out.

use faultline_kernel::sorted;

/// The number of MD5 digests per node, at equal weights. Each gives four points, so a node has 160.
const DIGESTS: usize = 40;

/// The points of all nodes in ascending order, each with its node.
#[derive(Clone, Debug)]
pub(crate) struct Ring(Vec<(u32, u8)>);

impl Ring {
    /// Builds a ring of equally weighted nodes, named as `host:port`.
    pub(crate) fn of(nodes: impl IntoIterator<Item = String>) -> Ring {
        Ring::weighted(nodes.into_iter().map(|name| (name, DIGESTS)))
    }

    fn weighted(nodes: impl IntoIterator<Item = (String, usize)>) -> Ring {
        let points = (0..).zip(nodes).flat_map(|(node, (name, digests))| {
            let points = (0..digests).flat_map(move |nth| hashes(format!("{name}-{nth}")));
            points.map(move |point| (point, node))
        });
        let mut points: Vec<(u32, u8)> = points.collect();
        sorted::sort(&mut points);
        Ring(points)
    }

    /// Returns the node that owns a key, among the first `known` nodes. The other nodes' points are skipped.
    pub(crate) fn node(&self, key: &[u8], known: u8) -> u8 {
        self.next(key, known).map_or(0, |(_, node)| node)
    }

    /// Lists the arcs of the ring in order, each with its length and its node.
    pub(crate) fn parts(&self, known: u8) -> Vec<(u32, u8)> {
        let mut from = 0;
        let points = self.0.iter().filter(|(_, node)| *node < known);
        let first = points.clone().next().map(|(_, node)| (u32::MAX, *node));
        let part = |(point, node)| (point - std::mem::replace(&mut from, point), node);
        points.copied().chain(first).map(part).collect()
    }

    fn next(&self, key: &[u8], known: u8) -> Option<(u32, u8)> {
        let place = place(key);
        let (before, after) = self.0.split_at(self.0.partition_point(|(point, _)| *point < place));
        after.iter().chain(before).copied().find(|(_, node)| *node < known)
    }
}

/// Returns a key's position on the ring.
pub(crate) fn place(key: &[u8]) -> u32 {
    hashes(key)[0]
}

fn hashes(text: impl AsRef<[u8]>) -> [u32; 4] {
    let digest = u128::from_le_bytes(md5::compute(text).0);
    [0, 32, 64, 96].map(|shift| (digest >> shift) as u32)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The placements that libmemcached's own tests expect.
    const VECTORS: &str = include_str!("ketama_vectors.tsv");
    const WEIGHTS: [usize; 8] = [600, 300, 200, 350, 1000, 800, 950, 100];

    #[test]
    fn every_key_is_where_libmemcached_has_it() {
        let all: usize = WEIGHTS.iter().sum();
        let node = |(nth, weight): (i32, usize)| {
            // These names omit memcached's default port.
            (format!("10.0.1.{nth}"), weight * DIGESTS * WEIGHTS.len() / all)
        };
        let ring = Ring::weighted((1..).zip(WEIGHTS).map(node));
        let vectors = VECTORS.lines().filter(|line| !line.starts_with('#'));
        for line in vectors {
            let [key, hash, point, server] = line.split('\t').collect::<Vec<_>>()[..] else {
                panic!("{line}")
            };
            let (next, node) = ring.next(key.as_bytes(), u8::MAX).unwrap();
            let found = [
                place(key.as_bytes()).to_string(),
                next.to_string(),
                format!("10.0.1.{}", node + 1),
            ];
            assert_eq!(found, [hash, point, server], "{key}");
        }
    }

    #[test]
    fn a_node_that_joins_takes_its_share_and_moves_nothing_else() {
        let ring = Ring::of(["a", "b", "c"].map(|name| format!("{name}:11211")));
        let keys = (0..3_000).map(|nth| format!("key-{nth}"));
        let moves = keys.filter_map(|key| {
            let [before, after] = [2, 3].map(|known| ring.node(key.as_bytes(), known));
            (before != after).then_some(after)
        });
        let moves: Vec<u8> = moves.collect();
        assert!(moves.iter().all(|to| *to == 2));
        assert!((800..1_200).contains(&moves.len()), "{}", moves.len());
    }
}
