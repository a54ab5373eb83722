//! `faultline weak-spots`: one fault at every step of a run.

use std::io::{self, Write};

use clap::Args;
use serde::Serialize;

use super::real_python::PythonOption;
use super::source::{self, Changes, Source};
use super::{Outcome, language, write_json};
use crate::engine::script::FixableScript;
use crate::engine::weak_spots::{Reduction, SpotFault, SpotOutcome, SpotPlan, SpotTarget};
use crate::engine::{Script, Timeline};
use crate::kernel::Action;
use crate::lab::weak_spots::{MapRow, SpotMap, SpotPainter, SpotWindow, words};
use crate::page::{picture, playground};
use crate::words::text::labelled;
use crate::words::{Lang, Text, say};

pub(super) const EXIT_CODES: &str = "\
Exit codes:
  0  no harm was found, which proves nothing
  1  a fault that ends breaks a law or leaves the run stuck; a crash for good counts only with --fault
  2  the request is invalid
  3  no harm was found, but a run was not judged, or none could be tried";

const NOT_COUNTED: Text = Text::new(
    "Crashes for good do not count for the exit code. To count them, add `--fault crash-for-good`.",
    "崩溃后不再重启的情况不影响退出码。如需计入，请加上 `--fault crash-for-good`。",
);

#[derive(Args)]
pub(super) struct WeakSpots {
    /// Protocol, such as `lock/redis`, or a script
    #[arg(value_name = "PROTOCOL|SCRIPT")]
    subject: String,
    #[command(flatten)]
    changes: Changes,
    /// Try only this fault: `pause`, `crash` or `slow-wire`, each also with a length as in `pause-5s`; `crash-for-good`,
    /// `lost-message` or `second-request` [default: all, the classic one first]
    #[arg(long)]
    fault: Vec<String>,
    /// Map the 60 steps around this one, if the run has more
    #[arg(long, value_name = "STEP", default_value_t = 1)]
    around: usize,
    /// Print JSON
    #[arg(long)]
    json: bool,
    /// Print a picture of the first map, as SVG
    #[arg(long, conflicts_with = "json")]
    svg: bool,
    /// Output language: `en` or `zh`
    #[arg(long, default_value = "en", value_parser = language)]
    lang: Lang,
}

type Painted = (SpotPlan, SpotMap);

impl WeakSpots {
    pub(super) fn paint(&self) -> Result<Vec<Painted>, String> {
        let (run, lesson) = self.run()?;
        let classic = SpotPlan::of(&run, None, lesson.as_ref());
        let mut faults =
            self.fault.iter().map(|text| asked(text, &classic)).collect::<Result<Vec<_>, _>>()?;
        if faults.is_empty() {
            faults.push(classic.fault);
            faults.extend(classic.faults().into_iter().filter(|fault| *fault != classic.fault));
        }
        let paint = |fault| {
            let mut plan = SpotPlan::of(&run, Some(fault), lesson.as_ref());
            plan.steps = plan.baseline.steps_around(self.around);
            if self.fault.is_empty() && fault != classic.fault {
                plan.fixes.clear();
            }
            (plan.clone(), SpotPainter::new(plan, self.lang).finish())
        };
        Ok(faults.into_iter().map(paint).collect())
    }

    /// Plays the script, or the run with which the Playground opens the protocol.
    fn run(&self) -> Result<(Timeline, Option<FixableScript>), String> {
        if let Some(entry) = playground::find(&self.subject) {
            // The run has only begun, so its later requests need no warning.
            let (script, _) = Source::of_opening(entry).with(&self.changes)?;
            return Ok((source::play_quietly(&script)?, None));
        }
        let source = Source::read_with(&self.subject, &PythonOption::NONE, &self.changes.set)?;
        let run = source::play(&source.with(&self.changes)?.0)?;
        Ok((run, Some(FixableScript { fix_it: source.fix_it().ok(), script: source.written })))
    }

    /// Tells whether a map counts for the exit code.
    fn counts(&self, plan: &SpotPlan) -> bool {
        plan.fault != SpotFault::CrashForGood || !self.fault.is_empty()
    }

    pub(super) fn outcome(&self, maps: &[Painted]) -> Outcome {
        let counted = maps.iter().filter(|(plan, _)| self.counts(plan));
        match counted.flat_map(|(_, map)| &map.rows[0].marks).map(|mark| mark.outcome).max() {
            Some(SpotOutcome::Harm | SpotOutcome::Stuck) => Outcome::Bad,
            Some(SpotOutcome::NotJudged) | None => Outcome::Unfinished,
            Some(SpotOutcome::Late | SpotOutcome::NoHarm) => Outcome::Good,
        }
    }

    pub(super) fn write(&self, maps: &[Painted], out: &mut impl Write) -> io::Result<()> {
        let (lang, (plan, map)) = (self.lang, &maps[0]);
        if self.svg {
            return writeln!(out, "{}", picture::of_weak_spots(plan, map, lang));
        }
        if self.json {
            let maps = maps.iter().map(|painted| MapReport::of(painted, lang)).collect();
            return write_json(
                out,
                &SpotsReport { protocol: playground::id(plan.baseline.run.setup().entry), maps },
            );
        }
        writeln!(out, "{}", words::subject(lang, plan.baseline.run.setup()))?;
        let legend =
            words::LEGEND.map(|(outcome, text)| format!("{} {}", sign(outcome), text.say(lang)));
        writeln!(out, "{}", legend.join("   "))?;
        for painted @ (plan, map) in maps {
            write_map(painted, lang, out)?;
            if !self.counts(plan) && notable(&map.rows[0]).next().is_some() {
                writeln!(out, "  {}", NOT_COUNTED.say(lang))?;
            }
        }
        for assumption in plan.baseline.run.setup().assumptions() {
            writeln!(out, "\n{}", assumption.say(lang))?;
        }
        let search = say(
            lang,
            " search all runs with `faultline explore`.",
            "可以用 `faultline explore` 搜索所有运行。",
            &[],
        );
        writeln!(out, "\n{}{search}", words::NO_PROOF.say(lang))
    }
}

/// Reads a `--fault`. Without a length, it gets the one that it has by default.
fn asked(text: &str, classic: &SpotPlan) -> Result<SpotFault, String> {
    let fault = SpotFault::parse(text, SpotFault::USUAL_LENGTH).ok_or_else(|| {
        let known = classic.faults().map(|fault| fault.to_string()).join(", ");
        format!("--fault {text}: write one of these, with any positive length: {known}")
    })?;
    let usual = classic
        .faults()
        .into_iter()
        .find(|usual| usual.kind() == fault.kind())
        .and_then(SpotFault::length);
    Ok(usual.and_then(|usual| SpotFault::parse(text, usual)).unwrap_or(fault))
}

fn sign(outcome: SpotOutcome) -> char {
    match outcome {
        SpotOutcome::NoHarm => '.',
        SpotOutcome::Late => '-',
        SpotOutcome::NotJudged => '?',
        SpotOutcome::Stuck => 'S',
        SpotOutcome::Harm => 'X',
    }
}

fn write_map((plan, map): &Painted, lang: Lang, out: &mut impl Write) -> io::Result<()> {
    writeln!(out, "\n{}", words::question(lang, plan.fault))?;
    writeln!(
        out,
        "  {}",
        format!("{} {}", words::method(lang, plan.fault), words::premise(lang, plan)).trim_end()
    )?;
    let (row, names) = (&map.rows[0], plan.baseline.run.world().names());
    let width = names.iter().map(String::len).max().unwrap_or(0);
    for (node, name) in (0..).zip(&names) {
        let after = |step| {
            let marks =
                row.marks.iter().filter(|mark| (mark.spot.node, mark.spot.after) == (node, step));
            marks.map(|mark| mark.outcome).max().map_or(' ', sign)
        };
        let lane: String = plan.steps.clone().map(after).collect();
        if !lane.trim().is_empty() {
            writeln!(out, "    {name:width$}  {}", lane.trim_end())?;
        }
    }
    for window in notable(row) {
        let has_width = window.first().spot.target == SpotTarget::Lane;
        let width = if has_width {
            format!(" [{}]", words::width_in(lang, plan, &window))
        } else {
            String::new()
        };
        writeln!(
            out,
            "  {} {}{width}",
            sign(window.first().outcome),
            words::window(lang, &window)
        )?;
    }
    if map.worst_window(plan).is_none() {
        writeln!(out, "  {}", words::finding(lang, plan, map))?;
    }
    for (nth, fix) in FixReport::all(plan, map, lang).iter().enumerate() {
        if nth == 0 {
            writeln!(
                out,
                "  {} {}",
                words::FIXES.say(lang),
                words::victims(lang, plan, map).unwrap_or_default()
            )?;
        }
        let remark =
            if fix.remark.is_empty() { String::new() } else { format!(" ({})", fix.remark) };
        writeln!(out, "    {}", labelled(lang, &format!("{}{remark}", fix.title), &fix.verdict))?;
    }
    Ok(())
}

fn notable(row: &MapRow) -> impl Iterator<Item = SpotWindow<'_>> {
    row.windows().into_iter().filter(|window| window.first().outcome > SpotOutcome::Late)
}

/// The output of `--json`.
#[derive(Serialize)]
struct SpotsReport {
    protocol: String,
    maps: Vec<MapReport>,
}

#[derive(Serialize)]
struct MapReport {
    fault: String,
    /// The part of the run that the mapped one lacks.
    without: Reduction,
    first_step: usize,
    last_step: usize,
    steps: usize,
    runs: usize,
    windows: Vec<WindowReport>,
    fixes: Vec<FixReport>,
}

#[derive(Serialize)]
struct WindowReport {
    node: String,
    /// The first and the last step after which the fault comes.
    after: [usize; 2],
    /// The messages that leave before a crash within the next step.
    sending: Option<u16>,
    /// Whether the crash comes within the next step, after sending and before saving.
    saving: bool,
    /// The receiver of a message.
    to: Option<String>,
    width_us: u64,
    outcome: SpotOutcome,
    law: Option<String>,
    sentence: String,
    /// One of its runs, unless it is harmless or only late.
    script: Option<String>,
}

#[derive(Serialize)]
struct FixReport {
    title: String,
    remark: String,
    protocol: String,
    outcome: SpotOutcome,
    /// `null` if nothing hurts.
    width_us: Option<u64>,
    verdict: String,
}

impl MapReport {
    fn of((plan, map): &Painted, lang: Lang) -> MapReport {
        let (run, names) = (&plan.baseline.run, plan.baseline.run.world().names());
        let window = |window: &SpotWindow| {
            let mark = window.likeliest();
            let struck = (mark.outcome > SpotOutcome::Late)
                .then(|| plan.baseline.struck(plan.fault, mark.spot));
            let (sending, to) = match mark.spot.target {
                SpotTarget::Lane | SpotTarget::Sending(Action::SAVING) => (None, None),
                SpotTarget::Sending(sends) => (Some(sends), None),
                SpotTarget::Message(number) => {
                    (None, Some(run.index().messages()[number as usize].to))
                }
            };
            WindowReport {
                node: names[usize::from(mark.spot.node)].clone(),
                after: [window.first().spot.after, window.last().spot.after],
                sending,
                saving: mark.spot.target == SpotTarget::Sending(Action::SAVING),
                to: to.map(|node| names[node.index()].clone()),
                width_us: window.width().as_us(),
                outcome: mark.outcome,
                law: mark.law.clone(),
                sentence: words::window(lang, window),
                script: struck.flatten().map(|run| Script::of(&run, "").to_string()),
            }
        };
        MapReport {
            fault: plan.fault.to_string(),
            without: plan.baseline.lacks,
            first_step: *plan.steps.start(),
            last_step: *plan.steps.end(),
            steps: run.len(),
            runs: map.rows[0].planned,
            windows: map.rows[0].windows().iter().map(window).collect(),
            fixes: FixReport::all(plan, map, lang),
        }
    }
}

impl FixReport {
    fn all(plan: &SpotPlan, map: &SpotMap, lang: Lang) -> Vec<FixReport> {
        let report = |nth: usize| {
            let ((title, remark), (verdict, outcome)) =
                (words::fix(lang, plan, nth), words::verdict(lang, plan, map, nth)?);
            let hurting = map.exposure(plan, nth + 1).filter(|exposure| exposure.worst.hurts());
            let (protocol, width_us) = (
                playground::id(plan.fixes[nth].setup.entry),
                hurting.map(|exposure| exposure.width.as_us()),
            );
            Some(FixReport { title, remark, protocol, outcome, width_us, verdict })
        };
        (0..plan.fixes.len()).filter_map(report).collect()
    }
}
