//! `faultline weak-spots`: one fault at every step of a run.

mod report;

use std::io::{self, Write};

use clap::Args;
use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::{
    SpotFault, SpotOutcome, SpotPlan, SpotPlanner, SpotTarget,
};
use faultline_engine::script::FixableScript;
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text, say};
use faultline_lab::weak_spots::{MapRow, SpotMap, SpotPainter, SpotWindow, words};
use faultline_lessons::mistakes::spot_planner;
use faultline_player::base::route::find_protocol;
use faultline_player::player::picture;

use super::real_python::PythonOption;
use super::source::{self, Changes, Source};
use super::{Outcome, interrupt, language, write_json};
use crate::cli::weak_spots::report::SpotsReport;

pub(super) const EXIT_CODES: &str = "\
Exit codes:
  0  no harm was found, which proves nothing
  1  the run breaks a law or is stuck, with a fault or without any; being stuck after a crash for good
     counts only with --fault
  2  the request is invalid
  3  no harm was found, but a run was not judged, or none could be tried";

const NOT_COUNTED: Text = Text::new(
    "Being stuck after a crash for good does not count for the exit code. To count it, add `--fault crash-for-good`.",
    "崩溃后不再重启造成的卡住不影响退出码。如需计入，请加上 `--fault crash-for-good`。",
);

const STOPPED: Text = Text::new("stopped: the last map is incomplete", "已中止：最后一张图不完整");

#[derive(Args)]
pub(super) struct WeakSpotsArgs {
    /// Protocol, such as `lock/redis`, or a script
    #[arg(value_name = "PROTOCOL|SCRIPT")]
    subject: String,
    #[command(flatten)]
    changes: Changes,
    /// Try only this fault: `pause`, `crash`, `cut-off`, `delayed-message` or `slow-wire`, each also with a length as in
    /// `pause-5s`; `crash-for-good`, `lost-message` or `second-request` [default: all, the script's own or the classic
    /// one first]
    #[arg(long)]
    fault: Vec<String>,
    /// Map the 60 steps around this one, if the run has more [default: the script's own fault, or 1]
    #[arg(long, value_name = "STEP")]
    around: Option<usize>,
    /// Leave out the fixes, and the searches that judge them
    #[arg(long)]
    no_fixes: bool,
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

impl WeakSpotsArgs {
    /// Computes the maps and writes them. Text is written as soon as it is known. After Ctrl+C,
    /// writes the results so far.
    pub(super) fn answer(&self, out: &mut impl Write) -> Result<(Outcome, io::Result<()>), String> {
        let (run, lesson) = self.run()?;
        let plans = self.plans(spot_planner(&run, lesson.as_ref()))?;
        interrupt::catch();
        // The exit code needs all maps, so continue even if the pipe is closed.
        let mut written = Ok(());
        let mut write = |part: &dyn Fn(&mut dyn Write) -> io::Result<()>| {
            if written.is_ok() && !self.json && !self.svg {
                written = part(out).and_then(|()| out.flush());
            }
        };
        let mut maps: Vec<Painted> = Vec::new();
        for plan in plans {
            if maps.is_empty() {
                write(&|out| write_head(&plan, self.lang, out));
            }
            let mut painter = SpotPainter::new(plan.clone(), self.lang);
            // The text credits a cure by comparing it with the uncured row, so compute that row too.
            let rows = 1 + usize::from(plan.is_cured);
            let map = painter.paint_while(|map| {
                map.rows.len() <= rows && !map.is_painted && !interrupt::is_pressed()
            });
            write(&|out| write_map(&plan, map, self.lang, out));
            let map = painter.paint_while(|_| !interrupt::is_pressed());
            write(&|out| write_fixes(&plan, map, self.lang, out));
            if map.rows[0]
                .marks
                .iter()
                .any(|mark| mark.outcome.hurts() && !self.counts(&plan, mark.outcome))
            {
                write(&|out| writeln!(out, "  {}", NOT_COUNTED.say(self.lang)));
            }
            maps.push((plan, map.clone()));
            if interrupt::is_pressed() {
                super::complain(STOPPED.say(self.lang));
                break;
            }
        }
        Ok((self.outcome(&maps), written.and_then(|()| self.write_end(&maps, out))))
    }

    fn plans(&self, planner: SpotPlanner<'_>) -> Result<impl Iterator<Item = SpotPlan>, String> {
        let classic = planner.plan(None);
        let mut faults =
            self.fault.iter().map(|text| asked(text, &classic)).collect::<Result<Vec<_>, _>>()?;
        if faults.is_empty() {
            faults.push(classic.fault);
            faults.extend(classic.faults().into_iter().filter(|fault| *fault != classic.fault));
        }
        let plan = move |fault| {
            let mut plan = planner.plan(Some(fault));
            let own = plan.baseline.mine.as_ref().map(|mine| mine.spot.after);
            plan.steps = plan.baseline.steps_around(self.around.or(own).unwrap_or(1));
            if self.no_fixes || self.fault.is_empty() && fault != classic.fault {
                plan.fixes.clear();
            }
            plan
        };
        Ok(faults.into_iter().map(plan))
    }

    /// Plays the script, or the run with which the Playground opens the protocol.
    fn run(&self) -> Result<(Timeline, Option<FixableScript>), String> {
        if let Some(entry) = find_protocol(&self.subject) {
            // The run has only begun, so its later requests need no warning.
            let (script, _) = Source::of_opening(entry).with(&self.changes)?;
            return Ok((source::play_quietly(&script)?, None));
        }
        let source = Source::read_with(&self.subject, &PythonOption::NONE, &self.changes.set)?;
        let run = source::play(&source.with(&self.changes)?.0)?;
        Ok((run, Some(FixableScript { fix_it: source.fix_it().ok(), script: source.written })))
    }

    /// Tells whether an outcome on a map counts for the exit code.
    fn counts(&self, plan: &SpotPlan, outcome: SpotOutcome) -> bool {
        outcome == SpotOutcome::Harm
            || plan.fault != SpotFault::CrashForGood
            || !self.fault.is_empty()
    }

    fn outcome(&self, maps: &[Painted]) -> Outcome {
        let counted = maps.iter().flat_map(|(plan, map)| {
            let outcomes = map.rows[0].marks.iter().map(|mark| mark.outcome);
            outcomes.filter(|outcome| self.counts(plan, *outcome))
        });
        match counted.max() {
            _ if maps[0].0.faultless.is_some() => Outcome::Bad,
            Some(SpotOutcome::Harm | SpotOutcome::Stuck) => Outcome::Bad,
            Some(SpotOutcome::NotJudged) | None => Outcome::Unfinished,
            Some(SpotOutcome::Late | SpotOutcome::NoHarm) => Outcome::Good,
        }
    }

    /// Writes the picture, the JSON, or the last lines of the text.
    fn write_end(&self, maps: &[Painted], out: &mut impl Write) -> io::Result<()> {
        let (lang, (plan, map)) = (self.lang, &maps[0]);
        if self.svg {
            return writeln!(out, "{}", picture::of_weak_spots(plan, map, lang));
        }
        if self.json {
            return write_json(out, &SpotsReport::of(maps, lang));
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

/// Parses a `--fault`. A fault without a length gets the default length of its kind.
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

fn write_head(plan: &SpotPlan, lang: Lang, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{}", words::subject(lang, plan.baseline.run.setup()))?;
    if let Some(harm) = words::faultless(lang, plan) {
        writeln!(out, "{harm}")?;
    }
    let legend =
        words::LEGEND.map(|(outcome, text)| format!("{} {}", sign(outcome), text.say(lang)));
    writeln!(out, "{}", legend.join("   "))
}

fn write_map(plan: &SpotPlan, map: &SpotMap, lang: Lang, out: &mut dyn Write) -> io::Result<()> {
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
        if let Some(mine) = plan.my_spot().filter(|mine| mine.node == node) {
            let indent = width + mine.after.saturating_sub(*plan.steps.start());
            writeln!(out, "      {:indent$}^ {}", "", words::YOURS.say(lang))?;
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
        writeln!(out, "  {}", words::marks(lang, plan, map))?;
    }
    Ok(())
}

fn write_fixes(plan: &SpotPlan, map: &SpotMap, lang: Lang, out: &mut dyn Write) -> io::Result<()> {
    let (Some(victims), Some(attack)) =
        (words::victims(lang, plan, map), words::attack(lang, plan))
    else {
        return Ok(());
    };
    writeln!(out, "  {} {victims}", words::fixes_question(plan).say(lang))?;
    for nth in 0..plan.fixes.len() {
        let Some(text) = map.rows.get(nth + 1).and_then(|row| words::row_text(lang, row)) else {
            break;
        };
        let (title, remark) = words::fix(lang, plan, nth);
        let remark = if remark.is_empty() { remark } else { format!(" ({remark})") };
        writeln!(out, "    {}", labelled(lang, &format!("{title}{remark}"), &text))?;
    }
    writeln!(out, "  {attack}")
}

fn notable(row: &MapRow) -> impl Iterator<Item = SpotWindow<'_>> {
    row.windows().into_iter().filter(|window| window.first().outcome > SpotOutcome::Late)
}
