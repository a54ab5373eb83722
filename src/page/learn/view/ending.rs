//! A lesson's last screen: before and after above the picture, and below the rule what to do next.

use yew::prelude::*;

use super::lesson::{BREAK_IT, challenge, is_last, on_press};
use crate::lessons::{LessonState, Outcome};
use crate::page::comparison::CompareWith;
use crate::page::learn::LearnMessage;
use crate::page::message::Message;
use crate::page::route::Route;
use crate::page::state::{Act, PlayAct, State};
use crate::page::view::board::told;
use crate::page::view::context::{use_lang, use_send};
use crate::page::view::icons::{Icon, icon};
use crate::page::view::on_click;
use crate::page::view::panes::CompareButton;
use crate::protocols::Arena;
use crate::words::text::labelled;
use crate::words::{Lang, Text, Ui, rush};

const SIDES: [Text; 2] = [Text::new("Before", "之前"), Text::new("After", "之后")];
const CUSTOMERS: Text = Text::new(": 1,000 customers", "：1,000 位用户");
const MESSAGES: Text = Text::new("messages", "消息");

/// Draws how the lesson's runs end. The first two are buttons that choose the run in the picture.
pub(crate) fn before_and_after(state: &State) -> Option<Html> {
    let (lang, lecture) = (state.lang, state.run().lecture().filter(|_| !state.lab.is_open())?);
    let sides = lecture.before_and_after(lang)?;
    let shows_before = lecture.shows_before();
    let buttons = [true, false]
        .map(|is_before| html! { <Side {is_before} is_shown={is_before == shows_before} /> });
    let (arena, is_tested) =
        (lecture.timeline().setup().entry.arena, state.run().untested(lang).is_empty());
    Some(comparison(lang, arena, &sides, is_tested, &buttons))
}

#[derive(Properties, PartialEq)]
struct SideProps {
    is_before: bool,
    is_shown: bool,
}

#[component]
fn Side(&SideProps { is_before, is_shown }: &SideProps) -> Html {
    let (lang, send) = (use_lang(), use_send());
    let onclick = send.reform(move |_| Message::Learn(LearnMessage::ShowBefore(is_before)));
    html! {
        <button type="button" aria-pressed={is_shown.to_string()} {onclick}>{ SIDES[usize::from(!is_before)].say(lang) }</button>
    }
}

/// Draws the results of a mistake and its cures, each after its button if it has one. If the books agree, the costs differ.
pub(crate) fn comparison(
    lang: Lang,
    arena: &Arena,
    sides: &[Outcome],
    is_tested: bool,
    buttons: &[Html],
) -> Html {
    let unharmed = if is_tested { Icon::Good } else { Icon::Open };
    let cost = sides[0].books == sides[1].books;
    let side = |(nth, side): (usize, &Outcome)| {
        let bad = side.is_bad;
        html! {
            <div class={classes!(bad.then_some("bad"))}>
                { buttons.get(nth).cloned() }
                <small>{ &side.label }</small>
                <p>{ icon(if bad { Icon::Bad } else { unharmed }) }{ " " }{ told(lang, arena, &[], &side.books, &side.headline) }</p>
                <dl>
                    for (name, balance) in &side.accounts { <div><dt>{ name }</dt><dd>{ balance.to_string() }</dd></div> }
                    if cost { <div><dt>{ MESSAGES.say(lang) }</dt><dd>{ side.messages }</dd></div> }
                </dl>
            </div>
        }
    };
    html! {
        <div class="comparison" role="group" aria-label={Ui::of(lang).cure}>{ for sides.iter().enumerate().map(side) }</div>
    }
}

/// Draws the closing challenge, or else another way to go on with the lesson's system. `next` names the next lesson.
pub(super) fn ways_on(
    state: &State,
    lecture: &LessonState,
    next: Option<String>,
    act: &Callback<Act>,
) -> Option<Html> {
    let (lang, lesson) = (state.lang, lecture.lesson());
    let has_cure = lecture.is_cured_at_end();
    let invites = is_last(state, lecture) && lesson.is_introduction();
    (next.is_some() || has_cure || invites).then(|| html! {
        <div class="story-end">
            if has_cure || invites {
                <div class="buttons-row">
                    if let Some(closing) = lesson.closing() {
                        <Challenge text={closing.text.say(lang).to_owned()} />
                    } else if invites {
                        <button type="button" onclick={on_press(act, Act::Play(PlayAct::BeginAgain))}>{ icon(Icon::Bolt) }{ BREAK_IT.say(lang) }</button>
                    } else {
                        { challenge(lang, lesson, act) }
                    }
                    if let Some(route) = Route::rush_after(lecture) {
                        <button type="button" name="to-rush" onclick={on_click(act, Act::Follow(route.to_string()))}>
                            <span>{ rush::TITLE.say(lang) }<small>{ CUSTOMERS.say(lang) }</small></span>
                        </button>
                    }
                    if has_cure {
                        <CompareButton with={CompareWith::JustLeft} />
                    }
                </div>
            }
            if let Some(next) = next { <p class="gloss">{ next }</p> }
        </div>
    })
}

#[derive(Properties, PartialEq)]
struct ChallengeProps {
    text: String,
}

#[component]
fn Challenge(ChallengeProps { text }: &ChallengeProps) -> Html {
    let (lang, send) = (use_lang(), use_send());
    let onclick = send.reform(|_| Message::Learn(LearnMessage::TakeClosing));
    html! {
        <button type="button" class="closing" {onclick}>{ icon(Icon::Bolt) }<span>{ labelled(lang, Ui::of(lang).challenge, text) }</span></button>
    }
}
