//! The protocols of [the arena Cache](faultline_arenas::cache).

mod aside;
#[cfg(test)]
mod card_tests;
mod lease;
mod nodes;
mod through;
mod waste;

use faultline_arenas::cache::ARENA;

use crate::protocols;

protocols! {
    aside = ("cached-decision", "Deciding on a cached balance", "按缓存余额放行"),
        ("cache-aside", "Cache-aside", "旁路缓存");
    lease = ("leases", "Leases, as at Facebook", "Facebook 式租约"),
        ("stampede", "A hot balance expires", "热点余额过期");
    nodes = ("several-nodes", "Several cache nodes", "多个缓存节点");
    through = ("write-through", "Write-through and write-behind", "直写与延迟回写");
}
