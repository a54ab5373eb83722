//! Opens a built-in protocol's twin, its runnable Python or SQL, in an editor with the settings of the current run.

use faultline_arenas::settings::Setting;
use faultline_engine::catalog::{self, Setup};
use faultline_player::base::section::Editor;

use super::YourCode;
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::fix::attempts::Subject;

/// Reads an editor's saved settings, such as `workers 3`. Unknown ones are left out.
pub(super) fn read_settings(editor: Editor, saved: &[String]) -> Vec<Setting> {
    let entry = catalog::all().find(|entry| entry.knobs.language() == editor.language());
    let Some(mut setup) = entry.map(Setup::of) else { return Vec::new() };
    for (name, value) in saved.iter().filter_map(|setting| setting.split_once(' ')) {
        _ = setup.settings.set(name, value);
    }
    setup.settings.changed()
}

impl YourCode {
    pub(super) fn edit_program(
        &mut self,
        cx: &mut SectionCx,
        twin: &Setup,
        fixed: Option<Subject>,
    ) {
        let Some(program) = twin.settings.program() else { return };
        self.exercise = None;
        self.copy_in(cx, program.text().into());
        self.run_with(twin.settings.changed());
        self.show_editor(cx);
        if let Some(attempts) = fixed.and_then(|subject| cx.progress.fixes.get_mut(&subject)) {
            attempts.draft_in = Some(self.editor);
        }
    }

    /// Sets the settings that the text runs with. Discards the answer if they change.
    pub(super) fn run_with(&mut self, settings: Vec<Setting>) {
        if self.settings != settings {
            (self.settings, self.answer) = (settings, None);
        }
    }
}
