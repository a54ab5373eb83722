//! Delivers the page's requests to its worker, and the answers to the page.

use yew::prelude::*;

use crate::page::base::jobs::Jobs;
use crate::page::base::message::PageMessage;
use crate::page::widgets::context::sender;
use crate::page::widgets::worker::post;

#[hook]
pub(super) fn use_worker(jobs: &Jobs) {
    let (connection, sent) = (use_mut_ref(|| None), use_mut_ref(|| 0));
    let outgoing = Vec::from_iter(jobs.outgoing(*sent.borrow()));
    use_effect_with(jobs.count(), move |count| {
        sent.replace(*count);
        let receiver = sender(PageMessage::Worker);
        for text in outgoing {
            if post(&mut connection.borrow_mut(), &text, &receiver).is_none() {
                receiver.emit(None);
            }
        }
    });
}
