use std::rc::Rc;

use faultline_engine::words::Lang;
use faultline_lab::run_text::RunTextAsk;
use faultline_pictures::explanation::Explanation;
use faultline_player::base::message::PageMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::player::{PlayerMessage, scripts};
use faultline_player::questions::comparison::CompareMessage;
use faultline_player::questions::why::{OpenWhy, WhyMessage, long_run, share};

use crate::page::shell::saved;
use crate::page::shell::state::State;

const EXPIRED: &str =
    "run lock/redis\nset fencing off\nat 0s submit order 42\nat 1s pause worker-a for 40s";

fn visit(address: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(address.into()));
    page
}

fn press_why(page: &mut State) {
    page.send(WhyMessage::Toggle { law: String::new(), found: None });
}

fn explained() -> State {
    let mut page = visit("playground");
    page.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, EXPIRED).unwrap().0)));
    page.send(PlayerMessage::ToEnd);
    press_why(&mut page);
    page
}

fn explanation(page: &State) -> Rc<Explanation> {
    Rc::clone(&page.player().panel::<OpenWhy>().expect("an explanation").explanation)
}

#[test]
fn play_visits_the_causes_and_closing_returns_to_the_damage() {
    let mut page = explained();
    let asked = page.run().look().position();
    let mut visited = Vec::new();
    page.send(PlayerMessage::TogglePlay);
    while page.player().is_playing() {
        page.send(PlayerMessage::Tick);
        visited.push(page.run().look().position());
    }
    assert_eq!(visited, explanation(&page).steps);
    page.send(PlayerMessage::ToStart);
    page.send(PageMessage::Escape);
    assert!(page.player().panel::<OpenWhy>().is_none() && page.run().look().position() == asked);
}

#[test]
fn released_links_open_their_explanations() {
    let links = include_str!("../../../../../tests/data/released/114ea0e/links.tsv").lines();
    let links: Vec<_> =
        links.filter_map(|line| line.split_once("\twhy\t")?.1.split('\t').next()).collect();
    assert_eq!(links.len(), 2);
    for link in links {
        assert_eq!(explanation(&visit(link)).culprits[0].name, "stale lock holder", "{link}");
    }
}

#[test]
fn it_is_the_same_after_a_reload_and_in_another_browser() {
    let mut page = explained();
    page.send(PlayerMessage::ToStart);
    let address = page.picture_address().unwrap();
    let mut again = saved::restore(&saved::save(&page), State::new(Lang::En, true)).unwrap();
    again.send(PageMessage::Follow(address.clone()));
    assert_eq!(
        (explanation(&again), again.cx.runs.count()),
        (explanation(&page), page.cx.runs.count())
    );
    assert_eq!(explanation(&visit(&address)), explanation(&page));
}

#[test]
fn it_follows_the_language_and_ends_with_its_run() {
    let mut page = explained();
    page.send(PlayerMessage::ToStart);
    page.send(PreferencesMessage::NextLang);
    assert!(explanation(&page).headline.contains(|letter| ('一'..='龥').contains(&letter)));
    page.send(FreePlayMessage::NextSeed);
    assert!(page.player().panel::<OpenWhy>().is_none());
    page.send(PlayerMessage::ToEnd);
    press_why(&mut page);
    page.send(CompareMessage::WithRunBefore);
    assert!(page.player().panel::<OpenWhy>().is_none());
}

#[test]
fn the_report_has_the_headline_and_the_sentences() {
    let page = explained();
    let explanation = explanation(&page);
    let report = share::report(Lang::En, &page.run().look(), Some(&explanation));
    let mistake = "The mistake: stale lock holder (set fencing off)\n  Its line: `bank.charge(";
    assert!(report.contains(&format!("What happened\n  {}\n  {mistake}", explanation.headline)));
    assert!(explanation.sentences.iter().all(|sentence| report.contains(&sentence.text)));
}

#[test]
fn a_long_run_shows_its_verdict_until_a_worker_has_explained_it() {
    let script = faultline_lessons::scripts::find("the-replica-that-never-came").unwrap().text;
    let mut page = visit("playground");
    page.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, script).unwrap().0)));
    page.send(PlayerMessage::ToEnd);
    press_why(&mut page);
    let (pending, why) = (explanation(&page), page.player().panel::<OpenWhy>().unwrap());
    assert!(why.is_pending && pending.sentences.is_empty());

    let ask = RunTextAsk::why(Lang::En, long_run::shown(&why.asked.look()), why.law_name());
    let answer = faultline_lab::Runner::default().ask(&ask.write()).unwrap();
    let told = Rc::new(RunTextAsk::read_explanation(&answer).unwrap());
    assert_eq!(*told, Explanation::of_run(&why.asked.look(), why.law, Lang::En));
    // An answer to an earlier question is dropped.
    for (pending, has_line) in [(Rc::default(), false), (pending, true)] {
        page.send(WhyMessage::Explained { pending, explanation: Rc::clone(&told) });
        assert_eq!(page.player().panel::<OpenWhy>().unwrap().marks.has_line(), has_line);
    }
}

#[test]
fn a_review_names_no_mistake_until_its_line_is_marked() {
    let mut page = visit("learn/review-transactions/break");
    let scripted = faultline_lessons::find("review-transactions").unwrap().script.play().timeline;
    let (player, cx) = page.player_mut();
    player.change(cx, |run| *run = scripted.clone());
    press_why(&mut page);
    assert!(explanation(&page).culprits.is_empty() && !explanation(&page).sentences.is_empty());
}
