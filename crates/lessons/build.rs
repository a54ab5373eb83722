//! Lists the built-in scripts, listings, mistakes, stories, drafts, purposes and queries, and decides which of them the page gets.
//!
//! With a folder as its argument, it writes the site's `lessons.txt` and `queries.txt` there instead: see `tools/hooks/lessons`.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

#[path = "src/mistakes/fix_line.rs"]
#[expect(dead_code, reason = "conditions and bounds matter only to a run")]
mod fix_line;

const SCRIPTS: &str = "src/scripts";
/// The folder that is searched for listings and mistakes, as each is stored beside its protocol.
const PROTOCOLS: &str = "../protocols/src";
const GLOSSARY: &str = "../engine/src/words/glossary";
const QUERIES: &str = "src/queries";
const LEVELS: &str = "src/levels/levels.txt";
const CLOSING: &str = "src/closing.txt";
/// A copy of the few texts in the page's program. Cargo watches it in place of all texts, so an edit of another one compiles nothing.
const IN_PAGE: &str = "../../target/texts-in-page.txt";
/// The only lesson that is compiled into the page. The others are loaded from `lessons.txt`.
const FIRST_LESSON: &str = "the-lock-that-expired";
/// The listing of `FIRST_LESSON`, and the files that it includes.
const FIRST_LISTINGS: &[&str] = &["lock/redis", "lock/pay", "lock/redis-conf"];

/// Names of files without their extension, each with its text.
type NamedTexts = Vec<(String, String)>;

fn main() -> io::Result<()> {
    if let Some(site) = env::args_os().nth(1).map(PathBuf::from) {
        note_changes_of_page()?;
        fs::write(site.join("queries.txt"), queries()?)?;
        return fs::write(site.join("lessons.txt"), loaded_later()?);
    }
    let out = PathBuf::from(env::var("OUT_DIR").map_err(io::Error::other)?);
    let is_page = env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    let is_loaded_later = is_page && env::var_os("CARGO_FEATURE_BROWSER").is_some();
    let watched: &[&str] =
        if is_loaded_later { &[IN_PAGE] } else { &[QUERIES, SCRIPTS, PROTOCOLS] };
    for path in watched {
        println!("cargo::rerun-if-changed={path}");
    }
    for (file, text) in [
        ("mistakes.txt", joined("mistakes")?),
        ("stories.txt", joined("story")?),
        ("drafts.txt", joined("draft")?),
        ("purposes.txt", joined("purposes")?),
        ("queries.txt", queries()?),
    ] {
        fs::write(out.join(file), if is_loaded_later { "" } else { &text })?;
    }
    fs::write(out.join("listings.rs"), list_of_listings(is_loaded_later)?)?;
    fs::write(out.join("scripts.rs"), list_of_scripts(is_page, is_loaded_later)?)
}

/// Rewrites `IN_PAGE` if the texts in the page's program have changed.
fn note_changes_of_page() -> io::Result<()> {
    let now = list_of_listings(true)? + &list_of_scripts(true, true)?;
    if fs::read_to_string(IN_PAGE).is_ok_and(|before| before == now) {
        return Ok(());
    }
    fs::create_dir_all(Path::new(IN_PAGE).parent().unwrap_or(Path::new(".")))?;
    fs::write(IN_PAGE, now)
}

fn list_of_listings(is_loaded_later: bool) -> io::Result<String> {
    let mut listings = beside_protocols("listing")?;
    listings.retain(|(name, _)| !is_loaded_later || FIRST_LISTINGS.contains(&name.as_str()));
    Ok(format!("&{listings:#?}"))
}

fn list_of_scripts(is_page: bool, is_loaded_later: bool) -> io::Result<String> {
    let mut list = String::new();
    for (name, text) in if is_page { scripts_of_page()? } else { scripts()? } {
        let id = without_number(&name);
        let protocol = text.lines().find_map(|line| line.strip_prefix("run ")).unwrap_or_default();
        let text = if is_loaded_later && id != FIRST_LESSON { "" } else { &text };
        let _ = writeln!(list, "BuiltIn {{ id: {id:?}, protocol: {protocol:?}, text: {text:?} }},");
    }
    Ok(format!("&[\n{list}]"))
}

/// Joins scripts, listings, mistakes, stories, drafts, purposes, levels, closing challenges and the glossary, each after a form feed and its name. `src/page/shell/view/texts.rs` loads them.
fn loaded_later() -> io::Result<String> {
    let mut all = String::new();
    for (name, text) in scripts_of_page()? {
        let _ = write!(all, "\x0c{name}.script\n{text}");
    }
    all += &joined("listing")?;
    all += &joined("mistakes")?;
    all += &joined("story")?;
    all += &joined("draft")?;
    all += &joined("purposes")?;
    all += "\x0clevels.txt\n";
    all += &without_comments(&fs::read_to_string(LEVELS)?);
    all += "\x0cclosing.txt\n";
    all += &fs::read_to_string(CLOSING)?;
    all += "\x0cglossary.terms\n";
    all.extend(read(GLOSSARY, "terms")?.iter().map(|(_, text)| without_comments(text)));
    Ok(all)
}

/// Joins the finder's example queries, those of each lesson or protocol after a form feed and its id.
fn queries() -> io::Result<String> {
    let mut all = String::new();
    for (name, text) in [read(SCRIPTS, "queries")?, read(QUERIES, "queries")?].concat() {
        let _ = write!(all, "\x0c{}\n{}", without_number(&name), without_comments(&text));
    }
    for (_, text) in beside_protocols("queries")? {
        all += &without_comments(&text).replace("protocol: ", "\x0c");
    }
    let nearest = fs::read_to_string(Path::new(QUERIES).join("nearest.txt"))?;
    Ok(all + "\x0cnearest\n" + &without_comments(&nearest))
}

/// Removes the number that is a lesson's place among the others from its file's name.
fn without_number(name: &str) -> &str {
    name.trim_start_matches(|c: char| c.is_ascii_digit()).trim_start_matches('-')
}

/// Reads the scripts, with the declared fixes that they name written out.
fn scripts() -> io::Result<NamedTexts> {
    let mistakes = joined("mistakes")?;
    let whole = |(name, text): (String, String)| {
        (name, fix_line::with_declared_fixes(&text, &|| mistakes.clone()).unwrap_or(text))
    };
    Ok(read(SCRIPTS, "script")?.into_iter().map(whole).collect())
}

/// Reads the lessons and recipes without comments other than their sources. The page needs nothing else, and its download must stay small.
fn scripts_of_page() -> io::Result<NamedTexts> {
    let scripts = scripts()?.into_iter();
    let offered = scripts.filter(|(_, text)| text.contains("\nteaser "));
    Ok(offered.map(|(name, text)| (name, without_comments(&text))).collect())
}

fn without_comments(text: &str) -> String {
    let mut is_source = false;
    let is_kept = |line: &&str| {
        is_source = line.starts_with(if is_source { "# " } else { "# Source" });
        is_source || !line.starts_with('#')
    };
    text.lines().filter(is_kept).flat_map(|line| [line, "\n"]).collect()
}

/// Joins the protocols' files that have an extension, each after a form feed and its name.
fn joined(extension: &str) -> io::Result<String> {
    let mut all = String::new();
    for (name, text) in beside_protocols(extension)? {
        let _ = write!(all, "\x0c{name}.{extension}\n{}", without_comments(&text));
    }
    Ok(all)
}

/// Reads the protocols' files that have an extension, and names each `arena/name`.
fn beside_protocols(extension: &str) -> io::Result<NamedTexts> {
    let mut all = Vec::new();
    for folder in paths(PROTOCOLS)?.iter().filter(|path| path.is_dir()) {
        for (name, text) in read(folder, extension)? {
            all.push((format!("{}/{name}", stem(folder)), text));
        }
    }
    Ok(all)
}

/// Reads the files with an extension, in a folder and below it.
fn read(folder: impl AsRef<Path>, extension: &str) -> io::Result<NamedTexts> {
    let mut all = Vec::new();
    for path in paths(folder)? {
        if path.is_dir() {
            all.extend(read(&path, extension)?);
        } else if path.extension().is_some_and(|found| found == extension) {
            all.push((stem(&path), fs::read_to_string(&path)?));
        }
    }
    Ok(all)
}

fn stem(path: &Path) -> String {
    path.file_stem().unwrap_or_default().to_string_lossy().into_owned()
}

/// Lists the files and folders in a folder, in order.
fn paths(folder: impl AsRef<Path>) -> io::Result<Vec<PathBuf>> {
    let entries = fs::read_dir(folder)?.map(|entry| Ok(entry?.path()));
    let mut paths = entries.collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| !path.file_name().unwrap_or_default().to_string_lossy().starts_with('.'));
    paths.sort();
    Ok(paths)
}
