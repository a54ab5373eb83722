//! The icons of the stage, as strokes in a 24×24 square.

use faultline_arenas::card::Machine;

/// The SVG path of an icon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Icon(pub &'static str);

impl Icon {
    pub(crate) const DISK: Icon =
        Icon("M5 6c0-4 14-4 14 0s-14 4-14 0v12c0 4 14 4 14 0V6M5 12c0 4 14 4 14 0");
    pub(crate) const LOCK: Icon = Icon("M6 11h12v9H6zM8.5 11V8a3.5 3.5 0 0 1 7 0v3");
    pub(crate) const UNLOCKED: Icon = Icon("M6 11h12v9H6zM8.5 11V6.5a3.5 3.5 0 0 1 7-.5");
    pub(crate) const QUESTION: Icon = Icon("M8 9c0-6 9-6 8 0c-.5 2.5-4 2.5-4 6M12 19v.1");
    pub(crate) const CROWN: Icon = Icon("M4 18L3 7l5 4l4-6l4 6l5-4l-1 11z");
    pub(crate) const OPENED: Icon = Icon("M3 10l9-7l9 7v11H3zM3 10l9 6l9-6");
    pub(crate) const MAIL: Icon = Icon("M3 6h18v13H3zM3 7l9 7l9-7");
    pub const EYE: Icon = Icon("M2 12c5-9 15-9 20 0c-5 9-15 9-20 0M12 9.5a2.5 2.5 0 1 0 .1 0");
    pub const PAUSE: Icon = Icon("M9 6v12M15 6v12");
    pub const RESUME: Icon = Icon("M8 5l11 7l-11 7z");
    pub const POWER: Icon = Icon("M12 3v8M7 6.5a8 8 0 1 0 10 0");
    pub const RESTART: Icon = Icon("M5 12a7 7 0 1 0 2.5-5.4M6 3v5h5");
    pub const CLOCK: Icon = Icon("M4 12a8 8 0 1 0 16 0a8 8 0 1 0-16 0M12 8v4l3 2");
    pub const CROSS: Icon = Icon("M6 6l12 12M18 6L6 18");
    pub const SCISSORS: Icon = Icon(
        "M3 7a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0M3 17a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0M8 8.5L21 18M8 15.5L21 6",
    );
    pub const COPY: Icon = Icon("M9 9h11v11H9zM5 15V5h10");
    pub const TICK: Icon = Icon("M5 13l5 5l9-11");
    pub(crate) const WARNING: Icon = Icon("M12 4l10 16H2zM12 10v4M12 17v.1");
    pub(super) const PERSON: Icon = Icon("M8 7a4 4 0 1 0 8 0a4 4 0 1 0-8 0M4 21c0-10 16-10 16 0z");
    pub(super) const FILE: Icon = Icon("M5 2h9l5 5v15H5zM14 2v5h5M8 12h8M8 16h8");
    pub(super) const ZNODE: Icon =
        Icon("M3 3h8v5H3zM7 8v9h5M12 17a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0-9 0");
    pub(super) const KEY: Icon = Icon("M3 16a5 5 0 1 0 10 0a5 5 0 1 0-10 0M12 12l9-9M17 7l3 3");
    pub(crate) const DOTS: Icon = Icon("M6 12h.1M12 12h.1M18 12h.1");

    #[deny(clippy::wildcard_enum_match_arm, reason = "a new machine needs its icon")]
    pub(super) fn of(machine: Machine) -> Icon {
        Icon(match machine {
            Machine::Phone => {
                "M8 3h8a1 1 0 0 1 1 1v16a1 1 0 0 1-1 1H8a1 1 0 0 1-1-1V4a1 1 0 0 1 1-1M11 18h2"
            }
            Machine::Shop => {
                "M4 10l2-6h12l2 6c0 3-5.3 3-5.3 0c0 3-5.4 3-5.4 0c0 3-5.3 3-5.3 0M6 13v7h12v-7"
            }
            Machine::Worker => {
                "M7 7h10v10H7zM10 3v4M14 3v4M10 17v4M14 17v4M3 10h4M3 14h4M17 10h4M17 14h4"
            }
            Machine::Coordinator => {
                "M9 4h6v5H9zM3 16h6v4H3zM15 16h6v4h-6zM12 9v3.5M6 16v-3.5h12V16"
            }
            Machine::Replica => "M6 4h12v16H6zM9 8h6M9 12h6M9 16h3",
            Machine::Server => "M4 5h16v6H4zM4 14h16v6H4zM7 8h1M7 17h1",
            Machine::Cache => "M13 3L5 14h6l-1 7l9-11h-7z",
            Machine::Watcher => {
                "M2 12c5-8 15-8 20 0c-5 8-15 8-20 0M10 12a2 2 0 1 0 4 0a2 2 0 1 0-4 0"
            }
            Machine::Database => Icon::DISK.0,
            Machine::Bank => "M3 9l9-5l9 5zM6 12v5M12 12v5M18 12v5M3 20h18",
            _ => "",
        })
    }
}
