//! Displays a worker's request and its vote, as items on its card and as rows of text.

use faultline_arenas::Row;
use faultline_arenas::card::Item;
use faultline_arenas::lock::cards;
use faultline_kernel::phrase;
use faultline_kernel::text::Text;

use super::super::{letters, listed, own_request, row, tally};
use super::{Client, quorum};

pub(super) fn items(client: &Client, workers: u8) -> Vec<Item> {
    let request = if client.has_lock() { None } else { client.request };
    let votes =
        request.and_then(|own| tally(&quorum(own.node, workers), &client.awaited, &client.refused));
    let waiting = client.waiting.iter().map(|it| it.node).collect();
    let vote =
        cards::named_lock(phrase!("the vote", "选票"), client.locked.map(|it| it.node), waiting);
    [Some(vote), votes, own_request(request)].into_iter().flatten().collect()
}

pub(super) fn rows(client: &Client) -> Vec<Row> {
    [
        row(Text::new("logical clock", "逻辑时钟"), client.clock.to_string()),
        row(Text::new("its own request", "自己的请求"), listed(client.request)),
        row(Text::new("waits for members", "还在等这些成员响应"), letters(&client.awaited)),
        row(Text::new("members that refused", "拒绝了它的成员"), letters(&client.refused)),
        row(Text::new("is locked for", "已锁定给"), listed(client.locked)),
        row(Text::new("waiting requests", "等它的请求"), listed(&client.waiting)),
    ]
    .into_iter()
    .flatten()
    .collect()
}
