use std::collections::BTreeSet;
use std::sync::Arc;

use super::*;
use crate::{LessonState, chapters};

/// Lists a lesson's screens in order: the statement that begins each, and the texts that everybody reads there.
fn screens(lesson: &Lesson, lang: Lang) -> Vec<(String, String)> {
    let (parts, mut screens) = (&lesson.script.task.parts, Vec::new());
    let damage = parts.iter().rposition(|part| !part.cured);
    for (nth, (part, names)) in parts.iter().zip(lesson.names()).enumerate() {
        let texts = [&part.text, &part.slide, &part.exercise].map(|text| text.say(lang));
        screens.push((format!("say[{}]", names.part), texts.join("\n")));
        if damage == Some(nth)
            && let Some(fix_it) = lesson.fix_it()
        {
            screens.push(("goal".into(), fix_it.goal.text.say(lang).into()));
            for fix in &fix_it.fixes {
                screens.push((format!("fix[{}]", fix.name), fix.title.say(lang).into()));
            }
        }
        if let Some(question) = &part.question {
            let mut texts = vec![question.premise.say(lang), question.text.say(lang)];
            texts.extend(question.choices.iter().map(|choice| choice.text.say(lang)));
            screens.push((format!("ask[{}]", names.question), texts.join("\n")));
        }
    }
    screens
}

/// Lists the words of the `# Explains:` comment above a statement.
fn declared<'a>(lesson: &'a Lesson, statement: &str) -> Vec<&'a str> {
    let comments =
        lesson.source.split("\n# Explains: ").skip(1).filter_map(|rest| rest.split_once('\n'));
    comments
        .filter(|(_, below)| below.starts_with(statement))
        .flat_map(|(words, _)| words.split(", "))
        .collect()
}

/// Reads lessons in order, and reports each term that comes too early and each declaration that is not true.
fn out_of_order(path: &[&Lesson], lang: Lang) -> Vec<String> {
    let (mut explained, mut faults) = (BTreeSet::new(), Vec::new());
    for lesson in path {
        let [vocabulary, english] =
            [lang, Lang::En].map(|lang| TermSpellings::of(&lesson.source, lang));
        for (statement, text) in screens(lesson, lang) {
            let used: BTreeSet<_> =
                vocabulary.mentions(&text).iter().map(|mention| mention.term.name.en).collect();
            let mut report = |fault| faults.push(format!("{} {statement}: {fault}", lesson.id));
            for word in declared(lesson, &statement) {
                let term =
                    english.mentions(word).first().map_or(word, |mention| mention.term.name.en);
                explained.insert(term);
                if !used.contains(term) {
                    report(format!("uses no term “{word}”"));
                }
            }
            for term in used.difference(&explained) {
                report(format!("“{term}” is not explained yet"));
            }
        }
    }
    faults
}

#[test]
fn the_core_path_explains_each_term_before_it_relies_on_it() {
    let core = chapters::all().filter(|listed| listed.is_core);
    let path: Vec<_> = core.map(|listed| &**crate::find(listed.id).unwrap()).collect();
    let [en, zh] = [Lang::En, Lang::Zh].map(|lang| out_of_order(&path, lang).join("\n"));
    assert!(en.is_empty() && zh.is_empty(), "English:\n{en}\nChinese:\n{zh}");
}

const HASTY: &str = "run lock/redis
at 0s submit order 42
play 1 step
say[first] A lease, and another lease.
zh 一把锁。
play 1 step
# Explains: lease, watchdog
say[second] A lease is a lock that ends. A watchdog renews it.
zh 租约是有期限的锁。
";

#[test]
fn an_early_term_and_a_missing_explanation_are_reported_in_their_language() {
    let lesson = Lesson::new("hasty", HASTY).unwrap();
    assert_eq!(
        out_of_order(&[&lesson], Lang::En),
        ["hasty say[first]: “lease” is not explained yet"]
    );
    assert_eq!(out_of_order(&[&lesson], Lang::Zh), ["hasty say[second]: uses no term “watchdog”"]);
}

#[test]
fn only_the_first_use_is_marked() {
    let mut lesson_state = LessonState::new(Arc::new(Lesson::new("", HASTY).unwrap())).unwrap();
    let mut marked = |page, lang| -> Vec<_> {
        lesson_state.turn_to(page);
        let text = lesson_state.text(lang)[0];
        let mentions = lesson_state.new_terms(lang, &[text]).into_iter();
        mentions.map(|mention| text[mention.bytes].to_owned()).collect()
    };
    assert_eq!(marked(2, Lang::En), ["watchdog"]);
    assert_eq!(marked(1, Lang::En), ["lease"]);
    assert_eq!(marked(2, Lang::Zh), ["租约"]);
}
