//! The faults that every shop is tested with.

use faultline_kernel::text::Text;

use super::LAWS;
use crate::trial::{Trial, Trials};

pub(super) static TRIALS: Trials = Trials {
    title: Text::new("Every shop, the same faults", "每一种商户实现，同样的故障"),
    gloss: Text::new(
        "What becomes of an order. Each cell is a run: select it to see what happened. Each shop comes with all its cures \
         first, then with each mistake.",
        "表中是订单的结果。每一格都是一次运行，点开就能看到经过。每种实现先列全部修复后的设置，再列各种错误。",
    ),
    script: "at 0s submit order 42\n",
    laws: &LAWS,
    hides: None,
    all: &[
        Trial {
            name: "undisturbed",
            title: Text::new("nothing goes wrong", "一切正常"),
            rules: "",
        },
        Trial {
            name: "answer-lost",
            title: Text::new("the shop’s 200 lost", "商户的 200 丢失"),
            rules: "when shop-b answers #2 drop shop-b -> provider",
        },
        Trial {
            name: "older-lost",
            title: Text::new("“processing” lost", "“支付中”回调丢失"),
            rules: "when provider notifies drop provider -> shop-b",
        },
        Trial {
            name: "shop-crashes",
            title: Text::new("crashes after its 200", "应答 200 后崩溃"),
            rules: "when shop-b answers #2 crash shop-b 1s",
        },
        Trial {
            name: "first-server-crashes",
            title: Text::new("the order’s server crashes", "处理下单的服务器崩溃"),
            rules: "when phone pays crash shop-a 1s",
        },
        Trial {
            name: "pays-late",
            title: Text::new("customer pays too late", "用户超时后才付款"),
            rules: "at 2s pause phone 30m",
        },
        Trial {
            name: "second-click",
            title: Text::new("customer clicks twice", "用户点了两次"),
            rules: "at 200ms submit order 42",
        },
        Trial {
            name: "unreachable",
            title: Text::new("no notification arrives", "回调全部送不到"),
            rules: "at 2s cut provider -> shop-a\nat 2s cut provider -> shop-b",
        },
    ],
    costs: None,
};
