//! `faultline list`: lists the protocols with their settings, laws and scripts.

use std::io::{self, Write};

use clap::Args;
use clap::builder::{PossibleValue, PossibleValuesParser};
use faultline_arenas::settings::{Quantity, Range, Switch};
use faultline_engine::catalog::{self, ARENAS, Entry, Setup};
use faultline_engine::words::Lang;
use faultline_engine::words::narrate::protocol_title;
use serde::Serialize;

use super::{guess, is_for_a_person, write_json};

#[derive(Args)]
pub(super) struct ListArgs {
    /// List only this arena, or one protocol such as `lock/redis` with its settings
    #[arg(value_name = "ARENA|PROTOCOL", value_parser = names())]
    name: Option<String>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

fn names() -> PossibleValuesParser {
    let protocol = |entry| PossibleValue::new(&*guess::path(entry).leak()).hide(true);
    let arenas = ARENAS.iter().map(|arena| PossibleValue::new(arena.id));
    PossibleValuesParser::new(arenas.chain(catalog::all().map(protocol)))
}

/// One element of the array that `list --json` prints.
#[derive(Serialize)]
struct ProtocolListing {
    arena: &'static str,
    id: &'static str,
    title: &'static str,
    switches: Vec<SwitchListing>,
    quantities: Vec<QuantityListing>,
    laws: Vec<&'static str>,
    /// The built-in scripts that run this protocol.
    scripts: Vec<&'static str>,
}

#[derive(Serialize)]
struct SwitchListing {
    name: &'static str,
    values: Vec<&'static str>,
    default: &'static str,
    /// The value that is a well-known mistake.
    mistake: Option<&'static str>,
    /// All values that are mistakes, including `mistake`.
    #[serde(skip)]
    mistakes: Vec<&'static str>,
}

/// A time or a count, with its bounds as scripts write them.
#[derive(Serialize)]
struct QuantityListing {
    name: &'static str,
    /// `time` or `count`.
    kind: &'static str,
    default: String,
    least: String,
    most: String,
}

impl ProtocolListing {
    fn of(entry: &'static Entry) -> ProtocolListing {
        ProtocolListing {
            arena: entry.arena.id,
            id: entry.id,
            title: protocol_title(Lang::En, entry.arena, entry.id),
            switches: entry.knobs.switches.iter().map(SwitchListing::of).collect(),
            quantities: entry.knobs.quantities.iter().map(QuantityListing::of).collect(),
            laws: Setup::of(entry).open().laws().iter().map(|law| law.name).collect(),
            scripts: guess::scripts_of(&guess::path(entry)).collect(),
        }
    }
}

impl SwitchListing {
    fn of(switch: &Switch) -> SwitchListing {
        let values: Vec<&str> = switch.values.iter().map(|value| value.name).collect();
        let mistake = switch.mistake().map(|value| value.name);
        let mistakes =
            switch.values.iter().filter(|value| value.is_mistake).map(|value| value.name).collect();
        SwitchListing { name: switch.name, default: values[0], values, mistake, mistakes }
    }
}

impl QuantityListing {
    fn of(quantity: &Quantity) -> QuantityListing {
        let (kind, [default, least, most]) = match quantity.range {
            Range::Time { default, least, most } => {
                ("time", [default, least, most].map(|span| span.to_string()))
            }
            Range::Count { default, least, most } => {
                ("count", [default, least, most].map(|count| count.to_string()))
            }
        };
        QuantityListing { name: quantity.name, kind, default, least, most }
    }
}

impl ListArgs {
    pub(super) fn write(&self, out: &mut impl Write) -> io::Result<()> {
        let is_wanted = |entry: &&'static Entry| {
            self.name
                .as_ref()
                .is_none_or(|name| name == entry.arena.id || *name == guess::path(entry))
        };
        let listings: Vec<_> = catalog::all().filter(is_wanted).map(ProtocolListing::of).collect();
        if self.json {
            return write_json(out, &listings);
        } else if listings.len() > 1 && is_for_a_person() {
            return write_overview(out, &listings);
        }
        for (number, listing) in listings.iter().enumerate() {
            if number > 0 {
                writeln!(out)?;
            }
            write_protocol(out, listing)?;
        }
        Ok(())
    }
}

fn write_overview(out: &mut impl Write, listings: &[ProtocolListing]) -> io::Result<()> {
    let path = |listing: &ProtocolListing| format!("{}/{}", listing.arena, listing.id);
    let width = listings.iter().map(|listing| path(listing).len()).max().unwrap_or(0);
    for listing in listings {
        writeln!(out, "{:width$}  {}", path(listing), listing.title)?;
    }
    writeln!(
        out,
        "\nFor its settings, laws and built-in scripts: faultline list {}",
        path(&listings[0])
    )
}

fn write_protocol(out: &mut impl Write, listing: &ProtocolListing) -> io::Result<()> {
    writeln!(out, "{}/{}  {}", listing.arena, listing.id, listing.title)?;
    for switch in &listing.switches {
        let values = switch.values.iter().map(|value| mark(value, switch));
        writeln!(out, "  set {:<14} {}", switch.name, values.collect::<Vec<_>>().join(" | "))?;
    }
    for QuantityListing { name, default, least, most, .. } in &listing.quantities {
        writeln!(out, "  set {name:<14} {least} to {most} [default: {default}]")?;
    }
    writeln!(out, "  laws: {}", listing.laws.join(", "))?;
    if !listing.scripts.is_empty() {
        writeln!(out, "  scripts: {}", listing.scripts.join(", "))?;
    }
    Ok(())
}

fn mark(value: &str, switch: &SwitchListing) -> String {
    match (value == switch.default, switch.mistakes.contains(&value)) {
        (true, true) => format!("{value} (default, the mistake)"),
        (true, false) => format!("{value} (default)"),
        (false, true) => format!("{value} (the mistake)"),
        (false, false) => value.to_string(),
    }
}
