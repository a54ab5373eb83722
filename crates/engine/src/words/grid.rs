//! The grid of engines and isolation levels, in words.

use faultline_arenas::ledger::Law;
use faultline_arenas::settings::Switch;
use faultline_arenas::wallet::coverage::Warning;
use faultline_arenas::wallet::{ENGINE, ISOLATION, Refusal};
use faultline_kernel::text::fill;

use crate::own_code::grid::{
    Cell, CellSearch, Gap, Limit, SerialBreach, Verdict, answered_and_not,
};
pub use crate::words::warnings::{not_tested, warning};
use crate::words::{Lang, Text};

pub const TITLE: Text = Text::new("Every engine, every level", "每种数据库，每个隔离级别");
const LINE: Text = Text::new("Line {}: {}", "第 {} 行：{}");
const RETRY: Text = Text::new(
    "Where a call can fail, its open transaction is rolled back, and its earlier commits stay. The application has to run that transaction again, or report the error.",
    "调用失败时，未提交的事务会回滚，此前已提交的改动仍然保留。应用需要重新执行这个事务，或者把错误告诉用户。",
);
const SERIAL: Law = Law::A_SERIAL_ORDER_GIVES_THE_RESULT;
const SERIAL_ONLY: Text = Text::new(
    "Comparing with serial orders cannot see what a call that writes returns, or a bug that needs no race. For a rule about the rows, add a “never” query.",
    "与串行顺序比较，有两类问题查不出来：一是有写入的调用返回了错误的值；二是没有并发也会出现的 bug。要检查数据本身的规则，请加一条 never 查询。",
);
const THESE_VALUES: Text = Text::new(
    "Each verdict holds for these rows and these calls’ values. Others may still race.",
    "结论只针对这些初始数据和调用参数。换一组值，仍可能出现竞态。",
);
const ONE_WAY: Text = Text::new(
    "a check goes the same way in every order. If it guards against a race, use values with which one call changes its outcome for another.",
    "有个条件判断在每种顺序下都走同一个分支。如果它是用来防止竞态的，请换一组值，让一次调用能改变另一次调用的判断结果。",
);
const BESIDE: Text = Text::new(
    "Some run has a result that no serial order gives. It does not count, because the “never” queries decide alone (serial-check=auto).",
    "有一次运行的结果与任何串行顺序都不同。当前只按 never 查询判断（serial-check=auto），所以它不算违反。",
);
const SAME_COUNTS: Text = Text::new(
    "ROW_COUNT() was tried as changed rows and as matched rows, with the same verdict.",
    "ROW_COUNT() 按实际改动的行和匹配到的行各试了一遍，结论相同。",
);
const OTHER_COUNTS: Text = Text::new(
    "The verdict depends on the driver. If ROW_COUNT() counts changed rows: {}. If it counts matched rows, as with \
     JDBC, Django and SQLAlchemy: {}.",
    "结论取决于驱动。ROW_COUNT() 按实际改动的行计数时：{}。按匹配到的行计数时（如 JDBC、Django 和 SQLAlchemy）：{}。",
);
const OWN_LEVEL: Text = Text::new(
    "A transaction sets its own isolation level. The level of a cell is only the server’s default.",
    "有事务自己设置了隔离级别。各格标出的级别只是数据库的默认值。",
);
const INDEXES: Text = Text::new(
    "Statements are taken to use these indexes: {}. A real server chooses by cost, and may lock more.",
    "假定语句使用了这些索引：{}。真实的数据库按代价选择索引，可能锁住更大的范围。",
);

/// Says a verdict in a word or two.
pub(crate) fn verdict(lang: Lang, verdict: &Verdict) -> String {
    let text = match verdict {
        Verdict::Broken(names) if names.is_empty() => SERIAL.breach,
        Verdict::Broken(names) => return names.join(", "),
        Verdict::Safe => Text::new("safe", "安全"),
        Verdict::Error => Text::new("safe, with errors", "安全，可能报错"),
        Verdict::Retry => Text::new("safe, with retries", "安全，需要重试"),
        Verdict::Deadlock => Text::new("safe, with deadlocks", "安全，可能死锁"),
        Verdict::Unfinished => Text::new("unfinished", "未搜索完"),
        Verdict::CannotTell(_) => Text::new("cannot tell", "无法判断"),
    };
    text.say(lang).to_owned()
}

/// Returns a cell's label. A warning replaces “safe” if a result is not serializable or the SQL lacks application
/// logic.
pub fn cell(lang: Lang, cell: &Cell) -> String {
    if cell.is_untested() {
        return Text::new("not tested: see below", "未测到，见下文").say(lang).to_owned();
    }
    if cell.verdict().is_safe() && cell.beside().is_some() {
        return Text::new("rule holds, not serializable", "规则成立，但不可串行化")
            .say(lang)
            .to_owned();
    }
    verdict(lang, cell.verdict())
}

/// Says why SQL is refused, with a line of text for each cause.
pub fn refusal(lang: Lang, refusal: &Refusal) -> String {
    let mut text = in_line(lang, refusal.line, refusal.say(lang));
    for further in &refusal.further {
        text = text + "\n" + &self::refusal(lang, further);
    }
    text
}

/// Formats one cause of a refusal. If the cause applies to only one `engine`, that engine's name comes first.
pub fn cause(lang: Lang, refusal: &Refusal, engine: Option<&str>) -> String {
    match (refusal.say(lang), engine) {
        (text, Some(engine)) if !text.starts_with(engine) => format!("{engine} – {text}"),
        (text, _) => text,
    }
}

pub fn in_line(lang: Lang, line: u32, text: String) -> String {
    // The interpreter's errors are in English, as Python's are. This one is ours, and comes from a Chinese keyboard.
    let signs = text.strip_prefix("SyntaxError: type '").and_then(|rest| rest.strip_suffix('\''));
    let text = match signs.and_then(|signs| signs.split_once("' instead of '")) {
        Some((plain, typed)) if lang == Lang::Zh => {
            format!("SyntaxError：请把全角的 {typed} 改成半角的 {plain}")
        }
        _ => text,
    };
    if line == 0 { text } else { fill(LINE.say(lang), &[line.to_string(), text]) }
}

/// Says why a cell has no verdict, and what to do about it.
pub fn reason(lang: Lang, verdict: &Verdict) -> Option<String> {
    let text = match verdict {
        Verdict::CannotTell(Gap::Refused(why)) => return Some(refusal(lang, why)),
        Verdict::CannotTell(Gap::NothingWritten) => Text::new(
            "No call ever commits a change, so nothing could go wrong. Check the rows of the setup, the arguments, and \
             that there is a COMMIT.",
            "没有任何调用提交过改动，所以也不可能出错。请检查初始数据、调用参数，以及是否写了 COMMIT。",
        ),
        Verdict::CannotTell(Gap::OneCall) => Text::new(
            "A race takes two calls. Add a second line “-- run:”.",
            "至少要有两次调用才会出现竞态。请再加一行“-- run:”。",
        ),
        Verdict::CannotTell(Gap::Waits) => Text::new(
            "A call waits for a lock that nobody releases. End every path of a transaction with COMMIT or ROLLBACK, and \
             release its locks.",
            "有调用在等一把没人释放的锁。请让事务的每条路径都以 COMMIT 或 ROLLBACK 结束，并释放它的锁。",
        ),
        Verdict::Unfinished => Text::new(
            "The search ended before it had tried every order. Use fewer calls or statements.",
            "搜索在试完所有顺序之前就结束了。请减少调用或语句的数量。",
        ),
        _ => return None,
    };
    Some(text.say(lang).to_owned())
}

fn has_nevers(cells: &[Cell]) -> bool {
    cells.iter().all(Cell::has_rules)
}

/// Says what the broken cells break.
fn breach(cells: &[Cell]) -> Text {
    let breaks = |law| cells.iter().any(|cell| cell.verdict().broken_law() == Some(law));
    match (breaks(Law::NO_NEVER_QUERY_FINDS_A_ROW), breaks(SERIAL)) {
        (true, false) => Law::NO_NEVER_QUERY_FINDS_A_ROW.breach,
        (true, true) => Text::new(
            "a “never” query finds a row, or no serial order gives the result",
            "never 查询查到了行，或结果与任何串行顺序都不同",
        ),
        (false, _) => Text::new(
            "the calls can give a result that no serial order gives",
            "并发调用的结果可能与任何串行顺序都不同",
        ),
    }
}

/// Sums up cells whose verdicts are all safe.
fn all_safe(cells: &[Cell]) -> Text {
    match (has_nevers(cells), cells.iter().any(Cell::is_in_doubt)) {
        _ if cells.iter().any(|cell| cell.beside().is_some()) => Text::new(
            "No “never” query finds a row, but the calls can give a result that no serial order gives.",
            "never 查询查不到任何行，但并发调用的结果可能与任何串行顺序都不同。",
        ),
        (true, true) => Text::new(
            "No “never” query finds a row, but part of the SQL takes no effect: see below.",
            "never 查询查不到任何行，但有一部分 SQL 没有生效，详见下文。",
        ),
        (true, false) if cells.iter().all(|cell| cell.worst().laws.contains(&SERIAL)) => Text::new(
            "Safe: no “never” query finds a row, and every result is that of a serial order.",
            "安全：never 查询查不到任何行，每种结果也都与某个串行顺序一致。",
        ),
        (true, false) => {
            Text::new("Safe: no “never” query finds a row.", "安全：never 查询查不到任何行。")
        }
        (false, true) => Text::new(
            "Every result is that of a serial order, but part of the SQL takes no effect: see below.",
            "每种结果都与某个串行顺序一致，但有一部分 SQL 没有生效，详见下文。",
        ),
        (false, false) => Text::new(
            "Safe: every result is that of a serial order.",
            "安全：每种结果都与某个串行顺序一致。",
        ),
    }
}

/// Gives the [`reason`] for a cell, with the limit that its search has reached.
fn reason_of(lang: Lang, cell: &Cell) -> Option<String> {
    let (text, most) = match cell.limit_reached() {
        None => return reason(lang, cell.verdict()),
        Some(Limit::States(states)) => (
            Text::new(
                "The search stopped at its limit of {} states. Use fewer calls or statements.",
                "搜索达到 {} 个状态的上限，已停止。请减少调用或语句的数量。",
            ),
            states as u64,
        ),
        Some(Limit::Bytes(bytes)) => (
            Text::new(
                "The search stopped at its memory limit of {} MB. Use fewer calls, statements or rows.",
                "搜索达到 {} MB 的内存上限，已停止。请减少调用、语句或数据行。",
            ),
            bytes >> 20,
        ),
    };
    Some(fill(text.say(lang), &[most.to_string()]))
}

/// Says that the calls break a rule without any race, and in which order.
pub fn no_race(lang: Lang, breach: &SerialBreach) -> String {
    let text = if breach.order.len() == 1 {
        Text::new(
            "No race is needed: {1} breaks “{0}” all by itself.",
            "不需要竞态：单独执行 {1} 就会违反“{0}”。",
        )
    } else {
        Text::new(
            "No race is needed: the calls break “{0}” one after another, in the order {1}.",
            "不需要竞态：按 {1} 的顺序逐个执行，也会违反“{0}”。",
        )
    };
    fill(text.say(lang), &[&breach.rule, &breach.order.join(" → ")])
}

/// Sums up the verdicts in one line.
pub fn headline(lang: Lang, cells: &[Cell]) -> String {
    let serial: Vec<&Cell> =
        cells.iter().filter(|cell| cell.worst().serial_breach.is_some()).collect();
    if let Some(breach) = serial.first().and_then(|cell| cell.worst().serial_breach.as_ref()) {
        let text = Text::new(
            "{} Check the calls’ logic, and the rule.",
            "{}请检查调用本身的逻辑，以及这条规则。",
        );
        let text = fill(text.say(lang), &[no_race(lang, breach)]);
        let is_everywhere = serial.len() == cells.len();
        return if is_everywhere {
            text
        } else {
            format!("{} – {text}", places(lang, &serial, cells))
        };
    }
    if let Some(untested) = cells.iter().find(|cell| cell.is_untested())
        && !cells.iter().any(|cell| cell.verdict().is_broken())
    {
        return not_tested(lang, &untested.warnings()).to_owned();
    }
    if let Some((answered, other)) = answered_and_not(cells) {
        let text = Text::new("{} – {} No verdict for {}.", "{} – {}{} 没有结论。");
        return fill(
            text.say(lang),
            &[engine(lang, &answered[0]), &headline(lang, answered), engine(lang, &other[0])],
        );
    }
    let count = |is: fn(&Verdict) -> bool| cells.iter().filter(|cell| is(cell.verdict())).count();
    let (broken, all) = (count(Verdict::is_broken), cells.len());
    let (text, count) = match (broken, all - count(Verdict::is_safe)) {
        (0, 0) => (all_safe(cells), 0),
        (0, _) if all == 1 => (Text::new("No verdict.", "没有结论。"), 0),
        (0, open) => {
            (Text::new("No verdict for {} of {} cells.", "有 {} 格没有结论，共 {} 格。"), open)
        }
        _ if all == 1 => (Text::new("Broken: {2}.", "不安全：{2}。"), 1),
        _ => {
            (Text::new("Broken in {} of {} cells: {}.", "有 {} 格不安全（共 {} 格）：{}。"), broken)
        }
    };
    fill(text.say(lang), &[count.to_string(), all.to_string(), breach(cells).say(lang).into()])
}

/// Compares the verdicts under MySQL's two ways to count rows, if both were reached.
fn counts(lang: Lang, cell: &Cell) -> Option<String> {
    let [changed, matched] = &cell.searches[..] else { return None };
    let verdicts = [&changed.verdict, &matched.verdict];
    if cell.depends_on_driver() {
        return Some(fill(OTHER_COUNTS.say(lang), &verdicts.map(|one| verdict(lang, one))));
    }
    verdicts.iter().all(|one| one.is_safe()).then(|| SAME_COUNTS.say(lang).to_owned())
}

fn title(lang: Lang, search: &CellSearch, switch: &Switch) -> &'static str {
    let name = search.setup.settings.choice_of(switch);
    let value = switch.values.iter().find(|value| value.name == name);
    value.map_or(name, |value| value.title.say(lang))
}

pub fn engine(lang: Lang, cell: &Cell) -> &'static str {
    title(lang, cell.worst(), &ENGINE)
}

/// Says which run of a broken cell `why` explains.
#[cfg(not(target_arch = "wasm32"))]
pub fn run_found(lang: Lang, cell: &Cell) -> String {
    let text = if cell.worst().serial_breach.is_some() {
        Text::new(
            "This run has one call at a time, in {} at {}.",
            "这次运行在 {}（{}）下逐个执行各调用。",
        )
    } else if cell.searches.len() > 1 {
        Text::new(
            "This is the shortest run that the search finds in {} at {}, where ROW_COUNT() counts {}.",
            "这是搜索在 {}（{}）下找到的最短运行，其中 ROW_COUNT() 按{}计数。",
        )
    } else {
        Text::new(
            "This is the shortest run that the search finds in {} at {}.",
            "这是搜索在 {}（{}）下找到的最短运行。",
        )
    };
    let titles = [ENGINE, ISOLATION, faultline_arenas::wallet::ROW_COUNT]
        .map(|switch| title(lang, cell.worst(), &switch));
    fill(text.say(lang), &titles)
}

/// Names the cells in `some` by engine. Adds their isolation levels unless they cover the engine's whole row.
fn places(lang: Lang, some: &[&Cell], cells: &[Cell]) -> String {
    let engine = |cell: &Cell| engine(lang, cell);
    let comma = Text::new(", ", "、").say(lang);
    let rows = some.chunk_by(|one, next| engine(one) == engine(next)).map(|row| {
        let name = engine(row[0]);
        if row.len() == cells.iter().filter(|cell| engine(cell) == name).count() {
            return name.to_owned();
        }
        let levels: Vec<_> = row.iter().map(|cell| title(lang, cell.worst(), &ISOLATION)).collect();
        fill(Text::new("{} ({})", "{}（{}）").say(lang), &[name, &levels.join(comma)])
    });
    rows.collect::<Vec<_>>().join(comma)
}

/// A remark below a grid.
pub struct Note {
    pub text: String,
    /// Whether it is a warning or a refusal, and not just background.
    pub is_urgent: bool,
}

/// Lists the remarks below a grid, whose searches have ended.
pub fn notes(lang: Lang, cells: &[Cell]) -> Vec<Note> {
    let (mut remarks, mut indexes) = (Vec::<((String, bool), Vec<&Cell>)>::new(), Vec::new());
    for cell in cells {
        for index in &cell.coverage.indexes {
            if !indexes.contains(&index.as_str()) {
                indexes.push(index);
            }
        }
        let warnings = cell.warnings().into_iter().map(|one| warning(lang, &one));
        let checks = cell.one_way_checks().into_iter();
        let reasons = reason_of(lang, cell).unwrap_or_default();
        let passed =
            cell.passed_over.iter().chain(&cell.assumption).map(|sentence| sentence.say(lang));
        for remark in reasons
            .lines()
            .map(str::to_owned)
            .chain(cell.beside().map(|_| BESIDE.say(lang).to_owned()))
            .chain(warnings)
            .chain(checks.map(|line| in_line(lang, line, ONE_WAY.say(lang).into())))
            .map(|text| (text, true))
            .chain(counts(lang, cell).map(|text| (text, cell.depends_on_driver())))
            .chain(passed.map(|text| (text, false)))
        {
            match remarks.iter_mut().find(|(known, _)| *known == remark) {
                Some((_, some)) => some.push(cell),
                None => remarks.push((remark, vec![cell])),
            }
        }
    }
    let remarks = remarks.into_iter().map(|((text, is_urgent), some)| Note {
        text: format!("{} – {text}", places(lang, &some, cells)),
        is_urgent,
    });
    let mut notes = Vec::new();
    let is_any_safe = cells.iter().any(|cell| cell.verdict().is_safe() && !cell.is_untested());
    notes.extend(is_any_safe.then(|| THESE_VALUES.say(lang).to_owned()));
    let fails = cells.iter().map(Cell::verdict).any(|one| one.is_safe() && *one != Verdict::Safe);
    notes.extend(fails.then(|| RETRY.say(lang).to_owned()));
    notes.extend((!indexes.is_empty()).then(|| fill(INDEXES.say(lang), &[indexes.join(", ")])));
    notes.extend(cells.iter().any(|cell| cell.sets_level).then(|| OWN_LEVEL.say(lang).to_owned()));
    notes.extend((is_any_safe && !has_nevers(cells)).then(|| SERIAL_ONLY.say(lang).to_owned()));
    remarks.chain(notes.into_iter().map(|text| Note { text, is_urgent: false })).collect()
}

/// Describes for which cells every order of the statements was tried.
pub fn scope(lang: Lang, cells: &[Cell]) -> String {
    let done: Vec<&Cell> = cells.iter().filter(|cell| cell.is_exhaustive()).collect();
    let lacks_logic =
        |cell: &Cell| cell.is_untested() && cell.warnings().iter().any(Warning::is_about_logic);
    let text = match done.len() {
        0 => Text::new(
            "Not every order of the statements was tried.",
            "没有试完语句的所有执行顺序。",
        ),
        _ if cells.iter().any(lacks_logic) => Text::new(
            "Only the SQL as written was searched, without your application’s logic and without faults.",
            "只搜索了写出来的 SQL，不含应用里的逻辑，也不含故障。",
        ),
        count if count < cells.len() => Text::new(
            "The search without faults is complete only for {}.",
            "不含故障的搜索只完成了这些：{}。",
        ),
        _ => Text::new(
            "Every order of the statements was tried, without faults.",
            "已经试过语句的所有执行顺序，不含故障。",
        ),
    };
    fill(text.say(lang), &[places(lang, &done, cells)])
}
