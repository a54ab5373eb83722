//! Places the texts of the figure. Unlike on a whole timeline, every arrow has a label, and numbers are on the lanes.

use faultline_engine::MessageLine;
use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_kernel::NodeId;

use super::Causes;
use crate::key_moments::{KeyKind, KeyMoment};
use crate::scene::labels::{Face, Placer, Rect, width};
use crate::scene::lettering::{label_bars, label_faults, request_name};
use crate::scene::space::Space;
use crate::scene::{Flag, Items, KeyBadge, Mark, MarkKind, Plan, Rank, axis, badges};

const NOT_SENT: Text = Text::new("not sent to {}", "未发给 {}");

impl Causes<'_> {
    /// Labels the items outside the `reserved` areas, and returns the sentences' numbers and the names of the damage.
    pub(super) fn label(
        &self,
        plan: &Plan<'_>,
        items: &mut Items,
        reserved: &[Rect],
    ) -> (Vec<KeyBadge>, Vec<Flag>) {
        items.timers.clear();
        self.mark_damage(plan, &mut items.marks);
        let (mut space, mut covers) = Space::among(plan, items);
        reserved.iter().for_each(|area| space.texts.take(*area));
        items
            .arrows
            .iter()
            .for_each(|arrow| space.shapes.take(Rect::around(arrow.route.end, 8.0, 8.0)));
        // On a phone, prefer the amount without its owner's name.
        for mark in items.marks.iter_mut().filter(|mark| mark.is_money && plan.frame.is_narrow()) {
            mark.texts.reverse();
        }
        label_faults(&mut space, items, &mut covers);
        let mut numbers: Vec<KeyBadge> = Vec::new();
        for (number, sentence) in (1..).zip(self.sentences) {
            let target = badges::target(plan, items, sentence.step);
            let replaces_sign =
                items.marks.iter().any(|mark| mark.at == target && mark.has_sign && mark.is_wrong);
            let before = numbers.last().map_or(f64::MIN, |earlier| earlier.at.0);
            let next = self.sentences.get(number);
            let after = next.map_or(f64::MAX, |next| plan.track.x(next.step));
            let at = if replaces_sign { target } else { space.disc(target, (before, after)) };
            let disc = Rect::around(at, 19.0, 19.0);
            // A number cannot be left out, so a step's label that is in its way looks for another place at the end.
            for mark in &mut items.marks {
                mark.label.take_if(|label| label.room.overlaps(&disc.grown(-2.0)));
            }
            covers.push(disc);
            numbers.push(KeyBadge {
                number,
                step: sentence.step,
                kind: sentence.kind,
                at,
                target,
                title: String::new(),
                label: None,
                sentence: sentence.text.clone(),
            });
        }
        if plan.viewer.is_some() {
            // Decisions and bookings are what the runs differ in, so they come before the messages.
            for mark in items.marks.iter_mut().filter(|mark| mark.is_money && mark.label.is_none())
            {
                mark.label = space.remark(mark.at, &self.deed(plan, mark));
            }
        }
        let is_crowded = plan.frame.is_narrow() && items.arrows.len() > 7;
        // A viewer's broadcast has one label.
        let mut said: Vec<(usize, String)> = Vec::new();
        let mut is_new = |from: NodeId, words: (usize, String)| {
            let is_repeated = plan.is_viewer(from) && said.contains(&words);
            said.push(words);
            !is_repeated
        };
        for arrow in &mut items.arrows {
            let names_it = |mark: &Mark| {
                let text = mark.label.as_ref().map(|label| &label.text);
                mark.message == Some(arrow.number) && text == mark.texts.first()
            };
            if !items.marks.iter().any(names_it)
                && is_new(arrow.from, (arrow.sent, arrow.short.clone()))
            {
                let text = self.counted(arrow.number as usize, &arrow.short);
                // In a crowded figure, a request shows only its name.
                let name = request_name(arrow);
                let text = if is_crowded { name.unwrap_or(&text) } else { &text };
                arrow.label = space.near(&arrow.route, &shorter(text, name));
            }
        }
        for flight in &mut items.flights {
            // Right below the viewer's lane, the label would cover the bar of the cut.
            let is_stopped = flight.is_at_cut && plan.is_viewer(flight.at.from);
            if !is_stopped && is_new(flight.at.from, (flight.sent, flight.short.clone())) {
                let text = self.counted(flight.number as usize, &flight.short);
                flight.label = space.near(&flight.route, &shorter(&text, None));
            }
        }
        label_bars(&mut space, &mut items.bars, &mut covers);
        for mark in items.marks.iter_mut().rev().filter(|mark| mark.label.is_none()) {
            mark.label = space.remark(mark.at, &self.deed(plan, mark));
        }
        (numbers, flags(plan))
    }

    /// Returns the candidate labels for a step, or none if an arrow or a block already describes the step.
    fn deed(&self, plan: &Plan<'_>, mark: &Mark) -> Vec<String> {
        let Some(record) = plan.record(mark.step) else { return Vec::new() };
        let mut texts = mark.texts.clone();
        if let Some(unsent) = record.unsent.first() {
            let not_sent = fill(NOT_SENT.say(plan.lang), &[plan.name(unsent.to)]);
            let done = record.events.last().map(|event| plan.say(event.label()));
            let both = done.as_ref().map(|done| format!("{done} · {not_sent}"));
            let shorter = done.filter(|_| plan.viewer.is_some()).unwrap_or(not_sent);
            return both.into_iter().chain([shorter]).collect();
        }
        let kind = KeyMoment::at(self.run, mark.step).map(|moment| moment.kind);
        if let Some(timer) = &record.fired {
            let title = plan.phrase(&timer.title());
            let is_time_out = self
                .sentences
                .iter()
                .any(|sentence| (sentence.step, sentence.kind) == (mark.step, KeyKind::Expiry));
            if kind == Some(KeyKind::Decision) {
                texts.splice(..0, mark.texts.iter().map(|text| format!("{title} · {text}")));
            } else if kind.is_none() && (is_time_out || is_retry(plan, mark.step)) {
                return vec![title];
            }
        }
        // A machine's point of view has no sentences, so its figure names the timers and the news.
        let is_news = plan.viewer.is_some() && plan.index.is_news(mark.step);
        let adds_to_arrow = !record.events.is_empty()
            && (kind.is_some() || is_news || self.is_numbered(mark.step))
            || plan.viewer.is_some() && record.fired.is_some();
        if mark.kind.is_fault() || self.has_arrow(mark.step) && !adds_to_arrow {
            Vec::new()
        } else {
            texts
        }
    }

    /// Adds a mark for the damage at the end of each affected lane, unless the step that breaks the
    /// law already shows it.
    fn mark_damage(&self, plan: &Plan<'_>, marks: &mut Vec<Mark>) {
        for damage in &self.damage {
            let at = (plan.track.end(), plan.frame.line(damage.node));
            if marks
                .iter()
                .any(|mark| mark.at == at && mark.is_wrong && (mark.is_money || !mark.has_sign))
            {
                continue;
            }
            let name = plan.phrase(&damage.text);
            marks.push(Mark {
                step: self.last,
                kind: MarkKind::Handled,
                by_hand: false,
                is_telling: true,
                is_wrong: true,
                at,
                label: None,
                texts: vec![name.clone()],
                name,
                colour: plan.colour(damage.node),
                has_sign: false,
                is_money: false,
                message: None,
                rank: Rank::Key,
            });
        }
    }
}

/// Returns whether a step resends its node's previous message.
fn is_retry(plan: &Plan<'_>, step: usize) -> bool {
    let lines = plan.index.messages();
    let wire = |line: &MessageLine| {
        Some(plan.record(line.sent as usize)?.sent.get(usize::from(line.nth_send?))?.text.clone())
    };
    plan.index.sent_between(step, step).next().is_some_and(|number| {
        lines[..number]
            .iter()
            .rfind(|line| line.from == lines[number].from)
            .is_some_and(|earlier| wire(earlier) == wire(&lines[number]))
    })
}

/// Names the broken laws above their steps, the latest first.
fn flags(plan: &Plan<'_>) -> Vec<Flag> {
    let (mut flags, mut placer) = (axis::flags(plan, &[]), Placer::default());
    for flag in flags.iter_mut().rev() {
        let text = &plan.say(flag.laws[0].breach);
        let w = width(text, Face::Strong) + 12.0;
        let x = (flag.x - w / 2.0).max(plan.left()).min(plan.right() - w);
        let room = Rect { x, y: 3.0, w, h: 19.0 };
        flag.label = placer.is_free(&room).then(|| placer.write(text, room));
    }
    flags
}

/// Lists a label, and then ever fewer of its first words, with an ellipsis for the rest. A request's `name` stands by
/// itself, as on a whole timeline.
fn shorter(text: &str, name: Option<&str>) -> Vec<String> {
    let starts = text.rmatch_indices(' ').map(|(at, _)| &text[..at]);
    let cut = starts.filter(|start| start.ends_with(char::is_alphanumeric));
    let marked =
        |start: &str| if Some(start) == name { start.into() } else { format!("{start}…") };
    [text.to_owned()].into_iter().chain(cut.map(marked)).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_shortened_label_shows_that_words_are_missing() {
        assert_eq!(super::shorter("SET x = 5", Some("SET")), ["SET x = 5", "SET x…", "SET"]);
        assert_eq!(super::shorter("balance 100", None), ["balance 100", "balance…"]);
    }
}
