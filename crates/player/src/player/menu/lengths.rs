//! The choice of how long a delay or a pause lasts, and the leases and time-outs that it outlasts.

use faultline_arenas::Role;
use faultline_arenas::settings::Value;
use faultline_arenas::wording::Phrase;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate, stage};
use faultline_engine::{Timeline, Until};
use faultline_kernel::{NodeId, Span, TimerChange, sorted};
use faultline_pictures::scene::duration;
use yew::prelude::*;

const OUTLASTS: Text = Text::new("Outlasts {}.", "会触发{}。");
const SHORTER: Text = Text::new("Does not outlast {}.", "不会触发{}。");
const LEASE: Text = Text::new("the lease ({})", "租约到期（{}）");
const TIMER: Text = Text::new("the {1} timer ({0})", "{}（{}）");

/// The lengths that are always offered.
const USUAL: [Span; 4] = [Span::s(1), Span::s(5), Span::s(15), Span::s(40)];
/// Further lengths. Each is offered only if it is the shortest length that outlasts some timer.
const OTHERS: [Span; 6] =
    [Span::ms(100), Span::s(90), Span::s(300), Span::s(900), Span::s(2_400), Span::s(7_200)];
/// The number of fault-free steps that are played to discover timers.
const STEPS: u32 = 80;

/// Picks a usual length that outlasts a timer, so that the fault is noticed.
pub(crate) fn outlasting(timer: Span) -> Span {
    let [.., longest] = USUAL;
    USUAL.into_iter().find(|length| *length > timer).unwrap_or(longest)
}

/// Returns whether two lengths are within 1 % of each other. A holder's lease is shorter than the
/// server's by a round trip.
fn are_alike(one: Span, other: Span) -> bool {
    one.as_us().abs_diff(other.as_us()) <= one.as_us() / 100
}

struct Timer {
    /// The timer's name, or `None` for the lease that the setting `lease` defines.
    title: Option<Phrase>,
    length: Span,
}

/// The timers that a fault's length is compared with: leases first, then by descending length.
pub(crate) struct Timers(Vec<Timer>);

impl Timers {
    /// Finds all leases of a run, and the other timers of the nodes that wait.
    pub(crate) fn of(run: &Timeline, waiting: &[NodeId]) -> Timers {
        let (lease, mut found) = (run.setup().settings.get("lease"), Vec::new());
        let mut of_servers = Vec::new();
        for start in [0, run.position()] {
            let mut usual = run.undisturbed(start, run.setup().seed);
            // The run may end before `STEPS` steps.
            let _ = usual.play(Until::Steps(STEPS));
            for record in (1..=usual.len()).filter_map(|step| usual.record(step)) {
                let waits = record.node.is_some_and(|node| waiting.contains(&node));
                let role = record.node.and_then(|node| usual.world().role(node));
                for (words, change) in &record.timers {
                    if let (TimerChange::Set(length), Some(Role::Server)) = (*change, role) {
                        of_servers.push((length, words.clone()));
                    }
                    if let (TimerChange::Set(length), true) = (*change, waits || words.ends_lease) {
                        let is_lease = words.ends_lease && lease == Some(Value::Time(length));
                        let rank = (!words.ends_lease, Span::LONGEST.minus(length), !waits);
                        // A worker's lease mirrors a time-out on its server. Use the server's name
                        // for it, which says what really happens.
                        let is_mirror = words.ends_lease && role == Some(Role::Worker);
                        let original = of_servers
                            .iter()
                            .rfind(|(own, _)| is_mirror && are_alike(*own, length));
                        let words = original.map_or(words, |(_, words)| words);
                        found.push((
                            rank,
                            words.title,
                            Timer { title: (!is_lease).then(|| words.title()), length },
                        ));
                    }
                }
            }
        }
        sorted::sort_by_key(&mut found, |(rank, ..)| *rank);
        let (mut kinds, mut timers) = (Vec::new(), Vec::new());
        for ((is_other, ..), title, timer) in found {
            // A holder and its server both time the same lease, so list only one lease.
            let kind = is_other.then_some(title);
            let is_counted =
                timers.iter().any(|known: &Timer| are_alike(known.length, timer.length));
            if !kinds.contains(&kind) && !is_counted {
                kinds.push(kind);
                timers.push(timer);
            }
        }
        Timers(timers)
    }

    pub(crate) fn longest(&self) -> Span {
        self.0.iter().map(|timer| timer.length).max().unwrap_or_default()
    }

    /// Draws the lengths to choose from, and says what the chosen one outlasts.
    pub(crate) fn choice(&self, lang: Lang, chosen: Span, choose: &Callback<Span>) -> Html {
        html! {
            <>
                <span class="lengths" role="group" aria-label={stage::HOW_LONG.say(lang)}>
                    for length in self.lengths() {
                        <button type="button" aria-pressed={(length == chosen).to_string()}
                            onclick={choose.reform(move |_| length)}>{ duration(lang, length) }</button>
                    }
                </span>
                <small class="outlasts" aria-live="polite">{ self.compared(lang, chosen) }</small>
            </>
        }
    }

    /// Lists each timer's length and name, the most important first.
    pub(crate) fn ticks(&self, lang: Lang) -> Vec<(Span, String)> {
        let name = |timer: &Timer| match &timer.title {
            Some(title) => narrate::phrase(lang, title),
            None => Text::new("lease", "租约").say(lang).into(),
        };
        self.0.iter().map(|timer| (timer.length, name(timer))).collect()
    }

    /// Lists the lengths to choose from, the shortest first.
    pub(crate) fn lengths(&self) -> Vec<Span> {
        let beyond = |timer: &Timer| {
            USUAL.into_iter().chain(OTHERS).filter(|length| *length > timer.length).min()
        };
        let mut lengths: Vec<_> = self.0.iter().filter_map(beyond).chain(USUAL).collect();
        sorted::sort(&mut lengths);
        lengths.dedup();
        lengths
    }

    /// Names up to two timers that `length` outlasts, and the shortest timer that it does not outlast.
    fn compared(&self, lang: Lang, length: Span) -> String {
        let named = |timer: &Timer| {
            let lasts = narrate::span(lang, timer.length);
            match &timer.title {
                Some(title) => fill(TIMER.say(lang), &[narrate::phrase(lang, title), lasts]),
                None => fill(LEASE.say(lang), &[lasts]),
            }
        };
        let (shorter, longer): (Vec<_>, Vec<_>) =
            self.0.iter().partition(|timer| timer.length < length);
        let shorter: Vec<_> = shorter.into_iter().take(2).map(named).collect();
        let outlasts = (!shorter.is_empty())
            .then(|| (OUTLASTS, shorter.join(Text::new(" and ", "和").say(lang))));
        let next = longer.into_iter().min_by_key(|timer| timer.length);
        let sentences = outlasts.into_iter().chain(next.map(|timer| (SHORTER, named(timer))));
        let sentences = sentences.map(|(text, timers)| fill(text.say(lang), &[timers]));
        sentences.collect::<Vec<_>>().join(Text::new(" ", "").say(lang))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_row_locks_lease_is_named_once_and_as_the_databases_time_out() {
        let mut run = faultline_lessons::find("review-locks").unwrap().script.play().timeline;
        run.seek(2);
        let workers = run.world().nodes_as(Role::Worker);
        let said = Timers::of(&run, &workers).compared(Lang::Zh, Span::s(40));
        assert!(said.starts_with("会触发事务空闲超时") && !said.contains("租约"), "{said}");
    }
}
