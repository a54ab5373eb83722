//! Slides of plain text: somebody's own lesson that has a title and texts, and no run.

use faultline_engine::Script;
use faultline_engine::script::words;

use crate::Lesson;

/// Writes the script of one slide. Each line of `text` becomes a paragraph.
pub fn script(title: &str, text: &str) -> String {
    let title = title.split_whitespace().collect::<Vec<_>>().join(" ");
    let paragraphs = text.lines().map(str::trim).filter(|line| !line.is_empty());
    // An invisible character keeps the parser from reading a line `program` as the start of a program.
    let end = |line: &str| if words(line) == ["program"] { "\u{34f}\n" } else { "\n" };
    let paragraphs: Vec<_> = paragraphs.map(|line| format!("    {line}{}", end(line))).collect();
    format!("title {title}\nsay\n{}", paragraphs.join("\n"))
}

/// Parses a script that has only texts and no `run` line. The script gets a placeholder protocol, which is never shown.
pub(super) fn read(source: &str) -> Option<(Script, Vec<Script>)> {
    let begins_part = |line: &&str| words(line).first().is_some_and(|word| word.starts_with("say"));
    let head: usize =
        source.split_inclusive('\n').take_while(|line| !begins_part(line)).map(str::len).sum();
    let script =
        Script::parse(&format!("{}run lock/none\n{}", &source[..head], &source[head..])).ok()?;
    is_text(&script).then(|| (script, Vec::new()))
}

fn is_text(script: &Script) -> bool {
    let Script { task, rules, moves, setup, .. } = script;
    let only_tells =
        task.parts.iter().all(|part| part.question.is_none() && part.exercise.is_empty());
    let has_no_run =
        rules.is_empty() && moves.is_empty() && task.cure.is_none() && setup.entry.id == "none";
    has_no_run && only_tells && !task.parts.is_empty()
}

impl Lesson {
    /// Tells whether the lesson has only slides of text.
    pub fn is_text(&self) -> bool {
        self.is_own() && is_text(&self.script)
    }
}

#[cfg(test)]
mod tests {
    use faultline_engine::words::Lang;

    use super::*;

    #[test]
    fn a_slide_keeps_its_text_also_where_that_reads_like_a_script() {
        let text = "run the #1 drill\nzh 你好\nthen run lock/none\nprogram\n<b>x</b>";
        let lesson = Lesson::new("", script(" Our\nday ", text)).unwrap();
        assert!(lesson.is_text());
        let shown = lesson.script.task.parts[0].text.say(Lang::En).replace('\u{34f}', "");
        assert_eq!((lesson.title(Lang::En), &*shown), ("Our day", text));
    }

    #[test]
    fn a_script_that_does_more_than_tell_needs_its_run() {
        let errors = Lesson::new("", "title So\nsay One.\ncrash bank\n").unwrap_err();
        assert!(errors.to_string().contains("run"), "{errors}");
    }
}
