//! The frame that the three editors share: tabs, examples, the text with its mistakes, and two buttons.

use faultline_arenas::settings::Setting;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_player::base::message::StorageMessage;
use faultline_player::base::route::Route;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::own_code;
use faultline_player::player::say::line_and_column;
use faultline_player::player::scripts::{self, Trouble};
use faultline_player::player::untested::{self, Untested};
use faultline_player::widgets::context::{Link, on_click, send, sender, use_lang};
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::interpreters::use_loaded;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::area::{CodeArea, select_line};
use super::loading::loading;
use super::markers::Markers;
use super::misplaced;
use super::outline::Outline;
use super::snippets::Snippets;
use crate::page::sections::code::CodeMessage;
use crate::page::sections::code::answer::Opened;
use crate::page::sections::code::examples::examples;
use crate::page::sections::code::texts::SpareText;
use crate::page::sections::code::view::words::{main_button, texts_of};

const EDITORS: Text = Text::new("Editors", "编辑器");
const EXAMPLES: Text = Text::new("Examples", "示例");
pub(crate) const ANSWER: Text = Text::new("Answer", "结果");
const SPARE: Text = Text::new("Your earlier text, {} lines:", "你之前写的内容，共 {} 行：");
const SPARE_LINE: Text = Text::new("Your earlier text:", "你之前写的内容：");
const RESTORE: Text = Text::new("Bring it back", "恢复");
const EXERCISE: Text = Text::new(
    "You are curing a program: “Watch it run” repeats the faults of the exercise. ",
    "你正在做修复练习：“看它运行”会重现练习里的故障。",
);
const SETTINGS: Text =
    Text::new("The simulation keeps that run’s settings – {}. ", "模拟沿用那次运行的设置——{}。");
const DEFAULTS: Text = Text::new("Use the defaults", "改用默认设置");
const FIXING: Text = Text::new("You are writing a fix for “{}”. ", "你正在为“{}”写修复方案。");
const TO_FIXES: Text = Text::new("Back to the lesson", "回到这一课");
const TRY_FIX: Text = Text::new("Try it in the lesson", "在这一课里检验");
const LEAVE: Text = Text::new("Leave the exercise", "退出练习");

#[derive(Properties, PartialEq)]
pub(super) struct EditorFrameProps {
    pub(super) editor: Editor,
    pub(super) text: AttrValue,
    /// The marked lines, for `CodeArea`.
    pub(super) marks: String,
    pub(super) spare: Vec<SpareText>,
    pub(super) is_exercise: bool,
    pub(super) settings: Vec<Setting>,
    /// The title and address of the lesson that waits for the text as a fix.
    pub(super) lesson: Option<(String, Route)>,
    /// The address of a lesson that is under way.
    pub(super) way_back: Option<Route>,
    /// The current step of the script's run beside the editor, or 0.
    pub(super) step: usize,
    /// The answer.
    pub(super) children: Html,
}

#[component]
pub(super) fn EditorFrame(props: &EditorFrameProps) -> Html {
    let (editor, text, words) = (props.editor, &props.text, texts_of(props.editor));
    let lang = use_lang();
    let (area, answer, shortcut) = (use_node_ref(), use_node_ref(), use_shortcut());
    let loaded = use_loaded(editor.language());
    let refused = use_state(|| None::<Refusal>);
    let checked = use_memo((text.clone(), lang), |(text, lang)| match editor {
        Editor::Script => match scripts::read(*lang, text) {
            Ok(lesson) => (Vec::new(), untested::in_script(*lang, &lesson)),
            Err(misspelt) => (misspelt, Vec::new()),
        },
        Editor::Sql | Editor::Python => Default::default(),
    });
    let (misspelt, untested) = &*checked;
    let refusal = refused.as_ref().filter(|refusal| *text == refusal.text && misspelt.is_empty());
    let troubles = refusal.map_or(misspelt, |refusal| &refusal.troubles);
    // A refusal stands above the earlier answer, which may have been scrolled.
    use_effect_with((answer.clone(), refusal.is_some()), |(answer, is_refused)| {
        if *is_refused && let Some(answer) = answer.cast::<HtmlElement>() {
            answer.set_scroll_top(0);
        }
    });

    let accepted = use_state(|| None);
    let markers = Markers::of(editor, text, lang, &accepted);

    let ask = {
        let (answer, accepted) = (answer.clone(), accepted.setter());
        Callback::from(move |opened| {
            accepted.set(None);
            send(CodeMessage::Ask(opened));
            if let Some(answer) = answer.cast::<HtmlElement>() {
                // On a phone, the answer is below the editor.
                answer.scroll_into_view();
                answer.set_scroll_top(0);
            }
        })
    };
    let opens = |then| open(props, lang, area.clone(), refused.setter(), then);
    let bring = sender(|opened: Opened| CodeMessage::BringFix(opened.editor, opened.text));
    let other = match editor {
        Editor::Script => keep(lang, area.clone()),
        Editor::Sql | Editor::Python => opens(sender(CodeMessage::Watch)),
    };
    let oninput = sender(move |event: InputEvent| {
        CodeMessage::Write(
            editor,
            Some(event.target_unchecked_into::<HtmlTextAreaElement>().value()),
        )
    });
    let on_write = sender(move |text| CodeMessage::Write(editor, Some(text)));
    let language = match editor {
        Editor::Sql => "sql",
        Editor::Python => "python",
        Editor::Script => "script",
    };
    let mistakes = troubles.iter().map(|trouble| (trouble.line, trouble.what.clone()));
    let warnings = untested.iter().map(|fault| (fault.line, fault.what.clone()));
    let marked: Vec<_> = mistakes.chain(warnings).collect();
    let disabled = *loaded != Some(true);
    html! {
        <div class="own-code">
            <div class="code-side">
                { tabs(editor, lang) }
                { example_buttons(props, lang) }
                { notes(props, lang) }
                <CodeArea area={area.clone()} {language} label={words.label.say(lang)} value={text.to_string()}
                    {oninput} troubles={marked} marks={props.marks.clone()} described_by="code-troubles" />
                if editor == Editor::Script {
                    <div class="code-aids"><Snippets {text} step={props.step} area={area.clone()} {on_write} /><Outline {text} /></div>
                }
                // An absent child would shift its siblings, and the editor would lose its focus and history.
                { markers.offer(&area).unwrap_or_default() }
                <div class="code-buttons">
                    if props.lesson.is_some() {
                        <button type="button" class="primary" {disabled} onclick={opens(bring)}>{ icon(Icon::Bolt) }{ TRY_FIX.say(lang) }</button>
                    }
                    <button type="button" class={props.lesson.is_none().then_some("primary")} ref={shortcut} {disabled} onclick={opens(ask)}
                        aria-keyshortcuts="Control+Enter Meta+Enter">
                        { icon(Icon::Play) }{ main_button(editor, lang) }
                    </button>
                    <button type="button" {disabled} onclick={other}>{ words.other_button.say(lang) }</button>
                    { editor.language().map(|language| loading(lang, language, &loaded)) }
                    if !disabled { <span class="shortcut" aria-hidden="true">{ "Ctrl/⌘ + Enter" }</span> }
                </div>
            </div>
            <section class="code-answer" ref={answer} aria-label={ANSWER.say(lang)} tabindex="0">
                <div id="code-troubles" aria-live="polite">
                    if !troubles.is_empty() { { misplaced::offer(editor, text, lang) } }
                    <ul class="troubles">{ for troubles.iter().map(|trouble| mistake(editor, lang, trouble, &area)) }</ul>
                    <ul class="code-warnings">{ for untested.iter().map(|fault| warning(lang, fault, &area)) }</ul>
                    { markers.notes().unwrap_or_default() }
                </div>
                { props.children.clone() }
            </section>
        </div>
    }
}

/// A text that did not run, and why.
struct Refusal {
    text: String,
    troubles: Vec<Trouble>,
}

/// Returns a click handler that runs the text, or selects its first mistake.
fn open(
    props: &EditorFrameProps,
    lang: Lang,
    area: NodeRef,
    refused: UseStateSetter<Option<Refusal>>,
    then: Callback<Opened>,
) -> Callback<MouseEvent> {
    let (editor, settings) = (props.editor, props.settings.clone());
    Callback::from(move |_| {
        // The properties may lag behind the text area by a letter.
        let Some(area) = area.cast::<HtmlTextAreaElement>() else { return };
        let text = area.value();
        // Save first: running the text may block the page for a moment.
        send(StorageMessage::Save);
        match Opened::new(editor, lang, &text, &settings) {
            Ok(opened) => {
                refused.set(None);
                then.emit(opened);
            }
            Err(troubles) => {
                select_mistake(&area, &troubles);
                refused.set(Some(Refusal { text, troubles }));
            }
        }
    })
}

/// Returns a click handler that keeps the text as a lesson, and selects its first mistake if there is one.
fn keep(lang: Lang, area: NodeRef) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let Some(area) = area.cast::<HtmlTextAreaElement>() else { return };
        let troubles = scripts::open(lang, &area.value()).err().unwrap_or_default();
        select_mistake(&area, &troubles);
        send(CodeMessage::Keep(area.value()));
    })
}

fn select_mistake(area: &HtmlTextAreaElement, troubles: &[Trouble]) {
    if let Some(first) = troubles.iter().find(|trouble| trouble.line > 0) {
        select_line(area, first.line);
    }
}

/// Returns the reference for the button that Ctrl+Enter and Cmd+Enter press.
#[hook]
pub(crate) fn use_shortcut() -> NodeRef {
    let button = use_node_ref();
    use_effect_with(button.clone(), |button| {
        let (button, document) = (button.clone(), gloo::utils::document());
        // Listen in the capture phase, before CodeMirror inserts a line.
        let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
        let listener =
            EventListener::new_with_options(&document, "keydown", options, move |event| {
                if let Some((key, button)) =
                    event.dyn_ref::<KeyboardEvent>().zip(button.cast::<HtmlElement>())
                    && key.key() == "Enter"
                    && (key.ctrl_key() || key.meta_key())
                {
                    event.prevent_default();
                    button.click();
                }
            });
        move || drop(listener)
    });
    button
}

fn tabs(open: Editor, lang: Lang) -> Html {
    html! {
        <nav class="code-tabs" aria-label={EDITORS.say(lang)}>
            for editor in Editor::ALL {
                <Link to={Route::Home(Section::Code(editor))} is_current={editor == open}>{ texts_of(editor).tab.say(lang) }</Link>
            }
        </nav>
    }
}

fn example_buttons(props: &EditorFrameProps, lang: Lang) -> Html {
    let editor = props.editor;
    html! {
        <div class="code-examples" role="group" aria-label={EXAMPLES.say(lang)}>
            <span>{ EXAMPLES.say(lang) }</span>
            for example in examples(editor, lang) {
                <button type="button" aria-pressed={(props.text == example.text).to_string()}
                    onclick={sender(move |_| CodeMessage::Example(editor, example.text))}>{ example.title }</button>
            }
        </div>
    }
}

/// Names the exercise and the settings, and offers the spare texts, the latest first.
fn notes(props: &EditorFrameProps, lang: Lang) -> Html {
    let note = |text: String, button: Text, message: CodeMessage| {
        let onclick = sender(move |_| message.clone());
        html! { <p>{ text }<button type="button" class="link" {onclick}>{ button.say(lang) }</button></p> }
    };
    let settings: Vec<_> =
        props.settings.iter().map(|setting| narrate::setting(lang, setting)).collect();
    let settings = settings.join(Text::new("; ", "；").say(lang));
    html! {
        <div class="code-notes">
            if let Some((title, route)) = &props.lesson {
                <p>{ fill(FIXING.say(lang), &[title]) }<Link to={route.clone()}>{ TO_FIXES.say(lang) }</Link></p>
            } else if let Some(route) = &props.way_back {
                <p><Link to={route.clone()}>{ TO_FIXES.say(lang) }</Link></p>
            }
            if props.is_exercise { { note(EXERCISE.say(lang).into(), LEAVE, CodeMessage::LeaveExercise) } }
            if !settings.is_empty() {
                { note(fill(SETTINGS.say(lang), &[settings]), DEFAULTS, CodeMessage::DefaultSettings(props.editor)) }
            }
            for SpareText { nth, lines, own_line } in &props.spare {
                <p class="code-spare">
                    { fill(if *lines == 1 { SPARE_LINE } else { SPARE }.say(lang), &[lines.to_string()]) }
                    <code title={own_line.clone()}>{ own_line }</code>
                    <button type="button" class="link" onclick={on_click(CodeMessage::TakeSpare(props.editor, *nth))}>{ RESTORE.say(lang) }</button>
                </p>
            }
        </div>
    }
}

pub(crate) fn mistake(editor: Editor, lang: Lang, trouble: &Trouble, area: &NodeRef) -> Html {
    let location = match editor {
        Editor::Script => line_and_column(lang, trouble.line, trouble.column),
        Editor::Sql | Editor::Python => own_code::in_line(lang, trouble.line),
    };
    remark(Icon::Bad, (trouble.line, location), &trouble.what, area)
}

fn warning(lang: Lang, fault: &Untested, area: &NodeRef) -> Html {
    remark(Icon::Open, (fault.line, own_code::in_line(lang, fault.line)), &fault.what, area)
}

/// Draws a remark about a line, after a button that selects the line.
fn remark(sign: Icon, (line, location): (usize, String), what: &str, area: &NodeRef) -> Html {
    let area = area.clone();
    let onclick = move |_| area.cast().into_iter().for_each(|area| select_line(&area, line));
    html! {
        <li>
            { icon(sign) }
            <p>
                if line > 0 { <button type="button" class="link" {onclick}>{ location }</button>{ " " } }
                { super::answer::with_code(what) }
            </p>
        </li>
    }
}
