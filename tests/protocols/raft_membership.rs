//! What the laws say of Raft while its members change.

use crate::common::as_expected;

/// A deposit is acknowledged while two of four replicas have it. Every majority of the four includes one of them.
#[test]
fn a_deposit_on_half_of_the_replicas_is_not_lost() {
    as_expected(
        "run agree/raft
         set membership after-own-commit
         set replicas 4
         seed least
         at 0s submit deposit 1
         at 0s submit deposit 2
         when replica-a leads crash replica-b 901ms
         at 5ms pause replica-a 901ms
         when replica-a credits pause replica-d
         play 50 steps
         crash replica-b
         pause replica-c
         play until quiet
         expect gateway-a acknowledges 1 times
         expect an_acknowledged_deposit_survives holds",
    );
}

/// Two leaders each remove another replica before they have committed anything, and their majorities do not overlap.
#[test]
fn a_change_before_the_leaders_own_commit_makes_two_majorities() {
    as_expected(
        "run agree/raft
         set membership before-own-commit
         set replicas 4
         seed least
         at 0s submit deposit 1
         when gateway-a asks cut replica-a -> replica-c 903ms
         when replica-a leads cut replica-b -> replica-a 500ms
         when replica-a appends cut replica-a -> replica-d 2s
         at 510ms cut replica-b -> replica-a
         when replica-b leads cut replica-b -> replica-d
         play 244 steps
         expect replicas_never_disagree broken",
    );
}
