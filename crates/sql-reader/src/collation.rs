//! MySQL's collations by their names, and the assumption about text that they compare in different ways.

use std::collections::BTreeSet;

use faultline_kernel::text::Lang;

use super::lexer::{self, Class, Lexeme, Section};
use super::{Read, spellings};
use faultline_sql::tree::{Collation, Datum, Engine, Expr, Recipe, Refusal, Step};

/// MySQL's character sets. The name of each of its collations begins with one.
const CHARACTER_SETS: &str = "armscii8 ascii big5 cp1250 cp1251 cp1256 cp1257 cp850 cp852 cp866 cp932 dec8 eucjpms euckr \
    gb18030 gb2312 gbk geostd8 greek hebrew hp8 keybcs2 koi8r koi8u latin1 latin2 latin5 latin7 macce macroman sjis swe7 \
    tis620 ucs2 ujis utf16 utf16le utf32 utf8 utf8mb3 utf8mb4";

pub(super) fn is_of_mysql(name: &str) -> bool {
    let name = unquoted(name);
    CHARACTER_SETS.split(' ').any(|set| name.split('_').next() == Some(set))
}

/// Tells whether some SQL defines a collation, as only PostgreSQL can.
pub(super) fn is_created_in(sql: &[Lexeme]) -> bool {
    sql.windows(2).any(|pair| lexer::is_phrase(pair, "CREATE COLLATION"))
}

fn unquoted(name: &str) -> String {
    name.trim_matches(['\'', '"', '`']).to_lowercase()
}

/// Finds the rules for a collation's name; `None` if it is not modelled.
pub(super) fn named(name: &str) -> Option<Collation> {
    match unquoted(name).split('_').collect::<Vec<_>>()[..] {
        _ if !is_of_mysql(name) => None,
        [.., "bin" | "cs"] => Some(Collation::Exact),
        [.., "as", "ci"] => None,
        ["ascii" | "utf8" | "utf8mb3" | "utf8mb4", "general", "ci"] => Some(Collation::General),
        [_, "unicode", "ci"] => Some(Collation::Unicode4),
        ["latin1", "swedish", "ci"] => Some(Collation::Swedish),
        [_, "0900", "ai", "ci"] | [_, "unicode", "520", "ci"] => Some(Collation::Unicode9),
        [.., "ci"] => Some(Collation::Unlisted),
        _ => None,
    }
}

/// Returns the collation that a character set has without a `COLLATE`.
pub(super) fn of_character_set(name: &str) -> Collation {
    match unquoted(name).as_str() {
        "utf8mb4" => Collation::Unicode9,
        "ascii" | "utf8" | "utf8mb3" => Collation::General,
        "latin1" => Collation::Swedish,
        _ => Collation::Unlisted,
    }
}

/// Returns the collation that tables inherit from the setup's `CREATE DATABASE`.
pub(super) fn of_database(statements: &[&[Lexeme]]) -> Collation {
    let created = statements.iter().find_map(|statement| {
        lexer::after(statement, "CREATE DATABASE").or(lexer::after(statement, "CREATE SCHEMA"))
    });
    let option = |keys: &str| {
        let mut rest = created?.iter().skip_while(|key| !lexer::is_any(key, keys)).skip(1);
        rest.find(|value| !value.is("=")).map(|value| value.text.as_str())
    };
    let of_set = option("CHARSET SET").map(of_character_set);
    option("COLLATE").and_then(named).or(of_set).unwrap_or_default()
}

/// Tells whether a collation might equate a character with others, or ignore it. None does so among the common Han.
fn may_fold(letter: char) -> bool {
    !letter.is_ascii() && !('\u{4e00}'..='\u{9fff}').contains(&letter)
}

/// Refuses spellings whose equality is in doubt, and says how other text is compared.
/// A value may reach a comparison through a row or a variable, unless it only goes into unread columns.
pub(super) fn settle(recipe: &mut Recipe, setup: &[Lexeme], calls: &[Lexeme]) -> Read<()> {
    let collation = recipe.schema.collation;
    let is_cased = |name: &Lexeme| name.text.to_lowercase().ends_with("_cs");
    let name = match collation {
        Collation::Unicode9 | Collation::Mixed | Collation::Unlisted => "utf8mb4_0900_ai_ci",
        Collation::Unicode4 => "utf8mb4_unicode_ci",
        Collation::General => "utf8mb4_general_ci",
        Collation::Swedish => "latin1_swedish_ci",
        Collation::Exact if recipe.engine() == Engine::MySql && setup.iter().any(is_cased) => {
            "utf8mb4_bin"
        }
        Collation::Exact => return Ok(()),
    };
    let kept = lexer::statements(setup).into_iter().filter(|it| !is_of_other_table(recipe, it));
    let unread = unread_texts(recipe);
    let texts = kept.chain([calls]).flat_map(texts);
    let texts: Vec<_> = texts.filter(|(_, text)| !unread.contains(text)).collect();
    let foldable = texts
        .iter()
        .find_map(|(line, text)| Some((line, text.chars().find(|&letter| may_fold(letter))?)));
    let [en, zh] = [Lang::En, Lang::Zh].map(|lang| {
        recipe.assumption.iter().map(|clock| clock.say(lang) + " ").collect::<String>()
    });
    if let Some((line, letter)) = foldable {
        recipe.assumption = Some(Refusal::new(
            "{0}Assumed: statements compare the letters of Latin-1 and emoji as {2} does, and any other character equals only itself. Your server may compare `{3}` (line {4}) otherwise, which can change the verdict. To try two values that it takes for equal, spell them the same.",
            "{1}假设：语句按 {2} 比较 Latin-1 字母和 emoji，其他字符只与自身相等。你的服务器对 `{3}`（第 {4} 行）的比较方式可能不同，结论也可能随之改变。要测试它视为相等的两个值，请把它们写成一样的。",
            &[&en, &zh, name, &letter.to_string(), &line.to_string()],
        ));
    } else if matches!(collation, Collation::Unlisted | Collation::Exact) {
        recipe.assumption = Some(Refusal::new(
            "{0}Assumed: your collation, which is not modelled, compares and sorts these texts as {2} does.",
            "{1}假设：你的排序规则（模型未实现）对这些文本的比较和排序与 {2} 一致。",
            &[&en, &zh, name],
        ));
    }
    let named = setup.windows(3).filter(|it| lexer::is_any(&it[0], "COLLATE CHARSET SET"));
    let names = named.map(|it| unquoted(&it[if it[1].is("=") { 2 } else { 1 }].text));
    let words: Vec<String> =
        names.flat_map(|it| it.split('_').map(str::to_owned).collect::<Vec<_>>()).collect();
    spellings::check(collation, &words, &texts)
}

/// Lists the texts that are stored in unread columns, and used nowhere else.
fn unread_texts(recipe: &Recipe) -> BTreeSet<String> {
    let given = recipe.setup.iter().chain(recipe.nevers.iter().map(|never| &never.query));
    let commands = given.map(|command| &**command).chain(recipe.commands());
    let mut all: Vec<_> = commands.flat_map(|command| command.action.expressions()).collect();
    for (_, step) in recipe.programs.iter().flat_map(|program| &program.steps) {
        if let Step::Assign(_, it) | Step::Unless(it, _) | Step::Lock(it) | Step::Unlock(it) = step
        {
            all.push((it, None));
        }
    }
    for (nth, table) in recipe.schema.tables.iter().enumerate() {
        all.extend(table.checks.iter().map(|(_, check)| (check, None)));
        all.extend(table.columns.iter().enumerate().map(|(at, it)| (&it.default, Some((nth, at)))));
    }
    let (mut unread, mut read) = (BTreeSet::new(), BTreeSet::new());
    for (value, place) in all {
        let is_unread =
            place.is_some_and(|(table, at)| recipe.schema.tables[table].columns[at].is_unread);
        let texts = if is_unread && !value.has_query() { &mut unread } else { &mut read };
        for part in value.parts() {
            if let Expr::Value(Datum::Text(text)) = part {
                texts.insert(text.clone());
            }
        }
    }
    &unread - &read
}

/// Tells whether a statement creates or fills a table that was passed over.
fn is_of_other_table(recipe: &Recipe, statement: &[Lexeme]) -> bool {
    let is_kept = |name: String| recipe.schema.tables.iter().any(|table| table.name == name);
    let rest = lexer::after(statement, "INSERT").or(lexer::after(statement, "CREATE TABLE"));
    rest.is_some_and(|rest| {
        !rest.iter().take_while(|it| !it.is("(")).filter_map(lexer::word).any(is_kept)
    })
}

/// Lists the literal texts with their lines, except the comments on tables and columns.
fn texts(lexemes: &[Lexeme]) -> Vec<(u32, String)> {
    let mut found = Vec::new();
    for (nth, lexeme) in lexemes.iter().enumerate() {
        let is_comment = match &lexemes[..nth] {
            [.., before, key, sign] if sign.is("=") => {
                key.is("COMMENT")
                    && !lexer::is_any(before, "SET WHERE AND OR ON NOT IF WHEN HAVING UPDATE ( , .")
            }
            earlier => earlier.last().is_some_and(|key| key.is("COMMENT")),
        };
        match lexeme.class {
            Class::Text | Class::Quoted('"') if !is_comment => {
                found.push((lexeme.line, lexeme.text.clone()));
            }
            Class::Directive(Section::Run) => {
                let call = lexer::lexemes(&lexeme.text, Engine::MySql).unwrap_or_default();
                found.extend(texts(&call).into_iter().map(|(_, text)| (lexeme.line, text)));
            }
            _ => {}
        }
    }
    found
}
