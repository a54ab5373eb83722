use faultline_kernel::text::Text;

pub(super) const ROW: Text = Text::new(
    "Whoever inserts a row with the lock’s name holds the lock; the primary key allows only one. A \
     row does not know whether its owner is still alive.",
    "谁插入了以锁命名的行，谁就持有锁；主键保证只有一行。行并不知道持有者是否还活着。",
);

pub(super) const PESSIMISTIC: Text = Text::new(
    "A transaction locks rows with SELECT … FOR UPDATE and stays open while the worker works. The \
     lock ends with the transaction, and the transaction with its connection.",
    "事务用 SELECT … FOR UPDATE 锁住行，在 worker 处理期间一直不提交。事务结束，锁就释放；连接断开，\
     事务就结束。",
);

pub(super) const OPTIMISTIC: Text = Text::new(
    "Nobody has to wait. A write succeeds only if the version is still the one that was read, so \
     the second writer finds out.",
    "谁也不用等锁。只有版本号仍是读到的那个，写入才成功，所以后写的一方会发现冲突。",
);
