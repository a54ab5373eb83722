//! A still picture of a few machines of a run. It can be read at a size at which the whole stage cannot.

use std::cmp::Reverse;

use faultline_engine::Timeline;
use faultline_engine::words::Lang;
use faultline_engine::words::narrate::phrase;
use faultline_kernel::{NodeId, Span, sorted};
use faultline_protocols::card::Item;
use faultline_protocols::simulation::Health;

use super::content::Piece;
use super::damage::OVERHANG;
use super::items::Column;
use super::needs::WIDTHS;
use super::pen::Pen;
use super::{
    CardDrawing, Delivery, Figure, Icon, Layout, Point, Shape, StageNeeds, StageState, Wire,
};

/// The number of characters in one line of a damage label.
const ONE_LINE: usize = 18;

pub struct CloseUp {
    pub size: Point,
    pub wires: Vec<Shape>,
    pub cards: Vec<CardDrawing>,
}

impl CloseUp {
    /// Draws the two machines that best show a run's damage, and the machines of the same names in the cured run.
    pub fn before_and_after(runs: &[Timeline; 2], lang: Lang) -> [CloseUp; 2] {
        let wanted: Vec<String> = runs.iter().flat_map(|run| most_relevant(run, lang)).collect();
        runs.each_ref().map(|run| {
            let (names, kinds) = (run.world().names(), run.world().machines());
            let mut nodes =
                wanted.iter().filter_map(|name| names.iter().position(|own| own == name));
            let first = nodes.next().unwrap_or(0);
            let mut pair = [first, nodes.find(|node| *node != first).unwrap_or(first)];
            sorted::sort_by_key(&mut pair, |node| (kinds[*node], *node));
            CloseUp::of(run, [&[&names[pair[0]]], &[&names[pair[1]]]], lang)
        })
    }

    /// Draws the machines that are named in two columns, at the run's current step.
    pub fn of(run: &Timeline, columns: [&[&str]; 2], lang: Lang) -> CloseUp {
        let mut survey = without_grid(run, lang);
        let mut moment = StageState::of(run, &mut survey);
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

fn without_grid(run: &Timeline, lang: Lang) -> StageNeeds {
    let mut survey = StageNeeds::blank(run, lang);
    survey.has_grid = false;
    survey.look_through(run);
    survey
}

/// Names the two most relevant machines: by damage, then by false beliefs, then by faults, then by amount of content.
fn most_relevant(run: &Timeline, lang: Lang) -> Vec<String> {
    let mut survey = without_grid(run, lang);
    let (moment, mut nodes) = (StageState::of(run, &mut survey), survey.cast.on_stage());
    let rank = |node: &NodeId| {
        let state = &moment.nodes[node.index()];
        let is_wrong = |piece: &Piece| matches!(piece, Piece::Belief { is_wrong: true, .. });
        Reverse((
            moment.marks(*node).next().is_some(),
            !survey.cast.is_customer(*node),
            state.memory.iter().any(is_wrong),
            state.health != Health::Up || !moment.past.tags(*node, state.health).is_empty(),
            state.memory.len() + state.disk.len(),
        ))
    };
    sorted::sort_by_key(&mut nodes, rank);
    nodes.iter().take(2).map(|node| survey.name(*node).to_owned()).collect()
}

/// Removes a card's SQL statement, and the room that the card reserves for other steps.
fn shrink(node: NodeId, moment: &mut StageState, survey: &mut StageNeeds) {
    // Only one line of a damage's label hangs below its card.
    let is_long = moment
        .marks(node)
        .next()
        .is_some_and(|mark| phrase(survey.lang, &mark.text).chars().count() > ONE_LINE);
    let state = &mut moment.nodes[node.index()];
    for pieces in [&mut state.memory, &mut state.disk] {
        pieces.retain(|piece| !matches!(piece, Piece::Item(Item::Code(_) | Item::Space)));
    }
    survey.cast.needs[node.index()].heights = WIDTHS.map(|width| {
        [&state.memory, &state.disk].map(|pieces| {
            Column::new(&mut Pen::default(), survey, node, (0.0, 0.0), width).pieces(pieces)
        })
    });
    for [_, disk] in &mut survey.cast.needs[node.index()].heights {
        *disk += if is_long && *disk > 0.0 { OVERHANG } else { 0.0 };
    }
}

/// Draws a wire with its cut, or with a message that travels on it.
fn wire(wire: &Wire, moment: &StageState) -> Vec<Shape> {
    let (mut pen, scissors) = (Pen::default(), wire.scissors(&moment.cuts));
    let mut travelling = moment.mail.iter().filter(|mail| mail.delivery == Delivery::Travelling);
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
