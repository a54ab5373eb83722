//! The parts of some SQL that a search has not tested, and what to correct.

use faultline_arenas::wallet::coverage::{Reach, Warning};
use faultline_kernel::text::{Lang, Text, fill};

const LACKS_LOGIC: Text = Text::new(
    "Not tested: the SQL lacks what your application decides or computes, so a race can go unseen.",
    "未测到：SQL 里缺少应用的判断或计算，即使有竞态也可能查不出来。",
);
const UNTESTED_RULE: Text = Text::new(
    "Not tested: no call changes what a “never” query reads, so it could not find a row.",
    "未测到：没有任何调用改动过 never 查询读取的数据，它不可能查到行。",
);
const IDLE_CALL: Text = Text::new(
    "Not tested: a call fails or changes nothing in every order, so its race was never run.",
    "未测到：有调用在每种顺序下都报错或没有任何改动，它的竞态根本没有发生。",
);

/// Says why a search that has found nothing has proved nothing, given the `warnings` about its SQL.
pub fn not_tested(lang: Lang, warnings: &[Warning]) -> &'static str {
    let text = if warnings.iter().any(Warning::is_about_logic) {
        LACKS_LOGIC
    } else if warnings.iter().any(Warning::is_about_call) {
        IDLE_CALL
    } else {
        UNTESTED_RULE
    };
    text.say(lang)
}

/// Says what a verdict does not show, and what to check.
pub fn warning(lang: Lang, warning: &Warning) -> String {
    let say = |en, zh, values: &[&dyn ToString]| {
        let values: Vec<String> = values.iter().map(|value| value.to_string()).collect();
        fill(Text::new(en, zh).say(lang), &values)
    };
    match warning {
        Warning::UnusedTransaction { line, name } => say(
            "Line {}: nothing calls the transaction “{}”, so it was not tested. Add a line “-- run:” for it.",
            "第 {} 行：事务“{}”没有被调用，所以没有测到。请为它加一行“-- run:”。",
            &[line, name],
        ),
        Warning::UnusedRead(line) => say(
            "Line {}: nothing uses the result of this SELECT, so what your application decides from it was not tested. \
             Keep it with “INTO :name”, and add the application’s IFs and arithmetic.",
            "第 {} 行：这条 SELECT 的结果没有被用到，所以应用据此做的判断没有测到。请用“INTO :name”保存结果，再补上应用里的 IF 和计算。",
            &[line],
        ),
        Warning::LoggedValue(line) => say(
            "Line {}: every call stores the same number from the log, which can hide a lost update. Write how it is \
             computed, such as “:balance - 80”. If it is a constant, write the statement as plain SQL.",
            "第 {} 行：每次调用写入的都是日志里的同一个数，这可能掩盖丢失更新。请写出它的算式，例如“:balance - 80”。如果它确实是常量，请把这条语句改写成普通 SQL。",
            &[line],
        ),
        Warning::UntestedRule { line, name, reach: Reach::OtherRows } => say(
            "Line {}: the calls change only rows that “{}” does not select, so that rule was not tested. Make the ids and \
             values in its conditions agree with the setup and the arguments.",
            "第 {} 行：调用改动的行都不在“{}”的查询范围内，所以这条规则没有测到。请让查询条件里的 ID 和取值与初始数据、调用参数一致。",
            &[line, name],
        ),
        Warning::UntestedRule { line, name, .. } => say(
            "Line {}: no order commits a change to the columns that “{}” reads, so that rule was not tested. Check the \
             rows of the setup and the arguments, and that the query names the right columns.",
            "第 {} 行：在所有顺序下，“{}”读取的列都没有被改动过，所以这条规则没有测到。请检查初始数据、调用参数，以及查询里的列是否写对。",
            &[line, name],
        ),
        Warning::FailingCall(call) => say(
            "Call {} ends with an error in every order. Correct its arguments or the setup. If it is meant to fail, end its \
             “-- run:” line with the word “declined”.",
            "第 {} 次调用在每种顺序下都会报错。请修改它的参数或初始数据。如果它本来就该失败，请在它的“-- run:”行末尾加上 declined。",
            &[call],
        ),
        Warning::IdleCall(call) => say(
            "Call {} never changes a row. Correct its arguments or the setup. If it is meant to be declined, end its \
             “-- run:” line with the word “declined”.",
            "第 {} 次调用从未改动任何行。请修改它的参数或初始数据。如果它本来就该被拒绝，请在它的“-- run:”行末尾加上 declined。",
            &[call],
        ),
        Warning::UncomparedCall(call) => say(
            "Call {} only reads, and returns nothing that can be compared with a serial order. To check what it reads, \
             have it return plain values, as in “SELECT :a + :b”.",
            "第 {} 次调用只读不写，也没有可与串行顺序比较的返回值。要检查它读到的数据，请让它直接返回这些值，例如“SELECT :a + :b”。",
            &[call],
        ),
        Warning::IdleWrite { line, keyword, call: None } => say(
            "Line {}: {} never commits a change. If it should, check the rows of the setup and the arguments.",
            "第 {} 行：{} 从未提交任何改动。如果它本该生效，请检查初始数据和调用参数。",
            &[line, keyword],
        ),
        Warning::IdleWrite { line, keyword, call: Some(call) } => say(
            "Line {}: {} never commits a change in call {}. If it should, check that call’s arguments.",
            "第 {} 行：{} 在第 {} 次调用中从未提交任何改动。如果它本该生效，请检查这次调用的参数。",
            &[line, keyword, call],
        ),
        Warning::Error { line, message, alone: true } => say(
            "Line {} fails even when a call runs alone: {}",
            "即使只有一次调用在执行，第 {} 行也会报错：{}",
            &[line, message],
        ),
        Warning::Error { line, message, alone: false } => {
            say("Line {} can fail: {}", "第 {} 行可能报错：{}", &[line, message])
        }
    }
}
