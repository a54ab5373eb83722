//! What `why` says about a script that stops before its run has ended.

use faultline_arenas::ledger::{Payment, Settlement};
use faultline_arenas::settings::Value;
use faultline_engine::catalog::Setup;
use faultline_engine::words::{Lang, Text, narrate, say};
use faultline_engine::{Move, Script, Timeline, Until};

/// Says what is still open at the end of `script`, whose run is `run`, and how to see the rest.
pub(super) fn note(lang: Lang, script: &Script, run: &Timeline) -> String {
    let stops = say(
        lang,
        "The script stops before the run has ended.",
        "脚本停下时，运行还没有结束。",
        &[],
    );
    let sentences = [Some(stops), still_open(lang, run), Some(advice(lang, script))];
    Vec::from_iter(sentences.into_iter().flatten()).join(Text::new(" ", "").say(lang))
}

fn still_open(lang: Lang, run: &Timeline) -> Option<String> {
    let (arena, books) = (run.setup().entry.arena, run.world().books());
    let name = |payment: &Payment| {
        run.renamed(arena.payment.say(lang).replace("{id}", &payment.id.to_string()))
    };
    let open = books.payments.iter().filter(|payment| payment.settlement == Settlement::Open);
    let names = Vec::from_iter(open.map(name));
    let en = if names.len() == 1 { "{} is still open." } else { "{} are still open." };
    (!names.is_empty()).then(|| say(lang, en, "{} 仍然没有结果。", &[&narrate::list(lang, &names)]))
}

/// Advises only what has been played and works.
fn advice(lang: Lang, script: &Script) -> String {
    if comes_to_rest(script, &script.setup) {
        let en = "To see its end, add the line `play until quiet`.";
        return say(lang, en, "要看到结局，请加一行 `play until quiet`。", &[]);
    }
    let usual = Setup::of(script.setup.entry);
    for own in script.setup.settings.changed() {
        let mut shorter = script.setup.clone();
        if let (Value::Time(long), Some(Value::Time(short))) =
            (own.value, usual.settings.get(own.name))
            && short < long
            && shorter.settings.set(own.name, &short.to_string()).is_ok()
            && comes_to_rest(script, &shorter)
        {
            return say(
                lang,
                "With a `{0}` of {1}, the rest is too long to play. To see an end, use `set {0} {2}` and add the line `play until quiet`.",
                "`{0}` 长达 {1}，后面的运行太长，无法播放完。要看到结局，请改用 `set {0} {2}`，再加一行 `play until quiet`。",
                &[own.name, &narrate::span(lang, long), &short.to_string()],
            );
        }
    }
    say(
        lang,
        "The run goes on for thousands of steps, and may never end. To see more of it, play for a longer time.",
        "这次运行还会持续成千上万步，也可能永不结束。要多看一些，请延长播放时间。",
        &[],
    )
}

/// Tells whether `script` can be played to the end of its run under `setup`.
fn comes_to_rest(script: &Script, setup: &Setup) -> bool {
    let mut played = Script { setup: setup.clone(), ..script.clone() }.play();
    played.error.is_none() && played.timeline.make(&Move::Play(Until::Quiet)).is_ok()
}
