//! Prints a recording in plain text.

use faultline_python_calls::{Data, Ending, Paused};

use super::{HEAD, Recording};

impl Recording {
    /// Lists all that the recordings in `text` hold, also if the source has been edited since. Equal steps are listed
    /// once.
    pub fn contents(text: &str) -> Result<Vec<String>, &'static str> {
        let mut contents = Vec::new();
        for packed in text.split(HEAD).skip(1) {
            let (_, recording) =
                Recording::unpack(packed).ok_or("the recording is damaged or has text below it")?;
            for step in recording.steps.iter().map(|(_, paused)| step(paused)) {
                if !contents.contains(&step) {
                    contents.push(step);
                }
            }
        }
        Ok(contents)
    }
}

fn step(Paused { call, line, state: _, ended, variables, printed }: &Paused) -> String {
    let ended = ended.iter().map(|ended| match ended {
        Ending::Returned(data) => format!("returned {}", value(data)),
        Ending::Raised { error, line } => format!("line {line}: raised {error:?}"),
    });
    let call =
        call.iter().map(|call| format!("line {line}: {}({})", call.name, values(&call.arguments)));
    let variables = variables.iter().map(|(name, value)| format!("  {name} = {value}"));
    let printed = (!printed.is_empty()).then(|| format!("  printed {printed:?}"));
    ended.chain(call).chain(variables).chain(printed).collect::<Vec<_>>().join("\n")
}

fn values(all: &[Data]) -> String {
    all.iter().map(value).collect::<Vec<_>>().join(", ")
}

fn value(data: &Data) -> String {
    match data {
        Data::None => "None".into(),
        Data::Bool(truth) => truth.to_string(),
        Data::Int(number) => number.to_string(),
        Data::Float(bits) => f64::from_bits(*bits).to_string(),
        Data::Str(text) => format!("{text:?}"),
        Data::Bytes(bytes) => str::from_utf8(bytes)
            .map_or_else(|_| format!("b\"{}\"", bytes.escape_ascii()), |text| format!("b{text:?}")),
        Data::List(items) => format!("[{}]", values(items)),
    }
}
