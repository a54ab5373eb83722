//! The methods with which a protocol reads its settings.

use faultline_kernel::Span;

use super::{Quantity, Settings, Switch, Value};

/// Getters that take the setting's constant, so the compiler finds a mistyped name.
///
/// Protocols share code, but not all settings. A setting that is not among a protocol's
/// [`Knobs`](super::Knobs) cannot be changed there, and has its default.
impl Settings {
    /// Tells whether `switch` is set to `value`.
    ///
    /// # Panics
    /// If the switch has no such value.
    #[track_caller]
    pub fn is_at(&self, switch: &Switch, value: &str) -> bool {
        if let Err(why) = switch.read(value) {
            panic!("{why}");
        }
        self.choice_of(switch) == value
    }

    /// Returns the name of the value that `switch` is set to.
    pub fn choice_of(&self, switch: &Switch) -> &'static str {
        match self.get(switch.name) {
            Some(Value::Choice(choice)) => choice.name,
            _ => switch.values[0].name,
        }
    }

    /// Returns the time that `quantity` is set to.
    ///
    /// # Panics
    /// If it is not a time.
    #[track_caller]
    pub fn time_of(&self, quantity: &Quantity) -> Span {
        match self.value_of(quantity) {
            Value::Time(span) => span,
            _ => self.misread("time", quantity.name),
        }
    }

    /// Returns the count that `quantity` is set to.
    ///
    /// # Panics
    /// If it is not a count.
    #[track_caller]
    pub fn count_of(&self, quantity: &Quantity) -> u64 {
        match self.value_of(quantity) {
            Value::Count(count) => count,
            _ => self.misread("count", quantity.name),
        }
    }

    fn value_of(&self, quantity: &Quantity) -> Value {
        self.get(quantity.name).unwrap_or(Value::default_of(quantity.range))
    }
}

/// Getters that take a name. Each panics if the protocol has no setting of that name and kind: for a name that may be
/// unknown, use [`Settings::get`].
impl Settings {
    /// Tells whether the switch `name` is set to `value`. Prefer [`Settings::is_at`].
    #[track_caller]
    pub fn is(&self, name: &str, value: &str) -> bool {
        self.is_at(self.switch(name), value)
    }

    /// Returns the value of the switch `name`. Prefer [`Settings::choice_of`].
    #[track_caller]
    pub fn choice(&self, name: &str) -> &'static str {
        self.choice_of(self.switch(name))
    }

    /// Returns the time `name`. Prefer [`Settings::time_of`].
    #[track_caller]
    pub fn time(&self, name: &str) -> Span {
        let Some(Value::Time(span)) = self.get(name) else { self.misread("time", name) };
        span
    }

    /// Returns the count `name`. Prefer [`Settings::count_of`].
    #[track_caller]
    pub fn count(&self, name: &str) -> u64 {
        let Some(Value::Count(count)) = self.get(name) else { self.misread("count", name) };
        count
    }

    #[track_caller]
    fn switch(&self, name: &str) -> &'static Switch {
        let found = self.knobs.switches.iter().find(|switch| switch.name == name);
        let Some(switch) = found else { self.misread("switch", name) };
        switch
    }

    #[track_caller]
    fn misread(&self, kind: &str, name: &str) -> ! {
        let known: Vec<String> = self.iter().map(|setting| setting.to_string()).collect();
        panic!("the protocol has no {kind} '{name}'; its settings are: {}", known.join(", "))
    }
}

#[cfg(test)]
mod tests {
    use std::panic::{AssertUnwindSafe, catch_unwind};

    use super::*;
    use crate::lock::{FENCING, KEY, LEASE};
    use crate::settings::{Knobs, SHORTEST_SLEEP};

    fn settings() -> Settings {
        let mut settings = Settings::defaults(Knobs { switches: &[FENCING], quantities: &[LEASE] });
        settings.set("fencing", "off").unwrap();
        settings.set("lease", "7s").unwrap();
        settings
    }

    #[test]
    fn constants_and_names_read_the_same() {
        let settings = settings();
        assert_eq!([settings.time_of(&LEASE), settings.time("lease")], [Span::s(7); 2]);
        assert_eq!([settings.choice_of(&FENCING), settings.choice("fencing")], ["off"; 2]);
        assert!(settings.is("fencing", "off") && !settings.is_at(&FENCING, "on"));
    }

    #[test]
    fn a_setting_that_the_protocol_does_not_offer_has_its_default() {
        assert_eq!(settings().time_of(&SHORTEST_SLEEP), Span::s(1));
        assert_eq!(settings().choice_of(&KEY), "per-attempt");
    }

    #[test]
    fn a_wrong_name_kind_or_value_is_an_error() {
        let fails = |read: fn(&Settings), with: &str| {
            let panic = catch_unwind(AssertUnwindSafe(|| read(&settings()))).unwrap_err();
            let message: &String = panic.downcast_ref().unwrap();
            assert!(message.contains(with), "{message}");
        };
        fails(
            |it| _ = it.time("laese"),
            "no time 'laese'; its settings are: fencing off, lease 7s",
        );
        fails(|it| _ = it.count("lease"), "no count 'lease'");
        fails(|it| _ = it.count_of(&LEASE), "no count 'lease'");
        fails(|it| _ = it.choice("fence"), "no switch 'fence'");
        fails(|it| _ = it.is("fence", "on"), "no switch 'fence'");
        fails(|it| _ = it.is_at(&FENCING, "yes"), "'fencing' cannot be 'yes'");
    }
}
