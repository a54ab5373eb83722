//! The customers' buttons. A run's workload grows when it has no further request of a kind.

use crate::catalog::Setup;
use crate::engine::{Instruction, Timeline};
use crate::kernel::{Action, NodeId, Rng, Step};
use crate::protocols::gateway::asks_again;
use crate::protocols::playground::Request;
use crate::protocols::settings::Range;
use crate::protocols::simulation::{CommandView, Health};
use crate::protocols::wording::Phrase;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Button {
    pub(crate) label: Phrase,
    /// The button's commands as scripts write them, each with the setting that a run needs to have it.
    commands: Vec<(String, Option<(&'static str, u64)>)>,
    /// Whether a press after the last command repeats the request that is open.
    repeats: bool,
}

/// The meaning of a press.
#[derive(Debug, PartialEq)]
pub(crate) enum Press {
    /// An instruction, and the node that takes it.
    Give(Instruction, NodeId),
    /// The command is one of a larger workload.
    Grow(Setup, String),
}

impl Button {
    /// Lists the buttons of a setup. They stay the same while its workload grows.
    pub(crate) fn all(setup: &Setup) -> Vec<Button> {
        let requests = super::playground(setup.entry).map_or(&[][..], |it| it.requests);
        let mut buttons: Vec<Button> = Vec::new();
        for request in requests {
            for (label, command) in commands(setup, request) {
                if buttons.iter().any(|it| it.commands.iter().any(|known| known.0 == command.0)) {
                    continue;
                }
                match buttons.iter_mut().find(|it| it.label == label) {
                    Some(button) => button.commands.push(command),
                    None => {
                        let repeats = request.count.is_none();
                        buttons.push(Button { label, commands: vec![command], repeats });
                    }
                }
            }
        }
        let world = setup.open();
        let is_special =
            |it: &CommandView| requests.iter().all(|kind| !it.text.starts_with(kind.command));
        buttons.extend(world.commands().into_iter().filter(is_special).map(|it| Button {
            label: world.command_label(it.nth),
            commands: vec![(it.text, None)],
            repeats: false,
        }));
        buttons
    }

    /// Decides what a press does now. `None` if there is nothing left to ask for, or nobody to ask.
    pub(crate) fn press(&self, run: &Timeline) -> Option<Press> {
        let (world, known) = (run.world(), run.world().commands());
        let is_up = |node| world.health(node) == Some(Health::Up);
        let next = self.commands.iter().find_map(|(text, needs)| {
            match known.iter().find(|it| it.text == *text) {
                Some(it) => (!it.given && is_up(it.node))
                    .then_some(Press::Give(Instruction::Do(Action::Command(it.nth)), it.node)),
                None => Some(Press::Grow(with_count(run.setup(), (*needs)?), text.clone())),
            }
        });
        next.or_else(|| {
            let node = known.iter().find(|it| self.repeats && it.text == self.commands[0].0)?.node;
            let timer =
                world.timers(node).into_iter().find(|it| is_up(node) && asks_again(&it.name))?;
            Some(Press::Give(Instruction::Fire { node, timer: timer.name }, node))
        })
    }
}

fn with_count(setup: &Setup, (name, count): (&str, u64)) -> Setup {
    let mut setup = setup.clone();
    // It is within the setting's range.
    let _ = setup.settings.set(name, &count.to_string());
    setup
}

type Command = (String, Option<(&'static str, u64)>);

/// Lists a kind's commands with their labels, for each size of the workload.
fn commands(setup: &Setup, request: &Request) -> Vec<(Phrase, Command)> {
    let offered = request
        .count
        .and_then(|count| setup.entry.knobs.quantities.iter().find(|it| it.name == count.name));
    let sizes: Vec<_> = match offered.map(|it| (it.name, it.range)) {
        Some((name, Range::Count { least, most, .. })) => {
            (least..=most).map(|it| Some((name, it))).collect()
        }
        _ => vec![None],
    };
    let of_size = |size: Option<(&'static str, u64)>| {
        let world = size.map_or_else(|| setup.open(), |size| with_count(setup, size).open());
        let own = world.commands().into_iter().filter(|it| it.text.starts_with(request.command));
        own.map(move |command| {
            let step = Step::now(Action::Command(command.nth));
            let asked = request.label.en.contains("{}").then(|| {
                let sent = world.clone().apply(&step, &mut Rng::Least).ok()?.sent;
                world.names().get(sent.first()?.at.to.index()).map(Phrase::from)
            });
            (
                Phrase::Words(request.label, asked.flatten().into_iter().collect()),
                (command.text, size),
            )
        })
    };
    sizes.into_iter().flat_map(of_size).collect()
}
