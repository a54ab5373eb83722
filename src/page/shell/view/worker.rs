//! Delivers the page's requests to its worker, and the answers to the page.

use faultline_player::base::jobs::Jobs;
use faultline_player::base::message::PageMessage;
use faultline_player::widgets::context::sender;
use faultline_player::widgets::worker::post;
use yew::prelude::*;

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
