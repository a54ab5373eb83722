//! What stands below the open slide: its picture, its step, its notes, and the button that removes it.

use std::mem::discriminant;

use faultline_engine::script::Show;
use faultline_engine::words::text::fill;
use faultline_engine::words::why::WHY;
use faultline_engine::words::{Text, stage};
use faultline_lessons::editing::{Edit, Field};
use faultline_player::widgets::context::sender;
use faultline_player::widgets::icons::chevron;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::OpenPart;
use super::field::TextField;
use crate::page::sections::teach::editor::EditorMessage;

const SHOWS: Text = Text::new("Shows", "画面");
const CODE: Text = Text::new("Code", "代码");
const ONLY_TEXT: Text = Text::new("Text", "纯文字");
const COMPARISON: Text = Text::new("Before and after", "修复前后");
const VIEW: Text = Text::new("A machine’s view", "某台机器的视角");
const VIEW_OF: Text = Text::new("{}’s view", "{} 的视角");
const NO_DAMAGE: Text =
    Text::new("Nothing has gone wrong at this step.", "这一步还没有出问题，无从解释。");
const STEP: Text = Text::new("at step {}", "第 {} 步");
const EARLIER: Text = Text::new("A step earlier", "提前一步");
const LATER: Text = Text::new("A step later", "推后一步");
const NOTE: Text = Text::new("Speaker’s note", "讲师备注");
const MORE: Text =
    Text::new("Full text, for those who read the lesson", "完整正文，供自学的读者阅读");
const REASON: Text =
    Text::new("Why the answer is right, shown with it", "答案的理由，随答案一起显示");
const REMOVE: Text = Text::new("Remove this slide", "删除这一页");

#[derive(Properties, PartialEq)]
pub(super) struct SlideOptionsProps {
    pub(super) open: OpenPart,
}

#[component]
pub(super) fn SlideOptions(SlideOptionsProps { open }: &SlideOptionsProps) -> Html {
    let (lang, is_text) = (open.lang, open.lesson.lesson().is_text());
    let part = open.lesson.parts().get(open.part).cloned().unwrap_or_default();
    // A field stays when its text is deleted, so that the caret does not lose its place.
    let (has_note, takes_note) = (use_mut_ref(|| false), use_state(|| false));
    *has_note.borrow_mut() |= *takes_note || !part.notes.is_empty();
    let has_more = use_mut_ref(|| false);
    *has_more.borrow_mut() |= open.text(Field::Text) != open.text(Field::Sentence);
    let shows_more = *has_more.borrow() && !open.asks && !is_text && open.facts.show != Show::Text;
    let notes = part.notes.len().max(usize::from(*has_note.borrow()));
    let labelled = |field: Field, label: Text, takes_focus: bool| {
        html! {
            <div class="slide-extra">
                <span aria-hidden="true">{ label.say(lang) }</span>
                <TextField {takes_focus} placeholder={Some(AttrValue::from(""))} ..open.field(field, label.say(lang)) />
            </div>
        }
    };
    let take_note = {
        let takes_note = takes_note.setter();
        move |_| takes_note.set(true)
    };
    let remove = open.does(if open.asks { Edit::RemoveQuestion } else { Edit::RemoveSlide });
    html! {
        <>
            <div class="slide-options">
                if !is_text && !open.asks { { pictures(open) } }
                if !is_text { { step(open) } }
                if notes == 0 { <button type="button" class="link" onclick={take_note}>{ NOTE.say(lang) }</button> }
                <button type="button" class="link" onclick={remove}>{ REMOVE.say(lang) }</button>
            </div>
            if open.asks { { labelled(Field::Reason, REASON, false) } }
            <>{ for (0..notes).map(|nth| labelled(Field::Note(nth), NOTE, *takes_note)) }</>
            if shows_more { { labelled(Field::Text, MORE, false) } }
        </>
    }
}

fn pictures(open: &OpenPart) -> Html {
    let (lang, facts, part) = (open.lang, &open.facts, open.part);
    let picture = |(show, label): (Show, Text)| {
        let is_chosen =
            discriminant(&show) == discriminant(&facts.show) && facts.compares != Some(true);
        let disabled = show == Show::Why && !facts.has_damage && !is_chosen;
        // The script may name a line of code, which a second press must not drop.
        let onclick = open.does(Edit::Show(if is_chosen { facts.show.clone() } else { show }));
        html! {
            <button type="button" class="quiet" aria-pressed={is_chosen.to_string()} {disabled}
                title={disabled.then(|| NO_DAMAGE.say(lang))} {onclick}>{ label.say(lang) }</button>
        }
    };
    let all = [
        (Show::Stage, stage::STAGE),
        (Show::Timeline, stage::TIMELINE),
        (Show::Why, WHY),
        (Show::Code(String::new()), CODE),
        (Show::Text, ONLY_TEXT),
    ];
    let viewer = if let Show::Only(name) = &facts.show { name } else { "" };
    let onchange = sender(move |event: Event| {
        let name = event.target_unchecked_into::<HtmlSelectElement>().value();
        EditorMessage::Edit(
            part,
            Edit::Show(if name.is_empty() { Show::Stage } else { Show::Only(name) }),
        )
    });
    html! {
        <div class="slide-shows" role="group" aria-label={SHOWS.say(lang)}>
            <span aria-hidden="true">{ SHOWS.say(lang) }</span>
            { for all.into_iter().map(picture) }
            if let Some(compares) = facts.compares {
                <button type="button" class="quiet" aria-pressed={compares.to_string()} onclick={open.does(Edit::ShowDefault)}>{ COMPARISON.say(lang) }</button>
            }
            <select aria-label={VIEW.say(lang)} class={classes!((!viewer.is_empty()).then_some("chosen"))} {onchange}>
                // A browser follows `selected` only until the user has chosen, so the options are made anew.
                for (name, shown) in std::iter::once(&Default::default()).chain(&facts.machines) {
                    <option key={format!("{viewer}/{name}")} value={name.clone()} selected={name == viewer}>
                        { if name.is_empty() { VIEW.say(lang).into() } else { fill(VIEW_OF.say(lang), &[shown]) } }
                    </option>
                }
            </select>
        </div>
    }
}

fn step(open: &OpenPart) -> Html {
    let (lang, here) = (open.lang, open.facts.step);
    let button = |label: Text, onward: bool| {
        let to = here.checked_add_signed(if onward { 1 } else { -1 });
        let to = to.filter(|to| open.facts.steps.contains(to));
        // A disabled button would lose the focus at the neighbour's step.
        html! {
            <button type="button" class="quiet" aria-label={label.say(lang)} title={label.say(lang)}
                aria-disabled={to.is_none().to_string()} onclick={to.map(|to| open.does(Edit::Step(to)))}>{ chevron(onward) }</button>
        }
    };
    html! {
        <div class="slide-step">
            { button(EARLIER, false) }<output>{ fill(STEP.say(lang), &[here.to_string()]) }</output>{ button(LATER, true) }
        </div>
    }
}
