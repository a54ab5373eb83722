//! The buttons of Compare with…, and a comparison's link and picture.

use std::rc::Rc;

use faultline_engine::words::Text;
use faultline_engine::words::narrate::protocol_title;
use yew::prelude::*;

use super::{CompareMessage, compared, joined_link};
use crate::player::Player;
use crate::player::diagram::TimelineView;
use crate::player::diagram::comparison::RunComparison;
use crate::questions::share::export::picture::Format;
use crate::questions::share::export::{Export, use_exports};
use crate::questions::share::{ShareLink, TIMELINE, picture_sharing, use_link};
use crate::widgets::context::{sender, use_lang};
use crate::widgets::icons::{Icon, icon};

pub(super) const COMPARE_WITH: Text = Text::new("Compare with…", "对比…");
const ADOPT: Text = Text::new("Go on with the upper run", "改用上方的运行");
const CLOSE: Text = Text::new("Close the comparison", "关闭对比");
const LINK: Text = Text::new("Link to this comparison", "这次对比的链接");
const PICTURES: [(Format, Text); 2] = [
    (Format::Png, Text::new("Comparison as PNG", "导出对比图 PNG")),
    (Format::Svg, Text::new("Comparison as SVG", "导出对比图 SVG")),
];

/// Draws the button that opens the list and, during a comparison, the buttons that end the comparison.
pub fn button(player: &Player) -> Html {
    html! { <CompareButtons is_comparing={compared(player).is_some()} /> }
}

#[derive(Properties, PartialEq)]
struct CompareButtonsProps {
    is_comparing: bool,
}

#[component]
fn CompareButtons(props: &CompareButtonsProps) -> Html {
    let (lang, opener) = (use_lang(), use_node_ref());
    let sends = |message| {
        let opener = opener.clone();
        sender(move |_: MouseEvent| {
            // Move the focus to the first button, because the other two disappear when pressed.
            let _ = opener.cast::<web_sys::HtmlElement>().map(|button| button.focus());
            message
        })
    };
    html! {
        <>
            <button type="button" name="compare" aria-haspopup="dialog" ref={&opener}
                onclick={sends(CompareMessage::OpenList)}>{ COMPARE_WITH.say(lang) }</button>
            if props.is_comparing {
                <button type="button" onclick={sends(CompareMessage::Adopt)}>{ ADOPT.say(lang) }</button>
                <button type="button" aria-label={CLOSE.say(lang)} title={CLOSE.say(lang)}
                    onclick={sends(CompareMessage::Close)}>{ icon(Icon::Close) }</button>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct ShareComparisonProps {
    pub comparison: Rc<RunComparison>,
    pub title: String,
}

#[component]
pub fn ShareComparison(ShareComparisonProps { comparison, title }: &ShareComparisonProps) -> Html {
    let lang = use_lang();
    let (mine, rival) = (use_link(&comparison.result), use_link(&comparison.rival));
    let link = match (mine, rival) {
        (ShareLink::Made(mine), ShareLink::Made(rival)) => {
            let (_, fragment) = rival.split_once('#').unwrap_or_default();
            ShareLink::Made(joined_link(&mine, comparison.kind, fragment))
        }
        (ShareLink::Made(_), missing) | (missing, _) => missing,
    };
    let [upper, lower] =
        [&comparison.rival, &comparison.result].map(|run| run.look().setup().entry);
    let title = &match std::ptr::eq(upper, lower) {
        true => title.clone(),
        false => {
            [upper, lower].map(|entry| protocol_title(lang, entry.arena, entry.id)).join(" vs. ")
        }
    };
    let picture = |format| {
        Export::Picture(
            format,
            "comparison",
            html! {
                <>
                    <h1>{ title }</h1>
                    <TimelineView run={comparison.result.clone()} {lang} size={TIMELINE} fit=true
                        comparison={Some(Rc::clone(comparison))} />
                </>
            },
        )
    };
    let exports = use_exports(lang, &PICTURES, &picture);
    picture_sharing(lang, LINK, &link, exports)
}
