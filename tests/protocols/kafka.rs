//! A consumer group whose batches take too long.

use crate::common::command::{run, stdout};

#[test]
#[ignore = "thorough"]
fn a_group_that_never_gets_past_its_first_batch_is_not_called_settled() {
    for faults in ["--faults 0", "--law every_top_up_is_settled"] {
        let command =
            format!("explore queue/kafka --set work=120s --set batch=3 --set top-ups=6 {faults}");
        let answer = run(&command.split(' ').collect::<Vec<_>>());
        assert_eq!(answer.status.code(), Some(3), "{}", stdout(&answer));
    }
}

#[test]
fn why_names_the_missed_poll_and_the_commit_in_the_background() {
    assert!(
        stdout(&run(&["why", "the-batch-that-took-too-long"])).contains("has not polled in time")
    );
    let lost = run(&["why", "committed-in-the-background", "--law", "no_top_up_is_lost"]);
    assert!(stdout(&lost).contains("stores the group’s offset, 3"));
}
