//! The shell's own message, and the envelope in which any part's message travels.
//!
//! Each part declares its message. A lower part cannot name the shell's `Message`, so it sends an [`AnyMessage`].

use std::any::Any;
use std::rc::Rc;

use faultline_lab::Command;

use super::choices::{Dialog, DisplayMode};
use super::notice::Notice;
use super::route::Route;
use super::section::Editor;
use crate::encoding::ReadError;

#[derive(Clone, PartialEq)]
pub enum PageMessage {
    Go(Route),
    /// Open a link, by the fragment of its address.
    Follow(String),
    /// The address bar has changed: by Back, Forward or a pasted link.
    Arrive(DisplayMode, String),
    /// Explain the broken law with this name, or the verdict if it is empty.
    AskWhy(String),
    /// Ask the laboratory about the shown run.
    AskLaboratory(Command),
    /// Close whatever was opened last.
    Escape,
    Dialog(Option<Dialog>),
    /// The browser has closed this dialog; another may be open by now.
    DialogClosed(Dialog),
    /// Show a notice, or dismiss it.
    Notice(Option<Notice>),
    /// Begin or end presenting.
    Present,
    /// Present, with the notes for the speaker in a window of their own.
    Speak,
    /// Open the shown run's script, program or SQL in its editor.
    Edit(Editor),
    /// Open the shown run's twin, the runnable code of a built-in protocol, in its editor.
    EditTwin,
    /// Restore what was deleted at this time.
    Undelete(u64),
    /// Add the progress in a file.
    OpenProgress(Result<String, ReadError>),
    /// The browser tab has become hidden or visible.
    Hidden(bool),
    /// A program's interpreter has loaded, so its run can be played.
    PlayAgain,
    /// The worker has sent this text, or has failed.
    Worker(Option<String>),
}

/// A request to the browser's storage, which is answered at once.
#[derive(Clone)]
pub enum StorageMessage {
    Save,
    WriteProgressFile(Rc<dyn Fn(String)>),
}

/// A message of any part. It is equal only to its clones.
#[derive(Clone)]
pub struct AnyMessage(Rc<dyn Any>);

impl AnyMessage {
    pub fn new(message: impl Any) -> AnyMessage {
        AnyMessage(Rc::new(message))
    }

    pub fn get<M: Any>(&self) -> Option<&M> {
        self.0.downcast_ref()
    }
}

impl PartialEq for AnyMessage {
    fn eq(&self, other: &AnyMessage) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Lets a message be sent: as it is if the shell knows its type, or else inside its owner's variant.
#[macro_export]
macro_rules! sendable {
    (@wrap $message:ident) => { Self::new($message) };
    (@wrap $message:ident $variant:path) => { $variant($message).into() };
    ($message:ty $(, in $variant:path)?) => {
        impl From<$message> for $crate::base::message::AnyMessage {
            fn from(message: $message) -> Self {
                $crate::base::message::sendable!(@wrap message $($variant)?)
            }
        }
    };
}
pub use sendable;

sendable!(PageMessage);
sendable!(StorageMessage);
