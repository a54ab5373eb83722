//! Finds a run that is the user's so far, and ends differently. A lock's holder can see nothing wrong yet: the pause
//! that lets its lease run out is still to come.

use faultline_arenas::ledger::{Law, Payment};
use faultline_arenas::weakness::{SpotFault, Weakness};

use super::{Alike, Change, OtherRun};
use crate::explain::weak_spots::{Baseline, Reduction};
use crate::{RunFault, Timeline, replay};

/// The steps that a run is played for after its last fault.
const MOST_STEPS: usize = 200;
/// The number of next steps at which a further fault is tried.
const MOMENTS: usize = 4;
/// The number of steps after which no further fault is tried.
const ALL_STEPS: usize = 4_000;

impl Alike {
    /// Offers the user's run without its later faults, or else, if `may_add`, with one more. Returns whether the money
    /// ends differently in one of these.
    pub(super) fn end_differently(&mut self, run: &Timeline, may_add: bool) -> bool {
        let now = run.position();
        let mut own = run.until(run.len());
        if !may_add
            && own.rules().iter().all(|rule| rule.instruction.is_harmless())
            && RunFault::all(&own).iter().all(|fault| fault.strikes <= now)
        {
            return false;
        }
        own.play_out_within(MOST_STEPS);
        let mut later = RunFault::all(&own);
        later.retain(|fault| fault.step > now);
        let found = self.without(&own, &later, now).map(|calm| (calm, None)).or_else(|| {
            let (other, fault) = may_add.then(|| self.with_one_more(&own, now))??;
            Some((other, Some(fault)))
        });
        let Some((mut other, fault)) = found else { return false };
        other.seek(now);
        own.seek(now);
        let change = if fault.is_some() { Change::Joined } else { Change::TakenAway };
        self.others.push(OtherRun { run: other, change, fault, difference: None, missing: None });
        (self.own, self.fault) = (own, later.first().map(|fault| fault.step).or(self.fault));
        true
    }

    /// Plays `own` without its `later` faults. Returns that run if it ends differently.
    fn without(&mut self, own: &Timeline, later: &[RunFault], now: usize) -> Option<Timeline> {
        if later.is_empty() {
            return None;
        }
        let list = RunFault::list_without(own, later);
        let (calm, _) = replay::played_within(own, &list, own.setup().clone(), MOST_STEPS);
        self.tried += 1;
        parts_later(own, &calm, now).then_some(calm)
    }

    /// Finds a fault in the next steps after which `own` ends differently, with harm if there is such a fault.
    /// Returns that run, and the fault's step.
    fn with_one_more(&mut self, own: &Timeline, now: usize) -> Option<(Timeline, usize)> {
        let baseline = Baseline::new(own.clone(), Reduction::Nothing);
        let classic = Weakness::of(own.setup().entry).map(|weakness| weakness.fault);
        let mut faults: Vec<SpotFault> = Vec::new();
        for fault in classic.chain([SpotFault::CrashForGood, SpotFault::LostMessage]) {
            if !faults.contains(&fault) && fault != SpotFault::SecondRequest {
                faults.push(fault);
            }
        }
        let moments = now..=own.len().min(now + MOMENTS - 1);
        let spots = faults.into_iter().flat_map(|fault| {
            baseline.spots(fault, moments.clone()).into_iter().map(move |spot| (fault, spot))
        });
        let (mut steps, mut harmless) = (0, None);
        for (fault, spot) in spots {
            let mut other = own.until(spot.after);
            if steps > ALL_STEPS || baseline.inject(fault, spot, &mut other).is_none() {
                continue;
            }
            other.play_out_within(MOST_STEPS);
            self.tried += 1;
            steps += other.len() - spot.after;
            if !parts_later(own, &other, now) {
                continue;
            }
            if damage_on_the_way(&other).is_some() {
                return Some((other, spot.after + 1));
            }
            harmless.get_or_insert((other, spot.after + 1));
        }
        harmless
    }
}

/// Tells whether two finished runs are the same up to the step `now`, and end differently.
fn parts_later(own: &Timeline, other: &Timeline, now: usize) -> bool {
    other.branch().log().get(..now) == own.branch().log().get(..now) && end(other) != end(own)
}

/// Sums up how a finished run has ended: by its damage, where its figure stops, or else by its payments.
fn end(run: &Timeline) -> impl PartialEq + use<> {
    let outcome =
        |payment| ((run.setup().entry.arena.outcome)(payment).text, Payment::times(payment));
    let payments = Vec::from_iter(run.index().score().books.payments.iter().map(outcome));
    let law = run.first_damage(run.len()).map(|(law, _)| law.name);
    (law, damage_on_the_way(run).is_none().then_some(payments))
}

/// Finds the law that a finished run breaks before its end, with harm to a customer.
pub(crate) fn damage_on_the_way(run: &Timeline) -> Option<Law> {
    run.first_damage(run.len()).map(|(law, _)| law).filter(|law| !law.is_of_the_end)
}
