//! A rush hour as text. Links and the command line have the same options.

use std::ops::RangeInclusive;

use faultline_arenas::settings::SettingError;
use faultline_kernel::Span;

use super::{Fault, FaultEffect, MOST_FAULTS, RushHour};
use crate::catalog::{self, Setup};
use crate::script::{Change, changed};

/// The reason why options are rejected. It quotes the invalid text as the user typed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OptionError {
    NotOffered(String),
    NoOption(String, Vec<&'static str>),
    OutOfRange(RushDial, String),
    Setting(SettingError),
    NoFault(String),
    /// The named node cannot have the fault. The list has the nodes of this setup that can.
    NoMachine(String, Vec<String>, Box<Setup>),
    NoEvent(String, String),
    /// A fault starts after the rush hour. The values are the fault's start and the rush hour's duration.
    TooLate(Span, Span),
    TooManyFaults,
    NoFix(String),
}

const SET: &str = "set";
const FAULT: &str = "fault";
const FIX: &str = "fix";

/// A numeric parameter of a rush hour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RushDial {
    /// The number of customers per second.
    Rate,
    /// The time during which customers arrive, in seconds.
    Seconds,
    /// Lost messages, in percent.
    Loss,
    /// The maximum delay of a late message, in seconds. One message in ten is late.
    Delay,
    /// The number of random pauses.
    Pauses,
    Seed,
}

impl RushDial {
    pub const ALL: [RushDial; 6] = [
        RushDial::Rate,
        RushDial::Seconds,
        RushDial::Loss,
        RushDial::Delay,
        RushDial::Pauses,
        RushDial::Seed,
    ];

    pub const fn name(self) -> &'static str {
        ["rate", "seconds", "loss", "delay", "pauses", "seed"][self as usize]
    }

    pub(super) const fn default(self) -> u32 {
        match self {
            RushDial::Rate => 10,
            RushDial::Seconds => 100,
            RushDial::Loss | RushDial::Delay | RushDial::Pauses => 0,
            RushDial::Seed => 1,
        }
    }

    pub const fn range(self) -> RangeInclusive<u32> {
        match self {
            RushDial::Rate => 1..=100,
            RushDial::Seconds => 10..=600,
            RushDial::Loss => 0..=30,
            RushDial::Delay => 0..=60,
            RushDial::Pauses => 0..=10,
            RushDial::Seed => 1..=u32::MAX,
        }
    }

    /// Reads a value, with or without its unit.
    fn read(self, text: &str) -> Option<u32> {
        let unit = match self {
            RushDial::Seconds | RushDial::Delay => "s",
            RushDial::Loss => "%",
            RushDial::Rate | RushDial::Pauses | RushDial::Seed => "",
        };
        let number = text.trim().strip_suffix(unit).unwrap_or(text).trim();
        number.parse().ok().filter(|value| self.range().contains(value))
    }
}

impl RushHour {
    /// Reads what [`RushHour::text`] writes.
    pub fn read(text: &str) -> Result<RushHour, OptionError> {
        let (protocol, options) = text.split_once('?').unwrap_or((text, ""));
        let entry = protocol.split_once('/').and_then(|(arena, id)| catalog::find(arena, id));
        let options = options.split('&').filter(|option| !option.is_empty());
        let options: Vec<_> =
            options.map(|option| option.split_once('=').unwrap_or((option, ""))).collect();
        let entry = entry.ok_or_else(|| OptionError::NotOffered(protocol.into()))?;
        RushHour::with_options(&Setup::of(entry), &options)
    }

    /// Writes the protocol and the options: `lock/redis?set=fencing=off&fault=at+20s+pause+worker-a+40s`.
    pub fn text(&self) -> String {
        let options = self.options().into_iter();
        let options: Vec<_> = options.map(|(name, value)| format!("{name}={value}")).collect();
        let text = format!("{}?{}", protocol(&self.setup), options.join("&"));
        text.trim_end_matches('?').replace(' ', "+")
    }

    /// Writes the command that prints the same counts.
    pub fn command(&self) -> String {
        let options = self.options().into_iter().map(|(name, value)| {
            if value.contains(' ') {
                format!(" --{name} \"{value}\"")
            } else {
                format!(" --{name} {value}")
            }
        });
        format!("faultline rush-hour {}{}", protocol(&self.setup), options.collect::<String>())
    }

    /// Lists the options that differ from their defaults.
    fn options(&self) -> Vec<(&'static str, String)> {
        let settings = self.setup.settings.changed().into_iter();
        let dials = RushDial::ALL.into_iter().filter(|dial| self.dial(*dial) != dial.default());
        settings
            .map(|setting| (SET, format!("{}={}", setting.name, setting.value)))
            .chain(dials.map(|dial| (dial.name(), self.dial(dial).to_string())))
            .chain(self.faults.iter().map(|fault| (FAULT, fault.to_string())))
            .chain(self.fix.iter().filter_map(|change| Some((FIX, fix_text(change)?))))
            .collect()
    }

    /// Plans a rush hour from names and values in any order, or says what is wrong with one.
    pub fn with_options(setup: &Setup, options: &[(&str, &str)]) -> Result<RushHour, OptionError> {
        let mut plan =
            RushHour::of(setup).ok_or_else(|| OptionError::NotOffered(protocol(setup)))?;
        // Apply the options in this order: a fault is checked against the nodes, which depend on the settings, and
        // against the duration, which depends on the dials.
        let known: Vec<_> = [SET]
            .into_iter()
            .chain(RushDial::ALL.map(RushDial::name))
            .chain([FAULT, FIX])
            .collect();
        if let Some((name, _)) = options.iter().find(|(name, _)| !known.contains(name)) {
            return Err(OptionError::NoOption((*name).into(), known));
        }
        for wanted in known {
            for (name, value) in options.iter().filter(|(name, _)| *name == wanted) {
                plan.take(name, &value.to_lowercase())?;
            }
        }
        Ok(plan)
    }

    fn take(&mut self, name: &str, value: &str) -> Result<(), OptionError> {
        let words: Vec<_> = words(value).collect();
        if let Some(dial) = RushDial::ALL.into_iter().find(|dial| dial.name() == name) {
            let refusal = || OptionError::OutOfRange(dial, value.into());
            self.turn(dial, dial.read(value).ok_or_else(refusal)?);
        } else if name == FAULT {
            let fault = read_fault(&words).ok_or_else(|| OptionError::NoFault(value.into()))?;
            self.add(fault)?;
        } else if name == FIX {
            let change = self.read_fix(&words)?;
            self.fix.push(change.ok_or_else(|| OptionError::NoFix(value.into()))?);
        } else {
            let (setting, value) = words.split_first().unwrap_or((&"", &[]));
            let set = self.setup.settings.set(setting, &value.concat());
            set.map_err(OptionError::Setting)?;
        }
        Ok(())
    }

    /// Adds a fault, or says why it cannot happen.
    pub fn add(&mut self, fault: Fault) -> Result<(), OptionError> {
        let nodes = fault.harm.nodes();
        let mut allowed =
            if nodes.len() == 1 { self.machines() } else { self.setup.open().names() };
        for node in nodes {
            let Some(place) = allowed.iter().position(|name| name == node) else {
                return Err(OptionError::NoMachine(
                    node.into(),
                    allowed,
                    self.setup.clone().into(),
                ));
            };
            allowed.remove(place);
        }
        if self.faults.len() == MOST_FAULTS {
            return Err(OptionError::TooManyFaults);
        }
        if fault.at > self.length() {
            return Err(OptionError::TooLate(fault.at, self.length()));
        }
        if let Some((event, calm)) = fault.when.as_ref().zip(RushHour::of(&self.setup))
            && calm.moment_after(event, Span::ZERO, &[]).is_none()
        {
            return Err(OptionError::NoEvent(event.0.clone(), event.1.clone()));
        }
        self.faults.push(fault);
        Ok(())
    }

    /// Parses a fix to compare with the original setup. Returns `Ok(None)` if the words do not describe one.
    fn read_fix(&self, words: &[&str]) -> Result<Option<Change>, OptionError> {
        let arena = self.setup.entry.arena.id;
        Ok(match *words {
            ["set" | "run", ref rest @ ..] => return self.read_fix(rest),
            ["restart", after] => read_length(after).map(Change::Restart),
            [name, value] => {
                let set = changed(&self.setup, &self.fix).settings.set(name, value);
                set.map_err(OptionError::Setting)?;
                Some(Change::Set { name: name.to_owned(), value: value.to_owned() })
            }
            [protocol] => {
                let id = protocol.strip_prefix(&format!("{arena}/")).unwrap_or(protocol);
                let entry = catalog::find(arena, id).filter(|entry| RushHour::is_offered(entry));
                entry.map(|entry| Change::Run(arena, entry.id))
            }
            _ => None,
        })
    }
}

fn protocol(setup: &Setup) -> String {
    format!("{}/{}", setup.entry.arena.id, setup.entry.id)
}

fn fix_text(change: &Change) -> Option<String> {
    match change {
        Change::Set { name, value } => Some(format!("{name}={value}")),
        Change::Run(_, id) => Some((*id).to_owned()),
        Change::Restart(after) => Some(format!("restart={after}")),
        Change::Rules(_) | Change::Or(_) => None,
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    let parts = text.split(|sign: char| sign.is_whitespace() || "+=,".contains(sign));
    parts.filter(|word| !matches!(*word, "" | "for" | "->" | "→"))
}

fn read_length(word: &str) -> Option<Span> {
    word.parse().ok().filter(|length: &Span| !length.is_zero())
}

fn read_fault(words: &[&str]) -> Option<Fault> {
    let ["at", at, rest @ ..] = words else { return None };
    let (when, rest) = match rest {
        ["when", node, verb, rest @ ..] => (Some(((*node).into(), (*verb).into())), rest),
        _ => (None, rest),
    };
    let (harm, rest) = match *rest {
        ["pause", node, ref rest @ ..] => (FaultEffect::Pause(node.into()), rest),
        ["crash", node, ref rest @ ..] => (FaultEffect::Crash(node.into()), rest),
        ["cut", from, to, ref rest @ ..] => (FaultEffect::Cut(from.into(), to.into()), rest),
        _ => return None,
    };
    let lasts = match rest {
        [] => None,
        [lasts] => Some(read_length(lasts)?),
        _ => return None,
    };
    Some(Fault { harm, at: at.parse().ok()?, lasts, when })
}
