//! The messages between the page and its worker. Each is a JSON object that names its [`Topic`].

use serde::{Deserialize, Serialize};

use crate::ask::{Ask, Report};
use crate::fix::{FixAsk, FixReport};
use crate::json;
use crate::rush::{RushAsk, RushReport};
use crate::weak_spots::{SpotsAsk, SpotsReport};

/// The kinds of work that the worker does side by side.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Topic {
    /// A job with a sheet. Its messages are public, and leave their topic out.
    #[default]
    Sheet,
    Fix,
    Rush,
    Spots,
}

impl Topic {
    /// Reads only the topic. With serde's own tags, the page would carry a second reader for each type.
    fn of(text: &str) -> Option<Topic> {
        #[derive(Deserialize)]
        struct Heading {
            #[serde(default)]
            topic: Topic,
        }
        json::read(text).map(|Heading { topic }| topic)
    }
}

pub(crate) enum ToWorker {
    Sheet(Ask),
    Fix(FixAsk),
    Rush(RushAsk),
    Spots(SpotsAsk),
}

impl ToWorker {
    pub(crate) fn read(text: &str) -> Option<ToWorker> {
        match Topic::of(text)? {
            Topic::Sheet => Ask::read(text).map(ToWorker::Sheet),
            Topic::Fix => json::read(text).map(ToWorker::Fix),
            Topic::Rush => json::read(text).map(ToWorker::Rush),
            Topic::Spots => json::read(text).map(ToWorker::Spots),
        }
    }
}

pub enum FromWorker {
    Sheet(Report),
    Fix(FixReport),
    Rush(RushReport),
    Spots(SpotsReport),
}

impl FromWorker {
    /// Reads a report. `None`: it comes from another version.
    pub fn read(text: &str) -> Option<FromWorker> {
        match Topic::of(text)? {
            Topic::Sheet => json::read(text).map(FromWorker::Sheet),
            Topic::Fix => json::read(text).map(FromWorker::Fix),
            Topic::Rush => json::read(text).map(FromWorker::Rush),
            Topic::Spots => json::read(text).map(FromWorker::Spots),
        }
    }
}
