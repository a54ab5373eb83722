//! A file that gave no text, and why.

use faultline_engine::words::Lang;
use faultline_engine::words::text::labelled;
use serde::{Deserialize, Serialize};

use crate::encoding::ReadError;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnreadFile {
    #[serde(rename = "name")]
    pub(crate) name: String,
    #[serde(rename = "why")]
    pub(crate) why: ReadError,
}

impl UnreadFile {
    pub fn say(&self, lang: Lang) -> String {
        labelled(lang, &self.name, &self.why.say(lang))
    }
}
