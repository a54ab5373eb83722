//! A lesson's challenge, which is a run of Learn.

use faultline_lab::message::{FromWorker, Topic};
use faultline_lab::{Ask, Command};
use faultline_player::base::jobs::WorkerNews;
use faultline_player::base::section::Section;
use faultline_player::player::challenge::Challenge;
use faultline_player::questions::sheet::slots::slot;

use super::Learn;
use crate::page::sections::SectionCx;

impl Learn {
    /// Opens a lesson's closing challenge if it has one, or else the challenge of its `challenge` line.
    pub(super) fn take_challenge(&mut self, cx: &mut SectionCx, id: &'static str) {
        if faultline_lessons::find(id).is_some_and(|lesson| lesson.closing().is_some()) {
            self.run_screen.open_closing(cx, Some(id.into()));
        } else {
            self.set_challenge(cx, Some(id));
        }
    }

    /// Starts the challenge of `lesson`, in place of its earlier run. `None` ends the challenge.
    pub(super) fn set_challenge(&mut self, cx: &mut SectionCx, lesson: Option<&'static str>) {
        let old = cx
            .runs
            .find(|run| run.challenge.is_some())
            .and_then(|id| Some((id, cx.runs[id].challenge.take()?)));
        let Some(mut run) =
            lesson.and_then(faultline_lessons::find).and_then(|lesson| Challenge::begin(lesson))
        else {
            return;
        };
        let (same, par) = old
            .filter(|(_, old)| Some(old.lesson) == lesson)
            .map(|(id, old)| (id, old.par))
            .unzip();
        run.challenge.iter_mut().for_each(|taken| taken.par = par.flatten());
        self.par_job = None;
        cx.enter(Section::Learn);
        self.run_screen.player.open_over(cx, run, same);
        self.run_screen.player.make_way(cx);
    }

    /// Asks for the fewest faults that win the shown challenge, unless that is known or a sheet has the laboratory.
    pub(super) fn ask_for_par(&mut self, cx: &mut SectionCx) {
        let player = &self.run_screen.player;
        let Some(Challenge { law, par: None, .. }) = player.run(cx).challenge else { return };
        if !player.is_story_covered() && self.par_job.is_none_or(|job| !cx.jobs.is_running(job)) {
            let (lang, shown) = (cx.lang(), slot(cx, player.run_id(cx), None).shown);
            let ask = |number| {
                Ask {
                    number,
                    lang,
                    command: Command::Par(law.name.into()),
                    values: Vec::new(),
                    runs: vec![shown.clone()],
                }
                .write()
            };
            self.par_job = Some(cx.jobs.start(Topic::Sheet, &ask));
        }
    }

    pub(super) fn receive_par(&self, cx: &mut SectionCx, news: WorkerNews) {
        if let Some(FromWorker::Sheet(report)) = news
            && self.par_job.is_some_and(|job| job.number == report.number)
            && let Some(id) = cx.runs.find(|run| run.challenge.is_some())
            && let Some(challenge) = &mut cx.runs[id].challenge
        {
            challenge.par = report.par.or(challenge.par);
        }
    }
}
