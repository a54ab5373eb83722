//! What lessons tell people to do in their own systems, put to the search.
//!
//! A file of `tests/data/advice/` begins with these comments:
//!
//! | comment | meaning |
//! | --- | --- |
//! | `-- lesson: ID` | a lesson that recommends what the file does |
//! | `-- says: SQL` | stands in the first lesson, in both languages, and in the file |
//! | `-- mistake: RIGHT => WRONG` | a change that the search must notice, or the file would prove nothing |

use std::fs;
use std::path::Path;

use faultline_engine::Script;
use faultline_engine::explore::{
    Bounds, Outcome, Question, Team, at_the_start, explore, tries_any_time,
};
use faultline_engine::words::Lang;
use faultline_lessons::scripts::{BUILT_IN, BuiltIn, find};

use crate::common::command::{json, run};

/// Returns all that a lesson says after its cure.
fn said_of_the_cure(lesson: &str, lang: Lang) -> String {
    let script = Script::parse(find(lesson).expect("a lesson").text).expect("a script");
    let parts = script.task.parts.iter().filter(|part| part.cured);
    parts.map(|part| part.text.say(lang)).collect::<Vec<_>>().join(" ")
}

fn assert_says(lesson: &str, words: [&str; 2]) {
    for (lang, words) in Lang::ALL.into_iter().zip(words) {
        assert!(said_of_the_cure(lesson, lang).contains(words), "{lesson} lacks {words}");
    }
}

fn lessons() -> impl Iterator<Item = &'static BuiltIn> {
    BUILT_IN.iter().filter(|script| script.text.contains("In your system"))
}

fn files() -> Vec<String> {
    let files = fs::read_dir("tests/data/advice").expect("a folder").flatten();
    files.map(|file| fs::read_to_string(file.path()).expect("SQL")).collect()
}

fn comments<'f>(file: &'f str, word: &'f str) -> impl Iterator<Item = &'f str> {
    file.lines()
        .filter_map(move |line| line.strip_prefix("-- ")?.strip_prefix(word)?.strip_prefix(": "))
}

/// Returns the verdict of each engine at each level.
fn verdicts(sql: &str) -> Vec<String> {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("advice.sql");
    fs::write(&file, sql).expect("a file");
    let report = json(&run(&["explore", &file.display().to_string(), "--json"]));
    let cells = report["cells"].as_array().expect("cells").iter();
    cells.map(|cell| cell["verdict"].as_str().expect("a verdict").to_owned()).collect()
}

#[test]
#[ignore = "thorough"]
fn recommended_sql_holds_in_both_engines_at_every_level_and_its_mistakes_do_not() {
    for file in files() {
        let sql = &file[file.find("CREATE TABLE").expect("a table")..];
        let lesson = comments(&file, "lesson").next().expect("its lesson");
        for words in comments(&file, "says") {
            assert!(sql.contains(words), "{lesson}: the file lacks {words}");
            for lang in Lang::ALL {
                assert!(said_of_the_cure(lesson, lang).contains(words), "{lesson} lacks {words}");
            }
        }
        let right = verdicts(sql);
        assert!(
            right.len() == 6 && right.iter().all(|cell| cell.starts_with("safe")),
            "{lesson}: {right:?}"
        );
        assert!(comments(&file, "mistake").next().is_some(), "{lesson} has no mistake");
        for mistake in comments(&file, "mistake") {
            let (from, to) = mistake.split_once(" => ").expect("RIGHT => WRONG");
            let wrong = verdicts(&sql.replace(from, to));
            let is_worse = |(right, wrong): (&String, &String)| {
                right != wrong && ["broken", "safe_deadlock"].contains(&&**wrong)
            };
            assert!(right.iter().zip(&wrong).any(is_worse), "{lesson}: {mistake}: {wrong:?}");
        }
    }
}

#[test]
fn every_lesson_that_recommends_sql_has_it_searched() {
    // The first only watches prepared transactions. The second needs Seata's proxy, which its protocol models.
    let beyond_the_engines = ["in-doubt-for-ever", "the-undo-that-undid-nothing"];
    let files = files();
    for lesson in lessons().map(|lesson| lesson.id).filter(|id| !beyond_the_engines.contains(id)) {
        let said = said_of_the_cure(lesson, Lang::En);
        let (_, advice) = said.split_once("In your system").expect("its advice");
        let has_sql =
            ["SELECT", "UPDATE", "INSERT", "WHERE"].iter().any(|word| advice.contains(word));
        let is_searched = files.iter().any(|file| comments(file, "lesson").any(|id| id == lesson));
        assert_eq!(has_sql, is_searched, "{lesson}");
    }
}

const PAUSE: [&str; 2] =
    ["pauses for longer than its lease can still charge twice", "暂停超过租约，仍可能重复扣款"];
const LOST_JOB: [&str; 2] = ["afford to lose a job in a crash", "崩溃时丢任务"];

/// The lessons whose cure one fault still breaks: the law, and the words in which each language says so.
const REMAINS: [(&str, &str, [&str; 2]); 16] = [
    ("the-job-that-ran-before-the-commit", "money_is_conserved", LOST_JOB),
    ("the-job-that-ran-before-the-commit", "a_transfer_is_atomic", LOST_JOB),
    (
        "whose-lock-did-you-delete",
        "an_order_is_charged_once",
        ["Comparing cures only the release", "只修复了释放"],
    ),
    (
        "two-rows-opposite-order",
        "at_most_one_holder",
        ["A database crash frees rows", "数据库崩溃会释放行锁"],
    ),
    (
        "two-rows-opposite-order",
        "every_order_is_settled",
        ["when the gateway has given up", "网关放弃之后"],
    ),
    (
        "the-lock-that-was-released-before-the-commit",
        "no_wallet_is_overdrawn",
        ["expire or be lost", "到期或丢失"],
    ),
    ("the-job-that-ran-twice", "a_tick_runs", ["when a tick has not finished", "某次调度没有完成"]),
    ("an-hour-ahead", "a_top_up_is_credited_once", ["is credited twice again", "又会入账两次"]),
    (
        "two-payments-one-balance",
        "the_cache_catches_up",
        ["can still show an old balance", "仍可能显示旧余额"],
    ),
    (
        "setnx-then-the-lights-went-out",
        "an_order_is_charged_once",
        ["end while its holder is still at work", "还在工作时"],
    ),
    ("the-lock-that-was-taken-twice", "an_order_is_charged_once", PAUSE),
    (
        "each-has-what-the-other-wants",
        "every_order_is_settled",
        ["a worker that crashes keeps its locks", "崩溃后仍会占着锁"],
    ),
    ("the-herd", "an_order_is_charged_once", ["can charge twice", "可能重复扣款"]),
    ("the-herd", "every_order_is_settled", ["holds up the queue", "等到它的会话结束"]),
    ("the-clock-that-jumped", "an_order_is_charged_once", PAUSE),
    ("a-master-came-back-empty", "an_order_is_charged_once", PAUSE),
];

/// Lists a lesson's cured scripts: that of its first cure, and one for each `cure or`.
fn cures(lesson: &str) -> Vec<Script> {
    let setup = &lesson[..lesson.find("\nplay").expect("a move")];
    let others = lesson.lines().filter_map(|line| line.strip_prefix("cure or "));
    let texts = others.map(|cure| format!("{setup}\nplay until quiet\ncure {cure}\n"));
    let cured = |text: String| Script::parse(&text).expect("a script").cured().expect("a cure");
    [lesson.to_owned()].into_iter().chain(texts).map(cured).collect()
}

/// Lists the laws that one fault breaks, among those that the command line would ask.
fn broken_by_one_fault(script: &Script) -> Vec<&'static str> {
    let mut setup = script.setup.clone();
    // A crowd of readers shows a cost, not a breach, and makes the search too large. Other arenas lack this setting.
    let _ = setup.settings.set("readers", "3");
    let from = at_the_start(&setup, Bounds::timed(1).way);
    let (within, any_time) = (Bounds::outlasting(&setup), tries_any_time(&from));
    let all = Question::new(Bounds { within, any_time, ..Bounds::timed(1) }, from.world().laws());
    let mut broken = Vec::new();
    for mut question in all.in_turn(&Team::of(&from)) {
        while !question.laws.is_empty() {
            match explore(&from, &question).finish().outcome {
                Outcome::Holds => break,
                Outcome::Broken(found) => {
                    question.laws.retain(|law| !found.laws.contains(law));
                    broken.extend(found.laws.iter().map(|law| law.name));
                }
                Outcome::Unfinished(why) => panic!("{}: {why:?}", script.title.own),
            }
        }
    }
    broken
}

#[test]
#[ignore = "thorough"]
fn a_cure_that_one_fault_still_breaks_says_what_remains() {
    let mut found = Vec::new();
    for lesson in lessons() {
        found.extend(
            cures(lesson.text).iter().flat_map(broken_by_one_fault).map(|law| (lesson.id, law)),
        );
    }
    assert_eq!(found, REMAINS.map(|(lesson, law, _)| (lesson, law)));
    for (lesson, _, words) in REMAINS {
        assert_says(lesson, words);
    }
}

#[test]
#[ignore = "thorough"]
fn advice_names_what_its_cure_silently_rests_on() {
    for (lesson, (setting, without), words) in [
        (
            "the-task-that-died-with-its-worker",
            ("effect", "unkeyed"),
            ["send an idempotency key", "要带幂等键"],
        ),
        (
            "the-balance-that-came-back",
            ("order", "cache-first"),
            ["Delete after the commit", "提交之后才删除"],
        ),
        (
            "the-row-that-stayed",
            ("fencing", "off"),
            ["use that version as a fencing token", "把版本用作栅栏令牌"],
        ),
    ] {
        let mut cured = cures(find(lesson).expect("a lesson").text).remove(0);
        cured.setup.settings.set(setting, without).expect("a setting");
        assert!(!broken_by_one_fault(&cured).is_empty(), "{lesson} does not rest on {setting}");
        assert_says(lesson, words);
    }
}

/// The conditions without which a lesson's advice loses money, where its own search does not show that.
const CONDITIONS: [(&str, [&str; 2]); 19] = [
    ("did-the-charge-go-through", ["“not found” proves nothing", "“没查到”不能说明没扣款"]),
    ("double-spend", ["ignores it before 8.0.16", "8.0.16 之前的 MySQL 会忽略它"]),
    ("shipped-twice", ["signature and amount", "验签，并核对金额"]),
    ("shipped-twice", ["after the event is stored", "事件落库之后"]),
    ("the-replica-did-not-know", ["a master that restarts empty", "重启后数据为空"]),
    ("the-task-that-died-with-its-worker", ["appendfsync always", "appendfsync always"]),
    ("the-balance-that-came-back", ["not a lost delete", "挡不住丢失的删除"]),
    ("the-balance-that-came-back", ["only the flag W", "带标志 W"]),
    ("the-event-that-came-late", ["give each account a version", "给每个账户加一个版本号"]),
    ("the-lock-that-expired", ["records the token of every request", "记下每个请求的令牌"]),
    ("the-lock-that-expired", ["can forget its counter", "可能丢失计数器"]),
    ("the-lock-that-expired", ["as long as it remembers the key", "只要银行还保留着这个键"]),
    ("the-lock-that-was-released-before-the-commit", ["under a unique key", "唯一键"]),
    ("the-sum-that-was-checked-twice", ["serializable in every writer", "所有写入方都用可串行化"]),
    (
        "the-replica-did-not-know",
        ["skips the check in its single-server mode", "单机模式下它不做检查"],
    ),
    ("an-hour-ahead", ["in one transaction with its effect", "和业务数据在同一个事务里"]),
    ("two-payments-one-balance", ["one row that all writers share", "所有写入方共用的一行"]),
    ("the-balance-that-came-back", ["T300", "T300"]),
    ("the-sleeping-client", ["record it at the question", "在查询时就必须记下"]),
];

#[test]
fn advice_keeps_its_conditions_in_both_languages() {
    for (lesson, words) in CONDITIONS {
        assert_says(lesson, words);
    }
}

#[test]
fn what_the_advice_warns_of_does_happen() {
    for name in
        ["saga-gives-up-after-the-credit", "saga-refunds-in-parallel", "minority-entry-commits"]
    {
        let report = json(&run(&["run", &format!("tests/data/caveats/{name}.script"), "--json"]));
        let expected = report["expectations"].as_array().expect("its expectations");
        assert!(!expected.is_empty() && expected.iter().all(|one| one["met"] == true), "{name}");
    }
    assert_says("the-saga-that-gave-up", ["overdraws him", "让他透支"]);
    assert_says("the-saga-that-gave-up", ["both have the money", "同时在两个人手里"]);
    assert_says("the-job-that-ran-twice", ["after midnight charges again", "过了零点重跑"]);
}
