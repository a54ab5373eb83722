//! The page's message, and the way of each to its owner. Nothing here touches the browser; `view::store` does that.
//!
//! The handlers that the first screen does not need are `#[inline(never)]`, which keeps them out of the first download.

use faultline_lab::Command;
use faultline_lab::message::FromWorker;
use faultline_lessons::listings::twin::twin;
use faultline_player::base::choices::{Dialog, DisplayMode};
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::PlayerMessage;
use faultline_player::player::cx::Effect;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::questions::sheet::panel::SheetMessage;
use faultline_player::questions::why::WhyMessage;
use faultline_player::questions::{self, QuestionMessage};

use super::state::State;
use crate::page::sections::code::CodeMessage;
use crate::page::sections::learn::LearnMessage;
use crate::page::sections::learn::repair::RepairMessage;
use crate::page::sections::learn::repair::checks::is_covered_by_checks;
use crate::page::sections::learn::table::TableMessage;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::playground::PlaygroundMessage;
use crate::page::sections::teach::TeachMessage;
use crate::page::sections::teach::homework::HomeworkMessage;

/// The most times that the screen is brought up to date after one message. Another time is needed only after an effect.
const MOST_ROUNDS: usize = 4;

macro_rules! message {
    ($($owner:ident($message:ty),)*) => {
        /// A message, by its owner.
        #[derive(Clone)]
        pub(crate) enum Message { $($owner($message),)* }

        impl Message {
            pub(crate) fn of(sent: &AnyMessage) -> Option<Message> {
                None$(.or_else(|| sent.get().cloned().map(Message::$owner)))*
            }
        }
    };
}

message! {
    Page(PageMessage),
    Effect(Effect),
    Preferences(PreferencesMessage),
    Player(PlayerMessage),
    Question(QuestionMessage),
    Lesson(LessonMessage),
    Class(ClassMessage),
    Table(TableMessage),
    Repair(RepairMessage),
    Homework(HomeworkMessage),
    Learn(LearnMessage),
    Playground(PlaygroundMessage),
    Code(CodeMessage),
    Teach(TeachMessage),
}

impl Message {
    /// Tells whether the user has moved on with this message. That dismisses the answer to their last action.
    fn is_deliberate(&self) -> bool {
        use PageMessage::{AskWhy, Hidden, Notice, Worker};
        match self {
            Message::Page(message) => {
                !matches!(message, Worker(_) | Hidden(_) | Notice(_) | AskWhy(_))
            }
            Message::Player(message) => !matches!(
                message,
                PlayerMessage::Tick
                    | PlayerMessage::Hold(_)
                    | PlayerMessage::Drag(_)
                    | PlayerMessage::Slider(_)
                    | PlayerMessage::Length(_)
            ),
            Message::Preferences(message) => !matches!(message, PreferencesMessage::ShowCode(None)),
            Message::Question(message) => {
                matches!(message, QuestionMessage::Sheet(_) | QuestionMessage::Fixes(_))
            }
            Message::Class(message) => !matches!(message, ClassMessage::Report(_)),
            Message::Lesson(_) | Message::Code(_) | Message::Playground(_) => true,
            _ => false,
        }
    }
}

impl State {
    /// Handles a message. Every change of state goes through this method.
    pub fn send(&mut self, message: impl Into<AnyMessage>) {
        Message::of(&message.into()).into_iter().for_each(|message| self.update(message));
    }

    pub(crate) fn update(&mut self, message: Message) {
        let slide = |state: &State| (state.route(), state.run_screen().slide_position());
        let (section, before, answers) = (self.cx.section(), slide(self), self.cx.open_answers());
        let was_warned = self.cx.notice() == Some(Notice::Asking);
        if message.is_deliberate() {
            self.cx.dismiss_if(Notice::is_answer);
            self.player_mut().0.end_animation();
        }
        self.perform(&mut |state| state.dispatch(message.clone(), was_warned));
        if before != slide(self) {
            let (screens, cx) = self.section_mut(section);
            screens.run_screen_mut().leave_exercise(cx);
            cx.drop_stale_countdown();
        }
        self.follow();
        if let Some(before) = answers {
            self.cx.note_answers(&before);
        }
    }

    /// Makes a change, tells the players that it hides or shows, and handles its effects.
    pub(crate) fn perform(&mut self, change: &mut dyn FnMut(&mut State)) {
        let in_sight = |state: &State| (state.cx.section(), state.shows_player());
        let (section, was_shown) = in_sight(self);
        change(self);
        if (section, was_shown) != in_sight(self) {
            if was_shown || section != self.cx.section() {
                let (screens, cx) = self.section_mut(section);
                screens.run_screen_mut().player.set_shown(cx, false);
            }
            if self.shows_player() {
                let (player, cx) = self.player_mut();
                player.set_shown(cx, true);
            }
        }
        for effect in self.cx.take_effects().iter().filter_map(Message::of) {
            self.perform(&mut |state| state.dispatch(effect.clone(), false));
        }
    }

    fn dispatch(&mut self, message: Message, was_warned: bool) {
        let (section, is_shown) = (self.cx.section(), self.shows_player());
        match (message, section) {
            (Message::Page(message), _) => self.update_page(message),
            (Message::Effect(effect), _) => self.take_effect(effect),
            (Message::Preferences(message), _) => self.cx.preferences.update(message),
            (Message::Player(message), _) => {
                // Beside an editor, a fault stays where it is put.
                let message = match message {
                    PlayerMessage::PutFault(all, lasts) if !is_shown => {
                        PlayerMessage::Give(all, lasts)
                    }
                    other => other,
                };
                let (screen, cx) = self.run_screen_mut();
                screen.update_player(cx, message);
            }
            (Message::Question(message), _) => self.ask(message),
            (Message::Lesson(message), _) => {
                if self.enter_lesson_for(&message) {
                    let (screen, cx) = self.run_screen_mut();
                    screen.update(cx, message, was_warned);
                }
            }
            (Message::Class(message), _) => {
                let (screen, cx) = self.run_screen_mut();
                screen.update_class(cx, message, is_shown);
            }
            (Message::Homework(message), _) => {
                let (screen, cx) = self.run_screen_mut();
                screen.update_homework(cx, message);
            }
            (Message::Table(message), Section::Learn) => {
                self.learn.update_table(&mut self.cx, message)
            }
            (Message::Table(message), _) => self.playground.update_table(&mut self.cx, message),
            (Message::Repair(_), Section::Code(editor)) => {
                self.code[editor as usize].step_through(&mut self.cx)
            }
            (Message::Repair(message), _) => self.learn.update_level(&mut self.cx, message),
            (Message::Learn(message), _) => self.learn.update(&mut self.cx, message),
            (Message::Playground(message), _) => self.playground.update(&mut self.cx, message),
            (Message::Code(message), _) => {
                self.code[message.editor() as usize].update(&mut self.cx, message)
            }
            (Message::Teach(message), _) => self.teach.update(&mut self.cx, message),
        }
    }

    fn update_page(&mut self, message: PageMessage) {
        match message {
            PageMessage::Go(route) => {
                self.go(&route);
                self.cx.queue(Effect::BeginPlaying);
            }
            PageMessage::Follow(fragment) => self.follow_link(&fragment),
            PageMessage::Arrive(mode, fragment) => {
                self.cx.window.mode = mode;
                self.follow_link(&fragment);
            }
            PageMessage::AskWhy(law) => {
                self.ask(QuestionMessage::Why(WhyMessage::Toggle { law, found: None }))
            }
            PageMessage::AskLaboratory(command) => {
                self.ask(QuestionMessage::Sheet(SheetMessage::Ask(command, None)))
            }
            PageMessage::Escape => {
                let (screen, cx) = self.run_screen_mut();
                screen.escape(cx);
            }
            PageMessage::Dialog(dialog) => {
                let (screen, cx) = self.run_screen_mut();
                if dialog == Some(Dialog::Slides) {
                    screen.close_solution(cx);
                }
                match dialog {
                    Some(dialog) => cx.open_dialog(dialog),
                    None => _ = cx.close_dialog(),
                }
            }
            PageMessage::DialogClosed(dialog) if self.cx.dialog() == Some(dialog) => {
                _ = self.cx.close_dialog()
            }
            PageMessage::DialogClosed(_) => {}
            PageMessage::Notice(notice) => self.cx.set_notice(notice),
            PageMessage::Present if self.cx.is_presenting() => {
                self.cx.window.mode = DisplayMode::Whole
            }
            PageMessage::Present | PageMessage::Speak => {
                let (screen, cx) = self.run_screen_mut();
                screen.begin_presenting(cx);
            }
            PageMessage::Edit(editor) => self.edit(editor),
            PageMessage::EditTwin => {
                let twin = twin(self.run().look().setup(), self.cx.lang());
                twin.into_iter()
                    .for_each(|twin| self.cx.queue(CodeMessage::EditProgram(twin.into(), None)));
            }
            PageMessage::Undelete(at) if self.shows_player() && self.run().deletion == Some(at) => {
                let (player, cx) = self.player_mut();
                player.undo(cx);
            }
            PageMessage::Undelete(at) => self.cx.undelete(at),
            PageMessage::OpenProgress(text) => {
                let texts = self.texts();
                self.cx.open_progress(text, &texts);
            }
            PageMessage::Hidden(is_hidden) => self.cx.window.is_hidden = is_hidden,
            PageMessage::PlayAgain => self.play_again(),
            PageMessage::Worker(text) => self.receive(text.as_deref()),
        }
    }

    fn take_effect(&mut self, effect: Effect) {
        match effect {
            Effect::Go(route) => self.go(&route),
            Effect::Enter(section) => self.cx.enter(section),
            Effect::ShowPlayer => {
                if self.player().shows_own_run(&self.cx) {
                    self.show_player();
                }
            }
            Effect::ShowRun(id) => self.show_run(id),
            Effect::BeginPlaying => {
                if self.shows_player() {
                    let (player, cx) = self.player_mut();
                    player.begin_playing(cx);
                }
            }
            Effect::Draft(entry, event) => {
                let now = self.cx.now();
                self.cx.progress.note_fix(entry, &event, now);
            }
            Effect::RestoreDraft(entry, at) => self.cx.restore_draft(entry, at),
        }
    }

    /// Passes a question to the player. A table, a rush hour and a transfer's checks have their own answers to some.
    #[inline(never)]
    fn ask(&mut self, message: QuestionMessage) {
        let (id, is_shown) = (self.player().run_id(&self.cx), self.shows_player());
        let sheet =
            if let QuestionMessage::Sheet(message) = &message { Some(message) } else { None };
        let rush = self
            .playground
            .rush_behind_curves(&self.cx)
            .filter(|_| self.cx.section() == Section::Playground);
        match (sheet, self.route()) {
            (Some(SheetMessage::Visit(cell)), Route::Table(_) | Route::Protocols(_)) => {
                self.cx.queue(TableMessage::OpenCell(*cell))
            }
            (Some(SheetMessage::Leave), _) if let Some(rush) = rush => self.go(&rush),
            (Some(SheetMessage::Ask(Command::BreakAny, None)), _)
                if is_covered_by_checks(self.run()) =>
            {
                match self.run().back_to_level() {
                    Some(level) => self.go(&level),
                    None => self.code[Editor::Python as usize].check_run(&mut self.cx, id),
                }
            }
            // A question about a script's run leads from the editor to that run.
            (Some(SheetMessage::Ask(..)), Route::Home(Section::Code(Editor::Script)))
                if self.player().shows_own_run(&self.cx) =>
            {
                self.show_player();
                self.cx.queue(message);
            }
            _ if is_shown
                || self.editor_shown().is_some()
                    && matches!(message, QuestionMessage::Sheet(_) | QuestionMessage::Why(_)) =>
            {
                let (player, cx) = self.player_mut();
                questions::update(player, cx, message);
            }
            _ => {}
        }
    }

    /// Offers a report to the owners of all jobs. `None` means that the worker has failed.
    #[inline(never)]
    fn receive(&mut self, text: Option<&str>) {
        let report = text.and_then(FromWorker::read);
        // The user did not request the colours of a fault's slider, so that failure gets no notice.
        let is_told = report.is_none() && !self.player().awaits_length_track();
        for section in Section::ALL {
            let (screens, cx) = self.section_mut(section);
            screens.receive(cx, report.as_ref());
            screens.run_screen_mut().receive(cx, report.as_ref());
        }
        if is_told {
            self.cx.notify(if text.is_some() { Notice::Updated } else { Notice::NoLab });
        }
    }

    /// Lets the open screen bring itself up to date.
    pub(crate) fn follow(&mut self) {
        self.perform(&mut |state| {
            let is_shown = state.shows_player();
            let (screen, cx) = state.run_screen_mut();
            screen.follow_lead(cx, is_shown);
        });
        for _ in 0..MOST_ROUNDS {
            let (screens, cx) = self.section_mut(self.cx.section());
            if screens.shows_player() {
                screens.run_screen_mut().follow(cx);
            } else {
                cx.runs.note_home();
            }
            screens.follow(cx);
            if !cx.has_effects() {
                break;
            }
            self.perform(&mut |_| {});
        }
        let (is_shown, section) = (self.shows_player(), self.cx.section());
        self.cx.classroom.is_projected =
            self.cx.is_presenting() || self.cx.classroom.is_projected && is_shown;
        if is_shown || !matches!(section, Section::Learn | Section::Teach) {
            self.cx.progress.forget_opened_file();
        }
        // The clocks come last: any later change to the run would invalidate the planned leg.
        self.playground.follow_rush(&mut self.cx);
        let (player, cx) = self.player_mut();
        player.keep_flowing(cx);
    }
}
