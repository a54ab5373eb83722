//! Example programs: patterns that articles commonly recommend, and their fixes.

use faultline_kernel::text::Text;

pub struct Recipe {
    pub title: Text,
    pub text: &'static str,
}

macro_rules! recipe {
    ($file:literal, $en:literal, $zh:literal) => {
        Recipe {
            title: Text::new($en, $zh),
            text: include_str!(concat!(
                env!("CARGO_MANIFEST_DIR"),
                "/src/program/recipes/",
                $file,
                ".py"
            )),
        }
    };
}
pub(super) use recipe;

pub static ALL: &[Recipe] = &[
    recipe!("compare-and-delete", "SET NX with the owner’s token", "SET NX，锁里写入持有者标识"),
    recipe!("redis-py-lock", "redis-py’s Lock", "redis-py 自带的 Lock"),
    recipe!("retry-over-http", "Retry the bank after a time-out", "银行超时后重试扣款"),
    recipe!("key-per-order", "Cure: one idempotency key per order", "修复：每个订单一个幂等键"),
    recipe!("fencing-token", "Cure: a fencing token", "修复：栅栏令牌"),
];
