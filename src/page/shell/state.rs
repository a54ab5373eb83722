//! The whole state of the page. Only the shell knows it: every other part gets itself and a context.

use faultline_engine::words::Lang;
use faultline_player::base::route::FIRST_LESSON;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::cx::PageCx;
use faultline_player::player::preferences::saved::SavedPreferences;
use faultline_player::player::run::Run;
use faultline_player::player::{Player, opening};

use super::saved;
use crate::page::sections::code::YourCode;
use crate::page::sections::learn::{Learn, Map};
use crate::page::sections::lesson::classroom::Classroom;
use crate::page::sections::lesson::{RunScreen, parts};
use crate::page::sections::playground::Playground;
use crate::page::sections::playground::rush::Rush;
use crate::page::sections::progress::Progress;
use crate::page::sections::teach::editor::SlideEditor;
use crate::page::sections::teach::{PlannerForm, Teach};
use crate::page::sections::{Screens, SectionCx};

#[derive(Clone, PartialEq)]
pub struct State {
    /// The state that the sections share: preferences, runs, jobs, the notice, the dialog, progress and the classroom.
    pub cx: SectionCx,
    pub(crate) learn: Learn,
    pub(crate) playground: Playground,
    /// The editors, in the order of [`Editor::ALL`].
    pub(crate) code: [YourCode; 3],
    pub(crate) teach: Teach,
    /// A link to open once its SQL parser or interpreter has loaded.
    pub(super) waiting_link: Option<String>,
}

impl State {
    /// Creates the state of a first visit, which shows the damage that the first lesson explains. `index.html` has the
    /// same screen pre-rendered.
    pub fn new(lang: Lang, reduces_motion: bool) -> State {
        let first = parts::begin(FIRST_LESSON, true).unwrap_or_else(|| Run::new(opening::first()));
        let page = PageCx::new(lang, reduces_motion, first);
        let mut state = State::empty(SectionCx {
            page,
            progress: Progress::default(),
            classroom: Classroom::default(),
        });
        state.show_player();
        state.player_mut().0.stop_at_beat(true);
        state
    }

    /// Creates a state whose sections are all at their homes.
    pub(super) fn empty(cx: SectionCx) -> State {
        State {
            cx,
            learn: Learn::new(Map::default()),
            playground: Playground::new(String::new()),
            code: Editor::ALL.map(YourCode::new),
            teach: Teach::new(PlannerForm::default()),
            waiting_link: None,
        }
    }

    pub(crate) fn section(&self, section: Section) -> &dyn Screens {
        match section {
            Section::Learn => &self.learn,
            Section::Playground => &self.playground,
            Section::Code(editor) => &self.code[editor as usize],
            Section::Teach => &self.teach,
        }
    }

    pub(crate) fn section_mut(&mut self, section: Section) -> (&mut dyn Screens, &mut SectionCx) {
        let screens: &mut dyn Screens = match section {
            Section::Learn => &mut self.learn,
            Section::Playground => &mut self.playground,
            Section::Code(editor) => &mut self.code[editor as usize],
            Section::Teach => &mut self.teach,
        };
        (screens, &mut self.cx)
    }

    pub(crate) fn open_section(&self) -> &dyn Screens {
        self.section(self.cx.section())
    }

    pub fn shows_player(&self) -> bool {
        self.open_section().shows_player()
    }

    pub(super) fn show_player(&mut self) {
        self.section_mut(self.cx.section()).0.show_player();
    }

    /// Returns the open section's screen of a run, even if its home is shown.
    pub fn run_screen(&self) -> &RunScreen {
        self.open_section().run_screen()
    }

    pub fn run_screen_mut(&mut self) -> (&mut RunScreen, &mut SectionCx) {
        let (screens, cx) = self.section_mut(self.cx.section());
        (screens.run_screen_mut(), cx)
    }

    pub fn player(&self) -> &Player {
        &self.run_screen().player
    }

    pub(crate) fn player_mut(&mut self) -> (&mut Player, &mut SectionCx) {
        let (screen, cx) = self.run_screen_mut();
        (&mut screen.player, cx)
    }

    pub fn run(&self) -> &Run {
        self.player().run(&self.cx)
    }

    /// Returns the editor that is on the screen.
    pub(crate) fn editor_shown(&self) -> Option<&YourCode> {
        match self.cx.section() {
            Section::Code(editor) if !self.shows_player() => Some(&self.code[editor as usize]),
            _ => None,
        }
    }

    pub(crate) fn slide_editor_shown(&self) -> Option<&SlideEditor> {
        self.teach.editor_shown().filter(|_| self.cx.section() == Section::Teach)
    }

    pub(crate) fn rush_shown(&self) -> Option<&Rush> {
        self.playground.rush_shown().filter(|_| self.cx.section() == Section::Playground)
    }

    /// Returns the text that was typed into an editor.
    pub fn typed_in(&self, editor: Editor) -> Option<&str> {
        self.code[editor as usize].typed()
    }

    /// Lists the editors' typed texts, and then their spare ones.
    pub fn texts(&self) -> Vec<(Editor, String)> {
        let editors = Editor::ALL.into_iter().rev();
        let typed =
            editors.clone().filter_map(|editor| Some((editor, self.typed_in(editor)?.to_owned())));
        let spare = editors.flat_map(|editor| {
            self.code[editor as usize].spare_texts().iter().map(move |text| (editor, text.clone()))
        });
        typed.chain(spare).collect()
    }

    pub(super) fn saved_preferences(&self) -> SavedPreferences {
        SavedPreferences::of(&self.cx.preferences, self.player().shows_whole_run())
    }

    /// Returns a snapshot that compares equal as long as there is nothing new to save.
    pub fn kept_parts(&self) -> impl PartialEq + 'static {
        (
            self.cx.progress.without_bookkeeping(),
            self.saved_preferences(),
            self.texts(),
            saved::save_workspace(self),
            self.cx.runs.clone(),
        )
    }
}
