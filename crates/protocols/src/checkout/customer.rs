//! The customer: orders at the shop, pays at the provider, and may come back to the shop.
//!
//! A second click is a second request, with an answer of its own. If that leads to another payment, there are two
//! pages.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine, Slip, Stamp};
use faultline_arenas::checkout::order::TradeNo;
use faultline_arenas::checkout::wire::Http;
use faultline_arenas::checkout::{ORDER, PRICE, PROVIDER, SHOPS, event};
use faultline_arenas::gateway::Submit;
use faultline_arenas::ledger::{Score, Settlement};
use faultline_arenas::wording::{Timed, TimerWords, ask_again};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rare, Rule, Span, phrase, rule};

use super::database::ORDER_42;

const PATIENCE: Span = Span::s(10);
/// The limit on attempts to order, and separately on attempts to pay.
const MOST_TRIES: u8 = 4;

pub(super) struct Customer {
    /// The time between getting the provider's link and paying.
    pub(super) pays_after: Span,
    pub(super) returns: bool,
    /// Whether a customer with two payment pages pays only the later one.
    pub(super) abandons: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Browser {
    has_link: bool,
    tries: u8,
    pages: Rare<Pages>,
}

/// The provider's pages that are open.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Pages {
    /// The payment that is being paid, if the browser has a link.
    shown: TradeNo,
    /// Whether a second click has had no answer yet.
    awaits_link: bool,
    /// The payment on the other open page, which is paid next.
    behind: Option<TradeNo>,
    has_paid: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Timer {
    Pay,
    AskAgain,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Pay => TimerWords::new(
                "pay",
                Text::new("confirms the payment", "确认支付"),
                Text::new("Alice presses “Pay” on {it}", "Alice 在 {it}上点了“支付”"),
            ),
            Timer::AskAgain => ask_again(ORDER),
        }
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Customer>;

impl Actor for Customer {
    type Memory = Browser;
    type Disk = Settlement;
    type Timer = Timer;

    fn new_disk(&self) -> Settlement {
        Settlement::NotSubmitted
    }

    /// Schedules a new request to the shop if the order is still open.
    fn boot(&self, cx: &mut Context) -> Browser {
        if *cx.disk() == Settlement::Open {
            cx.set_timer(Timer::AskAgain, PATIENCE);
        }
        Browser::default()
    }

    fn on_message(
        &self,
        browser: &mut Browser,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            None if message.get::<Submit>().is_some() => match cx.disk() {
                Settlement::NotSubmitted => rule!(on_submit(browser, cx)),
                _ => rule!(on_second_click(browser, cx)),
            },
            _ if *cx.disk() != Settlement::Open => Rule("ignore"),
            Some(Http::Link(no)) if !browser.has_link => rule!(self.on_link(browser, *no, cx)),
            Some(Http::Link(no)) if browser.pages.0.awaits_link => {
                rule!(self.on_second_link(browser, *no, cx))
            }
            Some(Http::Receipt(is_paid, no)) if *no == browser.pages.0.shown => {
                rule!(self.on_receipt(browser, *is_paid, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, browser: &mut Browser, _: Timer, cx: &mut Context) -> Rule {
        rule!(try_next(browser, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        Glance::of([], slip(node).map(|it| Row::new(it.label, it.value)))
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let page = |no: TradeNo, stamp| {
            let title = if no == TradeNo::First {
                ORDER_42
            } else {
                Text::new("order 42-2", "订单 42-2")
            };
            let button = if stamp == Stamp::Done {
                phrase!("paid", "已支付")
            } else {
                phrase!("Pay {}", "支付 {}", PRICE)
            };
            Item::Page(Slip::new(title, button, stamp))
        };
        let Some(Browser { has_link: true, pages: Rare(pages), .. }) = node.memory else {
            return Card::of([], slip(node).map(Into::into));
        };
        let paid = (pages.has_paid && pages.shown == TradeNo::Second)
            .then(|| page(TradeNo::First, Stamp::Done));
        let open = [
            Some(page(pages.shown, Stamp::Open)),
            pages.behind.map(|no| page(no, Stamp::Tentative)),
        ];
        Card::of([], paid.into_iter().chain(open.into_iter().flatten()))
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Phone)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.books.payment(ORDER, PRICE).settlement = *node.disk;
        score.under_way |= matches!(node.disk, Settlement::NotSubmitted | Settlement::Open);
    }
}

fn slip(node: &Seen<'_, Customer>) -> Option<Slip> {
    let has_link = node.memory.is_some_and(|it| it.has_link);
    let (word, stamp) = match node.disk {
        Settlement::NotSubmitted => return None,
        Settlement::Open if has_link => (Text::new("paying", "正在支付"), Stamp::Open),
        Settlement::Open => (Text::new("ordering", "正在下单"), Stamp::Open),
        Settlement::Acknowledged => (Text::new("has paid", "已付款"), Stamp::Done),
        Settlement::Declined => (Text::new("too late", "已超时"), Stamp::Refused),
        Settlement::GivenUp | Settlement::Failed => {
            (Text::new("given up", "已放弃"), Stamp::Refused)
        }
    };
    Some(Slip::new(ORDER_42, word, stamp))
}

fn on_submit(browser: &mut Browser, cx: &mut Context) {
    cx.save(Settlement::Open);
    cx.happens(event::SUBMITS.of([]));
    try_next(browser, cx);
}

/// Sends the order again, to the other server.
fn on_second_click(browser: &mut Browser, cx: &mut Context) {
    cx.happens(event::CLICKS.of([]));
    if *cx.disk() == Settlement::Open {
        browser.pages.0.awaits_link = true;
        return cx.send(SHOPS[1], Http::Order);
    }
    (browser.pages.0.has_paid, browser.tries) = (*cx.disk() == Settlement::Acknowledged, 1);
    cx.save(Settlement::Open);
    try_next(browser, cx);
}

/// Tries to order or to pay, or gives up.
fn try_next(browser: &mut Browser, cx: &mut Context) {
    if browser.tries == MOST_TRIES {
        cx.happens(event::LEAVES.of([]));
        return end(browser, Settlement::GivenUp, cx);
    }
    if browser.has_link {
        cx.happens(event::PAYS.of([]));
        cx.send(PROVIDER, Http::Pay(browser.pages.0.shown));
    } else {
        cx.send(SHOPS[usize::from(browser.tries) % SHOPS.len()], Http::Order);
    }
    browser.tries += 1;
    cx.set_timer(Timer::AskAgain, PATIENCE);
}

fn end(browser: &mut Browser, settlement: Settlement, cx: &mut Context) {
    let has_paid = std::mem::take(browser).pages.0.has_paid;
    cx.cancel_timer(Timer::Pay);
    cx.cancel_timer(Timer::AskAgain);
    cx.save(if has_paid { Settlement::Acknowledged } else { settlement });
}

impl Customer {
    /// Opens the provider's page.
    fn on_link(&self, browser: &mut Browser, shown: TradeNo, cx: &mut Context) {
        let pages = Rare(Pages { shown, ..browser.pages.0 });
        *browser = Browser { has_link: true, tries: 0, pages };
        cx.cancel_timer(Timer::AskAgain);
        cx.set_timer(Timer::Pay, self.pays_after);
    }

    /// Opens the page from a second click, unless it is for the same payment.
    fn on_second_link(&self, browser: &mut Browser, no: TradeNo, cx: &mut Context) {
        let pages = &mut browser.pages.0;
        pages.awaits_link = false;
        if no != pages.shown && self.abandons {
            self.on_link(browser, no, cx);
        } else if no != pages.shown {
            pages.behind = Some(no);
        }
    }

    /// Handles a payment's result. After paying, a customer who keeps the tab open follows the redirect to the shop.
    fn on_receipt(&self, browser: &mut Browser, is_paid: bool, cx: &mut Context) {
        let Pages { awaits_link, behind, has_paid, .. } = browser.pages.0;
        if awaits_link || behind.is_some() {
            let pages = Pages { has_paid: has_paid || is_paid, ..Pages::default() };
            *browser = Browser { pages: Rare(pages), ..Browser::default() };
            cx.cancel_timer(Timer::Pay);
            cx.set_timer(Timer::AskAgain, PATIENCE);
            behind.into_iter().for_each(|no| self.on_link(browser, no, cx));
        } else {
            end(browser, if is_paid { Settlement::Acknowledged } else { Settlement::Declined }, cx);
        }
        if is_paid && self.returns {
            cx.happens(event::RETURNS.of([]));
            cx.send(SHOPS[0], Http::Return);
        }
    }
}
