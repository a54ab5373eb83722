//! The recovery job under crashes that restart. The search also tries crashes for good, which block every 2PC.

use faultline::engine::Script;

/// Crashes each server at each step, also between its messages, and restarts it after each later step of the first
/// 20 s. Counts the runs, and those that break a law.
fn crashes_that_restart(recovery: &str) -> (usize, usize) {
    let play = |moves: &str| {
        let text = format!(
            "run commit/xa\nset recovery {recovery}\nseed least\nat 0s submit transfer 7\n{moves}"
        );
        Script::parse(&text).expect("a script").play()
    };
    let mut crashes = Vec::new();
    for server in ["transfers", "bank-north", "bank-south"] {
        let steps = 1..=play("play until quiet").timeline.len();
        crashes.extend(steps.map(|step| (server, format!("play {step} steps\ncrash {server}"))));
        crashes
            .extend((0..10).map(|sent| (server, format!("at 0s crash {server} sending {sent}"))));
    }
    let (mut runs, mut broken) = (0, 0);
    for (server, crash) in crashes {
        let last = play(&format!("{crash}\nplay until 20s")).timeline.len();
        for steps in 0..=last - play(&crash).timeline.len() {
            let wait = "play 1 steps\n".repeat(steps);
            let run = play(&format!("{crash}\n{wait}restart {server}\nplay until quiet"));
            // A crash between messages may not have struck yet.
            if run.error.is_none() {
                runs += 1;
                broken += usize::from(!run.timeline.broken().is_empty());
            }
        }
    }
    (runs, broken)
}

#[test]
#[ignore = "thorough"]
fn the_job_settles_every_transfer_whenever_a_server_crashes_and_restarts() {
    assert_eq!(["none", "skips-running"].map(crashes_that_restart), [(221, 77), (945, 0)]);
}
