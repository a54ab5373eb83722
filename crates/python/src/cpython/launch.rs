//! Finds the user's Python, and starts it with the shim and without the user's environment.

use std::io::ErrorKind;
use std::net::Shutdown;
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::os::unix::process::CommandExt;
use std::path::{self, Path};
use std::process::{Child, Command, Stdio};
use std::{env, io};

use serde::Deserialize;
use serde_json::json;

use super::process::{Door, Failure, Process};

macro_rules! shim {
    ($($name:literal),*) => { &[$(($name, include_str!(concat!("shim/", $name, ".py")))),*] };
}

/// The modules of the shim, each after those that it imports.
const MODULES: &[(&str, &str)] = shim![
    "frames",
    "link",
    "limits",
    "calls",
    "environment",
    "clocks",
    "channels",
    "threads",
    "chance",
    "identity",
    "resp",
    "http1",
    "tls",
    "sockets",
    "loop",
    "bank",
    "guard",
    "source",
    "libraries",
    "worker",
    "server"
];

const OLDEST: (u32, u32) = (3, 9);

/// Prints what [`Installation`] holds. Any version of Python can run it.
const PROBE: &str = "import site, sys
for it in sys.version_info[:2] + (sys.executable, site.getuserbase()): sys.stdout.write('%s\\n' % it)";

/// The variables that say where Python and its libraries are. The shim removes them before the program runs.
const KEPT: [&str; 4] = ["PYTHONHOME", "PYTHONPATH", "LD_LIBRARY_PATH", "DYLD_LIBRARY_PATH"];

/// A Python on this computer.
struct Installation {
    /// The real one: a launcher such as pyenv's does not work without the environment.
    executable: String,
    /// Where `pip install --user` puts libraries.
    user_base: String,
    hash_seed: u8,
}

impl Installation {
    fn find(python: &Path) -> Result<Installation, String> {
        let name = python.display();
        let remedy = "give --python the path of Python 3.9 or newer, such as .venv/bin/python";
        let output = Command::new(python).args(["-c", PROBE]).stdin(Stdio::null()).output();
        let output = output.map_err(|error| match error.kind() {
            ErrorKind::NotFound => format!("there is no '{name}': {remedy}"),
            _ => format!("cannot start '{name}' ({error}): {remedy}"),
        })?;
        let text = String::from_utf8_lossy(&output.stdout);
        let read = || {
            let [.., major, minor, executable, user_base] = text.lines().collect::<Vec<_>>()[..]
            else {
                return None;
            };
            let version: (u32, u32) = (major.parse().ok()?, minor.parse().ok()?);
            Some((
                version,
                Installation {
                    executable: executable.into(),
                    user_base: user_base.into(),
                    hash_seed: 0,
                },
            ))
        };
        match read() {
            Some((version, found)) if version >= OLDEST => Ok(found),
            Some(((major, minor), _)) => {
                Err(format!("'{name}' is Python {major}.{minor}, which is too old: {remedy}"))
            }
            None => Err(format!("'{name}' does not answer like Python: {remedy}")),
        }
    }

    fn command(&self) -> Command {
        let mut command = Command::new(&self.executable);
        command.args(["-B", "-X", "utf8", "-c", include_str!("shim/boot.py")]).env_clear();
        command.envs(KEPT.iter().filter_map(|name| Some((name, env::var_os(name)?))));
        command.envs([
            ("PYTHONUSERBASE", &*self.user_base),
            ("PYTHONHASHSEED", &self.hash_seed.to_string()),
            ("TZ", "UTC"),
        ]);
        // Ctrl+C goes to the terminal's group. The search must be able to finish its step after that.
        command.process_group(0).stderr(Stdio::null());
        command
    }
}

/// The process that ends all others and removes their socket, as soon as this is dropped or Faultline dies.
pub(super) struct Janitor {
    process: Child,
    lifeline: UnixStream,
}

impl Drop for Janitor {
    fn drop(&mut self) {
        let _ = self.lifeline.shutdown(Shutdown::Both);
        let _ = self.process.wait();
    }
}

/// A Python that has imported the program's libraries.
pub(super) struct Launched {
    /// Runs no program itself; every worker is a fork of it.
    pub(super) origin: Process,
    pub(super) door: Door,
    pub(super) janitor: Janitor,
    pub(super) versions: String,
    /// How many files a process may have open.
    pub(super) open_files: usize,
}

#[derive(Deserialize)]
struct Greeting {
    address: String,
    versions: String,
    open_files: usize,
}

pub(super) fn launch(
    python: &Path,
    file: Option<&Path>,
    text: &str,
    hash_seed: u8,
) -> Result<Launched, String> {
    let installation = Installation { hash_seed, ..Installation::find(python)? };
    start(&installation, file, text).map_err(|failure| {
        format!("'{}' could not be prepared: {}", python.display(), failure.what)
    })
}

fn start(
    installation: &Installation,
    file: Option<&Path>,
    text: &str,
) -> Result<Launched, Failure> {
    let (mut origin, janitor) = spawn(installation)?;
    let file = file.map(path::absolute).transpose()?;
    let file = file.as_deref().map(Path::to_string_lossy);
    origin.send(&json!({ "modules": MODULES, "text": text, "file": file }))?;
    let Greeting { address, versions, open_files } = origin.receive()?;
    Ok(Launched { origin, door: Door::open(address)?, janitor, versions, open_files })
}

fn spawn(installation: &Installation) -> io::Result<(Process, Janitor)> {
    let (link, their_link) = UnixStream::pair()?;
    let (lifeline, their_lifeline) = UnixStream::pair()?;
    let mut command = installation.command();
    let process =
        command.stdin(OwnedFd::from(their_link)).stdout(OwnedFd::from(their_lifeline)).spawn()?;
    Ok((Process::new(link), Janitor { process, lifeline }))
}
