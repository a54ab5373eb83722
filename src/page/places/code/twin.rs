//! Opens a built-in protocol's twin, its runnable Python or SQL, in an editor with the settings of the current run.

use faultline_engine::catalog::{self, Setup};
use faultline_lessons::listings::twin::twin;
use faultline_protocols::program::Language;
use faultline_protocols::settings::Setting;

use crate::page::shell::place::{Editor, Place};
use crate::page::state::State;

impl Editor {
    pub(crate) fn of_twin(twin: &Setup) -> Editor {
        if twin.entry.knobs.language() == Some(Language::Sql) {
            Editor::Sql
        } else {
            Editor::Python
        }
    }
}

impl State {
    pub(super) fn edit_twin(&mut self) {
        let Some(twin) = twin(self.run().look().setup(), self.lang) else { return };
        self.edit_program(&twin);
    }

    pub(crate) fn edit_program(&mut self, twin: &Setup) {
        let Some(program) = twin.settings.program() else { return };
        let editor = Editor::of_twin(twin);
        if editor == Editor::Python {
            self.editors.exercise = None;
        }
        self.copy_into(editor, program.text().into());
        self.run_with(editor, twin.settings.changed());
        self.go_home(Place::Code(editor));
    }

    /// Sets the settings that an editor's text runs with. Discards the answer if they change.
    pub(super) fn run_with(&mut self, editor: Editor, settings: Vec<Setting>) {
        if self.editors.settings[editor as usize] != settings {
            self.editors.settings[editor as usize] = settings;
            self.editors.answers[editor as usize] = None;
        }
    }
}

/// Reads an editor's saved settings, such as `workers 3`. Unknown ones are left out.
pub(super) fn read_settings(editor: Editor, saved: &[String]) -> Vec<Setting> {
    let entry = catalog::all().find(|entry| entry.knobs.language() == editor.language());
    let Some(mut setup) = entry.map(Setup::of) else { return Vec::new() };
    for (name, value) in saved.iter().filter_map(|setting| setting.split_once(' ')) {
        _ = setup.settings.set(name, value);
    }
    setup.settings.changed()
}
