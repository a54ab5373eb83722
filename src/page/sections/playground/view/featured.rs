//! The cards at the top of the Playground: the best-known systems, each with a close-up of a real run.

use faultline_engine::words::Text;
use faultline_engine::words::narrate::protocol_title;
use faultline_lessons::chapters::{CHAPTERS, Cover};
use faultline_player::base::route::{Route, find_protocol};
use faultline_player::widgets::context::Link;
use yew::prelude::*;

use crate::page::sections::SectionCx;
use crate::page::sections::learn::view::cover::LessonPicture;
use crate::page::sections::playground::draft::view::progress_badge;

const LABEL: Text = Text::new("Well-known systems", "常见系统");

struct FeaturedSystem {
    protocol: &'static str,
    /// The idea that the picture shows.
    line: Text,
    cover: Cover,
    /// The step of the lesson's run to show, or `None` to show the damage.
    step: Option<usize>,
}

static FEATURED: [FeaturedSystem; 8] = [
    FeaturedSystem {
        protocol: "lock/redis",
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
        line: Text::new(
            "The banks vote, and the coordinator decides. What if it crashes?",
            "银行投票，协调者决定。协调者崩溃了怎么办？",
        ),
        cover: Cover { lesson: "in-doubt-for-ever", machines: [&["transfers"], &["bank-north"]] },
        step: None,
    },
    FeaturedSystem {
        protocol: "wallet/check-then-debit",
        line: Text::new(
            "A double spend: two payments check one balance, and both go through.",
            "双花：两笔付款查到同一个余额，结果都扣款成功。",
        ),
        cover: Cover { lesson: "double-spend", machines: [&["app-a", "app-b"], &["database"]] },
        step: None,
    },
    FeaturedSystem {
        protocol: "lock/zookeeper-sequential",
        line: Text::new(
            "Workers queue for the lock. One sleeps through the end of its session.",
            "worker 排队等锁。其中一个卡住，连会话过期都不知道。",
        ),
        cover: Cover {
            lesson: "the-sleeping-client",
            machines: [&["worker-a", "worker-b"], &["zookeeper"]],
        },
        step: Some(20),
    },
    FeaturedSystem {
        protocol: "commit/three-phase",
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
        line: Text::new(
            "Every step has an undo. But a late step comes after its undo.",
            "每一步都能补偿，可迟到的那一步比补偿还晚。",
        ),
        cover: Cover {
            lesson: "the-saga-that-gave-up",
            machines: [&["transfers"], &["bank-south"]],
        },
        step: None,
    },
    FeaturedSystem {
        protocol: "checkout/webhooks",
        line: Text::new(
            "One notification comes twice, and the shop ships twice.",
            "同一个回调来了两次，商户就发了两次货。",
        ),
        cover: Cover { lesson: "shipped-twice", machines: [&["shop-a"], &["database"]] },
        step: None,
    },
    FeaturedSystem {
        protocol: "agree/raft",
        line: Text::new(
            "A majority elects a new leader. The old one still answers a read.",
            "多数派选出了新领导者，旧领导者却还在应答读请求。",
        ),
        cover: Cover {
            lesson: "the-balance-from-yesterday",
            machines: [&["replica-a"], &["phone"]],
        },
        step: None,
    },
];

pub(super) fn featured(cx: &SectionCx) -> Html {
    let cards = (1..).zip(&FEATURED).filter_map(|(turn, system)| card(cx, system, turn));
    html! { <nav class="featured" aria-label={LABEL.say(cx.lang())}>{ for cards }</nav> }
}

fn card(cx: &SectionCx, system: &'static FeaturedSystem, turn: u32) -> Option<Html> {
    let (lang, entry) = (cx.lang(), find_protocol(system.protocol)?);
    let chapter = CHAPTERS.iter().find(|chapter| chapter.arenas.contains(&entry.arena))?;
    Some(html! {
        <div data-chapter={chapter.number().to_string()}>
            <LessonPicture cover={&system.cover} step={system.step} {turn} />
            <Link to={Route::Draft(entry)}>{ protocol_title(lang, entry.arena, entry.id) }</Link>
            <p>{ system.line.say(lang) }</p>
            { progress_badge(cx, entry) }
        </div>
    })
}

#[cfg(test)]
mod tests {
    use faultline_player::base::route::protocol_id;

    use super::*;
    use crate::page::sections::learn::view::cover::usual_cards;

    #[cfg(not(target_arch = "wasm32"))]
    #[test]
    fn one_drag_breaks_every_card_by_the_mistake_and_the_law_of_its_picture() {
        use faultline_lessons::mistakes::diagnose_verdict;

        use crate::page::sections::playground::draft::tests::{drags, open};

        let harm = |run: &faultline_engine::Timeline| {
            Some((run.headline_law()?.0.name, diagnose_verdict(run).first()?.mistake.id))
        };
        for FeaturedSystem { protocol, cover, .. } in faultline_tiers::sweep(&FEATURED) {
            let mut pictured =
                faultline_lessons::find(cover.lesson).unwrap().script.play().timeline;
            pictured.play_out();
            let pictured = harm(&pictured).expect(protocol);
            assert!(drags(&open(protocol)).any(|run| harm(&run) == Some(pictured)), "{protocol}");
        }
    }

    #[test]
    fn the_messages_of_every_card_say_what_they_are_for() {
        for FeaturedSystem { protocol, .. } in &FEATURED {
            let entry = find_protocol(protocol).unwrap();
            assert!(faultline_lessons::purposes::are_declared_for(entry), "{protocol}");
        }
    }

    #[test]
    fn every_picture_shows_its_cards_protocol_and_can_be_read() {
        for FeaturedSystem { protocol, cover, step, .. } in &FEATURED {
            assert_eq!(
                protocol_id(faultline_lessons::find(cover.lesson).unwrap().script.setup.entry),
                *protocol
            );
            usual_cards(cover, *step);
        }
    }
}
