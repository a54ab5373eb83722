use crate::protocols::Notes;
use crate::protocols::entry::notes;
use crate::text::Text;

pub(super) const WORKER: Text = Text::new(
    "Your own Python: paste the function that pays an order, with the lock around it. Each worker runs it, \
     and talks to a simulated Redis and bank.",
    "你自己的 Python：贴上支付订单的函数，连同外面那层锁。每个 worker 都会运行它，和模拟的 Redis、银行通信。",
);

pub const NOTES: Notes = notes!("lock/python");
