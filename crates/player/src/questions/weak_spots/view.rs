//! The screen of Weak spots, the button that leads to it, and its Share dialog.

use std::rc::Rc;

use faultline_engine::explain::weak_spots::{MOST_MAPPED, Spot, SpotFault, SpotOutcome, SpotPlan};
use faultline_engine::words::stage::HOW_LONG;
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text};
use faultline_kernel::{Span, sorted};
use faultline_lab::Command;
use faultline_lab::weak_spots::words;
use faultline_pictures::scene::Viewport;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlSelectElement};
use yew::prelude::*;

use super::length_field::LengthField;
use super::{ShownMap, SpotsMessage};
use crate::base::choices::DisplayMode;
use crate::player::diagram::DIAGRAM;
use crate::player::diagram::shapes::px;
use crate::player::diagram::size::use_size;
use crate::player::menu::lengths::Timers;
use crate::player::run::Run;
use crate::player::spots::drawing::{self, CROPPED, LINE_HEIGHT};
use crate::player::spots::legend::{legend, swatch};
use crate::player::spots::poster::poster;
use crate::player::view::laws::ask;
use crate::questions::fixes::verdict::VerdictView;
use crate::questions::share::export::picture::Format;
use crate::questions::share::export::{Export, use_exports};
use crate::questions::share::{ShareLink, picture_sharing, use_link};
use crate::widgets::context::{on_click, send, sender, use_lang};
use crate::widgets::named::unbroken;

const BACK: Text = Text::new("Back to the run", "回到运行");
const OTHER_MARKS: Text = Text::new("← → other marks", "← → 切换标记");
const WATCH: Text = Text::new("Press to watch it", "点击观看");
const PRESS: Text = Text::new("Press any mark to watch its run.", "点击任意标记，观看那次运行。");
const FURTHER_HARM: Text =
    Text::new("Where would a fault do further harm?", "故障还会在哪里造成更多损害？");
const WAITING: Text = Text::new("waiting", "等待中");
const SEARCH: Text = Text::new("search all runs", "搜索所有运行");
const PAGES: [Text; 2] =
    [Text::new("Earlier steps", "更早的步骤"), Text::new("Later steps", "更晚的步骤")];
const OTHER_LENGTH: Text = Text::new("another length…", "其他时长……");
const LINK: Text = Text::new("Link to this map", "这张图的链接");
const PICTURES: [(Format, Text); 2] = [
    (Format::Png, Text::new("Map as PNG", "导出为 PNG")),
    (Format::Svg, Text::new("Map as SVG", "导出为 SVG")),
];
/// The minimum width of a step in pixels. In a narrower window, the map scrolls.
const LEAST_STEP: usize = 12;

#[component]
pub(crate) fn ToWeakSpots() -> Html {
    let lang = use_lang();
    html! {
        <button type="button" name="weak-spots" onclick={on_click(SpotsMessage::Open)}>
            { swatch(drawing::swatch(SpotOutcome::Harm)) }{ words::TITLE.say(lang) }
        </button>
    }
}

#[derive(Properties, PartialEq)]
pub struct MapProps {
    pub shown: ShownMap,
    #[prop_or_default]
    pub mode: DisplayMode,
}

#[component]
pub fn WeakSpotsScreen(MapProps { shown, mode }: &MapProps) -> Html {
    let ShownMap { plan, map, lang, .. } = shown;
    let (lang, subject) = (*lang, shown.run.subject(*lang));
    let worst = map.harm(plan).map(drawing::tone);
    let pages = [
        (*plan.steps.start() > 1).then(|| shown.middle().saturating_sub(MOST_MAPPED)),
        (*plan.steps.end() < plan.baseline.run.len()).then(|| shown.middle() + MOST_MAPPED),
    ];
    let pages = pages.into_iter().zip(PAGES).filter_map(|(step, text)| {
        Some(html! { <>{ " " }<button type="button" class="link" onclick={on_click(SpotsMessage::Around(step?))}>{ text.say(lang) }</button>{ " ·" }</> })
    });
    let premise = html! {
        <small>
            { words::premise(lang, plan) }{ for pages }{ " " }{ PRESS.say(lang) }
        </small>
    };
    // If the harm needs no fault, the rows are the answer. The lanes unfold when the user chooses a fault.
    let folds_lanes = plan.unmapped_harm().is_some() && !shown.listed_fixes().is_empty();
    let first_fault = use_memo((), |()| plan.fault);
    html! {
        <main class={classes!("weak-spots", mode.name())} aria-label={words::TITLE.say(lang)} aria-busy={(!map.is_painted).to_string()}>
            <div class="spots-head">
                <button type="button" class="quiet" name="to-run" title={BACK.say(lang)} aria-label={labelled(lang, BACK.say(lang), &subject)}
                    onclick={on_click(SpotsMessage::Close)}>{ subject.clone() }</button>
                <FaultChoice shown={shown.clone()} />
            </div>
            if !folds_lanes { { legend(lang, plan.fault) } }
            <Marks shown={shown.clone()} watch={sender(|(row, spot)| SpotsMessage::Watch(row, spot))}>
                if !folds_lanes { <MapLanes shown={shown.clone()} /> }
                <p class="spots-finding">
                    <b class={worst} role="status">{ unbroken(&words::finding(lang, plan, map)) }</b>{ " " }
                    if !folds_lanes { { premise.clone() } }
                </p>
                <div class="spots-below">
                    if !shown.listed_fixes().is_empty() { <FixRows shown={shown.clone()} /> }
                    <p class="spots-method">
                        { words::method(lang, plan.fault) }{ " " }{ words::attack(lang, plan) }{ " " }{ words::NO_PROOF.say(lang) }{ " " }
                        <button type="button" class="link" onclick={sender(|_| ask(Command::BreakAny))}>{ SEARCH.say(lang) }</button>
                    </p>
                </div>
                if folds_lanes {
                    <details class="spots-further" open={plan.fault != *first_fault}>
                        <summary>{ FURTHER_HARM.say(lang) }</summary>
                        { legend(lang, plan.fault) }
                        <MapLanes shown={shown.clone()} />
                        <p class="spots-finding">{ premise }</p>
                    </details>
                }
            </Marks>
        </main>
    }
}

/// Draws the map's question, with a button for each kind of fault and a choice of lengths for the
/// selected kind.
#[component]
fn FaultChoice(MapProps { shown: ShownMap { plan, lang, .. }, .. }: &MapProps) -> Html {
    let (lang, chosen) = (*lang, plan.fault);
    let variants = use_memo((plan.baseline.run.setup().clone(), chosen), |_| variants(plan));
    let (before, after) = words::QUESTION.say(lang).split_once("{}").unwrap_or_default();
    // The fault for which another length is being typed.
    let typing = use_state_eq(|| None);
    let choose = {
        let typing = typing.setter();
        Callback::from(move |fault: Option<SpotFault>| {
            typing.set(fault.is_none().then_some(chosen));
            if let Some(fault) = fault {
                send(SpotsMessage::Try(fault));
            }
        })
    };
    let onchange = choose.reform(|event: Event| {
        SpotFault::parse(
            &event.target_unchecked_into::<HtmlSelectElement>().value(),
            SpotFault::USUAL_LENGTH,
        )
    });
    let kind = |fault: SpotFault| {
        let is_chosen = fault.kind() == chosen.kind();
        html! {
            <span>
                <button type="button" name={fault.kind()} aria-pressed={is_chosen.to_string()} data-next={is_chosen.then_some("")}
                    onclick={on_click(SpotsMessage::Try(if is_chosen { chosen } else { fault }))}>{ words::kind(fault).say(lang) }</button>
                if is_chosen && *typing == Some(chosen) {
                    <LengthField fault={chosen} choose={choose.reform(Some)} />
                } else if is_chosen && variants.len() > 1 {
                    <select aria-label={HOW_LONG.say(lang)} onchange={&onchange}>
                        for &variant in variants.iter() {
                            <option key={format!("{variant}{}", variant == chosen)} value={variant.to_string()} selected={variant == chosen}>{ words::length(lang, variant) }</option>
                        }
                        <option value="" selected=false>{ OTHER_LENGTH.say(lang) }</option>
                    </select>
                }
            </span>
        }
    };
    html! { <div class="spots-question" role="group" aria-label={words::question(lang, chosen)}>{ before }{ for plan.kinds().into_iter().map(kind) }{ after }</div> }
}

/// Lists the plan's fault once for each length that the fault menu offers.
fn variants(plan: &SpotPlan) -> Vec<SpotFault> {
    let run = &plan.baseline.run;
    let mut lengths: Vec<Span> =
        Timers::of(run, &run.world().world().node_ids().collect::<Vec<_>>()).lengths();
    lengths.extend(plan.faults().into_iter().filter_map(SpotFault::length));
    let mut all: Vec<_> = lengths
        .into_iter()
        .map(Some)
        .chain([None])
        .filter_map(|length| plan.fault.lasting(length))
        .collect();
    sorted::sort_by_key(&mut all, |fault| fault.length().unwrap_or(Span::LONGEST));
    all.dedup();
    all
}

#[derive(Properties, PartialEq)]
pub(crate) struct MarksProps {
    pub(super) shown: ShownMap,
    /// The callback that receives the row and the spot of a pressed mark.
    pub(super) watch: Callback<(usize, Spot)>,
    pub(super) children: Html,
}

/// Handles events on the marks among its children. Hovering over a mark shows a tooltip, and
/// pressing it plays its run.
#[component]
pub(crate) fn Marks(MarksProps { shown, watch, children }: &MarksProps) -> Html {
    let (watch, lang) = (watch.clone(), shown.lang);
    let pointed = use_state_eq(|| None);
    let point = {
        let (map, plan, pointed) =
            (Rc::clone(&shown.map), Rc::as_ptr(&shown.plan), pointed.setter());
        Callback::from(move |event: Event| {
            pointed
                .set(drawing::mark_of(&map, &event).map(|(_, mark, element)| {
                    (plan, tip(lang, words::mark(lang, mark), &element))
                }));
        })
    };
    let map = Rc::clone(&shown.map);
    let press = Callback::from(move |event: Event| {
        if let Some((row, mark, _)) = drawing::mark_of(&map, &event) {
            event.prevent_default();
            watch.emit((row, mark.spot));
        }
    });
    let onkeydown = press.filter_reform(|event: KeyboardEvent| {
        focus_neighbour(&event);
        matches!(&*event.key(), "Enter" | " ").then(|| event.into())
    });
    let onpointerover = point.filter_reform(|event: PointerEvent| {
        (event.pointer_type() != "touch").then(|| event.into())
    });
    html! {
        <div class="spots-marks" onclick={press.reform(MouseEvent::into)} onkeydown={move |event| _ = onkeydown.emit(event)}
            onpointerover={move |event| _ = onpointerover.emit(event)} onfocusin={point.reform(FocusEvent::into)}
            onpointerleave={point.reform(PointerEvent::into)}>
            { children.clone() }
            // Always render a node here. Otherwise Yew would rebuild the marks between
            // `pointerdown` and `click`.
            { (*pointed).clone().filter(|(plan, _)| *plan == Rc::as_ptr(&shown.plan)).map(|(_, tip)| tip).unwrap_or_default() }
        </div>
    }
}

/// Cycles the focus through a map's marks on an arrow key. Right moves to marks that are drawn
/// earlier and do less harm.
fn focus_neighbour(event: &KeyboardEvent) -> Option<()> {
    let focused = event.target_dyn_into::<Element>()?;
    let marks = focused.closest("svg").ok()??.query_selector_all(".spot").ok()?;
    let count = marks.length();
    let here = (0..count).find(|nth| focused.is_same_node(marks.get(*nth).as_ref()))?;
    let next = match &*event.key() {
        "ArrowRight" | "ArrowDown" => here + count - 1,
        "ArrowLeft" | "ArrowUp" => here + 1,
        _ => return None,
    };
    event.prevent_default();
    marks.get(next % count)?.unchecked_into::<web_sys::SvgElement>().focus().ok()
}

fn tip(lang: Lang, sentence: String, mark: &Element) -> Html {
    let place = mark.get_bounding_client_rect();
    html! { <Tip at={(place.x() + place.width() / 2.0, place.y())}><b>{ sentence }</b>{ WATCH.say(lang) }<small>{ OTHER_MARKS.say(lang) }</small></Tip> }
}

#[derive(Properties, PartialEq)]
struct TipProps {
    at: (f64, f64),
    children: Html,
}

#[component]
fn Tip(TipProps { at, children }: &TipProps) -> Html {
    let place = use_node_ref();
    // The Content-Security-Policy forbids a `style` attribute.
    use_effect_with((*at, place.clone()), |((x, y), place)| {
        if let Some(tip) = place.cast::<web_sys::HtmlElement>() {
            tip.style().set_css_text(&format!("--x:{}px;top:{}px", px(*x), px(*y)));
        }
    });
    html! { <p class="spots-tip" ref={place} aria-hidden="true">{ children.clone() }</p> }
}

#[component]
pub(crate) fn MapLanes(
    MapProps { shown: ShownMap { plan, map, lang, .. }, .. }: &MapProps,
) -> Html {
    let room = use_node_ref();
    let (width, height) = use_size(&room, (0, 0));
    let index = plan.baseline.run.index();
    let lanes =
        plan.baseline.run.world().world().node_ids().filter(|node| index.takes_part(*node)).count();
    let least = (LEAST_STEP * plan.steps.clone().count() + 100) as f64;
    let (viewport, factor) =
        Viewport::enlarged((least.max(width.into()), height.max(150).into()), *lang);
    let viewport = Viewport { height: viewport.height + CROPPED.1, ..viewport };
    // The memo is keyed by the plan's address, so it keeps the plan alive to prevent reuse of that address.
    let laid = use_memo((Rc::as_ptr(plan), viewport), |_| {
        ((width > 0).then(|| drawing::scene(plan, viewport)), Rc::clone(plan))
    });
    html! {
        <div class={classes!("spots-lanes", (lanes > 5).then_some("many"))} ref={room}>
            if let Some(scene) = &laid.0 {
                <svg class="diagram-drawing" width={px(scene.frame.width * factor)} height={px((scene.frame.height - CROPPED.1) * factor)}
                    viewBox={format!("0 {} {} {}", px(CROPPED.0), px(scene.frame.width), px(scene.frame.height - CROPPED.1))} role="group"
                    aria-label={DIAGRAM.say(*lang)}>{ drawing::lanes(scene, plan, map, *lang) }</svg>
            }
        </div>
    }
}

#[component]
fn FixRows(MapProps { shown, .. }: &MapProps) -> Html {
    let (ShownMap { plan, map, lang, .. }, listed) = (shown, shown.listed_fixes());
    let (lang, room) = (*lang, use_node_ref());
    let (width, height) = use_size(&room, (0, 0));
    let length = f64::from(width) * LINE_HEIGHT / f64::from(height.max(1));
    let row = |nth: usize| {
        let ((title, remark), row) = (words::fix(lang, plan, nth), map.rows.get(nth + 1));
        let verdict = row
            .filter(|row| row.is_judged())
            .map(|row| VerdictView { lang, verdict: row.verdict.as_ref() });
        let known = Rc::clone(map);
        let onclick = move |event: MouseEvent| {
            if drawing::mark_of(&known, &event).is_none() {
                send(SpotsMessage::Fix(nth));
            }
        };
        html! {
            <button type="button" class="spots-fix" {onclick}>
                <span>{ title }{ " " }if !remark.is_empty() { <small>{ remark }</small> }{ " " }</span>
                <span class="spots-line" ref={if nth == listed[0] { room.clone() } else { NodeRef::default() }}>
                    <svg viewBox={format!("0 0 {} {}", px(length), px(LINE_HEIGHT))} aria-hidden="true">{ drawing::fix_line(map, nth, length) }</svg>
                </span>
                <span class="spots-facts">
                    if let Some(effect) = row.and_then(|row| row.effect.as_ref()) {
                        <b class={drawing::effect_tone(effect)}>{ &effect.text }</b>{ " " }
                    } else {
                        <small>{ WAITING.say(lang) }</small>
                    }
                    { verdict.map(|verdict| verdict.line(None)) }
                </span>
            </button>
        }
    };
    html! {
        <>
            <h2>{ words::fixes_question(plan).say(lang) }{ " " }<small>{ words::victims(lang, plan, map) }</small></h2>
            { for listed.iter().copied().map(row) }
        </>
    }
}

#[component]
pub fn ShareMap(MapProps { shown, .. }: &MapProps) -> Html {
    let lang = shown.lang;
    // A map does not depend on the playhead.
    let whole = use_memo(shown.run.clone(), Run::copy_at_last_step);
    let mut link = use_link(&whole);
    if let ShareLink::Made(link) = &mut link {
        link.push_str(&shown.link_tail());
    }
    let picture = |format| {
        Export::Picture(
            format,
            "weak-spots",
            poster(
                &shown.plan,
                &shown.map,
                (&shown.run.subject(lang), &shown.listed_fixes()),
                lang,
            ),
        )
    };
    let exports = use_exports(lang, &PICTURES, &picture);
    picture_sharing(lang, LINK, &link, if shown.map.is_painted { exports } else { Html::default() })
}
