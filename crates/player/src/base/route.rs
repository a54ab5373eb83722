//! The page's addresses: the part after `#`, parsed and printed.
//!
//! | address | screen |
//! | --- | --- |
//! | none | the first lesson's damage |
//! | `learn`, `playground`, `code/sql`, `code/python`, `code/script`, `teach` | a section's home |
//! | `learn/double-spend`, `learn/double-spend/PART` | a lesson; under `teach`, with the speaker's notes |
//! | `learn/double-spend/fix` | its Fix it |
//! | `learn/locks/table` | a chapter's table of designs |
//! | `learn/homework/locks-break.balance-fix` | exercises as homework |
//! | `learn/repair/two-phase` | a level of Repair the code; without its id, the first unsolved one |
//! | `teach/edit/own-0123456789ab` | an own lesson in the slide editor |
//! | `playground/lock/table` | the table of an arena's protocols |
//! | `playground/agree/raft` | a run; other sections have theirs too |
//! | `playground/lock/redis/draft` | its first draft |
//! | `playground/lock/redis/rush-hour?loss=2` | its rush hour, with the options of `faultline rush-hour` |
//! | `playground/lock/redis/weak-spots/pause-40s` | its weak spots; without a fault, for the classic one |
//! | `lesson-double-spend-3`, `play-agree/raft`, `learn/double-spend/fix/attack` | the released forms, which are only read |
//!
//! A link that carries a run or a course is no route: it is opened once, and then gives way to one. While a map
//! or a comparison is shown, the address has a route and a link: see `picture_link`.

use std::fmt;

use faultline_engine::catalog::{self, ARENAS, Arena, Entry};
use faultline_engine::measure::rush::RushHour;
use faultline_engine::words::Lang;
use faultline_lessons::LessonState;
use faultline_lessons::chapters::{CHAPTERS, Chapter};
use faultline_lessons::drafts::FirstDraft;

use super::section::{Editor, Section};

#[derive(Clone)]
pub enum Route {
    Home(Section),
    Lesson {
        section: Section,
        id: String,
        /// The part's name; empty for the cover.
        part: String,
    },
    Run(Section, &'static Entry),
    /// A protocol's first draft, in the Playground.
    Draft(&'static Entry),
    /// A run's weak spots for a fault. The fault's name may be invalid or empty.
    WeakSpots(Section, &'static Entry, String),
    Table(&'static Chapter),
    /// The table of all protocols of an arena.
    Protocols(&'static Arena),
    /// A protocol and options in the format of `RushHour::read`, not yet validated.
    Rush(String),
    /// The short names of exercises, not yet validated.
    Homework(String),
    /// A level's id, not yet validated.
    Repair(String),
    /// The id of an own lesson to edit, not yet validated.
    Slides(String),
}

pub(crate) const WEAK_SPOTS: &str = "weak-spots";
const DRAFT: &str = "draft";
const RUSH_HOUR: &str = "rush-hour";

/// The escapes that chats and mail programs put into an address.
const ESCAPES: [(&str, &str); 6] =
    [("%2f", "/"), ("%3f", "?"), ("%26", "&"), ("%3d", "="), ("%2b", "+"), ("%20", "+")];

impl Route {
    /// Returns the route to a lesson's cover.
    pub fn lesson(id: &str) -> Route {
        Route::Lesson { section: Section::Learn, id: id.into(), part: String::new() }
    }

    /// Returns the route by which the Playground offers a protocol: to its draft, if it has one.
    pub fn to_playground(entry: &'static Entry) -> Route {
        if FirstDraft::exists_for(entry) {
            Route::Draft(entry)
        } else {
            Route::Run(Section::Playground, entry)
        }
    }

    pub fn rush(plan: &RushHour) -> Route {
        Route::Rush(plan.text())
    }

    /// Returns a shareable fragment for the lesson's current part, or `None` for the user's own
    /// lesson, whose text other browsers lack.
    pub fn link_to(lesson_state: &LessonState) -> Option<String> {
        let lesson = lesson_state.lesson();
        let (id, part) = (lesson.id.into(), lesson_state.part_name());
        (!lesson.is_own()).then(|| Route::Lesson { section: Section::Learn, id, part }.to_string())
    }

    /// Parses a fragment, ignoring case and accepting extra or percent-encoded slashes. Does not
    /// check that a lesson exists.
    pub fn parse(fragment: &str) -> Option<Route> {
        let unescaped = |text: String, (escape, sign): (&str, &str)| text.replace(escape, sign);
        let fragment = ESCAPES.into_iter().fold(fragment.to_ascii_lowercase(), unescaped);
        let (path, options) = split_options(&fragment);
        if let ["playground", arena, id, RUSH_HOUR] = names(path)[..] {
            return Some(Route::Rush(format!("{arena}/{id}{options}")));
        }
        let names = names(&fragment);
        let (section, rest) = match &names[..] {
            [] => return Some(Route::lesson(FIRST_LESSON)),
            ["learn", id, "table"]
                if let Some(chapter) = CHAPTERS.iter().find(|chapter| chapter.id == *id) =>
            {
                return Some(Route::Table(chapter));
            }
            ["playground", id, "table"]
                if let Some(arena) = ARENAS.iter().find(|arena| arena.id == *id) =>
            {
                return Some(Route::Protocols(arena));
            }
            ["playground", arena, id, DRAFT] if let Some(entry) = catalog::find(arena, id) => {
                return Some(Route::to_playground(entry));
            }
            ["learn", "homework", tasks] => return Some(Route::Homework((*tasks).into())),
            ["learn", "repair", id @ ..] => return Some(Route::Repair(id.concat())),
            ["learn", rest @ ..] => (Section::Learn, rest),
            ["playground", rest @ ..] => (Section::Playground, rest),
            ["code"] => (Section::Code(Editor::Sql), &[][..]),
            ["code", "sql", rest @ ..] => (Section::Code(Editor::Sql), rest),
            ["code", "python", rest @ ..] => (Section::Code(Editor::Python), rest),
            ["code", "script", rest @ ..] => (Section::Code(Editor::Script), rest),
            ["teach", "edit", id @ ..] => return Some(Route::Slides(id.concat())),
            ["teach", rest @ ..] => (Section::Teach, rest),
            _ => return Route::parse_released(&names.join("/")),
        };
        match *rest {
            [] => Some(Route::Home(section)),
            [arena, id] if let Some(entry) = catalog::find(arena, id) => {
                Some(Route::Run(section, entry))
            }
            [arena, id, WEAK_SPOTS, ref fault @ ..]
                if let Some(entry) = catalog::find(arena, id) =>
            {
                Some(Route::WeakSpots(section, entry, fault.concat()))
            }
            [id, ref part @ ..] => {
                let part = part.join("/").replace("fix/attack", faultline_lessons::FIX_IT);
                Some(Route::moved(section, id, &part).unwrap_or(Route::Lesson {
                    section,
                    id: id.into(),
                    part,
                }))
            }
        }
    }

    /// Returns the route to a part that has moved to another lesson.
    fn moved(section: Section, id: &str, part: &str) -> Option<Route> {
        let (id, part) = faultline_lessons::released::moved(id, part)?.elsewhere?;
        Some(Route::Lesson { section, id: id.into(), part: part.into() })
    }

    fn parse_released(fragment: &str) -> Option<Route> {
        if let Some(protocol) = fragment.strip_prefix("play-") {
            return Some(Route::Run(Section::Playground, find_protocol(protocol)?));
        }
        let (id, number) = fragment.strip_prefix("lesson-")?.rsplit_once('-')?;
        if let Some(route) = Route::moved(Section::Learn, id, number) {
            return Some(route);
        }
        let number = number.parse().ok()?;
        let part = faultline_lessons::find(id)
            .map(|lesson| lesson.part_name(lesson.released_part(number)));
        Some(Route::Lesson {
            section: Section::Learn,
            id: id.into(),
            part: part.unwrap_or_default(),
        })
    }

    pub fn section(&self) -> Section {
        match self {
            Route::Home(section)
            | Route::Lesson { section, .. }
            | Route::Run(section, _)
            | Route::WeakSpots(section, ..) => *section,
            Route::Table(_) | Route::Repair(_) | Route::Homework(_) => Section::Learn,
            Route::Protocols(_) | Route::Rush(_) | Route::Draft(_) => Section::Playground,
            Route::Slides(_) => Section::Teach,
        }
    }

    /// Removes a lesson's part, a map's fault, a rush hour's options or the id that each edit changes. Routes that
    /// differ only in these share one entry in the browser's history.
    pub fn without_part(mut self) -> Route {
        match &mut self {
            Route::Lesson { part, .. } | Route::WeakSpots(.., part) | Route::Slides(part) => {
                part.clear()
            }
            Route::Rush(text) => text.truncate(split_options(text).0.len()),
            Route::Home(_)
            | Route::Run(..)
            | Route::Draft(_)
            | Route::Table(_)
            | Route::Protocols(_)
            | Route::Repair(_)
            | Route::Homework(_) => {}
        }
        self
    }

    /// Returns the fragment for the address bar, which is empty for the first screen.
    pub fn in_bar(&self) -> String {
        if *self == Route::lesson(FIRST_LESSON) { String::new() } else { self.to_string() }
    }
}

fn names(path: &str) -> Vec<&str> {
    path.split('/').filter(|name| !name.is_empty()).collect()
}

/// Splits a text before its `?`.
fn split_options(text: &str) -> (&str, &str) {
    text.split_at(text.find('?').unwrap_or(text.len()))
}

impl fmt::Display for Route {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self.section() {
            Section::Learn => "learn",
            Section::Playground => "playground",
            Section::Code(Editor::Sql) => "code/sql",
            Section::Code(Editor::Python) => "code/python",
            Section::Code(Editor::Script) => "code/script",
            Section::Teach => "teach",
        })?;
        match self {
            Route::Home(_) => Ok(()),
            Route::Lesson { id, part, .. } if part.is_empty() => write!(f, "/{id}"),
            Route::Lesson { id, part, .. } => write!(f, "/{id}/{part}"),
            Route::Table(chapter) => write!(f, "/{}/table", chapter.id),
            Route::Protocols(arena) => write!(f, "/{}/table", arena.id),
            Route::Repair(id) if id.is_empty() => f.write_str("/repair"),
            Route::Repair(id) => write!(f, "/repair/{id}"),
            Route::Slides(id) => write!(f, "/edit/{id}"),
            Route::Homework(tasks) => write!(f, "/homework/{tasks}"),
            Route::Rush(text) => {
                let (protocol, options) = split_options(text);
                write!(f, "/{protocol}/{RUSH_HOUR}{options}")
            }
            Route::WeakSpots(_, entry, fault) => {
                write!(f, "/{}/{WEAK_SPOTS}/{fault}", protocol_id(entry))
            }
            Route::Draft(entry) => write!(f, "/{}/{DRAFT}", protocol_id(entry)),
            Route::Run(_, entry) => write!(f, "/{}", protocol_id(entry)),
        }
    }
}

impl fmt::Debug for Route {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#{self}")
    }
}

impl PartialEq for Route {
    fn eq(&self, other: &Route) -> bool {
        self.to_string() == other.to_string()
    }
}

/// Finds a protocol by its name in scripts: `lock/redis`.
pub fn find_protocol(id: &str) -> Option<&'static Entry> {
    id.split_once('/').and_then(|(arena, id)| catalog::find(arena, id))
}

pub fn protocol_id(entry: &Entry) -> String {
    format!("{}/{}", entry.arena.id, entry.id)
}

/// The lesson that the page opens with.
pub const FIRST_LESSON: &str = "the-lock-that-expired";

/// The name of the `<meta>` by which index.html says that its site has a plain page for each lesson.
pub const PLAIN_PAGES: &str = "plain-pages";

/// Returns the folder of a lesson's plain page within the site, or the index's folder if `lesson` is `None`.
pub fn plain_path(lang: Lang, lesson: Option<&str>) -> String {
    let names = [Some("learn"), lesson, (lang != Lang::En).then(|| lang.short())];
    names.into_iter().flatten().flat_map(|name| [name, "/"]).collect()
}
