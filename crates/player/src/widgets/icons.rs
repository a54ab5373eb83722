//! Decorative icons in the colour of the surrounding text. An icon never carries a meaning without a text.

use yew::prelude::*;

use crate::base::section::Section;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Icon {
    Start,
    Back,
    Play,
    Pause,
    Step,
    End,
    Good,
    Bad,
    Open,
    Close,
    Lesson,
    Script,
    Share,
    Theme,
    Help,
    Bolt,
}

impl Icon {
    const fn path(self) -> &'static str {
        match self {
            Icon::Start => "M4 3v10M13 3 6 8l7 5z",
            Icon::Back => "M11 3 4 8l7 5z",
            Icon::Play => "M4 2.5 13 8l-9 5.5z",
            Icon::Pause => "M5 3v10M11 3v10",
            Icon::Step => "M5 3l7 5-7 5z",
            Icon::End => "M12 3v10M3 3l7 5-7 5z",
            Icon::Good => "M3 8.5 6.5 12 13 4.5",
            Icon::Bad => "M8 2 15 14H1zM8 6.5v3.5M8 12v.2",
            Icon::Open => "M8 2.5a5.5 5.5 0 1 0 .01 0M8 5v3.3l2 1.4",
            Icon::Close => "M4 4l8 8M12 4l-8 8",
            Icon::Lesson => {
                "M8 4.2C6.5 3 4.5 2.7 2 3v9c2.500-.3 4.500 0 6 1.200 1.500-1.200 3.500-1.500 6-1.200V3c-2.500-.3-4.500 0-6 1.200zM8 4.200v9"
            }
            Icon::Bolt => "M9 1.5 3 9h4.5L7 14.5 13 7H8.5z",
            Icon::Script => "M3 3.5h10M3 6.5h7M3 9.5h9M3 12.5h5",
            Icon::Share => {
                "M6.5 9.5l3-3M7 4.5 9 2.5a3.2 3.2 0 0 1 4.5 4.5l-2 2M9 11.5l-2 2a3.2 3.2 0 0 1-4.5-4.5l2-2"
            }
            Icon::Theme => "M8 2.5a5.5 5.5 0 1 0 .01 0M8 2.5v11M10 4v8M12 5.5v5",
            Icon::Help => {
                "M8 2a6 6 0 1 0 .01 0M6.2 6.3a1.8 1.8 0 1 1 2.6 1.9c-.6.3-.8.7-.8 1.3M8 11.6v.2"
            }
        }
    }

    const fn is_solid(self) -> bool {
        matches!(self, Icon::Start | Icon::Back | Icon::Play | Icon::Step | Icon::End)
    }
}

pub fn icon(icon: Icon) -> Html {
    drawn(if icon.is_solid() { "icon solid" } else { "icon" }, icon.path())
}

pub fn section(section: Section) -> Html {
    match section {
        Section::Learn => icon(Icon::Lesson),
        Section::Playground => icon(Icon::Bolt),
        Section::Code(_) => code(),
        Section::Teach => drawn("icon", "M1 2.5h14M2.5 2.5v8h11v-8M5 14l3-3.5 3 3.5"),
    }
}

pub fn code() -> Html {
    drawn("icon", "M4.5 4.5 1 8l3.5 3.5M11.5 4.5 15 8l-3.5 3.5M9.3 3 6.7 13")
}

/// Draws two lanes, with a message and its answer between them.
pub fn timeline() -> Html {
    drawn("icon", "M1 3h14M1 13h14M3.5 3 7 13M9 13l3.500-10")
}

/// Draws a circular arrow.
pub fn endless() -> Html {
    drawn("icon", "M13.3 9.5A5.5 5.5 0 1 1 13 5.7M13.5 2v4h-4")
}

pub fn chevron(onward: bool) -> Html {
    drawn("icon", if onward { "M6 3l5 5-5 5" } else { "M10 3 5 8l5 5" })
}

/// Draws an "i" in a circle.
pub fn information() -> Html {
    drawn("icon", "M2 8a6 6 0 0 0 12 0A6 6 0 0 0 2 8M8 7.5V11M8 5v.2")
}

fn drawn(class: &'static str, path: &'static str) -> Html {
    html! {
        <svg {class} viewBox="0 0 16 16" aria-hidden="true" focusable="false">
            <path d={path} />
        </svg>
    }
}
