//! The dots of a row, drawn over bands that show when its faults are active. A pointer or the arrow
//! keys select a dot.

use std::rc::Rc;

use faultline_engine::measure::rush::{DotKind, Fault, RushRow};
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Text, rush as words};
use faultline_kernel::Span;
use faultline_player::player::diagram::size::use_size;
use faultline_player::widgets::context::use_lang;
use web_sys::Element;
use yew::prelude::*;

use crate::page::sections::playground::rush::CUSTOMER;
use crate::page::sections::playground::rush::dot_layout::{DotLayout, UNITS};

const XHTML: &str = "http://www.w3.org/1999/xhtml";
const KEYS: Text = Text::new(
    "Customers. The arrow keys choose one, Enter opens the run, and N opens the next bad one.",
    "用户。用方向键选择，按回车打开这次运行，按 N 打开下一位受损用户。",
);

#[derive(Properties, PartialEq)]
pub(super) struct PlotProps {
    pub(super) row: Rc<RushRow>,
    /// The dot kinds of the customers who have arrived.
    pub(super) kinds: Rc<Vec<DotKind>>,
    pub(super) customers: usize,
    pub(super) length: Span,
    pub(super) now: Option<Span>,
    /// The customer whose run was opened last.
    pub(super) watched: Option<usize>,
    pub(super) watch: Callback<usize>,
}

#[component]
pub(super) fn Plot(props: &PlotProps) -> Html {
    let PlotProps { row, kinds, watched, watch, .. } = props;
    let (lang, place) = (use_lang(), use_node_ref());
    let field = DotLayout::new(props.customers, use_size(&place, (0, 0)));
    let aimed = use_state_eq(|| None::<usize>);

    let aim = {
        let (place, kinds) = (place.clone(), Rc::clone(kinds));
        move |event: &MouseEvent| {
            let place = place.cast::<Element>()?.get_bounding_client_rect();
            let (x, y) = (event.client_x() - place.x() as i32, event.client_y() - place.y() as i32);
            field.aim(&kinds, (x, y))
        }
    };
    let onclick = {
        let (aim, watch) = (aim.clone(), watch.clone());
        move |event: MouseEvent| aim(&event).into_iter().for_each(|nth| watch.emit(nth))
    };
    let (hover, leave, blur) = (aimed.setter(), aimed.setter(), aimed.setter());
    let onkeydown = {
        let (aimed, watch, count) = (aimed.clone(), watch.clone(), kinds.len());
        let from = aimed.or(*watched);
        move |event: KeyboardEvent| {
            let by = match (event.key().as_str(), from) {
                ("Enter", Some(nth)) => return watch.emit(nth),
                ("ArrowDown", _) => 1,
                ("ArrowUp", _) => -1,
                ("ArrowRight", _) => field.lines as isize,
                ("ArrowLeft", _) => -(field.lines as isize),
                _ => return,
            };
            event.prevent_default();
            let to = from.map_or(Some(0), |from| from.checked_add_signed(by));
            aimed.set(to.filter(|to| *to < count).or(from));
        }
    };

    let ring = aimed.or(*watched).filter(|nth| *nth < kinds.len()).map(|nth| {
        let ((x, y), radius) = (field.centre(nth), field.radius() + 4 * UNITS);
        html! { <circle cx={x.to_string()} cy={y.to_string()} r={radius.to_string()} /> }
    });
    let tip = aimed.and_then(|nth| {
        let customer = fill(CUSTOMER.say(lang), &[words::count(nth + 1)]);
        let text = labelled(lang, &customer, &words::kind(lang, row, *kinds.get(nth)?));
        let ((x, y), half) = (field.centre(nth), field.width / UNITS / 2);
        let (side, x) = if x / UNITS < half { ("right", x / UNITS) } else { ("left", x / UNITS - half) };
        Some(html! {
            <foreignObject class={side} x={x.to_string()} y={(y / UNITS - 20).to_string()} width={half.to_string()} height="40">
                <span xmlns={XHTML}>{ text }</span>
            </foreignObject>
        })
    });
    let percent = |time: Span| field.percent(time.as_s() / props.length.as_s());
    let begun =
        row.faults.iter().filter(|fault| props.now.is_none_or(|now| fault.at <= now + Span::s(1)));
    let band = |fault: &Fault| {
        let (left, right) = (percent(fault.at), fault.ends().map_or(100.0, percent));
        let text = words::fault(lang, row, fault);
        html! {
            <svg x={format!("{left:.2}%")} width={format!("{:.2}%", (right - left).max(0.3))}>
                <title>{ text.clone() }</title>
                <rect width="100%" height="100%" rx="4" />
                <foreignObject width="100%" height="100%"><div xmlns={XHTML}><span>{ text }</span></div></foreignObject>
            </svg>
        }
    };
    html! {
        <div class="rush-plot">
            <svg class="rush-faults">{ for begun.map(band) }</svg>
            <div class="rush-dots" ref={place} role="application" tabindex="0" aria-label={KEYS.say(lang)} {onclick} {onkeydown}
                onmousemove={move |event: MouseEvent| hover.set(aim(&event))}
                onmouseleave={move |_| leave.set(None)} onblur={move |_| blur.set(None)}>
                <svg viewBox={format!("0 0 {} {}", field.width, field.height)} aria-hidden="true">{ field.dots(kinds) }{ ring }</svg>
                <svg role="status">{ tip }</svg>
            </div>
            <p class="rush-axis"><span>{ words::rounded(lang, Span::ZERO) }</span><span>{ words::rounded(lang, props.length) }</span></p>
        </div>
    }
}
