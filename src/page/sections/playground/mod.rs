//! The Playground: every protocol, its first draft, and its rush hour.

pub(crate) mod choice;
pub(crate) mod draft;
pub(crate) mod rush;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use faultline_engine::words::{self, Text};
use faultline_player::base::jobs::WorkerNews;
use faultline_player::base::message::sendable;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::cx::Effect;
use faultline_player::player::free_play::without_story;
use faultline_player::player::runs::RunId;
use faultline_player::questions::explore::tool;
use faultline_player::widgets::context::{Link, way_back};
use yew::prelude::*;

use super::crumb::ALL_PROTOCOLS;
use super::learn::table::{TableMessage, TableSubject, Tables};
use super::lesson::RunScreen;
use super::{Screens, SectionCx, front_page};
use draft::{DraftMessage, OpenDraft};
use rush::{Rush, RushMessage};

#[derive(Clone, PartialEq)]
pub(crate) struct Playground {
    screen: PlaygroundScreen,
    run_screen: RunScreen,
    /// The text in the finder.
    query: String,
    tables: Tables,
    /// The rush hour that was opened last.
    rush: Option<Rush>,
}

#[derive(Clone, PartialEq)]
enum PlaygroundScreen {
    Protocols,
    /// The table of an arena's protocols.
    Table(TableSubject),
    RushHour,
    /// A run outside any draft.
    Run,
    Draft(Box<OpenDraft>),
}

#[derive(Clone, PartialEq)]
pub(crate) enum PlaygroundMessage {
    Resume(RunId),
    /// Show only the protocols that match this query.
    Find(String),
    Draft(DraftMessage),
    Rush(RushMessage),
}

sendable!(PlaygroundMessage);
sendable!(DraftMessage, in PlaygroundMessage::Draft);
sendable!(RushMessage, in PlaygroundMessage::Rush);

impl Playground {
    /// Draws the Playground's own entries of Explore, if it is the open section.
    pub(crate) fn tools(&self, cx: &SectionCx) -> Html {
        const HOW_MANY: Text =
            Text::new("How many of 1,000 customers are harmed?", "1000 个用户里有多少会受损？");
        let (run, lang) = (self.run_screen.run(cx), cx.lang());
        let is_offered =
            cx.section() == Section::Playground && run.is_free() && self.back_to_rush(cx).is_none();
        let rush = is_offered.then(|| self.rush_of(&without_story(run.look().setup()))).flatten();
        html! {
            if let Some(to) = rush {
                { tool(html! { <Link {to}>{ words::rush::TITLE.say(lang) }</Link> }, HOW_MANY, lang) }
            }
        }
    }

    pub(crate) fn new(query: String) -> Playground {
        Playground {
            screen: PlaygroundScreen::Protocols,
            run_screen: RunScreen::new(Section::Playground),
            query,
            tables: Tables::default(),
            rush: None,
        }
    }

    pub(crate) fn query(&self) -> &str {
        &self.query
    }

    #[inline(never)]
    pub(crate) fn update(&mut self, cx: &mut SectionCx, message: PlaygroundMessage) {
        match message {
            PlaygroundMessage::Find(query) => self.query = query,
            PlaygroundMessage::Resume(id) => {
                if id != self.run_screen.player.run_id(cx) {
                    self.run_screen.player.uncover(cx);
                }
                cx.queue(Effect::ShowRun(id));
                cx.queue(Effect::BeginPlaying);
            }
            PlaygroundMessage::Draft(message) => self.update_draft(cx, message),
            PlaygroundMessage::Rush(message) => self.update_rush(cx, message),
        }
    }

    pub(crate) fn update_table(&mut self, cx: &mut SectionCx, message: TableMessage) {
        self.tables.update(&mut self.run_screen.player, cx, message);
    }
}

impl Screens for Playground {
    fn run_screen(&self) -> &RunScreen {
        &self.run_screen
    }

    fn run_screen_mut(&mut self) -> &mut RunScreen {
        &mut self.run_screen
    }

    fn shows_player(&self) -> bool {
        matches!(self.screen, PlaygroundScreen::Run | PlaygroundScreen::Draft(_))
    }

    fn show_player(&mut self) {
        if !self.shows_player() {
            self.screen = PlaygroundScreen::Run;
        }
    }

    fn open(&mut self, cx: &mut SectionCx, route: &Route) {
        cx.enter_home(Section::Playground);
        self.screen = PlaygroundScreen::Protocols;
        if let Route::Protocols(arena) = route {
            self.screen = PlaygroundScreen::Table(self.tables.open(TableSubject::Protocols(arena)));
            self.run_screen.player.uncover(cx);
            // A cell's run may have the same address as the user's run. Back and a reload must find the user's run.
            if let Some(id) =
                self.tables.run_behind(cx).filter(|id| cx.runs[*id].section == Section::Playground)
            {
                cx.runs.note_shown(id);
                self.run_screen.player.show_run(cx, id);
            }
        }
    }

    fn home(&self, cx: &SectionCx) -> (Route, String) {
        match self.screen {
            PlaygroundScreen::Table(subject) => subject.home(cx.lang()),
            _ if let Some(route) = self.rush_route() => {
                (route, words::rush::TITLE.say(cx.lang()).into())
            }
            _ => front_page(cx),
        }
    }

    fn view(&self, cx: &SectionCx) -> Html {
        match self.screen {
            PlaygroundScreen::Table(_) => self.tables.view(cx),
            _ if let Some(rush) = self.rush_shown() => rush::view::screen(cx, rush),
            _ => view::choice::home(self, cx),
        }
    }

    fn crumb(&self, cx: &SectionCx) -> Html {
        let (run, lang) = (self.run_screen.run(cx), cx.lang());
        if let Some(crumb) = self.tables.crumb(run, lang) {
            return crumb;
        }
        if let Some(rush) = self.back_to_rush(cx) {
            return way_back(rush, rush::view::BACK.say(lang));
        }
        way_back(Route::Home(Section::Playground), ALL_PROTOCOLS.say(lang))
    }

    fn follow(&mut self, cx: &mut SectionCx) {
        match self.screen {
            PlaygroundScreen::Table(_) => self.tables.ask(cx),
            PlaygroundScreen::Run | PlaygroundScreen::Draft(_) => self.follow_draft(cx),
            PlaygroundScreen::Protocols | PlaygroundScreen::RushHour => {}
        }
    }

    fn receive(&mut self, cx: &mut SectionCx, news: WorkerNews) {
        self.tables.receive(news);
        self.rush.iter_mut().for_each(|rush| rush.receive(news));
        if let PlaygroundScreen::Draft(open) = &mut self.screen {
            open.receive(cx, news);
        }
    }
}
