//! The page's labels, in every language.

mod labels;

use super::Lang;

/// All labels of the page. A label that contains values is a function of those values.
#[derive(Debug)]
pub struct Ui {
    /// The page's tagline.
    pub lead: &'static str,
    pub tools: &'static str,
    /// The label of the button that leads from the damage to its explanation.
    pub how: &'static str,
    pub lessons: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub more_lessons: &'static str,
    /// The label of a completed lesson.
    pub done: &'static str,
    pub minutes: fn(usize) -> String,
    /// The hint in the Playground's list of faults while the user has made none.
    pub opening_more: &'static str,
    pub settings: &'static str,
    pub script: &'static str,
    pub share: &'static str,
    pub keys: &'static str,
    pub help: &'static str,
    pub limits: &'static str,
    pub glossary: &'static str,
    pub close: &'static str,
    pub dismiss: &'static str,
    pub theme: &'static str,
    pub theme_auto: &'static str,
    pub theme_light: &'static str,
    pub theme_dark: &'static str,
    pub stage: &'static str,
    pub transport: &'static str,
    pub to_start: &'static str,
    pub back: &'static str,
    pub play: &'static str,
    pub pause_playing: &'static str,
    pub step: &'static str,
    pub to_end: &'static str,
    pub fit: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub fit_gloss: &'static str,
    pub speed: &'static str,
    pub scrubber: &'static str,
    pub diagram: &'static str,
    pub ledger: &'static str,
    pub money: &'static str,
    pub none_lost: &'static str,
    pub not_begun: &'static str,
    pub laws: &'static str,
    pub holds: &'static str,
    pub undecided: &'static str,
    pub broken: &'static str,
    pub why: &'static str,
    pub history: &'static str,
    pub lab_waits: &'static str,
    /// The label of the tool that tries other values for the run's numbers.
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub what_if: &'static str,
    pub find_break: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub try_prove: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub side_by_side: &'static str,
    pub challenge: &'static str,
    pub challenge_take: &'static str,
    pub challenge_again: &'static str,
    /// The goal of a challenge. Takes the breach to cause, such as `order charged twice`.
    pub challenge_goal: fn(&str) -> String,
    pub faults_used: &'static str,
    pub par: &'static str,
    /// The message for a win when the minimum number of faults is unknown. Takes the breach and the faults used.
    pub challenge_won: fn(&str, u32) -> String,
    /// The message for a win with the minimum number of faults.
    pub challenge_won_par: fn(u32) -> String,
    /// The message for a win with more faults than necessary. Takes the number used and the minimum.
    pub challenge_won_over: fn(u32, u32) -> String,
    /// The error shown when the laboratory fails to load or crashes.
    pub no_lab: &'static str,
    pub every_protocol: &'static str,
    pub breaks: &'static str,
    pub inspector: &'static str,
    pub select_node: &'static str,
    pub no_node: &'static str,
    pub health_up: &'static str,
    pub health_paused: &'static str,
    pub health_down: &'static str,
    pub clock_rate: &'static str,
    pub clock_true: &'static str,
    pub unsynced: &'static str,
    pub memory: &'static str,
    pub memory_gloss: &'static str,
    pub disk: &'static str,
    pub disk_gloss: &'static str,
    pub nothing_there: &'static str,
    pub timers: &'static str,
    pub fire_now: &'static str,
    pub no_timers: &'static str,
    pub rule_ran: &'static str,
    pub no_source: &'static str,
    pub show_source: &'static str,
    pub no_rule: &'static str,
    /// The label of a row that the last step removed.
    pub gone: &'static str,
    pub steps: &'static str,
    pub before_first: &'static str,
    pub sends: &'static str,
    pub sets_timer: &'static str,
    pub cancels_timer: &'static str,
    pub by_hand: &'static str,
    pub by_script: &'static str,
    pub runs: &'static str,
    pub branch_name: &'static str,
    pub branches_gloss: &'static str,
    pub close_run: &'static str,
    pub protocol: &'static str,
    pub mistake: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub replay_gloss: &'static str,
    pub workload: &'static str,
    pub switches: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub no_switches: &'static str,
    pub seed: &'static str,
    pub seed_gloss: &'static str,
    pub reseed: &'static str,
    pub seed_bad: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub script_gloss: &'static str,
    pub script_run: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub script_reset: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub script_text: &'static str,
    pub share_gloss: &'static str,
    pub share_field: &'static str,
    pub copy: &'static str,
    pub copy_failed: &'static str,
    pub copied: &'static str,
    pub report: &'static str,
    pub opened: &'static str,
    pub next: &'static str,
    pub previous: &'static str,
    pub predict: &'static str,
    /// The notice shown when a slide clicker stops at an unanswered question.
    pub asking: &'static str,
    pub right: &'static str,
    pub not_quite: &'static str,
    pub cure: &'static str,
    pub lesson_again: &'static str,
    pub lesson_left: &'static str,
    pub panels: &'static str,
    pub select_first: &'static str,
    pub nothing_further: &'static str,
    pub too_long: &'static str,
    pub unending: &'static str,
    pub stands_still: &'static str,
    pub goes_round: &'static str,
    pub storage_denied: &'static str,
    pub storage_corrupt: &'static str,
    pub link_differs: &'static str,
    pub link_too_long: &'static str,
    pub link_bad: &'static str,
    pub step_of: fn(usize, usize) -> String,
    pub clock: fn(&str) -> String,
    pub broken_at: fn(u32) -> String,
    pub go_to_step: fn(u32) -> String,
    pub money_created: fn(&str) -> String,
    pub money_lost: fn(&str) -> String,
    pub clock_times: fn(&str) -> String,
    pub due_in: fn(&str) -> String,
    pub branch: fn(usize) -> String,
    pub forked: fn(&str, usize) -> String,
    pub steps_long: fn(usize) -> String,
    pub run_number: fn(usize, &str) -> String,
    pub range: fn(&str, &str) -> String,
    pub line_column: fn(usize, usize) -> String,
    pub refused: fn(&str) -> String,
    /// The notice about faults of the old run that no longer apply. Takes their number and the first of them.
    pub lapsed: fn(usize, &str) -> String,
    pub you_said: fn(&str) -> String,
    pub beat: fn(usize, usize) -> String,
    pub rule_at: fn(&str, usize) -> String,
    /// The keyboard shortcuts, each with its description.
    pub key_list: &'static [(&'static str, &'static str)],
}

impl Ui {
    /// Returns the labels in `lang`.
    pub fn of(lang: Lang) -> &'static Ui {
        &labels::LABELS[lang as usize]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::words::unspaced;

    #[test]
    fn in_chinese_a_blank_parts_numbers_and_names_from_words() {
        let ui = Ui::of(Lang::Zh);
        let mut said = vec![(ui.clock)("0.006"), (ui.clock_times)("1.5"), (ui.due_in)("40 秒")];
        said.extend([(ui.money_created)("1.00"), (ui.money_lost)("1.00"), (ui.broken_at)(7)]);
        said.extend([(ui.go_to_step)(7), (ui.steps_long)(7), (ui.step_of)(7, 31)]);
        said.extend([(ui.run_number)(2, "Redlock"), (ui.range)("1s", "600s")]);
        said.extend([(ui.line_column)(3, 4), (ui.beat)(2, 9), (ui.rule_at)("redis.rs", 12)]);
        // A branch has a number, or the name that somebody gave it.
        said.extend(
            [(ui.branch)(1), (ui.branch)(2), "as it was".into()].map(|from| (ui.forked)(&from, 3)),
        );
        for said in said {
            assert_eq!(unspaced(&said), None, "{said}");
        }
    }
}
