//! Explains why a rule of a script had no effect, and what to write instead.

use faultline_kernel::text::fill;
use faultline_kernel::{Action, InFlight, Refusal};

use super::money::times;
use super::refusals::refusal;
use crate::run::branch::{By, Entry};
use crate::run::undone::Undone;
use crate::script::Vocabulary;
use crate::words::{Lang, Text, say};
use crate::{Instruction, Timeline, Trigger};

/// Says what a rule asked for and why the run has not done it, without the rule's line.
pub fn undone(lang: Lang, run: &Timeline, undone: &Undone) -> String {
    let text = if undone.is_final(run) {
        Text::new("“{}” never happened: {}.", "“{}”没有发生：{}。")
    } else {
        Text::new("“{}” has not happened yet: {}.", "“{}”还没有发生：{}。")
    };
    let rule = Vocabulary::of(run.setup()).say(&undone.instruction);
    fill(text.say(lang), &[rule, why_undone(lang, run, undone)])
}

/// Returns only the reason why a rule had no effect, as a clause.
pub fn why_undone(lang: Lang, run: &Timeline, undone: &Undone) -> String {
    let Some((step, why)) = undone.refused else {
        return why_not_struck(lang, run, undone).unwrap_or_else(|| why_not_due(lang, run, undone));
    };
    let why = why_refused(lang, run, step, &undone.instruction, why);
    fill(Text::new("at step {}, {}", "在第 {} 步，{}").say(lang), &[step.to_string(), why])
}

/// Says why a rule's instruction was refused at a step, as a clause.
pub fn why_refused(
    lang: Lang,
    run: &Timeline,
    step: u32,
    instruction: &Instruction,
    why: Refusal,
) -> String {
    // Only the first sentence is used. The rest is advice for users of the page.
    let chinese = refusal(Lang::Zh, &super::spoken_names(Lang::Zh, run.world()), &why);
    let said = say(
        lang,
        "{0}",
        "{1}",
        &[&why.to_string(), chinese.split('。').next().unwrap_or_default()],
    );
    match why {
        Refusal::NoSuchCommand(..Action::FIRST_FURTHER) => {
            let command = Vocabulary::of(run.setup()).say(instruction);
            let text = Text::new("{} can be submitted only once", "同一个请求只能提交一次");
            fill(text.say(lang), &[command.trim_start_matches("submit ")])
        }
        Refusal::NoSuchCommand(_) => say(
            lang,
            "the run has reached its limit of further requests",
            "这次运行追加的请求已达上限",
            &[],
        ),
        Refusal::NotInFlight(at) => {
            said + &sent_later(lang, run, step, instruction, at).unwrap_or_default()
        }
        _ => said,
    }
}

/// Describes the later step that sends the message which a rule tried to hit too early. Suggests a link fault that
/// would hit that message.
fn sent_later(
    lang: Lang,
    run: &Timeline,
    step: u32,
    instruction: &Instruction,
    at: InFlight,
) -> Option<String> {
    let (link, index) = ((at.from, at.to), run.index());
    let later = &index.messages()[index.sent_between(step as usize + 1, run.len())];
    let sent = later.iter().find(|line| at.nth == 0 && (line.from, line.to) == link)?.sent;
    let names = Vocabulary::of(run.setup());
    let text = Text::new("; {} sends it later, at step {}", "；{} 要到第 {} 步才发出它");
    let reason = fill(text.say(lang), &[names.name(at.from), sent.to_string()]);
    let flights = run.branch().world(sent as usize).flights();
    let is_fifo =
        flights.iter().any(|flight| flight.fifo && (flight.at.from, flight.at.to) == link);
    let (text, fault) = match instruction {
        Instruction::Do(Action::Drop(_)) if is_fifo => (
            Text::new(", and “{}” would hold it back", "，用“{}”可以拦住它"),
            Action::Cut(at.from, at.to),
        ),
        Instruction::Do(Action::Drop(_)) => (
            Text::new(", and “{}” would lose it", "，用“{}”可以让它丢失"),
            Action::Cut(at.from, at.to),
        ),
        Instruction::Do(Action::Delay(_, by)) => (
            Text::new(", and “{}” would delay it", "，用“{}”可以延迟它"),
            Action::Delay(InFlight::every(at.from, at.to), *by),
        ),
        _ => return Some(reason),
    };
    Some(reason + &fill(text.say(lang), &[names.action(&fault)]))
}

/// Explains why a planned mid-step crash has not happened. Returns `None` if `undone` is not such a crash.
fn why_not_struck(lang: Lang, run: &Timeline, undone: &Undone) -> Option<String> {
    let Instruction::Do(crash @ Action::CrashSending { node, sends }) = undone.instruction else {
        return None;
    };
    let is_its = |entry: &Entry| {
        entry.step.action == crash && (undone.line == 0 || entry.by == By::Rule(undone.line))
    };
    let (armed, index) =
        (1 + run.branch().log()[..run.position()].iter().rposition(is_its)?, run.index());
    let later = &index.messages()[index.sent_between(armed, run.position())];
    let sent = later.iter().filter(|line| line.from == node && line.nth_send.is_some()).count();
    let planned =
        run.world().world().node(node)?.life.process().and_then(|process| process.crashes_after);
    let text = if sends == Action::SAVING && planned == Some(sends) {
        Text::new(
            "it strikes in a step that sends first and saves afterwards, and {0} has had none since step {1}, so no crash was tested. Give the instruction earlier, or use “sending 0” for a node that saves first",
            "它只在先发送、后落盘的步骤中触发，而 {0} 在第 {1} 步之后没有这样的步骤，所以没有测试到崩溃。请更早下达这条指令；如果节点先落盘再发送，请改用“sending 0”",
        )
    } else if sends == Action::SAVING || sent > sends.into() {
        Text::new("another crash of {0} took its place", "{0} 的另一次崩溃取代了它")
    } else {
        Text::new(
            "it strikes at message {3} after step {1}, and {0} has sent {2} since then, so no crash was tested. Choose a smaller number or give the instruction earlier, and count every message from there",
            "它要等第 {1} 步之后的第 {3} 条消息，而 {0} 此后只发出了 {2} 条，所以没有测试到崩溃。请改用更小的数字或更早下达这条指令，并从那时起数上每一条消息",
        )
    };
    let [armed, sent, fatal] = [armed, sent, usize::from(sends) + 1].map(|count| count.to_string());
    Some(fill(text.say(lang), &[Vocabulary::of(run.setup()).name(node), armed, sent, fatal]))
}

fn why_not_due(lang: Lang, run: &Timeline, undone: &Undone) -> String {
    let said = if undone.is_final(run) {
        Text::new("the run ended before its moment came", "直到运行结束，触发条件都没有满足")
    } else {
        Text::new("the run stops before its moment comes", "运行停下时，触发条件还没有满足")
    };
    let rule = run.rules().iter().find(|rule| undone.is_of(rule));
    let Some(Trigger::When(anchor)) = rule.map(|rule| rule.trigger) else {
        return said.say(lang).into();
    };
    let events = run.index().events_between(1, run.position());
    let seen = events.iter().filter(|(_, event)| anchor.is(event)).count() as u32;
    let text = match seen {
        0 => Text::new("{} (“{}” did not occur)", "{}（“{}”没有出现过）"),
        _ if seen < anchor.nth => Text::new("{} (“{}” occurred only {})", "{}（“{}”只出现了{}）"),
        _ => return said.say(lang).into(),
    };
    let event = format!("{} {}", Vocabulary::of(run.setup()).name(anchor.node), anchor.verb);
    fill(text.say(lang), &[said.say(lang), &event, &times(lang, seen)])
}
