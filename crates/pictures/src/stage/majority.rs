//! Majorities: an outline around the voters that back the same thing, once they are more than half.

use faultline_arenas::card::{Backing, Card, Machine};
use faultline_arenas::descriptor::Formation;
use faultline_arenas::ledger::Claimed;
use faultline_arenas::quorum::Count;
use faultline_arenas::wording::Phrase;
use faultline_engine::Timeline;
use faultline_engine::words::Text;
use faultline_kernel::NodeId;

use super::pen::{Pen, Point, Shape, around, bold};
use super::{Layout, StageNeeds, content};
use crate::scene::labels::Rect;

const LABEL: Text = Text::new("majority {}/{}: {}", "多数派 {}/{}：{}");
const UNHEARD: Text = Text::new("{} ({} on the way)", "{}（{} 个答复在途）");
const ELECTED: Text = Text::new("majority {}/{}", "多数派 {}/{}");

pub(super) struct Majority {
    members: Vec<NodeId>,
    pub(super) label: String,
    colour: &'static str,
}

impl Majority {
    /// Finds the majorities at the run's current step. For each winner, only the latest phase counts.
    pub(super) fn all(run: &Timeline, cards: &[Card], survey: &StageNeeds) -> Vec<Majority> {
        let backs = |(node, card): (NodeId, &Card)| match survey.cast.formation {
            Formation::Masters if survey.cast.kind(node) == Machine::Server => {
                let holders = content::locks(card).filter_map(|lock| lock.holder);
                Some((
                    node,
                    holders
                        .map(|holder| Backing { label: survey.name(holder).into(), of: holder })
                        .collect(),
                ))
            }
            _ => Some((node, card.backs.clone()?)),
        };
        let voters: Vec<(NodeId, Vec<Backing>)> =
            survey.cast.nodes().zip(cards).filter_map(backs).collect();
        let (mut all, mut winners) = (Vec::new(), Vec::new());
        for backing in (0..2)
            .rev()
            .flat_map(|phase| voters.iter().filter_map(move |(_, backs)| backs.get(phase)))
        {
            let members: Vec<_> = voters
                .iter()
                .filter(|(_, backs)| backs.contains(backing))
                .map(|(node, _)| *node)
                .collect();
            if 2 * members.len() > voters.len() && !winners.contains(&backing.of) {
                let mut label =
                    LABEL.with([members.len().into(), voters.len().into(), backing.label.clone()]);
                let unheard = unheard(run, &cards[backing.of.index()], backing.of, &members);
                if unheard > 0 {
                    label = UNHEARD.with([label, unheard.into()]);
                }
                all.push(Majority::of(members, &label, backing.of, survey));
                winners.push(backing.of);
            }
        }
        all.into_iter().chain(Majority::electing(run, survey)).collect()
    }

    /// Finds the votes that have made a leader in this very step.
    fn electing(run: &Timeline, survey: &StageNeeds) -> Option<Majority> {
        let (step, index) = (run.position(), run.index());
        let vote = index.arrival(step)?;
        let leads = |step| {
            index.claims(step).iter().any(|claim| {
                claim.lane == vote.to
                    && claim.whose == vote.to
                    && matches!(claim.kind, Claimed::Leads(_))
            })
        };
        if !leads(step) || leads(step - 1) {
            return None;
        }
        let Count { mut voters, of, needed, .. } =
            Count::all_on(&run.branch().world(step - 1).card(vote.to)?).pop()?;
        voters.push(vote.from);
        (voters.len() == needed).then(|| {
            Majority::of(voters, &ELECTED.with([needed.into(), of.into()]), vote.to, survey)
        })
    }

    fn of(
        mut members: Vec<NodeId>,
        label: &Phrase,
        winner: NodeId,
        survey: &StageNeeds,
    ) -> Majority {
        // Sort the winner last, since the label goes next to the last member that has room.
        faultline_kernel::sorted::sort_by_key(&mut members, |member| *member == winner);
        Majority { members, label: survey.said(label), colour: survey.colour(winner) }
    }
}

/// Counts the members whose answers are still in flight to `winner`.
/// Returns 0 unless `winner` keeps a tally that includes its own vote.
fn unheard(run: &Timeline, card: &Card, winner: NodeId, members: &[NodeId]) -> usize {
    if !Count::all_on(card).iter().any(|count| count.voters.contains(&winner)) {
        return 0;
    }
    let flights = run.world().flights();
    let answers = |member: &&NodeId| {
        flights.iter().any(|flight| (flight.at.from, flight.at.to) == (**member, winner))
    };
    members.iter().filter(answers).count()
}

/// Cuts an outline back, so that it stays `margin` away from the window's edges.
fn within(outline: Rect, (width, height): Point, margin: f64) -> Rect {
    let (x, y) = (outline.x.max(margin), outline.y.max(margin));
    let (right, bottom) = (outline.x + outline.w, outline.y + outline.h);
    Rect { x, y, w: right.min(width - margin) - x, h: bottom.min(height - margin) - y }
}

/// The outlines, which lie below the cards, and their labels with the room that they take.
#[derive(Default)]
pub struct MajorityDrawing {
    pub outlines: Vec<Shape>,
    pub labels: Vec<Shape>,
    pub(super) areas: Vec<Rect>,
}

impl MajorityDrawing {
    pub(super) fn of(all: &[Majority], layout: &Layout, covered: &[Rect]) -> MajorityDrawing {
        let (mut outlines, mut labels, mut areas) = (Pen::default(), Pen::on(layout), Vec::new());
        // Keep labels off the wires between a ring's neighbours, which are short and needed for envelopes.
        let neighbours = layout.ring.iter().zip(layout.ring.iter().cycle().skip(1));
        let middles =
            neighbours.filter_map(|(one, next)| Some(layout.wire(*one, *next)?.at(*one, 0.5)));
        let wires = Vec::from_iter(middles.map(|middle| around(middle, 90.0, 40.0)));
        for (nth, Majority { members, label, colour }) in all.iter().enumerate().rev() {
            let places: Vec<_> = members.iter().filter_map(|node| layout.place(*node)).collect();
            let by = 5.0 + 5.0 * nth as f64;
            outlines.colour = colour;
            labels.colour = colour;
            // The second pass covers the edges between neighbours.
            for (paint, inset) in [("s-own", 0.0), ("s-soft", 1.5)] {
                let (by, margin) =
                    (by + 1.5 - inset, 0.5 + 2.5 * (all.len() - 1 - nth) as f64 + inset);
                places.iter().for_each(|place| {
                    outlines.rect(
                        paint,
                        within(place.card.grown(by), layout.size, margin),
                        if place.is_round { 36.0 } else { 13.0 + by },
                    )
                });
            }
            let (w, h) = (bold(12.5).width(label).min(layout.size.0 - 10.0) + 8.0, 18.0);
            let sides = places.iter().rev().flat_map(|place| {
                [(0.0, 1.0), (0.0, -1.0), (1.0, 0.0), (-1.0, 0.0)].map(|side| (place.card, side))
            });
            let rooms = sides.map(|(card, (right, down)): (Rect, (f64, f64))| {
                let (x, y) = (
                    card.centre().0 + right * ((card.w + w) / 2.0 + 1.0),
                    card.centre().1 + down * ((card.h + h) / 2.0 + 1.0),
                );
                around(
                    (
                        x.min(layout.size.0 - w / 2.0).max(w / 2.0),
                        y.min(layout.size.1 - h / 2.0).max(h / 2.0),
                    ),
                    w,
                    h,
                )
            });
            let hidden = |room: &Rect| {
                covered
                    .iter()
                    .chain(&areas)
                    .chain(&wires)
                    .map(|other| super::pen::shared(room, other))
                    .sum::<f64>() as u32
            };
            let Some(room) = rooms.min_by_key(hidden) else { continue };
            labels.rect("s-tinted", room, 9.0);
            labels.text("s-own", bold(12.5).centred(), room.centre(), w - 8.0, label);
            areas.push(room);
        }
        MajorityDrawing { outlines: outlines.shapes, labels: labels.shapes, areas }
    }
}
