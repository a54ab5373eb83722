//! Help: a picture of the page's loop, the legend, the glossary, the manual and the keys.

use faultline_engine::words::stage::LEGEND;
use faultline_engine::words::terms::{self, GLOSSARY_TITLE, NOT_MODELLED, Term};
use faultline_engine::words::{Lang, Text};
use faultline_kernel::sorted;
use faultline_player::base::choices::Dialog;
use faultline_player::base::message::PageMessage;
use faultline_player::player::view::board::BoardProps;
use faultline_player::widgets::context::on_click;
use faultline_player::widgets::manual::manual;
use web_sys::HtmlInputElement;
use yew::prelude::*;

pub(super) const HELP: Text = Text::new("Help", "帮助");
const READING: Text = Text::new("Reading the pictures", "怎样看图");
const FILTER: Text = Text::new("Find a term", "查找术语");
const NO_TERM: Text = Text::new("No term has these letters.", "没有匹配的术语。");
const TIMELINE_LEGEND: Text = Text::new(
    "Time runs to the right. A lane is a node, an arrow a message, and a number a key moment. Solid block: a fault. Dashed line: an expiry. Dashed bar: not settled yet. Red: wrong. ×3: a repeat. Grey column: folded steps. Press an arrow or a lane to go there and interfere.",
    "时间从左向右。每行是一个节点，箭头是消息，数字是关键时刻。实心色块：故障。竖虚线：过期。虚线框：尚未确定。红色：出错。×3：重复。灰色竖条：折叠的步骤。点击箭头或节点所在的行，即可跳到该处并注入故障。",
);
const KEYS: Text = Text::new("Keys", "快捷键");

/// The keyboard shortcuts, each with its description.
const SHORTCUTS: [(&str, Text); 17] = [
    ("← →", Text::new("one step back, one step", "后退一步，前进一步")),
    ("Space", Text::new("play, stop", "播放，停止")),
    ("Home End", Text::new("to the start, to the end", "到开头，到结尾")),
    (", .", Text::new("previous, next event of the selected node", "所选节点的上一、下一事件")),
    (
        "p n  PageUp PageDown",
        Text::new(
            "previous, next part of the lesson; in the Playground, key moment",
            "课程的上一节、下一节；在演练场里是上一个、下一个关键时刻",
        ),
    ),
    ("+ − 0", Text::new("zoom the timeline in, out, to fit", "时间线：放大、缩小、全程")),
    ("[ ]", Text::new("pan the timeline left, right", "时间线：左移、右移")),
    ("1–9", Text::new("choose that answer to a question", "选择问题的第几个答案")),
    (
        "f",
        Text::new(
            "presenter mode, on and off; there the arrows turn the slides, and g lists them",
            "演示模式：开、关；演示时用方向键翻页，按 g 跳转",
        ),
    ),
    (
        "v",
        Text::new(
            "the same, with the notes for the speaker in a window of their own",
            "同上，并在另一个窗口显示讲师备注",
        ),
    ),
    ("h", Text::new("count the hands of a class at a question", "提问时统计全班举手人数")),
    ("w", Text::new("ask why it went wrong", "查看出问题的原因")),
    ("s", Text::new("the script of this run", "此运行的脚本")),
    ("t", Text::new("change colours", "切换配色")),
    ("l", Text::new("change language", "切换语言")),
    ("?", Text::new("this help", "本列表")),
    ("Esc", Text::new("close what is open", "关闭弹出的内容")),
];

/// The steps of the loop, each with its name and what to do.
const STEPS: [[Text; 2]; 3] = [
    [
        Text::new("Break it", "弄坏它"),
        Text::new("Drag a fault onto the run.", "把故障拖到运行上。"),
    ],
    [
        Text::new("Ask why", "问为什么"),
        Text::new("Why? shows the mistake and its line.", "“为什么？”会指出错误和那行代码。"),
    ],
    [
        Text::new("Fix it", "修好它"),
        Text::new("Apply a fix, and break it again.", "应用修复，再来弄坏它。"),
    ],
];

pub(super) fn help(BoardProps { run, lang }: &BoardProps) -> Html {
    let lang = *lang;
    html! {
        <div class="help">
            { manual(lang) }
            <ol class="help-loop">
                for ([name, text], picture) in STEPS.iter().zip(pictures()) {
                    <li><svg viewBox="0 0 120 76" aria-hidden="true">{ picture }</svg><b>{ name.say(lang) }</b>{ text.say(lang) }</li>
                }
            </ol>
            <h3>{ READING.say(lang) }</h3>
            <p class="gloss">{ LEGEND.say(lang) }</p>
            <p class="gloss">{ TIMELINE_LEGEND.say(lang) }{ " " }{ run.look().setup().entry.arena.bars.say(lang) }</p>
            <h3>{ GLOSSARY_TITLE.say(lang) }</h3>
            <GlossaryList {lang} />
            <button type="button" onclick={on_click(PageMessage::Dialog(Some(Dialog::Limits)))}>{ NOT_MODELLED.say(lang) }</button>
            <h3>{ KEYS.say(lang) }</h3>
            <dl class="keys">
                for (keys, what) in SHORTCUTS {
                    <div>
                        <dt>{ for keys.split_whitespace().map(|key| html! { <kbd>{ key }</kbd> }) }</dt>
                        <dd>{ what.say(lang) }</dd>
                    </div>
                }
            </dl>
            <p class="gloss">{ concat!("Faultline ", env!("CARGO_PKG_VERSION")) }</p>
        </div>
    }
}

/// Draws a fault on its way to a lane, a listing with its guilty line, and the corrected listing.
fn pictures() -> [Html; 3] {
    let path = |class: &'static str, d: &'static str| html! { <path {class} {d} /> };
    let lines = || path("code", "M14 16h52M24 60h48M24 38h58");
    [
        vec![
            path("lane", "M8 44h104M8 64h104"),
            path("message", "M14 44l16 20 16-20M92 44l14 20"),
            path("fault", "M16 9h36v16H16zM52 39h34v10H52z"),
            path("drag", "M56 17q14 0 14 16m-5-5 5 5 5-5"),
            path("drag", "M36 11l-6 7h8l-6 6"),
        ],
        vec![path("guilty", "M6 29h108v18H6z"), lines(), path("wrong", "M102 32v7m0 4v1")],
        vec![path("fixed", "M6 29h108v18H6z"), lines(), path("right", "M95 38l4 4 9-9")],
    ]
    .map(Html::from_iter)
}

#[derive(Properties, PartialEq)]
pub(super) struct GlossaryListProps {
    pub(super) lang: Lang,
}

/// Draws the glossary in alphabetical order, below a field that filters it.
#[component]
pub(super) fn GlossaryList(&GlossaryListProps { lang }: &GlossaryListProps) -> Html {
    let filter = use_state(String::new);
    let oninput = {
        let filter = filter.clone();
        move |event: InputEvent| {
            filter.set(event.target_unchecked_into::<HtmlInputElement>().value())
        }
    };
    let listed = filtered_terms(&filter, lang);
    html! {
        <div class="glossary">
            <input type="search" aria-label={FILTER.say(lang)} placeholder={FILTER.say(lang)} autocomplete="off" {oninput} />
            <p class="gloss" role="status">{ listed.is_empty().then(|| NO_TERM.say(lang)) }</p>
            <div role="group" tabindex="0" aria-label={GLOSSARY_TITLE.say(lang)}>
                <dl class="prose">
                    for term in listed {
                        <div><dt>{ term.name.say(lang) }</dt><dd>{ term.meaning.say(lang) }{ " " }{ term.other_names(lang) }</dd></div>
                    }
                </dl>
            </div>
        </div>
    }
}

/// Lists the terms that have `filter` in a name of either language, and then those that have it in their meaning.
fn filtered_terms(filter: &str, lang: Lang) -> Vec<&'static Term> {
    let filter = filter.trim().to_lowercase();
    let has = |text: &str| text.to_lowercase().contains(&filter);
    let is_named =
        |term: &Term| [term.name, term.also].iter().any(|name| has(name.en) || has(name.zh));
    let all = terms::all().iter();
    let mut listed: Vec<_> =
        all.filter(|term| is_named(term) || has(term.meaning.say(lang))).collect();
    sorted::sort_by(&mut listed, |one, other| {
        let by_name = || alphabetically(one.name.say(lang), other.name.say(lang), lang);
        is_named(other).cmp(&is_named(one)).then_with(by_name)
    });
    listed
}

/// Compares two names. Only a browser knows the order of Chinese characters, which is by pinyin.
fn alphabetically(one: &str, other: &str, lang: Lang) -> std::cmp::Ordering {
    if cfg!(target_arch = "wasm32") && lang == Lang::Zh {
        let locales = js_sys::Array::of1(&"zh".into());
        js_sys::JsString::from(one).locale_compare(other, &locales, &js_sys::Object::new()).cmp(&0)
    } else {
        one.to_lowercase().cmp(&other.to_lowercase())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_glossary_is_sorted_and_filtered_by_any_name() {
        let names = |filter| {
            Vec::from_iter(filtered_terms(filter, Lang::En).iter().map(|term| term.name.en))
        };
        assert!(names("").len() > 100 && names("").is_sorted_by_key(|name| name.to_lowercase()));
        assert_eq!([names(" OUTBOX ")[0], names("本地消息表")[0]], ["outbox"; 2]);
        for word in ["MVCC", "CAP", "lineariz"] {
            assert!(!names(word).is_empty(), "{word}");
        }
        assert!(names("xyzzy").is_empty());
    }
}
