run lock/scheduled
at 0s submit order 42

task Unlock at once, while one clock is 5 s behind: the job runs twice.
zh 任务一完成就解锁，而另一台的时钟慢 5 秒：任务执行了两次。
run lock/scheduled
set hold until-done
set behind 5s
at 0s submit order 42
expect an_order_is_charged_once broken

task Take the lock away: both servers run the job.
zh 完全不加锁：两台服务器都会执行任务。
run lock/scheduled
set guard none
at 0s submit order 42
expect an_order_is_charged_once broken
