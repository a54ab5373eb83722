//! Shares a run as one machine sees it: as a link, and as a picture of the runs that look alike.

use std::rc::Rc;

use faultline_engine::words::{Lang, Text};
use yew::prelude::*;

use super::export::picture::Format;
use super::export::{Export, use_exports};
use super::{ShareLink, picture_sharing, use_link};
use crate::player::run::Run;
use crate::player::see_as::cards::AlikeCards;
use crate::player::see_as::{Answer, SeeAs};

const LINK: Text = Text::new("Link to this machine’s view", "这台机器视角的链接");
const PICTURES: [(Format, Text); 2] = [
    (Format::Png, Text::new("These runs as PNG", "导出这些运行 PNG")),
    (Format::Svg, Text::new("These runs as SVG", "导出这些运行 SVG")),
];

#[derive(Properties, PartialEq)]
pub struct ShareSeeAsProps {
    pub see_as: Rc<SeeAs>,
    pub run: Run,
    pub lang: Lang,
}

#[component]
pub fn ShareSeeAs(ShareSeeAsProps { see_as, run, lang }: &ShareSeeAsProps) -> Html {
    let (mut link, lang) = (use_link(run), *lang);
    if let ShareLink::Made(link) = &mut link {
        *link = see_as.link_from(link);
    }
    let picture = |format| {
        let Answer { run, step, report } = see_as.answer.clone();
        let cards = html! { <AlikeCards {run} {step} {lang} {report} node={see_as.node} /> };
        Export::Picture(format, "alike", html! { <><h1>{ see_as.title(lang) }</h1>{ cards }</> })
    };
    let exports = use_exports(lang, &PICTURES, &picture);
    picture_sharing(lang, LINK, &link, exports)
}
