//! The drawer of Inspect. In a lesson it also has the buttons that free play has on its screen.

use faultline_engine::Script;
use faultline_engine::words::Text;
use yew::prelude::*;

use super::machines::side_by_side;
use super::rule::Shelf;
use super::{INSPECT, InspectTab, SCRIPT};
use crate::base::message::PageMessage;
use crate::base::section::Editor;
use crate::player::view::board::BoardProps;
use crate::player::view::laws::laws;
use crate::player::view::steps::{List, steps};
use crate::player::{Player, PlayerMessage, scripts};
use crate::widgets::context::{on_click, sender, use_lang};
use crate::widgets::focus::focus_without_scrolling;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::sharing::Copied;

const COPY: Text = Text::new("Copy the script", "复制脚本");
const CLOSE: Text = Text::new("Close Inspect", "关闭详情");
const EDIT: Text = Text::new("Edit in Your code", "在“你的代码”中编辑");

#[inline(never)]
pub fn drawer(
    player: &Player,
    tab: InspectTab,
    facts: &BoardProps,
    list: &List,
    shelf: &Shelf,
    tools: Html,
    history: Html,
) -> Html {
    let lang = facts.lang;
    let content = match tab {
        InspectTab::Steps => steps(facts, list),
        InspectTab::Laws => laws(facts),
        InspectTab::Machines => side_by_side(&facts.run.look(), lang, shelf, player.is_playing()),
        InspectTab::History => history,
        InspectTab::Script => script(facts),
    };
    html! {
        <section class="drawer" aria-label={INSPECT.say(lang)}>
            { tools }
            <InspectTabs open={tab} />
            <div id="inspected" role="tabpanel" tabindex="0" aria-label={tab.title(lang)}>{ content }</div>
        </section>
    }
}

fn script(BoardProps { run, lang }: &BoardProps) -> Html {
    let text = Script::for_editing(scripts::shared(run).0);
    html! {
        <div class="run-script">
            <div class="buttons-row">
                <button type="button" name="edit" onclick={on_click(PageMessage::Edit(Editor::Script))}>{ EDIT.say(*lang) }</button>
                <Copied id="run-script" title={SCRIPT.say(*lang)} button={COPY.say(*lang)} text={text.clone()} is_hidden=true />
            </div>
            <pre>{ text }</pre>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct InspectTabsProps {
    open: InspectTab,
}

/// Draws the row of tabs. The arrow keys do not switch tabs, so they still step through the run
/// while a tab has the focus.
#[component]
fn InspectTabs(&InspectTabsProps { open }: &InspectTabsProps) -> Html {
    let lang = use_lang();
    let choose = |tab| sender(move |_: MouseEvent| PlayerMessage::Inspect(tab));
    html! {
        <div class="tabs">
            <div role="tablist" aria-label={INSPECT.say(lang)}>
                for tab in InspectTab::ALL {
                    <button type="button" role="tab" aria-selected={(tab == open).to_string()} aria-controls="inspected"
                        onclick={choose(Some(tab))}>{ tab.title(lang) }</button>
                }
            </div>
            <button type="button" class="quiet" aria-label={CLOSE.say(lang)} onclick={choose(None)}>{ icon(Icon::Close) }</button>
        </div>
    }
}

/// Scrolls to the drawer and focuses it when it opens. Returns the focus to the Inspect button when it closes.
/// The table of all machines shares the window with the run, so it scrolls to the page's top instead.
#[hook]
pub fn use_sight_of_drawer(is_open: bool, shows_machines: bool) {
    let before = use_mut_ref(|| (is_open, shows_machines));
    use_effect_with((is_open, shows_machines), move |&(is_open, shows_machines)| {
        let find = |selector| gloo::utils::document().query_selector(selector).ok().flatten();
        if before.replace((is_open, shows_machines)) == (is_open, shows_machines) {
            return;
        }
        if shows_machines {
            gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
        } else if let Some(drawer) = find(".drawer") {
            drawer.scroll_into_view();
        }
        if let Some(next) =
            find(if is_open { ".drawer [aria-selected=true]" } else { "[name=inspect]" })
        {
            let _ = focus_without_scrolling(&next);
        }
    });
}
