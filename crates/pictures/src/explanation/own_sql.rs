//! Explains damage in the user's SQL by its anomaly: what a call has read, and what it wrote once that was out of date.

use faultline_arenas::ledger::Law;
use faultline_arenas::wallet::found;
use faultline_arenas::wallet::transcript::{Committed, Executed, Finding, Race, RaceKind};
use faultline_engine::own_code::grid::SerialBreach;
use faultline_engine::words::{Text, grid, narrate, transcript};
use faultline_kernel::NodeId;
use faultline_kernel::text::{Short, fill};

use super::culprit::{Culprit, CulpritSource};
use super::damage::Damage;
use super::facts::RunFacts;
use super::outline::Outline;
use crate::key_moments::KeyKind;

/// The most rows that the sentence about a commit lists.
const MOST_ROWS: usize = 2;

/// The name and the headline of an anomaly. `{0}` is the line of the read, `{1}` what it finds, and `{2}` the other line.
fn words(kind: RaceKind) -> (Text, Text) {
    let (name, zh_name, en, zh) = match kind {
        RaceKind::LostUpdate => (
            "lost update",
            "丢失更新",
            "Line {0} {1}, and line {2} writes over what another call has committed since",
            "第 {0} 行{1}，第 {2} 行据此写回，覆盖了另一个调用在此期间提交的修改",
        ),
        RaceKind::CheckThenAct => (
            "check-then-act race",
            "先查后写的竞态",
            "Line {0} {1}, and line {2} acts on that although another call has changed the row",
            "第 {0} 行{1}；另一个调用已经改了这一行，第 {2} 行却仍按旧值执行",
        ),
        RaceKind::WriteSkew => (
            "write skew",
            "写偏斜",
            "Line {0} {1}. Another call changes that, but line {2} writes other rows, so nothing stops it",
            "第 {0} 行{1}。另一个调用改变了这个结果，但第 {2} 行写的是别的行，没有冲突拦住它",
        ),
        RaceKind::UncheckedRowCount => (
            "unchecked row count",
            "未检查影响行数",
            "Line {0} changes 0 rows, but nothing checks that, so line {2} is committed without it",
            "第 {0} 行影响 0 行，却没有检查，第 {2} 行的写入照样提交了",
        ),
    };
    (Text::new(name, zh_name), Text::new(en, zh))
}

const ONE_STATEMENT: Text = Text::new(
    "Line {0} checks and writes in one statement, but its check misses what another call writes meanwhile",
    "第 {0} 行在一条语句里检查并写入，但它的检查看不到另一个调用同时写入的行",
);
const EARLY_UNLOCK: (Text, Text) = (
    Text::new("unlock before commit", "先解锁后提交"),
    Text::new(
        "Line {2} releases the lock before the commit, so line {0} of the next call still {1}",
        "第 {2} 行在提交之前就释放了锁，下一个调用在第 {0} 行仍然{1}",
    ),
);

/// Says that the calls break the same rule one after another too, if they do.
pub(super) fn no_race(damage: &Damage<'_>) -> Option<String> {
    if damage.account.law != Law::NO_NEVER_QUERY_FINDS_A_ROW {
        return None;
    }
    let RunFacts { run, lang, .. } = *damage.facts;
    let broken = run.branch().world(damage.step);
    let is_broken = |rule: &String| found(broken.world()).any(|name| name == rule);
    Some(grid::no_race(lang, &SerialBreach::find(run.setup(), is_broken)?))
}

/// Names the race that did the damage, and tells the read, the rival's commit and the write.
pub(super) fn anomaly(
    damage: &Damage<'_>,
    outline: &mut Outline<'_>,
    needs_race: bool,
) -> Option<Culprit> {
    let facts = damage.facts;
    if damage.account.law.is_of_the_end || facts.run.setup().settings.program().is_none() {
        return None;
    }
    let transcript = transcript::up_to(facts.run, damage.step)?;
    let race = transcript.race()?;
    // If the calls break the law one after another too, a stale read is not the cause.
    if race.kind != RaceKind::UncheckedRowCount && !needs_race {
        return None;
    }
    tell_picks(damage, outline);
    tell_race(facts, outline, &race);
    let (read, write) = (race.read.sql.line(), race.write.sql.line());
    let unlock = transcript.early_unlock(&race);
    let ((name, headline), other, guilty) = match unlock {
        Some((step, line)) => {
            let text = facts.say(
                "{} releases its lock, and has not committed yet",
                "{} 释放了锁，此时还没有提交",
                &[app(facts, race.rival.call)],
            );
            outline.say(step, KeyKind::Expiry, &text);
            (EARLY_UNLOCK, line, (step, line))
        }
        None if race.read.sql.writes() && race.kind == RaceKind::WriteSkew => {
            ((words(race.kind).0, ONE_STATEMENT), write, (race.read.step, read))
        }
        None => (words(race.kind), write, (race.read.step, read)),
    };
    let values = [read.to_string(), result(facts, &race.read), other.to_string()];
    Some(Culprit {
        name: name.say(facts.lang).into(),
        sentence: facts.as_sentence(&fill(headline.say(facts.lang), &values)),
        step: guilty.0,
        source: CulpritSource::OwnLine(guilty.1),
    })
}

/// Names the rows that the calls got where SQL leaves the order open.
pub(super) fn tell_picks(damage: &Damage<'_>, outline: &mut Outline<'_>) {
    let facts = damage.facts;
    for pick in transcript::up_to(facts.run, damage.step).iter().flat_map(|told| &told.picked) {
        let text = facts.say(
            "Line {0} may take any of several rows, and {1} gets {2}",
            "第 {0} 行的语句有多行数据可选，{1} 拿到的是 {2}",
            &[&pick.row.line.to_string(), app(facts, pick.call), &pick.row.name],
        );
        outline.say(pick.step, KeyKind::Premise, &text);
    }
}

fn tell_race(facts: &RunFacts<'_>, outline: &mut Outline<'_>, race: &Race) {
    let mut tell = |executed: &Executed, kind, en, zh| {
        let sql = Short(&executed.sql.to_string()).to_string();
        let values = [app(facts, executed.call), &sql, &result(facts, executed)];
        outline.say(executed.step, kind, &facts.say(en, zh, &values));
    };
    if race.kind == RaceKind::UncheckedRowCount {
        tell(
            &race.read,
            KeyKind::Premise,
            "{} runs “{}”: 0 rows changed",
            "{} 执行“{}”：影响 0 行",
        );
    } else if !race.read.sql.writes() {
        tell(&race.read, KeyKind::Premise, "{0} {2}", "{0} {2}");
    }
    tell(&race.write, KeyKind::Decision, "{} runs “{}”", "{} 执行“{}”");
    outline.draw_step(race.rival_write.step);
    if let Some(answer) = answer(facts, &race.read) {
        outline.draw_message(answer);
    }
    for commit in [&race.rival, &race.commit] {
        outline.say(commit.step, KeyKind::Money, &committed(facts, commit));
    }
}

fn committed(facts: &RunFacts<'_>, commit: &Committed) -> String {
    let (who, rows) = (app(facts, commit.call), commit.new_rows());
    if (1..=MOST_ROWS).contains(&rows.len()) {
        facts.say("{} commits {}", "{} 提交了 {}", &[who, &narrate::list(facts.lang, &rows)])
    } else {
        facts.say("{} commits", "{} 提交", &[who])
    }
}

/// Returns the name of the application server that makes a call.
fn app<'a>(facts: &'a RunFacts<'_>, call: usize) -> &'a str {
    facts.name(NodeId(call as u8))
}

/// Finds the message that carries a statement's result.
fn answer(facts: &RunFacts<'_>, executed: &Executed) -> Option<usize> {
    let mut sent = facts.index.sent_between(executed.step, executed.step);
    sent.find(|message| facts.line(*message).to.index() == executed.call)
}

/// Says what a statement finds. Values are quoted as its arrow is labelled.
fn result(facts: &RunFacts<'_>, executed: &Executed) -> String {
    let (en, zh) = match executed.finding() {
        Some(Finding::Row(true)) => ("finds a row", "查到了行"),
        Some(Finding::Row(false)) => ("finds no row", "没有查到行"),
        Some(Finding::Condition(true)) => ("finds its condition true", "判定条件成立"),
        Some(Finding::Condition(false)) => ("finds its condition false", "判定条件不成立"),
        None => ("reads {}", "读到{}"),
    };
    let label = answer(facts, executed)
        .map_or(format!("“{}”", executed.answer), |message| facts.label(message));
    fill(Text::new(en, zh).say(facts.lang), &[label])
}
