//! Draws keys on a hash ring and, for comparison, the same keys placed by modulo hashing.

use faultline_arenas::{HashRing, HashedKey};
use faultline_engine::Timeline;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_pictures::scene::colours;
use yew::prelude::*;

/// The sentence above a ring. Its arguments are the node, the number of keys that move, and the
/// total number of keys.
const MOVES: Text =
    Text::new("If {} joins or leaves, {} of {} move.", "{} 加入或退出时，搬家的键：{} / {}。");
const DOT: Text = Text::new(
    "A key with a dot moves between its node and the one in the dot’s colour.",
    "带圆点的键会搬家：在当前节点和圆点颜色所示的节点之间。",
);

/// Draws the rings. The machine's rows give the same placement as text.
pub(crate) fn pictures(lang: Lang, rings: &[HashRing], run: &Timeline) -> Html {
    html! {
        <>
            { for rings.iter().map(|ring| picture(lang, ring, run)) }
            if !rings.is_empty() {
                <p class="gloss">{ DOT.say(lang) }</p>
            }
        </>
    }
}

/// Draws one ring, with position 0 at the top.
fn picture(lang: Lang, ring: &HashRing, run: &Timeline) -> Html {
    let lanes = run.world().names();
    let colours = |node: u8| {
        let lane = lanes.iter().position(|lane| *lane == ring.nodes[usize::from(node)]);
        colours(lane.unwrap_or_default())
    };
    let node = |(nth, name): (u8, &String)| {
        // A dash where the ring belongs to this node, and a gap elsewhere.
        let dash = |(length, node): &(u32, u8)| {
            if *node == nth { format!("{length} 0 ") } else { format!("0 {length} ") }
        };
        let dashes: String = ring.parts.iter().map(dash).collect();
        let y = 16 * i32::from(nth) - 8 * (ring.nodes.len() as i32 - 1);
        html! {
            <g class={colours(nth)}>
                if !ring.parts.is_empty() {
                    <circle r="56" transform="rotate(-90)" fill="none" stroke="var(--own)" stroke-width="14"
                        pathLength={u32::MAX.to_string()} stroke-dasharray={dashes} />
                }
                <text y={y.to_string()} dy="0.3em" font-size="11" text-anchor="middle" fill="var(--own)">{ run.renamed(name) }</text>
            </g>
        }
    };
    let moving = ring.keys.iter().filter(|key| key.node != key.otherwise).count();
    let [moving, all] = [moving, ring.keys.len()].map(|count| count.to_string());
    let last = run.renamed(ring.nodes.last().cloned().unwrap_or_default());
    html! {
        <>
            <h3>{ ring.title.say(lang) }</h3>
            <p>{ fill(MOVES.say(lang), &[last, moving, all]) }</p>
            <svg viewBox="-112 -112 224 224" width="224" font-size="12" aria-hidden="true">
                <circle r="56" fill="none" stroke="var(--line)" stroke-width="14" />
                { for (0..).zip(&ring.nodes).map(node) }
                { for ring.keys.iter().map(|it| key(it, [it.node, it.otherwise].map(colours))) }
            </svg>
        </>
    }
}

/// Draws a key. Its name reads outwards on the ring's right half, and inwards on the left half.
fn key(key: &HashedKey, [colours, others]: [String; 2]) -> Html {
    let degrees = f64::from(key.place) * 360.0 / f64::from(u32::MAX);
    let (turn, side, anchor) =
        if degrees < 180.0 { (-90.0, 1, "start") } else { (90.0, -1, "end") };
    html! {
        <g transform={format!("rotate({:.1})", degrees + turn)}>
            <path d={format!("M{} 0H{}", 47 * side, 69 * side)} stroke="currentColor" stroke-width="1.5" />
            if key.node != key.otherwise {
                <circle class={others} cx={(56 * side).to_string()} r="5" fill="var(--own)" stroke="var(--paper)" />
            }
            <text class={colours} x={(73 * side).to_string()} dy="0.3em" text-anchor={anchor} fill="var(--own)">
                { &key.name }
            </text>
        </g>
    }
}
