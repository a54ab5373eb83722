//! SQL on the page: its editor, and the buttons beside a run of it.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::area::{CodeArea, select_line};
use crate::engine::script::Change;
use crate::engine::turns::has_turn;
use crate::kernel::NodeId;
use crate::lab::Command;
use crate::lessons::LESSONS;
use crate::page::code::own;
use crate::page::run::Run;
use crate::page::scripts::Trouble;
use crate::page::state::{Act, Dialog, OpenRun, PlayAct, State};
use crate::page::view::laws::ask;
use crate::page::view::toast::TRY_AGAIN;
use crate::page::view::{on_click, python};
use crate::protocols::Role;
use crate::protocols::program::Language;
use crate::protocols::wallet::{self, source};
use crate::words::text::fill;
use crate::words::{Lang, Text, grid, narrate};

pub(crate) const OWN_SQL: Text = Text::new("Test your own SQL", "测试你自己的 SQL");
const CONTRACT: Text = Text::new(
    "Paste your tables, their rows and a transaction. Under “-- transaction: name(arguments)” comes its SQL, each “-- run:” \
     is one call, and a query under “-- never:” must find no row.",
    "贴上建表语句、初始数据和事务。“-- transaction: 名字(参数)”下面写事务的 SQL；每行“-- run:”是一次调用；“-- never:”下的\
     查询必须查不到任何行。",
);
const LANGUAGE: Text = Text::new(
    "SELECT … INTO :name keeps a value, and IF … THEN … END IF decides, as your application would. ROW_COUNT() is the last \
     count. A line that ends in “-- postgres” or “-- mysql” is for that database alone. Nothing leaves your browser.",
    "SELECT … INTO :name 保存查到的值，IF … THEN … END IF 相当于应用代码里的判断，ROW_COUNT() 是上一条语句影响的行数。以“-- \
     postgres”或“-- mysql”结尾的行只用于那种数据库。所有内容都不会离开你的浏览器。",
);
const BEGIN_FROM: Text = Text::new("Begin from", "从示例开始");
const CODE: Text = Text::new("Your SQL", "你的 SQL");
const CHECK: Text = Text::new("Try every order", "尝试所有执行顺序");
const BY_HAND: Text = Text::new("Schedule it by hand", "手动调度");
const EDIT: Text = Text::new("Edit this SQL", "修改这段 SQL");
const LOADING: Text = Text::new("The SQL parser is loading …", "正在加载 SQL 解析器……");
const NOT_LOADED: Text = Text::new(
    "The SQL parser could not be loaded. Check the connection.",
    "SQL 解析器加载失败。请检查网络。",
);
const SCHEDULE: Text = Text::new(
    "You are the scheduler: choose who runs the next statement.",
    "你来当调度器：选择由谁执行下一条语句。",
);
const CURES: Text = Text::new("The same order, with a cure", "同样的顺序，换一种写法");
const SCHEDULER: Text = Text::new("Who runs the next statement", "由谁执行下一条语句");
const TURN: Text = Text::new("▶ {}", "▶ {}");

/// The recipes that the editor offers.
const EXAMPLES: [&str; 4] = ["check-then-debit", "guarded-update", "ledger-sum", "unique-request"];

#[derive(Properties, PartialEq)]
pub(super) struct SqlEditorProps {
    pub(crate) run: Run,
    /// What was written before, if the editor was closed meanwhile.
    pub(crate) sql: Option<String>,
    pub(crate) lang: Lang,
    pub(crate) act: Callback<Act>,
}

#[component]
pub(super) fn SqlEditor(SqlEditorProps { run, sql, lang, act }: &SqlEditorProps) -> Html {
    let (lang, area) = (*lang, use_node_ref());
    let trouble = use_state(|| None::<Trouble>);
    let loaded = python::use_loaded(Language::Sql);
    let write = {
        let (act, trouble) = (act.clone(), trouble.setter());
        Callback::from(move |event: InputEvent| {
            trouble.set(None);
            act.emit(Act::Sql(event.target_unchecked_into::<HtmlTextAreaElement>().value()));
        })
    };
    let start = |then: Option<Command>| {
        let (area, trouble, act) = (area.clone(), trouble.setter(), act.clone());
        Callback::from(move |_: MouseEvent| {
            // The state may lag behind the text area by a letter.
            let Some(area) = area.cast::<HtmlTextAreaElement>() else { return };
            match own::open_sql(lang, &area.value()) {
                Ok(run) => {
                    act.emit(Act::Open(OpenRun(run)));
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
    let example = |file: &'static source::File| {
        let (act, trouble) = (act.clone(), trouble.setter());
        let choose = move |_| {
            trouble.set(None);
            act.emit(Act::SqlExample(file.text.to_owned()));
        };
        html! { <button type="button" onclick={choose}>{ narrate::protocol_title(lang, &wallet::ARENA, file.name) }</button> }
    };
    let examples =
        EXAMPLES.iter().filter_map(|name| source::FILES.iter().find(|it| it.name == *name));
    let text = sql.clone().unwrap_or_else(|| own::sql_of(run.look().setup()).to_owned());
    let marked: Vec<_> = trouble.iter().map(|it| (it.line, it.what.clone())).collect();
    let (is_ready, retry) = (*loaded == Some(true), loaded.setter());
    html! {
        <div class="script own-code">
            <p class="gloss">{ CONTRACT.say(lang) }</p>
            <div class="buttons-row recipes" role="group" aria-label={BEGIN_FROM.say(lang)}>
                <span>{ BEGIN_FROM.say(lang) }</span>
                { for examples.map(example) }
            </div>
            <CodeArea area={area.clone()} language="sql" label={CODE.say(lang)} value={text} oninput={write}
                troubles={marked} described_by="sql-trouble" />
            <div id="sql-trouble" role="alert">
                if let Some(Trouble { line, what, .. }) = &*trouble {
                    <p class="trouble">
                        if *line > 0 { <b>{ own::in_line(lang, *line) }</b>{ " " } }
                        { what }
                    </p>
                }
                if *loaded == Some(false) {
                    <p class="trouble">
                        { NOT_LOADED.say(lang) }{ " " }
                        <button type="button" class="link" onclick={move |_| retry.set(None)}>{ TRY_AGAIN.say(lang) }</button>
                    </p>
                }
            </div>
            <div class="buttons-row">
                <button type="button" class="primary" disabled={!is_ready} onclick={start(Some(Command::Grid))}>{ CHECK.say(lang) }</button>
                <button type="button" disabled={!is_ready} onclick={start(None)}>{ BY_HAND.say(lang) }</button>
                if loaded.is_none() { <span class="gloss" role="status">{ LOADING.say(lang) }</span> }
            </div>
            <p class="gloss">{ LANGUAGE.say(lang) }</p>
        </div>
    }
}

/// Draws what can be done with a run of SQL. Once a law is broken, it offers the cures of the recipe's lesson.
pub(crate) fn actions(state: &State, act: &Callback<Act>) -> Html {
    let (lang, run) = (state.lang, state.run().look());
    let (setup, world) = (run.setup(), run.world().world());
    let is_broken = wallet::found(world).next().is_some();
    let lesson =
        LESSONS.iter().find(|it| is_broken && std::ptr::eq(it.script.setup.entry, setup.entry));
    let cures =
        lesson.iter().filter_map(|it| it.script.task.cure.as_ref()).flat_map(|it| &it.changes);
    let cure = |change: &Change| {
        let (label, does) = match change.itself() {
            Change::Run(arena, id) => (
                narrate::protocol_title(lang, setup.entry.arena, id).to_owned(),
                Act::Protocol(format!("{arena}/{id}")),
            ),
            Change::Set { name, value } => {
                let mut settings = setup.settings.clone();
                settings.set(name, value).ok().filter(|()| settings != setup.settings)?;
                let setting = settings.iter().find(|it| it.name == name)?;
                (narrate::setting(lang, &setting), Act::Set(setting.name, value.clone()))
            }
            _ => return None,
        };
        // With a cure, somebody may have to wait, so the moves alone do not reach the end.
        let act = act.clone();
        let onclick = move |_| [does.clone(), Act::ToEnd].into_iter().for_each(|it| act.emit(it));
        Some(html! { <button type="button" {onclick}>{ label }</button> })
    };
    let cures: Vec<Html> = cures.filter_map(cure).collect();
    let edit = {
        let (act, text) = (act.clone(), own::sql_of(setup).to_owned());
        move |_| {
            act.emit(Act::SqlExample(text.clone()));
            act.emit(Act::Dialog(Some(Dialog::Sql)));
        }
    };
    html! {
        <div class="sql-actions">
            if let Some(refusal) = wallet::refusal(world) {
                <p class="trouble" role="status">{ grid::refusal(lang, refusal) }</p>
            } else if cures.is_empty() {
                <p class="gloss">{ SCHEDULE.say(lang) }</p>
            } else {
                <h3 id="cures-title">{ CURES.say(lang) }</h3>
                <div class="buttons-row" role="group" aria-labelledby="cures-title">{ for cures }</div>
            }
            <div class="buttons-row">
                <button type="button" onclick={on_click(act, ask(Command::Grid))}>{ grid::TITLE.say(lang) }</button>
                <button type="button" onclick={edit}>{ EDIT.say(lang) }</button>
            </div>
        </div>
    }
}

/// Draws a button for each node that runs statements.
pub(crate) fn scheduler(state: &State, act: &Callback<Act>) -> Html {
    let run = state.run().look();
    let (world, names) = (run.world(), run.world().names());
    let button = |node: NodeId| {
        html! {
            <button type="button" disabled={!has_turn(world, node)} onclick={on_click(act, Act::Play(PlayAct::Turn(node)))}>
                { fill(TURN.say(state.lang), &[&names[node.index()]]) }
            </button>
        }
    };
    html! {
        <div class="customers" role="group" aria-label={SCHEDULER.say(state.lang)}>
            { for world.nodes_as(Role::Worker).into_iter().map(button) }
        </div>
    }
}
