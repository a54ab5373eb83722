//! Snippets to insert into a script, each with a description.

use faultline_arenas::{Entry, Role};
use faultline_engine::script::{Vocabulary, words};
use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_engine::{Move, Script, Until};
use faultline_kernel::Action;
use faultline_player::base::route::{find_protocol, protocol_id};
use faultline_player::player::{free_play, opening};
use faultline_player::widgets::context::use_lang;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

const TITLE: Text = Text::new("Make it a lesson: lines to insert", "写成一课：可插入的语句");

const AT_STEP: Text =
    Text::new("stops the run at step {}, which is shown", "让运行停在当前显示的第 {} 步");
const STOP: &str = "say What happens at this step.";

/// The lines that every lesson needs. They are listed first.
const ESSENTIAL: [(&str, Text); 2] = [
    ("title Our incident", Text::new("a lesson needs one to be kept", "有标题才能保存为一课")),
    (
        "say What this moment means.",
        Text::new(
            "a text below the cursor; a projector shows its first sentence, unless “slide” follows",
            "在光标下方插入说明；没有 slide 时，投影只显示它的第一句",
        ),
    ),
];

/// The other lines that are the same for every protocol.
const TEXTS: [(&str, Text); 9] = [
    (
        "slide The sentence that matters.",
        Text::new("the screen’s one sentence", "屏幕上显示的一句话"),
    ),
    (
        "show timeline",
        Text::new(
            "what the part calls in: timeline, code or stage",
            "这一部分要显示的内容：timeline、code 或 stage",
        ),
    ),
    (
        "try Make the fault yourself.",
        Text::new("right before a fault: the learner makes it", "写在故障之前：让学员亲手制造它"),
    ),
    (
        "ask What would you do?\nchoice Try again\nright Ask the bank first",
        Text::new("a question with your own choices", "自己写选项的问题"),
    ),
    ("given What one must know.", Text::new("below a question: its premise", "写在问题下面：前提")),
    (
        "because The reason.",
        Text::new("below a question: why its answer is right", "写在问题下面：答案的理由"),
    ),
    ("note Ask who has seen this.", Text::new("for the speaker", "讲师备注")),
    (
        "challenge cure",
        Text::new("below “run”: others are to find the cure", "写在 run 下面：让别人来修复"),
    ),
    ("zh 同一段文字的中文", Text::new("the text above, in Chinese", "上面文字的中文")),
];

/// The number of a run's first steps that are searched for an event.
const MOST_STEPS: u32 = 60;

/// Finds the protocol that a script names, even if the script has mistakes.
fn protocol(script: &str) -> Option<&'static Entry> {
    script.lines().map(words).find_map(|line| match &line[..] {
        [run, id] if run == "run" => find_protocol(id),
        _ => None,
    })
}

/// Lists lines that fit a protocol: its request, an event of its run, a question, fixes, and a cure.
fn lines(entry: &'static Entry) -> Vec<(String, Text)> {
    let mut run = free_play::opening(entry);
    let _ = run.play(Until::Steps(MOST_STEPS));
    let (known, world) = (Vocabulary::of(run.setup()), run.world());
    let events = run.index().events_between(1, run.len()).iter().map(|it| &it.1);
    let mut inside = events.filter(|it| world.role(it.node) != Some(Role::Gateway));
    let mut lines = Vec::from(ESSENTIAL.map(|(line, does)| (line.to_owned(), does)));
    lines.push((
        format!("at 0s {}", known.action(&Action::Command(0))),
        Text::new("a customer’s request", "用户的请求"),
    ));
    if let Some(event) =
        inside.clone().find(|it| world.role(it.node) == Some(Role::Worker)).or(inside.next())
    {
        let (node, verb) = (known.name(event.node), event.verb.name);
        lines.extend([
            (format!("when {node} {verb} pause {node} 40s"), Text::new("a fault", "一个故障")),
            (format!("play until {node} {verb}"), Text::new("the run stops here", "运行停在这里")),
            (
                format!("judged when {node} {verb}"),
                Text::new("below a question: its moment", "写在问题下面：以哪一刻为准"),
            ),
        ]);
    }
    let asks = world.books().accounts.first().map(|it| format!("ask balance {}", it.owner));
    lines.extend(
        asks.map(|it| (it, Text::new("a question that the run answers", "由运行给出答案的问题"))),
    );
    for switch in entry.knobs.switches.iter().filter(|it| it.mistake().is_some()).take(1) {
        let value = |is_mistake| {
            switch.values.iter().find(|it| it.is_mistake == is_mistake).map_or("", |it| it.name)
        };
        lines.extend([
            (
                format!("set {} {}", switch.name, value(true)),
                Text::new("below “run”: a mistake", "写在 run 下面：一个错误"),
            ),
            (
                format!(
                    "goal {0}\nattack 1\nfix One proposal\nwith set {1} {2}\nfix Another\nwith set {1} {3}",
                    known.laws[0].name, switch.name, value(true), value(false)
                ),
                Text::new("fixes to choose from; the search attacks them", "供学员选择的修复方案，由搜索来攻击"),
            ),
            (
                format!("cure set {} {}\nplay until quiet", switch.name, value(false)),
                Text::new("a second run, with the cure", "修复后再运行一遍"),
            ),
        ]);
    }
    lines.extend(TEXTS.map(|(line, does)| (line.to_owned(), does)));
    lines
}

/// Inserts a `say` line at `step` of a script's first run. A move that spans the step is split, so
/// the run stays the same.
fn with_stop_at(text: &str, step: usize) -> Option<String> {
    let script = Script::parse(text).ok()?;
    let played = script.play();
    let nth = played.stops.iter().position(|stop| *stop >= step)?.checked_sub(1)?;
    let (passing, from, to) = (&script.moves[nth], played.stops[nth], played.stops[nth + 1]);
    let known = Vocabulary::of(&script.setup);
    let play = |until| known.say_move(&Move::Play(until));
    let mut lines: Vec<_> = text.split('\n').collect();
    let line = lines.get_mut(passing.line as usize - 1)?;
    let rest = match passing.what {
        Move::Play(Until::Steps(_)) => play(Until::Steps((to - step) as u32)),
        Move::Play(Until::For(_)) => play(Until::Time(played.timeline.index().time(to))),
        _ => (*line).to_owned(),
    };
    let divided = if step == to {
        format!("{line}\n{STOP}")
    } else {
        format!("{}\n{STOP}\n{rest}", play(Until::Steps((step - from) as u32)))
    };
    *line = &divided;
    Some(lines.join("\n"))
}

/// Adds lines below the one with the cursor.
fn below_cursor(area: &HtmlTextAreaElement, lines: &str) -> String {
    let here = area.selection_end().ok().flatten().unwrap_or_default();
    let units: Vec<u16> = area.value().encode_utf16().collect();
    let rest = units.iter().skip(here as usize).position(|unit| *unit == u16::from(b'\n'));
    let end = rest.map_or(units.len(), |rest| here as usize + rest);
    let (before, after) = units.split_at(end);
    let [before, after] = [before, after].map(String::from_utf16_lossy);
    format!("{before}\n{lines}{after}")
}

#[derive(Properties, PartialEq)]
pub(crate) struct SnippetsProps {
    pub(crate) text: AttrValue,
    pub(crate) area: NodeRef,
    /// The step that is shown beside the script, or 0.
    pub(crate) step: usize,
    /// Gets the text with the inserted line.
    pub(crate) on_write: Callback<String>,
}

#[component]
pub(crate) fn Snippets(
    &SnippetsProps { ref text, ref area, step, ref on_write }: &SnippetsProps,
) -> Html {
    let (lang, entry) = (use_lang(), protocol(text));
    let lines = use_memo(entry.map(protocol_id), |_| {
        lines(entry.unwrap_or_else(|| opening::first().setup().entry))
    });
    let insert = |text: &str| {
        let (area, text, on_write) = (area.clone(), text.to_owned(), on_write.clone());
        Callback::from(move |_: MouseEvent| {
            let Some(area) = area.cast::<HtmlTextAreaElement>() else { return };
            let placed = match text.as_str() {
                STOP => with_stop_at(&area.value(), step),
                title if title.starts_with("title") => Some(format!("{title}\n{}", area.value())),
                _ => None,
            };
            on_write.emit(placed.unwrap_or_else(|| below_cursor(&area, &text)));
        })
    };
    let has_title = text.lines().any(|line| line.starts_with("title"));
    let offered = lines.iter().filter(|(line, _)| !(has_title && line.starts_with("title")));
    let stop = (step > 0).then(|| (STOP.to_owned(), AT_STEP));
    html! {
        <details class="snippets">
            <summary>{ TITLE.say(lang) }</summary>
            <ul>{ for stop.iter().chain(offered).map(|(text, does)| html! {
                <li><button type="button" class="link" onclick={insert(text)}><code>{ text }</code></button>{ " " }{ fill(does.say(lang), &[step.to_string()]) }</li>
            }) }</ul>
        </details>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stop_at_any_step_leaves_the_run_as_it_is() {
        let text = "run lock/redis\nat 0s submit order 42\nplay 6 steps\npause worker-a 40s\nplay 35s\nplay until quiet\n";
        let run = Script::parse(text).unwrap().play().timeline;
        for step in 1..=run.len() {
            let script = Script::parse(&with_stop_at(text, step).unwrap()).unwrap();
            let played = script.play();
            assert_eq!(played.stops[script.task.parts[0].after], step);
            assert_eq!(played.timeline.moves(usize::MAX), run.moves(usize::MAX));
        }
    }

    #[test]
    fn every_protocol_can_read_the_lines_that_it_is_offered() {
        for entry in faultline_engine::catalog::all() {
            let lines = lines(entry);
            let all = |starts: &[&str]| -> String {
                let of = |start| lines.iter().filter(move |it| it.0.starts_with(start));
                starts.iter().flat_map(of).map(|it| it.0.clone() + "\n").collect()
            };
            let body = all(&[
                "set",
                "at",
                "when",
                "play",
                "say",
                "slide",
                "show timeline",
                "try",
                "ask",
                "given",
                "judged",
                "because",
                "goal",
                "cure",
            ]);
            let text = format!("run {}\n{body}", protocol_id(entry));
            assert_eq!(protocol(&text).map(|it| it.id), Some(entry.id));
            assert_eq!(Script::parse(&text).err(), None, "{text}");
        }
    }
}
