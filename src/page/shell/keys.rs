//! Keyboard shortcuts.

use crate::page::state::{Act, Dialog};

/// The kind of element that has the focus.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Focus {
    /// A text field: every key is text.
    pub writing: bool,
    /// A slider or a select, which uses the arrow keys, Home and End.
    pub moving: bool,
    /// A number field or the class invitation, where only the slide clicker's keys are shortcuts.
    pub clicking: bool,
    /// A button, which uses Space.
    pub pressing: bool,
}

impl Focus {
    /// Tells whether the control has no use for digits, so that they can answer a question.
    pub(crate) fn leaves_digits(self) -> bool {
        !(self.writing || self.moving || self.clicking)
    }
}

pub(crate) fn meaning(key: &str, focus: Focus) -> Option<Act> {
    if focus.writing || focus.clicking && !key.starts_with("Page") {
        return None;
    }
    let act = match key {
        "ArrowRight" | "ArrowLeft" | "Home" | "End" | "PageUp" | "PageDown" if focus.moving => {
            return None;
        }
        " " if focus.pressing => return None,
        "ArrowRight" => Act::Step,
        "ArrowLeft" => Act::Back,
        "PageDown" => Act::Clicker { onward: true },
        "PageUp" => Act::Clicker { onward: false },
        " " => Act::TogglePlay,
        "Home" => Act::ToStart,
        "End" => Act::ToEnd,
        "." => Act::Jump { onward: true },
        "," => Act::Jump { onward: false },
        "n" => Act::Lesson { onward: true },
        "p" => Act::Lesson { onward: false },
        "f" => Act::Present,
        "v" => Act::Speak,
        "h" => Act::CountHands,
        "s" => Act::Dialog(Some(Dialog::Script)),
        "t" => Act::NextTheme,
        "l" => Act::NextLang,
        "?" => Act::Dialog(Some(Dialog::Keys)),
        "Escape" => Act::Escape,
        _ => return None,
    };
    Some(act)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_text() {
        let writing = Focus { writing: true, ..Focus::default() };
        for key in ["n", " ", "ArrowLeft", "?"] {
            assert_eq!(meaning(key, writing), None);
        }
    }

    #[test]
    fn a_control_keeps_its_own_keys() {
        let slider = Focus { moving: true, ..Focus::default() };
        assert_eq!(meaning("ArrowRight", slider), None);
        assert_eq!(meaning(" ", slider), Some(Act::TogglePlay));
        let number = Focus { clicking: true, ..Focus::default() };
        assert_eq!(meaning("ArrowRight", number), None);
        assert_eq!(meaning("PageDown", number), Some(Act::Clicker { onward: true }));
        let button = Focus { pressing: true, ..Focus::default() };
        assert_eq!(meaning(" ", button), None);
        assert_eq!(meaning("ArrowRight", button), Some(Act::Step));
    }
}
