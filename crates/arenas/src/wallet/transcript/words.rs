//! A run of SQL for a code review: what to type into which session, and what comes back.

use faultline_kernel::text::{Lang, Text, fill};
use faultline_sql::{Answer, Datum, Engine, Sql, spelling};
use serde::Serialize;

use super::{Picked, Transcript, Turn};

const HEADING: Text = Text::new("Statement by statement: {} at {}", "逐条语句重现：{}，{}");
const START: Text = Text::new(
    "Create the tables and rows afresh. Open a session for each call, and begin each with:",
    "重新建表并写入初始数据。为每次调用各开一个会话，并先执行：",
);
const FINDS: Text =
    Text::new("Now “{}” finds this, in another session:", "此时在另一个会话里，“{}”查到：");
const ADDED_BEGIN: Text = Text::new(
    "Implicit transactions are spelled out with BEGIN, because others can act between a write and its commit.",
    "隐式事务在这里用 BEGIN 显式写出，因为在写入和提交之间，别的会话也可能执行语句。",
);
const SNAPSHOT: Text = Text::new(
    "“SELECT 1 AS snapshot” stands for the start of that call’s next statement: PostgreSQL takes the snapshot first, and tries the lock a moment later.",
    "“SELECT 1 AS snapshot”代表该调用下一条语句刚开始的那一刻：PostgreSQL 先取快照，稍后才尝试加锁。",
);
const QUOTES: Text = Text::new(
    "For names in double quotes, MySQL needs ANSI_QUOTES in its sql_mode.",
    "要用双引号括起表名或列名，MySQL 的 sql_mode 里需要有 ANSI_QUOTES。",
);
const MYSQL_FUNCTION: Text = Text::new(
    "To MySQL, a function is one statement, with one snapshot. Typed one by one, its queries can see newer rows or take other locks.",
    "在 MySQL 里，整个函数算一条语句，只用一个快照。逐条输入时，其中的查询可能读到更新的行，加的锁也可能不同。",
);
const TRIGGER: Text = Text::new(
    "The server runs a trigger’s statements by itself: do not type them. To get this order by hand, add a sleep to the trigger.",
    "触发器里的语句由数据库自己执行，不要手工输入。要手工重现这个顺序，请在触发器里加一句 sleep。",
);
const RANDOM: Text = Text::new(
    "In line {}, {}. A random order can give other rows, so this can take a few tries.",
    "第 {} 行：{}。随机排序可能选中别的行，因此可能要多试几次。",
);
const OPEN_ORDER: Text = Text::new(
    "In line {}, {}. SQL leaves the order of these rows open, so your server may take others, today or after an update. To settle it, end the ORDER BY with a unique key.",
    "第 {} 行：{}。SQL 没有规定这些行的先后，你的数据库可能选中别的行，更新数据后也可能改变。要固定顺序，请在 ORDER BY 末尾加上唯一键。",
);
const TAKES: Text = Text::new("{} takes {}", "{} 选中 {}");
const MATCHED: Text = Text::new(
    "The counts are of matched rows, as with CLIENT_FOUND_ROWS. MySQL’s command line counts changed rows.",
    "这里按匹配行计数，即 CLIENT_FOUND_ROWS 的行为；MySQL 命令行按实际改动的行计数。",
);
const UUIDS: Text = Text::new(
    "A UUID that begins with facade00 stands for a random one. Use the one that your server returns.",
    "以 facade00 开头的 UUID 代表一个随机值，请换成你的数据库实际返回的那个。",
);
const TIMES: Text = Text::new(
    "In a result, NOW() stands for the time at which the server read its clock.",
    "结果里的 NOW() 代表数据库当时读到的时间。",
);
const TIMEOUT: Text = Text::new(
    "A lock timeout is set. Wait for it where its error is shown. If another wait ends too soon for you, set a longer one.",
    "这里设置了等锁超时。显示超时错误的地方，请等它超时；如果其他等待来不及输入就超时了，请把它调长。",
);
const RACE: Text = Text::new(
    "Several statements stop waiting at once. A real server may let another go first, so this can take a few tries.",
    "有多条语句同时结束等待。真实的数据库可能先执行另一条，因此可能要多试几次。",
);
const RARE_VICTIM: Text = Text::new(
    "The server chooses a deadlock’s victim by timing or by work done. Typed by hand, it will probably end another call.",
    "数据库按时机或已完成的工作量来选择死锁的牺牲者。手工输入时，被终止的多半是另一次调用。",
);

/// A [`Transcript`] in one language. No text in it has a line break.
#[derive(Serialize)]
pub struct Told {
    pub heading: String,
    /// The statement that sets a session's isolation level.
    pub start: Passage,
    /// The column headings, such as `A: withdraw(80)`.
    pub calls: Vec<String>,
    pub steps: Vec<Step>,
    pub findings: Vec<Passage>,
    pub notes: Vec<String>,
}

/// A statement and its result. Either can be missing.
#[derive(Serialize)]
pub struct Exchange {
    pub sql: Option<String>,
    /// A line for each row, or a count, an error or a remark.
    pub result: Vec<String>,
}

#[derive(Serialize)]
pub struct Step {
    /// The call's position among the `-- run:` lines, from 1.
    pub call: usize,
    #[serde(flatten)]
    pub exchange: Exchange,
}

/// An exchange that is shown outside the table, with the sentence that introduces it.
#[derive(Serialize)]
pub struct Passage {
    pub text: String,
    #[serde(flatten)]
    pub exchange: Exchange,
}

impl Exchange {
    fn new(sql: Option<String>, result: &[String]) -> Exchange {
        Exchange {
            sql: sql.as_deref().map(one_line),
            result: result.iter().map(|line| one_line(line)).collect(),
        }
    }

    /// Lists the statement, and its result as comments.
    pub fn lines(&self) -> impl Iterator<Item = String> {
        self.sql.iter().cloned().chain(self.result.iter().map(|line| format!("-- {line}")))
    }
}

fn one_line(text: &str) -> String {
    text.replace(|letter: char| letter.is_control() && letter != '\t', " ")
}

fn letter(call: usize) -> String {
    char::from(b'A' + call as u8).into()
}

impl Transcript {
    pub fn tell(&self, lang: Lang) -> Told {
        Teller { lang, transcript: self }.tell()
    }

    /// Rewrites the random UUIDs in all results to match the statements, and adds a note if there are any.
    pub fn spell_uuids(&self, lang: Lang, told: &mut Told) {
        let steps = told.steps.iter_mut().map(|step| &mut step.exchange);
        let findings = told.findings.iter_mut().map(|finding| &mut finding.exchange);
        let mut has_any = false;
        for line in steps.chain(findings).flat_map(|exchange| &mut exchange.result) {
            *line = spelling::concrete_in(line, &self.recipe);
            has_any |= line.contains(spelling::UUID_PREFIX);
        }
        told.notes.extend(has_any.then(|| UUIDS.say(lang).into()));
    }
}

impl Told {
    /// Adds a finding that no query shows.
    pub fn conclude(&mut self, text: &str, details: &[String]) {
        self.findings.push(Passage { text: text.into(), exchange: Exchange::new(None, details) });
    }

    /// Formats the transcript as Markdown for GitHub and GitLab.
    pub fn markdown(&self) -> String {
        let passage = |Passage { text, exchange }: &Passage| {
            let code: String = exchange.lines().map(|line| format!("\n    {line}")).collect();
            format!("{}\n{code}", plain_markdown(text)).trim_end().to_owned()
        };
        let row = |cells: Vec<String>| format!("| {} |", cells.join(" | "));
        let mut table = vec![
            row(self.calls.iter().map(|call| code_in_table(call)).collect()),
            row(vec!["---".into(); self.calls.len()]),
        ];
        for Step { call, exchange } in &self.steps {
            let lines: Vec<String> = exchange.lines().map(|line| code_in_table(&line)).collect();
            let mut cells = vec![String::new(); self.calls.len()];
            cells[call - 1] = lines.join("<br>");
            table.push(row(cells));
        }
        let mut parts =
            vec![format!("**{}**", self.heading), passage(&self.start), table.join("\n")];
        parts.extend(self.findings.iter().map(passage).chain(self.notes.iter().cloned()));
        parts.join("\n\n") + "\n"
    }
}

/// Escapes what Markdown would take for markup within a line.
pub fn plain_markdown(text: &str) -> String {
    let escape = |text: String, sign: char| text.replace(sign, &format!("\\{sign}"));
    "\\`*_[<|&~$".chars().fold(one_line(text), escape)
}

fn code_in_table(text: &str) -> String {
    let longest = text.split(|letter| letter != '`').map(str::len).max().unwrap_or(0);
    let (fence, gap) = ("`".repeat(longest + 1), if longest > 0 { " " } else { "" });
    format!("{fence}{gap}{}{gap}{fence}", text.replace('|', "\\|"))
}

struct Teller<'t> {
    lang: Lang,
    transcript: &'t Transcript,
}

impl Teller<'_> {
    fn tell(&self) -> Told {
        let Transcript { recipe, level, turns, found, .. } = self.transcript;
        let scope = if recipe.engine() == Engine::Postgres { " CHARACTERISTICS AS" } else { "" };
        let set_level = format!("SET SESSION{scope} TRANSACTION ISOLATION LEVEL {};", level.name());
        let head = |call| one_line(&format!("{}: {}", letter(call), recipe.title(call)));
        let findings = found.iter().map(|(name, query, rows)| Passage {
            text: fill(FINDS.say(self.lang), &[one_line(name)]),
            exchange: self
                .exchange(&Turn::Answered(query.clone(), Answer::Rows(rows.clone())), None),
        });
        let steps = turns.iter().enumerate().map(|(nth, (call, turn))| {
            let later = turns[nth..].iter().find_map(|later| match later {
                (whose, Turn::GoesOn(_, answer)) if whose == call => Some(answer),
                _ => None,
            });
            Step { call: call + 1, exchange: self.exchange(turn, later) }
        });
        Told {
            heading: fill(HEADING.say(self.lang), &[recipe.engine().name(), level.name()]),
            start: Passage {
                text: START.say(self.lang).into(),
                exchange: Exchange::new(Some(set_level), &[]),
            },
            calls: (0..recipe.calls()).map(head).collect(),
            steps: steps.collect(),
            findings: findings.collect(),
            notes: self.notes(),
        }
    }

    /// Lists the notes that a reader needs to reproduce the run on a real server.
    fn notes(&self) -> Vec<String> {
        let transcript = self.transcript;
        let is_mysql = transcript.recipe.engine() == Engine::MySql;
        let has_trigger = transcript.turns.iter().any(|(_, turn)| {
            matches!(turn, Turn::Answered(_, Answer::Fires(_)) | Turn::GoesOn(_, Answer::Fires(_)))
        });
        let notes = [
            (transcript.adds_begin(), ADDED_BEGIN),
            (transcript.has_statement(&Sql::is_snapshot), SNAPSHOT),
            (has_trigger, TRIGGER),
            (
                !has_trigger && transcript.has_statement(&|sql| sql.command.enclosing.is_some()),
                MYSQL_FUNCTION,
            ),
            (is_mysql && transcript.quotes_names(), QUOTES),
            (is_mysql && transcript.counts_matched, MATCHED),
            (transcript.values().any(Datum::is_reading), TIMES),
            (transcript.has_statement(&Sql::sets_lock_timeout), TIMEOUT),
            (transcript.has_race, RACE),
            (transcript.has_rare_victim, RARE_VICTIM),
        ];
        notes
            .iter()
            .filter(|(applies, _)| *applies)
            .map(|(_, note)| note.say(self.lang).into())
            .chain(self.picks())
            .collect()
    }

    /// Names the rows that were picked, in one note for each line.
    fn picks(&self) -> Vec<String> {
        let mut picked: Vec<&Picked> = self.transcript.picked.iter().collect();
        picked.sort_by_key(|pick| pick.row.line);
        let takes =
            |pick: &&Picked| fill(TAKES.say(self.lang), &[&letter(pick.call), &pick.row.name]);
        let note = |picks: &[&Picked]| {
            let (first, all) = (&picks[0].row, picks.iter().map(takes).collect::<Vec<_>>());
            let all = spelling::concrete_in(
                &all.join(Text::new(", then ", "，然后 ").say(self.lang)),
                &self.transcript.recipe,
            );
            let note = if first.is_random { RANDOM } else { OPEN_ORDER };
            fill(note.say(self.lang), &[first.line.to_string(), one_line(&all)])
        };
        picked.chunk_by(|first, second| first.row.line == second.row.line).map(note).collect()
    }

    fn say(&self, en: &'static str, zh: &'static str, value: &str) -> String {
        fill(Text::new(en, zh).say(self.lang), &[value])
    }

    /// Describes one turn. `later` is the answer that a waiting statement will get.
    fn exchange(&self, turn: &Turn, later: Option<&Answer>) -> Exchange {
        let typed = |sql: &Sql, answer| match sql.goes_on() {
            true => Some(self.say(
                "-- the trigger ends, and {} goes on",
                "-- 触发器结束，{} 继续执行",
                sql.keyword(),
            )),
            false => Some(spelling::statement(sql, self.transcript.recipe.engine(), answer)),
        };
        let remark = |en, zh, value: &str| Exchange::new(None, &[self.say(en, zh, value)]);
        match turn {
            Turn::Answered(sql, answer) => {
                Exchange::new(typed(sql, Some(answer)), &self.result(sql, answer))
            }
            Turn::Waits(sql, holders) => {
                let holders: Vec<String> = holders.iter().copied().map(letter).collect();
                let waits = match holders[..] {
                    [] => self.say("waits", "等待", ""),
                    _ => self.say("waits for {}", "等待 {} 释放锁", &holders.join(", ")),
                };
                Exchange::new(typed(sql, later), &[waits])
            }
            Turn::GoesOn(sql, answer) => {
                let ends = self.say("{} stops waiting:", "{} 结束等待：", sql.keyword());
                Exchange::new(None, &[vec![ends], self.result(sql, answer)].concat())
            }
            Turn::Locks(name) => remark("Redis: locks '{}'", "Redis：拿到锁 '{}'", name),
            Turn::FindsLocked(name) => remark("Redis: waits for '{}'", "Redis：等待锁 '{}'", name),
            Turn::Unlocks(name) => remark("Redis: unlocks '{}'", "Redis：释放锁 '{}'", name),
            Turn::LosesLock(name) => {
                remark("Redis: its lock '{}' is gone", "Redis：锁 '{}' 已失效", name)
            }
            Turn::LosesRequest => remark("its next request is lost", "下一个请求丢失", ""),
            Turn::LosesReply => remark("the reply is lost", "答复丢失", ""),
            Turn::Crashes => remark("the application crashes", "应用崩溃", ""),
            Turn::Pauses => remark("the application pauses", "应用暂停", ""),
            Turn::Disconnects => {
                remark("the session ends: open a new one", "会话断开：请另开一个", "")
            }
            Turn::BeginsAgain => remark("the call begins again", "调用从头再执行一次", ""),
        }
    }

    fn result(&self, sql: &Sql, answer: &Answer) -> Vec<String> {
        let names = spelling::columns(sql, &self.transcript.recipe.schema);
        let named = |(nth, value): (usize, &Datum)| match (
            names.get(nth),
            spelling::concrete(value).to_string(),
        ) {
            (Some(name), value) if *name != value => format!("{name} = {value}"),
            (_, value) => value,
        };
        let row =
            |row: &Vec<Datum>| row.iter().enumerate().map(named).collect::<Vec<_>>().join(", ");
        match answer {
            Answer::Done(_, None) => Vec::new(),
            Answer::Done(_, Some(1)) => vec![self.say("1 row affected", "影响 1 行", "")],
            Answer::Done(_, Some(count)) => {
                vec![self.say("{} rows affected", "影响 {} 行", &count.to_string())]
            }
            Answer::Fires(fired) => {
                vec![self.say("runs the trigger {}:", "执行触发器 {}：", &fired.names)]
            }
            Answer::Rows(rows) if rows.is_empty() => vec![self.say("no rows", "结果为空", "")],
            Answer::Rows(rows) => rows.iter().map(row).collect(),
            Answer::Failed(failure) => vec![failure.to_string()],
            Answer::Refused(refusal) => vec![refusal.say(self.lang)],
        }
    }
}
