use faultline_kernel::text::Text;

pub(super) const GLOSS: Text = Text::new(
    "Before anybody commits, every bank learns that all have promised. So the banks can finish without the \
     coordinator, but not if the network splits them.",
    "提交之前，先让每家银行都知道大家已经承诺。这样即使协调者崩溃，银行也能自行完成；但网络分区时会出错。",
);
