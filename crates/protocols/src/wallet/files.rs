//! The SQL files in `recipes/`, each with its parsed form from `recipes/parsed.txt`.

use faultline_arenas::wallet::source::File;

pub(crate) const FILES: &[File] = include!(concat!(env!("OUT_DIR"), "/recipes.rs"));

#[cfg(test)]
mod tests {
    use std::{env, fs};

    use faultline_arenas::wallet::source::parse;
    use faultline_sql::{Engine, Recipe};

    use super::*;

    fn parsed(file: &File) -> [Vec<u8>; 2] {
        Engine::ALL.map(|engine| Recipe::to_bytes(&parse(file.text, engine).unwrap()))
    }

    #[test]
    fn a_listing_tests_the_row_count_as_its_engine_does() {
        let listing =
            |text, engine| format!("{:?}", parse(text, engine).unwrap().unwrap().listing(0));
        for File { name, text, .. } in FILES {
            let [postgres, mysql] = Engine::ALL.map(|engine| listing(text, engine));
            assert!(!postgres.contains("ROW_COUNT") && !mysql.contains("FOUND"), "{name}");
            assert_eq!(postgres.contains("NOT FOUND"), mysql.contains("ROW_COUNT() = 0"), "{name}");
        }
    }

    #[test]
    fn the_page_has_every_recipe_as_it_is_parsed_today() {
        if env::var_os("UPDATE_GOLDEN").is_some() {
            let lines = FILES.iter().map(|file| {
                let [postgres, mysql] = parsed(file).map(|bytes| bytes.escape_ascii().to_string());
                format!("{} [b\"{postgres}\", b\"{mysql}\"]\n", file.name)
            });
            let path = "src/wallet/recipes/parsed.txt";
            return fs::write(path, lines.collect::<String>()).unwrap();
        }
        for file in FILES {
            let remedy = "UPDATE_GOLDEN=1 cargo test --lib parsed_today";
            assert!(parsed(file) == file.read, "{} is out of date: run `{remedy}`", file.name);
            for (bytes, engine) in file.read.into_iter().zip(Engine::ALL) {
                assert_eq!(Recipe::from_bytes(bytes), parse(file.text, engine), "{}", file.name);
            }
        }
    }
}
