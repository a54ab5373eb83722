//! Random walks through the drafts. Looking changes none, and none becomes a dead end.

use std::collections::HashMap;

use faultline_engine::catalog;
use faultline_engine::explain::weak_spots::{Spot, SpotTarget};
use faultline_kernel::{Rng, Seed, Span};
use faultline_lab::message::Topic;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::route::{find_protocol, protocol_id};
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::questions::comparison::CompareMessage;
use faultline_player::questions::fixes::{FixesMessage, fix_in_run, fix_list};
use faultline_player::questions::weak_spots::SpotsMessage;
use faultline_player::questions::why::WhyMessage;
use faultline_tiers::{by_tier, is_thorough};
use serde_json::Value;

use super::progress::MistakeStanding::{Found, Judging};
use super::story_tests::{WALLET, is_aside};
use super::tests::{open, reloaded, reports, screen, standings};
use super::*;
use crate::page::shell::state::State;
use crate::page::shell::tests::questions::fixes::ListedFacts;

/// A visitor who presses at random.
struct Wanderer<'a> {
    page: State,
    draft: Rc<FirstDraft>,
    dice: Rng,
    /// The browser's history.
    addresses: Vec<String>,
    /// The worker's reports so far, by their request without its number.
    known: &'a mut HashMap<String, Vec<String>>,
}

impl Wanderer<'_> {
    fn below(&mut self, count: usize) -> usize {
        self.dice.span((Span::ZERO, Span::us(count.max(1) as u64 - 1))).as_us() as usize
    }

    fn send(&mut self, message: impl Into<AnyMessage>) {
        self.page.send(message);
        let address = self.page.picture_address().unwrap_or_else(|| self.page.route().to_string());
        self.addresses.push(address);
        self.addresses.dedup();
    }

    /// Asks Why?, and counts the fixes under it.
    fn ask_why(&mut self) -> usize {
        if asked_why(self.page.player()).is_none() {
            self.send(DraftMessage::SeeWhy);
        }
        // A long run is explained by the worker.
        if let Some(why) = asked_why(self.page.player()).filter(|why| why.is_pending) {
            let explanation = Rc::new(Explanation::of_run(&why.asked.look(), why.law, Lang::En));
            self.send(WhyMessage::Explained { pending: Rc::clone(&why.explanation), explanation });
        }
        fix_list(self.page.player(), &self.page.cx).map_or(0, |list| list.setups().count())
    }

    /// Lets the worker answer. The same search is made only once.
    fn wait_for(&mut self, topic: Topic) {
        let Some(request) = self.page.cx.jobs.request(topic) else { return };
        let with_number = |text: &str, number: Value| {
            let mut json: Value = text.parse().unwrap();
            let old = std::mem::replace(&mut json["number"], number);
            (json.to_string(), old)
        };
        let (key, number) = with_number(&request, 0.into());
        for report in self.known.entry(key).or_insert_with(|| reports(&request)).clone() {
            self.page.send(PageMessage::Worker(Some(with_number(&report, number.clone()).0)));
        }
    }

    fn is_judging(&self) -> bool {
        self.page.playground.open_draft_screen().is_some()
            && standings(&self.page).contains(&Judging)
    }

    /// Lets a verdict come now, or after a reload, or not yet.
    fn maybe_wait(&mut self) {
        match self.below(6) {
            0 if is_thorough() && fix_list(self.page.player(), &self.page.cx).is_some() => {
                self.wait_for(Topic::Fixes)
            }
            1 if self.is_judging() => self.wait_for(Topic::Draft),
            2 if self.is_judging() => {
                self.page = reloaded(&self.page);
                assert!(self.is_judging(), "a reload has judged the fix");
                self.wait_for(Topic::Draft);
            }
            _ => {}
        }
    }

    fn wait_for_all_verdicts(&mut self) {
        for _ in self.draft.clone().mistakes() {
            if self.is_judging() {
                self.wait_for(Topic::Draft);
            }
        }
        assert!(!self.is_judging(), "a fix gets no verdict");
    }

    /// Makes a move that may change the draft.
    fn act(&mut self) {
        let (kind, mistake) = (self.below(6), self.below(self.draft.mistakes().len()));
        println!("act {kind}, mistake {mistake}, at {}", self.page.route());
        if kind < 3 {
            self.send(DraftMessage::Return);
            self.send(DraftMessage::Hint(mistake));
            self.send(DraftMessage::Expose(mistake));
        }
        match kind {
            1..=3 => {
                let fixes = self.ask_why();
                let nth = self.below(fixes);
                self.maybe_wait();
                self.send(FixesMessage::Apply(nth));
                self.maybe_wait();
            }
            4 => self.send(FreePlayMessage::Undo),
            5 if let [.., before, _] = &self.addresses[..] => {
                self.page.send(PageMessage::Follow(before.clone()));
                self.addresses.pop();
            }
            _ => {}
        }
    }

    /// Makes a move that must not change the draft.
    fn look(&mut self) {
        let (kind, nth, any) = (self.below(8), self.below(4), self.below(1_000));
        println!("look {kind}, {nth}, {any}, at {}", self.page.route());
        if kind == 0 && self.ask_why() > 0 {
            self.maybe_wait();
        }
        let before = self.page.cx.progress.drafts.setup(&self.draft);
        let switches = self.page.run().look().setup().entry.knobs.switches;
        // The map offers no spot beyond its run, which may be short.
        let spot = Spot::new(1 + any % 6, (any % 3) as u8, SpotTarget::Lane);
        let messages: Vec<AnyMessage> = match kind {
            0 => vec![FixesMessage::Watch(nth).into()],
            1 => vec![
                SpotsMessage::Open.into(),
                SpotsMessage::Fix(nth).into(),
                SpotsMessage::Close.into(),
            ],
            2 => vec![
                SpotsMessage::Open.into(),
                SpotsMessage::Watch(nth, spot).into(),
                SpotsMessage::Close.into(),
            ],
            3 => [CompareMessage::OpenList, CompareMessage::Choose(any % 8), CompareMessage::Adopt]
                .map(Into::into)
                .into(),
            4 if let Some(switch) = switches.get(any % switches.len().max(1)) => {
                let value = switch.at(&switch.values[nth % switch.values.len()]).value;
                vec![FreePlayMessage::Set(switch.name, value.to_string()).into()]
            }
            5 => vec![DraftMessage::Return.into()],
            6 => vec![FreePlayMessage::NextSeed.into()],
            _ => {
                self.page = reloaded(&self.page);
                Vec::new()
            }
        };
        messages.into_iter().for_each(|message| self.send(message));
        assert_eq!(
            self.page.cx.progress.drafts.setup(&self.draft),
            before,
            "a look has changed the draft"
        );
    }

    /// Presses only what the screen offers, until the draft is finished.
    fn finish(&mut self) {
        let (entry, count) = (self.draft.setup.entry, self.draft.mistakes().len());
        let run = self.page.run();
        if run.draft.clone().or(left_draft(run)).is_none_or(|draft| !draft.is_of(entry)) {
            // Back has led to a protocol's own address, where its card is the way to the draft.
            self.send(PageMessage::Go(Route::Draft(entry)));
        } else if run.draft.is_none() || is_aside(&self.page) {
            self.send(DraftMessage::Return);
        }
        self.wait_for_all_verdicts();
        if is_aside(&self.page) {
            self.send(DraftMessage::Return);
        }
        for _ in 0..2 * count {
            let Some(nth) = standings(&self.page).iter().position(|it| !it.is_closed()) else {
                break;
            };
            self.send(DraftMessage::Hint(nth));
            self.send(DraftMessage::Expose(nth));
            let (notice, setup) = (&self.page.cx.notice(), &screen(&self.page).standing);
            assert!(matches!(notice, None | Some(Notice::Told(_))), "{notice:?} under {setup:?}");
            assert!(screen(&self.page).diagnosis.is_some());
            let fixes = self.ask_why();
            assert_eq!(standings(&self.page)[nth], Found);
            self.maybe_wait();
            let works = (0..fixes).any(|place| {
                println!("fix {place} of {fixes} for mistake {nth}, at {}", self.page.route());
                assert_eq!(self.ask_why(), fixes);
                self.send(FixesMessage::Apply(place));
                assert!(
                    standings(&self.page)[nth] != Found
                        || fix_in_run(self.page.player(), &self.page.cx)
                            .is_none_or(|(_, verdict)| verdict.is_some())
                        || is_aside(&self.page)
                );
                self.wait_for_all_verdicts();
                let works = standings(&self.page)[nth].is_closed();
                if !works {
                    self.send(FreePlayMessage::Undo);
                }
                works
            });
            assert!(works, "mistake {nth} has no fix");
        }
        assert!(self.page.cx.progress.drafts.is_finished(&self.draft) && !is_aside(&self.page));
        assert!(screen(&self.page).ending.search.is_some());
    }
}

fn wander_through(protocol: &str) {
    let mut known = HashMap::new();
    for seed in 0..by_tier(1, 2) {
        println!("{protocol}, seed {seed}");
        let mut visitor = Wanderer {
            page: open(protocol),
            draft: find_protocol(protocol).and_then(FirstDraft::of).unwrap(),
            dice: Seed::Number(seed).rng(protocol.len() as u64),
            addresses: vec![format!("playground/{protocol}/draft")],
            known: &mut known,
        };
        for _ in 0..4 + visitor.below(16) {
            if visitor.below(2) == 0 { visitor.act() } else { visitor.look() }
        }
        visitor.finish();
    }
}

#[test]
fn from_wherever_a_visitor_stops_the_hints_lead_to_the_end() {
    let has_mistakes = |entry: &&'static Entry| {
        FirstDraft::of(entry).is_some_and(|draft| !draft.mistakes().is_empty())
    };
    let all = if is_thorough() {
        catalog::all().filter(has_mistakes).map(protocol_id).collect()
    } else {
        vec![String::from("lock/redis"), WALLET.into()]
    };
    let fails = |protocol: &&String| std::panic::catch_unwind(|| wander_through(protocol)).is_err();
    assert_eq!(Vec::from_iter(all.iter().filter(fails)), Vec::<&String>::new());
}
