//! A lesson's last screen: the results before and after the cure, and the ways to continue.

use faultline_arenas::Arena;
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text, rush};
use faultline_lessons::{LessonState, Outcome};
use faultline_pictures::stage::CloseUp;
use faultline_player::base::message::PageMessage;
use faultline_player::player::Player;
use faultline_player::player::cx::PageCx;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::view::board::marked_headline;
use faultline_player::questions::comparison::CompareMessage;
use faultline_player::widgets::context::{on_click, on_press, sender, use_lang};
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::modal::Modal;
use yew::prelude::*;

use super::screen::{BREAK_IT, challenge, is_last};
use crate::page::sections::SectionCx;
use crate::page::sections::learn::repair::view::links::link_from_lesson;
use crate::page::sections::learn::view::challenge::CHALLENGE;
use crate::page::sections::learn::view::cover::drawing;
use crate::page::sections::lesson::{LessonMessage, RunScreen};
use crate::page::sections::playground::rush::presets::rush_after;

pub(crate) const SIDES: [Text; 2] = [Text::new("Before", "之前"), Text::new("After", "之后")];
pub(crate) const SAME_FAULT: Text = Text::new("After, same fault", "之后，故障相同");
const OWN_FIX: Text = Text::new("With your fix", "用你的方案");
const ANOTHER_WAY: Text = Text::new("Another way", "另一种做法");
const DIFFERENT_RUNS: Text = Text::new("The cure, in a different run", "修复后，运行条件不同");
const BOTH: Text = Text::new("Both timelines", "对比时间线");
const SOURCES: Text = Text::new("Sources", "参考资料");
const MESSAGES: Text = Text::new("messages", "消息");
const CURE_ON_SAME_FAULTS: Text = Text::new("The cure, on the same faults", "修复后，同样的故障");

/// Draws how the lesson's runs end. With `is_calm`, the result replaces the stage and has close-ups
/// of the first two runs.
#[hook]
pub(crate) fn use_before_and_after(player: &Player, cx: &PageCx, is_calm: bool) -> Option<Html> {
    let lang = cx.lang();
    let lesson_state = player
        .run(cx)
        .lesson_state()
        .filter(|lesson_state| lesson_state.is_cured_at_end() && !player.is_story_covered());
    let shown = lesson_state.as_ref().map(|lesson_state| {
        (lesson_state.lesson().source.clone(), player.run(cx).untested(lang).is_empty())
    });
    let own_fix = lesson_state.as_ref().and_then(|lesson_state| lesson_state.working_fix.clone());
    let drawn = use_memo((shown, lang, is_calm, own_fix), |(shown, ..)| {
        let (lesson_state, (_, is_tested)) = lesson_state.as_ref().zip(shown.as_ref())?;
        let close_ups =
            is_calm.then(|| CloseUp::before_and_after(&lesson_state.ending_stills(), lang));
        let mut close_ups = close_ups.into_iter().flatten();
        let after = match lesson_state.working_fix {
            Some(_) => OWN_FIX,
            None if lesson_state.ends_under_faults() => SAME_FAULT,
            None => SIDES[1],
        };
        let titles = [SIDES[0], after]
            .into_iter()
            .chain(lesson_state.ends_with_own_fix().then_some(ANOTHER_WAY));
        let heads = Vec::from_iter(titles.map(|title| {
            html! {
                <><b>{ title.say(lang) }</b>{ close_ups.next().map(drawing) }</>
            }
        }));
        let arena = lesson_state.timeline().setup().entry.arena;
        Some(comparison(
            lang,
            arena,
            &lesson_state.before_and_after(lang)?,
            *is_tested,
            &heads,
            &lesson_state.ending_omissions(lang),
            lesson_state.ends_with_own_fix(),
        ))
    });
    (*drawn).clone()
}

/// Draws the results of a mistake and its cures, each below its entry in `heads`, if any. Adds message counts if the
/// first two runs have equal books and no damage. A side with an entry in `omissions` shows that text. It gets no tick,
/// unless the fix `is_searched`: the search has tried the fault at every moment.
pub(crate) fn comparison(
    lang: Lang,
    arena: &Arena,
    sides: &[Outcome],
    is_tested: bool,
    heads: &[Html],
    omissions: &[Option<String>],
    is_searched: bool,
) -> Html {
    let title = if omissions.iter().all(Option::is_none) {
        CURE_ON_SAME_FAULTS.say(lang)
    } else {
        DIFFERENT_RUNS.say(lang)
    };
    let cost = sides[0].books == sides[1].books && !sides[0].is_bad;
    let side = |(nth, side): (usize, &Outcome)| {
        let bad = side.is_bad;
        let omission = omissions.get(nth).cloned().flatten();
        let unharmed =
            if is_tested && (omission.is_none() || is_searched) { Icon::Good } else { Icon::Open };
        html! {
            <div class={classes!(bad.then_some("bad"))}>
                { heads.get(nth).cloned() }
                <small>{ &side.label }</small>
                <p>{ icon(if bad { Icon::Bad } else { unharmed }) }{ " " }{ marked_headline(lang, arena, &[], &side.books, (&side.headline, &side.renaming)) }</p>
                if let Some(omission) = omission { <small role="note">{ omission }</small> }
                <dl>
                    for (name, balance) in &side.accounts { <div><dt>{ name }</dt><dd>{ balance.to_string() }</dd></div> }
                    if cost { <div class="cost"><dt>{ MESSAGES.say(lang) }</dt><dd>{ side.messages }</dd></div> }
                </dl>
            </div>
        }
    };
    html! {
        <div class="comparison" role="group" aria-label={title}>{ for sides.iter().enumerate().map(side) }</div>
    }
}

/// Draws the closing challenge, or else another way to go on with the lesson's system. `next` names the next lesson.
pub(super) fn ways_on(
    screen: &RunScreen,
    cx: &SectionCx,
    lesson_state: &LessonState,
    next: Option<String>,
) -> Option<Html> {
    let (lang, lesson) = (cx.lang(), lesson_state.lesson());
    let has_cure = lesson_state.is_cured_at_end();
    // Below an introduction's figure, all ways but the next lesson wait behind More. A presentation has no More.
    let has_one_way = lesson_state.is_at_figure() && !screen.shows_more(cx) && !cx.is_presenting();
    let invites = is_last(screen, cx, lesson_state) && lesson.is_introduction() && !has_one_way;
    let is_alone = cx.course_overview().is_some();
    let level = if is_alone { link_from_lesson(lang, lesson.id) } else { None };
    (next.is_some() || has_cure || invites).then(|| html! {
        <div class="story-end">
            if has_cure || invites {
                <div class="buttons-row">
                    if let Some(closing) = lesson.closing() {
                        <ClosingChallenge text={closing.text.say(lang).to_owned()} />
                    } else if invites || lesson.script.task.challenge.is_none() && !lesson.is_own() {
                        <button type="button" onclick={on_press(FreePlayMessage::BeginAgain)}>{ icon(Icon::Bolt) }{ BREAK_IT.say(lang) }</button>
                    } else {
                        { challenge(lang, lesson) }
                    }
                    if let Some(route) = rush_after(lesson_state) {
                        <button type="button" class="link" name="to-rush" onclick={on_click(PageMessage::Follow(route.to_string()))}>{ rush::TITLE.say(lang) }</button>
                    }
                    { level }
                    if has_cure {
                        <BothTimelines />
                    }
                    if let Some(sources) = lesson.sources() { <LessonSources {sources} /> }
                </div>
            }
            if let Some(next) = next { <p class="gloss">{ next }</p> }
        </div>
    })
}

#[derive(Properties, PartialEq)]
struct ClosingChallengeProps {
    text: String,
}

#[component]
fn ClosingChallenge(ClosingChallengeProps { text }: &ClosingChallengeProps) -> Html {
    let lang = use_lang();
    let onclick = sender(|_| LessonMessage::TakeClosing);
    html! {
        <button type="button" class="closing" {onclick}>{ icon(Icon::Bolt) }<span>{ labelled(lang, CHALLENGE.say(lang), text) }</span></button>
    }
}

#[component]
fn BothTimelines() -> Html {
    let lang = use_lang();
    html! { <button type="button" class="link" onclick={sender(|_| CompareMessage::WithRunBefore)}>{ BOTH.say(lang) }</button> }
}

#[derive(Properties, PartialEq)]
struct LessonSourcesProps {
    sources: String,
}

/// Draws the button that opens the lesson's sources, which semicolons separate.
#[component]
fn LessonSources(LessonSourcesProps { sources }: &LessonSourcesProps) -> Html {
    let (lang, is_open) = (use_lang(), use_state(|| false));
    let set = {
        let is_open = is_open.clone();
        Callback::from(move |opens: bool| is_open.set(opens))
    };
    html! {
        <>
            <button type="button" class="link" aria-haspopup="dialog" onclick={set.reform(|_| true)}>{ SOURCES.say(lang) }</button>
            if *is_open {
                <Modal title={SOURCES.say(lang)} {lang} on_close={set.reform(|()| false)}>
                    <ul class="prose sources">for source in sources.trim_end_matches('.').split("; ") { <li>{ source }</li> }</ul>
                </Modal>
            }
        </>
    }
}
