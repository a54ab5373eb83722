//! The page's state, and what each [`Act`] does to it, without a browser.
//!
//! Runs change only through the methods of their timeline. If something is impossible, the user gets a
//! [`Notice`].

use std::rc::Rc;

use faultline_engine::script::View;
use faultline_engine::words::Lang;
use faultline_engine::{Instruction, Timeline};
use faultline_kernel::{NodeId, Refusal, Seed, Span};
use faultline_lessons::plan::Plan;

use crate::page::places::code::Editors;
use crate::page::places::code::saved::SavedEditors;
use crate::page::places::learn::fix::{FixMessage, Judging};
use crate::page::places::learn::repair::Checks;
use crate::page::places::learn::table::Tables;
use crate::page::places::learn::{Learn, lesson};
use crate::page::places::playground::draft::Drafts;
use crate::page::places::playground::length::LengthSlider;
use crate::page::places::playground::rush::Rush;
use crate::page::places::playground::rush::saved::SavedRush;
use crate::page::places::teach::Teach;
use crate::page::places::teach::class::{Class, Stage};
use crate::page::places::teach::turning::SlidePosition;
use crate::page::player::challenge::Challenge;
use crate::page::player::hand::HeldFault;
use crate::page::player::inspect::InspectTab;
use crate::page::player::pace::Speed;
use crate::page::player::run::{self, Run};
use crate::page::player::selection::Selection;
use crate::page::player::settings::Sliders;
use crate::page::questions::comparison::{Rivals, RunComparison};
use crate::page::questions::fixes::Fixes;
use crate::page::questions::weak_spots::WeakSpots;
use crate::page::questions::why::OpenWhy;
use crate::page::shell::opening;
use crate::page::shell::place::{Place, PlaceState, Screen};
use crate::page::shell::progress::Progress;
use crate::page::shell::saved::Preferences;
use message::Message;
use next::PressedBy;
use notice::Notice;
use playback::Playback;

pub use crate::page::places::playground::acts::PlayAct;
pub use crate::page::places::teach::course::CourseAct;
pub use act::{Act, OpenRun};
pub use choices::{Dialog, DisplayMode, Theme};
pub use lab::{Lab, LabAct};

#[derive(Clone, PartialEq)]
pub struct State {
    pub(crate) screen: Screen,
    /// The places that the user has left, most recent last.
    pub(crate) desks: Vec<PlaceState>,
    /// The open runs of Learn, the Playground, the editors and Teach. Never empty.
    pub runs: Vec<Run>,
    /// The index of the run that is shown.
    pub at: usize,
    /// The open runs that have been shown, most recent last.
    pub(crate) recent_runs: Vec<Run>,
    pub selected: Option<Selection>,
    /// The inspected node: the one that was selected last.
    pub node: Option<NodeId>,
    pub playing: bool,
    pub(crate) playback: Playback,
    /// Whether the playhead is being dragged. Only the diagram updates until the playhead stops.
    pub dragged: bool,
    /// Whether playback stops at the end of the lesson's beat.
    pub to_beat: bool,
    /// Whether motion is reduced, so that lessons jump to their beats.
    pub still: bool,
    /// The playback speed.
    pub speed: Speed,
    pub lang: Lang,
    pub theme: Theme,
    pub dialog: Option<Dialog>,
    pub notice: Option<Notice>,
    pub guise: DisplayMode,
    /// Whether raised hands are counted at the questions.
    pub counts: bool,
    /// The progress of the question in the lesson's current part.
    pub stage: Stage,
    /// The class that votes by phone.
    pub class: Option<Class>,
    /// Whether the timeline opens on the whole run, and not on the latest steps.
    pub fit: bool,
    /// The picture that the viewer has chosen. Otherwise the script chooses, or else the size of the window.
    pub view: Option<View>,
    pub(crate) comparison: Option<Rc<RunComparison>>,
    pub(crate) why: Option<Rc<OpenWhy>>,
    pub(crate) rivals: Rivals,
    pub(crate) fixes: Fixes,
    /// Whether the run reached this step by stepping or playing, rather than by a jump.
    pub stepped: bool,
    /// The tab of Inspect that the user has opened.
    pub(crate) inspect_tab: Option<InspectTab>,
    /// Whether Inspect is also open in the lessons.
    pub(crate) shows_tools: bool,
    /// Whether the user has shown or hidden the whole code. With `None`, the lesson decides.
    pub(crate) shows_code: Option<bool>,
    /// Whether a lesson's paragraphs are shown below their sentences.
    pub(crate) wants_more: bool,
    /// The text that was typed into the script editor.
    pub draft: Option<String>,
    /// The text that was typed into the Python editor.
    pub code: Option<String>,
    pub(crate) editors: Editors,
    /// Editor texts that came from other browser tabs, or that an example has replaced.
    pub spare: Vec<(Dialog, String)>,
    pub lab: Lab,
    pub(crate) judging: Judging,
    pub(crate) checks: Checks,
    pub(crate) sliders: Sliders,
    pub(crate) length_slider: Option<LengthSlider>,
    pub challenge: Option<Challenge>,
    /// The lessons that were followed to their end.
    pub done: Vec<String>,
    pub(crate) learn: Learn,
    /// The text in the Playground's finder.
    pub(crate) protocol_query: String,
    pub(crate) drafts: Drafts,
    pub(crate) tables: Tables,
    pub(crate) rush: Option<Rush>,
    pub(crate) weak_spots: WeakSpots,
    pub(crate) hand: Option<Rc<HeldFault>>,
    /// The course that Learn follows, opened from a link. An empty plan means all lessons.
    pub plan: Plan,
    pub(crate) slide_position: SlidePosition,
    pub(crate) teach: Teach,
    pub(crate) progress: Progress,
}

impl State {
    /// Creates the state of a first visit, which shows the damage that the first lesson explains.
    /// `index.html` has the same screen pre-rendered. `still` turns on reduced motion.
    pub fn new(lang: Lang, still: bool) -> State {
        let lesson = lesson::begin(opening::FIRST_LESSON, true);
        let to_beat = lesson.is_some();
        State {
            screen: Screen { place: Place::Learn, is_home: false },
            desks: Vec::new(),
            runs: vec![lesson.unwrap_or_else(|| Run::new(opening::first()))],
            at: 0,
            recent_runs: Vec::new(),
            selected: None,
            node: Some(opening::FIRST_SELECTED),
            playing: false,
            playback: Playback::default(),
            dragged: false,
            to_beat,
            still,
            speed: Speed::One,
            lang,
            theme: Theme::Auto,
            dialog: None,
            notice: None,
            guise: DisplayMode::Whole,
            counts: false,
            stage: Stage::Begun,
            class: None,
            fit: true,
            view: None,
            comparison: None,
            why: None,
            rivals: Rivals::default(),
            fixes: Fixes::default(),
            stepped: false,
            inspect_tab: None,
            shows_tools: false,
            shows_code: None,
            wants_more: false,
            draft: None,
            code: None,
            editors: Editors::default(),
            spare: Vec::new(),
            lab: Lab::default(),
            judging: Judging::default(),
            checks: Checks::default(),
            sliders: Sliders::default(),
            length_slider: None,
            challenge: None,
            done: Vec::new(),
            learn: Learn::default(),
            protocol_query: String::new(),
            drafts: Drafts::default(),
            tables: Tables::default(),
            rush: None,
            hand: None,
            weak_spots: WeakSpots::default(),
            plan: Plan::default(),
            slide_position: SlidePosition::Lesson,
            teach: Teach::default(),
            progress: Progress::default(),
        }
    }

    pub fn run(&self) -> &Run {
        &self.runs[self.at.min(self.runs.len() - 1)]
    }

    /// Returns a snapshot that compares equal as long as there is nothing new to save.
    pub fn kept_parts(&self) -> impl PartialEq + 'static {
        let course = (self.plan.clone(), self.teach.kept());
        let learnt = (self.learn.clone(), self.drafts.progress.clone(), self.progress.bin.clone());
        let progress = (self.done.clone(), learnt, course, Preferences::of(self));
        let workspace = (
            self.screen,
            self.at,
            self.node,
            self.stage,
            self.slide_position,
            self.table_shown(),
            SavedRush::of(self),
            self.challenge.clone(),
            self.protocol_query.clone(),
        );
        (
            progress,
            (self.draft.clone(), self.code.clone(), self.editors.sql.clone(), self.spare.clone()),
            SavedEditors::of(self),
            workspace,
            self.runs.clone(),
        )
    }

    /// Applies a user's change to the current run. Playback then no longer stops at the end of the lesson's beat.
    pub(super) fn change<T>(&mut self, change: impl FnOnce(&mut Timeline) -> T) -> T {
        self.to_beat = false;
        let last = self.runs.len() - 1;
        self.runs[self.at.min(last)].change(change)
    }

    /// Handles an act as the page does, including the updates of derived state.
    pub fn act(&mut self, act: Act) {
        self.update(Message::Act(act));
    }

    /// Performs an act as part of a message. `update` settles the state afterwards.
    pub(super) fn perform(&mut self, act: Act) {
        // A report must not disturb the run that plays meanwhile.
        if let Act::Lab(report @ LabAct::Answered(_)) = act {
            return self.in_the_lab(report);
        }
        if let Act::Class(report) = act {
            return self.receive_class_report(&report);
        }
        // Asking why leaves the notice and the stepping as they are.
        if let Act::Why { law, found } = act {
            return self.toggle_why(&law, found);
        }
        let was_warned = self.notice == Some(Notice::Asking);
        if !matches!(act, Act::Tick | Act::Notice(_))
            && self.notice.as_ref().is_some_and(Notice::is_answer)
        {
            self.notice = None;
        }
        self.dragged = matches!(act, Act::Drag(_));
        self.stepped =
            matches!(act, Act::Step | Act::Tick | Act::Give(..) | Act::Play(PlayAct::Request(_)));
        if act == Act::Dialog(Some(Dialog::Lessons)) {
            self.close_solution();
        }
        if self.why.is_some() && self.step_in_why(&act) || self.answer_your_turn(&act) {
            return;
        }
        match act {
            Act::Lesson { onward } => self.go_next(onward, PressedBy::Button, was_warned),
            Act::Clicker { onward } => self.go_next(onward, PressedBy::Clicker, was_warned),
            Act::Course(act) => self.in_course(act),
            Act::Seek(step) | Act::Drag(step) => self.travel(|run| run.seek(step)),
            Act::Rest | Act::Why { .. } | Act::Class(_) => {}
            Act::Step => self.step(),
            Act::Back => self.step_back(),
            Act::ToStart => self.travel(|run| run.seek(0)),
            Act::ToEnd => self.go_to_end(),
            Act::TogglePlay => self.toggle_play(),
            Act::Tick => self.tick(),
            Act::Speed(speed) => self.speed = speed,
            Act::Jump { onward } => self.jump(onward),
            Act::Give(instructions, lasts) => self.give(&instructions, lasts),
            Act::Select(selection) => self.select(selection),
            Act::Escape => self.escape(),
            Act::Branch(branch) => self.travel(|run| run.switch(branch)),
            Act::NameBranch(branch, name) => self.change(|run| run.name_branch(branch, name)),
            Act::CloseRun(OpenRun(run)) => self.close_run(&run),
            Act::Set(name, value) => self.set(name, &value),
            Act::Protocol(id) => self.protocol(&id),
            Act::OpenProtocol(id) => {
                crate::page::places::playground::find(&id)
                    .into_iter()
                    .for_each(|it| self.open_protocol(it));
                self.begin_playing();
            }
            Act::Play(act) => self.play(act),
            Act::Seed(seed) => self.reseed(|_| seed),
            Act::NextSeed => self.reseed(Seed::next),
            Act::Open(OpenRun(run)) => self.open_anew(run),
            Act::LessonHere => {
                self.end_own_try();
                self.come_back();
            }
            Act::Predict(nth) if self.is_at_fix() => self.update_fix(FixMessage::Choose(nth)),
            Act::Predict(choice) => self.predict(choice),
            Act::CountHands => self.counts = !self.counts,
            Act::Vote { choice, count } => self.count_hands(choice, count),
            Act::AskAgain => self.ask_again(),
            Act::CloseClass(closed) => self.close_class(closed),
            Act::OpenLesson(id) => self.open_lesson(id),
            Act::Follow(fragment) => self.follow(&fragment),
            Act::Lang(lang) => self.speak(lang),
            Act::NextLang => self.speak(other(self.lang)),
            Act::NextTheme => self.theme = self.theme.next(),
            Act::Dialog(list @ Some(Dialog::Lessons)) if self.shows_slides() => self.dialog = list,
            Act::Dialog(Some(Dialog::Program | Dialog::Sql))
                if !self.screen.is_home
                    && let Some(level) = self.back_to_level() =>
            {
                self.go(&level)
            }
            Act::Dialog(Some(dialog))
                if !self.screen.is_home
                    && let Some(Place::Code(editor)) = Place::of_dialog(dialog) =>
            {
                self.edit_run(editor);
                self.dialog = Some(dialog);
            }
            Act::Dialog(Some(dialog)) => self.open_dialog(dialog),
            Act::Dialog(None) => self.dialog = None,
            Act::DialogClosed(dialog) => self.dialog = self.dialog.filter(|open| *open != dialog),
            Act::View(view) => {
                self.view = Some(view);
                self.close_comparison();
                self.leave_why();
            }
            Act::Fit => self.fit = !self.fit,
            Act::Present if self.guise == DisplayMode::Presented => self.guise = DisplayMode::Whole,
            Act::Present | Act::Speak => self.begin_presenting(),
            Act::Draft(draft) => self.draft = draft,
            Act::Code(code) => self.code = Some(code),
            Act::Sql(sql) => self.editors.sql = Some(sql),
            Act::TakeSpare(nth) => self.take_spare(nth),
            Act::PlayAgain => self.play_again(),
            Act::Lab(act) => self.in_the_lab(act),
            Act::Challenge(lesson) => self.set_challenge(lesson),
            Act::Undelete(at) => self.undelete(at),
            Act::Notice(notice) => self.notice = notice,
        }
    }

    pub(crate) fn open_dialog(&mut self, dialog: Dialog) {
        if let Some(place) = Place::of_dialog(dialog) {
            self.go_home(place);
        }
        self.dialog = Some(dialog);
    }

    /// Tells whether a lesson's paragraphs are shown. A projector has only sentences.
    pub(crate) fn shows_more(&self) -> bool {
        self.wants_more && self.guise != DisplayMode::Presented && !self.is_at_prologue()
    }

    pub(crate) fn has_run_to_share(&self) -> bool {
        !self.screen.is_home || self.shared_answer().is_some() || self.rush_shown().is_some()
    }

    fn speak(&mut self, lang: Lang) {
        self.lang = lang;
        if self.lab.is_open() {
            self.ask(faultline_lab::Command::Refresh, None);
        }
    }

    pub(super) fn give(&mut self, instructions: &[Instruction], lasts: Option<Span>) {
        let mut wait = self.wait_for_fault();
        let mut give = |run: &mut Timeline, it| run.give(std::mem::take(&mut wait), it, lasts);
        self.by_hand(|run| instructions.iter().try_for_each(|it| give(run, it)));
        self.react();
    }

    /// Applies manual steps as one change for Undo.
    pub(super) fn by_hand(&mut self, give: impl FnOnce(&mut Timeline) -> Result<(), Refusal>) {
        self.playing = false;
        self.comparison = None;
        self.why = None;
        let before = self.is_free().then(|| self.run().saved());
        // A draft is played ahead. Those steps are not the user's, so they need no branch of their own.
        if self.run().draft.is_some() {
            self.change(run::drop_unprompted_future);
        }
        self.notice = self.change(give).err().map(Notice::Refused);
        if let Some(before) = before.filter(|it| it.position != self.run().look().position()) {
            self.runs[self.at].remember(before);
        }
    }

    fn select(&mut self, selection: Option<Selection>) {
        let about = match &selection {
            Some(Selection::Node(node) | Selection::Timer { node, .. }) => Some(*node),
            Some(Selection::Step(step)) => self.run().look().index().node(*step),
            Some(Selection::Message(_)) | None => None,
        };
        self.selected = selection;
        self.node = about.or(self.node);
        self.forget_the_unknown();
    }

    /// Clears the selection if the current run lacks the selected node.
    fn forget_the_unknown(&mut self) {
        let known = |node: &NodeId| self.run().look().world().health(*node).is_some();
        let node = self.node.filter(known);
        if node != self.node {
            self.node = node;
            self.selected = None;
        }
    }

    /// Clears the selection after the run has changed, except for a selected node that still exists.
    pub(super) fn deselect(&mut self) {
        self.selected =
            self.node.map(Selection::Node).filter(|node| self.selected.as_ref() == Some(node));
        self.forget_the_unknown();
    }
}

fn other(lang: Lang) -> Lang {
    match lang {
        Lang::En => Lang::Zh,
        Lang::Zh => Lang::En,
    }
}

mod act;
pub mod choices;
#[cfg(test)]
mod flow_tests;
mod lab;
#[cfg(test)]
mod lasting_tests;
pub(crate) mod message;
mod next;
pub mod notice;
mod playback;
mod runs;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod wander_tests;
