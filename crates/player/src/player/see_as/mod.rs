//! See as: a run as one machine sees it, beside the other runs that look the same to that machine.
//!
//! The page lists what the machine has seen, and the worker looks for the other runs. The user opens it from a machine's
//! menu. A lesson opens it by `show only`, which holds the other runs back, and by `show alike`.

pub mod cards;
pub mod view;

use std::rc::Rc;

use faultline_engine::words::Lang;
use faultline_engine::words::narrate::is_seen_by;
use faultline_engine::{Script, Timeline};
use faultline_kernel::NodeId;
use faultline_lab::Shown;
use faultline_lab::alike::{AlikeAsk, AlikeReport};
use faultline_lab::message::{FromWorker, Topic};
use faultline_lessons::LessonState;
use yew::Html;

use super::cx::PageCx;
use super::panel::{Coverage, Escaped, Panel};
use super::run::{self, Run};
use super::saved_timeline::SavedTimeline;
use super::scripts::{self, played_link};
use super::{Player, PlayerMessage};
use crate::base::jobs::{Job, WorkerNews};
use crate::base::notice::Notice;
use crate::base::route::Route;

/// The separator in a link between the run and the machine.
pub(crate) const AS: &str = "/as/";
/// The time that playback stays at one of the machine's steps.
const STAY_MS: f64 = 1_800.0;

#[derive(Clone, Copy, PartialEq)]
pub enum SeeAsMessage {
    Open(NodeId),
    /// Open one of the other runs, by its index.
    OpenRun(usize),
    Close,
}

/// The runs that look alike at one step of a run.
#[derive(Clone)]
pub struct Answer {
    pub(crate) run: Rc<Timeline>,
    pub step: usize,
    pub(crate) report: Rc<AlikeReport>,
}

#[derive(Clone, Copy, PartialEq)]
enum Mode {
    /// The user has asked for it, and it fills the player.
    Asked,
    /// A lesson shows only what the machine has seen, beside the stage.
    Seen,
    /// A lesson shows the runs that look alike in place of the stage, once its steps are played.
    Alike,
    /// The learner has gone from those runs back to the stage.
    Dismissed,
}

#[derive(Clone)]
pub struct SeeAs {
    pub node: NodeId,
    mode: Mode,
    /// The last answer. It stays on the screen until the next one has come.
    pub answer: Answer,
    /// The latest request, with its run and step.
    request: Option<(Job, Answer)>,
    /// The run and the language of that request.
    shown: Run,
    lang: Lang,
    home: Home,
    /// Whether the other runs could give away a lesson's answer.
    is_withheld: bool,
    /// The link to this screen, or `None` if the run is too large for a link.
    link: Option<String>,
}

/// The route, and a lesson's page and extra run. The panel closes when any of them changes.
type Home = (Route, Option<usize>, Option<usize>);

pub fn home(run: &Run) -> Home {
    (run.route(), run.lesson_state().map(|lesson_state| lesson_state.number()), run.tryout_number())
}

impl PartialEq for SeeAs {
    fn eq(&self, other: &SeeAs) -> bool {
        std::ptr::eq(self, other)
    }
}

/// The screen from which a run was opened. Undo returns to it.
struct WayBack {
    /// The undo entry that opening the run created.
    entry: Rc<SavedTimeline>,
    left: Rc<SeeAs>,
}

/// Returns the screen that the user has asked for, but not a lesson's own.
pub fn asked_see_as(player: &Player) -> Option<Rc<SeeAs>> {
    player.panel::<SeeAs>().filter(|see_as| see_as.mode == Mode::Asked)
}

/// Returns the machine that a lesson's screen is seen as.
fn wanted_by(lesson_state: &LessonState) -> Option<(NodeId, Mode)> {
    let alike = lesson_state.alike_to().map(|node| (node, Mode::Alike));
    alike.or_else(|| Some((lesson_state.seen_as()?, Mode::Seen)))
}

impl SeeAs {
    /// Extends a link to the run, so that it opens this screen.
    pub(crate) fn link_from(&self, run: &str) -> String {
        let shown = self.shown.look();
        format!("{run}{AS}{}/{}", shown.world().names()[self.node.index()], shown.position())
    }

    /// Asks the worker about the run's playhead, or about the step that a lesson is playing to.
    fn ask(&mut self, cx: &mut PageCx) {
        let mut run = self.shown.look().clone();
        if self.mode == Mode::Asked {
            self.link = played_link(&self.shown).map(|run| self.link_from(&run));
        } else if let Some(lesson_state) = self.shown.lesson_state() {
            run = lesson_state.scripted_run().clone();
            run.seek(lesson_state.target());
        }
        let asked = Answer { step: run.position(), run: Rc::new(run), report: Rc::default() };
        if self.is_withheld || self.request.is_none() {
            self.answer = asked.clone();
        }
        if !self.is_withheld {
            let (script, step) = (scripts::whole(&asked.run), asked.step as u32);
            let run = Shown { script, step, ..Shown::default() };
            let write = |number| AlikeAsk::new(number, self.lang, run.clone(), self.node).write();
            self.request = Some((cx.jobs.start(Topic::Alike, &write), asked));
        }
    }

    /// Tells whether the answer on the screen is not yet about the current step.
    pub fn is_waiting(&self) -> bool {
        self.request.as_ref().is_some_and(|(job, _)| job.number != self.answer.report.number)
    }
}

impl Player {
    #[inline(never)]
    pub(super) fn update_see_as(&mut self, cx: &mut PageCx, message: SeeAsMessage) {
        match (message, self.panel::<SeeAs>()) {
            (SeeAsMessage::Open(node), _) => {
                self.stop_playing(cx);
                self.close_menu();
                self.make_way(cx);
                self.close_panels(cx, &|panel| panel.cover() == Coverage::Picture);
                self.open_see_as(cx, node, Mode::Asked);
            }
            (SeeAsMessage::OpenRun(nth), Some(left)) => self.open_alike_run(cx, left, nth),
            (SeeAsMessage::Close, _) if asked_see_as(self).is_some() => self.close_see_as(cx),
            (SeeAsMessage::Close, _) if let Some(of_lesson) = self.panel_mut::<SeeAs>() => {
                of_lesson.mode = Mode::Dismissed
            }
            _ => {}
        }
    }

    #[inline(never)]
    fn open_see_as(&mut self, cx: &mut PageCx, node: NodeId, mode: Mode) {
        let shown = self.run(cx).clone();
        let asks_later = shown.lesson_state().is_some_and(|lesson_state| {
            lesson_state.number() > 0 && lesson_state.withholds_replays()
        });
        let run = Rc::new(shown.look().clone());
        let mut see_as = SeeAs {
            node,
            mode,
            answer: Answer { run, step: 0, report: Rc::default() },
            request: None,
            lang: cx.lang(),
            home: home(&shown),
            is_withheld: mode == Mode::Seen || mode == Mode::Asked && asks_later,
            link: None,
            shown,
        };
        see_as.ask(cx);
        self.open_panel(cx, Rc::new(see_as));
    }

    /// Closes the screen that the user has asked for, and stays at its step.
    pub fn close_see_as(&mut self, cx: &mut PageCx) {
        if asked_see_as(self).is_some() {
            self.close_panel::<SeeAs>(cx);
            self.stop();
        }
    }

    /// Opens what a lesson's screen asks for.
    pub(super) fn follow_lessons_see_as(&mut self, cx: &mut PageCx) {
        let wanted = self.run(cx).lesson_state().and_then(|lesson_state| wanted_by(&lesson_state));
        if let Some((node, mode)) = wanted
            && self.cover() == Coverage::Nothing
            && !self.has_panel::<SeeAs>()
        {
            self.open_see_as(cx, node, mode);
        }
    }

    /// Opens the screen that a link names as `MACHINE/STEP`.
    pub(crate) fn follow_to_see_as(&mut self, cx: &mut PageCx, address: &str) {
        let (name, step) = address.split_once('/').unwrap_or((address, ""));
        let node = self.run(cx).look().world().names().iter().position(|known| known == name);
        self.stop_playing(cx);
        self.change(cx, |run| run.seek(step.parse().unwrap_or(usize::MAX)));
        if let Some(node) = node {
            self.update_see_as(cx, SeeAsMessage::Open(NodeId(node as u8)));
        }
    }

    /// Shows one of the other runs with nothing hidden, at the step that looks the same.
    fn open_alike_run(&mut self, cx: &mut PageCx, left: Rc<SeeAs>, nth: usize) {
        let Some(other) = left.answer.report.others.get(nth) else { return };
        let Ok(script) = Script::parse_with(&other.script, &[left.answer.run.setup().entry]) else {
            return;
        };
        let mut run = script.play().timeline;
        run::go_to(&mut run, other.step as usize);
        self.close_panel::<SeeAs>(cx);
        self.revise(cx, (run, Vec::new()));
        self.run_mut(cx).guide.task = None;
        self.show_whole_run(true);
        if let Some(entry) = self.run(cx).earlier.last().cloned() {
            self.open_panel(cx, Rc::new(WayBack { entry, left }));
        }
    }

    /// Tells whether Undo would lead to the screen with this link.
    pub fn is_see_as_behind_undo(&self, cx: &PageCx, link: &str) -> bool {
        let way_back = self.panel::<WayBack>().zip(self.run(cx).earlier.last());
        way_back.is_some_and(|(back, last)| {
            Rc::ptr_eq(&back.entry, last) && back.left.link.as_deref() == Some(link)
        })
    }
}

/// Goes to the next or previous step that `node` notices, playing on if needed. Returns whether the playhead has moved.
fn visit(run: &mut Timeline, node: NodeId, onward: bool) -> bool {
    let here = run.position();
    let last = run.len() + run::MOST_STEPS_AT_ONCE;
    while run.len() < last && run::jump(run, node, onward) {
        if is_seen_by(run, node, run.position()) {
            return true;
        }
    }
    run.seek(if onward { here } else { 0 });
    run.position() != here
}

impl Panel for SeeAs {
    fn cover(&self) -> Coverage {
        if self.mode == Mode::Asked { Coverage::Picture } else { Coverage::Nothing }
    }

    fn view(&self, player: &Player, cx: &PageCx) -> Html {
        view::view(self, player, cx)
    }

    fn follow(&self, player: &mut Player, cx: &mut PageCx) -> bool {
        let (run, is_asked) = (player.run(cx).clone(), self.mode == Mode::Asked);
        let wanted = run.lesson_state().and_then(|lesson_state| wanted_by(&lesson_state));
        let is_wanted = is_asked
            || wanted.is_some_and(|(_, mode)| (mode == Mode::Seen) == (self.mode == Mode::Seen))
                && player.cover() == Coverage::Nothing;
        if !is_wanted || !self.shown.is(&run) || self.home != home(&run) {
            return false;
        }
        let has_moved = is_asked && self.shown != run && !player.is_scrubbing();
        if (has_moved || self.lang != cx.lang())
            && let Some(see_as) = player.panel_mut::<SeeAs>()
        {
            (see_as.shown, see_as.lang) = (run, cx.lang());
            see_as.ask(cx);
        }
        true
    }

    fn escape(&self, player: &mut Player, cx: &mut PageCx) -> Escaped {
        if self.mode != Mode::Asked {
            return Escaped::Ignored;
        }
        if player.shows_machines(cx) {
            player.inspect(cx, None);
            return Escaped::Handled;
        }
        player.stop();
        Escaped::Close
    }

    fn intercept(&self, player: &mut Player, cx: &mut PageCx, message: &PlayerMessage) -> bool {
        let (onward, plays) = match *message {
            _ if self.mode != Mode::Asked => return false,
            PlayerMessage::Step => (true, false),
            PlayerMessage::Back => (false, false),
            PlayerMessage::Jump { onward } | PlayerMessage::KeyMoment { onward } => (onward, false),
            PlayerMessage::Tick if player.is_playing() => (true, true),
            PlayerMessage::View(_) => {
                player.close_see_as(cx);
                return false;
            }
            _ => return false,
        };
        let has_moved = player.change(cx, |run| visit(run, self.node, onward));
        player.set_playing(plays && has_moved);
        if !has_moved && !plays {
            cx.notify(Notice::NothingFurther);
        }
        true
    }

    /// Returns to an open lesson, because a slide clicker has no Escape key.
    fn turn(&self, player: &mut Player, cx: &mut PageCx, _: bool) -> bool {
        let returns = self.mode == Mode::Asked && self.shown.lesson_state().is_some();
        if returns {
            player.close_see_as(cx);
        }
        returns
    }

    fn job(&self) -> Option<Job> {
        self.request.as_ref().map(|(job, _)| *job)
    }

    fn receive(&self, player: &mut Player, _: &mut PageCx, news: WorkerNews) {
        let Some((job, asked)) = &self.request else { return };
        let mut report = match news {
            Some(FromWorker::Alike(report)) if report.number == job.number => report.clone(),
            None if self.is_waiting() => AlikeReport { number: job.number, ..Default::default() },
            _ => return,
        };
        // A lesson has room for one other run, and must not tell its own ending.
        if self.mode != Mode::Asked {
            report.others.truncate(usize::from(!report.differs_later));
        }
        if let Some(see_as) = player.panel_mut::<SeeAs>() {
            see_as.answer = Answer { report: Rc::new(report), ..asked.clone() };
        }
    }

    fn stay_ms(&self, _: usize) -> Option<f64> {
        (self.mode == Mode::Asked).then_some(STAY_MS)
    }

    fn link(&self) -> Option<&str> {
        self.link.as_deref()
    }
}

impl Panel for WayBack {
    fn escape(&self, _: &mut Player, _: &mut PageCx) -> Escaped {
        Escaped::Ignored
    }

    fn set_shown(&self, _: &mut Player, _: bool) -> bool {
        true
    }

    fn after_undo(&self, player: &mut Player, cx: &mut PageCx, entry: &Rc<SavedTimeline>) {
        if Rc::ptr_eq(entry, &self.entry) {
            player.run_mut(cx).guide.task.clone_from(&self.left.shown.guide.task);
            if self.left.mode == Mode::Asked {
                player.open_see_as(cx, self.left.node, Mode::Asked);
            }
        }
    }
}
