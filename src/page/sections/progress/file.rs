//! All progress as one file: a backup, and the way to another browser.

use faultline_engine::script::MOST_BYTES;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lab::json;
use faultline_player::base::route::Route;
use faultline_player::base::section::{Editor, Section};
use faultline_player::encoding::ReadError;
use serde::{Deserialize, Serialize};

use super::Progress;
use super::item::Item;
use crate::page::sections::SectionCx;
use crate::page::sections::code::CodeMessage;
use crate::page::sections::learn::LearnMessage;
use crate::page::sections::learn::repair::work::LevelWork;
use crate::page::sections::learn::stops::Stop;
use crate::page::sections::playground::draft::progress::BegunDraft;

pub(super) const NAME: &str = "faultline-progress.json";
const FORMAT: &str = "faultline-progress";
const VERSION: u32 = 2;

#[derive(Serialize, Deserialize)]
struct ProgressFile {
    format: String,
    version: u32,
    /// Each item with the time of its last change.
    items: Vec<(u64, Item)>,
    texts: Vec<(Editor, String)>,
}

/// The one field that is read in a file of any version.
#[derive(Deserialize)]
struct FileVersion {
    version: u32,
}

#[derive(Deserialize)]
struct Version1 {
    done: Vec<String>,
    stops: Vec<Stop>,
    #[serde(default)]
    repairs: Vec<LevelWork>,
    #[serde(default)]
    drafts: Vec<BegunDraft>,
}

impl From<Version1> for ProgressFile {
    fn from(Version1 { done, stops, repairs, drafts }: Version1) -> ProgressFile {
        let mut items = Vec::from_iter(done.into_iter().map(Item::Done));
        items.extend(stops.into_iter().map(Item::Stop));
        items.extend(repairs.into_iter().map(Item::Level));
        items.extend(drafts.into_iter().map(Item::Draft));
        let items = items.into_iter().map(|item| (0, item)).collect();
        ProgressFile { format: FORMAT.into(), version: VERSION, items, texts: Vec::new() }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum FileError {
    Unread(ReadError),
    NoProgress,
    Damaged,
    Newer,
}

/// The kinds of things that a file brings, in the order in which they are told.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Kind {
    Done,
    Begun,
    /// Lessons that this page lacks. Their progress is still kept.
    Unknown,
    Answers,
    Goals,
    Levels,
    Drafts,
    Texts,
    Homework,
    Courses,
    Lessons,
    Results,
    HandIns,
    Replaced,
}

const KINDS: [Text; Kind::Replaced as usize + 1] = [
    Text::new("lessons done: {}", "学完的课 {} 课"),
    Text::new("lessons begun: {}", "学到一半的课 {} 课"),
    Text::new("lessons that this page does not have: {}", "本页面没有的课 {} 课"),
    Text::new("answers: {}", "作答 {} 条"),
    Text::new("goals tried or won: {}", "尝试过或已达成的目标 {} 个"),
    Text::new("levels of Repair the code: {}", "“修复代码” {} 关"),
    Text::new("drafts: {}", "初稿 {} 份"),
    Text::new("texts in the editors: {}", "编辑器里的文本 {} 份"),
    Text::new("homework", "作业"),
    Text::new("courses: {}", "课程 {} 套"),
    Text::new("own lessons and slides: {}", "自己写的课和幻灯片 {} 份"),
    Text::new("rows of results: {}", "答题结果 {} 行"),
    Text::new("hand-ins: {}", "已交的作业 {} 份"),
    Text::new(
        "two versions of a course, homework or result: the older one is under Recently deleted",
        "课程、作业或结果有两个版本，较早的在“最近删除”里",
    ),
];

/// The number of new or changed things of each [`Kind`].
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Added([usize; KINDS.len()]);

/// Tells whether a text is meant as a progress file, even a damaged one.
pub(crate) fn is_progress(text: &str) -> bool {
    text.trim_start().starts_with('{') && text.contains(FORMAT)
}

fn read(text: String) -> Result<ProgressFile, FileError> {
    let file = match json::read(&text) {
        _ if !is_progress(&text) => return Err(FileError::NoProgress),
        Some(FileVersion { version }) if version > VERSION => return Err(FileError::Newer),
        Some(FileVersion { version: 1 }) => json::read::<Version1>(&text).map(ProgressFile::from),
        _ => json::read(&text),
    };
    file.ok_or(FileError::Damaged)
}

impl SectionCx {
    /// Writes the file. `all_texts` are the editors' texts in all tabs.
    #[inline(never)]
    pub(crate) fn progress_file(&mut self, all_texts: Vec<(Editor, String)>) -> String {
        self.keep_open_answers();
        self.stamp();
        let items = self.progress.history.dated().map(|(changed, item)| (changed, item.clone()));
        let items = items.filter(|(_, item)| !matches!(item, Item::Deletion(_))).collect();
        let mut texts = Vec::new();
        for text in all_texts {
            if text.1.len() <= MOST_BYTES && !texts.contains(&text) {
                texts.push(text);
            }
        }
        json::write(&ProgressFile { format: FORMAT.into(), version: VERSION, items, texts }) + "\n"
    }

    /// Merges a file into this browser's progress, and shows the result on the map or in Teach.
    #[inline(never)]
    pub(crate) fn open_progress(
        &mut self,
        text: Result<String, ReadError>,
        known_texts: &[(Editor, String)],
    ) {
        let file = text.map_err(FileError::Unread).and_then(read);
        let opened = file.map(|file| self.add_file(file, known_texts));
        self.progress.opened = Some(opened);
        let section =
            if self.section() == Section::Teach { Section::Teach } else { Section::Learn };
        self.go(&Route::Home(section));
        self.queue(LearnMessage::ClearQuery);
    }

    fn add_file(
        &mut self,
        ProgressFile { mut items, texts, .. }: ProgressFile,
        known_texts: &[(Editor, String)],
    ) -> Added {
        items.retain(|(_, item)| !matches!(item, Item::Deletion(_)));
        let mut added = Added::default();
        for item in self.add_items(items) {
            if let Some(kind) = self.progress.kind_of(&item) {
                added.0[kind as usize] += 1;
            }
        }
        for (editor, text) in texts.into_iter().filter(|text| !known_texts.contains(text)) {
            added.0[Kind::Texts as usize] += 1;
            self.queue(CodeMessage::Add(editor, text));
        }
        added
    }
}

impl Progress {
    /// Returns the kind under which an item is told, or `None` if it goes with another item.
    fn kind_of(&self, item: &Item) -> Option<Kind> {
        let of_lesson = |id, kind| faultline_lessons::find(id).map_or(Kind::Unknown, |_| kind);
        Some(match item {
            Item::Done(id) => of_lesson(id, Kind::Done),
            Item::Stop(stop) if !self.finished_lessons.contains(&stop.id) => {
                of_lesson(&stop.id, Kind::Begun)
            }
            Item::Answer(_) | Item::Picks(_) => Kind::Answers,
            Item::Goal(_) => Kind::Goals,
            Item::Level(_) => Kind::Levels,
            Item::Draft(_) => Kind::Drafts,
            Item::Name(_) | Item::Tasks(_) | Item::Exercise(_) | Item::SetTasks(_) => {
                Kind::Homework
            }
            Item::Followed(_) | Item::Planned(_) => Kind::Courses,
            Item::Lesson(_) => Kind::Lessons,
            Item::Tally(_) => Kind::Results,
            Item::HandIn(_) => Kind::HandIns,
            Item::Deletion(_) => Kind::Replaced,
            Item::Stop(_) | Item::Questions(..) | Item::Score(_) | Item::Complaint(_) => {
                return None;
            }
        })
    }
}

impl Added {
    pub(crate) fn say(self, lang: Lang) -> String {
        const NOTHING: Text = Text::new(
            "This browser already has all the progress in that file.",
            "文件里的进度，这个浏览器里都已经有了。",
        );
        const ADDED: Text = Text::new("New from the file – {}.", "已从文件合并：{}。");
        let kinds = KINDS.iter().zip(self.0).filter(|(_, count)| *count > 0);
        let told =
            Vec::from_iter(kinds.map(|(kind, count)| fill(kind.say(lang), &[count.to_string()])));
        if told.is_empty() {
            return NOTHING.say(lang).into();
        }
        fill(ADDED.say(lang), &[told.join(Text::new("; ", "，").say(lang))])
    }
}

impl FileError {
    pub(crate) fn say(self, lang: Lang) -> String {
        const UNCHANGED: Text = Text::new(" Your progress is unchanged.", "你的进度没有改动。");
        let text = match self {
            FileError::Unread(why) => return why.say(lang) + UNCHANGED.say(lang),
            FileError::NoProgress => Text::new(
                "That is not a progress file. Choose the {0} that you saved. Lesson files open under Teach.",
                "这不是进度文件。请选择之前保存的 {0}；课程文件请在“教学”里打开。",
            ),
            FileError::Damaged => Text::new(
                "That progress file is damaged or cut off. Save it again in the browser that it came from.",
                "进度文件已损坏或不完整。请在原来的浏览器里重新保存一份。",
            ),
            FileError::Newer => Text::new(
                "A newer Faultline saved that file. Update this one, reload, and open the file again.",
                "这个文件来自更新版本的 Faultline。请升级并刷新页面，再打开一次。",
            ),
        };
        fill(text.say(lang), &[NAME]) + UNCHANGED.say(lang)
    }
}
