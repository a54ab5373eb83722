//! The writer, for old callers: Faultline itself only reads this format.

#![allow(deprecated)]

#[derive(Default)]
#[deprecated(note = "sessions are JSON Lines: use `serde_json`")]
pub struct Writer(String);

impl Writer {
    pub fn put(&mut self, field: impl ToString) {
        let field = field.to_string();
        self.0 += &format!("{}:{field}\n", field.len());
    }

    /// Writes `None` as an empty field, and `Some` with a leading `=`.
    pub fn put_option(&mut self, field: Option<impl ToString>) {
        self.put(field.map_or_else(String::new, |field| format!("={}", field.to_string())));
    }

    pub fn finish(self) -> String {
        self.0
    }
}
