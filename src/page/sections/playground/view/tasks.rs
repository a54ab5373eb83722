//! The tasks of free play. One press performs a suggestion; a closing challenge waits for the learner.

use faultline_engine::Timeline;
use faultline_engine::catalog::Setup;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_lessons::drafts::with_all_fixes;
use faultline_player::player::free_play;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::free_play::tasks::{Attack, Task};
use faultline_player::player::run::Run;
use faultline_player::widgets::context::{on_press, use_lang};
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::named::coloured;
use yew::prelude::*;

use super::story::use_in_sight;
use crate::page::sections::learn::view::list::DONE;

const TITLE: Text = Text::new("Try this", "试一试");
const AS_TAUGHT: Text = Text::new("As in the lesson: {}.", "照课上的做法：{}。");
const SEVERAL: Text = Text::new("{} faults, one after the other", "依次制造 {} 个故障");
const NO_FAULT: Text =
    Text::new("no fault is needed, only these requests", "不需要故障，这些请求就够了");
const OWN_SETUP: Text = Text::new("This task changes settings ({}).", "此任务会修改设置（{}）。");
const DROPS_A_FIX: Text = Text::new("This first switches a fix off.", "会先关掉一项修复。");
const AFRESH: Text = Text::new("This restarts the run.", "会从头开始运行。");
const MORE: Text = Text::new("More to try", "再试试");
const SOLVED: Text = Text::new("Challenge solved.", "挑战成功。");
const SCORE: Text = Text::new("Faults: {} · possible with: {}", "故障数：{} · 参考解法：{}");
const SOLUTION: Text = Text::new("Show a solution", "演示一种解法");

#[derive(Properties, PartialEq)]
pub(crate) struct TasksProps {
    pub(crate) run: Run,
    /// What stands right below the chosen task, or below the last one if all are folded away.
    pub(crate) children: Html,
    /// Whether the first suggestion is folded away with the others.
    #[prop_or_default]
    pub(crate) is_folded: bool,
}

#[component]
pub(crate) fn Tasks(props: &TasksProps) -> Html {
    let (run, lang) = (&props.run, use_lang());
    let (now, guide) = (run.look(), (run.guide.lesson.clone(), run.guide.flipped.clone()));
    let system = (guide.clone(), now.setup().clone(), now.rules().to_vec());
    let tasks = use_memo(system, |_| run.tasks());
    let course = free_play::course(&now);
    let is_touched = course.1.iter().any(|made| !made.is_routine());
    let done = use_memo((guide, course), |_| {
        tasks.iter().map(|task| task.is_done(&now)).collect::<Vec<_>>()
    });
    let chosen = tasks.iter().position(|task| run.guide.follows(task));
    let is_damaged = now.first_damage(now.position()).is_some();
    let is_fresh = chosen.is_none() && !props.is_folded && !is_touched && !is_damaged;
    let in_sight = use_in_sight(Some((chosen, now.setup().entry.id)));
    let line = |nth: usize| {
        let (task, is_chosen, is_first) = (&tasks[nth], chosen == Some(nth), is_fresh && nth == 0);
        // The same fault may be harmless at another step, so an attack counts as done only after its damage.
        let is_ticked = match task {
            Task::Closing(..) => task.is_won(&now),
            Task::Story(.., attack) if !attack.does_damage => {
                done[nth] && is_chosen && shows_result(&now)
            }
            _ => done[nth] && (task.attack().is_none() || is_chosen && !now.broken().is_empty()),
        };
        let begins = !is_chosen && (is_damaged || is_touched && task.attack().is_some());
        let notes = begins.then(|| AFRESH.say(lang).to_owned()).into_iter();
        let notes: Vec<_> = notes.chain(setup_note(lang, run, task)).collect();
        let is_next = is_first || is_chosen;
        let perform = FreePlayMessage::Approach(nth);
        let is_challenge = matches!(task, Task::Closing(..));
        let said = html! {
            <>
                if is_ticked || !is_challenge {
                    <span class="sign" role={is_ticked.then_some("img")} aria-label={is_ticked.then_some(DONE.say(lang))}>
                        { icon(if is_ticked { Icon::Good } else { Icon::Step }) }
                    </span>
                }
                <span class="what">
                    { coloured(now.world(), &text(lang, task)) }
                    if !notes.is_empty() { <small>{ " " }{ notes.join(" ") }</small> }
                </span>
            </>
        };
        html! {
            <li key={task.id()} class={classes!(is_ticked.then_some("done"), (is_next && !is_ticked).then_some("chosen"))}
                ref={if is_next { in_sight.clone() } else { NodeRef::default() }}>
                if is_challenge {
                    <p class="line" tabindex="-1" data-next={is_next.then_some("")}>{ said }</p>
                    if let Some((used, par)) = task.score(&now) {
                        <p class="par">{ fill(SCORE.say(lang), &[used.to_string(), par.to_string()]) }</p>
                    }
                    if is_ticked {
                        <p class="gloss" role="status">{ SOLVED.say(lang) }</p>
                    } else {
                        <button type="button" class="link" onclick={on_press(perform)}>{ SOLUTION.say(lang) }</button>
                    }
                } else {
                    <button type="button" class="line" data-next={is_next.then_some("")} onclick={on_press(perform)}>{ said }</button>
                }
            </li>
        }
    };
    // Show one suggestion at a time, and collapse the others.
    let suggested =
        chosen.filter(|_| !props.is_folded).or((is_fresh && !tasks.is_empty()).then_some(0));
    let others: Vec<_> = (0..tasks.len()).filter(|nth| Some(*nth) != suggested).collect();
    html! {
        <>
            if let Some(nth) = suggested {
                <section class="tries" aria-label={TITLE.say(lang)}>
                    <h3>{ TITLE.say(lang) }</h3>
                    <ul>{ line(nth) }</ul>
                </section>
            }
            if !props.is_folded { { props.children.clone() } }
            if props.is_folded || !others.is_empty() {
                <details class="tries">
                    <summary>{ MORE.say(lang) }</summary>
                    <ul>{ for others.into_iter().map(line) }</ul>
                    if props.is_folded { { props.children.clone() } }
                </details>
            }
        </>
    }
}

fn text(lang: Lang, task: &Task) -> String {
    let Attack { opening, faults, .. } = match task {
        Task::Closing(text, ..) => return text.say(lang).into(),
        Task::Lesson(attack) => attack,
        Task::Story(_, text, _) => return text.say(lang).into(),
        Task::Try(to_try) => return to_try.text.say(lang).into(),
    };
    let what = match &faults[..] {
        [] => NO_FAULT.say(lang).into(),
        [fault] => narrate::suggestion(lang, opening, fault),
        _ => fill(SEVERAL.say(lang), &[faults.len().to_string()]),
    };
    fill(AS_TAUGHT.say(lang), &[what])
}

/// Describes how a task's setup differs from the run's. If they are equal, compares with the setup
/// that free play began with.
fn setup_note(lang: Lang, run: &Run, task: &Task) -> Option<String> {
    // A challenge's text already describes its setup.
    if matches!(task, Task::Closing(..)) {
        return None;
    }
    // So does a story's, whose details appear only once it is chosen. But it must not pass for a run with all fixes.
    if let Task::Story(.., attack) = task
        && !run.guide.follows(task)
    {
        let has_all_fixes = |setup: &Setup| with_all_fixes(setup) == *setup;
        let drops_a_fix =
            has_all_fixes(run.look().setup()) && !has_all_fixes(attack.opening.setup());
        return drops_a_fix.then(|| DROPS_A_FIX.say(lang).into());
    }
    let (own, mut other) = (task.attack()?.opening.setup(), run.look().setup().clone());
    if *own == other {
        let taught = run.guide.lesson().map(|lesson| lesson.script.setup.clone());
        other = taught.unwrap_or_else(|| free_play::defaults(own.entry));
    }
    let mut changes = Vec::new();
    if own.entry.id != other.entry.id {
        changes.push(narrate::protocol_title(lang, own.entry.arena, own.entry.id).to_owned());
        other = Setup::of(own.entry);
    }
    let changed = own.settings.iter().filter(|set| other.settings.get(set.name) != Some(set.value));
    let changed = changed.filter(|set| run.guide.flipped.iter().all(|(name, _)| name != set.name));
    changes.extend(changed.map(|setting| narrate::setting(lang, &setting)));
    (!changes.is_empty()).then(|| fill(OWN_SETUP.say(lang), &[changes.join(" · ")]))
}

/// Tells whether the damage is done, or nothing decisive is left to watch.
fn shows_result(run: &Timeline) -> bool {
    let only_tidies_up = (free_play::last_decisive_step(run)..run.len()).contains(&run.position());
    run.first_damage(run.position()).is_some()
        || only_tidies_up && !run.is_unsettled()
        || run.is_quiet()
}
