//! The words in which the three editors differ.

use faultline_engine::words::explore::FIND_BREAK;
use faultline_engine::words::{Lang, Text};
use faultline_player::base::section::Editor;
use faultline_player::player::inspect;

const SCRIPT_RUN: Text = Text::new("Run this script", "运行此脚本");

pub(super) struct EditorTexts {
    pub(super) tab: Text,
    /// The text area's name for screen readers.
    pub(super) label: Text,
    /// The button beside the main one.
    pub(super) other_button: Text,
    pub(super) title: Text,
    pub(super) to_write: Text,
    pub(super) to_get: Text,
    pub(super) details: Text,
}

pub(super) fn texts_of(editor: Editor) -> &'static EditorTexts {
    match editor {
        Editor::Sql => &SQL,
        Editor::Python => &PYTHON,
        Editor::Script => &SCRIPT,
    }
}

pub(crate) fn main_button(editor: Editor, lang: Lang) -> &'static str {
    match editor {
        Editor::Sql => Text::new("Try every order", "尝试所有执行顺序").say(lang),
        Editor::Python => FIND_BREAK.say(lang),
        Editor::Script => SCRIPT_RUN.say(lang),
    }
}

// In the longer texts, code stands between backticks.

static SQL: EditorTexts = EditorTexts {
    tab: Text::new("SQL", "SQL"),
    label: Text::new("Your SQL", "你的 SQL"),
    other_button: Text::new("Schedule it by hand", "手动调度"),
    title: Text::new("Test your own SQL", "测试你自己的 SQL"),
    to_write: Text::new(
        "Paste your tables and rows, or a dump. Below them, paste a transaction, an ORM’s log or a function. One press \
         adds the markers: `-- transaction: name(arguments)` above the statements, and a `-- run:` for each call.",
        "贴上建表语句和初始数据（也可以是 dump），再贴上事务、ORM 日志或函数。标记可以一键添加：\
         语句上方的 `-- transaction: 名字(参数)`，以及每次调用一行的 `-- run:`。",
    ),
    to_get: Text::new(
        "A verdict for simulated PostgreSQL and MySQL, at three isolation levels each: can the calls together give a \
         result that no serial order gives? For a rule of your own, put a query that must find no row under `-- never: name`.",
        "在模拟的 PostgreSQL 和 MySQL 上，三种隔离级别各有一个结论：并发调用的结果会不会与任何串行顺序都不同？\
         如果有自己的规则，可以在 `-- never: 名字` 下写一条必须查不到行的查询。",
    ),
    details: Text::new(
        "`SELECT … INTO :name` keeps a value, and `IF … THEN … END IF` decides, as your application would. \
         `IF NOT FOUND` (in MySQL, `IF ROW_COUNT() = 0`) tests for no row. End a `-- run:` line with `declined` if that \
         call is meant to change nothing. A line that ends in `-- postgres` or `-- mysql` is for that database alone.",
        "`SELECT … INTO :name` 保存查到的值，`IF … THEN … END IF` 相当于应用代码里的判断。`IF NOT FOUND`（MySQL 写作 \
         `IF ROW_COUNT() = 0`）判断影响行数是否为 0。如果某次调用本来就该被拒绝，请在它的 `-- run:` 行末尾加上 `declined`。\
         以 `-- postgres` 或 `-- mysql` 结尾的行只用于那种数据库。",
    ),
};

static PYTHON: EditorTexts = EditorTexts {
    tab: Text::new("Python", "Python"),
    label: Text::new("Your worker in Python", "你的 Python worker"),
    other_button: Text::new("Watch it run", "看它运行"),
    title: Text::new("Test your own Python", "测试你自己的 Python 代码"),
    to_write: Text::new(
        "Paste your code and define `pay(order)`. Each worker calls it with the order’s number. To return means \
         “paid”; after `return False` or an exception, the gateway asks again. For a commit protocol, define \
         `transfer(id)` instead, and its help appears.",
        "贴上你的代码，并定义 `pay(order)`。每个 worker 都会用订单号调用它。正常返回表示“已付款”；\
         返回 `False` 或抛出异常时，网关会再次派单。要写提交协议，请改为定义 `transfer(id)`，这里会显示它的说明。",
    ),
    to_get: Text::new(
        "A search puts your code through crashes, pauses and lost messages. You get a run in which the payment goes \
         wrong, or a list of what was tried and what was not.",
        "搜索会让你的代码经历崩溃、暂停和丢消息。结果要么是一次付款出错的运行，要么是一份清单：试过什么，没试过什么。",
    ),
    details: Text::new(
        "For `pay`, you can import redis (with Lock, pipeline and eval), requests, time, datetime, uuid, random, hashlib, json, \
         logging and a few more, and bank: `bank.is_paid(order)` and `bank.charge(order, key=None, token=None)`. For \
         threads, asyncio tasks or other libraries, use `faultline explore lock.py --python`.",
        "`pay` 可以导入 redis（含 Lock、pipeline 和 eval）、requests、time、datetime、uuid、random、hashlib、json、logging \
         等模块，以及 bank：`bank.is_paid(order)` 和 `bank.charge(order, key=None, token=None)`。需要线程、asyncio \
         任务或其他库时，请用 `faultline explore lock.py --python`。",
    ),
};

static SCRIPT: EditorTexts = EditorTexts {
    tab: inspect::SCRIPT,
    label: Text::new("Your script", "你的脚本"),
    other_button: Text::new("Keep under Teach", "保存到“教学”"),
    title: Text::new("Write a run as a script", "用脚本写一次运行"),
    to_write: Text::new(
        "A script is a whole run, one statement a line. `run` names the protocol, and `set` changes a setting. `at` \
         and `when` bring requests and faults, and `play until quiet` runs to the end.",
        "一段脚本就是一次完整的运行，每行一条语句。`run` 指定协议，`set` 修改设置，`at` 和 `when` 安排请求和故障，\
         `play until quiet` 一直运行到结束。",
    ),
    to_get: Text::new(
        "The run, step by step: its machines, their messages, and what happens to the money. The same script always \
         gives the same run.",
        "可以逐步查看的运行：每台机器、它们之间的消息，以及钱的去向。同一段脚本，每次运行的结果都一样。",
    ),
    details: Text::new(
        "Faults include `crash`, `pause`, `cut`, `drop`, `delay` and `duplicate`. With `say` and `ask`, a script \
         becomes a lesson. “Script” among the tools of any run brings that run here.",
        "故障有 `crash`、`pause`、`cut`、`drop`、`delay`、`duplicate` 等。加上 `say` 和 `ask`，脚本就成了一课。\
         在任意运行的工具栏里点“脚本”，可以把它带到这里。",
    ),
};
