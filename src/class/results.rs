//! The answers of each class, question by question.

use csv::{QuoteStyle, Terminator, WriterBuilder};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_kernel::sorted;
use faultline_lessons::exercise::Exercise;
use serde::{Deserialize, Serialize};

use super::goal::goal_with_id;
use super::screen::Bilingual;

/// One class on one day. Votes stored by earlier releases belong to the default cohort.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Cohort {
    /// The id of the server at which phones have last voted, if any.
    #[serde(rename = "server")]
    pub(crate) server: String,
    /// The class's number in this browser, from 1. It is 0 until the first vote.
    #[serde(rename = "number")]
    pub(crate) number: u32,
    /// The local date of the class's first vote, as `2026-03-31`.
    #[serde(rename = "date")]
    pub(crate) date: String,
    /// The round in which the class began. It keeps classes apart that two browsers have given the same number.
    #[serde(rename = "round", default, skip_serializing_if = "is_default")]
    pub(crate) round: u32,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Cohort {
    pub(crate) fn is_unknown(&self) -> bool {
        *self == Cohort::default()
    }

    pub(crate) fn title(&self, lang: Lang) -> String {
        if self.number == 0 {
            return Text::new("Earlier votes, without a date", "早先的投票（无日期）")
                .say(lang)
                .to_owned();
        }
        fill(Text::new("Class {}, {}", "第 {} 班，{}").say(lang), &self.cells())
    }

    /// Returns the class's number and date as table cells.
    fn cells(&self) -> [String; 2] {
        [if self.number == 0 { String::new() } else { self.number.to_string() }, self.date.clone()]
    }
}

/// The votes of one class on one question, by hand and by phone, or its solutions to an exercise.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Tally {
    #[serde(rename = "cohort", default, skip_serializing_if = "Cohort::is_unknown")]
    pub(crate) cohort: Cohort,
    /// The question's id.
    #[serde(rename = "question")]
    pub(crate) question: String,
    /// The number of times that this class was asked the question before.
    #[serde(rename = "asking", default, skip_serializing_if = "is_default")]
    pub(crate) asking: u32,
    #[serde(rename = "title")]
    pub(crate) title: Bilingual,
    #[serde(rename = "asks")]
    pub(crate) asks: Bilingual,
    #[serde(rename = "choices")]
    pub(crate) choices: Vec<Bilingual>,
    /// The choices' names in the script. Rows of exercises and of earlier releases have none.
    #[serde(rename = "names", default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) names: Vec<String>,
    /// The indices of the right choices; empty in a poll.
    #[serde(rename = "truth")]
    pub(crate) truth: Vec<usize>,
    /// The votes for each choice, including the hands.
    #[serde(rename = "votes")]
    pub(crate) votes: Vec<u32>,
    #[serde(rename = "hands", default, skip_serializing_if = "is_default")]
    pub(crate) hands: Hands,
}

/// The raised hands that a trainer has counted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Hands {
    /// The hands for each choice. Empty if none were counted.
    #[serde(rename = "counts")]
    pub(crate) counts: Vec<u32>,
    /// The number of changes so far, so that the latest count wins in all browsers.
    #[serde(rename = "revision")]
    pub(crate) revision: u32,
}

impl Hands {
    fn of(&self, choice: usize) -> u32 {
        self.counts.get(choice).copied().unwrap_or(0)
    }
}

pub(crate) const HEADS: [Text; 5] = [
    Text::new("Lesson", "课程"),
    Text::new("Question", "问题"),
    Text::new("Right answer", "正确答案"),
    Text::new("Votes", "票数"),
    Text::new("Right, in %", "正确率（%）"),
];

pub(crate) const GROUP: Text = Text::new("{} × {}", "{} 人：{}");

const ASKED_AGAIN: Text = Text::new("{} (vote {})", "{}（第 {} 次投票）");

/// The separator between alternative right choices.
const OR: Text = Text::new(", or: ", "，或：");

/// The rows that fit on a slide, at three lines each.
pub(crate) const ROWS_PER_SLIDE: usize = 6;

impl Tally {
    /// Tells whether both count the same class on the same asking of a question.
    pub(crate) fn counts_the_same(&self, other: &Tally) -> bool {
        self.cohort == other.cohort
            && self.question == other.question
            && self.asking == other.asking
    }

    /// Tells whether both have the same choices in the same order, if perhaps in other words.
    pub(crate) fn has_choices_of(&self, other: &Tally) -> bool {
        // A choice without a name goes by its place, so its words tell whether it has moved.
        let mut pairs = self.choices.iter().zip(&other.choices);
        // In a row without names, another choice cannot be told from a reworded one.
        self.choices.len() == other.choices.len()
            && if self.names.is_empty() {
                self.choices == other.choices
            } else {
                self.names == other.names
            }
            && pairs.all(|(own, theirs)| own == theirs || !other.choices.contains(own))
    }

    /// Returns a text that is equal for tallies that [count the same](Self::counts_the_same).
    pub(crate) fn key(&self) -> String {
        faultline_lab::json::write(&(&self.cohort, &self.question, self.asking))
    }

    /// Returns the id under which phones vote. Each asking has its own.
    pub(crate) fn ballot_id(&self) -> String {
        match self.asking {
            0 => self.question.clone(),
            before => format!("{}#{before}", self.question),
        }
    }

    /// Returns the next asking of this question, without votes.
    pub(crate) fn asked_again(self) -> Tally {
        let asking = self.asking.saturating_add(1);
        Tally { asking, hands: Hands::default(), ..self }.with_phones(&[])
    }

    /// Replaces the phones' votes, and keeps the hands.
    pub(crate) fn with_phones(self, phones: &[u32]) -> Tally {
        let phones = phones.iter().copied().chain(std::iter::repeat(0));
        let votes = (0..self.choices.len()).zip(phones);
        let votes = votes.map(|(choice, phones)| phones.saturating_add(self.hands.of(choice)));
        Tally { votes: votes.collect(), ..self }
    }

    /// Changes the number of hands for one choice.
    pub(crate) fn with_hands(mut self, choice: usize, count: u32) -> Tally {
        let phones = self.phones();
        let counts = (0..self.choices.len())
            .map(|nth| if nth == choice { count } else { self.hands.of(nth) })
            .collect();
        self.hands = Hands { counts, revision: self.hands.revision.saturating_add(1) };
        self.with_phones(&phones)
    }

    fn phones(&self) -> Vec<u32> {
        let votes = self.votes.iter().enumerate();
        votes.map(|(choice, votes)| votes.saturating_sub(self.hands.of(choice))).collect()
    }

    /// Takes what is new in another copy of this row. No phone ever takes its vote back, so the copy with fewer
    /// phones is outdated. The hands are those of the later revision.
    pub(crate) fn update(&mut self, other: Tally) {
        let phones = |tally: &Tally| tally.phones().into_iter().map(u64::from).sum::<u64>();
        let has_later_hands = other.hands.revision >= self.hands.revision;
        let hands = if has_later_hands { &other.hands } else { &self.hands }.clone();
        let truth = if other.truth.is_empty() { &self.truth } else { &other.truth }.clone();
        let fuller = if phones(&other) >= phones(self) { other } else { self.clone() };
        let phones = fuller.phones();
        *self = Tally { hands, truth, ..fuller }.with_phones(&phones);
    }

    pub(crate) fn voters(&self) -> u64 {
        self.votes.iter().map(|it| u64::from(*it)).sum()
    }

    pub(crate) fn right_votes(&self) -> u64 {
        self.truth.iter().filter_map(|at| self.votes.get(*at)).map(|count| u64::from(*count)).sum()
    }

    /// Writes the choices that have votes, on one line.
    pub(crate) fn chosen(&self, lang: Lang) -> String {
        let chosen = self.choices.iter().zip(&self.votes).filter(|(_, votes)| **votes > 0);
        let chosen = chosen
            .map(|(choice, votes)| fill(GROUP.say(lang), &[&votes.to_string(), choice.say(lang)]));
        chosen.collect::<Vec<_>>().join(" · ")
    }

    /// Formats the question and the choices that have votes on one line. Returns an empty string if there are no votes.
    pub(crate) fn counted(&self, lang: Lang) -> String {
        match self.chosen(lang) {
            none if none.is_empty() => none,
            chosen => format!("{} · {chosen}", self.asks.say(lang)),
        }
    }

    fn is_exercise(&self) -> bool {
        Exercise::with_id(&self.question).is_some()
    }

    /// Returns the percentage of right votes. A poll has none.
    fn right(&self) -> Option<u64> {
        if self.truth.is_empty() && !self.is_exercise() {
            return None;
        }
        (100 * self.right_votes() + self.voters() / 2).checked_div(self.voters())
    }

    /// Returns the tally's cells under [`HEADS`]. The right answer of an exercise is its most common solution,
    /// and that of a goal the rule for a winning move.
    pub(crate) fn row(&self, lang: Lang) -> [String; 5] {
        let truth = self.truth.iter().filter_map(|at| Some(self.choices.get(*at)?.say(lang)));
        let truth = Vec::from_iter(truth.take(if self.is_exercise() { 1 } else { usize::MAX }));
        [
            self.title.say(lang).to_owned(),
            match self.asking {
                0 => self.asks.say(lang).to_owned(),
                before => fill(
                    ASKED_AGAIN.say(lang),
                    &[self.asks.say(lang), &before.saturating_add(1).to_string()],
                ),
            },
            match goal_with_id(&self.question) {
                Some(goal) => goal.reason.say(lang).into(),
                None => truth.join(OR.say(lang)),
            },
            self.voters().to_string(),
            self.right().map(|it| it.to_string()).unwrap_or_default(),
        ]
    }
}

/// Lists the classes that have voted, the latest first.
pub(crate) fn cohorts(results: &[Tally]) -> Vec<&Cohort> {
    let mut all: Vec<&Cohort> = Vec::new();
    for Tally { cohort, .. } in results.iter().rev().filter(|tally| tally.voters() > 0) {
        if !all.contains(&cohort) {
            all.insert(all.partition_point(|later| later.date >= cohort.date), cohort);
        }
    }
    all
}

/// Lists a class's questions that have votes, by ascending share of right votes, with polls last.
pub(crate) fn hardest_first<'r>(results: &'r [Tally], cohort: &Cohort) -> Vec<&'r Tally> {
    let mut all: Vec<&Tally> =
        results.iter().filter(|tally| tally.cohort == *cohort && tally.voters() > 0).collect();
    sorted::sort_by_key(&mut all, |it| it.right().unwrap_or(u64::MAX));
    all
}

/// Writes a row for each question of these classes: the table's cells, each choice with its votes, class and date.
pub(crate) fn csv(results: &[Tally], cohorts: &[&Cohort], lang: Lang) -> String {
    let most = results.iter().map(|it| it.choices.len()).max().unwrap_or(0);
    let mut head: Vec<String> = HEADS.iter().map(|it| it.say(lang).to_owned()).collect();
    for nth in 1..=most {
        let pair = [Text::new("Choice", "选项"), HEADS[3]];
        head.extend(pair.map(|it| format!("{} {nth}", it.say(lang))));
    }
    let before_class = head.len();
    head.extend(
        [Text::new("Class", "班次"), Text::new("Date", "日期")]
            .map(|name| name.say(lang).to_owned()),
    );
    let mut rows = vec![head];
    for tally in cohorts.iter().flat_map(|cohort| hardest_first(results, cohort)) {
        let mut row = tally.row(lang).to_vec();
        for (choice, votes) in tally.choices.iter().zip(&tally.votes) {
            row.extend([choice.say(lang).to_owned(), votes.to_string()]);
        }
        row.resize(before_class, String::new());
        row.extend(tally.cohort.cells());
        rows.push(row);
    }
    spreadsheet(&rows)
}

/// Writes CSV with every cell in quotes. The byte order mark is for Excel.
pub(crate) fn spreadsheet(rows: &[Vec<String>]) -> String {
    let mut writer = WriterBuilder::new()
        .quote_style(QuoteStyle::Always)
        .terminator(Terminator::CRLF)
        .flexible(true)
        .from_writer(Vec::from("\u{feff}"));
    for row in rows {
        // A flexible writer cannot fail to write to memory.
        let _ = writer.write_record(row.iter().map(|cell| without_formula(cell)));
    }
    String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default()
}

/// Puts an apostrophe before a text that a spreadsheet would take for a formula.
fn without_formula(cell: &str) -> String {
    let is_number =
        cell.trim_start_matches('-').chars().all(|sign| sign.is_ascii_digit() || sign == '.');
    let is_formula = cell.trim_start().starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
    if is_formula && !is_number { format!("'{cell}") } else { cell.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tally(asks: &str, choices: &[&str], truth: &[usize], votes: &[u32]) -> Tally {
        let both = |text: &str| Bilingual::of(|_| text.to_owned());
        let (title, choices) = (both("Mine"), choices.iter().copied().map(both).collect());
        Tally {
            title,
            asks: both(asks),
            choices,
            truth: truth.into(),
            votes: votes.into(),
            ..Tally::default()
        }
    }

    #[test]
    fn several_right_choices_are_alternatives() {
        let fixes =
            tally("Which fix?", &["Use a key", "Wait", "Send a token"], &[0, 2], &[1, 1, 1]);
        assert_eq!(fixes.row(Lang::En)[2], "Use a key, or: Send a token");
    }

    #[test]
    fn the_hardest_question_comes_first_and_text_stays_text() {
        let results = [
            tally("A poll", &["yes"], &[], &[3]),
            tally("Easy, \"or\" not?", &["-50.00", "20.00"], &[0], &[2, 1]),
            tally("=1+1", &["@home", "+2 days"], &[1], &[3, 1]),
        ];
        let text = csv(&results, &cohorts(&results), Lang::En);
        let rows: Vec<&str> = text.lines().skip(1).collect();
        assert_eq!(
            rows,
            [
                r#""Mine","'=1+1","'+2 days","4","25","'@home","3","'+2 days","1","","""#,
                r#""Mine","Easy, ""or"" not?","-50.00","3","67","-50.00","2","20.00","1","","""#,
                r#""Mine","A poll","","3","","yes","3","","","","""#,
            ]
        );
    }
}
