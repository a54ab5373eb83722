//! The dialects of protocols whose mistakes only cause extra database reads.

use faultline_arenas::cache::{event, words};
use faultline_arenas::dialect::Dialect;
use faultline_arenas::waste::{EventLog, Waste};
use faultline_kernel::text::Text;
use faultline_kernel::{Span, phrase};

/// The time within which reads count as one burst.
const BURST: Span = Span::ms(20);

pub(super) static STAMPEDE: Dialect = Dialect {
    cost: Some((&event::READS, Text::new("Database reads: {}", "数据库读取 {} 次"))),
    waste: largest_burst,
    ..Dialect::PLAIN
};

pub(super) static MOVED_KEYS: Dialect = Dialect { waste: misses_since_join, ..STAMPEDE };

fn largest_burst(log: &EventLog<'_>) -> Option<Waste> {
    let reads = log.of(&event::READS);
    let bursts = reads.chunk_by(|one, next| log.between(one.0, next.0) <= BURST);
    let burst @ &[(first, node), .., (last, _)] = bursts.max_by_key(|burst| burst.len())? else {
        return None;
    };
    let text = phrase!("{} reads at once", "同时被读 {} 次", burst.len());
    Some(Waste { node, steps: (first, last), text })
}

/// Counts the reads since a node has joined, under modulo placement.
/// On a ring they are not waste, as only the new node's share of the keys moves.
fn misses_since_join(log: &EventLog<'_>) -> Option<Waste> {
    let ((joined, _), mut reads) = (*log.of(&event::JOINS).first()?, log.of(&event::READS));
    reads.retain(|(step, _)| *step > joined);
    let [_, .., (last, node)] = reads[..] else { return None };
    let text = phrase!("{} misses since the join", "扩容后 {} 次未命中", reads.len());
    log.settings.is_at(&words::PLACE, "modulo").then_some(Waste {
        node,
        steps: (joined, last),
        text,
    })
}
