//! Learn: the map, and the lessons.

pub(crate) mod answers;
mod challenge;
pub(crate) mod course;
pub(crate) mod find;
pub(crate) mod goal_work;
#[cfg(test)]
mod introduction_tests;
#[cfg(test)]
mod move_tests;
pub(crate) mod plain;
#[cfg(test)]
mod recipe_tests;
pub(crate) mod repair;
pub(crate) mod stops;
pub(crate) mod table;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use faultline_engine::words::Text;
use faultline_lessons::levels::Level;
use faultline_player::base::jobs::{Job, WorkerNews};
use faultline_player::base::message::sendable;
use faultline_player::base::notice::Notice;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use yew::Html;

use super::crumb::crumb;
use super::lesson::RunScreen;
use super::teach::homework;
use super::teach::homework::view::student;
use super::{Screens, SectionCx, UNKNOWN, front_page};
use crate::page::sections::learn::repair::level_route;
use repair::checks::Checks;
use stops::Stop;
use table::{TableMessage, TableSubject, Tables};

const NO_HOMEWORK: Text = Text::new(
    "This link to a homework is cut off or changed. Copy the whole address, or ask for it again.",
    "这个作业链接不完整或被改动过。请复制完整的地址，或请对方重发。",
);

#[derive(Clone, PartialEq)]
pub(crate) struct Learn {
    screen: LearnScreen,
    run_screen: RunScreen,
    map: Map,
    tables: Tables,
    checks: Checks,
    /// The search for the open challenge's par.
    par_job: Option<Job>,
    /// The stop that the screen showed after the last message.
    shown_stop: Option<Stop>,
}

#[derive(Clone, Copy, PartialEq)]
enum LearnScreen {
    Map,
    /// A chapter's table of designs.
    Table(TableSubject),
    Homework,
    /// A level of Repair the code.
    Level(&'static Level),
    Run,
}

/// The map as the learner has left it.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Map {
    pub(crate) query: String,
    /// The ids of the expanded chapters and appendices.
    pub(crate) unfolded: Vec<String>,
}

#[derive(Clone, PartialEq)]
pub enum LearnMessage {
    Find(String),
    /// Empty the finder, whose results would hide the map.
    ClearQuery,
    Unfold(&'static str, bool),
    /// Stop following a trainer's course. Its ticks stay.
    LeaveCourse,
    RestartCourse,
    /// Open the challenge that the map offers for the lesson with this id.
    TakeChallenge(&'static str),
    /// Start the challenge of a lesson's `challenge` line, or end the current one.
    Challenge(Option<&'static str>),
}

sendable!(LearnMessage);

impl Learn {
    pub(crate) fn new(map: Map) -> Learn {
        Learn {
            screen: LearnScreen::Map,
            run_screen: RunScreen::new(Section::Learn),
            map,
            tables: Tables::default(),
            checks: Checks::default(),
            par_job: None,
            shown_stop: None,
        }
    }

    pub(crate) fn map(&self) -> &Map {
        &self.map
    }

    #[inline(never)]
    pub(crate) fn update(&mut self, cx: &mut SectionCx, message: LearnMessage) {
        match message {
            LearnMessage::Find(query) => (self.map.query, cx.progress.opened) = (query, None),
            LearnMessage::ClearQuery => self.map.query.clear(),
            LearnMessage::Unfold(id, is_open) => {
                self.map.unfolded.retain(|unfolded| unfolded != id);
                self.map.unfolded.extend(is_open.then(|| id.to_owned()));
            }
            LearnMessage::LeaveCourse => cx.leave_course(),
            LearnMessage::RestartCourse => self.restart_course(cx),
            LearnMessage::TakeChallenge(id) => self.take_challenge(cx, id),
            LearnMessage::Challenge(lesson) => self.set_challenge(cx, lesson),
        }
    }

    pub(crate) fn update_table(&mut self, cx: &mut SectionCx, message: TableMessage) {
        self.tables.update(&mut self.run_screen.player, cx, message);
    }
}

impl Screens for Learn {
    fn run_screen(&self) -> &RunScreen {
        &self.run_screen
    }

    fn run_screen_mut(&mut self) -> &mut RunScreen {
        &mut self.run_screen
    }

    fn shows_player(&self) -> bool {
        self.screen == LearnScreen::Run
    }

    fn show_player(&mut self) {
        self.screen = LearnScreen::Run;
    }

    fn open(&mut self, cx: &mut SectionCx, route: &Route) {
        cx.enter_home(Section::Learn);
        let screen = match route {
            Route::Table(chapter) => {
                Ok(LearnScreen::Table(self.tables.open(TableSubject::Designs(chapter))))
            }
            Route::Homework(tasks) => {
                cx.take_homework(tasks).map(|()| LearnScreen::Homework).ok_or(NO_HOMEWORK)
            }
            Route::Repair(id) => cx.progress.level_named(id).map(LearnScreen::Level).ok_or(UNKNOWN),
            _ => Ok(LearnScreen::Map),
        };
        self.screen = screen.unwrap_or(LearnScreen::Map);
        if let Err(why) = screen {
            let notice = Notice::Link(why.say(cx.lang()).into());
            cx.notify(notice);
        }
        if self.screen != LearnScreen::Map {
            self.run_screen.player.uncover(cx);
        }
    }

    fn home(&self, cx: &SectionCx) -> (Route, String) {
        let lang = cx.lang();
        match self.screen {
            LearnScreen::Table(subject) => subject.home(lang),
            LearnScreen::Homework if let Some(route) = cx.progress.homework_route() => {
                (route, homework::view::TITLE.say(lang).into())
            }
            LearnScreen::Level(level) => {
                (level_route(level), [level.title.say(lang), repair::TITLE.say(lang)].join(" · "))
            }
            _ => front_page(cx),
        }
    }

    fn view(&self, cx: &SectionCx) -> Html {
        match self.screen {
            LearnScreen::Table(_) => self.tables.view(cx),
            LearnScreen::Homework => student::screen(cx),
            LearnScreen::Level(level) => {
                repair::view::level::screen(cx, level, self.checks.of(level.id))
            }
            LearnScreen::Map | LearnScreen::Run => view::home(self, cx),
        }
    }

    fn crumb(&self, cx: &SectionCx) -> Html {
        self.tables
            .crumb(self.run_screen.run(cx), cx.lang())
            .unwrap_or_else(|| crumb(&self.run_screen, cx))
    }

    fn follow(&mut self, cx: &mut SectionCx) {
        match self.screen {
            LearnScreen::Table(_) => self.tables.ask(cx),
            LearnScreen::Level(level) => self.ask_for_checks(cx, level),
            LearnScreen::Run => self.ask_for_par(cx),
            LearnScreen::Map | LearnScreen::Homework => {}
        }
        self.note_stop(cx);
    }

    fn receive(&mut self, cx: &mut SectionCx, news: WorkerNews) {
        self.tables.receive(news);
        self.receive_par(cx, news);
        if let Some((level, text)) = self.checks.receive(news) {
            cx.progress.repairs.entry(level).solved = text;
        }
    }
}
