//! Why a law broke, in sentences generated from the records of the steps.

use faultline_arenas::ledger::{Claimed, Law};
use faultline_arenas::simulation::Health;
use faultline_kernel::Fate;

use super::narrate::{list, spoken_names, step_sentence};
use super::report::stamp;
use super::text::{fill, labelled};
use super::{Lang, Text, say};
use crate::explain::why::{Account, Link, Part};
use crate::run::news;
use crate::{By, Instruction, Timeline};

pub const WHY: Text = Text::new("Why?", "为什么？");

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageWords {
    pub step: u32,
    /// The time since the start of the run, to the millisecond.
    pub time: String,
    /// The words that connect this step to the previous one, such as `Because of that` or `Meanwhile`. Empty if the
    /// step simply follows.
    pub link: String,
    pub sentence: String,
    /// A note on the step's role in the breach. May be empty.
    pub note: String,
}

impl MessageWords {
    /// Joins the connecting words and the sentence: `Because of that: worker-a resumes …`.
    pub fn line(&self, lang: Lang) -> String {
        if self.link.is_empty() {
            self.sentence.clone()
        } else {
            labelled(lang, &self.link, &self.sentence)
        }
    }
}

pub fn nothing_to_say(lang: Lang, law: Option<Law>) -> String {
    match law {
        None => say(lang, "No law is broken.", "没有不变量被违反。", &[]),
        Some(law) => say(lang, "“{}” is not broken.", "“{}”没有被违反。", &[law.title.say(lang)]),
    }
}

pub fn account(lang: Lang, timeline: &Timeline, account: &Account) -> Vec<MessageWords> {
    let said = |(nth, link): (usize, &Link)| {
        let record = timeline.record(link.step as usize)?;
        let before = nth.checked_sub(1).and_then(|last| account.links.get(last));
        Some(MessageWords {
            step: link.step,
            time: stamp(timeline.index().time(link.step as usize)),
            link: connective(lang, timeline, before, link),
            sentence: step_sentence(lang, timeline.world(), &record),
            note: timeline.renamed(note(lang, timeline, account, link)),
        })
    };
    account.links.iter().enumerate().filter_map(said).collect()
}

/// Returns the heading, such as `Why “An order is charged once” broke at step 27`.
pub fn heading(lang: Lang, account: &Account) -> String {
    let law = account.law.title.say(lang);
    say(
        lang,
        "Why “{}” broke at step {}",
        "“{}”为什么在第 {} 步被违反",
        &[law, &account.step.to_string()],
    )
}

/// Lists remarks on what the explanation omits, and on how certain it is.
pub fn remarks(lang: Lang, account: &Account) -> Vec<String> {
    let listed: Vec<u32> = account.links.iter().map(|link| link.step).collect();
    let more = account.past.iter().filter(|step| !listed.contains(step)).count();
    let english = if more == 1 {
        "One earlier step may also have played a part."
    } else {
        "{} earlier steps may also have played a part."
    };
    let past = (more > 0)
        .then(|| say(lang, english, "此前还有 {} 步可能与此有关。", &[&more.to_string()]));
    let spare: Vec<String> = account.spare.iter().map(u32::to_string).collect();
    let words = match spare.len() {
        1 => Text::new(
            "Step {} was not needed: without it the law breaks too.",
            "第 {} 步并非必要：没有它，不变量同样会被违反。",
        ),
        _ => Text::new(
            "If steps {} are all left out together, the law breaks too.",
            "同时去掉第 {} 步，不变量同样会被违反。",
        ),
    };
    let spare = (!spare.is_empty())
        .then(|| fill(words.say(lang), &[spare.join(super::explore::sep(lang))]));
    let hasty = (!account.thorough).then(|| {
        let text = Text::new(
            "The run is too long to test each cause, so some of these steps may not have been \
             needed.",
            "运行太长，无法逐一验证每个原因：这里列出的步骤可能并非都必要。",
        );
        text.say(lang).to_string()
    });
    past.into_iter().chain(spare).chain(hasty).collect()
}

/// Returns the words that connect a step to the previous one in the explanation.
fn connective(lang: Lang, timeline: &Timeline, before: Option<&Link>, link: &Link) -> String {
    let Some(before) = before else { return String::new() };
    let goes_on = link.after.contains(&before.step);
    let fault = link.after.iter().rev().find(|step| is_disturbed(timeline, **step));
    match (goes_on, fault) {
        (true, Some(fault)) if *fault == before.step => say(lang, "Because of that", "因此", &[]),
        (true, _) => String::new(),
        (false, Some(fault)) if !is_disturbed(timeline, link.step) => {
            say(lang, "Because of step {}", "由于第 {} 步", &[&fault.to_string()])
        }
        (false, _) if is_later_call(timeline, link.step) => say(lang, "Then", "随后", &[]),
        (false, _) => say(lang, "Meanwhile", "与此同时", &[]),
    }
}

/// Tells whether `step` begins a call of the user's SQL that did not begin together with the others.
fn is_later_call(timeline: &Timeline, step: u32) -> bool {
    timeline
        .record(step as usize)
        .is_some_and(|record| faultline_arenas::wallet::begins_call(&record))
        && !timeline.index().time(step as usize).is_zero()
}

/// Tells whether `step` is a fault or a repair, loses a message, or is cut short by a crash.
fn is_disturbed(timeline: &Timeline, step: u32) -> bool {
    timeline.record(step as usize).is_some_and(|record| {
        let lost = record.arrived.as_ref().is_some_and(|arrived| arrived.fate != Fate::Handled);
        lost || news::is_fault_or_repair(record.step.action) || record.crashed_mid_step().is_some()
    })
}

/// Tells whether `step`, which the breach does not need, is an injected fault that is not in `account.spare`. A delay
/// on a slow link is not a separate fault: it follows from the step that slowed the link.
fn is_replaceable(timeline: &Timeline, account: &Account, step: u32) -> bool {
    let entry = &timeline.branch().log()[step as usize - 1];
    let action = entry.step.action;
    entry.by != By::Director
        && news::is_fault_or_repair(action)
        && !Instruction::Do(action).is_harmless()
        && !account.spare.contains(&step)
}

/// The reason, for each kind of claim, why a bank cannot end its wait by itself.
const WAITS: [(Claimed, Text); 3] = [
    (
        Claimed::InDoubt,
        Text::new(
            "A bank that has promised its part may neither commit nor abort by itself: the others might do the opposite. \
             So the money at {} stays locked until the decision arrives.",
            "银行一旦作出承诺，就既不能自行提交，也不能自行回滚，因为其他银行可能正好相反。所以在收到决定之前，{} 的资金一直被锁定。",
        ),
    ),
    (
        Claimed::Reserved,
        Text::new(
            "Only a Confirm or a Cancel ends a reservation. Until one arrives, the money at {} stays reserved.",
            "只有 Confirm 或 Cancel 才能解冻。在收到之前，{} 的资金一直被冻结。",
        ),
    ),
    (
        Claimed::Undoable,
        Text::new(
            "Only the coordinator can end a branch. Until it does, the change at {} is neither final nor undone.",
            "分支事务只能由协调者结束。在此之前，{} 的修改既没有最终生效，也没有回滚。",
        ),
    ),
];

/// Explains why the running banks are still waiting at `step`. No step shows this, because waiting is not an action.
fn waiting_banks(lang: Lang, timeline: &Timeline, step: usize) -> Vec<String> {
    let world = timeline.branch().world(step);
    let names = spoken_names(lang, &world);
    let describe = |(kind, text): (Claimed, Text)| {
        let banks = kind.among(timeline.index().claims(step)).map(|claim| claim.lane);
        let up = banks.filter(|bank| world.health(*bank) == Some(Health::Up));
        let mut banks: Vec<String> = up.map(|bank| names[bank.index()].clone()).collect();
        banks.dedup();
        (!banks.is_empty()).then(|| fill(text.say(lang), &[list(lang, &banks)]))
    };
    WAITS.into_iter().filter_map(describe).collect()
}

fn note(lang: Lang, timeline: &Timeline, account: &Account, link: &Link) -> String {
    let last = link.step == account.step;
    match link.part {
        Part::Decisive if last && account.law == Law::A_SERIAL_ORDER_GIVES_THE_RESULT => {
            let mut run = timeline.clone();
            run.seek(link.step as usize);
            let differences = super::anomaly::in_world(lang, run.world().world());
            let text = Text::new("Here the law breaks. ", "不变量在此被违反。");
            text.say(lang).to_owned() + &differences.unwrap_or_default()
        }
        Part::Decisive if last => {
            let text = Text::new("Here the law breaks: {}.", "不变量在此被违反：{}。").say(lang);
            let breach = timeline.as_it_stands(account.law).breach.say(lang);
            let mut sentences = vec![fill(text, &[breach])];
            if account.law.is_of_the_end {
                sentences.extend(waiting_banks(lang, timeline, link.step as usize));
            }
            sentences.join(Text::new(" ", "").say(lang))
        }
        Part::Needed if !account.thorough => String::new(),
        Part::Needed if !is_disturbed(timeline, link.step) => String::new(),
        Part::Needed => say(
            lang,
            "Without this, the law is not broken.",
            "没有这一步，不变量就不会被违反。",
            &[],
        ),
        Part::Before(other) => say(
            lang,
            "Had it come after step {}, the law would not be broken.",
            "如果它发生在第 {} 步之后，不变量就不会被违反。",
            &[&other.to_string()],
        ),
        Part::Lost(crash) => say(
            lang,
            "What it wrote here was not on disk yet, and the crash in step {} destroys it.",
            "它在这里写下的内容还没有落盘，第 {} 步的崩溃使其丢失。",
            &[&crash.to_string()],
        ),
        Part::Standstill => say(lang, "From then on it waits.", "此后它一直等待。", &[]),
        Part::Passage if account.thorough && is_replaceable(timeline, account, link.step) => {
            Text::new(
                "This plays a part, but without it the law breaks in another way.",
                "这一步起了作用，但即使没有它，不变量也会以别的方式被违反。",
            )
            .say(lang)
            .into()
        }
        Part::Decisive | Part::Passage => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;
    use crate::explain::why::why;

    /// Plays the expired-lock scenario, with one extra fault that is irrelevant to the breach.
    fn run() -> Timeline {
        let script = "run lock/redis\nset fencing off\nset ask-again 25s\nat 0s submit order 42\n\
            at 3s pause bank 1s\nwhen worker-a acquires pause worker-a 40s\nplay until quiet\n";
        Script::parse(script).expect("a script").play().timeline
    }

    #[test]
    fn an_account_says_what_was_needed_and_what_was_not() {
        let run = run();
        let found = why(&run, Law::AN_ORDER_IS_CHARGED_ONCE).expect("it is broken");
        let english = account(Lang::En, &run, &found);
        let notes = |lang| {
            let said = account(lang, &run, &found).into_iter();
            said.map(|said| said.note).filter(|note| !note.is_empty()).collect::<Vec<_>>()
        };
        assert_eq!(
            notes(Lang::En),
            [
                "Without this, the law is not broken.",
                "Had it come after step 20, the law would not be broken.",
                "Here the law breaks: order charged twice."
            ]
        );
        assert!(notes(Lang::Zh).iter().all(|note| note.ends_with('。')));
        assert!(
            english.last().expect("a last one").line(Lang::En).starts_with("Because of that: ")
        );
        let spare = remarks(Lang::En, &found).pop().expect("a remark");
        assert_eq!(spare, "Step 7 was not needed: without it the law breaks too.");
    }

    #[test]
    fn what_could_not_be_tried_is_not_claimed() {
        let run = run();
        let mut found = why(&run, Law::AN_ORDER_IS_CHARGED_ONCE).expect("it is broken");
        found.thorough = false;
        let english = account(Lang::En, &run, &found);
        assert!(english.iter().all(|said| !said.note.starts_with("Without")));
        for lang in Lang::ALL {
            assert_eq!(remarks(lang, &found).len(), 3);
        }
    }
}
