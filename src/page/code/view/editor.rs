//! The editor for somebody's own worker in Python.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::area::{CodeArea, select_line};
use crate::lab::Command;
use crate::page::code::own;
use crate::page::run::Run;
use crate::page::scripts::Trouble;
use crate::page::state::{Act, OpenRun};
use crate::page::view::laws::ask;
use crate::page::view::toast::TRY_AGAIN;
use crate::page::view::{memory, python};
use crate::protocols::program::{Language, recipes};
use crate::words::{Lang, Text, Ui};

pub(crate) const OWN_WORKER: Text = Text::new("Test your own Python", "测试你自己的 Python 代码");
const CONTRACT: Text = Text::new(
    "Paste your code and define pay(order). Each worker calls it with the order’s number. To return means “paid”; \
     after return False or an exception, the gateway asks again.",
    "贴上你的代码，并定义 pay(order)。每个 worker 都会用订单号调用它。正常返回表示“已付款”；返回 False 或抛出异常时，网关会再次派单。",
);
const MODULES: Text = Text::new(
    "You can import redis (with Lock, pipeline and eval), requests, time, datetime, uuid, random, hashlib, json, logging and a few \
     more, and bank: bank.is_paid(order) and bank.charge(order, key=None, token=None). For threads, asyncio or other libraries, \
     use faultline explore lock.py --python.",
    "可以导入 redis（含 Lock、pipeline 和 eval）、requests、time、datetime、uuid、random、hashlib、json、logging 等模块，以及 bank：\
     bank.is_paid(order) 和 bank.charge(order, key=None, token=None)。需要线程、asyncio 或其他库时，请用 \
     faultline explore lock.py --python。",
);
const BEGIN_FROM: Text = Text::new("Begin from", "从示例开始");
const CODE: Text = Text::new("Your worker in Python", "你的 Python worker");
const WATCH: Text = Text::new("Watch it run", "先看它正常运行");
const LOADING: Text = Text::new("The Python interpreter is loading …", "正在加载 Python 解释器……");
const NOT_LOADED: Text = Text::new(
    "The Python interpreter could not be loaded. Check the connection.",
    "Python 解释器加载失败。请检查网络。",
);

#[derive(Properties, PartialEq)]
pub struct EditorProps {
    pub run: Run,
    /// What was written before, if the editor was closed meanwhile.
    pub code: Option<String>,
    pub lang: Lang,
    pub act: Callback<Act>,
}

#[component]
pub fn Editor(props: &EditorProps) -> Html {
    let (lang, act) = (props.lang, &props.act);
    let area = use_node_ref();
    let trouble = use_state(|| None::<Trouble>);
    let loaded = python::use_loaded(Language::Python);
    let retry = loaded.setter();
    let write = act.reform(|event: InputEvent| {
        let area: HtmlTextAreaElement = event.target_unchecked_into();
        Act::Code(area.value())
    });
    let start = |then: Option<Command>| {
        let (area, trouble, act) = (area.clone(), trouble.clone(), act.clone());
        Callback::from(move |_: MouseEvent| {
            // The state may lag behind the text area by a letter.
            let Some(area) = area.cast::<HtmlTextAreaElement>() else { return };
            // Running it may take a moment, in which nothing is saved.
            memory::keep_changes();
            match own::open(lang, &area.value()) {
                Ok(run) => {
                    act.emit(Act::Bring(OpenRun(run)));
                    act.emit(Act::Dialog(None));
                    then.iter().cloned().for_each(|command| act.emit(ask(command)));
                }
                Err(found) => {
                    if found.line > 0 {
                        select_line(&area, found.line);
                    }
                    trouble.set(Some(found));
                }
            }
        })
    };
    let recipe = |recipe: &'static recipes::Recipe| {
        let trouble = trouble.setter();
        let choose = act.reform(move |_: MouseEvent| {
            trouble.set(None);
            Act::Example(recipe.text)
        });
        html! {
            <button type="button" onclick={choose}>{ recipe.title.say(lang) }</button>
        }
    };
    let own = props
        .run
        .look()
        .setup()
        .settings
        .program_in(Language::Python)
        .map(|program| program.source().to_owned());
    let text = props.code.clone().or(own).unwrap_or_else(|| recipes::ALL[0].text.to_owned());
    let marked: Vec<_> = trouble.iter().map(|it| (it.line, it.what.clone())).collect();
    let is_ready = *loaded == Some(true);
    let again = Callback::from(move |_| retry.set(None));
    html! {
        <div class="script own-code">
            <p class="gloss">{ CONTRACT.say(lang) }</p>
            <div class="buttons-row recipes" role="group" aria-label={BEGIN_FROM.say(lang)}>
                <span>{ BEGIN_FROM.say(lang) }</span>
                { for recipes::ALL.iter().map(recipe) }
            </div>
            <CodeArea area={area.clone()} language="python" label={CODE.say(lang)} value={text} oninput={write}
                troubles={marked} described_by="program-trouble" />
            <div id="program-trouble" role="alert">
                if let Some(Trouble { line, what, .. }) = &*trouble {
                    <p class="trouble">
                        if *line > 0 { <b>{ own::in_line(lang, *line) }</b>{ " " } }
                        { what }
                    </p>
                }
                if *loaded == Some(false) {
                    <p class="trouble">
                        { NOT_LOADED.say(lang) }{ " " }
                        <button type="button" class="link" onclick={again}>{ TRY_AGAIN.say(lang) }</button>
                    </p>
                }
            </div>
            <div class="buttons-row">
                <button type="button" class="primary" disabled={!is_ready} onclick={start(Some(Command::BreakAny))}>
                    { Ui::of(lang).find_break }
                </button>
                <button type="button" disabled={!is_ready} onclick={start(None)}>{ WATCH.say(lang) }</button>
                if loaded.is_none() { <span class="gloss" role="status">{ LOADING.say(lang) }</span> }
            </div>
            <p class="gloss">{ MODULES.say(lang) }</p>
        </div>
    }
}
