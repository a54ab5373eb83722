//! A protocol's settings: switches, whose values may include well-known mistakes, and numeric quantities.

mod logs;
mod read;

use std::fmt;
use std::sync::Arc;

use faultline_kernel::Span;
use faultline_kernel::text::{Short, Text};

use crate::descriptor;
use crate::program::{Language, Program, transfer};
pub use logs::{GivenLog, GivenLogs, LogsError, TypedLog};

/// A choice between named values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Switch {
    /// The switch's name in scripts.
    pub name: &'static str,
    /// The switch's label on the page.
    pub title: Text,
    /// An explanation of the switch, in a sentence or two.
    pub gloss: Text,
    /// The possible values. The first is the default.
    pub values: &'static [Choice],
}

/// A value of a [`Switch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The value's name in scripts.
    pub name: &'static str,
    /// The value's label on the page.
    pub title: Text,
    /// The effect of this value, in a sentence or two.
    pub gloss: Text,
    /// Whether this value is a well-known design mistake.
    pub is_mistake: bool,
}

/// Defines a value of a switch that is not a mistake.
pub const fn choice(name: &'static str, title: Text, gloss: Text) -> Choice {
    Choice { name, title, gloss, is_mistake: false }
}

/// Defines a value of a switch that is a well-known design mistake.
pub const fn mistake(name: &'static str, title: Text, gloss: Text) -> Choice {
    Choice { name, title, gloss, is_mistake: true }
}

/// A time or a count within bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quantity {
    /// The quantity's name in scripts.
    pub name: &'static str,
    /// The quantity's label on the page.
    pub title: Text,
    /// An explanation of the quantity, in a sentence or two.
    pub gloss: Text,
    /// The kind, default and bounds of its values.
    pub range: Range,
}

/// The kind, default and bounds of a [`Quantity`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Range {
    /// A duration. If zero is allowed, it means "off".
    Time {
        default: Span,
        /// The minimum, inclusive.
        least: Span,
        /// The maximum, inclusive.
        most: Span,
    },
    /// A whole number.
    Count {
        default: u64,
        /// The minimum, inclusive.
        least: u64,
        /// The maximum, inclusive.
        most: u64,
    },
}

/// Everything that can be set in one protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Knobs {
    /// The settings that choose between named values.
    pub switches: &'static [Switch],
    /// The numeric settings, including those of the workload.
    pub quantities: &'static [Quantity],
}

/// The minimum duration of `time.sleep()`. A protocol that has this setting runs a user's program.
pub const SHORTEST_SLEEP: Quantity = Quantity {
    name: "shortest-sleep",
    title: Text::new("Shortest sleep", "最短休眠"),
    gloss: Text::new(
        "time.sleep() lasts at least this long, as it may on a busy machine. A loop that asks every 10 ms would \
         otherwise give a search thousands of runs that differ in nothing else.",
        "time.sleep() 至少持续这么久，繁忙的机器上本来也会这样。否则每 10 毫秒轮询一次的循环，会让搜索多出成千上万种几乎相同的运行。",
    ),
    range: Range::Time { default: Span::s(1), least: Span::ms(1), most: Span::s(60) },
};

impl Knobs {
    /// Tells whether the protocol runs a user's program.
    pub fn run_programs(&self) -> bool {
        self.language().is_some()
    }

    /// Tells whether the user's program defines `transfer(id)`.
    pub fn run_transfers(&self) -> bool {
        self.switches.contains(&transfer::CALLS)
    }

    /// Returns the language of the user's program, as declared by the built-in protocol that has these switches.
    pub fn language(&self) -> Option<Language> {
        match descriptor::languages().find(|(_, entry)| entry.knobs.switches == self.switches) {
            Some((language, _)) => Some(language),
            // Another crate's protocol has no descriptor.
            None => self.quantities.contains(&SHORTEST_SLEEP).then_some(Language::Python),
        }
    }
}

/// A switch or a quantity with its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The setting's name in scripts.
    pub name: &'static str,
    /// The setting's label on the page.
    pub title: Text,
    /// The value that it is set to.
    pub value: Value,
}

/// The value of a [`Setting`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value {
    /// One of a switch's values.
    Choice(&'static Choice),
    /// The value of a quantity with a [`Range::Time`].
    Time(Span),
    /// The value of a quantity with a [`Range::Count`].
    Count(u64),
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Choice(choice) => f.write_str(choice.name),
            Value::Time(span) => span.fmt(f),
            Value::Count(count) => count.fmt(f),
        }
    }
}

/// Formats the setting in script syntax, such as `fencing off`.
impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.name, self.value)
    }
}

/// The reason why a setting was rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettingError {
    /// The protocol has no setting with this name.
    Unknown {
        /// The unknown name.
        name: String,
        /// The names of the protocol's settings.
        known: Vec<&'static str>,
    },
    /// The switch has no such value.
    NoSuchValue {
        /// The switch's name.
        name: &'static str,
        /// The rejected value.
        value: String,
        /// The valid values.
        values: Vec<&'static str>,
    },
    /// A quantity's value cannot be parsed, or is out of bounds.
    OutOfRange {
        /// The quantity's name.
        name: &'static str,
        /// The rejected value.
        value: String,
        /// The minimum, inclusive.
        least: String,
        /// The maximum, inclusive.
        most: String,
    },
}

impl SettingError {
    /// Proposes a time in the setting's range for a number without a unit: `60s` for `60`.
    pub fn with_unit(&self) -> Option<String> {
        let SettingError::OutOfRange { value, least, most, .. } = self else { return None };
        if !value.ends_with(|sign: char| sign.is_ascii_digit()) {
            return None;
        }
        let range = least.parse::<Span>().ok()?..=most.parse().ok()?;
        let mut times = ["s", "ms"].into_iter().map(|unit| format!("{value}{unit}"));
        times.find(|time| time.parse().is_ok_and(|span: Span| range.contains(&span)))
    }
}

impl fmt::Display for SettingError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SettingError::Unknown { name, known } => {
                write!(f, "there is no setting '{}'; there are: {}", Short(name), known.join(", "))
            }
            SettingError::NoSuchValue { name, value, values } => {
                write!(f, "'{name}' cannot be '{}'; it can be: {}", Short(value), values.join(", "))
            }
            SettingError::OutOfRange { name, value, least, most } => {
                write!(f, "'{name}' cannot be '{}'; it goes from {least} to {most}", Short(value))?;
                self.with_unit()
                    .map_or(Ok(()), |time| write!(f, ", and needs a unit: write {}", Short(&time)))
            }
        }
    }
}

impl std::error::Error for SettingError {}

/// A protocol's settings. Every switch and quantity has a valid value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    knobs: Knobs,
    /// The settings, sorted by name.
    all: Vec<Setting>,
    program: Option<Arc<Program>>,
    logs: GivenLogs,
}

impl Settings {
    /// Creates settings in which every switch and quantity has its default value.
    pub fn defaults(knobs: Knobs) -> Settings {
        let switches = knobs.switches.iter().map(|switch| switch.at(&switch.values[0]));
        let quantities = knobs.quantities.iter().map(|quantity| {
            let Quantity { name, title, range, .. } = *quantity;
            Setting { name, title, value: Value::default_of(range) }
        });
        let mut all: Vec<Setting> = Vec::new();
        for setting in switches.chain(quantities) {
            all.insert(all.partition_point(|known| known.name < setting.name), setting);
        }
        Settings { knobs, all, program: None, logs: GivenLogs::default() }
    }

    /// Returns the user's program, if there is one.
    pub fn program(&self) -> Option<&Arc<Program>> {
        self.program.as_ref()
    }

    /// Returns the program if it is in this language.
    pub fn program_in(&self, language: Language) -> Option<&Arc<Program>> {
        let program = self.program()?;
        if self.knobs.language() == Some(language) { Some(program) } else { None }
    }

    /// Attaches a user's program. A protocol that runs no programs ignores it.
    pub fn bring(&mut self, program: Arc<Program>) {
        self.program = self.knobs.run_programs().then_some(program);
    }

    /// Returns the switches and quantities that can be set.
    pub fn knobs(&self) -> Knobs {
        self.knobs
    }

    /// Sets a switch or quantity by name.
    ///
    /// # Errors
    /// Fails if the name is unknown or the value is invalid. The error lists what is allowed.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), SettingError> {
        let Knobs { switches, quantities } = self.knobs;
        let value = if let Some(switch) = switches.iter().find(|switch| switch.name == name) {
            switch.read(value)?
        } else if let Some(quantity) = quantities.iter().find(|quantity| quantity.name == name) {
            quantity.read(value)?
        } else {
            let known = self.iter().map(|setting| setting.name).collect();
            return Err(SettingError::Unknown { name: name.into(), known });
        };
        for setting in self.all.iter_mut().filter(|setting| setting.name == name) {
            setting.value = value;
        }
        if !self.logs.is_empty() {
            self.drop_spare_logs();
        }
        Ok(())
    }

    /// Lists all settings, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = Setting> + '_ {
        self.all.iter().copied()
    }

    /// Lists the settings that differ from their defaults.
    pub fn changed(&self) -> Vec<Setting> {
        let defaults = Settings::defaults(self.knobs).all;
        self.iter().zip(defaults).filter(|(it, default)| it != default).map(|(it, _)| it).collect()
    }

    /// Copies the changed settings to a protocol with other `knobs`, and drops those that it does not accept. Keeps the
    /// user's program if that protocol can run it, and given logs if it is the same protocol.
    pub fn under(&self, knobs: Knobs) -> Settings {
        let mut settings = Settings::defaults(knobs);
        for Setting { name, value, .. } in self.changed() {
            let _ = settings.set(name, &value.to_string());
        }
        if self.program.is_some()
            && knobs.language() == self.knobs.language()
            && knobs.run_transfers() == self.knobs.run_transfers()
        {
            settings.program.clone_from(&self.program);
        }
        if !self.logs.is_empty() && knobs == self.knobs {
            settings.logs.clone_from(&self.logs);
        }
        settings
    }

    /// Looks up a setting by a name that may be unknown, such as one that a user typed.
    pub fn get(&self, name: &str) -> Option<Value> {
        self.iter().find(|setting| setting.name == name).map(|setting| setting.value)
    }

    /// Tells whether the protocol lists this setting among its [`Knobs`].
    pub fn offers(&self, name: &str) -> bool {
        self.get(name).is_some()
    }
}

impl Value {
    fn default_of(range: Range) -> Value {
        match range {
            Range::Time { default, .. } => Value::Time(default),
            Range::Count { default, .. } => Value::Count(default),
        }
    }
}

impl Switch {
    /// Pairs the switch with `choice`, without a check that it is one of the switch's values.
    pub const fn at(&self, choice: &'static Choice) -> Setting {
        Setting { name: self.name, title: self.title, value: Value::Choice(choice) }
    }

    /// Returns the first value that is a design mistake, if there is one.
    pub fn mistake(&self) -> Option<&'static Choice> {
        self.values.iter().find(|choice| choice.is_mistake)
    }

    fn read(&self, value: &str) -> Result<Value, SettingError> {
        let choice = self.values.iter().find(|choice| choice.name == value);
        choice.map(Value::Choice).ok_or_else(|| SettingError::NoSuchValue {
            name: self.name,
            value: value.into(),
            values: self.values.iter().map(|choice| choice.name).collect(),
        })
    }
}

impl Quantity {
    /// Parses a value of this quantity.
    ///
    /// # Errors
    /// Fails if the value cannot be parsed, or is out of bounds.
    pub fn read(&self, value: &str) -> Result<Value, SettingError> {
        let out_of_range = |least: String, most: String| SettingError::OutOfRange {
            name: self.name,
            value: value.into(),
            least,
            most,
        };
        match self.range {
            Range::Time { least: Span::ZERO, .. } if ["off", "never", "0"].contains(&value) => {
                Ok(Value::Time(Span::ZERO))
            }
            Range::Time { least, most, .. } => match value.parse::<Span>() {
                Ok(span) if (least..=most).contains(&span) => Ok(Value::Time(span)),
                _ => Err(out_of_range(least.to_string(), most.to_string())),
            },
            Range::Count { least, most, .. } => match value.parse::<u64>() {
                Ok(count) if (least..=most).contains(&count) => Ok(Value::Count(count)),
                _ => Err(out_of_range(least.to_string(), most.to_string())),
            },
        }
    }
}
