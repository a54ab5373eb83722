//! The script editor. Mistakes are shown, and the text stays.

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::area::{CodeArea, select_line};
use super::editor::OWN_WORKER;
use super::outline::Outline;
use super::snippets::{self, snippets};
use super::sql::OWN_SQL;
use crate::page::notice::Notice;
use crate::page::run::Run;
use crate::page::scripts::{self, Trouble};
use crate::page::state::{Act, CourseAct, Dialog, OpenRun};
use crate::page::view::on_click;
use crate::words::{Lang, Text, Ui};

const KEEP: Text = Text::new("Keep under Lessons", "保存到课程列表");

#[derive(Properties, PartialEq)]
pub struct ScriptProps {
    pub run: Run,
    pub draft: Option<String>,
    pub lang: Lang,
    pub act: Callback<Act>,
}

#[component]
pub fn ScriptPanel(props: &ScriptProps) -> Html {
    let ui = Ui::of(props.lang);
    let own = use_memo(props.run.clone(), |run| scripts::shared(run).0);
    let troubles = use_state(Vec::<Trouble>::new);
    let area = use_node_ref();
    let write = {
        let (act, troubles, lang) = (props.act.clone(), troubles.clone(), props.lang);
        Callback::from(move |event: InputEvent| {
            let area: HtmlTextAreaElement = event.target_unchecked_into();
            let text = area.value();
            troubles.set(scripts::read(lang, &text).err().unwrap_or_default());
            act.emit(Act::Draft(Some(text)));
        })
    };
    let apply = {
        let (area, troubles) = (area.clone(), troubles.clone());
        let (act, lang) = (props.act.clone(), props.lang);
        Callback::from(move |_: MouseEvent| {
            // The state may lag behind the text area by a letter.
            let Some(area) = area.cast::<HtmlTextAreaElement>() else { return };
            let text = area.value();
            match scripts::open(lang, &text) {
                Ok((run, unmet)) => {
                    act.emit(Act::Open(OpenRun(run)));
                    act.emit(Act::Draft(None));
                    act.emit(Act::Dialog(None));
                    if !unmet.is_empty() {
                        act.emit(Act::Notice(Some(Notice::Unmet(unmet))));
                    }
                }
                Err(found) => troubles.set(found),
            }
        })
    };
    let keep = {
        let area = area.clone();
        props.act.filter_reform(move |_: MouseEvent| {
            Some(Act::Course(CourseAct::Keep(area.cast::<HtmlTextAreaElement>()?.value())))
        })
    };
    let reset = {
        let (act, troubles) = (props.act.clone(), troubles.clone());
        Callback::from(move |_: MouseEvent| {
            act.emit(Act::Draft(None));
            troubles.set(Vec::new());
        })
    };
    let go_to = |trouble: &Trouble| {
        let (area, line) = (area.clone(), trouble.line);
        Callback::from(move |_: MouseEvent| {
            if let Some(area) = area.cast::<HtmlTextAreaElement>() {
                select_line(&area, line);
            }
        })
    };
    let text = props.draft.clone().unwrap_or_else(|| (*own).clone());
    let entry = snippets::protocol(&text).unwrap_or(props.run.look().setup().entry);
    let lines = use_memo(entry.id, |_| snippets::lines(entry));
    let marked: Vec<_> = troubles.iter().map(|it| (it.line, it.what.clone())).collect();
    html! {
        <div class="script">
            <p class="gloss">{ ui.script_gloss }</p>
            <CodeArea area={area.clone()} language="script" label={ui.script_text} value={text.clone()} oninput={write}
                troubles={marked} described_by="script-troubles" />
            <div id="script-troubles" aria-live="polite"><ul class="troubles">
                { for troubles.iter().map(|trouble| html! {
                    <li>
                        <button type="button" class="link" onclick={go_to(trouble)}>
                            { (ui.line_column)(trouble.line, trouble.column) }
                        </button>
                        { " " }{ &trouble.what }
                    </li>
                }) }
            </ul></div>
            <Outline text={text} lang={props.lang} />
            { snippets(props.lang, &lines, &area, &props.act) }
            <div class="buttons-row">
                <button type="button" class="primary" onclick={apply}>{ ui.script_run }</button>
                <button type="button" onclick={move |event| _ = keep.emit(event)}>{ KEEP.say(props.lang) }</button>
                <button type="button" disabled={props.draft.is_none()} onclick={reset}>{ ui.script_reset }</button>
                <button type="button" onclick={on_click(&props.act, Act::Dialog(Some(Dialog::Share)))}>{ ui.share }</button>
                <button type="button" onclick={on_click(&props.act, Act::Dialog(Some(Dialog::Program)))}>{ OWN_WORKER.say(props.lang) }</button>
                <button type="button" onclick={on_click(&props.act, Act::Dialog(Some(Dialog::Sql)))}>{ OWN_SQL.say(props.lang) }</button>
            </div>
        </div>
    }
}
