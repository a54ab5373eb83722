//! Draws the end of a draft: the limit that it keeps, and the changes that lead from the draft to the result.

use faultline_engine::catalog::Setup;
use faultline_engine::own_names::Renaming;
use faultline_engine::replay::interference;
use faultline_engine::words::narrate::{self, protocol_title};
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_engine::{Script, Timeline};
use faultline_lab::fix::FixStanding;
use faultline_lab::rivals::RunOutcome;
use faultline_lessons::drafts::FirstDraft;
use faultline_player::base::route::Route;
use faultline_player::questions::fixes::diff::CodeDiff;
use faultline_player::questions::fixes::verdict::{ATTACK_AGAIN, NO_WORKER, VerdictView};
use faultline_player::widgets::context::{Link, sender, use_lang};
use faultline_player::widgets::modal::Modal;
use yew::prelude::*;

use super::ending::DraftSearch;
use super::view::button;
use super::{DraftMessage, OpenDraft};
use crate::page::sections::SectionCx;

const FINISHED: Text = Text::new("The draft is finished", "初稿改完了");
const WATCH: Text = Text::new("Watch", "看这次运行");
const GO_ON: Text = Text::new("Go on to {}", "接着看 {}");
const SEE_CHANGES: Text = Text::new("See what you changed", "看看改了什么");
const CHANGES: Text = Text::new("From the draft to here", "从初稿到现在");
const OTHER_CHANGES: Text = Text::new("other changes", "其他改动");
const KEEP_ONLY_FIXES: Text =
    Text::new("Take back the changes that fixed nothing", "撤回没起作用的改动");
const NEEDED_BY: Text = Text::new("The run that needed it", "促成这项改动的运行");
pub(super) const RESET: Text = Text::new("Begin this draft again", "从初稿重新开始");

/// One change of the draft, with the script of the run that needed it.
#[derive(Clone, PartialEq)]
struct DraftChange {
    title: Text,
    /// The setups before and after.
    setups: (Setup, Setup),
    run: Option<String>,
}

pub(super) fn ending(cx: &SectionCx, run: &Timeline, open: &OpenDraft, draft: &FirstDraft) -> Html {
    let lang = cx.lang();
    html! {
        <div class="draft-end">
            <h4>{ FINISHED.say(lang) }</h4>
            { open.ending.search.as_deref().map(|search| search_result(lang, run, search)) }
            if open.has_other_changes(cx, draft) { { button("link", KEEP_ONLY_FIXES.say(lang), DraftMessage::KeepOnlyFixes) } }
            { button("primary", SEE_CHANGES.say(lang), DraftMessage::ShowChanges(true)) }
            if open.shows_changes { <ChangesSheet changes={changes(cx, draft)} /> }
        </div>
    }
}

fn search_result(lang: Lang, run: &Timeline, search: &DraftSearch) -> Html {
    let verdict = search.verdict.clone().map(|verdict| verdict.renamed(&Renaming::of(run.world())));
    let verdict = verdict.as_ref();
    html! {
        <div role="status" aria-busy={search.is_pending().to_string()}>
            // A limit is neither a success nor a warning, so it gets no sign and no colour.
            if let Some(verdict) = verdict.filter(|verdict| verdict.standing() == FixStanding::Holds) {
                <p><b>{ verdict.headline(lang) }</b>{ " " }{ verdict.remarks(lang) }</p>
            } else {
                { VerdictView { lang, verdict }.line(search.has_failed.then_some(NO_WORKER)) }
            }
            if let Some(run) = verdict.and_then(|verdict| verdict.run.clone()) {
                { button("link", WATCH.say(lang), DraftMessage::Watch(run)) }
            }
            if let Some(Setup { entry, .. }) = search.next {
                <Link to={Route::Draft(entry)}>{ fill(GO_ON.say(lang), &[protocol_title(lang, entry.arena, entry.id)]) }</Link>
            }
            if search.has_failed { { button("", ATTACK_AGAIN.say(lang), DraftMessage::Retry) } }
        </div>
    }
}

/// Lists the fixes of the draft's mistakes one after the other, and then whatever else the user has changed.
fn changes(cx: &SectionCx, draft: &FirstDraft) -> Vec<DraftChange> {
    let (progress, result) = (&cx.progress.drafts, cx.progress.drafts.setup(draft));
    let (mut all, mut setup) = (Vec::new(), Setup { seed: result.seed, ..draft.setup.clone() });
    for mistake in draft.mistakes() {
        let fix = progress.fix(draft, mistake, &result);
        if let Some(fixed) =
            fix.and_then(|change| change.applied_to(&setup)).filter(|fixed| *fixed != setup)
        {
            let run = progress.exposing_run(draft, mistake).map(str::to_owned);
            let setups = (std::mem::replace(&mut setup, fixed.clone()), fixed);
            all.push(DraftChange { title: mistake.declared.name(), setups, run });
        }
    }
    all.extend((setup != result).then(|| DraftChange {
        title: OTHER_CHANGES,
        setups: (setup, result),
        run: None,
    }));
    all
}

/// Names a run's faults and its outcome.
fn story_of(lang: Lang, script: &str) -> Option<String> {
    let run = Script::parse(script).ok()?.play().timeline;
    let made = interference::list(&run, run.len());
    let faults = made
        .iter()
        .filter(|made| made.is_fault())
        .map(|fault| narrate::interference(lang, &run, fault));
    Some(Vec::from_iter(faults.chain([RunOutcome::of(lang, &run).line()])).join(" → "))
}

#[derive(Properties, PartialEq)]
struct ChangesProps {
    changes: Vec<DraftChange>,
}

#[component]
fn ChangesSheet(ChangesProps { changes }: &ChangesProps) -> Html {
    let lang = use_lang();
    let on_close = sender(|()| DraftMessage::ShowChanges(false));
    html! {
        <Modal title={CHANGES.say(lang)} {lang} {on_close}>
            <ol class="draft-changes">
                for DraftChange { title, setups, run } in changes {
                    <li>
                        <b>{ title.say(lang) }</b>
                        <CodeDiff change={setups.clone()} />
                        if let Some(run) = run && let Some(story) = story_of(lang, run) {
                            <p>
                                { labelled(lang, NEEDED_BY.say(lang), &story) }{ " " }
                                { button("link", WATCH.say(lang), DraftMessage::Watch(run.clone())) }
                            </p>
                        }
                    </li>
                }
            </ol>
            { button("", RESET.say(lang), DraftMessage::Reset) }
        </Modal>
    }
}
