//! The dock: what has changed at the point that was pressed on the timeline, and the menu of its faults. It stands
//! beside the pictures, and covers neither.

use std::cell::Cell;
use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use crate::kernel::{Action, InFlight, NodeId, Span};
use crate::page::menu::goal::GoalTarget;
use crate::page::menu::lengths::Timers;
use crate::page::menu::{FaultMenu, MenuChoice, flight_of};
use crate::page::run::Run;
use crate::page::selection::Selection;
use crate::page::state::Act;
use crate::page::view::focus::focus_without_scrolling;
use crate::protocols::simulation::{Change, Health};
use crate::stage::Icon;
use crate::words::diagram::{diagram, fill};
use crate::words::{Lang, Text, narrate, stage as words};

const NO_CHANGE: Text =
    Text::new("Nothing changed in its memory or on its disk.", "它的内存和磁盘都没有变化。");
const CHANGED_AT: Text = Text::new("Step {} at {}", "第 {} 步，{}");

/// The Node panel has further changes.
const MOST_CHANGES: usize = 4;

#[derive(Properties, PartialEq)]
pub(crate) struct DockProps {
    pub(crate) run: Run,
    pub(crate) lang: Lang,
    pub(crate) selected: Selection,
    pub(crate) act: Callback<Act>,
}

/// The content of the dock. Each choice has the step at which its fault is made.
#[derive(Default)]
struct DockContent {
    title: String,
    /// The step whose changes are listed.
    changed: Option<usize>,
    usual: Vec<(usize, MenuChoice)>,
    more: Vec<(usize, MenuChoice)>,
    /// The reasons why usual choices are missing.
    remarks: Vec<String>,
    has_length: bool,
}

impl DockContent {
    fn of(menu: &FaultMenu<'_>, selected: &Selection, length: Span) -> Option<DockContent> {
        let (run, said) = (menu.run.look(), diagram(menu.lang));
        let (here, names) = (run.position(), run.world().names());
        Some(match *selected {
            Selection::Node(node) => DockContent::of_node(menu, node, length)?,
            Selection::Timer { node, ref name } => {
                let mut offer = DockContent::of_node(menu, node, length)?;
                offer.usual.splice(..0, at_step(here, menu.for_timers(node, Some(name))));
                offer
            }
            Selection::Message(number) => {
                let flight = flight_of(&run, number)?;
                let mut offer =
                    DockContent::of_message(menu, (flight.at, &flight.text), here, length);
                match flight.deliverable {
                    Ok(()) => offer.usual.push((
                        here,
                        MenuChoice::new(
                            Icon::RESUME,
                            said.deliver_now,
                            &[Action::Deliver(flight.at)],
                        ),
                    )),
                    Err(why) => offer.remarks.push(said.why_not(&names, why)),
                }
                offer
            }
            Selection::Step(step) => {
                let record = run.record(step)?;
                let Some(arrived) = &record.arrived else {
                    return DockContent::of_node(
                        menu,
                        record.node.or(record.moved.map(|(at, _)| at.from))?,
                        length,
                    );
                };
                let mut offer =
                    DockContent::of_message(menu, (arrived.at, &arrived.text), step - 1, length);
                let (to, crash) = (arrived.at.to, Action::Crash { node: arrived.at.to, keep: 0 });
                for (step, text) in [(step - 1, words::CRASH_BEFORE), (step, words::CRASH_AFTER)] {
                    if run.branch().world(step).world().may(&crash).is_ok() {
                        offer.usual.push((
                            step,
                            menu.choice(Icon::POWER, text, &names[to.index()], &[crash]),
                        ));
                    }
                }
                offer.usual.extend(at_step(here, menu.restarts()));
                DockContent {
                    changed: Some(step),
                    more: at_step(step - 1, menu.within_step(&run, step)),
                    ..offer
                }
            }
        })
    }

    /// Leaves only the fault of a lesson's goal. `None` where no goal is open.
    fn for_goal(&self, menu: &FaultMenu<'_>, selected: &Selection) -> Option<DockContent> {
        let (run, hits_messages) =
            (menu.run.look(), menu.run.lecture()?.goal()?.fault.hits_messages());
        let (step, target) = match *selected {
            Selection::Node(node) | Selection::Timer { node, .. } => {
                (run.position(), GoalTarget::Node(node))
            }
            Selection::Message(number) => {
                (run.position(), GoalTarget::Message(flight_of(&run, number)?.at))
            }
            Selection::Step(step) => match &run.record(step)?.arrived {
                Some(arrived) => {
                    (step - usize::from(hits_messages), GoalTarget::Message(arrived.at))
                }
                None => (step, GoalTarget::Node(run.index().node(step)?)),
            },
        };
        let usual = at_step(step, menu.for_goal(step, target)?);
        let remarks =
            if usual.is_empty() { Vec::from_iter(menu.goal_remark()) } else { Vec::new() };
        // The dock covers the goal's words.
        let remarks = [remarks, vec![menu.run.lecture()?.key(menu.lang, false).into()]].concat();
        Some(DockContent {
            title: self.title.clone(),
            changed: self.changed,
            usual,
            remarks,
            ..DockContent::default()
        })
    }

    fn of_node(menu: &FaultMenu<'_>, node: NodeId, length: Span) -> Option<DockContent> {
        let run = menu.run.look();
        // Whoever sees what a step has sent may want it not to have left.
        let has_acted = run.index().node(run.position()) == Some(node)
            && run.world().health(node) == Some(Health::Up);
        let within = if has_acted { menu.within_step(&run, run.position()) } else { Vec::new() };
        let ahead = if within.is_empty() { menu.within_next_step(node) } else { Vec::new() };
        let mut more = at_step(run.position().saturating_sub(1), within);
        more.extend(at_step(
            run.position(),
            ahead.into_iter().chain(menu.more_for_node(node)).collect(),
        ));
        Some(DockContent {
            title: run.world().names().get(node.index())?.clone(),
            changed: (1..=run.position()).rfind(|step| run.index().node(*step) == Some(node)),
            usual: at_step(run.position(), menu.for_node(node, length)),
            more,
            remarks: Vec::new(),
            has_length: run.world().health(node) == Some(Health::Up),
        })
    }

    /// Offers the faults of a message that is under way after `step`.
    fn of_message(
        menu: &FaultMenu<'_>,
        (at, text): (InFlight, &str),
        step: usize,
        length: Span,
    ) -> DockContent {
        let (world, said) = (menu.run.look().branch().world(step), diagram(menu.lang));
        let (names, mut usual) =
            (world.names(), at_step(step, menu.for_message(at, length).into()));
        let never_twice =
            world.world().may(&Action::Duplicate(at)).err().inspect(|_| _ = usual.pop());
        DockContent {
            title: fill(said.message, &[&names[at.from.index()], &names[at.to.index()], text]),
            usual,
            remarks: Vec::from_iter(never_twice.map(|why| said.why_not(&names, why))),
            has_length: true,
            ..DockContent::default()
        }
    }
}

fn at_step(step: usize, choices: Vec<MenuChoice>) -> Vec<(usize, MenuChoice)> {
    choices.into_iter().map(|choice| (step, choice)).collect()
}

#[component]
pub(crate) fn Dock(DockProps { run, lang, selected, act }: &DockProps) -> Html {
    let (menu, said) = (FaultMenu { run, lang: *lang }, diagram(*lang));
    let place = use_focus(selected);
    let timers = use_memo(run.look().setup().clone(), |_| {
        let run = run.look();
        Timers::of(&run, &run.world().world().node_ids().collect::<Vec<_>>())
    });
    let chosen = use_state(|| None);
    let length = chosen.unwrap_or_else(|| menu.a_while(timers.longest()));
    let Some(offer) = DockContent::of(&menu, selected, length) else { return Html::default() };
    let offer = offer.for_goal(&menu, selected).unwrap_or(offer);
    // A message is known by its place in a queue, which another may have after a click. So each drawing allows only one.
    let (is_spent, here) = (Rc::new(Cell::new(false)), run.look().position());
    let button = |(step, choice): (usize, MenuChoice)| {
        let (act, is_spent) = (act.clone(), Rc::clone(&is_spent));
        let choose = move |(fault, _)| {
            if !is_spent.replace(true) {
                let acts = [
                    Some(Act::Select(None)),
                    (step != here).then_some(Act::Seek(step)),
                    Some(fault),
                ];
                acts.into_iter().flatten().for_each(|one| act.emit(one));
            }
        };
        choice.button("", &Callback::from(choose))
    };
    html! {
        <div class="diagram-dock" ref={place} role="group" tabindex="-1" aria-label={said.tools}>
            <div class="diagram-subject">
                <code>{ offer.title }</code>
                { offer.changed.and_then(|step| changes(run, *lang, step)) }
            </div>
            <div class="fault-menu">
                <div>{ for offer.usual.into_iter().map(button) }</div>
                if offer.has_length { { timers.choice(*lang, length, &Callback::from(move |length| chosen.set(Some(length)))) } }
                for remark in offer.remarks { <small>{ remark }</small> }
            </div>
            if !offer.more.is_empty() { <div class="diagram-more">{ for offer.more.into_iter().map(button) }</div> }
            <button type="button" class="quiet diagram-close" aria-label={said.close} title={said.close}
                onclick={act.reform(|_| Act::Select(None))}>{ "×" }</button>
        </div>
    }
}

/// Lists the old and new values of a step.
fn changes(run: &Run, lang: Lang, step: usize) -> Option<Html> {
    let record = run.look().record(step)?;
    let name = run.look().world().names().swap_remove(record.node?.index());
    let line = |Change { label, before, after, .. }: &Change| {
        let [before, after] = [before, after]
            .map(|value| value.as_ref().map_or("—".into(), |value| narrate::phrase(lang, value)));
        html! { <li>{ narrate::phrase(lang, label) }{ ": " }{ before }{ " → " }<b>{ after }</b></li> }
    };
    Some(html! {
        <ul>
            <li class="gloss">{ fill(CHANGED_AT.say(lang), &[step.to_string(), name]) }</li>
            { for record.changes.iter().take(MOST_CHANGES).map(line) }
            if record.changes.is_empty() { <li>{ NO_CHANGE.say(lang) }</li> }
        </ul>
    })
}

/// Takes the focus for each selection that is made by keyboard, and gives it back when the dock closes.
#[hook]
fn use_focus(selected: &Selection) -> NodeRef {
    let place = use_node_ref();
    use_effect_with((place.clone(), selected.clone()), |(place, _)| {
        let document = gloo::utils::document();
        let opener = document.query_selector(".stage :focus-visible").ok().flatten();
        let first =
            opener.as_ref().and_then(|_| place.cast::<Element>()?.query_selector("button").ok()?);
        // An element that has gone leaves the focus where it is.
        let _ = first.map(|button| button.unchecked_into::<HtmlElement>().focus());
        move || {
            let has_moved_on =
                matches!(document.query_selector(":focus:not(.diagram-dock *)"), Ok(Some(_)));
            if !has_moved_on && let Some(opener) = opener {
                let _ = focus_without_scrolling(&opener);
            }
        }
    });
    place
}
