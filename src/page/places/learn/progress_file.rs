//! Progress as a file, to take to another browser.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lab::json;
use serde::{Deserialize, Serialize};

use super::stops::Stops;
use crate::encoding::ReadError;
use crate::page::places::learn::repair::Repairs;
use crate::page::places::playground::draft::progress::DraftProgress;
use crate::page::shell::place::Place;
use crate::page::state::State;

pub(super) const NAME: &str = "faultline-progress.json";
const FORMAT: &str = "faultline-progress";
const VERSION: u32 = 1;

#[derive(Serialize, Deserialize)]
struct ProgressFile {
    format: String,
    version: u32,
    done: Vec<String>,
    stops: Stops,
    #[serde(default, skip_serializing_if = "Repairs::is_empty")]
    repairs: Repairs,
    #[serde(default, skip_serializing_if = "DraftProgress::is_empty")]
    drafts: DraftProgress,
}

/// The one field that is read in a file of any version.
#[derive(Deserialize)]
struct FileVersion {
    version: u32,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum FileError {
    Unread(ReadError),
    NoProgress,
    Damaged,
    Newer,
}

/// The numbers of lessons that a file has changed.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Added {
    pub(super) done: usize,
    pub(super) begun: usize,
    /// The number of lessons that this page lacks. Their progress is still kept.
    pub(super) unknown: usize,
    /// The number of changed levels of Repair the code.
    pub(super) levels: usize,
    /// The number of changed first drafts.
    pub(super) drafts: usize,
}

/// Tells whether a text is meant as a progress file, even a damaged one.
pub(crate) fn is_progress(text: &str) -> bool {
    text.trim_start().starts_with('{') && text.contains(FORMAT)
}

fn read(text: String) -> Result<ProgressFile, FileError> {
    match json::read(&text) {
        _ if !is_progress(&text) => Err(FileError::NoProgress),
        Some(FileVersion { version }) if version > VERSION => Err(FileError::Newer),
        _ => json::read(&text).ok_or(FileError::Damaged),
    }
}

impl State {
    pub(in crate::page) fn progress_file(&self) -> String {
        let (done, stops) = (self.done.clone(), self.learn.stops.clone());
        let (repairs, drafts) = (self.learn.repairs.to_store(), self.drafts.progress.clone());
        json::write(&ProgressFile {
            format: FORMAT.into(),
            version: VERSION,
            done,
            stops,
            repairs,
            drafts,
        }) + "\n"
    }

    /// Adds a file's progress to this browser's, and shows the result on the map.
    pub(in crate::page) fn open_progress(&mut self, text: Result<String, ReadError>) {
        let progress = text.map_err(FileError::Unread).and_then(read);
        self.learn.opened = Some(progress.map(|progress| self.add_progress(progress)));
        self.learn.map.query.clear();
        self.go_home(Place::Learn);
    }

    fn add_progress(&mut self, progress: ProgressFile) -> Added {
        let before = self.learn.stops.clone();
        self.learn.stops.add(progress.stops);
        let levels = self.learn.repairs.merge(&Repairs::default(), &progress.repairs);
        let drafts = self.drafts.progress.merge(&DraftProgress::default(), &progress.drafts);
        let mut added = Added { levels, drafts, ..Added::default() };
        let mut count = |id: &str, is_done| match faultline_lessons::find(id) {
            None => added.unknown += 1,
            Some(_) if is_done => added.done += 1,
            Some(_) => added.begun += 1,
        };
        for id in progress.done {
            if !self.has_done(&id) {
                count(&id, true);
                self.done.push(id);
            }
        }
        for stop in &self.learn.stops.0 {
            if !before.0.contains(stop) && !self.has_done(&stop.id) {
                count(&stop.id, false);
            }
        }
        added
    }
}

impl Added {
    pub(super) fn say(self, lang: Lang) -> String {
        const NOTHING: Text = Text::new(
            "This browser already has all the progress in that file.",
            "文件里的进度，这个浏览器里都已经有了。",
        );
        const ADDED: Text = Text::new(
            "Added to your progress: {} done, {} begun.",
            "已合并到你的进度：新增 {} 课已学完，{} 课学到一半。",
        );
        const UNKNOWN: Text = Text::new(
            " Lessons that this page does not have are kept too ({}).",
            "另有 {} 课本页面没有，进度也已保留。",
        );
        const LEVELS: Text =
            Text::new(" Levels of Repair the code: {} updated.", "“修复代码”有 {} 关已更新。");
        const DRAFTS: Text = Text::new(
            " Drafts in the Playground: {} updated.",
            "演练场里有 {} 份初稿的进度已更新。",
        );
        if self == Added::default() {
            return NOTHING.say(lang).into();
        }
        let unknown = if self.unknown > 0 { UNKNOWN.say(lang) } else { "" };
        let numbers = [self.done, self.begun, self.unknown].map(|number| number.to_string());
        let levels = if self.levels > 0 { LEVELS.say(lang) } else { "" };
        fill(&[ADDED.say(lang), unknown].concat(), &numbers)
            + &fill(levels, &[self.levels.to_string()])
            + &fill(if self.drafts > 0 { DRAFTS.say(lang) } else { "" }, &[self.drafts.to_string()])
    }
}

impl FileError {
    pub(super) fn say(self, lang: Lang) -> String {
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
