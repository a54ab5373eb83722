use faultline_engine::RunFault;
use faultline_engine::catalog::Setup;
use faultline_engine::words::Lang;
use faultline_lab::Runner;
use faultline_lab::fix::{FixAsk, FixStanding, FixVerdict};
use faultline_lab::message::Topic;
use faultline_player::base::message::PageMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::{PlayerMessage, scripts};
use faultline_player::questions::fixes::{FixList, FixesMessage, fix_in_run, fix_list};
use faultline_player::questions::why::{OpenWhy, WhyMessage, asked_why};

use crate::page::shell::state::State;

/// The facts of a list of fixes that tests compare.
pub(crate) trait ListedFacts {
    /// Lists the setup that each fix leads to.
    fn setups(&self) -> impl Iterator<Item = Setup>;
    fn reasons(&self) -> String;
    fn verdicts(&self) -> Vec<FixVerdict>;
}

impl ListedFacts for FixList {
    fn setups(&self) -> impl Iterator<Item = Setup> {
        self.fixes.iter().map(|listed| listed.fix.setup(&self.setup))
    }

    fn reasons(&self) -> String {
        self.fixes.iter().map(|listed| listed.fix.because.say(Lang::En)).collect()
    }

    fn verdicts(&self) -> Vec<FixVerdict> {
        self.fixes.iter().map(|listed| listed.verdict.clone().unwrap()).collect()
    }
}

fn press_why(page: &mut State) {
    page.send(WhyMessage::Toggle { law: String::new(), found: None });
}

/// Plays a protocol's first suggestion, and asks Why?.
fn explained(protocol: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(format!("playground/{protocol}")));
    page.send(FreePlayMessage::Approach(0));
    press_why(&mut page);
    page
}

fn let_worker_answer(page: &mut State) {
    let mut worker = Runner::default();
    worker.ask(page.cx.jobs.request(Topic::Fixes).as_ref().unwrap());
    while worker.is_busy() {
        let report = worker.work(|| 0.0);
        page.send(PageMessage::Worker(Some(report.unwrap_or_default())));
    }
}

fn standings(page: &State) -> Vec<&'static str> {
    let list = fix_list(page.player(), &page.cx).unwrap();
    list.best_first().iter().map(|nth| list.fixes[*nth].standing().name()).collect()
}

fn charges(page: &State) -> usize {
    page.run().look().world().books().payments[0].times() as usize
}

#[test]
fn apply_replays_the_pause_and_undo_returns_to_why_with_its_verdicts() {
    let mut page = explained("lock/redis");
    assert_eq!(standings(&page), ["undecided"; 5]);
    let_worker_answer(&mut page);
    let judged = ["holds", "conditional", "refuted", "refuted", "refuted"];
    assert_eq!(standings(&page), judged);
    page.send(FixesMessage::Apply(0));
    assert!(
        page.player().panel::<OpenWhy>().is_none()
            && page.run().look().setup().settings.is("key", "per-order")
    );
    assert_eq!((charges(&page), RunFault::all(&page.run().look()).len()), (1, 1));
    page.send(FreePlayMessage::Undo);
    assert_eq!((charges(&page), standings(&page)), (2, judged.into()));

    page.send(FixesMessage::Watch(2));
    assert!(page.run().look().setup().settings.is("recheck", "on") && charges(&page) == 2);
    assert_eq!(fix_in_run(page.player(), &page.cx).unwrap().0, "Check the lock again first");
    page.send(FreePlayMessage::Undo);
    assert_eq!(standings(&page), judged);
}

#[test]
fn a_wrong_fix_that_passes_the_run_keeps_its_verdict_even_if_applied_early() {
    let mut page = explained("lock/redis");
    page.send(FixesMessage::Apply(2));
    let_worker_answer(&mut page);
    let (_, verdict) = fix_in_run(page.player(), &page.cx).unwrap();
    assert_eq!((charges(&page), verdict.unwrap().standing()), (1, FixStanding::Refuted));
}

#[test]
fn a_restart_is_applied_to_the_users_crash() {
    let mut page = explained("commit/two-phase");
    let restart = fix_list(page.player(), &page.cx)
        .unwrap()
        .fixes
        .iter()
        .position(|it| it.fix.restart().is_some());
    page.send(FixesMessage::Apply(restart.unwrap()));
    let run = page.run().look();
    assert!(
        RunFault::all(&run)[0].lasts.is_some() && run.broken().is_empty() && !run.is_unsettled()
    );
}

#[test]
fn leaving_why_stops_the_worker_and_a_failed_worker_can_be_asked_again() {
    let mut page = explained("lock/redis");
    page.send(PageMessage::Worker(None));
    assert!(fix_list(page.player(), &page.cx).unwrap().has_failed);
    page.send(FixesMessage::Retry);
    assert!(fix_list(page.player(), &page.cx).unwrap().is_pending());
    press_why(&mut page);
    assert_eq!(page.cx.jobs.request(Topic::Fixes).as_deref(), Some(&*FixAsk::stop_all()));
}

#[test]
fn a_limit_without_a_cure_has_an_empty_list_and_a_lesson_has_none() {
    let mut page = State::new(Lang::En, true);
    let script = "run lock/redis\nat 0s crash redis\nat 0s submit order 42\nplay until quiet";
    page.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, script).unwrap().0)));
    page.send(PlayerMessage::ToEnd);
    press_why(&mut page);
    assert!(fix_list(page.player(), &page.cx).unwrap().fixes.is_empty());
    page.send(PageMessage::Follow("learn/the-lock-that-expired/damage".into()));
    press_why(&mut page);
    assert!(asked_why(page.player()).is_some() && fix_list(page.player(), &page.cx).is_none());
}
