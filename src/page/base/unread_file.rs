//! A file that gave no text, and why.

use faultline_engine::words::Lang;
use faultline_engine::words::text::labelled;
use serde::{Deserialize, Serialize};

use crate::encoding::ReadError;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct UnreadFile {
    pub(crate) name: String,
    pub(crate) why: ReadError,
}

impl UnreadFile {
    pub(crate) fn say(&self, lang: Lang) -> String {
        labelled(lang, &self.name, &self.why.say(lang))
    }
}
