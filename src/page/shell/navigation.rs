//! The ways between the sections and their screens.

use faultline_lab::weak_spots;
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::panel::Coverage;
use faultline_player::player::runs::RunId;
use faultline_player::questions::weak_spots::{
    ShownMap, SpotsMessage, close_weak_spots, map_behind_undo, weak_spots_route,
};
use faultline_player::questions::why::close_why;

use super::state::State;
use crate::page::sections::UNKNOWN;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::teach::TeachMessage;
use crate::page::sections::teach::editor::SlideEditor;

impl State {
    pub(crate) fn route(&self) -> Route {
        if !self.shows_player() {
            return self.open_section().home(&self.cx).0;
        }
        weak_spots_route(self.player())
            .unwrap_or_else(|| self.run_screen().addressed_run(&self.cx).route())
    }

    /// Returns the title of the home, lesson or run that is shown.
    pub(crate) fn title(&self) -> String {
        if !self.shows_player() {
            return self.open_section().home(&self.cx).1;
        }
        let (lang, title) = (self.cx.lang(), self.run().title(self.cx.lang()));
        if self.player().has_panel::<ShownMap>() {
            [weak_spots::words::TITLE.say(lang), &title].join(" · ")
        } else {
            title
        }
    }

    /// Returns a route for each of the four sections: the home of the open one, and the last screen of the others.
    pub(crate) fn ways(&self) -> [Route; 4] {
        let code =
            self.cx.visited().iter().copied().rfind(|section| matches!(section, Section::Code(_)));
        [
            Section::Learn,
            Section::Playground,
            code.unwrap_or(Section::Code(Editor::Sql)),
            Section::Teach,
        ]
        .map(|section| {
            let (screens, is_left) = (self.section(section), section != self.cx.section());
            let run = screens.run_screen().run(&self.cx);
            // A lesson that is still at its cover has no progress to resume.
            let is_begun =
                screens.shows_player() && run.section == section && !run.is_at_prologue();
            let rush = self.playground.rush_route().filter(|_| section == Section::Playground);
            let slides = self.teach.editor_shown().filter(|_| section == Section::Teach);
            is_begun
                .then(|| run.route())
                .or(rush)
                .or(slides.map(SlideEditor::route))
                .filter(|_| is_left)
                .unwrap_or(Route::Home(section))
        })
    }

    pub(crate) fn go(&mut self, route: &Route) {
        let from = self.route();
        let (player, cx) = self.player_mut();
        close_why(player, cx);
        close_weak_spots(player, cx);
        player.close_see_as(cx);
        cx.close_dialog();
        cx.dismiss_if(Notice::is_answer);
        cx.enter(route.section());
        let is_shown_run = self.player().shows_own_run(&self.cx) && *route == self.run().route();
        match route {
            Route::WeakSpots(section, entry, fault) => {
                // A map of a draft's run stays in the draft.
                let is_there = self.shows_player()
                    && self.run().is_free()
                    && self.run().look().setup().entry.id == entry.id;
                if !is_there {
                    self.cx.go(&Route::Run(*section, entry));
                }
                self.cx.queue(SpotsMessage::Follow(fault.clone()));
            }
            _ if let Some(switch) = self.playground.switch_back_to(&self.cx, route) => {
                self.playground.update_draft(&mut self.cx, switch)
            }
            Route::Draft(entry) => self.playground.open_draft(&mut self.cx, entry),
            Route::Rush(text) => self.playground.open_rush(&mut self.cx, text, from),
            _ if is_shown_run => self.show_player(),
            Route::Run(_, entry) => {
                let (player, cx) = self.player_mut();
                player.return_to(cx, entry);
            }
            Route::Lesson { id, part, .. } if let Some(lesson) = faultline_lessons::find(id) => {
                self.enter_lessons();
                let (screen, cx) = self.run_screen_mut();
                screen.open_screen(cx, lesson, part);
            }
            _ => {
                let (screens, cx) = self.section_mut(route.section());
                screens.open(cx, route);
                if let Route::Lesson { .. } = route {
                    let notice = Notice::Link(UNKNOWN.say(cx.lang()).into());
                    cx.notify(notice);
                }
            }
        }
    }

    /// Shows a run in its section.
    pub(crate) fn show_run(&mut self, id: RunId) {
        let section = self.cx.runs[id].section;
        self.cx.enter(section);
        self.show_player();
        let (player, cx) = self.player_mut();
        player.show_run(cx, id);
    }

    /// Switches to Learn, unless Teach is open.
    fn enter_lessons(&mut self) {
        if self.cx.section() != Section::Teach {
            self.cx.enter(Section::Learn);
        }
    }

    /// Enters the section whose lesson a message is for. Returns `false` if it is for none.
    pub(super) fn enter_lesson_for(&mut self, message: &LessonMessage) -> bool {
        let turns = matches!(message, LessonMessage::Turn { .. } | LessonMessage::Clicker { .. });
        if turns && !self.shows_player() {
            return false;
        }
        // A presentation goes on from a run in another section, unless a panel takes the press.
        let resumes = *message == LessonMessage::Resume
            || turns
                && self.cx.is_presenting()
                && self.player().cover() < Coverage::Picture
                && map_behind_undo(self.player(), &self.cx).is_none();
        if let LessonMessage::Open(_) = message {
            self.enter_lessons();
        } else if resumes
            && let Some(id) = self.run_screen().lesson_at(&self.cx).or(self.cx.latest_lesson())
        {
            let section = self.cx.runs[id].section;
            self.cx.enter(section);
            self.show_player();
        }
        true
    }

    /// Goes from the shown run to its text in an editor. A presentation stays at its slide.
    pub(super) fn edit(&mut self, editor: Editor) {
        let id = self.player().run_id(&self.cx);
        let lesson = self.run().script().filter(|_| editor == Editor::Script);
        let kept =
            lesson.map(|lesson| lesson.id).filter(|id| self.cx.progress.own_lessons().contains(id));
        match self.run().back_to_level().filter(|_| editor != Editor::Script) {
            _ if !self.shows_player() => self.go(&Route::Home(Section::Code(editor))),
            _ if self.run_screen().shows_slides(&self.cx) => {}
            Some(level) => self.go(&level),
            None if let Some(kept) = kept => self.cx.queue(TeachMessage::Edit(kept)),
            None => self.code[editor as usize].edit_run(&mut self.cx, id),
        }
    }
}
