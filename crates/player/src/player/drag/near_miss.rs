//! Finds the harm that a harmless fault would do one step away.

use faultline_engine::explain::weak_spots::{Baseline, Spot, SpotOutcome, SpotTarget};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_kernel::sorted;
use faultline_lab::weak_spots::SpotMark;

use super::spot_name::spot_name;
use super::spots::{self, order};

const EARLIER: Text = Text::new("One step earlier ({}): {}.", "再早一步（{}）：{}。");
const LATER: Text = Text::new("One step later ({}): {}.", "再晚一步（{}）：{}。");
const OTHER_MESSAGE: Text =
    Text::new("A message next to it matters. {}: {}.", "换成紧挨着的消息就会出事。{}：{}。");
/// The limits on neighbouring spots to try and on steps per spot. The page blocks during this search.
const MOST_TRIED: usize = 6;
const MOST_STEPS: usize = 300;

pub struct NearMiss {
    pub(super) spot: Spot,
    pub sentence: String,
}

impl NearMiss {
    /// Tries the fault that was removed from `baseline` at the neighbouring spots. Returns `None`
    /// if the user's run already shows harm, or if no neighbour does.
    pub fn of(baseline: &Baseline, lang: Lang) -> Option<NearMiss> {
        let mine =
            baseline.mine.as_ref().filter(|mine| SpotOutcome::harm_of(&mine.run).is_none())?;
        let after = mine.spot.after;
        let around =
            baseline.spots(mine.fault, after.max(2) - 1..=baseline.run.len().min(after + 1));
        let is_neighbour = |spot: &Spot| match spot.target {
            SpotTarget::Sending(_) => spot.after <= after && *spot != mine.spot,
            _ => *spot != mine.spot,
        };
        let mut neighbours: Vec<_> = spots::row(&around, mine.spot).filter(is_neighbour).collect();
        sorted::sort_by_key(&mut neighbours, |spot| matches!(spot.target, SpotTarget::Sending(_)));
        let mark = neighbours.into_iter().take(MOST_TRIED).find_map(|spot| {
            let (mut run, mut rest) = baseline.strike(mine.fault, spot)?;
            let has_ended = rest.go_on(&mut run, MOST_STEPS);
            has_ended
                .then(|| SpotMark::of_run(baseline, mine.fault, spot, Some(&run), lang))
                .filter(|mark| mark.outcome.hurts())
        })?;
        let name = spot_name(lang, &baseline.run, mark.spot);
        let (text, name) = match order(&mark.spot) < order(&mine.spot) {
            _ if mine.fault.hits_messages() => (OTHER_MESSAGE, mark.fault),
            true => (EARLIER, name),
            false => (LATER, name),
        };
        Some(NearMiss { spot: mark.spot, sentence: fill(text.say(lang), &[name, mark.harm]) })
    }
}
