//! The parser of users' SQL, as global functions that the page and the laboratory call.

use faultline::interpreters::{SQL, SQL_MARKERS};
use faultline_engine::words::Lang;
use faultline_sql::{Engine, Recipe};
use faultline_sql_reader::{Marked, read};
use js_sys::Reflect;
use wasm_bindgen::prelude::Closure;

fn main() {
    if !cfg!(target_arch = "wasm32") {
        return faultline::needs_a_browser();
    }
    let parse = Closure::<dyn Fn(String, bool) -> Vec<u8>>::new(|text: String, is_mysql: bool| {
        Recipe::to_bytes(&read(&text, if is_mysql { Engine::MySql } else { Engine::Postgres }))
    });
    let mark =
        Closure::<dyn Fn(String, bool) -> Option<String>>::new(|text: String, is_chinese: bool| {
            let lang = if is_chinese { Lang::Zh } else { Lang::En };
            Some(Marked::of(&text, lang)?.for_page(lang))
        });
    // Setting a property of the global object does not fail.
    let _ = Reflect::set(&js_sys::global(), &SQL.into(), &parse.into_js_value());
    let _ = Reflect::set(&js_sys::global(), &SQL_MARKERS.into(), &mark.into_js_value());
}
