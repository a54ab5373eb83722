//! The progress file's buttons, the bin, and the warning while saving fails.

use std::rc::Rc;

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::message::{PageMessage, StorageMessage};
use faultline_player::base::notice::Deleted;
use faultline_player::widgets::busy;
use faultline_player::widgets::context::{on_click, send, use_lang};
use faultline_player::widgets::download::address_of;
use faultline_player::widgets::files::{self, MOST_WORK_MB, take_chosen};
use faultline_player::widgets::icons::{Icon, icon};
use web_sys::{Element, File};
use yew::prelude::*;

use super::bin::KEPT_DAYS;
use super::file::{self, Added, FileError};
use super::storage_warning::StorageWarning;
use crate::page::sections::SectionCx;

const KEPT: Text = Text::new(
    "One file has all your work: progress, answers, drafts, code, courses, own lessons, results and hand-ins.",
    "一个文件装下你的全部成果：进度、作答、初稿、代码、课程、自己写的课、答题结果和已交的作业。",
);
const SAVE: Text = Text::new("Save progress", "保存进度");
const OPEN: Text = Text::new("Open progress", "导入进度");
const BIN: Text = Text::new("Recently deleted ({})", "最近删除（{}）");
const BIN_KEEPS: Text = Text::new("Kept for {} days.", "保留 {} 天。");
const RESTORE: Text = Text::new("Restore", "恢复");
const FOLD: Text = Text::new("Fold this warning", "收起这条警告");
const UNSAVED: Text = Text::new(
    "Not saved: this browser’s storage is full or blocked.",
    "未能保存：浏览器的存储已满或被禁用。",
);

/// Draws the buttons that save and open the file, and the bin. With `has_work`, it warns of what browsers delete.
pub(crate) fn file_and_bin(cx: &SectionCx, has_work: bool) -> Html {
    let bin = cx.progress.bin.iter().rev().map(|deletion| (deletion.at, deletion.what.clone()));
    html! { <FileAndBin opened={cx.progress.opened} bin={Vec::from_iter(bin)} {has_work} /> }
}

#[derive(Properties, PartialEq)]
struct FileAndBinProps {
    opened: Option<Result<Added, FileError>>,
    bin: Vec<(u64, Deleted)>,
    has_work: bool,
}

#[component]
fn FileAndBin(FileAndBinProps { opened, bin, has_work }: &FileAndBinProps) -> Html {
    let (lang, place) = (use_lang(), use_node_ref());
    // Scroll to the result, since a file can be dropped anywhere. Wait a frame, so that the home
    // restores its scroll position first.
    use_effect_with((*opened, place.clone()), |(opened, place)| {
        let frame = opened.and(place.cast::<Element>()).map(|place| {
            gloo::render::request_animation_frame(move |_| place.scroll_into_view_with_bool(false))
        });
        move || drop(frame)
    });
    let onchange = move |event: Event| {
        if let Some(file) = take_chosen(&event).pop() {
            open(file);
        }
    };
    let result = opened.map(|opened| match opened {
        Ok(added) => html! { <p>{ icon(Icon::Good) }{ added.say(lang) }</p> },
        Err(error) => html! { <p class="wrong">{ icon(Icon::Bad) }{ error.say(lang) }</p> },
    });
    let row = |(at, what): &(u64, Deleted)| {
        html! {
            <li key={*at}>
                <span>{ what.say(lang) }</span>
                <button type="button" class="small" onclick={on_click(PageMessage::Undelete(*at))}>{ RESTORE.say(lang) }</button>
            </li>
        }
    };
    html! {
        <div class="map-files" ref={place}>
            <p>{ KEPT.say(lang) }</p>
            if *has_work { <StorageWarning /> }
            { save(lang) }
            <label>{ OPEN.say(lang) }<input type="file" {onchange} /></label>
            <div role="status">{ result }</div>
            if !bin.is_empty() {
                <details>
                    <summary>{ fill(BIN.say(lang), &[bin.len().to_string()]) }</summary>
                    <ul>{ for bin.iter().map(row) }</ul>
                    <small>{ fill(BIN_KEEPS.say(lang), &[KEPT_DAYS.to_string()]) }</small>
                </details>
            }
        </div>
    }
}

/// Draws the link that saves the file. The file is written only when it is asked for.
fn save(lang: Lang) -> Html {
    let write = |event: MouseEvent| {
        let link: Element = event.target_unchecked_into();
        send(StorageMessage::WriteProgressFile(Rc::new(move |file| {
            _ = link.set_attribute("href", &address_of(&file))
        })));
    };
    html! { <a class="download" href="data:," download={file::NAME} onclick={write} oncontextmenu={write}>{ SAVE.say(lang) }</a> }
}

/// Draws the warning that stays while saving fails. An embedded lesson has none: its host may deny all storage.
pub(crate) fn unsaved(cx: &SectionCx) -> Html {
    html! { if cx.progress.is_unsaved && cx.window.mode != DisplayMode::Embedded { <Unsaved /> } }
}

/// The warning can be folded into its sign, since on a phone it covers a machine.
#[component]
fn Unsaved() -> Html {
    let (lang, is_open) = (use_lang(), use_state(|| true));
    let (was_open, label) = (*is_open, if *is_open { FOLD } else { UNSAVED }.say(lang));
    html! {
        <div class={classes!("toast", "trouble", "unsaved", (!was_open).then_some("folded"))}>
            if was_open { { icon(Icon::Bad) }<p>{ UNSAVED.say(lang) }{ " " }{ save(lang) }</p> }
            <button type="button" class="quiet" aria-label={label} title={label} onclick={move |_| is_open.set(!was_open)}>
                { icon(if was_open { Icon::Close } else { Icon::Bad }) }
            </button>
        </div>
    }
}

pub(crate) fn open(file: File) {
    busy::spawn(async move {
        let text = files::read(&file, MOST_WORK_MB).await;
        send(PageMessage::OpenProgress(text));
    });
}
