//! What is wrong with a script, and what to write instead.

use faultline_kernel::text::{Lang, Short, Text, fill};

use super::{ErrorKind, Name, Section, Want};
use crate::script::{MOST_BYTES, MOST_LINES};

impl ErrorKind {
    /// Describes the error and how to fix it. The English text starts in lower case and has no full stop, as it may
    /// follow a line number.
    pub(crate) fn say(&self, lang: Lang) -> String {
        if let Some(text) = self.about_fix_it() {
            return text.say(lang).into();
        }
        let say = |en, zh, values: &[&str]| fill(Text::new(en, zh).say(lang), values);
        let short = |text: &str| Short(text).to_string();
        match self {
            ErrorKind::TooLarge { bytes } => say(
                "the script has {} bytes, and the limit is {}",
                "脚本有 {} 字节，最多只能有 {} 字节。请缩短它。",
                &[&bytes.to_string(), &MOST_BYTES.to_string()],
            ),
            ErrorKind::TooManyLines => say(
                "the script has more than {} lines, which is the limit",
                "脚本最多只能有 {} 行。请缩短它。",
                &[&MOST_LINES.to_string()],
            ),
            ErrorKind::Expected { want, found } if found.is_empty() => say(
                "the line is incomplete; add {}",
                "这一行没有写完。请补上：{}。",
                &[want.text().say(lang)],
            ),
            ErrorKind::Expected { want: Want::Title, found } if found.starts_with('[') => say(
                "{} is not a valid name; begin with a letter, and use only a-z, 0-9 and -",
                "{} 不能用作名称。名称以字母开头，只能包含 a-z、0-9 和 -。",
                &[&short(found)],
            ),
            ErrorKind::Expected { want, found } => say(
                "'{}' is not valid here; write {}",
                "“{}”不能写在这里。请改写为：{}。",
                &[&short(found), want.text().say(lang)],
            ),
            ErrorKind::Extra { word } => say(
                "nothing more is expected here; remove '{}', or start a comment with '# '",
                "这一行在“{}”之前已经完整。请删去它，或在它前面写上“# ”。",
                &[&short(word)],
            ),
            ErrorKind::Unknown { name: Name::Replica, word, known, .. } => say(
                "there is no replica '{}'; write one of {}, or add replicas with 'set replicas'",
                "没有叫“{}”的副本。请写 {} 之一，或用 set replicas 增加副本。",
                &[&short(word), &known.join(Text::new(", ", "、").say(lang))],
            ),
            ErrorKind::Unknown { name, word, known, nearest } => {
                let kind = name.text().say(lang);
                let mut said =
                    say("there is no {0} '{1}'.", "没有叫“{1}”的{0}。", &[kind, &short(word)]);
                if let Some(nearest) = nearest {
                    said += &say(" Did you mean '{}'?", "是不是想写“{}”？", &[nearest]);
                    if *name == Name::Protocol {
                        return said;
                    }
                }
                said + &match known.join(Text::new(", ", "、").say(lang)).as_str() {
                    "" => say(
                        " There are no {}s here; remove the line",
                        "这里没有可用的{}，请删去这一行。",
                        &[kind],
                    ),
                    known => say(" The {}s are: {}", "可用的{}有：{}。", &[kind, known]),
                }
            }
            // The page has its own sentence for this: `narrate::setting_error`.
            ErrorKind::Setting(error) => error.to_string(),
            ErrorKind::OwnName(error) => error.say(lang),
            ErrorKind::Logs(error) => error.say(lang),
            ErrorKind::NoLogs => say(
                "only Raft can start from given logs; remove the line",
                "只有 Raft 能从给定的日志开始。请删去这一行。",
                &[],
            ),
            ErrorKind::Time(error) => error.text().say(lang).into(),
            ErrorKind::Number { word, least, most } => say(
                "'{}' is not valid here; write a number from {} to {}",
                "“{}”不能写在这里。请写 {} 到 {} 之间的整数。",
                &[&short(word), &least.to_string(), &most.to_string()],
            ),
            ErrorKind::Repeated { what, first } if what.starts_with('[') => say(
                "line {} already has the name {}; choose another",
                "第 {} 行已经用了名称 {}。请换一个。",
                &[&first.to_string(), &short(what)],
            ),
            ErrorKind::Repeated { what, first } => say(
                "line {} already sets '{}'; remove one of the two",
                "第 {} 行已经写过“{}”。请删去其中一处。",
                &[&first.to_string(), what],
            ),
            ErrorKind::Misplaced { section, after } => say(
                "{} must come before {}; move the line up",
                "{}不能放在{}之后。请把这一行上移。",
                &[section.text().say(lang), after.text().say(lang)],
            ),
            ErrorKind::NoProgram => say(
                "this protocol runs no program; write 'run lock/python', or remove everything from here on",
                "这个协议不运行程序。请写“run lock/python”，或者删去从这一行开始的全部内容。",
                &[],
            ),
            ErrorKind::Follows { line } => say(
                "this belongs directly below a line that begins with '{}'; move it there",
                "这一行要紧跟在以“{}”开头的行后面。请把它移过去。",
                &[line],
            ),
            ErrorKind::NoRun => say(
                "the script does not say what to run; start with a line such as 'run lock/none' (only a title and a task may come first)",
                "没有一行说明要运行什么。请以“run lock/none”这样的一行开头，它前面只能有标题（title）和任务（task）。",
                &[],
            ),
        }
    }
}

impl Want {
    const fn text(self) -> Text {
        match self {
            Want::Title => Text::new("its text", "后面的文字"),
            Want::Protocol => {
                Text::new("a protocol, such as lock/none", "一个协议，例如 lock/none")
            }
            Want::Setting => Text::new("the name of a setting", "设置的名称"),
            Want::Value => Text::new("the setting's value", "设置的值"),
            Want::Number => Text::new("a number", "一个数"),
            Want::Seed => Text::new(
                "a seed: a whole number below 2^64, or least",
                "种子：小于 2^64 的整数，或 least",
            ),
            Want::Time => {
                Text::new("a time, such as 40s, 250ms or 1.5s", "一段时间，例如 40s、250ms 或 1.5s")
            }
            Want::SignedTime => Text::new(
                "a time with a sign: +10s sets the clock forward, -10s back",
                "带符号的时间：+10s 把时钟拨快，-10s 拨慢",
            ),
            Want::Node => Text::new("the name of a node", "节点的名称"),
            Want::Verb => {
                Text::new("what the node does, such as acquires", "节点做的事，例如 acquires")
            }
            Want::Arrow => Text::new(
                "an arrow with spaces around it: worker-a -> bank",
                "两个节点之间的箭头，两侧要有空格：worker-a -> bank",
            ),
            Want::AnyArrow => Text::new(
                "-> for one direction or <-> for both, with spaces around it",
                "-> 表示单向，<-> 表示双向，两侧要有空格",
            ),
            Want::Ordinal => Text::new("a position such as #2", "从 #1 数起的位置，例如 #2"),
            Want::Instruction => Text::new(
                "what to do, such as crash worker-a or drop worker-a -> bank",
                "要做的事，例如 crash worker-a 或 drop worker-a -> bank",
            ),
            Want::Timer => Text::new(
                "the name of a timer, or #1 for the node's first",
                "定时器的名称，或用 #1 表示该节点的第一个",
            ),
            Want::Until => Text::new(
                "how long to play: 30s, 12 steps, until 60s, until worker-a acquires or until quiet",
                "播放多久：30s、12 steps、until 60s、until worker-a acquires 或 until quiet",
            ),
            Want::Expectation => Text::new(
                "what to expect: a law, an event such as worker-a acquires, or the word order, balance or fingerprint",
                "期望的内容：一条不变量、一个节点和它做的事、order、balance 或 fingerprint",
            ),
            Want::Verdict => Text::new(
                "holds, broken or undecided",
                "holds（成立）、broken（被违反）或 undecided（尚无定论）",
            ),
            Want::Charged => Text::new(
                "the word charged, as in: expect order 42 charged 1 time",
                "单词 charged：expect order 42 charged 1 time",
            ),
            Want::Times => Text::new("the word times", "单词 times"),
            Want::Account => Text::new("whose account, such as alice", "谁的账户，例如 alice"),
            Want::Amount => Text::new("an amount of money, such as 400.00", "金额，例如 400.00"),
            Want::Fingerprint => Text::new("16 hexadecimal digits", "16 位十六进制数字"),
            Want::Question => Text::new(
                "what to ask, such as charges or balance alice",
                "要问什么，例如 charges 或 balance alice",
            ),
            Want::Law => Text::new(
                "the name of a law, such as an_order_is_charged_once",
                "不变量的名称，例如 an_order_is_charged_once",
            ),
            Want::OwnName => Text::new(
                "your name for it, as in: name worker-a pay-7f9c",
                "你给它起的名称，例如 name worker-a pay-7f9c",
            ),
            Want::Change => Text::new(
                "what cures it: set fencing on, run lock/redis or restart 12s",
                "如何修复：set fencing on、run lock/redis 或 restart 12s",
            ),
        }
    }
}

impl Name {
    /// Returns the noun for this kind of name. Callers form the English plural by adding an "s".
    const fn text(self) -> Text {
        match self {
            Name::Protocol => Text::new("protocol", "协议"),
            Name::Setting => Text::new("setting", "设置"),
            Name::Node | Name::Replica => Text::new("node", "节点"),
            Name::Verb => Text::new("verb", "动词"),
            Name::Law => Text::new("law", "不变量"),
            Name::Instruction => Text::new("instruction", "指令"),
            Name::Order => Text::new("order", "订单"),
            Name::Account => Text::new("account", "账户"),
            Name::Question => Text::new("question", "问题"),
            Name::Nameable => Text::new("name", "命名对象"),
        }
    }
}

impl Section {
    const fn text(self) -> Text {
        match self {
            Section::Title => Text::new("the title", "标题"),
            Section::Run => Text::new("the 'run' line", "运行（run）"),
            Section::Settings => Text::new("settings ('set', 'seed')", "设置（set、seed）"),
            Section::Rules => Text::new("rules ('at', 'when')", "规则（at、when）"),
            Section::Moves => {
                Text::new("moves ('play', 'deliver' and so on)", "动作（play、deliver 等）")
            }
            Section::Expectations => Text::new("expectations ('expect')", "期望（expect）"),
        }
    }
}
