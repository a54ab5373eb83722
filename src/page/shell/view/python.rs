//! Loads the interpreter or the parser that the shown run has lacked.

use faultline_arenas::program::{self, Language};
use faultline_player::base::message::PageMessage;
use faultline_player::base::notice::Notice;
use faultline_player::widgets::context::send;
use faultline_player::widgets::interpreters::load_language;
use yew::prelude::*;

use super::history;
use crate::page::shell::saved::local_storage;

/// Loads the interpreter if the shown run was played without it, and then replays the run.
#[hook]
pub fn use_python() {
    use_effect_with(program::awaited(), move |awaited| {
        if let Some(language) = *awaited {
            let missing = if language == Language::Sql { Notice::NoSql } else { Notice::NoPython };
            load_language(
                language,
                Callback::from(move |loaded| {
                    if loaded && language == Language::Sql {
                        program::note_awaited(language, false);
                    }
                    send(if loaded {
                        PageMessage::PlayAgain
                    } else {
                        PageMessage::Notice(Some(missing.clone()))
                    });
                    // The run is now complete and saved, so its link can be removed from the address bar.
                    if loaded && local_storage::keep_changes() {
                        history::show();
                    }
                }),
            );
        }
    });
}
