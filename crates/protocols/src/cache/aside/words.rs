use faultline_arenas::cache::words::{DELETE_AGAIN, WORKLOAD};
use faultline_arenas::settings::Quantity;
use faultline_kernel::text::Text;

pub(super) const DECISION: Text = Text::new(
    "An application server reads the balance from the cache, and decides whether a payment is covered. In the meantime \
     another payment may have spent the money.",
    "应用服务器从缓存读取余额，再决定付款是否放行。与此同时，另一笔付款可能已经把钱花掉。",
);

pub(super) const CACHE_ASIDE: Text = Text::new(
    "The application fills the cache when it finds nothing there, and deletes the balance after a payment. A slow reader \
     can put an old balance back.",
    "应用在缓存未命中时填充缓存，付款之后删除缓存的余额。慢的读请求可能把旧余额又写回去。",
);

pub(super) const QUANTITIES: [Quantity; 6] = {
    let [exptime, balance, payments, readers, ask_again] = WORKLOAD;
    [exptime, DELETE_AGAIN, balance, payments, readers, ask_again]
};
