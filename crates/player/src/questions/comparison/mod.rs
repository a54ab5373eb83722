//! Compare with…: another run above the one that is shown, on one timeline.
//!
//! `list` offers the runs to compare with. A comparison is not stored: its address carries both runs.

pub mod list;
pub mod list_view;
pub mod view;

use std::rc::Rc;

use faultline_engine::explain::weak_spots::MOST_PLAYED;
use faultline_engine::words::Text;
use faultline_engine::{BranchId, Timeline};
use faultline_lab::rivals::RivalScript;

use crate::base::route::Route;
use crate::player::cx::PageCx;
use crate::player::diagram::comparison::{RivalKind, RunComparison};
use crate::player::free_play::moves::seek_result;
use crate::player::panel::{Coverage, Escaped, Panel};
use crate::player::run::Run;
use crate::player::runs::RunId;
use crate::player::scripts::played_link;
use crate::player::{Player, PlayerMessage};
use list::{RivalList, open_rival_list, run_before};

pub const COMPARE_ALL: Text = Text::new("Compare all protocols", "比较所有协议");

/// The word in a link between the lower run and the upper one.
pub(crate) const VERSUS: &str = "/versus/";

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum CompareMessage {
    OpenList,
    CloseList,
    /// Compare with a row of the list.
    Choose(usize),
    /// Compare with the run before the last change, or with a lesson's run without the fix.
    WithRunBefore,
    /// Leave the list for a branch of an open run.
    Show(RunId, BranchId),
    /// Go on with the upper run.
    Adopt,
    Close,
}

/// Joins the link of the lower run and that of the upper one.
fn joined_link(mine: &str, kind: RivalKind, rival: &str) -> String {
    format!("{mine}{VERSUS}{}/{rival}", kind.name_in_link())
}

#[inline(never)]
pub(crate) fn update_comparison(player: &mut Player, cx: &mut PageCx, message: CompareMessage) {
    let list = player.close_panel::<RivalList>(cx);
    match message {
        CompareMessage::OpenList => open_rival_list(player, cx),
        CompareMessage::CloseList => {}
        CompareMessage::Choose(nth) => {
            if let Some(row) = list.as_ref().and_then(|list| list.rows.get(nth)) {
                compare_with(player, cx, &row.script, row.group.kind());
            }
        }
        CompareMessage::WithRunBefore => {
            if let Some((_, script)) = run_before(player, cx) {
                compare_with(player, cx, &script, RivalKind::Before);
            }
        }
        CompareMessage::Show(at, branch) => {
            close_comparison(player, cx);
            player.show_run(cx, at);
            if cx.runs[at].look().current() != branch {
                cx.queue(PlayerMessage::Branch(branch));
            }
        }
        CompareMessage::Adopt => adopt_rival(player, cx),
        CompareMessage::Close => close_comparison(player, cx),
    }
}

fn compare_with(player: &mut Player, cx: &mut PageCx, script: &RivalScript, kind: RivalKind) {
    let mine = finished_copy(player, cx);
    let Some(rival) = script.play(&mine) else { return };
    if player.run(cx).follows_lesson() {
        player.return_to_beat(cx);
    } else {
        player.change(cx, |run| *run = mine);
    }
    let kind = if rival.lacks_a_fault { RivalKind::PartialVariant } else { kind };
    show_comparison(player, cx, Run::new(rival.run), kind);
}

/// Copies the shown run and plays the copy to its end. A lesson's run ends where the lesson does.
fn finished_copy(player: &Player, cx: &PageCx) -> Timeline {
    let mut copy = match player.run(cx).lesson_state() {
        Some(lesson_state) if lesson_state.is_on_its_way() => lesson_state.scripted_run().clone(),
        _ => player.run(cx).look().clone(),
    };
    copy.seek(copy.len());
    // An endless run would otherwise grow with each new comparison.
    if !player.run(cx).follows_lesson() && compared(player).is_none() {
        copy.play_out_within(MOST_PLAYED);
    }
    copy
}

/// Moves the shown run to its last step, and displays `rival` above it.
pub(crate) fn show_comparison(player: &mut Player, cx: &mut PageCx, rival: Run, kind: RivalKind) {
    player.make_way(cx);

    player.change(cx, |run| run.seek(run.len()));
    player.stop();
    player.close_menu();
    player.show_whole_run(true);
    let shown = player.run(cx).clone();
    let links = played_link(&shown).zip(played_link(&rival));
    let comparison = OpenComparison {
        link: links.map(|(mine, rival)| joined_link(&mine, kind, &rival)),
        runs: Rc::new(RunComparison { rival, kind, result: shown.copy_at_last_step() }),
        home: (shown.route(), shown.tryout_number()),
        shown,
    };
    player.open_panel(cx, Rc::new(comparison));
}

/// Returns the runs that are being compared.
pub fn compared(player: &Player) -> Option<Rc<RunComparison>> {
    Some(Rc::clone(&player.panel::<OpenComparison>()?.runs))
}

/// Closes the comparison. A lesson returns to the step of its current part.
pub fn close_comparison(player: &mut Player, cx: &mut PageCx) {
    if player.close_panel::<OpenComparison>(cx).is_some() && player.run(cx).follows_lesson() {
        player.return_to_beat(cx);
    }
}

fn adopt_rival(player: &mut Player, cx: &mut PageCx) {
    let Some(comparison) = compared(player) else { return };
    close_comparison(player, cx);
    let mut run = comparison.rival.copy_at_last_step();
    run.change(seek_result);
    run.lacks_a_fault = comparison.kind == RivalKind::PartialVariant;
    if run.look().setup().entry.id == player.run(cx).look().setup().entry.id {
        run.guide.lesson = player.run(cx).inherited_guide().lesson;
    }
    run.draft.clone_from(&player.run(cx).draft);
    run.return_to_on_undo(player.run(cx));
    player.open(cx, run);
}

pub struct OpenComparison {
    runs: Rc<RunComparison>,
    shown: Run,
    /// The route and the `tryout_number` at which the comparison was opened.
    home: (Route, Option<usize>),
    /// The link to both runs, or `None` if they are too large for a link.
    link: Option<String>,
}

impl Panel for OpenComparison {
    fn cover(&self) -> Coverage {
        Coverage::Picture
    }

    /// A comparison ends when its screen or its branch is left.
    fn follow(&self, player: &mut Player, cx: &mut PageCx) -> bool {
        let run = player.run(cx);
        self.shown.is(run)
            && self.home == (run.route(), run.tryout_number())
            && self.runs.result.look().current() == run.look().current()
    }

    fn escape(&self, player: &mut Player, cx: &mut PageCx) -> Escaped {
        close_comparison(player, cx);
        Escaped::Handled
    }

    fn intercept(&self, player: &mut Player, cx: &mut PageCx, message: &PlayerMessage) -> bool {
        if let PlayerMessage::View(_) = message {
            close_comparison(player, cx);
        }
        false
    }

    fn link(&self) -> Option<&str> {
        self.link.as_deref()
    }
}
