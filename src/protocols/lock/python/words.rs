use crate::protocols::Notes;
use crate::text::Text;

pub(super) const WORKER: Text = Text::new(
    "Your own Python: paste the function that pays an order, with the lock around it. Each worker runs it, \
     and talks to a simulated Redis and bank.",
    "你自己的 Python：贴上支付订单的函数，连同外面那层锁。每个 worker 都会运行它，和模拟的 Redis、银行通信。",
);

pub const NOTES: Notes = Notes {
    limits: &[
        Text::new(
            "On the page, a program in Python runs in one thread, with the modules that the editor lists. Anything \
             else ends the run with “cannot tell”. On the command line, --python runs real Python.",
            "在页面上，Python 程序只有一个线程，只能使用编辑器里列出的模块；用到别的，运行就以“无法判断”结束。命令行加上 --python \
             可以用真正的 Python 运行。",
        ),
        Text::new(
            "In such a program, time.sleep() lasts at least a second, unless you set it otherwise. There is one Redis \
             and one bank.",
            "这样的程序里，time.sleep() 默认至少持续一秒，可在设置中修改。只有一个 Redis 和一家银行。",
        ),
    ],
    glossary: &[],
};
