use faultline_engine::measure::rush::Counts;
use faultline_engine::words::Lang;
use faultline_lab::Runner;
use faultline_player::base::message::{AnyMessage, PageMessage};
use proptest::prelude::*;

use super::dot_layout::DotLayout;
use super::*;
use crate::mutated::mutated;
use crate::page::sections::playground::rush::presets::rush_after;
use crate::page::shell::state::State;

const LINK: &str = "playground/lock/redis/rush-hour?set=fencing=off&rate=2\
    &fault=at+20s+pause+worker-a+40s&fix=key=per-order";

/// The page and its worker.
struct RushPage {
    page: State,
    delivered: Option<Rc<str>>,
}

impl RushPage {
    fn at(address: &str, still: bool) -> RushPage {
        let mut visitor = RushPage { page: State::new(Lang::En, still), delivered: None };
        visitor.send(PageMessage::Follow(address.into()));
        visitor
    }

    fn at_end_of(lesson: &str, still: bool) -> RushPage {
        let lesson = faultline_lessons::find(lesson).unwrap();
        let mut visitor = RushPage::at(&format!("learn/{}", lesson.id), still);
        let last = visitor.page.run().lesson_state().unwrap().count();
        let (screen, cx) = visitor.page.run_screen_mut();
        screen.open_part(cx, lesson.id, last);
        visitor.send(PageMessage::Notice(None));
        visitor
    }

    fn send(&mut self, message: impl Into<AnyMessage>) {
        self.page.send(message);
        let request = self.page.cx.jobs.request(Topic::Rush);
        if let Some(text) = request.clone().filter(|_| request != self.delivered) {
            let mut worker = Runner::default();
            worker.ask(&text);
            while let Some(report) = worker.work(|| 0.0) {
                self.page.send(PageMessage::Worker(Some(report)));
            }
        }
        self.delivered = request;
    }

    fn press(&mut self, message: RushMessage) {
        self.send(message);
    }

    fn enter_rush_hour(&mut self) {
        let route = rush_after(&self.page.run().lesson_state().unwrap()).unwrap();
        self.send(PageMessage::Go(route));
        self.press(RushMessage::Turn(RushDial::Rate, 2));
    }

    fn wait(&mut self, seconds: f64) {
        self.page.cx.window.now_ms += 1000.0 * seconds;
    }

    fn rush(&self) -> &Rush {
        self.page.playground.rush.as_ref().unwrap()
    }

    fn now(&self) -> Option<Span> {
        self.rush().now(self.page.cx.window.now_ms)
    }

    fn offered(&self) -> Option<RushMessage> {
        self.rush().offer(self.now()).map(|(_, message)| message)
    }

    fn harmed(&self, row: usize) -> usize {
        let counts = Counts::of(self.rush().dots(row, self.now()), self.now());
        counts.harmed().map(|counter| counter.customers).sum()
    }
}

#[test]
#[ignore = "thorough"]
fn a_pause_that_is_made_now_harms_later_and_the_clock_waits_while_a_run_is_watched() {
    let mut visitor = RushPage::at_end_of("the-lock-that-expired", false);
    visitor.enter_rush_hour();
    visitor.wait(5.0);
    visitor.press(visitor.offered().unwrap());
    assert_eq!(visitor.rush().plan.faults[0].to_string(), "at 20100ms pause worker-a 40s");
    visitor.wait(9.0);
    assert!(visitor.harmed(0) == 0 && visitor.offered().is_none());
    visitor.wait(2.0);
    assert!(visitor.harmed(0) >= 3 && matches!(visitor.offered(), Some(RushMessage::Fix(_))));

    let runs = visitor.page.cx.runs.count();
    let mut titles = Vec::new();
    for _ in 0..2 {
        visitor.press(RushMessage::WatchNextBad);
        let run = visitor.page.run().look().clone();
        assert_eq!(run.first_damage(run.len()).map(|(_, step)| step), Some(run.position()));
        titles.push(visitor.page.title());
        visitor.wait(60.0);
        visitor
            .send(PageMessage::Go(visitor.page.playground.back_to_rush(&visitor.page.cx).unwrap()));
        assert_eq!(visitor.now(), Some(Span::s(64)));
    }
    assert!(titles[0].starts_with("Customer 3") && titles[0] != titles[1], "{titles:?}");
    assert_eq!(visitor.page.cx.runs.count(), runs + 1);
}

#[test]
#[ignore = "thorough"]
fn a_clicker_makes_each_lessons_damage_then_its_fix_and_returns_to_the_lesson() {
    for lesson in
        ["the-lock-that-expired", "double-spend", "did-the-charge-go-through", "in-doubt-for-ever"]
    {
        let mut visitor = RushPage::at_end_of(lesson, false);
        let ending = visitor.page.route();
        visitor.page.cx.window.mode = DisplayMode::Presented;
        visitor.enter_rush_hour();
        visitor.wait(3.0);
        while visitor.rush().rows.len() < 2 {
            assert!(visitor.page.rush_shown().is_some(), "{lesson} offers no fix");
            visitor.press(RushMessage::Onward);
        }
        assert!(visitor.harmed(0) > 0 && visitor.harmed(1) == 0, "{lesson}");
        visitor.press(RushMessage::Onward);
        assert_eq!(
            (visitor.page.route(), visitor.page.cx.window.mode),
            (ending, DisplayMode::Presented)
        );
    }
}

#[test]
fn a_fault_after_the_end_is_put_early_and_shown_from_just_before() {
    for (still, now) in [(false, Some(Span::s(16))), (true, None)] {
        let mut visitor = RushPage::at("playground/lock/redis/rush-hour?rate=1", still);
        visitor.wait(60.0);
        visitor.press(visitor.offered().unwrap());
        assert_eq!((visitor.rush().plan.faults[0].at, visitor.now()), (Span::s(20), now));
    }
}

#[test]
fn the_main_button_shows_harm_before_it_offers_a_fix() {
    for protocol in ["lock/redis", "commit/card"] {
        let mut visitor = RushPage::at(&format!("playground/{protocol}/rush-hour?rate=1"), true);
        let mut harmed = Vec::new();
        while let Some(offer) = visitor.offered() {
            visitor.press(offer);
            harmed.push((visitor.harmed(0) > 0, visitor.rush().rows.len()));
        }
        assert_eq!((harmed, visitor.harmed(1)), (vec![(false, 1), (true, 1), (true, 2)], 0));
    }
}

#[test]
fn after_a_fault_that_harms_nobody_the_harmful_one_is_still_offered() {
    let link =
        "playground/lock/redis/rush-hour?set=fencing=off&rate=1&fault=at+20s+pause+worker-b+40s";
    let visitor = RushPage::at(link, true);
    assert!(visitor.harmed(0) == 0 && matches!(visitor.offered(), Some(RushMessage::Strike(_))));
}

#[test]
#[ignore = "thorough"]
fn a_worker_that_is_woken_before_its_lease_ends_harms_nobody() {
    let mut visitor = RushPage::at(LINK, false);
    visitor.wait(7.0);
    let outage = visitor.rush().outage("worker-a", visitor.now()).unwrap();
    visitor.press(RushMessage::Mend(visitor.rush().planned(outage).unwrap()));
    visitor.press(RushMessage::Skip);
    assert_eq!(visitor.rush().plan.faults[0].lasts, Some(Span::ms(8_100)));
    assert_eq!(visitor.harmed(0), 0);
}

#[test]
fn the_address_restores_it_also_as_a_chat_escapes_it() {
    let escaped = LINK.replace('=', "%3D").replace('&', "%26").replace('+', "%20");
    for address in [LINK, &escaped] {
        let mut visitor = RushPage::at(address, true);
        assert_eq!(visitor.page.route().to_string(), LINK);
        assert!(visitor.harmed(0) > 0 && visitor.rush().is_computed());
        visitor.send(PageMessage::Go(Route::Home(Section::Learn)));
        assert_eq!(visitor.page.ways()[1].to_string(), LINK);
    }
    let wrong = RushPage::at("playground/lock/redis/rush-hour?rate=0", true).page;
    assert_eq!(wrong.route(), Route::Home(Section::Playground));
    assert!(matches!(&wrong.cx.notice(), Some(Notice::Link(why)) if why.contains("from 1 to 100")));
}

#[test]
fn one_order_and_the_search_have_the_rows_settings_and_lead_back() {
    let mut visitor = RushPage::at(LINK, true);
    visitor.press(RushMessage::OneOrder);
    let setup = visitor.page.run().look().setup().clone();
    assert_eq!(visitor.page.playground.rush_of(&setup).unwrap().to_string(), LINK);

    visitor.send(PageMessage::Follow(LINK.into()));
    visitor.press(RushMessage::Search(1));
    assert_eq!(*visitor.page.run().look().setup(), visitor.rush().rows[1].row.setup);
    assert!(visitor.page.player().has_panel::<JobPanel>());
    assert_eq!(visitor.page.playground.back_to_rush(&visitor.page.cx).unwrap().to_string(), LINK);
}

#[test]
fn a_finger_beside_a_small_bad_dot_means_that_dot_and_a_mouse_on_a_large_one_does_not() {
    let mut kinds = vec![DotKind::AtOnce; 1000];
    kinds[500] = DotKind::Broken(0);
    for (size, meant) in [((356, 124), 500), ((1060, 200), 501)] {
        let field = DotLayout::new(kinds.len(), size);
        let (x, y) = field.centre(501);
        assert_eq!(field.aim(&kinds, (x / 10, y / 10)), Some(meant));
    }
}

proptest! {
    #[test]
    fn no_address_causes_a_panic_and_one_that_is_read_is_written_the_same(
        address in mutated(&format!("{LINK}&loss=5&pauses=2&fault=at+1s+cut+bank+worker-b&fix=restart=3s"))
    ) {
        if let Some(Route::Rush(text)) = Route::parse(&address)
            && let Ok(plan) = RushHour::read(&text)
        {
            for row in plan.rows() {
                row.play(plan.customers() / 2);
            }
            prop_assert_eq!(RushHour::read(&plan.text()), Ok(plan));
        }
    }
}

#[test]
#[ignore = "thorough"]
fn released_links_harm_as_many_as_they_did() {
    let lines = include_str!("../../../../../tests/data/released/9e5a4c9/links.tsv").lines();
    let mut links = lines.filter_map(|line| line.split_once("\trush\t")?.1.split('\t').next());
    let [lock, wallet] = [links.next(), links.next()].map(|link| RushPage::at(link.unwrap(), true));
    assert_eq!([lock.harmed(0), lock.harmed(1), wallet.harmed(0)], [0, 20, 172]);
}
