//! What the server and the interpreter of its scripts say to each other.

use super::{Bytes, Reply};

/// A script with its inputs and the replies that it has received so far.
#[derive(Clone)]
pub struct Task {
    pub text: Bytes,
    pub keys: Vec<Bytes>,
    pub arguments: Vec<Bytes>,
    pub replies: Vec<Reply>,
}

/// How far a script has come.
#[derive(Clone)]
pub enum Next {
    /// The script is waiting for the reply to this command.
    Asks(Vec<Bytes>),
    Ends(Reply),
}

/// Answers a script's command. `None` stops the script.
pub type DecodedServer<'a> = dyn FnMut(&[Bytes]) -> Option<Reply> + 'a;

/// Estimates the encoded size of `reply`, in bytes.
pub fn size(reply: &Reply) -> usize {
    match reply {
        Reply::Array(items) => items.iter().map(size).fold(8, usize::saturating_add),
        Reply::Bulk(Some(text)) | Reply::Status(text) | Reply::Error(text) => 8 + text.len(),
        _ => 8,
    }
}

/// Converts a Lua number to an integer reply. Lua 5.1 has only doubles, so digits beyond 2^53 are lost. A number
/// outside the range of `i64` becomes `i64::MIN`, as on x86-64.
pub fn whole(number: f64) -> i64 {
    const FIRST_PAST_THE_END: f64 = 9_223_372_036_854_775_808.0;
    let fits = (-FIRST_PAST_THE_END..FIRST_PAST_THE_END).contains(&number);
    if fits { number as i64 } else { i64::MIN }
}
