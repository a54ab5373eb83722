//! The links and addresses of a comparison, a map and an explanation, which mean nothing without their runs.
//!
//! | link | picture |
//! | --- | --- |
//! | `run-…/weak-spots/FAULT/STEP/LESSON` | a run's map |
//! | `run-…/versus/KIND/run-…` | the second run above the first |
//! | `run-…/why/STEP/LAW` | the answer to Why? at a step |
//! | `run-…/as/MACHINE/STEP` | the run as a machine sees it at a step |
//!
//! A run may have its step and its draft before the picture: see `run_link`.
//!
//! The address bar has `ROUTE/with/LINK`. A browser that has the run, as after a reload or Back, shows the picture over
//! it. Any other opens the link.

use faultline_engine::link::PREFIX;

use super::comparison::{VERSUS, show_comparison};
use super::weak_spots::follow_to_weak_spots;
use super::why::{WHY, follow_to_why};
use crate::base::notice::Notice;
use crate::base::route::WEAK_SPOTS;
use crate::player::Player;
use crate::player::cx::PageCx;
use crate::player::diagram::comparison::RivalKind;
use crate::player::scripts::{self, Linked};
use crate::player::see_as::AS;

pub const WITH: &str = "/with/";

/// Splits a picture's address into its route and its link.
pub fn split_address(fragment: &str) -> Option<(&str, &str)> {
    fragment.split_once(WITH).filter(|(_, link)| link.starts_with(PREFIX))
}

/// Splits a link into its run, and the rest that names a picture.
pub fn split_link(link: &str) -> (&str, &str) {
    let picture = link
        .find(VERSUS)
        .or(link.find(WHY))
        .or(link.find(AS))
        .or(link.find(&format!("/{WEAK_SPOTS}")));
    link.split_at(picture.unwrap_or(link.len()))
}

/// Opens a picture over the shown run. `picture` is the link's suffix, as `split_link` returns it.
pub fn open_picture(player: &mut Player, cx: &mut PageCx, picture: &str) {
    if let Some(address) = picture.strip_prefix(WHY) {
        return follow_to_why(player, cx, address);
    }
    if let Some(address) = picture.strip_prefix(AS) {
        return player.follow_to_see_as(cx, address);
    }
    let Some(rival) = picture.strip_prefix(VERSUS) else {
        return follow_to_weak_spots(
            player,
            cx,
            picture.trim_start_matches('/').trim_start_matches(WEAK_SPOTS),
        );
    };
    let (kind, link) = rival.split_once('/').unwrap_or(("", PREFIX));
    match scripts::open_link(cx.lang(), link) {
        Ok(Linked::Run(rival, trouble)) => {
            show_comparison(player, cx, rival.copy_at_last_step(), RivalKind::from_link(kind));
            cx.set_notice(trouble.map(Notice::Linked).or(cx.notice()));
        }
        Ok(Linked::Text(_, trouble)) | Err(trouble) => cx.notify(Notice::Link(trouble)),
    }
}
