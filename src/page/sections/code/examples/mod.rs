//! The texts that each editor offers to begin from.

use faultline_arenas::program::{recipes, transfer};
use faultline_arenas::wallet;
use faultline_arenas::wallet::source::files;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_player::base::section::Editor;

const SQL: [&str; 4] = ["check-then-debit", "guarded-update", "ledger-sum", "unique-request"];

const SCRIPTS: [(Text, &str); 4] = [
    (Text::new("An expired lock", "锁过期"), include_str!("expired-lock.script")),
    (Text::new("A lost reply", "应答丢失"), include_str!("lost-reply.script")),
    (Text::new("A crashed leader", "leader 崩溃"), include_str!("crashed-leader.script")),
    (Text::new("A short lesson", "一节小课"), include_str!("lesson.script")),
];

pub(super) struct Example {
    pub(super) title: &'static str,
    pub(super) text: &'static str,
}

/// Lists an editor's examples. The editor opens with the first.
pub(super) fn examples(editor: Editor, lang: Lang) -> Vec<Example> {
    let example = |title: Text, text| Example { title: title.say(lang), text };
    match editor {
        Editor::Sql => {
            let files =
                SQL.iter().filter_map(|name| files().iter().find(|file| file.name == *name));
            let title = |name| narrate::protocol_title(lang, &wallet::ARENA, name);
            files.map(|file| Example { title: title(file.name), text: file.text }).collect()
        }
        Editor::Python => recipes::ALL
            .iter()
            .chain(transfer::EXAMPLES)
            .map(|recipe| example(recipe.title, recipe.text))
            .collect(),
        Editor::Script => SCRIPTS.map(|(title, text)| example(title, text)).into(),
    }
}

pub(super) fn is_built_in(text: &str) -> bool {
    files().iter().any(|file| file.text == text)
        || recipes::ALL.iter().chain(transfer::EXAMPLES).any(|recipe| recipe.text == text)
        || SCRIPTS.iter().any(|(_, script)| *script == text)
}
