//! The panel of listings, and the menu of a selected line.

use std::rc::Rc;

use faultline_arenas::program::Language;
use faultline_arenas::settings::{Setting, Value};
use faultline_arenas::simulation::Health;
use faultline_engine::words::narrate::phrase;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate, stage as words};
use faultline_engine::{By, Instruction, Timeline};
use faultline_kernel::{Action, NodeId, Span};
use faultline_lessons::ReviewTask;
use faultline_lessons::listings::{LineId, Listing, Listings};
use faultline_pictures::scene::duration;
use web_sys::Element;
use yew::prelude::*;

use super::excerpt;
use super::line::CodeLine;
use super::rows::{ListingTracker, Row, Rows};
use super::scroll::{move_focus, scroll_to, scroll_to_guilty};
use super::why_marks::WhyMarks;
use crate::base::message::PageMessage;
use crate::player::PlayerMessage;
use crate::player::diagram::size::use_size;
use crate::player::inspect::rule::{rule_that_ran, use_sources};
use crate::player::inspect::tokens::Syntax;
use crate::player::run::Run;
use crate::widgets::busy;
use crate::widgets::context::{on_click, send, sender, use_lang};
use crate::widgets::modal::Modal;
use crate::widgets::named::coloured;

const CODE: Text = Text::new("The code", "代码");
const GUILTY: Text = Text::new("Where it goes wrong", "问题出在这里");
const SOURCE: Text = Text::new("Source", "源码");
const RUST: Text = Text::new("The Rust source of this step", "这一步的 Rust 源码");
const ALL_LINES: Text = Text::new("More room for the code", "展开代码");
const EDIT: Text = Text::new("Edit and test it", "修改并测试");
const NEVER: Text = Text::new("No step was found at this line.", "没有找到停在这一行的步骤。");
const AGAIN: Text = Text::new("Go to its next run", "跳到下一次执行");
const ONE_STEP: Text = Text::new(
    "The shaded lines are one step. A fault comes after it.",
    "高亮的几行是同一步，故障发生在这一步之后。",
);
const UNSENT: Text = Text::new("Crash before it sends", "发送前崩溃");

/// A pause that outlasts the usual leases.
const A_WHILE: Span = Span::s(40);

#[derive(Properties, PartialEq)]
pub struct PanelProps {
    pub run: Run,
    /// The marks of an open Why?.
    #[prop_or_default]
    pub why: Rc<WhyMarks>,
    /// Whether the panel shows only the guilty line of `why`, within its function.
    #[prop_or_default]
    pub is_mistake_only: bool,
    /// If set, the panel shows only the lines around the first line that contains this text. An
    /// empty text selects the currently relevant lines.
    #[prop_or_default]
    pub excerpt: Option<String>,
}

/// The selected line. The selection ends when the playhead moves.
#[derive(Clone)]
struct Selected {
    line: LineId,
    run: Run,
    step: usize,
    /// Whether `step` runs the line.
    is_reached: bool,
    /// Whether `step` runs other lines, too.
    is_shared: bool,
}

/// The state that the panel keeps between renders.
struct PanelState {
    follower: ListingTracker,
    run: Run,
    selected: Option<Selected>,
}

impl PanelState {
    /// Selects a line, and returns the step to go to. The first click on a line that has just run
    /// does not move the playhead.
    fn select(&mut self, line: LineId) -> usize {
        let timeline = self.run.look();
        let here = timeline.position();
        let stays = self.follower.tracker.lines_at(here).any(|ran| ran == line)
            && self.selected.as_ref().is_none_or(|selected| selected.line != line);
        let found = if stays { Some(here) } else { self.follower.next_step_of(line, &timeline) };
        let step = found.unwrap_or(here);
        let is_shared = self.follower.tracker.lines_at(step).count() > 1;
        self.selected = Some(Selected {
            line,
            run: self.run.clone(),
            step,
            is_reached: found.is_some(),
            is_shared,
        });
        step
    }
}

#[component]
pub fn CodePanel(PanelProps { run, why, is_mistake_only, excerpt }: &PanelProps) -> Html {
    let lang = use_lang();
    let kept = use_mut_ref(|| PanelState {
        follower: ListingTracker::new(run),
        run: run.clone(),
        selected: None,
    });
    let edit = sender(|_| PageMessage::EditTwin);
    let is_marking = run.review_task() == Some(ReviewTask::Mark);
    let on_select = use_callback(is_marking, {
        let kept = kept.clone();
        move |line, is_marking| {
            if *is_marking {
                return send(PlayerMessage::MarkLine(line));
            }
            let step = kept.borrow_mut().select(line);
            send(PlayerMessage::GoToStep(step));
        }
    });
    let is_open = use_state_eq(|| false);
    let (mut kept, timeline) = (kept.borrow_mut(), run.look());
    kept.run = run.clone();
    kept.selected.take_if(|selected| {
        is_marking || !selected.run.is(run) || selected.step != timeline.position()
    });
    let Rows { of_roles, wanted, is_behind } = kept.follower.rows(run, why);
    let listings = kept.follower.tracker.listings();
    let selected = kept.selected.as_ref().map(|selected| selected.line);
    let wanted = excerpt::in_order(listings, selected, excerpt.as_deref().unwrap_or(""), wanted);
    let current = wanted.first().copied().unwrap_or(LineId { role: 0, line: 0 });
    let lacks_a_line = of_roles.iter().flatten().any(|row| row.missing.is_some());
    let few = excerpt.as_ref().map(|_| excerpt::around(listings, &wanted, lacks_a_line));
    let (panel, roles) =
        use_sight(if few.is_some() || *is_mistake_only { Vec::new() } else { wanted }, is_behind);

    let names = narrate::shown_names(lang, timeline.world());
    let syntax = if timeline.world().interleaves() { Syntax::Sql } else { Syntax::Python };
    let line = |id: LineId, row: Row| {
        let line = &listings.roles[id.role].lines[id.line];
        let selected = kept.selected.as_ref().filter(|selected| selected.line == id);
        let syntax = if line.is_java { Syntax::Java } else { syntax };
        let is_selectable =
            !is_mistake_only && (line.can_run() || is_marking && !line.code.trim().is_empty());
        html! {
            <CodeLine {id} text={line.text(lang)} number={line.number} {syntax} {row} {is_marking}
                is_current={current == id}
                on_select={is_selectable.then(|| on_select.clone())}
                menu={selected.map(|selected| menu(lang, &timeline, selected, &on_select))} />
        }
    };
    if let (true, Some((guilty, _))) = (*is_mistake_only, why.guilty) {
        let role = guilty.id.role;
        let lines = excerpt::function_around(listings, guilty.id).map(|nth| {
            let Row { is_to_blame, missing, numbers, .. } = of_roles[role][nth].clone();
            line(
                LineId { role, line: nth },
                Row { is_to_blame, missing, numbers, ..Row::default() },
            )
        });
        let title = title(lang, &listings.roles[role], &names);
        return html! {
            <section class="code-panel guilty" ref={panel} aria-label={GUILTY.say(lang)} aria-busy={is_behind.then_some("true")}>
                <h3>{ GUILTY.say(lang) }<span>{ &title }</span></h3>
                <ol class="listing" tabindex="0" aria-label={title}>{ for lines }</ol>
                { settings(lang, listings).unwrap_or_default() }
            </section>
        };
    }
    if let Some(few) = few {
        let Some((role, lines)) = few else { return Html::default() };
        // Omit the values that were read, because the stage shows them.
        let row = |nth: usize| Row { readings: Vec::new(), ..of_roles[role][nth].clone() };
        let lines = lines.map(|nth| line(LineId { role, line: nth }, row(nth)));
        let title = title(lang, &listings.roles[role], &names);
        return html! {
            <section class="code-panel excerpt" aria-label={CODE.say(lang)} onkeydown={move_focus}>
                <h3>{ &title }</h3>
                <ol class="listing" aria-label={title}>{ for lines }</ol>
            </section>
        };
    }
    let sections = of_roles.into_iter().enumerate().map(|(role, rows)| {
        let lines =
            rows.into_iter().enumerate().map(|(nth, row)| line(LineId { role, line: nth }, row));
        let assumptions = if role == 0 { &listings.assumptions[..] } else { &[] };
        section(lang, &listings.roles[role], &names, lines.collect(), assumptions)
    });
    let toggle = {
        let is_open = is_open.clone();
        move |_| is_open.set(!*is_open)
    };
    html! {
        <section class={classes!("code-panel", (*is_open || is_marking).then_some("open"))} ref={panel} aria-label={CODE.say(lang)}
            hidden={listings.roles.is_empty()} aria-busy={is_behind.then_some("true")}>
            <div class="code-frame">
                <div class="code-tools">
                    if listings.has_twin(timeline.setup().entry) {
                        <button type="button" class="link edit-twin" onclick={edit}>{ EDIT.say(lang) }</button>
                    }
                    <RustButton run={run.clone()} />
                    <button type="button" class="code-toggle" aria-expanded={is_open.to_string()}
                        aria-label={ALL_LINES.say(lang)} title={ALL_LINES.say(lang)} onclick={toggle} />
                </div>
                { settings(lang, listings).unwrap_or_default() }
                <div class="roles" ref={roles} onkeydown={move_focus}>{ for sections }</div>
            </div>
        </section>
    }
}

/// Keeps the `wanted` lines visible, and redraws until the tracker has reached the playhead.
/// Returns references to the panel and to the container of its roles.
#[hook]
fn use_sight(wanted: Vec<LineId>, is_behind: bool) -> (NodeRef, NodeRef) {
    let (panel, roles, redraw) = (use_node_ref(), use_node_ref(), use_force_update());
    use_size(&panel, (0, 0));
    let scrolled = (panel.clone(), roles.clone());
    use_effect(move || {
        match (scrolled.0.cast::<Element>(), scrolled.1.cast::<Element>()) {
            (_, Some(roles)) => scroll_to(&roles, &wanted),
            (Some(panel), None) => _ = scroll_to_guilty(&panel),
            (None, None) => {}
        }
        let later = is_behind.then(|| busy::draw_after(0, move || redraw.force_update()));
        move || drop(later)
    });
    (panel, roles)
}

/// Returns a role's title, with the machine's name if only one machine has the role.
pub(super) fn title(lang: Lang, listing: &Listing, names: &[String]) -> String {
    let title = phrase(lang, &listing.title);
    match listing.nodes[..] {
        [only] if !title.to_lowercase().contains(&names[only.index()]) => {
            format!("{title} · {}", names[only.index()])
        }
        _ => title,
    }
}

fn section(
    lang: Lang,
    listing: &Listing,
    names: &[String],
    lines: Html,
    assumptions: &[Text],
) -> Html {
    let title = title(lang, listing, names);
    // More than two assumptions would push the code out of sight.
    let (above, below) =
        assumptions.split_at(if assumptions.len() > 2 { 0 } else { assumptions.len() });
    let note = |assumption: &Text| html! { <li class="assumption">{ assumption.say(lang) }</li> };
    html! {
        <div class="role">
            <h3 title={title.clone()}>{ &title }</h3>
            <ol class="listing" tabindex="0" aria-label={title}>
                { for above.iter().map(note) }
                { lines }
                { for below.iter().map(note) }
                for omitted in listing.omissions(lang) {
                    <li class="omits">{ omitted }</li>
                }
            </ol>
        </div>
    }
}

/// Draws the servers' settings that matter to the code.
fn settings(lang: Lang, listings: &Listings) -> Option<Html> {
    let describe = |setting: &Setting| match setting.value {
        Value::Choice(choice) => labelled(lang, setting.title.say(lang), choice.title.say(lang)),
        value => labelled(lang, setting.title.say(lang), &value.to_string()),
    };
    let all: Vec<String> = listings.settings.iter().map(describe).collect();
    (!all.is_empty()).then(|| html! { <p class="code-settings">{ all.join(" · ") }</p> })
}

/// Draws the faults for the machine that has just run the selected line.
fn menu(lang: Lang, run: &Timeline, selected: &Selected, select: &Callback<LineId>) -> Html {
    let node = if selected.is_reached { run.index().node(selected.step) } else { None };
    let Some(node) = node else {
        return html! { <p class="line-menu" role="status">{ NEVER.say(lang) }</p> };
    };
    let (line, world) = (selected.line, run.world());
    let is_up = world.health(node) == Some(Health::Up);
    let faults = if is_up { Vec::from(faults(node)) } else { Vec::new() };
    let step = selected.step;
    let sends =
        run.record(step).is_some_and(|record| record.rule.is_some() && !record.sent.is_empty())
            && run.branch().log()[step - 1].by == By::Director;
    let crash_early = move |_| {
        let crash = PlayerMessage::Give(
            vec![Instruction::Do(Action::CrashSending { node, sends: 0 })],
            None,
        );
        [PlayerMessage::Seek(step - 1), crash, PlayerMessage::Step].into_iter().for_each(send);
    };
    html! {
        <p class="line-menu">
            { coloured(world, &narrate::shown_names(lang, world)[node.index()]) }
            for (label, action, lasts) in faults {
                <button type="button" onclick={on_click(PlayerMessage::Give(vec![Instruction::Do(action)], lasts))}>
                    { fill(label.say(lang), &[duration(lang, A_WHILE)]) }
                </button>
            }
            if sends { <button type="button" onclick={crash_early}>{ UNSENT.say(lang) }</button> }
            <button type="button" class="link" onclick={select.reform(move |_| line)}>{ AGAIN.say(lang) }</button>
            if selected.is_shared { <small>{ ONE_STEP.say(lang) }</small> }
        </p>
    }
}

fn faults(node: NodeId) -> [(Text, Action, Option<Span>); 3] {
    [
        (words::PAUSE_FOR_GOOD, Action::Pause(node), None),
        (words::PAUSE_FOR, Action::Pause(node), Some(A_WHILE)),
        (words::CRASH, Action::Crash { node, keep: 0 }, None),
    ]
}

/// Returns a copy of the run, rewound to the last step that ran a rule. Faults run no code.
fn at_last_rule(run: &Timeline) -> Timeline {
    let has_rule = |step: &usize| run.record(*step).is_some_and(|record| record.rule.is_some());
    let mut earlier = run.clone();
    earlier.seek((1..=run.position()).rfind(has_rule).unwrap_or(0));
    earlier
}

/// Draws the button that shows the simulator's Rust source for the current step.
#[component]
fn RustButton(PanelProps { run, .. }: &PanelProps) -> Html {
    let (lang, timeline) = (use_lang(), run.look());
    let (shelf, is_shown) = (use_sources(timeline.setup().entry), use_state_eq(|| false));
    let (open, close) = (is_shown.setter(), is_shown.setter());
    let onclick = shelf.ask.reform(move |event| {
        open.set(true);
        event
    });
    html! {
        <>
            if timeline.setup().settings.program_in(Language::Python).is_none() {
                <button type="button" class="link" aria-label={RUST.say(lang)} title={RUST.say(lang)} {onclick}>{ SOURCE.say(lang) }</button>
            }
            if *is_shown {
                <Modal title={RUST.say(lang)} {lang} on_close={move |()| close.set(false)}>
                    { rule_that_ran(&at_last_rule(&timeline), lang, &shelf) }
                </Modal>
            }
        </>
    }
}
