//! A still picture of a few machines of a run. It can be read at a size at which the whole stage cannot.

use super::content::Piece;
use super::items::Column;
use super::needs::WIDTHS;
use super::pen::Pen;
use super::{CardDrawing, Figure, Icon, Layout, Moment, Point, Post, Shape, StageNeeds, Wire};
use crate::engine::Timeline;
use crate::kernel::{NodeId, Span};
use crate::protocols::card::Item;
use crate::words::Lang;

pub struct CloseUp {
    pub size: Point,
    pub wires: Vec<Shape>,
    pub cards: Vec<CardDrawing>,
}

impl CloseUp {
    /// Draws the machines that are named in two columns, at the run's current step.
    pub fn of(run: &Timeline, columns: [&[&str]; 2], lang: Lang) -> CloseUp {
        let mut survey = StageNeeds::blank(run, lang);
        survey.has_grid = false;
        survey.look_through(run);
        let mut moment = Moment::of(run, &mut survey);
        let columns: [Vec<NodeId>; 2] =
            columns.map(|names| names.iter().filter_map(|name| survey.cast.named(name)).collect());
        for node in columns.iter().flatten() {
            shrink(*node, &mut moment, &mut survey);
        }
        let layout = Layout::close_up(&survey.cast, &columns);
        CloseUp {
            size: layout.size,
            wires: layout.wires.iter().flat_map(|line| wire(line, &moment)).collect(),
            cards: CardDrawing::all(&survey, &layout, &moment, Span::ZERO),
        }
    }
}

/// Leaves out a card's statement, and the room that it keeps for other steps.
fn shrink(node: NodeId, moment: &mut Moment, survey: &mut StageNeeds) {
    let state = &mut moment.nodes[node.index()];
    for pieces in [&mut state.memory, &mut state.disk] {
        pieces.retain(|piece| !matches!(piece, Piece::Item(Item::Code(_) | Item::Space)));
    }
    survey.cast.needs[node.index()].heights = WIDTHS.map(|width| {
        [&state.memory, &state.disk].map(|pieces| {
            Column::new(&mut Pen::default(), survey, node, (0.0, 0.0), width).pieces(pieces)
        })
    });
}

/// Draws a wire with its cut, or with a message that travels on it.
fn wire(wire: &Wire, moment: &Moment) -> Vec<Shape> {
    let (mut pen, scissors) = (Pen::default(), wire.scissors(&moment.cuts));
    let mut travelling = moment.mail.iter().filter(|mail| mail.post == Post::Travelling);
    match travelling.find(|mail| wire.directions().contains(&(mail.at.from, mail.at.to))) {
        Some(mail) if scissors.is_empty() => {
            let centre = wire.at(mail.at.from, 0.42);
            pen.colour = mail.colour;
            pen.draw("s-cycle", Figure::Path(wire.path()));
            pen.disc("s-outlined", centre, 13.0);
            pen.icon("s-own", Icon::MAIL, centre, 16.0);
            pen.shapes.extend(wire.tip(mail.at.from, mail.colour));
        }
        _ => pen.draw("s-wire", Figure::Path(wire.path())),
    }
    pen.shapes.extend(scissors);
    pen.shapes
}
