//! Finds lessons, recipes, protocols and terms by the words that people bring.

mod known;
mod topics;

use std::sync::Arc;

use litemap::LiteMap;

use crate::catalog::{self, Entry, Name};
use crate::engine::script::nearest;
use crate::lessons::{self, AS_PUBLISHED, LESSONS, Lesson};
use crate::words::{Lang, Text, glossary};

pub use known::Known;

#[derive(Default)]
pub struct Found {
    /// Products that are not here themselves, by name.
    pub known: Vec<(&'static Known, &'static str)>,
    pub lessons: Vec<&'static Arc<Lesson>>,
    pub recipes: Vec<&'static Arc<Lesson>>,
    pub protocols: Vec<(&'static Entry, &'static Name)>,
    /// With their meanings.
    pub terms: Vec<(&'static str, &'static str)>,
    /// If nothing has these words: a name that is spelt almost like them.
    pub meant: Option<&'static str>,
}

/// Whatever has all of these words, in any language.
pub fn find(words: &str, lang: Lang) -> Found {
    let wanted = plain(words);
    if wanted.trim().is_empty() {
        return Found::default();
    }
    let has = |said: &[&str]| {
        let said = plain(&said.join("\n"));
        wanted.split_whitespace().all(|word| said.contains(word))
    };
    let both = |text: Text| [text.en, text.zh];
    let is_named = |entry: &Entry, name: &Name| has(&[&both(name.title)[..], &[entry.id]].concat());
    let named: Vec<_> = catalog::entries().filter(|(entry, name)| is_named(entry, name)).collect();
    let topics = topics::ALL.iter().filter(|(names, _)| {
        names.iter().any(|name| has(&[name]) || wanted.contains(&plain(name)))
    });
    // The best first: by the field's name for it, by its title, by its protocol, by its text.
    let mut lessons: Vec<_> =
        topics.flat_map(|(_, ids)| ids.iter().filter_map(|id| lessons::find(id))).collect();
    lessons.extend(
        LESSONS
            .iter()
            .filter(|it| has(&Lang::ALL.map(|lang| [it.title(lang), it.teaser(lang)]).concat())),
    );
    lessons.extend(
        LESSONS.iter().filter(|it| {
            named.iter().any(|(entry, _)| std::ptr::eq(*entry, it.script.setup.entry))
        }),
    );
    lessons.extend(LESSONS.iter().filter(|it| {
        it.script.task.parts.iter().any(|part| has(&Lang::ALL.map(|lang| part.text.say(lang))))
    }));
    let mut seen = LiteMap::new_vec();
    lessons.retain(|it| seen.insert(it.id, ()).is_none());
    let found = Found {
        known: known::ALL
            .iter()
            .filter_map(|it| Some((it, *it.names.iter().find(|name| has(&[name]))?)))
            .collect(),
        lessons,
        recipes: AS_PUBLISHED
            .iter()
            .filter(|it| has(&Lang::ALL.map(|lang| it.title(lang))))
            .collect(),
        protocols: catalog::entries()
            .filter(|(entry, name)| {
                has(&[
                    &both(name.title)[..],
                    &both(entry.gloss),
                    &both(entry.arena.title),
                    &[entry.id],
                ]
                .concat())
            })
            .collect(),
        terms: glossary(lang).into_iter().filter(|(word, _)| has(&[word])).collect(),
        meant: None,
    };
    let meant = if found.is_empty() { meant(&words.to_lowercase()) } else { None };
    Found { meant, ..found }
}

/// Drops the differences between `Double-Spend`, `double spend` and `ｄｏｕｂｌｅ spend`.
fn plain(text: &str) -> String {
    let narrow = |it: char| match it {
        '！'..='～' => char::from_u32(it as u32 - 0xFEE0).unwrap_or(it),
        _ => it,
    };
    text.chars().map(narrow).collect::<String>().to_lowercase().replace(['-', '_', '–'], " ")
}

impl Found {
    pub fn is_empty(&self) -> bool {
        self.known.is_empty()
            && self.lessons.is_empty()
            && self.recipes.is_empty()
            && self.protocols.is_empty()
            && self.terms.is_empty()
    }
}

fn meant(wanted: &str) -> Option<&'static str> {
    let names = known::ALL.iter().flat_map(|it| it.names).copied();
    let ids = catalog::entries().flat_map(|(entry, name)| [entry.id, name.title.en]);
    let all: Vec<_> = names.chain(ids).map(|name| (name.to_lowercase(), name)).collect();
    let found = nearest(wanted.trim(), all.iter().map(|(lower, _)| lower.as_str()))?;
    all.iter().find(|(lower, _)| lower == found).map(|(_, name)| *name)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// What is offered first: the nearest protocol of a product, or a protocol by its name.
    fn protocol(words: &str) -> Option<String> {
        let found = find(words, Lang::En);
        let known = found.known.first().map(|(known, _)| known.nearest.to_owned());
        let named =
            found.protocols.first().map(|(entry, _)| format!("{}/{}", entry.arena.id, entry.id));
        known.or(named)
    }

    #[test]
    fn protocols_are_found_by_the_names_that_people_bring() {
        let names = [
            ("2PC", "commit/two-phase"),
            ("xa", "commit/two-phase"),
            ("Redisson", "lock/redisson"),
            ("RLock", "lock/redisson"),
            ("shedlock", "lock/row"),
            ("Curator", "lock/zookeeper-sequential"),
            ("Seata", "commit/tcc"),
            ("temporal", "commit/saga"),
            ("Kafka", "queue/celery"),
            ("SQS", "queue/celery"),
            ("Sidekiq", "queue/redis-list"),
            ("redlock", "lock/redlock"),
            ("skip locked", "queue/jobs-table"),
            ("两阶段", "commit/two-phase"),
            ("微信支付", "checkout/webhooks"),
            ("Alipay", "checkout/webhooks"),
        ];
        for (name, nearest) in names {
            assert_eq!(protocol(name).as_deref(), Some(nearest), "{name}");
        }
    }

    #[test]
    fn lessons_and_terms_are_found_too() {
        let found = find("stampede", Lang::En);
        assert!(found.lessons.iter().any(|lesson| lesson.id == "the-stampede"));
        assert!(
            !find("lease", Lang::En).terms.is_empty() && !find("租约", Lang::Zh).terms.is_empty()
        );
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
            ("分布式锁", "the-lock-that-expired"),
            ("Redis分布式锁", "the-lock-that-expired"),
            ("分布式事务", "in-doubt-for-ever"),
            ("２ＰＣ", "in-doubt-for-ever"),
            ("write skew", "two-accounts-one-limit"),
            ("写偏斜", "two-accounts-one-limit"),
            ("double charge", "did-the-charge-go-through"),
            ("idempotency", "did-the-charge-go-through"),
            ("pg_snapshot_xmin", "the-event-that-came-late"),
        ] {
            assert_eq!(
                find(words, Lang::En).lessons.first().map(|it| it.id),
                Some(first),
                "{words}"
            );
        }
        for id in topics::ALL.iter().flat_map(|(_, ids)| *ids) {
            assert!(lessons::find(id).is_some(), "{id}");
        }
    }

    #[test]
    fn a_slip_of_the_pen_leads_to_the_name() {
        assert_eq!(find("redison", Lang::En).meant, Some("redisson"));
        assert_eq!(find("redlok", Lang::En).meant, Some("redlock"));
        assert_eq!(find("no such thing", Lang::En).meant, None);
        assert!(find(" ", Lang::En).protocols.is_empty());
    }

    #[test]
    fn the_nearest_protocol_exists() {
        for known in known::ALL {
            let (arena, id) = known.nearest.split_once('/').unwrap();
            assert!(catalog::find(arena, id).is_some(), "{}", known.nearest);
        }
    }
}
