//! A reload loses nothing.

use faultline::page::browser;
use gloo::utils::{body, document_element, window};
use js_sys::{Function, Reflect};

use crate::driver::*;

#[wasm_bindgen_test]
async fn a_reload_comes_back_to_the_same_step_of_the_same_branch() {
    let page = Page::open("#playground/commit/two-phase").await;
    page.keys(&["End"]).await;
    page.fill(field("Step"), "3").await;
    page.cause("bank-south*", "Crash").await;
    page.keys(&["ArrowRight", "ArrowRight", "ArrowLeft"]).await;
    let before = (page.step(), on_stage("*").names());
    page.reload().await;
    assert_eq!((page.step(), on_stage("*").names()), before);
    page.has(on_stage("bank-south*crashed*"));
    page.use_tool("Compare with…").await;
    assert_eq!(part(".branch-list > li").all().len(), 2);
}

#[wasm_bindgen_test]
async fn a_visit_without_an_address_comes_back_to_the_same_part_and_language() {
    let page = Page::open("#learn/the-owner-died").await;
    page.keys(&["PageDown"; 2]).await;
    page.press(button("简体中文")).await;
    page.load("").await;
    page.is_at("learn/the-owner-died/crash");
    page.has(heading("持有者崩溃了"));
}

#[wasm_bindgen_test]
async fn inspect_opens_when_asked_for_and_is_remembered() {
    let page = Page::open("").await;
    page.lacks(part(".laws"));
    page.use_tool("Laws").await;
    page.reload().await;
    page.says("Two workers never have a valid lease at once");
    page.lacks(part(".steps"));
    page.press(button("Close Inspect")).await;
    page.lacks(part(".laws"));
}

#[wasm_bindgen_test]
async fn a_script_chooses_the_view_until_the_viewer_does() {
    let page = Page::with_script(
        "run commit/two-phase\nview timeline\nat 0s submit transfer 7\nplay 2 steps\n",
    )
    .await;
    page.lacks(on_stage("coordinator*"));
    page.press(button("Stage")).await;
    page.reload().await;
    page.has(on_stage("coordinator*"));
}

#[wasm_bindgen_test]
async fn the_colours_are_switched_in_place_and_kept() {
    let ground = || {
        let style = window().get_computed_style(&body()).unwrap().unwrap();
        style.get_property_value("background-color").unwrap()
    };
    let page = Page::open("").await;
    page.keys(&["t"]).await;
    let light = ground();
    page.keys(&["t"]).await;
    let dark = ground();
    assert_ne!(dark, light);
    page.reload_after(|| document_element().remove_attribute("data-theme").unwrap()).await;
    assert_eq!(ground(), dark);
    page.keys(&["t"]).await;
    assert!(!document_element().has_attribute("data-theme"));
}

#[wasm_bindgen_test]
async fn a_rush_hour_is_kept_with_its_way_back() {
    let page = Page::open("#learn/in-doubt-for-ever/advice").await;
    page.paste("playground/lock/redis/rush-hour?fault=at+20s+pause+worker-a+40s&fix=fencing=off")
        .await;
    let address = browser::fragment();
    page.load("").await;
    page.is_at(&address);
    page.press(part("a, button").named("Back to the lesson")).await;
    page.is_at("learn/in-doubt-for-ever/advice");
}

#[wasm_bindgen_test]
async fn a_session_that_cannot_be_read_is_put_aside_and_the_next_one_is_kept() {
    for kept in ["1:2\n1:0\n", "1:9\n1:0\n", "<b>hello</b>"] {
        let page = Page::open("").await;
        let storages = [browser::storage().unwrap(), browser::tab_storage().unwrap()];
        page.reload_after(|| {
            storages.iter().for_each(|one| one.set_item("faultline", kept).unwrap())
        })
        .await;
        page.says("could not be read* aside, not deleted");
        assert_eq!(storages[0].get_item("faultline-unreadable"), Ok(Some(kept.into())));
        page.keys(&["n", "ArrowRight"]).await;
        page.reload().await;
        assert_eq!(page.step(), 1);
    }
}

#[wasm_bindgen_test]
async fn lasting_storage_is_asked_for_on_a_later_visit_and_ends_the_warning() {
    let storage = Reflect::get(&window().navigator(), &"storage".into()).unwrap();
    for (method, answer) in [("persisted", false), ("persist", true)] {
        let stub = Function::new_no_args(&format!("return Promise.resolve({answer})"));
        Reflect::set(&storage, &method.into(), &stub).unwrap();
    }
    let page = Page::open("#learn/double-spend/advice").await;
    page.keys(&["p", "n", "n"]).await;
    page.press(link("Learn")).await;
    page.watch_until(part(".storage-warning").named("*Safari*")).await;
    page.reload().await;
    page.lacks(part(".storage-warning"));
}
