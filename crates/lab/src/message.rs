//! The messages between the page and its worker. Each is a JSON object with a [`Topic`], except for a
//! Mermaid diagram, advice, a lesson and an explanation, which are answered without one.

use serde::{Deserialize, Serialize};

use crate::alike::{AlikeAsk, AlikeReport};
use crate::ask::{Ask, Report};
use crate::designs::DesignsAsk;
use crate::fix::{FixAsk, FixReport};
use crate::json;
use crate::repair::{RepairAsk, RepairReport};
use crate::rivals::{RivalReport, RivalsAsk};
use crate::run_text::RunTextAsk;
use crate::rush::{RushAsk, RushReport};
use crate::tracks::{TrackReport, TracksAsk};
use crate::weak_spots::{SpotsAsk, SpotsReport};

/// The kind of work that a message is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Topic {
    /// A job with a sheet. Its messages have no `topic` field.
    #[default]
    Sheet,
    Fix,
    /// The fixes of a mistake, which Why? lists.
    Fixes,
    /// The verdict on a fix that a first draft has taken, or the attack on a draft whose mistakes are all fixed.
    Draft,
    Repair,
    Tracks,
    Rush,
    Spots,
    Rivals,
    Alike,
    /// A request for a table's page. It replaces the sheet's job, and is answered with sheets.
    Designs,
    /// A request for a Mermaid diagram. It is answered at once, and disturbs no job.
    Mermaid,
    /// A request for the diagnosis and the cure of a user's program. It is answered at once, and disturbs no job.
    Advice,
    /// A request for the script of a lesson about a run. It is answered at once, and disturbs no job.
    Lesson,
    /// A request for the explanation of a long run. It is answered at once, and disturbs no job.
    Why,
}

impl Topic {
    /// Reads only a message's topic. A tagged serde enum would add a second deserializer for each type to the page.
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
    Repair(RepairAsk),
    Tracks(TracksAsk),
    Rush(RushAsk),
    Spots(SpotsAsk),
    Rivals(RivalsAsk),
    Alike(AlikeAsk),
    Designs(DesignsAsk),
    RunText(RunTextAsk),
}

impl ToWorker {
    pub(crate) fn read(text: &str) -> Option<ToWorker> {
        match Topic::of(text)? {
            Topic::Sheet => Ask::read(text).map(ToWorker::Sheet),
            Topic::Fix | Topic::Fixes | Topic::Draft => json::read(text).map(ToWorker::Fix),
            Topic::Repair => json::read(text).map(ToWorker::Repair),
            Topic::Tracks => json::read(text).map(ToWorker::Tracks),
            Topic::Rush => json::read(text).map(ToWorker::Rush),
            Topic::Spots => json::read(text).map(ToWorker::Spots),
            Topic::Rivals => json::read(text).map(ToWorker::Rivals),
            Topic::Alike => json::read(text).map(ToWorker::Alike),
            Topic::Designs => json::read(text).map(ToWorker::Designs),
            Topic::Mermaid | Topic::Advice | Topic::Lesson | Topic::Why => {
                json::read(text).map(ToWorker::RunText)
            }
        }
    }
}

/// The answer to a request that the worker cannot read, because the page is of another version.
pub const OUTDATED: &str = r#"{"topic":"outdated"}"#;

pub enum FromWorker {
    Sheet(Report),
    Fix(FixReport),
    Fixes(FixReport),
    Draft(FixReport),
    Repair(RepairReport),
    Track(TrackReport),
    Rush(RushReport),
    Spots(SpotsReport),
    Rival(RivalReport),
    Alike(AlikeReport),
}

impl FromWorker {
    /// Parses a report. Returns `None` if it is unreadable, which means that page and worker are of different versions.
    pub fn read(text: &str) -> Option<FromWorker> {
        match Topic::of(text)? {
            Topic::Sheet => json::read(text).map(FromWorker::Sheet),
            Topic::Fix => json::read(text).map(FromWorker::Fix),
            Topic::Fixes => json::read(text).map(FromWorker::Fixes),
            Topic::Draft => json::read(text).map(FromWorker::Draft),
            Topic::Repair => json::read(text).map(FromWorker::Repair),
            Topic::Tracks => json::read(text).map(FromWorker::Track),
            Topic::Rush => json::read(text).map(FromWorker::Rush),
            Topic::Spots => json::read(text).map(FromWorker::Spots),
            Topic::Rivals => json::read(text).map(FromWorker::Rival),
            Topic::Alike => json::read(text).map(FromWorker::Alike),
            Topic::Designs | Topic::Mermaid | Topic::Advice | Topic::Lesson | Topic::Why => None,
        }
    }
}
