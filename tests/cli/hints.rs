//! Help for whoever does not know a name: short refusals, lists of one arena, and completions.

use std::fs;

use crate::common::command::{faultline, json, run, stderr, stdout};

#[test]
#[ignore = "thorough"]
fn a_refusal_is_short_and_names_the_cause_and_the_next_step() {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("hints");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("large.py"), vec![b'#'; 300 << 10]).unwrap();
    fs::write(folder.join("gbk.py"), b"# coding: gbk\n# \xcb\xf8\xb9\xfd\xc6\xda").unwrap();
    fs::write(folder.join("unmarked.txt"), b"r\0u\0n\0").unwrap();
    fs::write(folder.join("mine.txt"), "run lock/none\n").unwrap();
    for (command, expected) in [
        ("run lock.py", "'lock.py': there is no such file or built-in script\n`faultline list`"),
        ("run redis.py", "there is no such file or built-in script\n"),
        ("run large.py", "larger than 256 KiB"),
        ("explore gbk.py", "Line 2 is not UTF-8"),
        ("experiment lock-tries --rows gbk.py", "Line 2 is not UTF-8"),
        ("run unmarked.txt", "UTF-16 without a byte order mark"),
        ("run 2pc", "`faultline explore commit/two-phase`, or give one of its scripts: "),
        ("why lock/reddis", "the protocol lock/redis?"),
        ("run double-spent", "`faultline list PROTOCOL` the built-in scripts"),
        ("run lock/redis --cured", "--cured needs a script, and lock/redis is a protocol"),
        ("run lock/redis --fixes", "--fixes needs a script"),
        ("weak-spots lock/redis --then 1", "--then needs a script"),
        ("list redis", "did you mean 'lock/redis'?"),
        ("list kafka", "did you mean 'queue/kafka'?"),
        ("list --lang=zh", "English only"),
        ("explore lock/redis --lang zh", "English only"),
        ("run slow-work --lang zh", "English only"),
        ("run slow-work --set lease=60", "write 60s"),
        ("explore lock/redis --set lease=30000", "write 30000ms"),
        ("sweep slow-work --vary lease=10..60", "write 10s"),
        ("rush-hour lock/redis --set lease=60 --lang zh", "请写成“60s”"),
        ("run slow-work --set lease=9000m", "from 1s to 600s\n"),
        ("run slow-work --set workers=60", "from 2 to 6\n"),
        ("weak-spots lock/redis --fault pause--5s", "positive length"),
        ("weak-spots lock/redis --fault crash=-5s", "positive length"),
        ("run rabbitmq", "the protocol queue/celery?"),
        ("explore 2pc", "Did you mean 'commit/two-phase'?"),
        ("explore xyzzy", "there is no protocol 'xyzzy'. `faultline list`"),
        ("explore my.script", "faultline explore --from my.script"),
        ("explore mine.txt", "faultline explore --from mine.txt"),
        ("explore slow-work", "faultline explore --from slow-work"),
        ("code 2pc", "Did you mean 'commit/two-phase'?"),
        ("code double-spent", "did you mean 'double-spend'?"),
        ("code lock/redis --cured", "--cured needs a script"),
        ("code lock/redis --set fencing=yes", "it can be: on, off"),
        ("code mine.txt --cured", "mine.txt has no cure"),
        ("list locks", "lock, commit, queue, agree, cache"),
    ] {
        let arguments: Vec<&str> = command.split(' ').collect();
        let output = faultline(&arguments).current_dir(&folder).output().unwrap();
        let said = stderr(&output);
        assert_eq!(output.status.code(), Some(2), "{command}");
        assert!(said.contains(expected) && said.len() < 400, "{command}: {said}");
    }
}

#[test]
fn list_takes_an_arena() {
    let mut all = json(&run(&["list", "--json"]));
    all.as_array_mut().unwrap().retain(|protocol| protocol["arena"] == "queue");
    assert_eq!(json(&run(&["list", "queue", "--json"])), all);
    let text = stdout(&run(&["list", "lock"]));
    assert!(text.contains("lock/redis ") && !text.contains("commit/"), "{text}");
}

#[test]
fn every_shell_gets_completions() {
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        let script = stdout(&run(&["completions", shell]));
        assert!(script.contains("max-crashes") && !script.contains('\u{fffd}'), "{shell}");
    }
}

#[cfg(target_os = "linux")]
#[test]
fn bash_completes_commands_options_and_protocols() {
    let script = stdout(&run(&["completions", "bash"]));
    for (before, begun, completed) in
        [("", "explo", "explore"), ("run", "--cu", "--cured"), ("list", "queue/bu", "queue/bullmq")]
    {
        let press = format!(
            "COMP_WORDS=(faultline {before} {begun}); COMP_CWORD=$((${{#COMP_WORDS[@]}} - 1))
            _faultline faultline {begun} \"${{COMP_WORDS[-2]}}\"; echo ${{COMPREPLY[*]}}"
        );
        let mut bash = std::process::Command::new("bash");
        let output = bash.args(["-c", &format!("{script}\n{press}")]).output().unwrap();
        assert_eq!(stdout(&output).trim(), completed, "{}", stderr(&output));
    }
}
