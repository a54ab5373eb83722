//! `--vary pause=0s..60s`: a number of a script, and its values.

use faultline_engine::Timeline;
use faultline_engine::explain::what_if::{Dial, Sweep};
use faultline_engine::script::nearest;
use faultline_kernel::Span;

pub(super) fn vary(run: &Timeline, argument: &str) -> Result<Sweep, String> {
    let fail = |why: String| format!("--vary {argument}: {why}");
    let (name, values) = argument.split_once('=').unwrap_or((argument, ""));
    let all = Sweep::all(run);
    let names: Vec<String> = names(run, &all);
    let Some(at) = names.iter().position(|known| known == name) else {
        let guess = nearest(name, names.iter().map(String::as_str));
        let guess = guess.map_or_else(String::new, |name| format!("; did you mean '{name}'?"));
        let lasts = if ["crash", "cut", "pause", "skew"].contains(&name) {
            "\nA fault has one if the script says how long it lasts, as in 'pause worker-a 40s'"
        } else {
            ""
        };
        return Err(fail(format!(
            "the script has no number '{name}'{guess}\nIts numbers are: {}{lasts}",
            names.join(", ")
        )));
    };
    let mut sweep = all[at].clone();
    if argument.contains('=') {
        let (least, most) = range(&sweep.dial, values).map_err(fail)?;
        sweep.least = least;
        sweep.most = most;
    }
    Ok(sweep)
}

/// Names the sweeps for `--vary`. Repeated names are numbered: the second pause is `pause#2`.
fn names(run: &Timeline, all: &[Sweep]) -> Vec<String> {
    let mut names: Vec<String> = Vec::new();
    for sweep in all {
        let name = sweep.dial.name(run);
        let numbered = |nth| if nth == 1 { name.clone() } else { format!("{name}#{nth}") };
        names.extend((1..).map(numbered).find(|name| !names.contains(name)));
    }
    names
}

fn range(dial: &Dial, values: &str) -> Result<(u64, u64), String> {
    let (least, most) = values.split_once("..").ok_or("write two values, as in 0s..60s")?;
    let (least, most) = (value(dial, least)?, value(dial, most)?);
    if least < most {
        Ok((least, most))
    } else {
        Err("the first value must be the smaller one".into())
    }
}

fn value(dial: &Dial, text: &str) -> Result<u64, String> {
    if let Dial::Setting(quantity) = dial {
        quantity.read(text).map_err(|why| why.to_string())?;
    }
    if dial.is_time() {
        return text.parse::<Span>().map(Span::as_us).map_err(|why| why.to_string());
    }
    text.parse().map_err(|_| format!("'{text}' is not a number"))
}
