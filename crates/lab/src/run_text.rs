//! Writes a run as Mermaid or as a lesson, or the advice on its program, so that the page need not carry the code.
//! Also explains a long run, so that the page does not freeze.

use faultline_arenas::program::Language;
use faultline_engine::Script;
use faultline_engine::words::{Lang, narrate};
use faultline_pictures::explanation::Explanation;
use serde::{Deserialize, Serialize};

use crate::ask::Shown;
use crate::fix::Declarations;
use crate::json;
use crate::message::Topic;
use crate::runner::replay;

/// A request for a text about a run.
#[derive(Serialize, Deserialize)]
pub struct RunTextAsk {
    topic: Topic,
    /// Whether static/lab.js has to load the Python interpreter first.
    needs_python: bool,
    /// Whether static/lab.js has to load the SQL parser first.
    needs_sql: bool,
    lang: Lang,
    run: Shown,
    /// The name of the broken law that advice or a lesson is about.
    #[serde(default)]
    law: String,
    /// The script of a run whose setup the user has chosen as a lesson's cure; may be empty.
    #[serde(default)]
    fixed: String,
    /// The titles that a new lesson must not have.
    #[serde(default)]
    taken_titles: Vec<String>,
    #[serde(default)]
    declarations: Declarations,
}

impl RunTextAsk {
    pub fn mermaid(lang: Lang, run: Shown) -> RunTextAsk {
        let language = run.program_language();
        RunTextAsk {
            topic: Topic::Mermaid,
            needs_python: language == Some(Language::Python),
            needs_sql: language == Some(Language::Sql),
            lang,
            run,
            law: String::new(),
            fixed: String::new(),
            taken_titles: Vec::new(),
            declarations: Declarations::default(),
        }
    }

    pub fn advice(lang: Lang, run: Shown, law: &str) -> RunTextAsk {
        RunTextAsk { topic: Topic::Advice, law: law.into(), ..RunTextAsk::mermaid(lang, run) }
    }

    /// Creates the request for [`Explanation::of_run`]. [`RunTextAsk::read_explanation`] reads the answer.
    pub fn why(lang: Lang, run: Shown, law: &str) -> RunTextAsk {
        RunTextAsk {
            topic: Topic::Why,
            declarations: Declarations::of(&[]),
            ..RunTextAsk::advice(lang, run, law)
        }
    }

    pub fn read_explanation(answer: &str) -> Option<Explanation> {
        json::read(answer)
    }

    /// Creates the request for a talk about a run. `run` must be at its last step.
    pub fn lesson(
        lang: Lang,
        run: Shown,
        law: &str,
        fixed: String,
        taken_titles: Vec<String>,
    ) -> RunTextAsk {
        let setup = Script::parse(&run.script).ok().map(|script| script.setup);
        RunTextAsk {
            topic: Topic::Lesson,
            declarations: Declarations::of(&Vec::from_iter(&setup)),
            fixed,
            taken_titles,
            ..RunTextAsk::advice(lang, run, law)
        }
    }

    pub fn write(&self) -> String {
        json::write(self)
    }

    /// Returns the text, which is empty if the run cannot be replayed.
    pub(crate) fn text(&self) -> String {
        let Some(mut run) = replay(&self.run.script) else { return String::new() };
        run.seek(self.run.step as usize);
        if self.topic == Topic::Mermaid {
            return narrate::mermaid(self.lang, &run, &self.run.title);
        }
        self.declarations.load();
        let law = run.world().law(&self.law);
        if self.topic == Topic::Why {
            let law = law.map(|law| run.world().as_broken(law));
            return json::write(&Explanation::of_run(&run, law, self.lang));
        }
        let Some(law) = law else { return String::new() };
        if self.topic == Topic::Advice {
            return faultline_engine::judge::advice(self.lang, &run, law).join(" ");
        }
        let chosen = Script::parse(&self.fixed).ok().map(|script| script.setup);
        crate::run_lesson::write(
            self.lang,
            &run,
            law,
            chosen.as_ref(),
            &self.taken_titles,
            &self.declarations,
        )
        .unwrap_or_default()
    }
}
