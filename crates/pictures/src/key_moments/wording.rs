//! The title and the sentence of a key moment.

use faultline_engine::Timeline;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate, stage};
use faultline_kernel::{Action, NodeId};

use super::{KeyKind, KeyMoment, claimants};
use crate::faults::ShownFault;

const RESULT: Text = Text::new("The result: {}.", "结果：{}。");
const TWO_HOLD: Text =
    Text::new("Now two believe that they hold it.", "现在两个都以为锁在自己手里。");
const TWO_LEAD: Text = Text::new("The old leader does not know.", "旧领导者还不知道。");
const TAKES_OVER: Text = Text::new("{} takes over.", "{} 接手。");

impl KeyMoment {
    /// Returns a title of one or two words.
    pub fn title(&self, run: &Timeline, lang: Lang) -> String {
        let title = match self.kind {
            KeyKind::Damage => self.breach(run),
            KeyKind::Fault | KeyKind::Repair => self.fault(run, lang).map(|(title, _)| title),
            KeyKind::Holder if self.has_rival(run) => Some(Text::new("two holders", "两个持有者")),
            KeyKind::Leader if self.has_rival(run) => Some(Text::new("two leaders", "两个领导者")),
            KeyKind::Leader => Some(Text::new("leader", "领导者")),
            _ => self.event.as_ref().map(|event| event.label()),
        };
        let mut title = title.unwrap_or(Text::new("holder", "持有者")).say(lang).to_owned();
        title.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
        run.renamed(title)
    }

    /// Describes the moment briefly enough to be read while the run plays.
    pub fn sentence(&self, run: &Timeline, lang: Lang) -> String {
        let names = narrate::spoken_names(lang, run.world());
        let event = self.event.as_ref().map(|event| narrate::event_sentence(lang, &names, event));
        let deed = self.fault(run, lang).map(|(_, sentence)| sentence).or(event);
        let sequel = match self.kind {
            KeyKind::Damage => {
                self.breach(run).map(|breach| fill(RESULT.say(lang), &[breach.say(lang)]))
            }
            _ if deed.is_none() => run
                .index()
                .node(self.step)
                .map(|node| fill(TAKES_OVER.say(lang), &[&names[node.index()]])),
            KeyKind::Holder if self.has_rival(run) => Some(TWO_HOLD.say(lang).to_owned()),
            KeyKind::Leader if self.has_rival(run) => Some(TWO_LEAD.say(lang).to_owned()),
            _ => None,
        };
        let sentences = deed.into_iter().chain(sequel).map(narrate::capitalised);
        run.renamed(sentences.collect::<Vec<_>>().join(Text::new(" ", "").say(lang)))
    }

    fn breach(&self, run: &Timeline) -> Option<Text> {
        let (law, _) = run.index().breaks().iter().find(|(_, step)| *step as usize == self.step)?;
        Some(run.as_it_stands(*law).breach)
    }

    fn has_rival(&self, run: &Timeline) -> bool {
        run.world().dialect().unguarded.is_none()
            && claimants(run.index().claims(self.step), self.kind).count() == 2
    }

    /// Returns the title and the sentence for the fault or repair at this step, if any.
    pub(crate) fn fault(&self, run: &Timeline, lang: Lang) -> Option<(Text, String)> {
        let (fault, names) =
            (ShownFault::at(run, self.step)?, narrate::spoken_names(lang, run.world()));
        if !fault.is_repair()
            && let Some(partition) = fault.partition(run)
        {
            let groups = narrate::groups(lang, &names, &partition);
            return Some((stage::PARTITION, fill(stage::SPLIT.say(lang), &[groups])));
        }
        let describe = |[title, zh_title, en, zh]: [&'static str; 4], nodes: &[NodeId]| {
            let nodes: Vec<_> = nodes.iter().map(|node| &names[node.index()]).collect();
            Some((Text::new(title, zh_title), fill(Text::new(en, zh).say(lang), &nodes)))
        };
        match fault.action {
            Action::Crash { node, .. } => {
                describe(["crash", "崩溃", "{} crashes.", "{} 崩溃了。"], &[node])
            }
            Action::Restart(node) => {
                describe(["restart", "重启", "{} restarts.", "{} 重启了。"], &[node])
            }
            Action::Pause(node) => {
                describe(["paused", "暂停", "{} is paused.", "{} 暂停了。"], &[node])
            }
            Action::Resume(node) => {
                describe(["awake", "恢复", "{} wakes up.", "{} 恢复运行。"], &[node])
            }
            Action::Jump(node, _) => {
                describe(["clock", "时钟", "The clock of {} jumps.", "{} 的时钟跳变。"], &[node])
            }
            Action::Skew(node, _) => describe(
                ["clock", "时钟", "The clock of {} changes speed.", "{} 的时钟变速。"],
                &[node],
            ),
            Action::Cut(..) if fault.links.len() > 2 => {
                describe(["cut", "断开", "Several wires are cut.", "多条链路断开。"], &[])
            }
            Action::Cut(from, to) => {
                describe(["cut", "断开", "{} cannot reach {}.", "{} 连不上 {}。"], &[from, to])
            }
            Action::Heal(..) => {
                describe(["reconnected", "接通", "The link is back up.", "链路恢复了。"], &[])
            }
            Action::Delay(..) if fault.is_repair() => {
                describe(["fast", "恢复速度", "The wire is fast again.", "链路恢复了速度。"], &[])
            }
            Action::Delay(at, _) if at.is_every() => describe(
                ["slow", "变慢", "The wire from {} to {} is slow.", "{} 到 {} 的链路变慢。"],
                &[at.from, at.to],
            ),
            Action::Delay(at, _) => describe(
                [
                    "delayed",
                    "延迟",
                    "A message from {} to {} is delayed.",
                    "{} 发给 {} 的消息被延迟。",
                ],
                &[at.from, at.to],
            ),
            Action::Drop(at) => describe(
                ["lost", "丢失", "A message from {} to {} is lost.", "{} 发给 {} 的消息丢了。"],
                &[at.from, at.to],
            ),
            Action::Duplicate(at) => describe(
                [
                    "duplicate",
                    "重复",
                    "A message from {} to {} comes twice.",
                    "{} 发给 {} 的消息重复了。",
                ],
                &[at.from, at.to],
            ),
            _ => None,
        }
    }
}
