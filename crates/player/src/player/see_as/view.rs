//! Draws See as: the column of what the machine has seen, and the words around the cards of the runs.

use faultline_arenas::simulation::Health;
use faultline_engine::Timeline;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_kernel::NodeId;
use web_sys::Element;
use yew::prelude::*;

use super::cards::AlikeCards;
use super::{Answer, Mode, SeeAs, SeeAsMessage};
use crate::base::choices::DisplayMode;
use crate::player::cx::PageCx;
use crate::player::inspect::InspectTab;
use crate::player::inspect::machines::{SIDE_BY_SIDE, memory_and_disk};
use crate::player::run::Run;
use crate::player::{Player, PlayerMessage};
use crate::widgets::context::{on_click, sender};
use crate::widgets::focus::focus_without_scrolling;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::named::unbroken;
use crate::widgets::prose::with_code;

pub const HAS_SEEN: Text = Text::new("What {} has seen", "{} 看到了什么");
const SEE_AS: Text = Text::new("See as", "切换视角");
const NOTHING_YET: Text = Text::new("Nothing yet.", "还什么都没看到。");
const EARLIER: Text = Text::new("{} earlier steps", "此前还有 {} 步");
const CLOSE: Text = Text::new("See everything again", "回到全局视角");
const RULED_OUT: Text = Text::new("Just ruled out", "刚刚排除的运行");

pub const ALIKE: [Text; 2] = [
    Text::new("{} cannot tell these runs apart.", "{} 分不清这几次运行。"),
    Text::new(
        "Its lane is the same in each, so whatever it does now, it does in each.",
        "它的泳道完全相同，所以不管它现在怎么做，在每次运行里都会这么做。",
    ),
];
const LEARNS_MORE: Text =
    Text::new(" Step on to see what it learns.", "继续往下走，看它还能得知什么。");
const LEARNS_NO_MORE: Text =
    Text::new(" Nothing more reaches it in this run.", "这次运行里，它不会再收到任何消息。");
const DIFFERS_LATER: [Text; 2] = [
    Text::new("{} cannot tell how this will end.", "{} 无法知道结局会怎样。"),
    Text::new(
        "So far, these runs look the same to it. They end differently.",
        "到目前为止，这两次运行在它看来一样，结局却不同。",
    ),
];
const NONE_FOUND: [Text; 2] = [
    Text::new("No other run found that looks the same to {}.", "没找到在 {} 看来相同的其他运行。"),
    STEP_ON,
];
const DOWN: [Text; 2] = [
    Text::new("{} is down, and sees nothing.", "{} 已宕机，什么也看不到。"),
    Text::new("After a restart it has only its disk.", "重启后，它只能依靠磁盘上的内容。"),
];
const LOOKING: [Text; 2] = [
    Text::new("Looking for runs that look the same to {}…", "正在查找在 {} 看来相同的运行…"),
    STEP_ON,
];
const WITHHELD: [Text; 2] = [
    Text::new("The run as {} sees it", "{} 眼中的这次运行"),
    Text::new(
        "Runs that look the same come after the lesson’s questions.",
        "答完本课的题目后，再显示看起来相同的运行。",
    ),
];
const STEP_ON: Text =
    Text::new("The arrow keys visit its own steps.", "按左右方向键，逐步查看它经历的事。");

impl SeeAs {
    /// Returns the heading and the line below it.
    fn heading(&self) -> [Text; 2] {
        let Answer { run, report, .. } = &self.answer;
        match report.others.is_empty() {
            _ if run.world().health(self.node) == Some(Health::Down) => DOWN,
            false if report.differs_later => DIFFERS_LATER,
            false => ALIKE,
            true if self.is_withheld => WITHHELD,
            true if report.number == 0 => LOOKING,
            // The worker has failed.
            true if report.tried.is_empty() => [WITHHELD[0], STEP_ON],
            true => NONE_FOUND,
        }
    }

    /// Returns the line below the heading.
    pub fn subtitle(&self, lang: Lang) -> String {
        let [_, line] = self.heading();
        let Answer { run, step, .. } = &self.answer;
        let is_last = || {
            !(step + 1..=run.len()).any(|later| narrate::is_seen_by(run, self.node, later))
                && run.until(run.len()).next_in().is_none()
        };
        let onward =
            (line == ALIKE[1]).then(|| if is_last() { LEARNS_NO_MORE } else { LEARNS_MORE });
        [line].into_iter().chain(onward).map(|text| text.say(lang)).collect()
    }

    pub(crate) fn title(&self, lang: Lang) -> String {
        let name = &narrate::spoken_names(lang, self.answer.run.world())[self.node.index()];
        narrate::capitalised(fill(self.heading()[0].say(lang), &[name]))
    }

    /// Returns the page's class, or `None` while a lesson shows its stage as usual.
    pub fn class(&self) -> Option<&'static str> {
        let has_arrived =
            || self.shown.lesson_state().is_some_and(|lesson_state| lesson_state.arrived());
        match self.mode {
            Mode::Asked => Some("seeing"),
            Mode::Seen => Some("beside-seen"),
            Mode::Alike if has_arrived() && !self.answer.report.others.is_empty() => Some("alike"),
            Mode::Alike | Mode::Dismissed => None,
        }
    }
}

/// Draws a button for each of `nodes` that opens See as.
pub(crate) fn ways_in(run: &Timeline, nodes: &[NodeId], lang: Lang) -> Html {
    let (names, machines) = (narrate::shown_names(lang, run.world()), run.world().machines());
    let inside = nodes.iter().filter(|node| !machines[node.index()].is_outside());
    html! {
        <span class="see-as-ways" role="group" aria-label={SEE_AS.say(lang)}>
            <b>{ SEE_AS.say(lang) }</b>
            for node in inside {
                <button type="button" class="link" onclick={on_click(SeeAsMessage::Open(*node))}>{ &names[node.index()] }</button>
            }
        </span>
    }
}

pub(super) fn view(see_as: &SeeAs, player: &Player, cx: &PageCx) -> Html {
    if see_as.class().is_none() {
        return Html::default();
    }
    let (lang, node, is_asked) = (cx.lang(), see_as.node, see_as.mode == Mode::Asked);
    let to_table = on_click(PlayerMessage::Inspect(Some(InspectTab::Machines)));
    let can_inspect =
        cx.window.mode == DisplayMode::Whole && player.run(cx).review_task().is_none();
    html! {
        <div class={classes!("see-as", (!is_asked).then_some("of-lesson"))}>
            if see_as.mode != Mode::Alike {
                <SeenColumn run={player.run(cx).clone()} {node} {lang}>
                    // In a lesson, the machine's card on the stage has its memory and disk.
                    if is_asked {
                        { memory_and_disk(&player.run(cx).look(), node, lang) }
                        if can_inspect { <button type="button" class="link" onclick={to_table}>{ SIDE_BY_SIDE.say(lang) }</button> }
                    }
                </SeenColumn>
            }
            if see_as.mode != Mode::Seen { { runs(see_as, lang) } }
        </div>
    }
}

fn runs(see_as: &SeeAs, lang: Lang) -> Html {
    let Answer { run, step, report } = see_as.answer.clone();
    let on_open = sender(SeeAsMessage::OpenRun);
    html! {
        <div class="alike-runs" aria-busy={see_as.is_waiting().then_some("true")}>
            <header>
                <Title text={see_as.title(lang)} takes_focus={see_as.mode == Mode::Asked} />
                <p>{ see_as.subtitle(lang) }</p>
                <button type="button" onclick={on_click(SeeAsMessage::Close)}>{ CLOSE.say(lang) }{ icon(Icon::Close) }</button>
            </header>
            <AlikeCards {run} {step} {lang} node={see_as.node} report={report.clone()} {on_open} />
            if see_as.mode == Mode::Asked {
                <ul class="ruled-out" aria-label={RULED_OUT.say(lang)} aria-live="polite">
                    for (caption, reason) in &report.ruled_out {
                        <li><s><b>{ &caption.fault }</b>{ " " }{ &caption.fact }</s>{ " " }<strong>{ reason }</strong></li>
                    }
                </ul>
                <p class="gloss">{ &report.tried }</p>
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct TitleProps {
    text: String,
    takes_focus: bool,
}

#[component]
fn Title(TitleProps { text, takes_focus }: &TitleProps) -> Html {
    let heading = use_node_ref();
    use_effect_with((heading.clone(), *takes_focus), |(heading, takes_focus)| {
        if *takes_focus && let Some(heading) = heading.cast::<Element>() {
            gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
            let _ = focus_without_scrolling(&heading);
        }
    });
    html! { <h2 class="alike-title" tabindex="-1" aria-live="polite" ref={heading}>{ text }</h2> }
}

#[derive(Properties, PartialEq)]
struct SeenColumnProps {
    run: Run,
    node: NodeId,
    lang: Lang,
    children: Html,
}

#[component]
fn SeenColumn(SeenColumnProps { run, node, lang, children }: &SeenColumnProps) -> Html {
    let seen = use_memo((run.clone(), *node, *lang), |(run, node, lang)| {
        narrate::sightings(*lang, &run.look(), *node)
    });
    let (left_out, seen) = &*seen;
    let latest = seen.iter().max_by_key(|sighting| sighting.step);
    let list = use_node_ref();
    use_effect_with((list.clone(), latest.map(|latest| latest.step)), |(list, _)| {
        if let Some(list) = list.cast::<Element>() {
            list.set_scroll_top(list.scroll_height());
        }
    });
    let name = &narrate::spoken_names(*lang, run.look().world())[node.index()];
    let title = fill(HAS_SEEN.say(*lang), &[name]);
    html! {
        <div class="seen">
            <h2>{ title.clone() }</h2>
            if *left_out > 0 { <p class="gloss">{ fill(EARLIER.say(*lang), &[left_out.to_string()]) }</p> }
            if seen.is_empty() {
                <p class="gloss">{ NOTHING_YET.say(*lang) }</p>
            } else {
                <ol ref={list} tabindex="0" aria-label={title}>
                    for sighting in seen {
                        <li class={classes!(sighting.is_forgotten.then_some("forgotten"))} aria-current={(Some(sighting) == latest).then_some("step")}>
                            if let Some(silence) = sighting.silence(*lang) { <i>{ silence }</i> }
                            { with_code(&sighting.text, unbroken) }
                            if sighting.times > 1 { <small>{ format!(" ×{}", sighting.times) }</small> }
                        </li>
                    }
                </ol>
            }
            { children.clone() }
        </div>
    }
}
