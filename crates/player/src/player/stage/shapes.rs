//! Turns the stage's shapes into SVG elements.

use faultline_pictures::scene::digits::{decimal, tenths};
use faultline_pictures::stage::{Figure, Shape};
use yew::prelude::*;

pub fn shapes(shapes: &[Shape]) -> Html {
    shapes.iter().map(shape).collect()
}

/// Draws a group that is re-rendered only when its shapes change.
pub(super) fn layer(class: &'static str, shapes: Vec<Shape>) -> Html {
    html! { <ShapeLayer {class} {shapes} /> }
}

#[derive(Properties, PartialEq)]
struct ShapeLayerProps {
    class: &'static str,
    shapes: Vec<Shape>,
}

#[component]
fn ShapeLayer(props: &ShapeLayerProps) -> Html {
    html! { <g class={props.class}>{ shapes(&props.shapes) }</g> }
}

fn shape(Shape { figure, paint, colour }: &Shape) -> Html {
    let class = classes!(*paint, *colour);
    let exact = |share: f64| decimal((share * 1000.0) as i64, 3);
    match figure {
        Figure::Box { rect, radius } => html! {
            <rect {class} x={tenths(rect.x)} y={tenths(rect.y)} width={tenths(rect.w)} height={tenths(rect.h)} rx={tenths(*radius)} />
        },
        Figure::Path(path) => html! { <path {class} d={path.clone()} /> },
        Figure::Icon { icon, centre, size } => {
            let [x, y] = [centre.0, centre.1].map(|it| tenths(it - size / 2.0));
            html! { <path class={classes!(class, "s-icon")} d={icon.0} transform={format!("translate({x} {y}) scale({})", exact(size / 24.0))} /> }
        }
        Figure::Arc { centre, radius, share } => html! {
            <circle {class} r={tenths(*radius)} pathLength="1" stroke-dasharray={exact(*share) + " 1"}
                transform={format!("translate({} {}) rotate(-90)", tenths(centre.0), tenths(centre.1))} />
        },
        Figure::Text { text, at, font } => html! {
            <text {class} x={tenths(at.0)} y={tenths(at.1)} font-size={tenths(font.size)}
                font-weight={font.is_bold.then_some("600")} text-anchor={font.anchor}>{ text.clone() }</text>
        },
    }
}
