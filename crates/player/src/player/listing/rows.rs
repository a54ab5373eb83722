//! The marks on each line of the listings, at the playhead.

use std::rc::Rc;

use faultline_arenas::ledger::Claimed;
use faultline_arenas::simulation::{Health, Simulation};
use faultline_arenas::wording::Phrase;
use faultline_engine::Timeline;
use faultline_engine::catalog::Setup;
use faultline_engine::explore::Mistake;
use faultline_engine::own_names::Renaming;
use faultline_engine::words::Lang;
use faultline_engine::words::narrate::{node_name, shown_names};
use faultline_kernel::NodeId;
use faultline_lessons::listings::{LineId, Listings, Reading, Tracker};
use faultline_lessons::mistakes::{GuiltyLine, MissingLine, line_to_blame};
use faultline_lessons::{ReviewTask, Side};
use faultline_pictures::scene::palette;
use faultline_pictures::stage::initials;

use super::why_marks::{FigureNumber, WhyMarks};
use crate::player::run::Run;

/// The maximum number of new steps that the tracker reads per frame.
const STEPS_A_FRAME: usize = 400;
/// The number of steps after the playhead that are searched for a line's next execution.
const STEPS_AHEAD: usize = 2_000;

/// The badge that represents a machine on a line.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Badge {
    pub(super) name: Phrase,
    /// The letter that the machine has on the stage, if it has an own name.
    pub(super) own_initial: Option<String>,
    pub(super) colour: &'static str,
    pub(super) health: Health,
    pub(super) has_ended: bool,
}

fn own_initial(world: &Simulation, node: NodeId) -> Option<String> {
    world.own_words()?;
    let (shown, ours) = (shown_names(Lang::En, world), world.names());
    Renaming::of(world).name(&ours[node.index()])?;
    Some(initials(&shown, &ours, &world.machines()).swap_remove(node.index()))
}

/// The effect of the change that a line belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Change {
    /// A lesson's cure, or the removal of a listed mistake.
    Cure,
    /// A listed mistake that was not set before.
    Mistake,
    Other,
}

/// The marks on one line.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Row {
    pub(super) badges: Vec<Badge>,
    pub(super) readings: Vec<(Badge, Reading)>,
    /// Whether the current step ran the line.
    pub(super) has_run: bool,
    /// The kind of change, if the latest change of settings or the lesson's cure has altered the line.
    pub(super) change: Option<Change>,
    pub(super) is_to_blame: bool,
    /// Whether banks are in doubt. If they are on the line to blame, they are right to wait there.
    pub(super) is_in_doubt: bool,
    /// Whether the learner has wrongly marked the line in a review.
    pub(super) is_cleared: bool,
    /// The line that belongs above or below this one.
    pub(super) missing: Option<MissingLine>,
    /// The numbers of an open Why? whose steps ran the line.
    pub(super) numbers: Vec<FigureNumber>,
}

/// The marks on all lines.
pub(super) struct Rows {
    pub(super) of_roles: Vec<Vec<Row>>,
    /// The lines to keep in sight, the most important first.
    pub(super) wanted: Vec<LineId>,
    /// Whether the tracker has not yet reached the playhead. Until it does, only changed lines are marked.
    pub(super) is_behind: bool,
}

/// The listings of whichever run the player shows.
pub(super) struct ListingTracker {
    pub(super) tracker: Tracker,
    /// The lesson that the run belongs to.
    lesson: Option<&'static str>,
    /// The listings before the last change, and the effect of that change.
    before: Option<(Rc<Listings>, Change)>,
}

impl Change {
    fn between(old: &Setup, new: &Setup) -> Change {
        let has_more = |one: &Setup, other: &Setup| {
            let mut mistakes = Mistake::all_in(one);
            mistakes
                .any(|mistake| Mistake::all_in(other).all(|known| known.setting != mistake.setting))
        };
        if has_more(new, old) {
            Change::Mistake
        } else if has_more(old, new) {
            Change::Cure
        } else {
            Change::Other
        }
    }
}

fn lesson_of(run: &Run) -> Option<&'static str> {
    run.lesson_state().map(|lesson_state| lesson_state.lesson().id)
}

impl ListingTracker {
    pub(super) fn new(run: &Run) -> ListingTracker {
        let tracker = Tracker::new(&run.look());
        let uncured = run.lesson_state().map(|lesson_state| {
            // An introduction's runs cure nothing, so none of their lines counts as changed.
            let side = if lesson_state.lesson().is_introduction() {
                lesson_state.side()
            } else {
                Side::Mistake
            };
            // A fix that the learner tries may be wrong.
            let is_cure = lesson_state.side() == Side::Cure && !lesson_state.is_at_fix();
            let change = if is_cure { Change::Cure } else { Change::Other };
            (Rc::new(Listings::of(lesson_state.timeline_of(side).setup())), change)
        });
        ListingTracker { tracker, lesson: lesson_of(run), before: uncured }
    }

    /// Marks the lines. `why` has the marks of an open explanation.
    pub(super) fn rows(&mut self, run: &Run, why: &WhyMarks) -> Rows {
        let timeline = run.look();
        if self.tracker.setup() != timeline.setup() || self.lesson != lesson_of(run) {
            let old = std::mem::replace(self, ListingTracker::new(run)).tracker;
            if old.setup().entry.id == timeline.setup().entry.id {
                let change = Change::between(old.setup(), timeline.setup());
                self.before.get_or_insert_with(|| (old.listings().clone(), change));
            }
        }
        let step = timeline.position();
        let until = step.max(why.last_step());
        let is_behind = !self.tracker.follow(&timeline, until, STEPS_A_FRAME);
        let mut rows = Rows { of_roles: self.unmarked(), wanted: Vec::new(), is_behind };
        if is_behind {
            return rows;
        }
        if let Some(lesson_state) = run.lesson_state()
            && let Some((review, task)) =
                lesson_state.review.as_ref().zip(lesson_state.review_task())
        {
            for line in &review.marks {
                let row = &mut rows.of_roles[line.role][line.line];
                row.is_to_blame = review.is_right(*line);
                row.is_cleared = !row.is_to_blame && task == ReviewTask::Mark;
            }
            if task == ReviewTask::Mark {
                return rows;
            }
        }
        // In a review's task, even scrolling to the culprit would give it away.
        let lesson_state = (run.lesson_state()).filter(|lesson_state| {
            lesson_state.side() == Side::Mistake && lesson_state.review_task().is_none()
        });
        let culprit = lesson_state.as_ref().and_then(|lesson_state| {
            line_to_blame(lesson_state.lesson().id, timeline.setup(), self.tracker.listings())
        });
        if let Some((line, _)) = why.guilty {
            rows.blame(line, &timeline, !why.is_in_lesson);
        } else if let Some(line) = culprit
            && lesson_state.is_some_and(|lesson_state| lesson_state.shows_its_damage())
        {
            rows.blame(line, &timeline, false);
        }
        if let Some(lesson_state) = run.lesson_state()
            && (lesson_state.begins_a_run() || lesson_state.ends() && !lesson_state.is_at_fix())
            && lesson_state.arrived()
        {
            rows.want_changes();
        }
        self.mark_machines(&timeline, culprit.map(|line| line.id), &mut rows);
        for (line, number) in why.numbers(&self.tracker, &timeline) {
            rows.want(line).numbers.push(number);
        }
        rows
    }

    /// Creates a row for each line, marking only the changed lines. If most of a role's lines
    /// differ, the listing counts as different code and no line is marked.
    fn unmarked(&self) -> Vec<Vec<Row>> {
        let is_new = |code: &str| {
            self.before.as_ref().is_some_and(|(before, _)| {
                !before
                    .roles
                    .iter()
                    .flat_map(|role| &role.lines)
                    .any(|old| old.code.trim() == code.trim())
            })
        };
        let mut of_roles = Vec::new();
        for role in &self.tracker.listings().roles {
            let mut rows = vec![Row::default(); role.lines.len()];
            let changed: Vec<usize> =
                (0..rows.len()).filter(|line| is_new(&role.lines[*line].code)).collect();
            if changed.len() * 2 <= rows.len() {
                let change = self.before.as_ref().map(|(_, change)| *change);
                changed.into_iter().for_each(|line| rows[line].change = change);
            }
            of_roles.push(rows);
        }
        of_roles
    }

    /// Adds the machines' badges and values. Scrolling prefers the line of the machine that acted
    /// last, then `culprit` or its cure.
    fn mark_machines(&self, run: &Timeline, culprit: Option<LineId>, rows: &mut Rows) {
        let (step, world, listings) = (run.position(), run.world(), self.tracker.listings());
        let line_of = |node: NodeId| {
            Some(LineId {
                role: listings.role_of(node)?,
                line: self.tracker.position(node, step).line?,
            })
        };
        let mut recent =
            (1..=step).rev().take(STEPS_A_FRAME).filter_map(|step| run.index().node(step));
        rows.wanted.extend(recent.find_map(line_of));
        rows.wanted.extend(culprit);
        rows.want_changes();
        for (node, colour) in (0..).map(NodeId).zip(palette(world)) {
            let (Some(role), Some(health)) = (listings.role_of(node), world.health(node)) else {
                continue;
            };
            let position = self.tracker.position(node, step);
            let badge = Badge {
                name: node_name(world, node),
                own_initial: own_initial(world, node),
                colour,
                health,
                has_ended: position.has_ended,
            };
            // After a task has ended, show only its stale values.
            for reading in
                position.readings.iter().filter(|reading| reading.is_stale || !position.has_ended)
            {
                rows.of_roles[role][reading.line].readings.push((badge.clone(), reading.clone()));
                rows.wanted.extend(reading.is_stale.then_some(LineId { role, line: reading.line }));
            }
            if let Some(line) = line_of(node) {
                rows.want(line).badges.push(badge);
            }
        }
        self.tracker.lines_at(step).for_each(|line| rows.want(line).has_run = true);
    }

    /// Finds the next step that runs `line`, playing ahead if necessary. Wraps around to the first
    /// such step of the run.
    pub(super) fn next_step_of(&mut self, line: LineId, run: &Timeline) -> Option<usize> {
        let (here, mut ahead) = (run.position(), run.clone());
        for step in here + 1..=here + STEPS_AHEAD {
            if step > ahead.len() && ahead.is_quiet() || ahead.step().is_err() {
                break;
            }
            self.tracker.follow(&ahead, step, usize::MAX);
            if self.tracker.lines_at(step).any(|ran| ran == line) {
                return Some(step);
            }
        }
        self.tracker.steps_of(line).next()
    }
}

impl Rows {
    /// Marks a guilty line. Unless `tells_all`, a missing line is marked without saying what it would do.
    fn blame(&mut self, GuiltyLine { id, missing }: GuiltyLine, run: &Timeline, tells_all: bool) {
        let row = self.want(id);
        row.is_to_blame = missing.is_none();
        row.missing = missing.map(|line| if tells_all { line } else { line.untold() });
        row.is_in_doubt = Claimed::InDoubt.among(&run.world().score().claims).next().is_some();
    }

    /// Adds the changed lines to the lines to keep visible.
    fn want_changes(&mut self) {
        for (role, lines) in self.of_roles.iter().enumerate() {
            let changed = (0..lines.len()).filter(|line| lines[*line].change.is_some());
            self.wanted.extend(changed.map(|line| LineId { role, line }));
        }
    }

    /// Adds a line to the lines to keep visible, and returns its row.
    fn want(&mut self, id: LineId) -> &mut Row {
        self.wanted.push(id);
        &mut self.of_roles[id.role][id.line]
    }
}
