//! The player's row of tools: panels, questions to the laboratory, settings and script.

use yew::prelude::*;

use super::context::{use_act, use_lang, use_send};
use super::laws::ask;
use super::on_click;
use crate::lab::weak_spots::words::TITLE;
use crate::lab::{Command, Goal};
use crate::page::message::Message;
use crate::page::state::{Act, Dialog, Tab};
use crate::page::weak_spots::SpotsMessage;
use crate::words::{Text, Ui};

const SETTINGS: Text = Text::new("Settings", "设置");

#[derive(Properties, PartialEq)]
pub(super) struct ToolsProps {
    /// The open panels.
    pub(super) open: Vec<Tab>,
}

#[component]
pub(super) fn Tools(ToolsProps { open }: &ToolsProps) -> Html {
    let (lang, act, send) = (use_lang(), use_act(), use_send());
    let ui = Ui::of(lang);
    let panels = Tab::ALL.into_iter().zip([ui.steps, ui.laws, ui.inspector, ui.runs]);
    let others = [
        (ui.what_if, ask(Command::WhatIf)),
        (ui.try_prove, ask(Command::Form(Goal::Prove))),
        (ui.every_protocol, ask(Command::Table)),
        (ui.script, Act::Dialog(Some(Dialog::Script))),
    ];
    html! {
        <nav class="tabs" aria-label={ui.panels}>
            <button type="button" aria-label={ui.settings} aria-haspopup="dialog"
                onclick={on_click(&act, Act::Dialog(Some(Dialog::Settings)))}>{ SETTINGS.say(lang) }</button>
            for (label, does) in others {
                <button type="button" onclick={on_click(&act, does)}>{ label }</button>
            }
            <button type="button" onclick={send.reform(|_| Message::WeakSpots(SpotsMessage::Open))}>{ TITLE.say(lang) }</button>
            for (tab, label) in panels {
                <button type="button" aria-expanded={open.contains(&tab).to_string()}
                    onclick={on_click(&act, Act::Tab(tab))}>{ label }</button>
            }
        </nav>
    }
}
