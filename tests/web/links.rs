//! Links to runs and courses: shared, released and damaged ones.

use faultline::page::browser;

use crate::driver::*;

const RELEASED: [&str; 4] = [
    include_str!("../data/released/10e07bc/links.tsv"),
    include_str!("../data/released/9e5a4c9/links.tsv"),
    include_str!("../data/released/2819c9a/links.tsv"),
    include_str!("../data/released/114ea0e/links.tsv"),
];
const OF_FORMAT_99: &str = "run-ZAAAABlrYwUwLjEuMBsmgYTvm-bBsGP8vOVnhJMFQMENgCAM_HeK20BjjPsgFEPElrTl4fbEpqBrfjfj0pycA5UlN3mgtRKlwO7weX8toFbYcB5Eo6cfFzx4OC2tLjwRFk07ow";
const OF_VERSION_0_0_1: &str = "run-ZAAAABlrAQUwLjAuMRsmgYTvm-bBsGP8vOVnhJMFQMENgCAM_HeK20BjjPsgFEPElrTl4fbEpqBrfjfj0pycA5UlN3mgtRKlwO7weX8toFbYcB5Eo6cfFzx4OC272SJFphvUbg";

/// Shares the first lesson's run after six steps.
async fn shared() -> String {
    let page = Page::at_the_start().await;
    page.keys(&["ArrowRight"; 6]).await;
    page.press(button("Share")).await;
    page.value(field("Link to this moment of the run")).split_once('#').unwrap().1.to_owned()
}

/// Checks that a link is refused with a reason, by a paste and by a load, and that the page goes on where it was.
async fn is_refused(link: &str, reason: &str) {
    let page = Page::at_the_start().await;
    page.keys(&["ArrowRight"; 5]).await;
    page.paste(link).await;
    page.says(reason);
    page.press(button("One step")).await;
    assert_eq!(page.step(), 6);
    page.load(&format!("#{link}")).await;
    page.says(reason);
    page.press(button("One step")).await;
    assert_eq!(page.step(), 7);
}

#[wasm_bindgen_test]
async fn a_shared_link_opens_at_its_step_in_another_browser() {
    let page = Page::open(&format!("#{}", shared().await)).await;
    page.says("Opened the run from the link.");
    assert_eq!(page.step(), 6);
    page.has(on_stage("worker-a*paused*"));
    assert!(!browser::fragment().starts_with("run"), "a reload does not open it anew");
}

/// Runs may need an interpreter, which is another program: `tests/page/places.test.mjs` opens those.
#[wasm_bindgen_test]
async fn a_released_course_or_place_gives_the_same_screen_by_a_load_and_by_a_paste() {
    for line in RELEASED.into_iter().flat_map(str::lines).filter(|line| !line.contains("\trun-")) {
        let link = line.split('\t').nth(2).unwrap();
        // The paste comes first: a load would make the link's own lessons known.
        let page = Page::open("#code/script").await;
        page.paste(link).await;
        let pasted = (browser::fragment(), page.text());
        let page = Page::open(&format!("#{link}")).await;
        assert_eq!((browser::fragment(), page.text()), pasted, "{line}");
    }
}

#[wasm_bindgen_test]
async fn a_link_that_is_cut_off_or_damaged_loses_nothing() {
    let mut link = shared().await;
    is_refused(&link[..link.len() - 20], "end of the link is missing: copy the whole address")
        .await;
    link.replace_range(60..61, if &link[60..61] == "A" { "B" } else { "A" });
    is_refused(&link, "link is damaged: ask for it again").await;
}

#[wasm_bindgen_test]
async fn an_enormous_link_loses_nothing() {
    let link = shared().await.replacen("run-", &format!("run-{}", "A".repeat(1_000_000)), 1);
    is_refused(&link, "larger than 256 KiB: share a shorter run").await;
}

#[wasm_bindgen_test]
async fn a_link_of_a_later_format_loses_nothing() {
    is_refused(OF_FORMAT_99, "has format 99, * reload the page").await;
}

#[wasm_bindgen_test]
async fn an_address_that_is_no_link_loses_nothing() {
    is_refused("buy-now", "not a link to a run: * copy the whole address").await;
}

#[wasm_bindgen_test]
async fn a_link_of_another_version_plays_beside_what_was_there() {
    let page = Page::at_the_start().await;
    page.keys(&["ArrowRight"; 5]).await;
    page.paste(OF_VERSION_0_0_1).await;
    page.says("Opened the run from the link.");
    assert_eq!(page.step(), 6);
    page.press(link("Learn")).await;
    assert_eq!(page.step(), 5);
}
