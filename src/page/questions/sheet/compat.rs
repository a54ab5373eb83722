//! Draws the blocks of the sheets that only callers of the library ask for.

use faultline_lab::shape::{Canvas, Shape};
use faultline_lab::sheet::{Bar, Lane, Place, Row};
use yew::prelude::*;

use super::{item, visit};
use crate::page::state::Act;

pub(super) fn side_by_side(names: &[String], rows: &[Row], act: &Callback<Act>) -> Html {
    html! {
        <table class="lab-rows">
            <thead>
                <tr><td></td>{ for names.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr>
            </thead>
            <tbody>
                { for rows.iter().map(|row| html! {
                    <tr class={row.differs.then_some("differs")}>
                        <td>{ if row.differs { "≠" } else { "" } }</td>
                        { for row.cells.iter().map(|cell| html! { <td>{ item(cell, act) }</td> }) }
                    </tr>
                }) }
            </tbody>
        </table>
    }
}

pub(super) fn canvas(canvas: &Canvas, act: &Callback<Act>) -> Html {
    let Canvas { class, name, size: [width, height], shapes } = canvas;
    html! {
        <svg class={classes!("lab-picture", class)} viewBox={format!("0 0 {width} {height}")} role="img" aria-label={name.clone()}>
            { for shapes.iter().map(|one| shape(one, act)) }
        </svg>
    }
}

fn shape(one: &Shape, act: &Callback<Act>) -> Html {
    match one {
        Shape::Rect { class, at: [x, y], size: [width, height], radius } => {
            let [x, y, width, height, rx] = [x, y, width, height, radius].map(|it| it.to_string());
            html! { <rect {class} {x} {y} {width} {height} {rx} /> }
        }
        Shape::Path { class, data } => html! { <path {class} d={data.clone()} /> },
        Shape::Text { class, at: [x, y], text } => {
            html! { <text {class} x={x.to_string()} y={y.to_string()}>{ text }</text> }
        }
        Shape::Dot([x, y]) => html! { <circle cx={x.to_string()} cy={y.to_string()} r="4" /> },
        Shape::Group { class, tooltip, place, shapes } => {
            let title = tooltip.iter().map(|text| html! { <title>{ text }</title> });
            let content = title.chain(shapes.iter().map(|one| shape(one, act))).collect();
            group(class.into(), *place, content, act)
        }
    }
}

pub(super) fn lane(moments: u32, lane: &Lane, act: &Callback<Act>) -> Html {
    html! {
        <>
            <small>{ &lane.name }</small>
            <svg width="100%" height="24">{ for lane.bars.iter().map(|one| bar(moments, one, act)) }</svg>
        </>
    }
}

fn bar(moments: u32, bar: &Bar, act: &Callback<Act>) -> Html {
    let percent =
        |moment: u32| format!("{:.2}%", f64::from(moment) * 100.0 / f64::from(moments.max(1)));
    let end = bar.to.map_or(moments, |to| to + 1);
    let (x, width) = (percent(bar.from), percent(end.saturating_sub(bar.from)));
    let lower = bar.lower / 5;
    let content = html! {
        <>
            <rect x={x.clone()} y={(2 + lower).to_string()} height={(20 - lower).to_string()} {width} rx="3" />
            <text {x} dx="5" y="16">{ &bar.item.at }</text>
        </>
    };
    let class = classes!(bar.item.tone.name(), bar.to.is_none().then_some("unended"));
    group(class, bar.item.place, content, act)
}

fn group(class: Classes, place: Option<Place>, content: Html, act: &Callback<Act>) -> Html {
    let onclick = place.map(|place| visit(place, act));
    html! { <g {class} data-place={place.map(|place| place.to_string())} {onclick}>{ content }</g> }
}
