//! What can be set in a protocol: switches, each with the famous mistake among its values, and numbers.

mod read;

use std::fmt;
use std::sync::Arc;

use super::descriptor;
use super::program::{Language, Program};
use crate::kernel::Span;
use crate::text::{Short, Text};

/// A choice between named values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Switch {
    /// As scripts write it.
    pub name: &'static str,
    pub title: Text,
    /// What it is about, in a sentence or two.
    pub gloss: Text,
    /// The default is the first.
    pub values: &'static [Choice],
}

/// A value of a [`Switch`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choice {
    /// As scripts write it.
    pub name: &'static str,
    pub title: Text,
    /// What comes of it, in a sentence or two.
    pub gloss: Text,
    /// Whether it is the famous mistake.
    pub is_mistake: bool,
}

/// Defines a value of a switch that is not a mistake.
pub const fn choice(name: &'static str, title: Text, gloss: Text) -> Choice {
    Choice { name, title, gloss, is_mistake: false }
}

/// The famous mistake among a switch's values.
pub const fn mistake(name: &'static str, title: Text, gloss: Text) -> Choice {
    Choice { name, title, gloss, is_mistake: true }
}

/// A time or a count within bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quantity {
    /// As scripts write it.
    pub name: &'static str,
    pub title: Text,
    /// What it is about, in a sentence or two.
    pub gloss: Text,
    pub range: Range,
}

/// The kind, default and bounds of a [`Quantity`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Range {
    /// A span of time. If it can be zero, that turns it off.
    Time {
        /// When nothing is said.
        default: Span,
        /// The smallest.
        least: Span,
        /// The largest.
        most: Span,
    },
    /// A number of things.
    Count {
        /// When nothing is said.
        default: u64,
        /// The smallest.
        least: u64,
        /// The largest.
        most: u64,
    },
}

/// Everything that can be set in one protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Knobs {
    /// Its switches.
    pub switches: &'static [Switch],
    /// Its quantities; the workload's.
    pub quantities: &'static [Quantity],
}

/// Protocols that have it run a program that somebody brings.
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
    /// Whether the protocol runs a program that somebody brings.
    pub fn run_programs(&self) -> bool {
        self.language().is_some()
    }

    /// Returns the language of that program, as the built-in protocol with these switches declares it.
    #[doc(hidden)]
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
    pub name: &'static str,
    pub title: Text,
    pub value: Value,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Value {
    Choice(&'static Choice),
    Time(Span),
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

/// Prints as scripts write it.
impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.name, self.value)
    }
}

/// Why a setting was not taken.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettingError {
    /// The protocol has no such setting; these it has.
    Unknown {
        /// What was asked for.
        name: String,
        /// What there is.
        known: Vec<&'static str>,
    },
    /// The switch has no such value; these it has.
    NoSuchValue {
        /// Which switch.
        name: &'static str,
        /// What was asked for.
        value: String,
        /// What there is.
        values: Vec<&'static str>,
    },
    /// The quantity is not of its kind, or out of bounds.
    OutOfRange {
        /// Which quantity.
        name: &'static str,
        /// What was asked for.
        value: String,
        /// The smallest.
        least: String,
        /// The largest.
        most: String,
    },
}

impl SettingError {
    /// Proposes a time in the setting's range for a number without a unit: `60s` for `60`.
    #[doc(hidden)]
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

/// The settings of a protocol: every knob has a value, and each value fits its knob.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    knobs: Knobs,
    /// By name.
    all: Vec<Setting>,
    program: Option<Arc<Program>>,
}

impl Settings {
    /// Sets every knob to its default.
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
        Settings { knobs, all, program: None }
    }

    /// The program that somebody brought for the workers.
    pub fn program(&self) -> Option<&Arc<Program>> {
        self.program.as_ref()
    }

    /// Returns the program if it is in this language.
    #[doc(hidden)]
    pub fn program_in(&self, language: Language) -> Option<&Arc<Program>> {
        self.program().filter(|_| self.knobs.language() == Some(language))
    }

    pub fn bring(&mut self, program: Arc<Program>) {
        self.program = self.knobs.run_programs().then_some(program);
    }

    /// Returns the switches and quantities that can be set.
    pub fn knobs(&self) -> Knobs {
        self.knobs
    }

    /// Sets a knob by name.
    ///
    /// # Errors
    /// Names the knob and what it can be.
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
        Ok(())
    }

    /// Lists all settings, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = Setting> + '_ {
        self.all.iter().copied()
    }

    /// The settings that are not at their default.
    pub fn changed(&self) -> Vec<Setting> {
        let defaults = Settings::defaults(self.knobs).all;
        self.iter().zip(defaults).filter(|(it, default)| it != default).map(|(it, _)| it).collect()
    }

    /// The same, where another protocol has the same settings; what it does not have stays behind.
    pub fn under(&self, knobs: Knobs) -> Settings {
        let mut settings = Settings::defaults(knobs);
        for Setting { name, value, .. } in self.changed() {
            let _ = settings.set(name, &value.to_string());
        }
        settings.program =
            self.program.clone().filter(|_| knobs.language() == self.knobs.language());
        settings
    }

    /// Looks up a setting by a name that may be unknown, such as one that a user typed.
    pub fn get(&self, name: &str) -> Option<Value> {
        self.iter().find(|setting| setting.name == name).map(|setting| setting.value)
    }

    /// Tells whether the protocol lists this setting among its [`Knobs`].
    #[doc(hidden)]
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
    pub const fn at(&self, choice: &'static Choice) -> Setting {
        Setting { name: self.name, title: self.title, value: Value::Choice(choice) }
    }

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
    /// Reads a value.
    ///
    /// # Errors
    /// The value is not of its kind, or out of bounds.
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
