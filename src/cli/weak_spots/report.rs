//! The JSON of `faultline weak-spots`.

use faultline_engine::Script;
use faultline_engine::explain::weak_spots::{Reduction, SpotOutcome, SpotPlan, SpotTarget};
use faultline_engine::words::Lang;
use faultline_kernel::Action;
use faultline_lab::weak_spots::{SpotMap, SpotWindow, words};
use faultline_player::base::route::protocol_id;
use serde::Serialize;

use super::Painted;

/// The output of `--json`.
#[derive(Serialize)]
pub(super) struct SpotsReport {
    protocol: String,
    /// The harm that the run does without any fault.
    without_any_fault: Option<String>,
    maps: Vec<MapReport>,
}

#[derive(Serialize)]
struct MapReport {
    fault: String,
    /// The part of the original run that was removed before mapping.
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
    /// For a crash within the next step: the number of messages that are sent first.
    sending: Option<u16>,
    /// Whether the crash comes within the next step, after sending and before saving.
    saving: bool,
    /// The recipient, if the fault hits a message.
    to: Option<String>,
    width_us: u64,
    outcome: SpotOutcome,
    law: Option<String>,
    sentence: String,
    /// Whether the script's own fault lies in this window.
    mine: bool,
    /// A run with the fault in this window, unless the outcome is harmless or only late.
    script: Option<String>,
}

#[derive(Serialize)]
struct FixReport {
    title: String,
    remark: String,
    protocol: String,
    outcome: SpotOutcome,
    /// The width of the harmful window under this fix; `null` if the fault does no harm.
    width_us: Option<u64>,
    verdict: String,
    /// `open`, `moved`, `partial`, `undecided` or `closed`.
    grade: &'static str,
    /// The fix's verdict, as `why --fixes` has it; `null` if the search did not judge it.
    standing: Option<&'static str>,
    /// The run that refutes the fix, if the map's fault does not.
    script: Option<String>,
}

impl SpotsReport {
    pub(super) fn of(maps: &[Painted], lang: Lang) -> SpotsReport {
        let (plan, _) = &maps[0];
        SpotsReport {
            protocol: protocol_id(plan.baseline.run.setup().entry),
            without_any_fault: words::faultless(lang, plan),
            maps: maps.iter().map(|painted| MapReport::of(painted, lang)).collect(),
        }
    }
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
                mine: map.my_mark(plan).is_some_and(|mine| window.0.contains(&mine)),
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
            runs: map.rows[0].marks.len(),
            windows: map.rows[0].windows().iter().map(window).collect(),
            fixes: FixReport::all(plan, map, lang),
        }
    }
}

impl FixReport {
    fn all(plan: &SpotPlan, map: &SpotMap, lang: Lang) -> Vec<FixReport> {
        let report = |nth: usize| {
            let (title, remark) = words::fix(lang, plan, nth);
            let row = map.rows.get(nth + 1)?;
            let (verdict, grade) = (words::row_text(lang, row)?, row.grade()?);
            let standing = row.verdict.as_ref().map(|verdict| verdict.standing().name());
            let (outcome, script) = (row.outcome()?, row.refutation().map(str::to_owned));
            let hurting =
                map.exposure(plan, nth + 1).filter(|exposure| exposure.worst.outcome.hurts());
            let (protocol, width_us) = (
                protocol_id(plan.fixes[nth].setup.entry),
                hurting.map(|exposure| exposure.width.as_us()),
            );
            Some(FixReport {
                title,
                remark,
                protocol,
                outcome,
                width_us,
                verdict,
                grade,
                standing,
                script,
            })
        };
        (0..plan.fixes.len()).filter_map(report).collect()
    }
}
