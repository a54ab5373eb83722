//! What a program and the world say to each other, also as JSON: in a browser, the program runs in a WebAssembly
//! module of its own.

use serde::{Deserialize, Serialize};

/// A value that can leave the program, or come to it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Data {
    None,
    Bool(bool),
    Int(i64),
    /// By its bits, so that it can be compared: see [`Data::float`].
    Float(u64),
    Str(String),
    Bytes(Vec<u8>),
    List(Vec<Data>),
}

/// What a program asks the world for.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Call {
    pub name: String,
    pub arguments: Vec<Data>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Reply {
    Value(Data),
    /// An exception of one of the modules that programs can import.
    Raise {
        module: String,
        class: String,
        text: String,
    },
}

/// How the work on an order ended.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Ending {
    Returned(Data),
    Raised { error: String, line: u32 },
}

/// A program that waits for a reply.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Paused {
    /// None if the program could not be loaded, so that its process has ended.
    pub call: Option<Call>,
    /// Of the program; 0 if it waits for an order.
    pub line: u32,
    /// Two programs with the same state go on alike.
    pub state: u128,
    /// If the last reply ended the work on an order.
    pub ended: Option<Ending>,
    /// The variables of the function under way.
    pub variables: Vec<(String, String)>,
    /// Since the last reply.
    pub printed: String,
}

impl Data {
    pub fn float(number: f64) -> Data {
        Data::Float(number.to_bits())
    }
}

/// Writes the replies that a program has had on one line, followed by the program.
pub fn write_request(program: &str, replies: &[Reply]) -> String {
    format!("{}\n{program}", serde_json::to_string(replies).unwrap_or_default())
}

pub fn read_request(text: &str) -> Option<(&str, Vec<Reply>)> {
    let (replies, program) = text.split_once('\n')?;
    Some((program, serde_json::from_str(replies).ok()?))
}

impl Paused {
    /// A program that cannot go on.
    pub fn dead(why: &str) -> Paused {
        let ended = Some(Ending::Raised { error: why.into(), line: 0 });
        let (variables, printed) = (Vec::new(), String::new());
        Paused { call: None, line: 0, state: 0, ended, variables, printed }
    }

    pub fn write(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    pub fn read(text: &str) -> Option<Paused> {
        serde_json::from_str(text).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_was_written_is_read() {
        let all = vec![
            Data::None,
            Data::Bool(true),
            Data::Int(-7),
            Data::float(0.1),
            Data::Str("两\n".into()),
            Data::Bytes(vec![0, 255]),
        ];
        let raise = ["redis", "TimeoutError", "no answer"].map(String::from);
        let [module, class, text] = raise;
        let replies = [Reply::Value(Data::List(all.clone())), Reply::Raise { module, class, text }];
        let request = write_request("pass\n", &replies);
        assert_eq!(read_request(&request), Some(("pass\n", replies.to_vec())));

        let paused = Paused {
            call: Some(Call { name: "redis".into(), arguments: all }),
            line: 3,
            state: u128::MAX,
            ended: Some(Ending::Raised { error: "KeyError: 1".into(), line: 2 }),
            variables: vec![("token".into(), "'a1'".into())],
            printed: String::new(),
        };
        assert_eq!(Paused::read(&paused.write()), Some(paused));
    }
}
