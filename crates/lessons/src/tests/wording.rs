//! The lessons' prose: each part has a sentence of its own, code is marked, and nothing explains the screen.

use faultline_engine::script::{Variation, VariationUse};
use faultline_kernel::text::Said;
use faultline_tiers::sweep;

use crate::*;

fn all() -> Vec<Arc<Lesson>> {
    built_in(|_| true)
}

/// Lists what a learner reads in a lesson's story, in both languages.
fn prose(lesson: &Lesson) -> Vec<&str> {
    let mut texts: Vec<&Said> = vec![&lesson.script.task.teaser];
    for part in &lesson.script.task.parts {
        texts.extend([&part.text, &part.slide, &part.exercise]);
        let question = part.question.iter();
        texts.extend(question.flat_map(|asked| [&asked.premise, &asked.text, &asked.reason]));
    }
    texts.into_iter().flat_map(|text| Lang::ALL.map(|lang| text.say(lang))).collect()
}

#[test]
fn every_part_has_a_slide_in_both_languages() {
    for lesson in all() {
        for (from_end, Part { text, slide, .. }) in
            lesson.script.task.parts.iter().rev().enumerate()
        {
            // The closing rule is what people copy, so it has room for its condition.
            let most = if from_end == 0 { 36 } else { 24 };
            let words = slide.own.split_whitespace().count();
            assert!((3..=most).contains(&words) && slide.say(Lang::Zh) != slide.own, "{text:?}");
        }
    }
}

#[test]
fn a_closing_rule_keeps_its_safe_half() {
    for (id, halves) in [
        ("one-click-too-many", ["reuse it, also after a decline", "被拒绝之后也继续用它"]),
        ("the-balance-that-came-back", ["instead of deleting", "而不是删除"]),
        ("the-sum-that-was-checked-twice", ["update one common row", "先更新同一行"]),
        ("the-job-that-ran-twice", ["its invoice’s key", "用账单号作幂等键"]),
        ("the-saga-that-gave-up", ["after that, retry", "否则只能重试"]),
        ("the-transaction-nobody-ended", ["stores “abort”", "先写回滚记录"]),
        ("how-raft-heals", ["retry with the same id", "重试要带同一个 ID"]),
        ("shipped-twice", ["only if the status changed", "状态确实改变了才发货"]),
        ("the-lock-that-was-released-before-the-commit", ["check the balance", "检查余额"]),
        ("the-task-that-died-with-its-worker", ["idempotency key", "幂等键"]),
    ] {
        for (lang, half) in Lang::ALL.into_iter().zip(halves) {
            assert!(find(id).unwrap().advice(lang).contains(half), "{id}: {half}");
        }
    }
}

#[test]
fn code_stands_between_backticks() {
    let code =
        ["=", "_", "()", "lock:order", "SELECT", "UPDATE", "INSERT", "DEL", "SETNX", "BRPOP"];
    for lesson in all() {
        for text in prose(&lesson) {
            let plain = text.split('`').step_by(2).collect::<Vec<_>>().join(" ");
            assert!(text.matches('`').count().is_multiple_of(2), "{text}");
            assert!(!code.iter().any(|code| plain.contains(code)), "{text}");
        }
    }
}

#[test]
fn a_story_calls_each_machine_as_its_card_does() {
    let english = ["Alice’s bank", "Bob’s bank", "transfer service", "transfers-b", ", transfers,"];
    let chinese = ["Alice 的银行", "Bob 的银行", "者 transfers", "服务 transfers"];
    for lesson in all() {
        for text in prose(&lesson) {
            assert!(!english.iter().chain(&chinese).any(|name| text.contains(name)), "{text}");
        }
    }
}

#[test]
fn a_wallets_story_does_not_call_app_a_a_server() {
    for lesson in all().iter().filter(|lesson| lesson.is_in(&faultline_arenas::wallet::ARENA)) {
        for text in prose(lesson) {
            assert!(!text.contains("server") && !text.contains("服务器"), "{text}");
        }
    }
}

#[test]
fn no_story_explains_the_screen() {
    let english =
        ["Timeline", "Tools ›", "the stage", " lane", "ledger turns", "bubble", "envelope"];
    let chinese = ["时间线", "拓扑图", "泳道", "卡片", "气泡", "信封", "图中"];
    for lesson in all() {
        for text in prose(&lesson) {
            assert!(!english.iter().chain(&chinese).any(|word| text.contains(word)), "{text}");
        }
    }
}

#[test]
fn the_line_before_a_later_run_names_no_setting() {
    for lesson in sweep(with_recipes()) {
        let mut lesson_state = LessonState::new(Arc::clone(lesson)).unwrap();
        while lesson_state.turn_to(lesson_state.number() + 1) {
            let change = lesson_state.change(Lang::En).unwrap_or_default();
            assert!(!change.contains([':', '“']) && change.len() < 50, "{change}");
        }
    }
}

#[test]
fn chinese_uses_the_terms_of_engineers() {
    let odd =
        ["结清", "预选", "中止", "断链", "顾客", "停机", "再次请求", "法定集合", "舞台", "对策"];
    let (lessons, glossary) = (all(), faultline_engine::words::glossary(Lang::Zh));
    let terms = glossary.iter().flat_map(|(name, meaning)| [*name, *meaning]);
    for text in lessons.iter().flat_map(|lesson| lesson.source.lines()).chain(terms) {
        assert!(!odd.iter().any(|word| text.contains(word)), "{text}");
    }
}

/// After “That order is safe.”, a bare “Both must read first” would read as the rule for safety.
#[test]
fn a_goals_condition_begins_with_the_damage() {
    for lesson in all() {
        let variations = Variation::of_script(&lesson.source);
        for goal in variations.iter().filter(|lines| lines.usage == VariationUse::Goal) {
            let [english, chinese] = Lang::ALL.map(|lang| goal.reason.say(lang));
            let has_aim = english.starts_with("To ") || english.starts_with("For ");
            assert!(has_aim || !english.contains("must"), "{english}");
            assert!(chinese.starts_with('要') || !chinese.contains("必须"), "{chinese}");
        }
    }
}

#[test]
fn every_goal_has_a_short_nudge_that_names_no_moment() {
    for lesson in all() {
        let variations = Variation::of_script(&lesson.source);
        for goal in variations.iter().filter(|lines| lines.usage == VariationUse::Goal) {
            let [english, chinese] = Lang::ALL.map(|lang| goal.nudge.say(lang));
            assert!(english != chinese && english.split(' ').count() <= 24, "{}", lesson.id);
            let moments = ["before", "after", "between"];
            assert!(!moments.iter().any(|word| english.contains(word)), "{english}");
            assert_eq!(faultline_engine::words::unspaced(chinese), None);
        }
    }
}

#[test]
fn no_cure_reads_as_a_second_charge() {
    let repeats = ["Again the bank", "Again worker-b has credited", "再次扣款", "又为 Alice 入"];
    for lesson in all() {
        let cure = lesson.source.split_once("\ncure ").map_or("", |(_, cure)| cure);
        assert!(!repeats.iter().any(|words| cure.contains(words)), "{}", lesson.id);
    }
}

#[test]
fn advice_names_the_trap_of_a_real_system() {
    for (id, warnings) in [
        ("the-transaction-nobody-ended", ["never share a name", "绝不能同名"]),
        ("the-batch-that-took-too-long", ["Nor is a hash", "哈希也不行"]),
    ] {
        let advice = &find(id).unwrap().script.task.parts.last().unwrap().text;
        for (lang, warning) in Lang::ALL.into_iter().zip(warnings) {
            assert!(advice.say(lang).contains(warning), "{id}: {warning}");
        }
    }
}

#[test]
fn the_payments_statement_tells_that_the_job_has_shipped() {
    let mut lesson_state =
        LessonState::new(find("how-an-online-payment-works").unwrap().clone()).unwrap();
    lesson_state.turn_to(lesson_state.count() - 1);
    lesson_state.arrive();
    let run = lesson_state.timeline();
    let has = |verb| run.index().events().iter().any(|(_, event)| event.verb.name == verb);
    assert!(has("ships") && !has("answers"));
    assert!(lesson_state.text(Lang::En).concat().contains("every webhook was lost"));
    assert!(lesson_state.text(Lang::Zh).concat().contains("回调全部丢失"));
}
