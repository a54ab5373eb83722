//! Random walks through the drafts. Looking changes none, and none becomes a dead end.

use faultline_engine::catalog;
use faultline_engine::explain::weak_spots::{Spot, SpotTarget};
use faultline_kernel::{Rng, Seed, Span};
use faultline_lab::message::Topic;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::route::{find_protocol, protocol_id};
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::questions::comparison::CompareMessage;
use faultline_player::questions::fixes::{FixesMessage, fix_list};
use faultline_player::questions::weak_spots::SpotsMessage;
use faultline_tiers::{by_tier, is_thorough};

use super::progress::MistakeStanding::Found;
use super::story_tests::{WALLET, is_aside};
use super::tests::{answer, open, reloaded, screen, standings};
use super::*;
use crate::page::shell::state::State;
use crate::page::shell::tests::questions::fixes::ListedFacts;

/// A visitor who presses at random.
struct Wanderer {
    page: State,
    draft: Rc<FirstDraft>,
    dice: Rng,
    /// The browser's history.
    addresses: Vec<String>,
    /// Whether the worker is quick enough to be waited for.
    has_worker: bool,
}

impl Wanderer {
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
        fix_list(self.page.player(), &self.page.cx).map_or(0, |list| list.setups().count())
    }

    fn maybe_wait(&mut self) {
        if self.has_worker
            && self.below(3) == 0
            && self.page.cx.jobs.request(Topic::Fixes).is_some()
        {
            answer(&mut self.page, Topic::Fixes);
        }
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
        let spot = Spot::new(1 + any % 8, (any % 3) as u8, SpotTarget::Lane);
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
        for _ in 0..2 * count {
            let Some(nth) = standings(&self.page).iter().position(|it| !it.is_closed()) else {
                break;
            };
            self.send(DraftMessage::Hint(nth));
            self.send(DraftMessage::Expose(nth));
            let (notice, setup) = (&self.page.cx.notice(), &screen(&self.page).standing);
            assert!(matches!(notice, None | Some(Notice::Told(_))), "{notice:?} under {setup:?}");
            assert!(screen(&self.page).diagnosis.is_some() && standings(&self.page)[nth] == Found);
            let fixes = self.ask_why();
            self.maybe_wait();
            let works = (0..fixes).any(|place| {
                self.send(FixesMessage::Apply(place));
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

#[test]
fn from_wherever_a_visitor_stops_the_hints_lead_to_the_end() {
    let is_chosen =
        |entry: &&'static Entry| FirstDraft::of(entry).is_some_and(|draft| !draft.tray.is_empty());
    let mut all = Vec::from_iter(catalog::all().filter(is_chosen).map(protocol_id));
    assert!(all.len() >= 9, "{all:?}");
    all.push(WALLET.into());
    let is_quick = |protocol: &str| ["lock/redis", WALLET].contains(&protocol);
    for protocol in all.iter().filter(|protocol| is_thorough() || is_quick(protocol)) {
        for seed in 0..by_tier(1, 5) {
            println!("{protocol}, seed {seed}");
            let mut visitor = Wanderer {
                page: open(protocol),
                draft: find_protocol(protocol).and_then(FirstDraft::of).unwrap(),
                dice: Seed::Number(seed).rng(protocol.len() as u64),
                addresses: vec![format!("playground/{protocol}/draft")],
                has_worker: is_quick(protocol) && is_thorough(),
            };
            for _ in 0..4 + visitor.below(16) {
                if visitor.below(2) == 0 { visitor.act() } else { visitor.look() }
            }
            visitor.finish();
        }
    }
}
