//! Finds the real servers on this computer. `tools/setup servers` installs them.

use std::env;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Debian's ZooKeeper, and a logger that keeps it quiet.
pub(crate) const ZOOKEEPER_JARS: [&str; 2] =
    ["/usr/share/java/zookeeper.jar", "/usr/share/java/slf4j-nop.jar"];

fn on_path(name: impl AsRef<Path>) -> Option<PathBuf> {
    let folders = env::var_os("PATH")?;
    env::split_paths(&folders).map(|folder| folder.join(&name)).find(|program| program.is_file())
}

/// Finds etcd, or takes the program that `ETCD` names.
pub(crate) fn etcd() -> Option<PathBuf> {
    env::var_os("ETCD").map(PathBuf::from).or_else(|| on_path("etcd"))
}

pub(crate) fn memcached() -> Option<PathBuf> {
    on_path("memcached")
}

/// Takes the MySQL 8.4 that `MYSQLD` names. A `mysqld` on the PATH is often MariaDB.
#[cfg(target_os = "linux")]
pub(crate) fn mysql() -> Option<PathBuf> {
    env::var_os("MYSQLD").map(PathBuf::from)
}

/// Finds an `initdb` with a server beside it. Debian keeps both off the PATH.
#[cfg(target_os = "linux")]
pub(crate) fn postgres() -> Option<PathBuf> {
    let versions = std::fs::read_dir("/usr/lib/postgresql").into_iter().flatten().flatten();
    let debian = versions.map(|version| version.path().join("bin/initdb"));
    debian.chain(on_path("initdb")).find(|initdb| initdb.with_file_name("postgres").is_file())
}

/// Takes the Python that `FAULTLINE_PYTHON` names. It has the versions of redis-py and requests that ours follow.
pub(crate) fn python_with_libraries() -> Option<PathBuf> {
    env::var_os("FAULTLINE_PYTHON").map(PathBuf::from)
}

pub(crate) fn redis() -> Option<PathBuf> {
    on_path("redis-server")
}

/// Finds a Python with the package `redis`. A system's packages belong to its own Python, which need not be the first.
pub(crate) fn redis_py() -> Option<PathBuf> {
    const PROBE: &str = "import importlib.util; assert importlib.util.find_spec('redis')";
    ["/usr/bin/python3", "python3"].into_iter().map(PathBuf::from).find(|python| {
        Command::new(python).args(["-c", PROBE]).output().is_ok_and(|it| it.status.success())
    })
}

#[cfg(target_os = "linux")]
pub(crate) fn sqlite() -> Option<PathBuf> {
    on_path("sqlite3")
}

/// Finds Java, if ZooKeeper is there for it to run.
pub(crate) fn zookeeper() -> Option<PathBuf> {
    on_path("java").filter(|_| Path::new(ZOOKEEPER_JARS[0]).exists())
}
