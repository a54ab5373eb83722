//! The player: one open run, its two pictures, its [panels](panel), and the faults that the user makes in it.
//!
//! Each section has a player of its own. Runs change only through the methods of their timeline. If something is
//! impossible, the user gets a notice.

pub mod challenge;
pub mod cured_runs;
pub mod cx;
pub mod diagram;
pub mod drag;
pub mod film;
mod first_fault;
pub mod flow;
pub mod free_play;
pub mod inspect;
pub mod listing;
pub mod menu;
mod naming;
pub mod opening;
pub(crate) mod origin;
pub mod own_code;
pub mod pace;
pub mod panel;
pub mod picture;
pub(crate) mod playback;
pub mod preferences;
pub mod run;
pub(crate) mod run_facts;
pub mod run_link;
pub mod runs;
pub mod saved_timeline;
pub mod say;
pub mod scripts;
pub mod see_as;
pub mod selection;
pub mod settings;
pub(crate) mod spots;
pub mod stage;
pub(crate) mod switching;
pub mod untested;
pub mod view;

use faultline_engine::explain::weak_spots::Spot;
use faultline_engine::script::View;
use faultline_engine::{BranchId, Instruction};
use faultline_kernel::{NodeId, Span};
use faultline_lessons::listings::LineId;
use faultline_lessons::mistakes::MistakeId;

use crate::base::jobs::WorkerNews;
use crate::base::message::sendable;
use crate::base::section::Section;
use cx::PageCx;
use drag::DragMessage;
use flow::Hold;
use free_play::length::{LengthMessage, LengthSlider};
use free_play::moves::FreePlayMessage;
use inspect::InspectTab;
use panel::Panels;
use playback::Playback;
use run::Run;
use runs::RunId;
use see_as::SeeAsMessage;
use selection::Selection;
use settings::{SliderMove, Sliders};

#[derive(Clone, PartialEq)]
pub struct Player {
    section: Section,
    /// The run that was shown last. It may have been closed since.
    run: Option<RunId>,
    playback: Playback,
    /// The subject of the open menu, and the step at which it was opened.
    selection: Option<(Selection, usize)>,
    /// The node that was selected last, whose steps `Jump` visits.
    node: Option<NodeId>,
    /// Whether the timeline opens on the whole run, and not on the latest steps.
    shows_whole_run: bool,
    panels: Panels,
    sliders: Sliders,
    length_slider: Option<LengthSlider>,
    /// The mistakes that no answer may name, since a draft still hides them.
    hidden_mistakes: Vec<MistakeId>,
}

#[derive(Clone, PartialEq)]
pub enum PlayerMessage {
    Seek(usize),
    /// Go to a step, also beyond the last one that was taken.
    GoToStep(usize),
    /// Drag the playhead.
    Scrub(usize),
    /// The dragged playhead has rested for a moment.
    Rest,
    Step,
    Back,
    ToStart,
    ToEnd,
    TogglePlay,
    /// The next step of playback is due.
    Tick,
    /// Return to the last step, and play on.
    Live,
    /// The user has started (`Some`) or stopped (`None`) choosing a fault on the stage.
    Hold(Option<Hold>),
    /// Go to the next or previous step of the selected node.
    Jump {
        onward: bool,
    },
    /// Go to the next key moment, or the previous one.
    KeyMoment {
        onward: bool,
    },
    /// Make the move that a lesson asks for. Its screen takes this as Next.
    Onward,
    /// Apply instructions by hand, and reverse them after the duration, if given.
    Give(Vec<Instruction>, Option<Span>),
    /// Make a fault from a menu. After the run's end, it goes back to a moment that matters.
    PutFault(Vec<Instruction>, Option<Span>),
    Select(Option<Selection>),
    Branch(BranchId),
    NameBranch(BranchId, String),
    /// Open a run beside the others, in the section that it belongs to.
    Open(Box<Run>),
    Close(RunId),
    /// Choose which pictures are shown. With `None`, the lesson and the window's size decide.
    View(Option<View>),
    /// Show the whole run, or the last steps in full.
    ToggleWholeRun,
    /// Open Inspect at a tab, or close it.
    Inspect(Option<InspectTab>),
    /// Choose the node whose steps `Jump` visits, without opening the timeline's menu.
    ChooseNode(NodeId),
    /// Mark a line of the code as a review's mistake.
    MarkLine(LineId),
    /// Play the run of a spot on the lesson's map of weak spots with this index.
    TryMark(usize, Spot),
    FreePlay(FreePlayMessage),
    Drag(DragMessage),
    Slider(SliderMove),
    Length(LengthMessage),
    SeeAs(SeeAsMessage),
}

sendable!(PlayerMessage);
sendable!(FreePlayMessage, in PlayerMessage::FreePlay);
sendable!(DragMessage, in PlayerMessage::Drag);
sendable!(SliderMove, in PlayerMessage::Slider);
sendable!(LengthMessage, in PlayerMessage::Length);
sendable!(SeeAsMessage, in PlayerMessage::SeeAs);

impl Player {
    pub fn new(section: Section) -> Player {
        Player {
            section,
            run: None,
            playback: Playback::default(),
            selection: None,
            node: Some(opening::FIRST_SELECTED),
            shows_whole_run: true,
            panels: Panels::default(),
            sliders: Sliders::default(),
            length_slider: None,
            hidden_mistakes: Vec::new(),
        }
    }

    pub fn update(&mut self, cx: &mut PageCx, message: PlayerMessage) {
        if self.ask_panels(&mut |panel, player| panel.intercept(player, cx, &message)) {
            return;
        }
        match message {
            PlayerMessage::Seek(step) => self.seek(cx, step),
            PlayerMessage::GoToStep(step) => self.travel(cx, |run| run::go_to(run, step)),
            PlayerMessage::Scrub(step) => self.scrub(cx, step),
            PlayerMessage::Rest => self.end_animation(),
            PlayerMessage::Step => self.step(cx),
            PlayerMessage::Back => self.step_back(cx),
            PlayerMessage::ToStart => self.seek(cx, 0),
            PlayerMessage::ToEnd => self.go_to_end(cx),
            PlayerMessage::TogglePlay => self.toggle_play(cx),
            PlayerMessage::Tick => self.tick(cx),
            PlayerMessage::Live => self.go_live(cx),
            PlayerMessage::Hold(hold) => self.hold(cx, hold),
            PlayerMessage::Jump { onward } => self.jump(cx, onward),
            PlayerMessage::KeyMoment { onward } => self.go_to_key_moment(cx, onward),
            PlayerMessage::Onward => {}
            PlayerMessage::Give(instructions, lasts) => self.give(cx, &instructions, lasts),
            PlayerMessage::PutFault(instructions, lasts) => self.put_fault(cx, instructions, lasts),
            PlayerMessage::Select(selection) => self.select(cx, selection),
            PlayerMessage::Branch(branch) => self.travel(cx, |run| run.switch(branch)),
            PlayerMessage::NameBranch(branch, name) => {
                self.change(cx, |run| run.name_branch(branch, name))
            }
            PlayerMessage::Open(run) => self.open_anew(cx, *run),
            PlayerMessage::Close(id) => self.close_run(cx, id),
            PlayerMessage::View(view) => {
                cx.preferences.choose_view(view);
                self.selection = None;
            }
            PlayerMessage::ToggleWholeRun => self.shows_whole_run = !self.shows_whole_run,
            PlayerMessage::Inspect(tab) => self.inspect(cx, tab),
            PlayerMessage::ChooseNode(node) => self.node = Some(node),
            PlayerMessage::MarkLine(line) => self.mark_line(cx, line),
            PlayerMessage::TryMark(map, spot) => {
                self.run_mut(cx).teach(|lesson_state| lesson_state.try_mark(map, spot));
                self.play_to_screen(cx, true);
            }
            PlayerMessage::FreePlay(message) => self.update_free_play(cx, message),
            PlayerMessage::Drag(message) => self.update_drag(cx, message),
            PlayerMessage::Slider(moved) => self.move_slider(cx, moved),
            PlayerMessage::Length(message) => self.update_length(cx, message),
            PlayerMessage::SeeAs(message) => self.update_see_as(cx, message),
        }
    }

    /// Brings the player's own parts up to date after a message, while it is in sight.
    pub fn follow(&mut self, cx: &mut PageCx) {
        let step = self.run(cx).look().position();
        // A menu is about one moment of the run.
        self.selection.take_if(|(_, opened_at)| *opened_at != step);
        self.keep_panels(cx, &|panel, player, cx| panel.follow(player, cx));
        self.follow_lessons_see_as(cx);
        self.renew_sliders(cx);
        self.renew_length_slider(cx);
    }

    pub fn receive(&mut self, cx: &mut PageCx, news: WorkerNews) {
        self.sliders.receive(news);
        self.receive_length_track(news);
        self.ask_panels(&mut |panel, player| {
            panel.receive(player, cx, news);
            false
        });
    }

    /// Handles the player's coming into sight, or its leaving. A lesson that is left jumps to the step that it was playing to.
    pub fn set_shown(&mut self, cx: &mut PageCx, is_shown: bool) {
        if !is_shown {
            self.stop_playing(cx);
            self.selection = None;
            self.sliders.close(&mut cx.jobs);
            self.stop_length_track(cx);
        }
        self.keep_panels(cx, &|panel, player, _| panel.set_shown(player, is_shown));
    }

    pub fn section(&self) -> Section {
        self.section
    }

    pub fn selection(&self) -> Option<&Selection> {
        self.selection.as_ref().map(|(selection, _)| selection)
    }

    pub fn close_menu(&mut self) {
        self.selection = None;
    }

    pub fn node(&self) -> Option<NodeId> {
        self.node
    }

    pub fn shows_whole_run(&self) -> bool {
        self.shows_whole_run
    }

    pub fn show_whole_run(&mut self, is_whole: bool) {
        self.shows_whole_run = is_whole;
    }

    pub(crate) fn hidden_mistakes(&self) -> &[MistakeId] {
        &self.hidden_mistakes
    }

    pub fn hide_mistakes(&mut self, mistakes: Vec<MistakeId>) {
        self.hidden_mistakes = mistakes;
    }

    /// Puts back what a session has stored of the player.
    pub fn restore(
        &mut self,
        cx: &PageCx,
        run: Option<RunId>,
        node: Option<NodeId>,
        shows_whole_run: bool,
    ) {
        (self.run, self.node, self.shows_whole_run) = (run, node, shows_whole_run);
        self.forget_unknown_node(cx);
    }

    fn select(&mut self, cx: &PageCx, selection: Option<Selection>) {
        let run = self.run(cx).look();
        let about = match &selection {
            Some(Selection::Node(node) | Selection::Timer { node, .. }) => Some(*node),
            Some(Selection::Step(step)) => run.index().node(*step),
            Some(Selection::Message(_)) | None => None,
        };
        self.selection = selection.map(|selection| (selection, run.position()));
        self.node = about.or(self.node);
        self.forget_unknown_node(cx);
    }

    /// Clears the selection if the shown run lacks the selected node.
    fn forget_unknown_node(&mut self, cx: &PageCx) {
        let run = self.run(cx).look();
        if self.node.take_if(|node| run.world().health(*node).is_none()).is_some() {
            self.selection = None;
        }
    }

    fn mark_line(&mut self, cx: &mut PageCx, line: LineId) {
        self.run_mut(cx).teach(|lesson_state| {
            lesson_state
                .review_task()
                .and(lesson_state.review.as_mut())
                .map(|review| review.mark(line))
        });
        self.stop();
    }
}
