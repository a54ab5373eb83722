//! Tries a fault at every step of a request, and keeps the run that ends worst.

use faultline_arenas::ledger::{Claimed, Law, Payment, Settlement};
use faultline_engine::explain::weak_spots::{Baseline, Reduction, Spot, SpotFault, SpotTarget};
use faultline_engine::run::instruction::Move;
use faultline_engine::run::is_precursor;
use faultline_engine::{Instruction, Script, Timeline, Until};
use faultline_kernel::{Action, Span};

use super::{Design, DesignTable, Fault, Strike};

/// The number of steps at which a run counts as endless. Runs that end take fewer than half as many.
const MOST_STEPS: usize = 600;
/// The number of steps after a request's end that still belong to it, such as an acknowledgement or a lock's release.
const CLEAN_UP: usize = 4;

/// The harm that a run does, in order of increasing severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CellHarm {
    None,
    Unfinished,
    /// The number of banks that keep a reservation for ever.
    Reserved(usize),
    /// The number of banks that keep an account locked for ever.
    Locked(usize),
    HalfDone,
    /// A law is broken, but no customer has noticed yet.
    Precursor,
    Damage,
}

/// A run and its outcome.
pub(super) struct Cell {
    pub(super) harm: CellHarm,
    pub(super) broken: Option<Law>,
    pub(super) payment: Payment,
    /// Whether the request was declined. Always false if the table does not distinguish that case.
    pub(super) is_declined: bool,
    /// The time from the request to its end.
    pub(super) time: Span,
    /// The number of messages sent during `time`.
    pub(super) messages: usize,
    /// The step that shows the outcome.
    pub(super) step: usize,
    pub(super) struck_after: usize,
    pub(super) script: Script,
}

/// Finds a design's worst run under a fault.
/// The first run with damage wins. Other ties go to the run with the fault after the `preferred` step.
pub(super) fn find(
    table: &DesignTable,
    design: &Design,
    fault: &Fault,
    preferred: Option<usize>,
) -> Option<Cell> {
    let lines = [design.setup, fault.given, table.request].map(str::lines);
    let is_rule = |line: &&str| line.starts_with("at ") || line.starts_with("when ");
    let (rules, setup): (Vec<_>, Vec<_>) = lines.into_iter().flatten().partition(is_rule);
    let text = [setup, rules].concat().join("\n");
    let script = Script::parse(&text).ok()?;
    let unstruck = Baseline::new(play(&script, 0, &[])?, Reduction::Nothing);
    let rank = |cell: &Cell| {
        (cell.harm, cell.is_declined, cell.time, Some(cell.struck_after) == preferred)
    };
    let mut worst: Option<Cell> = None;
    for (step, moves) in strikes(table, &fault.strike, &text, &unstruck)? {
        // There may be no message to duplicate at this step.
        let Some(run) = play(&script, step, &moves) else { continue };
        let cell = Cell::of(table, &run, step)?;
        if cell.harm == CellHarm::Damage {
            return Some(cell);
        }
        if worst.as_ref().is_none_or(|worst| rank(&cell) > rank(worst)) {
            worst = Some(cell);
        }
    }
    worst
}

/// Lists the ways to inject a fault into a script's run, each as a step and the moves that follow it.
fn strikes(
    table: &DesignTable,
    strike: &Strike,
    script: &str,
    baseline: &Baseline,
) -> Option<Vec<(usize, Vec<Move>)>> {
    let run = &baseline.run;
    let at = |spot: Spot, action, lasts| {
        (
            spot.after,
            vec![Move::Give { wait: Span::ZERO, instruction: Instruction::Do(action), lasts }],
        )
    };
    let last = last_event(run, table.ends).map_or(run.len(), |end| run.len().min(end + CLEAN_UP));
    let steps = last_event(run, &["submits"])?..=last;
    Some(match strike {
        Strike::Nothing => vec![(0, Vec::new())],
        Strike::AtAnyStep(lines) => {
            let read = |line| Script::parse(&format!("{script}\n{line}")).ok();
            let moves = lines.lines().filter_map(read).flat_map(|script| script.moves);
            let moves: Vec<Move> = moves.map(|line| line.what).collect();
            let mut strikes: Vec<_> = steps.clone().map(|step| (step, moves.clone())).collect();
            // Crashes within a step come last, so that the simpler of two equal runs is shown.
            if let [Move::Give { instruction, lasts, .. }] = &moves[..]
                && let Instruction::Do(Action::Crash { node, .. }) = *instruction
            {
                for spot in baseline.spots(SpotFault::CrashForGood, steps) {
                    if let SpotTarget::Sending(sends) = spot.target
                        && spot.node == node.0
                    {
                        strikes.push(at(spot, Action::CrashSending { node, sends }, *lasts));
                    }
                }
            }
            strikes
        }
        Strike::AnyMessage(action) => {
            let strike = |spot| match baseline.actions(SpotFault::LostMessage, spot)[..] {
                [Action::Drop(message)] => Some(at(spot, action(message), None)),
                _ => None,
            };
            baseline.spots(SpotFault::LostMessage, steps).into_iter().filter_map(strike).collect()
        }
    })
}

/// Plays a script to its end, with `moves` inserted after `step`. Returns `None` if a move is refused.
fn play(script: &Script, step: usize, moves: &[Move]) -> Option<Timeline> {
    let mut run = script.timeline();
    run.limit(MOST_STEPS);
    run.play(Until::Steps(step as u32)).ok()?;
    moves.iter().try_for_each(|fault| run.make(fault)).ok()?;
    // An endless run is judged by its state at the step limit.
    let _ = run.play(Until::Quiet);
    Some(run)
}

/// Finds the last step with one of these events, each a verb with or without its node.
fn last_event(run: &Timeline, events: &[&str]) -> Option<usize> {
    let names = run.world().names();
    let (step, _) = run.index().events().iter().rfind(|(_, event)| {
        let (node, verb) = (names[event.node.index()].as_str(), event.verb.name);
        events.iter().any(|wanted| *wanted == verb || wanted.split_once(' ') == Some((node, verb)))
    })?;
    Some(*step as usize)
}

impl Cell {
    /// Judges a run whose current step is its last.
    pub(super) fn of(table: &DesignTable, run: &Timeline, struck_after: usize) -> Option<Cell> {
        let (index, arena, breaches) = (run.index(), run.setup().entry.arena, run.broken());
        let harmful = breaches.iter().filter(|(law, _)| arena.trials.laws.contains(law));
        let broken = harmful.min_by_key(|(law, _)| is_precursor(*law));
        let is_blocked = breaches.iter().any(|(law, _)| law.is_of_the_end);
        let end = if is_blocked { None } else { last_event(run, table.ends) };
        let payment = run.world().books().payments.first()?.clone();
        let count =
            |kind| index.claims(run.len()).iter().filter(|claim| claim.kind == kind).count();
        let harm = match (broken, count(Claimed::InDoubt), count(Claimed::Reserved)) {
            (Some((law, _)), ..) if is_precursor(*law) => CellHarm::Precursor,
            (Some(_), ..) => CellHarm::Damage,
            _ if end.is_some() => CellHarm::None,
            (_, banks @ 1.., _) => CellHarm::Locked(banks),
            (_, _, banks @ 1..) => CellHarm::Reserved(banks),
            _ if payment.times() == 1 && (arena.outcome)(&payment).is_bad => CellHarm::HalfDone,
            _ => CellHarm::Unfinished,
        };
        // If the final event names a node, the same node submitted the request.
        let node = table.ends.first()?.split_once(' ').map(|(node, _)| format!("{node} submits"));
        let start = last_event(run, &[node.as_deref().unwrap_or("submits")])?;
        let end = end.unwrap_or(start);
        Some(Cell {
            harm,
            broken: broken.map(|(law, _)| *law),
            time: index.time(end).minus(index.time(start)),
            messages: index.sent_between(start, end - 1).len(),
            // The second payment breaks the law, but only the run's end shows a third.
            step: match broken {
                Some((_, step)) if payment.times() < 3 => *step as usize,
                _ => run.len(),
            },
            is_declined: table.declined.is_some() && payment.settlement == Settlement::Declined,
            payment,
            struck_after,
            script: Script::of(run, ""),
        })
    }
}
