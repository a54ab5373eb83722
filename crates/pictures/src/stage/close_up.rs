//! A still picture of a few machines of a run. It can be read at a size at which the whole stage cannot.

use std::cmp::Reverse;

use faultline_arenas::card::Item;
use faultline_arenas::simulation::Health;
use faultline_engine::Timeline;
use faultline_engine::words::Lang;
use faultline_kernel::{NodeId, Span, sorted};

use super::content::Piece;
use super::items::Column;
use super::needs::WIDTHS;
use super::pen::Pen;
use super::{
    CardDrawing, Delivery, Figure, Icon, Layout, Point, Shape, StageNeeds, StageState, Wire,
};

/// The width in pixels below which a close-up shows only one machine.
const LEAST_FOR_TWO: f64 = 256.0;

pub struct CloseUp {
    survey: StageNeeds,
    moment: StageState,
    columns: [Vec<NodeId>; 2],
    /// The machine that stays if there is room for only one.
    foremost: Option<NodeId>,
}

/// A [`CloseUp`] in a window.
pub struct CloseUpDrawing {
    pub size: Point,
    pub wires: Vec<Shape>,
    pub cards: Vec<CardDrawing>,
}

impl CloseUp {
    /// Chooses the two machines that best show a run's damage, and the machines of the same names in the cured run.
    pub fn before_and_after(runs: &[Timeline; 2], lang: Lang) -> [CloseUp; 2] {
        let wanted: Vec<String> = runs.iter().flat_map(|run| most_relevant(run, lang)).collect();
        runs.each_ref().map(|run| {
            let (names, kinds) = (run.world().names(), run.world().machines());
            let mut nodes =
                wanted.iter().filter_map(|name| names.iter().position(|own| own == name));
            let first = nodes.next().unwrap_or(0);
            let mut pair = [first, nodes.find(|node| *node != first).unwrap_or(first)];
            sorted::sort_by_key(&mut pair, |node| (kinds[*node], *node));
            let close_up = CloseUp::of(run, [&[&names[pair[0]]], &[&names[pair[1]]]], lang);
            CloseUp { foremost: Some(NodeId(first as u8)), ..close_up }
        })
    }

    /// Takes the machines that are named in two columns, at the run's current step.
    pub fn of(run: &Timeline, columns: [&[&str]; 2], lang: Lang) -> CloseUp {
        let mut survey = without_grid(run, lang);
        let mut moment = StageState::of(run, &mut survey);
        let columns: [Vec<NodeId>; 2] =
            columns.map(|names| names.iter().filter_map(|name| survey.cast.named(name)).collect());
        for node in columns.iter().flatten() {
            shrink(*node, &mut moment, &mut survey);
        }
        let nodes = columns.iter().flatten().copied();
        let foremost = nodes.min_by_key(|node| relevance(&survey, &moment, *node));
        CloseUp { survey, moment, columns, foremost }
    }

    /// Draws the close-up for a window of `room` pixels.
    pub fn drawing(&self, room: Point) -> CloseUpDrawing {
        let CloseUp { survey, moment, columns, foremost } = self;
        let alone = [Vec::from_iter(*foremost)];
        let columns = if room.0 < LEAST_FOR_TWO { &alone[..] } else { columns };
        let layout = Layout::close_up(&survey.cast, columns, room);
        CloseUpDrawing {
            size: layout.size,
            wires: layout.wires.iter().flat_map(|line| wire(line, moment)).collect(),
            cards: CardDrawing::all(survey, &layout, moment, Span::ZERO),
        }
    }
}

fn without_grid(run: &Timeline, lang: Lang) -> StageNeeds {
    let mut survey = StageNeeds::blank(run, lang);
    survey.has_grid = false;
    survey.look_through(run);
    survey
}

/// Ranks a machine, the most relevant first: by damage, then by false beliefs, then by faults, then by amount of content.
fn relevance(survey: &StageNeeds, moment: &StageState, node: NodeId) -> impl Ord + Copy + use<> {
    let state = &moment.nodes[node.index()];
    let is_wrong = |piece: &Piece| matches!(piece, Piece::Belief { is_wrong: true, .. });
    Reverse((
        moment.marks(node).next().is_some(),
        !survey.cast.is_customer(node),
        state.memory.iter().any(is_wrong),
        state.health != Health::Up || !moment.past.tags(node, state.health).is_empty(),
        state.memory.len() + state.disk.len(),
    ))
}

/// Names the two most relevant machines.
fn most_relevant(run: &Timeline, lang: Lang) -> Vec<String> {
    let mut survey = without_grid(run, lang);
    let (moment, mut nodes) = (StageState::of(run, &mut survey), survey.cast.on_stage());
    sorted::sort_by_key(&mut nodes, |node| relevance(&survey, &moment, *node));
    nodes.iter().take(2).map(|node| survey.cast.names[node.index()].clone()).collect()
}

/// Removes a card's SQL statement, and the room that the card reserves for other steps.
fn shrink(node: NodeId, moment: &mut StageState, survey: &mut StageNeeds) {
    let state = &mut moment.nodes[node.index()];
    for pieces in [&mut state.memory, &mut state.disk] {
        pieces.retain(|piece| !matches!(piece, Piece::Item(Item::Code(_) | Item::Space)));
    }
    survey.cast.needs[node.index()].heights = WIDTHS.map(|width| {
        [&state.memory, &state.disk].map(|pieces| {
            Column::new(&mut Pen::default(), survey, node, (0.0, 0.0), width).pieces(pieces)
        })
    });
    survey.cast.needs[node.index()].has_statement = false;
}

/// Draws a wire with its cut, or with a message that travels on it.
fn wire(wire: &Wire, moment: &StageState) -> Vec<Shape> {
    let (mut pen, scissors) = (Pen::default(), wire.scissors(&moment.cuts));
    let mut travelling = moment.mail.iter().filter(|mail| mail.delivery == Delivery::Travelling);
    match travelling.find(|mail| wire.directions().contains(&(mail.at.from, mail.at.to))) {
        Some(mail) if scissors.is_empty() => {
            let centre = wire.at(mail.at.from, 0.38);
            pen.colour = mail.colour;
            pen.draw("s-cycle", Figure::Path(wire.path()));
            pen.disc("s-outlined", centre, 11.0);
            pen.icon("s-own", Icon::MAIL, centre, 14.0);
            pen.shapes.extend(wire.tip(mail.at.from, mail.colour));
        }
        _ => pen.draw("s-wire", Figure::Path(wire.path())),
    }
    pen.shapes.extend(scissors);
    pen.shapes
}
