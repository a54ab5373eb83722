//! Keyboard shortcuts.

use faultline_player::base::choices::Dialog;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::section::Editor;
use faultline_player::player::PlayerMessage;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::widgets::keyboard::Focus;

use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::classroom::ClassMessage;

pub(crate) fn meaning(key: &str, focus: Focus) -> Option<AnyMessage> {
    if focus.writing || focus.clicking && !key.starts_with("Page") {
        return None;
    }
    let message = match key {
        "ArrowRight" | "ArrowLeft" | "Home" | "End" | "PageUp" | "PageDown" if focus.moving => {
            return None;
        }
        " " if focus.pressing => return None,
        "ArrowRight" => PlayerMessage::Step.into(),
        "ArrowLeft" => PlayerMessage::Back.into(),
        "PageDown" => LessonMessage::Clicker { onward: true }.into(),
        "PageUp" => LessonMessage::Clicker { onward: false }.into(),
        " " => PlayerMessage::TogglePlay.into(),
        "Home" => PlayerMessage::ToStart.into(),
        "End" => PlayerMessage::ToEnd.into(),
        "." => PlayerMessage::Jump { onward: true }.into(),
        "," => PlayerMessage::Jump { onward: false }.into(),
        "n" => LessonMessage::Turn { onward: true }.into(),
        "p" => LessonMessage::Turn { onward: false }.into(),
        "f" => PageMessage::Present.into(),
        "v" => PageMessage::Speak.into(),
        "h" => ClassMessage::CountHands.into(),
        "s" => PageMessage::Edit(Editor::Script).into(),
        "t" => PreferencesMessage::NextTheme.into(),
        "l" => PreferencesMessage::NextLang.into(),
        "?" => PageMessage::Dialog(Some(Dialog::Keys)).into(),
        "Escape" => PageMessage::Escape.into(),
        _ => return None,
    };
    Some(message)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_text() {
        let writing = Focus { writing: true, ..Focus::default() };
        for key in ["n", " ", "ArrowLeft", "?"] {
            assert!(meaning(key, writing).is_none());
        }
    }

    #[test]
    fn a_control_keeps_its_own_keys() {
        let slider = Focus { moving: true, ..Focus::default() };
        assert!(meaning("ArrowRight", slider).is_none());
        assert!(meaning(" ", slider).unwrap().get() == Some(&PlayerMessage::TogglePlay));
        let number = Focus { clicking: true, ..Focus::default() };
        assert!(meaning("ArrowRight", number).is_none());
        assert!(
            meaning("PageDown", number).unwrap().get()
                == Some(&LessonMessage::Clicker { onward: true })
        );
        let button = Focus { pressing: true, ..Focus::default() };
        assert!(meaning(" ", button).is_none());
        assert!(meaning("ArrowRight", button).unwrap().get() == Some(&PlayerMessage::Step));
    }
}
