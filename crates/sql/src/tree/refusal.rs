//! The answer to SQL that the model cannot judge.

use std::fmt::Display;
use std::hash::{Hash, Hasher};

use faultline_kernel::text::{Lang, Short, fill};
use serde::{Deserialize, Serialize};

use super::next_steps::next_step;

/// The cause of a refusal, and the remedy if there is one.
///
/// It carries its sentences, so the parser's words load only with the parser.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refusal {
    /// The line in the file, from 1; 0 if no line is to blame.
    pub line: u32,
    en: String,
    zh: String,
    /// The file's other refusals, in the order of their lines.
    pub further: Vec<Refusal>,
    /// Whether the file is a dump of the other engine, so that an answer can leave this one out.
    pub is_for_other_engine: bool,
    pub cause: Cause,
    /// The sentence that names the engine which is left out for this, with the reason.
    pub left_out: Option<Box<Refusal>>,
}

/// The causes that the parser tells apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cause {
    MissingTable,
    SchemaTooLarge,
    MixedTypes,
    /// The same, before the sentence has been given the SQL that it is about.
    UnquotedTypes,
    /// SQL that is wrong whatever the model leaves out, so that it cannot be passed over.
    Rejected,
    /// SQL that a server may well accept.
    Unmodelled,
    Other,
}

/// Scripts expect the fingerprints of the first refusal alone.
impl Hash for Refusal {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.line, &self.en, &self.zh).hash(state);
    }
}

impl Refusal {
    /// Puts `values` into a sentence in English and in Chinese.
    pub fn new(en: &str, zh: &str, values: &[&str]) -> Refusal {
        Refusal {
            line: 0,
            en: fill(en, values),
            zh: fill(zh, values),
            further: Vec::new(),
            is_for_other_engine: false,
            cause: Cause::Other,
            left_out: None,
        }
    }

    pub fn because(self, cause: Cause) -> Refusal {
        Refusal { cause, ..self }
    }

    /// Quotes the SQL whose types are refused, unless a smaller part of it is quoted already.
    pub fn within(mut self, sql: impl Display) -> Refusal {
        if self.cause == Cause::UnquotedTypes {
            let sql = Short(&sql.to_string()).to_string();
            (self.en, self.zh) =
                (format!("In `{sql}`, {}", self.en), format!("`{sql}`：{}", self.zh));
            self.cause = Cause::MixedTypes;
        }
        self
    }

    /// Marks the file as written for the other engine.
    pub fn leaving_out(self, reason: Refusal) -> Refusal {
        Refusal { is_for_other_engine: true, left_out: Some(Box::new(reason)), ..self }
    }

    /// Refuses a piece of SQL by its name, and says what to write in its place.
    pub fn unmodelled(sql: &str) -> Refusal {
        let step = next_step(sql);
        Refusal::new(
            "`{0}` is not modelled. {1}",
            "模型不支持 `{0}`。{2}",
            &[&Short(sql).to_string(), step.en, step.zh],
        )
        .because(Cause::Unmodelled)
    }

    pub fn trailing_space(text: &str) -> Refusal {
        Refusal::new(
            "'{}' ends with a space, which some types and collations ignore. That is not modelled: remove the trailing space.",
            "'{}' 以空格结尾，而有的类型和排序规则会忽略末尾空格，模型不支持。请去掉末尾的空格。",
            &[&Short(text).to_string()],
        )
    }

    pub fn too_many_rows(table: &str) -> Refusal {
        Refusal::new(
            "The table `{}` would have more than {} rows. A race needs only a few.",
            "表 `{}` 将超过 {} 行。重现竞态只需要几行数据。",
            &[table, &super::MAX_ROWS.to_string()],
        )
    }

    /// Lists this refusal and the further ones.
    pub fn each(mut self) -> Vec<Refusal> {
        let mut all = std::mem::take(&mut self.further);
        all.insert(0, self);
        all
    }

    /// Sets the line, unless a more exact one is known.
    pub fn at(mut self, line: u32) -> Refusal {
        if self.line == 0 {
            self.line = line;
        }
        self
    }

    /// Says the cause and the remedy, without the line.
    pub fn say(&self, lang: Lang) -> String {
        match lang {
            Lang::En => self.en.clone(),
            Lang::Zh => self.zh.clone(),
        }
    }
}
