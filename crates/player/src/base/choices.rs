//! The user's choices: the theme, the open dialog and the display mode.

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub enum Theme {
    /// Follows the system.
    #[default]
    #[serde(rename = "auto")]
    Auto,
    #[serde(rename = "light")]
    Light,
    #[serde(rename = "dark")]
    Dark,
}

impl Theme {
    pub const ALL: [Theme; 3] = [Theme::Auto, Theme::Light, Theme::Dark];

    /// Returns the theme's name in HTML attributes.
    pub const fn name(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
        }
    }

    pub fn named(name: &str) -> Option<Theme> {
        Theme::ALL.into_iter().find(|theme| theme.name() == name)
    }

    pub fn next(self) -> Theme {
        match self {
            Theme::Auto => Theme::Light,
            Theme::Light => Theme::Dark,
            Theme::Dark => Theme::Auto,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialog {
    Keys,
    /// What the simulation leaves out.
    Limits,
    /// A link to the run.
    Share,
    /// The invitation with which students join the class by phone.
    Class,
    /// Protocol and settings.
    Settings,
    /// The table of the logs that a cluster starts from.
    Logs,
    Glossary,
    /// The list of slides to jump to.
    Slides,
}

/// The page's layout: whole, for a projector, or embedded.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum DisplayMode {
    #[default]
    Whole,
    /// For a projector: the diagram, a sentence and the ledger, large.
    Presented,
    /// Within another page: no menus.
    Embedded,
}

impl DisplayMode {
    /// Returns the mode's name in the page's address and in style sheets.
    pub const fn name(self) -> &'static str {
        match self {
            DisplayMode::Whole => "",
            DisplayMode::Presented => "present",
            DisplayMode::Embedded => "embed",
        }
    }

    pub fn named(name: &str) -> DisplayMode {
        let mut others = [DisplayMode::Presented, DisplayMode::Embedded].into_iter();
        others.find(|mode| mode.name() == name).unwrap_or_default()
    }

    /// Reads the mode from a query string. Ignores the parameters and `=` that wikis and mail programs add.
    pub fn of_query(query: &str) -> DisplayMode {
        let names = || query.split(['?', '&']).filter_map(|pair| pair.split('=').next());
        let mut others = [DisplayMode::Embedded, DisplayMode::Presented].into_iter();
        others.find(|mode| names().any(|name| name == mode.name())).unwrap_or_default()
    }
}
