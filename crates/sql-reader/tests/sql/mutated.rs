//! Damaged recipes get a verdict or a refusal.

use faultline_kernel::text::Lang;
use faultline_sql::{Engine, Level};
use faultline_sql_reader::{Marked, read};
use faultline_tiers::by_tier;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use proptest::test_runner::RngSeed;

use super::recipe_text;
use super::search::verdict;

const RECIPES: [&str; 6] = [
    "check-then-insert",
    "lock-then-sum",
    "one-statement",
    "opposite-transfers",
    "unique-request",
    "unlock-before-commit",
];

const PIECES: &str = "|(|)|,|;|'|‘|\"|`|\\|/*|#|--|\n|：|好|*|-|.|NULL|0|1.5|-1|99999999999999999999999999999999999999|\
    CURRENT_DATE|+ INTERVAL '1' MONTH|NOW() - INTERVAL '9 days'|READ ONLY;|SET lock_timeout = 1;|SELECT pg_sleep(1);|\
    NOW()|UUID()|'a'|id|amount|:amount|ROW_COUNT()|DEFAULT|UNIQUE|TEXT|DECIMAL(38,30)|INT UNSIGNED|NOT|OR|<|>=|/ 3|\
    IF|ELSE|END IF;|BEGIN;|COMMIT;|SAVEPOINT s;|ROLLBACK TO s;|FOR SHARE;|ORDER BY id DESC LIMIT 1;|GROUP BY 1;|\
    (SELECT MAX(id) FROM accounts)|DELETE FROM accounts;|DELETE FROM ledger WHERE account = 1;|\
    UPDATE ledger SET account = 2;|INSERT INTO accounts VALUES (1, 1);|\n-- run: withdraw(3, 1)\n";

proptest! {
    #![proptest_config(ProptestConfig {
        cases: by_tier(32, ProptestConfig::default().cases),
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(51),
        ..ProptestConfig::default()
    })]

    #[test]
    fn no_damaged_dump_panics(
        (name, engine) in select(&super::schemas::DUMPS[..]),
        edits in prop::collection::vec((any::<Index>(), select(&["", "(", ")", ",", ";", ".", "DEFAULT", "KEY"][..])), 1..6),
    ) {
        let text = super::schemas::dump(name);
        let mut words: Vec<&str> = text.split(' ').collect();
        for (place, piece) in edits {
            *place.get_mut(&mut words) = piece;
        }
        let _ = read(&words.join(" "), engine).and_then(|recipe| recipe.server(Level::ReadCommitted));
    }

    #[test]
    fn no_routine_panics(
        engine in select(&Engine::ALL[..]),
        case in any::<Index>(),
        edits in prop::collection::vec((any::<Index>(), any::<Index>(), 0..4_usize, 0..4_usize), 1..3),
    ) {
        let cases = super::routines::cases(engine);
        let text = &case.get(&cases).1;
        let (tables, routine) = text.split_at(text.rfind("CREATE").unwrap());
        let all: Vec<&str> = routine.split_inclusive([' ', '(', ',', ';']).collect();
        let mut words = all.clone();
        for (place, source, removed, copied) in edits {
            let (place, copy) = (place.index(words.len()), all[source.index(all.len())..].iter().take(copied));
            words.splice(place..words.len().min(place + removed), copy.copied());
        }
        let text = tables.to_owned() + &words.concat();
        let _ = Marked::of(&text.replace("-- run:", "SELECT"), Lang::En);
        let _ = read(&text, engine).and_then(|recipe| verdict(&recipe, Level::ReadCommitted, 200));
    }

    #[test]
    fn no_sql_panics(
        name in select(&RECIPES[..]),
        edits in prop::collection::vec((any::<Index>(), select(PIECES.split('|').collect::<Vec<_>>()), 0..3), 1..3),
        engine in select(&Engine::ALL[..]),
        level in select(&Level::ALL[..]),
    ) {
        let text = recipe_text(name);
        let mut words: Vec<String> = text.split_inclusive([' ', '\n', '(', ',']).map(str::to_owned).collect();
        for (place, piece, how) in edits {
            let ends: Vec<usize> = (0..words.len()).filter(|&nth| words[nth].ends_with(";\n")).collect();
            let anywhere = place.index(words.len());
            match how {
                0 => words[anywhere] = format!("{piece} "),
                1 => words[anywhere] += &format!("{piece} "),
                _ => words[*place.get(&ends)] += &format!("{piece}\n"),
            }
        }
        let _ = Marked::of(&words.concat().replace("-- ", "-- not "), Lang::En);
        let _ = read(&words.concat(), engine).and_then(|recipe| verdict(&recipe, level, 200));
    }
}
