use super::*;

/// A cache that lasts for one test.
struct Cache(PathBuf);

impl Cache {
    fn new(name: &str) -> Cache {
        Cache(env::temp_dir().join(format!("faultline-cache-{name}-{}", std::process::id())))
    }

    /// Builds a source whose only file is the build script `recipe`, and returns the resulting `index.html`.
    fn page(&self, recipe: &str) -> io::Result<String> {
        let recipe = format!("mkdir -p site; exec >site/index.html; {recipe}");
        let site =
            cached_or_built(&[("tools/preview".into(), recipe.into_bytes().into())], &self.0)?;
        fs::read_to_string(site.join("index.html"))
    }
}

impl Drop for Cache {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[test]
fn each_version_is_built_once_even_by_two_at_a_time() {
    let cache = Cache::new("once");
    let builder = || cache.page("sleep 0.2; echo $$").unwrap();
    let (first, second) = std::thread::scope(|scope| {
        let other = scope.spawn(builder);
        (builder(), other.join().unwrap())
    });
    assert_eq!(second, first);
    assert_eq!(cache.page("echo newer").unwrap(), "newer\n");
    assert_eq!(builder(), first);
}

#[test]
fn a_failed_build_is_not_served_and_the_next_start_resumes_it() {
    let cache = Cache::new("failed");
    let recipe = "[ -e begun ] || { touch begun; exit 1; }; echo whole";
    let error = cache.page(recipe).unwrap_err().to_string();
    assert!(error.contains("start again"), "{error}");
    assert_eq!(cache.page(recipe).unwrap(), "whole\n");
}

#[test]
fn a_cache_that_cannot_be_written_is_named_with_a_remedy() {
    let cache = Cache::new("unwritable");
    unpack(&[("file".into(), b"".into())], &cache.0).unwrap();
    let error = cached_or_built(&[], &cache.0.join("file")).unwrap_err().to_string();
    assert!(error.contains("unwritable") && error.contains("XDG_CACHE_HOME"), "{error}");
}

#[test]
fn the_carried_source_is_a_workspace_with_every_file_that_it_includes() {
    let cache = Cache::new("source");
    let source = source::all();
    unpack(&source, &cache.0).unwrap();
    let mut cargo = Command::new(env!("CARGO"));
    let read = cargo.args(["metadata", "--no-deps"]).current_dir(&cache.0).output().unwrap();
    assert!(read.status.success(), "{}", String::from_utf8_lossy(&read.stderr));

    for (name, content) in source.iter().filter(|(name, _)| !name.contains("tests")) {
        let text = String::from_utf8_lossy(content);
        let code = text.split("mod tests {").next().unwrap();
        for rest in code.split("include_str!(\"").skip(1) {
            let included = rest.split('"').next().unwrap();
            let path = cache.0.join(&**name).with_file_name(included);
            assert!(path.is_file(), "{name} includes {included}: add it to src/cli/page/source.rs");
        }
    }
}
