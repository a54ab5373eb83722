use std::time::SystemTime;

use super::*;
use crate::class::screen::{Bilingual, Phase, Shown};
use crate::cli::page::class::ClassServer;

/// A temporary folder for classes.
struct TempFolder(PathBuf);

impl TempFolder {
    fn new(name: &str) -> TempFolder {
        TempFolder(env::temp_dir().join(format!("faultline-class-{}-{name}", std::process::id())))
    }

    fn start(&self, may_resume: bool) -> ClassServer {
        self.start_at("127.0.0.1:8080", may_resume)
    }

    fn start_at(&self, at: &str, may_resume: bool) -> ClassServer {
        ClassServer::new(at.parse().unwrap(), &[]).unwrap().kept_in(&self.0, may_resume).unwrap()
    }

    fn resumes(&self) -> bool {
        self.start(true).invitation().contains("goes on, with the same")
    }

    fn file(&self) -> PathBuf {
        self.0.join("127.0.0.1-8080.json")
    }
}

impl Drop for TempFolder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

fn asking(question: &str) -> Shown {
    let choices = vec![Bilingual::default(); 2];
    Shown { question: question.into(), phase: Phase::Open, choices, ..Shown::default() }
}

fn link(class: &ClassServer) -> String {
    class.invitation().lines().next().unwrap().into()
}

#[test]
fn a_class_goes_on_with_its_link_votes_and_scores_unless_a_new_one_is_asked_for() {
    let (folder, now) = (TempFolder::new("goes-on"), Duration::ZERO);
    let before = folder.start(true);
    before.room().show(asking("one"));
    before.room().vote("phone", "one", 1, now);
    before.room().show(Shown { truth: vec![1], ..asking("one") });
    before.room().show(asking("two"));
    before.room().vote("phone", "two", 0, now);
    before.save();

    let after = folder.start(true);
    assert_eq!(link(&after), link(&before));
    let counted = after.room().count(now);
    assert_eq!((counted.counts, counted.phones), (vec![1, 0], 0), "the phone is not back yet");
    let seen = serde_json::json!(after.room().see("phone", now));
    assert_eq!(seen["score"], serde_json::json!([1, 1]));
    assert_ne!(link(&folder.start(false)), link(&before));
}

#[test]
fn each_change_is_written_and_a_poll_is_not() {
    let (folder, now) = (TempFolder::new("changes"), Duration::ZERO);
    let class = folder.start(true);
    let writes = |request: &dyn Fn(&mut Room)| {
        let _ = fs::remove_file(folder.file());
        request(&mut class.room());
        class.save();
        folder.file().exists()
    };
    for is_new in [true, false] {
        assert_eq!(writes(&|room| _ = room.show(asking("one"))), is_new);
        assert_eq!(writes(&|room| _ = room.see("phone", now)), is_new);
    }
    assert!(writes(&|room| _ = room.vote("phone", "one", 1, now)));
    assert!(writes(&|room| _ = room.exercises_mut()));
    assert!(!writes(&|room| _ = room.report(now)));
}

#[test]
fn a_new_class_names_the_port_on_which_it_goes_on() {
    assert!(TempFolder::new("port").start(false).invitation().ends_with("with --port 8080.\n"));
}

#[test]
fn a_class_is_over_at_its_last_slide_or_after_a_long_pause() {
    let folder = TempFolder::new("over");
    let closing = Shown { ends: true, ..Shown::default() };
    let reading = Shown { link: "learn/the-pause".into(), ..Shown::default() };
    for (afterwards, resumes) in
        [(closing.clone(), false), (reading, true), (asking("one more"), true)]
    {
        let class = folder.start(false);
        class.room().show(closing.clone());
        class.room().show(afterwards);
        class.save();
        assert_eq!(folder.resumes(), resumes);
    }
    let long_ago = SystemTime::now() - 2 * LONGEST_PAUSE;
    File::options().write(true).open(folder.file()).unwrap().set_modified(long_ago).unwrap();
    assert!(!folder.resumes());
}

#[test]
fn a_damaged_file_gives_way_to_a_new_class_and_an_unwritable_one_stops_nothing() {
    let folder = TempFolder::new("damaged");
    folder.start(true);
    let whole = fs::read(folder.file()).unwrap();
    for damaged in [&whole[..whole.len() / 2], b"", b"{}", b"\xff\0"] {
        fs::write(folder.file(), damaged).unwrap();
        fs::write(folder.file().with_extension("new"), damaged).unwrap();
        assert_eq!([folder.resumes(), folder.resumes()], [false, true]);
    }
    assert!(!TempFolder(folder.file().join("below a file")).resumes());
}

#[test]
fn a_new_class_that_can_neither_be_saved_nor_remove_the_last_one_does_not_begin() {
    let folder = TempFolder::new("stuck");
    // Not even root can remove a folder as a file.
    let stuck = folder.0.join("0.0.0.0-8080.json");
    fs::create_dir_all(&stuck).unwrap();
    folder.start(false);
    let later = SystemTime::now() + Duration::from_secs(1);
    File::options().write(true).open(folder.file()).unwrap().set_modified(later).unwrap();
    fs::create_dir(folder.file().with_extension("new")).unwrap();

    let class = ClassServer::new("127.0.0.1:8080".parse().unwrap(), &[]).unwrap();
    let why = class.kept_in(&folder.0, false).err().unwrap().to_string();
    assert!(why.starts_with("cannot remove the last class") && why.contains("--port"), "{why}");
}

#[cfg(unix)]
#[test]
fn only_its_user_can_read_a_class() {
    use std::os::unix::fs::MetadataExt;
    let folder = TempFolder::new("private");
    folder.start(true);
    let modes = [&folder.0, &folder.file()].map(|path| path.metadata().unwrap().mode() & 0o777);
    assert_eq!(modes, [0o700, 0o600]);
}

#[test]
fn a_class_that_listened_on_all_networks_goes_on_at_one_address_of_its_port() {
    let folder = TempFolder::new("other-address");
    let before = link(&folder.start_at("0.0.0.0:8080", true));
    assert!(
        !folder.start_at("127.0.0.1:18080", true).invitation().contains("goes on, with the same")
    );
    assert_eq!(link(&folder.start(true)), before);
}
