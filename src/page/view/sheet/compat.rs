//! Draws the blocks of Side by side, which only callers of the library ask for.

use yew::prelude::*;

use super::item;
use super::svg::group;
use crate::lab::shape::{Canvas, Shape};
use crate::lab::sheet::Row;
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
