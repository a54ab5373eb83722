//! Listings in cases that their models leave out, and that a copy of them meets. `story.py` executes them as they are shown.

use std::time::Duration;

use super::{SCHEMA, code_of, python};
use crate::sql::real_postgres::RealPostgres;

const SHOP: &str = "run checkout/webhooks\nset paid-order left-alone\n";

/// Runs lines of Python after some code, and returns what they print.
fn told(code: &str, story: &str) -> Vec<String> {
    let server = RealPostgres::start(Duration::from_secs(1));
    server.connect().query(SCHEMA);
    let story: Vec<&str> = story.lines().map(str::trim).collect();
    python(include_str!("story.py"), &[&server.port.to_string(), code, &story.join("\n")])
}

pub(crate) fn an_event_that_always_fails_is_set_aside_and_stops_no_other() {
    let story = "roll_back_and_refund = refuse
        for order in range(1, 7): insert('orders', order, 'open' if order > 1 else 'cancelled')
        for order in range(1, 7): webhook(event(f'{order}-1'))
        work(); print(parcels(), alarms)
        for _ in range(8): let_pass(60); work()
        print(alarms)
        for _ in range(60): let_pass(60); work()
        print(parcels(), alarms, db.all('inbox'))";
    let shop = code_of("shop-a", &format!("{SHOP}set answer inbox"));
    assert_eq!(told(&shop, story), ["5 []", "[]", "5 ['1-1'] []"]);
}

pub(crate) fn a_busy_shop_spends_one_try_on_a_short_outage() {
    let story = "working, refund = refund, refuse
        for order in range(1, 13): new_order(order)
        webhook(event('1-99')); read_by_other_workers = db.due('inbox') * 10
        for trade in created: webhook(event(trade)); work()
        for stale in read_by_other_workers: postpone(stale)
        print(parcels(), alarms, one('SELECT tries FROM inbox'))
        refund = working; let_pass(1); work()
        print(refunds, db.all('inbox'))";
    let shop = code_of("shop-a", &format!("{SHOP}set answer inbox"));
    assert_eq!(told(&shop, story), ["12 [] 1", "['refund-1-99'] []"]);
}

pub(crate) fn a_second_payment_is_not_taken_for_a_repeated_event() {
    let story = "new_order(42)
        for trade in ['42-1', '42-2'] * 2: webhook(event(trade), 42)
        print(parcels(), refunds)";
    for key in ["unique-id", "object-and-type"] {
        let shop = code_of("shop-a", &format!("{SHOP}set duplicates {key}"));
        assert_eq!(told(&shop, story), ["1 ['refund-42-2']"], "{key}");
    }
}

pub(crate) fn only_the_expiry_of_the_current_payment_cancels_an_order() {
    let story = "for order in (42, 42, 43): new_order(order)
        webhook(event('42-1', 'expired'), 42); webhook(event('42-2'), 42)
        print(db.status_of(42), parcels(), refunds)
        webhook(event('43-1', 'expired'), 43); webhook(event('43-1'), 43)
        print(db.status_of(43), parcels(), refunds)";
    let shop = code_of("shop-a", &format!("{SHOP}set attempts close-old"));
    assert_eq!(told(&shop, story), ["paid 1 []", "cancelled 1 ['refund-43-1']"]);
}

pub(crate) fn an_order_keeps_its_one_payment_and_a_second_is_refunded() {
    let story = "new_order(42); new_order(42); webhook(event('42-1'), 42); new_order(42)
        webhook(event('42-2'), 42)
        print(created, parcels(), refunds)";
    assert_eq!(told(&code_of("shop-a", SHOP), story), ["['42-1'] 1 ['refund-42-2']"]);
}

pub(crate) fn reconciliation_reports_what_it_cannot_match() {
    let story = "new_order(42); new_order(43)
        lines = [('42-1', 100), ('42-7', 100), ('43-2', 5), ('900-1', 100)]
        paid = [SimpleNamespace(trade=trade, amount=amount) for trade, amount in lines]
        days_not_reconciled = lambda: ['yesterday']
        provider.statement = lambda days: SimpleNamespace(paid=paid)
        reconcile(); print(parcels(), refunds, alarms)";
    let code = ["shop-a", "job"].map(|machine| code_of(machine, "run checkout/ask-and-reconcile"));
    assert_eq!(told(&code.concat(), story), ["1 [] ['42-7', '43-2', '900-1']"]);
}

pub(crate) fn a_late_copy_of_a_refused_step_books_nothing() {
    let story = "alice, bob, result, log = 0, 1, True, SimpleNamespace(write=lambda *_, **__: None)
        step = SimpleNamespace(key='7.1', commit=lambda key: on_step(key, -100), undo=lambda key: on_compensation(key, -100))
        debit, credit, before = lambda _: step, lambda _: None, lambda _: []
        insert('accounts', 1, 'alice', 50); db.commit()
        print(transfer(SimpleNamespace(owed=[])))
        book('top-up', 100); step.commit(step.key)
        print(one('SELECT balance FROM accounts'))";
    let setup = "run commit/saga\nset deadline 1s\nset barrier on";
    let code = ["transfers", "bank-north"].map(|machine| code_of(machine, setup));
    assert_eq!(told(&code.concat(), story), ["declined", "150"]);
}
