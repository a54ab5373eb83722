//! Reads the files that a user has chosen or dropped.

use js_sys::{Array, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use super::busy;
use crate::base::unread_file::UnreadFile;
use crate::encoding::{ReadError, decode};

/// The limit for a file with a script or a program. The page refuses a long text again, and names its own limit.
pub const MOST_CODE_MB: usize = 1;
/// The limit for progress and hand-ins: room for a program of the largest size in every level.
pub const MOST_WORK_MB: usize = 8;

pub struct TextFile {
    pub name: String,
    pub text: String,
}

/// Lists the files of a file field, or of a drop's `dataTransfer`.
pub fn files_of(source: &JsValue) -> Vec<File> {
    match Reflect::get(source, &"files".into()) {
        Ok(list) if list.is_object() => {
            Array::from(&list).iter().map(JsCast::unchecked_into).collect()
        }
        _ => Vec::new(),
    }
}

/// Takes the files out of the field that has changed, so that the same file can be chosen again.
pub fn take_chosen(event: &Event) -> Vec<File> {
    let field: HtmlInputElement = event.target_unchecked_into();
    let files = files_of(&field);
    field.set_value("");
    files
}

pub async fn read(file: &File, most_mb: usize) -> Result<String, ReadError> {
    if file.size() > (most_mb << 20) as f64 {
        return Err(ReadError::TooLarge { most_mb });
    }
    // The browser's own readers of text would replace invalid bytes.
    let buffer = file.array_buffer().await.map_err(|_| ReadError::Unreadable)?;
    decode(&Uint8Array::new(&buffer).to_vec())
}

/// Reads the files in the background, and calls `then` with those that gave a text and those that did not.
pub fn read_all(
    files: Vec<File>,
    most_mb: usize,
    then: impl FnOnce(Vec<TextFile>, Vec<UnreadFile>) + 'static,
) {
    busy::spawn(async move {
        let (mut texts, mut unread) = (Vec::new(), Vec::new());
        for file in files {
            match read(&file, most_mb).await {
                Ok(text) => texts.push(TextFile { name: file.name(), text }),
                Err(why) => unread.push(UnreadFile { name: file.name(), why }),
            }
        }
        then(texts, unread);
    });
}
