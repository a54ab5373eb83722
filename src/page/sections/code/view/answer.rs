//! The side next to the editor: a short guide, and then the laboratory's sheet or the script's run.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_player::base::section::Editor;
use faultline_player::player::Player;
use faultline_player::player::cured_runs::cured_runs;
use faultline_player::player::cx::PageCx;
use faultline_player::player::diagram::size::use_size;
use faultline_player::player::view::board::{BoardProps, board};
use faultline_player::player::view::stage::stage_place;
use faultline_player::player::view::steps::caption;
use faultline_player::player::view::transport::transport;
use faultline_player::questions::sheet::panel::JobPanel;
use faultline_player::questions::sheet::view::sheet_blocks;
use faultline_player::widgets::busy::ONE_MOMENT;
use faultline_player::widgets::context::{Link, on_click};
use faultline_player::widgets::icons::{Icon, icon};
use yew::prelude::*;

use crate::page::sections::SectionCx;
use crate::page::sections::code::YourCode;
use crate::page::sections::code::view::words::{main_button, texts_of};

const TO_WRITE: Text = Text::new("What to write", "写什么");
const TO_GET: Text = Text::new("What you get", "会得到什么");
const DETAILS: Text = Text::new("Good to know", "补充说明");
const PRIVATE: Text = Text::new("Nothing leaves your browser.", "所有内容都不会离开你的浏览器。");
const OUT_OF_DATE: Text = Text::new("Out of date", "结果已过时");
pub(crate) const OLDER: Text = Text::new(
    "This answer is about an earlier text. Press “{}” for a new one.",
    "这是修改之前的结果。点“{}”可以更新。",
);
const BY_HAND: Text = Text::new(
    "You have changed this run, or opened another. Press “{}” for the script’s own run.",
    "你改动了这次运行，或打开了另一次运行。点“{}”可以回到脚本本身的运行。",
);
const WATCH: Text = Text::new("Open the run", "打开这次运行");
const LESSON: Text = Text::new("Play the lesson", "试讲这一课");
const PLAYER: Text = Text::new("Open in the player", "在播放器中打开");

pub(super) fn answer(code: &YourCode, cx: &SectionCx) -> Html {
    let (lang, editor, lab) = (cx.lang(), code.editor, code.run_screen.player.panel::<JobPanel>());
    let is_script = editor == Editor::Script;
    let answer = match code.answer(cx) {
        Some(answer) if is_script || lab.is_some() => answer,
        _ => return guide(editor, lang),
    };
    let is_older = answer.text != code.text(lang);
    let outdated = if is_older {
        Some(OLDER)
    } else {
        (is_script && !code.is_answered_by(cx, code.run_screen.run(cx))).then_some(BY_HAND)
    };
    html! {
        <>
            <div class={classes!("code-outdated", is_older.then_some("older"))} aria-live="polite">
                if is_older { <b>{ OUT_OF_DATE.say(lang) }</b> }
                if let Some(why) = outdated {
                    <p>{ icon(Icon::Open) }{ fill(why.say(lang), &[main_button(editor, lang)]) }</p>
                }
            </div>
            if is_script {
                <ScriptRun player={code.run_screen.player.clone()} cx={cx.page.clone()} />
            } else if let Some(lab) = &lab {
                { sheet(lab, lang) }
            }
            <details class="code-help">
                <summary>{ TO_WRITE.say(lang) }</summary>
                { paragraph(texts_of(editor).to_write.say(lang)) }
                { paragraph(texts_of(editor).details.say(lang)) }
            </details>
        </>
    }
}

fn guide(editor: Editor, lang: Lang) -> Html {
    let words = texts_of(editor);
    html! {
        <div class="code-guide">
            <h2>{ words.title.say(lang) }</h2>
            for (head, text) in [(TO_WRITE, words.to_write), (TO_GET, words.to_get), (DETAILS, words.details)] {
                <div><h3>{ head.say(lang) }</h3>{ paragraph(text.say(lang)) }</div>
            }
            <p class="gloss">{ PRIVATE.say(lang) }</p>
        </div>
    }
}

/// Draws a paragraph, formatting text between backticks as code.
pub(super) fn paragraph(text: &str) -> Html {
    html! { <p>{ with_code(text) }</p> }
}

pub(super) fn with_code(text: &str) -> Html {
    html! {
        for (nth, piece) in text.split('`').enumerate() {
            if nth % 2 == 1 { <code>{ piece }</code> } else { { piece } }
        }
    }
}

fn sheet(lab: &JobPanel, lang: Lang) -> Html {
    let title = lab.sheet().map_or(ONE_MOMENT.say(lang), |sheet| &sheet.title);
    html! {
        <div class="lab" aria-busy={lab.sheet().is_none().to_string()}>
            <link rel="stylesheet" href="static/lab.css" />
            <div class="answer-head">
                <h2>{ title }</h2>
                if lab.has_finding() {
                    <button type="button" onclick={on_click(lab.back())}>{ icon(Icon::Play) }{ WATCH.say(lang) }</button>
                }
            </div>
            { sheet_blocks(lab) }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ScriptRunProps {
    player: Player,
    cx: PageCx,
}

#[component]
fn ScriptRun(ScriptRunProps { player, cx }: &ScriptRunProps) -> Html {
    let place = use_node_ref();
    let onward = if player.run(cx).lesson_state().is_some() { LESSON } else { PLAYER };
    let size = use_size(&place, (0, 0));
    let facts = BoardProps { run: player.run(cx).clone(), lang: cx.lang() };
    html! {
        <div class="script-run">
            <div class="answer-head">
                <h2>{ player.run(cx).title(cx.lang()) }</h2>
                <Link class="to-player" to={player.run(cx).route()}>{ onward.say(cx.lang()) }</Link>
            </div>
            { stage_place(player, cx, &place, size, false, Html::default()) }
            { caption(&facts) }
            { board(&facts) }
            { cured_runs(player.run(cx)) }
            { transport(player, cx, false) }
        </div>
    }
}
