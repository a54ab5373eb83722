//! The menu of faults, which the stage and the timeline share.

pub mod content;
pub(crate) mod lengths;
pub mod message;
pub(crate) mod popover;
pub(crate) mod view;

use faultline_arenas::simulation::{FlightView, Health};
use faultline_engine::run::partition::{Cut, Partition};
use faultline_engine::run::slow::Slow;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, gesture, narrate, stage as words};
use faultline_engine::{Instruction, Timeline};
use faultline_kernel::{Action, InFlight, Jump, NodeId, Rate, Span};
use faultline_pictures::scene::duration;
use faultline_pictures::stage::Icon;

use super::PlayerMessage;
use super::free_play::cluster;
use super::run::Run;
use super::see_as::SeeAsMessage;

const SEE_AS: Text = Text::new("See as {}", "以 {} 的视角看");
const TIME_OUT: Text = Text::new("Time out now", "立即超时");
const RESTART: Text = Text::new("Restart {}", "重启 {}");
pub(crate) const FIRE_NOW: Text = Text::new("Fire now", "立即触发");
pub(crate) const DELIVER_NOW: Text = Text::new("Deliver now", "立即送达");
const JUMP_BY: Text = Text::new("Clock {}", "时钟 {}");
const SKEW_BY: Text = Text::new("Clock ×{}", "时钟 ×{}");
const CRASH_SENDING: Text = Text::new("Crash after 1 message", "发出 1 条消息后崩溃");
/// The number of steps to look ahead for a node's next message.
const FORESEEN: usize = 40;
const JUMP: Span = Span::s(10);

#[derive(Clone, PartialEq)]
pub struct MenuChoice {
    pub(crate) icon: Icon,
    pub text: String,
    pub message: PlayerMessage,
    /// The step after which the choice applies, or `None` for the playhead.
    step: Option<usize>,
    /// Whether the fault uses the duration that is chosen in the menu.
    pub is_timed: bool,
}

impl MenuChoice {
    pub(crate) fn new(icon: Icon, text: impl Into<String>, actions: &[Action]) -> MenuChoice {
        let message =
            PlayerMessage::Give(actions.iter().copied().map(Instruction::Do).collect(), None);
        MenuChoice::of_message(icon, text.into(), message)
    }

    pub(crate) fn of_message(icon: Icon, text: String, message: PlayerMessage) -> MenuChoice {
        MenuChoice { icon, text, message, step: None, is_timed: false }
    }

    fn after(self, step: usize) -> MenuChoice {
        MenuChoice { step: Some(step), ..self }
    }

    /// Lists the messages that make this choice while the playhead is at `here`.
    fn messages(&self, here: usize) -> Vec<PlayerMessage> {
        match self.step {
            Some(step) if step != here => vec![PlayerMessage::Seek(step), self.message.clone()],
            _ => vec![self.message.clone()],
        }
    }
}

/// Finds a message that is under way at the playhead, by its number in the index.
pub(crate) fn flight_of(run: &Timeline, number: u32) -> Option<FlightView> {
    let under_way = run.under_way(run.position());
    run.world().flights().into_iter().find(|flight| under_way.number(flight.at) == Some(number))
}

/// The faults that a run offers at its playhead.
pub struct FaultMenu<'a> {
    pub run: &'a Run,
    pub lang: Lang,
}

impl FaultMenu<'_> {
    fn choice(&self, icon: Icon, text: Text, value: &str, actions: &[Action]) -> MenuChoice {
        MenuChoice::new(icon, fill(text.say(self.lang), &[value]), actions)
    }

    fn name(&self, node: NodeId) -> String {
        narrate::spoken_names(self.lang, self.run.look().world()).swap_remove(node.index())
    }

    /// Returns the action that a lesson waits for.
    fn wanted(&self) -> Option<Action> {
        self.run.lesson_state()?.solution()
    }

    /// Returns the default duration of a fault.
    pub(crate) fn a_while(&self, longest_timer: Span) -> Span {
        match self.wanted() {
            Some(Action::Delay(_, by)) => by,
            _ => lengths::outlasting(longest_timer),
        }
    }

    /// Returns the message that cuts these links, unless all are cut.
    pub(crate) fn cut(&self, links: impl Iterator<Item = Cut>) -> Option<PlayerMessage> {
        let cut = self.run.look().world().cuts();
        let whole = links.filter(|link| !cut.contains(link));
        let cuts: Vec<_> = whole.map(|(from, to)| Instruction::Do(Action::Cut(from, to))).collect();
        (!cuts.is_empty()).then_some(PlayerMessage::Give(cuts, None))
    }

    fn reconnect(&self, partition: &Partition) -> MenuChoice {
        let heals: Vec<_> = partition.cuts().map(|(from, to)| Action::Heal(from, to)).collect();
        self.choice(Icon::TICK, words::RECONNECT, "", &heals)
    }

    /// Offers a machine's own view, unless a lesson hides the other machines already.
    fn see_as(&self, node: NodeId) -> Option<MenuChoice> {
        let is_veiled =
            self.run.lesson_state().is_some_and(|lesson_state| lesson_state.viewpoint().is_some());
        let text = fill(SEE_AS.say(self.lang), &[self.name(node)]);
        let message = PlayerMessage::SeeAs(SeeAsMessage::Open(node));
        (!is_veiled).then(|| MenuChoice::of_message(Icon::EYE, text, message))
    }

    pub fn for_node(&self, node: NodeId, lasts: Span) -> Vec<MenuChoice> {
        let run = self.run.look();
        let (world, one) =
            (run.world(), |icon, text, action| self.choice(icon, text, "", &[action]));
        let crash = one(Icon::POWER, words::CRASH, Action::Crash { node, keep: 0 });
        let mut choices = match world.health(node) {
            Some(Health::Up) => {
                let message =
                    PlayerMessage::Give(vec![Instruction::Do(Action::Pause(node))], Some(lasts));
                let timed = MenuChoice {
                    message,
                    is_timed: true,
                    ..self.choice(Icon::CLOCK, words::PAUSE_FOR, &duration(self.lang, lasts), &[])
                };
                let endless = self.awaits_pause().then(|| self.endless_pause(node));
                [crash].into_iter().chain(endless).chain([timed]).collect()
            }
            Some(Health::Paused) => {
                vec![crash, one(Icon::RESUME, words::RESUME, Action::Resume(node))]
            }
            _ => vec![one(Icon::RESTART, words::RESTART, Action::Restart(node))],
        };
        if world.health(node) != Some(Health::Down) {
            choices.extend(self.restarts());
        }
        choices.extend(self.for_lesson(node));
        let partition = Partition::around(node, &world.machines());
        choices.push(match self.cut(partition.cuts()) {
            Some(message) => {
                MenuChoice { message, ..self.choice(Icon::SCISSORS, words::CUT_OFF, "", &[]) }
            }
            None => self.reconnect(&partition),
        });
        choices
    }

    /// Lists a running node's pause without an end, and a replica's election time-out.
    fn for_running_node(&self, node: NodeId) -> Vec<MenuChoice> {
        let timers = cluster::time_out(self.run.look().world(), node);
        let time_out = (!timers.is_empty()).then(|| MenuChoice {
            message: PlayerMessage::Give(timers, None),
            ..self.choice(Icon::CLOCK, TIME_OUT, "", &[])
        });
        let pause = (!self.awaits_pause()).then(|| self.endless_pause(node));
        pause.into_iter().chain(time_out).collect()
    }

    fn endless_pause(&self, node: NodeId) -> MenuChoice {
        self.choice(Icon::PAUSE, words::PAUSE_FOR_GOOD, "", &[Action::Pause(node)])
    }

    /// Tells whether a lesson waits for a pause, which may need another length than the usual one.
    fn awaits_pause(&self) -> bool {
        matches!(self.wanted(), Some(Action::Pause(_)))
    }

    /// Returns a choice for the fault that a lesson waits for, if a card has no button for that fault.
    ///
    /// A clock fault is offered on every card, since the learner chooses the node. A cut is offered
    /// because envelopes can cover a whole wire on a phone.
    fn for_lesson(&self, node: NodeId) -> Option<MenuChoice> {
        let action = match self.wanted()? {
            Action::Jump(_, jump) => Action::Jump(node, jump),
            Action::Skew(_, rate) => Action::Skew(node, rate),
            cut @ Action::Cut(from, to) if from == node => {
                return Some(self.choice(Icon::SCISSORS, words::CUT_TO, &self.name(to), &[cut]));
            }
            _ => return None,
        };
        Some(self.choice(Icon::CLOCK, gesture::of_clock(action), "", &[action]))
    }

    /// Lists the faults of a node's timers and clock, and of its single links.
    pub fn for_parts_of_node(&self, node: NodeId) -> Vec<MenuChoice> {
        let run = self.run.look();
        let mut choices = self.for_timers(node, None);
        for (sign, jump) in [('+', Jump::Forward(JUMP)), ('−', Jump::Back(JUMP))] {
            let text =
                fill(JUMP_BY.say(self.lang), &[format!("{sign}{}", duration(self.lang, JUMP))]);
            choices.push(MenuChoice::new(Icon::CLOCK, text, &[Action::Jump(node, jump)]));
        }
        for (factor, permille) in [("2", 2_000), ("½", 500), ("1", 1_000)] {
            let skew = |rate| {
                MenuChoice::new(
                    Icon::CLOCK,
                    fill(SKEW_BY.say(self.lang), &[factor]),
                    &[Action::Skew(node, rate)],
                )
            };
            choices.extend(Rate::permille(permille).map(skew));
        }
        for other in run.world().world().node_ids().filter(|other| *other != node) {
            let (icon, [_, text], action) = self.cut_or_mend((node, other));
            choices.push(self.choice(icon, text, &self.name(other), &[action]));
        }
        choices
    }

    /// Lists a named choice for each crash point within `step`. The crash must be armed before that step.
    fn within_step(&self, run: &Timeline, step: usize) -> Vec<MenuChoice> {
        let choice = |sends| {
            let crash = Action::CrashSending { node: run.index().node(step)?, sends };
            Some(MenuChoice::new(
                Icon::POWER,
                narrate::crash_within(self.lang, run, step, sends)?,
                &[crash],
            ))
        };
        run.crash_points(step).into_iter().filter_map(choice).collect()
    }

    /// Lists the crashes within the next step in which `node` sends. If none is found, offers a
    /// crash after the node's next message.
    fn within_next_step(&self, node: NodeId) -> Vec<MenuChoice> {
        let mut ahead = self.run.look().clone();
        if ahead.world().health(node) != Some(Health::Up) {
            return Vec::new();
        }
        let mut steps = (0..FORESEEN)
            .map_while(|_| ahead.step().ok().and_then(|()| ahead.record(ahead.position())));
        let sends = steps.any(|record| record.node == Some(node) && !record.sent.is_empty());
        let named = if sends { self.within_step(&ahead, ahead.position()) } else { Vec::new() };
        if !named.is_empty() {
            return named;
        }
        vec![MenuChoice::new(
            Icon::POWER,
            CRASH_SENDING.say(self.lang),
            &[Action::CrashSending { node, sends: 1 }],
        )]
    }

    /// Offers to restart the nodes that are down, once the run is stuck without them.
    pub fn restarts(&self) -> Vec<MenuChoice> {
        let run = self.run.look();
        let down = run
            .world()
            .world()
            .node_ids()
            .filter(|node| run.world().health(*node) == Some(Health::Down));
        let is_blocked = || {
            run.is_undisturbed_from_here() && run.broken().iter().any(|(law, _)| law.is_of_the_end)
                || run.is_stuck()
        };
        let down: Vec<_> = down
            .map(|node| {
                self.choice(Icon::RESTART, RESTART, &self.name(node), &[Action::Restart(node)])
            })
            .collect();
        if !down.is_empty() && is_blocked() { down } else { Vec::new() }
    }

    /// Lists choices that fire the timers of a running node. `only` restricts the list to the timer with that name.
    fn for_timers(&self, node: NodeId, only: Option<&str>) -> Vec<MenuChoice> {
        let run = self.run.look();
        let mut timers = run.world().timers(node);
        timers.retain(|timer| {
            run.world().world().may(&timer.fire).is_ok()
                && only.is_none_or(|name| name == timer.name)
        });
        let choices = timers.into_iter().map(|timer| {
            let text = labelled(
                self.lang,
                FIRE_NOW.say(self.lang),
                &run.renamed(narrate::phrase(self.lang, &timer.title)),
            );
            let fire = Instruction::Fire { node, timer: timer.name };
            MenuChoice::of_message(Icon::CLOCK, text, PlayerMessage::Give(vec![fire], None))
        });
        choices.collect()
    }

    pub fn for_message(&self, at: InFlight, by: Span) -> [MenuChoice; 3] {
        [
            MenuChoice {
                is_timed: true,
                ..self.choice(
                    Icon::CLOCK,
                    words::DELAY,
                    &duration(self.lang, by),
                    &[Action::Delay(at, by)],
                )
            },
            self.choice(Icon::CROSS, words::LOSE, "", &[Action::Drop(at)]),
            self.choice(Icon::COPY, words::DUPLICATE, "", &[Action::Duplicate(at)]),
        ]
    }

    fn cut_or_mend(&self, (from, to): Cut) -> (Icon, [Text; 2], Action) {
        match self.run.look().world().cuts().contains(&(from, to)) {
            true => (Icon::TICK, [words::MEND, words::MEND_TO], Action::Heal(from, to)),
            false => (Icon::SCISSORS, [words::CUT, words::CUT_TO], Action::Cut(from, to)),
        }
    }

    pub fn for_wire(&self, directions: [Cut; 2], by: Span) -> Vec<MenuChoice> {
        let slow = |(from, to): Cut| {
            let action = |by| Slow { from, to, by }.action();
            match self.run.look().slow_wires().iter().any(|slow| (slow.from, slow.to) == (from, to))
            {
                true => (Icon::TICK, [words::FAST, words::FAST_TO], action(Span::ZERO)),
                false => (Icon::CLOCK, [words::SLOW, words::SLOW_TO], action(by)),
            }
        };
        let choice = |icon, text, to: &str, actions: &[Action]| MenuChoice {
            is_timed: [words::SLOW, words::SLOW_TO].contains(&text),
            ..self.choice(icon, text, to, actions)
        };
        let mut choices = Vec::new();
        for ways @ [(icon, texts, there), (_, others, back)] in
            [directions.map(|link| self.cut_or_mend(link)), directions.map(slow)]
        {
            choices.extend((texts == others).then(|| choice(icon, texts[0], "", &[there, back])));
            for ((icon, [_, one_way], action), (_, to)) in ways.into_iter().zip(directions) {
                choices.push(choice(icon, one_way, &self.name(to), &[action]));
            }
        }
        choices
    }
}
