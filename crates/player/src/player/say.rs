//! The page's sentences about runs, from [`faultline_engine::words`].

use faultline_arenas::Arena;
use faultline_arenas::ledger::{Books, Cents};
use faultline_engine::own_names::Renaming;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{Lapse, PlayError, RunFault, Timeline};
use faultline_kernel::{Refusal, Span};

use super::run::{Run, branch_name};
use crate::base::notice::{Notice, Part, Unreadable};

/// The maximum number of successful payments that a headline lists separately. Above it, payments
/// with the same outcome share a clause, so that the headline does not crowd the stage.
const MOST_LISTED_SINGLY: usize = 3;

/// Returns a run's title: its number and its subject.
pub(crate) fn run_title(lang: Lang, at: usize, run: &Run) -> String {
    fill(RUN.say(lang), &[(at + 1).to_string(), run.subject(lang)])
}

/// Returns a run's `title`, followed by the branch's name if there are several branches.
pub(crate) fn branch_title(lang: Lang, title: String, run: &Timeline) -> String {
    if run.branches().len() == 1 {
        return title;
    }
    format!("{title} · {}", branch_name(lang, run, run.current()))
}

/// Formats `time` as seconds with three decimals.
pub(crate) fn seconds(time: Span) -> String {
    let ms = time.as_us() / 1_000;
    format!("{}.{:03}", ms / 1_000, ms % 1_000)
}

/// Splits a headline into clauses, each with its separator and whether it is about a successful payment.
/// `calls` has the names of the requests, if they have any. The headline comes with the renaming that it has had.
pub fn parts_of_calls(
    lang: Lang,
    arena: &Arena,
    calls: &[String],
    books: &Books,
    (headline, renaming): (&str, &Renaming),
) -> Vec<(String, bool)> {
    let mut fine = Vec::new();
    for payment in &books.payments {
        if let (outcome, false) = narrate::payment_outcome(lang, arena, payment) {
            let part =
                format!("{} {outcome}", narrate::request_name(lang, arena, calls, payment.id));
            let at = fine.partition_point(|(_, _, id)| *id < payment.id);
            fine.insert(at, (renaming.apply(part), outcome, payment.id));
        }
    }
    let semicolon = Text::new("; ", "；").say(lang);
    let clauses: Vec<&str> = headline.split(semicolon).collect();
    fine.retain(|(part, ..)| clauses.contains(&part.as_str()));
    let mut parts: Vec<(String, bool)> = Vec::new();
    for part in clauses {
        let part = match fine.iter().find(|(known, ..)| known == part) {
            Some((_, outcome, _)) if calls.is_empty() && fine.len() > MOST_LISTED_SINGLY => {
                let alike = fine.iter().filter(|(_, other, _)| other == outcome);
                let ids: Vec<String> = alike.map(|(.., id)| renaming.number(*id)).collect();
                let ids = ids.join(Text::new(", ", "、").say(lang));
                (format!("{} {outcome}", arena.payment.say(lang).replace("{id}", &ids)), true)
            }
            found => (part.to_owned(), found.is_some()),
        };
        if !parts.contains(&part) {
            parts.push(part);
        }
    }
    parts.iter_mut().rev().skip(1).for_each(|(part, _)| part.push_str(semicolon));
    parts
}

/// Describes money that appeared or vanished, or returns `None` if `drift` is zero.
pub(crate) fn drift(lang: Lang, drift: Cents) -> Option<String> {
    match drift.0 {
        0 => None,
        up if up > 0 => Some(fill(MONEY_CREATED.say(lang), &[drift.to_string()])),
        _ => Some(fill(MONEY_LOST.say(lang), &[Cents(-drift.0).to_string()])),
    }
}

pub fn notice(lang: Lang, names: &[String], notice: &Notice) -> String {
    match notice {
        Notice::Refused(why) => fill(REFUSED.say(lang), &[narrate::refusal(lang, names, why)]),
        Notice::Ended(PlayError::StandsStill) => STANDS_STILL.say(lang).to_owned(),
        Notice::Ended(_) => TOO_LONG.say(lang).to_owned(),
        Notice::Unending => UNENDING.say(lang).to_owned(),
        Notice::GoesRound => GOES_ROUND.say(lang).to_owned(),
        Notice::NothingFurther => NOTHING_FURTHER.say(lang).to_owned(),
        Notice::LastSlide => {
            Text::new("That was the last slide.", "这是最后一张幻灯片。").say(lang).to_owned()
        }
        Notice::SelectFirst => SELECT_FIRST.say(lang).to_owned(),
        Notice::Setting(why) => narrate::setting_error(lang, why),
        Notice::Lapsed(lapses) => {
            let first = lapses.first().map(|lapse| match lapse.why {
                Refusal::NoSuchNode(_) => NOT_HERE.say(lang).to_owned(),
                why => narrate::refusal(lang, names, &why),
            });
            fill(LAPSED.say(lang), &[lapses.len().to_string(), first.unwrap_or_default()])
        }
        Notice::NoLab => NO_LAB.say(lang).to_owned(),
        Notice::NoPython => NO_PYTHON.say(lang).to_owned(),
        Notice::NoSql => Text::new(
            "This run has SQL of its own, and the parser could not be loaded. Check the connection, and reload the page.",
            "这次运行带有自己的 SQL，但解析器加载失败。请检查网络，然后重新加载页面。",
        ).say(lang).to_owned(),
        Notice::Updated => faultline_lab::runner::UPDATED.say(lang).into(),
        Notice::NoLessons => Text::new(
            "The rest of the page could not be loaded. Check the connection.",
            "页面的其余部分加载失败。请检查网络。",
        ).say(lang).to_owned(),
        Notice::NoChance => NO_CHANCE.say(lang).to_owned(),
        Notice::Deleted(what, _) => fill(Text::new("Deleted – {}", "已删除 · {}").say(lang), &[what.say(lang)]),
        Notice::StorageCorrupt(why) => fill(STORAGE_CORRUPT.say(lang), &[&unreadable(lang, why)]),
        Notice::Link(why) => fill(Text::new("{} {}", "{}{}").say(lang), &[LINK_BAD.say(lang), why]),
        Notice::Linked(why) => fill(Text::new("{} {}", "{}{}").say(lang), &[OPENED.say(lang), why]),
        Notice::Plain(why) | Notice::Told(why) => why.clone(),
        Notice::Unread(files) => Vec::from_iter(files.iter().map(|file| file.say(lang))).join(" "),
        Notice::Unmet(all) => all.first().map(|one| narrate::unmet(lang, one)).unwrap_or_default(),
        Notice::Asking => ASKING.say(lang).to_owned(),
        Notice::Lost { parts, in_editor } => lost(lang, parts, *in_editor),
        Notice::Corrected { run, in_editor } => corrected(lang, *run, *in_editor),
        Notice::RunsSetAside => RUNS_SET_ASIDE.say(lang).to_owned(),
        Notice::Breaks => DID_NOT_START.say(lang).to_owned(),
        Notice::Opened => OPENED.say(lang).to_owned(),
    }
}

fn corrected(lang: Lang, run: usize, in_editor: bool) -> String {
    const CORRECTED: Text = Text::new(
        "The model was corrected since run {} was saved, so it plays only as far as its moves fit. Its whole script is {}.",
        "运行 {} 保存之后模型有过修正，因此只重放到仍然适用的那一步。完整脚本{}。",
    );
    let location = match in_editor {
        true => Text::new("under Your code › Script", "见“你的代码 › 脚本”"),
        false => Text::new(
            "in the browser’s storage, under “faultline-unreadable”",
            "保存在浏览器存储的“faultline-unreadable”中",
        ),
    };
    fill(CORRECTED.say(lang), &[(run + 1).to_string().as_str(), location.say(lang)])
}

/// Makes the notice about the faults of `old` that a replay has left out, if there are any. It names them if it can.
pub(crate) fn lapsed(lang: Lang, old: &Timeline, lapses: Vec<Lapse>) -> Option<Notice> {
    const LEFT_OUT: Text = Text::new("Left out: {}. {}", "已略去：{}。{}");
    const NOT_SENT: Text = Text::new("That message is no longer sent.", "这条消息不再发出了。");
    let faults = RunFault::all(old);
    let name = |lapse: &Lapse| {
        let fault = faults.iter().find(|fault| fault.step == lapse.step)?;
        let why = match lapse.why {
            Refusal::NoSuchNode(_) if fault.message(old).is_some() => NOT_SENT.say(lang).into(),
            Refusal::NoSuchNode(_) => NOT_HERE.say(lang).into(),
            why => narrate::refusal(lang, &narrate::spoken_names(lang, old.world()), &why),
        };
        Some(fill(LEFT_OUT.say(lang), &[narrate::interference(lang, old, &fault.made), why]))
    };
    match lapses.iter().map(name).collect::<Option<Vec<_>>>() {
        Some(names) if names.is_empty() => None,
        Some(names) if names.len() <= 2 => {
            Some(Notice::Plain(names.join(Text::new(" ", "").say(lang))))
        }
        _ => Some(Notice::Lapsed(lapses)),
    }
}

const NOT_HERE: Text = Text::new(
    "This run lacks its machine, its request or its moment.",
    "这次运行里没有对应的机器、请求或时机。",
);
const NO_CHANCE: Text = Text::new(
    "This run has no moment for that. Begin again.",
    "这次运行里没有这样的时机，请重新开始。",
);
const NO_PYTHON: Text = Text::new(
    "The Python interpreter could not be loaded, so programs do not run. Your saved runs stay as they were. Check the connection.",
    "Python 解释器加载失败，程序无法运行。已保存的运行保持原样。请检查网络。",
);
const RUN: Text = Text::new("Run {}: {}", "运行 {}：{}");
const MONEY_CREATED: Text = Text::new("{} created", "多出 {}");
const MONEY_LOST: Text = Text::new("{} lost", "丢失 {}");
const REFUSED: Text = Text::new("Not possible here. {}", "此刻无法执行。{}");
const LAPSED: Text = Text::new(
    "Faults that do not fit here were left out: {}. The first: {}",
    "有 {} 项故障不再适用，已略去。第一项：{}",
);
pub const BEGIN_AGAIN: Text = Text::new("Begin again", "重新开始");
const STANDS_STILL: Text = Text::new(
    "Nothing more happens by itself. Cause a fault, go back, or change a setting.",
    "不会再有事自行发生。可以制造故障、后退，或更改设置。",
);
const TOO_LONG: Text = Text::new(
    "This run has reached the maximum length. Go back and try something else.",
    "此运行已达长度上限。请后退，换一种做法。",
);
const UNENDING: Text = Text::new(
    "Still going after 5,000 more steps. Press again to continue.",
    "又运行了 5,000 步仍未停止。再按一次继续。",
);
const GOES_ROUND: Text = Text::new(
    "This goes on for ever: heartbeats or retries repeat, and nothing changes.",
    "状态已稳定，之后只有心跳或重试在重复。",
);
const NOTHING_FURTHER: Text = Text::new(
    "The selected node has no more events in that direction.",
    "在这个方向上，所选节点没有更多事件。",
);
const SELECT_FIRST: Text = Text::new(
    "Select a node first: click its card or its lane.",
    "请先选择节点：点击它的卡片或泳道。",
);
const NO_LAB: Text = Text::new(
    "The program for this could not be loaded, or ran out of memory. Check the connection and press the button again, or narrow the search. Your run is not affected.",
    "负责计算的程序未能加载，或者内存不足。请检查网络连接后再按一次按钮，或缩小搜索范围。你的运行不受影响。",
);
const STORAGE_CORRUPT: Text = Text::new(
    "The data from your last visit could not be read. {}The page starts over. The old data is set aside, not deleted.",
    "上次保存的内容无法读取。{}页面已重新开始，原内容已另存，没有删除。",
);
const LINK_BAD: Text = Text::new("This link cannot be opened.", "此链接无法打开。");
const OPENED: Text = Text::new("Opened the run from the link.", "已打开链接中的运行。");
/// The notice shown when a slide clicker stops at an unanswered question.
const ASKING: Text = Text::new(
    "A question is open. Choose an answer, or press again to go on.",
    "有问题待回答。请选择答案，或再按一次继续。",
);
const DID_NOT_START: Text = Text::new(
    "The page did not start with your last run, so it is not opened again. Its script is under Your code › Script.",
    "上次的运行让页面无法启动，所以没有再次打开。它的脚本已放入“你的代码 › 脚本”。",
);

const RUNS_SET_ASIDE: Text = Text::new(
    "The page did not start last time. The runs that may have caused it are set aside, not deleted. Your progress and \
     draft are kept.",
    "页面上次未能启动。可能导致问题的运行已另存，没有删除。学习进度和草稿都还在。",
);

fn lost(lang: Lang, parts: &[Part], in_editor: Option<usize>) -> String {
    const LOST: Text = Text::new(
        "Part of your last visit could not be read: {}. {}Everything else is back. The old data is set aside, not deleted.",
        "上次保存的内容有一部分无法读取：{}。{}其余内容已恢复。原内容已另存，没有删除。",
    );
    const IN_EDITOR: Text = Text::new(
        "The script of run {} is under Your code › Script. ",
        "第 {} 个运行的脚本已放入“你的代码 › 脚本”。",
    );
    let numbered =
        |text: Text, at: usize| fill(text.say(lang), &[at.saturating_add(1).to_string()]);
    let names = parts.iter().map(|part| {
        let name = match part {
            Part::Contents => Text::new("the list of what was saved", "内容清单"),
            Part::Progress => Text::new("your progress in the lessons", "学习进度"),
            Part::Preferences => Text::new("your preferences", "偏好设置"),
            Part::Draft => Text::new("your draft", "草稿"),
            Part::Sql => Text::new("your SQL", "你的 SQL"),
            Part::Code => Text::new("your Python", "你的 Python 代码"),
            Part::Lesson => Text::new("one of your own lessons", "你自己的一课"),
            Part::Results => Text::new("the results of your class", "全班的答题结果"),
            Part::Script(_) => Text::new("your own text for run {}", "第 {} 个运行的脚本原文"),
            Part::Workspace => {
                Text::new("which run or challenge was shown", "当时显示的是哪个运行或挑战")
            }
            Part::Run(_) => Text::new("run {}", "第 {} 个运行"),
            Part::OtherSide(_) => {
                Text::new("the lesson's other half in run {}", "第 {} 个运行中课程的另一半")
            }
            Part::Rest => Text::new(
                "its end, which may include your progress",
                "末尾部分（可能包含学习进度）",
            ),
        };
        numbered(name, part.run().unwrap_or(0))
    });
    let names = names.collect::<Vec<_>>().join(Text::new(", ", "、").say(lang));
    fill(LOST.say(lang), &[names, in_editor.map(|at| numbered(IN_EDITOR, at)).unwrap_or_default()])
}

fn unreadable(lang: Lang, why: &Unreadable) -> String {
    let (text, number) = match *why {
        Unreadable::Text(column) => {
            (Text::new("It is damaged at character {}. ", "内容在第 {} 个字符处损坏。"), column)
        }
        Unreadable::Version(version) => {
            (Text::new("Its format is version {}. ", "内容的格式是第 {} 版。"), version as usize)
        }
        Unreadable::Run(number, _) => (
            Text::new(
                "Its run {} cannot be replayed; its script is under Your code › Script. ",
                "其中第 {} 个运行无法重放，它的脚本已放入“你的代码 › 脚本”。",
            ),
            number,
        ),
    };
    fill(text.say(lang), &[&number.to_string()])
}

pub fn line_and_column(lang: Lang, line: usize, column: usize) -> String {
    let location = Text::new("Line {}, column {}", "第 {} 行第 {} 列");
    fill(location.say(lang), &[line.to_string(), column.to_string()])
}

/// Prefixes a message with its line and column.
pub fn placed(lang: Lang, (line, column): (u32, u32), what: &str) -> String {
    let location = line_and_column(lang, line as usize, column as usize);
    labelled(lang, &location, what)
}

pub const FIRST_DRAFT: Text = Text::new("First draft", "初稿");

#[cfg(test)]
mod tests {
    use faultline_engine::Script;
    use faultline_engine::words::unspaced;
    use faultline_lessons::scripts;

    use super::*;

    #[test]
    fn in_chinese_a_blank_parts_numbers_and_names_from_words() {
        let script = scripts::find("acknowledged-too-early").expect("it is in the list");
        let run = Script::parse(script.text).expect("it can be read").play().timeline;
        let mut said =
            vec![run_title(Lang::Zh, 1, &Run::new(run.clone())), line_and_column(Lang::Zh, 3, 4)];
        said.extend([100, -100].into_iter().filter_map(|cents| drift(Lang::Zh, Cents(cents))));
        said.extend([0, 1].map(|id| branch_name(Lang::Zh, &run, faultline_engine::BranchId(id))));
        for said in said {
            assert_eq!(unspaced(&said), None, "{said}");
        }
    }

    #[test]
    fn a_headline_tells_what_went_well_from_what_did_not() {
        let script = scripts::find("acknowledged-too-early").expect("it is in the list");
        let run = Script::parse(script.text).expect("it can be read").play().timeline;
        let (arena, books) = (run.setup().entry.arena, run.world().books());
        for lang in Lang::ALL {
            let headline = narrate::headline(lang, arena, &books);
            let parts = parts_of_calls(lang, arena, &[], &books, (&headline, &Renaming::default()));
            assert_eq!(
                parts.iter().map(|(_, is_fine)| *is_fine).collect::<Vec<_>>(),
                [false, true]
            );
            assert_eq!(parts.into_iter().map(|(part, _)| part).collect::<String>(), headline);
        }
    }
}
