//! The cards at the top of the Playground: the best-known systems, each with a close-up of a real run.

use faultline_engine::words::{Lang, Text};
use faultline_lessons::chapters::{CHAPTERS, Cover};
use yew::prelude::*;

use crate::page::places::learn::view::cover::LessonPicture;
use crate::page::places::playground::find;
use crate::page::shell::place::Place;
use crate::page::shell::route::Route;
use crate::page::widgets::context::Link;

const LABEL: Text = Text::new("Well-known systems", "常见系统");

struct FeaturedSystem {
    protocol: &'static str,
    name: Text,
    /// The idea that the picture shows.
    line: Text,
    cover: Cover,
    /// The step of the lesson's run to show, or `None` to show the damage.
    step: Option<usize>,
}

static FEATURED: [FeaturedSystem; 8] = [
    FeaturedSystem {
        protocol: "lock/redis",
        name: Text::new("Redis lock", "Redis 锁"),
        line: Text::new(
            "A lease runs out, and two workers think they hold the lock.",
            "租约一过期，两个 worker 都以为自己持有锁。",
        ),
        cover: Cover {
            lesson: "the-lock-that-expired",
            machines: [&["worker-a", "worker-b"], &["redis"]],
        },
        step: Some(15),
    },
    FeaturedSystem {
        protocol: "commit/two-phase",
        name: Text::new("Two-phase commit", "两阶段提交"),
        line: Text::new(
            "The banks vote, and the coordinator decides. What if it crashes?",
            "银行投票，协调者决定。协调者崩溃了怎么办？",
        ),
        cover: Cover { lesson: "in-doubt-for-ever", machines: [&["transfers"], &["bank-north"]] },
        step: None,
    },
    FeaturedSystem {
        protocol: "wallet/check-then-debit",
        name: Text::new("Double spend", "双花"),
        line: Text::new(
            "Two payments check one balance, and both go through.",
            "两笔付款查到同一个余额，结果都扣款成功。",
        ),
        cover: Cover { lesson: "double-spend", machines: [&["app-a", "app-b"], &["database"]] },
        step: None,
    },
    FeaturedSystem {
        protocol: "lock/zookeeper-sequential",
        name: Text::new("ZooKeeper lock", "ZooKeeper 锁"),
        line: Text::new(
            "Workers queue for the lock. Each watches the one ahead.",
            "worker 排队等锁，各自监听前一个节点。",
        ),
        cover: Cover {
            lesson: "the-sleeping-client",
            machines: [&["worker-a", "worker-b"], &["zookeeper"]],
        },
        step: Some(20),
    },
    FeaturedSystem {
        protocol: "commit/three-phase",
        name: Text::new("Three-phase commit", "三阶段提交"),
        line: Text::new(
            "The network splits. One bank commits, and the other aborts.",
            "网络一分区，一家银行提交，另一家回滚。",
        ),
        cover: Cover {
            lesson: "three-phases-and-a-partition",
            machines: [&["bank-north"], &["bank-south"]],
        },
        step: None,
    },
    FeaturedSystem {
        protocol: "commit/saga",
        name: Text::new("Saga", "Saga"),
        line: Text::new(
            "Every step has an undo. But Bob has already spent the money.",
            "每一步都能补偿，可 Bob 已经把钱花掉了。",
        ),
        cover: Cover { lesson: "bob-has-spent-it", machines: [&["transfers"], &["bank-south"]] },
        step: None,
    },
    FeaturedSystem {
        protocol: "checkout/webhooks",
        name: Text::new("Payment webhooks", "支付回调"),
        line: Text::new(
            "One notification comes twice, and the shop ships twice.",
            "同一个回调来了两次，商户就发了两次货。",
        ),
        cover: Cover { lesson: "shipped-twice", machines: [&["shop-a"], &["database"]] },
        step: None,
    },
    FeaturedSystem {
        protocol: "agree/raft",
        name: Text::new("Raft", "Raft"),
        line: Text::new(
            "A majority elects the leader. One forgotten vote makes two.",
            "多数派选出领导者。忘掉一张选票，就会选出两个。",
        ),
        cover: Cover {
            lesson: "two-leaders-in-one-term",
            machines: [&["replica-a"], &["replica-b"]],
        },
        step: None,
    },
];

pub(super) fn featured(lang: Lang) -> Html {
    let cards = (1..).zip(&FEATURED).filter_map(|(turn, system)| card(lang, system, turn));
    html! { <nav class="featured" aria-label={LABEL.say(lang)}>{ for cards }</nav> }
}

fn card(lang: Lang, system: &'static FeaturedSystem, turn: u32) -> Option<Html> {
    let entry = find(system.protocol)?;
    let chapter = CHAPTERS.iter().find(|chapter| chapter.arenas.contains(&entry.arena))?;
    Some(html! {
        <div data-chapter={chapter.number().to_string()}>
            <LessonPicture cover={&system.cover} step={system.step} {turn} />
            <Link to={Route::Run(Place::Playground, entry)}>{ system.name.say(lang) }</Link>
            <p>{ system.line.say(lang) }</p>
        </div>
    })
}

#[cfg(test)]
mod tests {
    use faultline_pictures::stage::CloseUp;

    use super::*;
    use crate::page::places::learn::view::cover::close_up;
    use crate::page::places::playground::id;

    #[test]
    fn every_picture_shows_its_cards_protocol_and_is_low_enough_to_be_read() {
        for FeaturedSystem { protocol, cover, step, .. } in &FEATURED {
            assert_eq!(
                id(faultline_lessons::find(cover.lesson).unwrap().script.setup.entry),
                *protocol
            );
            let CloseUp { size, cards, .. } = close_up(cover, *step, Lang::En).unwrap();
            assert_eq!(cards.len(), cover.machines.concat().len(), "{protocol}");
            assert!(size.1 < 0.7 * size.0, "{protocol}: {size:?}");
        }
    }
}
