//! Draws a draft's column: its mistakes as not found, found or fixed, and the switch to the protocol with all fixes.

use faultline_engine::Timeline;
use faultline_engine::catalog::Entry;
use faultline_engine::words::narrate::protocol_title;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::drafts::{DraftMistake, FirstDraft, with_all_fixes};
use faultline_pictures::explanation::Culprit;
use faultline_player::base::message::AnyMessage;
use faultline_player::base::route::Route;
use faultline_player::player::Player;
use faultline_player::player::cx::PageCx;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::run::Run;
use faultline_player::player::say::FIRST_DRAFT;
use faultline_player::questions::fixes::verdict::{ATTACK_AGAIN, NO_WORKER};
use faultline_player::questions::fixes::view::show_whole;
use faultline_player::questions::fixes::{has_just_applied_fix, has_just_applied_working_fix};
use faultline_player::widgets::context::{Link, send, sender};
use faultline_player::widgets::icons::{Icon, icon};
use yew::prelude::*;

use super::ending_view::{RESET, ending};
use super::progress::{MistakeCount, MistakeStanding};
use super::{DraftMessage, OpenDraft, draft_for, left_draft};
use crate::page::sections::SectionCx;
use crate::page::sections::playground::PlaygroundMessage;
use crate::page::sections::playground::view::story::use_in_sight;

const ALL_FIXES: Text = Text::new("With all fixes", "全部修复后");
const VERSION: Text = Text::new("Version", "版本");
const HEADINGS: [Text; 3] = [
    Text::new("Our draft has one mistake", "我们在这份初稿里埋了一个问题"),
    Text::new("Our draft has two mistakes", "我们在这份初稿里埋了两个问题"),
    Text::new("Our draft has three mistakes", "我们在这份初稿里埋了三个问题"),
];
const ONE_LIMIT: Text = Text::new("This design has a weak point", "这种设计有一处固有弱点");
const NO_MISTAKE: Text = Text::new("There is no mistake to find here.", "这里没有等你来找的问题。");
const SIBLING: Text = Text::new("Break its careless sibling: {}", "去弄坏粗心的写法：{}");
const NOT_FOUND: Text = Text::new("Not found", "还没找到");
const HINT: Text = Text::new("Hint", "提示");
const SHOW_ME: Text = Text::new("Show me", "演示给我看");
const FOUND: Text = Text::new("Not fixed yet.", "还没修复。");
const JUDGING: Text = Text::new("Trying to break your fix…", "正在尝试攻破你的修复…");
const FIXED: Text = Text::new("Fixed.", "已修复。");
const COVERED: Text = Text::new("Covered by another fix.", "已被另一项修复覆盖。");
const BREAK_AGAIN: Text = Text::new("Break it again", "再弄坏一次");
const REPLAY: Text = Text::new("Replay my run", "重放我的运行");
const SEE_WHY: Text = Text::new("See why, and fix it", "看原因，再修复");
const ONLY_WHY: Text = Text::new("See why", "看原因");
const BROKEN: Text = Text::new("Something broke", "出问题了");
const BESIDE: Text = Text::new(
    "This is not one of the draft’s mistakes. Try another fault.",
    "这不是初稿里埋的问题，换一种故障试试。",
);
const MAYBE_OWN: Text = Text::new(
    "This is not one of the draft’s mistakes. A change that you applied may have caused it.",
    "这不是初稿里埋的问题，可能是你应用的某项改动造成的。",
);
const ASIDE: Text = Text::new(
    "This run has other settings than your draft. Only a fix that you apply changes the draft.",
    "这次运行的设置和你的初稿不同。只有你应用的修复才会改动初稿。",
);
const OTHER_PROTOCOL: Text = Text::new(
    "This is another protocol, opened beside your draft. The draft stays as it is.",
    "这是另一个协议，只是在初稿旁边打开看看，初稿保持不变。",
);
const LEFT: Text = Text::new(
    "You have left the draft, and play freely with your run. The draft stays as it is.",
    "你已离开初稿，带着这次运行自由演练。初稿保持不变。",
);
const RETURN: Text = Text::new("Back to the draft", "回到初稿");
const NEXT_TRY: Text = Text::new("Clear the faults, and go on", "清除故障，接着找");

#[derive(Properties, PartialEq)]
pub(super) struct DraftButtonProps {
    pub(super) sends: AnyMessage,
    #[prop_or_default]
    pub(super) class: &'static str,
    pub(super) label: &'static str,
}

/// Draws a button that ignores the second click of a double click, which would land on whatever has taken its place.
#[component]
pub(super) fn DraftButton(
    &DraftButtonProps { ref sends, class, label }: &DraftButtonProps,
) -> Html {
    let message = sends.clone();
    let onclick = move |event: MouseEvent| {
        if event.detail() != 2 {
            // On a phone, the run that this plays is above the column.
            if !matches!(
                message.get(),
                Some(PlaygroundMessage::Draft(
                    DraftMessage::Hint(_) | DraftMessage::ShowChanges(_)
                ))
            ) {
                gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
            }
            send(message.clone());
        }
    };
    html! { <button type="button" {class} data-next={(class == "primary").then_some("")} {onclick}>{ label }</button> }
}

pub(super) fn button(class: &'static str, label: &'static str, message: DraftMessage) -> Html {
    html! { <DraftButton {class} {label} sends={AnyMessage::from(message)} /> }
}

fn way_to_draft(lang: Lang, text: Text) -> Html {
    html! { <div class="draft-aside" role="status"><p>{ text.say(lang) }</p>{ button("", RETURN.say(lang), DraftMessage::Return) }</div> }
}

/// Says that the run has left a draft, unless the switch of versions shows that.
pub(crate) fn left_note(run: &Run, lang: Lang) -> Option<Html> {
    left_draft(run)?;
    let has_all_fixes = with_all_fixes(run.look().setup()) == *run.look().setup();
    let is_switched = has_all_fixes
        && draft_for(run).is_some_and(|draft| {
            with_all_fixes(&draft.setup) == *run.look().setup()
                && draft.setup != *run.look().setup()
        });
    (!is_switched).then(|| way_to_draft(lang, LEFT))
}

/// Draws the link that begins a draft again, once there is something to lose.
pub(crate) fn reset_link(cx: &SectionCx, draft: &FirstDraft) -> Option<Html> {
    cx.progress
        .drafts
        .is_begun(draft)
        .then(|| button("link", RESET.say(cx.lang()), DraftMessage::Reset))
}

/// Draws the choice between the draft and the protocol with all fixes, if they differ.
pub(crate) fn version_choice(player: &Player, cx: &PageCx) -> Html {
    let draft =
        draft_for(player.run(cx)).filter(|draft| with_all_fixes(&draft.setup) != draft.setup);
    let (run, is_draft) = (player.run(cx).look(), player.run(cx).draft.is_some());
    let has_all_fixes = !is_draft && with_all_fixes(run.setup()) == *run.setup();
    html! { if draft.is_some() { <VersionChoice lang={cx.lang()} {is_draft} {has_all_fixes} /> } }
}

#[derive(Properties, PartialEq)]
struct VersionProps {
    lang: Lang,
    is_draft: bool,
    has_all_fixes: bool,
}

#[component]
fn VersionChoice(&VersionProps { lang, is_draft, has_all_fixes }: &VersionProps) -> Html {
    let choice = |label: Text, is_on: bool, message: DraftMessage| {
        let onclick = (!is_on).then(|| sender(move |_: MouseEvent| message.clone()));
        html! { <button type="button" aria-pressed={is_on.to_string()} {onclick}>{ label.say(lang) }</button> }
    };
    html! {
        <div class="draft-version" role="group" aria-label={VERSION.say(lang)}>
            { choice(FIRST_DRAFT, is_draft, DraftMessage::ToDraft) }
            { choice(ALL_FIXES, has_all_fixes, DraftMessage::ToAllFixes) }
        </div>
    }
}

/// Tells whether a finished draft's verdict on the whole result takes the place of one on its last fix.
pub(crate) fn has_one_verdict(player: &Player, cx: &SectionCx) -> bool {
    let (run, progress) = (player.run(cx), &cx.progress.drafts);
    run.draft.as_ref().is_some_and(|draft| {
        let is_wrong =
            has_just_applied_fix(player, cx) && !has_just_applied_working_fix(player, cx);
        !is_wrong
            && progress.is_finished(draft)
            && progress.setup(draft).entry.id == run.look().setup().entry.id
    })
}

/// Draws the mistakes of the shown run's draft, and its end once all are fixed.
#[inline(never)]
pub(crate) fn mistakes(
    player: &Player,
    cx: &SectionCx,
    open: &OpenDraft,
    draft: &FirstDraft,
) -> Html {
    let (lang, all) = (cx.lang(), draft.mistakes());
    let heading = match all {
        [] => return nothing_to_find(lang, draft.sibling),
        [only] if only.declared.is_limit() => ONE_LIMIT,
        _ => HEADINGS[all.len().min(HEADINGS.len()) - 1],
    };
    let (standings, run) = (cx.progress.drafts.standings(draft), player.run(cx).look());
    let is_aside = open.is_aside(player.run(cx));
    let diagnosis = open.diagnosis.as_deref().filter(|_| !is_aside);
    let culprit = diagnosis.and_then(|diagnosis| diagnosis.culprits.as_ref()?.first());
    let guilty = culprit.and_then(Culprit::declared).and_then(|guilty| {
        (0..all.len()).find(|nth| !standings[*nth].is_closed() && all[*nth].is(guilty, run.setup()))
    });
    let next = standings.iter().position(|standing| *standing == MistakeStanding::NotFound);
    let rows = all.iter().zip(&standings).enumerate().map(|(nth, (mistake, standing))| {
        match (standing, culprit) {
            (_, Some(culprit)) if guilty == Some(nth) => {
                damage(&culprit.name, &culprit.sentence, true, lang)
            }
            (MistakeStanding::NotFound, _) => {
                not_found(cx, &run, draft, mistake, (next == Some(nth)).then_some(nth))
            }
            (MistakeStanding::Judging, _) => judging(lang, mistake, open.judging.has_failed),
            _ => known(cx, draft, nth, *standing),
        }
    });
    let is_finished = standings.iter().all(|standing| standing.is_closed());
    let other = diagnosis.filter(|_| guilty.is_none()).and_then(|diagnosis| match culprit {
        // The draft's end says what this is.
        Some(culprit) if culprit.declared().is_some_and(|it| open.ending.names(it)) => {
            Some(damage(&culprit.name, &culprit.sentence, false, lang))
        }
        Some(culprit) => {
            let advice = match (open.has_other_changes(cx, draft), is_finished) {
                (true, _) => MAYBE_OWN.say(lang),
                (_, true) => &culprit.sentence,
                _ => BESIDE.say(lang),
            };
            Some(damage(&culprit.known_as(lang), advice, false, lang))
        }
        None => diagnosis.culprits.is_none().then(|| damage(BROKEN.say(lang), "", false, lang)),
    });
    let is_other_protocol = run.setup().entry.id != open.standing.entry.id;
    let offers_next_try = has_just_applied_working_fix(player, cx)
        && guilty.is_none()
        && !is_finished
        && !is_aside
        && !standings.contains(&MistakeStanding::Judging);
    let is_searching = open.ending.search.as_ref().is_some_and(|search| search.is_pending());
    let has_news =
        is_aside || diagnosis.is_some() || offers_next_try || is_finished || open.hinted.is_some();
    let news = has_news
        .then(|| (standings.clone(), diagnosis.is_some() || is_aside, open.hinted, is_searching));
    html! {
        <DraftSection {news}>
            { is_aside.then(|| way_to_draft(lang, if is_other_protocol { OTHER_PROTOCOL } else { ASIDE })) }
            <h3 id="draft-title">{ heading.say(lang) }</h3>
            <ol aria-live="polite">{ for rows }{ other }</ol>
            if offers_next_try {
                <DraftButton class="primary" label={NEXT_TRY.say(lang)} sends={AnyMessage::from(FreePlayMessage::BeginAgain)} />
            }
            if is_finished && !is_other_protocol { { ending(cx, &run, open, draft) } }
        </DraftSection>
    }
}

#[derive(Properties, PartialEq)]
struct SectionProps {
    /// The standings, and whether there is damage, a hint and a search. The section is scrolled to when they change.
    news: Option<(Vec<MistakeStanding>, bool, Option<&'static str>, bool)>,
    children: Html,
}

#[component]
fn DraftSection(SectionProps { news, children }: &SectionProps) -> Html {
    let place = use_in_sight(news.clone());
    html! { <section class="draft" aria-labelledby="draft-title" ref={place}>{ children.clone() }</section> }
}

fn nothing_to_find(lang: Lang, sibling: Option<&'static Entry>) -> Html {
    html! {
        <section class="draft">
            <p>{ NO_MISTAKE.say(lang) }</p>
            if let Some(entry) = sibling {
                <Link to={Route::Draft(entry)}>{ fill(SIBLING.say(lang), &[protocol_title(lang, entry.arena, entry.id)]) }</Link>
            }
        </section>
    }
}

/// Draws the row of the mistake that has done the shown run's damage.
fn damage(name: &str, sentence: &str, is_listed: bool, lang: Lang) -> Html {
    let label = if is_listed { SEE_WHY } else { ONLY_WHY }.say(lang);
    html! {
        <li class={classes!("at-fault", (!is_listed).then_some("unlisted"))}>
            <b>{ name.to_owned() }</b>
            if !sentence.is_empty() { <p>{ sentence.to_owned() }</p> }
            { button("primary", label, DraftMessage::SeeWhy) }
        </li>
    }
}

/// Draws the row of a mistake that is still hidden. Only the first has a hint, and gets its `index`.
fn not_found(
    cx: &SectionCx,
    run: &Timeline,
    draft: &FirstDraft,
    mistake: &DraftMistake,
    index: Option<usize>,
) -> Html {
    let (lang, is_hinted) =
        (cx.lang(), index.is_some() && cx.progress.drafts.has_hint(draft, mistake));
    let (text, label, message) = match is_hinted {
        true => {
            (mistake.hint.say(lang), SHOW_ME, DraftMessage::Expose as fn(usize) -> DraftMessage)
        }
        false => (NOT_FOUND.say(lang), HINT, DraftMessage::Hint as fn(usize) -> DraftMessage),
    };
    html! {
        <NotFoundRow {is_hinted}>
            <p>{ run.renamed(text) }</p>
            if let Some(nth) = index { { button("link", label.say(lang), message(nth)) } }
        </NotFoundRow>
    }
}

#[derive(Properties, PartialEq)]
struct NotFoundProps {
    is_hinted: bool,
    children: Html,
}

/// Draws the row, and brings it into sight when its hint opens: on a phone it grows under the bar.
#[component]
fn NotFoundRow(NotFoundProps { is_hinted, children }: &NotFoundProps) -> Html {
    let (row, was_hinted) = (use_node_ref(), use_mut_ref(|| *is_hinted));
    use_effect_with((row.clone(), *is_hinted), move |(row, is_hinted)| {
        if !was_hinted.replace(*is_hinted) && *is_hinted {
            show_whole(row);
        }
    });
    html! { <li class={classes!("not-found", is_hinted.then_some("hinted"))} ref={row}>{ children.clone() }</li> }
}

/// Draws the row of a mistake whose fix has no verdict yet.
fn judging(lang: Lang, mistake: &DraftMistake, has_failed: bool) -> Html {
    html! {
        <li class="judging" aria-busy={(!has_failed).to_string()}>
            { icon(Icon::Open) }
            <b>{ mistake.declared.name().say(lang) }</b>
            <p>
                { if has_failed { NO_WORKER } else { JUDGING }.say(lang) }{ " " }
                if has_failed { { button("link", ATTACK_AGAIN.say(lang), DraftMessage::Retry) } }
            </p>
        </li>
    }
}

/// Draws the row of a mistake that was found or fixed before.
fn known(cx: &SectionCx, draft: &FirstDraft, nth: usize, standing: MistakeStanding) -> Html {
    let (lang, mistake) = (cx.lang(), &draft.mistakes()[nth]);
    let (class, text) = match standing {
        MistakeStanding::Fixed => ("fixed", FIXED),
        MistakeStanding::Covered => ("fixed", COVERED),
        _ => ("found", FOUND),
    };
    html! {
        <li {class}>
            { icon(if standing.is_closed() { Icon::Good } else { Icon::Bad }) }
            <b>{ mistake.declared.name().say(lang) }</b>
            <p>
                { text.say(lang) }{ " " }
                if !standing.is_closed() {
                    { button("link", BREAK_AGAIN.say(lang), DraftMessage::Expose(nth)) }
                } else if cx.progress.drafts.exposing_run(draft, mistake).is_some() {
                    { button("link", REPLAY.say(lang), DraftMessage::Replay(nth)) }
                }
            </p>
        </li>
    }
}

/// Draws a draft's progress on its card, if it has any.
pub(crate) fn progress_badge(cx: &SectionCx, entry: &Entry) -> Option<Html> {
    let MistakeCount { fixed, found, all } = cx.progress.drafts.count(entry)?;
    let (text, count) = match fixed {
        0 => (Text::new("{} of {} found", "已找到 {}/{}"), found),
        _ => (Text::new("{} of {} fixed", "已修复 {}/{}"), fixed),
    };
    Some(html! {
        <small class={classes!("draft-badge", (fixed == all).then_some("finished"))}>
            if fixed == all { { icon(Icon::Good) } }
            { fill(text.say(cx.lang()), &[count.to_string(), all.to_string()]) }
        </small>
    })
}
