//! The replicas' logs in one grid: a row for each replica, and a column for each index. Long logs show their ends.

use faultline_arenas::card::{Cell, Follower, Item};
use faultline_arenas::wording::Phrase;
use faultline_engine::Timeline;
use faultline_engine::words::narrate::phrase;
use faultline_engine::words::{Text, stage as words};
use faultline_kernel::{Action, NodeId};

use super::content::Piece;
use super::items::Column;
use super::needs::Cast;
use super::pen::{FAULT, INHERITED, Pen, Point, Shape, WRONG, around, bold, plain};
use super::{Icon, Layout, StageNeeds, StageState, log};
use crate::scene::GREY;
use crate::scene::labels::Rect;

const TITLE: Text = Text::new("Logs", "日志");
const LEGEND: Text = Text::new("filled: known committed", "实心：已知提交");
const TERMS: Text = Text::new("terms; filled: known committed", "数字是任期；实心：已知提交");
const ENDS_AT: Text = Text::new("← ends at {}", "← 止于 {}");

/// The height of the title and the indexes. `INITIALS` and `FACT` are the widths of the columns beside the logs.
const HEAD: f64 = 39.0;
const INITIALS: f64 = 28.0;
const FACT: f64 = 58.0;
const PADDING: f64 = 6.0;
/// The height that the rows give up, so that the legend of a leader's marks fits in the bottom padding.
const FOOT: f64 = 8.0;
/// The minimum and maximum distance between columns. `ROW` is the same for rows.
const COLUMN: Point = (29.0, 84.0);
const ROW: Point = (22.0, 42.0);
/// The minimum distance between the columns of given logs. Their cells need only a term, and all should be in sight.
const GIVEN_COLUMN: f64 = 22.0;
/// The number of changes of the books for which an overwritten entry stays visible.
const REMEMBERED: usize = 120;

/// A replica's disk, as the grid shows it.
pub(super) struct Row {
    pub(super) cells: Vec<Cell>,
    is_unsynced: bool,
    /// A label and its value, such as a vote, and whether a crash could lose it.
    pub(super) fact: Option<(Phrase, Phrase, bool)>,
    /// The payments in the log that other entries have recently overwritten.
    overwritten: Vec<Cell>,
}

impl Row {
    /// Removes the log and the first fact from `disk`, and returns them as a row.
    pub(super) fn take(disk: &mut Vec<Piece>) -> Option<Row> {
        let mut take = |is_it: fn(&Item) -> bool| {
            let is_wanted =
                |it: &Piece| matches!(it, Piece::Item(it) | Piece::Unsynced(it) if is_it(it));
            match disk.remove(disk.iter().position(is_wanted)?) {
                Piece::Item(item) => Some((item, false)),
                Piece::Unsynced(item) => Some((item, true)),
                _ => None,
            }
        };
        let (Item::Log(cells), is_unsynced) = take(|it| matches!(it, Item::Log(_)))? else {
            return None;
        };
        let fact = match take(|it| matches!(it, Item::Fact(..))) {
            Some((Item::Fact(label, value), is_unsynced)) => Some((label, value, is_unsynced)),
            _ => None,
        };
        Some(Row { cells, is_unsynced, fact, overwritten: Vec::new() })
    }

    /// Fills `overwritten` from the last step in which the node dropped a payment from its log.
    pub(super) fn recall(&mut self, run: &Timeline, node: NodeId) {
        let changes = run.index().posting_changes();
        let past = &changes[..changes.partition_point(|(at, _)| *at as usize <= run.position())];
        let since = past[past.len().saturating_sub(REMEMBERED)].0 as usize;
        let drops = |step: &usize| {
            run.index().node(*step) == Some(node)
                && matches!(run.branch().log()[step - 1].step.action, Action::Deliver(_))
        };
        let mut losses =
            run.index().losses_between(since, run.position()).iter().map(|step| *step as usize);
        let Some(step) = losses.rfind(drops) else { return };
        let before = run.branch().world(step - 1).card(node).unwrap_or_default();
        let cells = before.disk.into_iter().flat_map(|item| match item {
            Item::Log(cells) => cells,
            _ => Vec::new(),
        });
        let is_replaced = |old: &Cell| {
            // A snapshot, which has no term, includes the entries that it replaces, so they are not lost.
            let differs =
                |now: &Cell| now.text != old.text && now.term.is_some() == old.term.is_some();
            self.at(old.index).is_none_or(differs)
        };
        self.overwritten = cells.filter(|old| old.is_payment && is_replaced(old)).collect();
    }

    fn at(&self, index: u32) -> Option<&Cell> {
        self.cells.binary_search_by_key(&index, |cell| cell.index).ok().map(|at| &self.cells[at])
    }

    pub(super) fn last(&self) -> u32 {
        self.cells.last().map_or(0, |cell| cell.index)
    }
}

/// Returns the grid's minimum and maximum size. Both are zero if no log has entries worth showing.
pub(super) fn sizes(cast: &Cast) -> (Point, Point) {
    if cast.needs.iter().all(|need| !need.has_entries) {
        return Default::default();
    }
    let rows = cast.ring().iter().filter(|node| cast.needs[node.index()].cells > 0).count() as f64;
    let beside = if rows > 0.0 { 2.0 * PADDING + INITIALS + fact_width(cast) } else { 0.0 };
    let size = |cells: f64, row: f64| (beside + cells * rows.min(1.0), HEAD + PADDING + rows * row);
    // One column more is for a new leader's entry.
    let given = (given_entries(cast) + 1).min(13) as f64 * GIVEN_COLUMN;
    (size(given.max(7.0 * COLUMN.0), ROW.0), size(13.0 * COLUMN.0, ROW.1))
}

fn given_entries(cast: &Cast) -> usize {
    cast.needs.first().map_or(0, |need| need.given_entries)
}

/// Tells whether a cell has room for its term and its text in words.
fn is_roomy(cell: Rect) -> bool {
    cell.w > 60.0 && cell.h > 30.0
}

fn fact_width(cast: &Cast) -> f64 {
    if cast.needs.iter().any(|need| need.has_fact) { FACT } else { 0.0 }
}

/// Names the leader's two marks, in a line that starts at `(x, y)`.
fn explain_marks(pen: &mut Pen, follower: &Follower, (x, y): Point) {
    let (font, spoken) = (pen.legible(plain(12.5)), pen.spoken.len());
    let ((matched, _), (next, _)) = (follower.matched, follower.next);
    let second = x + font.width(matched) + 22.0;
    pen.matched_mark((x, y), 11.0);
    pen.text("s-quiet", font, (x + 6.0, y), font.width(matched), matched);
    pen.next_mark((second, y));
    pen.text("s-quiet", font, (second + 10.0, y), font.width(next), next);
    pen.spoken.truncate(spoken);
}

/// The grid at one moment.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct GridDrawing {
    pub shapes: Vec<Shape>,
    /// The grid's content as text, for screen readers.
    pub spoken: String,
    /// The indices in `shapes` that separate the cells.
    bounds: Vec<usize>,
}

impl GridDrawing {
    /// Groups the shapes by cell. Empty cells have a group too, so that a new entry changes no other group.
    pub fn parts(&self) -> impl Iterator<Item = &[Shape]> {
        self.bounds.windows(2).map(|pair| &self.shapes[pair[0]..pair[1]])
    }

    pub fn of(survey: &StageNeeds, layout: &Layout, moment: &StageState) -> Option<GridDrawing> {
        let (area, mut pen, lang) = (layout.grid?, Pen::on(layout), survey.lang);
        let row = |node: &NodeId| Some((*node, moment.nodes[node.index()].row.as_ref()?));
        let rows: Vec<_> = layout.ring.iter().filter_map(row).collect();
        pen.rect("s-shelf s-logs", area, 12.0);
        let (left, right) = (area.x + PADDING, area.x + area.w - PADDING);
        pen.icon("s-quiet", Icon::DISK, (left + 9.0, area.y + 14.0), 13.0);
        pen.text("s-ink", bold(14.0), (left + 20.0, area.y + 14.0), 60.0, TITLE.say(lang));
        let (x, w) = (left + INITIALS, right - left - INITIALS - fact_width(&survey.cast));
        let last = rows.iter().map(|(_, row)| row.last()).max().unwrap_or(0);
        let longest = survey.cast.needs.iter().map(|need| need.cells).max().unwrap_or(0) as u32;
        let narrowest = if given_entries(&survey.cast) > 0 { GIVEN_COLUMN } else { COLUMN.0 };
        let columns = last.max(longest).clamp(3, ((w / narrowest) as u32).max(3));
        let indexes = last.saturating_sub(columns) + 1..=last.max(columns);
        let apart = (w / f64::from(columns)).min(COLUMN.1);
        let foot = if survey.cast.needs.iter().any(|need| need.has_followers) { FOOT } else { 0.0 };
        let high = (area.h - HEAD - foot - PADDING) / rows.len() as f64;
        let place = |index: u32, nth: usize| Rect {
            x: x + apart * f64::from(index - indexes.start()),
            y: area.y + HEAD + high * nth as f64,
            w: apart - 3.0,
            h: high - 3.0,
        };
        let has_terms =
            rows.iter().flat_map(|(_, row)| row.cells.last()).any(|it| it.term.is_some());
        let legend =
            if has_terms && !is_roomy(place(*indexes.start(), 0)) { TERMS } else { LEGEND };
        let corner = (right - 3.0, area.y + 14.0);
        if pen.fits(plain(12.5), legend.say(lang), area.w - 70.0) {
            pen.text("s-quiet", plain(12.5).right(), corner, area.w - 70.0, legend.say(lang));
        }
        let spoken = pen.spoken.len();
        for index in indexes.clone() {
            let above = (place(index, 0).centre().0, area.y + HEAD - 8.0);
            pen.text("s-quiet", plain(12.5).centred(), above, apart, &index.to_string());
        }
        if let Some((label, ..)) = rows.iter().find_map(|(_, row)| row.fact.as_ref()) {
            let above = (right - FACT / 2.0, area.y + HEAD - 8.0);
            pen.text(
                "s-quiet",
                plain(12.5).centred(),
                above,
                FACT + 2.0 * PADDING,
                &survey.said(label),
            );
        }
        pen.spoken.truncate(spoken);

        // An overwritten entry of the last row hangs where the legend of the marks would be.
        let is_foot_free = rows.last().is_some_and(|(_, row)| row.overwritten.is_empty());
        let mut bounds = vec![0];
        for (nth, (node, row)) in rows.into_iter().enumerate() {
            let first = place(*indexes.start(), nth);
            let y = first.centre().1;
            let mut column = Column::new(&mut pen, survey, node, (0.0, 0.0), 0.0);
            column.guilty = moment.marks(node).map(|mark| mark.subject).collect();
            column.initial(node, (left + 11.0, y), true);
            if (1..*indexes.start()).contains(&row.last()) {
                let text = column.said(&ENDS_AT.with([row.last().into()]));
                column.pen.text("s-quiet", plain(13.5), (x, y), w, &text);
            }
            bounds.push(column.pen.shapes.len());
            for index in indexes.clone() {
                row.at(index)
                    .into_iter()
                    .for_each(|cell| column.grid_cell(cell, place(index, nth)));
                bounds.push(column.pen.shapes.len());
            }
            for old in row.overwritten.iter().filter(|old| indexes.contains(&old.index)) {
                column.overwritten(old, place(old.index, nth));
            }
            if row.is_unsynced {
                column.unsynced(Rect { w: w - 3.0, ..first });
            }
            if let Some(fact) = &row.fact {
                column.fact(fact, Rect { x: right - FACT, w: FACT, ..first });
            }
            if let Some(follower) = moment.followers.iter().find(|follower| follower.node == node) {
                let ((_, matched), (_, next)) = (follower.matched, follower.next);
                let start_of = |index: u32| {
                    let is_in_sight = (*indexes.start()..=indexes.end() + 1).contains(&index);
                    is_in_sight.then(|| place(index, nth).x)
                };
                if let Some(x) = start_of(matched + 1) {
                    pen.matched_mark((x - 1.5, y), first.h);
                }
                if let Some(x) = start_of(next) {
                    // A cell's text may fill its width: the mark stands between two lines, or below one.
                    pen.next_mark((x, if is_roomy(first) { y } else { y + 9.0 }));
                }
                for (name, index) in [follower.matched, follower.next] {
                    pen.say(&format!("{name} {index}"));
                }
            }
        }
        if is_foot_free && let Some(follower) = moment.followers.first() {
            explain_marks(&mut pen, follower, (x, area.y + area.h - FOOT));
        }
        for shape in pen.shapes.iter_mut().filter(|shape| shape.colour == WRONG) {
            shape.colour = moment.alarm();
        }
        bounds.push(pen.shapes.len());
        Some(GridDrawing { bounds, spoken: pen.spoken.join(", "), shapes: pen.shapes })
    }
}

impl Column<'_> {
    /// Draws a cell with its term and its text, or with only one of the two if room is short.
    fn grid_cell(&mut self, cell: &Cell, place: Rect) {
        if is_roomy(place) {
            return self.cell(cell, place, false);
        }
        let (ink, text) = (self.cell_ground(cell, place), self.said(&cell.text));
        let term = cell.term.map(|(word, term)| (self.said(&word.with([term.into()])), term));
        let fits = |text: &str| self.pen.fits(bold(13.5), text, place.w - 3.0);
        let short = match &term {
            Some((_, term)) if fits(&format!("{term} · {text}")) => format!("{term} · {text}"),
            Some((_, term)) => term.to_string(),
            None if fits(&text) => text.clone(),
            None => log::number(&text).to_owned(),
        };
        let spoken = self.pen.spoken.len();
        self.pen.text(ink, bold(13.5).centred(), place.centre(), place.w - 3.0, &short);
        self.pen.spoken.truncate(spoken);
        self.pen.spoken.extend(term.map(|(said, _)| said).into_iter().chain([text]));
        if cell.is_committed {
            self.pen.say(words::COMMITTED.say(self.survey.lang));
        }
    }

    /// Draws an overwritten payment, struck out, at the corner of its former cell.
    fn overwritten(&mut self, old: &Cell, place: Rect) {
        self.pen.colour = WRONG;
        let text = self.said(&old.text);
        let short = old.term.map_or(log::number(&text).to_owned(), |(_, term)| term.to_string());
        let shown = if is_roomy(place) { &text } else { &short };
        let (w, spoken) = (bold(12.5).width(shown) + 8.0, self.pen.spoken.len());
        let centre = (place.x + place.w - w / 2.0 + 3.0, place.y + place.h - 2.0);
        self.pen.rect("s-tinted s-askew", around(centre, w, 14.0), 4.0);
        self.pen.text("s-own s-askew", bold(12.5).centred(), centre, w, shown);
        self.pen.spoken.truncate(spoken);
        self.pen.say(&text);
        self.pen.say(words::OVERWRITTEN.say(self.survey.lang));
    }

    fn unsynced(&mut self, area: Rect) {
        self.pen.colour = FAULT;
        self.pen.rect("s-dashed", area, 7.0);
        self.pen.say(words::UNSYNCED.say(self.survey.lang));
    }

    /// Draws a fact's value. A machine's name is drawn as its initial.
    fn fact(&mut self, (label, value, is_unsynced): &(Phrase, Phrase, bool), place: Rect) {
        let machine = self.survey.cast.named(&phrase(self.survey.lang, value));
        let (label, value) = (self.said(label), self.said(value));
        self.pen.say(&label);
        self.pen.colour = GREY;
        match machine {
            Some(node) => self.initial(node, place.centre(), false),
            None => self.pen.text("s-ink", bold(13.5).centred(), place.centre(), place.w, &value),
        }
        if *is_unsynced {
            self.unsynced(around(place.centre(), 34.0, place.h.min(24.0)));
        }
        self.pen.colour = INHERITED;
    }
}
