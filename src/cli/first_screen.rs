//! `faultline first-screen`: the last part of building the page.

use std::io;
use std::path::PathBuf;

use clap::Args;

use crate::page::shell::first_screen::screens;

/// The tag in `index.html` after which the first screen is inserted.
const PLACE: &str = "<div id=\"page\" class=\"skeleton\">";

#[derive(Args)]
pub(super) struct FirstScreen {
    /// The built page, which is changed
    index: PathBuf,
}

impl FirstScreen {
    pub(super) fn write(&self) -> io::Result<()> {
        let index = std::fs::read_to_string(&self.index)?;
        let Some((before, after)) = index.split_once(PLACE) else {
            let message = format!("{}: there is no '{PLACE}'", self.index.display());
            return Err(io::Error::new(io::ErrorKind::InvalidData, message));
        };
        std::fs::write(&self.index, format!("{before}{PLACE}{}{after}", screens()))
    }
}
