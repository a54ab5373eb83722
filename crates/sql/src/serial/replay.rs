//! Runs one serial order, and finds the values of its result that come from generated ids.

use std::sync::{Arc, Mutex, PoisonError};

use super::outcomes::all_rows;
use super::pattern::Pattern;
use crate::server::Draw;
use crate::tree::Recipe;
use crate::{Outcome, Server, Session};

/// The most results with other ids that are kept for one order.
const MAX_KEPT: usize = 64;
/// The gaps between ids in the trial runs. No gap suits narrow columns; a wide one tells `MAX(id) + 1` from the next id.
const GAPS: [i128; 2] = [0, 101];

/// The most results with other picks than the first rows. The picks of the run itself are tried in any case.
const MAX_PICKED: usize = 2_000;

/// The picks of an order so far, each with the number of rows that it had.
pub(super) type Picks = Vec<(usize, usize)>;

/// Planned ids, and the result with them.
type Variant = (Vec<Draw>, Arc<SerialResult>);

#[derive(Debug)]
pub(super) struct SerialResult {
    pub order: Vec<usize>,
    pub picks: Picks,
    /// A bit for each call that committed a write.
    pub writers: u8,
    pub outcomes: Vec<(usize, Outcome)>,
    pub rows: Pattern,
    pub draws: Vec<Draw>,
    variants: Mutex<Vec<Variant>>,
}

impl SerialResult {
    /// Runs every order of every subset of the calls, with each way to pick rows. `None` if a statement is refused.
    pub(super) fn all(recipe: &Recipe, start: &Server) -> Option<Vec<SerialResult>> {
        let first = |order| Self::of(recipe, start, order, &mut Picks::new(), &[]);
        let (mut results, mut extended) = (vec![first(Vec::new())?], 0);
        while let Some(before) = results.get(extended).map(|result| result.order.clone()) {
            for call in (0..recipe.calls()).filter(|call| !before.contains(call)) {
                results.push(first([&before[..], &[call]].concat())?);
            }
            extended += 1;
        }
        let mut tries = 0..MAX_PICKED;
        for nth in 0..extended {
            let (order, mut picks) = (results[nth].order.clone(), results[nth].picks.clone());
            while advance(&mut picks) && tries.next().is_some() {
                // A search meets a refusal with these picks too, and can still compare its other runs.
                results.extend(Self::of(recipe, start, order.clone(), &mut picks, &[]));
            }
        }
        Some(results)
    }

    /// Runs an order, and again with other ids for each table without `planned` ones, to see which values follow them.
    fn of(
        recipe: &Recipe,
        start: &Server,
        order: Vec<usize>,
        picks: &mut Picks,
        planned: &[Draw],
    ) -> Option<Self> {
        let (end, outcomes) = replay(recipe, start.with_ids(planned), &order, picks)?;
        let (mut rows, draws) =
            (Pattern::of(all_rows(&recipe.schema, &end, &outcomes)), end.draws().to_vec());
        for table in 0..recipe.schema.tables.len() {
            let old: Vec<Draw> = draws.iter().copied().filter(|draw| draw.table == table).collect();
            if old.is_empty() || planned.iter().any(|draw| draw.table == table) {
                continue;
            }
            for gap in GAPS {
                let moved = |(draw, nth): (&Draw, i128)| Draw {
                    id: draw.id.saturating_add(1 + gap * nth),
                    ..*draw
                };
                let new: Vec<Draw> = old.iter().zip(1..).map(moved).collect();
                let start = start.with_ids(&[planned, &new].concat());
                if let Some((other, outcomes)) = replay(recipe, start, &order, &mut picks.clone())
                    && other.writers() == end.writers()
                {
                    rows.mark_ids(&old, &new, &all_rows(&recipe.schema, &other, &outcomes));
                }
            }
        }
        Some(SerialResult {
            order,
            picks: picks.clone(),
            writers: end.writers(),
            outcomes,
            rows,
            draws,
            variants: Mutex::default(),
        })
    }

    /// Returns a bit for each call of the order.
    pub(super) fn calls(&self) -> u8 {
        self.order.iter().fold(0, |calls, call| calls | 1 << call)
    }

    /// Returns the result of the same order with the `planned` ids.
    pub(super) fn with_ids(
        &self,
        recipe: &Recipe,
        start: &Server,
        planned: &[Draw],
    ) -> Option<Arc<Self>> {
        let mut variants = self.variants.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((_, known)) = variants.iter().find(|(ids, _)| ids == planned) {
            return Some(Arc::clone(known));
        }
        let result = Arc::new(Self::of(
            recipe,
            start,
            self.order.clone(),
            &mut self.picks.clone(),
            planned,
        )?);
        if variants.len() < MAX_KEPT {
            variants.push((planned.to_vec(), Arc::clone(&result)));
        }
        Some(result)
    }
}

/// Moves on to the next way to pick, as a counter does. Tells whether there is one.
fn advance(picks: &mut Picks) -> bool {
    while picks.pop_if(|(nth, rows)| *nth + 1 >= *rows).is_some() {}
    picks.last_mut().map(|(nth, _)| *nth += 1).is_some()
}

/// Makes calls one after another. After the given `picks` it takes first rows, and adds those. `None` if a statement is refused.
pub(super) fn replay(
    recipe: &Recipe,
    mut server: Server,
    order: &[usize],
    picks: &mut Picks,
) -> Option<(Server, Vec<(usize, Outcome)>)> {
    let (mut made, mut outcomes) = (0, Vec::new());
    let mut pick = |_: &Server, rows: usize| {
        if made == picks.len() {
            picks.push((0, rows));
        }
        made += 1;
        picks[made - 1].0.min(rows - 1)
    };
    for &nth in order {
        let session = Session(nth as u32);
        outcomes.push((nth, recipe.run_alone(nth, &mut server, session, &mut pick).ok()?.1));
        server.disconnect(session);
    }
    Some((server, outcomes))
}
