//! A run as lines of text.

use std::io::{self, Write};

use super::report::{
    ArrivalReport, ExpectationReport, RunReport, SeedReport, StepReport, UndoneReport,
};

pub(super) const LEGEND: &str = "\
Each line is a step: its number, its time, the node, and the rule that ran.
  <- a message that arrives    -> a message that is sent    ! what happens";

pub(super) fn write(out: &mut impl Write, report: &RunReport<'_>) -> io::Result<()> {
    write_head(out, report)?;
    if super::is_for_a_person() {
        writeln!(out, "{LEGEND}\n")?;
    }
    for step in
        report.steps.in_own_names().take(report.gap.map_or(usize::MAX, |step| step as usize))
    {
        write_step(out, &step)?;
    }
    if report.gap.is_some() {
        writeln!(out, "     what follows from this step is not simulated")?;
    } else if report.goes_round {
        writeln!(out, "     and so on for ever: nodes ask again and again, and nothing changes")?;
    }
    let is_undone = |line| report.undone.iter().any(|one| one.line == line);
    for misfire in report.misfires.iter().filter(|one| !is_undone(one.line)) {
        let line = line_words(misfire.line);
        writeln!(out, "not done at step {}{line}: {}", misfire.step, misfire.why)?;
    }
    for UndoneReport { line, text, why } in &report.undone {
        writeln!(out, "never happened{}: {text}; {why}", line_words(*line))?;
    }
    for caveat in &report.caveats {
        writeln!(out, "{caveat}, so the result may change")?;
    }
    write_laws(out, report)?;
    write_expectations(out, &report.expectations)?;
    if !report.questions.is_empty() {
        writeln!(out, "\nquestions")?;
    }
    for one in &report.questions {
        writeln!(out, "  after step {}: {} {}", one.step, one.question, one.answer)?;
    }
    writeln!(out, "\nfingerprint {}", report.fingerprint)
}

fn write_head(out: &mut impl Write, report: &RunReport<'_>) -> io::Result<()> {
    if !report.title.is_empty() {
        writeln!(out, "{}", report.title)?;
    }
    write!(out, "{}/{}", report.arena, report.protocol)?;
    for (name, value) in &report.settings {
        write!(out, ", {name} {value}")?;
    }
    let seed = match report.seed {
        SeedReport::Number(number) => number.to_string(),
        SeedReport::Word(word) => word.into(),
    };
    writeln!(out, ", seed {seed}\n{}", report.logs)
}

/// Writes a step, such as `  12     2.013774s worker-a  on_work           timer work  -> bank: POST /charges`.
fn write_step(out: &mut impl Write, step: &StepReport) -> io::Result<()> {
    let seconds = step.time_us / 1_000_000;
    let micros = step.time_us % 1_000_000;
    let node = step.node.as_deref().unwrap_or("");
    let rule = step.rule.unwrap_or("");
    write!(out, "{:>4} {seconds:>4}.{micros:06}s {node:<10} {rule:<16}", step.step)?;
    match (&step.arrived, &step.fired) {
        (Some(arrived), _) => write_arrival(out, arrived)?,
        (None, Some(timer)) => write!(out, " timer {timer}")?,
        (None, None) => write!(out, " {}", step.action)?,
    }
    for sent in &step.sent {
        write!(out, "  -> {}: {}", sent.to, sent.text)?;
    }
    for event in &step.events {
        write!(out, "  ! {}", event.text)?;
    }
    if step.crashes_saving {
        write!(out, "  ! crashes before it saves")?;
    } else if !step.crashes_before.is_empty() {
        write!(out, "  ! crashes before it sends to {}", step.crashes_before.join(", "))?;
    }
    match step.strikes_at {
        Some(Some(later)) => write!(out, ": strikes at step {later}")?,
        Some(None) => write!(out, ": never strikes")?,
        None => {}
    }
    match (step.by, step.line) {
        (_, Some(line)) => writeln!(out, "{}", line_words(line)),
        ("hand", None) => writeln!(out, " (by hand)"),
        _ => writeln!(out),
    }
}

fn write_arrival(out: &mut impl Write, arrived: &ArrivalReport) -> io::Result<()> {
    let ArrivalReport { from, to, text, fate } = arrived;
    match *fate {
        "handled" => write!(out, " <- {from}: {text}"),
        fate => write!(out, " lost ({fate}) {from} -> {to}: {text}"),
    }
}

fn write_laws(out: &mut impl Write, report: &RunReport<'_>) -> io::Result<()> {
    writeln!(out, "\nlaws")?;
    for law in &report.laws {
        write!(out, "  {:<34} {}", law.law, law.verdict)?;
        match law.broken_at {
            Some(step) => writeln!(out, " at step {step}")?,
            None => writeln!(out)?,
        }
        law.found.iter().try_for_each(|text| writeln!(out, "    {text}"))?;
        law.anomaly.iter().try_for_each(|text| writeln!(out, "    {text}"))?;
    }
    if report.laws.iter().all(|law| law.verdict != "broken") {
        report.assumptions.iter().try_for_each(|assumption| writeln!(out, "\n{assumption}"))?;
    }
    Ok(())
}

fn write_expectations(out: &mut impl Write, all: &[ExpectationReport]) -> io::Result<()> {
    if !all.is_empty() {
        writeln!(out, "\nexpectations")?;
    }
    for one in all {
        let word = match one.met {
            Some(true) => "met",
            Some(false) => "unmet",
            None => "not judged",
        };
        write!(out, "  {word}{}: {}", line_words(one.line), one.text)?;
        match &one.found {
            Some(found) => writeln!(out, "; found: {found}")?,
            None => writeln!(out)?,
        }
    }
    Ok(())
}

/// Formats a reference to a script's line. Returns an empty string for 0, which means no line.
fn line_words(line: u32) -> String {
    if line == 0 { String::new() } else { format!(" (line {line})") }
}
