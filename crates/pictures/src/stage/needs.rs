//! A survey of a run before it is drawn: who talks to whom, and how much room each card needs at most.
//!
//! The measured sizes never shrink, so cards keep their positions while a run plays or rewinds.
//! Only a new fault, or a run beyond [`MOST_STEPS`], can make a card grow.

use faultline_arenas::card::{Card, Item, Machine};
use faultline_arenas::descriptor::Formation;
use faultline_arenas::ledger::Cents;
use faultline_arenas::simulation::{Health, Simulation};
use faultline_arenas::wording::Phrase;
use faultline_engine::own_names::Renaming;
use faultline_engine::words::{Lang, narrate};
use faultline_engine::{By, Index, Timeline, Until};
use faultline_kernel::{Action, NodeId, Span};
use faultline_lessons::listings::Tracker;

use super::content::{self, Piece};
use super::grid::Row;
use super::initials::initials;
use super::items::Column;
use super::layout::{DISK_PADDING, MEMORY_PADDING};
use super::log::MOST_CELLS;
use super::pen::Pen;
use super::special_items::SHARDS;
use crate::scene::claims::{Content, contents, is_served};
use crate::scene::palette;

/// The widths that a card's content can have. The survey measures it at each.
pub(super) const WIDTHS: [f64; 8] = [70.0, 88.0, 118.0, 150.0, 182.0, 226.0, 300.0, 430.0];

/// The number of steps that are measured in advance. Later steps are measured when they are shown.
const MOST_STEPS: usize = 400;
/// The number of steps of the fault-free run that are measured, to find the cards' usual content.
const USUAL_STEPS: u32 = 80;

/// The statement length above which a server gets a wide card.
const LONG_SQL: usize = 60;

/// The room for a card.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Need {
    /// The heights of memory and disk at each of the [`WIDTHS`].
    pub(super) heights: [[f64; 2]; WIDTHS.len()],
    /// The number of log cells to make room for. A table or a long statement counts as 1, to get a wide card.
    pub(super) cells: usize,
    pub(super) takes_part: bool,
    /// Whether the grid shows a fact beside the node's log.
    pub(super) has_fact: bool,
    /// Whether the node leads, and has its followers' logs marked.
    pub(super) has_followers: bool,
    /// Whether the node's log has a payment or more than two entries, and so more than new leaders' first entries.
    pub(super) has_entries: bool,
    /// The length of the longest log that the run starts from.
    pub(super) given_entries: usize,
    /// Whether the card shows a statement, whose button always needs its room.
    pub(super) has_statement: bool,
    /// Whether the card shows anything other than a tally.
    has_more: bool,
}

impl Need {
    /// Tells whether a disc can stand for the card.
    pub(super) fn is_only_a_log(&self) -> bool {
        self.cells > 0 && !self.has_more
    }
}

/// The part of `StageNeeds` that determines the layout.
#[derive(Clone, Debug, PartialEq)]
pub struct Cast {
    pub machines: Vec<Machine>,
    pub(super) formation: Formation,
    /// The nodes' names in scripts, by which the machines of two runs are matched.
    pub names: Vec<String>,
    pub(super) needs: Vec<Need>,
    /// The pairs of nodes that exchange messages, with the lower id first.
    pairs: Vec<(NodeId, NodeId)>,
}

impl Cast {
    pub(super) fn named(&self, name: &str) -> Option<NodeId> {
        self.names.iter().position(|known| known == name).map(|at| NodeId(at as u8))
    }

    /// Adds the room and the wires that machines of the same names have in another run.
    pub fn include(&mut self, other: &Cast) {
        for (name, theirs) in other.names.iter().zip(&other.needs) {
            let Some(node) = self.named(name) else { continue };
            let need = &mut self.needs[node.index()];
            let heights = need.heights.as_flattened_mut().iter_mut();
            for (height, their_height) in heights.zip(theirs.heights.as_flattened()) {
                *height = height.max(*their_height);
            }
            need.cells = need.cells.max(theirs.cells);
            need.takes_part |= theirs.takes_part;
            need.has_fact |= theirs.has_fact;
            need.has_followers |= theirs.has_followers;
            need.has_entries |= theirs.has_entries;
            need.given_entries = need.given_entries.max(theirs.given_entries);
            need.has_statement |= theirs.has_statement;
            need.has_more |= theirs.has_more;
        }
        for (one, another) in &other.pairs {
            let ends = [one, another].map(|end| self.named(&other.names[end.index()]));
            if let [Some(one), Some(another)] = ends {
                self.connect(one, another);
            }
        }
    }

    pub(super) fn talks(&self, one: NodeId, other: NodeId) -> bool {
        self.pairs.contains(&(one.min(other), one.max(other)))
    }

    pub(super) fn connect(&mut self, one: NodeId, other: NodeId) {
        if one != other && !self.talks(one, other) {
            self.pairs.push((one.min(other), one.max(other)));
            self.needs[one.index()].takes_part = true;
            self.needs[other.index()].takes_part = true;
        }
    }
}

/// The reference values for one node's lease rings and coins.
#[derive(Default)]
pub(super) struct Scales {
    pub(super) longest_lease: Span,
    /// The first amount under each label.
    pub(super) opening: Vec<(Phrase, Cents)>,
}

pub struct StageNeeds {
    pub lang: Lang,
    /// The names on the cards.
    pub names: Vec<String>,
    /// The letters on the machines' small discs.
    initials: Vec<String>,
    pub(super) renaming: Renaming,
    pub cast: Cast,
    pub(super) colours: Vec<&'static str>,
    pub(super) scales: Vec<Scales>,
    /// The longest time that each timer was set for, by its node and name.
    timers: Vec<(NodeId, String, Span)>,
    /// Whether replicas have their logs in a grid, and not on their cards.
    pub(super) has_grid: bool,
    /// Whether servers show their statements. In a lesson, the listing shows them instead.
    pub(super) shows_sql: bool,
    /// The worth of a coin.
    pub(super) coin: Cents,
    /// The memory and disk of each node that were measured last.
    measured: Vec<[Vec<Piece>; 2]>,
    /// The branch that was last measured, and the number of the user's actions in it.
    followed: Option<(usize, usize)>,
    /// The history of what servers have read, for a run of SQL.
    pub(super) tracker: Option<Tracker>,
}

impl StageNeeds {
    pub(super) fn blank(run: &Timeline, lang: Lang) -> StageNeeds {
        let (world, names) = (run.world(), narrate::shown_names(lang, run.world()));
        let amounts = world.books().payments.into_iter().map(|it| it.amount).filter(|it| it.0 > 0);
        let (formation, mut colours) = (run.setup().entry.descriptor().formation, palette(world));
        if formation == Formation::Shards {
            let caches = colours
                .iter_mut()
                .zip(world.machines())
                .filter(|(_, kind)| *kind == Machine::Cache);
            caches.zip(SHARDS).for_each(|((colour, _), shard)| *colour = shard);
        }
        // Given logs are the run's subject, however short they are.
        let logs = run.setup().settings.logs();
        let given_entries =
            (0..names.len()).map(|nth| logs.of(nth).terms.len()).fold(0, usize::max);
        let need = Need { has_entries: given_entries > 0, given_entries, ..Need::default() };
        StageNeeds {
            lang,
            initials: initials(&names, &world.names(), &world.machines()),
            renaming: Renaming::of(world),
            shows_sql: false,
            cast: Cast {
                machines: world.machines(),
                formation,
                names: world.names(),
                needs: vec![need; names.len()],
                pairs: Vec::new(),
            },
            colours,
            has_grid: formation != Formation::Chain
                && world.machines().iter().filter(|kind| **kind == Machine::Replica).count() > 1,
            scales: names.iter().map(|_| Scales::default()).collect(),
            timers: Vec::new(),
            coin: amounts.fold(Cents::whole(100), common_divisor),
            measured: vec![Default::default(); names.len()],
            followed: None,
            tracker: None,
            names,
        }
    }

    pub fn of(run: &Timeline, lang: Lang) -> StageNeeds {
        StageNeeds::filled(StageNeeds::blank(run, lang), run)
    }

    /// Measures only the step at the run's playhead.
    pub fn at_playhead(run: &Timeline, lang: Lang) -> StageNeeds {
        let mut survey = StageNeeds::blank(run, lang);
        super::StageState::of(run, &mut survey);
        survey
    }

    pub fn with_sql(run: &Timeline, lang: Lang) -> StageNeeds {
        StageNeeds::filled(StageNeeds { shows_sql: true, ..StageNeeds::blank(run, lang) }, run)
    }

    fn filled(mut survey: StageNeeds, run: &Timeline) -> StageNeeds {
        let mut usual = run.undisturbed(0, run.setup().seed);
        // Ignore the error, as the run may end sooner.
        let _ = usual.play(Until::Steps(USUAL_STEPS));
        survey.look_through(&usual);
        survey.follow(run);
        survey
    }

    /// Measures the run again if its branch or the user's actions have changed.
    /// Plays a copy ahead to include future steps.
    pub fn follow(&mut self, run: &Timeline) {
        let first = run.branch().log().iter().take(MOST_STEPS);
        let by_hand = first.filter(|it| matches!(it.by, By::Hand { .. })).count();
        let course = (run.current().0, by_hand);
        if self.followed.replace(course) == Some(course) {
            return;
        }
        if run.len() >= MOST_STEPS {
            return self.look_through(run);
        }
        let mut ahead = run.clone();
        ahead.seek(run.len());
        ahead.limit(MOST_STEPS);
        // Ignore the error, as the run may never become quiet.
        let _ = ahead.play(Until::Quiet);
        self.look_through(&ahead);
    }

    /// Prepares for a single picture of another run of the same machines, without looking through its steps.
    pub fn glance_at(&mut self, run: &Timeline) {
        self.tracker = None;
        self.connect_wires(run);
    }

    fn connect_wires(&mut self, run: &Timeline) {
        for message in run.index().messages() {
            self.cast.connect(message.from, message.to);
        }
    }

    pub(super) fn look_through(&mut self, run: &Timeline) {
        let branch = run.branch();
        self.connect_wires(run);
        self.scales.iter_mut().for_each(|it| it.opening.clear());
        self.measured.fill(Default::default());
        let mut world = branch.world(0);
        let mut cards = cards(&world);
        for step in 0..=branch.len().min(MOST_STEPS) {
            branch.replay(&mut world, step.saturating_sub(1), step);
            let actor = branch.index().node(step);
            if let Some(node) = actor {
                cards[node.index()] = world.card(node).unwrap_or_default();
                let is_own = matches!(branch.log()[step - 1].step.action, Action::Fire { .. });
                self.cast.needs[node.index()].takes_part |= !is_own;
            }
            let (claims, locking) = (claims(branch.index(), step), content::locking(&cards));
            for (node, card) in (0..).map(NodeId).zip(&cards) {
                if actor.is_none_or(|actor| actor == node) {
                    for timer in world.timers(node) {
                        self.whole(node, &timer.name, timer.remaining);
                    }
                }
                let readings = self.readings(run, step, node, card);
                let memory = content::memory(node, card, readings, &claims, &locking, self);
                let mut disk = content::disk(card, None);
                self.take_row(node, card, &mut disk);
                self.measure(node, world.health(node), [&memory, &disk]);
            }
        }
    }

    /// Records a timer's remaining time. Returns the longest time seen for that timer, which serves as its full length.
    pub(super) fn whole(&mut self, node: NodeId, timer: &str, left: Span) -> Span {
        let Some((.., whole)) = self.timers.iter_mut().find(|it| it.0 == node && it.1 == timer)
        else {
            self.timers.push((node, timer.to_owned(), left));
            return left;
        };
        *whole = left.max(*whole);
        *whole
    }

    pub fn longest_timer(&self) -> Span {
        self.timers.iter().map(|it| it.2).max().unwrap_or_default()
    }

    /// Takes a replica's log from its disk, and makes room for it in the grid.
    pub(super) fn take_row(
        &mut self,
        node: NodeId,
        card: &Card,
        disk: &mut Vec<Piece>,
    ) -> Option<Row> {
        let row = (self.has_grid && self.cast.kind(node) == Machine::Replica)
            .then(|| Row::take(disk))??;
        let need = &mut self.cast.needs[node.index()];
        need.cells = need.cells.max((row.last() as usize).clamp(1, MOST_CELLS));
        need.has_entries |= row.last() > 2 || row.cells.iter().any(|cell| cell.is_payment);
        need.has_fact |= row.fact.is_some();
        need.has_followers |= !card.followers.is_empty();
        Some(row)
    }

    /// Makes room for what a node has in memory and on disk.
    pub(super) fn measure(
        &mut self,
        node: NodeId,
        health: Option<Health>,
        mut parts: [&[Piece]; 2],
    ) {
        // A disk that only shows after a crash takes the memory's place.
        let is_swapped =
            health == Some(Health::Down) && self.cast.needs[node.index()].heights[0][1] == 0.0;
        if is_swapped {
            parts = [parts[1], &[]];
        }
        for (part, pieces) in parts.into_iter().enumerate() {
            if self.measured[node.index()][part] == pieces {
                continue;
            }
            for piece in pieces {
                let is_tally = matches!(piece, Piece::Item(Item::Tally(_)));
                self.cast.needs[node.index()].has_more |= !is_tally;
                if let Piece::Item(item)
                | Piece::Large(item)
                | Piece::Unsynced(item)
                | Piece::Record(item, _) = piece
                {
                    self.note(node, item);
                }
            }
            for (nth, width) in WIDTHS.into_iter().enumerate() {
                let height =
                    Column::new(&mut Pen::default(), self, node, (0.0, 0.0), width).pieces(pieces);
                let most = &mut self.cast.needs[node.index()].heights[nth][part];
                let rim =
                    if is_swapped && height > 0.0 { DISK_PADDING - MEMORY_PADDING } else { 0.0 };
                *most = most.max(height + rim);
            }
            self.measured[node.index()][part] = pieces.to_vec();
        }
    }

    fn note(&mut self, node: NodeId, item: &Item) {
        let scales = &mut self.scales[node.index()];
        match item {
            Item::Lock(lock) => {
                scales.longest_lease = scales.longest_lease.max(lock.left.unwrap_or_default())
            }
            Item::Amount(label, amount) if scales.opening.iter().all(|it| it.0 != *label) => {
                scales.opening.push((label.clone(), *amount));
            }
            Item::Table(_) => self.cast.needs[node.index()].cells = 1,
            Item::Code(code) => {
                let need = &mut self.cast.needs[node.index()];
                need.has_statement = true;
                if self.shows_sql && code.sql.len() > LONG_SQL {
                    need.cells = 1;
                }
            }
            Item::Log(cells) => {
                let need = &mut self.cast.needs[node.index()];
                need.cells = need.cells.max(cells.len().min(MOST_CELLS));
            }
            _ => {}
        }
    }

    pub fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }

    pub(super) fn initial(&self, node: NodeId) -> &str {
        self.initials.get(node.index()).map_or("?", String::as_str)
    }

    /// Renders a phrase in the stage's language, with the run's own names.
    pub(super) fn said(&self, text: &Phrase) -> String {
        self.renaming.apply(narrate::phrase(self.lang, text))
    }

    /// Renders a role. `coordinator` stays, also where a machine of that name has got another.
    pub(super) fn role(&self, role: &Phrase) -> String {
        let said = self.said(role);
        if self.names.contains(&said) { narrate::phrase(self.lang, role) } else { said }
    }

    pub(super) fn colour(&self, node: NodeId) -> &'static str {
        self.colours.get(node.index()).copied().unwrap_or_default()
    }
}

pub(super) fn cards(world: &Simulation) -> Vec<Card> {
    (0..).map_while(|id| world.card(NodeId(id))).collect()
}

/// Judges the claims after a step.
pub(super) fn claims(index: &Index, step: usize) -> Vec<Content> {
    contents(index.claims(step), is_served(index))
}

fn common_divisor(one: Cents, other: Cents) -> Cents {
    if other.0 == 0 { one } else { common_divisor(other, Cents(one.0 % other.0)) }
}
