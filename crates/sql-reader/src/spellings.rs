//! Two spellings that MySQL may compare otherwise than the model. A file that has both is refused.

use std::collections::BTreeMap;

use super::Read;
use faultline_sql::tree::{Collation, Refusal};

/// The characters that `utf8mb4_0900_ai_ci` takes for others, or ignores, as `2116=4E+4F` for № and NO.
/// `tests/fidelity/transactions/collations.rs` derives it from a real server.
const FOLDS: &str = include_str!("spellings.txt");

/// The letters that only some languages equate: German in two ways, and the Nordic ones.
const LANGUAGES: [&[(char, &str)]; 3] = [
    &[('ä', "ae"), ('ö', "oe"), ('ü', "ue")],
    &[('æ', "a"), ('ß', "s")],
    &[('ä', "æ"), ('å', "aa"), ('ü', "y"), ('þ', "th")],
];

/// The words in the names of the collations that compare ASCII in their own way, each with that way, as MySQL 8.4 has it.
const QUIRKS: [(&str, &[(&str, &str)]); 9] = [
    ("turkish tr latin5", &[("I", "ı")]),
    ("lithuanian lt lv", &[("yYýÝÿ", "i")]),
    ("roman la", &[("jJ", "i"), ("vV", "u")]),
    ("gbk gb2312 big5", &[("~", "y")]),
    ("big5", &[("`", "e")]),
    ("geostd8", &[("`", "@")]),
    ("macce", &[("mM", "n")]),
    ("cp866", &[("J", "ĵ")]),
    ("latin7", &[("T", "ţ")]),
];

/// Refuses the first two of the texts, given with their lines, whose equality is in doubt.
/// `names` are the words in the names of the setup's collations and character sets.
pub(super) fn check(collation: Collation, names: &[String], texts: &[(u32, String)]) -> Read<()> {
    use Collation::{General, Mixed, Swedish, Unicode4, Unicode9, Unlisted};
    let model = |text: &str| collation.key(text);
    let agrees_with = |server: &dyn Fn(&str) -> String| {
        check_implied(texts, server, &model)?;
        check_implied(texts, &model, server)
    };
    let is_ascii = texts.iter().all(|(_, text)| text.is_ascii());
    if !is_ascii && matches!(collation, Unicode9 | Unicode4 | Mixed | Unlisted) {
        let folds = folds();
        agrees_with(&|text| model(&folded(&folds, &model(text))))?;
    }
    if matches!(collation, Mixed | Unlisted) {
        for other in [Unicode4, General, Swedish] {
            agrees_with(&|text| other.key(text))?;
        }
    }
    if collation == Unlisted {
        // Any accent may count.
        agrees_with(&str::to_ascii_lowercase)?;
        let is_named = |word: &str| names.iter().any(|name| name == word);
        for (_, letters) in QUIRKS.iter().filter(|(words, _)| words.split(' ').any(is_named)) {
            let respell =
                |text: String, (from, to): &(&str, &str)| text.replace(|it| from.contains(it), to);
            agrees_with(&|text| model(&letters.iter().fold(text.to_owned(), respell)))?;
        }
        for letters in LANGUAGES {
            let respell = |text: String, (from, to): &(char, &str)| text.replace(*from, to);
            agrees_with(&|text| model(&letters.iter().fold(text.to_lowercase(), respell)))?;
        }
    }
    Ok(())
}

/// Refuses two texts that have the same `key`, unless they have the same `other_key` too.
fn check_implied(
    texts: &[(u32, String)],
    key: &dyn Fn(&str) -> String,
    other_key: &dyn Fn(&str) -> String,
) -> Read<()> {
    let mut firsts = BTreeMap::new();
    for (line, text) in texts {
        let other = other_key(text);
        let (first_line, first, first_other) =
            firsts.entry(key(text)).or_insert_with(|| (line, text, other.clone()));
        if *first_other != other {
            return Err(Refusal::new(
                "The model cannot tell whether your collation takes '{}' and '{}' (line {}) for equal. Spell them the same if it does, and clearly apart if it does not.",
                "模型无法判断在你的排序规则下，'{}' 与 '{}'（第 {} 行）是否相等。如果相等，请写成一样的；否则请改成明显不同的值。",
                &[text, first, &first_line.to_string()],
            )
            .at(*line));
        }
    }
    Ok(())
}

fn folds() -> BTreeMap<char, String> {
    let letter = |hex: &str| char::from_u32(u32::from_str_radix(hex, 16).ok()?);
    let entry = |entry: &str| {
        let (from, to) = entry.split_once('=')?;
        Some((letter(from)?, to.split('+').filter_map(letter).collect()))
    };
    FOLDS.split_whitespace().filter_map(entry).collect()
}

fn folded(folds: &BTreeMap<char, String>, text: &str) -> String {
    let mut folded = String::new();
    for letter in text.chars() {
        match (letter, folds.get(&letter)) {
            (_, Some(others)) => folded += others,
            // A Korean syllable equals its two or three letters (Unicode Standard, section 3.12).
            ('가'..='힣', _) => {
                let nth = u32::from(letter) - u32::from('가');
                let parts = [0x1100 + nth / 588, 0x1161 + nth % 588 / 28, 0x11A7 + nth % 28];
                folded.extend(
                    parts.into_iter().filter(|&it| it != 0x11A7).filter_map(char::from_u32),
                );
            }
            _ => folded.push(letter),
        }
    }
    folded
}
