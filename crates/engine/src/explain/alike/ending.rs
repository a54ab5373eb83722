//! Finds a run that is the user's so far, and ends differently. A lock's holder can see nothing wrong yet: the pause
//! that lets its lease run out is still to come.

use faultline_protocols::ledger::Payment;
use faultline_protocols::weakness::{SpotFault, Weakness};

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
        let own_end = end(&own);
        let is_other = |other: &Timeline| {
            other.branch().log().get(..now) == own.branch().log().get(..now)
                && end(other) != own_end
        };
        let mut found = None;
        if !later.is_empty() {
            let list = RunFault::list_without(&own, &later);
            let (calm, _) = replay::played_within(&own, &list, own.setup().clone(), MOST_STEPS);
            self.tried += 1;
            found = is_other(&calm).then_some((calm, None));
        }
        if found.is_none() && may_add {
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
            let mut steps = 0;
            for (fault, spot) in spots {
                let mut other = own.until(spot.after);
                if steps > ALL_STEPS || baseline.inject(fault, spot, &mut other).is_none() {
                    continue;
                }
                other.play_out_within(MOST_STEPS);
                self.tried += 1;
                steps += other.len() - spot.after;
                let harms =
                    other.first_damage(other.len()).is_some_and(|(law, _)| !law.is_of_the_end);
                if is_other(&other) && (harms || found.is_none()) {
                    found = Some((other, Some(spot.after + 1)));
                    if harms {
                        break;
                    }
                }
            }
        }
        let Some((mut other, fault)) = found else { return false };
        other.seek(now);
        own.seek(now);
        let change = if fault.is_some() { Change::Joined } else { Change::TakenAway };
        self.others.push(OtherRun { run: other, change, fault, difference: None });
        (self.own, self.fault) = (own, later.first().map(|fault| fault.step).or(self.fault));
        true
    }
}

/// Sums up how a finished run has ended: each payment's outcome and count, and the law whose breach harms a customer.
fn end(run: &Timeline) -> impl PartialEq + use<> {
    let outcome =
        |payment| ((run.setup().entry.arena.outcome)(payment).text, Payment::times(payment));
    let payments = Vec::from_iter(run.index().score().books.payments.iter().map(outcome));
    (payments, run.first_damage(run.len()).map(|(law, _)| law.name))
}
