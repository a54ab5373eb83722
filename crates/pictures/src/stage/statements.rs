//! A server that runs SQL: what it believes, the statement that it is at, and the button that runs it.

use faultline_arenas::card::{Card, Code, Item, Progress};
use faultline_arenas::simulation::Health;
use faultline_engine::Timeline;
use faultline_engine::words::narrate::phrase;
use faultline_engine::words::{Text, stage as words};
use faultline_kernel::NodeId;
use faultline_lessons::listings::{Reading, Tracker};

use super::content::Piece;
use super::items::{Column, GAP};
use super::layout::{CardAreas, Layout, MEMORY_PADDING};
use super::pen::{Font, Pen, Shape, bold, plain};
use super::{Icon, StageNeeds, StageState};
use crate::scene::labels::Rect;

/// The height of a statement, and of its button.
pub(super) const HEIGHT: f64 = 32.0;
/// The most values that each get a bubble. If there are more, only stale values get a bubble.
const MOST_BUBBLES: usize = 2;
const MOST_SQL_LINES: usize = 4;
/// The beginnings of the clauses that keep a statement safe.
const GUARDS: [&str; 4] = [" AND ", " FOR UPDATE", " ON CONFLICT", " HAVING "];
/// The listing's variable for the number of rows that the last statement changed.
const ROW_COUNT: &str = "ROW_COUNT";

impl StageNeeds {
    /// Lists the values that a server has read by `step`, marking stale values.
    /// For a machine that runs no SQL, lists its remarks instead.
    pub(super) fn readings(
        &mut self,
        run: &Timeline,
        step: usize,
        node: NodeId,
        card: &Card,
    ) -> Vec<Piece> {
        if card.code().is_none() {
            return super::remarks::standing(run.index(), step, node);
        }
        self.tracker.take_if(|tracker| tracker.setup() != run.setup());
        let tracker = self.tracker.get_or_insert_with(|| Tracker::new(run));
        tracker.follow(run, step, usize::MAX);
        let position = tracker.position(node, step);
        let values = position.readings.iter().filter(|reading| reading.name != ROW_COUNT).count();
        let piece = |reading: &Reading| {
            let Reading { name, value, is_stale, .. } = reading;
            if name == ROW_COUNT {
                return Piece::Item(Item::fact(Text::new("rows changed", "改动的行数"), value));
            }
            if !is_stale && values > MOST_BUBBLES {
                return Piece::Item(Item::fact(name, value));
            }
            let Some(truth) = &reading.truth else {
                return Piece::Item(Item::Thought(format!("{name} = {value}").into()));
            };
            let (text, but) = if position.has_ended || reading.lookup.is_none() {
                (words::HAS_READ, words::BUT_IT_BECAME)
            } else {
                (words::VALUE_IS, words::BUT_NOW)
            };
            Piece::Belief {
                icon: is_stale.then_some(Icon::WARNING),
                text: text.with([name.into(), value.into()]),
                remark: is_stale.then(|| but.with([truth.into()])),
                is_wrong: *is_stale,
            }
        };
        let mut pieces: Vec<Piece> = position.readings.iter().map(piece).collect();
        if pieces.is_empty() && !position.has_ended && !self.shows_sql {
            pieces.extend(card.vacant.map(Piece::Vacant));
        }
        pieces
    }
}

impl Column<'_> {
    /// Returns the statement's area. It is at the bottom of the memory, so that its button stays under the pointer.
    fn foot(&self) -> Rect {
        Rect { y: self.y.max(self.floor - HEIGHT - GAP), ..self.area(HEIGHT) }
    }

    /// Draws a call's progress, unless a button takes its place.
    #[inline(never)]
    pub(super) fn statement(&mut self, Code { progress, sql }: &Code) -> f64 {
        let above = if self.survey.shows_sql && sql.contains(' ') && !self.is_brief {
            self.sql(sql)
        } else {
            0.0
        };
        let (area, quiet) = (self.foot(), ("s-quiet", plain(14.0)));
        let (icon, text, (paint, font)) = match progress {
            Progress::Before(next) => (Icon::RESUME, words::NEXT.with([next.into()]), quiet),
            Progress::Sent(sent) => (Icon::DOTS, words::SENT.with([sent.into()]), quiet),
            Progress::Idle(text) => (Icon::DOTS, text.clone(), quiet),
            Progress::Committed => (Icon::TICK, words::COMMITTED.into(), ("s-ink", bold(15.0))),
            Progress::RolledBack(why) => (Icon::CROSS, why.clone(), ("s-ink", bold(15.0))),
        };
        let text = self.said(&text);
        if self.has_button && matches!(progress, Progress::Before(_)) {
            self.pen.say(&text);
        } else if self.pen.fits(font, &text, area.w - 28.0) {
            self.pen.caption(paint, font, icon, area, &text);
        } else {
            self.centred(paint, plain(13.5), area.y - self.y + 2.0, &text);
        }
        HEIGHT + above
    }

    /// Writes a statement above its button, with its guard in bold. Returns its height.
    fn sql(&mut self, sql: &str) -> f64 {
        const ROW: f64 = 14.5;
        let sql = sql.split_whitespace().collect::<Vec<_>>().join(" ");
        let guard = GUARDS.iter().filter_map(|guard| sql.rfind(guard)).min().unwrap_or(sql.len());
        let mut lines: Vec<(&str, Font, String)> = Vec::new();
        for (paint, font, part) in
            [("s-ink", plain(12.5), &sql[..guard]), ("s-own", bold(12.5), &sql[guard..])]
        {
            for word in part.split_whitespace() {
                let is_full = lines.len() >= MOST_SQL_LINES;
                match lines.last_mut().filter(|(known, ..)| *known == paint) {
                    Some((.., line)) if is_full || font.fits(&format!("{line} {word}"), self.w) => {
                        *line += &format!(" {word}")
                    }
                    _ => lines.push((paint, font, word.into())),
                }
            }
        }
        let top = self.foot().y - GAP - ROW * lines.len() as f64;
        for (nth, (paint, font, line)) in lines.iter().enumerate() {
            self.pen.text(paint, *font, (self.x, top + ROW * (nth as f64 + 0.5)), self.w, line);
        }
        ROW * lines.len() as f64 + GAP
    }
}

/// Draws a button on each server that may run its next statement.
pub fn turns(
    survey: &StageNeeds,
    layout: &Layout,
    moment: &StageState,
) -> Vec<(NodeId, Vec<Shape>)> {
    let button = |&CardAreas { node, memory, .. }: &CardAreas| {
        let state = &moment.nodes[node.index()];
        let (Health::Up, Piece::Item(Item::Code(Code { progress: Progress::Before(next), .. }))) =
            (state.health, state.memory.last()?)
        else {
            return None;
        };
        let mut pen = Pen { colour: survey.colour(node), ..Pen::on(layout) };
        let column = Column::new(&mut pen, survey, node, (memory.x, memory.y), memory.w);
        let area = Column { floor: memory.y + memory.h - MEMORY_PADDING, ..column }.foot();
        let (long, font) = (phrase(survey.lang, &words::RUN_NEXT.with([next.into()])), bold(15.0));
        let fitting =
            [long.as_str(), next].into_iter().find(|text| pen.fits(font, text, area.w - 28.0));
        pen.rect("s-own", area, 8.0);
        pen.caption("s-on", font, Icon::RESUME, area, fitting.unwrap_or_default());
        Some((node, pen.shapes))
    };
    layout.places.iter().filter_map(button).collect()
}
