//! Lays out printed slides. Each page is rendered in turn, and its DOM is copied into the deck.

use faultline_engine::words::Lang;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::picture::finished;
use crate::widgets::dom;

/// The smallest text size, in percent of the normal size.
const SMALLEST: u32 = 40;

/// Slides to print, one a page.
pub struct Deck {
    /// The name that the browser proposes for the PDF.
    pub title: String,
    pub has_notes: bool,
    pub pages: Box<dyn Iterator<Item = DeckPage>>,
}

pub struct DeckPage {
    pub class: &'static str,
    pub content: Html,
    /// The speaker's notes.
    pub notes: Html,
}

#[derive(Properties, PartialEq)]
struct PageRootProps {
    lang: Lang,
    page: Html,
}

/// Renders one page as the root of a separate Yew app.
#[component]
fn PageRoot(PageRootProps { lang, page }: &PageRootProps) -> Html {
    html! { <ContextProvider<Lang> context={*lang}>{ page.clone() }</ContextProvider<Lang>> }
}

/// Renders the pages, using `place` as scratch space, and returns them. Fails if `place` is removed from the
/// document. `count` receives the number of pages so far.
pub(super) async fn render(
    lang: Lang,
    Deck { has_notes, pages, .. }: Deck,
    place: &Element,
    count: &dyn Fn(usize),
) -> Result<Element, JsValue> {
    let new_deck = || dom::element("div", &[("class", "deck")]);
    // Only one copy is in the document at a time, so that measuring it stays quick.
    let (easel, bench, done) = (new_deck()?, new_deck()?, new_deck()?);
    place.append_with_node_2(&easel, &bench)?;
    let props = PageRootProps { lang, page: Html::default() };
    let mut app = yew::Renderer::<PageRoot>::with_root_and_props(easel.clone(), props).render();
    let copied: Result<(), JsValue> = async {
        finished(&easel).await?;
        for (number, DeckPage { class, content, notes }) in (1..).zip(pages) {
            let page = html! {
                <section {class} data-number={number.to_string()}>
                    { content }
                    if has_notes { <aside class="deck-notes">{ notes }</aside> }
                </section>
            };
            app.update(PageRootProps { lang, page });
            finished(&easel).await?;
            let copy = dom::copy(&easel.first_element_child().ok_or("no page")?)?;
            bench.append_child(&copy)?;
            fit(copy.unchecked_ref())?;
            done.append_child(&copy)?;
            count(number);
        }
        Ok(())
    }
    .await;
    app.destroy();
    copied.map(|()| done)
}

/// Shrinks the text of a page that is in the document, as paper does not scroll.
fn fit(page: &HtmlElement) -> Result<(), JsValue> {
    for percent in (SMALLEST..=100).rev().step_by(5) {
        page.style().set_property("--fit", &format!("calc({percent} / 100)"))?;
        if page.scroll_height() <= page.client_height() + 1 {
            break;
        }
    }
    Ok(())
}
