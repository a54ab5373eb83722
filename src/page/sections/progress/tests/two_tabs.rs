//! Two tabs take random actions, sleep, reload, open files and meet full storage. Only a delete ever loses anything.

use std::collections::{BTreeMap, BTreeSet};

use faultline_tiers::by_tier;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;

use super::*;
use crate::page::sections::learn::repair::RepairMessage;

const COURSE: &str = "course-the-lock-that-expired.in-doubt-for-ever";

/// Lists what the user can see of their work, a line each.
fn facts(page: &State) -> BTreeSet<String> {
    let title =
        |id: &&str| format!("slide {}", faultline_lessons::find(id).unwrap().title(Lang::En));
    let mut facts = BTreeSet::from_iter(page.cx.progress.own_lessons.iter().map(title));
    facts.extend(page.cx.progress.finished_lessons.iter().map(|id| format!("done {id}")));
    facts.extend(answer(page).map(|_| "answered".into()));
    facts.extend(
        page.cx.progress.marking.hand_ins().iter().map(|it| format!("hand-in {}", it.name)),
    );
    facts.extend(page.cx.progress.results.iter().map(|tally| format!("row {}", tally.question)));
    facts.extend(
        page.cx
            .progress
            .repairs
            .0
            .iter()
            .flat_map(|work| (1..=work.hints).map(|nth| format!("hint {nth}"))),
    );
    let draft = faultline_lab::json::write(&page.cx.progress.drafts);
    let found = draft.split(r#"{"key":""#).skip(1).filter_map(|rest| rest.split('"').next());
    facts.extend(found.map(|key| format!("draft {key}")));
    facts.extend(draft.contains("fencing=on").then(|| "draft fixed".into()));
    let goals = faultline_lab::json::write(&page.cx.progress.goals);
    facts.extend(goals.contains(r#""win""#).then(|| "goal won".into()));
    facts.extend(page.cx.progress.followed.lessons.iter().map(|id| format!("follows {id}")));
    facts
}

/// Takes a user's next action. Returns whether it deletes, and whether it opens a file or restores a deletion.
fn act(rng: &mut Pcg32, tab: &mut OpenTab, files: &[String], nth: usize) -> (bool, bool) {
    let go = |address: &str| AnyMessage::from(PageMessage::Follow(address.into()));
    let (kind, progress) = (rng.random_range(0..17), &tab.cx.progress);
    let messages = match kind {
        0 => vec![TeachMessage::ForgetResults.into()],
        1 => vec![HomeworkMessage::ForgetMarks.into()],
        2 => Vec::from_iter(
            progress.own_lessons.first().map(|id| TeachMessage::RemoveLesson(id).into()),
        ),
        3 => vec![go(DRAFT), DraftMessage::Reset.into()],
        4 => vec![go(COURSE), LearnMessage::RestartCourse.into()],
        5 => Vec::from_iter(progress.bin.last().map(|it| PageMessage::Undelete(it.at).into())),
        6 => vec![open_file(&files[rng.random_range(0..files.len())]).into()],
        7 => vec![go(DRAFT), find(rng.random_range(0..2)).into()],
        8 => vec![go(QUESTION), LessonMessage::Predict(rng.random_range(0..2)).into()],
        9 => vec![go("learn/double-spend/advice"), LessonMessage::Turn { onward: true }.into()],
        10 => vec![TeachMessage::AddSlide(nth.to_string(), "A rule.".into()).into()],
        11 => {
            vec![HomeworkMessage::Collect(String::new(), released("hand-in-student-1.txt")).into()]
        }
        12 => vec![go("learn/repair/undo"), RepairMessage::Hint.into()],
        13 => vec![PlayerMessage::ToStart.into(), PlayerMessage::ToEnd.into()],
        14 => [go(GOAL)].into_iter().chain(try_goal(true).map(AnyMessage::from)).collect(),
        15 => vec![go(DRAFT)],
        _ => vec![go(DRAFT), PlayerMessage::Step.into()],
    };
    let opens_file = matches!(kind, 5 | 6) && !messages.is_empty();
    messages.into_iter().for_each(|message| tab.send(message));
    if kind == 15 {
        try_to_fix(tab, 0);
    }
    (kind < 5, opens_file)
}

#[test]
fn nothing_is_lost_without_a_delete_and_nothing_deleted_comes_back() {
    let results = browser_with("class-trainer").open().file();
    for seed in 0..by_tier(1, 60) {
        let (mut rng, browser) = (Pcg32::seed_from_u64(seed), Browser::default());
        let (mut tabs, mut files) = ([browser.open(), browser.open()], vec![results.clone()]);
        // Whether each fact must be there in the end, or must not.
        let mut expected = BTreeMap::<String, bool>::new();
        for nth in 0..by_tier(24, 120) {
            let tab = &mut tabs[rng.random_range(0..2)];
            match rng.random_range(0..12) {
                0 => browser.storage.is_full.update(|is_full| !is_full),
                1 => tab.reload(),
                2 => files.push(tab.file()),
                3..6 => tab.follow(),
                _ => {}
            }
            let before = facts(tab);
            let earlier_work = (tab.cx.progress.drafts.clone(), answer(tab).map(str::to_owned));
            let goals = tab.cx.progress.goals.clone();
            let (deletes, opens_file) = act(&mut rng, tab, &files, nth);
            let after = facts(tab);
            let lost = Vec::from_iter(before.difference(&after));
            assert!(deletes || lost.is_empty(), "seed {seed}, action {nth}: {lost:?}");
            // A draft is deleted or goes on as a whole, with what the other tab has found in it.
            if opens_file || earlier_work.0 != tab.cx.progress.drafts {
                expected
                    .retain(|fact, is_there| !fact.starts_with("draft") || *is_there != deletes);
            }
            // A file, a new answer and a new try bring back what this tab still shows, too.
            expected.retain(|fact, is_there| {
                let is_renewed = opens_file
                    || fact == "answered" && earlier_work.1.as_deref() != answer(tab)
                    || fact == "goal won" && goals != tab.cx.progress.goals;
                *is_there || !is_renewed
            });
            expected.extend(after.difference(&before).map(|fact| (fact.clone(), true)));
            expected.extend(before.difference(&after).map(|fact| (fact.clone(), false)));
            tab.save();
            assert!(browser.storage.is_full.get() || !tab.cx.progress.is_unsaved);
        }
        browser.storage.is_full.set(false);
        for at in [0, 1, 0] {
            tabs[at].save();
        }
        let kept = facts(&browser.open());
        expected.retain(|fact, is_there| kept.contains(fact) != *is_there);
        assert!(expected.is_empty(), "seed {seed}: {expected:?}");
        assert_eq!([facts(&tabs[0]), facts(&tabs[1])], [kept.clone(), kept], "seed {seed}");
    }
}
