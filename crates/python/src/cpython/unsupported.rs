//! The engine on systems without `fork`, where it only says so.

use std::path::Path;

use crate::{Paused, Reply};

const NO_FORK: &str =
    "--python needs fork(), which Windows lacks: run Faultline in WSL, or leave --python out";

pub struct CPython;

impl CPython {
    pub(crate) fn start(
        _python: &Path,
        _file: Option<&Path>,
        _text: &str,
        _hash_seed: u8,
    ) -> Result<CPython, String> {
        Err(NO_FORK.into())
    }

    pub(crate) fn versions(&self) -> String {
        String::new()
    }

    pub(crate) fn run(&self, _replies: &[Reply]) -> Paused {
        Paused::dead(NO_FORK)
    }
}
