//! The customers' buttons. If the workload has no unused request of a kind, a press enlarges the workload.

use faultline_arenas::Role;
use faultline_arenas::playground::{Further, Request};
use faultline_arenas::settings::{Range, Settings};
use faultline_arenas::simulation::{CommandView, Health};
use faultline_arenas::wording::Phrase;
use faultline_engine::catalog::Setup;
use faultline_engine::words::{Text, narrate};
use faultline_engine::{Instruction, Timeline};
use faultline_kernel::{Action, NodeId, Protocol};

use super::cluster;

const USED: Text = Text::new("{} sent, limit {} per run", "已发起 {} 次，上限 {} 次");
const SENT: Text = Text::new("{} sent", "已发起 {} 次");
const USED_UP: Text = Text::new("Limit: {} per run", "已达上限：{} 次");
const NOT_RUNNING: Text = Text::new("{} is not running", "{} 未在运行");
const REPEATS: Text = Text::new("Repeats the request", "重发同一请求，相当于再点一次");

#[derive(Clone, Debug)]
pub struct RequestButton {
    pub label: Phrase,
    /// The commands of the largest workload, in order, as scripts write them.
    commands: Vec<String>,
    further: Further,
}

/// The effect of pressing a customer's button.
#[derive(Debug, PartialEq)]
pub enum RequestAction {
    Give(Instruction),
    /// Switch to this setup, which has a different workload, and then give the instruction.
    Grow(Setup, Instruction),
}

impl RequestButton {
    /// Lists the buttons of a setup. They stay the same while its workload grows.
    pub fn all(setup: &Setup) -> Vec<RequestButton> {
        let (world, mut buttons) = (setup.open(), Vec::new());
        for request @ &Request { label, further, .. } in requests(setup) {
            if matches!(further, Further::Retry) && !world.world().protocol().may_repeat(0) {
                continue;
            }
            let own = commands(&largest(setup, further), request);
            let commands = own.map(|command| command.text).collect();
            let button = RequestButton { label: label.into(), commands, further };
            buttons.extend(Some(button).filter(|button| !button.commands.is_empty()));
        }
        for CommandView { nth, text, .. } in world.commands() {
            if buttons.iter().all(|button| !button.commands.contains(&text)) {
                let (label, further) = (world.command_label(nth), Further::None);
                buttons.push(RequestButton { label, commands: vec![text], further });
            }
        }
        buttons
    }

    /// Returns the note below the button: the number of requests sent, and the limit if a few
    /// presses can reach it.
    pub fn limit(&self, run: &Timeline) -> Phrase {
        match self.further {
            Further::Retry => REPEATS.into(),
            Further::Added { .. } => {
                SENT.with([(self.used(run).len() + run.world().world().further_given()).into()])
            }
            _ => USED.with([self.used(run).len().into(), self.commands.len().into()]),
        }
    }

    pub fn adds(&self) -> bool {
        matches!(self.further, Further::Added { .. })
    }

    /// Returns whether `obstacle` is the per-run limit, which lasts until the run is restarted.
    pub fn is_limit(obstacle: &Phrase) -> bool {
        matches!(obstacle, Phrase::Words(text, _) if *text == USED_UP)
    }

    /// Decides what a press does now.
    ///
    /// # Errors
    /// Says why it does nothing.
    pub fn press(&self, run: &Timeline) -> Result<RequestAction, Phrase> {
        self.press_at(run, None)
    }

    /// Decides what a press does now. A deposit goes to `replica`, or to the leader if `replica` is `None`.
    pub(super) fn press_at(
        &self,
        run: &Timeline,
        replica: Option<NodeId>,
    ) -> Result<RequestAction, Phrase> {
        let (used, mut obstacle) = (self.used(run), None);
        if let Further::Added { trim } = self.further {
            return RequestButton::add(run, replica, &used, trim);
        }
        for nth in (0..self.commands.len()).filter(|nth| !used.contains(nth)) {
            let mut setup = run.setup().clone();
            self.further.provide(&mut setup.settings, nth);
            let world = setup.open();
            let mut known = world.commands().into_iter();
            let Some(command) = known.find(|known| known.text == self.commands[nth]) else { break };
            let instruction = Instruction::Do(Action::Command(command.nth));
            match check_running(run, &world.names()[command.node.index()]) {
                Ok(()) if setup == *run.setup() => return Ok(RequestAction::Give(instruction)),
                Ok(()) => return Ok(RequestAction::Grow(setup, instruction)),
                Err(why) => obstacle = obstacle.or(Some(why)),
            }
        }
        match self.further {
            Further::Retry => self.repeat(run),
            _ => Err(obstacle.unwrap_or_else(|| USED_UP.with([self.commands.len().into()]))),
        }
    }

    /// Chooses a command beyond the workload. Before the first such command, trims the workload to
    /// the `used` requests.
    fn add(
        run: &Timeline,
        replica: Option<NodeId>,
        used: &[usize],
        trim: fn(&mut Settings, usize),
    ) -> Result<RequestAction, Phrase> {
        let (world, replicas) = (run.world(), run.world().nodes_as(Role::Replica));
        let running = replicas.iter().copied().find(|it| world.health(*it) == Some(Health::Up));
        let replica = replica.or_else(|| cluster::leader(run)).or(running);
        let nth = replicas.iter().position(|it| Some(*it) == replica).unwrap_or(0);
        let (given, most) =
            (world.world().further_given(), world.world().protocol().most_further_commands());
        let command =
            if given < most { world.further_commands().into_iter().nth(nth) } else { None };
        let command = command.ok_or_else(|| USED_UP.with([(used.len() + most).into()]))?;
        check_running(run, &world.names()[command.node.index()])?;
        let (mut setup, instruction) =
            (run.setup().clone(), Instruction::Do(Action::Command(command.nth)));
        if given == 0 {
            trim(&mut setup.settings, used.last().map_or(0, |last| last + 1));
        }
        Ok(if setup == *run.setup() {
            RequestAction::Give(instruction)
        } else {
            RequestAction::Grow(setup, instruction)
        })
    }

    /// Lists the commands that were given, and those that the run's script will give.
    fn used(&self, run: &Timeline) -> Vec<usize> {
        let mut known = run.world().commands();
        known.retain(|command| {
            let instruction = Instruction::Do(Action::Command(command.nth));
            command.given || run.rules().iter().any(|rule| rule.instruction == instruction)
        });
        let is_used = |nth: &usize| known.iter().any(|known| known.text == self.commands[*nth]);
        (0..self.commands.len()).filter(is_used).collect()
    }

    /// Gives the request again, before or after its answer.
    fn repeat(&self, run: &Timeline) -> Result<RequestAction, Phrase> {
        let world = run.world();
        let most = || USED_UP.with([(1 + world.world().protocol().most_further_commands()).into()]);
        let command = world.commands().into_iter().find(|known| known.text == self.commands[0]);
        let CommandView { nth, node, .. } = command.ok_or_else(most)?;
        check_running(run, &world.names()[node.index()])?;
        world.world().may(&Action::Command(nth)).map_err(|_| most())?;
        Ok(RequestAction::Give(Instruction::Do(Action::Command(nth))))
    }
}

fn requests(setup: &Setup) -> &'static [Request] {
    super::playground(setup.entry).map_or(&[], |playground| playground.requests)
}

fn commands(setup: &Setup, request: &'static Request) -> impl Iterator<Item = CommandView> + use<> {
    setup.open().commands().into_iter().filter(|command| command.text.starts_with(request.command))
}

/// Returns the setup with the most requests of a kind.
fn largest(setup: &Setup, further: Further) -> Setup {
    let mut offered = setup.entry.knobs.quantities.iter();
    let most = match further {
        Further::None | Further::Retry | Further::Added { .. } => 1,
        Further::Counted(count) => {
            match offered.find(|own| own.name == count.name).map(|own| own.range) {
                Some(Range::Count { most, .. }) => most as usize,
                _ => 1,
            }
        }
    };
    let mut setup = setup.clone();
    further.provide(&mut setup.settings, most - 1);
    setup
}

/// Returns an error if the named node is paused or down. A node that the request itself adds counts as running.
fn check_running(run: &Timeline, name: &str) -> Result<(), Phrase> {
    let world = run.world();
    match world.world().node_ids().zip(world.names()).find(|(_, known)| known == name) {
        Some((node, _)) if world.health(node) != Some(Health::Up) => {
            Err(NOT_RUNNING.with([narrate::node_name(world, node)]))
        }
        _ => Ok(()),
    }
}
