//! The coloured tracks of the sliders: how a run ends with each value of each of its numbers.

use faultline_arenas::program::Language;
use faultline_engine::Timeline;
use faultline_engine::explain::what_if::{Stretch, Sweep};
use faultline_engine::words::{Lang, Text, what_if as say};
use serde::{Deserialize, Serialize};

use crate::message::Topic;
use crate::sheet::Tone;
use crate::{json, runner};

const NO_HARM: Text = Text::new("no harm", "没有损失");
const STALE: Text = Text::new("stale until expiry", "过期前是旧值");
const UNDECIDED: Text = Text::new("undecided", "尚无定论");

/// A finished run, with a sweep for each of its numbers.
/// The page and the worker build it from the same script, so their sweeps have the same indices.
pub struct SweptRun {
    pub run: Timeline,
    pub sweeps: Vec<Sweep>,
}

impl SweptRun {
    pub fn of(script: &str) -> Option<SweptRun> {
        let mut run = runner::replay(script)?;
        run.play_out();
        let sweeps = Sweep::with_returns(&run).into_iter().map(Sweep::widened).collect();
        Some(SweptRun { run, sweeps })
    }
}

/// The outcomes of all values of one number.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Track {
    /// A maximum for the slider that includes the run's own value and the first change of outcome.
    pub reach: u64,
    /// Whether the number affects the outcome.
    pub matters: bool,
    /// The sentence that names the values that were tried.
    pub tried: String,
    pub stretches: Vec<TrackStretch>,
}

/// Neighbouring values with the same outcome.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TrackStretch {
    pub from: u64,
    pub to: u64,
    pub tone: Tone,
    /// The values in words, such as `up to 29.9 s`.
    pub range: String,
    pub outcome: String,
    /// The outcome in a few words.
    pub label: String,
}

impl Track {
    fn of(lang: Lang, run: &Timeline, sweep: &Sweep) -> Track {
        let describe = |stretch: &Stretch| TrackStretch {
            from: stretch.from,
            to: stretch.to,
            tone: tone(sweep, stretch),
            label: label(sweep, stretch).say(lang).into(),
            range: say::range(lang, sweep, stretch),
            outcome: run.renamed(say::ending_among(lang, sweep, stretch)),
        };
        Track {
            reach: sweep.reach(),
            matters: sweep.matters(),
            tried: say::tried(lang, sweep),
            stretches: sweep.stretches().iter().map(describe).collect(),
        }
    }
}

pub(crate) fn tone(sweep: &Sweep, &Stretch { from, ending, .. }: &Stretch) -> Tone {
    match ending.broken.first() {
        None if ending.expired_late || sweep.is_inconclusive(from) => Tone::Open,
        None => Tone::Good,
        Some(_) if ending.broken.iter().all(|law| law.costs_only_time()) => Tone::Open,
        Some(_) => Tone::Bad,
    }
}

fn label(sweep: &Sweep, &Stretch { from, ending, .. }: &Stretch) -> Text {
    match ending.broken.iter().min_by_key(|law| law.costs_only_time()) {
        Some(law) => law.breach,
        None if ending.expired_late => STALE,
        None if sweep.is_inconclusive(from) => UNDECIDED,
        None => NO_HARM,
    }
}

/// The lengths to try for one fault, in microseconds.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub struct LengthRange {
    /// The fault's index in the run's list of interferences.
    pub entry: usize,
    pub least: u64,
    pub most: u64,
}

/// A request for a run's tracks. It replaces the previous request.
#[derive(Default, Serialize, Deserialize)]
pub struct TracksAsk {
    topic: Topic,
    number: u32,
    /// Whether static/lab.js has to load the interpreter or the parser first.
    needs_python: bool,
    needs_sql: bool,
    lang: Lang,
    script: String,
    /// The indices of the wanted sweeps, the most urgent first.
    sweeps: Vec<usize>,
    /// The range of one fault's length, to sweep instead of the run's numbers.
    length: Option<LengthRange>,
}

impl TracksAsk {
    /// Writes the request for some sweeps of a script, whose program is in `language`. Its reports carry `number`.
    pub fn tracks(
        number: u32,
        lang: Lang,
        script: String,
        language: Option<Language>,
        sweeps: Vec<usize>,
    ) -> String {
        json::write(&TracksAsk { sweeps, ..TracksAsk::about(number, lang, script, language) })
    }

    /// Writes the request for the track of one fault's length.
    pub fn length(
        number: u32,
        lang: Lang,
        script: String,
        language: Option<Language>,
        range: LengthRange,
    ) -> String {
        let about = TracksAsk::about(number, lang, script, language);
        json::write(&TracksAsk { sweeps: vec![0], length: Some(range), ..about })
    }

    fn about(number: u32, lang: Lang, script: String, language: Option<Language>) -> TracksAsk {
        let needs_python = language == Some(Language::Python);
        let needs_sql = language == Some(Language::Sql);
        let topic = Topic::Tracks;
        TracksAsk { topic, number, needs_python, needs_sql, lang, script, ..TracksAsk::default() }
    }

    /// Writes the request to stop.
    pub fn nothing() -> String {
        json::write(&TracksAsk { topic: Topic::Tracks, ..TracksAsk::default() })
    }

    pub(crate) fn painter(&self) -> Option<TrackPainter> {
        let mut swept = SweptRun::of(&self.script)?;
        if let Some(LengthRange { entry, least, most }) = self.length {
            swept.sweeps = vec![Sweep::of_length(&swept.run, entry, least, most)?];
        }
        let known = self.sweeps.iter().copied().filter(|index| *index < swept.sweeps.len());
        let waiting = known.rev().collect();
        Some(TrackPainter { number: self.number, lang: self.lang, swept, waiting })
    }
}

/// One finished track.
#[derive(Clone, Serialize, Deserialize)]
pub struct TrackReport {
    topic: Topic,
    pub number: u32,
    /// The index in [`SweptRun::sweeps`].
    pub sweep: usize,
    pub track: Track,
}

/// The work on a request, one track after another.
pub(crate) struct TrackPainter {
    number: u32,
    lang: Lang,
    swept: SweptRun,
    /// The indices of the unfinished sweeps, the current one last.
    waiting: Vec<usize>,
}

impl TrackPainter {
    pub(crate) fn is_busy(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Tries values while there is time. Returns a report as soon as a track is finished.
    pub(crate) fn work(&mut self, has_time: &dyn Fn() -> bool) -> Option<String> {
        let sweep = &mut self.swept.sweeps[*self.waiting.last()?];
        while sweep.go_on(&self.swept.run) {
            if !has_time() {
                return None;
            }
        }
        Some(json::write(&TrackReport {
            topic: Topic::Tracks,
            number: self.number,
            sweep: self.waiting.pop()?,
            track: Track::of(self.lang, &self.swept.run, sweep),
        }))
    }
}
