//! Draws the list of the runs to compare with, as a dialog.

use faultline_engine::words::Text;
use faultline_engine::words::text::labelled;
use faultline_lab::rivals::RunOutcome;
use faultline_lab::sheet::Tone;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::list::{RivalGroup, RivalList, RivalRow};
use super::view::COMPARE_WITH;
use super::{COMPARE_ALL, CompareMessage};
use crate::base::route::Route;
use crate::player::cx::PageCx;
use crate::player::runs::{RunId, Runs};
use crate::player::{Player, PlayerMessage};
use crate::widgets::context::{Link, on_click, sender};
use crate::widgets::icons::{Icon, icon};
use crate::widgets::modal::Modal;

const SETUPS: Text = Text::new("Other setups, under my faults", "其他配置（故障不变）");
const PROTOCOLS: Text = Text::new("Other protocols, under my faults", "其他协议（故障不变）");
const ONE_RUN: Text = Text::new(
    "Each outcome is of one run, and proves no fix. Why? has the fixes that the search has attacked.",
    "每个结果只代表一次运行，不能证明修复有效。经过搜索检验的修复方案在“为什么？”里。",
);
const PENDING: Text = Text::new("Running…", "运行中……");
const SHOW: Text = Text::new("Show", "切换");
const SHOWN: Text = Text::new("shown", "当前");
const RUNS: Text = Text::new("Runs and branches", "运行与分支");
const CLOSE_RUN: Text = Text::new("Close this run", "关闭此运行");
const BRANCH_NAME: Text = Text::new("Name of this branch", "此分支的名称");

/// Draws the list, if it is open.
pub fn rival_list(player: &Player, cx: &PageCx) -> Html {
    let (runs, shown) = (&cx.runs, player.run_id(cx));
    player
        .panel::<RivalList>()
        .map(|list| RivalListView { list: &list, runs, shown }.dialog())
        .unwrap_or_default()
}

struct RivalListView<'a> {
    list: &'a RivalList,
    runs: &'a Runs,
    shown: RunId,
}

impl RivalListView<'_> {
    #[inline(never)]
    fn dialog(&self) -> Html {
        let (lang, run) = (self.list.lang, self.runs[self.shown].look());
        let on_close = sender(|()| CompareMessage::CloseList);
        let runs = self.rows(|group| matches!(group, RivalGroup::Run(_)));
        let branches = self.rows(|group| matches!(group, RivalGroup::Branch(_)));
        html! {
            <Modal title={COMPARE_WITH.say(lang)} {lang} {on_close}>
                <div class="rivals" aria-busy={self.list.is_pending().to_string()}>
                    <p class="gloss">{ ONE_RUN.say(lang) }</p>
                    <Link to={Route::Protocols(run.setup().entry.arena)}>{ COMPARE_ALL.say(lang) }</Link>
                    { section(None, self.rows(|group| group == RivalGroup::Before)) }
                    { section(Some(SETUPS.say(lang)), self.rows(|group| group == RivalGroup::Fix)) }
                    if runs.len() > 1 || branches.len() > 1 { <h3>{ RUNS.say(lang) }</h3> }
                    if runs.len() > 1 { <ul class="run-list">{ runs }</ul> }
                    if branches.len() > 1 {
                        <ul class="branch-list">{ branches }</ul>
                        { self.branch_name_field() }
                    }
                    { section(Some(PROTOCOLS.say(lang)), self.rows(|group| group == RivalGroup::Protocol)) }
                </div>
            </Modal>
        }
    }

    fn rows(&self, is_wanted: fn(RivalGroup) -> bool) -> Vec<Html> {
        let rows = self.list.rows.iter().enumerate().filter(|(_, row)| is_wanted(row.group));
        rows.map(|(nth, row)| self.row(nth, row)).collect()
    }

    fn row(&self, nth: usize, row: &RivalRow) -> Html {
        let (lang, runs, shown) = (self.list.lang, self.runs, self.shown);
        let home = match row.group {
            RivalGroup::Run(at) => Some((at, runs[at].look().current())),
            RivalGroup::Branch(branch) => Some((shown, branch)),
            _ => None,
        };
        let is_shown = home == Some((shown, runs[shown].look().current()));
        let label = |verb| labelled(lang, verb, &row.title);
        html! {
            <li aria-current={is_shown.then_some("true")}>
                <button type="button" class="rival" disabled={is_shown} onclick={on_click(CompareMessage::Choose(nth))}>
                    <span>{ &row.title }{ " " }<small>{ &row.remark }</small></span>{ " " }
                    if let Some(known) = &row.outcome { { outcome(known) } } else { <small>{ PENDING.say(lang) }</small> }
                </button>
                if is_shown {
                    <small>{ SHOWN.say(lang) }</small>
                } else if let Some((at, branch)) = home {
                    <button type="button" class="link" aria-label={label(SHOW.say(lang))}
                        onclick={on_click(CompareMessage::Show(at, branch))}>{ SHOW.say(lang) }</button>
                }
                if let RivalGroup::Run(at) = row.group {
                    <button type="button" class="quiet small" aria-label={label(CLOSE_RUN.say(lang))}
                        onclick={on_click(PlayerMessage::Close(at))}>{ icon(Icon::Close) }</button>
                }
            </li>
        }
    }

    fn branch_name_field(&self) -> Html {
        let run = self.runs[self.shown].look();
        let branch = run.current();
        let onchange = sender(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            PlayerMessage::NameBranch(branch, input.value())
        });
        // The input has no `value`, or each outcome that arrives would overwrite what the user is typing.
        html! {
            <label class="field">
                <span>{ BRANCH_NAME.say(self.list.lang) }</span>
                <input type="text" maxlength="60" placeholder={run.branch().name.clone()} {onchange} />
            </label>
        }
    }
}

fn section(title: Option<&'static str>, rows: Vec<Html>) -> Html {
    html! {
        if !rows.is_empty() {
            if let Some(title) = title { <h3>{ title }</h3> }
            <ul>{ rows }</ul>
        }
    }
}

/// Draws an outcome. A good one gets no tick: that a setup passes one run does not make it a fix.
fn outcome(RunOutcome { news, caveats, tone }: &RunOutcome) -> Html {
    let words = html! { <span>{ news }{ " " }<small>{ caveats.join(" · ") }</small></span> };
    let sign = match tone {
        Tone::Good => return html! { <b>{ words }</b> },
        Tone::Bad => Icon::Bad,
        _ => Icon::Open,
    };
    html! { <b class={tone.name()}>{ icon(sign) }{ words }</b> }
}
