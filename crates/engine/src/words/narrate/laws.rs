use faultline_arenas::ledger::Verdict;

use crate::words::{Lang, Text};

pub fn verdict_word(lang: Lang, verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Holds => Text::new("holds", "成立"),
        Verdict::Broken => Text::new("broken", "被违反"),
        Verdict::Undecided => Text::new("not yet decided", "尚无定论"),
    }
    .say(lang)
}
