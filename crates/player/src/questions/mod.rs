//! The questions about a run: Why?, Weak spots and Compare with…, and the laboratory's sheets. Each answer is a panel of
//! the player.
//!
//! `faultline_lab` computes the longer answers in a web worker.

pub mod comparison;
pub mod explore;
pub mod fixes;
pub mod history;
pub mod picture_link;
pub mod row;
pub mod share;
pub mod sheet;
pub mod weak_spots;
pub mod why;

use crate::base::message::sendable;
use crate::player::Player;
use crate::player::cx::PageCx;
use comparison::CompareMessage;
use fixes::FixesMessage;
use sheet::panel::SheetMessage;
use weak_spots::SpotsMessage;
use why::WhyMessage;

#[derive(Clone, PartialEq)]
pub enum QuestionMessage {
    Why(WhyMessage),
    Fixes(FixesMessage),
    WeakSpots(SpotsMessage),
    Compare(CompareMessage),
    Sheet(SheetMessage),
}

sendable!(QuestionMessage);
sendable!(WhyMessage, in QuestionMessage::Why);
sendable!(FixesMessage, in QuestionMessage::Fixes);
sendable!(SpotsMessage, in QuestionMessage::WeakSpots);
sendable!(CompareMessage, in QuestionMessage::Compare);
sendable!(SheetMessage, in QuestionMessage::Sheet);

pub fn update(player: &mut Player, cx: &mut PageCx, message: QuestionMessage) {
    match message {
        QuestionMessage::Why(message) => why::update_why(player, cx, message),
        QuestionMessage::Fixes(message) => fixes::update_fixes(player, cx, message),
        QuestionMessage::WeakSpots(message) => weak_spots::update_weak_spots(player, cx, message),
        QuestionMessage::Compare(message) => comparison::update_comparison(player, cx, message),
        QuestionMessage::Sheet(message) => sheet::panel::update_sheet(player, cx, message),
    }
}

/// Opens the answers that nobody asks for: a lesson's recap, and the fixes under Why?.
pub fn follow(player: &mut Player, cx: &mut PageCx) {
    why::follow_recap(player, cx);
    fixes::renew_fixes(player, cx);
}
