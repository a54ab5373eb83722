//! The values that the user has entered into the fields of sheets.

/// Field names and values.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Filled(Vec<(String, String)>);

impl Filled {
    pub fn value(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    pub fn values(&self) -> &[(String, String)] {
        &self.0
    }

    pub fn take(&mut self, values: &[(String, String)]) {
        for one in values {
            self.0.retain(|(known, _)| *known != one.0);
            self.0.push(one.clone());
        }
    }
}
