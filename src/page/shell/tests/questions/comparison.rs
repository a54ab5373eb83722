use faultline_engine::words::Lang;
use faultline_engine::{BranchId, Timeline};
use faultline_lab::message::Topic;
use faultline_lab::sheet::Tone;
use faultline_lab::{Command, Runner};
use faultline_player::base::message::PageMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::{PlayerMessage, scripts};
use faultline_player::questions::comparison::list::{RivalGroup, RivalList};
use faultline_player::questions::comparison::{CompareMessage, compared};
use faultline_player::questions::sheet::panel::SheetMessage;
use faultline_player::questions::weak_spots::SpotsMessage;

use crate::page::shell::saved;
use crate::page::shell::state::State;

const BLOCKED: &str =
    "run commit/two-phase\nat 0s submit transfer 7\nwhen bank-south promises crash transfers";
const UNFENCED: &str = "run lock/redis\nset fencing off\nat 0s submit order 42";

fn cut_off() -> String {
    let cuts = ["gateway", "transfers", "bank-north", "auditor"]
        .map(|other| format!("at 11ms cut bank-south <-> {other}\n"));
    format!("run commit/three-phase\nat 0s submit transfer 7\n{}", cuts.concat())
}

fn visit(address: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(address.into()));
    page
}

fn with_script(script: &str) -> State {
    let mut page = visit("playground");
    page.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, script).unwrap().0)));
    page
}

fn reloaded(page: &State) -> State {
    let mut again = saved::restore(&saved::save(page), State::new(Lang::En, true)).unwrap();
    again.send(PageMessage::Follow(page.picture_address().unwrap_or(page.route().to_string())));
    again
}

fn choose(page: &mut State, title: &str) {
    page.send(CompareMessage::OpenList);
    let rows = &page.player().panel::<RivalList>().unwrap().rows;
    let nth = rows.iter().position(|row| row.title.contains(title)).expect(title);
    page.send(CompareMessage::Choose(nth));
}

fn answer(page: &mut State, request: &str) {
    let mut worker = Runner::default();
    worker.ask(request);
    while worker.is_busy() {
        if let Some(report) = worker.work(|| 0.0) {
            page.send(PageMessage::Worker(Some(report)));
        }
    }
}

fn headings(page: &State) -> [String; 2] {
    let shown = compared(page.player()).expect("a comparison");
    [0, 1].map(|side| {
        format!("{}: {}", shown.name(side, Lang::En), shown.outcome(side, Lang::En).line())
    })
}

#[test]
fn a_comparison_is_the_same_after_a_reload_and_in_another_browser() {
    let mut page = with_script(BLOCKED);
    choose(&mut page, "3PC");
    assert_eq!(
        headings(&page),
        [
            "Alternative · Three-phase commit (3PC): Transfer 7 aborted",
            "My run · Two-phase commit (2PC): Transfer 7 blocked: waiting for a decision",
        ]
    );
    let address = page.picture_address().unwrap();
    for other in [reloaded(&page), visit(&address)] {
        assert_eq!(
            (headings(&other), other.cx.runs.count()),
            (headings(&page), page.cx.runs.count())
        );
        assert_eq!(other.cx.notice(), None);
    }
    let cut_off = visit(&address[..address.len() - 9]);
    assert!(compared(cut_off.player()).is_none() && cut_off.cx.notice().is_some());
}

#[test]
fn the_address_of_a_map_carries_its_settings() {
    let mut page = with_script(UNFENCED);
    page.send(SpotsMessage::Open);
    let mut other = visit("playground/lock/redis");
    other.send(PageMessage::Follow(page.picture_address().unwrap()));
    assert!(other.run().look().setup() == page.run().look().setup());
    assert_eq!(other.route(), page.route());
    assert_eq!(reloaded(&page).cx.runs.count(), page.cx.runs.count());
}

#[test]
fn undo_returns_from_the_other_run_also_after_a_reload() {
    let lesson = visit("learn/the-lock-that-expired/wakes");
    for (mut page, rival) in [(with_script(BLOCKED), "3PC"), (lesson, "No lock")] {
        let before = (page.route(), page.cx.runs.count());
        choose(&mut page, rival);
        page.send(CompareMessage::Adopt);
        assert!(page.title().contains(rival));
        let mut page = reloaded(&page);
        page.send(FreePlayMessage::Undo);
        assert_eq!((page.route(), page.cx.runs.count()), before);
        assert!(!page.run().is_short_of_its_beat());
    }
}

#[test]
fn undo_returns_from_a_finding_also_after_a_reload() {
    let mut page = with_script(UNFENCED);
    let mine = (scripts::shared(page.run()).0, page.cx.runs.count());
    page.send(SheetMessage::Ask(Command::BreakAny, None));
    let request = page.cx.jobs.request(Topic::Sheet).unwrap();
    answer(&mut page, &request);
    assert!(!page.run().look().broken().is_empty());
    for mut page in [reloaded(&page), page] {
        page.send(FreePlayMessage::Undo);
        assert_eq!((scripts::shared(page.run()).0, page.cx.runs.count()), mine);
    }
}

#[test]
fn the_list_has_no_run_that_was_never_opened() {
    let mut page = with_script(UNFENCED);
    page.send(CompareMessage::OpenList);
    let rows = &page.player().panel::<RivalList>().unwrap().rows;
    assert_eq!(rows.iter().filter(|row| matches!(row.group, RivalGroup::Run(_))).count(), 1);
}

#[test]
#[ignore = "thorough"]
fn no_row_is_green_while_a_machine_is_cut_off_or_paused() {
    for script in [cut_off(), format!("{UNFENCED}\nwhen worker-a acquires pause worker-a")] {
        let mut page = with_script(&script);
        page.send(CompareMessage::OpenList);
        let request = page.cx.jobs.request(Topic::Rivals).unwrap();
        answer(&mut page, &request);
        for row in &page.player().panel::<RivalList>().unwrap().rows {
            let outcome = row.outcome.as_ref().unwrap();
            assert!(matches!(outcome.tone, Tone::Open | Tone::Bad), "{}: {outcome:?}", row.title);
        }
    }
}

#[test]
fn another_branch_ends_a_comparison_and_its_verdict() {
    let mut page = with_script(UNFENCED);
    let (player, cx) = page.player_mut();
    player.change(cx, Timeline::fork);
    choose(&mut page, "Main");
    assert!(compared(page.player()).is_some());
    page.send(PlayerMessage::Branch(BranchId(0)));
    assert!(compared(page.player()).is_none());
}

#[test]
fn a_released_session_still_compares_with_the_run_before_its_fix() {
    let session = &std::fs::read_to_string("tests/data/released/2819c9a/compare.session").unwrap();
    let mut page = saved::restore(session, State::new(Lang::En, true)).unwrap();
    page.send(CompareMessage::WithRunBefore);
    let comparison = compared(page.player()).unwrap();
    assert_eq!([0, 1].map(|side| comparison.outcome(side, Lang::En).tone), [Tone::Bad, Tone::Good]);
}

#[test]
fn released_links_open_their_comparisons() {
    let links = include_str!("../../../../../tests/data/released/114ea0e/links.tsv").lines();
    let links = links.filter_map(|line| line.split_once("\tcompare\t")?.1.split('\t').next());
    let tones = links.map(|link| {
        let mut page = State::new(Lang::En, true);
        page.send(PageMessage::Follow(link.into()));
        let comparison = compared(page.player()).expect(link);
        [0, 1].map(|side| comparison.outcome(side, Lang::En).tone)
    });
    assert_eq!(tones.collect::<Vec<_>>(), [[Tone::Good, Tone::Bad]; 2]);
}

#[test]
fn a_rival_that_never_ends_is_cut_short() {
    let mut page = with_script(&cut_off());
    choose(&mut page, "Paxos Commit");
    let comparison = compared(page.player()).unwrap();
    assert!(comparison.rival.look().len() < 200);
    assert_eq!(comparison.outcome(0, Lang::En).tone, Tone::Open);
}
