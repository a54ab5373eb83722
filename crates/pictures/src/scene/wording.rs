//! Labels that several parts of the diagram share.

use faultline_engine::words::Text;

pub const PAUSED: Text = Text::new("paused", "已暂停");
pub const ARRIVES_IN: Text = Text::new("arrives in {}", "还需 {} 送达");
/// Placeholders: sender, receiver, text.
pub const MESSAGE: Text = Text::new("Message {} → {}: {}", "消息 {} → {}：{}");
pub const STEP_AT: Text = Text::new("Step {}, at {}", "第 {} 步，时刻 {}");
/// Placeholders: step, breach.
pub(super) const LAW_BROKEN: Text =
    Text::new("Law broken at step {}: {}.", "第 {} 步违反不变量：{}。");
