//! Payments that finished after their customer had given up waiting.
//!
//! The law that every payment is settled stays broken, but “never finished” would be untrue of them.

use std::rc::Rc;

use faultline_arenas::ledger::{Booked, Fact, Law, Payment, PaymentId, Settlement, settled};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

use super::index::Posting;
use super::timeline::Timeline;

const UNANSWERED: Text = Text::new("the customer got no answer", "用户没有得到答复");
/// The wording for a transfer of which one part was done twice, where “half done” would be untrue.
const UNEVEN: Text = Text::new("debit and credit differ", "扣款与入账不一致");
/// The wording for a transfer that some banks, but not all, have booked twice.
const BOOKED_TWICE: Text = Text::new("booked twice by a bank", "有银行重复记账");
/// The wording for a transfer whose customer has an answer, but which a bank has not finished.
const BANK_WAITS: Text = Text::new("a bank is left waiting", "有银行一直在等");

impl Timeline {
    /// Returns `law` with its breach text adjusted to what is still wrong at the current step.
    pub fn as_it_stands(&self, law: Law) -> Law {
        let is_repeated =
            || self.world().books().payments.iter().any(|payment| payment.times() > 1);
        let is_uneven = |payment: &Payment| {
            payment.booked(Booked::Done).map(|booking| booking.amount.0).sum::<i64>() != 0
        };
        let only_banks_wait = || {
            let score = self.world().score();
            law.is_broken(&score, || true) && !settled(&score, true).iter().any(Fact::is_guilty)
        };
        if self.lacks_only_answers(law) {
            Law { breach: UNANSWERED, ..law }
        } else if law == Law::EVERY_TRANSFER_IS_SETTLED && only_banks_wait() {
            Law { breach: BANK_WAITS, ..law }
        } else if law == Law::A_TRANSFER_IS_ATOMIC && is_repeated() {
            Law { breach: UNEVEN, ..law }
        } else if law == Law::A_TRANSFER_HAPPENS_ONCE
            && self.world().books().payments.iter().any(is_uneven)
        {
            Law { breach: BOOKED_TWICE, ..law }
        } else if law == Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED {
            self.world().as_broken(law)
        } else {
            law
        }
    }

    fn lacks_only_answers(&self, law: Law) -> bool {
        if !law.is_of_the_end {
            return false;
        }
        let score = self.world().score();
        let guilty = |facts: Vec<Fact>| facts.into_iter().filter(Fact::is_guilty);
        let unanswered = score.books.payments.iter().filter(|payment| self.is_unanswered(payment));
        let unanswered = unanswered.count();
        unanswered > 0
            && guilty(settled(&score, true)).count() == unanswered
            && guilty((law.facts)(&score, true)).eq(guilty(settled(&score, true)))
    }

    /// Returns whether the customer gave up on a payment that has been completed, or begun and then cancelled.
    fn is_unanswered(&self, payment: &Payment) -> bool {
        let is_fine = !(self.setup().entry.arena.outcome)(payment).is_bad;
        let has_ended = payment.booked(Booked::Pending).next().is_none();
        let mut postings = self.postings_so_far().iter().flat_map(|(_, postings)| postings.iter());
        payment.settlement == Settlement::GivenUp
            && match payment.times() {
                0 => is_fine && has_ended && postings.any(|posting| posting.payment == payment.id),
                // A replica may lag behind, but a transfer that is half done has not ended.
                _ => is_fine || has_ended,
            }
    }

    /// Returns how long an unanswered payment was pending, if it stopped being pending only after a liveness law broke.
    pub(crate) fn blocked_for(&self, payment: &Payment) -> Option<Span> {
        if !self.is_unanswered(payment) {
            return None;
        }
        let index = self.index();
        let (_, broken) =
            index.standing_breaks(self.position()).find(|(law, _)| law.is_of_the_end)?;
        let changes = self.postings_so_far();
        let (before, after) = changes.split_at(changes.partition_point(|(step, _)| step <= broken));
        let waits = |(_, postings): &&(u32, Rc<[Posting]>)| is_pending(postings, payment.id);
        let (began, _) = before.iter().rev().take_while(waits).last()?;
        let (ended, _) = after.iter().find(|change| !waits(change))?;
        Some(index.time(*ended as usize).minus(index.time(*began as usize)))
    }

    fn postings_so_far(&self) -> &[(u32, Rc<[Posting]>)] {
        let changes = self.index().posting_changes();
        &changes[..changes.partition_point(|(step, _)| *step as usize <= self.position())]
    }
}

fn is_pending(postings: &[Posting], payment: PaymentId) -> bool {
    postings.iter().any(|posting| posting.payment == payment && posting.times == 0)
}
