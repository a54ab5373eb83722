//! The table into which the user types the logs that a cluster starts from.

use faultline_arenas::settings::{GivenLogs, LogsError, TypedLog};
use faultline_engine::catalog::Setup;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Text, narrate};
use faultline_player::player::free_play::cluster;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::run::Run;
use faultline_player::widgets::context::{send, use_lang};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

pub(crate) const GIVEN_LOGS: Text = Text::new("Start from given logs", "从给定的日志开始");
const HOW: Text = Text::new(
    "Type the term of each entry, as in 1,1,4 or 114. You can paste several lines. \
     Whether each term’s leader could have been elected is not checked.",
    "依次填写每条日志的任期，例如 1,1,4 或 114。也可以一次粘贴多行。不检查各任期的领导者当时能否当选。",
);
const AS_IN_PAPER: Text = Text::new(
    "As in the paper, pre-vote and the no-op are then off.",
    "与论文一致，预投票和空操作将被关闭。",
);
const DOWN: Text = Text::new("down", "宕机");
const TERM: Text = Text::new("Current term", "当前任期");
const ADD: Text = Text::new("Add a replica", "增加副本");
const REMOVE: Text = Text::new("Remove the last", "去掉最后一个");
const START: Text = Text::new("Start", "开始");
const TOO_MANY: Text = Text::new(
    "That makes {} logs, and the limit is {} replicas.",
    "这样一共有 {} 份日志，而副本最多只能有 {} 个。",
);

/// The logs and the current term, as the user has typed them so far.
#[derive(Clone, PartialEq)]
struct LogTable {
    rows: Vec<TypedLog>,
    term: String,
}

impl LogTable {
    fn of(setup: &Setup) -> LogTable {
        let (logs, replicas) = (setup.settings.logs(), cluster::replicas(&setup.open()).len());
        let term = if logs.is_empty() { String::new() } else { logs.term().to_string() };
        LogTable { rows: (0..replicas).map(|nth| logs.of(nth).typed()).collect(), term }
    }

    /// Puts a text into a row, without a label such as `S1:`. Its further lines, or its parts after a `/`, go into the rows
    /// below. A whole table of at least `fewest` lines leaves no old row.
    fn type_into(&mut self, first: usize, text: &str, fewest: usize) {
        let text = text.trim_end_matches(['\r', '\n']);
        if first == 0 && text.lines().count() >= fewest.max(2) {
            self.rows.clear();
        }
        for (nth, line) in (first..).zip(text.split(['\n', '/'])) {
            self.rows.resize(self.rows.len().max(nth + 1), TypedLog::default());
            self.rows[nth].terms =
                line.split_once([':', '：']).map_or(line, |(_, terms)| terms.trim_start()).into();
        }
    }
}

/// Draws the table for the setup of `run`. A first draft's mistakes stay behind.
pub(crate) fn log_table(run: &Run) -> Html {
    let shown = run.look().setup().clone();
    let setup = match run.draft {
        Some(_) => Setup { names: shown.names, ..Setup::of(shown.entry) },
        None => shown,
    };
    html! { <LogForm {setup} /> }
}

#[derive(Properties, PartialEq)]
struct LogFormProps {
    setup: Setup,
}

#[component]
fn LogForm(LogFormProps { setup }: &LogFormProps) -> Html {
    let (lang, table) = (use_lang(), use_state(|| LogTable::of(setup)));
    let overflow = use_state(|| None::<usize>);
    let Some((size, least, most)) = cluster::size(setup) else { return Html::default() };
    let (count, least, most) = (table.rows.len(), least as usize, most as usize);
    let mut sized = setup.clone();
    // This cannot fail: the table keeps its rows within the setting's range.
    let _ = sized.settings.set(size.name, &count.to_string());
    let world = sized.open();
    let shown = narrate::shown_names(lang, &world);
    let names =
        Vec::from_iter(cluster::replicas(&world).iter().map(|id| shown[id.index()].clone()));
    let read = GivenLogs::read(&table.rows, &table.term, &names);
    let refusal = read.as_ref().err().cloned();
    let is_refused =
        |row| refusal.as_ref().is_some_and(|why: &LogsError| why.replica == row).to_string();

    let change = {
        let (table, overflow) = (table.clone(), overflow.setter());
        move |edit: &dyn Fn(&mut LogTable)| {
            let mut new = LogTable::clone(&table);
            edit(&mut new);
            let count = new.rows.len();
            overflow.set((count > most).then_some(count));
            table.set(if count > most { LogTable::clone(&table) } else { new });
        }
    };
    let start = Callback::from(move |()| {
        if let Ok(logs) = &read {
            send(FreePlayMessage::StartFromLogs(Box::new(with_logs(&sized, logs).settings)));
        }
    });
    let row = |(nth, (typed, name)): (usize, (&TypedLog, &String))| {
        let (on_text, on_down, start) = (change.clone(), change.clone(), start.clone());
        let oninput = move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            on_text(&|table| table.type_into(nth, &text, least));
        };
        let onchange = move |_| on_down(&|table| table.rows[nth].is_down ^= true);
        let onkeydown = move |event: KeyboardEvent| {
            if event.key() == "Enter" && !event.is_composing() {
                event.prevent_default();
                start.emit(());
            }
        };
        let id = format!("given-log-{nth}");
        html! {
            <div class="log-row">
                <label for={id.clone()}>{ name }</label>
                // A text area, because an input field would join the lines of a pasted table.
                <textarea {id} rows="1" wrap="off" spellcheck="false" autocomplete="off" value={typed.terms.clone()} {oninput} {onkeydown}
                    aria-invalid={is_refused(Some(nth))} aria-describedby="logs-refusal" />
                <label><input type="checkbox" checked={typed.is_down} {onchange} aria-label={format!("{name} {}", DOWN.say(lang))} />{ DOWN.say(lang) }</label>
                { cells(typed) }
            </div>
        }
    };
    let resize = |label: Text, count: usize| {
        let change = change.clone();
        let onclick = move |_| change(&|table| table.rows.resize(count, TypedLog::default()));
        html! { <button type="button" disabled={!(least..=most).contains(&count)} {onclick}>{ label.say(lang) }</button> }
    };
    let on_term = change.clone();
    let oninput = move |event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlInputElement>().value();
        on_term(&|table| table.term.clone_from(&text));
    };
    let highest = GivenLogs::read(&table.rows, "", &names).ok().map(|logs| logs.term().to_string());
    let too_many = overflow
        .map(|count| fill(TOO_MANY.say(lang), &[count, most].map(|number| number.to_string())));
    html! {
        <form class="log-table" onsubmit={start.reform(|event: SubmitEvent| event.prevent_default())}>
            <p class="gloss">{ HOW.say(lang) }</p>
            { for table.rows.iter().zip(&names).enumerate().map(row) }
            <p class="buttons-row">{ resize(ADD, count + 1) }{ resize(REMOVE, count - 1) }</p>
            <footer>
                <p id="logs-refusal" role="status">{ too_many.or(refusal.as_ref().map(|why| narrate::logs_error(lang, why))) }</p>
                <label>
                    { TERM.say(lang) }
                    <input type="text" inputmode="numeric" autocomplete="off" value={table.term.clone()} placeholder={highest} {oninput}
                        aria-invalid={is_refused(None)} aria-describedby="logs-refusal" />
                </label>
                <button type="submit" class="primary" aria-disabled={refusal.is_some().to_string()}>{ START.say(lang) }</button>
            </footer>
            if setup.settings.logs().is_empty() { <p class="gloss">{ AS_IN_PAPER.say(lang) }</p> }
        </form>
    }
}

/// Gives a setup other logs. The first ones also bring the settings of the protocol's paper.
fn with_logs(setup: &Setup, logs: &GivenLogs) -> Setup {
    let mut given = setup.clone();
    if setup.settings.logs().is_empty() && !logs.is_empty() {
        let settings = setup.entry.descriptor().as_in_paper.iter();
        for (name, value) in settings.filter_map(|setting| setting.split_once(' ')) {
            // These are the protocol's own settings.
            let _ = given.settings.set(name, value);
        }
    }
    given.settings.give_logs(logs.clone());
    given
}

/// Draws a row's entries as they were read, so that the logs line up by index.
fn cells(typed: &TypedLog) -> Html {
    let terms = typed.read().unwrap_or_default().terms;
    let cell = |term: &u32| html! { <li class={format!("s-term-{}", term % 4)}>{ term }</li> };
    html! { <ol aria-hidden="true">{ for terms.iter().map(cell) }</ol> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pasted_table_with_labels_replaces_all_rows() {
        let old = TypedLog { terms: "9".into(), is_down: true };
        let mut table = LogTable { rows: vec![old; 7], term: String::new() };
        table.type_into(0, "S1: 1 1 2\r\nS2：1 1\r\nS3:\r\n", 3);
        let read = |row: &TypedLog| row.read().map(|log| (log.terms, log.is_down)).unwrap();
        assert_eq!(
            Vec::from_iter(table.rows.iter().map(read)),
            [(vec![1, 1, 2], false), (vec![1, 1], false), (vec![], false)]
        );
    }
}
