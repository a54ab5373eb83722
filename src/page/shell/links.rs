//! Follows the links that carry a run or a course, and the addresses of pictures.

use std::rc::Rc;

use faultline_arenas::program;
use faultline_engine::link;
use faultline_lessons::drafts::FirstDraft;
use faultline_lessons::plan::Plan;
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::PlayerMessage;
use faultline_player::player::cx::Effect;
use faultline_player::player::panel::Panel;
use faultline_player::player::run::Run;
use faultline_player::player::scripts::{self, Linked};
use faultline_player::questions::comparison::close_comparison;
use faultline_player::questions::comparison::list::RivalList;
use faultline_player::questions::fixes::is_why_behind_undo;
use faultline_player::questions::picture_link::{WITH, open_picture, split_address, split_link};
use faultline_player::questions::weak_spots::{is_map_behind_undo, repaint_weak_spots};
use faultline_player::questions::why::close_why;

use super::state::State;
use crate::page::sections::Screens;
use crate::page::sections::code::CodeMessage;

/// Tells whether a program's interpreter or parser is still missing. Without it, the program has no steps for a link's moves.
fn lacks_language() -> bool {
    program::awaited().is_some_and(|language| !language.is_loaded())
}

impl State {
    /// Opens a link, or what can be read of it, and says what is wrong with it.
    pub(crate) fn follow_link(&mut self, fragment: &str) {
        let fragment = &fragment.replace("%2F", "/");
        if let Some((route, link)) = split_address(fragment) {
            self.follow_picture_address(route, link);
        } else if let Some(route) = Route::parse(fragment) {
            self.follow_route(&route);
        } else if let Some((plan, trouble)) = self.cx.read_course(fragment) {
            self.perform(&mut |state| {
                plan.clone().into_iter().for_each(|plan| state.open_course(plan))
            });
            let notice = trouble.or(self.cx.notice()).filter(|_| !lacks_language());
            self.cx.set_notice(notice);
            self.waiting_link = lacks_language().then(|| fragment.clone());
        } else {
            self.follow_run_link(fragment, None);
        }
    }

    fn follow_route(&mut self, route: &Route) {
        let (player, cx) = self.player_mut();
        player.close_panel::<RivalList>(cx);
        close_comparison(player, cx);
        close_why(player, cx);
        player.close_see_as(cx);
        if *route != self.route() {
            self.perform(&mut |state| state.go(route));
            let (player, cx) = self.player_mut();
            player.stop_playing(cx);
            cx.dismiss_if(Notice::is_of_a_run);
            self.perform(&mut |state| state.cx.queue(Effect::BeginPlaying));
        }
    }

    /// Opens a course: at its title in Teach while presenting, or else in Learn where the learner stopped.
    fn open_course(&mut self, plan: Plan) {
        if plan.lessons.is_empty() {
            return;
        }
        if self.cx.is_presenting() {
            self.cx.enter(Section::Teach);
            self.teach.run_screen_mut().begin_course(&mut self.cx, plan);
        } else {
            self.learn.follow_course(&mut self.cx, plan);
        }
    }

    /// Opens the run of a link, in `draft` if its address names one.
    fn follow_run_link(&mut self, fragment: &str, draft: Option<Rc<FirstDraft>>) {
        let (link, picture) = split_link(fragment);
        let linked = scripts::open_link(self.cx.lang(), link);
        let may_have_program = linked.as_ref().is_ok_and(|linked| match linked {
            Linked::Run(run, _) => run.look().setup().entry.knobs.language().is_some(),
            Linked::Text(..) => true,
        });
        if may_have_program && lacks_language() {
            return self.waiting_link = Some(fragment.to_owned());
        }
        match linked {
            Ok(Linked::Run(mut run, trouble)) => {
                let arena = run.look().setup().entry.arena;
                run.draft = run.draft.take().or(draft.filter(|draft| {
                    draft.setup.entry.arena == arena && run.lesson_state().is_none()
                }));
                self.perform(&mut |state| {
                    state.cx.enter(run.section);
                    state.cx.queue(PlayerMessage::Open(run.clone()));
                });
                self.cx.set_notice(
                    trouble.map(Notice::Linked).or(picture.is_empty().then_some(Notice::Opened)),
                );
                if !picture.is_empty() {
                    let (player, cx) = self.player_mut();
                    open_picture(player, cx, picture);
                }
            }
            Ok(Linked::Text(text, trouble)) => {
                self.code[Editor::Script as usize]
                    .update(&mut self.cx, CodeMessage::Open(Editor::Script, text));
                self.cx.notify(Notice::Link(trouble));
            }
            Err(trouble) => self.cx.notify(Notice::Link(trouble)),
        }
    }

    /// Returns the address of the comparison, the map or the explanation that is shown.
    pub(crate) fn picture_address(&self) -> Option<String> {
        let link = self.player().panels().find_map(Panel::link)?;
        Some(format!("{}{WITH}{link}", self.run_screen().addressed_run(&self.cx).route()))
    }

    fn follow_picture_address(&mut self, route: &str, link: &str) {
        let is_shown = self.shows_player();
        let (player, cx) = self.player_mut();
        // In a run that was opened from Why?, See as or a map of weak spots, Back acts as Undo.
        if is_shown
            && (is_map_behind_undo(player, cx, link)
                || is_why_behind_undo(player, cx, link)
                || player.is_see_as_behind_undo(cx, link))
        {
            return player.undo(cx);
        }
        let ((run, picture), parsed) = (split_link(link), Route::parse(route));
        if let Some(parsed) = &parsed
            && let Ok(shared) = link::unpack(run)
            && self.return_to_script(parsed, &shared.text)
        {
            let (player, cx) = self.player_mut();
            player.close_panel::<RivalList>(cx);
            open_picture(player, cx, picture);
            self.waiting_link = lacks_language().then(|| format!("{route}{WITH}{link}"));
        } else {
            self.follow_run_link(
                link,
                if let Some(Route::Draft(entry)) = parsed { FirstDraft::of(entry) } else { None },
            );
        }
    }

    /// Shows the run at `route` whose script equals `script`. Returns whether such a run exists.
    fn return_to_script(&mut self, route: &Route, script: &str) -> bool {
        let has_script = |run: &Run| scripts::shared(&run.copy_at_last_step()).0 == script;
        if matches!(route, Route::Lesson { .. }) {
            self.follow_route(route);
            return self.shows_player() && has_script(self.run());
        }
        let is_wanted = |run: &Run| run.route() == *route && has_script(run);
        let found = if is_wanted(self.run()) {
            Some(self.player().run_id(&self.cx))
        } else {
            self.cx.runs.find(is_wanted)
        };
        found.inspect(|id| self.perform(&mut |state| state.show_run(*id))).is_some()
    }

    /// Replays the shown run from its script, or opens the link that has waited, now that an interpreter has loaded.
    pub(super) fn play_again(&mut self) {
        if let Some(link) = self.waiting_link.take() {
            return self.follow_link(&link);
        }
        let (screen, cx) = self.run_screen_mut();
        let (id, run) = (screen.player.run_id(cx), screen.run(cx));
        // Steps taken without the interpreter differ from the script's, so replay an unchanged run from its source.
        let is_unchanged = run.origin.as_ref().is_some_and(|origin| origin.is_of(&run.look()));
        let script = match run.script() {
            Some(own) if is_unchanged => own.source.to_string(),
            _ => scripts::shared(run).0,
        };
        // Somebody may have gone on to another run while the interpreter was loading.
        let has_program = run.look().setup().entry.knobs.run_programs();
        if has_program && run.is_at_fix() {
            screen.show_attempt(cx, false);
        } else if has_program && let Ok((run, _)) = scripts::open(cx.lang(), &script) {
            cx.runs.replace(id, run);
            screen.player.close_menu();
        }
        repaint_weak_spots(&mut screen.player, cx);
    }
}
