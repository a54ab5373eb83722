//! `faultline job`: does a job of the page's worker natively, so that `benches/commands.py` can time it.

use std::fs;
use std::time::Instant;

use clap::Args;
use faultline_arenas::program::Language;
use faultline_engine::explain::what_if::Sweep;
use faultline_engine::measure::rush::RushHour;
use faultline_engine::words::Lang;
use faultline_kernel::NodeId;
use faultline_lab::alike::AlikeAsk;
use faultline_lab::designs::DesignsAsk;
use faultline_lab::fix::{Declarations, FixAsk};
use faultline_lab::message::Topic;
use faultline_lab::repair::RepairAsk;
use faultline_lab::rivals::{RivalScript, RivalsAsk, protocols_beside};
use faultline_lab::run_text::RunTextAsk;
use faultline_lab::rush::RushAsk;
use faultline_lab::tracks::TracksAsk;
use faultline_lab::weak_spots::SpotsAsk;
use faultline_lab::{Ask, Command, Runner, Shown};
use faultline_lessons::mistakes::{diagnose_verdict, spot_plan};
use serde::de::DeserializeOwned;

use super::source::{self, Source};

const LANG: Lang = Lang::En;

#[derive(Args)]
pub(super) struct JobArgs {
    /// Topic of the request, such as `spots`
    #[arg(value_parser = variant::<Topic>)]
    topic: Topic,
    /// Script; for `designs` a chapter or an arena, for `rush` its address, and for `repair` a transfer in Python
    subject: String,
    /// Job of the topic `sheet`, such as `History` or `{"Random":1}`
    #[arg(value_parser = variant::<Command>, default_value = "History")]
    command: Command,
}

/// Reads an enum's variant from its JSON, or from its bare name.
fn variant<T: DeserializeOwned>(text: &str) -> serde_json::Result<T> {
    serde_json::from_str(text).or_else(|_| serde_json::from_value(text.into()))
}

impl JobArgs {
    /// Does the job, and returns the worker's last answer.
    pub(super) fn answer(&self) -> Result<String, String> {
        let (mut runner, start) = (Runner::default(), Instant::now());
        let mut last = runner.ask(&self.request()?);
        while runner.is_busy() {
            last = runner.work(|| start.elapsed().as_secs_f64() * 1e3).or(last);
        }
        last.filter(|answer| !answer.is_empty()).ok_or("the worker has no answer".into())
    }

    /// Writes the request as the page does, at the last step of the subject's run.
    fn request(&self) -> Result<String, String> {
        let written = || Source::read(&self.subject).map(|source| source.written);
        let text = || written().map(|script| script.to_string());
        let played = || source::play_quietly(&written()?);
        let shown = || text().map(|script| Shown { script, step: u32::MAX, ..Shown::default() });
        let broken = || -> Result<_, String> {
            Ok(played()?.headline_law().ok_or("the run breaks no law")?.0.name)
        };
        Ok(match self.topic {
            Topic::Sheet => {
                let (command, runs) = (self.command.clone(), vec![shown()?]);
                Ask { number: 1, lang: LANG, command, values: Vec::new(), runs }.write()
            }
            Topic::Fix => {
                let lesson = faultline_lessons::scripts::find(&self.subject);
                let cure = Source::read(&self.subject)?.cured()?.written.setup;
                FixAsk::judge(1, lesson.ok_or("no such lesson")?.text, "", &cure, false)
            }
            Topic::Fixes => {
                let run = played()?;
                let declared = Declarations::of(&[run.setup()]);
                let mut guilty = diagnose_verdict(&run).into_iter();
                let fixes = guilty.find_map(|guilty| declared.fixes(guilty.mistake, run.setup()));
                FixAsk::judge_all(1, &fixes.ok_or("the run shows no mistake")?)
            }
            Topic::Draft => FixAsk::attack_draft(1, &written()?.setup, Vec::new()),
            Topic::Repair => {
                let program = fs::read_to_string(&self.subject).map_err(|why| why.to_string())?;
                RepairAsk::new(1, &program, Language::Python).write()
            }
            Topic::Tracks => {
                let all = 0..Sweep::with_returns(&played()?).len();
                TracksAsk::tracks(1, LANG, text()?, None, all.collect())
            }
            Topic::Rush => {
                let plan = RushHour::read(&self.subject).map_err(|why| format!("{why:?}"))?;
                RushAsk::dots(1, &plan, vec![0])
            }
            Topic::Spots => {
                let run = played()?;
                SpotsAsk::map(1, LANG, (&run, ""), &spot_plan(&run, None, None))
            }
            Topic::Rivals => {
                let own = written()?.setup;
                let rival = |entry| RivalScript::variant(own.under(entry), None);
                RivalsAsk::write(1, LANG, text()?, protocols_beside(own.entry).map(rival).collect())
            }
            Topic::Alike => {
                let step = played()?.telling_step() as u32;
                AlikeAsk::new(1, LANG, Shown { step, ..shown()? }, NodeId(1)).write()
            }
            Topic::Designs => DesignsAsk::table(1, LANG, &self.subject),
            Topic::Mermaid => RunTextAsk::mermaid(LANG, shown()?).write(),
            Topic::Advice => RunTextAsk::advice(LANG, shown()?, broken()?).write(),
            Topic::Lesson => {
                RunTextAsk::lesson(LANG, shown()?, broken()?, String::new(), Vec::new()).write()
            }
            Topic::Why => RunTextAsk::why(LANG, shown()?, broken()?).write(),
        })
    }
}
