//! The dock below the diagram: the selected item and the tools for it.

use std::cell::Cell;
use std::rc::Rc;

use web_sys::wasm_bindgen::JsCast;
use yew::prelude::*;

use super::{Acts, Words};
use crate::engine::Instruction;
use crate::engine::partition::Partition;
use crate::kernel::{Action, Jump, NodeId, Rate, Refusal, Span};
use crate::page::run::Run;
use crate::page::selection::Selection;
use crate::page::state::Act;
use crate::scene::{Flight, Lane, Scene, TimerTick, duration};
use crate::words::diagram::fill;
use crate::words::{Text, stage};

pub(super) struct DockProps {
    pub(super) timeline: Run,
    pub(super) scene: Rc<Scene>,
    pub(super) words: Words,
    pub(super) acts: Acts,
    pub(super) id: AttrValue,
    pub(super) selected: Option<Selection>,
}

/// An action, or why it is impossible.
struct Tool {
    text: String,
    instructions: Vec<Instruction>,
    lasts: Option<Span>,
    off: Option<Refusal>,
    /// The earlier step at which the run branches for it.
    back_to: Option<usize>,
}

impl Tool {
    fn new(text: impl Into<String>, action: Action, off: Option<Refusal>) -> Tool {
        Tool {
            text: text.into(),
            instructions: vec![Instruction::Do(action)],
            lasts: None,
            off,
            back_to: None,
        }
    }

    fn lasting(self, span: Span) -> Tool {
        Tool { lasts: Some(span), ..self }
    }
}

/// Tools with a heading.
struct Group {
    title: &'static str,
    tools: Vec<Tool>,
}

/// Focuses the dock after a selection by keyboard.
#[hook]
pub(super) fn use_focus(dock: &NodeRef, acts: &Acts, selected: &Option<Selection>) {
    let (dock, by_key) = (dock.clone(), Rc::clone(&acts.by_key));
    use_effect_with(selected.clone(), move |selected| {
        if selected.is_some() && by_key.replace(false) {
            focus_first(&dock);
        }
    });
}

pub(super) fn dock(props: &DockProps, place: &NodeRef) -> Html {
    let DockProps { scene, words, acts, id, selected, .. } = props;
    let Some((name, groups, home)) = opened(props) else {
        return Html::default();
    };
    let close = {
        let (acts, home) = (acts.clone(), home.map(|home| format!("{id}-{home}")));
        move || {
            acts.act.emit(Act::Select(None));
            home.as_deref().map(focus);
        }
    };
    let onkeydown = {
        let close = close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                event.stop_propagation();
                close();
            }
        })
    };
    let onclick = Callback::from(move |_| close());
    let go = match selected {
        Some(Selection::Step(step)) if *step != scene.position => Some(*step),
        _ => None,
    };
    let names = props.timeline.look().world().names();
    html! {
        <div class="diagram-dock diagram-dock-open" ref={place} {onkeydown} role="group"
            tabindex="-1" aria-label={words.tools}>
            <p class="diagram-subject">{ name }</p>
            <div class="diagram-groups">
                { for groups.iter().map(|one| group(one, *words, &names, acts)) }
                { for go.map(|step| go_to(step, *words, acts)) }
            </div>
            <button type="button" class="diagram-close" aria-label={words.close} title={words.close}
                {onclick}>{ "×" }</button>
        </div>
    }
}

/// The selected item's name, its tools, and the id of its element without the prefix.
fn opened(props: &DockProps) -> Option<(String, Vec<Group>, Option<String>)> {
    let (scene, words) = (&props.scene, props.words);
    match props.selected.as_ref()? {
        Selection::Message(number) => {
            let flight = scene.flights.iter().find(|flight| flight.number == *number)?;
            Some((flight.name.clone(), vec![message(flight, words)], Some(format!("m{number}"))))
        }
        Selection::Timer { node, name } => {
            let is_it = |tick: &&Rc<TimerTick>| tick.node == *node && tick.timer == *name;
            let tick = scene.timers.iter().find(is_it)?;
            let mut groups = Vec::new();
            // What a customer asks for comes by itself.
            if matches!(tick.fire, Action::Fire { .. }) {
                let fire = Tool {
                    instructions: vec![Instruction::Fire { node: *node, timer: name.clone() }],
                    ..Tool::new(words.fire_now, tick.fire, tick.held)
                };
                groups.push(Group { title: words.tools, tools: vec![fire] });
            }
            Some((tick.name.clone(), groups, Some(format!("t{}-{name}", node.0))))
        }
        Selection::Node(node) => {
            let lane = scene.lanes.iter().find(|lane| lane.node == *node)?;
            let name = fill(words.node, &[&lane.all()]);
            Some((name, node_tools(props, lane), Some(format!("n{}", node.0))))
        }
        Selection::Step(step) => {
            Some((step_name(scene, *step)?, Vec::from_iter(arrived(props, *step)), None))
        }
    }
}

/// The name of the step's mark or arrow, or else of its tick.
fn step_name(scene: &Scene, step: usize) -> Option<String> {
    let mark = scene.marks.iter().find(|mark| mark.step == step).map(|mark| mark.name.clone());
    let arrow =
        scene.arrows.iter().find(|arrow| arrow.step == step).map(|arrow| arrow.name.clone());
    let tick = || scene.ticks.iter().find(|tick| tick.step == step).map(|tick| tick.name.clone());
    match (mark, arrow) {
        (Some(mark), Some(arrow)) => Some(format!("{mark} · {arrow}")),
        (None, Some(arrow)) => Some(format!("{} · {arrow}", tick().unwrap_or_default())),
        (mark, None) => mark.or_else(tick),
    }
}

/// Delays offered for a message.
const DELAYS: [Span; 4] = [Span::ms(100), Span::s(1), Span::s(10), Span::s(60)];

fn message(flight: &Flight, words: Words) -> Group {
    let at = flight.at;
    let twice = flight.fifo.then_some(Refusal::NeverTwice(at));
    let mut tools =
        vec![Tool::new(words.deliver_now, Action::Deliver(at), flight.deliverable.err())];
    tools.extend(DELAYS.map(|by| {
        let text = fill(words.delay_by, &[&duration(by)]);
        Tool::new(text, Action::Delay(at, by), None)
    }));
    tools.push(Tool::new(words.drop, Action::Drop(at), None));
    tools.push(Tool::new(words.double, Action::Duplicate(at), twice));
    Group { title: words.tools, tools }
}

/// Offers the faults of a message that has arrived, at the moment before it did.
fn arrived(props: &DockProps, step: usize) -> Option<Group> {
    let (run, words) = (props.timeline.look(), props.words);
    let Action::Deliver(at) = run.branch().log().get(step.checked_sub(1)?)?.step.action else {
        return None;
    };
    let before = run.branch().world(step - 1);
    let delays =
        DELAYS.map(|by| (fill(words.delay_by, &[&duration(by)]), Action::Delay(at, by), step - 1));
    let crash = |text: Text, step| {
        (
            fill(text.say(words.lang), &[&before.names()[at.to.index()]]),
            Action::Crash { node: at.to, keep: 0 },
            step,
        )
    };
    let others = [
        (words.drop.to_owned(), Action::Drop(at), step - 1),
        (words.double.to_owned(), Action::Duplicate(at), step - 1),
        crash(stage::CRASH_BEFORE, step - 1),
        crash(stage::CRASH_AFTER, step),
    ];
    let tool = |(text, action, step)| Tool {
        back_to: Some(step),
        ..Tool::new(text, action, before.world().may(&action).err())
    };
    Some(Group { title: words.tools, tools: delays.into_iter().chain(others).map(tool).collect() })
}

fn node_tools(props: &DockProps, lane: &Lane) -> Vec<Group> {
    let (words, node) = (props.words, lane.node);
    let forty = Span::s(40);
    let run = props.timeline.look();
    // What is impossible keeps its place, so that no button moves under the pointer.
    let tool =
        |text: String, action| Tool::new(text, action, run.world().world().may(&action).err());
    let process = vec![
        tool(capital(words.pause), Action::Pause(node)),
        tool(fill(words.pause_for, &[&duration(forty)]), Action::Pause(node)).lasting(forty),
        tool(capital(words.resume), Action::Resume(node)),
        tool(capital(words.crash), Action::Crash { node, keep: 0 }),
        tool(words.crash_sending.into(), Action::CrashSending { node, sends: 1 }),
        tool(capital(words.restart), Action::Restart(node)),
    ];
    vec![
        Group { title: words.process, tools: process },
        Group { title: words.clock, tools: clock(node, words) },
        Group { title: words.links, tools: links(props, node) },
    ]
}

fn clock(node: NodeId, words: Words) -> Vec<Tool> {
    let ten = Span::s(10);
    let jump = |sign: &str, jump| {
        let text = fill(words.jump_by, &[&format!("{sign}{}", duration(ten))]);
        Tool::new(text, Action::Jump(node, jump), None)
    };
    let skew = |text: &str, permille| {
        let action = Action::Skew(node, Rate::permille(permille).unwrap_or(Rate::TRUE));
        Tool::new(fill(words.skew_by, &[text]), action, None)
    };
    vec![
        jump("+", Jump::Forward(ten)),
        jump("−", Jump::Back(ten)),
        skew("2", 2_000),
        skew("½", 500),
        skew("1", 1_000),
    ]
}

fn links(props: &DockProps, node: NodeId) -> Vec<Tool> {
    let timeline = props.timeline.look();
    let cuts = timeline.world().cuts();
    let others = props.scene.lanes.iter().filter(|lane| lane.node != node);
    let wall = Partition::around(node, &timeline.world().machines());
    let whole = wall.cuts().filter(|way| !cuts.contains(way)).collect();
    let cut = cuts.iter().copied().filter(|(from, to)| [*from, *to].contains(&node)).collect();
    let every = |text: &str, ways: Vec<(NodeId, NodeId)>, does: fn(NodeId, NodeId) -> Action| {
        let instructions: Vec<_> =
            ways.into_iter().map(|(from, to)| Instruction::Do(does(from, to))).collect();
        let there_are = !instructions.is_empty();
        there_are.then(|| Tool {
            text: text.into(),
            instructions,
            lasts: None,
            off: None,
            back_to: None,
        })
    };
    let whole = every(props.words.cut_off, whole, Action::Cut);
    let all = whole.into_iter().chain(every(props.words.reconnect, cut, Action::Heal));
    let single = others.map(|lane| {
        if cuts.contains(&(node, lane.node)) {
            let text = fill(props.words.heal_link, &[&lane.name]);
            Tool::new(text, Action::Heal(node, lane.node), None)
        } else {
            let text = fill(props.words.cut_link, &[&lane.name]);
            Tool::new(text, Action::Cut(node, lane.node), None)
        }
    });
    all.chain(single).collect()
}

fn capital(word: &str) -> String {
    let mut letters = word.chars();
    letters.next().map_or_else(String::new, |first| {
        std::iter::once(first.to_ascii_uppercase()).chain(letters).collect()
    })
}

fn group(group: &Group, words: Words, names: &[String], acts: &Acts) -> Html {
    let off = group.tools.iter().filter_map(|tool| Some((&tool.text, tool.off?)));
    // Each reason is listed once; the buttons also have theirs as a title.
    let mut reasons: Vec<(&String, String)> = Vec::new();
    for (text, refusal) in off {
        let why = words.why_not(names, refusal);
        if reasons.iter().all(|(_, known)| *known != why) {
            reasons.push((text, why));
        }
    }
    let is_message = group.title == words.tools;
    // A message is identified by its place in a queue, which another may have after a click. So each
    // drawing allows one click only.
    let spent = is_message.then(|| Rc::new(Cell::new(false)));
    html! {
        <div class="diagram-tools" role="toolbar" aria-label={group.title}>
            { for (!is_message).then(|| html! {
                <span class="diagram-tools-title" aria-hidden="true">{ group.title }</span>
            }) }
            { for group.tools.iter().map(|one| tool(one, words, names, acts, spent.as_ref())) }
            { for reasons.into_iter().filter(|_| is_message).map(|(text, why)| html! {
                <span class="diagram-reason">{ fill(words.off, &[text, &why]) }</span>
            }) }
        </div>
    }
}

fn tool(
    tool: &Tool,
    words: Words,
    names: &[String],
    acts: &Acts,
    spent: Option<&Rc<Cell<bool>>>,
) -> Html {
    let onclick = {
        let (acts, instructions, lasts) = (acts.clone(), tool.instructions.clone(), tool.lasts);
        let (is_off, spent, back_to) = (tool.off.is_some(), spent.cloned(), tool.back_to);
        Callback::from(move |event: MouseEvent| {
            if !is_off && !spent.as_ref().is_some_and(|spent| spent.replace(true)) {
                leave(&event);
                if let Some(step) = back_to {
                    acts.act.emit(Act::Select(None));
                    acts.act.emit(Act::Seek(step));
                }
                acts.act.emit(Act::Give(instructions.clone(), lasts));
            }
        })
    };
    let why = tool.off;
    let why = why.map(|why| fill(words.off, &[&tool.text, &words.why_not(names, why)]));
    html! {
        <button type="button" class="diagram-tool" {onclick} title={why.clone()}
            aria-disabled={why.is_some().then_some("true")} aria-label={why}>
            { tool.text.clone() }
        </button>
    }
}

/// The button may become its opposite, so the next Space is not for it.
fn leave(button: &MouseEvent) {
    let button = button.target_dyn_into::<web_sys::Element>();
    let dock = button.and_then(|it| it.closest(".diagram-dock").ok().flatten());
    if let Some(dock) = dock.and_then(|it| it.dyn_into::<web_sys::HtmlElement>().ok()) {
        let _ = dock.focus();
    }
}

fn go_to(step: usize, words: Words, acts: &Acts) -> Html {
    let acts = acts.clone();
    let onclick = Callback::from(move |_| acts.act.emit(Act::Seek(step)));
    html! {
        <button type="button" class="diagram-tool" {onclick}>
            { fill(words.go_to_step, &[&step.to_string()]) }
        </button>
    }
}

/// Focuses the first tool that is enabled.
fn focus_first(dock: &NodeRef) {
    let tool = dock
        .cast::<web_sys::Element>()
        .and_then(|dock| dock.query_selector("button:not([aria-disabled])").ok().flatten());
    if let Some(button) = tool.and_then(|tool| tool.dyn_into::<web_sys::HtmlElement>().ok()) {
        // Elements that cannot take the focus leave it where it is.
        let _ = button.focus();
    }
}

/// Returns the focus to the element that opened the dock.
fn focus(id: &str) {
    let document = web_sys::window().and_then(|window| window.document());
    let element = document.and_then(|document| document.get_element_by_id(id));
    if let Some(item) = element.and_then(|element| element.dyn_into::<web_sys::SvgElement>().ok()) {
        // The element may be gone.
        let _ = item.focus();
    }
}
