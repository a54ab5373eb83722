//! The customers' buttons: their order, their limits, and why they are disabled.

use faultline_engine::Script;
use faultline_player::player::say;

use super::*;

impl Page {
    fn of_script(text: &str) -> Page {
        let mut page = Page::of("lock/redis");
        *page.run_mut() = Run::new(Script::parse(text).unwrap().play().timeline);
        page
    }

    /// Reads the line below the first button: `Err` if the button is disabled.
    pub(super) fn note(&self) -> Result<String, String> {
        let button = RequestButton::all(self.run().setup()).remove(0);
        let said = |phrase| narrate::phrase(Lang::En, &phrase);
        button.press(&self.run()).map(|_| said(button.limit(&self.run()))).map_err(said)
    }

    fn last_sent(&self) -> String {
        let (record, names) =
            (self.run().record(self.run().position()), self.run().world().names());
        let sent = &record.unwrap().sent[0];
        format!("{} -> {}: {}", names[sent.at.from.index()], names[sent.at.to.index()], sent.text)
    }
}

#[test]
fn one_gateway_makes_deposits_in_order_at_any_replica() {
    let mut page = Page::of("agree/raft");
    for (number, replica) in (2..).zip(["a", "a", "c", "b", "c"]) {
        assert_eq!(page.note(), Ok(format!("{} sent", number - 1)));
        page.deposit_at(&format!("replica-{replica}"));
        assert_eq!(
            page.last_sent(),
            format!("gateway-a -> replica-{replica}: POST /deposits/{number}")
        );
    }
    (0..300).for_each(|_| page.0.send(PlayerMessage::Step));
    assert_eq!((page.charges(), page.run().index().breaks().len()), (6, 0));
    let (arena, books) = (page.run().setup().entry.arena, page.run().world().books());
    let headline = narrate::headline(Lang::En, arena, &books);
    let [(sentence, true)] =
        &say::parts_of_calls(Lang::En, arena, &[], &books, (&headline, &Default::default()))[..]
    else {
        panic!("{headline}")
    };
    assert_eq!(sentence, "Deposit 1, 2, 3, 4, 5, 6 credited");
}

#[test]
fn every_replicated_ledger_answers_six_deposits_across_a_crash_of_their_gateway() {
    let requests: String = (1..=6).map(|nth| format!("at 0s submit deposit {nth}\n")).collect();
    for entry in catalog::all().filter(|entry| entry.arena.id == "agree") {
        let setup = format!("run {}\nset deposit-at 121131", protocol_id(entry));
        let page =
            Page::of_script(&format!("{setup}\n{requests}at 5ms crash gateway-a 1s\nplay 8s"));
        let mut deposits = page.run().world().books().payments;
        deposits.retain(|deposit| {
            matches!(deposit.settlement, Settlement::Acknowledged | Settlement::Declined)
        });
        assert_eq!(deposits.len(), 6, "{}", entry.id);
    }
}

#[test]
fn a_script_keeps_the_requests_that_it_has_yet_to_make() {
    let mut page = Page::of_script(
        "run agree/raft\nat 0s submit deposit 1\nat 1s submit deposit 2\nplay 1 steps",
    );
    page.deposit_at("replica-b");
    assert_eq!(page.last_sent(), "gateway-a -> replica-b: POST /deposits/3");
    assert_eq!((page.run().rules().len(), page.note()), (2, Ok("3 sent".into())));
}

#[test]
fn a_disabled_button_says_why() {
    let mut page = Page::of("lock/redis");
    page.give(Action::Pause(page.node("gateway")), None);
    assert_eq!(page.note(), Err("gateway is not running".into()));
    page.play(FreePlayMessage::Undo);
    page.0.send(PlayerMessage::ToEnd);
    (0..3).for_each(|_| page.press("Pay again"));
    assert_eq!(page.note(), Err("Limit: 4 per run".into()), "also after the answer");
}

#[test]
fn every_button_works_up_to_its_limit_under_the_setup_of_every_lesson() {
    for lesson in sweep(faultline_lessons::LESSONS.iter()) {
        let setup = &lesson.script.setup;
        for (nth, button) in RequestButton::all(setup).iter().enumerate() {
            let mut page = Page::of("lock/redis");
            *page.run_mut() = Run::new(Timeline::new(setup.clone(), Vec::new()));
            let mut presses = 0;
            while button.press(&page.run()).is_ok() && presses < 12 {
                page.play(FreePlayMessage::Request(nth));
                presses += 1;
                assert_eq!(
                    (page.run().position(), &page.0.cx.notice()),
                    (presses, &None),
                    "{}",
                    lesson.id
                );
            }
            assert!(presses > 0, "{}: {button:?}", lesson.id);
        }
    }
}
