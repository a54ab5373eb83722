//! The titles of a transfer's checks, which the page shows before the worker has answered.

use super::Text;

pub const CHECKS: [Text; 4] = [
    Text::new("No faults", "无故障"),
    Text::new("A bank refuses", "银行拒绝"),
    Text::new("One fault", "一次故障"),
    Text::new("Two faults", "两次故障"),
];
