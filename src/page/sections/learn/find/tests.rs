use faultline_tiers::sweep;

use super::*;

/// Returns the first protocol found: the closest to a known product, or else a match by name.
fn protocol(words: &str) -> Option<String> {
    let found = find(words, Lang::En);
    let known = found.nearest.first().map(|(nearest, _)| nearest.protocol.to_owned());
    let named =
        found.protocols.first().map(|(entry, _)| format!("{}/{}", entry.arena.id, entry.id));
    known.or(named)
}

#[test]
fn protocols_are_found_by_the_names_that_people_bring() {
    let names = [
        ("2PC", "commit/two-phase"),
        ("xa", "commit/xa"),
        ("Redisson", "lock/redisson"),
        ("RLock", "lock/redisson"),
        ("shedlock", "lock/scheduled"),
        ("Quartz", "lock/scheduled"),
        ("Curator", "lock/zookeeper-sequential"),
        ("Seata", "commit/tcc"),
        ("temporal", "commit/saga"),
        ("Kafka", "queue/kafka"),
        ("SQS", "queue/celery"),
        ("Sidekiq", "queue/redis-list"),
        ("redlock", "lock/redlock"),
        ("skip locked", "queue/jobs-table"),
        ("两阶段", "commit/two-phase"),
        ("微信支付", "checkout/webhooks"),
        ("Alipay", "checkout/webhooks"),
        ("红锁", "lock/redlock"),
        ("文件锁", "lock/file"),
    ];
    for (name, nearest) in names {
        assert_eq!(protocol(name).as_deref(), Some(nearest), "{name}");
    }
}

#[test]
fn lessons_and_terms_are_found_too() {
    let found = find("stampede", Lang::En);
    assert_eq!(found.lessons[0].lesson.id, "the-stampede");
    assert_eq!(find("invariant", Lang::En).terms[0].0, "law");
    assert!(!find("lease", Lang::En).terms.is_empty() && !find("租约", Lang::Zh).terms.is_empty());
}

#[test]
fn lessons_are_found_by_the_names_of_the_field_and_by_their_texts() {
    for (words, first) in [
        ("double spend", "double-spend"),
        ("Double-Spend", "double-spend"),
        ("overdraft", "double-spend"),
        ("@Transactional", "the-lock-that-was-released-before-the-commit"),
        ("双花", "double-spend"),
        ("webhook", "shipped-twice"),
        ("callback", "shipped-twice"),
        ("Stripe", "shipped-twice"),
        ("Alipay", "shipped-twice"),
        ("WeChat Pay", "shipped-twice"),
        ("回调", "shipped-twice"),
        ("掉单", "found-the-next-morning"),
        ("对账", "found-the-next-morning"),
        ("lock expiry", "the-lock-that-expired"),
        ("分布式锁", "how-a-redis-lock-works"),
        ("Redis分布式锁", "how-a-redis-lock-works"),
        ("分布式事务", "how-two-phase-commit-works"),
        ("２ＰＣ", "how-two-phase-commit-works"),
        ("2PC", "how-two-phase-commit-works"),
        ("TCC", "how-sagas-and-tcc-work"),
        ("ZK", "how-a-zookeeper-lock-works"),
        ("一致性算法", "how-raft-works"),
        ("一致性协议", "how-raft-works"),
        ("容错", "how-raft-works"),
        ("split vote", "how-raft-works"),
        ("日志复制", "how-raft-replicates"),
        ("Raft log replication", "how-raft-replicates"),
        ("Raft 网络分区", "how-raft-heals"),
        ("pre-vote", "how-raft-heals"),
        ("CAP", "answer-or-be-right"),
        ("CAP 定理", "answer-or-be-right"),
        ("two-phase locking", "atomic-is-not-isolated"),
        ("2PL", "atomic-is-not-isolated"),
        ("两阶段锁", "atomic-is-not-isolated"),
        ("缓存和数据库一致性", "the-balance-that-came-back"),
        ("分布式任务", "the-job-that-ran-twice"),
        ("write skew", "two-accounts-one-limit"),
        ("写偏斜", "two-accounts-one-limit"),
        ("double charge", "did-the-charge-go-through"),
        ("timeout", "did-the-charge-go-through"),
        ("two generals", "what-a-time-out-cannot-tell-you"),
        ("两将军问题", "what-a-time-out-cannot-tell-you"),
        ("lock timeout", "the-lock-that-expired"),
        ("乐观锁", "how-transactions-work"),
        ("悲观锁", "how-transactions-work"),
        ("lost update", "how-transactions-work"),
        ("how does Paxos work", "how-paxos-works"),
        ("figure 7", "figure-7"),
        ("图 7", "figure-7"),
        ("Raft 论文图7", "figure-7"),
        ("Figure 8", "figure-8"),
        ("fig. 8", "figure-8"),
        ("raft figure8", "figure-8"),
        ("How does Raft work?", "how-raft-works"),
        ("how does 2PC work", "how-two-phase-commit-works"),
        ("哨兵", "the-replica-did-not-know"),
        ("最终一致性", "how-sagas-and-tcc-work"),
        ("空回滚", "the-cancel-that-made-money"),
        ("悬挂", "the-try-that-came-late"),
        ("idempotency", "did-the-charge-go-through"),
        ("pg_snapshot_xmin", "the-event-that-came-late"),
    ] {
        assert_eq!(lessons(words).first(), Some(&first), "{words}");
    }
}

fn lessons(words: &str) -> Vec<&'static str> {
    find(words, Lang::En).lessons.iter().map(|found| found.lesson.id).collect()
}

/// Asserts that each query has its lesson among the first three, and that the finder does not call them unfit.
fn assert_all_lead_to(cases: &[(&str, &str)]) {
    let is_missed = |(words, id): &&(&str, &str)| {
        find(words, Lang::En).is_weak || !lessons(words).iter().take(3).any(|found| found == id)
    };
    let missed = Vec::from_iter(cases.iter().filter(is_missed).map(|it| (it, lessons(it.0))));
    assert!(missed.is_empty(), "{missed:?}");
}

#[test]
fn a_symptom_leads_to_its_lesson_also_within_a_sentence() {
    for (first, symptoms) in [
        (
            "did-the-charge-go-through",
            "charged twice|We double-charged a customer!|用户被重复扣款了",
        ),
        ("double-spend", "balance below zero|the balance went negative|超卖|余额变成负数"),
        ("found-the-next-morning", "the webhook never arrived|支付掉单怎么办|没收到回调"),
        ("in-doubt-for-ever", "payment stuck|支付卡住"),
        ("setnx-then-the-lights-went-out", "my lock is stuck|锁没释放"),
        ("slow-is-not-dead", "job ran twice|jobs run twice|消息重复消费"),
        ("the-task-that-died-with-its-worker", "jobs get lost|任务丢了"),
        ("two-leaders-in-one-term", "two leaders|出现两个Leader"),
    ] {
        assert_all_lead_to(&Vec::from_iter(symptoms.split('|').map(|symptom| (symptom, first))));
    }
    for symptom in SYMPTOMS.iter().flat_map(|symptom| [symptom.en, symptom.zh]) {
        assert!(lessons(symptom).len() > 1, "{symptom}");
    }
}

#[test]
fn a_sentence_finds_its_lesson_in_other_words() {
    let sentences = [
        ("kafka consumer processed the same message again", "the-batch-that-took-too-long"),
        ("max.poll.interval.ms", "the-batch-that-took-too-long"),
        ("再均衡", "the-batch-that-took-too-long"),
        ("pg_prepared_xacts", "the-transaction-nobody-ended"),
        ("XA RECOVER", "the-transaction-nobody-ended"),
        ("同一条消息又被处理了一遍", "slow-is-not-dead"),
        ("user sees old data after saving", "the-balance-that-came-back"),
        ("保存之后页面上还是旧的", "the-balance-that-came-back"),
        ("cache and database do not match", "the-balance-that-came-back"),
        ("our cron job runs on two servers", "the-job-that-ran-twice"),
        ("定时任务在两台机器上都跑了", "the-job-that-ran-twice"),
        ("改了价格但是用户看到的还是原来的", "the-balance-that-came-back"),
        ("两个事务互相等待", "two-rows-opposite-order"),
        ("redis went down and two people got the lock", "the-replica-did-not-know"),
        ("stale read", "the-balance-from-yesterday"),
        ("the card was billed more than once", "did-the-charge-go-through"),
        ("用户的钱被扣了两遍", "did-the-charge-go-through"),
        ("messages vanish when a pod restarts", "the-task-that-died-with-its-worker"),
        ("重启之后消息不见了", "the-task-that-died-with-its-worker"),
        ("two workers had the lock at the same time", "the-lock-that-expired"),
        ("两个线程同时拿到了锁", "the-lock-that-expired"),
        ("our inventory went negative", "double-spend"),
        ("库存变成负的了", "double-spend"),
        ("the payment callback came several times", "shipped-twice"),
        ("支付通知来了两次", "shipped-twice"),
        ("both nodes think they are primary", "the-backup-took-over-too-soon"),
        ("our coordinator dies halfway through", "in-doubt-for-ever"),
        ("协调者突然崩溃了怎么办", "in-doubt-for-ever"),
        ("余额查询不一致", "the-balance-from-yesterday"),
        ("saga rollback", "the-refund-that-bounced"),
        ("we sold more tickets than we had seats", "double-spend"),
    ];
    assert_all_lead_to(&sentences);
    for unrelated in ["how do I centre a div in CSS", "天气怎么样"] {
        assert!(find(unrelated, Lang::En).is_weak, "{unrelated}");
    }
}

#[test]
fn two_names_or_a_difference_lead_to_the_tables() {
    let all = "retries balance locks queues caches transactions consensus";
    for (words, chapters) in [
        ("TCC 和 2PC 的区别", "transactions"),
        ("TCC 2PC", "transactions"),
        ("Redis 和 ZooKeeper 分布式锁怎么选", "locks"),
        ("etcd or zk", "locks"),
        ("Paxos 和 Raft 的区别", "consensus"),
        ("Raft vs Multi-Paxos", "consensus"),
        ("乐观锁和悲观锁", "balance"),
        ("分布式事务和分布式锁有什么区别", "locks transactions"),
        ("缓存方案怎么选", "caches"),
        ("方案怎么选", all),
        ("Which design, when?", all),
        ("What’s the difference?", all),
        ("Multi-Paxos", ""),
        ("Redis分布式锁", ""),
        ("tabs vs spaces", ""),
        ("", ""),
    ] {
        let found: Vec<_> = find(words, Lang::En).tables.iter().map(|chapter| chapter.id).collect();
        assert_eq!(found.join(" "), chapters, "{words}");
    }
}

#[test]
fn a_comparison_finds_the_introduction_and_the_term_of_each_side() {
    let commit = "how-two-phase-commit-works";
    for (words, first, names) in [
        ("TCC 和 2PC 的区别", [commit, "how-sagas-and-tcc-work"], ["TCC", "两阶段提交"]),
        (
            "分布式事务和分布式锁有什么区别",
            ["how-a-redis-lock-works", commit],
            ["分布式锁", "分布式事务"],
        ),
    ] {
        assert_all_lead_to(&first.map(|id| (words, id)));
        let terms = find(words, Lang::Zh).terms;
        assert!(names.iter().all(|name| terms.iter().any(|term| term.0 == *name)), "{words}");
    }
}

#[test]
fn a_database_and_a_queue_are_found_by_their_bugs() {
    assert_eq!(lessons("enqueue before commit")[0], "the-job-that-ran-before-the-commit");
    for words in ["事务消息", "半消息", "RocketMQ"] {
        assert_eq!(lessons(words)[0], "the-half-message", "{words}");
    }
}

#[test]
fn what_is_not_here_gets_an_honest_no() {
    for (words, nearest) in [
        ("缓存穿透", "cache/stampede"),
        ("PgBouncer", "wallet/read-check-write"),
        ("dirty read", "wallet/read-check-write"),
        ("拜占庭容错", "agree/raft"),
    ] {
        assert_eq!(find(words, Lang::Zh).nearest[0].0.protocol, nearest, "{words}");
    }
    for part in ["cache", "缓存", "事务", "消息", "@Transactional"] {
        assert!(find(part, Lang::En).nearest.is_empty(), "{part}");
    }
}

#[test]
fn another_name_finds_the_same() {
    assert_eq!(lessons("Watcher")[0], lessons("ZooKeeper")[0]);
    assert_eq!(lessons("红锁")[0], lessons("Redlock")[0]);
    assert_eq!(protocol("文件锁"), protocol("锁文件"));
}

#[test]
fn a_title_finds_its_lesson_first() {
    for lesson in sweep(faultline_lessons::LESSONS.iter()) {
        for title in Lang::ALL.map(|lang| lesson.title(lang)) {
            assert_eq!(lessons(title)[0], lesson.id, "{title}");
        }
    }
}

#[test]
fn a_word_is_not_found_inside_another() {
    assert_eq!(protocol("Raft").as_deref(), Some("agree/raft"));
    assert_eq!(lessons("Raft")[0], "how-raft-works");
    assert!(!lessons("Raft").contains(&"a-stricter-level-a-new-overdraft"));
    for common in ["Raft", "lock", "queue", "lease"] {
        assert!(find(common, Lang::En).nearest.is_empty(), "{common}");
    }
    assert!(!Terms::of(&["lock"]).is_among(&["the clock is blocked"]));
    assert!(!Terms::of(&["settlement"]).mentions("TTL"));
}

#[test]
fn a_word_is_found_while_it_is_typed() {
    assert_eq!(lessons("stamp")[0], "the-stampede");
    assert_eq!(lessons("idempo")[0], "did-the-charge-go-through");
}

#[test]
fn a_slip_of_the_pen_leads_to_the_name() {
    assert_eq!(find("redison", Lang::En).meant, Some("redisson"));
    assert_eq!(find("redlok", Lang::En).meant, Some("redlock"));
    assert_eq!(find("dedlock", Lang::En).meant, Some("deadlock"));
    assert!(find("got", Lang::En).lessons.is_empty());
    assert_eq!(find("no such thing", Lang::En).meant, None);
    assert!(find(" ", Lang::En).protocols.is_empty());
}

#[test]
fn the_nearest_protocol_exists() {
    assert_eq!(queries::of("nearest").len(), queries::nearest().len() * 4);
    for nearest in queries::nearest() {
        let (arena, id) = nearest.protocol.split_once('/').unwrap();
        assert!(catalog::find(arena, id).is_some(), "{}", nearest.protocol);
    }
}

#[test]
fn a_further_word_does_not_take_the_best_lesson_away() {
    let more = find("redisson two threads", Lang::En);
    assert_eq!(more.lessons[0].lesson.id, "the-lock-that-was-taken-twice");
    assert_eq!(more.protocols[0].0.id, "redisson");
    for word in ["webhook", "Raft", "死锁"] {
        assert_eq!(lessons(&format!("{word} xyzzy")), lessons(&format!("xyzzy {word}")));
        assert!(lessons(&format!("{word} xyzzy")).contains(&lessons(word)[0]), "{word}");
    }
}

#[test]
fn a_result_says_why_it_matches_and_which_words_nothing_has() {
    let ranking = find("sequence gap in xyzzy", Lang::En);
    let best = &ranking.lessons[0];
    assert_eq!(
        (best.lesson.id, &best.words[..]),
        ("the-event-that-came-late", &["sequence".to_owned(), "gap".to_owned()][..])
    );
    assert_eq!(best.mistake.map(|name| name.en), Some("sequence gap"));
    assert_eq!(ranking.unknown_words, ["xyzzy"]);
    assert_eq!(find("一致性哈希", Lang::Zh).lessons[0].words, ["一致性哈希"]);
}

#[test]
fn a_mistakes_name_finds_a_lesson_that_teaches_it() {
    for mistake in sweep(faultline_lessons::mistakes::all().iter()) {
        let taught: Vec<_> = mistake
            .lessons()
            .filter(|id| faultline_lessons::chapters::position(id).is_some())
            .collect();
        for name in [mistake.name().en, mistake.name().zh] {
            let finds_it = lessons(name).iter().any(|id| taught.contains(id));
            assert!(taught.is_empty() || finds_it, "{name}");
        }
    }
}

#[test]
fn books_courses_and_their_terms_are_found() {
    for (words, path) in [("DDIA", "ddia"), ("6.824 labs", "mit"), ("分布式锁面试题", "interview")]
    {
        assert_eq!(find(words, Lang::En).paths[0].id, path);
    }
    assert_eq!(lessons("phantom")[0], "the-sum-that-was-checked-twice");
    assert_eq!(lessons("read skew")[0], "atomic-is-not-isolated");
    assert_eq!(lessons("total order broadcast")[0], "how-raft-replicates");
    assert_eq!(
        lessons("job enqueued inside a transaction ran before the commit")[0],
        "the-job-that-ran-before-the-commit"
    );
}

#[test]
fn what_did_not_happen_is_not_taken_for_what_happened_twice() {
    assert_all_lead_to(&[
        ("webhook not sent", "found-the-next-morning"),
        ("支付后没有回调", "found-the-next-morning"),
        ("Jobs not being run in v3.0.5", "the-task-that-died-with-its-worker"),
    ]);
}

#[test]
fn a_match_by_stray_words_is_called_weak() {
    let is_weak = |words| find(words, Lang::En).is_weak;
    for words in
        ["button colour in the dashboard report", "Stripe SDK does not compile", "Seata 装不上"]
    {
        assert!(is_weak(words), "{words}");
    }
    for words in ["redisson two threads", "Stripe", "上周五晚上做活动，仓库说有几件商品超卖了"]
    {
        assert!(!is_weak(words), "{words}");
    }
}

#[test]
fn a_name_from_code_is_read_as_its_words() {
    assert_eq!(lessons("RedissonMultiLock"), lessons("redisson multi lock"));
    assert_eq!(lessons("@SagaStart timeout")[0], "the-saga-that-gave-up");
    for name in ["ZooKeeper", "PayPal", "PgBouncer"] {
        assert_eq!(Query::new(name).terms().0.len(), 1);
    }
}

#[test]
fn the_subject_decides_between_lessons_with_one_symptom() {
    assert_all_lead_to(&[
        ("等锁超时了，业务还在跑", "the-lock-that-expired"),
        ("multiple workers hold our lock", "the-lock-that-expired"),
        ("缓存数据不一致", "the-balance-that-came-back"),
        ("节点重启后数据不一致", "the-backup-took-over-too-soon"),
        ("Seata 数据不一致", "the-undo-that-undid-nothing"),
    ]);
}

#[test]
fn every_lesson_and_protocol_has_examples_in_both_languages() {
    let protocols = catalog::all().map(faultline_player::base::route::protocol_id);
    for id in faultline_lessons::with_recipes().map(|it| it.id.to_owned()).chain(protocols) {
        let has_chinese = |query: &&str| query.contains(|letter| letter >= '一');
        let (zh, en): (Vec<_>, Vec<_>) = queries::of(&id).into_iter().partition(has_chinese);
        assert!(en.len() >= 3 && zh.len() >= 3, "{id}");
    }
}

#[test]
fn the_bug_of_a_built_in_script_leads_to_its_protocol() {
    let found = protocol("two waiters remove the same stale lock and both own it");
    assert_eq!(found.as_deref(), Some("lock/file"));
}

#[test]
fn levels_are_found_by_their_title_and_by_their_lesson() {
    let ids = |words| Vec::from_iter(find(words, Lang::En).levels.iter().map(|level| level.id));
    assert_eq!([ids("repair the code").len(), ids("修复代码").len()], [6, 6]);
    assert!(ids("the refund that never came").contains(&"undo"));
    assert_eq!(ids("2PC"), ["two-phase"]);
    assert!(ids("Raft").is_empty() && ids("?").is_empty());
}

#[test]
fn a_race_on_a_number_or_a_record_finds_its_lesson_and_an_order_that_we_lack_gets_a_warning() {
    assert_all_lead_to(&[
        ("two customers got the same invoice number", "the-sum-that-was-checked-twice"),
        ("two admins edit one record", "how-transactions-work"),
    ]);
    assert!(find("Kafka delivers messages out of order", Lang::En).is_weak);
}
