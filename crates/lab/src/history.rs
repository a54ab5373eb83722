//! The history of a run: its operations as bars, with the verdicts on them.

use faultline_arenas::call::Like;
use faultline_arenas::ledger::Cents;
use faultline_engine::Timeline;
use faultline_engine::figure::Wave;
use faultline_engine::words::narrate::shown_names;
use faultline_engine::words::{Lang, Text};
use faultline_kernel::NodeId;

use super::occupancy;
use super::operations::{Operation, by_object, operations};
use super::runner::{Job, Working};
use super::sheet::{Bar, Block, Item, Lane, Sheet, StepRef, Tone};
use super::verdict::{judge, opening};

const LOCAL: Text = Text::new(
    "No other machine is asked here: each grants these calls to itself.",
    "这里没有询问任何其他机器：这些调用都是各自直接放行的。",
);

pub(crate) struct History {
    /// The nodes' names, in each of [`Lang::ALL`].
    names: [Vec<String>; 2],
    operations: Vec<Operation>,
    opening: Vec<i64>,
    /// The length of the run in seconds.
    end: f64,
    waves: Vec<(Text, Wave)>,
}

impl History {
    pub(crate) fn of(run: &Timeline) -> History {
        let operations = operations(run);
        History {
            names: Lang::ALL.map(|lang| shown_names(lang, run.world())),
            opening: opening(run),
            end: run.index().time(run.len()).as_s(),
            waves: occupancy::waves(run, &operations),
            operations,
        }
    }

    /// Shows the operations on one object.
    fn show(&self, lang: Lang, sheet: Sheet, part: &[&Operation]) -> Sheet {
        let judged = judge(part, &self.opening);
        let misplaced = judged.iter().find_map(|(_, misplaced)| *misplaced);
        let items = part.iter().enumerate().map(|(at, one)| {
            let item = self.item(lang, at + 1, one);
            if misplaced == Some(at) { Item { tone: Tone::Bad, ..item } } else { item }
        });
        let items: Vec<Item> = items.collect();
        let sheet = sheet.with(Block::Heading(part[0].call.on.title.say(lang).into()));
        let is_local = part.iter().all(|one| one.returned == Some(one.invoked));
        let sheet = if is_local { sheet.saying(Tone::Plain, LOCAL.say(lang)) } else { sheet };
        let holds_as_lease = judged.contains(&(Like::Lease, None));
        let sheet = judged.into_iter().fold(sheet, |sheet, (like, misplaced)| {
            let tone = if misplaced.is_none() { Tone::Good } else { Tone::Bad };
            sheet.saying(tone, verdict(lang, like, misplaced, holds_as_lease))
        });
        sheet.with(self.bars(lang, part, &items)).with(Block::List(items))
    }

    /// Places bars by the order of events, not by time: only the order matters, and next to forty seconds a bar
    /// of a millisecond would be invisible.
    fn bars(&self, lang: Lang, part: &[&Operation], items: &[Item]) -> Block {
        let ends = part.iter().flat_map(|one| [Some(one.invoked), one.returned]).flatten();
        let mut moments: Vec<u32> = ends.collect();
        moments.sort_unstable();
        moments.dedup();
        let moment = |step: u32| moments.partition_point(|known| *known < step) as u32;
        let mut lanes: Vec<Lane> = Vec::new();
        for (one, item) in part.iter().zip(items) {
            let name = self.named(lang, one.who);
            let at = lanes.iter().position(|lane| lane.name == name).unwrap_or_else(|| {
                lanes.push(Lane { name, bars: Vec::new() });
                lanes.len() - 1
            });
            let item = item.clone();
            let to = one.returned.map(moment);
            lanes[at].bars.push(Bar { from: moment(one.invoked), to, item });
        }
        Block::Bars(moments.len() as u32, lanes)
    }

    fn named(&self, lang: Lang, node: NodeId) -> String {
        self.names[lang as usize].get(node.index()).cloned().unwrap_or_default()
    }

    fn item(&self, lang: Lang, number: usize, one: &Operation) -> Item {
        let tone = match one.returned {
            None => Tone::Open,
            Some(_) if one.refused => Tone::Quiet,
            Some(_) => Tone::Plain,
        };
        let step = one.returned.unwrap_or(one.invoked);
        Item {
            at: number.to_string(),
            text: self.sentence(lang, one),
            tone,
            opens: Some(StepRef { run: 0, step }),
            ..Item::default()
        }
    }

    /// Describes an operation's request and reply.
    fn sentence(&self, lang: Lang, one: &Operation) -> String {
        let Operation { call, asked, answer, .. } = one;
        let answers =
            answer.first().and_then(|nth| call.answers.get(*nth as usize).or(call.answers.last()));
        let reply = match one.returned {
            None => Text::new("no reply", "没有收到响应"),
            Some(_) if one.refused => Text::new("refused", "被拒绝"),
            Some(_) => answers.copied().unwrap_or(Text::new("done", "成功")),
        };
        let node = asked.first().and_then(|node| u8::try_from(*node).ok());
        let node = node.map(|node| self.named(lang, NodeId(node))).unwrap_or_default();
        let value = answer.first().map(i64::to_string).unwrap_or_default();
        let money: Vec<String> = answer.iter().map(|cents| Cents(*cents).to_string()).collect();
        let sentence = Text::new("{who} {asks}: {reply}.", "{who} {asks}：{reply}。");
        let sentence = sentence.say(lang).replace("{who}", &self.named(lang, one.who));
        let sentence = sentence.replace("{asks}", call.says.say(lang)).replace("{node}", &node);
        let sentence = sentence.replace("{reply}", reply.say(lang)).replace("{value}", &value);
        sentence.replace("{money}", &money.join(", "))
    }
}

fn verdict(lang: Lang, like: Like, misplaced: Option<usize>, holds_as_lease: bool) -> String {
    let what = match like {
        Like::Mutex => Text::new(
            "As a mutex, held until its holder releases it",
            "按互斥锁判断（持有者主动释放前一直持有）",
        ),
        Like::Lease => Text::new(
            "As a lock with a lease, released when the lease expires",
            "按带租约的锁判断（租约到期视为释放）",
        ),
        Like::Tokens => Text::new(
            "By its fencing tokens, each larger than all before it",
            "按栅栏令牌判断（每个都大于此前所有令牌）",
        ),
        Like::Register => Text::new(
            "As a register for each order, unpaid at first",
            "按每个订单一个寄存器判断（初始为未支付）",
        ),
        Like::Accounts => Text::new(
            "As accounts that a transfer changes all at once",
            "按转账同时改变所有账户来判断",
        ),
        Like::Account => Text::new("As one account", "按单个账户来判断"),
    };
    let note = match (like, misplaced) {
        (Like::Mutex, Some(_)) if holds_as_lease => Text::new(
            " A lock with a lease is not a mutex: when the lease expires, the server takes it back, and the holder may not know.",
            "带租约的锁不是互斥锁：租约到期后服务器会收回锁，而持有者未必知道。",
        ),
        (Like::Register, None) => Text::new(
            " But reading and charging are two operations, and another worker may charge in between.",
            "但查询和扣款是两次操作，其他 worker 可能在中间扣款。",
        ),
        (Like::Accounts, Some(_)) => Text::new(
            " Without isolation, everyone can see a transfer that is half done.",
            "没有隔离性时，所有人都能看到只做了一半的转账。",
        ),
        _ => Text::new("", ""),
    };
    let verdict = match misplaced {
        None => Text::new("{what}: linearizable.", "{what}：可线性化。"),
        Some(_) => Text::new(
            "{what}: not linearizable. Operation {nth} has no place in any valid order.",
            "{what}：不可线性化。操作 {nth} 排不进任何合法顺序。",
        ),
    };
    let nth = misplaced.map_or(0, |at| at + 1).to_string();
    let verdict = verdict.say(lang).replace("{what}", what.say(lang)).replace("{nth}", &nth);
    verdict + note.say(lang)
}

impl Job for History {
    fn sheet(&self, lang: Lang, _: &Working) -> Sheet {
        let title = Text::new("The history as bars", "操作历史");
        let gloss = Text::new(
            "Each bar is an operation, from request to reply. The bars are in the order of events; their length \
             is not the time they took. The history is linearizable if each operation can take effect at one \
             moment within its bar such that all replies are right.",
            "每一条表示一次操作，从发出请求到收到响应。各条按事件先后排列，长度不代表耗时。如果能在每一条内选定一个时刻，\
             让操作在该时刻生效，并且所有响应都正确，这段历史就是可线性化的。",
        );
        let mut sheet = Sheet::new(title.say(lang));
        sheet.wide = true;
        if self.waves.is_empty() {
            let nothing = Text::new("Nobody has asked for anything yet.", "还没有任何操作。");
            return sheet.saying(Tone::Quiet, nothing.say(lang));
        }
        if !self.operations.is_empty() {
            sheet = sheet.saying(Tone::Quiet, gloss.say(lang));
        }
        let parts = by_object(&self.operations);
        let sheet = parts.iter().fold(sheet, |sheet, part| self.show(lang, sheet, part));
        sheet
            .with(Block::Heading(occupancy::TITLE.say(lang).into()))
            .with(Block::Figure(occupancy::draw(lang, self.end, &self.waves)))
    }
}

#[test]
fn only_a_lock_with_a_lease_has_its_failure_blamed_on_the_lease() {
    for (script, has_lease) in [("the-lock-that-expired", true), ("how-a-redis-lock-works", false)]
    {
        let script =
            faultline_engine::Script::parse(faultline_lessons::scripts::find(script).unwrap().text);
        let sheet =
            History::of(&script.unwrap().play().timeline).sheet(Lang::En, &Working::default());
        let text = format!("{sheet:?}");
        assert_eq!(
            [text.contains("is not a mutex"), text.contains(LOCAL.en)],
            [has_lease, !has_lease],
            "{text}"
        );
    }
}

#[test]
fn the_history_names_the_nodes_as_the_stage_does() {
    let script = "run commit/two-phase\nsubmit transfer 7\nplay until quiet";
    let history = History::of(&faultline_engine::Script::parse(script).unwrap().play().timeline);
    let coordinator = faultline_arenas::commit::SERVICE;
    assert_eq!(Lang::ALL.map(|lang| history.named(lang, coordinator)), ["coordinator", "协调者"]);
}

#[test]
fn the_lesson_on_cap_shows_a_wrong_answer_and_then_none() {
    let lesson = faultline_lessons::find("answer-or-be-right").unwrap();
    let mut lesson_state = faultline_lessons::LessonState::new(lesson.clone()).unwrap();
    let mut shown = Vec::new();
    while lesson_state.next_page() {
        if lesson_state.calls_history() {
            let sheet = History::of(lesson_state.timeline()).sheet(Lang::En, &Working::default());
            let text = format!("{sheet:?}");
            shown.push(["not linearizable", "no reply"].map(|words| text.contains(words)));
        }
    }
    assert_eq!(shown, [[true, false], [false, true]]);
}
