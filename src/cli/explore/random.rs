//! `faultline explore --random`: random runs with many faults.

use std::time::Instant;

use faultline_arenas::ledger::Law;
use faultline_engine::Timeline;
use faultline_engine::explore::{Question, RandomRuns, Way};
use faultline_engine::words::explore::with_commas;
use faultline_engine::words::{Lang, survey as say};

use super::report::{ExploreReport, LeftOutReport, bounds_in_words, script};
use crate::cli::interrupt;
use crate::cli::progress::ProgressLine;

/// Makes runs until one breaks a law, all are done, or Ctrl+C is pressed.
pub(super) fn run(
    from: &Timeline,
    question: &Question,
    runs: u64,
    seed: u64,
) -> Result<ExploreReport, String> {
    let mut batch = RandomRuns::new(from, question, runs, seed);
    let mut line = ProgressLine::new(Instant::now());
    while !interrupt::is_pressed() && batch.go_on() {
        line.show(|_| format!("{} of {} runs", with_commas(batch.done()), with_commas(runs)));
    }
    line.end();
    let (found, nodes) = (batch.found(), from.world().names());
    let law = found.as_ref().map(|found| found.laws[0]);
    let judged: Vec<&str> = question.laws.iter().map(|law| law.name).collect();
    let left_out = question.bounds.left_out_at_random(from.world().world().node_ids());
    let report = ExploreReport {
        summary: say::random_headline(Lang::En, batch.done(), &question.laws, law),
        notes: vec![
            say::random_bounds(Lang::En, &question.bounds, seed),
            format!("Judged: {}.", judged.join(", ")),
        ],
        runs: Some(batch.done()),
        generated: batch.steps(),
        bounds: bounds_in_words(&[question], &nodes),
        left_out: vec![LeftOutReport::of(left_out, question, &nodes)],
        ..ExploreReport::default()
    };
    let Some(found) = found else {
        let faults = if let Way::Timed { faults } = question.bounds.way { faults } else { 0 };
        let stopped = Some("random runs prove nothing");
        let notes = [say::known_mistakes(Lang::En, from.setup()), report.notes].concat();
        return Ok(ExploreReport { verdict: "unfinished", faults, stopped, notes, ..report });
    };
    let title = format!("Found by random runs: {} broken", found.laws[0].name);
    Ok(ExploreReport {
        verdict: if law == Some(Law::EVERY_LINE_IS_SIMULATED) { "cannot-tell" } else { "broken" },
        law: law.map(|law| law.name),
        faults: found.faults.total(),
        script: Some(script(&found, from, &title, None)?),
        ..report
    })
}
