//! Exports a picture or a film as a file, a text to paste, or pages to print. Content that needs a
//! layout is first rendered in a hidden element.

pub mod deck;
mod film;
mod paper;
pub mod picture;
pub(crate) mod text;

use std::cell::Cell;

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lab::run_text::RunTextAsk;
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

use crate::player::run::Run;
use crate::widgets::busy;
use deck::Deck;
use picture::Format;
use text::Pasteable;

const WRITING: Text = Text::new("Writing the diagram…", "正在生成时序图……");
const PREPARING: Text = Text::new("Preparing slide {}…", "正在生成第 {} 页……");
const RECORDING: Text = Text::new("Recording the film: {} %", "正在录制动图：{}%");
const FILMED: Text = Text::new(
    "The film is saved. It ends at the current step: for more of the run, go further first.",
    "动图已保存，录到当前这一步为止。想录得更长，请先往后播放。",
);
const STOP: Text = Text::new("Stop", "停止");
const NO_STEPS: Text = Text::new(
    "A film ends at the current step, and nothing has happened yet. Play the run first.",
    "动图录到当前这一步为止，而现在还什么都没发生。请先播放。",
);
const NO_LINK: Text = Text::new("This run has no link to embed.", "这次运行没有可供嵌入的链接。");
const FAILED: Text =
    Text::new("The export failed. Reload the page and try again.", "导出失败。请刷新页面后重试。");

pub enum Export {
    /// A drawing, and the word for it in the file's name.
    Picture(Format, &'static str, Html),
    /// Drawings, each in an element whose `data-file` names its file, and the name of their archive.
    Pictures(Format, String, Html),
    /// A run up to its current step, and its title.
    Film(Box<Run>, String),
    Mermaid(RunTextAsk),
    /// The HTML that embeds a run, given its link and the query to add.
    Embed(String, String),
    Handout(Html),
    Deck(Deck),
}

/// Draws a button for each choice, and a status line. `export` maps the pressed choice to its `Export`.
#[hook]
pub fn use_exports<Choice: Copy + 'static>(
    lang: Lang,
    choices: &'static [(Choice, Text)],
    export: &dyn Fn(Choice) -> Export,
) -> Html {
    let (pressed, status) = (use_state(|| (0_usize, None)), use_state(Html::default));
    let (presses, chosen) = *pressed;
    let (source, status_line, export) = (use_node_ref(), use_node_ref(), chosen.map(export));
    let unseen = match &export {
        Some(
            Export::Picture(.., content) | Export::Pictures(.., content) | Export::Handout(content),
        ) => content.clone(),
        _ => Html::default(),
    };
    use_effect_with(presses, {
        let (source, status) = (source.clone(), status.setter());
        let (press, show_status) = (pressed.setter(), status.clone());
        let stop = Callback::from(move |_| {
            press.set((presses + 1, None));
            show_status.set(Html::default());
        });
        move |_| {
            if let Some((export, source)) = export.zip(source.cast()) {
                busy::spawn(Job { lang, source, status, stop }.finish(export));
            }
        }
    });
    use_effect_with(((*status).clone(), status_line.clone()), |(status, line)| {
        if *status != Html::default()
            && let Some(line) = line.cast::<Element>()
        {
            line.scroll_into_view_with_bool(false);
        }
    });
    let button = |&(choice, label): &(Choice, Text)| {
        let set = pressed.setter();
        html! { <button type="button" onclick={move |_| set.set((presses + 1, Some(choice)))}>{ label.say(lang) }</button> }
    };
    html! {
        <>
            <div class="buttons-row">{ for choices.iter().map(button) }</div>
            <div class="export-status field" aria-live="polite" ref={status_line}>{ (*status).clone() }</div>
            if presses > 0 { <div key={presses} class="handout" aria-hidden="true" ref={source}>{ unseen }</div> }
        </>
    }
}

/// An export that is under way.
struct Job {
    lang: Lang,
    /// The hidden element in which the export is rendered. It is removed when the dialog closes or
    /// another export begins.
    source: Element,
    status: UseStateSetter<Html>,
    stop: Callback<MouseEvent>,
}

impl Job {
    async fn finish(self, export: Export) {
        self.show_status(Html::default());
        // `Pasteable` copies its text when it is mounted, so an identical earlier text must be unmounted first.
        busy::yew_is_idle().await;
        match self.run(export).await {
            Ok(outcome) => self.show_status(outcome),
            Err(trouble) if self.source.is_connected() => {
                self.show_status(html! { <small class="wrong">{ FAILED.say(self.lang) }</small> });
                web_sys::console::error_1(&trouble);
            }
            Err(_) => {}
        }
    }

    /// Performs the export, and returns the status for the dialog to show.
    async fn run(&self, export: Export) -> Result<Html, JsValue> {
        let Job { lang, source, .. } = self;
        let pasteable = |text: String, advice| html! { <Pasteable lang={*lang} {text} {advice} /> };
        match export {
            Export::Mermaid(ask) => {
                self.show_status(WRITING.say(*lang).into());
                return Ok(pasteable(text::mermaid(&ask).await?, text::ON_MERMAID));
            }
            Export::Embed(link, _) if link.is_empty() => return Ok(NO_LINK.say(*lang).into()),
            Export::Embed(link, query) => {
                return Ok(pasteable(text::iframe(&link, &query), text::ON_EMBEDDING));
            }
            Export::Film(run, _) if run.look().position() == 0 => {
                return Ok(NO_STEPS.say(*lang).into());
            }
            Export::Film(run, title) => {
                // Report only every 10 %, because each new status redraws the whole dialog.
                let announced = Cell::new(None);
                let progress = |percent: usize| {
                    let tens = percent / 10 * 10;
                    if announced.replace(Some(tens)) != Some(tens) {
                        self.show_status(html! {
                            <p>
                                { fill(RECORDING.say(*lang), &[tens.to_string()]) }{ " " }
                                <button type="button" onclick={self.stop.clone()}>{ STOP.say(*lang) }</button>
                            </p>
                        });
                    }
                };
                progress(0);
                film::save(*lang, (&run, &title), source, &progress).await?;
                return Ok(FILMED.say(*lang).into());
            }
            Export::Picture(format, subject, _) => picture::save(source, format, subject).await?,
            Export::Pictures(format, name, _) => {
                self.show_status(busy::ONE_MOMENT.say(*lang).into());
                picture::save_each(source, format, &name).await?;
            }
            Export::Handout(_) => {
                paper::print(source, "static/handout.css", "", paper::handout(source)).await?;
            }
            Export::Deck(deck) => {
                let count = |number: usize| {
                    self.show_status(fill(PREPARING.say(*lang), &[number.to_string()]).into());
                };
                let css = if deck.has_notes { "static/deck-notes.css" } else { "static/deck.css" };
                let title = deck.title.clone();
                paper::print(source, css, &title, deck::render(*lang, deck, source, &count))
                    .await?;
            }
        }
        Ok(Html::default())
    }

    fn show_status(&self, status: Html) {
        if self.source.is_connected() {
            self.status.set(status);
        }
    }
}
