//! Draws the operations of a history as bars on lanes.

use faultline_lab::sheet::{Bar, Lane};
use yew::prelude::*;

use super::visit;

pub(super) fn lane(moments: u32, lane: &Lane) -> Html {
    html! {
        <>
            <small>{ &lane.name }</small>
            <svg width="100%" height="24">{ for lane.bars.iter().map(|one| bar(moments, one)) }</svg>
        </>
    }
}

fn bar(moments: u32, bar: &Bar) -> Html {
    let percent =
        |moment: u32| format!("{:.2}%", f64::from(moment) * 100.0 / f64::from(moments.max(1)));
    let end = bar.to.map_or(moments, |to| to + 1);
    let (x, width) = (percent(bar.from), percent(end.saturating_sub(bar.from)));
    let class = classes!(bar.item.tone.name(), bar.to.is_none().then_some("unended"));
    html! {
        <g {class} onclick={bar.item.opens.map(visit)}>
            <rect x={x.clone()} y="2" height="20" {width} rx="3" />
            <text {x} dx="5" y="16">{ &bar.item.at }</text>
        </g>
    }
}
