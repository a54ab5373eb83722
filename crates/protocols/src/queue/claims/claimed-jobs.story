run queue/claimed-jobs
at 0s submit top-ups

task If a job ends unchecked, pause its worker beyond the claim: it is credited twice.
zh 结束任务时不检查认领，让 worker 暂停到认领过期：入账两次。
run queue/claimed-jobs
set end unconditional
at 0s submit top-ups
when worker-a takes pause worker-a 60s
expect a_top_up_is_credited_once broken
